#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures the log diagnosis beside grep, and how it scales with elections: bench-import.py ELECTOR_CLI"""

import os
import statistics
import subprocess
import sys
import tempfile
from datetime import datetime, timedelta
from pathlib import Path

ROUNDS = 3
LARGE_LOG_BYTES = 10 ** 9
IDS = ("8e9e05c52164694d", "91bc3c398fb3c146", "fd422379fda50e48")
START = datetime(2031, 3, 1)


def measure(*command):
    """Returns the median CPU seconds and the peak memory in MB of a command."""
    times, peak = [], 0
    for _ in range(ROUNDS):
        with tempfile.TemporaryFile() as output:
            process = subprocess.Popen(command, stdout=output)
            _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
        if process.returncode != 0:
            sys.exit(f"{command[0]} exited with {process.returncode}")
        times.append(usage.ru_utime + usage.ru_stime)
        peak = max(peak, usage.ru_maxrss)
    return statistics.median(times), peak * 1024 / 1e6


def line(seconds, message, fields=""):
    time = (START + timedelta(seconds=seconds)).isoformat(timespec="milliseconds")
    return f'{{"level":"info","ts":"{time}Z","caller":"etcdserver/server.go:163","msg":"{message}"{fields}}}\n'


def election(seconds, term, member):
    """Returns what a member logs when the next one in turn replaces the leader."""
    node, old, new = IDS[member], IDS[(term - 1) % 3], IDS[term % 3]
    if node == new:
        messages = [f"{node} is starting a new election at term {term - 1}", f"{node} became candidate at term {term}",
                    f"raft.node: {node} lost leader {old} at term {term}", f"{node} became leader at term {term}"]
    elif node == old:
        seconds += 3
        messages = [f"{node} [term: {term - 1}] received a MsgApp message with higher term from {new} [term: {term}]",
                    f"{node} became follower at term {term}"]
    else:
        messages = [f"{node} [logterm: 1, index: 9, vote: 0] cast MsgVote for {new} [logterm: 1, index: 9] "
                    f"at term {term}", f"raft.node: {node} lost leader {old} at term {term}"]
    messages.append(f"raft.node: {node} elected leader {new} at term {term}")
    return "".join(line(seconds, message) for message in messages)


def write_large_log(path, message, fields):
    """Writes one member's log with an election after every thousand other lines. Returns the number of lines."""
    n_lines = 0
    with open(path, "w", encoding="utf-8") as stream:
        for term in range(2, sys.maxsize):
            block = election(20 * term, term, 0) + "".join(
                line(20 * term + 4 + second, message, fields) * 100 for second in range(10))
            stream.write(block)
            n_lines += block.count("\n")
            if stream.tell() >= LARGE_LOG_BYTES:
                return n_lines


def print_throughput(cli, folder):
    workloads = {
        "slow requests": ("apply request took too long",
                          ',"took":"180ms","expected-duration":"100ms","prefix":"read-only range ",'
                          '"request":"key:\\"/registry/pods/default/web-17\\" "'),
        "unreachable peer": ("prober detected unhealthy status",
                             f',"remote-peer-id":"{IDS[1]}","rtt":"0s",'
                             '"error":"dial tcp 192.0.2.2:2380: connect: connection refused"'),
    }
    print(f"{'1 GB log of':18}{'lines':>10}{'lines/s':>12}{'MB':>6}{'grep lines/s':>14}")
    for name, (message, fields) in workloads.items():
        path = folder / "member.log"
        n_lines = write_large_log(path, message, fields)
        seconds, memory = measure(cli, "import", "--why", path)
        grep, _ = measure("grep", "-c", "candidate", path)
        print(f"{name:18}{n_lines:10}{n_lines / seconds:12.0f}{memory:6.0f}{n_lines / grep:14.0f}", flush=True)
        path.unlink()


def print_scaling(cli, folder):
    print(f"\n{'elections':>10}{'text s':>10}{'JSON s':>10}{'MB':>6}")
    for n_elections in (10_000, 100_000):
        paths = [folder / f"n{member + 1}.log" for member in range(3)]
        for member, path in enumerate(paths):
            with open(path, "w", encoding="utf-8") as stream:
                stream.writelines(election(10 * term, term, member) for term in range(2, n_elections + 2))
        text, memory = measure(cli, "import", "--why", *paths)
        as_json, _ = measure(cli, "import", "--why", "--format=json", *paths)
        print(f"{n_elections:10}{text:10.2f}{as_json:10.2f}{memory:6.0f}", flush=True)


def main(cli):
    with tempfile.TemporaryDirectory() as folder:
        print_throughput(cli, Path(folder))
        print_scaling(cli, Path(folder))


if __name__ == "__main__":
    main(*sys.argv[1:])
