#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Usage: test-find-bugs.py ELECTOR-CLI [TEST...]

The conditions of Find Bugs, and the warnings of fuzz. A report has a character for each row: - not tried, . nothing
found, = like the original, ? undecided, ! warning, X violated."""

import json
import subprocess
import sys
import tempfile
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.insert(0, str(Path(__file__).parent.parent / "cli"))

import command  # noqa: E402
import size  # noqa: E402

PROGRAMS = Path(__file__).with_name("programs")
BULLY = (PROGRAMS / "bully_ok.py").read_text()
PINGS = BULLY.replace("HEARTBEAT", "PING").replace("on_heartbeat", "on_ping")
RING = Path(command.DATA, "listings", "ring_election.py")


def find_bugs(program, n_rows=4):
    driver = Path(command.CLI).parents[2] / "tests" / "search" / "find-bugs"
    return json.loads(subprocess.check_output([driver, program, str(n_rows)]))


class Case(command.Case):
    def write(self, text, name="mine.py"):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        path = Path(folder.name, name)
        path.write_text(text, encoding="utf-8")
        return path


class Conditions(Case):
    def test_findings(self):
        """A plain run of each finding must show it too."""
        for name, rows, kind, broken in (("bully_no_cancel", "!!.?", "two-leaders", "single-leader"),
                                         ("bully_waits_forever", "..X-", "agreement", "agreement"),
                                         ("ring_endless", "!X--", "endless-messages", None),
                                         ("ring_ok", ".X--", "agreement", "agreement"),
                                         ("vote_half", "X---", "term-leader", "term-leader")):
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
        self.assertEqual(find_bugs(PROGRAMS / "bully_ok.py")["rows"], "....")
        programs = [RING, RING.with_name("bully_algorithm.py"), RING.with_name("template.py")]
        if size.NAME == "release":
            programs = [PROGRAMS / "vote_ok.py", *RING.parent.glob("*.py"), *Path(command.DATA).glob("algorithms/*.py")]
        for program in programs:
            self.assertEqual(find_bugs(program, 3)["rows"], ".=.?" if program == RING else "...?", program)

    def test_routine(self):
        finding = find_bugs(self.write(PINGS), 1)["findings"][0]
        self.assertIn("still sends PING", finding["text"])
        advice = finding["remark"].partition(": ")[2]
        self.assertEqual(find_bugs(self.write(f"{advice}\n{PINGS}"), 2)["rows"], "..?-")

    def test_base_excuses_only_its_own_message(self):
        source = RING.read_text().replace("ELECTION", "PROBE").replace("on_election", "on_probe")
        self.assertEqual(find_bugs(self.write(source), 2)["rows"], ".!?-")

    def test_late_finding_refutes_a_milder_row(self):
        """The error needs no fault, but it is so rare that the runs of the first row miss it."""
        program = self.write("import random\n" + BULLY.replace("def start(self):", """def start(self):
        assert self.disk.booted or random.randrange(1000)
        self.disk.booted = True"""))
        self.assertEqual(find_bugs(program, 1)["rows"], ".?--")
        self.assertEqual(find_bugs(program)["rows"], "X---")

    def test_broken_programs(self):
        line = BULLY.count("\n") + 3
        for statement, kind, words in (("1 / 0", "no-error", f"line {line}"),
                                       ("while True: pass", "no-error", f"line {line}"),
                                       ("self.after(0.00001, self.recover)", "no-flood", "limit")):
            report = find_bugs(self.write(f"{BULLY}\n    def recover(self):\n        {statement}\n"))
            self.assertEqual((report["rows"], report["findings"][0]["kind"]), ("..X-", kind))
            self.assertIn(words, report["findings"][0]["text"])


class Commands(Case):
    def test_warnings_keep_the_exit_status(self):
        for name, status, kinds in (("bully_no_cancel", 0, ["two-leaders"]), ("ring_endless", 1, ["endless-messages"]),
                                    ("ring_ok", 1, []), ("vote_half", 1, [])):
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
