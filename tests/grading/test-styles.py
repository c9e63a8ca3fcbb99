#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Usage: test-styles.py ELECTOR-CLI [TEST...]

The style of a solution does not change its grade. Campaign grades all programs of styles.py;
ELECTOR_TEST_ASSIGNMENTS=raft,ring limits it. Sample compares only counts."""

import collections
import itertools
import json
import os
import pathlib
import re
import sys
import tempfile

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).parent.parent / "cli"))

import command  # noqa: E402
import corpus  # noqa: E402
import styles  # noqa: E402

ASSIGNMENTS = os.environ.get("ELECTOR_TEST_ASSIGNMENTS", ",".join(styles.CHOICES)).split(",")

# A follower that skips the consistency check of a heartbeat stores nothing, and commits entries that do not match.
ALSO_BROKEN = {"ignores-previous-term": "commit-limit"}


def choose(assignment, **choices):
    return {**styles.list_styles(assignment)[0], **choices}


class Case(command.Case):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def write(self, source):
        return corpus.write(self.folder, {"mine": source})[0]

    def grade(self, assignment, source, *numbers, status=0):
        """Returns the checks."""
        got, output, errors = command.call("grade", assignment, self.write(source), "--format=json",
                                           *[f"--check={number}" for number in numbers])
        self.assertEqual((got, errors), (status, b""), output.decode())
        return json.loads(output)[0]["checks"]

    def assert_caught(self, assignment, style, bug):
        """Returns the rule that the account marks, or None."""
        number = styles.BUGS[assignment][bug].check
        checks = self.grade(assignment, styles.generate(assignment, style, bug), number, status=1)
        self.assertIn("fail", [check["outcome"] for check in checks])
        return ((checks[0]["account"] or {}).get("rule") or {}).get("id")


class Sample(Case):
    def test_styles_cover_each_pair_of_choices(self):
        self.assertGreaterEqual(sum(len(styles.list_styles(name)) for name in styles.CHOICES), 60)
        for assignment, choices in styles.CHOICES.items():
            chosen = styles.list_styles(assignment)
            self.assertEqual(len({styles.generate(assignment, style) for style in chosen}), len(chosen))
            for one, other in itertools.combinations(choices, 2):
                self.assertEqual({(style[one], style[other]) for style in chosen},
                                 set(itertools.product(styles.VALUES[one], styles.VALUES[other])))
            for bug in styles.BUGS[assignment]:
                style = styles.list_styles_with_bug(assignment, bug)[0]
                self.assertNotEqual(styles.generate(assignment, style, bug), styles.generate(assignment, style))

    def test_a_timeout_may_be_drawn_in_any_way(self):
        expected, = self.grade("raft", styles.generate("raft", choose("raft")), 1)
        for draw in "uniform", "randint":
            with self.subTest(draw):
                first, last = self.grade("raft", styles.generate("raft", choose("raft", draw=draw)), 1, 7)
                self.assertEqual((first["runs"], first["reduced"], last["exhaustive"]), (expected["runs"], False, True))

    def test_a_run_draws_the_timeouts_of_earlier_releases(self):
        path = self.write("import random\nclass Node:\n    def start(self):\n"
                          "        self.after(0.4 + 0.4 * random.random(), self.start)\n")
        for options, is_as_released in ([], True), (["--rule=timeout-ranges"], False):
            records, _ = self.run_json("-a", path, "-n", "1", "-u", "2s", "--all", *options)
            times = [record["time_us"] for record in records if record["kind"] == "timer"]
            self.assertEqual(times == [414956, 913072, 1690836], is_as_released)

    def test_a_timer_that_only_restarts_itself(self):
        for timeout in "0.4 + 0.4 * random.random()", "round(random.uniform(0.4, 0.8), 2)":
            source = corpus.edit(styles.generate("raft", choose("raft", draw="scaled")), [
                ("                self.cancel(self.start_election)\n", ""), ("0.4 + 0.4 * random.random()", timeout),
                ("def start_election(self):\n",
                 "def start_election(self):\n        if self.leader == self.id:\n            return self.wait()\n")])
            self.grade("raft", source, 7)

    def test_placeholders(self):
        for placeholder, edits in [
            ("index", []),
            ("index", [("[(0, None)]", "[None]"), ("log[index][0]", "log[index][0] if index else 0")]),
            ("counted", []),
            ("counted", [("self.commit_index = 1", "self.commit_index = 0")]),
        ]:
            with self.subTest(placeholder, edits=edits):
                source = styles.generate("raft-log", choose("raft-log", placeholder=placeholder))
                self.grade("raft-log", corpus.edit(source, edits), 1)

    def test_messages_are_counted_over_ordered_links(self):
        self.grade("chang-roberts", styles.generate("chang-roberts", choose("chang-roberts", participant="cleared")))

    def test_the_cause_of_new_states_is_named(self):
        for choices, words in [({"counter": "unused"}, ["self.n_beats, self.n_heard", "counters"]),
                               ({"draw": "stored"}, ["Line {random.uniform}", "self.timeout", "self.after()"]),
                               ({"timing": "clock"}, ["reads the clock", "self.start_election_due"])]:
            source = styles.generate("raft", choose("raft", **choices))
            text = " ".join(command.call("grade", "raft", self.write(source), "--check=1")[1].decode().split())
            for word in words:
                self.assertIn(re.sub(r"{(.*)}", lambda at: str(source.split(at[1])[0].count("\n") + 1), word), text)

    def test_a_check_does_the_same_alone(self):
        """Checks 2 and 5 share their runs, so the first fills the cache for the second."""
        source = styles.generate("raft", choose("raft"))
        self.assertEqual(self.grade("raft", source, 2, 5)[1], self.grade("raft", source, 5)[0])

    def test_a_smaller_effort_is_a_prefix(self):
        path = self.write(styles.generate("bully", choose("bully"), "retry-keeps-flag"))
        small, large = (command.call("grade", "bully", path, "--check=3", f"--effort={effort}")
                        for effort in ("5%", "300%"))
        self.assertEqual((small[0], small), (1, large))

    def test_a_forgotten_vote_costs_the_same_with_a_clock(self):
        for timing in "timer", "clock":
            source = styles.generate("raft-log", choose("raft-log", timing=timing), "forgets-vote")
            self.assertEqual([check["outcome"] for check in self.grade("raft-log", source, 5, 6, status=1)],
                             ["fail", "fail"])

    def test_a_stale_message_must_not_depose_a_leader(self):
        source = corpus.edit(styles.generate("raft", choose("raft")), [
            ("        self.observe(term)\n        if term == self.disk.term:\n",
             "        self.observe(term)\n        if term < self.disk.term != 0 and self.leader != self.id:\n"
             "            self.leader = None\n        if term == self.disk.term:\n")])
        self.assertIn("gives up its leader on a message", self.grade("raft", source, 4, status=1)[0]["reason"])

    def test_endless_traffic_exceeds_the_budget(self):
        """An ELECTION circles for ever if its initiator crashes."""
        check, = self.grade("ring", (corpus.HERE / "mistakes" / "ring-circling.py").read_text(), 5, status=1)
        self.assertIn("exceed their budget", check["reason"])

    def test_shortened_walks_say_so(self):
        source = styles.generate("raft-log", choose("raft-log", timing="clock"))
        check, = self.grade("raft-log", source, 5)
        self.assertLess(check["runs"], 2000)
        self.assertTrue(check["reduced"])

    def test_the_account_shows_the_last_message_of_a_waiting_node(self):
        """Without the reported role, receiving OK changes nothing visible."""
        source = styles.generate("bully", choose("bully"), "no-timer-after-ok")
        path = self.write(re.sub(r"\bcandidate\b", "may_win", source))
        text = command.call("grade", "bully", path, "--check=3")[1].decode()
        node = re.search(r"node (\d+) has no leader", text)[1]
        self.assertRegex(text.rpartition("fires.")[2], f"Node {node} receives OK")

    def test_planted_bugs(self):
        for assignment, bug, choices in command.size.sample([
            ("raft", "deposed-without-timer", {"replies": "all"}),
            ("raft", "forgets-vote", {"timing": "clock", "draw": "scaled"}),
            ("raft", "follows-old-leader", {}),
            ("raft", "votes-in-old-term", {"timing": "ticks", "replies": "all"}),
            ("raft", "never-retries", {"timing": "clock"}),
            ("bully", "ignores-ok", {"timing": "ticks", "counter": "unused"}),
            ("ring", "result-never-stops", {"timing": "clock"}),
            ("ring", "orphan-token", {"timing": "clock", "draw": "stored"}),
            ("raft", "half-is-a-majority", {"timing": "clock", "draw": "stored"}),
            ("raft-log", "figure-8", {}),
            ("raft-log", "waits-for-all", {"timing": "ticks", "draw": "scaled"}),
        ]):
            with self.subTest(bug):
                self.assert_caught(assignment, choose(assignment, **choices), bug)

    def test_a_forgotten_vote_is_not_blamed_on_the_vote_handler(self):
        reported = choose("raft-log", draw="stored", timing="clock", placeholder="counted")
        self.assertEqual(self.assert_caught("raft-log", reported, "forgets-vote"), "persist-vote")
        self.assertEqual(self.assert_caught("raft", choose("raft", names="paper"), "forgets-vote"), "persist-vote")


class Campaign(Case):
    def test_correct_programs(self):
        for assignment in ASSIGNMENTS:
            for style in styles.list_styles(assignment):
                with self.subTest(assignment, style=styles.name_style(style)):
                    self.assertTrue(all(check["points"] == check["max_points"]
                                        for check in self.grade(assignment, styles.generate(assignment, style))))

    def test_planted_bugs(self):
        """Each style gets each bug. A mark names the planted rule."""
        counts = collections.Counter()
        for assignment in ASSIGNMENTS:
            for name, bug in styles.BUGS[assignment].items():
                for style in styles.list_styles_with_bug(assignment, name):
                    with self.subTest(assignment, style=styles.name_style(style), bug=name):
                        rule = self.assert_caught(assignment, style, name)
                        self.assertIn(rule, (bug.rule, ALSO_BROKEN.get(name), None))
                        kind = "planted rule" if rule == bug.rule else "other rule" if rule else "no mark"
                        counts[kind if bug.rule else "no rule planted"] += 1
        print(f"# caught: {dict(counts)}")


if __name__ == "__main__":
    sys.exit(command.main())
