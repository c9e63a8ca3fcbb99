#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures how time and memory grow with the input, and checks the limits: scaling.py ELECTOR_CLI

Every command runs with 2 GB of address space. The script fails if one crashes or ends with the wrong status, and never
because of a time.
"""

import os
import resource
import subprocess
import sys
import tempfile
from pathlib import Path

ADDRESS_SPACE = 2_000_000 * 1024
HEADER = '[elector]\nversion=1\n'


def limit_memory():
    resource.setrlimit(resource.RLIMIT_AS, (ADDRESS_SPACE, ADDRESS_SPACE))


def measure(cli, arguments):
    """Returns the exit status, the CPU seconds, the peak memory in MB and the last message of a command."""
    with subprocess.Popen([cli, *arguments], stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, encoding='utf-8',
                          preexec_fn=limit_memory) as process:
        lines = process.stderr.read().splitlines()
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
    return process.returncode, usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024, ''.join(lines[-1:])


def write(text):
    Path('input.elector').write_text(text, encoding='utf-8')
    return 'input.elector'


def list_faults(count):
    return ''.join(f'{i + 1}={i + 1}ms loss {i % 2 + 1}%\n' for i in range(count))


def write_scenario(n_faults):
    return write(f'{HEADER}[run]\nuntil={n_faults}ms\n[faults]\n{list_faults(n_faults)}')


def write_run(n_actions):
    return write(f'[elector]\nversion=2\n[branch 1]\n{list_faults(n_actions)}')


def write_branches(count):
    return write('[elector]\nversion=2\n' + ''.join(f'[branch {i + 1}]\n1=1s crash 1\n' for i in range(count)))


def write_experiment(n_values, n_faults):
    values = ','.join(f'{i + 1}ms' for i in range(n_values))
    return write(f'{HEADER}[faults]\n{list_faults(n_faults)}[experiment]\nmeasure=elections\nruns=1\n'
                 f'sweep=delay\nvalues={values}\n')


def write_shard(n_runs):
    """Returns a well-formed file with this many values, which is too large to be read."""
    return write('{"elector_shard": 2, "settings": [{"values": [' + '1,' * n_runs + '1]}]}')


def raft(size):
    return ['-a', 'raft', '-n', '40', '-u', f'{size * 60}s']


STALLS = ['-f', '0s stall 1ms every 2ms']

GROWTH = {
    'run --beats, 1 min of 40 nodes': lambda size: ['run', *raft(size), '--beats'],
    'run --beats, 100 ms of stalls of 100 nodes': lambda size: [
        'run', '-a', 'raft', '-n', str(size * 100), '-u', '100ms', '--beats', '--no-outlook', *STALLS],
    'run --format=json, 6 s of 40 nodes': lambda size: ['run', *raft(size / 10), '--format=json'],
    'draw, timeline, 1 min of 40 nodes': lambda size: ['draw', *raft(size), '-o', 'x.svg'],
    'draw, web page, same run': lambda size: ['draw', *raft(size), '-o', 'x.html'],
    'draw --all, CSV, same run': lambda size: ['draw', *raft(size), '--all', '-o', 'x.csv'],
    'draw --all, Mermaid, same run': lambda size: ['draw', *raft(size), '--all', '-o', 'x.mmd'],
    'scenario of 10,000 faults, as JSON': lambda size: ['run', write_scenario(size * 10_000), '--format=json'],
    'saved run of 10,000 actions': lambda size: ['run', write_run(size * 10_000)],
    'saved run of 10,000 actions, as JSON': lambda size: ['run', write_run(size * 10_000), '--format=json'],
    'saved run of 1000 branches': lambda size: ['run', write_branches(size * 1000)],
    'experiment, 1000 runs': lambda size: ['experiment', 'raft-timeouts', f'--runs={size * 1000}', '-j', '1'],
}

STORM = ['-n', '30', '--rule', 'restart-while-running', '-f', '1s crash 30']
LONG = ['-a', 'raft', '-n', '200', '-u', '60min']

PAST_LIMITS = {
    'trace, CSV': lambda: ['draw', *LONG, '-o', 'x.csv'],
    'trace, web page': lambda: ['draw', *LONG, '-o', 'x.html'],
    'trace, timeline': lambda: ['draw', *LONG, '-o', 'x.svg'],
    'key events': lambda: ['run', '-a', 'raft', '-n', '3', '-u', '60min', '--beats', *STALLS],
    'events in an export': lambda: ['draw', *raft(50), '--all', '-o', 'x.txt'],
    'messages in flight, draw': lambda: ['draw', *STORM, '-o', 'x.svg'],
    'messages in flight, run': lambda: ['run', *STORM, '--since=20s'],
    'messages in flight, experiment': lambda: [
        'experiment', '-j', '64',
        write(f'{HEADER}[run]\nnodes=30\n[rules]\nrestart-while-running=true\n'
              '[experiment]\nmeasure=messages\ncrash=1s\n')],
    'lines of a file': lambda: ['run', write(HEADER + '\n' * 90_000_000)],
    'length of a line': lambda: ['run', write(f'{HEADER}[faults]\n1=1s partition {"," * 90_000_000}')],
    'memory for a shard': lambda: ['merge', write_shard(20_000_000)],
    'faults of an experiment': lambda: ['experiment', write_experiment(1000, 100_000)],
}


def main():
    cli = os.path.abspath(sys.argv[1])
    failed = False
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        print('| Input | CPU (s) | at 10× | Memory (MB) | at 10× |\n|---|---|---|---|---|')
        for name, make in GROWTH.items():
            small, large = measure(cli, make(1)), measure(cli, make(10))
            print(f'| {name} | {small[1]:.2f} | {large[1]:.2f} | {small[2]:.0f} | {large[2]:.0f} |', flush=True)
            if {small[0], large[0]} - {0, 1}:
                print(f'FAILED with status {small[0]} and {large[0]}: {large[3]}')
                failed = True
        print('\n| Limit | Status | CPU (s) | Memory (MB) | Message |\n|---|---|---|---|---|')
        for name, make in PAST_LIMITS.items():
            status, seconds, memory, message = measure(cli, make())
            print(f'| {name} | {status} | {seconds:.1f} | {memory:.0f} | {message} |', flush=True)
            failed |= status != 2 or 'limit' not in message
    return int(failed)


if __name__ == '__main__':
    sys.exit(main())
