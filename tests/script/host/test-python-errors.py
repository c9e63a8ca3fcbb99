# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests that the Python host names the line and the cure of each mistake: test-python-errors.py CHILD_DRIVER"""

import sys

from driver import Child, HostCase, in_start, main

METHODS = '''def on_ok(self, sender): pass
def on_vote(self, sender, term, extra=0): pass
def on_any(self, sender, **fields): pass
def on_bare(self): pass
def ask(self): pass
def tell(self, peer): pass
'''

# Each statement is on line 3.
MISTAKES = {
    'self.disk.term = 0; self.term += 1': '`self.term` does not exist. There is `self.disk.term`.',
    'self.disk.term = term': 'There is `self.disk.term`.',
    'print(self.voted_for)  # self.disk.voted_for': 'There is `self.disk.voted_for`.',
    'self.disk.terms = 0; self.term += 1': '`self.term` is not set yet',
    'self.send(1, "OKAY")': "No handler for 'OKAY'. There is `on_ok`.",
    'self.broadcast("VOET", term=1)': 'There is `on_vote`.',
    'self.broadcast("NEW-LEADER")': 'Add `def on_new_leader(self, sender)`.',
    'self.broadcast("BARE")': 'Write `def on_bare(self, sender)`.',
    'self.broadcast(4)': 'a string like "ELECTION", not 4',
    'self.send(1, "VOTE")': '`on_vote` needs `term`, which this message lacks.',
    'self.send(1, "VOTE", trem=1)': 'takes `term`, but this message has `trem`',
    'self.send(1, "OK", term=1)': 'Write `def on_ok(self, sender, term)`.',
    'self.send(1, "ANY", sender=1)': 'A field cannot be called `sender`',
    'self.send(1, "VOTE", 2)': 'fields with their names',
    'self.broadcast("VOTE", 2)': 'fields with their names',
    'self.send("OK", 1)': 'The receiver comes first.',
    'self.send(self.id + 1, "OK")': 'There is no node 4. The ids are [1, 3, 5, 7]',
    'self.send(True, "OK")': 'There is no node True.',
    'self.send(self.leader, "OK")': 'The receiver is None.',
    'self.send(self.peers, "OK")': 'takes one receiver',
    'self.send(1, "ANY", who=self)': 'The field `who` cannot be sent: a node is not plain data.',
    'self.after(1, self.ask())': '`self.ask()` calls it now. To call it later, write `self.ask`.',
    'self.cancel(self.ask())': '`self.ask()` calls it now.',
    'self.after(1, lambda: self.tell(1))': 'not a lambda',
    'self.after(1, self.tell, 1, 2)': 'passes 2 arguments, but `tell` takes `peer`.',
    'self.after(1, self.tell, 1, rutine=True)': '`tell` does not take `rutine`.',
    'self.after(1, self.tell, print)': 'An argument of this timer cannot be kept',
    'self.after(1, self.tell)': 'like `self.after(0.5, self.tell, peer)`',
    'self.after(1, "ask")': 'Write `self.ask` without quotes.',
    'self.after(self.ask, 1)': 'The time comes first.',
    'self.after(-1, self.ask)': 'between 0 and 3600',
    'self.after(float("nan"), self.ask)': 'between 0 and 3600',
    'self.after((2, 1), self.ask)': 'Write `(1, 2)`.',
    'self.after("1", self.ask)': 'a number of seconds',
    'self.after(1, self.ask, times=0)': '`times` must be',
    'self.ask = False; self.after(1, self.ask)': '`self.ask` was assigned False, which hides the method `ask`.',
    'self.ask = None; self.cancel(self.ask)': 'hides the method `ask`',
    'self.cancel(None)': 'like `self.cancel(self.ask)`',
    'self.leader = True': 'To lead, write `self.leader = self.id`.',
    'self.leader = -1': 'not -1. For no leader, use None.',
    'self.leader = "3"': "not '3'",
    'self.id = 4': 'Elector provides `self.id`',
    'self.next = 4': '`self.successor`',
    'self.peers.remove(1)': 'Change a copy, like `list(self.peers)`.',
    'self.disk["term"] = 1': 'Use attributes',
    'self.f = lambda: 1': '`self.f` cannot be kept: a function is not plain data.',
    'self.disk.f = [object()]': '`self.disk.f` cannot be kept',
    'self.higher = (p for p in self.peers)': 'Wrap it in `list(…)`.',
    'self.keys = {}.keys()': 'Wrap it in `list(…)`.',
    'self.deep = eval("[" * 30 + "]" * 30)': 'nested more than 20 levels',
    'import time; time.sleep(1)': 'A handler cannot sleep',
    'from datetime import datetime; datetime.now()': '`datetime.datetime.now` is not available: time belongs',
    'import threading; threading.Lock()': 'one handler at a time',
    'from threading import Timer; self.timer = Timer': 'one handler at a time',
    'import socket; socket.socket()': '`self.send(receiver, "NAME")`',
    'import os.path; os.path.exists("x")': 'may use abc, bisect',
    'import os; os.name == "posix"': '`os.name` is not available',
    'import os; os.environ["HOME"]': '`os.environ` is not available',
    'import logging.config; logging.config.dictConfig({})': 'no configuration is needed',
    'print(id(self))': 'The id of this node is `self.id`.',
    'print(hash("a"))': '`hash()` differs from run to run',
    'open("x")': '`self.disk`',
    'raise SystemExit': 'use `return`',
    'print(peers)': 'Write `self.peers`.',
    'self.boradcast("OK")': 'There is `self.broadcast`.',
    'self.count += 1': 'Give it an initial value in the class',
    'print(self.leader > 1)': 'Check for None first',
    'while True: pass': 'still running after 104,000 lines',
    'any(False for _ in iter(int, 1))': 'still running',
    'while True: self.broadcast("OK")': 'at most 3,000 messages',
    'self.start()': 'endless recursion',
    'self.big = [0] * 10 ** 10': 'more memory',
    'assert self.id == 1, "wrong node"': 'AssertionError: wrong node',
}

# A source, its line, and a part of the error.
UNLOADABLE = [
    ('class Node:\n    def start(self)\n        pass\n', 2, 'SyntaxError'),
    ('class Node:\n    def start(self):\n    pass\n', 3, 'IndentationError'),
    ('class Node:\n    def start(self):\n        break\n', 3, 'SyntaxError'),
    ('x = 1\ny =\u00a02\n', 2, 'with plain spaces and quotes'),
    ('x = 1\n\0', 2, 'NUL'),
    ('', 1, 'There is no class `Node`.'),
    ('\nclass Bully:\n    def start(self): pass\n', 2, 'Rename `Bully` to `Node`.'),
    ('class Bully(Node):\n    pass\n', 1, 'write a plain `class Node:`'),
    ('class Node:\n    def strat(self): pass\n', 2, 'Rename `strat` to `start`.'),
    ('class Node:\n    def start_election(self): pass\n    def on_start(self): pass\n', 3, 'Nothing calls `on_start`.'),
    ('class Node:\n    def start_election(self): pass\n    def Start(self): pass\n', 3, 'Rename it to `start`'),
    ('class Node:\n    def start(): pass\n', 2, 'Write `def start(self)`.'),
    ('class Node:\n    async def start(self): pass\n', 2, 'cannot be `async`'),
    (in_start('pass', 'def __init__(self, id, peers): pass'), 4, 'Write `def __init__(self)`.'),
    (in_start('pass', 'peers = []'), 4, 'Elector provides `self.peers`.'),
    (in_start('pass', 'def leader(self): pass'), 4, 'Rename this method.'),
    (in_start('pass', '__slots__ = ("a",)'), 4, '`__slots__`'),
    (in_start('pass', before='import threading\nclass A(threading.Thread): pass\n'), 2, 'one handler at a time'),
    (in_start('pass', before='\nX = 1 / 0\n'), 2, 'ZeroDivisionError'),
    (in_start('pass', before='ROUTINE = "PING"\n'), 1, "No handler for 'PING'."),
    (in_start('pass', before='BASED_ON = 3\n'), 1, 'names a built-in algorithm'),
    (in_start('pass', before='import itertools\nIDS = itertools.count()\n'), 2, 'Hidden state'),
    (in_start('pass', ''.join(f'def on_m{i}(self, sender): pass\n' for i in range(64))), 67, 'at most 63'),
]


class Errors(HostCase):
    def test_mistakes_in_a_step(self):
        for statement, expected in MISTAKES.items():
            with self.subTest(statement):
                self.load(in_start(statement, METHODS))
                error = self.host.step()['error']
                self.assertIn(expected, error['text'])
                is_limit = any(words in error['text'] for words in ('more memory', 'levels deep', 'send at most'))
                self.assertEqual((error['line'], error.get('kind')), (3, 'limit' if is_limit else None))

    def test_sources_that_do_not_load(self):
        for source, line, expected in UNLOADABLE:
            with self.subTest(source[:100]):
                error = self.host.hello(source=source)['error']
                self.assertIn(expected, error['text'])
                self.assertEqual(error['line'], line)

    def test_an_endless_loop_at_the_top_level(self):
        # Only a host's first reply has the time for the million lines that loading may take.
        with Child('python') as host:
            error = host.hello(source=in_start('pass', before='while True: pass\n'))['error']
        self.assertIn('still running', error['text'])
        self.assertEqual(error['line'], 1)

    def test_a_syntax_error_has_a_column(self):
        self.assertEqual(self.host.hello(source='x = 1 $ 2\n')['error']['column'], 7)

    def test_deep_nesting_is_refused(self):
        for expression in ('(' * 1000 + ')' * 1000, '+'.join('1' * 3000)):
            self.assertIn('error', self.host.hello(source=in_start('x = ' + expression)))

    def test_an_exception_shows_values_remarks_and_lines(self):
        self.load(in_start('higher = []\nprint("before")\nself.x = (self.id /\n          len(higher))'))
        self.assertEqual(self.host.step(), {
            'error': {'text': 'ZeroDivisionError: division by zero', 'line': 5, 'values': 'self.id = 3, higher = []'},
            'lines': [3, 4, 5], 'log': ['before']})

    def test_handlers_of_the_program_do_not_hide_mistakes(self):
        self.load(in_start('try:\n    self.send(1, "OKAY")\nexcept Exception:\n    pass'))
        self.assertIn('No handler', self.host.step()['error']['text'])
        self.load(in_start('while True:\n    try:\n        while True: pass\n    except:\n        pass'))
        self.assertIn('still running', self.host.step()['error']['text'])

    def test_a_handler_cannot_yield(self):
        self.load(in_start('yield'))
        self.assertIn('cannot use `yield`', self.host.step()['error']['text'])

    def test_a_large_state_stops_only_the_node(self):
        self.load(in_start('self.text = "x" * 2 ** 20'))
        self.assertIn('more than 1 MiB', self.host.step()['error']['text'])


if __name__ == '__main__':
    sys.exit(main())
