#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Usage: fairness.py ELECTOR-CLI [ASSIGNMENT[:BUG]...]

Measures whether the same bug gets the same grade. Each bug of styles.py is planted in three styles, which wait with
timers, with counted ticks and with a polled clock. One of the three, in turn, is also graded with five seeds, and with
each check alone. It fails if a bug gets full marks, or if a check alone differs from the whole grading."""

import concurrent.futures
import json
import os
import pathlib
import sys
import tempfile

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).parent.parent / "cli"))

import command  # noqa: E402
import styles  # noqa: E402

N_SEEDS = 5


def grade(assignment, path, *options):
    return json.loads(command.call("grade", assignment, path, "--format=json", *options)[1])[0]


def list_verdicts(row):
    return "".join({"pass": ".", "fail": "F", "undecided": "?"}[check["outcome"]] for check in row["checks"])


def get_verdict(check):
    """A check that is graded alone cannot leave out the advice of an earlier one, or lose its points to a condition."""
    return {key: value for key, value in check.items() if key not in ("hint", "work", "points", "points_note")}


def choose_styles(assignment, bug):
    """Returns the first style for each value of the choice that matters most."""
    choice = "timing" if "timing" in styles.CHOICES[assignment] else "participant"
    first, *_ = chosen = styles.list_styles_with_bug(assignment, bug)
    return [next((style for style in chosen if style[choice] == value), {**first, choice: value})
            for value in styles.VALUES[choice]]


def measure(folder, turn, assignment, bug):
    """Returns whether the bug is caught, and whether checks, seeds and styles make no difference."""
    paths = [styles.write(folder, assignment, style, bug) for style in choose_styles(assignment, bug)]
    path = paths[turn % len(paths)]
    by_style = [grade(assignment, other) for other in paths]
    whole = by_style[paths.index(path)]
    by_seed = [whole] + [grade(assignment, path, f"--seed={seed}") for seed in range(2, N_SEEDS + 1)]
    differing = [check["number"] for check in whole["checks"] if get_verdict(check)
                 != get_verdict(grade(assignment, path, f"--check={check['number']}")["checks"][0])]
    print(f"{assignment} {bug}: styles", *map(list_verdicts, by_style), f"; seeds of {path.stem}",
          *map(list_verdicts, by_seed), f"; differs alone: {differing}" if differing else "", flush=True)
    return (all(row["points"] < row["max_points"] for row in by_style + by_seed), not differing,
            len({row["points"] for row in by_seed}) == 1, len({row["points"] for row in by_style}) == 1)


def main():
    command.CLI, *names = sys.argv[1:]
    bugs = [(assignment, bug) for assignment in styles.BUGS for bug in styles.BUGS[assignment]]
    with tempfile.TemporaryDirectory() as folder, concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        jobs = [pool.submit(measure, pathlib.Path(folder), turn, assignment, bug)
                for turn, (assignment, bug) in enumerate(bugs)
                if not names or {assignment, f"{assignment}:{bug}"} & set(names)]
        columns = list(zip(*command.nonempty(job.result() for job in jobs)))
    for name, column in zip(["always caught", "same alone", "same points with all seeds", "same points in all styles"],
                            columns):
        print(f"{name}: {sum(column)} of {len(column)}")
    return 0 if all(columns[0] + columns[1]) else 1


if __name__ == "__main__":
    sys.exit(main())
