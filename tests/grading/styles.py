#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Usage: styles.py FOLDER

Generates solutions of the shipped assignments from independent choices of style, and plants known bugs in them.

As a command, it writes FOLDER/ASSIGNMENT/correct/STYLE.py and FOLDER/ASSIGNMENT/BUG/STYLE.py, and lists them in
FOLDER/programs.json with their assignment, style, bug, and the rule of Raft that the bug breaks.

A line of a template that ends with "#: CHOICE=VALUE,VALUE" is kept only for these values. "#: log" and "#: election"
select the raft-log and the raft assignment. A condition at the start of a line applies up to the next such one."""

from __future__ import annotations

import itertools
import json
import pathlib
import re
import sys
from typing import NamedTuple

TEMPLATES = pathlib.Path(__file__).parent / "templates"
TICK = 0.05

VALUES = {
    "draw": ("pair", "uniform", "scaled", "randint", "stored"),
    "timing": ("timer", "ticks", "clock"),
    "placeholder": ("none", "index", "counted"),
    "entries": ("batch", "one"),
    "replies": ("needed", "all"),
    "participant": ("none", "kept", "cleared"),
    "counter": ("none", "unused"),
    "names": ("short", "paper"),
}

CHOICES = {
    "chang-roberts": ("participant", "counter", "names"),
    "bully": ("draw", "timing", "replies", "counter", "names"),
    "ring": ("draw", "timing", "counter", "names"),
    "raft": ("draw", "timing", "replies", "counter", "names"),
    "raft-log": ("draw", "timing", "placeholder", "entries", "replies", "counter", "names"),
}

PAPER_NAMES = {
    "REQUEST": "REQUEST_VOTE", "on_request": "on_request_vote", "VOTE": "REQUEST_VOTE_REPLY",
    "on_vote": "on_request_vote_reply", "APPEND": "APPEND_ENTRIES", "on_append": "on_append_entries",
    "REPLY": "APPEND_ENTRIES_REPLY", "on_reply": "on_append_entries_reply", "OK": "ANSWER", "on_ok": "on_answer",
    "ELECTED": "COORDINATOR", "on_elected": "on_coordinator", "voted_for": "votedFor", "votes": "votesGranted",
    "next_index": "nextIndex", "match_index": "matchIndex", "prev": "prevLogIndex", "prev_term": "prevLogTerm",
    "committed": "leaderCommit", "granted": "voteGranted", "start_election": "election_timeout", "best": "uid",
}

Style = dict[str, str]


class Bug(NamedTuple):
    check: int  # a check of the assignment that must fail
    rule: str | None  # the rule of Raft that it breaks, as in the assignment's hint-rule keys
    edits: list[tuple[str, str]]  # of the template
    needs: Style = {}  # the choices without which the edits are harmless, or cannot be seen


VOTES_TWICE = [(" and self.disk.voted_for in (None, sender)", "")]
FORGETS_VOTE = [("    def start(self):\n", "    def start(self):\n        self.disk.voted_for = None\n")]

BUGS = {
    "chang-roberts": {
        "lowest-wins": Bug(1, None, [("best > self.id", "best < self.id")]),
        "leads-at-first": Bug(2, None, [("def start(self):\n", "def start(self):\n        self.leader = self.id\n")]),
        "sends-twice": Bug(4, None, [("            self.nominate(best)\n", "            self.nominate(best)\n" * 2)]),
    },
    "bully": {
        "ignores-ok": Bug(6, None, [("            self.cancel(self.beat)\n", "")]),
        "no-timer-after-ok": Bug(3, None, [("            self.after(PATIENCE, self.try_again)\n", "")]),
        "retry-keeps-flag": Bug(3, None, [("try_again(self):\n        self.electing = False\n", "try_again(self):\n")]),
        "ids-compared-as-text": Bug(1, None, [("if sender > self.id:", "if str(sender) > str(self.id):")]),
        "old-leader-keeps-beating": Bug(2, None, [("False\n        self.cancel(self.beat)\n", "False\n")]),
    },
    "ring": {
        "lost-token": Bug(2, None, [("        self.after(RANDOM(2.3, 2.5), self.start_election)\n", "")]),
        "orphan-token": Bug(3, None, [("if self.has_skipped(sender, best):", "if False:")]),
        "result-never-stops": Bug(5, None, [("sender is not None and winner == self.id", "False")]),
    },
    "raft": {
        "votes-twice": Bug(6, "vote-once", VOTES_TWICE),
        "forgets-vote": Bug(6, "persist-vote", FORGETS_VOTE),
        "forgets-term": Bug(4, "persist-term", [("if self.disk.term is None:", "if True:")]),
        "counts-old-votes": Bug(6, "stale-vote", [("self.candidate and term == self.disk.term", "self.candidate")]),
        "follows-old-leader": Bug(4, "stale-request", [("if term == self.disk.term:\n            self.follow(sender)",
                                                        "if True:\n            self.follow(sender)")]),
        "votes-in-old-term": Bug(4, "stale-request", [("granted = term == self.disk.term and ", "granted = ")]),
        "never-retries": Bug(2, None, [
            ("def start_election(self):\n",
             "def start_election(self):\n        if self.candidate:\n            return\n")]),
        "counts-duplicates": Bug(7, "duplicate-vote", [("= {self.id}", "= [self.id]"), (".add(", ".append(")]),
        "half-is-a-majority": Bug(5, "vote-majority", [("> len(self.ring)", ">= len(self.ring)")]),
        "deposed-without-timer": Bug(3, None, [("(self.beat)\n                self.wait()\n", "(self.beat)\n")],
                                     {"replies": "all"}),
    },
    "raft-log": {
        "forgets-vote": Bug(6, "persist-vote", FORGETS_VOTE),
        "votes-for-any-log": Bug(6, "up-to-date", [("last >= self.last_entry()", "True")]),
        "longest-log-wins": Bug(6, "up-to-date", [("last >= self.last_entry()", "last[1] >= self.last_index()")]),
        "figure-8": Bug(4, "old-term-commit", [("if self.term_at(stored) == self.disk.term:", "if True:")]),
        "ignores-previous-term": Bug(5, "consistency-check", [(" or self.term_at(prev) != prev_term", "")]),
        "always-truncates": Bug(5, "delete-conflicts", [("log[first:first + len(entries)] != entries", "True")]),
        "commits-on-one-reply": Bug(5, "replica-majority", [("True)[len(self.ring) // 2]", "True)[1]")]),
        "commits-unchecked-entries": Bug(4, "commit-limit", [("(committed, last)", "(committed, self.last_index())")],
                                         {"entries": "one"}),
        "waits-for-all": Bug(2, None, [("True)[len(self.ring) // 2]", "True)[-1]")]),
    },
}


def list_styles(assignment: str) -> list[Style]:
    """Returns a few styles that contain each pair of values of two choices. The first has all first values."""
    choices = CHOICES[assignment]
    rest = list(itertools.product(*[[(choice, value) for value in VALUES[choice]] for choice in choices]))
    uncovered = {pair for style in rest for pair in itertools.combinations(style, 2)}
    chosen: list[tuple[tuple[str, str], ...]] = []

    def rate(style: tuple[tuple[str, str], ...]) -> tuple[int, int]:
        """Among equally useful styles, the one with the least used values wins."""
        return (len(uncovered.intersection(itertools.combinations(style, 2))),
                -sum(item in other for item in style for other in chosen))

    while uncovered:
        chosen.append(max(rest, key=rate))
        uncovered.difference_update(itertools.combinations(chosen[-1], 2))
    return [dict(style) for style in chosen]


def name_style(style: Style) -> str:
    return "-".join(style.values())


def _select_lines(template: str, style: Style, has_log: bool) -> str:
    def holds(condition: str) -> bool:
        choice, _, values = condition.partition("=")
        return style.get(choice) in values.split(",") if values else choice != ("election" if has_log else "log")

    lines = []
    section = ""
    for line in template.splitlines():
        code, _, condition = line.partition("#: ")
        if condition and not code:
            section = condition
        elif holds(section) and holds(condition):
            lines.append(code.rstrip() + "\n")
    return "".join(lines)


def _draw_timeouts(source: str, style: Style) -> str:
    def write(match: re.Match[str]) -> str:
        indent, low, high = match[1], float(match[2]), float(match[3])
        uniform = f"random.uniform({low}, {high})"
        before, duration = {
            "pair": ("", f"({low}, {high})" if style["timing"] == "timer" else f"random.uniform(*({low}, {high}))"),
            "uniform": (f"{indent}timeout = {uniform}\n", "timeout"),
            "scaled": ("", f"({low} + {high - low:.1f} * random.random())"),
            "randint": ("", f"random.randint({low * 1000:.0f}, {high * 1000:.0f}) / 1000"),
            "stored": (f"{indent}self.timeout = {uniform}\n", "self.timeout"),
        }[style["draw"]]
        return f"{before}{indent}self.after({duration},"

    return re.sub(r"( +)self\.after\(RANDOM\((.*?), (.*?)\),", write, source)


def _poll_timers(source: str, timing: str) -> str:
    """Replaces the timers by one periodic timer, which counts ticks down or compares the clock with deadlines."""
    timers = sorted(set(re.findall(r"self\.(?:after\(.*, |cancel\()self\.(\w+)\)", source)))
    due = r"round(\1 / TICK)" if timing == "ticks" else r"time.time() + \1"
    source = re.sub(r"self\.after\((.*), self\.(\w+)\)", r"self.\2_due = " + due, source)
    source = re.sub(r"self\.cancel\(self\.(\w+)\)", r"self.\1_due = None", source)
    source = source.replace("def start(self):\n", "def start(self):\n        self.after(TICK, self.tick)\n")
    source = source.replace("class Node:\n", f"class Node:\n    {'_due = '.join(timers)}_due = None\n")
    source += "\n    def tick(self):\n        self.after(TICK, self.tick)\n"
    for name in timers if timing == "ticks" else []:
        source += f"        if self.{name}_due is not None:\n            self.{name}_due -= 1\n"
    for name in timers:
        test = "== 0" if timing == "ticks" else f"is not None and time.time() >= self.{name}_due"
        source += f"        if self.{name}_due {test}:\n            self.{name}_due = None\n            self.{name}()\n"
    return f"TICK = {TICK}\n{source}"


def generate(assignment: str, style: Style, bug: str | None = None) -> str:
    """Returns the source of a solution."""
    source = (TEMPLATES / f"{assignment.removesuffix('-log')}.txt").read_text()
    for old, new in BUGS[assignment][bug].edits if bug else []:
        assert source.count(old) == 1, f"{bug}: {old!r} is not exactly once in the template"
        source = source.replace(old, new)
    source = _draw_timeouts(_select_lines(source, style, assignment == "raft-log"), style)
    if style.get("timing", "timer") != "timer":
        source = _poll_timers(source, style["timing"])
    if style["counter"] == "unused":
        source = source.replace("class Node:\n", "class Node:\n    n_beats = n_heard = 0\n")
    if style["names"] == "paper":
        source = re.sub(r"\w+", lambda word: PAPER_NAMES.get(word[0], word[0]), source)
    return "".join(f"import {module}\n" for module in ("random", "time") if f"{module}." in source) + source


def list_styles_with_bug(assignment: str, bug: str) -> list[Style]:
    """Returns the styles in which the bug is one."""
    return [style for style in list_styles(assignment) if BUGS[assignment][bug].needs.items() <= style.items()]


def write(folder: pathlib.Path, assignment: str, style: Style, bug: str | None = None) -> pathlib.Path:
    path = folder / assignment / (bug or "correct") / f"{name_style(style)}.py"
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(generate(assignment, style, bug))
    return path


def write_all(folder: pathlib.Path) -> None:
    programs = []
    for assignment, bugs in BUGS.items():
        for bug in None, *bugs:
            for style in list_styles_with_bug(assignment, bug) if bug else list_styles(assignment):
                programs.append({"file": str(write(folder, assignment, style, bug).relative_to(folder)),
                                 "assignment": assignment, "style": style, "bug": bug,
                                 "check": bug and bugs[bug].check, "rule": bug and bugs[bug].rule})
    (folder / "programs.json").write_text(json.dumps(programs, indent=1) + "\n")


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    write_all(pathlib.Path(sys.argv[1]))
