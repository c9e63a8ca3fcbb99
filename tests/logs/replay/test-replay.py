#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the replay of recorded real clusters against what was done to them: test-replay.py ELECTOR_CLI"""

import datetime
import json
import re
import subprocess
import sys
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent / "diagnosis"))

from harness import CLI, RECORDINGS, nonempty  # noqa: E402

# After these faults a leader cannot know that it has been replaced.
SPLITTING_FAULTS = {"freeze-leader", "isolate-leader", "slow-disk"}
DAY = 24 * 3600


def replay(*arguments, text=None):
    return subprocess.run([CLI, "import", *map(str, arguments)], input=text, capture_output=True, text=True,
                          check=False)


def list_logs(name):
    return sorted((RECORDINGS / name).glob("*.log"))


def read_key_events(name):
    """Returns the time of day and the sentence of each key event."""
    output = replay("--beats", *list_logs(name)).stdout
    return [(int(hours) * 3600 + int(minutes) * 60 + float(seconds), sentence) for hours, minutes, seconds, sentence
            in re.findall(r"^(\d\d):(\d\d):([\d.]+)  (.*)$", output, re.MULTILINE)]


class Replay(unittest.TestCase):
    def test_leaders_and_overlaps(self):
        for name in "etcd", "etcd-3.5", "etcd-capnslog", "mongodb", "vault":
            with self.subTest(name):
                faults = json.loads((RECORDINGS / name / "record.json").read_text())["faults"]
                events = read_key_events(name)
                for fault in nonempty(faults):
                    during = [sentence for time, sentence in events
                              if fault["start"] % DAY - 1 <= time <= fault["settled"] % DAY]
                    winners = [sentence.split()[0] for sentence in during if " becomes " in sentence]
                    if fault["leader_after"] != fault["leader_before"]:
                        self.assertIn(fault["leader_after"], winners, fault)
                    if fault["kind"] not in SPLITTING_FAULTS:
                        self.assertFalse([sentence for sentence in during if "at once" in sentence], fault)

    def test_partial_logs_do_not_say_that_nobody_wins(self):
        output = replay("--beats", RECORDINGS / "vault" / "n2.log").stdout
        self.assertIn("n2 becomes leader in term 9.", output)
        self.assertNotIn("nobody wins", output)

    def test_summary_counts_only_what_the_logs_show(self):
        output = replay(RECORDINGS / "vault" / "n2.log").stdout
        self.assertIn("Time without a known leader: ", output)
        self.assertIn("Leadership periods: 7", output)

    def test_every_system(self):
        for folder in nonempty(sorted(path for path in RECORDINGS.iterdir() if path.is_dir())):
            with self.subTest(folder.name):
                result = replay("--format=json", *list_logs(folder.name))
                records = [json.loads(line) for line in result.stdout.splitlines()]
                self.assertEqual((result.returncode, records[0]["kind"], records[-1]["kind"]), (0, "run", "summary"))
                self.assertIn("become-leader", {record.get("step") for record in records})
                self.assertFalse([record for record in records if re.search(r"\d of \d", record.get("reason", ""))])

    def test_vocabulary(self):
        self.assertIn("becomes primary", " ".join(sentence for _, sentence in read_key_events("mongodb")))

    def test_no_timestamps(self):
        result = replay("-", text="raft: 305e became candidate at term 58\nraft: 305e became leader at term 58\n")
        self.assertEqual(result.returncode, 0, result.stderr)
        self.assertIn("The logs have no timestamps.", result.stdout)

    def test_span_limit(self):
        days = datetime.date(2001, 1, 1), datetime.date(2026, 1, 1)
        text = "".join(f"{day} 10:00:00.000000 I | raft: 305e became leader at term {day.year}\n" for day in days)
        result = replay("-", text=text)
        self.assertEqual((result.returncode, result.stdout), (2, ""))
        self.assertIn("elector-cli diagnose", result.stderr)


if __name__ == "__main__":
    unittest.main()
