#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Usage: test-random-classes.py ELECTOR-CLI [TEST...]

Random classes in every layout. Each hand-in has a score of its own, which must reach its owner's row and no other; a
hand-in whose owner is in doubt must be reported. ELECTOR_TEST_SEED and ELECTOR_TEST_RUNS choose the classes.

Canvas's names follow lib/content_zipper.rb of canvas-lms, and the folders of GitHub Classroom follow student-repos.go
of gh-classroom. Gradescope is closed; its metadata follows the programs that read it."""

import collections
import itertools
import os
import random
import re
import shutil
import sys

sys.dont_write_bytecode = True

from classroom import (MAX_SCORE, PDF, SCORED, Case, Person, command, make_gradebook, make_zip,  # noqa: E402
                       read_grades, scoring)

SEED = int(os.environ.get("ELECTOR_TEST_SEED", "1"))

# Several of these have the byte of a backslash, and 陆毅 is valid UTF-8 in GBK.
NAMES = {
    None: (["Zoë", "Ann", "Lee", "李"], ["Müller", "Lee", "O'Neil", "de la Cruz"]),
    "cp437": (["Zoë", "Jörg", "René"], ["Müller", "Núñez", "Smith"]),
    "gbk": (["伟", "芳", "玕", "毅"], ["张", "李", "陆"]),
    "cp932": (["太郎", "十郎", "ソラ"], ["能登", "能勢", "山田"]),
    "cp1251": (["Иван", "Пётр", "Анна"], ["Иванов", "Петров", "Ли"]),
    "cp866": (["Иван", "Пётр", "Анна"], ["Иванов", "Петров", "Ли"]),
}
NUMBERS = range(101, 113)  # Ids, student numbers, rooms and files all draw from these.

# owners are the ids that may get the score. With is_sure, they must.
HandIn = collections.namedtuple("HandIn", "entry content score owners is_sure")


def full_name(person):
    return f"{person.first} {person.last}"


def canvas_word(name):
    return re.sub(r"\W", "", re.sub(r"_(\d+)_", r"\1", name).lower())


class Class:
    """Each method whose name begins with "layout_" returns a person's hand-in, without its score."""

    def __init__(self, seed, layout, encoding):
        self.random = chance = random.Random(seed)
        firsts, lasts = NAMES[encoding]
        logins = chance.sample(["ab", "a-b", "lab-3", "jo-1", "jo-2", "3-jo", "s101", "s102", "x", "ann"], 8)
        everyone = [Person(number, chance.choice(firsts), chance.choice(lasts), str(sid), login)
                    for number, sid, login in zip(chance.sample(NUMBERS, 8), chance.sample(NUMBERS, 8), logins)]
        self.people = everyone[:7]
        self.system = {"canvas": "canvas", "moodle": "moodle"}.get(layout.split("_")[0]) or chance.choice(
            ["canvas", "moodle"])
        self.file_ids = itertools.count(chance.choice([9001, 900001]))
        self.rooms = chance.sample(NUMBERS, 8)
        self.metadata = ""
        self.folder = "lab-3-submissions" if layout == "github" else "in"
        authors = chance.sample(self.people, 3) + chance.choice([[], everyone[7:]])
        self.hand_ins = []
        for person, score in zip(authors, chance.sample(range(1, MAX_SCORE + 1), len(authors))):
            entry, content, owners, is_sure = getattr(self, "layout_" + layout)(person, scoring(score))
            owners = {owner.id for owner in owners if owner in self.people}
            self.hand_ins.append(HandIn(entry, content, score, owners, is_sure and bool(owners)))
        self.strays = chance.sample(["task.pdf", "notes.txt", "grades.csv", "sheet_1_2.pdf"], chance.randrange(3))

    def is_unique(self, person):
        return [full_name(other) for other in self.people].count(full_name(person)) == 1 and person in self.people

    def stranger(self, person):
        """Now and then, someone of another name whose id is beside the person's name."""
        others = [other for other in self.people if {other.first, other.last} != {person.first, person.last}]
        return self.random.choice(others) if others and self.random.random() < 0.15 else None

    def canvas_file(self, prefix):
        late = self.random.choice(["", "", "LATE_"])
        own = self.random.choice(["ring.py", "ring-1.py", f"{self.random.choice(NUMBERS)}_ring.py"])
        return prefix.replace("|", late) + f"_{next(self.file_ids)}_{own}"

    def layout_plain(self, person, code):
        # A stranger who has a student's full name cannot be told from that student.
        if person in self.people and self.random.random() < 0.5 and full_name(person) not in self.tree():
            return full_name(person), {"ring.py": code}, [person], self.is_unique(person)
        return f"{person.login}.py", code, [person], person in self.people

    def layout_sections(self, person, code):
        return f"sec_{self.random.choice(NUMBERS[:2])}_{person.sid}_ring.py", code, [], False

    def layout_moodle(self, person, code):
        other = self.stranger(person)
        entry = f"{full_name(person)}_{(other or person).id}_assignsubmission_file"
        return entry, {"ring.py": code}, [] if other else [person], True

    def layout_moodle_blind(self, person, code):
        return f"Participant_{person.id}_assignsubmission_file_ring.py", code, [person], True

    def layout_canvas(self, person, code):
        other = self.stranger(person)
        if other and any(f"_{other.id}_" in entry for entry in self.tree()):
            other = None
        entry = self.canvas_file(f"{canvas_word(person.last + person.first)}_|{(other or person).id}")
        return entry, code, [] if other else [person], not any(f"_{person.id}_" in entry for entry in self.tree())

    def layout_canvas_groups(self, person, code):
        group = self.random.choice(["Room_%d", "Team %d", "team_%d", "%d"]) % self.rooms.pop()
        return self.canvas_file(f"{canvas_word(group)}_|{person.id}"), code, [person], "eam" in group

    def layout_canvas_nameless(self, person, code):
        return self.canvas_file(f"|{person.id}"), code, [person], True

    def layout_canvas_anonymous(self, person, code):
        return self.canvas_file(f"|anon_{self.random.choice('aA')}x{person.id}"), code, [], False

    def layout_github(self, person, code):
        return f"lab-3-{person.login}", {".git": {"HEAD": ""}, "src": {"ring.py": code}}, [person], True

    def layout_gradescope(self, person, code):
        entry = f"submission_{self.rooms.pop()}"
        self.metadata += (f"{entry}:\n  :submitters:\n  - :name: {full_name(person)}\n    :sid: '{person.sid}'\n"
                          f"    :email: {person.login}@example.org\n  :score: 0.0\n")
        return entry, {"ring.py": code}, [person], True

    def tree(self):
        return {hand_in.entry: hand_in.content for hand_in in self.hand_ins}

    def download(self):
        metadata = {"submission_metadata.yml": "---\n" + self.metadata} if self.metadata else {}
        return {**self.tree(), **metadata, **{name: "Read me." if "txt" in name else PDF for name in self.strays}}


LAYOUTS = [name[len("layout_"):] for name in vars(Class) if name.startswith("layout_")]
RUNS = int(os.environ.get("ELECTOR_TEST_RUNS", command.size.scale(4) * len(LAYOUTS)))


class RandomClasses(Case):
    def check(self, seed):
        layout = LAYOUTS[seed % len(LAYOUTS)]
        encoding = list(NAMES)[(seed + seed // len(LAYOUTS)) % len(NAMES)]
        course = Class(seed, layout, encoding)
        shutil.rmtree(self.folder)
        path, options, is_legible = course.folder, [], True
        if encoding is None:
            self.write({path: course.download()})
        else:
            self.write({(path := path + ".zip"): make_zip(course.download(), encoding=encoding)})
            is_legible = course.random.random() < 0.6
            options = [f"--encoding={encoding}"] * is_legible
        self.write({"a.assignment": SCORED, "book.csv": make_gradebook(course.system, course.people)})
        output = self.grade(path, f"--format={course.system}", "--gradebook=book.csv", *options, may_refuse=True)
        grades = read_grades(course.system, output)
        story = "\n".join([f"{layout} {encoding} {options}", *(str(h._replace(content="")) for h in course.hand_ins),
                           *map(str, course.people), output, self.errors])

        for number, score in grades.items():
            self.assertIn(number, [h.owners for h in course.hand_ins if h.score == score][0], story)
        lost = [h for h in course.hand_ins if h.score not in grades.values()]
        if "no grade was entered" in self.errors:
            self.assertIn(self.status, (2, 3), story)
        if self.status != 2:
            reports = re.findall("was entered, because|no row of the gradebook|Both |belong to this row", self.errors)
            self.assertGreaterEqual(len(reports), len(lost), story)
            for name in course.strays:
                self.assertIn(name, self.errors, story)
        for hand_in in lost:
            if is_legible or hand_in.entry.isascii():
                self.assertFalse(hand_in.is_sure, story)
                self.assertTrue(self.status == 2 or hand_in.entry in self.errors, story)
            else:
                self.assertTrue("--encoding" in self.errors or not hand_in.is_sure, story)
        if self.status == 2:
            rows = self.rows(path, *options)
            self.assertCountEqual([row["points"] for row in rows], [h.score for h in course.hand_ins], story)

    def test_no_score_reaches_another_row(self):
        for seed in range(SEED, SEED + RUNS):
            with self.subTest(repeat=f"ELECTOR_TEST_SEED={seed} ELECTOR_TEST_RUNS=1 {sys.argv[0]} {command.CLI}"):
                self.check(seed)


if __name__ == "__main__":
    sys.exit(command.main())
