#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests Elector against etcd's Raft library, which is taken to be correct: test-etcd.py ELECTOR_CLI [TEST...]"""

import atexit
import functools
import itertools
import json
import os
import pathlib
import shutil
import statistics
import subprocess
import sys
import tempfile
import unittest

HERE = pathlib.Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent / 'cli'))
sys.path.insert(0, str(HERE.parent / 'compat'))

import etcd_library  # noqa: E402
import fixtures  # noqa: E402
from command import Case, call, main, parse_object  # noqa: E402
from etcd_failover import measure_failovers  # noqa: E402

VERSION = os.environ.get('ELECTOR_TEST_ETCD', '3.4')  # Debian's; "3.7" comes from the Go module proxy.
BOTH = '-pre-vote -check-quorum'


def make_folder():
    folder = tempfile.mkdtemp()
    atexit.register(shutil.rmtree, folder)
    return pathlib.Path(folder)


@functools.cache
def build():
    return etcd_library.build(make_folder(), VERSION)


def etcd(switches=''):
    return f'--algorithm=exec:{build()} {switches}'


def select(records, kind, name, node):
    return [record[name] for record in records if record['kind'] == kind and record['node'] == node]


class Cluster:
    """Five nodes of one process of the adapter, whose messages the test delivers."""

    def __init__(self, process):
        self.process, self.in_flight, self.fingerprints = process, [], {}
        ring = [1, 2, 3, 4, 5]
        for node in ring:
            print(json.dumps({'type': 'open', 'instance': node, 'id': node, 'ring': ring}), file=process.stdin)
            self.step(node, kind='start')

    def step(self, node, **event):
        """Returns whether the node's fingerprint has changed."""
        print(json.dumps({'type': 'step', 'instance': node, 'event': event}), file=self.process.stdin, flush=True)
        reply = json.loads(self.process.stdout.readline())
        self.in_flight += reply.get('send', [])
        before, self.fingerprints[node] = self.fingerprints.get(node), reply['fingerprint']
        return before != reply['fingerprint']

    def deliver(self, name, *receivers):
        """Delivers the newest message of that name to each receiver. Returns whether all fingerprints have changed."""
        changes = []
        for node in receivers:
            message = [sent for sent in self.in_flight if (sent['name'], sent['to']) == (name, node)][-1]
            self.in_flight.remove(message)
            changes.append(self.step(node, kind='message', payload=message['payload']))
        return all(changes)


@unittest.skipUnless(shutil.which('go'), 'Go is not installed')
@unittest.skipUnless(VERSION != '3.4' or (etcd_library.DEBIAN_LIBRARY / 'rawnode.go').exists(),
                     'golang-etcd-server-dev 3.4 is not installed')
class Etcd(Case):
    def play(self, switches, *faults, options=(), status=0):
        return self.run_json(etcd(switches), '--nodes=3', '--until=12s', '--fail-on=term-vote', '--fault=0s campaign 1',
                             *(f'--fault={fault}' for fault in faults), *options, status=status)

    def test_writes_and_transfers(self):
        records, summary = self.play('', '1s write 1', '2s transfer 3', '3s write 3')
        self.assertEqual(summary['leaders'], [3])
        for node in 1, 2, 3:
            self.assertEqual(select(records, 'log', 'log_terms', node)[-1], [[1, 2], [2, 2]])
            self.assertEqual(select(records, 'commit', 'safe_entries', node)[-1], 4)

    def read(self, *faults, status=0):
        records, _ = self.play('', *faults, options=['--set=delay=10ms', '--no-outlook'], status=status)
        return [(record['node'], record['value']) for record in records if record['kind'] == 'answer']

    def test_reads_are_answered_unless_the_leader_is_cut_off(self):
        self.assertEqual(self.read('1s read 1', '2s write 1', '3s read 2', '4s partition 1|2,3', '4s campaign 2',
                                   '5s write 2', '6s read 1', '7s read 3'), [(1, 0), (2, 1), (3, 2)])

    def test_a_follower_answers_only_when_it_has_caught_up(self):
        self.assertEqual(self.read('1s partition 1,2|3', '1.1s write 1', '1.3s heal', '1.3s read 3'), [(3, 1)])

    def test_a_duplicated_request_causes_a_stale_read_in_the_old_library(self):
        """The copy of read 1 queues behind read 2, so a late acknowledgment of read 1 confirms both."""
        answers = self.read('1s read 2', '1.001s duplicate 2>1 GET-READ-INDEX', '1.002s delay 2>1 GET-READ-INDEX 1s',
                            '1.015s delay 3>1 1.1s', '1.05s delay 2>1 5s', '1.2s campaign 2', '1.5s write 2',
                            '1.8s read 1', status=int(VERSION == '3.4'))
        self.assertEqual(answers, [(2, 0), (1, 0)] if VERSION == '3.4' else [(2, 0)])

    def test_the_fingerprint_includes_reads(self):
        with subprocess.Popen([build()], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as process:
            cluster = Cluster(process)
            cluster.step(1, kind='election')
            cluster.deliver('VOTE', 2, 3)
            cluster.deliver('VOTE-REPLY', 1, 1)
            self.assertTrue(cluster.step(1, kind='read', read=1), 'a read before the first commit')
            cluster.deliver('APPEND', 2, 3)
            cluster.deliver('APPEND-REPLY', 1, 1)
            cluster.deliver('HEARTBEAT', 4)
            cluster.step(4, kind='read', read=2)
            self.assertTrue(cluster.deliver('GET-READ-INDEX', 1), 'a read that awaits a quorum')
            cluster.deliver('HEARTBEAT', 2)
            self.assertTrue(cluster.deliver('HEARTBEAT-REPLY', 1), 'an acknowledgment')
            cluster.deliver('HEARTBEAT', 3)
            cluster.deliver('HEARTBEAT-REPLY', 1)
            self.assertTrue(cluster.deliver('GET-READ-INDEX-REPLY', 4), 'a read whose index is not committed')

    def test_the_log_survives_a_crash_of_all_nodes(self):
        faults = [f'{time} {node}' for time in ('2s crash', '3s recover') for node in (1, 2, 3)]
        records, summary = self.play('', '1s write 1', *faults)
        (leader,) = summary['leaders']
        self.assertEqual(select(records, 'log', 'log_terms', leader)[-1],
                         [[1, 2], [select(records, 'term', 'term', leader)[-1], 1]])

    def test_a_given_log_is_repaired(self):
        records, _ = self.play('', options=['--logs=1 1 3 | 1 2 2 2 | -'])
        for node in 2, 3:
            self.assertEqual(select(records, 'log', 'log_terms', node)[-1], [[1, 2], [3, 1], [4, 1]])

    def assert_fails_over(self, program):
        _, summary = self.run_json(f'--algorithm=exec:{program}', '--nodes=3', '--until=12s', '--fault=0s campaign 1',
                                   '--fault=1s crash 1')
        self.assertIn(summary['leaders'], ([2], [3]))

    def test_the_adapter_of_the_last_release_still_runs(self):
        work = fixtures.unpack(fixtures.list_releases()[-1], make_folder() / 'etcd', 'adapters/etcd')
        etcd_library.run_shell(etcd_library.COMMANDS[VERSION], work)
        self.assert_fails_over(work / 'etcd-raft')

    def test_each_switch_has_a_test_of_its_effect(self):
        switches = etcd_library.list_switches()
        self.assertLessEqual({'-check-quorum', '-one-entry', '-pre-vote'}, set(switches))
        for switch in switches:
            prefix = f'test{switch.replace("-", "_")}_'
            self.assertTrue(any(name.startswith(prefix) for name in dir(self)), f'write a test named {prefix}…')

    def test_writes_are_committed_with_any_switches(self):
        switches = etcd_library.list_switches()
        for chosen in (group for n in range(len(switches) + 1) for group in itertools.combinations(switches, n)):
            with self.subTest(chosen):
                records, _ = self.play(' '.join(chosen), '1s crash 3', '2s write 1', '2s write 1', '3s recover 3')
                self.assertEqual([select(records, 'commit', 'safe_entries', node)[-1] for node in (1, 2, 3)], [3, 3, 3])

    def test_one_entry_limits_the_messages_that_repair_a_log(self):
        for switches, lengths in ('', [4]), ('-one-entry', [1, 2, 3, 4]):
            records, _ = self.play(switches, options=['--logs=1 1 1 | 1 1 1 | -'])
            self.assertEqual([length for length in select(records, 'log', 'log_length', 3) if length], lengths)
            self.assertEqual(select(records, 'commit', 'safe_entries', 3)[-1], 4)

    def test_pre_vote_keeps_the_term_of_an_isolated_node(self):
        for switches, rises in ('', True), ('-pre-vote', False):
            records, _ = self.play(switches, '1s partition 3|1,2')
            self.assertEqual(max(select(records, 'term', 'term', 3)) > 1, rises)

    def test_check_quorum_deposes_an_isolated_leader(self):
        for switches, stays in ('', True), ('-check-quorum', False):
            _, summary = self.play(switches, '1s partition 1|2,3')
            self.assertEqual(1 in summary['leaders'], stays)

    def test_it_passes_the_model_checker(self):
        status, output, _ = call('check', etcd(), '--nodes=3', '--format=json')
        result = parse_object(output)
        self.assertEqual((status, result['outcome']), (0, 'holds'))
        self.assertNotIn('clock', result['verdict'])

    def test_it_passes_the_search_for_failures(self):
        status, output, _ = call('fuzz', etcd(BOTH), '--nodes=3', '--runs=100')
        self.assertEqual(status, 0, output)

    def test_the_preset_is_like_it(self):
        """With so few runs, the medians differ by chance; etcd_failover.py compares them closely."""
        real, preset = (measure_failovers(call, algorithm, 30) for algorithm in (etcd(BOTH), None))
        self.assertAlmostEqual(statistics.median(time for time, _ in real) / statistics.median(t for t, _ in preset),
                               1, delta=0.15)


if __name__ == '__main__':
    sys.exit(main())
