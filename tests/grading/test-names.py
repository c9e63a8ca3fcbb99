#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Usage: test-names.py ELECTOR-CLI [TEST...]

A name that the task leaves free changes no grade. Campaign renames a correct program and each planted bug of each
assignment; ELECTOR_TEST_ASSIGNMENTS=raft,ring limits it, and ELECTOR_TEST_SEED chooses other names."""

import json
import os
import pathlib
import sys
import tempfile

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).parent.parent / "cli"))

import command  # noqa: E402
import corpus  # noqa: E402
import renaming  # noqa: E402
import styles  # noqa: E402

ASSIGNMENTS = os.environ.get("ELECTOR_TEST_ASSIGNMENTS", ",".join(styles.CHOICES)).split(",")
SEED = int(os.environ.get("ELECTOR_TEST_SEED", "1"))


def read_mistake(name):
    return (corpus.HERE / "mistakes" / f"{name}.py").read_text()


def generate(assignment, bug=None, **choices):
    style = (styles.list_styles_with_bug(assignment, bug) if bug else styles.list_styles(assignment))[0]
    return styles.generate(assignment, {**style, **choices}, bug)


def summarize(check):
    """Returns all of a result that quotes no name."""
    account = check["account"] or {"steps": [], "rule": None, "nodes": []}
    return {**{key: check[key] for key in ("outcome", "points", "hint", "runs")},
            "steps": [(step["number"], step["time_us"], step["marked"]) for step in account["steps"]],
            "rule": account["rule"], "nodes": account["nodes"]}


class Case(command.Case):
    maxDiff = None

    def grade(self, assignment, source, *options):
        with tempfile.TemporaryDirectory() as folder:
            path, = corpus.write(pathlib.Path(folder), {"mine": source})
            _, output, errors = command.call("grade", assignment, path, "--format=json", *options)
        self.assertEqual(errors, b"")
        return json.loads(output)[0]["checks"]

    def grade_with_all_names(self, assignment, source, *options):
        """Returns the checks of the source, which its renamed copies must equal."""
        checks = self.grade(assignment, source, *options)
        for is_tempting in False, True:
            renamed = renaming.rename(assignment, source, f"{SEED} {source}", is_tempting)
            self.assertEqual([summarize(check) for check in self.grade(assignment, renamed, *options)],
                             [summarize(check) for check in checks], renamed)
        return checks

    def assert_caught_with_all_names(self, assignment, source, number):
        check, = self.grade_with_all_names(assignment, source, f"--check={number}")
        self.assertEqual(check["outcome"], "fail")
        return check


class Sample(Case):
    def test_only_prescribed_names_are_left(self):
        renamed = renaming.rename("raft", generate("raft"), SEED, False)
        self.assertNotRegex(renamed, r"(?i)vote|candidate|heartbeat|request|granted|election|(?<!disk\.)term")
        self.assertIn("self.disk.term", renamed)

    def test_correct_programs(self):
        for assignment in styles.CHOICES:
            with self.subTest(assignment):
                check, = self.grade_with_all_names(assignment, generate(assignment), "--check=1", "--effort=1%")
                self.assertEqual(check["outcome"], "pass")

    def test_planted_bugs(self):
        for assignment, bug in [("chang-roberts", "leads-at-first"), ("bully", "no-timer-after-ok"),
                                ("ring", "lost-token"), ("raft", "forgets-vote"), ("raft-log", "commits-on-one-reply")]:
            with self.subTest(bug):
                planted = styles.BUGS[assignment][bug]
                check = self.assert_caught_with_all_names(assignment, generate(assignment, bug), planted.check)
                self.assertEqual((check["account"]["rule"] or {}).get("id"), planted.rule)

    def test_a_stale_vote_costs_a_point_under_any_name(self):
        for name in "choice", "voted_for":
            check, = self.grade("raft", read_mistake("raft-stale-vote").replace("choice", name), "--check=4")
            self.assertRegex(check["reason"], r"votes for node \d+, which is only in term")

    def test_the_step_that_clears_a_vote_is_marked(self):
        check = self.assert_caught_with_all_names("raft", read_mistake("raft-heartbeat-clears-vote"), 6)
        marked, = [step["text"] for step in check["account"]["steps"] if step["marked"]]
        self.assertRegex(marked, "receives HEARTBEAT.*forgets its vote")

    def test_an_attribute_is_no_vote_because_of_its_name(self):
        """This one notes the sender of every request, also of a stale one."""
        source = corpus.edit(generate("raft", names="paper"), [
            ("        voteGranted = term ==", "        self.disk.voted_for = sender\n        voteGranted = term ==")])
        self.assertEqual(self.grade("raft", source, "--check=4", "--effort=5%")[0]["outcome"], "pass")

    def test_a_rejection_is_recognized_by_its_use(self):
        source = corpus.edit(generate("raft", "votes-twice", replies="all"), [
            ("self.observe(term)\n        if granted and", "self.observe(term)\n        if not refused and"),
            ("term, granted):", "term, refused):"), ("granted=granted", "refused=not granted")])
        check, = self.grade("raft", source, "--check=6")
        self.assertEqual(check["account"]["rule"]["id"], "vote-once")
        self.assertNotIn("rejects", str(check["account"]))
        source = corpus.edit(generate("raft", replies="all"), [("if granted and self.candidate", "if self.candidate")])
        check = self.assert_caught_with_all_names("raft", source, 6)
        self.assertIn("on a rejection", check["account"]["rule"]["breach"])

    def test_nodes_without_a_timer(self):
        check = self.assert_caught_with_all_names("raft", read_mistake("raft-no-timer"), 3)
        self.assertEqual(sum("has had no timer since it stepped down" in line for line in check["account"]["nodes"]), 2)
        self.assertIn("after it steps down", check["hint"])

    def test_nodes_with_a_timer(self):
        source = corpus.edit(generate("raft"), [("2 * len(self.votes) >", "len(self.votes) >=")])
        check, = self.grade("raft", source, "--check=2")
        self.assertEqual(check["outcome"], "fail")
        self.assertNotIn("no timer", str(check["account"]))
        self.assertIn("A majority is more than half", check["hint"])

    def test_a_message_that_outlives_a_brief_return(self):
        check, = self.grade("ring", read_mistake("ring-brief-return"), "--check=5")
        self.assertIn("exceed their budget", check["reason"])


class Campaign(Case):
    def test_correct_programs(self):
        for assignment in ASSIGNMENTS:
            with self.subTest(assignment):
                checks = self.grade_with_all_names(assignment, generate(assignment), "--effort=20%")
                self.assertEqual({check["outcome"] for check in checks}, {"pass"})

    def test_planted_bugs(self):
        for assignment in ASSIGNMENTS:
            for name, bug in styles.BUGS[assignment].items():
                with self.subTest(assignment, bug=name):
                    checks = self.grade_with_all_names(assignment, generate(assignment, name), "--effort=20%")
                    self.assertIn("fail", [check["outcome"] for check in checks])


if __name__ == "__main__":
    sys.exit(command.main())
