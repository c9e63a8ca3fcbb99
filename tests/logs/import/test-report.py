#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the report says, and what it must not say: test-report.py ELECTOR_CLI"""

import json
import re
import sys
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent / "diagnosis"))

from harness import DiagnosisTest, read_recording  # noqa: E402

# The report's wording does not depend on the patterns that Elector ships.
FORMAT = r"""[Format]
Name=Toy
Topic=\bballot\b
Settings=heartbeat=100ms;election-timeout=1s..2s
Rules=check-quorum
Timeout=patience: {ms}
SetWith=toyctl reconfigure
[leads]
Event=role
Contains=toyd leads
Match=toyd leads(?<leader>) node=(?<node>\w+) term=(?<term>\d+)
[dies]
Event=died
Contains=toyd dies
Match=toyd dies node=(?<node>\w+)
[slow]
Event=slow-disk
Contains=toyd syncs
Match=toyd syncs node=(?<node>\w+) took=(?<duration>\S+)
[misses]
Event=timeout
Contains=toyd misses
Match=toyd misses node=(?<node>\w+) peer=(?<peer>\w+)
[declines]
Event=blocked
Contains=toyd declines
Match=toyd declines node=(?<node>\w+) peer=(?<peer>\w+)
Reason=it is too far behind
[discards]
Event=rollback
Contains=toyd discards
Match=toyd discards node=(?<node>\w+)(?: (?<reason>writes=\d+)|(?<tentative>))
"""


def record(second, message, level="info", **fields):
    time = f"2031-03-01T10:{int(second) // 60:02}:{second % 60:06.3f}+02:00"
    return json.dumps({"level": level, "ts": time, "caller": "toy/server.go:12", "msg": message, **fields}) + "\n"


def leads(second, node, term):
    return record(second, "toyd leads", node=node, term=term)


class Report(DiagnosisTest):
    def both(self, *arguments, **logs):
        files = {f"{name}.log": text for name, text in logs.items()}
        arguments = ({**files, "toy.format": FORMAT}, "--format-file=toy.format", *arguments, *files)
        return self.text(*arguments), self.diagnose(*arguments)

    def test_stated_reason(self):
        death = record(10, "toyd dies", "fatal", node="a", error="write /data/wal: no space left on device")
        text, answer = self.both(a=leads(0, "a", 5) + death, b=leads(11.5, "b", 6))
        self.assertEqual(answer["incidents"][0]["reason"], "a: write /data/wal: no space left on device")
        self.assertEqual(answer["incidents"][0]["evidence"][0]["text"], death.strip())
        self.assertIn("  Reason: a: write /data/wal: no space left on device (10:00:10, a.log:2)\n"
                      "    a.log:2  10:00:10.000 toyd dies node=a\n"
                      "  Fix: Free disk space on a,", text)
        self.assertEqual(text.count("no space left"), 1)

    def test_a_reason_is_text(self):
        death = record(10, "toyd dies", node="a", error="\x1b]0;x\x07 **bold** <b>" + "y" * 5000)
        for arguments in ((), ("--format=markdown",)):
            text = self.text({"a.log": leads(0, "a", 5) + death, "toy.format": FORMAT}, "--format-file=toy.format",
                             *arguments, "a.log")
            self.assertNotRegex(text, "[\x07\x1b]")
            self.assertLess(max(map(len, text.splitlines())), 400)

    def test_blocked_failover(self):
        declines = "".join(
            record(second, "toyd misses", node="b", peer="a") + record(second, "toyd declines", node="b", peer="a")
            for second in range(10, 20))
        text, _ = self.both(a=leads(0, "a", 5) + record(9, "toyd dies", node="a"), b=declines)
        self.assertIn("The leader was lost, and the failover was blocked", text)
        text, answer = self.both(a=leads(0, "a", 5), b=declines)  # b may be the one that is cut off.
        self.assertIn("Contact with the leader was lost", text)
        self.assertEqual(text.count("it is too far behind"), 1)
        self.assertEqual(answer["incidents"][0]["reason"], "b: it is too far behind")

    def test_lost_writes(self):
        for fields, sentence in (({"writes": 3}, "a rolled back writes that it had accepted"), ({}, "Possibly. a ")):
            text, answer = self.both(a=leads(0, "a", 5) + record(20, "toyd discards", node="a", **fields),
                                     b=record(10, "toyd misses", node="b", peer="a") + leads(10.5, "b", 6))
            self.assertIn(f"Lost writes: {sentence}", text)
            self.assertTrue(answer["incidents"][0]["lost_writes"].startswith(sentence))

    def test_nearest_errors(self):
        text, answer = self.both(a=leads(0, "a", 5) + record(9, "cannot compact", "error", error="bad page 7"),
                                 b=record(10, "toyd misses", node="b", peer="a") + leads(10.5, "b", 6))
        self.assertIn("Nearest errors, which may be unrelated:\n"
                      "    a.log:2  10:00:09.000 cannot compact: bad page 7\n", text)
        self.assertEqual([error["line"] for error in answer["incidents"][0]["nearest_errors"]], [2])

    def test_how_the_setting_is_changed(self):
        text, _ = self.both("--all", a=leads(0, "a", 5) + record(12, "toyd syncs", node="a", took="3s"),
                            b=record(10.2, "toyd misses", node="b", peer="a") + leads(10.5, "b", 6))
        self.assertRegex(text, r"Trade-off: .* with patience: \d+\..* whole cluster, "
                               r"and is changed with toyctl reconfigure\.")
        self.assertNotIn("on all members", text)

    def test_a_line_that_is_not_understood(self):
        text, answer = self.both(a=leads(0, "a", 5) + record(9, "toyd leads a ballot of a new kind"))
        self.assertNotIn("No leader change", text)
        self.assertIn("a.log:2  10:00:09.000 toyd leads a ballot of a new kind", text)
        self.assertFalse(answer["clusters"][0]["leader_unchanged"])

    def test_the_headline_counts_its_causes(self):
        text, answer = self.both(a=leads(0, "a", 5) + record(10, "toyd dies", node="a"),
                                 b=leads(11, "b", 6) + record(30, "toyd dies", node="b"))
        self.assertIn(": 2 losses of the leader, the last without a known successor\n"
                      "  Causes: 2 × crash\n", text)
        self.assertIn("At the end, a, b are down.", text)
        self.assertEqual(len(answer["incidents"]), 2)

    def test_recordings(self):
        for name in ("etcd-3.5", "mongodb", "patroni", "vault"):
            text = self.text(read_recording(name), "--all")
            count = int(re.search(r": (\d+) (?:leader changes|losses)", text)[1])
            self.assertEqual(sum(map(int, re.findall(r"(\d+) ×", text))), count)
            self.assertNotRegex(text, r'\{"|without having logged|was silent|show no')
            advice = re.findall(r"^  (?:Fix|Workaround|To find out): (?!The same as).*", text, re.MULTILINE)
            self.assertEqual(len(advice), len(set(advice)))


if __name__ == "__main__":
    unittest.main()
