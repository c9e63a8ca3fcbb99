#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests the textbook elections of lessons against solve and the formulas: test-lesson-elections.py ELECTOR_CLI"""

import configparser
import math
import random
import sys
import tempfile
from pathlib import Path

from command import DATA, Case, call, main, parse_object

HEAD = '[elector]\nversion=1\ntitle=T\n[lesson]\n'
SIZES = 3, 7, 12


def join(ids):
    return ','.join(map(str, ids))


def solve(keys):
    return parse_object(call('solve', '--format=json', *(f'--{key}={value}' for key, value in keys.items()))[1])


class Elections(Case):
    def write(self, text):
        path = Path(self.enterContext(tempfile.TemporaryDirectory()), 'own.lesson')
        path.write_text(HEAD + text, encoding='utf-8')
        return str(path)

    def measure(self, steps):
        """Returns the answers of steps with these keys."""
        text = ''.join(f'[step {number}]\ntext=A\nask=B\nanswer=number\nbecause=C\nuntil=end\n'
                       + ''.join(f'{key}={value}\n' for key, value in keys.items())
                       for number, keys in enumerate(steps, 1))
        status, output, errors = call('lesson', '--format=json', self.write(text))
        self.assertEqual((status, errors), (0, b''), output)
        return [step['value'] for step in parse_object(output)['steps']]

    def test_a_step_counts_what_solve_counts(self):
        for algorithm in 'bully', 'ring', 'ring-list', 'hirschberg-sinclair':
            rng, steps, expected = random.Random(algorithm), [], []
            for _ in range(4):
                ids = rng.sample(range(200), rng.randint(3, 9))
                keys = {'algorithm': algorithm, 'ids': join(ids), 'crashed': rng.choice(['none', ids[0]]),
                        'initiators': join(rng.sample(ids[1:], rng.randint(1, len(ids) - 1)))}
                solution = solve(keys)
                counts = {f'messages {name}': n for name, n in solution['counts'].items()}
                counts.update(messages=solution['total'], delays=solution['elapsed']['delays'])
                steps += [{**keys, 'judge': judge} for judge in counts]
                expected += counts.values()
            self.assertEqual(self.measure(steps), expected, algorithm)

    def test_nodes_keep_their_names(self):
        for ids in 'c,a,d,b', 'Q,P,S,A', 'S3,S0,S12,S2', 'srv3,srv1,srv4,srv2':
            named, starter, winner, _ = ids.split(',')
            path = self.write(f'[step 1]\ntext=See node {named}.\nalgorithm=ring\nids={ids}\ninitiators={starter}\n'
                              f'nodes={starter}\nmessages=ELECTION from {starter} to {winner}\nuntil=leader {winner}\n'
                              f'ask=Who?\nanswer=node\njudge=winner\nbecause=so.\nreplies={starter}:No | {named}:No\n'
                              f'[step 2]\ntext=A\nnodes={named}\nuntil=after 0.1 s\n')
            status, output, errors = call('lesson', path)
            self.assertEqual((status, errors), (0, b''), output)
            for words in (f'Answer: node {winner}', f'Node {winner} is in charge', f'Focus: node {starter},',
                          f'Focus: node {named}'):
                self.assertIn(words, output.decode())
            self.assertEqual(len(parse_object(call('lesson', '--format=json', path)[1])['steps'][0]['faded']), 1)

    def test_formulas(self):
        lesson = configparser.ConfigParser(interpolation=None)
        lesson.read(Path(DATA, 'lessons', 'election-cost.lesson'), encoding='utf-8')
        bully = {'algorithm': 'bully', 'ids': '1..{n}', 'crashed': '{n}', 'initiators': '1', 'judge': 'messages'}
        ring = {'algorithm': 'ring', 'ids': '1..{n}', 'judge': 'messages'}
        for step, words, formula, keys in (
                (1, 'n − 2', lambda n: n - 2, {**bully, 'detected': '{n}', 'initiators': '{second}'}),
                (2, 'n² − n − 1', lambda n: n * n - n - 1, bully),
                (3, '(two)', lambda n: 1 + 2 + 1, {**bully, 'judge': 'delays'}),
                (4, '2n', lambda n: 2 * n, {**ring, 'initiators': '{n}'}),
                (5, '3n − 1', lambda n: 3 * n - 1, {**ring, 'initiators': '1'}),
                (5, 'a message delay', lambda n: 3 * n - 1, {**ring, 'initiators': '1', 'judge': 'delays'}),
                (6, 'n(n + 1)/2', lambda n: n * (n + 1) // 2, {**ring, 'ids': '{n}..1', 'judge': 'messages ELECTION'}),
                (9, 'n(n + 1)/2 + n', lambda n: n * (n + 1) // 2 + n, {**ring, 'ids': '{n}..1'})):
            with self.subTest(words):
                self.assertIn(words, ' '.join(' '.join(lesson[f'step {step}'].values()).split()))
                steps = [{key: value.format(n=n, second=n - 1) for key, value in keys.items()} for n in SIZES]
                self.assertEqual(self.measure(steps), [formula(n) for n in SIZES])

    def test_averages(self):
        text = Path(DATA, 'lessons', 'election-cost.lesson').read_text(encoding='utf-8')
        rings = [join(random.Random(seed).sample(range(32), 32)) for seed in range(8)]
        for algorithm, average in ('ring', 160), ('hirschberg-sinclair', 520):
            self.assertIn(f'about {average}', text)
            total = sum(solve({'algorithm': algorithm, 'ids': ids})['total'] for ids in rings)
            self.assertAlmostEqual(total / len(rings), average, delta=average * 0.06)

    def test_bounds_of_hirschberg_sinclair(self):
        """At most 8n messages in each of about log n phases, and O(n) message delays."""
        for n in 5, 16, 27:
            solution = solve({'algorithm': 'hirschberg-sinclair', 'ids': join(random.Random(n).sample(range(n), n))})
            self.assertEqual(len(solution['phases']), math.ceil(math.log2(n)) + 1)
            self.assertLessEqual(max(phase['probes'] + phase['replies'] for phase in solution['phases']), 8 * n)
            self.assertLessEqual(solution['elapsed']['delays'], 6 * n)

    def test_mistakes_name_their_line(self):
        """The last key of each is the wrong one."""
        for keys, words in (('ids=1,2,2', '2'), ('ids=3,9\ninitiators=4', 'no node 4'), ('ids=1..101', '100'),
                            ('ids=1..3\ncrashed=2\ninitiators=2', 'has crashed'), ('ids=1..3\nsize=3', 'both'),
                            ('algorithm=raft\nids=1..3', 'timeouts'), ('algorithm=lease\ninitiators=2', 'timeouts'),
                            ('ids=1..3\nfaults=1s crash 1', 'cannot'), ('initiators=1\nstart=1s', 'cannot'),
                            ('ids=1..3\n[step 2]\ntext=A\nuntil=end\ndo=crash 1', 'cannot'),
                            ('crashed=1', 'needs'), ('until=end', 'needs'),
                            ('ids=1..3\nuntil=leader\noutcome={answer}\njudge=delays', 'until=end'),
                            ('until=end\ncontrol=C\nset=nodes\nvalues=3 | 4\nids=1..3', '{value}'),
                            ('until=end\ncontrol=C\nset=initiators\nvalues=1 | 9', 'no node 9')):
            with self.subTest(keys):
                text = f'[step 1]\ntext=A\n{keys}\n'
                self.assert_refused('lesson', self.write(text),
                                    words=[f'own.lesson:{len((HEAD + text).splitlines())}:', words])

    def test_an_election_that_never_ends_fails_its_step(self):
        path = self.write('[step 1]\ntext=A\nalgorithm=ring\nids=1..3\ncrashed=3@2\nuntil=end\n')
        status, output, _ = call('lesson', path)
        self.assertEqual(status, 1)
        self.assertIn(b'has not ended', output)


if __name__ == '__main__':
    sys.exit(main())
