#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Usage: presets.py ELECTOR-CLI

Prints the CPU time and peak memory of each preset's forecast with five members and the defaults; medians of three
rounds. The targets are 3 s and 100 MB for etcd, and 30 s for any preset."""

import os
import statistics
import subprocess
import sys

PRESETS = "etcd", "mongodb", "zookeeper", "kafka", "kafka-partition", "kubernetes"


def measure(preset):
    with subprocess.Popen([sys.argv[1], "forecast", preset, "--nodes=5"], stdout=subprocess.DEVNULL) as process:
        _, status, usage = os.wait4(process.pid, 0)
    assert status == 0, preset
    return usage.ru_utime + usage.ru_stime, usage.ru_maxrss * 1024 / 1e6


def main():
    for preset in PRESETS:
        seconds, megabytes = map(statistics.median, zip(*(measure(preset) for _ in range(3))))
        print(f"{preset:18}{seconds:5.1f} s {megabytes:5.0f} MB", flush=True)


if __name__ == "__main__":
    main()
