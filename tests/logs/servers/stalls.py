# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the leader changes per stall of a real etcd with the preset's: stalls.py ELECTOR_CLI [SECONDS]

Each of three members is stopped with SIGSTOP as the fault "stall" pauses a node: for a fixed time, with exponential
gaps. The clusters run on 127.0.0.1. Fails if the two rates differ by more than a factor of two.
With --recorded in place of SECONDS, no etcd runs, and the preset is compared with the figures in the manual."""

import json
import os
import random
import re
import signal
import socket
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path

from cluster import MEMBERS
from systems.etcd import command, version

MANUAL = Path(__file__).resolve().parents[3] / "docs" / "comparisons.md"

# At 1.3 s, the number of changes depends on which timeouts the followers happen to draw, and varies widely.
N_CLUSTERS = {0.7: 1, 1.3: 6, 2.5: 1}
DURATIONS = tuple(N_CLUSTERS)
INTERVAL = 10
WARM_UP = 10
MAX_WARM_UPS = 6
SECONDS = 900
SEEDS = range(1, 21)


def find_free_ports(count):
    with ExitStack() as stack:
        listeners = [stack.enter_context(socket.create_server(("127.0.0.1", 0))) for _ in range(count)]
        return [listener.getsockname()[1] for listener in listeners]


def stall(process, duration, end, seed):
    """Stalls a process until the time `end`, and returns how often."""
    gaps = random.Random(seed)
    count = 0
    while time.monotonic() + (gap := gaps.expovariate(1 / (INTERVAL - duration))) + duration < end:
        time.sleep(gap)
        process.send_signal(signal.SIGSTOP)
        time.sleep(duration)
        process.send_signal(signal.SIGCONT)
        count += 1
    return count


def count_elections(folder):
    return sum(log.read_text().count("became leader at term") for log in folder.glob("*.log"))


def measure_etcd(duration, seconds, ports, number):
    """Returns the numbers of leader changes and of stalls."""
    peers = dict(zip(MEMBERS, ports))
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        processes = []
        for member, client in zip(MEMBERS, ports[len(MEMBERS):]):
            log = stack.enter_context((folder / f"{member}.log").open("w"))
            process = subprocess.Popen([*command(member, client, peers), "--pre-vote=true"], cwd=folder, stderr=log)
            processes.append(stack.enter_context(process))
            stack.callback(process.kill)
        for _ in range(MAX_WARM_UPS):
            time.sleep(WARM_UP)
            if before := count_elections(folder):
                break
        assert before > 0, "etcd has elected no leader"
        end = time.monotonic() + seconds
        with ThreadPoolExecutor(len(MEMBERS)) as pool:
            counts = [pool.submit(stall, process, duration, end, f"{duration} {number} {member}")
                      for member, process in zip(MEMBERS, processes)]
        time.sleep(WARM_UP)
        return count_elections(folder) - before, sum(count.result() for count in counts)


def measure_preset(cli, duration, seconds):
    """Likewise, with the settings of the scenario "etcd", in one run for each seed. The runs are as long as etcd's,
    because changes become rarer once the followers have drawn long timeouts."""
    def run(*options):
        return subprocess.check_output([cli, "run", "--no-outlook", *options], encoding="utf-8",
                                       env={**os.environ, "LC_ALL": "C.UTF-8", "LANGUAGE": ""})

    preset = json.loads(run("scenarios/etcd", "--format=json", "--until=0s").splitlines()[0])
    text = "".join(run("--algorithm=raft", f"--nodes={len(MEMBERS)}", f"--seed={seed}", "--set=delay=2ms..4ms",
                       f"--until={WARM_UP + seconds}s", f"--since={WARM_UP}s",
                       f"--fault={WARM_UP}s stall {duration}s every {INTERVAL}s",
                       *(f"--rule={rule}" for rule in preset["rules"]),
                       *(f"--set={name}={value}" for name, value in preset["parameters"].items())) for seed in SEEDS)
    changes = re.findall(r"^Leaders elected: (\d+)$", text, re.MULTILINE)
    assert len(changes) == len(SEEDS)
    return sum(map(int, changes)), text.count(" stalls.\n")


def agree(real, preset):
    """Whether the preset's rate is within a factor of two of etcd's. Less than one change counts as none."""
    changes, expected = real[0], preset[0] / preset[1] * real[1]
    return changes / 2 <= expected <= 2 * changes or changes == 0 and expected < 1


def read_recorded():
    """Returns the numbers of leader changes and of stalls for each duration, from the manual's column for etcd."""
    text = MANUAL.read_text(encoding="utf-8").replace(",", "")
    return {duration: tuple(map(int, re.search(rf"(?m)^\| {duration} s \|[^|]*?(\d+) of (\d+)", text).groups()))
            for duration in DURATIONS}


def measure_all(seconds):
    """Likewise, from a real etcd."""
    size = 2 * len(MEMBERS)
    clusters = [duration for duration in DURATIONS for _ in range(N_CLUSTERS[duration])]
    ports = find_free_ports(size * len(clusters))
    with ThreadPoolExecutor(len(clusters)) as pool:
        results = [pool.submit(measure_etcd, duration, seconds, ports[i * size:(i + 1) * size], i)
                   for i, duration in enumerate(clusters)]
    rows = dict.fromkeys(DURATIONS, (0, 0))
    for duration, result in zip(clusters, results):
        changes, stalls = result.result()
        print(f"# {duration} s: {changes} of {stalls} in one cluster")
        rows[duration] = rows[duration][0] + changes, rows[duration][1] + stalls
    return rows


def main():
    is_recorded = sys.argv[2:] == ["--recorded"]
    seconds = SECONDS if is_recorded or len(sys.argv) < 3 else int(sys.argv[2])
    rows = read_recorded() if is_recorded else measure_all(seconds)
    print(f"Leader changes per stall, with {'the recorded etcd' if is_recorded else version()}")
    agrees = True
    for duration, real in rows.items():
        preset = measure_preset(sys.argv[1], duration, seconds)
        for name, (changes, stalls) in ("etcd", real), ("preset", preset):
            print(f"{duration} s  {name:6}  {changes / stalls:.3f}  ({changes} of {stalls})", flush=True)
        agrees &= agree(real, preset)
    return 0 if agrees else 1


if __name__ == "__main__":
    sys.exit(main())
