#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests the outlook and the warnings of a Kafka partition: test-replicas.py ELECTOR_CLI [TEST...]"""

import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / 'cli'))

from command import Case, call, main  # noqa: E402

MINIMUM = '--set=min-insync-replicas=2'
UNCLEAN = '--rule=unclean-election'
ACKS_ONE = '--rule=acks-one'
FOREIGN = r'(?i)majority|vote|lease|\bring\b|time[sd]? out'

ONE_LEFT = '3s crash 3; 3s crash 4'
OUT_OF_SYNC = '1s write 2; 2s shutdown 3; 2s shutdown 4; 3s write 2; 4s write 2; 5s crash 2; 6s recover 3'
UNREPLICATED = '2s cut 2-3; 3s write 2; 4s crash 2'


def list_arguments(seconds, faults, *options):
    return ['-a', 'kafka-partition', '-u', f'{seconds}s', *options, *(f'--fault={one}' for one in faults.split('; '))]


class Replicas(Case):
    def check(self, run, state, pattern, remedy=(), settings=()):
        outlook = self.run_json(*list_arguments(*run), f'--since={run[0]}s')[1]['outlook']
        self.assertEqual((outlook['state'], outlook['remedy']), (state, list(remedy)), outlook)
        if settings is not None:
            self.assertEqual(outlook['settings'], list(settings))
        self.assertRegex(outlook['text'], pattern)
        self.assertNotRegex(outlook['text'], FOREIGN)

    def summarize(self, *run):
        status, output, _ = call('run', *list_arguments(*run))
        self.assertEqual(status, 0)
        self.assertNotRegex(output.decode(), FOREIGN)
        return output.decode()

    def test_one_broker_left(self):
        for seconds in 4, 30:
            self.check((seconds, ONE_LEFT), 'working', 'Only node 2 .* one copy', ['recover 3'])
            self.check((seconds, ONE_LEFT, MINIMUM), 'stuck', 'refuses? writes: it needs 2', ['recover 3'])
        self.check((30, '3s crash 3'), 'working', r'^The cluster works\.$')
        self.check((30, ONE_LEFT + '; 30s recover 3', MINIMUM), 'electing', 'refuses writes until 2')
        self.check((5, '1s write 2', '-n', '2', MINIMUM), 'working', 'one copy')

    def test_only_brokers_out_of_sync(self):
        for seconds in 7, 30:
            self.check((seconds, OUT_OF_SYNC), 'stuck', 'waits for node 2,.* loses 2 acknowledged writes',
                       ['recover 2'], [UNCLEAN])
        self.assertIn('which can lose acknowledged writes', self.summarize(30, OUT_OF_SYNC))
        self.assertIn('Writes lost: 2\n', self.summarize(30, OUT_OF_SYNC, UNCLEAN))

    def test_restarted_member_of_the_elr(self):
        for seconds in 40, 60:
            self.check((seconds, '2s crash 4; 12s crash 3; 25s crash 2; 40s recover 2', MINIMUM), 'stuck',
                       'waits for node 3,', ['recover 3'])

    def test_controller_down(self):
        self.check((30, '3s crash 1'), 'working', 'cannot replace its leader', ['recover 1'])
        self.check((30, '3s crash 1; 4s crash 2'), 'stuck', r'controller \(node 1\) is down', ['recover 1'])
        self.check((30, '3s crash 1; 4s crash 3; 5s recover 3'), 'stuck', 'needs node 3 to commit', ['recover 1'])
        self.check((5, '3s crash 1; 4s crash 32', '-n', '32'), 'stuck', 'needs node 32 to commit', ['recover 1'])
        self.check((5, '3s pause 7', '--ids=30,7,12'), 'working', r'\(node 7\) is paused', ['resume 7'])

    def test_failover(self):
        self.check((5, '3s crash 2'), 'electing', r'session of node 2 .* 9s .* Node 3 will lead from 11\.1')
        self.check((5, '3s crash 2; 4s recover 2'), 'electing', 'Node 2 has restarted')
        self.check((3, '3s shutdown 2'), 'electing', r'^Node 3 will lead from 3\.1')

    def test_preferred_replica_is_routine(self):
        for seconds in 20, 299:
            self.check((seconds, '3s crash 2; 15s recover 2'), 'working', 'preferred replica, .* take over at 300')
        self.check((301, '3s crash 2; 15s recover 2'), 'working', r'^The cluster works\.$')

    def test_network_partitions(self):
        self.check((30, '3s partition 2|1,3,4'), 'working', 'Node 2 still believes')
        self.check((30, '3s partition 1|2,3,4'), 'working', 'cannot replace its leader', ['heal'])
        self.check((30, '3s partition 2,3|1,4'), 'working', 'Only node 4 stays in sync', ['heal'])
        self.check((30, '3s partition 2|1,3,4', ACKS_ONE), 'split', 'nodes 2 and 3', ['heal'], ['--no-rule=acks-one'])

    def test_cuts(self):
        self.check((60, '3s cut 2-3'), 'working', '^The next write would wait until node 3 .* 30s')
        self.check((60, '3s cut 2-3; 4s write 2'), 'working', r'works\. Node 3 is cut off from node 2')
        self.check((5, '3s cut 2-3; 3s cut 2-4', MINIMUM), 'stuck', 'will refuse writes', ['heal'])
        self.check((30, '3s cut 1>3; 4s crash 2'), 'working', 'Node 3 is cut off from the controller', ['heal'])

    def test_slow_clock(self):
        self.check((30, '3s clock 2 10%'), 'unstable', 'session expires. The clock of node 2', ['clock 2 100%'], None)

    def test_lost_write_names_its_option(self):
        for faults, option in (OUT_OF_SYNC, UNCLEAN), (UNREPLICATED, ACKS_ONE):
            for options in [option], [UNCLEAN, ACKS_ONE]:
                self.assertRegex(self.summarize(30, faults, *options),
                                 f'! Node 2 crashed, and then node 3 led without write .* “{option[7:]}” allows')
            self.assertIn('Writes lost: 0\n', self.summarize(30, faults))

    def test_later_leader_restores_a_write(self):
        faults = '1s pause 3; 1s pause 4; 12s write 2; 13s pause 2; 24s resume 3; 26s pause 3; 37s resume 2'
        self.assertIn('Writes lost: 1\n', self.summarize(36, faults, UNCLEAN))
        self.assertIn('Writes lost: 0\n', self.summarize(40, faults, UNCLEAN))
        self.assertIn('led without write 1', self.summarize(40, faults, UNCLEAN))
        self.assertIn('Writes lost: 0\n', self.summarize(40, faults + '; 39s write 2', UNCLEAN, '--since=30s'))
        self.assertIn('Writes lost: 1\n', self.summarize(60, faults + '; 40s crash 2; 41s resume 4', UNCLEAN))

    def test_warning_names_what_silenced_the_leader(self):
        for fault, cause in (('pause 2', 'Node 2 was paused'), ('crash 2; 5s recover 2', 'Node 2 crashed'),
                             ('cut 2>1', 'A link was cut'), ('shutdown 2', 'Node 2 was shut down')):
            self.assertIn(f'! {cause}, and then node 3 led without',
                          self.summarize(30, UNREPLICATED.replace('crash 2', fault), ACKS_ONE))
        self.assertIn('reach the controller had no leader', self.summarize(90, '3s delay 1>3 100s; 4s crash 2'))


if __name__ == '__main__':
    sys.exit(main())
