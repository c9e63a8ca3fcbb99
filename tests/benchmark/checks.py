#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Usage: checks.py ELECTOR-CLI

Prints the verdict, the times and the peak memory of "check NAME" for each algorithm and product that "list" names, on
one thread; medians of three rounds. The target is a verdict or a refusal within 5 s and 256 MB.

The elapsed time is what counts, because the CPU time leaves out the process of an algorithm in Python."""

import json
import os
import statistics
import subprocess
import sys
import time

SECONDS, MEGABYTES = 5, 256
VERDICTS = {0: "holds", 1: "found", 2: "refused"}


def list_names(cli):
    return [item["id"] for topic in ("algorithms", "presets")
            for item in json.loads(subprocess.check_output([cli, "list", topic, "--json"]))[topic]]


def measure(cli, name):
    start = time.monotonic()
    with subprocess.Popen([cli, "check", name, "--threads=1"], stdout=subprocess.DEVNULL,
                          stderr=subprocess.DEVNULL) as process:
        _, status, usage = os.wait4(process.pid, 0)
    return (os.waitstatus_to_exitcode(status), time.monotonic() - start, usage.ru_utime + usage.ru_stime,
            usage.ru_maxrss * 1024 / 1e6)


def main(cli):
    print(f"{'':20} {'verdict':8} {'elapsed':>8} {'CPU':>8} {'memory':>8}")
    for name in dict.fromkeys(list_names(cli)):
        status, elapsed, cpu, megabytes = map(statistics.median, zip(*(measure(cli, name) for _ in range(3))))
        meets_target = status in VERDICTS and elapsed <= SECONDS and megabytes <= MEGABYTES
        print(f"{name:20} {VERDICTS.get(status, 'none'):8} {elapsed:6.2f} s {cpu:6.2f} s {megabytes:5.0f} MB"
              f"{'' if meets_target else '  misses the target'}", flush=True)


if __name__ == "__main__":
    main(*sys.argv[1:])
