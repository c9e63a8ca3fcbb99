#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Usage: test-read-searches.py ELECTOR-CLI [TEST...]

fuzz and Find Bugs with reads. Each program in programs/reads is correct. The comment "# BUG: ..." gives the statement
that plants its bug. With ELECTOR_TEST_ALL=1, the programs get the whole default search."""

import os
import re
import sys
import tempfile
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.insert(0, str(Path(__file__).parent.parent / "cli"))

import command  # noqa: E402
from bug_reports import PROGRAMS, Case, find_bugs  # noqa: E402

IS_WHOLE = os.environ.get("ELECTOR_TEST_ALL") == "1"
READS_ONLY = ("-p", "linearizable")

# The highest id is the only copy, and a crash erases it.
VOLATILE = """
class Node:
    def start(self):
        self.leader, self.value = max(self.ring), 0

    def client_write(self, value):
        if self.leader != self.id:
            return False
        self.value = value
        self.accept_write(value)

    def client_read(self, read):
        if self.leader != self.id:
            return False
        self.answer_read(read, value=self.value)
"""

# Only the first write gets an entry.
HIDING = """
class Node:
    def start(self):
        self.leader, self.term, self.log, self.commit_index = max(self.ring), 1, [], 0

    def client_write(self, value):
        self.log = [1]
        self.accept_write(value)
"""


def read_program(name, has_bug=False):
    source = (PROGRAMS / "reads" / f"{name}.py").read_text(encoding="utf-8")
    planted, count = re.subn(r"(?m)^( *).*  # BUG: (.*)", r"\1\2", source)
    assert count == 1
    return planted if has_bug else source


def is_linearizable(operations):
    """The definition: some order keeps all answers, and all that ended before another began. An operation is a tuple of
    kind, value, first step and last step, which is None for a write that need not take effect."""
    def extend(left, value):
        if all(end is None for _, _, _, end in left):
            return True
        return any(extend(left - {it}, it[1]) for it in left
                   if (it[0] == "write" or it[1] == value) and not any(end and end < it[2] for *_, end in left))
    return extend(frozenset(operations), 0)


def parse_operation(text):
    if found := re.fullmatch(r"Read \d+ was sent in step (\d+), and returned x = (\d+) in step (\d+)\.", text):
        return "read", int(found[2]), int(found[1]), int(found[3])
    found = re.fullmatch(r"The write of x = (\d+) was sent in step (\d+), and (?:accepted in step (\d+)|had not .*)\.",
                         text)
    return "write", int(found[1]), int(found[2]), found[3] and int(found[3])


class SearchCase(Case):
    def search(self, source, *options, status):
        got, output, errors = command.call("fuzz", str(self.write(source)), "--format=json", *options)
        result = command.parse_object(output)
        self.assertEqual(got, status, (result["verdict"], errors))
        return result

    def assert_passes(self, source, *options):
        result = self.search(source, *options, status=0)
        self.assertIn("linearizable", result["properties"])
        self.assertNotIn("linearizable", result["not_tested"])
        return result

    def assert_conflict(self, source, *options):
        """The steps end with operations that cannot be linearized, and the saved run fails too. Returns the steps."""
        with tempfile.TemporaryDirectory() as folder:
            result = self.search(source, "-o", folder, *options, status=1)
            failure, = (it for it in result["failures"] if it["property"] == "linearizable")
            self.assertEqual(command.call("run", failure["file"], "--no-outlook")[0], 1)
        self.assertLessEqual(sum(" read " in fault for fault in failure["faults"]), 6)
        lines = failure["account"]["steps"]
        steps = {line["number"]: line["text"] for line in lines if line["number"]}
        texts = [line["text"] for line in lines]
        operations = [parse_operation(text) for text in texts[texts.index("These operations conflict:") + 1:]]
        self.assertFalse(is_linearizable(operations), texts)
        self.assertEqual(max(end or 0 for *_, end in operations), max(steps))
        for kind, value, start, end in operations:
            self.assertIn(f"The client sends {kind} ", steps[start])
            if end is not None:
                self.assertRegex(steps[end], f"accepts write {value}" if kind == "write" else f"with x = {value}")
        return " ".join(steps.values())


class Programs(SearchCase):
    def try_both(self, name, is_whole=IS_WHOLE):
        self.assert_passes(read_program(name), *(() if is_whole else (*READS_ONLY, "--runs=72")))
        return self.assert_conflict(read_program(name, has_bug=True), *(() if is_whole else READS_ONLY))

    def test_a_backup_answers_reads(self):
        self.assertIn("sets x = 1", self.try_both("primary_backup", is_whole=True))

    def test_a_leader_counts_an_earlier_reply(self):
        self.assertRegex(self.try_both("confirmed_reads"), r"receives ACK [^.]*\. It answers read")

    def test_a_lease_outlasts_a_transfer(self):
        self.assertIn("transfer leadership", self.try_both("lease_reads"))

    def test_a_write_is_accepted_by_its_position(self):
        self.assertRegex(self.try_both("reads_in_log"), r"changes its log [^.]*accepts write")

    def test_a_read_of_a_register_does_not_write_back(self):
        steps = self.try_both("quorum_register")
        self.assertRegex(steps, r"receives COPY [^.]*\. Node \d+ receives COPY [^.]*\. It answers read")

    def test_a_write_that_is_proposed_again_is_not_lost(self):
        source = read_program("reads_in_log").replace("""            if proposed == entry:  # BUG: if proposed:
                self.accept_write(proposed[2])
""", """            if proposed and proposed != entry and self.leader is not None:
                self.send(self.leader, "AGAIN", value=proposed[2])
            if entry[1] == "write":
                self.accept_write(entry[2])
""") + """
    def on_again(self, sender, value):
        self.propose("write", value)
"""
        faults = ("-f", "3s isolate leader", "-f", "3.001s write 2", "-f", "8s heal", "-n", "3", "-u", "12s")
        status, output, _ = command.call("run", str(self.write(source)), *faults, "--no-outlook")
        self.assertEqual(status, 0)
        self.assertRegex(output.decode(), r"(?s)accepts write 1.*does not decide them: writes")

    def test_a_deferred_write_is_accepted_by_its_position(self):
        source = read_program("deferred_writes", has_bug=True)
        failure, = self.search(source, "--first", status=1)["failures"]
        line = source.splitlines().index("            self.accept_deferred_write()") + 1
        self.assertIn(f"line {line}: The node accepts a deferred write, but none is waiting.", failure["reason"])
        if IS_WHOLE:
            self.search(read_program("deferred_writes"), status=0)


class Claims(SearchCase):
    def test_the_oracle(self):
        self.assertTrue(is_linearizable([("write", 1, 1, 3), ("read", 0, 2, 4), ("write", 2, 5, None)]))
        self.assertFalse(is_linearizable([("write", 1, 1, 2), ("read", 0, 3, 4)]))

    def test_a_write_without_an_answer_is_listed_with_the_read_that_has_seen_it(self):
        run = str(Path(__file__).parent / "retried-write.elector")
        _, output, _ = command.call("fuzz", run, *READS_ONLY, "--first", "--format=json")
        failure, = command.parse_object(output)["failures"]
        texts = [line["text"] for line in failure["account"]["steps"]]
        operations = [parse_operation(text) for text in texts[texts.index("These operations conflict:") + 1:]]
        self.assertEqual([it[:2] for it in operations], [("write", 1), ("read", 1), ("write", 2), ("read", 1)])
        self.assertFalse(is_linearizable(operations))

    def test_only_claimed_faults_count(self):
        result = self.assert_passes('TOLERATES = "nothing"\n' + VOLATILE, "--runs=96", "-n", "3")
        self.assertEqual(result["runs"]["reads"], 8)
        self.assertIn("recovers", self.assert_conflict('LEADERLESS = True\nTOLERATES = "crashes"\n' + VOLATILE))

    def test_a_run_agrees_with_the_claim(self):
        faults = ("-f", "1s write 5", "-f", "2s crash 5 for 1s", "-f", "4s read 5", "-u", "5s", "--no-outlook")
        for claim, status in ('TOLERATES = "nothing"', 0), ('TOLERATES = "crashes"', 1), ('BASED_ON = "ring"', 0):
            got, output, _ = command.call("run", str(self.write(f"{claim}\n{VOLATILE}")), *faults)
            self.assertEqual((got, b"A stale read" in output), (status, True), claim)

    def test_an_early_timer_does_not_count_without_terms(self):
        """The timer erases x after 9 s, so the same run without an early one must fail later."""
        source = "LEADERLESS = True\n" + VOLATILE + "        self.after(9, self.start)\n"
        run = ("-n", "3", "-f", "1s write 3", "-f", "2s read 3", "-f", "4s read 3", "-u", "20s", *READS_ONLY)
        for fault, status in ("3s fire 3 start", 2), ("15s read 3", 0):
            got, output, errors = command.call("shrink", "-a", str(self.write(source)), "-f", fault, *run)
            self.assertEqual(got, status, output + errors)

    def test_reads_without_an_accepted_write_test_nothing(self):
        source = VOLATILE.replace("self.accept_write(value)", "pass")
        self.assertEqual(self.search(source, *READS_ONLY, "--runs=24", status=3)["not_tested"], ["linearizable"])

    def test_a_write_without_a_known_entry_is_undecided(self):
        """Otherwise a submission would gain by hiding its writes from the check."""
        verdict = self.search(HIDING, "-p", "writes", "-n", "1", "--runs=20", status=3)["verdict"]
        self.assertRegex(verdict, "cannot be checked for safety.*does not know the log entry")
        silent = HIDING + "\n    def client_read(self, read):\n        pass\n"
        self.search(silent, "-n", "1", "--runs=20", status=3)
        assignment = self.write("[elector]\nversion=1\ntitle=Writes\n[assignment]\ntask=Keep them.\n"
                                "[check 1]\nname=Kept\nrequire=writes\nnodes=3\nfaults=single\n", "a.assignment")
        _, output, errors = command.call("grade", str(assignment), str(self.write(HIDING)))
        self.assertIn(b"does not know the log entry", output, errors)

    def test_find_bugs(self):
        report = find_bugs(self.write(read_program("primary_backup", has_bug=True)))
        self.assertEqual(report["verdict"], "The program fails. Without faults, a read is not linearizable.")
        report = find_bugs(self.write('LEADERLESS = True\nTOLERATES = "nothing"\n' + VOLATILE))
        self.assertEqual(report["findings"], [])
        self.assertEqual(report["verdict"], "Nothing found without faults. That is not a proof.")


if __name__ == "__main__":
    sys.exit(command.main())
