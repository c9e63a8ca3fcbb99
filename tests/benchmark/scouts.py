#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Usage: scouts.py ELECTOR-CLI [OTHER-CLI...]

Prints the elapsed time, the CPU time and the peak memory of searches that find nothing: on all cores, and on one core.
Several builds take turns. Run it on idle cores. The figures are medians of ELECTOR_ROUNDS rounds, by default three."""

import os
import pathlib
import statistics
import subprocess
import sys
import time

PROGRAMS = pathlib.Path(__file__).resolve().parent / 'programs'
DATA = pathlib.Path(__file__).resolve().parents[2] / 'data'
SEARCHES = {
    'grade raft-log': ('grade', 'raft-log', DATA / 'assignments/raft-log-reference.py'),
    'fuzz ack-by-position-fixed.py': ('fuzz', '-a', PROGRAMS / 'ack-by-position-fixed.py'),
    'fuzz refused-pre-vote-fixed.py': ('fuzz', '-a', PROGRAMS / 'refused-pre-vote-fixed.py'),
}


def measure(cli, arguments, cores):
    start = time.monotonic()
    with subprocess.Popen([cli, *arguments], stdout=subprocess.DEVNULL, env={**os.environ, 'ELECTOR_DATADIR': DATA},
                          preexec_fn=lambda: os.sched_setaffinity(0, cores)) as process:
        _, status, usage = os.wait4(process.pid, 0)
    assert status == 0, arguments
    return time.monotonic() - start, usage.ru_utime + usage.ru_stime, usage.ru_maxrss * 1024 / 1e6


def main():
    all_cores = os.sched_getaffinity(0)
    cases = [(cli, cores) for cli in sys.argv[1:] for cores in (all_cores, {max(all_cores)})]
    for name, arguments in SEARCHES.items():
        rounds = [[measure(cli, arguments, cores) for cli, cores in cases]
                  for _ in range(int(os.environ.get('ELECTOR_ROUNDS', '3')))]
        for (cli, cores), results in zip(cases, zip(*rounds)):
            elapsed, cpu, megabytes = map(statistics.median, zip(*results))
            print(f'{name:31} {len(cores):2} cores {elapsed:6.1f} s, CPU {cpu:6.1f} s {megabytes:5.0f} MB  {cli}',
                  flush=True)


if __name__ == '__main__':
    main()
