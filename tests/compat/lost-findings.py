#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lists what an older elector-cli finds in the inputs of findings.py, and a newer one does not.

The exit status is 1 if a finding is lost that false-alarms.txt does not list."""

import argparse
import hashlib
import json
import os
import sys
from collections import Counter
from pathlib import Path

sys.dont_write_bytecode = True

import findings  # noqa: E402


def find_data(cli):
    """Assignments and log formats are part of a release, so each build must run with its own."""
    for folder in cli.parents:
        info = folder / "meson-info" / "meson-info.json"
        if info.exists():
            return Path(json.loads(info.read_text())["directories"]["source"], "data")
    raise RuntimeError(f"{cli} is not in a build folder of Meson")


def collect(cli, inputs, cache):
    """Returns the findings by input name. They are saved one by one, and reused while build and input are the same."""
    cli = cli.resolve(strict=True)
    data = find_data(cli)
    build = hashlib.sha256(Path(findings.__file__).read_bytes())  # That module decides the form of a finding.
    for path in cli, *sorted(data.glob("assignments/*.*")), *sorted(data.glob("systems/*.*")):
        build.update(path.read_bytes())
    cache.mkdir(parents=True, exist_ok=True)
    with open(cache / f"{build.hexdigest()[:16]}.jsonl", "a+", buffering=1) as file:
        file.seek(0)
        saved = {row["digest"]: row["findings"] for row in map(json.loads, file)}
        missing = [item for item in inputs if item.digest() not in saved]
        print(f"{cli}: running {len(missing)} of {len(inputs)} inputs; findings in {file.name}", flush=True)
        for item in missing:
            found = saved[item.digest()] = findings.find(cli, data, item)
            file.write(json.dumps({"input": item.name, "findings": found, "digest": item.digest()}) + "\n")
    return {item.name: Counter(saved[item.digest()]) for item in inputs}


def read_false_alarms(path):
    """Returns the reasons for each "INPUT: FINDING"."""
    reasons = {}
    for number, line in enumerate(path.read_text().splitlines(), 1):
        if line and not line.startswith("#"):
            finding, _, reason = line.partition(" | ")
            if not reason.strip():
                raise RuntimeError(f"{path}:{number}: expected INPUT: FINDING | REASON")
            reasons.setdefault(finding, []).append(reason)
    return reasons


def compare(old, new, false_alarms):
    """Prints the losses, and returns their number. A line of the list excuses one occurrence of a finding."""
    n_lost = 0
    for name in old:
        for finding in (old[name] - new[name]).elements():
            reasons = false_alarms.get(f"{name}: {finding}")
            if not reasons and finding.startswith("warning "):
                reasons = false_alarms.get(f"{name}: {finding.partition(' of ')[0]}")
            reason = reasons.pop() if reasons else None
            print(f"false alarm {name}: {finding} | {reason}" if reason else f"LOST {name}: {finding}")
            n_lost += reason is None
        if not name.startswith("logs/") and not old[name] and not new[name]:
            print(f"neither build finds anything in {name}")
    n_old, n_new = (sum(sum(found.values()) for found in build.values()) for build in (old, new))
    print(f"{len(old)} inputs; findings: {n_old} before, {n_new} now, {n_lost} lost")
    if n_old == 0:
        raise RuntimeError("the older build finds nothing, so there is nothing to compare")
    return n_lost


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("old", type=Path, nargs="?", default=os.environ.get("ELECTOR_OLD_CLI"),
                        help="the older elector-cli, in its build folder; by default $ELECTOR_OLD_CLI")
    parser.add_argument("new", type=Path, help="the newer one")
    parser.add_argument("--cache", type=Path, required=True, metavar="FOLDER", help="keeps each build's findings")
    parser.add_argument("--only", default="", metavar="PREFIX", help="selects inputs by name, like grade/raft/")
    parser.add_argument("--false-alarms", type=Path, default=Path(__file__).with_name("false-alarms.txt"))
    options = parser.parse_args()
    if options.old is None:
        parser.error("set ELECTOR_OLD_CLI to the absolute path of the older elector-cli")
    try:
        false_alarms = read_false_alarms(options.false_alarms)
        inputs = findings.list_inputs(options.only)
        old, new = (collect(cli, inputs, options.cache) for cli in (options.old, options.new))
        return 1 if compare(old, new, false_alarms) else 0
    except (OSError, RuntimeError) as error:
        parser.exit(2, f"{parser.prog}: {error}\n")


if __name__ == "__main__":
    sys.exit(main())
