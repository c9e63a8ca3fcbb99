#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the command line with the protocol of relay.h, which is registered at run time: test-relay-cli.py ELECTOR_CLI"""

import json
import subprocess
import sys
import tempfile

CLI = sys.argv[1]
RELAY = ('--algorithm=relay', '--nodes=2')
FAILURE = 'Relay failed on node 1: dropped baton 39'
EXPERIMENT = '[elector]\nversion=1\n[experiment]\nmeasure=messages\n[run]\nalgorithm=relay\nnodes=2\nuntil=20s\n'


def run(*arguments):
    result = subprocess.run([CLI, *arguments], capture_output=True, text=True, check=False)
    assert result.returncode == 0 and not result.stderr, (arguments, result)
    return result.stdout


def run_failing(*arguments):
    result = subprocess.run([CLI, *arguments], capture_output=True, text=True, check=False)
    assert result.returncode == 2 and result.stderr.endswith(FAILURE + '\n'), (arguments, result)
    return result.stdout


def test_run():
    summary = json.loads(run('run', *RELAY, '--until=20s', '--format=json').splitlines()[-1])
    assert summary['leader'] == 1 and summary['messages'] == {f'BATON-{i}': 1 for i in range(40)}, summary


def test_failed_run():
    """The output ends with the event whose step fails, and has no summary."""
    for option in ('--all', '--beats', '--since=15s'):
        run_failing('run', *RELAY, '--until=20s', '--rule=fail', option)
    last = json.loads(run_failing('run', *RELAY, '--until=20s', '--rule=fail', '--format=json').splitlines()[-1])
    assert (last['kind'], last['message']) == ('deliver', 'BATON-39'), last


def test_failed_check():
    """The model checker prints the path to the failure, and saves it as a scenario that fails again."""
    assert f'Error after 80 steps: {FAILURE}' in run_failing('check', *RELAY, '--rule=fail')
    with tempfile.TemporaryDirectory() as folder:
        path = f'{folder}/failure.elector'
        result = json.loads(run_failing('check', *RELAY, '--rule=fail', '--format=json', f'--output={path}'))
        assert (result['outcome'], result['error'], len(result['steps'])) == ('error', FAILURE, 80), result
        run_failing('run', path)


def test_failed_draw():
    assert run_failing('draw', *RELAY, '--until=20s', '--rule=fail', '--format=svg', '--output=-') == ''


def test_experiment():
    """An experiment counts all types of messages. If a step fails, it prints no results."""
    with tempfile.NamedTemporaryFile('w', suffix='.experiment') as file:
        file.write(EXPERIMENT)
        file.flush()
        assert 'BATON-39' in run('experiment', file.name, '--runs=4', '--format=json')
        file.write('[rules]\nfail=true\n')
        file.flush()
        assert run_failing('experiment', file.name, '--runs=4') == ''


def main():
    tests = [value for name, value in globals().items() if name.startswith('test_')]
    print(f'1..{len(tests)}')
    for number, test in enumerate(tests, 1):
        test()
        print(f'ok {number} {test.__name__}', flush=True)


if __name__ == '__main__':
    main()
