# SPDX-License-Identifier: GPL-3.0-or-later
"""The rule for replacing a file, which every command follows, and --force."""

import os
import shlex
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

import command
from command import Case, call, main

COMPAT = Path(command.HERE, '..', 'compat')
SOLUTION = 'class Node:\n    def start(self):\n        self.leader = max(self.ring)\n'
ASSIGNMENT = """\
[elector]
version=1
[assignment]
task=Begin with\\nclass Node:\\nand lead.
starter=start.py
[check 1]
name=Boot
nodes=2
seeds=1
watch=1s
require=lowest-leader
faults=none
"""

# A cheap call of each command, and the extension of its output.
WRITERS = [
    ('run raft -u 1s', 'elector'), ('draw raft -u 1s', 'txt'), ('draw raft -f "1s crash leader" -u 3s', 'lesson'),
    ('check bully -n 2', 'elector'), ('shrink bully -n 2 -u 4s -f "1s partition 1|2" -p single-leader', 'elector'),
    ('solve ring --ids=1,2', 'svg'), ('forecast etcd --runs=1', 'txt'), ('experiment raft --runs=1', 'csv'),
    ('merge shard', 'json'), ('grade lab.assignment class --effort=1%', 'csv'), ('lesson why-a-leader', 'html'),
    ('list faults', 'txt'), ('import logs', 'txt'), ('diagnose logs', 'md'),
]


class Output(Case):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        for name in 'logs', 'class':
            (self.folder / name).mkdir()
        for name in 'a', 'b':
            shutil.copy(COMPAT / 'inputs/logs/etcd-a.log', self.folder / f'logs/{name}.log')
        self.write({'mine.py': SOLUTION, 'class/ada.py': SOLUTION, 'class/bob.py': SOLUTION,
                    'lab.assignment': ASSIGNMENT, 'start.py': 'class Node:\n    def start(self):\n        pass\n'})

    def write(self, files):
        for name, text in files.items():
            (self.folder / name).write_text(text)

    def snapshot(self):
        return {path: path.read_bytes() for path in self.folder.rglob('*') if path.is_file()}

    def works(self, line):
        status, _, errors = call(*shlex.split(line), cwd=self.folder)
        self.assertIn(status, (0, 1), (line, errors))

    def keeps(self, reason, *lines):
        """Each command is refused, and changes no file."""
        for line in lines:
            with self.subTest(line=line):
                before = self.snapshot()
                self.assert_refused(*shlex.split(line), words=[reason, '--force'], cwd=self.folder)
                self.assertEqual(self.snapshot(), before)

    def test_a_wildcard(self):
        os.symlink('logs', self.folder / 'link')
        (self.folder / 'logs/older').mkdir()
        spellings = '-o logs/a.log', '--output ./logs/a.log', '--output=logs/a.log', '-o logs/a.log', '-o link/a.log'
        self.keeps('wildcard', *(f'diagnose {option} logs/b.log' for option in spellings),
                   'import -o logs/a.log logs/b.log', 'grade bully --csv -o class/ada.py class/bob.py',
                   'merge -o logs/a.log logs/b.log', 'fuzz -o logs/a.log logs/b.log',
                   'diagnose -o logs/b.log logs/older')
        self.works('diagnose --force -o logs/a.log logs/b.log')
        self.assertNotEqual((self.folder / 'logs/a.log').read_text(), (self.folder / 'logs/b.log').read_text())

    def test_a_wildcard_across_folders(self):
        for name in 'n1', 'n2', 'n2/old':
            (self.folder / name).mkdir()
        for name in 'n1/etcd.log', 'n2/etcd.log', 'n2/old/x.log', 'n1/out.txt', 'n2/out.txt', 'a.log':
            shutil.copy(self.folder / 'logs/a.log', self.folder / name)
        self.keeps('wildcard', 'diagnose -o n1/etcd.log n2/etcd.log', 'diagnose -o n1/etcd.log n2/old/x.log',
                   'diagnose -o n1/out.txt n2/out.txt', 'diagnose -o a.log logs n1', 'diagnose -o ./a.log ./logs')

    def test_an_input(self):
        self.works('run raft -u 1s -o a.elector')
        os.symlink('logs/a.log', self.folder / 'soft')
        os.link(self.folder / 'logs/a.log', self.folder / 'hard')
        self.write({'data.txt': 'data', 'book.csv': 'Identifier,Grade'})
        self.keeps('also an input', 'diagnose logs -o logs/a.log', 'diagnose logs -o soft', 'import logs -o hard',
                   'diagnose logs/a.log -o class/../logs/a.log', 'run a.elector -u 2s -o a.elector',
                   'shrink a.elector -o a.elector', 'draw a.elector --format=text --output=./a.elector',
                   'experiment a.elector -o a.elector', "run 'exec:python3 mine.py data.txt' -o data.txt",
                   "check --algorithm='exec:python3 mine.py data.txt' -o data.txt", 'merge data.txt -o data.txt',
                   'diagnose logs --format-file=data.txt -o data.txt', 'grade lab.assignment class -o start.py',
                   'grade bully class --format=moodle --gradebook=book.csv -o book.csv')
        self.works('run a.elector -u 2s -o a.elector --force')
        self.assertIn('until=2s', (self.folder / 'a.elector').read_text())

    def test_standard_input(self):
        before = self.snapshot()
        with open(self.folder / 'logs/a.log') as log:
            result = subprocess.run([command.CLI, 'diagnose', '-', '-o', 'logs/a.log'], stdin=log, cwd=self.folder,
                                    capture_output=True)
        self.assertEqual((result.returncode, self.snapshot()), (2, before))
        self.assertIn(b'--force', result.stderr)

    def test_every_command_keeps_a_program(self):
        self.keeps('is a program', 'run -o mine.py', *(f'{line} -o mine.py' for line, _ in WRITERS))
        for line in {line.split()[0] for line, _ in WRITERS} | {'fuzz'}:
            self.assertIn(b'--force', call('help', line)[1])
            self.assertIn(b'--force', call('--complete', line, '--forc')[1])

    def test_kinds_of_programs(self):
        self.write({'Bully.java': 'class Bully {}', 'bully.go': 'package main', 'main.JS': 'go()', 'ada.txt': SOLUTION,
                    'script': '#!/bin/sh\n', 'binary': '\x7fELF\0', 'lab.ini': ASSIGNMENT})
        (self.folder / 'legacy.py').write_bytes(b'# f\xfcr\n')
        os.symlink('Bully.java', self.folder / 'soft.txt')
        os.link(self.folder / 'mine.py', self.folder / 'hard.txt')
        names = 'Bully.java bully.go main.JS ada.txt script binary legacy.py soft.txt hard.txt'.split()
        self.keeps('is a program', *(f'list -o {name}' for name in names))
        self.keeps('is an assignment', 'run -o lab.assignment', 'list -o lab.ini')

    def test_the_starter(self):
        self.keeps('is a program', 'grade bully --starter -o mine.py')
        self.write({'empty.py': ''})
        for line in 'bully --starter -o new.py', 'bully --starter -o empty.py', 'lab.assignment --task -o task.txt':
            self.works(f'grade {line}')
            self.works(f'grade {line}')
        self.keeps('is a program', 'grade ring --starter -o new.py')
        self.works('grade bully --starter -o mine.py --force')
        self.assertEqual((self.folder / 'mine.py').read_text(), (self.folder / 'new.py').read_text())

    def test_a_handout(self):
        line = 'grade lab.assignment --handout=out --effort=1%'
        self.works(line)
        self.write({'lab.assignment': ASSIGNMENT.replace('Boot', 'Start')})
        self.works(line)
        self.write({'out/start.py': SOLUTION})
        self.keeps('is a program', line)
        self.assert_refused('grade', 'lab.assignment', '--handout=.', '--force', words=['not a students’ copy'],
                            cwd=self.folder)
        self.works(line + ' --force')
        self.assertEqual((self.folder / 'out/start.py').read_text(), (self.folder / 'start.py').read_text())

    def test_files_in_an_output_folder(self):
        line = 'fuzz bully -n 2 -p single-leader --runs=20 --first -o found'
        self.works(line)
        self.works(line)
        self.keeps('also an input', 'fuzz found/single-leader-seed-1.elector --seed=1 --runs=1 -o found')
        for name in 'ada-1.elector', 'index.html':
            os.symlink('../mine.py', self.folder / 'found' / name)
        self.keeps('is a program', 'grade lab.assignment class --save-failures=found', 'lesson --all -o found')

    def test_repeating_a_command(self):
        self.works('experiment raft --runs=1 --shard=1/1 -o shard')
        self.works('run raft -u 1s -o logs/first.elector')
        lines = [f'{line} -o out{i}.{extension}' for i, (line, extension) in enumerate(WRITERS)]
        lines += ['diagnose -o report.md logs', 'diagnose logs -o logs/report.md', 'diagnose -o a.txt logs/a.log',
                  'run mine.py -u 1s -o mine.elector', 'run -o next.elector logs/first.elector',
                  'diagnose -o ./report.md logs', 'diagnose -o class/report.txt logs/a.log',
                  'draw raft -u 1s --format svg -o svg', 'grade lab.assignment class --effort=1% -o class/grades.csv',
                  'grade lab.assignment class --effort=1% --save-failures=failed']
        for line in lines:
            self.works(line)
            self.works(line)


if __name__ == '__main__':
    sys.exit(main())
