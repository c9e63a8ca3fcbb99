# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests how the Python host reads a program's log, and loads a given one: test-python-logs.py CHILD_DRIVER"""

import json
import sys

from driver import HostCase, in_start, main

CLASSES = '''import collections, dataclasses
Named = collections.namedtuple("Named", "index term")

@dataclasses.dataclass
class Entry:
    term: int

'''
GIVEN = {'term': 4, 'log_terms': [[1, 2], [4, 1]]}


class Reading(HostCase):
    def describe(self, log):
        self.load(in_start(f'self.disk.log = {log}', before=CLASSES))
        reply = self.step()
        return [reply.get(name) for name in ('log_terms', 'log_length', 'log_term')]

    def test_forms_of_entries(self):
        for entry in 't', '(t, "x")', '[t, 9]', '{"term": t, "value": 9}', 'Entry(t)', 'Named(9, t)':
            with self.subTest(entry):
                self.assertEqual(self.describe(f'[{entry} for t in (0, 1, 1, 4, 1)]'),
                                 [[[0, 1], [1, 2], [4, 1], [1, 1]], 5, 1])
        self.assertEqual(self.describe('()'), [[], 0, 0])

    def test_entries_without_a_term(self):
        for entry in 'None', '"x"', 'True', '-1', '()', '("x", 1)', '{"value": 1}', 'Entry(None)':
            with self.subTest(entry):
                self.assertEqual(self.describe(f'[{entry}, 1, {entry}, 2]'), [None, 4, 2])
                self.assertEqual(self.describe(f'[1, {entry}]'), [None, None, None])

    def test_too_many_runs(self):
        self.assertEqual(len(self.describe('list(range(500))')[0]), 500)
        self.assertEqual(self.describe('list(range(501))'), [None, 501, 500])

    def test_next_index_of_a_leader(self):
        self.load(in_start('self.leader, self.next_index = 3, {1: 4, 7: 2, 5: None, 99: 1, "x": 1}'))
        self.assertEqual(self.step(id=3)['next_index'], {'1': 4, '7': 2})
        self.assertNotIn('next_index', self.step(id=5))


class Loading(HostCase):
    def boot(self, source, **given):
        """Returns the replies to the load event and to the start event."""
        self.description = self.load(source)
        loaded = self.host.step('load', **(given or GIVEN))
        request = {'type': 'step', 'id': 3, 'ring': [1, 3], 'state': self.host.state, 'disk': self.host.disk,
                   'event': {'kind': 'start'}}
        return loaded, json.loads(self.host.ask(json.dumps(request)))

    def test_on_disk(self):
        loaded, started = self.boot(in_start('print(self.disk, self.size)', '''
def __init__(self):
    print("init")
    self.after(1, self.start)
    if self.disk.term is None:
        self.disk.term, self.disk.log, self.disk.other = 0, [], "set"
    self.size = len(self.disk.log)'''))
        self.assertEqual(self.description['loads'], ['log'])
        self.assertEqual([loaded.get(name) for name in ('term', 'log_terms', 'timers', 'log')],
                         [4, GIVEN['log_terms'], [], None])
        self.assertEqual(started['log'], ['init', "disk(log=[1, 1, 4], other='set', term=4) 3"])
        self.assertEqual(len(started['timers']), 1)

    def test_in_self(self):
        loaded, started = self.boot(in_start('print(self.term, self.log)', 'term, log = 0, (0,)'))
        self.assertEqual((loaded['log_terms'], loaded['disk']), ([[0, 1], [1, 2], [4, 1]], None))
        self.assertEqual(started['log'], ['4 (0, 1, 1, 4)'])
        self.assertEqual(self.step('recover')['log'], ['0 (0,)'])

    def test_zxid(self):
        _, started = self.boot(in_start('self.disk.zxid += 1\nprint(self.disk)'), zxid=1 << 40)
        self.assertEqual((self.description['loads'], started['log']), (['zxid'], [f'disk(zxid={(1 << 40) + 1})']))
        self.assertEqual(self.load(in_start('self.term = 1'))['loads'], [])

    def test_entries_that_hold_more_than_a_term(self):
        for entry in '(term, "x")', '{"term": term}', 'Entry(term)':
            with self.subTest(entry):
                source = in_start(f'term = 5\nself.log.append({entry})\nprint(self.log[0])', 'log = None', CLASSES)
                error = self.boot(source)[0]['error']
                self.assertIn('Add `def make_entry(self, term)`', error['text'])
                self.assertIn('append', source.splitlines()[error['line'] - 1])
                _, started = self.boot(f'{source}    def make_entry(self, term):\n        return {entry}\n')
                self.assertEqual(started['log_terms'], [[1, 2], [4, 1], [5, 1]])
                self.assertNotEqual(started['log'], ['1'])
        loaded, _ = self.boot(in_start('pass', 'log = ()\ndef make_entry(self, term):\n    return "x", term'))
        self.assertIn("`make_entry(1)` must return an entry of term 1, not ('x', 1)", loaded['error']['text'])

    def test_discarding_it_is_an_error(self):
        for source, line, words in (
                (in_start('pass\nself.log = []'), 4, 'the given log. Initialize `self.log` in `__init__`.'),
                (in_start('self.disk.log = self.disk.log\nself.disk.term = 0'), 4, 'the given term'),
                (in_start('pass', 'def __init__(self):\n    self.disk.log = []'), 5, 'only if it is None')):
            with self.subTest(words):
                error = self.boot(source)[1]['error']
                self.assertIn(words, error['text'])
                self.assertEqual(error['line'], line)


if __name__ == '__main__':
    sys.exit(main())
