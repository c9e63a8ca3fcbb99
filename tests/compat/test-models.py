#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the corrected models, the files from before them, and their proofs: test-models.py ELECTOR_CLI"""

import json
import pathlib
import re
import tempfile

import command
import size

RUNS = pathlib.Path(__file__).resolve().parent / 'inputs/runs'
FAULTS = {'crash', 'recover', 'pause', 'resume'}
NOTICE = b'model was corrected'

# The outcome of "check --assume=sync" within 96 MiB, and the length of the counterexample. The dear searches run only
# for a release.
VERDICTS = {
    'bully': ('found', 7), 'bully --at-rest': ('holds', 0), 'ring': ('holds', 0), 'ring-list': ('found', 19),
    'raft': ('holds', 0), 'lease': ('found', 12), 'kraft -p single-leader': ('found', 20),
    '--preset=etcd': ('holds', 0), 'zookeeper --crashes=0 --max-timeouts=1': ('holds', 0),
}
DEAR_VERDICTS = {'kraft': ('holds', 0), 'hirschberg-sinclair': ('found', 42), 'zookeeper': ('found', 16)}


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

    def test_synchronous_verdicts(self):
        for line, expected in (VERDICTS | DEAR_VERDICTS if size.NAME == 'release' else VERDICTS).items():
            with self.subTest(line=line):
                result = json.loads(command.call('check', *line.split(), '--assume=sync', '--memory=96', '--json')[1])
                self.assertEqual((result['outcome'], len(result['steps'])), expected)
        algorithms = {algorithm['id'] for algorithm in json.loads(command.call('list', '--json')[1])['algorithms']}
        self.assertEqual(algorithms - set(VERDICTS | DEAR_VERDICTS), {'kafka-partition', 'no-leader'})
        self.assert_refused('check', 'no-leader', '--assume=sync', words=['leader'])
        self.assert_refused('check', 'kafka-partition', '--assume=sync', words=['clock'])

    def test_leadership_is_transferred_to_a_live_follower(self):
        for stopped in range(2, 6):
            records, summary = self.run_json('--preset=etcd', '-n', '5', '--set=election-timeout=5000', '-u', '9.1s',
                                             '-f', f'5s shutdown {stopped}', '-f', '9s shutdown leader')
            self.assertEqual(list_faults(records), [(5, 'crash', stopped), (9, 'crash', 1)])
            self.assertEqual(len(summary['leaders']), 1)

    def test_read_of_a_lease_is_not_refused(self):
        text = command.call('draw', 'lease', '-n', '3', '--since=1s', '-u', '9s', '--all', '--format=mermaid')[1]
        self.assertNotIn(b'Refused', text)
        self.assertRegex(text, rb'n1->>n3: LEASE .*holder 2')
        self.assertIn(b'Refused', command.call('draw', 'lease', '-n', '3', '-u', '1s', '--all', '--format=mermaid')[1])


class OldFiles(command.Case):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def has_notice(self, word, text):
        (self.folder / 'old.file').write_text(text, encoding='utf-8')
        status, _, errors = command.call(word, self.folder / 'old.file')
        self.assertIn(status, (0, 1), errors)
        return NOTICE in errors

    def save(self, name, *arguments):
        """Returns the file that a command writes, as a release would have that recorded no revision."""
        command.call(*arguments, '-o', self.folder / name)
        text, count = re.subn(r'\[model]\nrevision=\d+\n', '', (self.folder / name).read_text(encoding='utf-8'))
        self.assertEqual(count, 1)
        return text

    def test_changed_slides_are_exported_whole(self):
        page = self.folder / 'old.html'
        _, output, errors = command.call('lesson', RUNS / 'old-kraft.lesson', '--json', '-o', page)
        self.assertIn(NOTICE, errors)
        self.assertEqual(len(json.loads(output)['steps']), 17)
        self.assertIn('leads epoch 6', re.sub('<[^>]*>', '', page.read_text(encoding='utf-8')))

    def test_only_false_slides_get_the_notice(self):
        text = self.save('new.lesson', 'draw', 'kraft', '-n', '3', '-f', '5s crash leader', '-u', '12s')
        self.assertFalse(self.has_notice('lesson', text))
        self.assertFalse(self.has_notice('lesson', re.sub('(?m)^text=.*', 'text=Look here.', text)))
        self.assertTrue(self.has_notice('lesson', text.replace('leads epoch 1', 'leads epoch 7')))

    def test_only_a_lost_violation_gets_the_notice(self):
        self.assertIn(NOTICE, command.call('run', RUNS / 'old-zookeeper-writes.elector')[2])
        for line in 'check raft --rule=forgets-vote', 'shrink double-vote -p term-vote':
            text = self.save('new.elector', *line.split())
            self.assertFalse(self.has_notice('run', text))
            self.assertTrue(self.has_notice('run', text.replace('forgets-vote=true', '')))

    def test_only_a_transfer_gets_the_notice(self):
        text = (RUNS / 'etcd-transfer.elector').read_text(encoding='utf-8')
        self.assertTrue(self.has_notice('run', text))
        self.assertTrue(self.has_notice('run', re.sub('.*5s shutdown.*', '', text) + '1=5s shutdown 1\n'))
        for old, new in ('5s shutdown .*', '5s shutdown 2'), ('5s shutdown', '5s crash'), ('transfer-on.*', ''):
            self.assertFalse(self.has_notice('run', re.sub(old, new, text)), new)

    def test_shards_of_another_release_get_a_warning(self):
        old = RUNS.parents[1] / 'releases/1ba7a934/shards/heartbeat/1'
        self.assertIn(b'Elector 1.8.0 wrote', command.call('merge', '--csv', old)[2])
        command.call('experiment', 'heartbeat', '--runs=1', '--shard=1/1', '-o', self.folder / 'new.json')
        self.assertEqual(command.call('merge', '--csv', self.folder / 'new.json')[2], b'')


if __name__ == '__main__':
    raise SystemExit(command.main())
