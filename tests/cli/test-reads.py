# SPDX-License-Identifier: GPL-3.0-or-later
"""The client's reads: what each option and product answers, the sentences, the limits, and reads in Python."""

import shlex
import sys
import tempfile
from pathlib import Path

import command
from command import Case, call, main

OLD_LEADER = '1ms campaign 1; 1s write 1; 2s isolate 1; 4s write 2; 5s read 1'
STALE = 'node 1 returned x = 1, although x = 2 had been accepted before the read was sent.'

# For each bug that random runs rarely catch: its options, and faults after which a read is wrong.
RARE_BUGS = {
    'forgets-vote': ('raft -n 3 --set=delay=10ms',
                     '0s cut 1-3; 1ms campaign 1; 12ms crash 2 for 1ms; 14ms campaign 3; 200ms write 1; 400ms read 3'),
    'counts-stale-votes': ('raft -n 3 --set=delay=10ms',
                           '0s cut 1-3; 1ms campaign 1; 12ms delay 2>1 VOTE-REPLY 50ms; 13ms campaign 3; '
                           '14ms campaign 3; 40ms delay 3>2 APPEND 9s; 40ms campaign 1; 200ms write 1; 400ms read 3'),
    'counts-rejections': ('raft -n 3 --set=delay=10ms --logs="-|1 1 1|-"',
                          '1ms campaign 1; 22ms delay 1>2 APPEND 40ms; 22ms drop 1>3 APPEND; '
                          '23ms crash 1 for 1ms; 25ms campaign 1; 46ms write 1; 46ms cut 1>3; '
                          '47ms drop 1>2 APPEND; 47ms drop 1>2 APPEND; 82ms crash 1; 90ms campaign 2; 300ms read 2'),
    'commits-old-terms': ('raft -n 3 --set=delay=10ms --rule=log-repair --logs="1 2 2 2 2 2|1|1 3" --down=3',
                          '1ms campaign 1; 62ms isolate 1; 70ms recover 3; 80ms campaign 3; 110ms campaign 3; '
                          '200ms heal; 400ms campaign 1; 500ms write 1; 500ms drop 1>2 APPEND; 500ms drop 1>3 APPEND; '
                          '501ms read 1; 525ms crash 1; 550ms campaign 2; 700ms read 2'),
}

# Every node keeps the reads that it gets, and responds to them a moment later in the way that RESPONSE gives.
PROGRAM = '''
class Node:
    def start(self):
        self.leader, self.waiting = 1, []

    def client_read(self, read):
        if self.id == 3:
            return False
        self.waiting.append(read)
        self.after(0.1, self.respond)

    def respond(self):
        for read in self.waiting:
            RESPONSE
        self.waiting = []
'''


def to_arguments(options, faults):
    return [*shlex.split(options), *(f'--fault={fault}' for fault in faults.split('; ') if fault)]


class ReadCase(Case):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def play(self, options, faults='', status=0):
        """Returns the outcome of each read: its value, the reason why it failed, or None while it waits."""
        got, output, errors = call('run', '--format=json', *to_arguments(options, faults))
        self.assertEqual(got, status, errors)
        *self.records, self.summary = command.parse(output)
        outcomes = {}
        for record in self.records:
            if record['kind'] in ('read', 'answer', 'refuse-read'):
                self.assertIsNone(outcomes.get(record['read']))
                outcomes[record['read']] = record.get('value', record.get('why'))
        self.finding = next((it for it in self.summary['properties'] if it['name'] == 'linearizable'), None)
        return list(outcomes.values())

    def assert_verdict(self, verdict, words=''):
        self.assertEqual(self.finding['verdict'], verdict)
        self.assertIn(words, self.finding['why'])


class Raft(ReadCase):
    def test_stale_read(self):
        arguments = to_arguments('run raft -n 3 -u 6s --rule=local-reads', OLD_LEADER)
        status, output, _ = call(*arguments)
        self.assertEqual(status, 0)
        self.assertIn(f'\n! A stale read: {STALE} The option “local-reads” allows this.\n', output.decode())
        self.assertEqual(call(*arguments, '--fail-on=linearizable')[0], 1)

    def test_no_option_is_blamed_for_another(self):
        for rules, names in (('forgets-vote local-reads', '“forgets-vote” and “local-reads”'),
                             ('forgets-vote local-reads uncommitted-reads',
                              '“forgets-vote”, “local-reads” and “uncommitted-reads”')):
            options = 'raft -n 3 -u 6s --rule=' + ' --rule='.join(rules.split())
            sentence = f'The options {names} each give up this guarantee.'
            self.play(options, OLD_LEADER)
            self.assert_verdict('broken', f'{STALE} {sentence}')
            self.assertIn(f'{STALE} {sentence}\n', call('run', *to_arguments(options, OLD_LEADER))[1].decode())

    def test_the_outlook_names_the_responsible_option(self):
        frozen = '1ms writes off; 1s write 1; 2s isolate 1; 2s pause 1; 20s write leader; 30s resume 1; 30s read 1'
        for options, faults, rules in (
                ('raft -n 3 -u 6s --rule=local-reads', OLD_LEADER, ['local-reads']),
                ('raft -n 3 -u 6s --rule=forgets-vote --rule=local-reads', OLD_LEADER, ['local-reads']),
                ('raft -n 3 -u 6s --rule=uncommitted-reads --rule=local-reads', OLD_LEADER,
                 ['local-reads', 'uncommitted-reads']),
                ('etcd -n 3 -u 9s --set=consistency=serializable', '2s isolate 2; 2.1s write 1; 3s read 2',
                 ['local-reads']),
                ('mongodb -n 3 -u 40s', frozen, ['uncommitted-reads'])):
            settings = [f'--no-rule={rule}' for rule in rules]
            self.play(options, faults)
            self.assert_verdict('broken')
            self.assertEqual(self.summary['outlook']['settings'], settings)
            self.play(' '.join([options, *settings]), faults)
            self.assertTrue(self.finding is None or self.finding['verdict'] == 'holds')
        self.play('raft -n 3 -u 6s --rule=local-reads', '2s write leader; 3s read 1')
        self.assert_verdict('holds')
        self.assertEqual(self.summary['outlook']['settings'], [])

    def test_old_leader_never_answers(self):
        self.assertEqual(self.play('raft -n 3 -u 60s', OLD_LEADER), [None])
        self.assertIsNone(self.finding)
        self.assertEqual(self.summary['reads'], {'asked': 1, 'answered': 0, 'refused': 0})
        self.assertEqual(self.play('raft -n 3 -u 7s', OLD_LEADER + '; 6s heal; 6.5s read 1'), ['deposed', 2])
        self.assert_verdict('holds')

    def test_without_reads(self):
        self.play('raft -u 2s', '1s write leader')
        self.assertEqual((self.finding, self.summary['not_tested']), (None, []))
        self.assertNotIn('reads', self.summary)

    def test_failures(self):
        self.assertEqual(self.play('raft -n 3 -u 3s', '0s read 2; 1ms campaign 1; 1s crash 3; 1s read 3; '
                                   '2s read 1; 2.01s crash 1'), ['no-leader', 'down', 'down'])

    def test_heartbeats_repeat_the_request(self):
        self.assertEqual(self.play('raft -n 3 -u 2s', '1ms campaign 1; 1s read 1; 1s drop 1>2 ReadIndex; '
                                   '1s drop 1>3 ReadIndex'), [0])

    def test_one_node(self):
        self.assertEqual(self.play('raft -n 1 -u 3s', '2s read; 2s write; 2s read'), [0, 1])

    def test_step_down_keeps_the_commit_index(self):
        self.assertEqual(self.play('raft -n 3 -u 5s --rule=local-reads --rule=check-quorum',
                                   '1ms campaign 1; 1s write 1; 2s isolate 1; 4s read 1; 4s read 2'), [1, 1])

    def test_only_the_first_copy_of_a_write_counts(self):
        faults = ('1ms campaign 1; 1s write 2; 1s duplicate 2>1 ClientRequest; 1s delay 2>1 ClientRequest 1s; '
                  '1.5s write 1; 3s read 2; 3s duplicate 2>1 ClientQuery')
        self.assertEqual(self.play('raft -n 3 -u 4s', faults), [2])
        self.assertEqual([it['write'] for it in self.records if it['kind'] == 'accept'], [1, 2, 1])

    def test_two_leaders_of_one_term_return_their_own_writes(self):
        self.assertEqual(self.play('raft -n 2 -u 4s --rule=majority-of-live-nodes --rule=uncommitted-reads',
                                   '0s partition 1|2; 3s write 1; 3s write 2; 3.1s read 1; 3.1s read 2'), [1, 2])

    def test_discarded_write(self):
        faults = '1ms campaign 1; 1s write 1; 2s isolate 1; 2s write 1; 3s read 1; 5s read 2'
        self.assertEqual(self.play('raft -n 3 -u 6s --rule=uncommitted-reads', faults), [2, 1])
        self.assert_verdict('broken', 'node 1 returned x = 2, but the cluster discarded that write, and node 3 then '
                            'returned x = 1.')
        # The verdict has the time of the second read, which returned no discarded write.
        self.assert_verdict('broken', 'An earlier read returned a discarded write')
        self.assertNotIn('stale', self.finding['why'])

    def test_a_write_that_is_committed_later_is_not_called_discarded(self):
        self.assertEqual(self.play('raft -n 3 -u 2s --rule=uncommitted-reads --rule=local-reads',
                                   '1ms campaign 1; 1s write 1; 1.01s read 1; 1.02s read 2'), [1, 0])
        self.assert_verdict('broken', 'node 2 returned x = 0, although node 1 had returned the newer x = 1 before')
        self.assertNotIn('stale', self.finding['why'])

    def test_since(self):
        self.play('raft -n 3 -u 3s --since=1.5s', '1ms campaign 1; 1s read 1; 2s read 1; 2.5s crash 2; 2.5s read 2')
        self.assertEqual(self.summary['reads'], {'asked': 2, 'answered': 1, 'refused': 1})

    def test_a_follower_is_not_said_to_hold_a_read(self):
        _, output, _ = call(*to_arguments('run raft -n 3 -u 2s --beats', '1ms campaign 1; 1s read 2; 1s read 2'))
        self.assertEqual([line[10:] for line in output.decode().splitlines() if line.startswith('0:01.000')],
                         ['Node 2 forwards the read to node 1.'])

    def test_rare_bugs(self):
        for bug, (options, faults) in RARE_BUGS.items():
            with self.subTest(bug):
                self.play(f'{options} -u 1s --rule={bug}', faults)
                self.assert_verdict('broken', bug)
                self.play(f'{options} -u 1s', faults)
                self.assertTrue(self.finding is None or self.finding['verdict'] == 'holds')

    def test_the_client_gives_up(self):
        outcomes = self.play('raft -n 3 -u 2.5s --set=election-timeout=9s',
                             '1ms campaign 1; 1s isolate 1; 1s read 1; 1s reads 1ms')
        self.assertEqual((outcomes[0], outcomes.count(None)), ('given-up', 1000))

    def test_saved_run(self):
        path = self.folder / 'reads.elector'
        outcomes = self.play(f'raft -n 3 -u 7s --rule=local-reads -o {path}', OLD_LEADER + '; 6s reads 300ms')
        self.assertEqual((self.play(str(path)), len(outcomes)), (outcomes, 4))
        self.assert_verdict('broken', STALE)

    def test_refusals(self):
        self.assert_refused('run', 'bully', '-f', '1s read 2', words=['“bully” answers no reads, because'])
        self.assert_refused('run', 'kafka', '-f', '1s reads 1s', words=['answers no reads'])
        self.assert_refused('run', 'raft', '-f', '1s reads 10us', words=['between reads must be at least'])
        self.assert_refused('check', 'raft', '-p', 'linearizable', words=['the model checker sends no reads'])
        self.assertNotIn(b'linearizable', call('check', 'raft', '-p', 'unknown')[2])


class WritesAlone(ReadCase):
    CAUSE = 'the option “writes-alone” allows no reads'

    def test_commands_refuse_reads(self):
        for read in '3s read 5', '3s reads 1s', '3s read leader':
            self.assert_refused('run', *to_arguments('raft --rule writes-alone', read), words=[self.CAUSE])
        self.assert_refused('run', 'stale-read', '-f', '1s read 1', '--rule=writes-alone', words=[self.CAUSE])
        self.assert_refused('fuzz', 'raft', '--rule=writes-alone', '-p', 'linearizable', words=[self.CAUSE])

    def test_a_stored_run_keeps_them_as_skipped(self):
        old, new = self.folder / 'old.elector', self.folder / 'new.elector'
        old.write_text('[elector]\nversion=2\n[run]\nalgorithm=raft\nuntil=4s\n[rules]\nwrites-alone=true\n'
                       '[model]\nrevision=2\n[faults]\n1=0s campaign 5\n2=2s read leader\n'
                       '[branch 1]\n1=1s write 5\n2=3s read 5\n', encoding='utf-8')
        errors = call('run', str(old), '-o', str(new))[2].decode()
        self.assertIn('model was corrected', errors)
        self.assertRegex(new.read_text(encoding='utf-8'), r'(?s)2s skipped read leader\n.* skipped read 5\n')
        self.assertEqual(call('run', str(new))[2].decode().partition(', because')[0],
                         f'elector-cli: 2 actions are skipped: {self.CAUSE}')
        self.assertEqual((self.play(str(new)), self.summary['writes']['accepted']), ([], 1))


class Streams(ReadCase):
    def list_visits(self, n_nodes, write_ms, read_ms):
        """Returns, for each read of a stream, the node of the last write and that of the read."""
        until = 1000 + read_ms * n_nodes * n_nodes
        self.play(f'raft -n {n_nodes} -u {until}ms --no-outlook', f'1s writes {write_ms}ms; 1s reads {read_ms}ms')
        visits, writer = [], None
        for record in self.records:
            if record['kind'] == 'write':
                writer = record['node']
            elif record['kind'] == 'read':
                visits.append((writer, record['node']))
        return visits

    def test_reads_reach_other_nodes_at_any_interval(self):
        """With 240 ms, a stream that skips one node in each round would follow the writes."""
        for n_nodes, write_ms, read_ms in ((2, 200, 200), (3, 50, 200), (4, 200, 200), (5, 200, 200), (5, 200, 240),
                                           (5, 40, 240), (5, 50, 200)):
            with self.subTest(nodes=n_nodes, writes=write_ms, reads=read_ms):
                visits = self.list_visits(n_nodes, write_ms, read_ms)
                self.assertNotEqual(*visits[0])
                self.assertEqual(len({(reader - writer) % n_nodes for writer, reader in visits}), n_nodes)
                for first in range(0, len(visits), n_nodes):
                    self.assertEqual(len({reader for _, reader in visits[first:first + n_nodes]}), n_nodes)

    def test_a_partition_makes_copies_stale(self):
        self.play('no-leader -u 10s', '1s writes 200ms; 1s reads 200ms; 1s partition 1,2|3,4,5')
        self.assert_verdict('broken', 'had been accepted before the read was sent')

    def test_only_an_old_run_with_both_streams_gets_a_notice(self):
        path = self.folder / 'streams.elector'
        for faults, changes in ('1s writes 1s; 1s reads 1s', True), ('1s write 1; 1s reads 1s', False):
            call('run', *to_arguments(f'raft -u 3s -o {path}', faults))
            self.assertEqual(call('run', str(path))[2], b'')
            path.write_text(path.read_text(encoding='utf-8').replace('simulator-revision=2', ''), encoding='utf-8')
            self.assertEqual(b'model was corrected' in call('run', str(path))[2], changes)


class Checker(ReadCase):
    def count_states(self, *arguments):
        status, output, errors = call('check', '--format=json', '-p', 'leader-completeness', *arguments)
        self.assertEqual(status, 0, errors)
        return command.parse_object(output)['states']

    def save(self, name, faults):
        path = self.folder / f'{name}.elector'
        self.play(f'raft -n 3 -u 1.03s -o {path}', '1ms campaign 1; 500ms write 1; ' + faults)
        return str(path)

    def test_a_start_keeps_its_states(self):
        """The figure is that of release 1.11.0, in which followers never had a commit index."""
        self.assertEqual(self.count_states(self.save('plain', '')), 2577)

    def test_a_start_with_reads_in_flight(self):
        self.assertGreaterEqual(self.count_states(self.save('reads', '1s read 1; 1s read 2')), 2577)


class Products(ReadCase):
    """The values that etcd 3.4.23 and MongoDB 8.3.7 returned after their leader, node 1, had been cut off."""

    def read_etcd(self, consistency, faults):
        return self.play(f'etcd -n 3 -u 60s --set=consistency={consistency}', '1s write 1; ' + faults)

    def read_mongodb(self, concern, faults, seed=1):
        setting = f'--set=readConcern={concern}' if concern else ''
        return self.play(f'mongodb -n 3 -u 40s --seed={seed} {setting}', '1ms writes off; 1s write 1; ' + faults)

    def test_etcd_linearizable(self):
        cut_off = '2s isolate 1; 2.1s read 1; 6s write 2; 7s read 1; 7s read 2; 7s read 3'
        self.assertEqual(self.read_etcd('linearizable', cut_off), ['deposed', 'no-leader', 2, 2])
        self.assertEqual(self.play('etcd -n 3 -u 60s', '1s write 1; ' + cut_off), ['deposed', 'no-leader', 2, 2])
        self.assertEqual(self.read_etcd('l', '2s isolate 2; 2.1s write 1; 2.2s read 2; 9s read 2'), [None, 'no-leader'])

    def test_etcd_serializable(self):
        self.assertEqual(self.read_etcd('serializable', '2s isolate 1; 2s write 1; 2.1s read 1; 6s write 2; 7s read 1; '
                                        '59s read 1; 59s read 2'), [1, 1, 1, 3])
        self.assert_verdict('broken', 'A stale read')
        self.assertEqual(self.read_etcd('s', '2s isolate 2; 2.1s write 1; 2.2s read 2'), [1])
        self.assert_verdict('broken', 'node 2 returned x = 1, although x = 2')

    def test_etcd_holds_reads_after_a_restart(self):
        self.assertEqual(self.read_etcd('s', '2s crash 2; 2.5s write 1; 3s recover 2; 3s read 2'), [2])
        alone = '2s crash 2; 2s isolate 2; 3s recover 2; 3s read 2; 9s read 2'
        self.assertEqual(self.read_etcd('s', alone), [None, None])
        self.assertEqual(self.read_etcd('s', alone + '; 10s heal'), [1, 1])
        self.assertEqual(self.read_etcd('s', alone + '; 10s crash 2'), ['down', 'down'])

    def test_etcd_waits_for_the_first_commit_after_a_restart_of_all(self):
        outcomes = self.read_etcd('s', '2s crash 1,2,3; 3s recover 1,2,3; 3s campaign 2; 3s reads 1ms; 3.1s reads off')
        self.assertEqual(set(outcomes), {1})

    def test_local_reads_of_plain_raft_do_not_wait(self):
        self.assertEqual(self.play('raft -n 3 --rule=local-reads -u 4s',
                                   '1ms campaign 1; 1s write 1; 2s crash 2; 3s recover 2; 3s read 2'), [0])

    def list_leaders(self, options, faults):
        self.play(f'{options} -u 6s', '1ms campaign 1; ' + faults)
        return [it['node'] for it in self.records if it['kind'] == 'role' and it['role'] == 'leader']

    def test_mongodb_steps_up_on_request(self):
        self.assertEqual(self.read_mongodb('local', '3s isolate 1; 3.5s campaign 2; 4s write 2; 5s read 1'), [1])
        self.assert_verdict('broken', STALE)
        self.assertEqual(self.list_leaders('mongodb -n 3', '3s isolate 1; 3.5s campaign 2'), [1, 2])
        self.assertEqual(self.list_leaders('mongodb -n 5', '2s writes off; 3.5s campaign 4'), [1, 4])

    def test_a_step_up_needs_a_majority_and_an_up_to_date_log(self):
        self.assertEqual(self.list_leaders('mongodb -n 5', '3s partition 1,2,3|4,5; 3.5s campaign 4'), [1])
        self.assertEqual(self.list_leaders('mongodb -n 3', '3s cut 1-2; 3.5s campaign 2'), [1])
        self.assertEqual({it['term'] for it in self.records if it['kind'] == 'term'}, {1})

    def test_only_mongodb_steps_up(self):
        for options in 'etcd -n 3', 'raft -n 3 --rule=pre-vote':
            self.assertEqual(self.list_leaders(options, '3.5s campaign 2'), [1])

    def test_mongodb_local(self):
        for concern in '', 'local':
            self.assertEqual(self.read_mongodb(concern, '1.5s read 2; 2s isolate 1; 3s read 1; 4s write 1; 5s read 1; '
                                               '13s read 1'), ['not-me', 1, 2, 'not-me'])

    def test_mongodb_local_is_stale_after_a_timeout_only_if_frozen(self):
        for seed in range(1, 6):
            self.read_mongodb('local', '2s isolate 1; 10.5s writes 2ms; 10.5s reads 2ms; 13s writes off; 13s reads off',
                              seed)
            self.assertNotIn('stale', self.finding['why'])
        frozen = '2s isolate 1; 2s pause 1; 20s write leader; 30s resume 1; 30s read 1'
        self.assertEqual(self.read_mongodb('local', frozen), [1])
        self.assert_verdict('broken', STALE)

    def test_mongodb_linearizable(self):
        self.assertEqual(self.read_mongodb('linearizable', '1.5s read 1; 1.5s read 2; 2s isolate 1; 3s read 1'),
                         [1, 'not-me', 'deposed'])
        self.assertEqual(self.read_mongodb('linearizable', '2s isolate 1; 2s pause 1; 20s write leader; 30s resume 1; '
                                           '30s read 1'), ['deposed'])

    def test_mongodb_majority(self):
        self.assert_refused('run', 'mongodb', '--set=readConcern=majority', words=['readConcern, not “majority”'])

    def test_a_default_without_the_guarantee_does_not_fail_a_search(self):
        path = self.folder / 'frozen.elector'
        self.play(f'mongodb -n 3 -u 31s -o {path}', '2s isolate 1; 2s pause 1; 30s resume 1; 30s read 1')
        self.assert_verdict('broken', 'A stale read')
        self.assertEqual(call('fuzz', str(path), '--runs=1', '--property=linearizable')[0], 1)
        status, output, _ = call('fuzz', str(path), '--runs=1')
        self.assertEqual((status, b'linearizable' in output), (0, False), output)

    def test_saved_settings(self):
        path = self.folder / 'mongodb.elector'
        faults = '2s isolate 1; 3s read 1; 3s read 2'
        for concern, outcome in ('linearizable', 'deposed'), ('local', 1):
            self.read_mongodb(f'{concern} -o {path}', faults)
            self.assertEqual(self.play(str(path)), [outcome, 'not-me'])

    def test_a_file_without_options_of_reads_has_those_of_its_product(self):
        self.assertEqual(self.play('scenarios/mongodb -u 4s', '2s isolate 5; 2s write 5; 3s read 5; 3s read 1'),
                         [1, 'not-me'])


class Python(ReadCase):
    def write(self, response):
        path = self.folder / 'reader.py'
        path.write_text(PROGRAM.replace('RESPONSE', response), encoding='utf-8')
        return f'{path} -n 3 -u 2s'

    def test_answers(self):
        faults = '0.5s read 2; 1s write 1; 1.5s read 3'
        self.assertEqual(self.play(self.write('self.answer_read(read, value=read - 1)'), faults), [0, 1])
        self.assert_verdict('holds')
        self.assertEqual(self.play(self.write('self.answer_read(read, value=0)'), faults, status=1), [0, 0])
        self.assert_verdict('broken-promise', 'A stale read')
        self.assertEqual(self.play(self.write('self.answer_read(read, value=7)'), faults, status=1), [7, 7])
        self.assert_verdict('broken-promise', 'node 2 returned x = 7, although no write of that value had been sent.')

    def test_a_variant_owes_no_guarantee_that_its_option_gives_up(self):
        arguments = self.write('self.answer_read(read, value=7)')
        path = self.folder / 'reader.py'
        source = path.read_text(encoding='utf-8')
        for options, status, verdict, words in (
                ('forgets-vote', 1, 'broken-promise', 'Raft with ReadIndex always guarantees'),
                ('local-reads', 0, 'broken', 'BASED_ON gives up this guarantee.'),
                ('forgets-vote local-reads', 0, 'broken', 'BASED_ON gives up this guarantee.')):
            path.write_text(f'BASED_ON = "raft {options}"\n{source}', encoding='utf-8')
            self.play(arguments, '1s read 1', status)
            self.assert_verdict(verdict, words)

    def test_only_the_first_response_counts(self):
        self.assertEqual(self.play(self.write('self.refuse_read(read); self.answer_read(read, value=7)'),
                                   '1s read 1; 1s read 2'), ['busy', 'not-me'])

    def test_mistakes(self):
        for response, words in (('self.answer_read(read, 1)', 'either `value=…` or `index=…`'),
                                ('self.answer_read(read, value=None)', '`value` must be a whole number'),
                                ('self.answer_read(None, value=0)', 'the number that `client_read` gets'),
                                ('self.answer_read(read, index=1)', 'the terms of that log are unknown'),
                                ('self.log = [(1, "a"), "b"]; self.answer_read(read, index=1)', 'log are unknown'),
                                ('self.answer_read(5, value=0)', 'line 14: it responds to read 5, which the')):
            status, output, errors = call('run', *to_arguments(self.write(response), '1s read 1'))
            self.assertNotEqual(status, 0)
            self.assertIn(words, (output + errors).decode())

    def test_the_error_about_gets_reads_names_the_missing_method(self):
        path = self.folder / 'typo.py'
        path.write_text('class Node:\n    def start(self):\n        print(self.gets_reads)\n', encoding='utf-8')
        self.assertIn(b'Add `def client_read(self, read)`', call('run', str(path), '-u', '1ms')[2])

    def test_a_helper_of_that_name_gets_no_reads(self):
        path = self.folder / 'helper.py'
        path.write_text(PROGRAM.replace('(self, read)', '(self, read=0)'), encoding='utf-8')
        self.assert_refused('run', str(path), '-f', '1s read 1', words=['a method client_read(self, read)'])


if __name__ == '__main__':
    sys.exit(main())
