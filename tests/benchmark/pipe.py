#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""How many steps per second of CPU time programs make through the pipe: pipe.py BENCH_PIPE

Only steps that are not in the cache count. The time is that of both processes, with the tests of determinism."""

import os
import pathlib
import shlex
import shutil
import statistics
import subprocess
import sys
import tempfile

ROOT = pathlib.Path(__file__).resolve().parents[2]
GOPATH = '/usr/share/gocode'
ROUNDS = 3
STEPS = 10000


def list_programs(folder):
    yield 'Python API, Raft listing', str(ROOT / 'data/listings/raft_election.py')
    yield 'Python, stateful', 'exec:' + shlex.join([sys.executable, str(ROOT / 'tests/script/stateful-program.py')])
    if not shutil.which('go'):
        return
    adapters = ROOT / 'data/adapters'
    environment = {**os.environ, 'GO111MODULE': 'off', 'GOPATH': GOPATH}
    subprocess.run(['go', 'build', '-o', f'{folder}/bully', 'bully.go', 'elector.go'], cwd=adapters / 'go', check=True)
    yield 'Go adapter, bully', f'exec:{folder}/bully'
    if os.path.exists(f'{GOPATH}/src/go.etcd.io/etcd/raft/rawnode.go'):
        subprocess.run(['go', 'build', '-o', f'{folder}/etcd-raft', 'etcd-raft.go'], cwd=adapters / 'etcd',
                       env=environment, check=True)
        yield 'Go, stateful, etcd', f'exec:{folder}/etcd-raft -pre-vote -check-quorum'


def measure(bench, algorithm):
    """Returns the microseconds per step in Elector and in the program."""
    n_steps, own, child = map(int, subprocess.check_output([bench, algorithm, str(STEPS)]).split())
    return own / n_steps, child / n_steps


def main():
    print(f'{"":26} {"Elector, µs":>12} {"program, µs":>12} {"steps/s":>9}')
    with tempfile.TemporaryDirectory() as folder:
        for name, algorithm in list_programs(folder):
            own, child = map(statistics.median, zip(*(measure(sys.argv[1], algorithm) for _ in range(ROUNDS))))
            print(f'{name:26} {own:12.1f} {child:12.1f} {1e6 / (own + child):9.0f}', flush=True)


main()
