#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests arbitrary node ids through the command line: test-relabel.py ELECTOR_CLI

Renaming the nodes without changing their order must change nothing in any output but the ids. That alone would miss a
rank that is printed in place of an id, so every small number that remains must also be one that is known to be no node.
"""

import csv
import glob
import io
import itertools
import os
import re
import sys
import tempfile

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), '..', 'cli'))

import command  # noqa: E402
import size  # noqa: E402

OFFSET = 870000
RELABELLED = re.compile(r'(?<![\d.])870(\d\d\d)\b')

ALGORITHMS = ['bully', 'raft', 'ring', 'lease', 'kraft', 'kafka-partition']
FAULTS = ['1500ms writes 700ms', '2s partition 1,2|3,4,5', '4s heal', '4500ms crash 5', '5s pause 4', '5500ms cut 2>3',
          '6s loss 1-3 30%', '6500ms resume 4', '7s recover 5', '7500ms campaign 2', '8s shutdown 3', '9s write 4']

# The numbers in sentences that are not nodes.
NOT_NODES = re.compile('|'.join([
    r'\d+:\d\d\.\d+', r'[\d.]+ ?(?:us|ms|s|%|KiB|MiB)(?![a-z])', r'\d+ of (?:the )?\d+', r'\d+e-\d+',
    r'(?:terms?|epochs?|entry|entries|version|write|length|group|rank|number|line|messages|log|depth|time'
    r'|minority of|first of|index|incarnation|leaderCommit):? '
    r'(?:up to )?\d+(?: to \d+|, not \d+)?',
    r'(?<=nextIndex for node ) to \d+',
    r'[\d,]+ (?:connected |more |accepted |committed )?(?:nodes?|groups|entries|leaders|elections|writes?|times|steps?'
    r'|states?|bits)',
]), re.IGNORECASE)

# The members of JSON objects that hold nodes.
NODE_MEMBERS = {'node', 'peer', 'leader', 'vote', 'id', 'holder', 'successor', 'peers', 'from', 'held_up',
                'follows', 'first-id', 'sent-to', 'isr', 'elr', 'unfenced', 'last_leader', 'appoints', 'first-replica',
                'first-in-sync', 'out-of-sync', 'fences', 'unfences', 'restarted-in-session', 'joins-isr', 'caught-up',
                'asks-to-add'}


def output(*arguments):
    status, text, errors = command.call(*arguments)
    assert status in (0, 1), (arguments, errors)
    return text.decode()


def name_ids(n):
    return f'--ids={OFFSET + 1}..{OFFSET + n}'


def walk(value, name=None):
    """Yields every number and string of a JSON value with the name of its member."""
    if isinstance(value, dict):
        for key, member in value.items():
            yield from walk(member, key)
    elif isinstance(value, list):
        for item in value:
            yield from walk(item, name + '[]' if name in ('nodes', 'leaders', 'group') else name)
    else:
        yield name, value


def is_node(name):
    return name in NODE_MEMBERS or name.endswith('[]')


class Relabelling(command.Case):
    def assert_no_ranks(self, sentences):
        for sentence in {re.sub(r'^\d+:\d\d\.\d+', '', sentence) for sentence in sentences}:
            self.assertNotRegex(NOT_NODES.sub('', RELABELLED.sub('', sentence)), r'\d', sentence)

    def assert_same_text(self, plain, relabelled):
        restored = RELABELLED.sub(lambda match: str(int(match[1])), relabelled)
        self.assertEqual(len(plain.splitlines()), len(restored.splitlines()))
        for one, other in zip(plain.splitlines(), restored.splitlines()):
            self.assertEqual(one, other)

    def assert_same_json(self, plain, relabelled):
        ignored = ('ids', 'elapsed_us', 'memory')
        ones, others = ([pair for pair in walk(value) if pair[0] not in ignored] for value in (plain, relabelled))
        self.assertEqual(len(ones), len(others))
        for (name, one), (other_name, other) in set(zip(ones, others)):
            self.assertEqual(name, other_name)
            if isinstance(one, str):
                self.assert_same_text(one, other)
            elif is_node(name):
                self.assertEqual(other, one + OFFSET if one else None, name)
            else:
                self.assertEqual(other, one, name)
        self.assert_no_ranks(text for name, text in others if name in ('text', 'reason', 'why', 'verdict'))

    def compare_run(self, plain, relabelled):
        def both(*arguments):
            return output(*arguments, *plain), output(*arguments, *relabelled)

        one, other = both('run', '--all')
        self.assert_same_text(one, other)
        self.assert_no_ranks(other.split('\n\n')[0].splitlines())
        for flags in [], ['--beats']:
            self.assert_same_json(*(command.parse(text.encode()) for text in both('run', '--format=json', *flags)))
        for language in 'mermaid', 'plantuml':
            one, other = both('draw', '-o', '-', f'--format={language}')
            self.assert_same_text(one, re.sub(r'\bn870(\d\d\d)\b', lambda match: f'n{int(match[1])}', other))
            self.assertNotRegex(other, r'\bn\d{1,3}\b')
        ones, others = (list(csv.DictReader(io.StringIO(text))) for text in both('draw', '-o', '-', '--format=csv'))
        self.assertEqual(list(others[0]), [*ones[0], 'ids'])
        self.assertEqual([(row['node'], row['peer']) for row in others],
                         [tuple(row[name] and str(int(row[name]) + OFFSET) for name in ('node', 'peer'))
                          for row in ones])

    def test_scenarios(self):
        paths = []
        for path in sorted(glob.glob(os.path.join(command.DATA, 'scenarios', '*.elector'))):
            with open(path, encoding='utf-8') as file:
                text = file.read()
            algorithm = re.search(r'^algorithm=(.*)', text, re.MULTILINE)
            if not re.search('^ids=', text, re.MULTILINE) and (not algorithm or algorithm[1] in ALGORITHMS):
                paths.append(path)
        for path in size.sample(paths):
            with self.subTest(path):
                n = command.parse(output('run', '--format=json', '--until=0', path).encode())[0]['nodes']
                self.compare_run([path], [path, name_ids(n)])

    def test_algorithms(self):
        renamed = [re.sub(r'(?<=[ ,|>-])([1-5])(?![\d%])', lambda match: str(OFFSET + int(match[1])), fault)
                   for fault in FAULTS]
        for algorithm in ALGORITHMS:
            with self.subTest(algorithm):
                common = ['-a', algorithm, '--until=25s' if algorithm == 'lease' else '--until=11s']
                self.compare_run([*common, '--nodes=5', *(f'--fault={fault}' for fault in FAULTS)],
                                 [*common, name_ids(5), *(f'--fault={fault}' for fault in renamed)])

    def test_counterexamples(self):
        for search in (['-a', 'bully'], ['-a', 'raft', '--rule=forgets-vote'],
                       ['-a', 'bully', '--assume=lockstep', '--partition'],
                       ['-a', 'ring', '--rule=non-replacing']):
            with self.subTest(search), tempfile.TemporaryDirectory() as folder:
                one, other = os.path.join(folder, 'one.elector'), os.path.join(folder, 'other.elector')
                common = ['check', '--format=json', '--threads=1', *search]
                found = command.parse_object(output(*common, '-o', one))
                self.assertEqual(found['outcome'], 'found')
                self.assert_same_json(found, command.parse_object(output(*common, name_ids(3), '-o', other)))
                self.assert_same_text(output('run', one), output('run', other))


class Ids(command.Case):
    def test_zero_is_an_id(self):
        records, summary = self.run_json('--ids=0..2', '--fault=1s crash 2', '--fault=1s crash 1', '--until=5s')
        self.assertEqual((summary['leader'], summary['leaders']), (0, [0]))
        beliefs = [record['leader'] for record in records if record['kind'] == 'leader' and record['node'] == 0]
        self.assertEqual(beliefs[-3:], [2, None, 0])

    def test_ranges_are_true(self):
        def tell(ids):
            return output('run', '--beats', f'--ids={ids}', '--set=delay=10ms', '--fault=1s crash 9',
                          '--fault=1s campaign 0', '--until=2s')

        self.assertIn('Nodes 1 to 3 answer', tell('0..3,9'))
        self.assertIn('Nodes 1, 2 and 4 answer', tell('0,1,2,4,9'))

    def count_ring(self, ids, *flags):
        """The ELECTION messages on a ring whose nodes all start, and whose links keep the order."""
        records, summary = self.run_json('-a', 'ring', '--ids=' + ','.join(map(str, ids)), '--set=delay=10ms',
                                         '--until=500ms', *flags)
        step = -1 if flags else 1
        for record in records:
            if record['kind'] == 'send':
                self.assertEqual(record['peer'], ids[(ids.index(record['node']) + step) % len(ids)])
        self.assertEqual((summary['leader'], summary['messages']['ELECTED']), (max(ids), len(ids)))
        return summary['messages']['ELECTION']

    def test_ring_counts(self):
        """Chang and Roberts: 2n − 1 at best, n(n + 1) / 2 at worst, and n times the n-th harmonic number on average."""
        counts = [self.count_ring([80, *others]) for others in itertools.permutations([0, 5, 32, 999999])]
        self.assertEqual((min(counts), max(counts), sum(counts) * 60), (9, 15, 24 * 5 * 137))
        self.assertEqual(self.count_ring([9, 7, 5, 3, 0], '--rule=downwards'), 9)

    def test_checker_follows_the_ring(self):
        found = command.parse_object(output('check', '-a', 'ring', '--ids=9,4,0', '--rule=non-replacing',
                                            '--format=json'))
        hops = {(step['from'], step['node']) for step in found['steps'] if 'from' in step}
        self.assertTrue(hops and hops <= {(9, 4), (4, 0), (0, 9)}, hops)

    def test_files(self):
        with tempfile.TemporaryDirectory() as folder:
            path = os.path.join(folder, 'ids.elector')

            def write(text):
                with open(path, 'w', encoding='utf-8') as file:
                    file.write('[elector]\nversion=1\n[run]\n' + text)

            def read(*flags):
                recipe = command.parse(output('run', '--format=json', '--until=2s', path, *flags).encode())[0]
                return recipe.get('ids'), recipe['faults']

            write('ids=3, 32, 0\n[faults]\n1=1s partition 0|3,32\n2=2s crash 32\n')
            faults = ['1s partition 0|3,32', '2s crash 32']
            self.assertEqual(read('-a', 'raft'), ([3, 32, 0], faults))
            self.assertEqual(read('--ids=32,7,3,0'), ([32, 7, 3, 0], faults))
            self.assertEqual(read('--nodes=3'), (None, ['1s partition 1|2,3', '2s crash 3']))
            self.assert_refused('run', path, '--ids=3,32', words=['--ids', 'no node 0', 'the ids are 3,32'])
            write('nodes=4\nids=3,32,0\n')
            self.assert_refused('run', path, words=['ids.elector:5:', 'lists 3'])
            write('algorithm=ring\nids=4..0\nuntil=1s\n[experiment]\nmeasure=messages\nalgorithms=ring,bully\nruns=2\n')
            rows = list(csv.DictReader(io.StringIO(output('experiment', path, '--format=csv'))))
            self.assertEqual([row['ids'] for row in rows], ['4,3,2,1,0'] * 2)
        self.assert_refused('run', '--ids=1,2', '--nodes=3', words=['--ids lists 2'])

    def test_message_names(self):
        text = output('run', '-a', 'raft', '--until=2s')
        self.assertRegex(text, r'sends RequestVote \(term 1\)')
        self.assertNotRegex(text, 'VOTE|APPEND')
        for word, known in (('RequestVote', 'VOTE'), ('requestvote', 'VOTE'), ('VOTE', 'VOTE'), ('vote', 'VOTE'),
                            ('Vote', 'VOTE'), ('AppendEntries', 'APPEND')):
            text = output('run', '-a', 'raft', '--format=json', '--until=1s', f'--fault=1s Drop 1 -> 2 {word}')
            self.assertEqual(command.parse(text.encode())[0]['faults'], [f'1s drop 1>2 {known}'])


if __name__ == '__main__':
    sys.exit(command.main())
