#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests typed and pasted input, escaping, limits and suggestions: test-input.py ELECTOR_CLI [TEST...]"""

import re
import sys
import tempfile
from pathlib import Path

from command import Case, call, main, nonempty, parse_object

HEADER = '[elector]\nversion=1\n'
SYSTEM = '''[run]
algorithm=raft
nodes=3
until=3s
[network]
delay=4ms..7ms
loss=1.5%
[raft]
heartbeat=50ms
[rules]
pre-vote=true
'''
SCENARIO = f'{HEADER}{SYSTEM}[faults]\n1=1s crash 3\n2=1.5s cut 1>2\n'
RUN = (f'[elector]\nversion=2\n{SYSTEM}[model]\nrevision=1\n'
       '[branch 1]\n1=1s crash 3\n[branch 2]\nfrom=2s\ncurrent=true\n1=2s recover 3\n')
EXPERIMENT = f'{HEADER}{SYSTEM}[experiment]\nmeasure=downtime\ncrash=1s..2s\nsweep=nodes\nvalues=3,5\nruns=3\n'

VARIANTS = {
    'trailing spaces': lambda text: text.replace('\n', ' \t\n'),
    'indented': lambda text: text.replace('\n', '\n    '),
    'no-break spaces': lambda text: text.replace('=', ' = ').replace(' ', '\u00a0'),
    'zero-width spaces': lambda text: text.replace('\n', '\u200b\n'),
    'upper case': str.upper,
    'trailing comments': lambda text: text.replace('\n', ' # a comment\n'),
    'semicolon comments': lambda text: text.replace('\n', '\n; a=b\n'),
    'fence': lambda text: f'Here it is:\n\n```ini\n{text}```\nHave fun.\n',
    'spaced units': lambda text: re.sub(r'(\d)(m?s|%)', r'\1 \2', text),
    'long units': lambda text: re.sub(r'(\d)s\b', r'\1 seconds', text),
    'dash': lambda text: text.replace('..', '-'),
    'en dash': lambda text: re.sub(r'm?s\.\.', '–', text),
    'decimal comma': lambda text: text.replace('1.5', '1,5'),
    'arrow': lambda text: text.replace('>', ' -> '),
    'quotes': lambda text: re.sub(r'=(.*)', r'="\1"', text),
    'typographic quotes': lambda text: re.sub(r'=(.*)', r'=“\1”', text),
    'colons': lambda text: text.replace('=', ': '),
    'underscores': lambda text: text.replace('pre-vote', 'pre_vote'),
    'yes': lambda text: text.replace('true', 'Yes'),
    'CRLF': lambda text: text.replace('\n', '\r\n'),
    'CR': lambda text: text.replace('\n', '\r'),
    'UTF-8 with BOM': lambda text: text.encode('utf-8-sig'),
    'UTF-16': lambda text: text.replace('\n', '\r\n').encode('utf-16'),
}


class FileCase(Case):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def write(self, content, name='input.elector'):
        path = self.folder / name
        path.write_bytes(content.encode() if isinstance(content, str) else content)
        return str(path)

    def output(self, *arguments):
        status, output, errors = call(*arguments)
        self.assertEqual((status, errors.decode()), (0, ''), arguments)
        return output.decode()


class Files(FileCase):
    def test_variants(self):
        for command, text in ('run', SCENARIO), ('run', RUN), ('experiment', EXPERIMENT):
            expected = self.output(command, self.write(text), '--format=json')
            for name, change in VARIANTS.items():
                with self.subTest(name=name, text=text):
                    self.assertEqual(self.output(command, self.write(change(text)), '--format=json'), expected)

    def test_shard_of_utf16_file(self):
        path = self.write(EXPERIMENT.encode('utf-16'))
        shard = self.write(self.output('experiment', path, '--shard=1/1'), 'shard')
        self.assertEqual(self.output('merge', shard), self.output('experiment', path))

    def test_hash_keeps_its_meaning(self):
        path = self.write(f'{HEADER}title=Run # 2 "B"\n[faults]\n1=2s drop 1>3 OK #2 # the second\n')
        self.assertIn('"faults":["2s drop 1>3 OK #2"]', self.output('run', path, '--format=json'))
        self.assertIn('\ntitle Run # 2 "B"\n', call('draw', path, '--format=plantuml', '-o', '-')[1].decode())

    def test_messages_name_the_cause(self):
        for text, words in (
                (f'{HEADER}[raft]\nheartbeat=50ms\n', [':3: ', 'algorithm=raft']),
                (EXPERIMENT, ['elector-cli experiment']),
                (f'{HEADER}[lesson]\n', [':3: ', 'lesson']),
                (f'{HEADER}[rules]\npre-vote=true\n', [':4: ', 'algorithm=raft']),
                (f'{HEADER}[run]\nuntil=1,500s\n', [':4: ', 'comma', 'ambiguous']),
                (f'{HEADER}[run]\nseed=1\nSeed=2\n', [':5: ', 'line 4']),
                (f'{HEADER}[faults]\n1=2s drop 1>3 OK # 2\n', [':4: ', 'number']),
                (f'Try:\n```\n{HEADER}junk\n```\n', [':5: ', 'junk'])):
            with self.subTest(text=text):
                self.assert_refused('run', self.write(text), words=words)


class Escaping(FileCase):
    TITLE = '\x1b[31mred\x07\x1f\x9b\u202e\\n\\rforged'

    def assert_plain(self, text):
        self.assertIn('red', text)
        self.assertNotRegex(text, '[\x00-\x08\x0b-\x1f\x7f-\x9f\u202e]|\nforged')

    def test_title(self):
        path = self.write(EXPERIMENT.replace('[run]', f'title={self.TITLE}\n[run]'))
        self.assert_plain(self.output('experiment', path))
        shard = self.output('experiment', path, '--shard=1/1')
        self.assert_plain(shard)
        self.assertEqual(self.output('merge', self.write(shard, 'shard')), self.output('experiment', path))
        path = self.write(f'{HEADER}title={self.TITLE}\n')
        for language in 'mermaid', 'plantuml':
            self.assert_plain(self.output('draw', path, '--format', language, '-o', '-'))

    def test_file_name_in_json(self):
        path = self.write(EXPERIMENT, 'red\x1b\x1f\x9b.elector')
        output = self.output('experiment', path, '--format=json')
        self.assert_plain(output)
        self.assertIn('\x9b', parse_object(output)[0]['experiment'])

    def test_errors(self):
        word = 'red\x1b[31m\nforged'
        for arguments in ([word], ['run', word], ['run', '-a', word], ['run', f'--{word}'], ['merge', word],
                          ['run', self.write(f'{HEADER}\x1b[31mred\n')]):
            with self.subTest(arguments=arguments):
                self.assert_plain(call(*arguments)[2].decode())


class Limits(FileCase):
    def test_files(self):
        self.assert_refused('run', self.write(HEADER + '\n' * 499_999), words=[':500001: ', 'limit of 500000 lines'])
        self.output('run', self.write(HEADER + '\n' * 499_998))
        self.assert_refused('run', self.write(HEADER + '#' * 1_000_001), words=[':3: ', 'limit of 1000000 bytes'])

    def test_faults_of_an_experiment(self):
        faults = ''.join(f'{i}=1s heal\n' for i in range(2001))
        values = ','.join(f'{i + 1}ms' for i in range(1000))
        path = self.write(f'{HEADER}[faults]\n{faults}[experiment]\nmeasure=elections\nsweep=delay\nvalues={values}\n')
        self.assert_refused('experiment', path, words=['limit of 2000000 faults'])

    def test_message_storm(self):
        path = self.folder / 'storm.svg'
        self.assert_refused('draw', '-n', '30', '--rule=restart-while-running', '-f', '1s crash 30', '-o', str(path),
                            words=['limit of 2,000,000 messages'])
        self.assertFalse(path.exists())

    def test_loops_without_delay(self):
        for body in 'self.after(0, self.start)', 'self.send(self.id, "PING")':
            program = self.folder / 'loop.py'
            program.write_text(f'class Node:\n  def start(self): {body}\n  def on_ping(self, sender): {body}\n')
            self.assert_refused('draw', '-a', str(program), '--set=delay=0s', '-o', str(self.folder / 'loop.gif'),
                                words=['limit of 20,000 events that nodes cause for themselves in one instant'])

    def test_loops_that_change_the_state(self):
        """No step of these is cached, so only a low limit ends them soon."""
        chain, own = 'events that cause one another', '20,000 events that nodes cause for themselves'
        for nodes, body, limit in ((2, 'self.after(0, self.start)', chain), (1000, 'self.after(0, self.start)', own),
                                   (5, 'self.send(self.id % 5 + 1, "PING")', chain),
                                   (1000, 'self.send(self.id, "PING")', own)):
            program = self.folder / 'loop.py'
            program.write_text(f'class Node:\n  n = 0\n  def start(self):\n    self.n += 1\n    {body}\n'
                               '  def on_ping(self, sender): self.start()\n')
            self.assert_refused('draw', '-a', str(program), f'--nodes={nodes}', '--set=delay=0s', '-o',
                                str(self.folder / 'loop.csv'), words=[limit])

    def test_elections_without_delay(self):
        for algorithm, nodes in ('ring', 1000), ('bully', 200), ('raft', 200):
            summary = self.run_json('-a', algorithm, f'--nodes={nodes}', '--set=delay=0s', '--until=1500ms',
                                    '--since=1500ms')[1]
            self.assertEqual(len(summary['leaders']), 1)

    def test_events_in_an_export(self):
        path = self.folder / 'log.csv'
        run = ['draw', '-a', 'raft', '-n', '50', '--set=heartbeat=10ms', '-u', '100s', '--all', '-o', str(path)]
        self.assert_refused(*run, words=['limit of 2,000,000'])
        self.assertFalse(path.exists())
        self.output(*run, '--since=99.9s')
        self.assertGreater(len(path.read_text().splitlines()), 1000)


class Conventions(FileCase):
    def test_help_command(self):
        for command in nonempty(re.findall(r'^  ([a-z]+) ', self.output('--help'), re.MULTILINE)):
            text = self.output('help', command)
            self.assertEqual(text, self.output(command, '--help'))
            self.assertIn(f'elector-cli {command} [', text)

    def test_list_json(self):
        listed = parse_object(self.output('list', '--format=json'))
        text = self.output('list')
        scenarios = re.findall(r'^  (\S+)', text.partition('\nScenarios')[2], re.MULTILINE)
        self.assertEqual([scenario['operand'] for scenario in listed['scenarios']], scenarios)
        self.assertIn('messages', [experiment['id'] for experiment in listed['experiments']])
        for algorithm in nonempty(listed['algorithms']):
            first = self.output('run', '-a', algorithm['id'], '-u', '0', '--format=json').partition('\n')[0]
            defaults = {parameter['id']: parameter['default'] for parameter in algorithm['parameters']}
            self.assertEqual(defaults, parse_object(first)['parameters'])
            # A run names its packet loss only if it has any.
            self.assertEqual(listed['network'], {'packet-loss': '0%', **parse_object(first)['network']})
            for rule in algorithm['rules']:
                self.assertIn(rule['summary'], text)

    def test_hints(self):
        for arguments, words in (
                (['run', 'split-voet'], ['elector-cli run split-vote']),
                (['run', '-a', 'rfat'], ['did you mean “raft”']),
                (['run', '--rule', 'pre-vote'], ['-a raft']),
                (['run', '-a', 'raft', '--rule', 'prevote'], ['did you mean “pre-vote”']),
                (['run', '-a', 'raft', '--rule', 'stickiness'], ['did you mean “leader-stickiness”']),
                (['run', '--set', 'hartbeat=1s'], ['did you mean “heartbeat”']),
                (['run', '--node=3'], ['run --nodes 3']),
                (['experiment', 'mesages'], ['elector-cli experiment messages']),
                (['chekc'], ['elector-cli check\n']),
                (['help', 'rnu'], ['elector-cli run --help\n']),
                (['run', '--fault=“800ms', 'crash', '5”'], ['“crash”', 'quotes']),
                (['run', '-f', '‘800ms', 'heal’'], ['heal', 'quotes']),
                (['run', '--fault=800ms', 'crash', '5'], ['“crash”', 'quotes']),
                (['run', '-f', '800ms', 'heal'], ['“heal”', 'quotes']),
                (['run', 'split-vote', '-u', '2', 's'], ['“s”', 'quotes']),
                (['list', 'faults', '–json'], ['–json', 'list faults --json']),
                (['experiment', 'raft', '–json'], ['–json', 'experiment raft --json']),
                (['run', 'raft', '–n', '3'], ['“–n” begins with a typographic dash', 'run raft -n 3']),
                (['run', 'raft', '−n', '3'], ['“−n” begins with a typographic dash', 'run raft -n 3']),
                (['forecast', 'etcd', '—nodes', '3'], ['“—nodes” begins with a typographic dash', 'etcd --nodes 3']),
                (['run', '–nodes=3'], ['–nodes=3', 'run --nodes=3'])):
            with self.subTest(arguments=arguments):
                self.assert_refused(*arguments, words=words)
        self.assertNotIn(b'did you mean', call('run', '-a', 'paxos')[2])

    def test_repeated_options(self):
        self.assertEqual(self.output('run', '-n', '3', '--nodes=4', '--set', 'delay=1ms', '--set', 'Delay=2ms'),
                         self.output('run', '--nodes=4', '--set', 'delay=2ms'))
        forecast = 'forecast', 'etcd', '--runs=1'
        status, output, errors = call(*forecast, '--sites=3+2', '--sites', '2+1')
        self.assertEqual((status, output), call(*forecast, '--sites=2+1')[:2])
        self.assertIn('“2+1” replaces “3+2”', errors.decode())

    def test_value_after_a_sweep(self):
        etcd = '--preset=etcd --measure=elections --set=election-timeout=1000,2000'
        for line, is_replaced in (('raft --set=heartbeat=50ms,80ms --set=heartbeat=60ms', True),
                                  (f'{etcd} --set=ETCD_ELECTION_TIMEOUT=3000', True),
                                  (f'{etcd} --set=heartbeat-interval=50', False),
                                  ('raft --set=heartbeat=50ms,0.05s --set=loss=1%', False)):
            status, _, errors = call('experiment', *line.split(), '--runs=1')
            self.assertEqual((status, b'a later --set' in errors), (2 * is_replaced, is_replaced), line)

    def test_comma_before_three_digits(self):
        mongodb = 'mongodb', 'electionTimeoutMillis'
        for preset, name, values, is_unclear in (
                (*mongodb, '12,500', True), (*mongodb, '9000,12,250', True), (*mongodb, '1,5s,2s', True),
                (*mongodb, '2000,5000', False), (*mongodb, '900ms,800ms', False),
                ('etcd', 'heartbeat-interval', '100,200', False), ('zookeeper', 'tickTime', '250, 500', False)):
            for option in '--set', '--sweep':
                status, _, errors = call('experiment', f'--preset={preset}', '--runs=1', option, f'{name}={values}')
                self.assertEqual((status, b'one number or a list' in errors), (2 * is_unclear, is_unclear), values)

    def test_typed_options(self):
        self.assertEqual(
            self.output('run', '-a', 'Raft', '--rule=Pre_Vote', '-f', '“2 s Crash 5”', '--set', 'delay = 4-7 ms'),
            self.output('run', '-a', 'raft', '--rule=pre-vote', '-f', '2s crash 5', '--set', 'delay=4ms..7ms'))


if __name__ == '__main__':
    sys.exit(main())
