#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Usage: grade_mutants.py ELECTOR-CLI WRITE-MUTANTS [ASSIGNMENT...]

Each mutant of a shipped reference solution must lose points, unless harmless.txt lists it. This
is the first half of an audit. It leaves out the deeper search, and the mutants with full marks, which take longest."""

import json
import pathlib
import subprocess
import sys
import tempfile

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).parent.parent / "cli"))

import command  # noqa: E402
import harmless  # noqa: E402

SHIPPED = pathlib.Path(command.DATA) / "assignments"


def count_missed(write_mutants, assignment, folder):
    lines = subprocess.check_output([write_mutants, SHIPPED / f"{assignment}-reference.py", folder], text=True)
    mutants = {f"{folder}/mutant-{number}.py": key
               for number, _, _, key in (line.split("\t") for line in lines.splitlines())}
    reasons = harmless.read()[assignment]
    left = command.nonempty(path for path, key in mutants.items() if key not in reasons)
    n_harmful = len(left)
    for number in range(1, (SHIPPED / f"{assignment}.assignment").read_text().count("\n[check ") + 1):
        if left:
            rows = json.loads(command.call("grade", assignment, *left, f"--check={number}", "--format=json")[1])
            left = [row["submission"] for row in rows if row["points"] == row["max_points"]]
    print(f"{assignment}: {n_harmful - len(left)} of {len(mutants)} mutants caught, {len(left)} missed", flush=True)
    for path in left:
        print(f"  {pathlib.Path(path).stem}: {mutants[path]}", flush=True)
    return len(left)


def main():
    command.CLI, write_mutants, *names = sys.argv[1:]
    n_missed = 0
    for assignment in names or harmless.read():
        with tempfile.TemporaryDirectory() as folder:
            n_missed += count_missed(write_mutants, assignment, folder)
    return 1 if n_missed else 0


if __name__ == "__main__":
    sys.exit(main())
