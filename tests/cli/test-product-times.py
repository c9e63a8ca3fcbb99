# SPDX-License-Identifier: GPL-3.0-or-later
"""A product's times are true, or are stated as bounds, or are left out: test-product-times.py ELECTOR_CLI

tests/logs/servers/README.md has the measurements behind these tests."""

import csv
import json
import re
import shlex
import tempfile
from pathlib import Path

from command import Case, call, main

SECOND = 1_000_000
SHUTDOWN = '--preset=etcd -n 5 -f "6s shutdown leader"'
TOTAL_LOSS = '-f "20s packet-loss 100%" -f "80s packet-loss 0%"'
NOTICE = b'model was corrected'


def ask(line):
    status, output, errors = call(*shlex.split(line))
    assert status in (0, 1), (line, errors)
    return output.decode()


def measure(line):
    return json.loads(ask(f'experiment --json --runs=3 {line}'))[0]


def play(line):
    return [json.loads(text) for text in ask(f'run --json --no-outlook {line}').splitlines()]


class Files(Case):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.path = Path(folder.name) / 'file'


class EtcdShutdown(Files):
    def test_silent_follower(self):
        for fault in ('3s pause follower', '3s isolate follower', '3s cut follower>leader', '3s partition 1,2,3,4|5',
                      '3s crash follower', '5s packet-loss follower 100%', '3s packet-loss 1-2 99%', '6s pause 2'):
            with self.subTest(fault=fault):
                row = measure(f'{SHUTDOWN} -f "{fault}"')
                self.assertEqual((row['replaced'], row['max_us'], row['replaced_max_us']), (3, None, None))
                self.assertIn('connected longest', row['time_note'])
        self.assertIn('connected longest', ask(f'run --beats {SHUTDOWN} -u 8s -f "3s pause follower"'))

    def test_no_silent_follower(self):
        for fault in '3s kill follower', '500ms crash follower', '3s pause follower for 500ms', '7s pause follower':
            with self.subTest(fault=fault):
                text = ask(f'experiment --runs=3 {SHUTDOWN} -f "{fault}"')
                self.assertRegex(text, r'100\.0( +[\d.]+ ms){3}')
                self.assertNotIn('connected longest', text)
        self.assertNotIn('connected longest', ask('forecast etcd --runs=3 --json'))

    def test_only_etcd(self):
        line = '-n 5 -f "3s pause follower" -f "6s shutdown leader"'
        self.assertIsNotNone(measure(f'--preset=mongodb {line}')['max_us'])
        self.assertIsNotNone(measure(f'raft --rule=transfer-on-shutdown {line}')['max_us'])

    def test_every_output(self):
        line = f'{SHUTDOWN} -f "3s pause follower"'
        for measured in 'elected', 'outage', 'leaderless':
            self.assertRegex(ask(f'experiment --runs=3 --measure={measured} {line}'), r'( +unknown){3}')
        row, = csv.DictReader(ask(f'experiment --runs=3 --csv {line}').splitlines())
        self.assertEqual((row['p50_us'], row['replaced_p50_us'], row['time_unknown']), ('', '', 'true'))
        self.assertRegex(ask(f'run -u 7s {line}'),
                         r'Outages: an unknown time.*\n.*connected longest.*\nFailover time: unk')
        self.assertIn('longest', ask('run scenarios/etcd -n 7 -f "6s pause follower" -f "7s shutdown leader" -u 9s'))
        self.assertNotIn('failovers_us', play(f'-u 7s {line}')[-1])
        asked = json.loads(ask('forecast etcd -n 5 --runs=3 --json -f "shutdown leader" -f "pause follower"'))
        self.assertEqual([(row['id'], row['p50_us']) for row in asked[0]['failures'] if row['time_unknown']],
                         [('asked', None)])

    def test_shards(self):
        self.path.write_text('[elector]\nversion=1\n[run]\npreset=etcd\nnodes=5\n[experiment]\nmeasure=elected\n'
                             '[faults]\n1=3s pause follower\n2=6s shutdown leader\n')
        shard = self.path.with_name('shard')
        shard.write_text(ask(f'experiment {self.path} --runs=3 --shard=1/1'))
        self.assertTrue(json.loads(ask(f'merge --json {shard}'))[0]['time_unknown'])
        old = json.loads(shard.read_text()) | {'version': '1.11.0'}
        old['settings'][0]['notes'] = []
        shard.write_text(json.dumps(old))
        row, = json.loads(ask(f'merge --json {shard}'))
        self.assertEqual((row['n'], row['at_least'], row['time_unknown']), (3, None, None))
        row, = csv.DictReader(ask(f'merge --format=csv {shard}').splitlines())
        self.assertEqual((row['at_least'], row['time_unknown']), ('', ''))


class TotalLoss(Files):
    def test_etcd_replaces_its_connections(self):
        outage, = play(f'--preset=etcd -n 3 {TOTAL_LOSS} --since=80s -u 90s')[-1]['outages']
        self.assertIn(outage['end_us'], range(80 * SECOND, 83 * SECOND))

    def test_no_verdict_calls_the_nodes_connected(self):
        claims = re.compile('connected majority had no leader|although it could reach a majority')
        for system in '--preset=etcd', '--preset=kafka', '--preset=zookeeper', 'raft --rule=check-quorum':
            for fault in 'packet-loss 100%', 'loss 100%', 'loss leader 100%':
                self.assertNotRegex(ask(f'run {system} -n 3 -f "20s {fault}" -u 60s --no-outlook'), claims)
        self.assertIn('Links lose every message', ask(f'run --preset=etcd {TOTAL_LOSS} -u 90s'))
        # Links that still deliver something count as connected.
        self.assertRegex(ask('run --preset=etcd -n 3 -f "20s loss 99%" -u 60s --no-outlook'), claims)

    def test_loss_is_blamed_only_where_it_matters(self):
        cuts = '-f "4s crash 4,5" -f "4s loss 4-5 100%" -f "5s cut 1-2" -f "5s cut 1-3" -f "5s cut 2-3"'
        self.assertIn('Links are cut', ask(f'run raft -n 5 {cuts} -u 30s --beats --no-outlook'))

    def test_total_loss_breaks_a_ring(self):
        self.assertIn('The ring is broken', ask('run ring -n 3 -f "20s loss leader 100%" -u 80s --no-outlook'))

    def test_an_example_keeps_the_timeout(self):
        row = json.loads(ask('forecast etcd --runs=1 --json --until=30s -f "packet-loss 60%"'))[0]['failures'][0]
        self.assertIn('connection-timeout=5s', row['scenario'])
        self.path.write_text(row['scenario'])
        # Without a timeout, no message would be dropped so soon.
        self.assertIn('drop', [record['kind'] for record in play(self.path)])

    def test_the_first_line_repeats_the_run(self):
        first, *records, _ = play('--preset=etcd -f "2s packet-loss 100%" -f "12s packet-loss 0%" -u 15s')
        options = [f'--rule={rule}' for rule in first['rules']] + [f'--fault={fault}' for fault in first['faults']]
        options += [f'--set={key}={value}' for key, value in (first['parameters'] | first['network']).items()]
        line = f"{first['algorithm']} -n {first['nodes']} --seed={first['seed']} -u {first['until']}"
        self.assertTrue(play(f'{line} {shlex.join(options)}')[1:-1] == records)
        self.assertIn('connection-timeout=5s', ask('experiment --preset=etcd --set packet-loss=1% --runs=1 --csv'))

    def test_unknown_timeout(self):
        for preset in 'mongodb', 'zookeeper', 'kafka', 'kafka-partition', 'kubernetes':
            with self.subTest(preset=preset):
                row = measure(f'--preset={preset} {TOTAL_LOSS} --measure=outage -u 150s')
                self.assertEqual((row['affected'] > 0, row['p50_us'], row['affected_p50_us']), (True, None, None))
        self.assertIn('Outages: an unknown time', ask(f'run --preset=kafka {TOTAL_LOSS} -u 150s --no-outlook'))

    def test_loss_from_the_start(self):
        line = '--preset=zookeeper --set packet-loss=100% -f "80s packet-loss 0%" -u 250s'
        self.assertRegex(ask(f'run --no-outlook {line}'), r'Time without a leader: unknown\n.*not modeled')
        self.assertTrue(play(line)[-1]['leaderless_time_unknown'])
        self.assertTrue(measure(f'{line} --measure=leaderless')['time_unknown'])

    def test_a_crash_ends_the_uncertainty_of_its_links(self):
        line = '--preset=zookeeper -n 5 -f "10s packet-loss 1 100%" -f "70s packet-loss 1 0%" -f "75s kill leader"'
        self.assertIn('time_unknown', json.dumps(play(f'{line} -f "71s crash 2" --since=70s -u 80s')[-1]))
        self.assertNotIn('time_unknown', json.dumps(play(f'{line} -f "71s crash 1" --since=70s -u 80s')[-1]))

    def test_later_outage_has_a_time(self):
        first, second = play(f'--preset=kafka {TOTAL_LOSS} -f "200s crash leader" -u 210s')[-1]['outages']
        self.assertEqual(('time_unknown' in first, 'time_unknown' in second), (True, False))


class BesideProgram(Files):
    PROGRAM = Path(__file__).parents[2] / 'data/assignments/bully-reference.py'

    def test_the_file_keeps_its_settings(self):
        systems = ('preset=mongodb', 'algorithm=raft\n[raft]\nelection-timeout=2s..3s',
                   'algorithm=raft\n[rules]\npre-vote=true', 'algorithm=raft')
        for system in systems:
            with self.subTest(system=system):
                self.path.write_text(f'[elector]\nversion=1\n[run]\nuntil=40s\n{system}\n[faults]\n'
                                     '1=20s crash leader\n[experiment]\nmeasure=outage\n')
                line = f'experiment --runs=2 {self.path} -a raft'
                alone, = json.loads(ask(f'{line} --json'))
                self.assertEqual(json.loads(ask(f'{line},{self.PROGRAM} --json'))[-1], alone)
                status = call(*shlex.split(f'{line},{self.PROGRAM} --shard=1/2'))[0]
                self.assertEqual(status, 0 if system == 'algorithm=raft' else 2)


class MongoDBOutage(Case):
    LINE = '--preset=mongodb -f "20s crash leader"'

    def test_lower_bound(self):
        self.assertRegex(ask(f'experiment --runs=3 {self.LINE} --measure=outage'), r'( +at least 1\d\.\d s){3}')
        self.assertTrue(measure(f'{self.LINE} --measure=outage')['at_least'])
        row, = csv.DictReader(ask(f'experiment --runs=3 --csv {self.LINE} --measure=outage').splitlines())
        self.assertEqual(row['at_least'], 'true')
        self.assertIn('Outages: at least 1', ask(f'run {self.LINE} -u 35s --no-outlook'))
        self.assertTrue(play(f'{self.LINE} -u 35s')[-1]['outages'][0]['at_least'])

    def test_exact_figures(self):
        """The election itself comes when the model says, and a killed process closes its connections."""
        self.assertFalse(measure(self.LINE)['at_least'])
        self.assertFalse(measure('--preset=mongodb -f "20s kill leader" --measure=outage')['at_least'])
        self.assertFalse(measure('--preset=etcd -f "3s crash leader" --measure=outage')['at_least'])

    def test_no_measurements_in_presets(self):
        for path in (Path(__file__).parents[2] / 'data/presets').glob('*.preset'):
            for line in re.findall(r'(?m)^(?:because|limits|counted)=.*', path.read_text(encoding='utf-8')):
                self.assertNotRegex(line, r'\btrials?\b|\d of \d|(?<!the last )\b\d+ s\b', path.name)


class Bounds(Case):
    def test_a_limit_can_delay_the_election(self):
        for line in ('--preset=mongodb -f "20s shutdown leader"', '--preset=zookeeper -f "20s kill leader"',
                     '--preset=kafka -f "20s shutdown leader"'):
            with self.subTest(line=line):
                for measured in 'elected', 'downtime', 'first-heartbeat', 'leaderless':
                    self.assertTrue(measure(f'{line} --measure={measured} -u 22s')['at_least'], measured)
                text = ask(f'run {line} -u 22s --no-outlook')
                self.assertRegex(text, r'(?s)Failover time: at least.*Time without a leader: at least')
                summary = play(f'{line} -u 22s')[-1]
                self.assertEqual((summary['failovers_at_least'], summary['leaderless_at_least']), ([True], True))

    def test_the_header_stands_above_the_bounds(self):
        lines = ask('experiment --runs=3 --preset=zookeeper -f "20s kill leader" --measure=leaderless').splitlines()
        row = next(i for i, line in enumerate(lines) if line.count('at least') == 5)
        self.assertEqual(len(lines[row - 1]), len(lines[row]))

    def test_each_outage_has_its_own_reason(self):
        line = '--preset=mongodb -f "10s shutdown leader for 1s" -f "30s crash leader" -u 45s'
        summary = play(line)[-1]
        self.assertEqual(['majority writes' in outage['time_note'] for outage in summary['outages']], [False, True])
        self.assertEqual(summary['failovers_at_least'], [True, False])
        for text in ask(f'run --no-outlook {line}'), ask(f'experiment --runs=1 --measure=outage {line}'):
            self.assertEqual([' '.join(text.split()).count(words) for words in ('majority writes', 'real transfer')],
                             [1, 1])
        row = measure('--preset=mongodb -f "10s crash follower for 1s" -f "30s shutdown leader" --measure=outage')
        self.assertNotIn('silent loss', row['time_note'])

    def test_unrelated_faults(self):
        for line in ('--preset=mongodb -f "10s delay 5ms" -f "30s kill leader"',
                     '--preset=zookeeper -f "10s kill follower for 1s" -f "30s crash leader"',
                     '--preset=kubernetes -f "10s packet-loss 0%" -f "30s crash leader"',
                     '--preset=mongodb -f "20s pause leader for 2s"', '--preset=mongodb -f "20s crash follower"'):
            with self.subTest(line=line):
                self.assertIsNone(measure(f'{line} --measure=outage -u 60s')['time_note'])
                self.assertNotIn('time_note', json.dumps(play(f'{line} --since=30s -u 60s')[-1]))

    def test_asked_faults(self):
        for fault, is_bound in ('crash leader', True), ('kill leader', False), ('pause leader for 2s', False):
            row = json.loads(ask(f'forecast mongodb --runs=3 --json -f "{fault}"'))[0]['failures'][0]
            self.assertEqual((row['id'], row['at_least']), ('asked', is_bound), fault)


class MongoDBStepDown(Case):
    def list_role_changes(self, line):
        return [(record['node'], record['role'], record['time_us']) for record in play(line)
                if record['kind'] == 'role' and record['time_us'] > SECOND and record['role'] in ('leader', 'follower')]

    def test_one_timeout_after_the_last_majority(self):
        for options, fault, timeout in (('-n 3', 'isolate leader', 10), ('-n 5', 'partition 1,2|3,4,5', 10),
                                        ('-n 7 --set electionTimeoutMillis=4000', 'partition 1,2,3|4,5,6,7', 4)):
            for start in 21, 24, 29:
                with self.subTest(options=options, start=start):
                    node, role, time = self.list_role_changes(f'--preset=mongodb {options} -f "{start}s {fault}" '
                                                              f'--since={start}s -u {start + 12}s')[0]
                    self.assertEqual((node, role), (1, 'follower'))
                    self.assertAlmostEqual(time / SECOND, start + timeout - 0.05, delta=0.06)  # It writes every 0.1 s.

    def test_a_majority_keeps_it(self):
        self.assertEqual(self.list_role_changes('--preset=mongodb -n 5 -f "2s crash 4,5" -u 25s'), [])
        self.assertEqual(self.list_role_changes('--preset=mongodb -n 1 -u 25s'), [])

    def test_without_check_quorum(self):
        changes = self.list_role_changes('--preset=mongodb --no-rule check-quorum -f "2s isolate leader" -u 25s')
        self.assertNotIn(1, [node for node, _, _ in changes])


class SavedRuns(Files):
    def has_notice_when_old(self, line):
        """Saves a run, and removes what release 1.11 did not write."""
        self.path.unlink(missing_ok=True)
        ask(f'run --no-outlook {line} -o {self.path}')
        self.assertNotIn(NOTICE, call('run', '--no-outlook', self.path)[2])
        self.path.write_text(re.sub('(?m)^(simulator-revision|quorum-timeout|step-up)=.*\n', '', self.path.read_text()))
        return NOTICE in call('run', '--no-outlook', self.path)[2]

    def test_mongodb(self):
        self.assertTrue(self.has_notice_when_old('--preset=mongodb -f "2s isolate leader" -u 13s'))
        self.assertRegex(ask(f'run --no-outlook {self.path}'), r'0:11\.9.*steps down')
        self.assertFalse(self.has_notice_when_old('--preset=mongodb --no-rule check-quorum -u 1s'))

    def open_as_release_1_12(self, line):
        """Saves a run without the options of revision 2, and returns the output and the errors of playing it."""
        self.path.unlink(missing_ok=True)
        ask(f'run --no-outlook {line} -o {self.path}')
        text = re.sub('(?m)^(step-up|reads-after-catch-up)=.*\n', '', self.path.read_text())
        self.path.write_text(text.replace('simulator-revision=2', 'simulator-revision=1'))
        return ask(f'run --no-outlook {self.path}'), call('run', '--no-outlook', self.path)[2]

    def test_requested_elections(self):
        output, errors = self.open_as_release_1_12('--preset=mongodb -f "3s isolate 1" -f "3.5s campaign 2" -u 5s')
        self.assertIn(NOTICE, errors)
        self.assertIn('term 2', output)
        for options in '-f "3s crash 1" -f "13.1s campaign 2"', '--no-rule quorum-timeout -f "3s isolate 1"':
            self.assertNotIn(NOTICE, self.open_as_release_1_12(f'--preset=mongodb {options} -u 15s')[1])

    def test_reads_after_a_restart(self):
        line = '--preset=etcd -f "1s write 1" -f "2s crash 2 for 1s" -u 5s'
        serializable = f'{line} --set consistency=serializable'
        self.assertIn(NOTICE, self.open_as_release_1_12(f'{serializable} -f "3s read 2"')[1])
        for same in f'{serializable} -f "4s read 2"', f'{line} -f "3s read 2"', f'{line} -f "4s packet-loss 100%"':
            self.assertNotIn(NOTICE, self.open_as_release_1_12(same)[1])

    def test_packet_loss(self):
        self.assertTrue(self.has_notice_when_old('--preset=etcd -f "1s packet-loss 100%" -u 2s'))
        self.assertTrue(self.has_notice_when_old('bully -f "1s packet-loss 100%" -u 2s'))
        self.assertFalse(self.has_notice_when_old('--preset=etcd -f "1s packet-loss 2%" -u 2s'))
        self.assertFalse(self.has_notice_when_old('--preset=etcd -f "1s crash leader" -u 2s'))


if __name__ == '__main__':
    raise SystemExit(main())
