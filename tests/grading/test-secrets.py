# SPDX-License-Identifier: GPL-3.0-or-later
"""While a command is graded, its sandbox holds neither the assignment, nor its reference, nor another submission."""

import os
import shutil
import subprocess
import sys

from classroom import ASSIGNMENT, GOOD, Case, Link, command, make_zip

# Prints the names of the nonempty files that it can read below the test's folder, and fails. The grade quotes them.
SPY = """\
#!/bin/sh
cd '{top}' && echo "seen:$(find . -type f -size +0 -readable | sed 's|^./||; s|^course/||' | sort | tr '\\n' ' ')." >&2
exit 1
"""


class Secrets(Case):
    def setUp(self):
        super().setUp()
        if not shutil.which("bwrap") or subprocess.run(["bwrap", "--unshare-all", "--ro-bind", "/", "/", "true"],
                                                       capture_output=True).returncode:
            self.skipTest("bubblewrap does not work here")
        self.assignment = ASSIGNMENT.replace("starter=starter.py", "reference=solution.py")
        (self.folder / "starter.py").unlink()
        self.write({"a.assignment": self.assignment, "solution.py": GOOD})

    def add_spies(self, *names):
        for name in names:
            self.write({name: SPY.format(top=self.top)})
            (self.folder / name).chmod(0o755)

    def seen(self, *submissions, **options):
        """Returns the files that each command has seen."""
        reasons = [row["checks"][0]["reason"] for row in self.rows("--check=1", *submissions, **options)
                   if row["student"].startswith("exec:")]
        for reason in reasons:
            self.assertIn("seen:", reason)
        return [reason.partition("seen:")[2].rpartition(" .")[0].split() for reason in reasons]

    def test_the_current_folder(self):
        self.add_spies("spy")
        self.write({"helper.py": "1", "solution.py~": GOOD + "#", "copy.py": GOOD, "download.zip": make_zip({}),
                    "grades.csv": "1", "data.txt": "1", ".git/index": "1", "__pycache__/solution.pyc": "1",
                    "lib/util.py": "1", "lib/next.assignment": "1", "out/bob-1.elector": "1"})
        os.link(self.folder / "solution.py", self.folder / "lib/linked.py")
        for arguments, expected in [("", []), ("data.txt", ["data.txt"]), ("solution.py a.assignment copy.py", []),
                                    (".", ["lib/util.py"]), ("lib", ["lib/util.py"]), ("out", []),
                                    (f"{self.folder}/solution.py", [])]:
            with self.subTest(arguments):
                self.assertEqual(self.seen(f"exec:./spy {arguments}"), [sorted(["helper.py", "spy", *expected])])

    def test_an_assignment_elsewhere(self):
        self.add_spies("ada/spy")
        self.write({"ada/data.txt": "1", "ada/lib/util.py": "1", "ada/link": Link("../solution.py")})
        own = ["ada/data.txt", "ada/lib/util.py", "ada/spy"]
        self.assertEqual(self.seen("exec:ada/spy"), [own])
        for place, arguments in ("ada/task", ""), ("../task", "../task"), ("../task", ".. ../task/solution.py"):
            with self.subTest(place=place, arguments=arguments):
                self.write({f"{place}/lab.ini": self.assignment, f"{place}/solution.py": GOOD, f"{place}/notes": "1"})
                seen, = self.seen(f"exec:ada/spy {arguments}", assignment=f"{place}/lab.ini")
                self.assertEqual([name for name in seen if "ada/" not in name or "/task/" in name], [])
                self.assertIn("ada/lib/util.py", seen)
                shutil.rmtree(self.folder / place)

    def test_other_commands(self):
        self.add_spies("ada", "bob", "class/eve", "class/joe", "tom/spy")
        self.write({"adapter.py": "1", "class/adapter.py": "1", "Ada.class": "1", "Bob.class": "1", "Bob$1.class": "1"})
        self.assertEqual(self.seen("exec:./ada Ada", "exec:./bob Bob .", "exec:class/eve", "exec:class/joe",
                                   "exec:tom/spy"),
                         [["Ada.class", "ada", "adapter.py"], ["Bob$1.class", "Bob.class", "adapter.py", "bob"],
                          ["class/adapter.py", "class/eve"], ["class/adapter.py", "class/joe"], ["tom/spy"]])

    def test_other_commands_in_packages(self):
        self.add_spies("spy")
        self.write({name: "1" for name in ("sub/Ada.class", "sub/Bob.class", "sub/Node.class", "all/cy/m.py",
                                           "all/ed/m.py", "flat/a.py", "flat/b.py")})
        self.assertEqual(self.seen("exec:./spy sub.Ada", "exec:./spy sub.Bob", "exec:./spy -m all.cy.m",
                                   "exec:./spy -m all.ed.m", "exec:./spy 'cd flat && python3 a.py'",
                                   "exec:./spy 'cd flat && python3 b.py'"),
                         [["spy", "sub/Ada.class", "sub/Node.class"], ["spy", "sub/Bob.class", "sub/Node.class"],
                          ["all/cy/m.py", "spy"], ["all/ed/m.py", "spy"], ["flat/a.py", "spy"], ["flat/b.py", "spy"]])

    def test_other_versions_of_the_reference(self):
        self.add_spies("spy", "work/spy")
        older = "#!/usr/bin/python3\n" + GOOD
        self.write({"solution.py~": older, "#solution.py#": older, "solution.py.bak": older, "work/copy.py": GOOD,
                    "work/__pycache__/copy.pyc": "1", "work/.git/index": "1"})
        self.assertEqual(self.seen("exec:./spy"), [["spy"]])
        self.assertEqual(self.seen("exec:work/spy"), [["work/spy"]])

    def test_other_files_and_downloads(self):
        self.add_spies("spy")
        other = GOOD + "# Another.\n"
        self.write({"bob.py": other, "class.zip": make_zip({"eve.py": other, "joe.py": other}), "tom/main.py": other})
        self.assertEqual(self.seen("bob.py", "class.zip", "tom", "exec:./spy . bob.py class.zip tom"), [["spy"]])

    def test_a_secret_among_the_systems_files(self):
        """A toolchain is mounted like /usr, where the shipped assignments are installed."""
        self.add_spies("../sdk/bin/tool")
        self.write({"../sdk/lib": {"runtime": "1", "a.assignment": self.assignment, "solution.py": GOOD},
                    "../sdk/class/bob.py": GOOD + "#\n"})
        self.assertEqual(self.seen("../sdk/class", "exec:../sdk/bin/tool", assignment="../sdk/lib/a.assignment"),
                         [["sdk/bin/tool", "sdk/lib/runtime"]])
        shutil.copytree(f"{command.DATA}/assignments", self.top / "sdk/share/assignments")
        self.environment["ELECTOR_DATADIR"] = str(self.top / "sdk/share")
        seen, = self.seen("exec:../sdk/bin/tool", assignment="bully")
        self.assertEqual([name for name in seen if "share" in name], [])

    def test_a_program_of_several_files_beside_the_assignment(self):
        self.write({"main.py": "import package.part\n", "package/part.py": "import helper\n",
                    "helper.py": "import sys\nsys.exit('seen:all .')\n"})
        self.assertEqual(self.seen("exec:python3 main.py ."), [["all"]])


if __name__ == "__main__":
    sys.exit(command.main())
