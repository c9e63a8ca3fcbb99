#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks each phrase of a script's captions against the records: test-captions.py ELECTOR_CLI [TEST...]"""

import os
import re
import sys
import tempfile

HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [os.path.join(HERE, '..', 'cli'), os.path.join(HERE, '..', 'captions')]

from command import DATA, Case, call, main, parse  # noqa: E402
from runs import PYTHON_ALGORITHMS, make_arguments  # noqa: E402

RUNS = 8
HEADS = {'boot', 'deliver', 'timer', 'fire', 'drop', 'recover', 'campaign', 'transfer', 'write', 'shutdown', 'resume'}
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
    while end < len(records) and records[end]['kind'] not in HEADS and records[end]['time_us'] == head['time_us']:
        end += 1
    return head, [record for record in records[position + 1:end] if record.get('node') == head['node']]


def select(effects, kind, field):
    return [record[field] for record in effects if record['kind'] == kind]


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
        if match := re.search(f'answers? {NODES}', sentence):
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
        return parse(call('run', '--format=json', '--beats', *arguments)[1])[1:]

    def test_relays_are_no_receivers(self):
        captions = self.read_captions('-a', 'hirschberg-sinclair', '-f', '5s crash 5', '-f', '12s recover 5')
        self.assertRegex(next(caption['text'] for caption in captions if 'recovers' in caption['text']),
                         '2 nodes|nodes 1 and 4')

    def test_a_node_does_not_join_a_caption_that_is_over(self):
        captions = self.read_captions('-a', os.path.join(DATA, 'listings', 'ttl_lock.py'), '-n', '3', '-u', '25s',
                                      '-f', '10s crash 1')
        texts = [caption['text'] for caption in captions if 10e6 < caption['time_us'] < 18e6]
        self.assertEqual({text.partition(' ACQUIRE')[0] for text in texts}, {'Node 3 times out and sends'})

    def test_random_runs(self):
        count = 0
        for algorithm in (*PYTHON_ALGORITHMS, os.path.join(DATA, 'listings', 'bully_algorithm.py')):
            for seed in range(RUNS):
                arguments = make_arguments(os.path.basename(algorithm), None, seed)[1:] + ['-a', algorithm]
                records = parse(call('run', '--format=json', *arguments)[1])[1:]
                for caption in parse(call('run', '--format=json', '--beats', *arguments)[1])[1:]:
                    if not caption['assertions']:
                        count += 1
                        with self.subTest(arguments=arguments, caption=caption['text']):
                            self.check_caption(caption, records)
        self.assertGreater(count, 300)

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
