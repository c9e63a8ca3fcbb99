# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests the scorer of the real-server harness on a small made-up record. It starts no server."""

import unittest

import outages
import recommendations
import scorer
import truth
from labels import timestamp
from sequence_oracle import Oracle
from systems import SYSTEMS

EPOCH = 1_800_000_000


def recording(pre_vote=False):
    """n1 is frozen and n2 succeeds it. n3 is cut off, and deposes n2 when it returns. A brief freeze does nothing."""
    roles = [(0, "n1", "leader"), (11, "n1", "silent"), (11.5, "n2", "leader"), (14, "n1", "leader"),
             (14.1, "n1", "follower"), (25.2, "n2", "follower"), (26.5, "n2", "leader")]
    elections = [(-0.1, "n1"), (11.4, "n2"), (26.4, "n2")]
    faults = [("freeze-leader", 10, 14), ("isolate-follower", 20, 25), ("freeze-leader", 30, 30.5)]
    return {"system": "etcd", "pre_vote": pre_vote, "settings": [], "aliases": {"n1": ["a1"], "n2": [], "n3": []},
            "logged_elections": [{"time": EPOCH + time, "member": member} for time, member in elections],
            "observations": [{"time": EPOCH + time, "member": member, "role": role} for time, member, role in roles],
            "faults": [{"kind": kind, "start": EPOCH + start, "end": EPOCH + end, "duration": end - start}
                       for kind, start, end in faults]}


def incident(start, old_leader, new_leader, cause):
    return {"start": timestamp(EPOCH + start), "old_leader": old_leader, "new_leader": new_leader, "cause": cause}


def answer(**changes):
    """Returns the right diagnosis, with `changes` to its first incident."""
    return {"incidents": [incident(10, "n1", "n2", "stall") | changes, incident(25.1, "n2", "n2", "disruptive-member")],
            "clock_shifts": [], "violations": []}


class ScorerTest(unittest.TestCase):
    def check(self, diagnosis, passed, counts):
        score = scorer.score(recording(), diagnosis)
        self.assertEqual((score.passed(), dict(+score.counts)), (passed, counts))

    def test_a_stale_claim_is_no_leader_change(self):
        self.assertEqual([(loss.fault, loss.old_leader, *loss.new_leaders, loss.cause)
                          for loss in truth.losses(recording())],
                         [(0, "n1", "n2", "stall"), (1, "n2", "n2", "disruptive-member")])

    def test_with_pre_vote_a_rejoining_member_explains_nothing(self):
        self.assertIsNone(truth.losses(recording(pre_vote=True))[1].cause)

    def test_a_tenure_between_two_polls_may_be_reported_or_merged(self):
        record = recording()
        record["logged_elections"].append({"time": EPOCH + 25.6, "member": "n1"})
        apart = answer()
        apart["incidents"][1]["new_leader"] = "n1"
        apart["incidents"].append(incident(25.6, "n1", "n2", "disruptive-member"))
        self.assertEqual([scorer.score(record, diagnosis).findings for diagnosis in (answer(), apart)], [[], []])
        self.assertFalse(scorer.score(recording(), apart).passed())

    def test_a_late_poll_does_not_reorder_tenures(self):
        record = recording()
        record["logged_elections"].insert(2, {"time": EPOCH + 11.45, "member": "n3"})
        self.assertEqual([loss.old_leader for loss in truth.losses(record)], ["n1", "n2", "n3"])

    def test_right(self):
        for changes in ({}, {"old_leader": "a1"}, {"start": "--01-15T08:00:10.000"}):
            self.check(answer(**changes), True, {"right": 3})

    def test_wrong(self):
        for changes in ({"cause": "crash"}, {"new_leader": "n3"}, {"cause": "unknown", "old_leader": "n3"}):
            self.check(answer(**changes), False, {"right": 2, "wrong": 1})

    def test_unknown(self):
        for changes in ({"cause": "unknown"}, {"old_leader": None}):
            self.check(answer(**changes), False, {"right": 2, "unknown": 1})

    def test_missed_and_invented(self):
        self.check(answer(start=timestamp(EPOCH + 30.2)), False, {"right": 1, "missed": 1, "invented": 1})

    def test_a_duplicate_is_invented(self):
        self.check(answer() | {"incidents": answer()["incidents"] * 2}, False, {"right": 1, "invented": 2})

    def test_clock_shifts_and_violations_fail(self):
        self.check(answer() | {"clock_shifts": [{"seconds": 7}]}, False, {"right": 3, "clock shifts": 1})
        self.check(answer() | {"violations": [{}]}, False, {"right": 3, "violations": 1})

    def test_threshold(self):
        for counts, passed in (({"right": 90, "unknown": 10}, True), ({"right": 89, "missed": 11}, False),
                               ({"right": 99, "wrong": 1}, False), ({}, False)):
            score = scorer.Score()
            score.counts.update(counts)
            self.assertEqual(score.passed(), passed, counts)

    def test_a_late_claim_of_an_older_term_is_no_tenure(self):
        claims = [{"time": time, "member": member, "role": "leader", "term": term}
                  for time, member, term in ((1, "n1", 4), (2, "n2", 3), (3, "n3", 5))]
        self.assertEqual([tenure.leader for tenure in truth.tenures(claims)], ["n1", "n3"])

    def test_an_error_must_be_named(self):
        record = recording()
        record["faults"][2]["kind"] = "wrong-cluster-id"
        for text, missed in (("n3 was reported unreachable", 1), ("n3: INCONSISTENT_CLUSTER_ID", 0)):
            score = scorer.score(record, answer() | {"warnings": [{"text": text}]})
            self.assertEqual(score.counts["missed"], missed, text)

    def test_a_recommendation_is_tried_once_with_its_fault(self):
        advised = answer(advice=[{"settings": []}, {"settings": ["--election-timeout=5000"]}])
        [trial] = recommendations.distinct(list(recommendations.trials(recording(), advised)) * 2)
        self.assertEqual((trial.settings, trial.kind, trial.duration),
                         (("--election-timeout=5000",), "freeze-leader", 4))
        self.assertFalse(recommendations.survived(trial, recording()))
        steady = recording() | {"observations": recording()["observations"][:1]}
        self.assertTrue(recommendations.survived(trial, steady))


def routine(kind="terminate", system="etcd", successor="n2"):
    """n1 leads, and is stopped from 10 to 12. `successor` leads afterwards."""
    roles = [(0, "n1", "leader"), (0, "n2", "follower"), (0, "n3", "follower"), (10.2, "n1", "down"),
             (12.2, "n1", "follower"), (12.3, successor, "leader")]
    runs = {name: [{"started": EPOCH - 1}] for name in ("n1", "n2", "n3", "s1", "s2", "s3")}
    runs["n1"] = runs["s1"] = [{"started": EPOCH - 1, "stopped": EPOCH + 10}, {"started": EPOCH + 12}]
    return recording() | {
        "system": system, "operation": "quick-restart", "runs": runs, "delays": [], "logged_elections": [],
        "observations": [{"time": EPOCH + time, "member": member, "role": role} for time, member, role in roles],
        "faults": [{"kind": kind, "start": EPOCH + 10, "end": EPOCH + 12, "settled": EPOCH + 15, "duration": 2,
                    "leader_before": "n1", "leader_after": successor}]}


def warning(kind, member, first=11, last=11, reason=None):
    return {"kind": kind, "member": member, "first": timestamp(EPOCH + first), "last": timestamp(EPOCH + last),
            "reason": reason, "text": kind}


class RoutineTest(unittest.TestCase):
    def check(self, verdict, record, **changes):
        right = {"incidents": [incident(10, "n1", "n2", "shutdown")], "warnings": [],
                 "headline": "etcd, 3 voting members, 08:00:00 to 08:00:15: 1 leader change"}
        score = scorer.score(record, answer() | right | changes)
        self.assertEqual((score.counts[verdict], score.passed()), (1, verdict != "wrong"), (changes, score.findings))

    def test_true_warnings(self):
        for true in warning("peer-unreachable", "a1"), warning("member-stopped", "n1"):
            self.check("right", routine(), warnings=[true])

    def test_false_warnings(self):
        for false in (warning("peer-unreachable", "n3"), warning("peer-unreachable", "n1", first=5),
                      warning("peer-unreachable", "n1", last=20), warning("member-stopped", "n2", 0, 0),
                      warning("failing-elections", "n2"), warning("late-heartbeat", "n2"), warning("clock", "n2"),
                      warning("member-died", "n1"), warning("error", "n1"), warning("a-new-kind", "n1")):
            self.check("wrong", routine(), warnings=[false])

    def test_a_stated_problem_must_have_happened(self):
        sentinel = routine(system="sentinel")
        for verdict, record, time, reason in (
                ("right", routine("replace-leader"), 11, "a member was removed"),
                ("wrong", routine(), 11, "a member was removed"),
                ("right", sentinel, 11, "another sentinel does not answer: 127.0.0.1 27121"),
                ("wrong", sentinel, 11, "another sentinel does not answer: 127.0.0.1 27123"),
                ("right", sentinel, 11, "a replica cannot connect to its master"),
                ("wrong", sentinel, 20, "a replica cannot connect to its master")):
            self.check(verdict, record, warnings=[warning("error", "n2", time, time, reason)])

    def test_load_explains_only_what_it_can_cause(self):
        for verdict, kind, start, end in (("right", "late-heartbeat", 10.8, 11), ("right", "failing-elections", 10, 11),
                                          ("wrong", "failing-elections", 10.8, 11), ("wrong", "member-died", 10, 11),
                                          ("wrong", "failing-elections", 4, 5)):
            self.check(verdict, routine() | {"delays": [(EPOCH + start, EPOCH + end)]}, warnings=[warning(kind, "n2")])

    def test_false_headlines(self):
        for headline in ("etcd, 4 voting members: 1 leader change", "etcd: 2 leader changes",
                         "etcd: The leader was lost, and Elector recognized no successor",
                         "etcd: 1 loss of the leader, without a known successor",
                         "etcd: No leader change in these lines: n2 leads"):
            self.check("wrong", routine(), headline=headline)

    def test_a_master_that_returns_in_time_still_leads(self):
        for verdict, claim in (("right", "No leader change in these lines: n1 leads"), ("wrong", "1 leader change"),
                               ("wrong", "No leader change in these lines: n2 leads"),
                               ("unknown", "Elector recognized no other leader than n1, but cannot rule out a change")):
            self.check(verdict, routine(system="sentinel", successor="n1"), incidents=[], headline=f"Redis: {claim}")

    def test_a_restore_is_neither_a_violation_nor_a_failover(self):
        separate = "etcd: Elector recognized no failover in these logs, which are of separate runs"
        self.check("wrong", routine("restore"), violations=[{"kind": "two-leaders-in-term"}])
        self.check("right", routine("restore"), incidents=[], headline=separate)
        self.check("wrong", routine(), incidents=[], headline=separate)

    def test_terms_may_start_again_after_all_members_were_down(self):
        roles = [("n1", "leader", 5), *((member, "down", None) for member in ("n1", "n2", "n3")), ("n2", "leader", 2)]
        seen = [{"time": time, "member": member, "role": role, "term": term}
                for time, (member, role, term) in enumerate(roles)]
        self.assertEqual([tenure.leader for tenure in truth.tenures(seen)], ["n1", "n2"])


def outage(start, end):
    return incident(start, "n1", end and "n2", "partition") | {
        "end": end and timestamp(EPOCH + end), "downtime_ms": 1000 * ((end or 60) - start), "downtime_bound": "exact"}


class OutagesTest(unittest.TestCase):
    """n1 is isolated from 10 s to 20 s, and n2 cannot reach n3 from 40 s to the end at 60 s."""

    def check(self, false, incidents=(), lost=(0, 0), line='"level":"warn"', system="etcd", links=(), warnings=(),
              **cluster):
        """The writes in the period `lost` are acknowledged but not kept. Each member logs `line` at 11 s."""
        actions = [("isolate", ["n1"], 10), ("heal", ["n1", "n2", "n3"], 20), ("cut-one-way", ["n2", "n3"], 40)]
        writes = [{"acknowledged": EPOCH + tick / 10, "kept": not lost[0] < tick / 10 < lost[1]} for tick in range(600)]
        processes = [process for member in ("n1", "n2", "n3") for process in SYSTEMS[system].processes_of(member)]
        record = recording() | {
            "system": system, "end": EPOCH + 60, "runs": dict.fromkeys(processes, [{"started": EPOCH}]),
            "client": {"start": EPOCH, "end": EPOCH + 60, "interval": 0.1, "writes": writes},
            "actions": [{"kind": kind, "targets": targets, "start": EPOCH + time, "end": EPOCH + time}
                        for kind, targets, time in actions]}
        oracle = Oracle(record, dict.fromkeys(record["runs"], [(EPOCH + 11, line)]))
        answer = {"incidents": incidents, "links": links, "warnings": warnings,
                  "clusters": [{"members": ["n1", "n2", "n3"], "final_state": None, **cluster}]}
        findings = outages.judge(oracle, answer)
        self.assertEqual([finding.aspect for finding in findings if finding.verdict == "false"], false)

    def test_an_isolated_member_has_not_died(self):
        self.check([], warnings=[warning("peer-unreachable", "n1")])
        self.check(["deaths"], warnings=[warning("member-died", "n1")])

    def test_an_outage_is_false_if_writes_were_kept_throughout(self):
        self.check([], [outage(10, 15)], lost=(10, 15))
        self.check([], [outage(10, 10.9)])
        self.check(["reported outages"], [outage(10, 15)])
        self.check(["reported outages"], [outage(40, None)], lost=(50, 50.4))

    def test_no_leader_at_the_end_needs_a_final_gap(self):
        state = "At the end, no leader is known."
        self.check([], lost=(10, 60), final_state=state)
        self.check(["reported outages"], [outage(10, 15)], lost=(10, 15), final_state=state)

    def test_a_long_gap_with_a_complaint_must_be_reported(self):
        self.check(["write gaps"], lost=(10, 15))
        self.check(["write gaps"], [outage(30, 30.5)], lost=(10, 15))
        self.check([], lost=(10, 11.9))
        self.check([], lost=(10, 15), line='"level":"info"')

    def test_a_link_needs_a_cut_of_its_pair_near_its_start(self):
        def link(source, target, start):
            return {"from": source, "to": target, "start": timestamp(EPOCH + start), "end": None, "cut_off": False}

        self.check([], links=[link("a1", "n2", 11), link("n3", "n1", 24), link("n3", "n2", 59)])
        self.check([], system="sentinel", links=[link("s2", "127.0.0.1:27121", 13)])
        self.check(["links"] * 3, links=[link("n2", "n3", 11), link("n1", "n2", 45), link("n1", "n2", 2)])


if __name__ == "__main__":
    unittest.main()
