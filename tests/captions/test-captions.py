#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the captions of every scenario and of particular runs: test-captions.py ELECTOR_CLI"""

import itertools
import os
import random
import re
import subprocess
import sys
import unittest
from pathlib import Path

import checker
import runs

ROOT = Path(__file__).resolve().parents[2]
CLI = os.path.abspath(sys.argv[1])

# Their captions carry no assertions. tests/script/test-captions.py checks their sentences instead.
PYTHON_SCENARIOS = 'ring-list', 'two-way-ring', 'without-a-leader', 'zookeeper'

# Node 2 resumes, ignores a queued RequestVote and steps down, all at the same time.
STALE_LEADER = ('-a', 'raft', '-n', '3', '--rule', 'leader-stickiness', '-f', '10ms campaign 2', '-f', '2s pause 2',
                '-f', '5s resume 2', '-u', '6s')


class Case(unittest.TestCase):
    def play(self, *arguments):
        """Checks the captions of a run, and returns their sentences."""
        self.description, self.records, self.captions = runs.play(CLI, *arguments)
        self.assertEqual(self.problems(), [], arguments)
        return [caption['text'] for caption in self.captions]

    def problems(self):
        return checker.check(self.description, self.records, self.captions)

    def find(self, words):
        return next(caption for caption in self.captions if words in caption['text'])

    def assert_found(self, words):
        self.assertIn(words, '\n'.join(self.problems()))


class Captions(Case):
    def test_scenarios(self):
        names = sorted(path.stem for path in (ROOT / 'data' / 'scenarios').glob('*.elector'))
        self.assertGreaterEqual(len(names), 30)
        for name in names:
            if name in PYTHON_SCENARIOS:
                continue
            with self.subTest(name):
                self.assertTrue(self.play(f'scenarios/{name}'))

    def test_text_and_json_agree(self):
        captions, verdicts, outlook = runs.call(CLI, 'run', 'cascade', '--beats').split('\n\n')
        lines = captions.splitlines()
        self.assertEqual((verdicts[0], outlook.partition('. ')[0]), ('✓', 'Outlook: The cluster works'))
        self.assertEqual([line.split('  ', 1)[1] for line in lines], self.play('cascade'))

    def test_stalls(self):
        texts = self.play('-a', 'raft', '-f', '1s stall 2 1s every 1.1s', '-f', '3s pause 2', '-f', '4s resume 2', '-f',
                          '6s stall 2 off', '-f', '7s stall 1s every 1.1s', '-f', '9s stall off', '-u', '12s')
        for text in ('Node 2 will stall for 1s about every 1.1s.', 'Node 2 stalls.', 'Node 2 is paused.',
                     'Node 2 stops stalling.', 'Each node will stall for 1s about every 1.1s.',
                     'The nodes stop stalling.'):
            self.assertIn(text, texts)

    def test_single_node(self):
        for algorithm in 'bully', 'raft', 'ring', 'kraft':
            self.assertIn('lead', ' '.join(self.play('-a', algorithm, '-n', '1', '-u', '5s')))

    def test_write_without_replication(self):
        for name in 'no-fencing', 'fencing':
            texts = self.play(name)
            self.assertIn('Node 2 accepts a write without replicating it.', texts)
            self.assertNotIn('A majority has stored', ' '.join(texts))
        self.assertIn('A majority has stored the write, so node 5 commits it.', self.play('same-order'))

    def test_rejections_name_the_candidate(self):
        for arguments in ('-n', '50', '-u', '1s'), ('-f', '1.2s partition 5|1,2,3,4', '-u', '4s'):
            self.assertNotIn('Everyone says no', ' '.join(self.play('-a', 'raft', *arguments)))
        self.assertRegex(' '.join(self.play('-a', 'raft', '-n', '50', '-u', '1s')), r'\d+ nodes reject node 5:')

    def test_link_settings(self):
        texts = self.play('-f', '1s delay 50ms', '-f', '1.1s delay 1-2 60ms', '-f', '1.2s delay 1>3 40ms..70ms', '-f',
                          '1.2s delay 3>1 40ms..80ms', '-f', '1.3s loss 1-2 5%', '-f', '1.4s duplicate 1-2 5%',
                          '-u', '2s')
        self.assertEqual(texts[2:], ['Messages now take 50ms.', 'Messages between nodes 1 and 2 now take 60ms.',
                                     'Messages from node 1 to node 3 now take 40ms to 70ms.',
                                     'Messages from node 3 to node 1 now take 40ms to 80ms.',
                                     'The link between nodes 1 and 2 now loses 5% of messages.',
                                     'The link between nodes 1 and 2 now duplicates 5% of messages.'])

    def check_subjects(self, *arguments):
        """Checks that a caption counts each node once, and spans no fault. Returns the sentences."""
        _, records, captions = runs.play(CLI, *arguments)
        self.assertEqual(list(checker.check_disturbances(records, captions)), [], arguments)
        for caption in captions:
            subject = checker.NODES.match(caption['text'])
            if subject and any(checker.is_named(subject, [caption['assertions'].get(name)], 5)
                               for name in checker.ABOUT_NODE):
                continue
            if subject and checker.ABOUT_CLUSTER.isdisjoint(caption['assertions']):
                nodes = [sorted({records[i].get(field, 0) for i in caption['records']}) for field in ('node', 'peer')]
                self.assertTrue(any(checker.is_named(subject, numbers, 5) for numbers in nodes), (arguments, caption))
        return [caption['text'] for caption in captions]

    def test_nodes_that_come_up_later(self):
        texts = self.check_subjects('-a', 'zookeeper', '--down=2,3,4,5', '-f', '2s recover 2')
        self.assertRegex(texts[2], '^Node 1 times out')
        algorithms = re.findall(r'^([a-z-]+)  ', runs.call(CLI, 'list'), re.MULTILINE)
        self.assertLessEqual({'bully', 'raft', *runs.PYTHON_ALGORITHMS}, set(algorithms))
        for algorithm, seed in itertools.product(algorithms, range(3)):
            rng, slowness = random.Random(f'{algorithm} {seed}'), runs.SLOWNESS.get(algorithm, 1)
            # Unanswered messages keep a caption open, so most nodes are absent, or cannot hear each other.
            faults = ['0s loss 100%'] if seed > 0 else []
            for node in rng.sample(range(1, 6), 4):
                stop, start = rng.choice((('crash', 'recover'), ('pause', 'resume')))
                faults += [f'1ms {stop} {node}', f'{rng.randint(500, 4000) * slowness}ms {start} {node}']
            self.assertTrue(self.check_subjects('-a', algorithm, '--nodes=5', f'--seed={seed}',
                                                f'--until={6 * slowness}s',
                                                *(f'--fault={fault}' for fault in faults)))

    def test_isolated_node(self):
        texts = self.play('-a', 'raft', '-f', '2s partition 2|1,3,4,5', '-u', '15s')
        self.assertIn('A partition separates nodes 1, 3, 4 and 5 from node 2.', texts)
        self.assertRegex(' '.join(texts), r'Node 2 starts elections in terms \d+ to \d+, but has not won\.')
        texts = self.play('--rule=needs-majority', '-f', '2s partition 2|1,3,4,5', '-u', '8s')
        self.assertIn('Node 2 still does not follow node 5.', texts)

    def test_quick_clicks(self):
        for gap in 0, 30, 120, 250, 400:
            faults = [f'--fault={1000 + i * gap}ms {fault}'
                      for i, fault in enumerate(('crash 5', 'crash 4', 'recover 5', 'crash 5', 'recover 5', 'crash 5'))]
            texts = self.play(*faults, '-u', '5s')
            self.assertEqual(sum('Node 5 recovers' in text for text in texts), 2)

    def test_takeover(self):
        faults = [f'--fault={10 * i}s {fault} 5' for i, fault in enumerate(2 * ['crash', 'recover'], 1)]
        for algorithm, *rules in (['bully'], ['bully', '--rule=needs-majority'], ['ring', '--rule=repair-ring'],
                                  ['ring-list'], ['hirschberg-sinclair'], ['raft', '--rule=priorities']):
            play = self.check_subjects if algorithm in runs.PYTHON_ALGORITHMS else self.play
            texts = play('-a', algorithm, *rules, *faults, '-u', '50s')
            later = texts[next(i for i, text in enumerate(texts) if 'crashes' in text):]
            self.assertEqual([text for text in later if 'Node 5 has taken over' in text],
                             2 * ['Node 5 has taken over from node 4, which had not failed.'], algorithm)

    def test_what_is_no_takeover(self):
        for arguments in (['raft-election'], ['split-brain'], ['majority-minority'],
                          ['-a', 'raft', '-f', '2s transfer 1', '-u', '4s']):
            self.assertNotIn('taken over', ' '.join(self.play(*arguments)))

    def test_several_leaders(self):
        for arguments, sentence in (
                (['split-brain'], 'Node 2 is cut off from node 5, and neither has stepped down.'),
                (['slow-network'], 'Neither node 4 nor node 5 has stepped down.'),
                (['majority-minority'], 'Node 5 is cut off from node 3, and remains in old term 1.')):
            self.assertIn(sentence, self.play(*arguments))

    def test_lost_answer(self):
        texts = self.play('one-way-link')
        self.assertIn('An OK to node 4 was lost, so it times out and leads.', texts)
        self.assertNotIn('No higher node answers', ' '.join(texts))

    def test_lease_with_one_contender(self):
        texts = self.play('-a', 'lease', '-n', '2', '-f', '20s pause 1', '-f', '33s resume 1', '-u', '70s')
        self.assertIn('The API server rejects node 2: the request names an outdated version.', texts)
        self.assertNotIn('another node', ' '.join(texts))

    def test_answer_without_election(self):
        texts = self.play('-f', '60ms crash 5', '-f', '70ms campaign 2', '-u', '2s')
        self.assertIn('Nodes 3 and 4 just accepted a leader: they answer OK without an election.', texts)

    def test_leader_of_a_minority(self):
        texts = self.play('-a', 'raft', '--rule', 'pre-vote', '-f', '10ms campaign 4', '-f', '3s crash 5', '-f',
                          '3s cut 4-1', '-f', '3s cut 4-3', '-u', '20s')
        self.assertIn('Nodes 1 to 4 still have no working leader.', texts)

    def test_stale_leader_ignores_a_candidate(self):
        texts = self.play(*STALE_LEADER)
        self.assertIn('Node 2 was acting as leader when asked, so it ignores node 1.', texts)

    def test_log_bugs(self):
        for name, bug, sentences in (
                ('rejection-counts-as-match', 'counts-rejections',
                 ['Node 1 mistakes a rejection for a success and commits entry 3.',
                  'No majority stores entry 3, which node 1 has committed.',
                  'Write 3, which node 1 had accepted, is now lost.']),
                ('stale-candidate', 'ignores-log',
                 ['Node 2 votes for node 3, whose log is out of date.',
                  'Node 3 is a leader but lacks committed entry 1.',
                  'Node 2 discards 2 committed entries, beginning with entry 1.']),
                ('figure-8-five-nodes', 'commits-old-terms',
                 ['Node 3 rejects AppendEntries from node 1: it has no entry 2.',
                  'Node 1 commits entry 2 from old term 2 by counting replicas.',
                  'Nodes 2 and 3 reject AppendEntries from node 5: entry 2 has another term.'])):
            path = str(ROOT / 'tests' / 'protocols' / 'runs' / f'{name}.elector')
            self.assertLessEqual(set(sentences), set(self.play(path, '--rule', bug)))
            self.assertNotIn('committed.', ' '.join(self.play(path)).replace('uncommitted', ''))
        self.assertIn('Node 3 discards uncommitted log entries.', [caption['text'] for caption in self.captions])

    def test_given_state(self):
        texts = self.play('-a', 'raft', '--rule', 'log-repair', '--logs', '1 3 | 1 2 2 | - | 1 | 1', '--down', '4,5',
                          '-f', '1ms campaign 1', '-u', '2s')
        self.assertIn('Nodes 4 and 5 are down from the start.', texts)
        self.assertIn('Node 2 discards uncommitted log entries.', texts)
        self.assertEqual(texts[-1], 'The log of node 3 now agrees with that of node 1.')

    def test_logs_that_do_not_match(self):
        texts = self.play('-a', 'raft', '--rule', 'majority-of-live-nodes', '--logs', '1 | 2', '-f', '0s partition 1|2',
                          '-u', '3s')
        self.assertIn('Nodes 1 and 2 share entry 2 but differ at entry 1.', texts)

    def test_last_steps(self):
        self.assertIn('Node 1 tells node 3 to take over.',
                      self.play('--preset=etcd', '-u', '2s', '-f', '1s shutdown 1'))
        self.assertIn('Node 1 recovers and resigns from epoch 1, which it led.',
                      self.play('--preset=kafka', '-u', '2s', '-f', '1s kill 1 for 500ms'))

    def test_snapshot(self):
        elections = [f'--fault={i}s campaign {1 + i % 2}' for i in range(1, 20)]
        texts = self.play('-a', 'raft', '-n', '3', '--rule', 'log-repair', '--down', '3', *elections,
                          '-f', '20s recover 3', '-u', '21s')
        self.assertIn('Node 3 replaces its log with a snapshot from node 2.', texts)

    def test_reads(self):
        texts = []
        for faults, *options in (
                ('1s write 1; 2s isolate 1; 4s write 2; 5s read 1; 5.1s read 2', '--rule=local-reads'),
                ('1s read 2; 2s isolate 1; 2s read 2; 2.1s read 1; 4s heal; 5s crash 1; 5s read 1; 0s read 3',),
                ('1s write 1; 2s isolate 1; 2s write 1; 2.1s read 1; 5s read 2', '--rule=uncommitted-reads'),
                ('1s write 1; 1.01s read 1; 1.02s read 2', '--rule=uncommitted-reads', '--rule=local-reads'),
                ('1s read 2', '--rule=primary-reads'),
                ('1s duplicate 50%; 1s writes 30ms; 1s reads 1ms; 1.2s read 1; 1.2s isolate 1; 2.3s isolate 2; '
                 '2.3s reads off', '-u', '3s')):
            texts += self.play('-a', 'raft', '-n', '3', '-u', '6s', '-f', '1ms campaign 1', *options,
                               *(f'--fault={fault}' for fault in faults.split('; ')))
        self.assertEqual([text for text in (
            'Stale read: node 1 returns x = 1, although x = 2 was accepted.', 'Node 2 answers the read with x = 2.',
            'Node 2 forwards the read to node 1.', 'Node 1 holds the read until a majority confirms its leadership.',
            'The forwarded read is lost between node 2 and node 1.', 'Node 1 no longer leads, so the read fails.',
            'The read fails: node 1 does not answer.', 'The read fails: node 3 knows no leader.',
            'Node 3 returns x = 1: the earlier answer x = 2 was discarded.',
            'Node 2 returns x = 0, contradicting the earlier answer x = 1.',
            'The read fails: node 2 is not the leader.', 'A client reads every 1ms.', 'The client stops reading.')
            if text not in texts], [])

    def test_every_decision_of_a_controller(self):
        minimum, unclean = '--set=min-insync-replicas=2', '--rule=unclean-election'
        texts = []
        for faults, *options in (
                ('1s shutdown 2; 2s recover 2; 14s campaign 3; 15s campaign 1; 16s crash 1; 17s recover 1; '
                 '18s crash 2; 19s recover 2',),
                ('1s cut 2-3; 1s cut 2-4; 1s writes 35s; 48s write 2; 49s shutdown 3; 50s crash 2', minimum),
                ('1s shutdown 3; 2s crash 4; 12s recover 4; 14s shutdown 4; 15s shutdown 2; 16s recover 3; '
                 '17s recover 4', minimum),
                ('1s shutdown 3; 2s crash 4; 12s crash 2; 25s recover 4; 26s recover 2', minimum),
                ('1s shutdown 3; 1s shutdown 4; 2s shutdown 2; 3s recover 3', unclean),
                ('1s shutdown 3; 1s shutdown 4; 11s recover 3; 11s crash 2', unclean),
                ('1s cut 1>2',),
                ('1s cut 1>3; 1s crash 2',),
                ('1s delay 1>3 90s; 1s crash 2',),
                ('1s partition 2|1,3,4; 2s write 2; 12s shutdown 4; 13s shutdown 3; 14s heal; 18s recover 3',)):
            texts += self.play('-a', 'kafka-partition', '--until=70s', '--set=fetch-wait=2s', *options,
                               *(f'--fault={fault}' for fault in faults.split('; ')))
            self.assertEqual(runs.find_foreign_words(self.records, self.captions), [])
        source = (ROOT / 'src' / 'protocols' / 'kafka-partition-protocol.c').read_text(encoding='utf-8')
        sentences = re.findall(r'BEAT \(\w+, \w+,\s+N_ \("(.*?)"', source)
        self.assertGreater(len(sentences), 20)
        sentences += ['removes node 3 from the in-sync', 'removes node 4 from the in-sync', 'too few replicas',
                      'waits for its in-sync', 'that diverge', 'A network partition', 'no working leader']
        self.assertEqual([sentence for sentence in sentences
                          if not re.search(re.sub('{.*?}', '.+', sentence), '\n'.join(texts))], [])

    def test_every_assertion_is_documented_and_checked(self):
        tables = [ROOT / 'src' / 'trace' / 'beats.h', ROOT / 'src' / 'trace' / 'beat-words.c',
                  *(ROOT / 'src' / 'protocols').glob('*-protocol.c')]
        used = {word.split('=')[0] for path in tables
                for text in re.findall(r'\.asserts = "(.*?)"', path.read_text(encoding='utf-8'))
                for word in text.split()}
        checked = {name.replace('_', '-') for name in vars(checker.Assertions) if not name.startswith('_')}
        self.assertEqual(used, checked)
        page = Path(__file__).with_name('assertions.md').read_text(encoding='utf-8')
        self.assertEqual([name for name in used if not re.search(f'`{name}[`=]', page)], [])


class PlantedFaults(Case):
    def test_majority_has_it(self):
        self.play('no-fencing')
        caption = self.find('Node 2 accepts a write')
        caption['text'] = 'A majority has stored the write, so node 2 commits it.'
        self.assert_found("needs one of ['replicated']")
        caption['assertions'] = {'record': 'accept', 'replicated': True}
        self.assert_found('replicated=True is false')

    def test_everyone_says_no(self):
        self.play('-a', 'raft', '-n', '50', '-u', '1s')
        caption = self.find('nodes reject node 5')
        rejections = [other for other in self.captions if 'rejects' in other['assertions']]
        for field in 'records', 'nodes', 'peers':
            caption[field] = sorted({item for other in rejections for item in other[field]})
        caption['text'] = 'Everyone says no: nobody has a vote left.'
        self.assert_found('does not say who is rejected')

    def test_wrong_node_and_number(self):
        self.play('raft-election')
        self.find('vote for node 5')['text'] = 'Nodes 1 to 4 vote for node 3.'
        self.assert_found('"node 3" is not in its data')
        caption = self.find('3 of 5 votes')
        caption['assertions']['votes'] = 4
        self.assert_found('votes=4 is false')

    def test_follower_acting_as_leader(self):
        self.play(*STALE_LEADER)
        caption = self.find('Node 3 votes for node 1')
        caption['text'] = 'Node 3 was acting as leader when asked, so it ignores node 1.'
        self.assert_found("needs one of ['was-leader']")
        caption['assertions'] = self.find('Node 2 was acting as leader')['assertions']
        self.assert_found('was-leader=True is false')

    def test_nobody_wins(self):
        self.play('split-vote')
        caption = self.find('none has won')
        caption['text'] = 'Terms 3 to 15 go the same way: nobody wins.'
        self.assert_found('it names no node')
        caption['assertions']['last-term'] = 16
        self.assert_found('last-term=16 is false')

    def test_wrong_cause(self):
        self.play('slow-network')
        self.find('Neither node 4')['assertions']['cut-off'] = True
        self.assert_found('cut-off=True is false')
        self.play('leader-crash')
        self.find('taken over')['peers'] = [3]
        self.assert_found('took-over=True is false')

    def test_wrong_reason_for_an_appointment(self):
        self.play('kafka-unclean')
        self.find('unclean election')['assertions'].update({'first-in-sync': 3, 'was-eligible': 3, 'led-last': 3})
        for name in 'first-in-sync', 'was-eligible', 'led-last':
            self.assert_found(f'{name}=3 is false')
        self.play('kafka-acks-one')
        self.find('before any other')['assertions']['on-isr'] = True
        self.assert_found('on-isr=True is false')

    def test_wrong_read(self):
        self.play('-a', 'raft', '-n', '3', '-f', '1ms campaign 1', '-f', '1s write 1', '-f', '2s read 1', '-u', '3s')
        caption = self.find('answers the read')
        caption['assertions'].update({'overwritten-by': 1, 'contradicts': 0, 'returns': 0})
        self.records[caption['records'][0]]['value'] = 0
        self.assert_found('returns=0 is false')
        self.records[caption['records'][0]]['value'] = 1
        self.assert_found('overwritten-by=1 is false')
        self.assert_found('contradicts=0 is false')

    def test_missing_caption(self):
        self.play('leader-crash')
        self.captions.remove(self.find('so node 4 wins'))
        self.assert_found('has no caption')


class FailOn(unittest.TestCase):
    def call(self, *arguments):
        return subprocess.run([CLI, 'run', *arguments], capture_output=True, encoding='utf-8', check=False)

    def test_status(self):
        for arguments, status in (
                (['split-brain'], 0),
                (['split-brain', '--fail-on=single-leader'], 1),
                (['split-brain', '--fail-on=single-leader', '--beats'], 1),
                (['split-brain', '--fail-on=any', '--format=json'], 1),
                (['split-brain', '--fail-on=writes'], 0),
                (['partition-bully', '--fail-on=writes', '--fail-on=availability'], 1),
                (['partition-raft', '--fail-on=writes'], 0),
                (['raft-election', '--fail-on=any'], 0)):
            self.assertEqual(self.call(*arguments).returncode, status, arguments)

    def test_unknown_property(self):
        for name in 'leader', 'term-leader':
            result = self.call('split-brain', f'--fail-on={name}')
            self.assertEqual((result.returncode, result.stdout), (2, ''))
            self.assertIn('choose from any, single-leader', result.stderr)


if __name__ == '__main__':
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
