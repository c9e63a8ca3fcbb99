#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Usage: test-gradebooks.py ELECTOR-CLI [TEST...]

The files for Moodle, Canvas and Gradescope, read by models of their importers. The rules come from
mod/assign/feedback/offline (importgradeslib.php, locallib.php) and mod/assign/gradingtable.php of Moodle, from
lib/gradebook_importer.rb of Canvas, and from docs/specs.md of gradescope/autograder_samples."""

import csv
import io
import json
import re
import sys

sys.dont_write_bytecode = True

from classroom import ASSIGNMENT, GOOD, HALF, PDF, Case, command, make_zip  # noqa: E402

ENGLISH = ("Identifier", "Grade", "Last modified (grade)", "Feedback comments", "Participant ")
GERMAN = ("ID", "Bewertung", "Zuletzt geändert (Bewertung)", "Feedback als Kommentar", "Teilnehmer/in")


def parse(text):
    """Moodle's importer skips a byte order mark, with which its own worksheets begin."""
    rows = list(csv.reader(io.StringIO(text.removeprefix("\ufeff")), strict=True))
    assert len({len(row) for row in rows}) == 1, text
    return rows


def import_moodle(text, maximum, words=ENGLISH):
    """Returns the grades and comments that Moodle would store, by participant number."""
    header, *rows = parse(text)
    identifier, grade, _, feedback = map(header.index, words[:4])
    grades, comments = {}, {}
    for row in rows:
        number = row[identifier][len(words[4]):]
        if number.isdigit():
            comments[int(number)] = row[feedback]
            if row[grade] != "" and 0 <= float(row[grade].replace(",", ".")) <= maximum:
                grades[int(number)] = float(row[grade].replace(",", "."))
    return grades, comments


def import_canvas(text):
    """Returns the points possible and the cells by user id, for each assignment that Canvas would import."""
    header, *rows = parse(text)
    assert len(header) > 3 and "Student" in header[0] and "ID" in header[1]
    n_student_columns = 3
    if header[2] == "SIS Login ID":
        n_student_columns += 1
    elif header[2:4] == ["SIS User ID", "SIS Login ID"]:
        n_student_columns += 2 + (header[4] == "Integration ID")
    assert "Section" in header[n_student_columns - 1]
    assignments = {}
    for column in range(n_student_columns, len(header)):
        possible, cells = None, {}
        for row in rows:
            if "Points Possible" in row[0]:
                possible = float(row[column].replace(",", "."))
            elif not all(re.fullmatch(r"\s*(Muted|Manual Posting.*)?\s*", cell) for cell in row):
                assert row[1] not in cells
                cells[row[1]] = row[column]
        assignments[header[column]] = possible, cells
    return assignments


WORKSHEET = '''\ufeffIdentifier,"Full name","Email address",Status,Grade,"Maximum Grade","Grade can be changed",\
"Last modified (submission)","Online text","Last modified (grade)","Feedback comments"
"Participant 1","Zoë Müller",zoe@example.org,Submitted,,20.00,Yes,"Monday, 2 March 2026, 9:00 AM",,-,
"Participant 2","Ada Lovelace",al2@example.org,Submitted,3.00,20.00,Yes,-,"<p>a, ""b""
c</p>",-,"- Nice, Ada"
"Participant 3","Ada Lovelace",al3@example.org,Submitted,,20.00,Yes,-,,-,"Elector: old"
"Participant 4","=Absent",absent@example.org,"No submission",,20.00,Yes,-,,-,
"Participant 5","Broken",broken@example.org,Submitted,,20.00,Yes,-,,-,
'''


class Moodle(Case):
    def setUp(self):
        super().setUp()
        self.write({"sheet.csv": WORKSHEET, "in.zip": make_zip({
            "Zoë Müller_1_assignsubmission_file/bully.py": GOOD,
            "Ada Lovelace_2_assignsubmission_file/bully.py": HALF,
            "Ada Lovelace_3_assignsubmission_file/<b>.pdf": PDF,
            "Broken_5_assignsubmission_file/bully.py": "class Node",
        })})

    def fill_in(self, download="in.zip", *options):
        return self.grade(download, "--format=moodle", "--gradebook=sheet.csv", "--overwrite", *options)

    def test_an_existing_grade_stays_with_its_comment(self):
        sheet = WORKSHEET.replace("- Nice, Ada", "Elector: 0 of 3 points.<br>Raised on appeal.")
        self.write({"sheet.csv": sheet.replace("zoe@example.org,Submitted,", "zoe@example.org,Submitted,20.00")
                    .replace("al3@example.org,Submitted,", "al3@example.org,Submitted,9")})
        grades, comments = import_moodle(self.grade("in.zip", "--format=moodle", "--gradebook=sheet.csv"), 20)
        self.assertEqual(grades, {1: 20, 2: 3, 3: 9, 5: 0})
        self.assertEqual((comments[2], comments[3]), ("Elector: 0 of 3 points.<br>Raised on appeal.", "Elector: old"))
        self.assertEqual(re.findall(r"(\w+): the grade (.*) was kept.* with (.*)\.", self.errors),
                         [("Lovelace", "3.00", "6.67")])

    def test_without_worksheet(self):
        grades, comments = import_moodle(self.grade("in.zip", "--format=moodle"), 3)
        self.assertEqual((grades, sorted(comments)), ({1: 3, 2: 1, 5: 0}, [1, 2, 3, 5]))
        self.assertEqual(comments[2], "Elector: 1 of 3 points.<br>Check 2 (hidden) has earned no points.")

    def test_worksheet(self):
        text = self.fill_in()
        grades, comments = import_moodle(text, 20)
        self.assertEqual(grades, {1: 20, 2: 6.67, 5: 0})
        self.assertEqual((comments[2], comments[4]), ("- Nice, Ada", ""))
        self.assertRegex(comments[3], r"^Elector: No solution.*&lt;b&gt;\.pdf")
        self.assertNotIn("Secret", text)
        self.assertRegex(self.errors, "Ada Lovelace: no grade was entered. No solution.*\n.*1 student has no submi")
        for old, new in zip(parse(WORKSHEET[1:].replace("=Absent", "'=Absent")), parse(text), strict=True):
            self.assertEqual(old[:4] + old[5:-1], new[:4] + new[5:-1])

    def test_worksheet_saved_by_a_spreadsheet(self):
        expected = parse(self.fill_in())
        for delimiter, encoding in (";", "cp1252"), ("\t", "utf-16"):
            text = io.StringIO()
            csv.writer(text, delimiter=delimiter).writerows([["Week 3"], [], *parse(WORKSHEET[1:]), [""] * 11])
            self.write({"sheet.csv": text.getvalue().encode(encoding)})
            self.grade("in.zip", "--format=moodle", "--gradebook=sheet.csv", "--overwrite", "--encoding=cp1252",
                       "--output=upload.csv", writes=True)
            self.assertEqual(parse((self.folder / "upload.csv").read_text(encoding)), expected)

    def test_added_columns(self):
        text = io.StringIO()
        csv.writer(text).writerows(["7", *row[:5], "5", *row[5:]] for row in parse(WORKSHEET[1:]))
        self.write({"sheet.csv": text.getvalue().replace(",Grade,", ", Grade ,")})
        self.assertEqual(import_moodle(self.fill_in(), 20)[0], {1: 20, 2: 6.67, 5: 0})

    def test_other_languages(self):
        sheet = WORKSHEET.replace("20.00", '"7,50"')
        for english, german in zip(ENGLISH, GERMAN):
            sheet = re.sub(rf"(?<=[\ufeff,\"]){re.escape(english)}(?=[,\"\d])", german, sheet)
        self.write({"sheet.csv": sheet})
        self.assertEqual(import_moodle(self.fill_in(), 7.5, GERMAN)[0], {1: 7.5, 2: 2.5, 5: 0})
        self.write({"sheet.csv": WORKSHEET.replace(",Grade,", ",Оценка,")})
        self.refused("in.zip", "--format=moodle", "--gradebook=sheet.csv", words=["sheet.csv:1:", "--column"])
        self.assertEqual(parse(self.fill_in("in.zip", "--column=Оценка"))[1][4], "20")

    def test_groups(self):
        header = "Identifier,Full name,Status,Group,Grade,Maximum Grade,Last modified (grade),Feedback comments\n"
        rows = [f"Participant {i},N{i},,{group},,3,-,\n" for i, group in enumerate(["A_1", "A_1", "B", "C"], 1)]
        self.write({"sheet.csv": header + "".join(rows),
                    "in": {"A 1_4_assignsubmission_file/x.py": GOOD, "B_1_assignsubmission_file/x.py": HALF,
                           "Gone_4_assignsubmission_file/x.py": GOOD}})
        self.assertEqual(import_moodle(self.fill_in("in"), 3)[0], {1: 3, 2: 3, 3: 1})
        self.assertIn("the id 4 belongs to “N4”, not to “Gone”", self.errors)

    def test_repositories_are_matched_by_name_or_address(self):
        self.write({"in": {"zoë-müller.py": GOOD, "al3.py": HALF, "Ada Lovelace.py": GOOD, "broken.py": GOOD,
                           "Broken@example.org.py": HALF, "stranger.py": GOOD}})
        text = self.fill_in("in")
        self.assertEqual(import_moodle(text, 20)[0], {1: 20, 2: 3, 3: 6.67})
        self.assertEqual(parse(text)[-1][:5], ["", "stranger", "", "", "20"])
        self.assertRegex(self.errors, "“Ada Lovelace” fits two rows.*\n.*Broken: no grade was entered. "
                                      "Both .*\n.*stranger: no row")

    def test_bad_worksheets(self):
        for sheet, words in [
            (WORKSHEET.replace("20.00", '"No\nYes"'), ["sheet.csv:2:", "Point"]),
            (WORKSHEET.replace("Participant ", "Participant 9"), ["no submission could be matched", "not with the id"]),
            (WORKSHEET + '"Participant 6,x\n', ["sheet.csv:8:", "quotation mark"]),
            (WORKSHEET + "Participant 6,x\n", ["sheet.csv:8:", "2 cells"]),
            (PDF, ["not a UTF-8 text file"]),
            ("", ["sheet.csv:1:"]),
        ]:
            self.write({"sheet.csv": sheet})
            self.refused("in.zip", "--format=moodle", "--gradebook=sheet.csv", words=words)
        self.refused("in.zip", "--gradebook=sheet.csv", words=["--format=moodle"])

    def test_timeout_leaves_the_grade_open(self):
        # No machine finishes the third check in a second. The starter fails the second one.
        self.write({"a.assignment": ASSIGNMENT + "\n[check 3]\nname=Long\nfaults=none\nnodes=16\nseeds=10000\n"
                                                 "require=highest-leader\nwatch=60s\neffort=100000%\n",
                    "in": {"Ada_2_assignsubmission_file/x.py": HALF}})
        grades, comments = import_moodle(self.grade("in", "--format=moodle", "--timeout=1", "--effort=100%"), 4)
        self.assertEqual((grades, self.status), ({}, 1))
        self.assertIn("1 of 4 points so far", comments[2])
        self.assertIn("CPU time", self.errors)


GRADEBOOK = '''\
Student,ID,SIS User ID,SIS Login ID,Integration ID,Section,Notes,Quiz (7),Übung 1 (8),Current Score,Final Score
,,,,,,,,Manual Posting,,
    Points Possible,,,,,,,5.00,10.00,(read only),(read only)
"Müller, Zoë",11,s1,zoe,,A,,5.00,,100,33
"Lovelace, Ada",12,s2,ada,,A,Ask her,4.00,,80,27
"Report, Rob",13,s3,rob,,A,,,2.00,20,13
"Excused, Eve",14,s4,eve,,B,,,EX,,0
"Absent, Al",15,s5,al,,B,,,,,0
'''


class Canvas(Case):
    def setUp(self):
        super().setUp()
        self.write({"book.csv": GRADEBOOK, "in": {
            "müllerzoë_11_1_x.py": GOOD, "lovelaceada_LATE_12_2_x.py": HALF, "reportrob_13_3_x.pdf": PDF,
            "excusedeve_14_4_x.py": HALF}})

    def test_without_export(self):
        self.assertEqual(import_canvas(self.grade("in", "--format=canvas")),
                         {"Small": (3, {"11": "3", "12": "1", "13": "", "14": "1"})})

    def test_export(self):
        arguments = "--format=canvas", "--gradebook=book.csv"
        expected = {"Übung 1 (8)": (10, {"11": "10", "12": "3.33", "13": "2.00", "14": "EX", "15": ""})}
        self.assertEqual(import_canvas(self.grade("in", *arguments, "--column=übung 1")), expected)
        self.assertRegex(self.errors, "Report, Rob: no grade.*\n.*Excused, Eve: no grade.*\n.*1 student has no")
        self.refused("in", *arguments, words=["book.csv:1:", "--column", "“Quiz (7)”, “Übung 1 (8)”"])
        self.refused("in", *arguments, "--column=Final Score", words=["book.csv:3:", "no positive number"])
        self.write({"book.csv": GRADEBOOK.replace("Übung 1", "Small"), "repos": {"zoe.py": HALF, "Al Absent.py": GOOD}})
        cells = import_canvas(self.grade("repos", *arguments))["Small (8)"][1]
        self.assertEqual((cells["11"], cells["15"]), ("3.33", "10"))


class Gradescope(Case):
    VISIBILITIES = "hidden", "after_due_date", "after_published", "visible"

    def results(self, files):
        self.write({"submission": files})
        results = command.parse_object(self.grade("submission", "--format=gradescope"))
        self.assertLessEqual(set(results), {"score", "execution_time", "output", "output_format", "test_output_format",
                                            "test_name_format", "visibility", "stdout_visibility", "extra_data",
                                            "tests", "leaderboard"})
        self.assertIn(results["stdout_visibility"], self.VISIBILITIES)
        self.assertEqual(results["score"], sum(test["score"] for test in results["tests"]))
        for test in results["tests"]:
            self.assertLessEqual(set(test), {"score", "max_score", "status", "name", "name_format", "number", "output",
                                             "output_format", "tags", "visibility", "extra_data"})
            self.assertEqual([type(test[key]) for key in ("name", "number", "output")], [str] * 3)
            self.assertEqual(test["status"], "passed" if test["score"] == test["max_score"] else "failed")
        return results

    def test_results(self):
        results = self.results({"bully.py": HALF, "util.py": "X = 1\n", "report.pdf": PDF})
        self.assertEqual([(test["score"], test["max_score"], test["visibility"]) for test in results["tests"]],
                         [(1, 1, "visible"), (0, 2, "after_published")])
        self.assertIn("after the crash", results["tests"].pop()["output"])
        self.assertNotRegex(json.dumps(results), "Secret|crash|not final")
        self.refused("submission", "starter.py", "--format=gradescope", words=["one student"])

    def test_ungradable_is_no_silent_zero(self):
        results = self.results({"a.py": GOOD, "b.py": HALF})
        self.assertRegex(results["output"], "^This score is not final.*\n.*more than one solution")
        self.assertEqual((results["extra_data"]["open_points"], self.status), (3, 3))


if __name__ == "__main__":
    sys.exit(command.main())
