#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Usage: campaign.py ELECTOR-CLI bugs | algorithms [SECONDS [ALGORITHM...]]

bugs: runs the default search with ten seeds on each shipped safety bug, and replays each saved run.
algorithms: runs the default search with one seed after the other, for 600 s of CPU time on each shipped algorithm."""

import collections
import itertools
import json
import subprocess
import sys
import tempfile

BUGS = [
    ("raft", "forgets-vote", "term-vote"),
    ("raft", "counts-stale-votes", "term-leader"),
    ("raft", "majority-of-live-nodes", "term-leader"),
    ("raft", "writes-alone", "writes"),
    ("raft", "ignores-log", "leader-completeness"),
    ("raft", "counts-rejections", "commit-majority"),
    ("raft", "commits-old-terms", "leader-completeness"),
    ("raft", "reads-before-commit", "linearizable"),
    ("raft", "local-reads", "linearizable"),
    ("raft", "uncommitted-reads", "linearizable"),
    ("ring", "non-replacing", "single-leader"),
    ("ring", "forward-everything", "single-leader"),
]
N_SEEDS = 10


def call(*arguments):
    return subprocess.run([sys.argv[1], *arguments, "--format=json"], stdout=subprocess.PIPE, check=False)


def fuzz(*arguments):
    return json.loads(call("fuzz", "--threads=1", *arguments).stdout)


def try_bugs():
    is_good = True
    for algorithm, rule, name in BUGS:
        times, sizes = [], []
        for seed in range(1, N_SEEDS + 1):
            with tempfile.TemporaryDirectory() as folder:
                result = fuzz("-a", algorithm, "--rule", rule, "-p", name, f"--seed={seed}", "--time=10s", "-o", folder)
                for failure in result["failures"]:
                    if failure["property"] == name and call("run", failure["file"], "--fail-on", name).returncode == 1:
                        times.append(result["cpu_us"] / 1e6)
                        sizes.append(len(failure["faults"]))
        print(f"{rule:24} {len(times)} of {N_SEEDS}, within {max(times, default=0):.2f} s, faults: {sorted(sizes)}")
        is_good &= len(times) >= N_SEEDS - 1
    return is_good


def try_algorithms(seconds="600", *names):
    is_good = True
    for name in names or [algorithm["id"] for algorithm in json.loads(call("list").stdout)["algorithms"]]:
        used, runs = 0.0, collections.Counter()
        for seed in itertools.takewhile(lambda _: used < float(seconds), itertools.count(1)):  # noqa: B023
            result = fuzz("-a", name, f"--seed={seed}")
            used += result["cpu_us"] / 1e6
            runs.update(result["runs"])
            if result["outcome"] != "nothing-found":
                print(f"{name}, seed {seed}: {result['verdict']}", flush=True)
                is_good = False
        print(f"{name}: {used:.0f} s, {dict(runs)}", flush=True)
    return is_good


if __name__ == "__main__":
    sys.exit(0 if {"bugs": try_bugs, "algorithms": try_algorithms}[sys.argv[2]](*sys.argv[3:]) else 1)
