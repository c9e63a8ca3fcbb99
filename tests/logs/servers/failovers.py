# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the failover times of real Kafka controllers with those of the preset `kafka`.

A failover lasts from the kill, or from the resignation of a leader that is stopped, until the next election is won.
"""

import json
import random
import statistics
import subprocess

from systems.kafka import logged_time

COUNTS = {"kill": 50, "terminate": 40}
SIMULATED_FAULTS = {"kill": "crash", "terminate": "shutdown"}
RUNS = 200
TOLERANCE = 0.1


def plan(seed):
    """Each fault lasts until the failover is complete, so that no starting JVM slows it down."""
    steps = [(kind, None) for kind, count in COUNTS.items() for _ in range(count)]
    random.Random(seed).shuffle(steps)
    return steps


def measure(folder, recording):
    """Returns the failover times in a recording, in seconds, by the kind of fault."""
    times = {kind: [] for kind in COUNTS}
    resignations = {member: [logged_time(line) for line in (folder / f"{member}.log").read_text().splitlines()
                             if "Completed transition to Resigned" in line] for member in recording["aliases"]}
    for fault in recording["faults"]:
        start = fault["start"]
        if fault["kind"] == "terminate":
            start = min(time for time in resignations[fault["leader_before"]] if time >= start)
        won = min(election["time"] for election in recording["logged_elections"] if election["time"] >= start)
        times[fault["kind"]].append(round(won - start, 3))
    return times


def simulate(cli, kind, seed):
    """Returns the failover time of one run. The fault strikes at a random time between two fetches."""
    start = random.Random(seed).randrange(3_000_000, 3_500_000)
    result = subprocess.run([cli, "run", "scenarios/kafka", f"--seed={seed}", "--format=json", "--until=15s",
                             f"--fault={start}us {SIMULATED_FAULTS[kind]} 3"], capture_output=True, text=True)
    if result.returncode != 0:
        raise RuntimeError(f"elector-cli exited with {result.returncode}: {result.stderr.strip()}")
    wins = [record for record in map(json.loads, result.stdout.splitlines()) if record.get("role") == "leader"]
    if [win["node"] for win in wins if win["time_us"] < start] != [3] or len(wins) < 2:
        raise RuntimeError(f"with seed {seed}, node 3 is not the first leader, or has no successor")
    return (wins[1]["time_us"] - start) / 1e6


def summary(times):
    deciles = statistics.quantiles(times, n=10, method="inclusive")
    return (f"{len(times)} runs, p10 {deciles[0]:.3f} s, median {deciles[4]:.3f} s, p90 {deciles[8]:.3f} s, "
            f"max {max(times):.3f} s")


def compare(cli, measured):
    """Prints both distributions, and returns whether each median of the preset is close to the measured one."""
    passed = True
    for kind in COUNTS:
        simulated = [simulate(cli, kind, seed) for seed in range(1, RUNS + 1)]
        error = statistics.median(simulated) / statistics.median(measured[kind]) - 1
        print(f"{kind}: the preset's median differs by {error:+.1%}", f"server: {summary(measured[kind])}",
              f"preset: {summary(simulated)}", sep="\n  ")
        passed &= abs(error) <= TOLERANCE
    return passed
