# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests the adapters and their examples: ELECTOR_CLI=PATH test-adapters.py CHILD_DRIVER [Java | Go]"""

import glob
import json
import os
import shutil
import subprocess
import sys
import tempfile
import unittest

HERE = os.path.dirname(os.path.abspath(__file__))
sys.path.insert(0, os.path.join(HERE, '..', 'compat'))
sys.path.insert(0, os.path.join(HERE, '..', 'script', 'host'))

import fixtures  # noqa: E402
import go_cache  # noqa: E402
from driver import Child, ChildError, main  # noqa: E402


def can_isolate():
    with Child('isolated', 'cat', cwd=HERE) as child:
        try:
            return child.ask() == ''
        except ChildError as error:
            if error.code != 'unavailable':
                raise
            return False


class Adapter:
    """The tests that both languages share."""

    maxDiff = None

    @classmethod
    def setUpClass(cls):
        cls.folder = tempfile.mkdtemp()
        cls.addClassCleanup(shutil.rmtree, cls.folder)
        shipped = glob.glob(os.path.join(HERE, '..', '..', 'data', 'adapters', cls.__name__.lower(), '*'))
        sources = cls.probe_source, cls.kept_source, cls.register_source
        for path in shipped + [os.path.join(HERE, name) for name in sources]:
            shutil.copy(path, cls.folder)
        cls.compile(cls.build, cls.folder)
        cls.is_isolated = can_isolate()
        cls.probe = Child('isolated' if cls.is_isolated else 'plain', *cls.probe_command.split(), cwd=cls.folder)
        cls.addClassCleanup(cls.probe.__exit__)

    @classmethod
    def compile(cls, command, folder):
        environment = go_cache.get_environment() if command.startswith('go ') else None
        subprocess.run(command.split(), cwd=folder, env=environment, check=True)

    def play(self, command, *arguments, cwd, status=0):
        result = subprocess.run([os.path.abspath(os.environ['ELECTOR_CLI']), 'run', '-a', f'exec:{command}',
                                 '--format=json', *arguments], cwd=cwd, capture_output=True, text=True)
        self.assertEqual(result.returncode, status, result.stderr)
        return [json.loads(line) for line in result.stdout.splitlines()]

    def setUp(self):
        self.description = self.probe.hello()
        self.first = self.probe.step()
        self.first_output = self.output(self.first)

    def output(self, reply):
        return reply.get('log') or self.probe.remarks.splitlines()

    def test_the_example_passes_the_assignment(self):
        result = subprocess.run([os.path.abspath(os.environ['ELECTOR_CLI']), 'grade', 'bully', f'exec:{self.example}',
                                 '--format=json'] + ([] if self.is_isolated else ['--no-sandbox']),
                                cwd=self.folder, capture_output=True, text=True)
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        self.assertTrue(json.loads(result.stdout)[0]['passed'])

    def test_the_example_of_the_last_release_still_runs(self):
        with tempfile.TemporaryDirectory() as folder:
            fixtures.unpack(fixtures.list_releases()[-1], folder, f'adapters/{type(self).__name__.lower()}')
            self.compile(self.old_build, folder)
            *_, summary = self.play(self.old_example, '-u', '5s', '-f', '2s crash 5', cwd=folder)
            self.assertEqual(summary['leaders'], [4])

    def test_a_stateful_node_keeps_any_field(self):
        self.compile(self.kept_build, self.folder)
        runs = [self.play(self.kept_command, '-n', '3', '-u', '9s', f'--seed={seed}', '-f', '4s crash 2', '-f',
                          '5s recover 2', cwd=self.folder) for seed in (1, 1, 2)]
        times = [[record['duration_us'] for record in run if record['kind'] == 'set-timer'] for run in runs]
        self.assertEqual((runs[0], len(set(times[0])), set(times[0]) & set(times[2])), (runs[1], 4, set()))
        self.assertEqual([(record['node'], record['term']) for record in runs[0] if record['kind'] == 'term'][3],
                         (2, 2))
        self.assertEqual(sum(record['kind'] == 'vote' for record in runs[0]), 6)

        # Two nodes can claim the same term. Finding that takes fingerprints and replays.
        result = subprocess.run([os.path.abspath(os.environ['ELECTOR_CLI']), 'check', '-a', f'exec:{self.kept_command}',
                                 '--format=json'], cwd=self.folder, capture_output=True, text=True)
        found = json.loads(result.stdout)
        self.assertEqual((found['property'], len(found['steps']), 'pending' in found), ('term-leader', 2, False))

    def test_operations_are_forwarded_and_answered(self):
        faults = ['--fault=1s write 2', '--fault=2s write 1', '--fault=2.001s read 3']
        for variant, expected in (('right', (1, 2, 'holds')), ('stateful', (1, 2, 'holds')),
                                  ('stale', (3, 1, 'broken-promise'))):
            with self.subTest(variant):
                *records, summary = self.play(f'{self.register} {variant}', '-n', '3', '-u', '3s', '--no-outlook',
                                              *faults, cwd=self.folder, status=int(variant == 'stale'))
                self.assertEqual([(record['node'], record['write']) for record in records
                                  if record['kind'] == 'accept'], [(1, 1), (1, 2)])
                (answer,) = (record for record in records if record['kind'] == 'answer')
                verdicts = {entry['name']: entry['verdict'] for entry in summary['properties']}
                self.assertEqual((answer['node'], answer['value'], verdicts['linearizable']), expected)

    def test_the_search_finds_a_stale_read(self):
        for variant, violated in ('stale', ['linearizable']), ('right', []):
            with self.subTest(variant):
                result = subprocess.run([os.path.abspath(os.environ['ELECTOR_CLI']), 'fuzz', '-p', 'linearizable',
                                         f'exec:{self.register} {variant}', '-n', '3', '--runs=20', '--first',
                                         '--threads=1', '--format=json'], cwd=self.folder, capture_output=True)
                found = json.loads(result.stdout)
                self.assertEqual([failure['property'] for failure in found['failures']], violated)
                self.assertEqual(result.returncode, len(violated))
                self.assertNotIn('linearizable', json.dumps(found['not_tested']))

    def test_the_rest_of_the_api_for_operations(self):
        with Child('plain', *self.register.split(), 'rest', cwd=self.folder) as child:
            description = child.hello()
            self.assertEqual([description[key] for key in ('answers_writes', 'leaderless', 'shows', 'persists')],
                             [True, True, ['value'], []])
            self.assertCountEqual(description['events'], ['read', 'write', 'transfer'])
            self.assertEqual(child.step()['value'], 0)
            reply = child.step('write', value=3)
            self.assertEqual((reply['value'], reply.get('responses'), reply.get('accept')), (3, None, None))
            self.assertEqual(child.step('read', read=7)['responses'], [{'read': 7}])
            self.assertEqual(child.step('transfer', to=7)['responses'], [{'read': 7, 'index': 5}])
            self.assertIn('A read is the number that', child.step('transfer', to=0)['error']['text'])
            reply = child.ask(json.dumps({'type': 'step', 'id': 1, 'ring': [1], 'omits_reads': True,
                                          'event': {'kind': 'transfer', 'to': 3}}))
            self.assertEqual(json.loads(reply)['responses'], [{'write': 3, 'accept': True}])
        with Child('plain', *self.register.split(), 'right', cwd=self.folder) as child:
            description = child.hello()
            self.assertEqual((description['persists'], bool(description.get('leaderless'))), (['value'], False))
            child.step(id=1)
            self.assertEqual(child.step('write', value=3, id=1)['value'], 3)

    def test_description(self):
        self.assertEqual({key: self.description[key] for key in ('name', 'based_on', 'messages', 'routine_messages')},
                         {'name': 'Probe', 'based_on': 'raft', 'messages': ['PING', 'REQUEST_VOTE'],
                          'routine_messages': ['PING']})
        self.assertCountEqual(self.description['events'], ['write', 'transfer'])
        self.assertFalse(self.description.get('answers_writes') or self.description.get('leaderless'))
        self.assertNotIn('value', self.first)
        self.assertEqual(self.description['shows'], ['term', 'vote', 'votes', 'log'])
        self.assertEqual(self.description['persists'], ['term', 'vote', 'log'])
        self.assertEqual([(item['name'], item['value'], item['range'], item['duration'])
                          for item in self.description['parameters']],
                         [('timeout', [0.5, 0.7], True, True), ('retries', [3, 3], False, False)])

    def test_effects(self):
        self.assertEqual(self.first['send'],
                         [{'to': 1, 'name': 'REQUEST_VOTE', 'fields': {'term': 1, 'path': [1, 5, 7]}}])
        self.assertEqual([(timer['name'].lower(), timer['seconds'], timer.get('routine'))
                          for timer in self.first['timers']], [('dump', [0.5, 0.7], True), ('start', None, None)])
        self.assertLessEqual({timer['name'] for timer in self.first['timers']}, set(self.description['timers']))
        self.assertEqual([self.first[key] for key in ('leader', 'candidate', 'term', 'vote', 'votes', 'log_length')],
                         [None, 'pre', 1, 7, 2, 1])
        reply = self.probe.deliver(self.first['send'][0])
        self.assertEqual((reply['leader'], self.output(reply)), (1, ['1 1 7']))
        self.assertTrue(self.probe.step('write')['accept'])

    def test_state_is_kept(self):
        reply = self.probe.step('timer', name=self.first['timers'][0]['name'])
        self.assertEqual((reply['state'], reply['disk']), (self.first['state'], self.first['disk']))
        self.assertEqual(self.output(reply), self.first_output)
        self.assertIn('é😀', self.first_output[0])

    def test_only_the_disk_survives_a_crash(self):
        reply = self.probe.step('recover')
        self.assertEqual((reply['state']['boots'], reply['term'], reply['log_length'], reply['log_term']), (1, 2, 2, 2))

    def test_logs(self):
        self.assertEqual((self.description['loads'], self.first['log_terms']), (['log'], [[1, 1]]))
        self.assertNotIn('next_index', self.first)
        self.assertEqual(self.probe.step('write')['next_index'], {'1': 2, '7': 1})
        for runs in [], [[1, 2], [4, 3]], [[term, 1] for term in range(500)]:
            self.probe.hello()
            reply = self.probe.step('load', term=600, log_terms=runs)
            self.assertEqual((reply['state'], reply['term'], reply['log_terms']), (None, 600, runs))
            reply = self.probe.step()
            self.assertEqual(reply.get('log_terms'), runs + [[601, 1]] if len(runs) < 500 else None)
            self.assertEqual((reply['log_length'], reply['log_term']), (sum(count for _, count in runs) + 1, 601))

    def test_a_term_beyond_the_limit_is_reported(self):
        self.probe.step('load', term=10_000_000, log_terms=[])
        reply = self.probe.step()
        self.assertEqual((reply['term'], reply['log_term']), (10_000_001, 10_000_001))

    def test_parameters(self):
        reply = self.probe.step(parameters={'timeout': [1, 2.5], 'retries': 5})
        self.assertEqual((reply['timers'][0]['seconds'], self.output(reply)[0][:6]), ([1, 2.5], '[1, 5,'))
        self.assertEqual(self.probe.step()['timers'][0]['seconds'], [0.5, 0.7])

    def test_mistakes(self):
        with open(os.path.join(HERE, self.probe_source), encoding='utf-8') as stream:
            lines = {int(line.split()[-1]): number for number, line in enumerate(stream, 1) if '// mistake' in line}
        texts = ('No handler for "PONG"', 'There is no node 2.', 'takes a ', 'must be a method', 'ndex',
                 'must be the id of a node', *self.last_mistakes, 'lientRead(', 'lientWrite(')
        for mistake, text in enumerate(texts, 1):
            with self.subTest(text):
                error = self.probe.step('transfer', to=mistake)['error']
                self.assertIn(text, error['text'])
                if mistake in lines:
                    self.assertEqual(error['line'], lines[mistake])


@unittest.skipUnless(shutil.which('javac') and shutil.which('java'), 'no JDK is installed')
class Java(Adapter, unittest.TestCase):
    build = 'javac -J-XX:TieredStopAtLevel=1 -Xlint:all -Werror Probe.java Bully.java Register.java'
    probe_source = 'Probe.java'
    probe_command = 'java Probe'
    kept_source = 'Kept.java'
    kept_build = 'javac -J-XX:TieredStopAtLevel=1 -Xlint:all -Werror Kept.java'
    kept_command = 'java Kept'
    register_source = 'Register.java'
    register = 'java -XX:TieredStopAtLevel=1 Register'
    example = 'java Bully.java'
    old_build = 'javac -J-XX:TieredStopAtLevel=1 Bully.java'
    old_example = 'java Bully'
    last_mistakes = '`anything` cannot be kept', 'changes the static field `calls`'


@unittest.skipUnless(shutil.which('go'), 'Go is not installed')
class Go(Adapter, unittest.TestCase):
    build = 'go build -o probe probe.go elector.go'
    probe_source = 'probe.go'
    probe_command = './probe'
    kept_source = 'kept.go'
    kept_build = 'go build -o kept kept.go elector.go'
    kept_command = './kept'
    register_source = 'register.go'
    register = './register'
    example = './bully'
    old_build = 'go build -o bully bully.go elector.go'
    old_example = './bully'
    last_mistakes = 'An interface can hold only', 'Begin `unexported` with a capital.'

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.compile(cls.old_build, cls.folder)
        cls.compile('go build -o register register.go elector.go', cls.folder)

    def test_go_run_works_in_the_sandbox(self):
        if not self.is_isolated:
            self.skipTest('bubblewrap is unavailable')
        # The build cache is empty there. The example's imports would take half of the CPU time for loading.
        with open(os.path.join(self.folder, 'small.go'), 'w', encoding='utf-8') as stream:
            stream.write('package main\nimport "syscall"\nfunc main() { syscall.Write(1, []byte("compiled\\n")) }\n')
        with Child('isolated', 'go', 'run', 'small.go', cwd=self.folder) as child:
            self.assertEqual(child.ask(), 'compiled')


if __name__ == '__main__':
    sys.exit(main())
