#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests the commands with kafka-partition: test-kafka-commands.py ELECTOR_CLI [TEST...]"""

import sys
import tempfile
from pathlib import Path

import command
from command import call, parse, parse_object

KAFKA = '--algorithm=kafka-partition'
FAILOVER = '[experiment]\nruns=5\ncrash=5s..7s\nmeasure=downtime\n'
FOREIGN_WORDS = r'majority|quorum|\bvot(e|ing)|\blease|\bwon\b|\bterms?\b|A partition separates'


class Case(command.Case):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def write(self, text, algorithm='kafka-partition'):
        """Writes a scenario whose text begins in line 5."""
        path = self.folder / 'own.elector'
        path.write_text(f'[elector]\nversion=1\n[run]\nalgorithm={algorithm}\n{text}\n')
        return str(path)

    def output(self, *arguments, status=0):
        got, output, errors = call(*arguments)
        self.assertEqual((got, errors), (status, b''), arguments)
        return output.decode()

    def measure(self, *arguments):
        return parse_object(self.output('experiment', '--format=json', *arguments))


class Commands(Case):
    def test_minimum_is_listed_as_a_number(self):
        self.assertRegex(self.output('list'), r'min-insync-replicas +1 ')
        algorithms = parse_object(self.output('list', '--format=json'))['algorithms']
        defaults = {item['id']: item['default'] for algorithm in algorithms for item in algorithm['parameters']}
        self.assertEqual(defaults['min-insync-replicas'], '1')

    def test_a_refused_process_loses_the_clean_shutdown(self):
        run = KAFKA, '--nodes=3', '--until=120s', '--set=min-insync-replicas=2', '--set=session-timeout=40s'
        stops = '3s shutdown 3; 5s shutdown 2; 50s recover 3'
        self.assertEqual(self.run_json(*run, *flags(stops))[1]['leaders'], [3])
        self.assertEqual(self.run_json(*run, *flags(stops + '; 7s recover 3; 17s crash 3'))[1]['leaders'], [])

    def test_heartbeats_say_how_their_process_started(self):
        records, _ = self.run_json(KAFKA, '--until=60s',
                                   *flags('3s crash 3; 3s shutdown 4; 20s recover 3; 20s recover 4'))
        sent = {(record['node'], record['time_us'] >= 20e6, record.get('flags', 0)) for record in records
                if record['kind'] == 'send' and record['message'] == 'HEARTBEAT'}
        self.assertEqual(sent, {(2, False, 1), (3, False, 1), (4, False, 1), (2, True, 1), (3, True, 0), (4, True, 1)})

    def test_own_names_of_settings(self):
        self.assertIn('acks-one', self.output('run', KAFKA, '--set=acks=1', '-u', '1s'))
        self.assert_refused('run', KAFKA, '--rule=unclean.leader.election.enable', words=['--rule unclean-election'])
        self.assertIn('session-timeout=6s',
                      self.output('run', self.write('[kafka-partition]\nbroker.session.timeout.ms=6000'), '-u', '1s'))

    def test_completion(self):
        for words, offer in ((['run', '-a', 'kafka-'], 'kafka-partition'), (['check', '-a', 'kafka-'], ''),
                             (['run', 'kafka-failover', '--rule', 'a'], 'acks-one'),
                             (['fuzz', KAFKA, '--set', 'min.'], 'min.insync.replicas='),
                             (['fuzz', KAFKA, '--set', 'min-'], 'min-insync-replicas=')):
            self.assertEqual(self.output('--complete', *words).partition('\t')[0], offer)

    def test_model_checker_says_why_not(self):
        self.assert_refused('check', KAFKA, words=['clock', 'elector-cli fuzz'])

    def test_bad_sizes(self):
        for name, value in ('nodes', 1), ('nodes', 33), ('ids', 7):
            for subcommand in 'run', 'fuzz':
                self.assert_refused(subcommand, KAFKA, f'--{name}={value}', words=[f'--{name}:', '2 to 32 nodes'])
            self.assert_refused('run', self.write(f'{name}={value}'), words=['own.elector:5:', '2 to 32 nodes'])

    def test_bad_minimum(self):
        for value, reason in ('0', 'at least 1'), ('1.5', 'whole number'), ('2s', 'whole number'):
            setting = f'min-insync-replicas={value}'
            self.assert_refused('run', KAFKA, '--set', setting, words=[reason])
            self.assert_refused('run', self.write(f'[kafka-partition]\n{setting}'),
                                words=['own.elector:6:', reason])

    def test_lowest_id_is_the_controller(self):
        records, summary = self.run_json(KAFKA, '--ids=30,10,0,20', '--until=1s')
        self.assertIn({'time_us': 0, 'kind': 'value', 'node': 0, 'isr': [10, 20, 30]}, records)
        self.assertEqual(summary['leaders'], [10])

    def test_empty_isr_is_a_list(self):
        records, _ = self.run_json(KAFKA, '-n', '3', '-f', '1s shutdown 3', '-f', '2s shutdown 2', '-f', '3s recover 3')
        contents = [record for record in records if record['kind'] == 'content' and record['message'] == 'METADATA']
        self.assertEqual(contents[-1]['isr'], [])

    def test_account(self):
        text = self.output('fuzz', KAFKA, '--nodes=1..3', '--rule=acks-one', '-p', 'writes', '--first', status=1)
        self.assertIn('appoints node 3 for epoch 2, changes its ISR to {3}', text)
        self.assertIn('Node 1: controller, has appointed node 3, epoch 2, ISR {3}, ELR {}\n', text)
        self.assertNotRegex(text, FOREIGN_WORDS)

    def test_no_words_of_elections(self):
        faults = (['crash 1'], ['crash 3', 'crash 4'], ['partition 2|1,3,4'], ['partition 1,2|3,4'], ['cut 1>2'],
                  ['cut 2-3', 'cut 2-4'], ['cut 1>3', 'crash 2'], ['crash 2', 'crash 3', 'crash 4'], ['loss 70%'])
        runs = [[KAFKA, '--until=70s', f'--set=min-insync-replicas={1 + i % 2}', '--fault=1s writes 5s',
                 *(f'--fault=2s {fault}' for fault in some)] for i, some in enumerate(faults)]
        for arguments in ['kafka-failover'], ['kafka-unclean'], ['kafka-acks-one'], *runs:
            for form in '--all', '--beats':
                text = self.output('run', *arguments, form)
                for line in text.replace('term-leader', '').splitlines():
                    self.assertNotRegex(line, FOREIGN_WORDS + '|Node 1 (accepts|follows)', arguments)


def flags(faults):
    return [f'--fault={fault}' for fault in faults.split('; ')]


class CutLinks(Case):
    ISOLATED = KAFKA, '--until=130s', *flags('1s writes 2s; 10s cut 2-3; 10s cut 2-4; 60s cut 1-2')

    def test_a_leader_must_hear_its_controller(self):
        for nodes in 3, 4, 7:
            run = KAFKA, f'--nodes={nodes}', f'--seed={nodes}', '--rule=acks-one', '--until=50s'
            records, summary = self.run_json(*run, *flags('1s writes 2s; 10s cut 1>2'))
            self.assertEqual([(record['node'], round(record['time_us'] / 1e6)) for record in records
                              if record.get('role') == 'leader'], [(2, 0), (3, 21)])
            self.assertGreater(summary['writes']['lost'], 0)
            self.assertEqual(summary['outlook']['state'], 'split')
        self.output('run', KAFKA, '--until=90s', '--fail-on=availability', *flags('2s cut 1>3; 2s crash 2'))

    def test_clients_find_no_deposed_leader(self):
        outlook = self.run_json(*self.ISOLATED)[1]['outlook']
        self.assertEqual(outlook['state'], 'stuck')
        self.assertIn('The controller names no leader, so clients find none', outlook['text'])
        unaware = self.run_json(KAFKA, '--until=130s', *flags('1s writes 2s; 10s partition 1|2,3,4'))[1]
        self.assertEqual((unaware['outlook']['state'], unaware['writes']['refused']), ('working', 0))

    def test_lost_writes_are_counted(self):
        text = self.output('run', '--beats', *self.ISOLATED, '--rule=unclean-election', '--fault=80s heal')
        self.assertIn('29 accepted writes are now lost', text)
        self.assertIn('discards 31 committed entries', text)
        self.assertIn('the first of 31 lost writes', text)

    def test_controller_follows_nobody(self):
        text = self.output('run', '--beats', KAFKA, '--until=58s', '--fault=10s cut 1-2')
        self.assertNotRegex(text, '[Nn]ode 1 follow')
        self.assertIn('the controller has appointed node 3', text)

    def test_restored_write_hides_no_new_loss(self):
        run = KAFKA, '--nodes=3', '--rule=unclean-election', '--until=40s', *flags(
            '1s crash 3; 12s write 2; 13s crash 2; 24s recover 3; 26s crash 3; 37s recover 2')
        self.assertEqual(self.run_json(*run, '--since=25s', '--fault=25.5s write 3')[1]['writes']['lost'], 1)
        self.assertEqual(self.run_json(*run, '--since=25s', '--fault=38s write 2')[1]['writes']['lost'], 0)


class Presets(Case):
    def test_leader_fails_at_any_size(self):
        for name in 'etcd', 'mongodb', 'kafka', 'kafka-failover', 'kubernetes-lease', 'zookeeper':
            for options in ['--nodes=3'], ['--nodes=7'], ['--nodes=6', '--seed=2'], ['--ids=10,20,30']:
                with self.subTest(name=name, options=options):
                    records, summary = self.run_json(f'scenarios/{name}', *options)
                    crash = next(i for i, record in enumerate(records) if record['kind'] == 'crash')
                    roles = {record['node']: record['role'] for record in records[:crash] if 'role' in record}
                    self.assertEqual(roles[records[crash]['node']], 'leader')
                    self.assertEqual(len(summary['leaders']), 1)

    def test_other_scenarios_name_the_line(self):
        path = self.write('nodes=5\n[faults]\n1=2s crash 2\n2=1s crash 5', 'raft')
        self.assert_refused('run', path, '--nodes=3', words=['own.elector:8:', 'crash 5', 'there is no node 5'])
        self.assert_refused('run', self.write('leader=9'), words=['own.elector:5:', 'there is no node 9'])


class Experiments(Case):
    def test_failover_takes_the_rest_of_a_session(self):
        rows = self.measure(KAFKA, '--runs=5')
        for sweep in 'nodes\nvalues=3,32', 'min-insync-replicas\nkeep-ratio=true\nvalues=1,2':
            rows += self.measure(self.write(f'{FAILOVER}sweep={sweep}'))
        self.assertEqual([row['min_insync_replicas'] for row in rows], [1, 1, 1, 1, 2])
        for row in rows:
            self.assertTrue(7e6 < row['min_us'] <= row['max_us'] < 9.2e6, row)

    def test_controller_is_not_the_first_to_hear(self):
        elected, heard = (self.measure(self.write(FAILOVER.replace('downtime', name)), '--runs=20')[0]['mean_us']
                          for name in ('elected', 'first-heartbeat'))
        self.assertLess(elected, heard)

    def test_bad_sizes(self):
        self.assert_refused('experiment', self.write(f'{FAILOVER}sweep=nodes\nvalues=1,3'),
                            words=['own.elector:10:', '2 to 32 nodes'])
        self.assert_refused('experiment', self.write(f'nodes=40\n{FAILOVER}algorithms=raft,kafka-partition', 'raft'),
                            words=['own.elector:10:', '2 to 32 nodes'])

    def test_presets(self):
        self.assertEqual([row['nodes'] for row in self.measure('messages', KAFKA, '--runs=1')],
                         [3, 5, 7, 10, 15, 20, 30])
        self.assertNotIn('kafka-partition', self.output('experiment', 'heartbeat', '--runs=1'))


class Namesake(Case):
    """In an earlier release, a user's program could have the id of an algorithm that was added later."""

    SOURCE = 'HEARTBEAT = 0.2\nclass Node:\n    def start(self):\n        self.leader = max(self.ring)\n'
    PARAMETERS = '[kafka-partition]\nheartbeat=300ms\n'
    PROGRAM = '[program]\nname=kafka_partition.py\nsource=' + SOURCE.replace('\n', '\\n') + '\n'

    def assert_runs_program(self, *arguments):
        header, *_, summary = parse(self.output('run', '--trust', '--format=json', '--until=1s', *arguments).encode())
        self.assertEqual((header['parameters'], summary['leaders']), ({'heartbeat': '300ms'}, [5]))

    def test_program_in_the_file(self):
        self.assert_runs_program(self.write(self.PARAMETERS + self.PROGRAM))

    def test_every_later_algorithm(self):
        first = {'bully', 'raft', 'ring', 'lease', 'kraft', 'ring-list', 'hirschberg-sinclair', 'zookeeper'}
        later = {item['id'] for item in parse_object(self.output('list', '--format=json'))['algorithms']} - first
        self.assertIn('no-leader', later)
        for name in sorted(later):
            with self.subTest(name):
                text = f'[{name}]\nheartbeat=300ms\n' + self.PROGRAM.replace('kafka_partition', name)
                self.assert_runs_program(self.write(text, name))

    def test_a_first_algorithm_is_never_the_program(self):
        text = self.PROGRAM.replace('kafka_partition', 'bully') + '[experiment]\nruns=2\nmeasure=first-leader\n'
        rows = self.measure(self.write(text + 'algorithms=bully', 'bully'), '--trust')
        self.assertEqual([row['algorithm'] for row in rows], ['bully'])

    def test_program_beside_the_file(self):
        path = self.folder / 'kafka-partition.py'
        path.write_text(self.SOURCE)
        scenario = self.folder / 'unnamed.elector'
        scenario.write_text(f'[elector]\nversion=1\n{self.PARAMETERS}')
        self.assert_runs_program(str(scenario), '-a', str(path))

    def test_a_file_that_only_the_program_can_read(self):
        path = self.folder / 'kafka-partition.py'
        path.write_text(self.SOURCE.replace('HEARTBEAT', 'PULSE'))
        output = self.output('run', self.write('[kafka-partition]\npulse=300ms'), '-a', str(path), '--format=json')
        self.assertEqual(parse(output.encode())[0]['parameters'], {'pulse': '300ms'})

    def test_experiment_and_shard(self):
        experiment = f'{self.PARAMETERS}{self.PROGRAM}[experiment]\nruns=2\nmeasure=first-leader\nalgorithms='
        path = self.write(experiment + 'kafka-partition')
        self.assertEqual(self.measure(path, '--trust')[0]['parameters'], {'heartbeat': '300ms'})
        shard = self.folder / 'shard'
        shard.write_text(self.output('experiment', path, '--trust', '--shard=1/1').replace('my-kafka', 'kafka'))
        self.assertEqual(self.output('merge', '--trust', str(shard)), self.output('experiment', '--trust', path))
        both = self.measure(self.write(experiment + 'kafka-partition,my-kafka-partition'), '--trust')
        self.assertEqual([row['algorithm'] for row in both], ['my-kafka-partition', 'kafka-partition'])


if __name__ == '__main__':
    sys.exit(command.main())
