#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Usage: reads.py ELECTOR-CLI

Prints the CPU time and peak memory of runs with many reads; medians of three rounds. The first three simulate and judge
100,000 operations each. Their target is 1 s for judging, which these figures include. The last is the longest
possible run; its memory must stay near the limit of 1 GiB for recorded events."""

import os
import statistics
import subprocess
import sys

STEADY = ('0s campaign 1', '1s writes 1ms', '1s reads 1ms')
ISOLATED = ('0s campaign 1', '1s isolate 1', '1s reads 1ms')
RUNS = {
    '100,000 operations, ReadIndex': (('-u', '51s'), STEADY),
    '100,000 operations, duplicates': (('-u', '51s', '--set=duplicate=5%'), STEADY),
    '100,000 operations, stale reads': (('-u', '51s', '--rule=local-reads'), (*STEADY, '20s isolate 3')),
    'an isolated leader, 1 h': (('-u', '3600s'), ISOLATED),
}


def measure(cli, options, faults):
    command = [cli, 'run', 'raft', '-n', '3', *options, *(f'--fault={fault}' for fault in faults)]
    with subprocess.Popen(command, stdout=subprocess.DEVNULL) as process:
        _, status, usage = os.wait4(process.pid, 0)
    assert status == 0, command
    return usage.ru_utime + usage.ru_stime, usage.ru_maxrss * 1024 / 1e6


def main():
    for name, run in RUNS.items():
        seconds, megabytes = map(statistics.median, zip(*(measure(sys.argv[1], *run) for _ in range(3))))
        print(f'{name:34} {seconds:6.2f} s {megabytes:5.0f} MB', flush=True)


if __name__ == '__main__':
    main()
