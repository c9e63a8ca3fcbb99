#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Usage: test-downloads.py ELECTOR-CLI [TEST...]

elector-cli grade on the downloads of a class: every student gets exactly one row."""

import csv
import gzip
import html
import io
import os
import pathlib
import sys
import tarfile
import unicodedata
import zipfile

sys.dont_write_bytecode = True

from classroom import GOOD, HALF, PDF, STARTER, Case, Link, command, make_7z, make_tar, make_zip  # noqa: E402

MOCK = "class Node:\n    def start(self): pass\n"


def moodle(name, number, plugin="file"):
    return f"{name}_{number}_assignsubmission_{plugin}"


def damage(archive, text):
    """Changes a stored entry, so that its checksum is wrong."""
    assert text in archive
    return archive.replace(text, text.swapcase())


class Layouts(Case):
    def test_moodle(self):
        pasted = "".join(f"<p>{html.escape(line).replace('  ', '&nbsp; ')}</p>\n" for line in GOOD.splitlines())
        download = {
            moodle("Ada Lovelace", 101): {"bully.py": GOOD, "report.pdf": PDF, ".DS_Store": PDF},
            moodle("Ada Lovelace", 101, "onlinetext"): {"onlinetext.html": "<p>See my file.</p>"},
            moodle("Ada Lovelace", 102): {"bully.py": HALF},
            moodle(unicodedata.normalize("NFD", "Zoë Müller"), 103) + "_": {"a": {"b": {"BULLY.PY": GOOD}}},
            moodle("李 雷", 104): {"作业.zip": make_zip({"x.tar.gz": make_tar({"bully.py.txt": GOOD})})},
            moodle('=O\'Neil, "Bob" de_la_7_8_x', 105): {"bully.py": GOOD.replace("\n", "\r\n").encode("utf-16")},
            moodle(". Kumar", 106): {"bully.py": GOOD.encode("utf-8-sig"), "._bully.py": PDF, "copy.py": GOOD},
            moodle("Empty", 107): {},
            moodle("Report", 108): {"report.docx": make_zip({"word/document.xml": "class Node:"})},
            moodle("Two", 109): {"bully.py": GOOD, "bully (1).py": HALF},
            moodle("Pasted", 110, "onlinetext"): {"onlinetext.html": f"<html><body>{pasted}</body></html>"},
            moodle("Garbled", 111, "onlinetext"): {"onlinetext.html": "<p>class Node:</p><p>def start(self):</p>"},
            moodle("Flat", 112) + "_bully.py": GOOD,
            moodle("Flat", 112) + "_notes.txt": "My notes",
            moodle("Corrupt", 113): {"bully.zip": make_zip({"bully.py": GOOD})[:200], "starter.py": STARTER},
            moodle("Gzip", 114): {"bully.py.gz": gzip.compress(GOOD.encode())},
            moodle("Renamed", 115): {"mine.py": GOOD.replace("class Node", "class Bully"), "starter.py": STARTER},
            "Default group_assignsubmission_file": {"bully": GOOD},
            "__MACOSX": {"._" + moodle("Ada Lovelace", 101): PDF, moodle("Ghost", 1): {"._bully.py": PDF}},
        }
        expected = [("Ada Lovelace", 3), ("Ada Lovelace", 1), ("Zoë Müller", 3), ("李 雷", 3), (". Kumar", 3),
                    ('=O\'Neil, "Bob" de_la_7_8_x', 3), ("Empty", "no-solution"), ("Report", "no-solution"),
                    ("Two", "several-solutions"), ("Pasted", 3), ("Garbled", "unreadable"), ("Flat", 3),
                    ("Corrupt", "unreadable"), ("Gzip", 3), ("Renamed", 0), ("Default group", 3)]
        self.write({"folder": download, "CS-101_2026_1_Bully-7.zip": make_zip(download),
                    "wrapped.tar.xz": make_tar({"week 3": download}, "xz")})
        entries = [f"folder/{name}" for name in download if name != "__MACOSX"]
        for arguments in ["folder"], ["CS-101_2026_1_Bully-7.zip"], ["wrapped.tar.xz"], entries:
            with self.subTest(arguments[0]):
                rows = self.assert_class(expected, *arguments)
                self.assertEqual((self.status, self.errors), (1, ""))
        self.assertEqual((rows["李 雷"]["id"], rows["李 雷"]["file"]), ("104", "作业.zip/x.tar.gz/bully.py.txt"))
        for name, words in [("Empty", "is empty"), ("Report", "report.docx"), ("Two", "bully (1).py, bully.py"),
                            ("Corrupt", "bully.zip"), ("Renamed", "Rename `Bully` to `Node`")]:
            self.assertIn(words, rows[name]["checks"][0]["reason"])
        table = list(csv.DictReader(io.StringIO(self.grade("folder", "--format=csv"))))
        self.assertCountEqual([row["student"] for row in table], [name.replace("=", "'=") for name, _ in expected])

    def test_canvas(self):
        page = f"<html><head><title>x</title></head><h1>Bully: Eve</h1><pre>{html.escape(GOOD)}</pre></html>"
        download = {
            "lovelaceada_4711_90001_bully-1.py": GOOD,
            "lovelaceada_4711_90002_report_2026_01_final.pdf": PDF,
            "lovelaceada_4712_90003_bully.py": HALF,
            "müllerzoë_LATE_4713_90004_my_1_2_bully.zip": make_zip({"hw": {"bully.py": GOOD}}),
            "de_la_cruz_4714_90005_bully.py": HALF,
            "de_la_cruz_4714_90006_bully-1.py": GOOD,
            "twice_4715_90007_bully.py": GOOD,
            "twice_4715_90008_bully-1.py": GOOD,
            "eve_4716_text.html": page,
            "url_LATE_4717_link.html": "<a href='https://example.org/'>Link</a>",
            "anon_x7Kq2_90009_bully.py": GOOD,
        }
        expected = [("lovelaceada", 3), ("lovelaceada", 1), ("müllerzoë", 3), ("de_la_cruz", "several-solutions"),
                    ("twice", 3), ("eve", 3), ("url", "no-solution"), ("anon_x7Kq2", 3)]
        self.write({"submissions.zip": make_zip(download), "in": download})
        rows = self.assert_class(expected, "submissions.zip")
        self.assertEqual([(rows[name]["id"], rows[name]["late"]) for name in ("müllerzoë", "eve", "anon_x7Kq2")],
                         [("4713", True), ("4716", False), (None, False)])
        self.assert_class(expected, *(f"in/{name}" for name in download))

        # Unpacked in place, with the output and a hand-in that came by mail.
        self.write({"in": {"submissions.zip": make_zip(download), "grades.csv": "", "mail.py": GOOD,
                           "müllerzoë_LATE_4713_90004_my_1_2_bully": {"hw": {"bully.py": GOOD}}}})
        self.assertEqual({row["layout"] for row in self.rows("in") if ".zip/" not in row["submission"]}, {"plain"})
        self.assertRegex(self.errors, "the form of Canvas, but mail.py does not.*--layout=canvas")
        self.assert_class(expected + [("mail", 3)], "in", "--layout=canvas")
        self.assertIn("in/grades.csv was not taken for a student", self.errors)

    def test_the_starter_is_not_taken_for_the_solution(self):
        named = "# Ada Lovelace, 4711\n\n" + STARTER
        self.write({"in": {
            moodle("Named", 1): {"bully.py": GOOD, "starter.py": named},
            moodle("Notebook", 2): {"bully.ipynb": "{}", "starter.py": named},
            moodle("Zoë", 3): {"bully.py": ""},
            moodle("Starter", 4): {"starter.py": named, "README.md": ""},
        }})
        self.assert_class([("Named", 3), ("Notebook", "no-solution"), ("Zoë", "no-solution"), ("Starter", 1)], "in")
        self.grade("in", "--format=moodle")
        self.assertRegex(self.errors, "Elector cannot grade bully.ipynb.*\n.*Zoë: no grade")

    def test_repositories(self):
        common = {".git": {"x.py": MOCK}, "README.md": "class Node:", "tests": {"test_bully.py": MOCK, "ref.py": GOOD}}
        repositories = {
            "ada": {**common, "src": {"bully.py": GOOD, "util.py": "X = 1\n"}, "starter.py": STARTER,
                    "venv": {"lib": {"site-packages": {"graph.py": MOCK}}}, ".ipynb_checkpoints": {"b.py": HALF}},
            "bob": {**common, "bully.py": STARTER.replace("\n", "\r\n")},
            "cy": common,
            "dee": {**common, "bully.py": GOOD, "old": {"bully.py": HALF}},
            "eve": {**common, "bully.py": Link("../ada/src/bully.py")},
            "fay": {**common, "bully.py": GOOD, "list.py": "class Node:\n    next = None\n", "loop": Link(".")},
            "gus": {".git": {"HEAD": ""}},
            "hal": {**common, "starter.py": STARTER, "bully.py": GOOD + "#" * 500000},
        }
        expected = [("ada", 3), ("bob", 1), ("cy", "no-solution"), ("dee", "several-solutions"), ("eve", "unreadable"),
                    ("fay", 3), ("gus", "no-solution"), ("hal", "unreadable")]
        self.write({"repos": {**repositories, "README.md": "", ".git": {}}, "repos.zip": make_zip({"r": repositories})})
        for arguments in ["repos"], ["repos.zip"], [f"repos/{name}" for name in repositories]:
            with self.subTest(arguments[0]):
                self.assert_class(expected, *arguments)
        self.assert_class([("ada", 3)], "repos/ada")
        self.assertIn("taken for one student", self.errors)
        self.assert_class([("dee", "several-solutions")], "repos/dee", "--per-student")

    def test_plain_folder(self):
        self.write({"in": {"ada.py": GOOD, "ada.pdf": PDF, "bob.PY": GOOD, "cy.py.txt": HALF, "dee": {"x.py": GOOD},
                           "eve.zip": make_zip({"x.py": GOOD}), "fay.ipynb": "{}", "gus.py": "", "test.py": GOOD,
                           "hal.py": Link("ada.py"), "ivy.py": Link("nowhere")}})
        os.mkfifo(self.folder / "in/joe.py")
        rows = self.assert_class([("ada", 3), ("bob", 3), ("cy", 1), ("dee", 3), ("eve", 3), ("fay", "no-solution"),
                                  ("gus", 0), ("test", 3), ("hal", 3), ("ivy", "unreadable"), ("joe", "unreadable")],
                                 "in")
        self.assertEqual(rows["ada"]["submission"], "in/ada.py")
        self.assertRegex(self.grade("in"), r"(?s)^Small: 6 of 11 .*3 submissions could not be graded:\n  in/fay.ipynb")

    def test_several_folders(self):
        self.write({"a": {"ada.py": GOOD, "bob.py": STARTER}, "b": {"cy": {"x.py": GOOD}, "dee": {"x.py": GOOD}},
                    "eve": {"bully.py": GOOD, "report.pdf": PDF}, "fay": {}, "gus.zip": b"PK\3\4"})
        rows = self.assert_class([("ada", 3), ("bob", 1), ("cy", 3), ("dee", 3), ("eve", 3), ("fay", "no-solution"),
                                  ("gus", "unreadable")], "a", "b", "eve", "fay", "gus.zip")
        self.assertEqual(rows["eve"]["submission"], "eve/bully.py")
        self.assertIn("eve, was taken for one student", self.errors)

    def test_names_that_only_look_like_canvas(self):
        flat = {"lab_1_101_ada.py": GOOD, "lab_1_102_bob.py": HALF}
        self.write({"flat": flat, "in": {"ada": {"v_2026_03_final.py": GOOD}, "bob": {"v_2026_03_final.py": HALF}}})
        for arguments in ["flat"], [f"flat/{name}" for name in flat]:
            self.assert_class([("lab_1_101_ada", 3), ("lab_1_102_bob", 1)], *arguments)
        for arguments in ["in"], ["in/ada", "in/bob"]:
            self.assert_class([("ada", 3), ("bob", 1)], *arguments)

    def test_sections(self):
        first, second = ({moodle(name, number): {"x.py": GOOD}} for name, number in (("Ada", 1), ("Bob", 2)))
        self.write({"in": {"a.zip": make_zip(first), "b": second}, "outer.zip": make_zip({"a.zip": make_zip(first)})})
        self.assert_class([("Ada", 3), ("Bob", 3)], "in")
        self.assert_class([("Ada", 3)], "outer.zip")

    def test_names_from_windows(self):
        archive = make_zip({"M#ller\\bully.py": GOOD, "ada\\src\\bully.py": GOOD})
        self.write({"in.zip": archive.replace(b"M#ller", "Müller".encode("cp437"))})
        self.assert_class([("Müller", 3), ("ada", 3)], "in.zip")

    def test_saved_runs_are_named_after_students(self):
        self.write({"in.zip": make_zip({moodle(name, number): {"bully.PY": HALF}
                                        for name, number in (("Ada L", 1), ("Ada L", 2), ("Zoë", 3))})})
        runs = [row["checks"][1]["run"] for row in self.rows("in.zip", "--save-failures=out", writes=True)]
        self.assertEqual(runs, ["out/Ada-L-1-2.elector", "out/Ada-L-2-2.elector", "out/Zoë-2.elector"])
        self.assertEqual(command.call("run", self.folder / runs[2])[2], b"")

    def test_challenge(self):
        run = ("[elector]\nversion=2\n[run]\nalgorithm=raft\nnodes=5\nseed=2\n[faults]\n1=0s crash 4\n2=0s crash 5\n"
               "[branch 1]\n1=3s cut 4-5\n")
        self.write({"in.zip": make_zip({moodle("Ada", 1): {"x.elector": run}, moodle("Bob", 2): {"x.py": GOOD}})})
        lesson = pathlib.Path(command.DATA) / "lessons" / "nobody-leads.lesson"
        self.assert_class([("Ada", 0), ("Bob", "no-solution")], "in.zip", assignment=lesson)


class Archives(Case):
    def test_a_bad_archive_costs_one_student(self):
        deep = make_zip({"bully.py": GOOD})
        for _ in range(3):
            deep = make_zip({"more.zip": deep})
        huge = tarfile.TarInfo("zeros")
        huge.size = 257 << 20
        texts = {f"{i}.txt": "x" * 390000 for i in range(44)}
        archives = {
            "deep": ("x.zip", deep, 3),
            "deeper": ("x.zip", make_zip({"more.zip": deep}), "4 nested archives"),
            "huge": ("x.tar.gz", gzip.compress(huge.tobuf() + bytes(4096)), "256 MiB"),
            "many": ("x.zip", make_zip({f".git/{i}": "" for i in range(50001)}, zipfile.ZIP_STORED), "50000 files"),
            "wordy": ("x.zip", make_zip({"bully.py": GOOD, **texts}), "16 MiB of source"),
            "nested": ("x.zip", make_zip({"d/" * 70 + "bully.py": GOOD}), "nested too deeply"),
            "checksum": ("x.zip", damage(make_zip({"bully.py": GOOD}, zipfile.ZIP_STORED), b"def start"), "CRC"),
            "seven": ("x.7Z", make_7z("lab/bully.py", GOOD), 3),
            "nothing": ("x.7z", b"", "x.7z"),
            "link": ("x.tar", make_tar({"bully.py": Link("/etc/passwd")}, ""), "a link"),
            "climber": ("x.tar.bz2", make_tar({"../../../out.py": GOOD, f"{self.top}/out.pdf": PDF}, "bz2"), 3),
        }
        self.write({"in.zip": make_zip({name: {file: data} for name, (file, data, _) in archives.items()})})
        rows = self.assert_class([(name, 3 if words == 3 else "unreadable")
                                  for name, (_, _, words) in archives.items()], "in.zip")
        for name, (_, _, words) in archives.items():
            if words != 3:
                self.assertIn(words, rows[name]["checks"][0]["reason"])

    def test_damaged_entry_of_a_download(self):
        archive = bytearray(make_zip({"ada.py": GOOD, "bob.py": GOOD, "cy.py": GOOD}))
        start = archive.index(b"bob.py") + 6
        archive[start:start + 20] = b"\xff" * 20
        self.write({"in.zip": bytes(archive)})
        self.assert_class([("ada", 3), ("bob", "unreadable"), ("cy", 3)], "in.zip")

    def test_truncated_download_is_refused(self):
        download = {moodle("Ada", number): {"bully.py": GOOD} for number in range(4)}
        for name, data in ("in.zip", make_zip(download)), ("in.tar", make_tar(download, "")):
            third = data.index(b"Ada_2") - (30 if name == "in.zip" else 0)
            for length in 0, third + 100, third + 600:
                self.write({name: data[:length]})
                self.refused(name, words=[name, "students may be missing"])
        self.write({"empty": {}})
        self.refused("empty", words=["no submissions"])


class Options(Case):
    def test_check(self):
        self.write({"x.py": HALF})
        row, = self.rows("x.py", "--check=2", "--save-failures=out", writes=True)
        self.assertEqual([(check["number"], check["run"]) for check in row["checks"]], [(2, "out/x-2.elector")])
        self.assertEqual((row["points"], row["max_points"]), (0, 2))
        self.assertRegex(self.grade("x.py", "--check=2", "--format=csv"), "^submission,.*,outcome_2,work_2,")
        self.assertEqual((self.rows("x.py", "--check=1")[0]["outcome"], self.status), ("pass", 0))
        self.assertEqual(self.rows("x.py", "--check=2,1"), self.rows("x.py"))
        for number in "3", "0", "", "one":
            self.refused("x.py", f"--check={number}", words=["--check"])
        self.refused("x.py", "--check=1", "--format=moodle", words=["part of the grade"])

    def test_handout(self):
        self.assertIn("  1. Boot (1 point)\n  2. Secret crash (2 points, hidden)\n", self.grade("--task"))
        self.assertIn("out/a.assignment", self.grade("--handout=out", writes=True))
        self.assertIn("a program that sends no message, and takes its leader from self.ring, earns 1 of 3", self.errors)
        row, = self.rows("out/starter.py", assignment="out/a.assignment")
        self.assertEqual([check["name"] for check in row["checks"]], ["Boot"])


if __name__ == "__main__":
    sys.exit(command.main())
