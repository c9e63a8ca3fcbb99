#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Usage: test-verdicts.py ELECTOR-CLI [TEST...]

Correct solutions pass the shipped assignments, and each typical mistake fails with a run that shows it.
ELECTOR_TEST_SEED and ELECTOR_TEST_EFFORT override the seed and the small effort that keeps the test quick.
With ELECTOR_TEST_TICKS, like "countdown:10,clock:50", the tick-driven twins of the whole corpus are graded too."""

import json
import os
import pathlib
import re
import sys
import tempfile
import unittest

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).parent.parent / "cli"))

import command  # noqa: E402
import corpus  # noqa: E402
import oracle  # noqa: E402
import size  # noqa: E402
import ticks  # noqa: E402

ALL = {"bully": range(1, 7), "ring": range(1, 7), "raft": range(1, 8), "chang-roberts": range(1, 6),
       "raft-log": range(1, 7)}
SEED = os.environ.get("ELECTOR_TEST_SEED", "1")
EFFORT = os.environ.get("ELECTOR_TEST_EFFORT")
TICKS = [(style, int(length)) for style, length in re.findall(r"(\w+):(\d+)", os.environ.get("ELECTOR_TEST_TICKS", ""))]

# Ticks of 10 ms round this timeout up to one that is long enough.
REPAIRED_BY_TICKS = {("silence-below-jitter", 10)}

QUICK_LOG_MISTAKES = ["figure-8", "no-restriction", "ignores-previous-term", "no-backtracking", "commits-on-one-reply",
                      "accepts-at-once", "commit-is-one-short", "never-commits", "hides-its-log", "ignores-writes",
                      "any-term-restarts-timer"]


class Verdicts(command.Case):
    def grade(self, assignment, numbers, sources, effort, status):
        """Grades against some checks of an assignment, without its reference. Returns name -> number -> check."""
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        text = re.sub(r"(?m)^(starter|reference)=.*", "", (corpus.SHIPPED / f"{assignment}.assignment").read_text())
        head, *checks = re.split(r"\[check \d+]", text)
        path = pathlib.Path(folder.name) / "copy.assignment"
        path.write_text(head + "".join(f"[check {i}]{checks[number - 1]}" for i, number in enumerate(numbers, 1)))
        got, output, errors = command.call("grade", path, *corpus.write(folder.name, sources), "--format=json",
                                           f"--seed={SEED}", f"--effort={EFFORT or effort}",
                                           f"--save-failures={folder.name}")
        self.assertEqual((got, errors), (status, b""), output.decode())
        return {pathlib.Path(row["submission"]).stem: dict(zip(numbers, row["checks"])) for row in json.loads(output)}

    def check_solutions(self, assignment, quick_checks):
        sources = corpus.solutions(assignment)
        numbers = ALL[assignment] if EFFORT else quick_checks
        self.assertEqual(list(self.grade(assignment, numbers, sources, "1%", 0)), list(sources))

    def check_mistake(self, assignment, name, source, effort, numbers=None):
        _, must_fail, must_pass, _ = corpus.MISTAKES[assignment].get(name, (None, [2], [], None))
        numbers = numbers or (ALL[assignment] if EFFORT and assignment != "raft-log" else sorted(must_fail + must_pass))
        checks = self.grade(assignment, numbers, {name: source}, effort, 1)[name]
        failed = {number for number, check in checks.items() if check["outcome"] == "fail"}
        self.assertLessEqual(set(must_fail) & set(numbers), failed, name)
        self.assertTrue(all(checks[number]["passed"] for number in set(must_pass) & set(numbers)), (name, checks))
        for number in failed:
            output = command.call("run", "--format=json", checks[number]["run"])[1]
            oracle.confirm(assignment, number, checks[number]["reason"], command.parse(output))

    def check_mistakes(self, assignment, effort):
        sources = {**corpus.mistakes(assignment), "starter": (corpus.SHIPPED / f"{assignment}-starter.py").read_text()}
        for name, source in sources.items():
            with self.subTest(name):
                self.check_mistake(assignment, name, source, effort)

    def check_twins(self, assignment):
        for style, length in TICKS:
            for name, source in corpus.solutions(assignment).items():
                with self.subTest(name, style=style, length=length):
                    self.grade(assignment, ALL[assignment], {name: ticks.twin(source, style, length)}, "100%", 0)
            for name, source in corpus.mistakes(assignment).items():
                if (name, length) not in REPAIRED_BY_TICKS:
                    with self.subTest(name, style=style, length=length):
                        self.check_mistake(assignment, name, ticks.twin(source, style, length), "100%")

    @unittest.skipUnless(TICKS, "set ELECTOR_TEST_TICKS")
    def test_all_twins(self):
        for assignment in "bully", "ring", "raft":
            self.check_twins(assignment)

    def test_some_twins(self):
        for assignment, name, style, length, number in size.sample([
            ("bully", "no-timer-after-ok", "clock", 50, 3),
            ("bully", "timeout-below-round-trip", "countdown", 10, 6),
            ("raft", "vote-not-on-disk", "countdown", 50, 6),
            ("raft", "counts-old-votes", "clock", 100, 6),
            ("raft", "counts-duplicates", "clock", 100, 7),
        ], 2):
            with self.subTest(name):
                source = ticks.twin(corpus.mistakes(assignment)[name], style, length)
                self.check_mistake(assignment, name, source, "10%", [number])
        source = ticks.twin(corpus.solutions("raft")["reference"], "countdown", 50)
        self.grade("raft", [1, 6, 7], {"reference": source}, "1%", 0)

    def test_bully_solutions(self):
        self.check_solutions("bully", ALL["bully"])

    def test_bully_mistakes(self):
        self.check_mistakes("bully", "2%")

    def test_ring_solutions(self):
        self.check_solutions("ring", [1, 2, 5])

    def test_ring_mistakes(self):
        self.check_mistakes("ring", "1%")

    def test_raft_solutions(self):
        self.check_solutions("raft", [1, 2, 6, 7])

    def test_raft_mistakes(self):
        self.check_mistakes("raft", "10%")

    def test_chang_roberts(self):
        self.check_solutions("chang-roberts", ALL["chang-roberts"])
        for name, source in corpus.mistakes("chang-roberts").items():
            with self.subTest(name):
                self.check_mistake("chang-roberts", name, source, "100%")

    def test_raft_log_solutions(self):
        self.check_solutions("raft-log", [1, 3])
        sources = corpus.solutions("raft-log")
        self.grade("raft-log", [5, 6], sources if EFFORT else dict(size.sample(sources.items())), "3%", 0)

    def test_raft_log_mistakes(self):
        sources = corpus.mistakes("raft-log")
        for name in sources if EFFORT else QUICK_LOG_MISTAKES:
            with self.subTest(name):
                self.check_mistake("raft-log", name, sources[name], "100%",
                                   None if EFFORT else corpus.MISTAKES["raft-log"][name][1][:1])


if __name__ == "__main__":
    sys.exit(command.main())
