#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Shows that grades do not depend on the interpreter. It is a campaign, and needs micromamba.

It grades the grader's corpus, and runs a program that uses each allowed module, on the system's Python, on some from
conda-forge, whose standard modules are shared libraries, and on that of a Linux archive. With --driver, it also runs
test-python-modules.py on each. With an archive, the elector-cli in it does all the grading, so that only the
interpreter differs; build-aux/archive/build --cli makes one."""

import argparse
import json
import os
import pathlib
import resource
import shutil
import subprocess
import sys
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parent.parent
sys.dont_write_bytecode = True
sys.path.insert(0, str(HERE.parent / 'grading'))

import corpus  # noqa: E402

# The wording of Python's own errors differs between versions, so "reason" is left out.
COMPARED = ('outcome', 'points', 'runs', 'states', 'exhaustive', 'reduced')


def parse_arguments():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('program', type=pathlib.Path, help='elector-cli, or an archive that ends in .tar.gz')
    parser.add_argument('--work', type=pathlib.Path, default=ROOT / '_build-pythons',
                        help='keeps the interpreters; remove it to get the newest again')
    parser.add_argument('--versions', default='3.9,newest', help='those from conda-forge (%(default)s)')
    parser.add_argument('--assignments', default=','.join(corpus.MISTAKES), help='(all)')
    parser.add_argument('--effort', default='1%')
    parser.add_argument('--quick', action='store_true', help='grade a mistake only against the checks that it fails')
    parser.add_argument('--driver', help='tests/script/host/child-driver of a build')
    return parser.parse_args()


def install(version, work):
    prefix = work.resolve() / version
    if not (prefix / 'bin/python3').exists():
        subprocess.run(['micromamba', 'create', '--yes', '--quiet', '--prefix', prefix, '--override-channels',
                        '--channel', 'conda-forge', 'python' if version == 'newest' else f'python={version}'],
                       check=True)
    return prefix / 'bin/python3'


def write_corpus(assignment, folder, is_quick):
    """Returns the options and the files of each call of grade."""
    folder.mkdir()
    extra = {path.stem: path.read_text() for path in (HERE.parent / 'grading/marks').glob(f'{assignment}-*.py')}
    calls = {(): corpus.write(folder, {**corpus.solutions(assignment), **extra})}
    for name, source in corpus.mistakes(assignment).items():
        failed = ','.join(map(str, corpus.MISTAKES[assignment][name][1]))
        options = (f'--check={failed}',) if is_quick else ()
        calls.setdefault(options, []).extend(corpus.write(folder, {name: source}))
    return calls


class Interpreter:
    def __init__(self, python, cli, is_bundled=False):
        """The bundled interpreter is not named, so that the program has to find it."""
        self.python, self.cli = python, cli
        self.name = f'{subprocess.check_output([python, "-V"], text=True).strip()} ({python})'
        self.environment = {**os.environ, 'LC_ALL': 'C.UTF-8', 'ELECTOR_GRADES_DIR': '',
                            'ELECTOR_PYTHON': '' if is_bundled else str(python)}

    def call(self, *arguments):
        result = subprocess.run([self.cli, *arguments, '--format=json'], env=self.environment, capture_output=True,
                                text=True)
        if result.returncode not in (0, 1, 3):
            sys.exit(f'{self.name}: {result.stderr}')
        return result.stdout

    def run_modules(self):
        output = self.call('run', f'--algorithm={HERE}/host/all-modules.py', '--nodes=1', '--until=1s')
        records = [record for record in map(json.loads, output.splitlines()) if record['kind'] in ('remark', 'error')]
        if not records or records[-1]['kind'] == 'error':
            sys.exit(f'{self.name}: all-modules.py fails: {records[-1:]}')
        return {f'line {number} of the output': record['text'] for number, record in enumerate(records, 1)}

    def grade(self, assignment, calls, effort):
        rows = [row for options, paths in calls.items() for row in json.loads(
            self.call('grade', assignment, *paths, *options, f'--effort={effort}', '--timeout=3000'))]
        return {f'{row["student"]}, check {check["number"]}': {key: check[key] for key in COMPARED}
                for row in rows for check in row['checks']}

    def test_modules(self, driver):
        result = subprocess.run([self.python, '-B', HERE / 'host/test-python-modules.py', driver], text=True,
                                env={**self.environment, 'ELECTOR_PYTHON': str(self.python)}, stdout=subprocess.PIPE)
        print(f'test-python-modules.py on {self.name}:', result.stdout if result.returncode else 'passes', flush=True)
        return result.returncode == 0


def compare(title, interpreters, measure):
    """The first interpreter sets the standard. Returns whether all agree with it."""
    expected, *others = map(measure, interpreters)
    differences = [f'  {key}: {results.get(key)} on {interpreter.name}, not {expected.get(key)}'
                   for interpreter, results in zip(interpreters[1:], others) for key in {**expected, **results}
                   if results.get(key) != expected.get(key)]
    print(f'{title}: {len(expected)} results, {len(differences)} differences', *differences, sep='\n', flush=True)
    return not differences


def main():
    arguments = parse_arguments()
    with tempfile.TemporaryDirectory() as name:
        folder, cli, bundled = pathlib.Path(name), arguments.program.resolve(), []
        if cli.name.endswith('.tar.gz'):
            os.environ.pop('ELECTOR_DATADIR', None)
            shutil.unpack_archive(cli, folder / 'archive')
            cli, = folder.glob('archive/*/bin/elector-cli')
            bundled = [Interpreter(cli.parent.parent / 'python/bin/python3', cli, is_bundled=True)]
        else:
            os.environ['ELECTOR_DATADIR'] = str(ROOT / 'data')
        pythons = ['/usr/bin/python3', *(install(version, arguments.work) for version in arguments.versions.split(','))]
        interpreters = [Interpreter(python, cli) for python in pythons] + bundled
        print(*(interpreter.name for interpreter in interpreters), sep='\n', flush=True)
        passed = [it.test_modules(arguments.driver) for it in interpreters if arguments.driver]
        passed.append(compare('all-modules.py', interpreters, Interpreter.run_modules))
        for assignment in filter(None, arguments.assignments.split(',')):
            calls = write_corpus(assignment, folder / assignment, arguments.quick)
            passed.append(compare(f'{assignment}, {sum(map(len, calls.values()))} programs', interpreters,
                                  lambda it: it.grade(assignment, calls, arguments.effort)))
    print(f'{sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]):.0f} s of CPU time')
    return 0 if all(passed) else 1


if __name__ == '__main__':
    sys.exit(main())
