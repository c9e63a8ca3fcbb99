#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Usage: presets.py ELECTOR-CLI [OTHER-CLI]

Prints the CPU time and peak memory of each preset's forecast with five members and the defaults; medians of three
rounds. The targets are 3 s and 100 MB for etcd, and 30 s for any preset. Beside 1.9.0 as the other program,
they are 0.4 of its time for MongoDB and Kubernetes, and no more than its time for kafka-partition.

Two more forecasts follow. ZooKeeper with seven members shows whether the states of its Python program multiply; its
target is a quarter of the time of 1.11.0. The target for etcd with three members and packet loss is 3 s."""

import os
import statistics
import subprocess
import sys

PRESETS = "etcd", "mongodb", "zookeeper", "kafka", "kafka-partition", "kubernetes"
FORECASTS = [(preset, preset, "--nodes=5") for preset in PRESETS] + [
    ("zookeeper, 7", "zookeeper", "--nodes=7"),
    ("etcd, packet loss", "etcd", "--fault=packet-loss 30%"),
]


def measure(cli, preset, option):
    with subprocess.Popen([cli, "forecast", preset, option], stdout=subprocess.DEVNULL) as process:
        _, status, usage = os.wait4(process.pid, 0)
    assert status == 0, preset
    return usage.ru_utime + usage.ru_stime, usage.ru_maxrss * 1024 / 1e6


def main():
    for name, preset, option in FORECASTS:
        medians = [[statistics.median(values) for values in zip(*(measure(cli, preset, option) for _ in range(3)))]
                   for cli in sys.argv[1:]]
        print(f"{name:18}", *(f"{seconds:6.2f} s {megabytes:4.0f} MB" for seconds, megabytes in medians), flush=True)


if __name__ == "__main__":
    main()
