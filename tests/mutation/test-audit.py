#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Usage: WRITE_MUTANTS=PROGRAM test-audit.py ELECTOR-CLI [TEST...]

The mutants of a program, and elector-cli grade --audit. ELECTOR_TEST_AUDITS=raft,ring audits these assignments in
full, in place of a sample, and compares the result with harmless.txt."""

import ast
import os
import pathlib
import re
import signal
import subprocess
import sys
import tempfile
import time

HERE = pathlib.Path(__file__).resolve().parent
sys.dont_write_bytecode = True
sys.path.insert(0, str(HERE.parent / "cli"))

import command  # noqa: E402
import harmless  # noqa: E402

DATA = HERE.parent.parent / "data"
SHIPPED = DATA / "assignments"


class Case(command.Case):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def write(self, name, text):
        (self.folder / name).write_bytes(text.encode())
        return str(self.folder / name)

    def mutate(self, source):
        """Returns the number, operator, line and source of each mutant, by its key."""
        output = subprocess.check_output([os.environ["WRITE_MUTANTS"], self.write("program.py", source), self.folder])
        rows = [line.split("\t", 3) for line in output.decode().splitlines()]
        self.assertEqual(len({row[3] for row in rows}), len(rows))
        return {key: (int(number), operator, int(line), (self.folder / f"mutant-{number}.py").read_text("utf-8"))
                for number, operator, line, key in rows}

    def audit(self, assignment, *options, status):
        got, output, errors = command.call("grade", assignment, "--audit", "--format=json", *options)
        self.assertEqual((got, errors), (status, b""), output.decode())
        result = command.parse_object(output.decode())
        self.assertEqual(result["caught"], len(result["caught_mutants"]))
        self.assertEqual(result["mutants"], result["caught"] + result["ungraded"] + sum(
            len(result[name]) for name in ("missed", "undistinguished", "unfinished", "undecided")))
        return result


PROGRAM = '''\
LIMIT = 3 + 1


class Node:
    def start(self):
        """Prüft ≥ 1."""
        self.seen = set()
        print("ü", len(self.seen) > 0)

    def on_ping(self, sender, term, index):
        if "é" != sender and (term > self.disk.term or
                              self.late):  # Spans lines.
            self.disk.term = term
        self.seen = {sender}
        self.match = 2 * max(self.match, index - 1)
        self.send(sender, "PING", term=self.disk.term, index=len(self.disk.log))

    def forget(self):
        self.seen = set()
        while self.vote in (None, self.id):
            break
'''

UNUSUAL = """\
class Node:
    def start(self): self.disk.x = 1; self.y = [1, 2]
    def on_a(self, sender, term, *, index=0):
        if term > 3: return
        if (n := len(self.y)) > 1 < term or (lambda x=1: x < 2)():
            yield (yield n) == 1
        if term \\
           > 3 and not(term)and(sender)or[0]:
            return f"{term + 1}", 2 ** 0, self.y[-1:term, 2], max(*self.y, 1), min((1, 2), (3, 4))[0] in {1, *self.y}
"""


class Operators(Case):
    def changes(self, mutants, operator):
        return [key.split(" => ")[1] for key, mutant in mutants.items() if mutant[1] == operator]

    def test_each_operator(self):
        mutants = self.mutate(PROGRAM)
        send = 'self.send(sender, "PING", term=self.disk.term, index={})'.format
        expected = {
            "weaken-comparison": ['if "é" != sender and (term >= self.disk.term or'],
            "flip-comparison": ['if "é" == sender and (term > self.disk.term or',
                                'if "é" != sender and (term < self.disk.term or',
                                "while self.vote not in (None, self.id):"],
            "drop-operand": ["if (term > self.disk.term or self.late):  # Spans lines.",
                             'if ("é" != sender ):  # Spans lines.',
                             'if "é" != sender and ((self.late )):  # Spans lines.',
                             'if "é" != sender and ((term > self.disk.term )):  # Spans lines.',
                             "while self.vote in (self.id,):", "while self.vote in (None,):"],
            "drop-condition": ["if (True ):  # Spans lines."],
            "drop-min-max": ["self.match = 2 * self.match", "self.match = 2 * (index - 1)"],
            "off-by-one": ["self.match = 3 * max(self.match, index - 1)", "self.match = 1 * max(self.match, index - 1)",
                           "self.match = 2 * max(self.match, index - 2)", "self.match = 2 * max(self.match, index)",
                           send("len(self.disk.log) + 1"), send("len(self.disk.log) - 1")],
            "keep-in-memory": ["self.term = term (everywhere)"],
            "update-collection": ["self.seen = self.seen | {sender}", "self.seen = self.seen | {sender} (everywhere)"],
            "use-current-value": ["self.disk.term = self.disk.term",
                                  "self.match = 2 * max(self.match, len(self.disk.log) - 1)"],
        }
        for operator, changes in expected.items():
            self.assertCountEqual(self.changes(mutants, operator), changes, operator)
        self.assertEqual([mutant[2] for mutant in mutants.values() if mutant[1] == "leave-out"],
                         [7, 13, 14, 15, 16, 19, 20, 21])
        in_memory = mutants["on_ping: self.disk.term = term => self.term = term (everywhere)"][3]
        self.assertEqual(in_memory, PROGRAM.replace("self.disk.term", "self.term") + "\n    term = None\n")

    def test_layout_does_not_matter(self):
        keys = command.nonempty(self.mutate(PROGRAM))
        for variant in ("\ufeff" + PROGRAM.replace("\n", "\r\n"), PROGRAM.replace("    ", "\t"), PROGRAM.rstrip(),
                        "# One more line.\n" + PROGRAM):
            mutants = self.mutate(variant)
            self.assertEqual(list(mutants), keys)
            for mutant in mutants.values():
                ast.parse(mutant[3])

    def test_unusual_syntax(self):
        mutants = self.mutate(UNUSUAL)
        for mutant in mutants.values():
            compile(mutant[3], "mutant.py", "exec")
        self.assertIn("on_a: if term > 3: return => pass", mutants)

    def test_shipped_programs(self):
        """Each mutant is valid Python, is another program, and leaves all functions on their lines."""
        def locate(tree):
            return [(node.name, node.lineno) for node in ast.walk(tree) if isinstance(node, ast.FunctionDef)]

        for path in SHIPPED / "ring-reference.py", SHIPPED / "raft-log-reference.py":
            original = ast.parse(path.read_text())
            dumped = ast.dump(original)
            for key, mutant in command.nonempty(self.mutate(path.read_text()).items()):
                tree = ast.parse(mutant[3])
                self.assertNotEqual(ast.dump(tree), dumped, key)
                self.assertEqual(locate(tree), locate(original), key)

    def test_syntax_error(self):
        result = subprocess.run([os.environ["WRITE_MUTANTS"], self.write("bad.py", "x = 1\ndef f(:\n")],
                                capture_output=True, text=True)
        self.assertEqual(result.returncode, 2)
        self.assertIn("bad.py:2: ", result.stderr)


# Every node tells all others its id at boot, and follows the highest that it has heard.
ANNOUNCE = """\
class Node:
    def start(self):
        self.leader = self.id
        self.broadcast("HELLO")

    def on_hello(self, sender):
        if sender > self.leader:
            self.leader = sender
"""

ASSIGNMENT = """\
[elector]
version=1
title=Announce <b>
[assignment]
task=Follow the highest id.
reference=announce.py
[defaults]
seeds=2
effort=5%
[check 1]
name=Two nodes
nodes=2
require=highest-leader
faults=none
[check 2]
name=Few messages
nodes=4
max-all-messages=n^2
points=0
faults=none
"""


class Audits(Case):
    def assignment(self, text=ASSIGNMENT, source=ANNOUNCE):
        self.write("announce.py", source)
        return self.write("announce.assignment", text)

    def test_missed_mutant(self):
        """A node that follows the last higher node that it hears is right as long as there is only one."""
        source = ANNOUNCE.replace("sender > self.leader", "sender > self.id and sender > self.leader")
        path = self.assignment(source=source)
        result = self.audit(path, "--threads=3", f"--save-failures={self.folder}/runs", status=1)
        missed = {mutant["changed"]: mutant for mutant in result["missed"]}
        self.assertEqual(list(missed), ["if sender > self.id:"])
        mutant = missed["if sender > self.id:"]
        self.assertEqual((mutant["line"], mutant["nodes"]), (7, 3))
        self.assertIn("if sender > self.leader:", [other["changed"] for other in result["undistinguished"]])

        # The saved run holds the mutant, and fails without the grader too.
        self.assertEqual(pathlib.Path(mutant["run"]).read_text(), mutant["run_text"])
        self.assertEqual(command.call("run", mutant["run"], "--fail-on=agreement", "--until=60s")[0], 1)
        self.assertEqual(self.audit(path, "--threads=1", f"--save-failures={self.folder}/runs", status=1), result)

        status, output, _ = command.call("grade", path, "--audit", f"--mutant={mutant['number']}")
        self.assertEqual(status, 1)
        for text in ("Announce <b>: the checks catch 0 of 1 mutant of announce.py.\n",
                     "Missed: 1. Not distinguished from the reference: 0.\n",
                     "- if sender > self.id and sender > self.leader:\n    + if sender > self.id:\n", mutant["reason"]):
            self.assertIn(text, output.decode())

    def test_requirement_that_holds_only_without_faults(self):
        """The reference survives no crash, so a mutant that does not either is not missed."""
        crashes = "[check 3]\nname=Few after a crash\nnodes=2\nmax-messages=n^2\nfaults=single\n"
        result = self.audit(self.assignment(ASSIGNMENT + crashes), status=0)
        self.assertIn("which is down", result["note"])
        self.assertEqual([mutant["changed"] for mutant in result["undistinguished"]], ["if sender >= self.leader:"])

    def test_scope(self):
        """The output names the runs in which each requirement was tested; a budget keeps its ids."""
        budget = "[check 3]\nname=Few\nids=3,1,2\nmax-messages=n^2\nfaults=none\n"
        number = self.mutate(ANNOUNCE)["on_hello: if sender > self.leader: => if sender >= self.leader:"][0]
        output = command.call("grade", self.assignment(ASSIGNMENT + budget), "--audit", f"--mutant={number}")[1]
        self.assertIn("  highest-leader (nodes=2..4; faults=none)\n", output.decode())
        self.assertIn("  max-messages (ids=3,1,2; faults=none)\n", output.decode())

    def test_a_mutant_that_runs_out_of_time_is_not_caught(self):
        """The sum takes a fraction of the limit for one step, but there are thousands of steps."""
        source = ANNOUNCE + "        if sender < 0:\n            sum(range(10 ** 6))\n"
        number = self.mutate(source)["on_hello: if sender < 0: => if True:"][0]
        path = self.assignment(ASSIGNMENT.replace("nodes=2", "nodes=2..12"), source)
        result = self.audit(path, f"--mutant={number}", "--timeout=1", status=3)
        self.assertEqual((result["caught"], [mutant["number"] for mutant in result["undecided"]]), (0, [number]))
        self.assertIn("CPU time", result["undecided"][0]["reason"])

    def test_wrong_reference(self):
        self.assert_refused("grade", self.assignment(source=ANNOUNCE.replace(">", "<")), "--audit", "--sample=1",
                            words=["announce.assignment:6: ", "does not get full marks"])

    def test_refusals(self):
        path = self.assignment()
        self.assert_refused("grade", path, "--audit", "--mutant=99", words=["--mutant"])
        self.assert_refused("grade", path, "--audit", "--sample=0", words=["--sample"])
        self.assert_refused("grade", path, "--sample=1", words=["--audit"])
        self.assert_refused("grade", path, "--audit", "--format=csv", words=["JSON"])
        self.assert_refused("grade", self.assignment(source="class Node:\n    pass\n"), "--audit", words=["no mutants"])
        self.assert_refused("grade", self.assignment(ASSIGNMENT.replace("reference=announce.py\n", "")), "--audit",
                            words=["reference=FILE.py"])

    def test_interruption(self):
        def has_begun(process):
            try:
                threads = pathlib.Path(f"/proc/{process.pid}/task").glob("*/comm")
                return "audit\n" in [path.read_text() for path in threads]
            except OSError:
                return False  # A thread has just ended.

        with command.start("grade", "raft-log", "--audit", "--threads=2") as process:
            while process.poll() is None and not has_begun(process):
                time.sleep(0.02)
            process.send_signal(signal.SIGINT)
            output, errors = process.communicate()
        self.assertEqual((process.returncode, errors), (3, b""))
        self.assertRegex(output.decode(), r"^The audit was stopped\. Not graded: [1-9]")


class Shipped(Case):
    def test_reasons_name_mutants(self):
        self.assertEqual(sorted(harmless.read()), sorted(path.stem for path in SHIPPED.glob("*.assignment")))
        for name, reasons in harmless.read().items():
            mutants = self.mutate((SHIPPED / f"{name}-reference.py").read_text())
            self.assertEqual([key for key in reasons if key not in mutants or not reasons[key]], [], name)

    def check_audit(self, name, *options):
        """The undistinguished mutants are exactly those that have a reason."""
        result = self.audit(name, *options, status=0)
        reasons = harmless.read()[name]
        self.assertEqual([mutant["key"] for mutant in result["undistinguished"] if mutant["key"] not in reasons], [])
        self.assertEqual([mutant["key"] for mutant in result["caught_mutants"] if mutant["key"] in reasons], [])
        return result

    def test_audits(self):
        if "ELECTOR_TEST_AUDITS" in os.environ:
            for name in os.environ["ELECTOR_TEST_AUDITS"].split(","):
                self.check_audit(name)
            return
        self.assertEqual(self.check_audit("chang-roberts", "--sample=8")["mutants"], 8)

    def test_raft_without_a_check(self):
        """A node that follows the leader of an old term gets through a single fault."""
        for name in "raft-reference.py", "raft-starter.py":
            self.write(name, (SHIPPED / name).read_text())
        mutants = self.mutate((SHIPPED / "raft-reference.py").read_text())
        number = mutants["on_heartbeat: if term == self.disk.term: => if term <= self.disk.term:"][0]
        self.assertEqual(self.audit("raft", f"--mutant={number}", "--check=3", status=0)["caught"], 1)

        text = (SHIPPED / "raft.assignment").read_text().replace("no-stale-leader, ", "")
        text = text[:text.index("[check 3]")] + re.sub(r"\[check (\d)]", lambda match: f"[check {int(match[1]) - 1}]",
                                                       text[text.index("[check 4]"):])
        result = self.audit(self.write("raft.assignment", text), f"--mutant={number}", "--effort=10%", status=1)
        self.assertEqual([mutant["number"] for mutant in result["missed"]], [number])


if __name__ == "__main__":
    sys.exit(command.main())
