#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures the checker: bench-explorer.py ELECTOR_CLI

Prints its speed on one core and on all, and the memory per state. If Spin and a C compiler are installed, Spin searches
the same system, raft-election.pml, and like is compared with like: whole states with whole states, and fingerprints
with Spin's hash compaction. Times are CPU seconds of the whole process, except for the gain from more cores, which is
in elapsed time. Memory is the peak resident size. The comparison alternates its searches for many rounds and prints
quartiles, because single ratios vary widely on a shared machine.
"""

import json
import os
import re
import shutil
import statistics
import subprocess
import sys
import tempfile
import time
from collections import namedtuple
from functools import partial

HERE = os.path.dirname(os.path.abspath(__file__))
ROUNDS = 3
ROUNDS_WITH_SPIN = 31
SHARED = ['--algorithm=raft', '--no-symmetry', '--property=term-leader', '--pending=3', '--memory=8192']
# Spin allocates its stack and its hash table up front, so larger ones would only count against it. These are the
# smallest stack that its search fits in, and the smallest table with a slot for each state.
SPIN_OPTIONS = ['-m71', '-w19']
# How states are stored: the name, Spin's compiler flags, and Elector's options.
STORES = [('whole states', [], ['--exact']), ('hash compaction', ['-DHC4'], [])]
SEEDED = ['--algorithm=raft', '--rule=forgets-vote', '--property=term-leader']
TERM_LEADER = ['--algorithm=raft', '--property=term-leader']
CASES = [
    ('raft, 5, any messages', TERM_LEADER + ['--nodes=5']),
    ('raft, 7, any messages', TERM_LEADER + ['--nodes=7']),
    ('bully, 5, any messages', ['--nodes=5', '--property=availability']),
    ('raft, 3, in lockstep', ['--algorithm=raft', '--assume=lockstep', '--property=availability']),
    ('bully, 4 nodes, in time', ['--assume=sync', '--at-rest', '--nodes=4']),
]

Sample = namedtuple('Sample', 'cpu size states')


def run(command, cwd=None):
    """CPU seconds, elapsed seconds, peak resident size in bytes, and the output.

    A child inherits this script's peak size, so smaller programs appear to be as large as that.
    """
    with tempfile.TemporaryFile() as output:
        began = time.monotonic()
        process = subprocess.Popen(command, stdout=output, stderr=subprocess.DEVNULL, cwd=cwd)
        _pid, _status, usage = os.wait4(process.pid, 0)
        elapsed = time.monotonic() - began
        process.returncode = 0
        output.seek(0)
        return usage.ru_utime + usage.ru_stime, elapsed, usage.ru_maxrss * 1024, output.read().decode()


def check(cli, options):
    cpu, elapsed, size, output = run([cli, 'check', '--format=json', *options])
    return cpu, elapsed, size, json.loads(output)


def build_spin(folder, compiler, flags):
    """Returns the path of Spin's verifier for the shared system."""
    program = os.path.join(folder, 'pan' + ''.join(flags))
    shutil.copy(os.path.join(HERE, 'raft-election.pml'), folder)
    subprocess.run(['spin', '-a', '-DN=3', '-DTERMS=2', '-DPENDING=3', '-DCRASHES=1', 'raft-election.pml'],
                   cwd=folder, check=True, stdout=subprocess.DEVNULL)
    subprocess.run([compiler, '-O2', '-w', '-DSAFETY', '-DNOREDUCE', *flags, '-o', program, 'pan.c'], cwd=folder,
                   check=True)
    return program


def run_spin(program):
    cpu, _elapsed, size, output = run([program, *SPIN_OPTIONS], cwd=os.path.dirname(program))
    if 'max search depth too small' in output or 'errors: 0' not in output:
        sys.exit(f'Spin did not finish its search:\n{output}')
    return Sample(cpu, size, int(re.search(r'(\d+) states, stored', output).group(1)))


def run_elector(cli, options):
    cpu, _elapsed, size, found = check(cli, options + ['--threads=1'])
    return Sample(cpu, size, found['states'])


def print_row(name, states, steps, cpu, size):
    print(f'{name:26} {states:12,} {steps:13,} {cpu:8.2f} {states / cpu / 1e6:10.2f} {cpu / steps * 1e9:8.0f} '
          f'{size / states:8.1f}')


def compare(cli, folder):
    compiler = shutil.which('cc') or shutil.which('gcc')
    if shutil.which('spin') is None or compiler is None:
        print('Spin is not installed: nothing to compare with.')
        return
    searches = {}
    for store, flags, options in STORES:
        searches['Spin', store] = partial(run_spin, build_spin(folder, compiler, flags))
        searches['Elector', store] = partial(run_elector, cli, SHARED + options)
    searches['Elector', 'with symmetry'] = partial(run_elector, cli, [o for o in SHARED if o != '--no-symmetry'])
    searches['Elector', 'any messages'] = partial(run_elector, cli, TERM_LEADER + ['--nodes=3'])
    rounds = [{key: search() for key, search in searches.items()} for _ in range(ROUNDS_WITH_SPIN)]

    # Spin also counts its own initial state. Its hash compaction may miss states, so only whole states must agree.
    theirs, ours = (rounds[0][tool, 'whole states'].states for tool in ('Spin', 'Elector'))
    if theirs != ours + 1:
        sys.exit(f'Spin finds {theirs} states, and not {ours} and its initial one')
    print(f'\n{"raft, 3 nodes":26} {"states":>12} {"CPU s":>8} {"peak MiB":>9}')
    for key in searches:
        cpu, size, states = map(statistics.median, zip(*(each[key] for each in rounds)))
        print(f'{", ".join(key):26} {states:12,} {cpu:8.2f} {size / 2**20:9.1f}')
    for store, _flags, _options in STORES:
        ratios = [each['Elector', store].cpu / each['Spin', store].cpu for each in rounds]
        low, middle, high = statistics.quantiles(ratios)
        print(f'CPU time of Elector / Spin, {store}: {middle:.2f} (quartiles {low:.2f} and {high:.2f})')


def main():
    cli = os.path.abspath(sys.argv[1])
    print(f'{"":26} {"states":>12} {"steps":>13} {"CPU s":>8} {"M states/s":>10} {"ns/step":>8} {"B/state":>8}')
    for name, options in CASES:
        runs = [check(cli, options + ['--threads=1']) for _ in range(ROUNDS)]
        _cpu, _elapsed, size, found = runs[0]
        print_row(name, found['states'], found['transitions'], statistics.median(cpu for cpu, *_ in runs), size)
    with tempfile.TemporaryDirectory() as folder:
        compare(cli, folder)
    alone = [check(cli, SHARED + ['--threads=1'])[3]['elapsed_us'] for _ in range(ROUNDS)]
    shared = [check(cli, SHARED)[3]['elapsed_us'] for _ in range(ROUNDS)]
    print(f'{os.cpu_count()} cores: {statistics.median(alone) / statistics.median(shared):.2f} times as fast as one')
    seeded = [check(cli, SEEDED) for _ in range(ROUNDS)]
    print(f'forgets-vote: found in {len(seeded[0][3]["steps"])} steps, after '
          f'{statistics.median(elapsed for _cpu, elapsed, *_ in seeded) * 1000:.0f} ms')


if __name__ == '__main__':
    main()
