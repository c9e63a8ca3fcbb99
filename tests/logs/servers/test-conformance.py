# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests the scorer of absences, outages and final states with planted false reports. It starts no server."""

import unittest

import conformance
import thinning
import truth
from planted import EPOCH, absence, incident, oracle
from sequence_oracle import line_time

NUMBER, TIMES, LENGTH, MAJORITY, FINAL = conformance.ASPECTS
EXACT = "etcd\n  n3 was down from 08:00:20 to 08:00:40, for 20 s.\n"
HEDGED = "etcd\n  n3 was down once, for at least 20 s.\n\nWarnings\n  n3 was reported unreachable at 08:00:20.\n"


def restart(comes_up=True):
    roles = [(1, "n3", "follower"), (10.1, "n3", "down"), *[(45, "n3", "follower")] * comes_up]
    return oracle([(10, "kill", "n3"), (40, "start", "n3")], roles)


def failover(kind="kill", **options):
    """n1 stops acting at 10 s, and n2 takes over at 17 s."""
    return oracle([(10, kind, "n1")], [*[(10.1, "n1", "down")] * (kind == "kill"), (17, "n2", "leader")], **options)


def outage(seconds, bound, **fields):
    return incident(10, 17, downtime_ms=seconds and 1000 * seconds, downtime_bound=bound, **fields)


class Scorer(unittest.TestCase):
    def check(self, aspect, expected, facts, *entries, text="", final_state=None):
        answer = {"incidents": [], "absences": [], "text": text,
                  "clusters": [{"members": ["etcd"], "final_state": "At the end, etcd leads."},
                               {"members": ["n1", "n2", "n3"], "final_state": final_state}]}
        for field, entry in entries:
            answer[field].append(entry)
        self.assertEqual(" ".join(finding.verdict for finding in conformance.judge(facts, answer, [aspect])), expected)

    def test_one_restart_is_one_absence(self):
        self.check(NUMBER, "right", restart(), absence("id-n3", 10, 40))
        self.check(NUMBER, "false", restart(), absence("n3", 10, 40), absence("n3", 44, 44))
        self.check(NUMBER, "right false", restart(), absence("n3", 10, 40), absence("n2", 10, 40))

    def test_a_freeze_is_no_absence(self):
        self.check(NUMBER, "", failover("pause"))
        self.check(NUMBER, "false", failover("pause"), absence("n1", 10, 18))

    def test_only_a_restart_must_be_counted(self):
        self.check(NUMBER, "false", restart())
        self.check(NUMBER, "open", restart(comes_up=False))
        self.check(NUMBER, "open", failover())

    def test_two_restarts_are_two_absences(self):
        facts = oracle([(10, "kill", "n3"), (20, "start", "n3"), (22, "kill", "n3"), (40, "start", "n3")],
                       [(time, "n3", "follower") for time in (1, 21, 41)])
        self.check(NUMBER, "right right", facts, absence("n3", 10, 20), absence("n3", 22, 40))
        self.check(NUMBER, "false right", facts, absence("n3", 10, 40))

    def test_a_missing_majority_must_be_reported_with_its_length(self):
        facts = oracle([(5, "kill", "n3"), (10, "pause", "n1")])
        self.check(MAJORITY, "open", facts)
        facts.recording["case"] = "kill-follower-pause-leader"
        self.check(MAJORITY, "right", facts, outage(7.5, "about"))
        self.check(MAJORITY, "false", facts, outage(6, "at-least"))
        self.check(MAJORITY, "false", facts, outage(None, None))
        self.check(MAJORITY, "false", facts)
        self.check(MAJORITY, "", failover())

    def test_times(self):
        for expected, start, end in (("right", 11, 41), ("open", 44, 44), ("false", 2, 40), ("false", 10, 20),
                                     ("false", 10, 44), ("false", 10, None)):
            with self.subTest(start=start, end=end):
                self.check(TIMES, expected, restart(), absence("n3", start, end), text=HEDGED)

    def test_a_late_start_must_be_called_a_bound(self):
        self.check(TIMES, "open", restart(), absence("n3", 20, 40), text=HEDGED)
        self.check(TIMES, "false", restart(), absence("n3", 20, 40), text=EXACT)

    def test_the_dead_do_not_return(self):
        self.check(TIMES, "right", failover(), absence("n1", 10, None))
        self.check(TIMES, "false", failover(), absence("n1", 10, 17))

    def test_length_of_an_outage(self):
        for expected, seconds, bound in (("right", 7, "exact"), ("false", 9, "exact"), ("right", 9, "about"),
                                         ("false", 1, "about"), ("false", 20, "about"), ("open", None, None),
                                         ("open", 1, "at-least"), ("false", 9, "at-least"),
                                         ("open", 20, "at-most"), ("false", 5, "at-most")):
            for kind in "kill", "pause":
                with self.subTest(seconds=seconds, bound=bound, kind=kind):
                    self.check(LENGTH, expected, failover(kind), outage(seconds, bound))

    def test_a_change_must_be_reported(self):
        self.check(LENGTH, "false", failover())
        self.check(LENGTH, "open", oracle([(10, "kill", "n1")], [(10.1, "n1", "down")]))

    def test_final_state(self):
        for expected, text in (("right", "n2 leads; n1 is down"), ("right", "id-n2 leads; n1 (removed) is down"),
                               ("open", "n2 leads; no member is known to be down"),
                               ("open", "no leader is known; n1 is down"),
                               ("false", "n1 leads; no member is known to be down"),
                               ("false", "n2 leads; n1, n3 are down"), ("false", "n3 is down")):
            with self.subTest(text):
                self.check(FINAL, expected, failover(), final_state=f"At the end, {text}.")
        self.check(FINAL, "open", failover())
        self.check(FINAL, "false", failover("pause"), final_state="At the end, n2 leads; n1 is down.")


class Records(unittest.TestCase):
    def test_each_system_has_its_times_read(self):
        for line in ('{"t":{"$date":"2027-01-15T08:00:00.500+00:00"}', "[2027-01-15 08:00:00,500] INFO",
                     "2027-01-15 08:00:00.500 UTC [7] LOG:", "I0115 08:00:00.500000    9930 server.go:175]",
                     "32526:M 15 Jan 2027 08:00:00.500 * Ready"):
            self.assertEqual(line_time(line, "2027"), 1_800_000_000.5, line)
        self.assertIsNone(line_time("\tat java.base/java.net.Socket.connect(Socket.java:633)", "2027"))

    def test_a_woken_leader_may_take_the_lock_back(self):
        polls = [(1, "n1", "leader"), (10, "n1", "silent"), (40, "n2", "leader"), (60, "n1", "leader")]
        for last, leaders in ("n1", ["n1", "n2"]), ("n2", ["n1", "n2", "n1"]):
            history = truth.tenures([{"time": time, "member": member, "role": role}
                                     for time, member, role in (*polls, (61, last, "follower"))])
            self.assertEqual([tenure.leader for tenure in history], leaders)

    def test_thinning_keeps_the_bounds_of_each_process(self):
        lines = [f"2027-01-15 08:00:0{second}.500 {second}\n" for second in range(8)]
        runs = [{"started": EPOCH}, {"started": EPOCH + 4}]
        self.assertEqual(thinning.bounds([*lines, "no time\n"], runs), {lines[index] for index in (0, 3, 4, 7)})

    def test_faults_and_polls_give_the_runs(self):
        faults = [{"kind": kind, "targets": [member], "start": start, "end": start + 10, "settled": start + 19}
                  for kind, member, start in (("kill", "n1", 10), ("freeze-leader", "n2", 30), ("terminate", "n1", 50))]
        polls = [(11, "n1", "down"), (21, "n1", "follower"), (41, "n2", "down"), (45, "n2", "silent"),
                 (52, "n1", "down"), (61, "n1", "follower")]
        sequence = truth.as_sequence({"system": "kubernetes", "faults": faults, "observations": [
            {"time": time, "member": member, "role": role} for time, member, role in polls]})
        self.assertEqual(sequence["runs"], {
            "n1": [{"started": 0, "killed": 10, "exited": 11}, {"started": 20, "stopped": 50, "exited": 52},
                   {"started": 60}],
            "n2": [{"started": 0, "exited": 41}, {"started": 45}], "n3": [{"started": 0}]})
        self.assertEqual([(action["kind"], action["start"]) for action in sequence["actions"]], [("pause", 30)])


if __name__ == "__main__":
    unittest.main()
