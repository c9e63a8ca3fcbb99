#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests the points of scenarios: test-points.py ELECTOR_CLI [TEST...]

Each number in a point's sentence must belong to a claim that is listed here, and that claim must be true of the records
of the run up to the point."""

import collections
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import command
from command import Case, call, parse

SCENARIOS = Path(command.DATA, 'scenarios')


class Run:
    """The state after some records."""

    def __init__(self, output):
        self.header, *self.records, self.summary = parse(output)
        self.size = self.header['nodes']
        self.leaders = self.summary['leaders']
        self.time = self.summary['time_us']
        self.down = {record['node'] for record in self.find('crash')
                     if self.last(('crash', 'recover'), record['node']) is record}

    def find(self, kinds, **members):
        kinds = (kinds,) if isinstance(kinds, str) else kinds
        return [record for record in self.records if record['kind'] in kinds and members.items() <= record.items()]

    def last(self, kinds, node):
        return ([{}] + self.find(kinds, node=node))[-1]

    def term(self, node):
        return self.last('term', node).get('term')

    def logs(self, node):
        """Each version of a node's log, as a list of terms."""
        return [[]] + [[term for term, n in record['log_terms'] for _ in range(n)]
                       for record in self.find('log', node=node)]

    def count_copies(self, index):
        """On how many nodes the most widespread entry at an index is."""
        logs = [self.logs(node)[-1] for node in range(1, self.size + 1)]
        return max(collections.Counter(log[index - 1] for log in logs if len(log) >= index).values())

    def has_overwritten(self, node, index):
        return len({log[index - 1] for log in self.logs(node) if len(log) >= index}) > 1

    def depositions(self, node=None):
        """The records by which a live leader stepped down."""
        roles, found = {}, []
        for record in self.find(('role', 'crash')):
            if roles.get(record['node']) == 'leader' and record['kind'] == 'role' and node in (None, record['node']):
                found += [record] * (record['node'] not in self.down_at(record['time_us']))
            roles[record['node']] = record.get('role')
        return found

    def down_at(self, time):
        return {record['node'] for record in self.find('crash', time_us=time)}

    def gap(self):
        """For how many microseconds nobody led before the present leader."""
        ends = self.find('crash') + self.depositions()
        return self.last('role', self.leaders[0])['time_us'] - max(record['time_us'] for record in ends)

    def reach(self, node):
        """The live nodes that a node is connected with, itself included."""
        since = ([0] + [i for i, record in enumerate(self.records) if record['kind'] == 'heal'])[-1]
        groups = {record['node']: record['group'] for record in self.records[since:] if record['kind'] == 'group'}
        cuts = [{record['node'], record['peer']} for record in self.records[since:] if record['kind'] == 'cut']
        return {other for other in range(1, self.size + 1)
                if other not in self.down and groups.get(other) == groups.get(node) and {node, other} not in cuts}

    def has_majority(self, node):
        return len(self.reach(node)) > self.size / 2

    def voters(self, node):
        return {record['node'] for record in self.find('vote', vote=node, term=self.term(node))}

    def has_rejected(self, voter, node):
        """Whether a candidate has an answer, and has not been elected by it."""
        answers = [item for item in self.find('deliver', node=node, peer=voter) if 'VOTE-REPLY' in item['message']]
        return answers and voter not in self.voters(node) and node not in self.leaders

    def isrs(self):
        """Each version of the controller's ISR."""
        return [record['isr'] for record in self.find('value', node=1) if 'isr' in record]

    def has_lost(self, node):
        return self.summary['writes']['lost'] > 0 and any('lost' in record for record in self.find('accept', peer=node))


def is_about(microseconds, number, unit):
    return abs(microseconds / {'s': 1e6, 'ms': 1e3}[unit] - float(number)) <= 0.5 / 10 ** len(number.partition('.')[2])


# N is a number, and L a list of them.
CLAIMS = {
    'nodes? L (?:is|are) down': lambda run, nodes: run.down == set(nodes),
    'node N (?:still )?leads': lambda run, node: node in run.leaders,
    'nobody leads': lambda run: not run.leaders,
    'nodes L both lead': lambda run, nodes: run.leaders == nodes,
    'node N leads (?:term|epoch) N': lambda run, node, term: node in run.leaders and run.term(node) == term,
    r'node N has [^.]*, so it leads term N': lambda run, node, term: run.leaders == [node] and run.term(node) == term,
    r'node N is the highest live node\. It leads': lambda run, node: (
        run.leaders == [node] and run.down == set(range(node + 1, run.size + 1))),
    r'([\d.]+) (s|ms) without a': lambda run, number, unit: is_about(run.gap(), number, unit),
    'N of N votes': lambda run, n, size: n == size // 2 + 1 <= len(run.voters(run.leaders[0])) and size == run.size,
    'only N of N nodes': lambda run, n, size: (n, size) == (run.size - len(run.down), run.size),
    'they are in term N': lambda run, term: all(run.term(node + 1) == term for node in range(run.size)),
    'node N remains in term N with a minority': lambda run, node, term: (
        run.term(node) == term and not run.has_majority(node)),
    'node N leads with a minority': lambda run, node: not run.has_majority(node),
    r'node N leads term \d+ with a majority': lambda run, node: run.has_majority(node),
    'node N is back, and its term N': lambda run, node, term: (
        run.find('heal') and run.term(node) == term),
    'node N is cut off.* it remains in term N, and cannot depose node N': lambda run, node, term, leader: (
        run.reach(node) == {node} and run.term(node) == run.term(leader) == term and run.leaders == [leader]),
    'node N step down': lambda run, node: run.depositions(node) and not run.find('crash', node=node),
    'deposed N leaders': lambda run, n: len(run.depositions()) == n,
    'nodes? L cannot win': lambda run, nodes: not any(run.find('role', node=node, role='leader') for node in nodes),
    'node N cannot reach node N': lambda run, node, other: other not in run.reach(node),
    'node N hears nothing from node N': lambda run, node, other: run.find('cut', node=other, peer=node),
    'only node N reaches a majority, but it lacks entry N': lambda run, node, index: (
        list(filter(run.has_majority, range(1, run.size + 1))) == [node] and len(run.logs(node)[-1]) == index - 1),
    'node N lacks entries': lambda run, node: len(run.logs(node)[-1]) < len(run.logs(1)[-1]),
    'nodes L rejected node N': lambda run, voters, node: all(run.has_rejected(voter, node) for voter in voters),
    'node N still hears it, and has rejected nodes L': lambda run, voter, nodes: (
        voter in run.reach(run.leaders[0]) and all(run.has_rejected(voter, node) for node in nodes)),
    'node N voted twice in term N': lambda run, node, term: (
        len({record['vote'] for record in run.find('vote', node=node, term=term)} - {0, None}) == 2),
    'node N resumed': lambda run, node: run.last(('pause', 'resume'), node)['kind'] == 'resume',
    'node N is stalled': lambda run, node: run.last(('pause', 'resume'), node)['kind'] == 'pause',
    'node N has recovered N times': lambda run, node, n: len(run.find('recover', node=node)) == n,
    'has seen term N and rejected': lambda run, term: (
        run.find('accept', term=term) and run.find('refuse', why='fenced')),
    'no write is lost': lambda run: run.summary['writes']['lost'] == 0,
    'a write is lost': lambda run: run.summary['writes']['lost'] == 1,
    'that node N had accepted (?:is|are) lost': Run.has_lost,
    'every log (?:now equals|has the same)': lambda run: (
        len({tuple(run.logs(node + 1)[-1]) for node in range(run.size)}) == 1),
    'entry N is on a majority, which commits it': lambda run, index: (
        run.count_copies(index) > run.size / 2 and run.find('commit', safe_entries=index)),
    'entry N was on a majority, but was not committed.* at nodes L': lambda run, index, nodes: (
        not run.find('commit', safe_entries=index) and all(run.has_overwritten(node, index) for node in nodes)),
    'overwritten entry N, which was committed': lambda run, index: (
        run.find('commit', safe_entries=index) and any(run.has_overwritten(i + 1, index) for i in range(run.size))),
    'the copies of x differ': lambda run: (
        len({run.last('value', node + 1)['value'] for node in range(run.size)}) > 1),
    'node N forwarded the WRITE': lambda run, node: run.find('send', node=node, message='WRITE'),
    'node N accepted it': lambda run, node: run.find('accept', node=node),
    'ELECTION that node N passes on is lost': lambda run, node: (
        run.find('drop', peer=node, message='ELECTION') and not run.leaders),
    'VICTORY to node N was lost': lambda run, node: (
        run.find('drop', node=node, message='VICTORY') and not run.last('leader', node)['leader']),
    'ELECTION from node N is still in flight': lambda run, node: any(
        sent['time_us'] + sent['delay_us'] > run.time for sent in run.find('send', node=node, message='ELECTION')),
    'node N started a single election': lambda run, node: [record['node'] for record in run.find('campaign')] == [node],
    'there have been N such messages': lambda run, n: run.summary['messages']['ELECTION'] == n,
    'node N told node N to take over': lambda run, node, heir: run.find('transfer', node=node, peer=heir),
    'has appointed node N, the first in-sync replica': lambda run, node: (
        run.leaders == [run.last('leader', 1)['leader']] == [node] == [min(run.isrs()[-1])] and node in run.isrs()[-2]),
    r'node N was out of sync, but leads\. It lacks N acknowledged writes, which are lost': lambda run, node, n: (
        run.leaders == [node] and node not in [isr for isr in run.isrs() if isr][-2]
        and len(run.find('accept')) - len(run.logs(node)[-1]) == n == run.summary['writes']['lost']),
    r'node N acknowledged write N before any follower had it\. Node N leads without it': (
        lambda run, node, write, heir: run.find('accept', node=node, write=write) and run.leaders == [heir]
        and {record['node'] for record in run.find('log', log_length=write)} == {node}),
    'node N has a higher id, because node N missed': lambda run, node, same: (
        same == node > run.leaders[0] and run.find('cut', node=node, peer=run.find('accept')[-1]['node'])),
}


def read_group(text, is_list):
    numbers = [int(number) for number in re.findall(r'\d+', text)]
    return numbers if is_list else numbers[0]


def find_faults(sentence, run):
    """Returns the claims that are false, and the numbers that no claim covers."""
    faults, covered = [], set()
    for claim, is_true in CLAIMS.items():
        kinds = re.findall(r'\b[NL]\b', claim)
        pattern = re.sub(r'\bL\b', r'(\\d+(?:(?:,| and) \\d+)*)', re.sub(r'\bN\b', r'(\\d+)', claim))
        for match in re.finditer(pattern, sentence, re.IGNORECASE):
            values = [read_group(text, kind == 'L') for text, kind in zip(match.groups(), kinds)] or match.groups()
            faults += [match[0]] * (not is_true(run, *values))
            covered |= {i for group in range(len(values)) for i in range(*match.span(group + 1))}
    return faults + [match[0] for match in re.finditer(r'\d+', sentence) if match.start() not in covered]


class Shipped(Case):
    def test_sentences_are_true(self):
        paths = sorted(SCENARIOS.glob('*.elector'))
        self.assertGreaterEqual(len(paths), 44)
        for path in paths:
            with self.subTest(path.stem):
                sentence = re.search(r'^point=[^:]*: (.*)$', path.read_text(), re.MULTILINE)[1]
                _, output, errors = call('run', path, '--until=point', '--format=json')
                self.assertEqual(errors, b'')
                self.assertLessEqual(len(sentence.split()), 30)
                self.assertEqual(find_faults(sentence, Run(output)), [], sentence)

    def test_false_sentences_are_found(self):
        run = Run(call('run', 'raft-election', '--until=point', '--format=json')[1])
        self.assertEqual(find_faults('Node 4 is down. Node 3 leads term 3, like node 1.', run),
                         ['Node 4 is down', 'Node 3 leads term 3', '1'])


@unittest.skipUnless(shutil.which('pdftotext'), 'needs pdftotext')
class Pictures(Case):
    def read(self, name):
        """Returns the words of a point's picture, without its sentence."""
        pdf = call('draw', f'scenarios/{name}', '--at=point', '--format=pdf', '-o', '-')[1]
        text = subprocess.run(['pdftotext', '-raw', '-', '-'], input=pdf, capture_output=True, check=True).stdout
        sentence = re.search(r'point=[^:]*: (.{12})', (SCENARIOS / f'{name}.elector').read_text())[1]
        return ' '.join(text.decode().replace('ﬁ', 'fi').split()).rpartition(sentence)[0]

    def test_legend_has_only_the_messages_shown(self):
        self.assertEqual(set(re.findall('ELECTION|COORDINATOR|P[IO]NG', self.read('ring-list'))), {'ELECTION'})

    def test_wait_is_that_of_the_records(self):
        for name, fault in ('etcd', 'crash'), ('kafka', 'crash'), ('mongodb', 'crash'), ('etcd-slow-disk', 'pause'):
            run = Run(call('run', f'scenarios/{name}', '--until=point', '--format=json')[1])
            wait = run.last('role', run.leaders[0])['time_us'] - run.find(fault)[-1]['time_us']
            text = self.read(name)
            self.assertIn(f'{wait / 1e6:.1f} s without a', text)
            self.assertEqual(text.count('expired first'), 1, text)

    def test_reasons(self):
        for name, reason in {
            'double-vote': 'votes for node 1 .* crashes .* recovers .* votes for node 3',
            'etcd-slow-disk': 'Still paused',
            'mongodb': r'11\.14 s, expired first(?!.*11\.14).* Expired 0\.9\d* ms later',
            'fencing': 'rejected: term 1 < 2 .* Node 5 pauses .* Node 2 is elected .* Node 5 resumes',
            'kafka': '2 s, expired 2[56] ms later',
            'pre-vote-deadlock': 'no: I have a leader.* AppendEntries',
        }.items():
            self.assertRegex(self.read(name), reason)
        self.assertNotIn('voted for', self.read('fencing'))


class Own(Case):
    def write(self, point, end='until=3s'):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        path = Path(folder, 'own.elector')
        path.write_text(f'[elector]\nversion=1\npoint={point}\n[run]\n{end}\n[faults]\n1=1s crash 5\n')
        return str(path)

    def test_missed_point_is_reported_and_the_run_plays(self):
        for point in 'leader 2: Never.', 'after 4s: Too late.':
            path = self.write(point)
            status, output, errors = call('run', path, '--format=json')
            self.assertEqual((status, parse(output)[-1]['time_us']), (0, 3_000_000))
            self.assertIn(f'{path}:3: the run never reaches', errors.decode())
            self.assert_refused('draw', path, '--at=point', '-o', path + '.svg', words=[':3:'])

    def test_scenario_without_an_end_has_its_point(self):
        _, summary = self.run_json(self.write('after 2s: Text.', end=''), '--until=point')
        self.assertEqual(summary['time_us'], 2_000_000)
        self.assertIn(b':3: the run never reaches', call('run', self.write('leader 2: Never.', end=''))[2])

    def test_point_after_the_default_end(self):
        path = self.write('after 30s: Late.', end='')
        self.assertEqual(self.run_json(path, '--until=point')[1]['time_us'], 30_000_000)
        for scenario in path, 'scenarios/etcd':
            drawn = [call('draw', scenario, '--at=point', '--format=png', '-o', '-', *more)
                     for more in ([], ['--until=point'])]
            self.assertEqual((drawn[0][0], drawn[0]), (0, drawn[1]))

    def test_bad_point_names_its_line(self):
        for point in '', 'leader 4', ': Text.', 'leader 9: Text.', 'sunrise: Text.', 'leader 4;: Text.':
            self.assert_refused('run', self.write(point), words=['own.elector:3:'])

    def test_bad_picture_names_its_line(self):
        for item in 'show', 'show timer', 'show timer egg', 'show events 9', 'show HELLO', 'hide sun', 'hide logs,':
            self.assert_refused('run', self.write(f'leader 4; {item}: Text.'), words=['own.elector:3:'])
        for item in 'until', 'until leader 4', 'until break', 'until break sun':
            self.assert_refused('run', self.write(f'leader 4; {item}: Text.'), words=['own.elector:3:'])
        self.assert_refused('run', self.write('hide logs: Text.'), words=['write a condition'])

    def test_changed_run_has_no_point(self):
        path = self.write('leader 4: Node 4 leads.')
        for change in '--seed=2', '--fault=2s crash 1', '--nodes=6', '--algorithm=ring', '--set=loss=1%':
            self.assert_refused('run', path, '--until=point', change, words=['no “point” key'])
            self.assertEqual(call('run', path, change)[2], b'')

    def test_spelling_of_conditions_does_not_matter(self):
        ends = {call('run', self.write(point), '--until=point', '--format=json')[1].splitlines()[-1]
                for point in ('after 1s; leader 4: Text.', 'After  1 s ;LEADER 4 :Text: more; and more.')}
        self.assertEqual([parse(end + b'\n')[0]['leaders'] for end in ends], [[4]])

    def test_drawing_has_the_sentence_as_text(self):
        path = self.write('leader 4: Node 4 <b>leads</b>: 100% & more.')
        status, output, _ = call('draw', path, '--at=point', '--format=pdf', '-o', '-')
        self.assertEqual(status, 0)
        self.assertIn(b'(Node 4 <b>leads</b>: 100% & more.)', output)


if __name__ == '__main__':
    sys.exit(command.main())
