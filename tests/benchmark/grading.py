#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Usage: grading.py ELECTOR-CLI DATA [ELECTOR-CLI DATA...]

Prints the CPU seconds for grading each reference solution, with those of Python. Several builds take turns."""

import os
import pathlib
import statistics
import subprocess
import sys

ROUNDS = 5


def measure(cli, data, assignment):
    before = os.times()
    subprocess.run([cli, "grade", assignment, f"{data}/assignments/{assignment}-reference.py", "--threads=1"],
                   check=True, stdout=subprocess.DEVNULL, env={**os.environ, "ELECTOR_DATADIR": data})
    after = os.times()
    return after.children_user + after.children_system - before.children_user - before.children_system


def main():
    builds = list(zip(sys.argv[1::2], sys.argv[2::2]))
    for path in sorted(pathlib.Path(builds[0][1], "assignments").glob("*.assignment")):
        rounds = [[measure(*build, path.stem) for build in builds] for _ in range(ROUNDS)]
        print(f"{path.stem:14}", *(f"{statistics.median(times):6.1f} s" for times in zip(*rounds)), flush=True)


if __name__ == "__main__":
    main()
