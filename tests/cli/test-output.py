# SPDX-License-Identifier: GPL-3.0-or-later
"""The rule for replacing a file, which every command follows, the copies of replaced files, and --force."""

import os
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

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


class InFolder(Case):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name, 'work')
        self.folder.mkdir()
        command.STATE = Path(folder.name, 'state')
        self.copies = command.STATE / 'elector/replaced'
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
        return errors.decode()

    def keeps(self, reason, *lines):
        """Each command is refused, and changes no file."""
        for line in lines:
            with self.subTest(line=line):
                before = self.snapshot()
                self.assert_refused(*shlex.split(line), words=[reason, '--force'], cwd=self.folder)
                self.assertEqual(self.snapshot(), before)


class Output(InFolder):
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
            self.assertNotIn('saved as', self.works(line))
        self.assertFalse(self.copies.exists())


class Copies(InFolder):
    LIMIT = 100_000_000

    def list_copies(self):
        return set(self.copies.glob('*'))

    def saves(self, line, *names):
        """The command replaces these files, copies exactly these, and says where the copies are."""
        old = {name: (self.folder / name).read_bytes() for name in names}
        before = self.list_copies()
        notices = re.findall(r'^elector-cli: the previous content of (.*) is saved as (.*)$', self.works(line), re.M)
        self.assertCountEqual([(Path(name).name, Path(copy).read_bytes()) for name, copy in notices],
                              [(Path(name).name, content) for name, content in old.items()], line)
        self.assertEqual(self.list_copies() - before, {Path(copy) for _, copy in notices}, line)
        for name, content in old.items():
            self.assertNotEqual((self.folder / name).read_bytes(), content, line)

    def make_large(self, path, size):
        path.parent.mkdir(parents=True, exist_ok=True)
        with open(path, 'wb') as file:
            file.truncate(size)

    def test_wildcards_that_no_rule_recognizes(self):
        for name in 'n2', 'n3':
            shutil.copytree(self.folder / 'logs', self.folder / name)
        shutil.copy(self.folder / 'logs/a.log', self.folder / 'n1.txt')
        self.saves('diagnose -o n1.txt n2 n3', 'n1.txt')
        self.write({'talk.elector': '[elector]\nversion=1\n[run]\nalgorithm=raft\n'})
        self.saves('run -o talk.elector', 'talk.elector')
        self.assertEqual({path.stat().st_mode & 0o777 for path in self.list_copies()}, {0o600})
        self.assertEqual({path.stat().st_mode & 0o777 for path in self.copies.parent.iterdir()}, {0o700})

    def test_every_command(self):
        self.works('experiment raft --runs=1 --shard=1/1 -o shard')
        for i, (line, extension) in enumerate(WRITERS):
            if line.startswith('check'):  # It writes only a counterexample.
                line += ' --partition -p single-leader'
            self.write({f'{i}.{extension}': f'my notes {i}'})
            self.saves(f'{line} -o {i}.{extension}', f'{i}.{extension}')

    def test_folders_of_outputs(self):
        for line in ('fuzz bully -n 2 -p single-leader --runs=20 --first -o out',
                     'grade lab.assignment class --effort=1% --save-failures=out'):
            self.works(line)
            names = command.nonempty(f'out/{path.name}' for path in (self.folder / 'out').iterdir())
            self.write({name: f'my notes on {name}' for name in names})
            self.saves(line, *names)
            shutil.rmtree(self.folder / 'out')

    def test_a_course(self):
        lessons = self.folder / 'data/lessons'
        lessons.mkdir(parents=True)
        shutil.copy(Path(command.DATA, 'lessons/why-a-leader.lesson'), lessons)
        self.write({'index.html': 'my home page'})
        with mock.patch.object(command, 'DATA', str(lessons.parent)):
            self.saves('lesson --all -o .', 'index.html')

    def test_an_edited_handout(self):
        line = 'grade lab.assignment --handout=out --effort=1%'
        self.saves(line)
        with open(self.folder / 'out/lab.assignment', 'a') as file:
            file.write('# my remark\n')
        self.saves(line, 'out/lab.assignment')

    def test_only_an_unchanged_output_is_replaced_silently(self):
        for first, second in ('run raft -u 1s', 'run raft -u 2s'), ('list faults', 'list algorithms'):
            with self.subTest(line=first):
                out = self.folder / 'out'
                self.saves(f'{first} -o out')
                self.saves(f'{second} -o {self.folder}/logs/../out')
                shutil.copy(out, self.folder / 'kept')
                self.saves(f'{first} -o kept', 'kept')
                times = out.stat()
                out.write_bytes(out.read_bytes()[:-1] + b'#')
                os.utime(out, ns=(times.st_atime_ns, times.st_mtime_ns))
                self.saves(f'{first} -o out', 'out')
                shutil.rmtree(command.STATE)
                self.saves(f'{first} -o out')  # It equals the new content.
                out.write_text('')
                self.saves(f'{first} -o out')

    def test_force(self):
        self.write({'notes.txt': 'mine'})
        self.saves('list faults -o notes.txt --force')
        self.saves('list algorithms -o notes.txt')

    def test_no_state_folder(self):
        command.STATE.write_text('a file')
        self.write({'notes.txt': 'mine'})
        self.assertEqual(self.works('list faults -o notes.txt'), '')
        self.assertEqual((self.folder / 'notes.txt').read_bytes(), call('list', 'faults')[1])

    def test_a_link_whose_target_is_new(self):
        os.symlink('new.txt', self.folder / 'link.txt')
        self.saves('list faults -o link.txt')
        self.saves('list algorithms -o link.txt')

    def test_links_and_odd_names(self):
        long_name = 'XXXXXX' + '选' * 78 + '.txt'
        for line in 'list faults', 'run raft -u 1s', 'draw raft -u 1s':
            self.write({'notes': 'mine', long_name: 'mine too', 'XXXXXX.txt': 'and mine'})
            os.symlink('notes', self.folder / 'link.txt')
            for name in 'link.txt', long_name, 'XXXXXX.txt':
                self.saves(f'{line} -o {name}', name)
            self.assertTrue((self.folder / 'link.txt').is_symlink())
            os.unlink(self.folder / 'link.txt')
            self.saves('list algorithms -o notes')

    def test_a_fifo(self):
        os.mkfifo(self.folder / 'fifo.txt')
        reader = os.open(self.folder / 'fifo.txt', os.O_RDONLY | os.O_NONBLOCK)
        self.addCleanup(os.close, reader)
        for line in 'list algorithms', 'run raft -u 1s', 'draw bully -n 2 -u 1s':
            self.saves(f'{line} -o plain.txt')
            self.saves(f'{line} -o fifo.txt')
            self.assertEqual(os.read(reader, 1 << 16), (self.folder / 'plain.txt').read_bytes())
        self.assertEqual(call('list', 'faults', '-o', '/dev/stdout'), call('list', 'faults'))

    def test_a_file_that_is_too_large(self):
        self.make_large(self.folder / 'huge.txt', self.LIMIT + 1)
        self.assert_refused('list', '-o', 'huge.txt', words=['huge.txt', '100.0', '--force'], cwd=self.folder)
        self.make_large(self.folder / 'out/ada-1.elector', self.LIMIT + 1)
        status, output, errors = call(*'grade lab.assignment class --effort=1% --save-failures=out'.split(),
                                      cwd=self.folder)
        self.assertEqual((status, b'ada' in output, b'--force' in errors), (2, True, True))
        for name in 'huge.txt', 'out/ada-1.elector':
            self.assertEqual((self.folder / name).stat().st_size, self.LIMIT + 1)
        self.saves('list -o huge.txt --force')

    @unittest.skipIf(os.geteuid() == 0, 'root can read every file')
    def test_a_file_that_cannot_be_copied(self):
        self.write({'notes.txt': 'mine'})
        (self.folder / 'notes.txt').chmod(0o200)
        self.assert_refused('list', '-o', 'notes.txt', words=['no copy', '--force'], cwd=self.folder)
        self.assertEqual((self.folder / 'notes.txt').stat().st_size, 4)

    def test_the_oldest_go_first(self):
        """The planted files are from the future, so the command's own files seem to be the oldest."""
        def plant(folder, sizes):
            for i, size in enumerate(sizes):
                self.make_large(folder / f'old-{i}', size)
                os.utime(folder / f'old-{i}', (2**32 + i, 2**32 + i))

        written = self.copies.parent / 'written'
        plant(written, [0] * 5000)
        for sizes in [1] * 200, [self.LIMIT // 2] * 2:
            plant(self.copies, sizes)
            self.write({'notes.txt': 'mine'})
            self.saves('list faults -o notes.txt', 'notes.txt')
            self.assertEqual(len(self.list_copies()), len(sizes))
            self.assertFalse((self.copies / 'old-0').exists())
            shutil.rmtree(self.copies)
        self.assertEqual(len(os.listdir(written)), 5000)
        self.saves('list algorithms -o notes.txt')

    def test_commands_at_the_same_time(self):
        self.write({f'shard{k}': f'mine {k}' for k in range(1, 7)})
        for seed in 1, 2:
            shards = [command.start('experiment', 'raft', '--runs=6', f'--seed={seed}', f'--shard={k}/6', '-o',
                                    f'shard{k}', cwd=self.folder) for k in range(1, 7)]
            self.assertEqual([shard.communicate()[1].count(b'saved as') for shard in shards], [seed == 1] * 6)
        self.assertCountEqual([path.read_text() for path in self.list_copies()], [f'mine {k}' for k in range(1, 7)])


if __name__ == '__main__':
    sys.exit(main())
