#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Usage: test-tolerates.py ELECTOR-CLI [TEST...]

A program is checked against the faults that it declares. test-find-bugs.py explains the characters of a report."""

import json
import re
import shlex
import sys
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.insert(0, str(Path(__file__).parent.parent / "cli"))

import command  # noqa: E402
import size  # noqa: E402
from bug_reports import PROGRAMS, Case, find_bugs  # noqa: E402


def edit(source, *pairs):
    for old, new in zip(pairs[::2], pairs[1::2]):
        assert old in source, old
        source = source.replace(old, new)
    return source


QUORUM = (PROGRAMS / "rounds_ok.py").read_text()
HAS_QUORUM = "2 * (len(self.alive) + 1) > len(self.ring)"
NO_QUORUM = edit(QUORUM, HAS_QUORUM, "True")
HALF = edit(QUORUM, "> len(self.ring)", ">= len(self.ring)")
NEVER_RESIGNS = edit(QUORUM, "self.leader = None", "pass")
FORGETS_ITSELF = edit(NEVER_RESIGNS, HAS_QUORUM, "self.alive")
VOTE = (PROGRAMS / "vote_ok.py").read_text()
EPOCH = edit(VOTE, "disk.term", "disk.epoch", "voted_for", "choice", "self.votes", "self.backers")
PRESET = edit(VOTE, "        self.disk.term = self.disk.term or 0\n", """\
        is_first = self.disk.term is None and self.id == min(self.ring)
        self.disk.term = self.disk.term or 0
        if is_first:
            self.leader, self.candidate = self.id, False
            return self.beat()
""")
MARGINAL = edit(VOTE, "BEAT = 0.1", "BEAT = 0.13", "0.6, 1.2", "0.15, 0.3")
DEPOSES_ITSELF = edit(VOTE, "                self.cancel(self.campaign)\n", "")
OLD_VOTES = edit(VOTE, "self.candidate and term == self.disk.term", "self.candidate")
CLAIMS = """
class Node:
    def start(self):
        self.term, self.votes = 0, 0
        self.after((0.6, 1.2), self.claim)

    def claim(self):
        self.term, self.leader = self.term + 1, self.id
        self.beat()

    def beat(self):
        if self.leader == self.id:
            self.broadcast("HEARTBEAT", term=self.term)
            self.after(0.25, self.beat)

    def on_heartbeat(self, sender, term):
        if (term, sender) >= (self.term, self.leader or 0):
            self.term, self.leader = term, sender
            self.after((0.6, 1.2), self.claim)
"""
PERIODIC_RING = """
ROUTINE = "PROBE", "WINNER"

class Node:
    def start(self):
        self.leader = None
        self.send(self.next, "PROBE", best=self.id)
        self.after(4.0, self.start)

    def on_probe(self, sender, best):
        if best >= self.id:
            self.send(self.next, "PROBE" if best > self.id else "WINNER", best=best)

    def on_winner(self, sender, best):
        self.leader = best
        if best != self.id:
            self.send(self.next, "WINNER", best=best)
"""
IGNORES_LEADER_LOSS = "class Node:\n    def start(self):\n        self.leader = min(self.ring)\n"

PIPE = """
import json, sys
for line in sys.stdin:
    if json.loads(line)["type"] == "hello":
        reply = {"type": "hello", "version": 1, "messages": [], "timers": [], "tolerates": json.loads(sys.argv[1])}
    else:
        reply = {"state": 0, "disk": 0, "leader": min(json.loads(line)["ring"])}
    print(json.dumps(reply), flush=True)
"""


def declare(level, source):
    return source if level is None else f"TOLERATES = {json.dumps(level)}\n{source}"


class Declared(Case):
    def report(self, level, source, n_rows=4, *edits):
        return find_bugs(self.write(declare(level, source)), n_rows, *map(self.write, edits))

    def fuzz(self, level, source, *options):
        status, output, errors = command.call("fuzz", self.write(declare(level, source)), "--json", "--runs=1",
                                              "--first", "--nodes=3", *options)
        return status, json.loads(output), errors.decode()

    def run_status(self, level, source, *faults):
        options = [word for fault in faults for word in ("-f", fault)]
        return command.call("run", self.write(declare(level, source)), "--nodes=3", "--until=50s", "--no-outlook",
                            *options)[0]


class Table(Declared):
    def check(self, *table):
        for source, level, rows, kinds in table:
            with self.subTest(level=level, rows=rows, kinds=kinds):
                report = self.report(level, source, 5 if size.NAME == "release" else 4)
                self.assertEqual((report["rows"][:4].replace("o", "."), [each["kind"] for each in report["findings"]]),
                                 (rows, kinds))

    def test_rounds(self):
        self.check((QUORUM, "partitions", "...!", ["cut-link"]),
                   (QUORUM, None, "..!!", ["no-majority", "cut-link"]),
                   (NO_QUORUM, "crashes", "...u", ["no-minority-leader"]),
                   (NO_QUORUM, "partitions", "...X", ["no-minority-leader"]),
                   (NO_QUORUM, None, "...!", ["no-minority-leader"]),
                   (NEVER_RESIGNS, "partitions", "...!", ["old-leader"]),
                   (NEVER_RESIGNS, None, "..!!", ["no-majority", "old-leader"]),
                   (FORGETS_ITSELF, None, "..X-", ["agreement"]))

    def test_votes(self):
        self.check((EPOCH, "partitions", "...!", ["old-leader"]),
                   (EPOCH, None, "..!!", ["no-majority", "old-leader"]),
                   (PRESET, "partitions", "....", []),
                   (CLAIMS, "crashes", "...u", ["no-minority-leader"]),
                   (CLAIMS, "partitions", "X---", ["term-leader"]))

    def test_ring(self):
        self.check((PERIODIC_RING, "nothing", ".u--", ["agreement"]), (PERIODIC_RING, None, ".X--", ["agreement"]))

    def test_half_is_no_majority(self):
        (finding,) = self.report("partitions", HALF)["findings"]
        self.assertIn("only 2 of 4 nodes", finding["text"])

    def test_leader_keeps_changing(self):
        for level in "nothing", "crashes", "partitions", None:
            report = self.report(level, DEPOSES_ITSELF, 1)
            (finding,) = report["findings"]
            self.assertEqual((report["rows"][0], finding["kind"]), ("X" if level else "!", "steady-leader"))
            self.assertIn("timeouts", finding["text"])
            self.assertEqual("TOLERATES" in (finding["remark"] or ""), level is None)
        based = self.report("partitions", 'BASED_ON = "raft"\n' + DEPOSES_ITSELF, 1)
        self.assertEqual(based["rows"][0], "!")

    def test_rare_changes_are_a_note(self):
        report = self.report("partitions", MARGINAL, 1)
        self.assertEqual((report["rows"][0], [each["kind"] for each in report["findings"]]), ("o", ["leader-changes"]))

    def test_partitions_are_offered_only_if_they_would_pass(self):
        offer = 'set TOLERATES to "partitions"'
        self.assertIn(offer, self.report("crashes", QUORUM)["findings"][0]["remark"])
        waits = (PROGRAMS / "bully_waits_forever.py").read_text()
        self.assertNotIn(offer, self.report("crashes", waits)["findings"][0]["remark"] or "")

    def test_a_lone_node_that_never_leads_is_no_quorum(self):
        report = self.report(None, edit(QUORUM, HAS_QUORUM, "self.alive"))
        self.assertEqual([each["kind"] for each in report["findings"]], ["no-majority", "no-minority-leader"])
        self.assertIn("both sides elect a leader", report["verdict"])

    def test_names_change_no_verdict(self):
        names = {"HEARTBEAT": "PING", "on_heartbeat": "on_ping", "alive": "votes", "votes": "tally", "claim": "go",
                 "end_round": "decide"}
        for level, source in size.sample([("crashes", CLAIMS), ("crashes", QUORUM), ("partitions", NO_QUORUM)]):
            renamed = re.sub(rf"\b({'|'.join(names)})\b", lambda match: names[match[0]], source)
            before, after = self.report(level, source), self.report(level, renamed)
            self.assertEqual((after["rows"], after["verdict"]), (before["rows"], before["verdict"]))

    def test_messages_that_cause_each_other_still_warn(self):
        report = self.report("nothing", (PROGRAMS / "ring_endless.py").read_text(), 1)
        self.assertEqual([each["kind"] for each in report["findings"]], ["endless-messages"])

    def test_errors_count_where_they_are_claimed(self):
        source = NO_QUORUM + "\n    def recover(self):\n        1 / 0\n"
        self.assertEqual([self.report(level, source)["rows"] for level in ("nothing", "crashes")], ["..u--", "..X--"])
        self.assertEqual([self.fuzz(level, source)[0] for level in ("nothing", "crashes")], [0, 1])
        self.assertEqual(self.fuzz(None, edit(QUORUM, "self.beat()", "1 / 0"))[1]["warnings"], [])


class Edits(Declared):
    def test_a_rename_hides_the_run_but_not_the_bug(self):
        renamed = edit(OLD_VOTES, "campaign", "stand")
        report = self.report(None, OLD_VOTES, 5, renamed)
        self.assertEqual((report["rows"], report["edits"][0]["verdict"]), ("....X", "passes"))

        # The safety of votes is required under all faults, whatever the program declares.
        self.assertEqual(self.report("nothing", renamed, 5)["findings"][-1]["kind"], "term-leader")

    def test_a_declaration_keeps_the_run(self):
        report = self.report(None, NO_QUORUM, 4, declare("partitions", NO_QUORUM), declare("partitions", QUORUM))
        self.assertEqual([each["verdict"] for each in report["edits"]], ["still fails", "passes"])
        self.assertEqual(self.report("crashes", NO_QUORUM, 3)["verdict"],
                         "Nothing found under crashes. That is not a proof.")
        self.assertEqual(self.report("partitions", QUORUM, 1)["verdict"], "Nothing found yet.")


class Commands(Declared):
    def test_fuzz(self):
        split_brain = "Nothing found under crashes. In a partition, both sides elect a leader."
        for level, source, status, member, kinds, summary in size.sample((
                ("crashes", NO_QUORUM, 0, "not_claimed", ["no-minority-leader"], split_brain),
                (None, NO_QUORUM, 0, "warnings", ["no-minority-leader"], split_brain),
                (None, QUORUM, 0, "warnings", ["no-majority", "cut-link"], "seems to need a majority"),
                (None, FORGETS_ITSELF, 1, "warnings", [], "The program fails."),
                ("nothing", PERIODIC_RING, 0, "not_claimed", ["agreement"], "Nothing found without faults."))):
            with self.subTest(level=level, kinds=kinds):
                found, report, _ = self.fuzz(level, source)
                self.assertEqual((found, [each["kind"] for each in report[member]], report["tolerates"]),
                                 (status, kinds, level))
                self.assertIn(summary, report["summary"])
                self.assertTrue(report["verdict"].startswith(report["summary"]))
                self.assertNotIn("log", report["verdict"])

    def test_lossy_links_hide_nothing(self):
        for level, source in ("partitions", NO_QUORUM), ("nothing", DEPOSES_ITSELF), ("crashes", FORGETS_ITSELF):
            self.assertEqual(self.fuzz(level, source, "--set", "loss=5%")[0], 1, level)

    def test_no_summary_claims_what_was_not_tried(self):
        status, report, _ = self.fuzz("partitions", NO_QUORUM, "--down=1")
        self.assertEqual((status, report["summary"]), (0, None))
        self.assertIn("no-minority-leader", report["not_tested"])

    def test_votes_beyond_the_claim(self):
        status, report, _ = self.fuzz("nothing", VOTE)
        self.assertEqual((status, report["summary"].split(". ")[0]), (0, "Nothing found after one crash of the leader"))

    def test_a_saved_failure_is_a_regression_test(self):
        folder = self.write("").parent
        status, report, _ = self.fuzz("partitions", NO_QUORUM, "-o", folder)
        run = report["failures"][0]["file"]
        self.assertEqual((status, command.call("run", run)[0]), (1, 1))
        self.assertEqual(command.call("run", run, "-a", self.write(declare("partitions", QUORUM)))[0], 0)

    def test_property_ignores_the_declaration(self):
        for level in None, "nothing", "partitions":
            status, report, _ = self.fuzz(level, QUORUM, "-p", "agreement", "-o", self.write("").parent)
            self.assertEqual((status, report["properties"], report["summary"]), (1, ["agreement"], None))
            self.assertEqual([command.call(name, report["failures"][0]["file"])[0] for name in ("run", "shrink")],
                             [1, 0])

    def test_run(self):
        levels = None, "nothing", "crashes", "partitions"
        for source, faults, statuses in (
                (QUORUM, ["3s crash 3", "6s crash 2"], [0, 0, 1, 0]),
                (FORGETS_ITSELF, ["3s crash 3", "6s crash 2"], [1, 0, 1, 0]),
                (IGNORES_LEADER_LOSS, ["3s crash 1"], [1, 0, 1, 1]),
                (IGNORES_LEADER_LOSS, ["2s partition 1|2,3", "3s heal", "4s crash 1"], [1, 0, 0, 1]),
                (NO_QUORUM, ["3s partition 1|2,3"], [0, 0, 0, 1]),
                (NO_QUORUM, ["3s partition 1|2,3", "20s heal"], [0, 0, 0, 0]),
                (DEPOSES_ITSELF, [], [0, 1, 1, 1])):
            self.assertEqual([self.run_status(level, source, *faults) for level in levels], statuses, faults)

    def test_a_majority_must_agree(self):
        """The majority has a leader, so availability holds. But one of its nodes never follows that leader."""
        source = edit(QUORUM, "{self.id})", "{self.id} if self.id > 1 else self.ring)")
        output = command.call("run", self.write(declare("partitions", source)), "--nodes=3", "--until=25s",
                              "-f", "3s partition 1,2|3")
        self.assertEqual(output[0], 1)
        self.assertEqual(re.findall(r"✗ ([\w-]+)\.", output[1].decode()), ["majority-agreement"])

    def test_check(self):
        for level, name in ("crashes", "single-leader"), ("partitions", "term-leader"):
            report = json.loads(command.call("check", self.write(declare(level, CLAIMS)), "--json")[1])
            self.assertEqual(report["properties"], [name])

    def test_other_values_are_no_declaration(self):
        for value in "Crashes", "a\0b", 2, ["crashes"]:
            status, _, errors = command.call("run", self.write(declare(value, IGNORES_LEADER_LOSS)), "-f", "1s crash 1")
            self.assertEqual(status, 1)
            self.assertIn(b"TOLERATES must be", errors)
        self.assertEqual(command.call("run", self.write(declare(2, IGNORES_LEADER_LOSS)), "--set", "tolerates=3")[0], 0)

    def test_a_search_refuses_a_declaration_that_it_would_ignore(self):
        values = '"nothing", "crashes" or "partitions"'
        for head, words in (('# Mine\nTOLERATES = "partition"', ["mine.py:2:", values]),
                            ('TOLERATES: str = "Crashes"', ["mine.py:1:", values]),
                            ('tolerate = "partitions"', ["mine.py:1:", "named TOLERATES"]),
                            ('TOLERATES = "partition"\nclass Own:\n    TOLERATES = 1', ["mine.py:1:", values]),
                            ('TOLERTES = "network partitions"', ["mine.py:1:", "named TOLERATES"]),
                            ('class Own:\n    TOLERATES: str = "crashes"', ["mine.py:2:", "top level"]),
                            ('class Own:\n    tolerates = ["partitions"]', ["mine.py:2:", "top level"]),
                            ('class Own:\n    BASED_ON = "raft"', ["mine.py:2:", "top level"]),
                            ('BASED_ON = "bully"\nTOLERATES = "partitions"', ["mine.py:2:", "other guarantees"]),
                            ('BASED_ON = "raft chek-quorum"', ["mine.py:1:", "chek-quorum", "check-quorum"]),
                            ('BASED_ON = "lease"\nSTORES = [1]', ["mine.py:2:", "STORES must be"])):
            for search in "fuzz", "check":
                with self.subTest(head, search=search):
                    self.assert_refused(search, self.write(f"{head}\n{IGNORES_LEADER_LOSS}"), words=words)

    def test_declarations_that_agree(self):
        for base, level in ("bully", "crashes"), ("raft pre-vote", "partitions"), ("ring", "nothing"):
            program = self.write(declare(level, f'BASED_ON = "{base}"\n{IGNORES_LEADER_LOSS}'))
            self.assertEqual(command.call("run", program, "-u", "1s")[::2], (0, b""))

    def test_a_variable_is_no_declaration(self):
        program = self.write(f'"""Later:\n  TOLERATES = "partitions"\n"""\ntolerance = 3\ntolerated = "nobody"\n'
                             f'told = "nothing"\ndict(\n    based_on="heartbeats")\n{IGNORES_LEADER_LOSS}')
        self.assertEqual(command.call("run", program, "-u", "1s")[::2], (0, b""))

    def test_a_run_does_not_pass_by_a_misspelled_declaration(self):
        program = self.write(declare("partition", NO_QUORUM))
        saved = program.with_name("saved.elector")
        split = "-n", "3", "-u", "30s", "-f", "3s partition 1|2,3"
        self.assertEqual(command.call("run", self.write(declare("partitions", NO_QUORUM)), *split)[0], 1)
        self.assertEqual(command.call("run", program, *split, "-o", saved)[0], 3)
        self.assertEqual(command.call("run", saved)[0], 0)
        self.assert_refused("fuzz", saved, words=["TOLERATES must be"])

    def test_pipe(self):
        for value, status in ("nothing", 0), ("crashes", 1), (7, 1):
            program = "exec:" + shlex.join([sys.executable, str(self.write(PIPE)), json.dumps(value)])
            result = command.call("run", "-a", program, "-f", "1s crash 1")
            self.assertEqual((result[0], b"must be" in result[2]), (status, value == 7), result[2])

    def test_the_grader_ignores_the_declaration(self):
        """The search of "fuzz" fails this bully under "partitions", and ignores its crashes under "nothing"."""
        for level, name, check, status in ("partitions", "bully_ok", 4, 0), ("nothing", "bully_waits_forever", 3, 1):
            program = self.write(declare(level, (PROGRAMS / f"{name}.py").read_text()))
            self.assertEqual(command.call("grade", "bully", program, f"--check={check}", "--effort=10%")[0], status)


if __name__ == "__main__":
    sys.exit(command.main())
