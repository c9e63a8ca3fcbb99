#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Usage: benchmark.py ELECTOR-CLI [SUBMISSIONS [ASSIGNMENT...]]

Times the grading of a class on two cores. Every other submission is correct, which takes longest."""

import itertools
import json
import os
import subprocess
import sys
import tempfile
import time

sys.dont_write_bytecode = True

import corpus  # noqa: E402

SECONDS_EACH = {"bully": 300 / 200, "raft": 900 / 200}


def measure(assignment, count):
    """Returns whether the grading was fast enough."""
    kinds = [itertools.cycle(sources(assignment).values()) for sources in (corpus.solutions, corpus.mistakes)]
    sources = {f"student-{i}": f"{next(kinds[i % 2])}\n# Student {i}\n" for i in range(count)}
    with tempfile.TemporaryDirectory() as folder:
        arguments = [*corpus.write(folder, sources), "--threads=2", "--format=json", "--save-failures", folder]
        start, before = time.monotonic(), os.times()
        output = subprocess.run([sys.argv[1], "grade", assignment, *arguments], stdout=subprocess.PIPE,
                                check=False).stdout
        elapsed, after = time.monotonic() - start, os.times()
    processor = after.children_user + after.children_system - before.children_user - before.children_system
    print(f"{count} submissions to {assignment}: {elapsed:.0f} s, {processor / count:.2f} processor seconds each")
    assert [row["passed"] for row in json.loads(output)] == [i % 2 == 0 for i in range(count)]
    return elapsed <= SECONDS_EACH[assignment] * count


def main():
    count = int(sys.argv[2]) if len(sys.argv) > 2 else 200
    results = [measure(assignment, count) for assignment in sys.argv[3:] or SECONDS_EACH]
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
