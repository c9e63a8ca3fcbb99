#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Who was down, and when: test-members.py ELECTOR_CLI. reports/members has thinned logs of real servers."""

import re
import unittest
from datetime import datetime, timedelta

from harness import HERE, DiagnosisTest, nonempty, read_recording

QUORUM = "quorum-loss"

# The incidents with both parts, the warnings about absences, and a sentence.
ROWS = {
    "etcd-split": ([], [], "n1 leads. n2 and n3 act as leaders too"),
    "etcd-loop": ([], ["restart-loop n2"], "n2 was stopped 8 times"),
    "etcd-removed": ([], ["restart-loop n1"], "n1 (removed) is down"),
    "etcd-leader-gone": ([["shutdown"]], ["member-stopped n2"], "n2 is down. Start n2."),
    "etcd-follower-gone": ([], ["member-stopped n3"], "No leader change"),
    "etcd-rolling": ([["crash", QUORUM]], [], "waited 8.5 s for a majority, because these members were down: n3."),
    "etcd-stall": ([[QUORUM, "stall"]], [], "n2 was stopped once: down from 01:55:32 for 8.1 s."),
    "etcd-successor": ([["shutdown"], ["crash", QUORUM]], [], "n2 crashed once: down from 01:55:02 for 14 s."),
    "etcd-stale-probe": ([["shutdown"], ["shutdown"]], [], "No member or link is known to need repair"),
    "sentinel-maintenance": ([[QUORUM, "crash"]], ["member-stopped n1"], "n1 is down. Start n1."),
    "sentinel-aborted": ([], [], "n2 was a second leader for 10 s."),
    "sentinel-two-masters": ([["crash"]], ["member-stopped s2", "member-stopped s3"],
                             "n1 became a second leader, and no line shows that it was demoted."),
    "sentinel-empty": ([["crash"]], [], "n1 came back empty"),
    "sentinel-monitor-killed": ([["shutdown"]], ["member-died n2", "member-stopped n1"], "+sdown sentinel"),
}


def load(name):
    return {path.name: path.read_text() for path in nonempty(sorted((HERE / "reports/members" / name).glob("*.log")))}


def keep(text, wanted):
    return "".join(filter(wanted, text.splitlines(True)))


def warnings(answer):
    return [f"{entry['kind']} {entry['member']}" for entry in answer["warnings"]
            if entry["kind"] in ("member-died", "member-stopped", "restart-loop")]


def absences(answer):
    return [(entry["member"], entry["cause"], entry["start"][17:19], entry["end"] and entry["end"][17:19])
            for entry in answer["absences"]]


def restarts(n, seconds):
    """A MongoDB that is restarted in order n times."""
    lines = []
    for i in range(n + 1):
        for offset, number, message in (0, 4615611, "MongoDB starting"), (9, 20565, "Now exiting"), \
                (9, 23138, "Shutting down"):
            time = datetime(2026, 1, 1) + timedelta(seconds=i * seconds + offset)
            lines.append(f'{{"t":{{"$date":"{time.isoformat()}.000+00:00"}},"s":"I","c":"CONTROL","id":{number},'
                         f'"ctx":"main","msg":"{message}","attr":{{"port":1,"exitCode":0,"host":"a"}}}}\n')
    return {"a.log": "".join(lines[:-2])}


class Members(DiagnosisTest):
    def test_only_the_log_of_the_member_that_stopped(self):
        answer = self.diagnose({"n3.log": load("etcd-follower-gone")["n3.log"]})
        self.assertEqual(warnings(answer), ["member-stopped n3"])

    def test_rows(self):
        for name, (causes, warned, sentence) in ROWS.items():
            with self.subTest(name):
                answer = self.diagnose(load(name))
                self.assertEqual([[entry["cause"], *entry["contributing_causes"]] for entry in answer["incidents"]],
                                 causes)
                for incident, true in zip(answer["incidents"], causes):
                    self.assertFalse({cause for entry in incident["ruled_out"] for cause in entry["causes"]} & {*true})
                self.assertEqual(warnings(answer), warned)
                self.assertEqual(len(answer["violations"]), 2 * (name == "etcd-split"))
                self.assertIn(sentence, self.text(load(name)))

    def test_times(self):
        """The processes ended at 13.2, 23.5 and 21.5 s, and were started at 15.2, 36.8 and 31.5 s."""
        self.assertEqual(absences(self.diagnose(load("etcd-rolling"))),
                         [("n1", "shutdown", "13", "15"), ("n2", "crash", "23", "36"), ("n3", "shutdown", "21", "31")])

    def test_a_missing_or_filtered_log_makes_nobody_down(self):
        files = load("etcd-rolling")
        self.assertEqual([entry[0] for entry in absences(self.diagnose({"n1.log": files["n1.log"]}))], ["n1"])
        filtered = {name: keep(text, lambda line: "leader" in line) for name, text in files.items()}
        self.assertEqual(absences(self.diagnose({**files, "n2.log": filtered["n2.log"]}))[1][0], "n3")
        self.assertEqual(absences(self.diagnose(filtered)), [])

    def test_a_log_that_ends_early_leaves_nobody_down(self):
        files = load("etcd-rolling")
        for second, ends in (8, []), (14, ["15"]), (25, ["15"]):
            short = keep(files["n1.log"], lambda line: int(re.search(r"T01:49:(..)", line)[1]) < second)
            answer = self.diagnose({**files, "n1.log": short})
            self.assertEqual(warnings(answer), [])
            self.assertEqual([entry[3] for entry in absences(answer) if entry[0] == "n1"], ends)

    def test_a_system_without_a_stop_has_no_crashes(self):
        self.assertEqual({entry["cause"] for entry in self.diagnose(read_recording("zookeeper"))["absences"]},
                         {"unknown"})

    def test_other_systems(self):
        """Each recording has a kill, a stop, and a kill of both followers. Vault's setup is no restart."""
        for name in "mongodb", "vault":
            self.assertEqual(sorted(entry["cause"] for entry in self.diagnose(read_recording(name))["absences"]),
                             ["crash", "crash", "crash", "shutdown"])

    def test_a_closed_connection_that_stays_closed(self):
        files = {name: keep(text, lambda line: "refused" not in line and re.search(r"T01:49:(..)", line)[1] < "31")
                 for name, text in load("etcd-rolling").items()}
        self.assertIn(("n2", "crash", "23", None), absences(self.diagnose(files)))

    def test_a_panic_has_the_time_of_the_line_before_it(self):
        log = keep(load("etcd-rolling")["n2.log"], lambda line: "T01:49:0" in line) + "panic: out of range\n"
        self.assertEqual(absences(self.diagnose({"n2.log": log})), [("n2", "crash", "05", None)])

    def test_a_resynchronization_with_a_history_loses_nothing(self):
        files = {name: text.replace("not accepted", "") for name, text in load("sentinel-empty").items()}
        self.assertIn("resynchronized n2 from offset 0", self.text(files))
        files = {name: text.replace("ace1:0", "ace1:2013") for name, text in files.items()}
        self.assertIsNone(self.diagnose(files)["incidents"][0]["lost_writes"])

    def test_restart_loop(self):
        for n, seconds, expected in (2, 10, []), (3, 301, []), (3, 299, ["restart-loop a"]):
            self.assertEqual(warnings(self.diagnose(restarts(n, seconds))), expected)
        text = self.text(restarts(10000, 10), "--all")
        self.assertIn("a was stopped 10000 times", text)
        self.assertLess(text.count("\n"), 13)


if __name__ == "__main__":
    unittest.main()
