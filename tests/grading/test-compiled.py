#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Usage: test-compiled.py ELECTOR-CLI [TEST...]

elector-cli grade on submissions in Java and Go."""

import pathlib
import shutil
import signal
import subprocess
import sys
import time
import unittest

sys.dont_write_bytecode = True

from classroom import GOOD, STARTER, Case, command, make_zip  # noqa: E402

ADAPTERS = pathlib.Path(command.DATA) / "adapters"
JAVA, NODE, GO, ELECTOR = ((ADAPTERS / name).read_text()
                           for name in ("java/Bully.java", "java/Node.java", "go/bully.go", "go/elector.go"))


def needs(*programs):
    works = all(map(shutil.which, ("bwrap", *programs))) and subprocess.run(
        ["bwrap", "--unshare-all", "--ro-bind", "/", "/", "true"], capture_output=True).returncode == 0
    return unittest.skipUnless(works, f"needs a working bubblewrap and {programs}")


class Compilers(Case):
    @needs("javac", "java")
    def test_java(self):
        # It refuses to start if it can see the teacher's folder.
        mine = "package hw.one;\n" + JAVA.replace("Bully", "Mine").replace(
            "run(Mine.class);",
            f'if (!new java.io.File("{self.folder}/starter.py").exists() && Util.ok()) run(Mine.class);')
        self.write({"in.zip": make_zip({
            "ada_1_1_Bully-1.java": JAVA.replace("after(SILENCE, this::startElection, ROUTINE);", ""),
            "ada_1_2_Node.java": NODE,
            "bob_2_3_hw.zip": make_zip({"src/main/java/hw/one": {
                "Mine.java": mine.encode("utf-16"),
                "Util.java": "package hw.one; class Util { static boolean ok() { return true; } }",
                "Draft.java": "class Draft { int"}, "Bully.java": JAVA, "starter.py": STARTER,
                "src/test/java/MineTest.java": "import org.junit.Test;"}),
            "cy_3_4_Bully.java": JAVA.replace("boolean electing;", "boolean electing"),
        })})
        rows = self.assert_class([("ada", 1), ("bob", 3), ("cy", "compile-error")], "in.zip", "--save-failures=out",
                                 writes=True)
        self.assertEqual(rows["cy"]["checks"][0]["reason"],
                         "The program does not compile: Bully.java:17: error: ';' expected")
        self.assertEqual(command.call("run", self.folder / rows["ada"]["checks"][1]["run"])[2], b"")
        self.assertEqual(list(self.temporary.iterdir()), [])

    @needs("go")
    def test_go(self):
        imports = GO.replace("package main\n", 'package main\nimport "example.org/hw/times"\n')
        self.write({"in": {
            "ada.go": GO,
            "bob": {"go.mod": "module example.org/hw\n\ngo 1.99.0\n", "times": {"t.go": "package times\nconst B = 0.2"},
                    "cmd": {"mine.go": imports.replace("beat     = 0.2", "beat = times.B"), "elector.go": ELECTOR,
                            "bully.go": GO, "mine_test.go": "broken"}},
            "cy": {"bully.go": GO.replace("b.StartElection()", "b.Begin()", 1)},
        }})
        rows = self.assert_class([("ada", 3), ("bob", 3), ("cy", "compile-error")], "in")
        self.assertRegex(rows["cy"]["checks"][0]["reason"], r"^The program does not compile: bully.go:30:.*Begin")

    def use_compilers(self, scripts):
        self.write({"bin": scripts, "in": {"ada.java": JAVA, "bob.go": GO, "cy.py": GOOD}})
        for name in scripts:
            (self.folder / "bin" / name).chmod(0o755)
        for name in "mkdir", "cat", "sleep":
            (self.folder / "bin" / name).symlink_to(shutil.which(name))
        self.environment.update(PATH=str(self.folder / "bin"), ELECTOR_PYTHON=sys.executable)

    def test_missing_or_broken_compiler_is_no_failure(self):
        self.use_compilers({"javac": "#!/bin/sh\necho 'Node.java:1: error: too old'; exit 1\n"})
        expected = [("ada", "no-compiler"), ("bob", "no-compiler"), ("cy", 3)]
        rows = self.assert_class(expected, "in", "--no-sandbox")
        self.assertEqual(self.status, 3)
        self.assertIn("too old", rows["ada"]["checks"][0]["reason"])
        self.assertIn("“go” is not installed", rows["bob"]["checks"][0]["reason"])
        self.assertIn("bubblewrap", self.assert_class(expected, "in")["ada"]["checks"][0]["reason"])

    def test_interruption_leaves_no_files(self):
        started, signaled = self.folder / "started", self.folder / "signaled"
        self.use_compilers({"go": f"#!/bin/sh\n: >{started}; until [ -e {signaled} ]; do sleep 0.05; done; exit 1\n"})
        for number in signal.SIGINT, signal.SIGHUP:
            started.unlink(missing_ok=True)
            signaled.unlink(missing_ok=True)
            with subprocess.Popen([command.CLI, "grade", "a.assignment", "in", "--no-sandbox"], cwd=self.folder,
                                  env=self.environment, stdout=subprocess.PIPE, stderr=subprocess.PIPE) as process:
                while not started.exists() and process.poll() is None:
                    time.sleep(0.02)
                self.assertNotEqual(list(self.temporary.iterdir()), [])
                process.send_signal(number)
                signaled.touch()
                process.communicate()
            self.assertEqual((process.returncode, list(self.temporary.iterdir())), (3, []))


if __name__ == "__main__":
    sys.exit(command.main())
