#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests algorithms in Python and behind a pipe from outside: test-script.py ELECTOR_CLI [TEST...]"""

import json
import os
import shlex
import shutil
import sys
import tempfile
from unittest import mock

HERE = os.path.dirname(os.path.abspath(__file__))
sys.path.insert(0, os.path.join(HERE, '..', 'cli'))

from command import Case, call, main, parse, parse_object  # noqa: E402

LOWEST = '''class Node:
    def start(self):
        rank = sorted(self.ring).index(self.id)
        self.after(1 + rank, self.lead)

    def lead(self):
        self.leader = self.id  # Nobody else leads.
        self.broadcast("HEARTBEAT")
        self.after(BEAT, self.lead)

    def on_heartbeat(self, sender):
        if sender < self.id:
            self.leader = sender
            self.start()


BEAT = 0.2  # time between heartbeats
'''

ASKER = '''class Node:
    def start(self):
        if self.id == min(self.ring):
            self.after(WAIT, self.ask)

    def ask(self):
        for _ in range(COPIES):
            self.broadcast("ASK", path=[self.id], why="{a}%s")

    def on_ask(self, sender, path, why):
        print("asked", why)
        self.send(sender, "OK")  # I am here.

    def on_ok(self, sender):
        self.leader = self.id


WAIT = 0.1, 0.3
COPIES = 1
'''


def pipe(flaw=None):
    words = [sys.executable, '-S', os.path.join(HERE, 'pipe-program.py')] + ([flaw] if flaw else [])
    return '--algorithm=exec:' + shlex.join(words)


class ScriptCase(Case):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = folder.name

    def write(self, name, text):
        path = os.path.join(self.folder, name)
        with open(path, 'wb') as stream:
            stream.write(text if isinstance(text, bytes) else text.encode())
        return path

    def assert_two_leaders(self, summary):
        self.assertGreater({item['name']: item['breaks'] for item in summary['properties']}['single-leader'], 0)

    def text(self, *arguments, status=0):
        got, output, errors = call(*arguments)
        self.assertEqual(got, status, (arguments, errors))
        return output.decode() + errors.decode()


class Python(ScriptCase):
    def test_elects_by_id(self):
        path = self.write('mine.py', LOWEST)
        _, summary = self.run_json('-a', path, '--ids=7,0,999999,12', '-f', '5s crash 0')
        self.assertEqual(summary['leader'], 7)

    def test_parameters(self):
        path = self.write('asker.py', ASKER)
        records, _ = self.run_json('-a', path, '--nodes=3', '--set=wait=2s', '--set=copies=3', '--until=3s')
        asks = [record for record in records if record['kind'] == 'send' and record['message'] == 'ASK']
        self.assertEqual([record['time_us'] for record in asks], [2000000] * 6)
        self.assert_refused('run', '-a', path, '--set=copies=3s', words=['copies', 'number'])

    def test_after_same_repeats_its_timeout(self):
        source = ('WAIT = 0\nclass Node:\n    def start(self):\n        self.n = 0\n        self.ask()\n'
                  '    def ask(self):\n        self.n += 1\n'
                  '        self.after_same((WAIT, 0.9), self.ask, redraw=self.n == 4)\n')
        records, _ = self.run_json('-a', self.write('same.py', source), '--nodes=1',
                                   '--set=wait=500ms', '--until=6s')
        times = [record['duration_us'] for record in records if record['kind'] == 'set-timer']
        self.assertEqual(times[:6], [times[0]] * 3 + [times[3]] * 3)
        self.assertNotEqual(times[0], times[3])

    def test_a_program_keeps_its_own_after_same(self):
        start = 'ROUNDS = 3\nclass Node:\n    def start(self):\n        self.leader = {}after_same(ROUNDS)\n'
        for source in (start.format('self.') + '    def after_same(self, n):\n        return n\n',
                       start.format('self.') + '    after_same = lambda self, n: n\n',
                       start.format('') + 'def after_same(n):\n    return n\n'):
            _, summary = self.run_json('-a', self.write('own.py', source), '--set=rounds=4', '--until=1s')
            self.assertEqual(summary['leaders'], [4])

    def test_random_timers_follow_the_seed(self):
        path = self.write('asker.py', ASKER)
        times = [[record['duration_us'] for record in self.run_json('-a', path, '-s', seed, '--until=1s')[0]
                  if record['kind'] == 'set-timer'][0] for seed in '1123']
        self.assertEqual(times[0], times[1])
        self.assertEqual(len(set(times)), 3)
        self.assertTrue(all(100000 <= time <= 300000 for time in times))

    def test_captions_and_remarks(self):
        path = self.write('asker.py', ASKER)
        captions = self.text('run', '-a', path, '--ids=4,8,6', '--until=1s', '--beats')
        self.assertIn('Node 4 times out and sends ASK to nodes 6 and 8.', captions)
        self.assertIn('Nodes 6 and 8 answer node 4 with OK. “I am here.”', captions)
        self.assertIn('Node 4 becomes the leader.', captions)
        log = self.text('run', '-a', path, '--ids=4,8,6', '--until=1s')
        self.assertIn('Node 8 prints: asked {a}%s', log)
        self.assertIn('Node 4 sends ASK (path [4], why "{a}%s") to node 6.', log)

    def test_heartbeats_do_not_repeat_a_comment(self):
        self.assertEqual(self.text('run', '-a', self.write('mine.py', LOWEST)).count('Nobody else leads.'), 1)

    def test_an_error_stops_only_its_node(self):
        path = self.write('mine.py', LOWEST.replace('1 + rank', '1 + rank + 0 / (self.id - 1)'))
        status, output, errors = call('run', '-a', path, '--format=json')
        records = parse(output)
        self.assertEqual(status, 1)
        self.assertIn(b'Node 1 stops with an error in line 4', errors)
        raised = [(record['node'], record['line']) for record in records if record['kind'] == 'error']
        self.assertEqual(raised, [(1, 4)])
        self.assertEqual(records[-1]['leader'], 2)
        self.assertIn('line 4', self.text('experiment', '-a', path, '--runs=2', status=2))

    def test_a_syntax_error_names_file_and_line(self):
        self.assert_refused('run', '-a', self.write('mine.py', LOWEST.replace('lead(self):', 'lead(self)')),
                            words=['mine.py:6:'])
        self.assert_refused('run', '-a', os.path.join(self.folder, 'none.py'), words=['none.py', 'no such file'])
        self.assert_refused('run', '-a', self.write('long.py', LOWEST + '\n' * 5000), words=['at most 4095 lines'])

    def test_files_as_editors_save_them(self):
        source = LOWEST + '# Größe\n'
        for data in (source.replace('\n', '\r\n').encode('utf-8-sig'), source.encode('utf-16'),
                     ('# coding: cp1252\n' + source).encode('cp1252'), source.replace('    ', '\t').encode()):
            self.assertEqual(self.run_json('-a', self.write('Ada Müller (2).py', data), '--until=3s')[1]['leader'], 1)

    def test_a_counterexample_carries_its_source(self):
        path = self.write('bully.py', LOWEST + '# a "quoted" \\n back\\slash; = [run]\n\t\n')
        saved = os.path.join(self.folder, 'found.elector')
        self.text('check', '-a', path, '--property=single-leader', '-o', saved, status=1)
        os.remove(path)
        records = parse(call('run', saved, '--format=json')[1])
        self.assertEqual(records[0]['algorithm'], 'my-bully')
        self.assert_two_leaders(records[-1])

    def test_lockstep_search_follows_literal_timers(self):
        path = self.write('mine.py', LOWEST)
        self.text('check', '-a', path, '--assume=lockstep', '--property=single-leader', '--crashes=0')
        path = self.write('tie.py', LOWEST.replace('1 + rank', '1'))
        self.text('check', '-a', path, '--assume=lockstep', '--property=single-leader', '--crashes=0', status=1)

    def test_experiment_and_shards(self):
        path = self.write('mine.py', LOWEST)
        whole = self.text('experiment', '-a', path, '-a', 'raft', '--runs=20', '--format=csv')
        self.assertEqual(len(whole.splitlines()), 3)
        shards = [self.write(f'{part}.json', self.text('experiment', '-a', path, '-a', 'raft', '--runs=20',
                                                       f'--shard={part}/2')) for part in (1, 2)]
        os.remove(path)
        self.assertEqual(self.text('merge', *shards, '--format=csv'), whole)

    def test_presets(self):
        path = self.write('mine.py', LOWEST)
        rows = parse_object(self.text('experiment', 'messages', '-a', path, '--runs=1', '--format=json'))
        self.assertEqual({row['algorithm'] for row in rows}, {'mine'})
        self.assert_refused('experiment', 'raft-wan', '-a', path, words=['raft'])

    def test_draw(self):
        picture = os.path.join(self.folder, 'stage.svg')
        self.text('draw', '-a', self.write('mine.py', LOWEST), '-o', picture)
        self.assertGreater(os.path.getsize(picture), 1000)

    def test_without_python(self):
        path = self.write('mine.py', LOWEST)
        with mock.patch.dict(os.environ, ELECTOR_PYTHON=os.path.join(self.folder, 'none')):
            self.assert_refused('run', '-a', path, words=['Python'])
            self.assertEqual(self.run_json('-a', 'bully')[1]['leader'], 5)


class Pipe(ScriptCase):
    def test_names_are_learned(self):
        _, summary = self.run_json(pipe(), '--ids=3,9,5', '-f', '3s crash 9')
        self.assertEqual(summary['leader'], 5)
        self.assertGreater(summary['messages']['CLAIM'], 0)
        records, _ = self.run_json(pipe('late'), '--nodes=4', '--until=2s')
        self.assertIn('LATE', [record.get('message') for record in records])
        self.assertIn('late', [record.get('timer') for record in records])

    def test_standard_error_is_a_remark(self):
        self.assertIn('Node 2 prints: hello from 2', self.text('run', pipe('remark'), '--until=1s'))

    def test_an_error_stops_its_node(self):
        self.assertIn('Node 2 stops with an error in line 12: out of luck', self.text('run', pipe('error'), status=1))
        self.assertIn('no node has that id', self.text('run', pipe('{"leader": 77}'), status=1))

    def test_misbehavior_is_named(self):
        for flaw, words in (('impure', 'not pure'), ('stray', 'stray line to standard output: “Election started!”'),
                            ('exit', '3'), ('no-disk', '“disk” is missing'), ('{"leader": "me"}', '“leader”'),
                            ('{"send": [{"to": 1, "name": "a b"}]}', '“name”'), ('{"term": -1}', '“term”'),
                            ('{"timers": [{"name": "t", "seconds": [2, 1]}]}', '“seconds”'),
                            ('{"state": 1e999}', 'JSON'), ('{"state": 100000000000000000000}', '64-bit'),
                            ('{"state": "\\ud800"}', 'lone surrogate'),
                            ('{"state": ' + '[' * 300 + ']' * 300 + '}', 'levels')):
            with self.subTest(flaw=flaw[:40]):
                self.assertIn(words, self.text('run', pipe(flaw), status=2))

    def test_a_saved_run_needs_no_program(self):
        program = shutil.copy(os.path.join(HERE, 'pipe-program.py'), self.folder)
        saved = os.path.join(self.folder, 'found.elector')
        self.text('check', f'--algorithm=exec:{sys.executable} {program}', '--property=single-leader', '-o', saved,
                  status=1)
        os.remove(program)
        self.assert_two_leaders(parse(call('run', saved, '--format=json')[1])[-1])
        self.assertIn('never starts a command', self.text('run', saved, '--nodes=4', status=2))

    def test_no_file_starts_a_command(self):
        marker = os.path.join(self.folder, 'started')
        hello = json.dumps({'type': 'hello', 'version': 1})
        head = '[elector]\nversion=1\n'
        for command, text in (
                ('run', f'{head}[run]\nalgorithm=exec:touch {marker}\n'),
                ('run', f'{head}[program]\ncommand=touch {marker}\n'),
                ('run', f'{head}[program]\ncommand=touch {marker}\ndescription={hello}\nreplies=\n'),
                ('experiment', f'{head}[experiment]\nmeasure=messages\nalgorithms=exec:touch {marker}\n')):
            self.text(command, self.write('file.elector', text), status=2)
            self.assertFalse(os.path.exists(marker))


if __name__ == '__main__':
    sys.exit(main())
