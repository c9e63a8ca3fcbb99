# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the failover of etcd's Raft library with the preset: etcd_failover.py ELECTOR_CLI ETCD_RAFT RUNS

Five nodes run with the preset's network. Node 5 leads, and crashes at a random time. A failover lasts until another
node leads. Its messages are the requests for pre-votes and votes, and their replies, that are sent until then."""

import json
import random
import statistics
import subprocess
import sys


def measure_failover(call, options, crash):
    """Returns milliseconds and messages. Most failovers are over within the first, short run."""
    for until in '2s', '20s':
        output = call('run', '--format=json', '--nodes=5', '--set=delay=2ms..4ms', f'--until={until}',
                      f'--since={crash}us', '--fault=0s campaign 5', f'--fault={crash}us crash 5', *options)[1]
        n_messages = 0
        for record in map(json.loads, output.splitlines()[1:-1]):
            if record.get('role') == 'leader':
                return (record['time_us'] - crash) / 1000, n_messages
            n_messages += record['kind'] == 'send' and 'VOTE' in record['message']
    raise AssertionError(f'no failover with {options}')


def measure_failovers(call, algorithm, n_runs):
    """algorithm is an option, or None for the preset's own."""
    times = random.Random(1)
    options = [algorithm] if algorithm else read_preset(call)
    return [measure_failover(call, [*options, f'--seed={seed}'], times.randrange(300_000, 400_000))
            for seed in range(1, n_runs + 1)]


def read_preset(call):
    run = json.loads(call('run', 'scenarios/etcd', '--format=json', '--until=0s')[1].splitlines()[0])
    return ['--algorithm=raft', *(f'--rule={rule}' for rule in run['rules']),
            *(f'--set={name}={value}' for name, value in run['parameters'].items())]


def main():
    def call(*arguments):
        return 0, subprocess.check_output([sys.argv[1], *arguments]), b''

    print(f'{"":8} {"median, ms":>11} {"mean, ms":>9} {"90 %, ms":>9} {"messages":>9}')
    for name, algorithm in ('library', f'--algorithm=exec:{sys.argv[2]} -pre-vote -check-quorum'), ('preset', None):
        times, messages = zip(*measure_failovers(call, algorithm, int(sys.argv[3])))
        print(f'{name:8} {statistics.median(times):11.0f} {statistics.mean(times):9.0f} '
              f'{statistics.quantiles(times, n=10)[-1]:9.0f} {statistics.mean(messages):9.1f}', flush=True)


if __name__ == '__main__':
    main()
