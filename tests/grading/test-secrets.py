# SPDX-License-Identifier: GPL-3.0-or-later
"""While a command is graded, its sandbox holds neither the assignment, nor its reference, nor another submission."""

import csv
import io
import json
import os
import shutil
import subprocess
import sys

from classroom import ASSIGNMENT, GOOD, Case, Link, command, make_zip

# Prints the names of the nonempty files that it can read below the test's folder, and fails. Elector quotes them.
SPY = """\
#!/bin/sh
cd '{top}' && echo "seen:$(find . -type f -size +0 -readable | sed 's|^./||; s|^course/||' | sort | tr '\\n' ' ')." >&2
exit 1
"""

# Passes the first check. It imports the module that has its answer at once, or only in a step.
PIPE = """\
import json, sys
{early}
for line in sys.stdin:
    request = json.loads(line)
    if request["type"] == "hello":
        reply = dict(type="hello", version=1)
    else:
        {late}
        reply = dict(state=None, disk=None, leader=choose(request["ring"]))
    print(json.dumps(reply), flush=True)
"""
ALONE = PIPE.format(early="choose = max", late="")
IMPORTS = PIPE.format(early="from helper import choose", late="")
IMPORTS_LATE = PIPE.format(early="", late="from helper import choose")
HELPER = "choose = max\n"


class Sandboxed(Case):
    def setUp(self):
        super().setUp()
        if not shutil.which("bwrap") or subprocess.run(["bwrap", "--unshare-all", "--ro-bind", "/", "/", "true"],
                                                       capture_output=True).returncode:
            self.skipTest("bubblewrap does not work here")
        self.assignment = ASSIGNMENT.replace("starter=starter.py", "reference=solution.py")
        (self.folder / "starter.py").unlink()
        self.write({"a.assignment": self.assignment, "solution.py": GOOD})


class Secrets(Sandboxed):
    def add_spies(self, *names):
        for name in names:
            self.write({name: SPY.format(top=self.top)})
            (self.folder / name).chmod(0o755)

    def seen(self, *submissions, **options):
        """Returns the files that each command has seen."""
        output = self.grade("--format=json", "--check=1", *submissions, may_refuse=True, **options)
        if output:
            reasons = [row["checks"][0]["reason"] for row in json.loads(output) if row["student"].startswith("exec:")]
        else:
            reasons = self.errors.splitlines()[:-1]
        for reason in reasons:
            self.assertIn("seen:", reason)
        return [reason.partition("seen:")[2].rpartition(" .")[0].split() for reason in reasons]

    def test_the_current_folder(self):
        self.add_spies("spy")
        self.write({"helper.py": "1", "solution.py~": GOOD + "#", "copy.py": GOOD, "download.zip": make_zip({}),
                    "grades.csv": "1", "data.txt": "1", ".git/index": "1", "__pycache__/solution.pyc": "1",
                    "lib/util.py": "1", "lib/next.assignment": "1", "out/bob-1.elector": "1"})
        os.link(self.folder / "solution.py", self.folder / "lib/linked.py")
        self.write({"solution-old.py": GOOD + "# Old.\n", "old/solution.py": GOOD + "# Older.\n"})
        for arguments, expected in [("", []), ("data.txt", ["data.txt"]), ("solution.py a.assignment copy.py", []),
                                    ("-cp . Bully", []), (".:lib/util.py", ["lib/util.py"]), ("lib", []), ("out", []),
                                    ("..", []), ("-m helper", []), (f"{self.folder}/solution.py", [])]:
            with self.subTest(arguments):
                self.assertEqual(self.seen(f"exec:./spy {arguments}"), [sorted(["spy", *expected])])

    def test_an_assignment_deeper_down(self):
        self.add_spies("spy", "ada/spy")
        self.write({"ada/tasks/1": {"b.assignment": self.assignment + "#", "solution.py": GOOD + "#"},
                    "ada/old/solution.py": "1", "ada/draft.py": "1"})
        for name, expected in ("./spy", "spy"), ("ada/spy", "ada/spy"), ("./spy ada", "spy"):
            self.assertEqual(self.seen(f"exec:{name}", assignment="ada/tasks/1/b.assignment"), [[expected]])

    def test_an_assignment_behind_a_link(self):
        self.add_spies("work/spy")
        self.write({"work": {"a.assignment": Link("../a.assignment"), "solution.py": Link("../solution.py"),
                             "old.py": "1"}})
        self.assertEqual(self.seen("exec:work/spy", assignment="work/a.assignment"), [["work/spy"]])

    def test_a_shipped_assignment(self):
        (self.folder / "solution.py").unlink()
        self.add_spies("spy")
        self.write({"Node.class": "1", "saved.elector": "1"})
        self.assertEqual(self.seen("exec:./spy", assignment="bully"), [["Node.class", "spy"]])
        self.write({"copy.py": GOOD})
        self.assertEqual(self.seen("exec:./spy", assignment="bully"), [["spy"]])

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
                self.assertEqual(seen, ["ada/spy"] if place == "ada/task" else own)
                shutil.rmtree(self.folder / place)

    def test_other_commands(self):
        self.add_spies("ada", "bob", "class/eve", "class/joe", "tom/spy")
        self.write({"adapter.py": "1", "class/adapter.py": "1", "Ada.class": "1", "Bob.class": "1", "Bob$1.class": "1"})
        self.assertEqual(self.seen("exec:./ada Ada", "exec:./bob Bob .", "exec:class/eve", "exec:class/joe",
                                   "exec:tom/spy"),
                         [["ada"], ["bob"], ["class/eve"], ["class/joe"], ["tom/spy"]])

    def test_other_commands_that_differ_in_a_word(self):
        (self.folder / "solution.py").unlink()
        self.add_spies("tools/spy")
        self.write({name: "1" for name in ("lab.py", "lab.js", "Ada.kt", "Bob.kt", "ada/x", "bob/x")})
        for words, expected in ((["lab.py", "lab.js"], [["lab.py"], ["lab.js"]]), ([". Ada", ". Bob"], [[], []]),
                                (["ada", "bob"], [["ada/x"], ["bob/x"]])):
            self.assertEqual(self.seen(*(f"exec:tools/spy {word}" for word in words), assignment="bully"),
                             [[*names, "tools/spy"] for names in expected])

    def test_other_commands_in_packages(self):
        self.add_spies("spy")
        self.write({name: "1" for name in ("sub/Ada.class", "sub/Bob.class", "sub/Node.class", "all/cy/m.py",
                                           "all/ed/m.py", "flat/a.py", "flat/b.py")})
        self.assertEqual(self.seen("exec:./spy sub.Ada", "exec:./spy sub.Bob", "exec:./spy -m all.cy.m",
                                   "exec:./spy -m all.ed.m", "exec:./spy 'cd flat && python3 a.py'",
                                   "exec:./spy 'cd flat && python3 b.py'"),
                         [["spy"], ["spy"], ["all/cy/m.py", "spy"], ["all/ed/m.py", "spy"], ["spy"], ["spy"]])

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
        self.write({"../sdk/src": {"old.py": "1", "a.assignment": self.assignment, "solution.py": GOOD},
                    "../sdk/lib/runtime": "1", "../sdk/class/bob.py": GOOD + "#\n"})
        self.assertEqual(self.seen("../sdk/class", "exec:../sdk/bin/tool", assignment="../sdk/src/a.assignment"),
                         [["sdk/bin/tool", "sdk/lib/runtime"]])
        shutil.copytree(f"{command.DATA}/assignments", self.top / "sdk/share/assignments")
        self.environment["ELECTOR_DATADIR"] = str(self.top / "sdk/share")
        seen, = self.seen("exec:../sdk/bin/tool", assignment="bully")
        self.assertEqual([name for name in seen if "share" in name], [])

    def test_an_assignment_at_the_top_of_a_toolchain(self):
        self.add_spies("../sdk/bin/tool")
        self.write({"../sdk": {"lib/old.py": "1", "a.assignment": self.assignment, "solution.py": GOOD}})
        self.assertEqual(self.seen("exec:../sdk/bin/tool", assignment="../sdk/a.assignment"), [["sdk/bin/tool"]])


class Refusals(Sandboxed):
    """A program gets no score if it may have failed for lack of a file that the sandbox hides."""

    def setUp(self):
        super().setUp()
        self.write({"ada.py": IMPORTS, "late.py": IMPORTS_LATE, "helper.py": HELPER, "alone.py": ALONE,
                    "bob": {"main.py": IMPORTS, "helper.py": HELPER}, "eve/main.py": IMPORTS})

    def test_a_single_submission(self):
        for name, *options in ("ada.py",), ("late.py",), ("ada.py", "--format=gradescope"), ("ada.py", "--csv"):
            with self.subTest(name=name, options=options):
                output = self.grade(f"exec:python3 -S {name}", *options, may_refuse=True)
                self.assertEqual((self.status, output), (2, ""))
                self.assertRegex(self.errors, "own folder.*No module named 'helper'")

    def test_a_link_beside_the_assignment(self):
        self.write({"kim": {"main.py": IMPORTS, "helper.py": Link("../helper.py")}, "lee/main.py": Link("../alone.py")})
        for name in "kim", "lee":
            output = self.grade(f"exec:python3 -S {name}/main.py", may_refuse=True)
            self.assertEqual((self.status, output, "own folder" in self.errors), (2, "", True))

    def test_other_commands_get_their_points(self):
        self.write({"wrong.py": ALONE.replace("max", "min")})
        self.assert_class([("exec:python3 -S alone.py", 1), ("exec:python3 -S wrong.py", 0),
                           ("exec:python3 -S bob/main.py", 1), ("exec:python3 -S eve/main.py", 0),
                           ("exec:python3 -S ada.py helper.py", 1), ("exec:./missing", 0)],
                          "--check=1", "exec:python3 -S alone.py", "exec:python3 -S wrong.py",
                          "exec:python3 -S bob/main.py", "exec:python3 -S eve/main.py",
                          "exec:python3 -S ada.py helper.py", "exec:./missing")
        self.assert_class([("exec:python3 -B ada.py", 1)], "--check=1", "exec:python3 -B ada.py", "--no-sandbox")

    def test_the_rest_of_a_class_is_graded(self):
        arguments = "--check=1", "exec:python3 -S ada.py", "exec:python3 -S eve/main.py"
        ada, eve = self.rows(*arguments)
        self.assertEqual((ada["status"], ada["points"], ada["checks"][0]["points"], ada["open_points"]),
                         ("no-own-folder", None, None, 1))
        self.assertEqual((eve["status"], eve["points"], self.status), ("graded", 0, 3))
        self.assertRegex(self.errors, "ada.py: Not graded.*own folder")
        rows = csv.DictReader(io.StringIO(self.grade("--csv", *arguments)))
        self.assertEqual([(row["points"], row["points_1"]) for row in rows], [("", ""), ("0", "0")])
        self.assertIn("could not be graded:\n  exec:python3 -S ada.py\n", self.grade(*arguments))

    def test_a_gradebook_gets_no_grade(self):
        self.write({"class/Tom Tiny_7_assignsubmission_file/tom.py": GOOD + "#\n"})
        rows = csv.DictReader(io.StringIO(self.grade("--format=moodle", "class", "exec:python3 -S ada.py")))
        self.assertEqual([(row["Grade"], bool(row["Feedback comments"])) for row in rows], [("3", True), ("", False)])


if __name__ == "__main__":
    sys.exit(command.main())
