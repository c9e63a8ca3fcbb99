#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Usage: kafka-losses.py ELECTOR-CLI

Prints the CPU seconds in which fuzz finds a lost write with each option of kafka-partition, for five seeds. The target
is 5 s. It fails if a loss is missed."""

import json
import os
import subprocess
import sys


def search(cli, option, seed):
    before = os.times()
    result = subprocess.run([cli, "fuzz", "-a", "kafka-partition", f"--rule={option}", "-p", "writes", f"--seed={seed}",
                             "--format=json"], stdout=subprocess.PIPE, check=False)
    after = os.times()
    assert [failure["property"] for failure in json.loads(result.stdout)["failures"]] == ["writes"], (option, seed)
    return after.children_user + after.children_system - before.children_user - before.children_system


if __name__ == "__main__":
    for name in "unclean-election", "acks-one":
        print(f"{name:18}", *(f"{search(sys.argv[1], name, number):5.2f} s" for number in range(1, 6)), flush=True)
