#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Usage: test-names.py ELECTOR-CLI [TEST...]

A name that the task leaves free changes no grade. Campaign renames a correct program and each planted bug of each
assignment; ELECTOR_TEST_ASSIGNMENTS=raft,ring limits it, and ELECTOR_TEST_SEED chooses other names."""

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
import renaming  # noqa: E402
import styles  # noqa: E402

ASSIGNMENTS = os.environ.get("ELECTOR_TEST_ASSIGNMENTS", ",".join(styles.CHOICES)).split(",")
SEED = int(os.environ.get("ELECTOR_TEST_SEED", "1"))

IS_FREE = "self.disk.voted_for in (None, sender)"
VOTE_SHAPES = {
    "id": [],
    "text": [(IS_FREE, "self.disk.voted_for in (None, str(sender))"), ("voted_for = sender", "voted_for = str(sender)"),
             ("voted_for = self.id", "voted_for = str(self.id)")],
    "flag": [(IS_FREE, "not self.disk.voted_for"), ("voted_for = sender", "voted_for = True"),
             ("voted_for = self.id", "voted_for = True")],
    "dict": [(IS_FREE, "self.disk.cast.get(self.disk.term, sender) == sender"),
             ("self.disk.term = 0", "self.disk.term, self.disk.cast = 0, {}"),
             ("voted_for = sender", "cast[self.disk.term] = sender"),
             ("voted_for = self.id", "cast[self.disk.term] = self.id")],
    "no own id": [("voted_for = self.id", "voted_for = -1")],
}

# Correct programs that store each vote in disk.voted_for, but are kept from voting twice by something else.
VOTE_GUARDS = {
    "term": [(IS_FREE, "is_new"), ("on_request(self, sender, term):\n",
                                   "on_request(self, sender, term):\n        is_new = term > self.disk.term\n")],
    **{name: [(IS_FREE, f"{guard} != term"),
              ("self.disk.voted_for = sender", f"self.disk.voted_for, {guard} = sender, term"),
              ("self.disk.voted_for = self.id", f"self.disk.voted_for, {guard} = self.id, self.disk.term"), *start]
       for name, guard, start in [
           ("last-term", "self.disk.voted_in", []),
           ("cached", "self.voted_in", [("def start(self):\n",
                                         "def start(self):\n        self.voted_in = self.disk.term\n")])]},
}


def reply_as(fields, parameters, is_granted):
    return [("granted=granted", fields),
            ("term, granted):\n", f"term, {parameters}):\n        granted = {is_granted}\n")]


REPLY_SHAPES = {
    "two booleans": reply_as("ok=granted, stale=term < self.disk.term", "ok, stale", "ok"),
    "number": reply_as("ok=int(granted)", "ok", "ok == 1"),
    "word": reply_as("answer='yes' if granted else 'no'", "answer", "answer == 'yes'"),
    "candidate": reply_as("choice=sender if granted else None", "choice", "choice == self.id"),
    "nested": reply_as("body={'ok': granted, 'by': self.id}", "body", "body['ok']"),
}
UNKNOWN_REPLY = reply_as("choice=f'for {sender}' if granted else ''", "choice", "choice == f'for {self.id}'")


def answer_as(answer, field, is_granted):
    """Edits the reference solution, so that it answers after its decision."""
    return [('            self.send(sender, "VOTE", term=term)\n', ""),
            ("    def on_vote(self, sender, term):\n        if self.candidate and",
             f"        {answer}\n\n    def on_vote(self, sender, term, {field}):\n        self.observe(term)\n"
             f"        if {is_granted} and self.candidate and")]


# Correct programs whose answer to a stale request reads much like a grant, and the effort that reaches such an answer.
LOOK_ALIKES = {
    "varying text": ("3%", answer_as(
        "if self.disk.voted_for is None or (self.disk.voted_for, self.disk.term) == (sender, term): "
        "self.send(sender, 'VOTE', term=self.disk.term, choice=str(self.disk.voted_for))",
        "choice", "choice == str(self.id)")),
    "request id": ("3%", [
        ('self.broadcast("REQUEST", ', 'self.disk.rpc = (self.disk.rpc or 0) + 1\n'
                                       '        self.broadcast("REQUEST", rpc=self.disk.rpc, '),
        ("on_request(self, sender, ", "on_request(self, sender, rpc, "),
        *answer_as("if term < self.disk.term or self.disk.voted_for == sender: "
                   "self.send(sender, 'VOTE', term=self.disk.term, rpc=rpc)", "rpc", "rpc == self.disk.rpc")]),
    "repeated vote": ("100%", [
        ('        self.broadcast("REQUEST", term=self.disk.term)\n', '        self.ask()\n'),
        ("    def on_request(", "    def ask(self):\n        if self.candidate:\n"
                                "            self.broadcast('REQUEST', term=self.disk.term)\n"
                                "            self.after(0.1, self.ask)\n\n    def on_request("),
        ("self.disk.voted_for in (None, sender)", "(self.disk.cast or {}).get(term) in (None, sender)"),
        ("self.disk.voted_for = sender", "self.disk.cast = {term: sender}"),
        ("self.disk.voted_for = self.id", "self.disk.cast = {self.disk.term: self.id}"),
        *answer_as("self.disk.seen = (self.disk.seen or 0) + 1; "
                   "self.send(sender, 'VOTE', term=term, choice=(self.disk.cast or {}).get(term))",
                   "choice", "choice == self.id")]),
}


def vote_as(edits):
    return corpus.edit(generate("raft", replies="all"), edits)


def read_mistake(name):
    return (corpus.HERE / "mistakes" / f"{name}.py").read_text()


def defer_answer():
    """Returns a program that votes for stale candidates, and answers each a millisecond later."""
    return corpus.edit(read_mistake("raft-stale-votedFor"), [
        ('self.send(sender, "VOTE", term=self.disk.term, asked=term)',
         'self.after(0.001, self.answer, sender, self.disk.term)'),
        ("    def on_vote(", '    def answer(self, to, term):\n'
                             '        self.send(to, "VOTE", term=term, asked=term)\n\n    def on_vote(')])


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
        self.assertNotRegex(renamed, r"(?i)candidate|heartbeat|request|granted|election|(?<!disk\.)(term|vote)")
        self.assertIn("self.disk.voted_for", renamed)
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

    def test_the_vote_is_read_where_the_task_says(self):
        for name in "raft-old-request-prevote", "raft-stale-echo":
            with self.subTest(name):
                check, = self.grade("raft", read_mistake(name), "--check=4")
                self.assertRegex(check["reason"], r"votes for node \d+, which is only in term")
                self.assertNotIn("rejects", check["account"]["steps"][-1]["text"])
                correct = corpus.edit(read_mistake(name), [(IS_FREE, f"term == self.disk.term and {IS_FREE}")])
                self.assertEqual(self.grade("raft", correct, "--check=4", "--effort=3%")[0]["outcome"], "pass")

    def test_a_grant_that_is_not_stored_is_a_vote(self):
        source = vote_as([("granted=granted", "granted=granted or term < self.disk.term")])
        self.assertRegex(self.grade("raft", source, "--check=4")[0]["reason"], "votes for node .* only in term")

    def test_a_check_is_undecided_if_no_vote_was_seen(self):
        for name, edits, is_seen in ("voted_for", UNKNOWN_REPLY, True), ("x", [], True), ("x", UNKNOWN_REPLY, False):
            check, = self.grade("raft", vote_as(edits).replace("voted_for", name), "--check=4", "--effort=1%")
            self.assertEqual((check["outcome"], check["points"]), ("pass", 1) if is_seen else ("undecided", 0))

    def test_another_name_for_the_vote_earns_no_point(self):
        for name, source, outcome in (("stored", read_mistake("raft-stale-votedFor"), "fail"),
                                      ("echo", read_mistake("raft-stale-echo"), "fail"),
                                      ("pre-vote", read_mistake("raft-old-request-prevote"), "undecided"),
                                      ("deferred", defer_answer(), "undecided")):
            effort = "100%" if outcome == "fail" else "1%"
            with self.subTest(name):
                check, = self.grade("raft", source.replace("voted_for", "x"), "--check=4", f"--effort={effort}")
                self.assertEqual((check["outcome"], check["points"]), (outcome, 0))

    def test_a_deferred_answer_hides_no_stale_vote(self):
        check, = self.grade("raft", defer_answer().replace("votedFor", "voted_for"), "--check=4")
        self.assertRegex(check["reason"], r"votes for node \d+, which is only in term")

    def test_an_entry_that_hides_its_term_earns_no_point(self):
        for entry, place, outcome in (("len(self.disk.log) + 1, self.disk.term", 1, "undecided"),
                                      ("self.disk.term, len(self.disk.log) + 1", 0, "pass")):
            source = corpus.edit(corpus.solutions("raft-log")["reference"], [
                ("log[index - 1] if", f"log[index - 1][{place}] if"), ("append(self.disk.term)", f"append(({entry}))")])
            self.assertEqual(self.grade("raft-log", source, "--check=5", "--effort=5%")[0]["outcome"], outcome)

    def grade_own(self, check, source):
        """Grades against an assignment with one check."""
        with tempfile.TemporaryDirectory() as folder:
            path = pathlib.Path(folder, "own.assignment")
            path.write_text("[elector]\nversion=1\ntitle=Own\n[assignment]\ntask=Keep the term in self.disk.term.\n"
                            f"[check 1]\nname=Own\nnodes=3\nfaults=single\n{check}\n")
            return self.grade(path, source, "--effort=1%")[0]

    def test_another_name_for_the_term_earns_no_point(self):
        correct = corpus.solutions("raft")["reference"]
        forgets = correct.replace("disk.term", "epoch").replace("class Node:\n", "class Node:\n    epoch = None\n")
        for requirement in "terms-never-decrease", "no-stale-leader":
            self.assertIn("no node has reported a term", self.grade_own(f"require={requirement}", forgets)["reason"])
            self.assertEqual(self.grade_own(f"require={requirement}", correct)["outcome"], "pass")

    def test_a_check_of_agreement_names_its_requirement(self):
        for word in "agreement", "agreed-leader":
            check = self.grade_own(f"require={word}", corpus.solutions("raft")["reference"])
            self.assertEqual((check["outcome"], "requires agreed-leader" in check["work"]),
                             ("pass", word == "agreement"))

    def test_an_unused_voted_for_gets_a_note(self):
        wrong = read_mistake("raft-stale-votedFor")
        sources = {"renamed": wrong, "flag": vote_as(VOTE_SHAPES["flag"]), "dict": vote_as(VOTE_SHAPES["dict"]),
                   "in-memory": wrong.replace("disk.votedFor", "voted_for"), "used": vote_as([])}
        words = "not seen to keep it there"
        with tempfile.TemporaryDirectory() as folder:
            paths = corpus.write(pathlib.Path(folder), sources)

            def report(*arguments):
                return command.call("grade", "raft", "--check=4", "--effort=1%", *arguments)[1].decode()

            rows = {pathlib.Path(row["submission"]).stem: row for row in json.loads(report(*paths, "--format=json"))}
            self.assertEqual([name for name, row in rows.items() if row["note"] is None], ["used"])
            self.assertEqual(rows["flag"]["points"], rows["flag"]["max_points"])
            self.assertEqual(report(paths[0], paths[-1]).count(words), 1)
            for name in "text", "csv":
                self.assertIn(words, report(paths[0], f"--format={name}"))

    def test_a_vote_that_is_stored_but_never_read_gets_no_note(self):
        reference = corpus.solutions("raft")["reference"]
        stored = {name: corpus.edit(reference, edits) for name, edits in VOTE_GUARDS.items()}
        others = {f"{name}-renamed": source.replace("voted_for", "choice") for name, source in stored.items()}
        stored["setattr"] = re.sub(r"(self.disk).voted_for = (.*)", r"setattr(\1, 'voted_for', \2)", stored["term"])
        others["own-id"] = corpus.edit(stored["term"], [("voted_for = sender", "voted_for = self.id")])
        others["any-sender"] = corpus.edit(stored["term"], [("is_new = ", "self.disk.voted_for = sender; is_new = ")])
        with tempfile.TemporaryDirectory() as folder:
            paths = corpus.write(pathlib.Path(folder), {**stored, **others})
            rows = json.loads(command.call("grade", "raft", "--check=4", "--effort=1%", "--format=json", *paths)[1])
        self.assertCountEqual([row["student"] for row in rows if row["note"] is None], stored)
        self.assertEqual([row["student"] for row in rows if not row["passed"]], [])

    def test_a_cleared_vote_is_marked_despite_pre_vote(self):
        check, = self.grade("raft", read_mistake("raft-prevote-clears-vote"), "--check=6")
        marked, = [step["text"] for step in check["account"]["steps"] if step["marked"]]
        self.assertRegex(marked, "receives HEARTBEAT.*forgets its vote")
        self.assertNotIn("crash", check["hint"])

    def test_a_timeout_that_sends_nothing_is_shown(self):
        check, = self.grade("bully", read_mistake("bully-still-electing"), "--check=2")
        self.assertRegex(check["account"]["steps"][-1]["text"], "start_election.*sends nothing, and returns at line 15")
        check, = self.grade("bully", corpus.mistakes("bully")["no-failure-detector"], "--check=2")
        self.assertNotIn("sends nothing", str(check["account"]))

    def test_a_free_name_may_exceed_the_limit_on_terms(self):
        reference = pathlib.Path(command.DATA, "assignments", "bully-reference.py").read_text()
        source = reference.replace("def start(self):\n", "def start(self):\n        self.term = 2 ** 40\n")
        self.assertNotEqual(source, reference)
        self.assertEqual(self.grade("bully", source, "--check=1")[0]["outcome"], "pass")

    def test_a_budget_says_that_it_ignores_routine(self):
        check, = self.grade("bully", read_mistake("bully-ping"), "--check=5")
        self.assertIn("ignores ROUTINE, so the budget includes PING, PONG.", check["reason"])

    def test_an_account_writes_python_values(self):
        check, = self.grade("bully", read_mistake("bully-envelope"), "--check=5")
        self.assertNotIn("ROUTINE", check["reason"])
        self.assertRegex(str(check["account"]), r"Message\(kind=Kind\.\w+, origin=\d+\)")
        self.assertRegex(str(check["account"]), r"sends MSG \([^']*COORDINATOR[^']*\) to node 1, sends MSG \(")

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

    def test_an_attribute_that_resembles_a_vote_costs_nothing(self):
        for shape, place in ("id", "self.disk.last"), ("flag", "self.last"):
            source = corpus.edit(vote_as(VOTE_SHAPES[shape]), [
                ("        self.votes = {self.id}\n", f"        self.votes = {{self.id}}\n        {place} = self.id\n"),
                ("        granted = term ==", f"        {place} = sender\n        granted = term ==")])
            with self.subTest(place, shape=shape):
                self.assertEqual(self.grade("raft", source, "--check=4", "--effort=3%")[0]["outcome"], "pass")

    def test_a_reply_that_resembles_a_grant_costs_nothing(self):
        for name, (effort, edits) in LOOK_ALIKES.items():
            source = corpus.edit(corpus.solutions("raft")["reference"], edits)
            with self.subTest(name):
                self.assertEqual(self.grade("raft", source, "--check=4", f"--effort={effort}")[0]["outcome"], "pass")

    def test_a_stale_vote_costs_a_point_in_any_shape(self):
        for (vote, edits), (reply, more) in zip(VOTE_SHAPES.items(), REPLY_SHAPES.items(), strict=True):
            source = corpus.edit(vote_as(edits + more), [("granted = term == self.disk.term and ", "granted = ")])
            with self.subTest(vote=vote, reply=reply):
                check, = self.grade("raft", source, "--check=4")
                self.assertRegex(check["reason"], r"votes for node \d+, which is only in term")

    def test_a_rejection_in_any_shape_is_no_vote(self):
        for edits in REPLY_SHAPES["two booleans"], REPLY_SHAPES["number"], UNKNOWN_REPLY:
            with self.subTest(edits[0][1]):
                source = corpus.edit(vote_as(edits), [("if granted and self.candidate", "if self.candidate")])
                rule = self.grade("raft", source.replace("voted_for", "mine"), "--check=6")[0]["account"]["rule"]
                if edits is UNKNOWN_REPLY:
                    self.assertIsNone(rule)
                else:
                    self.assertIn("on a rejection", rule["breach"])

    def test_a_vote_in_memory_is_lost_in_any_shape(self):
        for shape in "id", "flag":
            with self.subTest(shape):
                source = vote_as(VOTE_SHAPES[shape]).replace("self.disk.voted_for", "self.mine")
                source = corpus.edit(source, [("class Node:\n", "class Node:\n    mine = None\n")])
                self.assertEqual(self.grade("raft", source, "--check=6")[0]["account"]["rule"]["id"], "persist-vote")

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
