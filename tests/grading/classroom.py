# SPDX-License-Identifier: GPL-3.0-or-later
"""Mock downloads for the tests of elector-cli grade. A tree is a dict from names to text, bytes or further trees."""

import collections
import csv
import ctypes.util
import io
import json
import os
import pathlib
import subprocess
import sys
import tarfile
import tempfile
import zipfile

sys.path.insert(0, str(pathlib.Path(__file__).parent.parent / "cli"))

import command  # noqa: E402
import corpus  # noqa: E402

GOOD = corpus.solutions("bully")["reference"]
STARTER = (corpus.SHIPPED / "bully-starter.py").read_text()

# Passes the first check only, like the starter.
HALF = STARTER + "ATTEMPT = 'first'\n"
PDF = b"%PDF-1.7\n\0\xff"

ASSIGNMENT = """\
[elector]
version=1
title=Small

[assignment]
task=Elect the highest node.
starter=starter.py

[defaults]
nodes=2
seeds=1
watch=1s

[check 1]
name=Boot
require=highest-leader
faults=none

[check 2]
name=Secret crash
require=highest-leader
faults=single
points=2
hidden=true
"""


class Link(str):
    """A symbolic link to this path."""


def flatten(tree, prefix=""):
    """Yields each path with its bytes, its Link, or None for an empty folder."""
    for name, content in tree.items():
        if isinstance(content, dict):
            yield from flatten(content, f"{prefix}{name}/") if content else [(f"{prefix}{name}/", None)]
        else:
            yield prefix + name, content.encode() if type(content) is str else content


class LegacyEntry(zipfile.ZipInfo):
    """Has its name in a code page, as Windows writes it, unless the name does not fit."""

    def _encodeFilenameFlags(self):
        try:
            return self.filename.encode(self.encoding), self.flag_bits
        except UnicodeEncodeError:
            return super()._encodeFilenameFlags()


def make_zip(tree, method=zipfile.ZIP_DEFLATED, encoding=None):
    data = io.BytesIO()
    with zipfile.ZipFile(data, "w", method) as archive:
        for path, content in flatten(tree):
            entry = LegacyEntry(path)
            entry.encoding = encoding or "ascii"
            if isinstance(content, Link):
                entry.external_attr = 0o120777 << 16
            archive.writestr(entry, content or b"", method)
    return data.getvalue()


def make_tar(tree, compression="gz"):
    data = io.BytesIO()
    with tarfile.open(fileobj=data, mode="w:" + compression) as archive:
        for path, content in flatten(tree):
            entry = tarfile.TarInfo(path)
            if isinstance(content, bytes):
                entry.size = len(content)
            else:
                entry.type, entry.linkname = (tarfile.SYMTYPE, content) if content else (tarfile.DIRTYPE, "")
            archive.addfile(entry, io.BytesIO(content) if entry.size else None)
    return data.getvalue()


def make_7z(name, text):
    library = ctypes.CDLL(ctypes.util.find_library("archive"))
    library.archive_write_new.restype = library.archive_entry_new.restype = ctypes.c_void_p
    archive, entry = ctypes.c_void_p(library.archive_write_new()), ctypes.c_void_p(library.archive_entry_new())
    data, buffer, used = text.encode(), ctypes.create_string_buffer(65536), ctypes.c_size_t()
    library.archive_write_set_format_7zip(archive)
    library.archive_write_open_memory(archive, buffer, ctypes.c_size_t(len(buffer)), ctypes.byref(used))
    library.archive_entry_copy_pathname_w(entry, ctypes.c_wchar_p(name))
    library.archive_entry_set_mode(entry, 0o100644)
    library.archive_entry_set_size(entry, ctypes.c_int64(len(data)))
    library.archive_write_header(archive, entry)
    library.archive_write_data(archive, data, ctypes.c_size_t(len(data)))
    library.archive_write_free(archive)
    library.archive_entry_free(entry)
    return buffer.raw[:used.value]


class Case(command.Case):
    """Runs without a locale, and checks that grading leaves no file behind."""

    maxDiff = None

    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.top = pathlib.Path(folder.name)
        self.folder = self.top / "course"
        self.temporary = self.top / "tmp"
        self.temporary.mkdir()
        self.saved = self.top / "cache/elector/grades"
        self.saved.mkdir(parents=True)
        self.environment = {"PATH": os.environ["PATH"], "ELECTOR_DATADIR": command.DATA, "TMPDIR": str(self.temporary),
                            "XDG_CACHE_HOME": str(self.top / "cache"), "XDG_STATE_HOME": os.devnull,
                            **{name: value for name, value in os.environ.items() if "SAN_" in name}}
        self.write({"a.assignment": ASSIGNMENT, "starter.py": STARTER})

    def write(self, tree):
        for name, content in flatten(tree):
            path = self.folder / name
            (path if content is None else path.parent).mkdir(parents=True, exist_ok=True)
            if isinstance(content, Link):
                path.symlink_to(content)
            elif content is not None:
                path.write_bytes(content)

    def grade(self, *arguments, assignment="a.assignment", writes=False, may_refuse=False):
        """Returns the output. Sets status and errors."""
        before = sorted(self.top.rglob("*"))
        result = subprocess.run([command.CLI, "grade", assignment, "--effort=1%", *arguments], cwd=self.folder,
                                env=self.environment, capture_output=True)
        self.status, self.errors = result.returncode, result.stderr.decode()
        self.assertIn(self.status, (0, 1, 2, 3) if may_refuse else (0, 1, 3), self.errors)
        self.assertNotRegex(self.errors, "CRITICAL|WARNING")
        if not writes:
            self.assertEqual(sorted(self.top.rglob("*")), before)
        return result.stdout.decode()

    def rows(self, *arguments, **options):
        return json.loads(self.grade("--format=json", *arguments, **options))

    def assert_class(self, expected, *arguments, **options):
        """expected has a name and a result for each row: the points, or the status if it was not graded."""
        rows = self.rows(*arguments, **options)
        got = [(row["student"], row["points"] if row["status"] == "graded" else row["status"]) for row in rows]
        self.assertCountEqual(got, expected, [(row["student"], row["checks"][0]["reason"]) for row in rows])
        for row in rows:
            if row["status"] != "graded":
                outcome = "fail" if row["status"] == "compile-error" else "undecided"
                self.assertEqual((row["passed"], row["points"], row["outcome"]), (False, 0, outcome))
        return {row["student"]: row for row in rows}

    def refused(self, *arguments, words):
        self.assert_refused("grade", "a.assignment", *arguments, words=words, cwd=self.folder)


# Each check has a node of its own, so a program can choose which ones it passes, and with that its score.
N_BITS = 4
SCORED = "[elector]\nversion=1\ntitle=Lab\n[assignment]\ntask=Lead.\n[defaults]\nseeds=1\nwatch=1s\n" + "".join(
    f"[check {i + 1}]\nname=Bit {i}\nids=1,{2 + i}\nrequire=highest-leader\nfaults=none\npoints={1 << i}\n"
    for i in range(N_BITS))
MAX_SCORE = (1 << N_BITS) - 1


def scoring(score):
    """A program that earns this many points in the assignment SCORED."""
    return ("class Node:\n    def start(self):\n"
            f"        self.leader = max(self.ring) if {score} >> (max(self.ring) - 2) & 1 else 1\n")


Person = collections.namedtuple("Person", "id first last sid login")


def make_gradebook(system, people):
    text = io.StringIO()
    if system == "canvas":
        rows = [["Student", "ID", "SIS User ID", "SIS Login ID", "Section", "Lab (7)"],
                ["    Points Possible", "", "", "", "", MAX_SCORE],
                *([f"{p.last}, {p.first}", p.id, p.sid, p.login, "A", ""] for p in people)]
    else:
        rows = [["Identifier", "Full name", "Email address", "Status", "Grade", "Maximum Grade"],
                *([f"Participant {p.id}", f"{p.first} {p.last}", f"{p.login}@example.org", "Submitted", "", MAX_SCORE]
                  for p in people)]
    csv.writer(text).writerows(rows)
    return text.getvalue()


def read_grades(system, text):
    """The grades that the system would import, by id."""
    rows = list(csv.reader(io.StringIO(text)))
    if system == "canvas":
        cells = [(row[1], row[5]) for row in rows[2:]]
    else:
        cells = [(row[0].removeprefix("Participant "), row[4]) for row in rows[1:]]
    return {int(number): int(grade) for number, grade in cells if number and grade}
