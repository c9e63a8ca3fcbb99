#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Usage: test-find-bugs.py ELECTOR-CLI [TEST...]

The conditions of Find Bugs, and the warnings of fuzz. A report has a character for each row: - not tried, . nothing
found, o partly checked, = like the original, u not claimed, ? undecided, ! warning, X violated."""

import json
import sys
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.insert(0, str(Path(__file__).parent.parent / "cli"))

import command  # noqa: E402
import size  # noqa: E402
from bug_reports import PROGRAMS, Case, find_bugs  # noqa: E402

BULLY = (PROGRAMS / "bully_ok.py").read_text()
CLEARS_VOTE = (PROGRAMS / "raft_clears_vote.py").read_text()
CLEARING = "        self.disk.voted_for = None\n"
PINGS = BULLY.replace("HEARTBEAT", "PING").replace("on_heartbeat", "on_ping")
RING = Path(command.DATA, "listings", "ring_election.py")


class Conditions(Case):
    def test_findings(self):
        """A plain run of each finding must show it too."""
        for name, rows, kind, broken in (("bully_no_cancel", "!!o--", "two-leaders", "single-leader"),
                                         ("bully_waits_forever", "..X--", "agreement", "agreement"),
                                         ("ring_endless", "!X---", "endless-messages", None),
                                         ("ring_ok", ".X---", "agreement", "agreement"),
                                         ("vote_half", "X----", "term-leader", "term-leader")):
            report = find_bugs(PROGRAMS / f"{name}.py", 3)
            first = report["findings"][0]
            self.assertEqual((report["rows"], first["kind"]), (rows, kind), name)
            summary = command.parse(command.call("run", "--json", "--no-outlook",
                                                 self.write(first["scenario"], "run.elector"))[1])[-1]
            if broken:
                self.assertIn(broken, [each["name"] for each in summary["properties"] if each["breaks"] > 0])
            else:
                self.assertGreater(summary["messages"]["ELECTED"], 100)

    def test_correct_programs(self):
        self.assertEqual(find_bugs(PROGRAMS / "bully_ok.py")["rows"], "..o!o")
        programs = [RING, RING.with_name("bully_algorithm.py"), RING.with_name("template.py")]
        if size.NAME == "release":
            programs = [PROGRAMS / "vote_ok.py", *RING.parent.glob("*.py"), *Path(command.DATA).glob("algorithms/*.py")]
        for program in programs:
            report = find_bugs(program, 3)
            self.assertEqual(report["rows"].replace("o", "."), ".=.--" if program == RING else "...--", program)
            self.assertEqual((report["advice"], "counts as none" in report["unchecked"]), (None, False), program)

    def test_routine(self):
        finding = find_bugs(self.write(PINGS), 1)["findings"][0]
        self.assertIn("still sends PING", finding["text"])
        advice = finding["remark"].partition(": ")[2]
        self.assertEqual(find_bugs(self.write(f"{advice}\n{PINGS}"), 2)["rows"], "..---")

    def test_base_excuses_only_its_own_message(self):
        source = RING.read_text().replace("ELECTION", "PROBE").replace("on_election", "on_probe")
        self.assertEqual(find_bugs(self.write(source), 2)["rows"], ".!---")

    def test_late_finding_refutes_a_milder_row(self):
        """The error needs no fault, but it is so rare that the runs of the first row miss it."""
        program = self.write("import random\n" + BULLY.replace("def start(self):", """def start(self):
        assert self.disk.booted or random.randrange(1000)
        self.disk.booted = True"""))
        self.assertEqual(find_bugs(program, 1)["rows"], ".----")
        self.assertRegex(find_bugs(program)["rows"], "^X--.-$")

    def test_broken_programs(self):
        line = BULLY.count("\n") + 3
        for statement, kind, words in (("1 / 0", "no-error", f"line {line}"),
                                       ("while True: pass", "no-error", f"line {line}"),
                                       ("self.after(0.00001, self.recover)", "no-flood", "limit")):
            report = find_bugs(self.write(f"{BULLY}\n    def recover(self):\n        {statement}\n"))
            self.assertEqual((report["rows"], report["findings"][0]["kind"]), ("..X--", kind))
            self.assertIn(words, report["findings"][0]["text"])


class Ticks(Case):
    def test_split_brain_is_a_note_if_the_base_allows_it(self):
        report = find_bugs(RING.with_name("bully_algorithm.py"), 4)
        (note,) = report["findings"]
        self.assertEqual((report["rows"][3], note["kind"]), ("o", "no-minority-leader"))
        self.assertIn(b"Two leaders", command.call("run", self.write(note["scenario"], "run.elector"))[1])

    def test_terms_earn_a_tick(self):
        self.assertEqual(find_bugs(PROGRAMS / "vote_ok.py", 1)["rows"], ".----")

    def test_other_names(self):
        for term, vote in (("currentTerm", "votedFor"), ("current_term", "_voted_for"), ("term", "votedFor")):
            source = CLEARS_VOTE.replace("disk.term", f"disk.{term}").replace("voted_for", vote)
            report = find_bugs(self.write(source), 1)
            self.assertEqual(report["rows"], "o----", term)
            self.assertIn(f"self.disk.{vote}. Name it self.disk.voted_for", report["advice"])
            self.assertEqual("Name it self.disk.term" in report["advice"], term != "term")

    def test_a_misnamed_term_is_undecided(self):
        source = 'TOLERATES = "nothing"\nclass Node:\n    def start(self):\n        self.leader = max(self.ring)\n'
        for name, is_undecided in ("current_term", True), ("terminal", False):
            verdict = find_bugs(self.write(f"{source}        self.{name} = 1\n"))["verdict"]
            self.assertEqual(verdict.startswith("Undecided"), is_undecided, verdict)

    def test_constant_term(self):
        source = (PROGRAMS / "bully_no_cancel.py").read_text()
        for term in (1, 0):
            program = self.write(source.replace("class Node:", f"class Node:\n    term = {term}"))
            self.assertEqual(find_bugs(program, 2)["rows"], "!!---")
        self.assertNotIn("✓ At most one leader per term", command.call("run", program)[1].decode())


class Edits(Case):
    def check(self, program, edits):
        report = find_bugs(program, 5, *(self.write(source) for source, _ in edits))
        self.assertEqual([edit["verdict"] for edit in report["edits"]], [verdict for _, verdict in edits])
        return report["findings"][0]

    def test_safety(self):
        finding = self.check(PROGRAMS / "raft_clears_vote.py", [
            (CLEARS_VOTE.replace("self.leader = sender", "self.leader = sender; self.votes = set()"), "still fails"),
            (CLEARS_VOTE.replace("0.5, 1.0", "0.501, 1.001"), "still fails"),
            (CLEARS_VOTE.replace(CLEARING, ""), "passes"),
            (CLEARS_VOTE.replace("voted_for", "choice"), "undecided"),
            (CLEARS_VOTE.replace("if ok:", "ok = False\n        if ok:"), "fails differently"),
            (CLEARS_VOTE.replace(CLEARING, "        1 / 0\n"), "fails differently"),
            (CLEARS_VOTE.replace(CLEARING, "        while True: pass\n"), "fails differently")])
        self.assertEqual(CLEARS_VOTE.splitlines(True)[finding["line"] - 1], CLEARING)

    def test_liveness_and_warnings(self):
        for name in ("bully_waits_forever.py", "bully_no_cancel.py"):
            source = (PROGRAMS / name).read_text()
            finding = self.check(PROGRAMS / name, [(source + "# edited", "still fails"), (BULLY, "passes")])
            self.assertNotIn("expected", finding["remark"] or "")

    def test_required_but_unreported(self):
        source = CLEARS_VOTE.replace(CLEARING, "") + """
    def client_write(self):
        pass
"""
        source = source.replace("self.disk.term = 0", "self.disk.term, self.disk.log = 0, []")
        source = source.replace("self.beat()", "self.disk.log = [term]; self.commit_index = 1; self.beat()")
        for program in source, source.replace("client_write", "idle"):
            self.check(self.write(program), [(program.replace("commit_index", "done"), "undecided")])

    def test_flood(self):
        source = f"{BULLY}\n    def recover(self):\n        self.after(0.00001, self.recover)\n"
        self.check(self.write(source), [(source.replace("0.00001", "0.00002"), "still fails"), (BULLY, "passes")])


class Commands(Case):
    def test_warnings_keep_the_exit_status(self):
        for name, status, kinds in (("bully_no_cancel", 0, ["two-leaders", "no-minority-leader"]),
                                    ("ring_endless", 1, ["endless-messages"]), ("ring_ok", 1, []),
                                    ("vote_half", 1, [])):
            result = command.call("fuzz", PROGRAMS / f"{name}.py", "--first", "--runs=1", "--json")
            report = json.loads(result[1])
            self.assertEqual((result[0], [each["kind"] for each in report["warnings"]]), (status, kinds), name)
            self.assertEqual("Not checked: two leaders" in report["verdict"], name == "vote_half")
        self.assertIn(b'ROUTINE = "ELECTED"', command.call("fuzz", PROGRAMS / "ring_endless.py", "--first")[1])

    def test_report_after_sigterm(self):
        with command.start("fuzz", PROGRAMS / "vote_half.py", "--runs=1000000000") as process:
            process.stdout.readline()
            process.terminate()
            self.assertIn(b"Violated: term-leader", process.stdout.read())
        self.assertEqual(process.returncode, 1)

    def test_check_names_fuzz(self):
        self.assertIn(b"elector-cli fuzz", command.call("check", PROGRAMS / "vote_half.py", "-p", "term-leader")[1])


if __name__ == "__main__":
    sys.exit(command.main())
