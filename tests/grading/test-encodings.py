# SPDX-License-Identifier: GPL-3.0-or-later
"""Programs and gradebooks are read in the encoding that they declare or that --encoding gives, and never by a guess."""

import csv
import html
import io
import sys

from classroom import ASSIGNMENT, STARTER, Case, command, make_zip

# It elects a leader only if its word was decoded correctly.
PROGRAM = """\
class Node:
    def start(self):
        self.leader = max(self.ring) if "{}" == {} else None
"""
SHEET = """\
Identifier,Full name,Grade,Maximum Grade,Last modified (grade),Feedback comments
Participant 101,Участник А,,10.00,-,
Participant 102,Участник Б,7.00,10.00,-,Хорошо
"""


def program(word, head=""):
    return head + PROGRAM.format(word, ascii(word))


class Programs(Case):
    def test_a_declared_encoding(self):
        files = {
            "plain.py": program("Привет").encode(),
            "first.py": program("Привет", "# -*- coding: cp1251 -*-\n").encode("cp1251"),
            "second.py": program("Привет", "#!/bin/python3\r\n# vim: set fileencoding=koi8_r :\r\n").encode("koi8-r"),
            "latin.py": program("Größe", "# coding=Latin_1\n").encode("latin-1"),
            "japanese.py": program("能登", "# coding: shift_jis\n").encode("shift_jis"),
            "lookalike.py": program("Ã¶", "# coding: cp1252\n").encode("cp1252"),
            "resaved.py": program("Привет", "# coding: cp1251\n").encode("utf-8-sig"),
            "wide.py": program("Привет").encode("utf-16"),
            "wider.py": program("Привет").encode("utf-32"),
            "comment.py": program("Привет", "# Message encoding: JSON\n").encode(),
            "late.py": program("Привет", "X = 1\n# coding: cp1251\n").encode(),
        }
        self.write({"class": files, "class.zip": make_zip(files)})
        for download in "class", "class.zip":
            self.assert_class([(name[:-3], 1) for name in files], download, "--check=1")

    def test_a_saved_run_keeps_the_text(self):
        self.write({"a.py": program("Привет", "# coding: cp1251\n").encode("cp1251")})
        for arguments in ("a.py", "-o", "a.elector"), ("a.elector",):
            output = command.call("run", "--json", "-n", "2", "-u", "1s", *arguments, cwd=self.folder)[1]
            self.assertEqual(command.parse(output)[-1]["leaders"], [2])

    def test_any_other_file_is_unreadable(self):
        legacy, good = program("Привет").encode("cp1251"), program("Привет").encode()
        unreadable = {
            "ada.py": legacy,
            "pasted": {"answer.txt": legacy, "starter.py": STARTER},
            "java": {"Bully.java": "class Bully { public static void main(String[] a) {} }",
                     "Helper.java": "\n\n// Привет\nclass Helper {}".encode("cp1251")},
            "wrong.py": program("Привет", "# coding: utf-8\n").encode("cp1251"),
            "unmarked.py": program("a").encode("utf-16-le"),
        }
        fine = {"bob.py": good, "notes": {"main.py": good, "README.txt": "Привет".encode("cp1251")}}
        self.write({"class": unreadable | fine, "class.zip": make_zip(unreadable | fine)})
        for download in "class", "class.zip":
            rows = self.assert_class([*((name.removesuffix(".py"), "unreadable") for name in unreadable), ("bob", 1),
                                      ("notes", 1)], download, "--check=1")
            self.assertRegex(rows["ada"]["checks"][0]["reason"], "ada.py:3: .*save it as UTF-8.*--encoding")
            self.assertIn("Helper.java:3: ", rows["java"]["checks"][0]["reason"])
            self.assertRegex(rows["wrong"]["checks"][0]["reason"], "wrong.py:4: .*declares")
        self.assert_class([("ada", "unreadable")], "class/ada.py")
        self.assert_class([("ada", 1), ("bob", 1)], "class/ada.py", "class/bob.py", "--check=1", "--encoding=cp1251")
        self.assert_refused("run", "class/ada.py", words=["ada.py:3: ", "save it as UTF-8"], cwd=self.folder)

    def test_the_files_of_an_assignment(self):
        starter = program("Привет", "# coding: cp1251\n").encode("cp1251")
        self.write({"starter.py": starter})
        for _ in range(2):
            self.grade("--handout=out", writes=True)
            self.grade("--starter", "-o", "mine.py", writes=True)
        for name in "out/starter.py", "mine.py":
            self.assertEqual((self.folder / name).read_bytes(), starter)
        self.write({"starter.py": program("Привет").encode("cp1251")})
        self.refused("--task", words=["a.assignment:7: starter.py:3: ", "save it as UTF-8"])


class Gradebooks(Case):
    def setUp(self):
        super().setUp()
        failing = program("a").replace("max", "min")
        self.write({"class/Участник А_101_assignsubmission_file/a.py": failing,
                    "a.assignment": ASSIGNMENT.replace("Boot", "Größe")})

    def fill_in(self, data, *arguments):
        self.write({"sheet.csv": data})
        self.grade("class", "--format=moodle", "--gradebook=sheet.csv", "-o", "upload.csv", *arguments, writes=True)
        return (self.folder / "upload.csv").read_bytes()

    def test_it_keeps_its_encoding(self):
        expected = self.fill_in(SHEET).decode()
        self.assertRegex(expected, "(?s)Größe.*Хорошо")
        for encoding in "utf-8", "utf-16-le", "utf-16-be":
            self.assertEqual(self.fill_in(("\ufeff" + SHEET).encode(encoding)), ("\ufeff" + expected).encode(encoding))
        self.assertEqual(self.fill_in(SHEET, "--encoding=cp1251").decode(), expected)
        upload = self.fill_in(SHEET.encode("cp1251"), "--encoding=cp1251")
        self.assertEqual(html.unescape(upload.decode("cp1251")), html.unescape(expected))

    def test_an_unknown_encoding_is_refused(self):
        self.write({"sheet.csv": SHEET.encode("cp1251")})
        self.refused("class", "--format=moodle", "--gradebook=sheet.csv", words=["sheet.csv:2: ", "--encoding"])

    def test_other_lists_of_names(self):
        roster = "identifier,github_username\nИванов,ada\n".encode("cp1251")
        metadata = "submission_1:\n  :submitters:\n  - :name: Иванов\n".encode("cp1251")
        self.write({"lab-submissions": {"lab-ada": {".git": {}, "a.py": program("a")}, "classroom_roster.csv": roster,
                                        "lab-bob": {".git": {}, "a.py": program("b")}},
                    "export": {"submission_1/a.py": program("a"), "submission_metadata.yml": metadata}})
        for download, place in ("lab-submissions", "classroom_roster.csv:2: "), ("export", "metadata.yml:3: "):
            self.refused(download, words=[place, "--encoding"])
            self.assertIn("Иванов", self.grade(download, "--csv", "--check=1", "--encoding=cp1251"))

    def test_spaces_after_commas(self):
        upload = self.fill_in(SHEET.replace(",", ", "))
        self.assertEqual(upload, self.fill_in(SHEET))
        self.assertRegex(list(csv.reader(io.StringIO(upload.decode())))[1][-1], "^Elector: ")


if __name__ == "__main__":
    sys.exit(command.main())
