#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the corrected lease and KRaft models, and the graceful shutdown: test-models.py ELECTOR_CLI"""

import pathlib

import command

RUNS = pathlib.Path(__file__).resolve().parent / 'inputs/runs'
FAULTS = {'crash', 'recover', 'pause', 'resume'}


def list_faults(records):
    return [(record['time_us'] / 1e6, record['kind'], record['node']) for record in records if record['kind'] in FAULTS]


class Models(command.Case):
    def test_saved_runs_keep_their_faults(self):
        expected = {
            ('lease', 'Original'): [(5, 'pause', 2), (35, 'resume', 2), (50, 'crash', 1)],
            ('lease', 'Late'): [(5, 'pause', 2), (35, 'resume', 2), (40, 'crash', 2)],
            ('lease', 'Early'): [(3, 'crash', 1)],
            ('kraft', 'Original'): [(3, 'crash', 3), (5, 'recover', 3), (9, 'crash', 2)],
            ('kraft', 'Late'): [(3, 'crash', 3), (5, 'recover', 3), (7, 'pause', 2)],
            ('kraft', 'Early'): [(2, 'pause', 2)],
        }
        for (name, branch), faults in expected.items():
            with self.subTest(name=name, branch=branch):
                status, output, errors = command.call('run', RUNS / f'{name}.elector', '--branch', branch,
                                                      '--format=json')
                self.assertEqual(status, 0)
                self.assertEqual(list_faults(command.parse(output)), faults)
                self.assertNotIn(b'does not fit', errors)
                self.assertIn(b'model was corrected', errors)

    def test_kafka_run_opens_with_a_notice(self):
        for release in '02c52cae', 'b31765f3':
            status, _, errors = command.call('run', RUNS.parents[1] / f'releases/{release}/runs/kafka.elector')
            self.assertEqual(status, 0)
            self.assertIn(b'model was corrected', errors)

    def test_woken_holder_leads_until_its_renew_deadline(self):
        for deadline in 10, 6:
            records, _ = self.run_json('-a', 'lease', '-n', '4', '--set=delay=2ms..4ms', '-u', '50s',
                                       f'--set=renew-deadline={deadline}s', '-f', '5s pause 2', '-f', '35s resume 2')
            roles = [(record['time_us'], record['node'], record['role']) for record in records if 'role' in record]
            self.assertEqual([role for _, _, role in roles], ['leader', 'leader', 'follower'])
            self.assertEqual(roles[0][1], 2)
            self.assertLess(roles[1][0], 35_000_000)
            self.assertEqual(roles[2][:2], ((35 + deadline) * 1_000_000, 2))

    def test_single_contender_has_no_rival(self):
        arguments = '-a', 'lease', '-n', '2', '-f', '20s pause 1', '-f', '33s resume 1', '-u', '70s'
        steps = {record.get('step') for record in self.run_json(*arguments)[0]}
        self.assertIn('outdated', steps)
        self.assertNotIn('conflict', steps)
        self.assertNotIn(b'another node', command.call('run', *arguments, '--beats')[1])

    def test_shutdown_without_a_last_step_is_a_crash(self):
        for algorithm in 'bully', 'raft', 'ring':
            with self.subTest(algorithm=algorithm):
                crashed, shut_down = (
                    self.run_json('-a', algorithm, '-u', '8s', '-f', f'3s {word} 5', '-f', '6s recover 5')[0]
                    for word in ('crash', 'shutdown'))
                self.assertEqual([record['kind'] for record in shut_down if record['kind'] != 'shutdown'],
                                 [record['kind'] for record in crashed])
                self.assertEqual(list_faults(shut_down), [(3, 'crash', 5), (6, 'recover', 5)])
                self.assertEqual(len(shut_down), len(crashed) + 1)

    def test_kraft_help_names_its_version(self):
        self.assertIn('the controllers of Kafka 4', ' '.join(command.call('list')[1].decode().split()))


if __name__ == '__main__':
    raise SystemExit(command.main())
