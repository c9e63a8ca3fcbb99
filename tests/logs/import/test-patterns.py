#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the shipped patterns in every log encoding: test-patterns.py READ_LINES

The files in `statements` hold lines that were composed from the log statements in each system's source. A line
`= PATTERN | GROUP=VALUE | FLAG` says how the lines below it must be read, and `= ignored` that they yield no event.
"""

import configparser
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from log_encodings import ENCODERS, encode

READ_LINES = sys.argv.pop(1)
SYSTEMS = Path(os.environ["ELECTOR_DATADIR"], "systems")
STATEMENTS = Path(__file__).resolve().parent / "statements"

# What an encoding does not carry, or carries in addition.
LOST_GROUPS = {("zookeeper", "log4j as in Kafka"): "node", ("zookeeper", "log4j JSON"): "node"}

# Only the source file in klog's header tells this line from that of any other program.
KLOG_ONLY = "controller manager starts"


def load(system):
    parser = configparser.ConfigParser(delimiters="=", comment_prefixes="#", interpolation=None)
    parser.read(SYSTEMS / f"{system}.format", encoding="utf-8")
    return {name: group for name, group in parser.items() if "Event" in group}


def parse_pairs(pairs):
    return {key: value for key, _, value in (pair.partition("=") for pair in pairs if pair)}


def read(system, lines):
    with tempfile.TemporaryDirectory() as folder:
        log = Path(folder, "log")
        log.write_text("\n".join(lines), encoding="utf-8")
        output = subprocess.run([READ_LINES, SYSTEMS / f"{system}.format", log], capture_output=True, check=True).stdout
    return [parse_pairs(line.split("\t")) for line in output.decode().splitlines()]


def load_statements(system):
    """Yields each line with its expected reading, which is None if the line must be ignored."""
    expected = None
    for line in (STATEMENTS / f"{system}.txt").read_text(encoding="utf-8").splitlines():
        if line.startswith("= "):
            expected = None if line == "= ignored" else parse_pairs(f"pattern={line[2:]}".split(" | "))
        elif line and not line.startswith("#"):
            yield line, expected


class PatternTest(unittest.TestCase):
    maxDiff = None

    def check(self, system, cases):
        patterns = load(system)
        forms = [(name, form, expected) for line, expected in cases
                 for name, form in {"as written": line, **encode(system, line)}.items()]
        readings = read(system, [form for _, form, _ in forms])
        self.assertEqual(len(readings), len(forms))
        for (name, form, expected), reading in zip(forms, readings):
            with self.subTest(encoding=name, line=form):
                if expected is None:
                    self.assertNotIn("unknown", reading)
                    self.assertEqual(patterns[reading["pattern"]]["Event"] if reading else "none", "none")
                elif (name, expected["pattern"]) == ("syslog", "starts as a master"):
                    self.assertFalse(reading, "Redis does not write its role to syslog")
                elif expected["pattern"] != KLOG_ONLY or name in ("as written", "journal", "Docker"):
                    lost = {LOST_GROUPS.get((system, name)): None}
                    self.assertEqual({**reading, **lost}, {**expected, **lost})

    def test_examples_in_every_encoding(self):
        for system in ENCODERS:
            examples = [pattern["Example"] for pattern in load(system).values()]
            self.check(system, zip(examples, read(system, examples)))

    def test_statements(self):
        for system in ENCODERS:
            self.check(system, load_statements(system))


unittest.main()
