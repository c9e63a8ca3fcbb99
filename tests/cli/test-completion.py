#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests shell completion, in each shell that is installed: test-completion.py ELECTOR_CLI [TEST...]"""

import os
import pty
import re
import select
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import command
from command import Case, call

SCRIPTS = Path(command.DATA, 'completion').resolve()

# What is typed before Tab, and the command line after it.
LINES = [
    ('exp', 'experiment'),
    ('help dr', 'help draw'),
    ('run --algo', 'run --algorithm'),
    ('run --algorithm=kr', 'run --algorithm=kraft'),
    ('run -a kr', 'run -a kraft'),
    ('run -a raft --rule pre-v', 'run -a raft --rule pre-vote'),
    ('run --set=dup', 'run --set=duplicate='),
    ('run flaky-fol', 'run flaky-follower'),
    ('run scenarios/et', 'run scenarios/etcd'),
    ('run my-sce', 'run my-scenario.elector'),
    ('draw --output=my-sce', 'draw --output=my-scenario.elector'),
    ('draw --format=mer', 'draw --format=mermaid'),
    ('run --nodes my-sce', 'run --nodes my-sce'),
]


def complete(*words):
    return [line.partition('\t')[0] for line in call('--complete', *words)[1].decode().splitlines()]


class Candidates(Case):
    def test_every_option_is_offered(self):
        commands = re.findall(r'^  ([a-z]+) ', call('--help')[1].decode(), re.MULTILINE)
        self.assertEqual(complete(''), [*commands, 'help'])
        for name in commands:
            options = re.findall(r'^  (?:-., )?(--[\w-]+)', call(name, '--help')[1].decode(), re.MULTILINE)
            self.assertCountEqual(complete(name, '--'), options)

    def test_rules_follow_the_algorithm(self):
        self.assertIn('pre-vote', complete('run', '--rule', ''))
        self.assertIn('pre-vote', complete('run', 'split-vote', '--rule', ''))
        self.assertNotIn('pre-vote', complete('run', '--algorithm=bully', '--rule', ''))

    def test_product_and_its_scenario(self):
        self.assertEqual(complete('check', 'kub'), ['kubernetes', 'kubernetes-lease', ':files'])
        self.assertEqual(complete('run', 'zoo'), ['zookeeper', ':files'])
        self.assertIn('scenarios/zookeeper', complete('run', ''))
        self.assertEqual(complete('run', 'scenarios/kafka', '--rule', ''), [])

    def test_formats_are_accepted(self):
        for name, *rest in ['run', '-u', '0'], ['list'], ['experiment', 'raft-wan', '--runs=1']:
            offered = complete(name, '--format', '')
            accepted = [value for value in ('text', 'json', 'csv', 'markdown')
                        if call(name, *rest, '--format', value)[0] == 0]
            self.assertEqual(offered, accepted)


class Shells(Case):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = folder.name
        Path(self.folder, 'my-scenario.elector').touch()
        self.environment = {
            'PATH': os.path.dirname(command.CLI) + os.pathsep + os.environ['PATH'],
            'HOME': self.folder,
            'TERM': 'dumb',
            'LC_ALL': 'C.UTF-8',
            'ELECTOR_DATADIR': os.path.abspath(command.DATA),
        }

    def check_interactive(self, shell, setup):
        """Types each line and Tab into a terminal; then Ctrl+A and "show" make the shell print the completed line."""
        terminal, other_end = pty.openpty()
        self.addCleanup(os.close, terminal)
        with subprocess.Popen(['setsid', '--ctty', *shell], stdin=other_end, stdout=other_end, stderr=other_end,
                              cwd=self.folder, env=self.environment) as process:
            os.close(other_end)
            try:
                self.type(terminal, f'PS1=READY$((6*7)); show() {{ echo "<<$*>>"; }}; {setup}\n', 'READY42')
                for typed, expected in LINES:
                    shown = self.type(terminal, f'elector-cli {typed}\t\x01show \n',
                                      r'(?s)<<elector-cli (.*)>>.*READY42')
                    self.assertEqual(shown.group(1), expected)
            finally:
                process.kill()

    def type(self, terminal, keys, pattern):
        os.write(terminal, keys.encode())
        screen = ''
        while not (match := re.search(pattern, screen)):
            self.assertTrue(select.select([terminal], [], [], 120)[0], screen)
            screen += os.read(terminal, 4096).decode(errors='replace')
        return match

    @unittest.skipUnless(shutil.which('bash') and shutil.which('setsid'), 'bash or setsid is not installed')
    def test_bash(self):
        self.check_interactive(['bash', '--norc', '-i'], f'source "{SCRIPTS}/elector-cli.bash"')

    @unittest.skipUnless(shutil.which('zsh') and shutil.which('setsid'), 'zsh or setsid is not installed')
    def test_zsh(self):
        self.check_interactive(['zsh', '-f', '-i'],
                               f'fpath=("{SCRIPTS}" $fpath); bindkey -e; autoload compinit; compinit -u -D')

    @unittest.skipUnless(shutil.which('fish'), 'fish is not installed')
    def test_fish(self):
        for typed, expected in LINES:
            script = f'source "{SCRIPTS}/elector-cli.fish"; complete -C "elector-cli {typed}"'
            output = subprocess.check_output(['fish', '--no-config', '-c', script], cwd=self.folder,
                                             env=self.environment, encoding='utf-8')
            offered = [line.partition('\t')[0] for line in output.splitlines()]
            self.assertEqual(offered, expected.split()[-1:] if expected != typed else [], typed)


if __name__ == '__main__':
    sys.exit(command.main())
