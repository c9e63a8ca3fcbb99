#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Usage: test-resume.py ELECTOR-CLI [TEST...]

elector-cli grade keeps the finished grades when it is interrupted, and a second run completes the class."""

import csv
import io
import json
import os
import shutil
import signal
import subprocess
import sys
import time

sys.dont_write_bytecode = True

from classroom import ASSIGNMENT, GOOD, HALF, STARTER, Case, command  # noqa: E402

# Stands in for Python. It counts its starts, one for each student, and the third waits while the file "hold" exists.
PYTHON = """\
#!/bin/sh
PATH=/usr/bin:/bin
echo >>{top}/starts
if [ "$(wc -l <{top}/starts)" -ge 3 ]; then
  while [ -e {top}/hold ]; do sleep 0.02; done
fi
exec {python} "$@"
"""
CLASS = {"ada.py": HALF, "bob.py": GOOD, "cy.py": HALF, "dee.py": "class Node", "eve.py": HALF}

# The highest node leads. With the id 900002, the program waits while the file "hold" exists.
WAITING = """\
import json, os, sys, time
for line in sys.stdin:
    request = json.loads(line)
    while 900002 in request.get("ring", []) and os.path.exists("hold"):
        open("waits", "w").close()
        time.sleep(0.02)
    reply = {"state": None, "disk": None, "leader": max(request.get("ring", [0]))}
    print(json.dumps({"type": "hello", "version": 1} if request["type"] == "hello" else reply), flush=True)
"""


class Single(Case):
    def interrupt_second_check(self, *arguments):
        """Returns the first line, which is read before the signal unless there are arguments, and the rest."""
        text = ASSIGNMENT.replace("nodes=2\n", "").replace("faults=single", "faults=none\nids=1,900002")
        self.write({"b.assignment": text.replace("starter.py", "“starter.py”  # given"),
                    "waiting.txt": WAITING, "hold": ""})
        with subprocess.Popen([command.CLI, "grade", "b.assignment", "--no-sandbox", *arguments,
                               f"exec:{sys.executable} waiting.txt"], cwd=self.folder, env=self.environment,
                              stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True) as process:
            first = "" if arguments else process.stdout.readline()
            while not (self.folder / "waits").exists() and process.poll() is None:
                time.sleep(0.01)
            process.send_signal(signal.SIGINT)
            time.sleep(0.05)
            (self.folder / "hold").unlink()
            rest = process.stdout.read()
        self.assertEqual(process.returncode, 3)
        return first, rest

    def test_a_check_is_printed_when_it_ends(self):
        first, rest = self.interrupt_second_check()
        self.assertEqual(first, "pass  1. Boot\n")
        self.assertNotIn("Boot", rest)
        self.assertIn("passes 1 of 2 checks", rest)

    def test_finished_checks_are_kept(self):
        row, = json.loads(self.interrupt_second_check("--format=json")[1])
        self.assertEqual((row["status"], row["points"], row["open_points"]), ("not-graded", 1, 2))


class Resume(Case):
    def setUp(self):
        super().setUp()
        self.python, self.starts, self.hold = self.top / "python", self.top / "starts", self.top / "hold"
        self.python.write_text(PYTHON.format(top=self.top, python=sys.executable))
        self.python.chmod(0o755)
        self.environment["ELECTOR_PYTHON"] = str(self.python)
        self.write({"in": CLASS})

    def count_starts(self):
        return len(self.starts.read_text())

    def interrupt(self, number, *arguments, repeats=1, preexec_fn=None, stdout=subprocess.PIPE):
        """Sends a signal while the third student is being graded. Returns the output."""
        self.starts.write_text("")
        self.hold.touch()
        with subprocess.Popen([command.CLI, "grade", "a.assignment", "--effort=1%", "--threads=1", "in", *arguments],
                              cwd=self.folder, env=self.environment, stdout=stdout, stderr=subprocess.PIPE,
                              preexec_fn=preexec_fn) as process:
            while self.count_starts() < 3 and process.poll() is None:
                time.sleep(0.01)
            for _ in range(repeats):
                process.send_signal(number)
                time.sleep(0.05)
            self.hold.unlink()
            output, errors = process.communicate()
        self.status, self.errors = process.returncode, errors.decode()
        return (output or b"").decode()

    def resume(self, *arguments):
        """Returns the output, and how many students were graded."""
        self.starts.write_text("")
        return self.grade("in", *arguments, writes=True), self.count_starts()

    def read_runs(self):
        runs = {path.name: path.read_text() for path in (self.folder / "out").iterdir()}
        shutil.rmtree(self.folder / "out")
        return runs

    def test_the_precondition_is_saved(self):
        self.write({"a.assignment": ASSIGNMENT + "[check 3]\nname=Few\nmax-messages=9n^2\nfaults=none\n"})
        whole, _ = self.resume("--format=json")
        self.assertEqual([row["precondition"] for row in json.loads(whole)], ["fail", "pass", "fail", None, "fail"])
        self.interrupt(signal.SIGINT, "--format=json")
        output, n_graded = self.resume("--format=json")
        self.assertEqual((output, n_graded < 5), (whole, True))

    def test_signals(self):
        arguments = "--format=json", "--save-failures=out"
        whole, n_graded = self.resume(*arguments)
        status, runs = self.status, self.read_runs()
        self.assertEqual((n_graded, status, list(self.saved.iterdir())), (5, 1, []))
        for number in signal.SIGINT, signal.SIGTERM, signal.SIGHUP, signal.SIGKILL:
            with self.subTest(number.name):
                output = self.interrupt(number, *arguments, repeats=2)
                n_saved = len(list(self.saved.iterdir()))
                self.assertIn(n_saved, (2, 3))
                if number != signal.SIGKILL:
                    rows = json.loads(output)
                    self.assertEqual((self.status, rows[:n_saved]), (3, json.loads(whole)[:n_saved]))
                    self.assertEqual([(row["status"], row["open_points"]) for row in rows[n_saved:]],
                                     [("not-graded", 3)] * (5 - n_saved))
                    self.assertIn(f"after {n_saved} of 5 submissions.\nelector-cli: {n_saved} grades are saved",
                                  self.errors)
                    self.assertEqual(self.read_runs()["ada-2.elector"], runs["ada-2.elector"])
                self.assertEqual(self.resume(*arguments), (whole, 5 - n_saved))
                self.assertEqual((self.status, self.read_runs(), list(self.saved.iterdir())), (status, runs, []))

    def test_a_gradebook_gets_only_the_finished_grades(self):
        rows = list(csv.DictReader(io.StringIO(self.interrupt(signal.SIGINT, "--format=moodle"))))
        self.assertEqual([row["Grade"] for row in rows[:2] + rows[3:]], ["1", "3", "", ""])
        self.assertEqual((rows[4]["Feedback comments"], self.status), ("", 3))

        # The format is no part of a grade.
        self.assertIn("1 of 5 submissions passes", self.resume()[0])
        self.assertIn("of 5 grades come from an earlier run", self.errors)

    def test_changes_are_graded_again(self):
        self.write({"in": {"cy.py": STARTER}})
        for name in "dee.py", "eve.py":
            (self.folder / "in" / name).unlink()
        self.interrupt(signal.SIGKILL)
        saved = {path: path.read_bytes() for path in self.saved.iterdir()}

        def count_graded(*arguments):
            for path, content in saved.items():
                path.write_bytes(content)
            return self.resume(*arguments)[1]

        self.assertEqual(count_graded("--threads=2"), 1)
        for option in "--seed=2", "--effort=2%", "--timeout=299", "--check=1", "--save-failures=out":
            self.assertEqual(count_graded(option), 3, option)
        for name, old, n_graded in ("in/ada.py", HALF, 2), ("a.assignment", ASSIGNMENT, 3), ("starter.py", STARTER, 3):
            self.write({name: old + "\n# Changed.\n"})
            self.assertEqual(count_graded(), n_graded, name)
            self.write({name: old})

        # Damaged and swapped files are ignored.
        original = dict(saved)
        saved = dict(zip(original, reversed(original.values())))
        self.assertEqual(count_graded(), 3)
        saved = {path: content.replace(b'"points":1.0', b'"points":9.0') for path, content in original.items()}
        self.assertEqual(count_graded(), 3)
        saved = original

        # Another build of Elector, and another Python.
        other = shutil.copy(command.CLI, self.top)
        self.addCleanup(setattr, command, "CLI", command.CLI)
        program, command.CLI = command.CLI, other
        self.assertEqual(count_graded(), 3)
        command.CLI = program
        self.assertEqual(count_graded(), 1)
        os.utime(self.python, (0, 0))
        self.assertEqual(count_graded(), 3)

    def test_nohup(self):
        self.interrupt(signal.SIGHUP, preexec_fn=lambda: signal.signal(signal.SIGHUP, signal.SIG_IGN))
        self.assertEqual((self.status, self.count_starts()), (1, 5))

    def test_lost_output_keeps_the_grades(self):
        with open("/dev/full", "wb") as full:
            self.interrupt(signal.SIGCONT, stdout=full)
        self.assertEqual((self.status, self.resume()[1]), (2, 0))

    def test_a_submission_cannot_write_grades(self):
        target = self.saved / "forged"
        self.write({"in": {"eve.py": f"open({str(target)!r}, 'w').write('x')\n{GOOD}"}})
        rows = json.loads(self.resume("--format=json")[0])
        self.assertEqual((rows[4]["points"], target.exists()), (0, False))

        # Without a sandbox it could, so nothing is saved unless the user asks for it.
        self.interrupt(signal.SIGINT, "exec:true", "--no-sandbox")
        self.assertEqual(list(self.saved.iterdir()), [])
        self.assertIn("No grade is saved", self.errors)
        self.environment["ELECTOR_GRADES_DIR"] = str(self.top / "chosen")
        self.interrupt(signal.SIGINT, "exec:true", "--no-sandbox")
        self.assertGreaterEqual(len(list((self.top / "chosen").iterdir())), 2)

    def test_saving_can_be_turned_off(self):
        self.environment["ELECTOR_GRADES_DIR"] = ""
        self.interrupt(signal.SIGINT)
        self.assertEqual((self.status, list(self.saved.iterdir())), (3, []))

    def test_the_folder_is_bounded(self):
        def add(number, age, size=0):
            path = self.saved / f"{number:064x}.grade"
            with path.open("wb") as file:
                file.truncate(size)
            os.utime(path, (time.time() - age,) * 2)
            return path

        self.write({"in": {name: "" for name in CLASS}})
        expired, new, large, too_large = add(1, 31 * 86400), add(2, 0), add(3, 100, 100 << 20), add(4, 200, 100 << 20)
        foreign = self.saved / "notes.txt"
        foreign.touch()
        os.utime(foreign, (0, 0))
        self.resume()
        self.assertEqual([path.exists() for path in (expired, new, large, too_large, foreign)],
                         [False, True, True, False, True])
        many = [add(number, 1000 + number) for number in range(10, 5010)]
        self.resume()
        self.assertEqual([path.exists() for path in many], [True] * 4998 + [False] * 2)


if __name__ == "__main__":
    sys.exit(command.main())
