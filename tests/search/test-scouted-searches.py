#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Usage: test-scouted-searches.py ELECTOR-CLI [TEST...]

No output of fuzz or grade depends on the number of scouts. With ELECTOR_TEST_ALL=1, this is tried for every program of
the tests, and for programs that hang or reach a limit on CPU time."""

import os
import pathlib
import re
import signal
import sys
import tempfile
import time
import unittest
from unittest import mock

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).parent.parent / "cli"))

import command  # noqa: E402

TESTS = pathlib.Path(__file__).resolve().parent.parent
VOTE = (TESTS / "search/programs/vote_ok.py").read_text()
IS_CAMPAIGN = os.environ.get("ELECTOR_TEST_ALL") == "1"
SHORT_SEARCH = "--runs=600" if IS_CAMPAIGN else "--runs=64", "--nodes=3"


def plant(statement, condition):
    """Returns the program, with a statement that runs in some late steps."""
    line = "        self.disk.term += 1\n"
    return "seen = []\n" + VOTE.replace(line, f"{line}        if {condition}:\n            {statement}\n")


def has_cpu_quota():
    """Whether this is a container with a CPU quota, which lowers the default number of threads."""
    paths = pathlib.Path("/sys/fs/cgroup/cpu.max"), pathlib.Path("/sys/fs/cgroup/cpu/cpu.cfs_quota_us")
    return any(path.exists() and path.read_text()[0].isdigit() for path in paths)


def list_children(pid):
    paths = pathlib.Path(f"/proc/{pid}/task").glob("*/children")
    return [child for path in paths for child in path.read_text().split()]


class Case(command.Case):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def write(self, source, name="mine.py"):
        (self.folder / name).write_text(source)
        return str(self.folder / name)

    def assert_same(self, *arguments):
        """Returns the output."""
        alone = command.call(*arguments, "--threads=1")
        for n_threads in (2, 4):
            self.assertEqual(command.call(*arguments, f"--threads={n_threads}"), alone, (arguments, n_threads))
        return alone[1].decode()


class Outputs(Case):
    def test_fuzz(self):
        path = str(TESTS / "search/programs/bully_no_cancel.py")
        self.assertIn("two-leaders", self.assert_same("fuzz", "-a", path, *SHORT_SEARCH))

    def test_hidden_state(self):
        path = self.write(plant("seen.append(1)", "self.disk.term == 9"))
        self.assertIn("Hidden state", self.assert_same("fuzz", "-a", path, *SHORT_SEARCH))
        self.assertIn("Hidden state", self.assert_same("grade", "raft", path, "--effort=10%"))

    def test_state_in_a_class_of_the_host(self):
        path = self.write(plant("type(self.disk).n = 1", "self.disk.term == 9"))
        self.assertIn("`Disk.n`", self.assert_same("fuzz", "-a", path, *SHORT_SEARCH))

    def test_state_that_only_a_repeated_step_shows(self):
        path = self.write(plant("f = self.send.__func__; f.n = self.n = vars(f).get('n', 0) + 1", "self.disk.term > 3"))
        self.assertIn("not pure", self.assert_same("fuzz", "-a", path, *SHORT_SEARCH))


class Threads(Case):
    def count_scouts(self, *arguments):
        with mock.patch.dict(os.environ, G_MESSAGES_DEBUG="all"):
            _, output, errors = command.call(*arguments)
        return [int(n) for n in re.findall(rb"scouts: (\d+)", output + errors)]

    def test_a_class_leaves_only_spare_threads(self):
        paths = [self.write("class Node:\n    def start(self):\n        pass\n", name) for name in ("a.py", "b.py")]
        self.assertEqual(self.count_scouts("grade", "bully", paths[0], "--threads=1"), [])
        self.assertEqual(self.count_scouts("grade", "bully", paths[0], "--threads=2"), [1])
        self.assertEqual(self.count_scouts("grade", "bully", paths[0], "--threads=16"), [3])
        self.assertEqual(self.count_scouts("grade", "bully", *paths, "--threads=3"), [])
        self.assertEqual(self.count_scouts("grade", "bully", *paths, "--threads=4"), [1, 1])

    @unittest.skipUnless(sys.platform == "linux", "needs the affinity of Linux")
    def test_affinity(self):
        path = self.write("class Node:\n    def start(self):\n        pass\n")
        cores = os.sched_getaffinity(0)
        self.addCleanup(os.sched_setaffinity, 0, cores)
        if not has_cpu_quota():
            self.assertEqual(self.count_scouts("grade", "bully", path), [min(len(cores) - 1, 3)][:len(cores) - 1])
        os.sched_setaffinity(0, [min(cores)])
        self.assertEqual(self.count_scouts("grade", "bully", path), [])

    @unittest.skipUnless(os.path.exists(f"/proc/self/task/{os.getpid()}/children"), "needs the children in /proc")
    def test_interrupt_ends_all_processes(self):
        with command.start("fuzz", "-a", self.write(VOTE), "--runs=10000000", "--threads=3") as process:
            while len(children := list_children(process.pid)) < 3 and process.poll() is None:
                time.sleep(0.02)
            process.send_signal(signal.SIGINT)
            output, _ = process.communicate()
        self.assertEqual(len(children), 3)
        self.assertIn(b"stopped", output)
        self.assertEqual([child for child in children if os.path.exists(f"/proc/{child}")], [])


@unittest.skipUnless(IS_CAMPAIGN, "only in the campaign")
class Campaign(Case):
    def test_hang(self):
        path = self.write(plant("sum(range(10**15))", "self.disk.term == 9"))
        self.assertIn("did not reply", self.assert_same("fuzz", "-a", path, *SHORT_SEARCH))
        self.assertIn("did not reply", self.assert_same("grade", "raft", path, "--effort=10%"))

    def test_cpu_limit(self):
        """Most of this program's time is in its own process, which a scout would otherwise hide from the limit."""
        arguments = "grade", "raft", self.write(plant("sum(range(100_000))", "True")), "--check=4", "--effort=30%"
        before = sum(os.times()[2:4])
        whole = command.call(*arguments, "--threads=1")
        seconds = sum(os.times()[2:4]) - before
        self.assertGreater(seconds, 2.2)
        self.assertEqual(self.assert_same(*arguments, f"--timeout={int(2 * seconds) + 1}"), whole[1].decode())
        for n_threads in (1, 2, 4):
            _, output, _ = command.call(*arguments, f"--timeout={int(seconds / 2.1)}", f"--threads={n_threads}")
            self.assertIn(b"grading took more than", output)

    def test_all_programs(self):
        paths = [path for path in sorted(TESTS.rglob("*.py")) if re.search("^class Node", path.read_text(), re.M)
                 and not path.read_text().startswith("#!") and "import command" not in path.read_text()]
        for path in command.nonempty(paths):
            with self.subTest(path=path):
                self.assert_same("fuzz", "-a", str(path), *SHORT_SEARCH)

    def test_all_submissions(self):
        names = "chang-roberts", "raft-log", "raft", "bully", "ring"
        for path in command.nonempty(sorted(TESTS.glob("grading/[ms]*/*.py"))):
            for name in [name for name in names if path.name.startswith(name)][:1]:
                with self.subTest(path=path):
                    self.assert_same("grade", name, str(path), "--effort=10%")


if __name__ == "__main__":
    sys.exit(command.main())
