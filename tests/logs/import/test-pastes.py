#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Logs as people post them give the answer of the original files: test-pastes.py ELECTOR_CLI"""

import functools
import itertools
import json
import random
import re
import sys
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent / "diagnosis"))

from harness import DiagnosisTest, call, changes, read_recording  # noqa: E402

SEED = 41
IDS = ("8e9e05c52164694d", "91bc3c398fb3c146", "fd422379fda50e48")

# Each names the member, and none is a wrapper that Elector knows.
NAMING_PREFIXES = [
    "{name} {line}",
    "{name}: {line}",
    "[{name}] {line}",
    "({name}) {line}",
    "{name}>\t{line}",
    "{number:6}\t{name}\t{line}",
    "prod-eu1 {name} app[{number}]: {line}",
    "host={name} stream=stderr {line}",
    "{name} req-{number} {line}",
    "| {name} | {line} |",
    "- **{name}** `{line}`",
    "{name}.1.u8k2m@swarm    | {line}",
    "/var/log/{name}/server.log:{number}:{line}",
]

ANONYMOUS_PREFIXES = [
    "{number}. {line}",
    "[{stream}] {line}",
    "trace-{number:x}q {line}",
    "* `{line}`",
    "\"{line}\"",
    "2 copies were omitted, and the next line is shown >> {line}",
]

HEADINGS = ["==> {name}.log <==", "Logs from {name}:", "### {name}", "**{name} (follower)**", "{name}",
            "$ kubectl -n db logs --tail 500 {name} -c db"]


def outline(answer):
    incidents = [(incident["start"], incident["end"], incident["cause"]) for incident in answer["incidents"]]
    return incidents, len(answer["members"]), [violation["kind"] for violation in answer["violations"]]


@functools.lru_cache
def expected(name):
    return outline(json.loads(call(read_recording(name), "--format=json")[1]))


def wrap(template, name, text):
    chance = random.Random(SEED)
    return [template.format(name=name, line=line, number=number, stream=chance.choice(["stdout", "stderr"])) + "\n"
            for number, line in enumerate(text.splitlines(), 1)]


def interleave(queues):
    return "".join(line for lines in itertools.zip_longest(*queues, fillvalue="") for line in lines)


def etcd(time, message, zone="Z"):
    return f'{{"level":"info","ts":"2031-03-01T{time}{zone}","msg":"{message}"}}\n'


def raft(time, message, level="INFO"):
    return f"2031-03-01T{time}Z [{level}]  agent.server.raft: {message}\n"


class Prefixes(DiagnosisTest):
    def test_a_prefix_separates_the_members(self):
        """Vault, Patroni and the Kubernetes scheduler do not name the writer in most lines."""
        for template, name in zip(NAMING_PREFIXES * 2, itertools.cycle(["vault", "patroni", "mongodb", "zookeeper"])):
            with self.subTest(template=template, recording=name):
                queues = [wrap(template, file[:-4], text) for file, text in read_recording(name).items()]
                self.assertEqual(outline(self.diagnose({"all.txt": interleave(queues)})), expected(name))

    def test_other_prefixes_make_no_members(self):
        names = ["etcd-capnslog", "kubernetes", "sentinel", "vault", "etcd-3.5"]
        for template, name in zip(ANONYMOUS_PREFIXES * 2, itertools.cycle(names)):
            with self.subTest(template=template, recording=name):
                files = {file: "".join(wrap(template, "", text)) for file, text in read_recording(name).items()}
                self.assertEqual(outline(self.diagnose(files)), expected(name))

    def test_a_prefix_names_the_member(self):
        lines = [("srv-1", raft("10:00:00.100", "failed to contact quorum of nodes, stepping down", "WARN")),
                 ("srv-2", raft("10:00:01.000", "entering leader state"))]
        for template in ("{} {}", "dc1 {} consul: {}", "logs/{}.log:7:{}"):
            answer = self.diagnose({"paste.txt": "".join(template.format(*line) for line in lines * 2)})
            self.assertEqual(answer["members"], ["srv-1", "srv-2"], template)

    def test_headings_separate_the_members(self):
        for template in HEADINGS:
            with self.subTest(template=template):
                text = "".join(f"{template.format(name=file[:-4])}\n```\n{text}```\n\n"
                               for file, text in read_recording("vault").items())
                self.assertEqual(outline(self.diagnose({"issue.md": text})), expected("vault"))

    def test_a_sentence_is_no_heading(self):
        text = ("Logs from srv1:\n" + raft("10:00:00.000", "entering leader state") + "After a restart of srv2:\n"
                + raft("10:05:00.000", "failed to contact quorum of nodes, stepping down", "WARN"))
        self.assertEqual(self.diagnose({"paste.txt": text})["members"], ["srv1"])


class Order(DiagnosisTest):
    def test_one_line_out_of_order(self):
        chance = random.Random(SEED)
        messages = ["entering leader state", "failed to contact quorum of nodes, stepping down",
                    "entering follower state"] * 3
        lines = [raft(f"10:{minute:02}:00.000", message) for minute, message in enumerate(messages)]
        wanted = outline(self.diagnose({"a.log": "".join(lines)}))
        self.assertEqual(wanted[1], 1)
        for source, target in [(0, 1), (0, 8), (8, 0), (8, 7)] + [chance.sample(range(9), 2) for _ in range(8)]:
            moved = list(lines)
            moved.insert(target, moved.pop(source))
            self.assertEqual(outline(self.diagnose({"a.log": "".join(moved)})), wanted, (source, target))

    def test_two_logs_stay_apart(self):
        first = [raft(f"10:00:{second:02}.000", "entering leader state") for second in (0, 20, 40)]
        second = [raft(f"10:00:{second:02}.500", "entering follower state") for second in (1, 21, 41)]
        self.assertEqual(len(self.diagnose({"a.log": "".join(first + second)})["members"]), 2)


class TimeZones(DiagnosisTest):
    @staticmethod
    def excerpts(late, zone=""):
        a, b, c = IDS
        return {"a.log": etcd("10:00:00.000", f"raft.node: {a} lost leader {c} at term 8", zone)
                + etcd("10:00:00.100", f"{a} became candidate at term 8", zone),
                "b.log": etcd(f"{late}.200", f"raft.node: {b} lost leader {c} at term 8", zone)
                + etcd(f"{late}.900", f"{b} became follower at term 8", zone)}

    def shifts(self, files, *arguments):
        return [(shift["member"], shift["seconds"]) for shift in self.diagnose(files, *arguments)["clock_shifts"]]

    def test_terms_that_pair_up(self):
        self.assertEqual(self.shifts(self.excerpts("15:00:01")), [("b", -5 * 3600)])
        self.assertEqual(self.shifts(self.excerpts("04:30:00")), [("b", 5.5 * 3600)])

    def test_a_member_that_is_late(self):
        self.assertEqual(self.shifts(self.excerpts("15:07:00")), [])
        self.assertEqual(self.shifts(self.excerpts("10:30:00")), [])
        self.assertEqual(self.shifts(self.excerpts("15:00:01", "Z")), [])
        self.assertEqual(self.shifts(self.excerpts("15:00:01"), "--no-clock-correction"), [])


class Files(DiagnosisTest):
    def test_notes_beside_the_logs(self):
        logs = read_recording("etcd-3.5")
        won = next(line for text in logs.values() for line in text.splitlines(True) if "became leader" in line)
        other_run = re.sub(r"\b[0-9a-f]{15,16}\b", IDS[0], won)
        prose = "The leader changed again this morning, and we do not know why.\n"
        notes = {"NOTES.md": prose + other_run * 3,
                 "run.txt": prose * 3 + f"the first leader was seen here: {IDS[0]} became leader at term 2\n",
                 "ticket-4711": prose * 2 + other_run,
                 "found.txt": "".join(line for text in logs.values() for line in text.splitlines(True)
                                      if "elected leader" in line)}
        for name, text in notes.items():
            with self.subTest(name):
                answer = self.diagnose({**logs, name: text})
                self.assertEqual(outline(answer), expected("etcd-3.5"))
                self.assertIn(f"{name}: left out as a text that only quotes log lines", answer["notes"])
        self.assertNotEqual(self.diagnose({**logs, "NOTES.md": notes["NOTES.md"]}, "--include=*.md")["members"],
                            self.diagnose(logs)["members"])
        self.assertEqual(self.diagnose({"NOTES.md": notes["NOTES.md"]})["notes"], [])

    def test_a_log_is_no_note(self):
        logs = {file.replace(".log", ".txt"): "Here is the whole log of this member.\n" + text
                for file, text in read_recording("vault").items()}
        self.assertEqual(outline(self.diagnose(logs)), expected("vault"))

    def test_exclude(self):
        logs = read_recording("vault")
        both = {**logs, **{f"old/{file}": text for file, text in read_recording("etcd").items()}}
        for pattern in ("old", "old/", "./old", "old/*.log"):
            answer = self.diagnose(both, f"--exclude={pattern}")
            self.assertEqual(outline(answer), expected("vault"))
            self.assertTrue(any(note.endswith("left out as requested") for note in answer["notes"]))
        self.assertIn("odl: no file of the input has this name", self.diagnose(logs, "--exclude=odl")["notes"])
        self.assertIn("left out as requested", self.refusal(logs, "--exclude=*"))

    def test_own_name_beats_file_name(self):
        text = "2031-06-18 12:18:49,850 INFO: no action. I am (pgb), a secondary, and following a leader (pga)\n"
        self.assertEqual(self.diagnose({"standby.log": text})["members"], ["pga", "pgb"])


TOY = r"""[Format]
Name=Toy
[leads]
Event=role
Contains=toyd
Match=toyd (?<node>\w+) leads(?<leader>) round (?<term>\d+)
[stop]
Event=signal
Companion=true
Contains=database stops
Match=database stops
[sharded]
Event=none
Contains=shard map
Unsupported=Toy Shards
"""


class Formats(DiagnosisTest):
    LEADS_A = "2031-03-01 10:00:00.000 INFO toyd a1 leads round 5\n"
    LEADS_B = "2031-03-01 10:01:01.000 INFO toyd b1 leads round 6\n"
    STOPS = "2031-03-01 10:01:00.000 LOG: database stops\n"

    def toy(self, files, text=TOY):
        return self.diagnose({**files, "toy.format": text}, "--format-file=toy.format", *files)

    def test_companion_logs(self):
        layouts = [("a1.patroni.log", "b1.patroni.log", "a1.postgres.log"),
                   ("patroni_1.log", "patroni_2.log", "postgresql_1.log"),
                   ("x/patroni/patroni.log", "y/patroni/patroni.log", "x/pg_log/postgresql-2031-03-01_000000.log"),
                   ("x/patroni.log", "y/patroni.log", "x/postgresql-14-main.log"),
                   ("one.log", "two.log", "A1/postgresql-Sat.log")]
        for names in layouts:
            answer = self.toy(dict(zip(names, (self.LEADS_A, self.LEADS_B, self.STOPS))))
            self.assertEqual((changes(answer), answer["members"]), ([("a1", "b1", "shutdown")], ["a1", "b1"]), names)

    def test_companion_in_a_local_zone(self):
        """The members log local time without a zone, or else UTC."""
        lock = TOY.replace("Name=Toy", "Name=Toy\nElection=lock")
        for stamp in ("10:01:00.000 CET", "11:01:00.000 CET"):
            answer = self.toy({"a1.log": self.LEADS_A, "b1.log": self.LEADS_B,
                               "a1.postgres.log": self.STOPS.replace("10:01:00.000", stamp)}, lock)
            self.assertEqual(changes(answer), [("a1", "b1", "shutdown")], stamp)
            self.assertEqual(answer["incidents"][0]["downtime_ms"], 1000, stamp)

    def test_companion_of_nobody(self):
        answer = self.toy({"one.log": self.LEADS_A, "two.log": self.LEADS_B, "postgresql.log": self.STOPS})
        self.assertEqual((changes(answer), answer["members"]), ([("a1", "b1", "unknown")], ["a1", "b1"]))
        self.assertRegex(answer["notes"][0], "^postgresql.log: left out, because neither its name nor its folder")

    def test_unsupported_mode(self):
        files = {"a.log": self.LEADS_A + "2031-03-01 10:00:01.000 INFO shard map loaded\n", "b.log": self.LEADS_B}
        self.assertIn("a.log, b.log: left out, because Elector does not support Toy Shards",
                      self.refusal({**files, "toy.format": TOY}, "--format-file=toy.format", *files))

    def test_unknown_key(self):
        answer = self.toy({"a.log": self.LEADS_A}, TOY.replace("Name=Toy\n", "Name=Toy\nMaxTimout=50s\n"))
        self.assertEqual(answer["notes"],
                         ["toy.format:3: unknown key “MaxTimout” in [Format]; did you mean “MaxTimeout”?"])

    def test_as_people_type_it(self):
        typed = "; a comment\n// another\n" + TOY.replace("Event=role", "  event = role   # of a member")
        for text in (typed, typed.replace("\n", "\r"), typed.replace("\n", "\r\n").encode("utf-16"),
                     f"Try this:\n```ini\n{typed}```\n"):
            answer = self.toy({"a.log": self.LEADS_A, "b.log": self.LEADS_B}, text)
            self.assertEqual((changes(answer), answer["notes"]), ([("a1", "b1", "unknown")], []))

    def test_expressions_are_not_altered(self):
        text = TOY.replace(r"leads(?<leader>) round (?<term>\d+)", '“LEADS”(?<leader>)  # (?<term>\\d+)\\ ')
        lines = ("2031-03-01 10:00:00.000 INFO toyd a1 “LEADS”  # 5 now\n"
                 "2031-03-01 10:00:09.000 INFO toyd b1 “LEADS”  # 6 now\n"
                 "2031-03-01 10:00:19.000 INFO toyd c1 “LEADS”  # 7!\n")
        self.assertEqual(changes(self.toy({"a.log": lines}, text)), [("a1", "b1", "unknown")])

    def test_repetitions_of_earlier_releases(self):
        answer = self.toy({"a.log": self.LEADS_A}, TOY + "[Format]\nName=Newer Toy\n")
        self.assertEqual(answer["clusters"][0]["product"], "Newer Toy")
        self.assertEqual(answer["notes"], ["toy.format:16: “Format” already appears on line 1",
                                           "toy.format:17: “Name” already appears on line 2"])


if __name__ == "__main__":
    unittest.main()
