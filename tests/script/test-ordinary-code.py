#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests logging, random, time, timers with arguments and neighbors-only: test-ordinary-code.py ELECTOR_CLI [TEST...]"""

import pathlib
import random
import sys
import tempfile
import textwrap

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / 'cli'))

from command import Case, call, main, parse, parse_object  # noqa: E402

# Raft's election as it is often written: a periodic timer compares the clock with a random deadline.
POLLING_RAFT = '''
import logging, os, random, time

class Node:
    def __init__(self):
        self.log = logging.getLogger(f"node{self.id}")
        self.votes = set()
        self.disk.term = self.disk.term or 0

    def start(self):
        self.wait()
        self.poll()

    def wait(self):
        self.deadline = time.monotonic() + 0.6 + 0.6 * random.random()

    def poll(self):
        self.after(0.2, self.poll)
        if self.leader == self.id:
            self.broadcast("HEARTBEAT", term=self.disk.term)
        elif time.monotonic() > self.deadline:
            self.wait()
            self.see(self.disk.term + 1)
            self.log.info("campaigning in term %d", self.disk.term)
            self.disk.voted_for, self.votes = self.id, {self.id}
            self.broadcast("ASK", term=self.disk.term)

    def see(self, term):
        if term > self.disk.term:
            self.disk.term, self.disk.voted_for, self.leader, self.votes = term, None, None, set()

    def on_ask(self, sender, term):
        self.see(term)
        if term == self.disk.term and self.disk.voted_for in (None, sender):
            self.disk.voted_for = sender
            self.wait()
            self.send(sender, "YES", term=term)

    def on_yes(self, sender, term):
        if term == self.disk.term and self.votes:
            self.votes.add(sender)
            if 2 * len(self.votes) > len(self.ring):
                self.leader = self.id

    def on_heartbeat(self, sender, term):
        self.see(term)
        if term == self.disk.term:
            self.leader, self.votes = sender, set()
            self.wait()
        else:
            self.send(sender, "STALE", term=self.disk.term)

    def on_stale(self, sender, term):
        self.see(term)
'''


class ProgramCase(Case):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def write(self, source):
        path = self.folder / 'mine.py'
        path.write_text(textwrap.dedent(source), encoding='utf-8')
        return f'--algorithm={path}'

    def remarks(self, source, *options, nodes=1):
        """Returns the time in microseconds, the node and the text of each remark and error."""
        status, output, errors = call('run', self.write(source), '--format=json', f'--nodes={nodes}', '--until=10s',
                                      *options)
        self.assertIn(status, (0, 1), errors)
        return [(record['time_us'], record['node'], record['text'])
                for record in parse(output) if record['kind'] in ('remark', 'error')]

    def texts(self, source, *options, **keywords):
        return [text for _, _, text in self.remarks(source, *options, **keywords)]

    def search(self, command, source, *options, status):
        got, output, errors = call(command, self.write(source), '--format=json', *options)
        self.assertEqual(got, status, (output, errors))
        return parse_object(output)


class Logging(ProgramCase):
    def test_messages_reach_the_event_log_once(self):
        source = '''
            import logging, sys
            class Node:
                def __init__(self):
                    self.log = logging.getLogger(f"node.{self.id}")
                    handler = logging.StreamHandler(sys.stdout)
                    handler.setFormatter(logging.Formatter("%(asctime)s %(message)s"))
                    self.log.addHandler(handler)
                    self.log.propagate = False
                def start(self):
                    self.after(1, self.later)
                def later(self):
                    self.log.debug("%s has %d%%", self.log.name, 50)
                    logging.warning("100%")
                    logging.error("%d", "x")
                    try:
                        1 // 0
                    except ZeroDivisionError:
                        self.log.exception("failed")
        '''
        texts = self.texts(source)
        self.assertEqual(texts[:2], ['DEBUG: node.1 has 50%', 'WARNING: 100%'])
        self.assertRegex(texts[2], r'^ERROR: %d \(logging error')
        self.assertRegex(texts[3], r'^ERROR: failed \(ZeroDivisionError')
        self.assertEqual(len(texts), 4)
        self.assertIn('log-matching', self.run_json(self.write(source), status=1)[1]['not_checked'])

    def test_levels_at_the_top_level_apply(self):
        self.assertEqual(self.texts('''
            import logging
            logging.basicConfig(level=logging.INFO, format="%(message)s")
            logging.getLogger("quiet").setLevel("ERROR")
            class Node:
                def start(self):
                    logging.debug("a")
                    logging.info("b")
                    logging.getLogger("quiet.child").warning("c")
                    logging.getLogger("quiet.child").error("d")
        '''), ['INFO: b', 'ERROR: d'])


class Randomness(ProgramCase):
    DRAWS = '''
        from random import random
        class Node:
            def start(self):
                print(random())
                self.after(0.01, self.start)
    '''

    def test_draws_are_uniform_and_depend_on_the_seed_alone(self):
        draws = list(map(float, self.texts(self.DRAWS, nodes=2)))
        self.assertEqual(len(set(draws)), 2002)
        # The critical value of the Kolmogorov-Smirnov test for a level of 0.001.
        distance = max(abs(draw - (rank + 0.5) / len(draws)) for rank, draw in enumerate(sorted(draws)))
        self.assertLess(distance, 1.95 / len(draws) ** 0.5)
        self.assertEqual(draws, list(map(float, self.texts(self.DRAWS, nodes=2))))
        self.assertFalse(set(draws) & set(map(float, self.texts(self.DRAWS, '--seed=2', nodes=2))))

    def test_a_cached_step_does_not_change_later_draws(self):
        source = self.DRAWS + '''
            def start_election(self):
                pass
        '''
        self.assertEqual(self.texts(source, '--fault=1s campaign 1', '--fault=2s campaign 1'), self.texts(source))

    def test_a_seeded_generator_is_pythons(self):
        real, shared = random.Random('node 1'), random.Random(7)
        expected = [f'{real.random()} {real.randint(1, 10 ** 30)} {real.choice("abc")}' for _ in range(11)]
        self.assertEqual(self.texts('''
            import random
            class Node:
                def start(self):
                    self.rng = random.Random(f"node {self.id}")
                    random.seed(7)
                    print(random.sample(range(9), 3))
                    self.draw()
                def draw(self):
                    print(self.rng.random(), self.rng.randint(1, 10 ** 30), self.rng.choice("abc"))
                    self.after(1, self.draw)
        '''), [str(shared.sample(range(9), 3)), *expected])

    def test_nodes_share_no_generator(self):
        self.assertEqual(len(set(self.texts('''
            import random
            random.seed(1)
            RNG = random.Random(1)
            class Node:
                def start(self):
                    print(RNG.random())
                    print(random.random())
        ''', nodes=3))), 6)
        self.assert_refused('run', self.write('import random\nT = random.random()\n'), words=['mine.py:2', 'all nodes'])

    def test_the_model_checker_admits_that_it_fixes_the_draws(self):
        source = '''
            import random
            class Node:
                def start(self):
                    self.after(TIME, self.toss)
                def toss(self):
                    if self.id == 1 or CHANCE:
                        self.leader = self.id
        '''
        rare = source.replace('TIME', '1').replace('CHANCE', 'random.random() < 0.02')
        options = '-n', '2', '-p', 'single-leader'
        self.assertIn('were not varied', self.search('check', rare, *options, status=0)['verdict'])
        never = rare.replace('0.02', '0')
        self.assertEqual({search['exhaustive'] for search in
                          self.search('fuzz', never, *options, '--runs=20', status=0)['searches']}, {False})
        self.search('fuzz', rare, *options, '--runs=400', status=1)
        self.assert_refused('check', self.write(rare), '--assume=lockstep', words=['random numbers'])

        timeout = source.replace('TIME', 'random.uniform(1, 2)').replace('CHANCE', 'False')
        self.assertNotIn('were not varied', self.search('check', timeout, *options, status=0)['verdict'])


class Clock(ProgramCase):
    def test_the_clock_is_the_simulated_time(self):
        remarks = self.remarks('''
            import time
            from time import monotonic_ns as now
            class Node:
                def start(self):
                    self.deadline = time.time() + 0.1 + 0.2
                    self.after(0.3, self.expire)
                def expire(self):
                    print(time.time(), now(), time.time() > self.deadline, time.strftime("%M:%S"))
                    self.start()
        ''', '--fault=2s crash 1', '--fault=3s recover 1')
        self.assertGreater(len(remarks), 20)
        for at, _, text in remarks:
            self.assertEqual(text, f'{at / 1e6} {at * 1000} True 00:{at // 10 ** 6:02}')

    def test_a_repeated_state_sees_the_new_time(self):
        source = 'import time\nclass Node:\n def start(self):\n  print(round(time.time()))\n  self.after(3, self.start)'
        self.assertEqual(self.texts(source), list('0369'))

    def test_a_timer_that_is_fired_early_advances_the_clock(self):
        self.assertEqual(self.remarks('''
            import time
            class Node:
                def start(self):
                    self.after(5, self.expire)
                def expire(self):
                    print(round(time.time()))
        ''', '--fault=1s fire 1 expire'), [(1_000_000, 1, '5')])

    def test_fuzz_tells_a_correct_program_from_a_wrong_one(self):
        options = '-n', '3', '-p', 'term-leader', '--runs=200'
        result = self.search('fuzz', POLLING_RAFT, *options, status=0)
        self.assertEqual((result['runs']['model-checker'], result['reduced']), (0, True))
        self.assertIn('fewer or shorter', result['verdict'])
        stale = POLLING_RAFT.replace('if term == self.disk.term and self.votes', 'if self.votes')
        saved = self.search('fuzz', stale, *options, '-o', self.folder, status=1)['failures'][0]['file']
        self.run_json(saved, '--fail-on=term-leader', status=1)
        self.run_json(saved, '--fail-on=term-leader', self.write(POLLING_RAFT))
        self.assert_refused('check', self.write(POLLING_RAFT), words=['reads the clock', 'fuzz'])


class Timers(ProgramCase):
    def test_each_set_of_arguments_has_its_own_timer(self):
        self.assertEqual(self.remarks('''
            from functools import partial
            class Node:
                def start(self):
                    for number in range(1, 5):
                        self.after(number, self.say, number)
                    self.after(5, self.say, 1)
                    self.cancel(self.say, 2)
                    self.after(6, partial(self.say, {7}), mark="!")
                    self.after(7, self.say)
                    self.handle = self.after(8, self.say, "cancelled")
                def say(self, what="nothing", mark="."):
                    print(f"{what}{mark}")
                    self.cancel(self.handle)
        '''), [(3_000_000, 1, '3.'), (4_000_000, 1, '4.'), (5_000_000, 1, '1.'), (6_000_000, 1, '{7}!'),
               (7_000_000, 1, 'nothing.')])

    def test_cancel_and_a_crash_stop_all_timers_of_a_method(self):
        source = '''
            class Node:
                def start(self):
                    for number in range(1, 5):
                        self.later(number, self.say, number)
                def later(self, seconds, method, *arguments):
                    self.after(seconds, method, *arguments)
                def say(self, number):
                    print(number)
                def start_election(self):
                    self.cancel(self.say)
        '''
        self.assertEqual(self.texts(source, '--fault=2.5s campaign 1'), ['1', '2'])
        self.assertEqual(self.texts(source, '--fault=1.5s crash 1', '--fault=2s recover 1'), list('11234'))

    def test_timers_are_reused_up_to_a_limit(self):
        source = '''
            class Node:
                def start(self, count=0):
                    self.after(0.05, self.start, count + 1)
                    self.after(WAIT, self.expire, count)
                def expire(self, count):
                    print(count)
        '''
        self.assertEqual(self.texts(source.replace('WAIT', '1')), list(map(str, range(181))))
        self.assertIn('running timers, which is the limit', self.texts(source.replace('WAIT', '5'))[-1])


class OtherModules(ProgramCase):
    def test_an_unused_module_is_harmless(self):
        self.assertEqual(self.texts('''
            import os.path, numpy as np, logging.handlers
            from queue import Queue
            from threading import Lock, Timer
            from socket import *
            from typing import Optional
            try:
                import colorama
            except ImportError:
                colorama = None
            class Node:
                lock: Optional[Lock] = None
                def start(self, inbox: Queue[int] | None = None):
                    print(colorama)
            if __name__ == "__main__":
                Timer(1, print).start()
        '''), ['None'])


class Aliases(ProgramCase):
    def test_the_disk_may_have_another_name(self):
        for lines in ('d = self.disk; d.log = [1, 1]', 'd, x = self.disk, 0; d.log = [1, 1]',
                      'setattr(self.disk, "log", [1]); self.disk.log.append(1)'):
            source = f'class Node:\n def start(self):\n  self.leader = 1\n  {lines}'
            records, _ = self.run_json(self.write(source), '--nodes=1', '--until=1s')
            self.assertEqual([record['log_terms'] for record in records if record['kind'] == 'log'], [[[1, 2]]], lines)


class Mistakes(ProgramCase):
    def test_the_summary_does_not_hide_an_error(self):
        status, output, _ = call('run', self.write('class Node:\n def start(self): 1 / 0'))
        self.assertEqual(status, 1)
        self.assertIn('✗ An error has stopped a node.', output.decode())

    def test_a_program_is_not_a_scenario(self):
        self.assert_refused('run', '-a', 'raft', self.write('').partition('=')[2], words=['is a program'])


class Neighbors(ProgramCase):
    def test_a_node_knows_only_its_neighbors(self):
        for ids in [7], [7, 3], [7, 3, 9], [7, 3, 9, 1, 5]:
            source = 'class Node:\n def start(self):\n  print(self.previous, self.next)\n  self.leader = 7'
            got = self.remarks(source, '--rule=neighbors-only', f'--ids={",".join(map(str, ids))}', nodes=len(ids))
            self.assertEqual({node: text for _, node, text in got},
                             {node: f'{ids[i - 1]} {ids[(i + 1) % len(ids)]}' for i, node in enumerate(ids)})

    def test_the_other_ids_are_refused(self):
        for use in 'self.ring', 'self.peers', 'self.broadcast("OK")':
            source = f'class Node:\n def on_ok(self, sender): pass\n def start(self): {use}'
            self.assertEqual(self.texts(source), [])
            self.assertIn('only its neighbors', self.texts(source, '--rule=neighbors-only')[0])


if __name__ == '__main__':
    sys.exit(main())
