# SPDX-License-Identifier: GPL-3.0-or-later
"""The broken programs, broken locks and incident logs of the tests, and what a build of elector-cli finds in each."""

import hashlib
import itertools
import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import NamedTuple

TESTS = Path(__file__).resolve().parent.parent
sys.path += [str(TESTS / folder) for folder in ("grading", "protocols", "logs/servers")]

import corpus  # noqa: E402
import lock_styles  # noqa: E402
import session_bugs  # noqa: E402
import styles  # noqa: E402
import ttl_bugs  # noqa: E402
from cuts import excerpts, sources  # noqa: E402

N_LOCK_STYLES = 3
N_EXCERPTS = 200
REFUSED = 2
UNDECIDED = 3

# The files of tests/grading/mistakes that corpus.py does not list, with a check that must fail.
MISTAKE_FILES = {"raft-stale-vote": 4, "raft-heartbeat-clears-vote": 6, "raft-no-timer": 3, "ring-brief-return": 5,
                 "ring-circling": 5}

# The files of tests/protocols/locks that need a further line, or options. In the correct ones there is nothing to find.
LOCK_LINES = {"slow-handover": "HANDOVER_TIME = 3\n"}
LOCK_OPTIONS = {"abdicates": ["-p", "stability"], "fixed-terms": ["-p", "stability"]}
CORRECT_LOCKS = {"lockdelay", "redlock", "store-last", "stores-list"}


class Input(NamedTuple):
    name: str
    arguments: list[str]
    files: dict[str, str]

    def digest(self):
        return hashlib.sha256(json.dumps(self).encode()).hexdigest()


def list_programs(prefix=""):
    """Only the checks that must fail are run, because one that passes uses up its whole effort."""
    def program(assignment, name, source, *checks):
        return Input(f"grade/{assignment}/{name}", ["grade", assignment, "mine.py", *(f"--check={n}" for n in checks)],
                     {"mine.py": source})

    for assignment, mistakes in corpus.MISTAKES.items():
        for name, source in corpus.mistakes(assignment).items():
            yield program(assignment, name, source, *mistakes[name][1])
    for assignment, mistakes in corpus.RARE_MISTAKES.items():
        for name, (_, check, _, _) in mistakes.items():
            yield program(assignment, f"rare/{name}", corpus.rare_mistake(assignment, name), check)
    for name, check in MISTAKE_FILES.items():
        yield program(name.split("-")[0], f"{name}.py", (corpus.HERE / "mistakes" / f"{name}.py").read_text(), check)
    for assignment, bugs in styles.BUGS.items():
        for i, (name, bug) in enumerate(bugs.items()):
            if not prefix.startswith(f"grade/{assignment}/{name}/"[:len(prefix)]):
                continue
            choices = styles.list_styles_with_bug(assignment, name)
            style = choices[i % len(choices)]
            yield program(assignment, f"{name}/{styles.name_style(style)}", styles.generate(assignment, style, name),
                          bug.check)


def list_locks():
    def lock(name, source, *options, nodes=3):
        return Input(f"lock/{name.replace(' ', '-')}", ["fuzz", "-a", "lock.py", "--first", "-n", str(nodes), *options],
                     {"lock.py": source})

    listings = TESTS.parent / "data" / "listings"
    for path in sorted(TESTS.glob("protocols/locks/*.py")):
        if path.stem not in CORRECT_LOCKS:
            yield lock(path.name, path.read_text() + LOCK_LINES.get(path.stem, ""), *LOCK_OPTIONS.get(path.stem, []))
    for name, (_, change) in ttl_bugs.BUGS.items():
        yield lock(f"ttl/{name}", corpus.edit((listings / "ttl_lock.py").read_text(), [change]))
    # A search for these is slow, so the faults that show them are played instead.
    for name, bug in session_bugs.BUGS.items():
        item = lock(f"session/{name}", session_bugs.plant((listings / "session_lock.py").read_text(), bug))
        yield item._replace(arguments=["run", "-a", "lock.py", "-n", "3", "-u", "70s", "--set=delay=50ms",
                                       "--no-outlook", *(f"--fault={fault}" for fault in bug.faults)])
    for (i, style), bug in itertools.product(enumerate(lock_styles.list_styles(N_LOCK_STYLES)), lock_styles.BUGS):
        yield lock(f"style-{i}/{bug}", lock_styles.plant(lock_styles.write(**style), bug),
                   nodes=abs(style["stores"]) + 2)


def list_logs():
    def logs(name, files):
        return Input(f"logs/{name}", ["import", "--why", *files], files)

    top = TESTS / "logs" / "diagnosis"
    for folder in sorted({path.parent for path in top.rglob("*.log")}):
        yield logs(folder.relative_to(top), {path.name: path.read_text() for path in sorted(folder.glob("*.log"))})
    for excerpt in itertools.islice(excerpts.generate(sources.find([top / "recordings"]), 1), N_EXCERPTS):
        yield logs(f"excerpts/{excerpt.name}", excerpt.files)


def list_inputs(prefix):
    kinds = {"logs": list_logs, "lock": list_locks, "grade": lambda: list_programs(prefix)}
    return [item for kind, generate in kinds.items() if kind.startswith(prefix.partition("/")[0])
            for item in generate() if item.name.startswith(prefix)]


def read_grade(item, output):
    numbers = sorted(int(word.removeprefix("--check=")) for word in item.arguments if word.startswith("--check="))
    return [f"check {number} fails" for number, check in zip(numbers, output[0]["checks"])
            if check["outcome"] == "fail"]


def read_diagnosis(output):
    """Times and prose may change between releases, so a finding has neither. Of a stated reason, it has the line."""
    found = [f"violation {entry['kind']}" for entry in output["violations"]]
    found += [f"warning {entry['kind']}" + (f" of {entry['member']}" if entry["member"] else "")
              for entry in output["warnings"]]
    for incident in output["incidents"]:
        found.append("an incident")
        if incident["cause"] != "unknown":
            found.append(f"{incident['cause']} of {incident['old_leader']}")
        if incident["cause"] == "crash" and incident.get("reason"):
            found += [f"evidence {line['file']}:{line['line']}" for line in incident["evidence"][:1]]
    return found


def find(cli, data, item):
    """Returns the findings, which may repeat. A build that refuses an input finds nothing in it."""
    with tempfile.TemporaryDirectory() as folder:
        for name, text in item.files.items():
            Path(folder, name).write_text(text)
        environment = {**os.environ, "ELECTOR_DATADIR": str(data), "ELECTOR_GRADES_DIR": "", "XDG_DATA_HOME": folder,
                       "LC_ALL": "C.UTF-8", "LANGUAGE": "", "TZ": "UTC"}
        result = subprocess.run([cli, *item.arguments, "--format=json"], cwd=folder, env=environment,
                                capture_output=True, text=True, check=False)
    if result.returncode == REFUSED:
        return []
    if result.returncode not in (0, 1, UNDECIDED):
        raise RuntimeError(f"{item.name}: {cli} ended with status {result.returncode}: {result.stderr.strip()}")
    if item.arguments[0] == "import":
        return read_diagnosis(json.loads(result.stdout))
    if item.arguments[0] == "grade":
        return read_grade(item, json.loads(result.stdout))
    # A search stops at its first violation, and a lock may have several. So any will do.
    return ["a violation"] if result.returncode == 1 else []
