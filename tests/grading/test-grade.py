#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Usage: test-grade.py ELECTOR-CLI [TEST...]

elector-cli grade: its output, assignment files, submissions that misbehave, and challenges."""

import csv
import io
import json
import os
import pathlib
import sys
import tempfile
import unittest.mock

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).parent.parent / "cli"))

import command  # noqa: E402
import corpus  # noqa: E402
import ticks  # noqa: E402

GOOD = corpus.solutions("bully")["reference"]
BAD = (corpus.SHIPPED / "bully-starter.py").read_text()

MARKS = pathlib.Path(__file__).resolve().parent / "marks"

SMALL = """\
[elector]
version=1
title=Small

[assignment]
task=Elect the highest node.

[defaults]
nodes=2..3
seeds=2
watch=2s

[check 1]
name=Boot
require=highest-leader
faults=none

[check 2]
name==Crash, "now"
require=highest-leader
faults=single
"""

# A program behind the pipe in which every node leads.
EGOIST = """\
import json, sys
for line in sys.stdin:
    request = json.loads(line)
    hello = {"type": "hello", "version": 1}
    print(json.dumps({"state": None, "disk": None, "leader": request["id"]} if "id" in request else hello), flush=True)
"""


class Case(command.Case):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        self.write({"a.assignment": SMALL, "good.py": GOOD, "bad.py": BAD})

    def write(self, files):
        for name, text in files.items():
            (self.folder / name).parent.mkdir(exist_ok=True)
            (self.folder / name).write_text(text)

    def grade(self, *arguments, status=1):
        got, output, errors = command.call("grade", *arguments, cwd=self.folder)
        self.assertEqual((got, errors), (status, b""), output)
        return output.decode()

    def grade_json(self, *arguments, status=1):
        return json.loads(self.grade("--format=json", *arguments, status=status))

    def refused(self, *arguments, words):
        self.assert_refused("grade", *arguments, words=words, cwd=self.folder)


class Output(Case):
    def test_json(self):
        good, bad = self.grade_json("a.assignment", "good.py", "bad.py", "--save-failures=out/")
        self.assertEqual((good["submission"], good["passed"], bad["passed"]), ("good.py", True, False))
        self.assertEqual((good["outcome"], bad["outcome"]), ("pass", "fail"))
        expected = [
            {"name": "Boot", "passed": True, "reason": None, "run": None, "outcome": "pass",
             "exhaustive": False, "reduced": False, "runs": 1281, "states": 0,
             "work": "Nothing found in 1,281 systematic runs; not exhaustive.",  # in 2560 rounds
             "number": 1, "hidden": False, "points": 1, "max_points": 1, "points_note": None, "hint": None},
            {"name": '=Crash, "now"', "passed": False, "run": "out/bad-2.elector", "outcome": "fail",
             "exhaustive": False, "reduced": False, "runs": 0, "states": 0, "work": None,
             "number": 2, "hidden": False, "points": 0, "max_points": 1, "points_note": None, "hint": None,
             "reason": "At 11 s, 5 s after the crash of node 2, node 1 has no leader; its leader must be 1, the "
                       "highest live id. (Run with 2 nodes.)"}]
        self.assertEqual([{key: check[key] for key in expected[0]} for check in bad["checks"]], expected)
        self.assertEqual((bad["precondition"], bad["precondition_reason"]), (None, None))
        self.assertIn("\ncursor=11s\n", (self.folder / "out/bad-2.elector").read_text())

    def test_csv_has_no_formulas(self):
        self.write({"=1+1.py": BAD})
        header, row = csv.reader(io.StringIO(self.grade("a.assignment", "=1+1.py", "--format=csv")))
        header, row = header[:24], row[:24]  # Later releases have appended columns.
        self.assertEqual(header, "submission passed checks_passed checks_total reason run Boot".split()
                         + ['\'=Crash, "now"'] + "outcome checks_undecided outcome_1 outcome_2 work_1 work_2".split()
                         + "student id late status file points max_points open_points points_1 points_2".split())
        self.assertEqual(row[:4] + row[5:], ["'=1+1.py", "false", "1", "2", "", "true", "false", "fail", "0",
                                             "pass", "fail",
                                             "Nothing found in 1,281 systematic runs; not exhaustive.", "",
                                             "'=1+1", "", "false", "graded", "'=1+1.py", "1", "2", "0", "1", "0"])

    def test_text_groups_students(self):
        self.write({"class/ada.py": BAD, "class/bob.py": GOOD, "class/e\x1b[2J\nve.py": BAD})
        text = self.grade("a.assignment", "class")
        self.assertRegex(text, r"(?s)^Small: 1 of 3 .*passes every check:\n  class/bob.py: 2 of 2 points\n"
                               r"    Passed: runs: [\d,]+; [^\n]*exhaustive checks: none.\n\n2 submissions fail:\n"
                               r"Check 2: [^\n]*\n  class/ada.py: 1 of 2 points\n[^\n]*\n[^\n]*runs: 1,281;[^\n]*\n"
                               r"  class/e[^\n\x1b]*ve.py: ")

    def test_hints_are_for_requirements_only(self):
        self.write({"b.assignment": SMALL.replace("faults=none", "faults=none\nhint=Set the leader."),
                    "idle.py": "class Node:\n    def start(self): pass\n",
                    "raises.py": "class Node:\n    def start(self): 1 / 0\n"})
        self.assertRegex(self.grade("b.assignment", "idle.py"), r"(?s)At 5 s, before any fault, .*\n +Hint: Set the")
        self.assertRegex(self.grade("b.assignment", "raises.py"),
                         r"ZeroDivisionError.*\n(?: +(?! |Hint).*\n)*FAIL  2.*\n +Same reason as check 1.\n\n")

    def test_saved_runs_do_not_collide(self):
        names = ["a/x.py", "b/x.py", "b/X.py", "a-x.py", "a/x.py", "é" * 120 + ".py", "+++.py"]
        self.write(dict.fromkeys(names, BAD))
        runs = [row["checks"][1]["run"] for row in self.grade_json("a.assignment", *names, "--save-failures=out")]
        self.assertEqual(len({run.lower() for run in runs}), len(names), runs)
        self.assertEqual(len(list((self.folder / "out").iterdir())), len(names))

    def test_seeds_and_threads(self):
        self.write({"zero.py": corpus.mistakes("bully")["ids-are-1-to-n"]})

        def grade(*options):
            rows = self.grade_json("a.assignment", "good.py", "bad.py", "zero.py", "--save-failures=out", *options)
            return rows, [path.read_text() for path in sorted((self.folder / "out").iterdir())]

        first = grade("--threads=1")
        self.assertEqual(first, grade("--threads=3"))
        self.assertNotEqual(first[1], grade("--seed=2")[1])

    def test_task_and_starter(self):
        self.assertIn("at most 6 n² messages other than HEARTBEAT", self.grade("bully", "--task", status=0))
        self.assertEqual(self.grade("bully", "--starter", status=0), BAD)

    def test_completion(self):
        self.assertRegex(command.call("--complete", "grade", "r")[1].decode(),
                         r"^raft\t.*\nraft-log\t.*\nring\t.*\n:files\n$")

    def test_wrong_calls(self):
        self.refused(words=["bully, chang-roberts, raft, raft-log, ring"])
        self.refused("good.py", words=["name an assignment first"])
        self.refused("buly", "good.py", words=["buly", "bully"])
        self.refused("bully", words=["name the submissions"])
        self.refused("bully", "missing.py", words=["missing.py"])
        self.refused("bully", "good.py", "--effort=4", words=["--effort"])
        self.refused("bully", "good.py", "--save-failures=good.py/x", words=["--save-failures"])
        self.refused("raft-election", "good.py", words=["only a challenge"])


class Submissions(Case):
    def test_each_fails_alone(self):
        node = "class Node:\n    n = 0\n    def start(self):\n        {}\n"
        cases = {
            "syntax.py": ("class Node\n", "does not load: syntax.py:1"),
            "empty.py": ("", "does not load"),
            "binary.py": ("\0\1\2", "cannot be read: binary.py:1"),
            "raises.py": (node.format("1 / 0"), "error in line 4"),
            "loops.py": (node.format("while True: pass"), "line 4"),
            "hangs.py": (node.format("sum(range(10 ** 15))"), "^At 0"),
            "spins.py": (node.format("self.n += 1; self.after(0, self.start)"), "limit of 4000 messages and steps"),
            "storm.py": (node.format("self.on_x(0)\n    def on_x(self, s): self.broadcast('X'); self.broadcast('X')"),
                         "limit of 4000 messages and steps"),
        }
        self.write({name: source for name, (source, _) in cases.items()})
        *rows, good = self.grade_json("a.assignment", *cases, "good.py", "--save-failures=out")
        self.assertTrue(good["passed"])
        self.assertEqual(len(rows), len(cases))
        for row, (_, reason) in zip(rows, cases.values()):
            self.assertRegex(row["checks"][0]["reason"], reason)
            self.assertFalse(any(check["passed"] for check in row["checks"]), row)
        for name in "spins", "storm":
            output = command.call("run", "--format=json", self.folder / f"out/{name}-1.elector")[1]
            self.assertEqual(command.parse(output)[-1]["kind"], "summary")

    def test_command(self):
        self.write({"egoist": EGOIST})
        egoist, missing = self.grade_json("a.assignment", f"exec:{sys.executable} egoist", "exec:./missing",
                                          "--no-sandbox", "--save-failures=out")
        self.assertIn("node 1 leads; its leader must be 2", egoist["checks"][0]["reason"])
        self.assertIn("does not load", missing["checks"][0]["reason"])
        (self.folder / "egoist").unlink()
        output = command.call("run", "--format=json", self.folder / egoist["checks"][0]["run"])[1]
        self.assertEqual(command.parse(output)[-1]["leaders"], [1, 2])

    def test_missing_sandbox(self):
        with unittest.mock.patch.dict(os.environ, PATH=str(self.folder)):
            self.refused("a.assignment", "good.py", "exec:/bin/true", words=["bubblewrap", "--no-sandbox"])

    def test_file_name_is_no_command(self):
        self.write({"exec:touch started.py": GOOD})
        self.grade("a.assignment", "exec:touch started.py", "--no-sandbox", status=0)
        self.assertFalse((self.folder / "started.py").exists())


class Files(Case):
    def test_errors_name_the_line(self):
        for old, new, line, word in [
            ("version=1", "version=2", 2, "version=1"),
            ("task=Elect the highest node.", "starter=good.py", 5, "task"),
            ("node.\n", "node.\nreference=exec:touch x\n", 7, "cannot start a command"),
            ("node.\n", "node.\nstarter=../good.py\n", 7, "same folder"),
            ("node.\n", "node.\nreference=none.py\n", 7, "none.py"),
            ("nodes=2..3", "nodes=2..17", 9, "16"),
            ("watch=2s", "watch=0s", 11, "watch"),
            ("[check 2]", "[check 3]", 18, "[check 2]"),
            ("[check 2]", "[test]", 18, "unknown group"),
            ('name==Crash, "now"', "name=Boot", 19, "same name"),
            ("require=highest-leader\nfaults=none", "faults=none", 13, "require"),
            ("require=highest-leader", "require=hihgest", 15, "highest-leader"),
            ("require=highest-leader", "require=only-highest-takes-lead", 16, "after a fault"),
            ("faults=none", "fault=none", 16, "faults"),
            ("faults=none", "faults=none\nmax-messages=6m^3", 17, "formula"),
            ("faults=none", "faults=none\nmax-messages=n - 3", 17, "negative"),
            ("faults=none", "1=1s crash 2", 16, "fixed cluster"),
            ("faults=none", "nodes=3\n1=1s drop 1>2 OK", 17, "faults of links"),
            ("faults=none", "ids=4,9\n1=1s crash 2", 17, "2"),
            ("faults=none", "verify=single-leader", 15, "require"),
        ]:
            with self.subTest(new):
                self.write({"b.assignment": SMALL.replace(old, new, 1)})
                self.refused("b.assignment", "good.py", words=[f"b.assignment:{line}: ", word])

    def test_reference_must_pass(self):
        self.write({"b.assignment": SMALL.replace("node.\n", "node.\nreference=Mine.py\n"), "Mine.py": BAD})
        self.refused("b.assignment", "good.py", words=["b.assignment:19: the reference solution fails"])
        self.write({"Mine.py": "class"})
        self.refused("b.assignment", "good.py", words=["b.assignment:7: the reference solution does not load"])

    def test_timeout_spares_the_reference(self):
        self.write({"empty.py": ""})
        self.assertIn("does not load", self.grade(corpus.SHIPPED / "bully.assignment", "empty.py", "--timeout=1"))

    def test_budget_is_exact(self):
        # At boot, each of three nodes asks the higher ones, and is answered.
        for budget, status in ("n² - n", 0), ("n*n - 2 * n + 2", 1):
            self.write({"b.assignment": SMALL.replace("faults=none", f"faults=none\nnodes=3\nmax-messages={budget}")})
            self.grade("b.assignment", "good.py", status=status)

    def test_query(self):
        self.write({"b.assignment": SMALL.replace("require=highest-leader\nfaults=none", "verify=single-leader")})
        check = self.grade_json("b.assignment", "good.py", "--save-failures=out")[0]["checks"][0]
        self.assertRegex(check["reason"], "Model checker with 3 nodes. .*two nodes act as leader")
        self.assertEqual(command.call("run", "--fail-on=single-leader", self.folder / check["run"])[0], 1)


class Outcomes(Case):
    RAFT = corpus.solutions("raft")["reference"]

    # Its states never repeat.
    COUNTING = RAFT.replace("    def beat(self):\n", "    beats = 0\n\n    def beat(self):\n        self.beats += 1\n")

    def write_checks(self, *checks, defaults=""):
        head = SMALL.partition("nodes=")[0] + defaults
        self.write({"b.assignment": head + "".join(f"\n[check {i}]\nname=Check {i}\n{check}\n"
                                                   for i, check in enumerate(checks, 1))})

    def check(self, source, *options, status):
        self.write({"x.py": source})
        return command.nonempty(self.grade_json("b.assignment", "x.py", *options, status=status)[0]["checks"])

    def test_time_limit_is_undecided_in_every_format(self):
        # No machine finishes this in a second.
        self.write_checks("require=highest-leader\nfaults=none\nnodes=2\nseeds=1",
                          "require=highest-leader\nfaults=double\nnodes=16\nseeds=10000\neffort=100000%",
                          "require=highest-leader\nfaults=none")
        arguments = "b.assignment", "good.py", "--timeout=1"
        row, = self.grade_json(*arguments, status=3)
        self.assertEqual((row["passed"], row["outcome"]), (False, "undecided"))
        self.assertEqual([(check["passed"], check["outcome"], check["run"]) for check in row["checks"]],
                         [(True, "pass", None)] + [(False, "undecided", None)] * 2)
        row, = csv.DictReader(io.StringIO(self.grade(*arguments, "--format=csv", status=3)))
        self.assertEqual([row[key] for key in ("passed", "outcome", "checks_undecided", "Check 2", "outcome_2")],
                         ["false", "undecided", "2", "false", "undecided"])
        self.assertIn("1 s of CPU time", row["reason"])
        text = self.grade(*arguments, status=3)
        self.assertRegex(text, r"(?s)^pass +1\. .*\nundecided  2\. .*2 checks are undecided")
        self.assertNotIn("FAIL", text)
        self.assertRegex(self.grade(*arguments, "bad.py", status=1),
                         r"(?s)0 of 2 submissions pass. 1 is undecided.*1 submission is undecided:\n"
                         r"Check 2 \(undecided\)")

    def test_query_says_whether_it_was_exhaustive(self):
        self.write_checks("verify=term-leader\ncrashes=0\nmax-terms=1\nmax-timeouts=0")
        for source, is_exhaustive, n_walks, words in [
            (self.RAFT, True, 0, "exhaustive within the bounds"),
            (ticks.twin(self.RAFT, "countdown", 100), False, 0, "silent ticks count as one step"),
            (self.COUNTING, False, 3000, "3,000 random walks; not exhaustive"),
        ]:
            check, = self.check(source, "--effort=1%", status=0)
            self.assertEqual((check["exhaustive"], check["runs"], check["reason"]), (is_exhaustive, n_walks, None))
            self.assertIn(words, check["work"])

    def test_unfinished_query_without_walks_is_undecided(self):
        self.write_checks("verify=term-leader\nassume=sync\ncrashes=0\nmax-terms=1\nmax-timeouts=0")
        self.check(self.RAFT, status=0)
        check, = self.check(self.COUNTING, status=3)
        self.assertIn("too many states", check["reason"])

    def test_walks_keep_to_the_bounds(self):
        # The first mistake needs a crash, and the second a second term.
        self.write_checks("verify=term-leader\ncrashes=0\nmax-terms=1\nmax-timeouts=0")
        source = self.COUNTING.replace("self.disk.voted_for", "self.voted_for")
        source = source.replace("    beats = 0\n", "    beats = 0\n    voted_for = None\n")
        source = source.replace("self.candidate and term == self.disk.term", "self.candidate")
        self.assertEqual(self.check(source, status=0)[0]["runs"], 6000)

    def test_walks_do_not_wait_for_a_clock(self):
        self.write_checks("verify=term-leader\nmax-timeouts=0")
        source = corpus.mistakes("raft")["vote-not-on-disk"].replace(
            "    def wait(self):\n",
            "        self.clock()\n\n    now = 0\n\n    def clock(self):\n        self.now += 1\n"
            "        self.after(0.05, self.clock)\n\n    def wait(self):\n")
        self.assertRegex(self.check(source, status=1)[0]["reason"], "^Random walk with 3 nodes.*Two leaders")

    def test_no_leader_is_undecided(self):
        self.write_checks("verify=term-leader", "require=term-leader\nfaults=none")
        for check in self.check((corpus.SHIPPED / "raft-starter.py").read_text(), status=3):
            self.assertEqual((check["outcome"], check["reason"]),
                             ("undecided", "Undecided, because no run had a leader."))

    def test_costly_program_gets_the_core_and_says_so(self):
        self.write_checks("require=highest-leader\nfaults=single\nnodes=3\nseeds=1")
        plain, = self.check(GOOD, "--effort=1%", status=0)
        costly, = self.check(ticks.twin(GOOD, "clock", 20), "--effort=1%", status=0)
        self.assertEqual((plain["reduced"], costly["reduced"]), (False, True))
        self.assertGreaterEqual(costly["runs"], 8)  # boot, three crashes, three recoveries, and the staircase
        self.assertIn("shorter than usual", costly["work"])

    def test_logs(self):
        listing = (corpus.SHIPPED.parent / "listings" / "raft_election.py").read_text()
        unrestricted = listing.replace("elif tail < tail_of(disk.log):", "elif False:")
        self.write_checks("require=leader-completeness\nfaults=single, random",
                          "require=commit-majority, log-matching\n1=2s write 1\n2=2s write 2",
                          defaults="nodes=3\nwithin=4s\nwatch=2s\nseeds=3\npartitions=true\neffort=10%\n")
        self.check(listing, status=0)
        broken, sound = self.check(unrestricted, "--save-failures=out", status=1)
        self.assertIn("lacks committed entry", broken["reason"])
        self.assertEqual(command.call("run", "--fail-on=leader-completeness", self.folder / broken["run"])[0], 1)
        self.assertTrue(sound["passed"])
        for check in self.check(self.RAFT, status=3):
            self.assertRegex(check["reason"], "^Undecided, because no node has reported a log")
        self.write_checks("verify=leader-completeness\ncrashes=0\nmax-timeouts=0")
        self.check(unrestricted, status=1)
        self.assertIn("has no log", self.check(self.RAFT, status=3)[0]["reason"])


class Conditions(Case):
    # With five nodes, a broadcast leaves the ring.
    RING = SMALL + "\n[check 3]\nname=Ring <3>\nrequire=ring-neighbors\nfaults=none\nnodes=5\ncondition=true\n"
    NOTE = "Check 3, “Ring <3>”, fails. It is a condition for all points."

    def setUp(self):
        super().setUp()
        self.write({"b.assignment": self.RING})

    def test_failed_condition_in_every_format(self):
        arguments = "b.assignment", "good.py"
        self.assertRegex(self.grade(*arguments),
                         r"(?s)^not counted  1\. .*FAIL  3. Ring <3> \(condition\).*"
                         "\n\nSmall: good.py passes 0 of 3 checks. 2 checks do not count yet."
                         f"\n0 of 3 points. {self.NOTE}\n$")
        self.assertIn(f"  good.py: 0 of 3 points. {self.NOTE}\n", self.grade(*arguments, "bad.py"))
        row, = self.grade_json(*arguments)
        self.assertEqual([(check["passed"], check["condition"], check["points"]) for check in row["checks"]],
                         [(True, False, 0), (True, False, 0), (False, True, 0)])
        self.assertEqual((row["points"], row["max_points"], row["open_points"]), (0, 3, 0))
        self.assertIn(self.NOTE, row["points_note"])
        row, = csv.DictReader(io.StringIO(self.grade(*arguments, "--format=csv")))
        self.assertEqual((row["checks_passed"], row["points"], row["points_1"]), ("2", "0", "0"))
        self.assertIn(self.NOTE, row["points_note"])
        results = json.loads(command.call("grade", *arguments, "--format=gradescope", cwd=self.folder)[1])
        self.assertEqual([results["score"]] + [test["score"] for test in results["tests"]], [0] * 4)
        self.assertIn(self.NOTE, results["output"])
        self.write({"Ada Lovelace_101_assignsubmission_file/a.py": GOOD})
        sheet = command.call("grade", "b.assignment", "Ada Lovelace_101_assignsubmission_file", "--format=moodle",
                             cwd=self.folder)[1].decode()
        self.assertIn("0 of 3 points. " + self.NOTE.replace("<3>", "&lt;3&gt;"), sheet)

    def test_condition_that_passes_changes_nothing(self):
        self.write({"b.assignment": self.RING.replace("nodes=5", "nodes=3")})
        row, = self.grade_json("b.assignment", "good.py", status=0)
        self.assertEqual((row["points"], row["points_note"]), (3, None))

    def test_undecided_condition_withholds_the_points(self):
        # The program has no log, so nothing can decide this check.
        self.write({"b.assignment": self.RING.replace("ring-neighbors", "log-matching") + "points=0\n"})
        for name, status, open_points in ("good.py", 3, 2), ("bad.py", 1, 1):
            row, = self.grade_json("b.assignment", name, status=status)
            self.assertEqual((row["points"], row["open_points"]), (0, open_points))
            self.assertIn("Check 3, “Ring <3>”, is undecided", row["points_note"])

    def test_failed_condition_leaves_nothing_open(self):
        # No machine finishes the second check in a second.
        head, _, condition = self.RING.partition("[check 1]")
        self.write({"b.assignment": head + "[check 1]" + condition.partition("[check 3]")[2] + "[check 2]\nname=Slow\n"
                    "require=highest-leader\nfaults=double\nnodes=16\nseeds=10000\neffort=100000%\n"})
        row, = self.grade_json("b.assignment", "good.py", "--timeout=1")
        self.assertEqual([check["outcome"] for check in row["checks"]], ["fail", "undecided"])
        self.assertEqual(row["open_points"], 0)

    def test_students_see_every_condition(self):
        command.call("grade", "b.assignment", "--handout=out", cwd=self.folder)
        self.assertIn("3. Ring <3> (1 point, a condition for all points)",
                      self.grade("out/b.assignment", "--task", status=0))
        self.assertIn(self.NOTE, self.grade("out/b.assignment", "good.py"))
        for text, line, word in [(self.RING + "hidden=true\n", 28, "cannot be hidden"),
                                 (self.RING.replace("seeds=2", "hidden=true"), 28, "cannot be hidden"),
                                 (self.RING.replace("=true", "=perhaps"), 28, "condition")]:
            self.write({"b.assignment": text})
            self.refused("b.assignment", "good.py", words=[f"b.assignment:{line}: ", word])

    def test_summary_names_checks_that_earn_nothing(self):
        budget = "\n[check 3]\nname=Few\nmax-messages=9n^2\nfaults=single\n"
        free = SMALL.replace("faults=none", "faults=none\npoints=0")
        for text, summary in [
            (free, "1 of 2 checks.\n0 of 1 point. Check 1 is worth no points."),
            (SMALL + budget, "1 of 3 checks. 1 check does not count yet.\n"
                             "1 of 3 points. Check 3 counts only if the precondition passes."),
            (SMALL, "1 of 2 checks.\n1 of 2 points"),
        ]:
            self.write({"b.assignment": text})
            self.assertIn(f"bad.py passes {summary}\n", self.grade("b.assignment", "bad.py"))

        # Gradescope shows its general output before the hidden checks are published.
        self.write({"b.assignment": SMALL + budget + "hidden=true\n"})
        results = json.loads(command.call("grade", "b.assignment", "bad.py", "--format=gradescope", cwd=self.folder)[1])
        self.assertNotIn("check 3", results["output"].lower())


class Marks(Case):
    """Hand-ins that once got wrong marks."""

    def test_correct_programs_with_unusual_python(self):
        rows = self.grade_json("a.assignment", MARKS / "bully-umlaut.py", MARKS / "bully-dataclass-copy.py", status=0)
        self.assertEqual([row["points"] for row in rows], [2, 2])

    def test_ignoring_the_ring_does_not_pay(self):
        options = "--effort=1%", "--check=1,2,6"
        self.assertRegex(self.grade("ring", MARKS / "ring-by-broadcast.py", *options),
                         "\n\n.* passes 1 of 3 checks. 1 check does not count yet.\n"
                         "0 of 3 points. Check 6, .*, fails")
        self.assertRegex(self.grade("ring", MARKS / "ring-one-bug.py", *options),
                         "\n\n.* passes 1 of 3 checks. 1 check does not count yet.\n"
                         "0 of 3 points. Checks? .* only if the precondition passes")
        self.write({"backwards.py": corpus.solutions("chang-roberts")["reference"].replace(".next", ".previous"),
                    "guess.py": "class Node:\n    def start(self): self.leader = 55 if self.id < 56 else None\n"})
        rows = self.grade_json("chang-roberts", "backwards.py", "guess.py", "--effort=1%")
        self.assertEqual([(row["checks"][0]["passed"], row["points"]) for row in rows], [(True, 0), (False, 0)])
        self.assertTrue(rows[1]["checks"][4]["passed"])

    def test_run_without_interventions(self):
        self.assertRegex(self.grade("two-leaders", MARKS / "no-interventions.elector"),
                         "\n\n.* passes 2 of 3 checks.\n0 of 3 points. Checks 1 and 2 are worth no")

    def test_failure_at_boot_can_be_drawn(self):
        self.write({"raises.py": "class Node:\n    def start(self): 1 / 0\n"})
        run = self.folder / self.grade_json("a.assignment", "raises.py", "--save-failures=out")[0]["checks"][0]["run"]
        self.assertRegex(run.read_text(), r"\nuntil=0\D")
        self.assertIn(b"ZeroDivisionError", command.call("draw", run, "--format=text", "-o", "-")[1])
        default, stage, timeline = (command.call("draw", run, "--format=svg", *options, "-o", "-")
                                    for options in ([], ["--what=stage"], ["--what=timeline"]))
        self.assertEqual((default, stage[0], timeline[0]), (stage, 0, 0))
        self.assert_refused("draw", run, "--since=1s", "--format=text", "-o", "-", words=["--since"])


class TotalLoss(Case):
    def test_counts_as_a_cut(self):
        checks = "".join(f"[check {i}]\nname={name}\nnodes=3\nrequire={name}\n1=6s loss 3 100%\n"
                         for i, name in enumerate(("agreed-leader", "highest-leader"), 1))
        self.write({"loss.assignment": SMALL[:SMALL.index("[defaults]")] + checks})
        good, bad = self.grade_json("loss.assignment", "good.py", "bad.py")
        self.assertEqual([check["outcome"] for check in good["checks"]], ["pass", "pass"])
        self.assertRegex(bad["checks"][0]["reason"], "a majority of the nodes is live and connected, but none")


class Challenges(Case):
    def test_hand_ins(self):
        lesson = pathlib.Path(command.DATA) / "lessons" / "nobody-leads.lesson"
        run = ("[elector]\nversion=2\n[run]\nalgorithm=raft\nnodes=5\nseed=2\n[faults]\n1=0s crash 4\n2=0s crash 5\n"
               "[branch 1]\n1=0s cut 1-2\n")
        cuts = [f"1=5s cut {link}" for link in ("1-2", "1-3", "2-3")]
        rows = {}
        cases = {
            **{f"cut-{i}": run.replace("1=0s cut 1-2", cut) for i, cut in enumerate(cuts)},
            "early": run,
            "harmless": run.replace("0s cut 1-2", "3s cut 4-5"),
            "idle": run.replace("1=0s cut 1-2\n", ""),
            "forbidden": run.replace("cut 1-2", "crash 3"),
            "greedy": run + "2=1s cut 1-3\n",
            "other-seed": run.replace("seed=2", "seed=3"),
            "own-fault": run.replace("[branch", "3=0s crash 3\n[branch"),
            "own-network": run + "[network]\nloss=100%\n",
            "garbage": "won=true\n",
        }
        self.write({f"in/{name}.elector": text for name, text in cases.items()})
        for row in self.grade_json(lesson, "in"):
            rows[pathlib.Path(row["submission"]).stem] = [check["passed"] for check in row["checks"]]
            outcomes = [check["outcome"] for check in row["checks"]]
            self.assertEqual((row["points"], row["max_points"], row["open_points"]), (3 * row["passed"], 3, 0))
            if "forbidden" in row["submission"]:
                self.assertEqual(outcomes, ["pass", "fail", "undecided"])
        self.assertIn([True] * 3, [rows.pop(f"cut-{i}") for i in range(3)])
        self.assertEqual({name: passed.index(False) for name, passed in rows.items()},
                         {"harmless": 2, "idle": 2, "forbidden": 1, "greedy": 1, "other-seed": 0, "own-fault": 0,
                          "own-network": 0, "garbage": 0, "early": 2})


if __name__ == "__main__":
    sys.exit(command.main())
