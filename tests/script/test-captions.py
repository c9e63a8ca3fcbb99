#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks each phrase of a script's captions against the records: test-captions.py ELECTOR_CLI [TEST...]"""

import os
import random
import re
import sys
import tempfile

HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [os.path.join(HERE, '..', 'cli'), os.path.join(HERE, '..', 'captions')]

import shipped  # noqa: E402
from command import DATA, Case, call, main, parse, size  # noqa: E402
from runs import PYTHON_ALGORITHMS, make_arguments  # noqa: E402

RUNS = int(os.environ.get('ELECTOR_TEST_RUNS', size.scale(8)))
NODES = r'[Nn]odes? (\d+(?:(?:, | and | to )\d+)*)'
NAME = r'[A-Z][A-Z-]+'
VOTER = '''
class Node:
    def start(self):
        self.voted_for = None
        self.term = 1
        if self.id == 1:
            self.broadcast("ASK")

    def on_ask(self, sender):
        agrees = self.id == 2
        self.voted_for = sender if agrees else None
        REPLY

    def on_vote(self, sender, **fields): pass

    def on_vote_denied(self, sender, **fields): pass
'''


def read_nodes(text):
    numbers = [int(number) for number in re.findall(r'\d+', text)]
    return set(range(numbers[0], numbers[1] + 1) if ' to ' in text else numbers)


def read_event(records, position):
    """The head at a position, and what its node did because of it."""
    head, end = records[position], position + 1
    while (end < len(records) and records[end]['kind'] not in shipped.HEADS
           and records[end]['time_us'] == head['time_us']):
        end += 1
    return head, [record for record in records[position + 1:end] if record.get('node') == head['node']]


def select(effects, kind, field):
    return [record[field] for record in effects if record['kind'] == kind]


def make_run_with_ids(algorithm, seed):
    """A run with random ids, in which the highest node crashes and another one is cut off for a while."""
    rng = random.Random(f'{algorithm} {seed}')
    ids = rng.sample(range(100), (8, 3, 5, 4, 9, 2)[seed % 6])
    lone, *others = rng.sample(ids, len(ids))
    faults = [f'{rng.randint(200, 1500)}ms crash {max(ids)}', f'{rng.randint(2000, 4000)}ms recover {max(ids)}',
              f'{rng.randint(0, 1000)}ms partition {lone}|{",".join(map(str, others))}',
              f'{rng.randint(1000, 4000)}ms heal', f'{rng.randint(0, 4000)}ms campaign {rng.choice(ids)}',
              f'{rng.randint(0, 4000)}ms {rng.choice(("loss 20%", "duplicate 10%", "writes 300ms"))}']
    zxids = ['--zxids=' + ','.join(str(rng.randint(7, 9)) for _ in ids)] if algorithm == 'zookeeper' else []
    return ['-a', algorithm, '--ids=' + ','.join(map(str, ids)), f'--seed={seed}', '--until=5s', *zxids,
            *(f'--fault={fault}' for fault in faults)]


class Captions(Case):
    def check_event(self, sentence, comment, head, effects):
        if re.search(r'\btimes? out', sentence):
            self.assertIn(head['kind'], ('timer', 'fire'))
        if re.search(r'\brecovers?\b', sentence):
            self.assertEqual(head['kind'], 'recover')
        if match := re.search(f'receives? ({NAME})', sentence):
            self.assertEqual((head['kind'], head['message']), ('deliver', match[1]))
        if match := re.search(r'(?:sends?|with) (.*)', sentence):
            self.assertLessEqual(set(re.findall(NAME, match[1])), set(select(effects, 'send', 'message')))
        if match := re.search(f'(?:answer|tell)s? {NODES}', sentence):
            self.assertIn(head['peer'], read_nodes(match[1]) & set(select(effects, 'send', 'peer')))
        if match := re.search(f'follows? {NODES}', sentence):
            self.assertIn(select(effects, 'leader', 'leader')[-1], read_nodes(match[1]))
        if 'becomes the leader' in sentence:
            self.assertEqual(select(effects, 'role', 'role')[-1], 'leader')
        if 'steps down' in sentence or 'no longer' in sentence:
            self.assertNotEqual(select(effects, 'role', 'role')[-1], 'leader')
        if comment:
            self.assertIn(comment, select(effects, 'step', 'reason'))

    def check_caption(self, caption, records):
        sentence, _, comment = re.sub(r'\. (?:It|Each) (?!.*”)', '. “It ', caption['text'], count=1).partition(' “')
        sentence = re.sub(r' \(.*?\)', '', sentence)
        if re.match(r'Nodes |\d+ nodes ', sentence):
            self.assertNotRegex(caption['text'], r'\. “?It ')
        events = [read_event(records, position) for position in caption['records']]
        for head, effects in events:
            self.check_event(sentence, comment.rstrip('”'), head, effects)
        if match := re.match(NODES, sentence):
            self.assertEqual(read_nodes(match[1]), {head['node'] for head, _ in events})
        if match := re.search(rf'sends (.*) to (?:{NODES}|(\d+) nodes)', sentence):
            receivers = {record['peer'] for _, effects in events for record in effects
                         if record['kind'] == 'send' and record['message'] in re.findall(NAME, match[1])}
            self.assertEqual(int(match[3]) if match[3] else read_nodes(match[2]),
                             len(receivers) if match[3] else receivers)

    def read_captions(self, *arguments):
        return parse(call('run', '--format=json', '--beats', '--no-outlook', *arguments)[1])[1:]

    def test_relays_are_no_receivers(self):
        captions = self.read_captions('-a', 'hirschberg-sinclair', '-f', '5s crash 5', '-f', '12s recover 5')
        self.assertRegex(next(caption['text'] for caption in captions if 'recovers' in caption['text']),
                         '2 nodes|nodes 1 and 4')

    def test_a_node_does_not_join_a_caption_that_is_over(self):
        """The program is not declared a lock here, so that each of its polls gets a caption."""
        with open(os.path.join(DATA, 'listings', 'ttl_lock.py')) as lock, \
                tempfile.NamedTemporaryFile('w', suffix='.py') as file:
            print(lock.read().replace('BASED_ON = "lease"', 'ROUTINE = "RENEW",'), file=file, flush=True)
            captions = self.read_captions('-a', file.name, '-n', '3', '-u', '25s', '-f', '10s crash 1')
        texts = [caption['text'] for caption in captions if 10e6 < caption['time_us'] < 18e6]
        self.assertEqual({text.partition(' ACQUIRE')[0] for text in texts}, {'Node 3 times out and sends'})

    def check_run(self, arguments, is_declared=True):
        """Returns the declared phrases of each caption that was checked."""
        run, *records = parse(call('run', '--format=json', '--no-outlook', *arguments)[1])
        events = shipped.replay(records, run['nodes']) if is_declared else None
        phrases = []
        for caption in self.read_captions(*arguments):
            if not caption['assertions']:
                with self.subTest(arguments=arguments, caption=caption['text']):
                    self.check_caption(caption, records)
                    verdicts = shipped.check(caption, events) if is_declared else {}
                    self.assertTrue(all(verdicts.values()), verdicts)
                    if is_declared and not verdicts:
                        self.assertEqual(records[caption['position']].get('message'), 'HEARTBEAT')
                    phrases.append(set(verdicts))
        return phrases

    def test_declared_captions(self):
        # Random runs seldom deliver a vote of an old round, and never make a timer expire early.
        phrases = self.check_run(['-a', 'zookeeper', '-u', '2s', '-f', '10ms campaign 2', '-f', '20ms fire 1 resend',
                                  '-f', '1s fire 5 timeout', '-f', '1.2s fire 3 timeout'])
        phrases += self.check_run(['--preset=zookeeper', '-u', '2s', '-f', '1s kill 3', '-f', '1.5s pause 1',
                                   '-f', '1.6s kill 1'])
        phrases += self.check_run(['without-a-leader'])
        for algorithm in PYTHON_ALGORITHMS:
            for seed in range(RUNS):
                phrases += self.check_run(make_arguments(algorithm, None, seed))
                phrases += self.check_run(make_run_with_ids(algorithm, seed))
        self.assertEqual(set().union(*phrases), set(shipped.CLAIMS))

    def test_random_runs(self):
        program = ['-a', os.path.join(DATA, 'listings', 'bully_algorithm.py')]
        runs = [make_arguments('bully_algorithm.py', None, seed)[1:] + program for seed in range(2 * RUNS)]
        self.assertGreater(sum(len(self.check_run(arguments, False)) for arguments in runs), 30)

    def test_an_edited_copy_claims_no_reason(self):
        for algorithm, old, new, reason in (('ring-list', 'max(ids)', 'min(ids)', 'announces the highest'),
                                            ('hirschberg-sinclair', '2 ** phase', '3 ** phase', '2 hops'),
                                            ('zookeeper', 'vote > self.vote', 'vote < self.vote', 'is higher')):
            with open(os.path.join(DATA, 'algorithms', algorithm + '.py'), encoding='utf-8') as file:
                source = file.read()
            for text in source, source.replace(old, new):
                with self.subTest(algorithm), tempfile.NamedTemporaryFile('w', suffix='.py') as program:
                    program.write(text)
                    program.flush()
                    arguments = ['-a', program.name, '--until=1s']
                    self.assertEqual(reason in str(self.read_captions(*arguments)), text == source)
                    if text != source:
                        self.assertTrue(self.check_run(arguments, False))

    def test_a_refused_vote_differs_from_a_granted_one(self):
        for reply in ('self.send(sender, "VOTE", term=1, granted=agrees)',
                      'self.send(sender, "VOTE", voteGranted=agrees)', 'self.send(sender, "VOTE", term=1, ok=agrees)',
                      'self.send(sender, "VOTE" if agrees else "VOTE_DENIED", term=1)'):
            with self.subTest(reply), tempfile.NamedTemporaryFile('w', suffix='.py') as program:
                program.write(VOTER.replace('REPLY', reply))
                program.flush()
                output = call('run', '--format=json', '--beats', '-n', '3', '--until=1s', '-a', program.name)[1]
                self.assertLessEqual({'Node 2 votes for node 1.', 'Node 3 rejects ASK from node 1.'},
                                     {caption['text'] for caption in parse(output)[1:]})


if __name__ == '__main__':
    sys.exit(main())
