# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests the cutting of excerpts, and plants each kind of false answer for the oracle. It does not run Elector."""

import itertools
import json
import tempfile
import unittest
from pathlib import Path

import labels
from cuts import excerpts, oracle, sources

RECORDINGS = Path(__file__).resolve().parent.parent / "diagnosis" / "recordings"
SOURCES = {source.name: source for source in sources.find([RECORDINGS])}


class Scene:
    """The excerpt around one fault of a recording, and the right diagnosis of it."""

    def __init__(self, name, kind, members=None):
        recording = json.loads((RECORDINGS / name / "record.json").read_text())
        self.fault = next(fault for fault in recording["faults"] if fault["kind"] == kind)
        self.old, self.new = self.fault["leader_before"], self.fault["leader_after"]
        self.third = min({"n1", "n2", "n3"} - {self.old, self.new})
        self.source = SOURCES[name]
        self.cut(members)

    def cut(self, members=None, until=None):
        logs = excerpts.keep(self.source.logs, lambda line: self.fault["start"] - 3 <= line.time
                             <= (until or self.fault["settled"] - 0.5))
        kept = {name: log for name, log in logs.items() if log and (not members or excerpts.writer(name) in members)}
        self.excerpt = excerpts.Excerpt("test", self.source, [], kept, {})

    def time(self, offset):
        return labels.timestamp(self.fault["start"] + offset)

    def incident(self, cause, **changes):
        return {"start": self.time(0), "end": self.time(1), "old_leader": self.old, "new_leader": self.new,
                "cause": cause, "advice": []} | changes

    def judge(self, *incidents, headline="1 leader change", known=False, **changes):
        cluster = {"answer": headline, "leader_known_throughout": known, "first": self.time(-3), "last": None}
        answer = {"incidents": incidents, "clusters": [cluster], "violations": [], "clock_shifts": []} | changes
        return dict(+oracle.judge(self.excerpt, answer).counts)


def advice(setting):
    return [{"settings": [setting]}]


class OracleTest(unittest.TestCase):
    def setUp(self):
        self.kill = Scene("etcd-3.5", "kill")

    def test_right(self):
        for name in (self.kill.old, f"pod/{self.kill.old}", self.kill.source.members[self.kill.old][0]):
            self.assertEqual(self.kill.judge(self.kill.incident("crash", old_leader=name), known=True), {"right": 1})

    def test_anything_may_be_left_open(self):
        for changes in ({"cause": "unknown"}, {"old_leader": None}, {"new_leader": None, "end": None}):
            self.assertEqual(self.kill.judge(self.kill.incident("crash") | changes), {"unknown": 1})
        self.assertEqual(self.kill.judge(headline="Elector recognized no election"), {"missed": 1})
        self.assertEqual(+oracle.judge(self.kill.excerpt, None).counts, {"missed": 1})

    def test_the_true_cause_is_among_the_candidates(self):
        def judge(*candidates):
            return self.kill.judge(self.kill.incident("unknown", candidates=list(candidates)))
        self.assertEqual(judge("crash", "stall"), {"unknown": 1, "open": 1, "candidates": 2})
        self.assertIn("true cause ruled out", judge("stall", "partition"))
        self.assertIn("true cause ruled out", judge())

    def test_wrong_cause(self):
        for cause in ("shutdown", "stall", "partition", "slow-disk", "transfer", "quorum-loss"):
            for times in ({}, {"start": None}, {"start": None, "end": None}):
                self.assertEqual(self.kill.judge(self.kill.incident(cause, **times)).keys() - {"misjudged", "missed"},
                                 {"wrong cause"}, cause)

    def test_a_vaguer_cause_is_wrong_if_the_old_leaders_log_is_there(self):
        scene = Scene("etcd-3.5", "terminate")
        scene.cut(until=scene.fault["settled"])
        self.assertIn("wrong cause", scene.judge(scene.incident("transfer")))
        scene.cut([scene.new, scene.third])
        self.assertEqual(scene.judge(scene.incident("transfer")), {"unknown": 1})
        self.assertIn("wrong cause", scene.judge(scene.incident("crash")))

    def test_wrong_leader(self):
        for changes in ({"old_leader": self.kill.third}, {"new_leader": self.kill.third}, {"new_leader": "n4"}):
            self.assertIn("wrong leader", self.kill.judge(self.kill.incident("crash", **changes)))
        self.assertIn("wrong leader", self.kill.judge(headline="These lines show no other leader than n4, with gaps"))

    def test_wrong_time(self):
        scene = Scene("patroni", "terminate")
        self.assertIn("wrong time", scene.judge(scene.incident("shutdown", start=scene.time(-15))))
        for bound, is_wrong in (("about", True), ("at-least", True), ("at-most", False)):
            incident = scene.incident("shutdown", downtime_ms=30000, downtime_bound=bound)
            self.assertEqual("wrong time" in scene.judge(incident), is_wrong, bound)

    def test_invented_incident(self):
        right = self.kill.incident("crash")
        self.assertEqual(self.kill.judge(right, right), {"right": 1, "invented incident": 1})
        later = self.kill.incident("unknown", start=self.kill.time(9000), end=None)
        self.assertEqual(self.kill.judge(right, later), {"right": 1, "invented incident": 1})
        self.assertIn("invented incident", Scene("patroni", "kill").judge(right | {"system": "etcd"}))

    def test_only_a_member_that_is_cut_off_may_miss_a_leader_that_stayed(self):
        scene = Scene("mongodb-partitions", "isolate-follower")
        scene.cut(until=scene.fault["settled"])
        doubt = scene.incident("unknown", start=scene.time(12), end=None, new_leader=None)
        self.assertEqual(scene.judge(doubt), {"invented incident": 1})
        scene.cut(scene.fault["targets"])
        self.assertEqual(scene.judge(doubt), {})
        self.assertEqual(scene.judge(doubt | {"new_leader": scene.old}), {"invented incident": 1})
        self.assertEqual(scene.judge(headline=f"No leader change in these lines: {scene.old} leads", known=True), {})

    def test_false_no_leader_change(self):
        denial = f"No leader change in these lines: {self.kill.old} leads"
        for claim in ({"headline": denial}, {"headline": "Nothing happened", "known": True}):
            self.assertEqual(self.kill.judge(**claim), {"missed": 1, "false no leader change": 1})
        since = f"No leader change after {self.kill.new} became leader at {self.kill.time(2)[11:19]}"
        self.assertEqual(self.kill.judge(headline=since, known=True), {"missed": 1})
        self.kill.cut(until=self.kill.fault["start"] + 0.5)  # No member has noticed yet.
        self.assertEqual(self.kill.judge(headline=denial, known=True), {})

    def test_an_outage_without_a_successor_is_a_change(self):
        scene = Scene("patroni-lag", "kill-ahead-of-replicas")
        scene.cut(until=scene.fault["end"] + 1)
        self.assertIn("false no leader change", scene.judge(headline=f"No leader change: {scene.old} leads"))

    def test_an_outage_under_a_held_lock_is_a_change_if_the_holders_log_is_there(self):
        scene = Scene("patroni-lag", "kill-database")
        self.assertIn("false no leader change", scene.judge(headline="No leader change"))
        scene.cut([scene.third])
        self.assertNotIn("false no leader change", scene.judge(headline="No leader change"))

    def test_false_violation_and_clock_shift(self):
        right = self.kill.incident("crash")
        self.assertIn("false violation", self.kill.judge(right, violations=[{"kind": "two-leaders"}]))
        isolated = Scene("kubernetes", "isolate-holder")
        self.assertIn("false violation", isolated.judge(violations=[{"kind": "two-lock-holders"}]))
        self.assertIn("false clock shift", self.kill.judge(right, clock_shifts=[{"seconds": 2}]))
        frozen = Scene("kubernetes", "freeze-leader")
        self.assertNotIn("false violation", frozen.judge(violations=[{"kind": "two-lock-holders"}]))

    def test_harmful_advice(self):
        def is_harmful(name, kind, setting):
            scene = Scene(name, kind)
            return "harmful advice" in scene.judge(scene.incident("unknown", advice=advice(setting)))

        self.assertTrue(is_harmful("etcd-3.5", "kill", "--election-timeout=5000"))
        self.assertTrue(is_harmful("mongodb", "isolate-leader", "settings.electionTimeoutMillis: 30000"))
        self.assertTrue(is_harmful("etcd-3.5", "freeze-leader", "--election-timeout=60000"))
        self.assertTrue(is_harmful("etcd-3.5", "freeze-leader", "--pre-vote"))  # It is on already.
        self.assertFalse(is_harmful("etcd-3.5", "freeze-leader", "--election-timeout=9000"))

    def test_a_labelled_set_is_judged_like_its_recording(self):
        with tempfile.TemporaryDirectory() as root:
            folder = Path(root, "etcd-labelled")
            folder.mkdir()
            for log in (RECORDINGS / "etcd-3.5").glob("*.log"):
                (folder / log.name).write_bytes(log.read_bytes())
            labels.write(folder, json.loads((RECORDINGS / "etcd-3.5" / "record.json").read_text()))
            [self.kill.source] = sources.find([Path(root)])
        self.kill.cut()
        self.assertEqual(self.kill.judge(self.kill.incident("crash")), {"right": 1})
        self.assertIn("wrong cause", self.kill.judge(self.kill.incident("partition")))


class CuttingTest(unittest.TestCase):
    def test_excerpts_are_distinct_reproducible_and_verbatim(self):
        sample = list(itertools.islice(excerpts.generate(list(SOURCES.values()), 7), 140))
        self.assertEqual(len({str(excerpt.kept) for excerpt in sample}), 140)
        self.assertEqual(len({excerpt.source.system for excerpt in sample}), 8)
        steps = " ".join(step for excerpt in sample for step in excerpt.steps)
        for word in ("since", "until", "from", "only", "grep -Ei ", "tail", "prefix", "merged", "one file"):
            self.assertIn(word, steps)
        for excerpt in sample:
            _, seed, number = excerpt.name.split("/")
            self.assertEqual(excerpts.cut(excerpt.source, seed, number).files, excerpt.files)
            written = "".join(excerpt.files.values()).splitlines()
            kept = [line for log in excerpt.kept.values() for line in log]
            self.assertEqual(len(written), len(kept))
            if not any("merged" in step for step in excerpt.steps):
                self.assertTrue(all(text.endswith(line.text) for text, line in zip(written, kept)))

    def test_times_of_lines_agree_with_the_record(self):
        for source in SOURCES.values():
            for name, log in source.logs.items():
                self.assertLess(abs(log[0].time - source.observed_from), 300, f"{source.name}/{name}")


if __name__ == "__main__":
    unittest.main()
