# SPDX-License-Identifier: GPL-3.0-or-later
"""The probes behind This Step. The oracle for lines is Python's own tracing of the unchanged source."""

import copy
import itertools
import random
import re
import sys
import textwrap
import unittest
from pathlib import Path

from driver import main

ROOT = Path(__file__).resolve().parents[3]
sys.dont_write_bytecode = True
sys.path.insert(0, str(ROOT / 'src/script/host'))

from problems import FILE_NAME  # noqa: E402
from program import Program  # noqa: E402
from source_index import SourceIndex  # noqa: E402
from step_probe import StepProbe  # noqa: E402
from steps import Stepper  # noqa: E402

RING = [1, 2, 3, 4]
EVENTS_PER_RUN = 80
PROGRAMS = ['data/algorithms/*.py', 'data/assignments/*-reference.py', 'data/listings/*_lock.py',
            'tests/grading/solutions/*.py', 'tests/grading/mistakes/*.py', 'tests/search/programs/*.py']


class Subject:
    """One program three times: as it runs, with probes, and unchanged under sys.settrace()."""

    def __init__(self, source):
        self.plain = Stepper(Program(SourceIndex(source)))
        self.probe = StepProbe(source)
        self.index = SourceIndex(source)
        self.unchanged = Program(SourceIndex(source))
        self.unchanged.code = compile(source, FILE_NAME, 'exec')
        self.unchanged.evaluate()

    def trace(self, request):
        lines = set()

        def note(frame, event, argument):
            if frame.f_code.co_filename != FILE_NAME or frame.f_code.co_name.startswith('<'):
                return None
            if event == 'line':
                lines.add(self.index.statement_lines[frame.f_lineno])
            return note

        sys.settrace(note)
        try:
            Stepper(self.unchanged).answer(copy.deepcopy(request))
        finally:
            sys.settrace(None)
        return lines

    def step(self, request, running=()):
        """Returns the ordinary reply, and the reply to the probe."""
        reply = self.plain.answer(copy.deepcopy(request))
        timers = [[timer['name'], timer['seconds'] and round(timer['seconds'][1] * 1e6)]
                  for timer in reply.get('timers', ())]
        expected = {'sends': reply.get('send', []), 'timers': timers, 'lines': reply['lines'],
                    'fails': 'error' in reply}
        return reply, self.probe.answer({'step': copy.deepcopy(request), 'running': list(running),
                                         'expected': expected})


def play(subject, seed):
    """Yields the request and both replies of each step of a run with reordering, losses and crashes."""
    generator = random.Random(seed)
    states, disks = {}, {}
    pending = [(node, {'kind': 'start'}) for node in RING]
    for number in range(EVENTS_PER_RUN):
        if number >= len(RING) and (not pending or generator.random() < 0.04):
            node = generator.choice(RING)
            states[node] = None
            pending = [item for item in pending if item[0] != node]
            event = {'kind': 'recover'}
        else:
            messages = [i for i, item in enumerate(pending) if item[1]['kind'] != 'timer']
            choices = messages if messages and generator.random() < 0.85 else range(len(pending))
            node, event = pending.pop(0 if number < len(RING) else generator.choice(choices))
        request = {'type': 'step', 'id': node, 'ring': RING, 'state': states.get(node), 'disk': disks.get(node),
                   'event': event, 'seed': number, 'clock_us': number * 50_000}
        reply, probed = subject.step(request)
        yield request, reply, probed
        if 'error' in reply:
            continue
        states[node], disks[node] = reply['state'], reply['disk']
        pending += [(send['to'], {'kind': 'message', 'from': node, 'name': send['name'], 'fields': send['fields']})
                    for send in reply['send'] if generator.random() < 0.9]
        for timer in reply['timers']:
            item = (node, {'kind': 'timer', 'name': timer['name']})
            pending = [other for other in pending if other != item] + [item] * (timer['seconds'] is not None)


class RandomRuns(unittest.TestCase):
    def test_lines_and_sends(self):
        paths = [path for pattern in PROGRAMS for path in sorted(ROOT.glob(pattern)) if '#+' not in path.read_text()]
        self.assertGreater(len(paths), 40)
        for seed, path in enumerate(paths):
            subject = Subject(path.read_text())
            for request, reply, probed in play(subject, seed):
                with self.subTest(path.name, request=request):
                    self.assertIn('rows', probed)
                    rows = probed['rows']
                    self.assertEqual({row['line'] for row in rows if row['kind'] == 'ran'}, subject.trace(request))
                    shown = [(row['line'], fact['send'], to) for row in rows for fact in row.get('facts', ())
                             for to in fact.get('to', ())]
                    self.assertCountEqual(shown, [(s['line'], s['name'], s['to']) for s in reply.get('send', ())])

                    # Probes change nothing that the step returns.
                    self.assertEqual(subject.probe._stepper.answer(copy.deepcopy(request)), reply)


def name_operands(fact):
    return ', '.join(f'{name} is {value}' for name, value in fact['operands'])


def describe(fact):
    if 'test' in fact:
        test = name_operands(fact) if fact['test'] is None else fact['test']
        return f'{test} {fact["true"]}/{fact["of"]}'.strip()
    if 'operands' in fact:
        return f'{name_operands(fact)}: {fact["text"]}'
    if 'send' in fact:
        return f'{fact["send"]}>{fact["to"]}'
    return fact.get('text') or ' '.join(f'{name}={value}' for name, value in fact.items())


class Values(unittest.TestCase):
    def show(self, body, rest='', member='facts'):
        """Runs body as the method start() of node 2, and returns what stands beside each row, by its code."""
        source = ('class Node:\n    def start(self):\n' + textwrap.indent(textwrap.dedent(body), ' ' * 8)
                  + '\n    def on_ping(self, sender, n=0):\n        pass\n' + textwrap.dedent(rest))
        self.reply, probed = Subject(source).step({'id': 2, 'ring': RING, 'event': {'kind': 'start'}})
        self.rows = probed.get('rows')
        self.deciding = self.rows[probed['deciding']] if probed.get('deciding', -1) >= 0 else None
        self.assertIsNotNone(self.rows, probed)
        return {row['code']: ', '.join(map(describe, row.get(member, ()))) if row['kind'] != 'skipped' else None
                for row in self.rows}

    def test_conditions(self):
        shown = self.show('''
            a, b = 1, []
            if a > 2 and b[0]: a = 5
            elif not b or a:  # A comment, with "quotes".
                a = 0 < a < 1
            else:
                a = 7
            if is_small(
                    3):  # It is.
                pass
            while len(b) < 3:
                b.append(a)
            ''', 'def is_small(n):\n    return n < 2 + 2')
        self.assertEqual(shown['if a > 2 and b[0]:'], 'a is 1 0/1')
        self.assertIsNone(shown['a = 5'])
        self.assertEqual(shown['elif not b or a:'], 'b is [] 1/1')
        self.assertEqual(shown['a = 0 < a < 1'], '0 < 1 < 1: False')
        self.assertIsNone(shown['else: …'])
        self.assertEqual(shown['if is_small(3):'], '3 < 4 1/1')
        self.assertEqual(shown['while len(b) < 3:'], '3/4')
        self.assertEqual(shown['b.append(a)'], 'times=3')

    def test_changes_belong_to_their_line(self):
        body = '''
            self.seen = {1: 0, 2: 0}
            self.seen[2] = 5
            self.total = 1 + count(self)
            self.disk.log = [1] * 100
            self.disk.log.append(2)
            self.disk.log[90] = 7
            for peer in self.peers:
                if peer > self.id:
                    self.send(peer, "PING", n=peer)
            self.after(0.25, self.start)
            self.cancel(self.start)
            '''
        rest = 'def count(node):\n    node.leader = 3\n    return 4'
        shown = self.show(body, rest)
        self.assertEqual(shown['self.seen[2] = 5'], 'seen[2]: 0 → 5')
        self.assertEqual(shown['self.total = 1 + count(self)'], 'total = 5')
        self.assertEqual(shown['node.leader = 3'], 'leader: None → 3')
        self.assertEqual(shown['self.disk.log.append(2)'], 'disk.log: […, 1, 1] len=100 → […, 1, 2] len=101')
        self.assertEqual(shown['self.disk.log[90] = 7'], 'disk.log[90]: 1 → 7')
        self.assertEqual(shown['for peer in self.peers:'], '1, 3, 4')
        self.assertEqual(shown['if peer > self.id:'], '2/3')
        self.assertEqual(shown['self.send(peer, "PING", n=peer)'], 'PING>[3, 4]')
        self.assertEqual(shown['self.after(0.25, self.start)'], 'timer=250000')
        self.assertEqual(shown['self.cancel(self.start)'], 'stopped=True')
        self.assertEqual(self.show(body, rest, 'folded')['self.total = 1 + count(self)'], 'leader: None → 3, total = 5')

    def test_no_value_misleads(self):
        shown = self.show('''
            total = 10
            total += self.id
            if 0.1 + 0.2 == 0.3:
                pass
            if all(map(is_big, [9, 8])):
                pass
            self.table = dict.fromkeys(range(40), 0)
            self.table[0] = 5
            ''', 'def is_big(n):\n    return n > 1')
        self.assertEqual(shown['total += self.id'], 'total = 12')
        self.assertEqual(shown['if 0.1 + 0.2 == 0.3:'], '≈0.3 == 0.3 0/1')
        self.assertEqual(shown['if all(map(is_big, [9, 8])):'], '1/1')
        self.assertEqual(shown['self.table[0] = 5'], 'table[0]: 0 → 5')

    def test_a_shown_condition_has_the_outcome_of_the_real_one(self):
        """Python evaluates the shown formula, so a wrong parenthesis changes the outcome."""
        generator = random.Random(1)
        values = ['0', '1', '""', '"a"', '"x or y"', '[]', '[1]', '{1}', '(1, 2)', 'None', 'True']

        def draw(depth):
            kind = generator.randrange(5) if depth else generator.randrange(2)
            one, other = generator.choices(values, k=2)
            if kind < 2:
                return f'{one} == {other}' if kind else f'same({one})'
            if kind == 2:
                return f'not ({draw(depth - 1)})'
            return f'({draw(depth - 1)}) {"and" if kind == 3 else "or"} ({draw(depth - 1)})'

        for _ in range(150):
            condition = generator.choice(['not check()', 'check() and 0', draw(3)])
            self.show(f'if {condition}:\n    pass',
                      f'def same(x):\n    return x\ndef check():\n    return not not ({draw(2)})')
            fact = self.rows[1]['facts'][0]
            if fact['test']:
                self.assertEqual(bool(eval(fact['test'])), fact['true'] == 1, (condition, fact))

    def test_named_operands(self):
        shown = self.show('''
            stale, sender, term, self.candidate, self.disk.term = False, 1, 2, True, 3
            if stale or not self.candidate: pass
            if self.disk.voted_for not in (None, sender): pass
            if term > 1 and term < self.disk.term: pass
            if stale or self.leader != self.id: pass
            if not is_majority(2): pass
            late = not stale and term == 2
            ''', 'def is_majority(count):\n    return count > 4 / 2')
        self.assertEqual(shown['if stale or not self.candidate:'], 'stale is False, candidate is True 0/1')
        self.assertEqual(shown['if self.disk.voted_for not in (None, sender):'], 'voted_for is None 0/1')
        self.assertEqual(shown['if term > 1 and term < self.disk.term:'], 'term is 2, self.disk.term is 3 1/1')
        self.assertEqual(shown['if stale or self.leader != self.id:'], 'leader is None, self.id is 2 1/1')
        self.assertEqual(shown['if not is_majority(2):'], 'count is 2, 4 / 2 is 2.0 1/1')
        self.assertEqual(shown['late = not stale and term == 2'], 'stale is False, term is 2: True')

    def test_no_name_misleads(self):
        shown = self.show('''
            count, self.term, self.disk.term = 1, 3, 1
            if is_many(count + 2) or count > 7: pass
            if is_big(5) and is_big(6): pass
            if not Box().is_full(): pass
            if self.term > self.disk.term and count: pass
            ''', '''
            def is_many(count):
                return count > 2
            def is_big(n):
                return n > 2
            class Box:
                size = 1
                def is_full(self):
                    return self.size > 2
            ''')
        self.assertEqual(shown['if is_many(count + 2) or count > 7:'], 'is_many(count + 2) is True 1/1')
        self.assertEqual(shown['if is_big(5) and is_big(6):'], 'is_big(5) is True, is_big(6) is True 1/1')
        self.assertEqual(shown['if not Box().is_full():'], 'Box().is_full() is False 1/1')
        self.assertEqual(shown['if self.term > self.disk.term and count:'],
                         'self.term is 3, self.disk.term is 1, count is 1 1/1')

    def test_the_named_operands_suffice(self):
        """Python evaluates the condition with every value for each variable that is not named."""
        generator = random.Random(2)

        def draw(depth):
            kind = generator.randrange(2, 5) if depth else generator.randrange(2)
            if kind < 2:
                return ' < '.join(generator.sample('abcde', 1 + kind * generator.randint(1, 2)))
            if kind == 2:
                return f'not ({draw(depth - 1)})'
            return f'({draw(depth - 1)}) {"and" if kind == 3 else "or"} ({draw(generator.randrange(depth))})'

        n_omitted = 0
        for _ in range(150):
            condition, values = draw(3), generator.choices(range(3), k=5)
            self.show(f'a, b, c, d, e = {values}\nif {condition}:\n    pass')
            fact = self.rows[2]['facts'][0]
            named = {name: int(value) for name, value in fact['operands']}
            free = sorted(set(re.findall(r'\b[a-e]\b', condition)) - named.keys())
            n_omitted += len(free)
            self.assertLessEqual(named.items(), dict(zip('abcde', values)).items())
            for others in itertools.product(range(3), repeat=len(free)):
                self.assertEqual(bool(eval(condition, named | dict(zip(free, others)))), fact['true'] == 1, condition)
        self.assertGreater(n_omitted, 100)

    def test_the_deciding_line_without_ranks(self):
        lead = 'def lead(node):\n    node.leader = node.id'
        for body, code, sentence in [
            ('if self.id > 0:\n  if self.id > 1:\n    lead(self)  # I win.\nif self.id > 7: pass',
             'if self.id > 1:', 'I win.'),
            ('if self.id > 5:  # I am high.\n  pass\nelse:\n  # I am low.\n  self.candidate = True\nif self.id: pass',
             'if self.id > 5:', 'I am low.'),
            ('if self.id > 1:\n  self.leader = 4\nif self.id > 5:  # I am high.\n  pass', 'if self.id > 5:', None),
            ('if self.id > 1:  # I am high.\n  pass\nfor peer in [1]:\n  if peer: pass',
             'if self.id > 1:', 'I am high.'),
            ('for peer in self.peers:\n  if peer: pass\nlead(self)', None, None),
        ]:
            self.show(body, lead)
            self.assertEqual((self.deciding and self.deciding['code'], (self.deciding or {}).get('sentence')),
                             (code, sentence), body)

    def test_an_abbreviation_hides_no_change(self):
        shown = self.show('''
            self.short, self.log, self.seen = [1, 1, 1, 1, 2, 2], [1] * 20, set(range(20))
            self.short = [1, 1, 2, 2, 2, 2]
            self.log = [1, 3, 3] + [1] * 17
            self.seen ^= {4, -1}
            ''')
        self.assertEqual(shown['self.short = [1, 1, 2, 2, 2, 2]'], 'short: [1, 1, 1, 1, 2, 2] → [1, 1, 2, 2, 2, 2]')
        self.assertEqual(shown['self.log = [1, 3, 3] + [1] * 17'], 'log[1]: 1 → 3, …')
        self.assertEqual(shown['self.seen ^= {4, -1}'], 'seen: {…, 4} len=20 → {…, -1} len=20')

    def test_a_change_in_a_long_dict_does_not_depend_on_the_order_of_its_keys(self):
        for keys in ('range(1, 12)', 'range(11, 0, -1)'):
            shown = self.show(f'''
                self.waits = dict.fromkeys({keys}, 44.05145)
                self.waits.update({{10: -1, 2: -1}})
                self.waits[12] = self.waits.pop(1)
                ''')
            self.assertEqual(shown['self.waits.update({10: -1, 2: -1})'], 'waits[2]: 44.05145 → -1, …')
            self.assertEqual(shown['self.waits[12] = self.waits.pop(1)'], 'waits[12] = 44.05145, …')

    def test_timers_in_a_loop(self):
        shown = self.show('''
            for p in (1, 2):
                self.after(p, self.on_ping, p)
                self.after(p, self.start)
            for p in range(3, 9):
                self.after(p, self.on_ping, p, 0)
            ''')
        self.assertEqual(shown['self.after(p, self.on_ping, p)'], 'timer=1000000, timer=2000000')
        self.assertEqual(shown['self.after(p, self.start)'], 'timer=2000000')
        self.assertEqual(shown['self.after(p, self.on_ping, p, 0)'], 'timer=3000000, timer=4000000, timer=5000000, …')

    def test_a_folded_call_omits_a_timer_that_it_has_stopped(self):
        rest = '''
            def arm(self):
                self.after(2, self.start)
                self.cancel(self.%s)
                self.after(1, self.on_ping, 1)
            '''
        self.assertEqual(self.show('arm(self)', rest % 'start', 'folded')['arm(self)'], 'timer=1000000')
        self.assertEqual(self.show('arm(self)', rest % 'on_ping', 'folded')['arm(self)'],
                         'timer=2000000, timer=1000000')

    def test_yield_shows_what_it_yields(self):
        shown = self.show('self.ids = list(ids(self))', 'def ids(node):\n    yield 1\n    yield node.id')
        self.assertEqual((shown['yield 1'], shown['yield node.id']), ('', '2'))

    def test_the_error_is_in_the_call_that_raised_it(self):
        self.show('try:\n    invert(0)\nfinally:\n    invert(1)', 'def invert(n):\n    return 1 / n')
        self.assertEqual({row['code']: row['priority'] for row in self.rows if 'folded' in row},
                         {'invert(0)': 3, 'invert(1)': 0})

    def test_nothing_runs_twice(self):
        shown = self.show('''
            spy, numbers = Spy(), iter([1, 2])
            if spy and not spy or spy:
                pass
            same = spy
            rest = numbers
            self.result = [spy.count, next(numbers)]
            ''', '''
            class Spy(list):
                count = 0
                def __bool__(self):
                    self.count += 1
                    return True
                def __repr__(self):
                    raise ValueError
                __len__ = __iter__ = __eq__ = __getitem__ = __repr__
            ''')
        self.assertEqual(self.reply['state']['result'], [3, 1])
        self.assertEqual(shown['self.result = [spy.count, next(numbers)]'], 'result = [3, 1]')

    def test_an_error_opens_its_path_and_discards_the_sends(self):
        shown = self.show('self.send(1, "PING")\nself.x = outer()\nself.y = 1',
                          'def outer():\n    return inner(0)\ndef inner(n):\n    return 1 // n')
        self.assertEqual(shown['self.send(1, "PING")'], 'unsent=True')
        self.assertEqual(shown['return inner(0)'], 'n = 0')
        self.assertEqual(shown['return 1 // n'], 'error=True')
        self.assertIsNone(shown['self.y = 1'])
        self.assertEqual([row['priority'] for row in self.rows if 'folded' in row], [3, 3])

    def test_other_statements(self):
        shown = self.show('''
            try:
                int("x")
                self.a = 1
            except KeyError:
                self.a = 2
            except ValueError:
                self.a = 3
            finally:
                self.b = sum(double(n) for n in (1, 2))
            def nested(): return 1
            self.c = nested(); self.d = list(twice())
            ''', 'def double(n):\n    return 2 * n\ndef twice():\n    yield 1\n    yield 2')
        self.assertIsNone(shown['except KeyError: …'])
        self.assertEqual(shown['self.a = 3'], 'a = 3')
        self.assertEqual(shown['return 2 * n'], 'times=2')
        self.assertEqual(shown['self.c = nested()'], 'c = 1')
        self.assertEqual(shown['self.d = list(twice())'], 'd = [1, 2]')

    def test_a_handler_with_only_a_docstring_is_shown(self):
        subject = Subject('class Node:\n    def on_ping(self, sender):\n        """Nothing to do."""\n'
                          '    def start(self):\n        self.send(1, "PING")\n')
        reply, probed = subject.step({'id': 2, 'ring': RING, 'state': {},
                                      'event': {'kind': 'message', 'from': 3, 'name': 'PING'}})
        self.assertEqual(reply['lines'], [])
        self.assertEqual([(row['line'], row['code'], row['facts']) for row in probed['rows']],
                         [(2, 'def on_ping(self, sender):', [{'text': 'sender = 3'}]), (3, '"""Nothing to do."""', [])])

    def test_a_step_that_is_too_long_has_no_values(self):
        subject = Subject('class Node:\n    def start(self):\n        while True:\n            pass\n')
        reply, probed = subject.step({'id': 2, 'ring': RING, 'event': {'kind': 'start'}})
        self.assertIn('error', reply)
        self.assertIn('statements', probed['mismatch'])


class NoStatement(unittest.TestCase):
    """An empty list of rows claims that the algorithm has no code for the event."""

    SOURCE = 'class Node:\n    def start(self):\n        self.n = 1\n'
    STEP = {'id': 2, 'ring': RING, 'state': {'n': 1}, 'event': {'kind': 'shutdown'}}

    def test_no_handler(self):
        self.assertEqual(Subject(self.SOURCE).step(self.STEP)[1], {'rows': [], 'deciding': -1})

    def test_a_handler_that_cannot_be_called(self):
        reply, probed = Subject(self.SOURCE + '    def shutdown(self):\n        yield\n').step(self.STEP)
        self.assertIn('error', reply)
        self.assertIn('mismatch', probed)

    def test_a_lambda_is_not_mistaken_for_the_method_before_it(self):
        subject = Subject('class Node:\n    def __init__(self):\n        self.n = 1\n'
                          '    start = lambda self: setattr(self, "leader", 1)\n')
        self.assertIn('mismatch', subject.step({'id': 2, 'ring': RING, 'event': {'kind': 'start'}})[1])

    def test_c_has_a_handler_that_the_listing_lacks(self):
        unchanged = {'sends': [], 'timers': [], 'running': [], 'state': {'n': 1}, 'disk': {}}
        timer = {'timers': [['start', 5]], 'running': ['start']}
        for change in ({}, {'state': {'n': 2}}, {'disk': {'term': 1}}, timer):
            probed = StepProbe(self.SOURCE).answer({'step': self.STEP, 'running': [], 'expected': unchanged | change})
            self.assertEqual('mismatch' in probed, bool(change), probed)


class ConvertedDisk(unittest.TestCase):
    """A converter leaves out an attribute whose value it does not know. Here, that is `disk.b`."""

    def probe(self, statement):
        source = f'class Node:\n    def start(self):\n        stored = self.disk\n        {statement}\n'
        step = {'id': 2, 'ring': RING, 'disk': {'a': None}, 'event': {'kind': 'recover'}}
        expected = {'sends': [], 'timers': [], 'running': [], 'state': {}, 'disk': {}}
        return StepProbe(source).answer({'step': step, 'running': [], 'expected': expected})

    def test_reading(self):
        self.assertIn('rows', self.probe('self.x = stored.a, "disk.b"'))
        self.assertIn('mismatch', self.probe('self.x = stored.b'))

    def test_assigning(self):
        self.assertEqual(self.probe('stored.a = 1')['rows'][-1]['facts'], [{'text': 'disk.a: None → 1'}])
        self.assertEqual(self.probe('stored.b = 1')['rows'][-1]['facts'], [{'text': 'disk.b = 1'}])


if __name__ == '__main__':
    main()
