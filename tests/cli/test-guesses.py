# SPDX-License-Identifier: GPL-3.0-or-later
"""What a new user types: the examples of the help, the shared options, and the corrections of wrong commands."""

import os
import pty
import random
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

import command
from command import Case, call, main, nonempty, parse_object

LOGS = Path(command.HERE, '..', 'logs', 'diagnosis', 'recordings', 'etcd')
ODD_NAME = 'a "b\' $HOME `c`.run'

# What is typed, and what must be suggested.
GUESSES = [
    ('run -a raft --loss=20% --prevote', 'run -a raft --set loss=20% --rule pre-vote'),
    ("run raft -f 'crash leader'", "run raft -f '3s crash leader'"),
    ('run raft -f 2s crash leader', "run raft -f '2s crash leader'"),
    ("run raft -f 'kill node 3 at 2s' --seeed 4", "run raft -f '2s kill 3' --seed 4"),
    ("run raft -f 'freeze master fro 1s'", "run raft -f '3s pause leader for 1s'"),
    ('run raft --crash follower --duration 10s', "run raft --fault '3s crash follower' --duration 10s"),
    ('run rafft -n3', 'run raft -n 3'),
    ('run raft -n5', 'run raft -n 5'),
    ('run -araft', 'run -a raft'),
    ("run -u2s raft '-f1s crash 1' -of.elector", "run -u 2s raft -f '1s crash 1' -o f.elector"),
    ('run -a etcd-healed', 'run etcd-healed'),
    ('run raft --no-prevote', 'run raft --no-rule pre-vote'),
    ("experiment kubernetes -f 'puase apiserver for 12s' --runs 2",
     "experiment kubernetes -f 'pause apiserver for 12s' --runs 2"),
    ('experiment --system etcd --trials 2', 'experiment --preset etcd --runs 2'),
    ('simulate raft --size 7', 'run raft --nodes 7'),
    ('compare bully raft --runs 2', 'experiment --algorithm bully,raft --runs 2'),
    ('forecast k3s --runs=1', 'forecast etcd --set election-timeout=5000 --set heartbeat-interval=500 --runs=1'),
    ('forecast --runs=1 --preset nomad',
     'forecast raft --set election-timeout=1s..2s --set heartbeat=100ms --set delay=2ms..4ms --rule pre-vote '
     '--rule leader-stickiness --rule check-quorum --runs=1'),
    ('verify bully', 'check bully'),
    ('logs logs', 'diagnose logs'),
    ('analyze logs', 'diagnose logs'),
    ("run raft -f '2s partition 1,2 3,4,5' --assert any", "run raft -f '2s partition 1,2|3,4,5' --fail-on any"),
    ('experiment bully raft --runs 2', 'experiment --algorithm bully,raft --runs 2'),
    ('solve bully --crashed 5 --starter 2', 'solve bully --crashed 5 --initiators 2'),
    ('list algos', 'list algorithms'),
    ('draw raft --mermaid -u 1s', 'draw raft --format mermaid -u 1s'),
    ('check bully --crash 0', 'check bully --crashes 0'),
    (f'run raft --out {shlex.quote(ODD_NAME)} --until 1s', f'run raft --output {shlex.quote(ODD_NAME)} --until 1s'),
    (f'run {shlex.quote(ODD_NAME)} --jsno', f'run {shlex.quote(ODD_NAME)} --json'),
]

# Any command that is accepted in place of these would ask another question. Each has a part of its message.
NO_GUESSES = [
    ('run raft --explode', '--nodes'), ('explode', 'diagnose'), ('run paxos', 'nearest'), ('list weather', 'faults'),
    ('experiment raft --measure mood', 'downtime'), ("run raft --prevote -f '3s crash 9'", '--rule'),
    ("experiment raft -f 'pause apiserver for 12s'", 'follower'), ('run raft --rule no-persist-vote', 'forgets-vote'),
    ("experiment --preset=mongodb --set 'members[0].priority=5'", 'priority'), ('lesson raft', 'from raft-'),
    ('run raft --runs 2', '--runs'), ('run --rule pre-vote', 'raft has it'), ('run raft --until 10', 'unit'),
    ("run raft -f '3s crash followers'", 'followers'), ("run raft -f '3s restart 2'", 'from recover'),
    ('experiment --preset etcd --pause 3s', '--fault'), ("run raft -f 'crash 3 2s'", 'time'), ('run craft', 'kraft'),
    ('run raft --prevote=5', '--rule'), ('run raft -n 3 --size 5', '--nodes'), ('run raft --jsno=no', 'from --json'),
    ('forecast etcd --runs=1 --sites=2+1 --zones=3', '--sites'),
    ('list parameters raft', 'list'), ('experiment raft --set electionTimeoutMillis=5000', '--preset=mongodb'),
    ('experiment --preset=etcd --set election-timeout=5,000', 'comma'), ('forecast patroni', 'diagnose'),
    ('run --preset=etcd --set election-timeout=5,000', 'comma'), (f"run -f '3s crash{' leader' * 3000}'", 'at most'),
]

FOREIGN_WORDS = 'arbiter gateway paxos zone quorum disk not slow both priority witness timeout'.split()


class FolderCase(Case):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        shutil.copytree(LOGS, self.folder / 'logs', ignore=lambda _, names: [n for n in names if '.log' not in n])
        self.environment = {**os.environ, 'LC_ALL': 'C.UTF-8', 'ELECTOR_DATADIR': os.path.abspath(command.DATA),
                            'PATH': os.path.dirname(command.CLI) + os.pathsep + os.environ['PATH']}

    def assert_accepted(self, line):
        """Runs a line in a shell."""
        result = subprocess.run(line, shell=True, cwd=self.folder, env=self.environment, capture_output=True,
                                check=False)
        self.assertIn(result.returncode, (0, 1, 3), (line, result.stderr))

    def output(self, *arguments):
        status, output, errors = call(*arguments, cwd=self.folder)
        self.assertIn(status, (0, 1), errors)
        return output.decode()


class Corrections(FolderCase):
    def test_suggested_commands_are_accepted(self):
        for typed, meant in GUESSES:
            with self.subTest(typed=typed):
                before = set(self.folder.iterdir())
                status, output, errors = call(*shlex.split(typed), cwd=self.folder)
                self.assertEqual((status, output, set(self.folder.iterdir())), (2, b'', before))
                suggested = errors.decode().partition('Try:\n\n    ')[2]
                self.assertEqual(shlex.split(suggested), ['elector-cli', *shlex.split(meant)])
                self.assert_accepted(suggested)
        self.assertTrue((self.folder / ODD_NAME).exists())

    def test_values_and_options_with_one_hyphen(self):
        self.output('list', '-o', '-n5')
        self.assertTrue((self.folder / '-n5').exists())
        self.assertEqual(call('list', '-output', cwd=self.folder)[0], 2)

    def test_extension_in_upper_case(self):
        for extension in 'CSV', 'Json':
            self.output('experiment', 'raft', '--runs=2', '-o', f'f.{extension}')
            self.assertEqual((self.folder / f'f.{extension}').read_bytes().decode(),
                             self.output('experiment', 'raft', '--runs=2', f'--{extension.lower()}'))

    def test_choices_without_a_correction(self):
        for typed, choice in NO_GUESSES:
            with self.subTest(typed=typed):
                errors = call(*shlex.split(typed))[2].decode()
                self.assertNotIn('Try:', errors)
                self.assertIn(choice, errors)

    def test_a_keyword_is_no_misspelled_role(self):
        self.assertNotIn(b'follower', call('run', 'raft', '-f', '3s packet-loss 100% for 4s')[2])

    def suggest(self, line):
        """Returns the words of the suggestion, or None."""
        errors = call(*shlex.split(line), cwd=self.folder)[2].decode()
        return shlex.split(errors.partition('Try:\n\n    elector-cli')[2]) or None

    def test_damaged_examples(self):
        """Each word of each example gets a typing slip, is replaced by a foreign word, or gets one before it."""
        rng = random.Random(int(os.environ.get('ELECTOR_TEST_SEED', 1)))
        examples = [example for name in re.findall(r'^  ([a-z]+) ', self.output('--help'), re.MULTILINE)
                    for example in re.findall(r'^    elector-cli (.*)', self.output(name, '--help'), re.MULTILINE)]
        # The name of a file is free.
        places = [(line, word) for line in examples for word in re.finditer(r'(?<![\w.])[A-Za-z][\w-]+[./]?', line)
                  if word[0][-1] not in './']
        places, n_mended = command.size.sample(places * 3), 0
        for line, word in places:
            before, text, after = line[:word.start()], word[0], line[word.end():]
            i, letter, foreign = rng.randrange(len(text) - 1), rng.choice('aeinorstl'), rng.choice(FOREIGN_WORDS)
            slip = text[:i] + rng.choice([text[i + 1:], letter + text[i:], letter + text[i + 1:],
                                          text[i + 1] + text[i] + text[i + 2:]])
            with self.subTest(line=line, slip=slip, foreign=foreign):
                if slip != text and (suggested := self.suggest(before + slip + after)):
                    n_mended += 1
                    self.assertEqual(re.split('[= ]', shlex.join(suggested)), re.split('[= ]', line))
                for damage in foreign, f'{foreign} {text}':
                    self.assertIsNone(self.suggest(before + damage + after))
        self.assertGreater(n_mended, len(places) / 2)

    def test_a_guess_starts_no_program(self):
        call('simulate', '-a', 'exec:touch started', cwd=self.folder)
        self.assertFalse((self.folder / 'started').exists())


class Help(FolderCase):
    def test_examples(self):
        for part in '1', '2':
            self.output('experiment', 'raft-wan', '--runs=2', f'--shard={part}/2', '-o', f'{part}.json')
        for name in nonempty(re.findall(r'^  ([a-z]+) ', self.output('--help'), re.MULTILINE)):
            text = self.output(name, '--help')
            examples = re.findall(r'^    (elector-cli .*)', text.partition('\n\n')[0], re.MULTILINE)
            self.assertIn(len(examples), (2, 3), name)
            for example in examples:
                with self.subTest(example=example):
                    self.assert_accepted(example)

    def test_every_fault_has_an_example(self):
        faults = parse_object(self.output('list', 'faults', '--json'))['faults']
        header = Path(command.HERE, '..', '..', 'src', 'core', 'fault.h').read_text()
        self.assertEqual({fault['id'] for fault in faults},
                         {*re.findall(r'FAULT \(\w+, +"([\w-]+)"', header), 'isolate', 'kill'})
        self.output('run', 'raft', '-u', '6s', '--no-outlook', *(f'--fault={fault["example"]}' for fault in faults))

    def test_topics(self):
        for topic in 'algorithms', 'scenarios', 'presets', 'lessons', 'assignments', 'faults', 'properties':
            name = parse_object(self.output('list', topic, '--json'))[topic][0]['id']
            self.assertIn(name, self.output('list', topic))
            self.assertIn(name, self.output('list', name))


class Shared(FolderCase):
    def test_same_output(self):
        listing = str(Path(command.DATA, 'listings', 'bully_algorithm.py').resolve())
        for short, long in (('run raft -u 1s --json', 'run -a raft -u 1s --format=json'),
                            (f'run {shlex.quote(listing)} -u 1s', f'run -a {shlex.quote(listing)} -u 1s'),
                            ('run chang-roberts --duration 2s', 'run ring -u 2s'),
                            ('experiment raft --runs=3 --sweep nodes=3,4', 'experiment raft --runs=3 -n 3,4'),
                            ('experiment raft --runs=3 --sweep loss=0%,5%',
                             'experiment raft --runs=3 --set loss=0%,5%'),
                            ('solve ring', 'solve -a ring'), ('diagnose logs', 'import --why logs'),
                            ('draw raft -u 1s --csv', 'draw -a raft -u 1s --format=csv -o -'),
                            ('experiment -a raft,bully --runs=3 --csv',
                             'experiment -a raft -a bully --runs=3 --format=csv')):
            with self.subTest(command=short):
                self.assertEqual(self.output(*shlex.split(short)), self.output(*shlex.split(long)))
        self.assertIn('elector-cli diagnose', self.output('import', 'logs').splitlines()[-1])

    def test_output_file(self):
        self.assertEqual(self.output('diagnose', 'logs', '-o', 'a.json'), '')
        self.assertEqual((self.folder / 'a.json').read_text(), self.output('diagnose', 'logs', '--json'))
        before = (self.folder / 'logs/n1.log').read_bytes()
        self.assert_refused('diagnose', 'logs/n1.log', '-o', 'logs/n1.log', words=['input'], cwd=self.folder)
        self.assert_refused('experiment', 'alchemy', '-o', 'logs/n1.log', cwd=self.folder)
        self.assertEqual((self.folder / 'logs/n1.log').read_bytes(), before)

    def test_a_misleading_extension(self):
        for line, warns in (('run raft -o a.pdf', True), ('run raft -o a.json', True), ('list --json -o a.csv', True),
                            ('diagnose logs -o a.html', True), ('run raft -o a.run', False), ('list -o a.json', False),
                            ('grade ring --starter -o a.py', False), ('list --json -o a.txt', False)):
            status, _, errors = call(*line.split(), cwd=self.folder)
            self.assertEqual((status, b'despite its name' in errors), (0, warns), line)

    def rows(self, *arguments):
        return parse_object(self.output('experiment', '--runs=3', '--json', *arguments))

    def test_sweeps(self):
        swept = self.rows('-a', 'bully,raft', '-n', '3,7', '--set', 'heartbeat=0,1s')
        self.assertEqual([(row['algorithm'], row['nodes'], row['parameters']['heartbeat']) for row in swept],
                         [(algorithm, n, '100ms') for algorithm in ('bully', 'raft') for n in (3, 7)])
        alone, = self.rows('raft', '-n', '7', '--set', 'heartbeat=100ms')
        self.assertEqual(alone['mean_us'], swept[3]['mean_us'])
        self.assertEqual([row['network']['loss'] for row in self.rows('raft', '--set', 'loss=0%,5%')], ['0%', '5%'])
        self.assert_refused('experiment', 'raft', '-n', '3,5', '--set', 'loss=0%,5%', words=['nodes', 'loss'])
        self.assert_refused('experiment', 'raft-wan', '-n', '3', words=['own settings'])


class Terminal(FolderCase):
    def show(self, **variables):
        master, slave = pty.openpty()
        environment = {**self.environment, 'TERM': 'xterm', 'NO_COLOR': '', **variables}
        chunks = []
        with subprocess.Popen([command.CLI, 'check', 'bully'], stdout=slave, stderr=slave, env=environment):
            os.close(slave)
            with open(master, 'rb', buffering=0) as terminal:
                try:
                    chunks.extend(iter(lambda: terminal.read(4096), b''))
                except OSError:  # The program has closed the terminal.
                    pass
        return b''.join(chunks).decode()

    def test_color_and_wrapping(self):
        self.assertIn('\x1b[1;31m', self.show())
        plain = self.show(NO_COLOR='1')
        self.assertNotIn('\x1b', plain)
        self.assertLessEqual(max(map(len, plain.splitlines())), 80)
        piped = self.output('check', 'bully')
        self.assertNotIn('\x1b', piped)
        self.assertGreater(max(map(len, piped.splitlines())), 80)


if __name__ == '__main__':
    sys.exit(main())
