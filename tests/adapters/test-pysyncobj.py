#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests the adapter for PySyncObj, and the bugs that the manual reports: test-pysyncobj.py ELECTOR_CLI [TEST...]"""

import os
import pathlib
import shlex
import subprocess
import sys
import tempfile
import unittest

HERE = pathlib.Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent / 'cli'))

from command import DATA, Case, call, main, parse_object  # noqa: E402

PYTHON = '/usr/bin/python3'  # the one that sees Debian's packages
ADAPTER = os.path.join(DATA, 'adapters/pysyncobj/pysyncobj-raft.py')
BY_HAND = '--set=election-timeout=20s..30s', '--set=delay=10ms', '--fault=0s campaign 1'

# Node 2 votes for node 1, restarts, and votes for node 3 in the same term.
RESTART = '0s cut 1-3', '15ms crash 2', '50ms recover 2', '50ms campaign 3', '50ms cut 1-2'

# Node 2 acknowledges entry 3 of term 1, late. Node 1 leads again in term 3, and only node 4 stores its new entry 3.
LATE_REPLY = ('300ms partition 1,2|3,4,5', '300ms delay 2>1 2s', '310ms write 1', '310ms write 1', '600ms cut 1>2',
              '600ms campaign 3', '800ms partition 2|1,3,4,5', '1.5s campaign 1', '1.515s cut 1>3', '1.515s cut 1>5',
              '2s partition 1,2,4|3,5')


def find_version():
    if not os.path.exists(PYTHON):
        return None
    code = 'from pysyncobj.version import VERSION; print(VERSION)'
    return subprocess.run([PYTHON, '-B', '-c', code], capture_output=True, text=True).stdout.strip()


def pysyncobj(*switches, adapter=ADAPTER):
    return '--algorithm=exec:' + shlex.join([PYTHON, '-B', str(adapter), *switches])


def inject(*faults):
    return [f'--fault={fault}' for fault in faults]


def select(records, kind, name, node):
    return [record[name] for record in records if record['kind'] == kind and record['node'] == node]


@unittest.skipUnless(find_version() == '0.3.11', 'python3-pysyncobj 0.3.11 is not installed')
class PySyncObj(Case):
    def test_writes_survive_a_failover_and_a_restart(self):
        faults = inject('1s write 1', '2s crash 1', '2.1s campaign 2', '3s write 2', '4s recover 1')
        records, summary = self.run_json(pysyncobj(), '--nodes=3', '--until=5s', '--fail-on=writes', *BY_HAND, *faults)
        self.assertEqual(summary['leaders'], [2])
        for node in 1, 2, 3:
            self.assertEqual(select(records, 'log', 'log_terms', node)[-1], [[1, 2], [2, 2]])
            self.assertEqual(select(records, 'commit', 'safe_entries', node)[-1], 4)

    def test_the_adapter_of_the_last_release_still_runs(self):
        path, = HERE.parent.glob('compat/releases/*/adapters/pysyncobj/pysyncobj-raft.py')
        _, summary = self.run_json(pysyncobj(adapter=path), '--nodes=3', '--until=2s', *BY_HAND,
                                   *inject('500ms write 1', '1s crash 1', '1.1s campaign 2'))
        self.assertEqual(summary['leaders'], [2])

    def test_a_restart_lets_two_nodes_lead_one_term(self):
        options = '--nodes=3', '--until=1s', '--fail-on=term-leader', *BY_HAND, *inject(*RESTART)
        self.run_json(pysyncobj(), *options, status=1)
        self.run_json(pysyncobj('--persist-vote'), *options)

    def test_a_reply_of_an_old_term_commits_an_entry(self):
        options = pysyncobj('--persist-vote'), '--nodes=5', '--until=3s', '--fail-on=commit-majority', *BY_HAND
        self.run_json(*options, *inject(*LATE_REPLY), status=1)
        self.run_json(*options, *inject(*LATE_REPLY, '2s cut 2>1'))

    def test_a_commit_index_that_outlives_the_term_does_not_blame_a_stale_leader(self):
        faults = inject('500ms partition 1|2,3', '600ms campaign 2', '2.5s crash 3', '2.6s recover 3')
        records, _ = self.run_json(pysyncobj(), '--nodes=3', '--until=3s', '--fail-on=leader-completeness', *BY_HAND,
                                   *faults)
        restart = next(i for i, record in enumerate(records) if record['kind'] == 'recover')
        self.assertEqual(select(records[restart:], 'commit', 'safe_entries', 3)[0], 2)

    def test_a_failure_replays_over_ordered_links_without_the_library(self):
        with tempfile.TemporaryDirectory() as folder:
            path = os.path.join(folder, 'shrunk.elector')
            _, output, _ = call('shrink', pysyncobj(), '--nodes=3', '--until=1s', '--property=term-vote', *BY_HAND,
                                *inject(*RESTART), '--format=json', '--output', path)
            (failure,) = parse_object(output)['failures']
            self.assertEqual(failure['network']['ordered-links'], 'true')
            self.run_json(path, '--fail-on=term-vote', status=1)


if __name__ == '__main__':
    sys.exit(main())
