#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""transcript.py ELECTOR-CLI OUTPUT: records what a build prints and writes for each case, as JSON."""

import json
import os
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

TESTS = Path(__file__).resolve().parent.parent
DATA = TESTS.parent / 'data'
sys.path.insert(0, str(TESTS / 'compat'))

import fixtures  # noqa: E402

# The cases in compat/cases.txt use the fixtures of the newest release.
RELEASE = fixtures.list_releases()[-1]

# The only case whose input is missing on purpose.
REFUSED = 'run 没有.elector'

# These commands refuse Python from a file where there is no sandbox. Linux accepts the flags too.
CONSENT = {'grade': ['--no-sandbox'],
           **{name: ['--trust'] for name in ('run', 'draw', 'check', 'fuzz', 'shrink', 'experiment', 'merge')}}

# Pictures depend on the fonts, so only their first bytes are compared.
PICTURES = ('.gif', '.html', '.pdf', '.png', '.svg')

# Measurements of time and memory. Simulated times must agree.
MEASUREMENTS = (r'(?<=")(elapsed_us|cpu_us|memory)": \d+', r'[\d.]+\ss, [\d.]+\sMiB')


def list_cases():
    lines = [line for name in ('compat/cases.txt', 'windows/cases.txt')
             for line in (TESTS / name).read_text(encoding='utf-8').splitlines()]
    return ([f'run scenarios/{path.stem}' for path in sorted(DATA.glob('scenarios/*.elector'))]
            + [line for line in lines if not line.startswith('#')])


def copy_with_crlf(source, target):
    target.parent.mkdir(exist_ok=True)
    target.write_bytes(source.read_bytes().replace(b'\n', b'\r\n'))


def prepare(folder):
    """Fills a new folder with the input of the cases."""
    fixtures.unpack(RELEASE, folder)
    shutil.copytree(TESTS / 'compat/inputs/logs', folder / 'logs')
    shutil.copytree(TESTS / 'logs/diagnosis/recordings', folder / 'recordings')
    shutil.copy(DATA / 'assignments/bully-reference.py', folder / '算法.py')
    shutil.copy(TESTS / 'windows/modules.py', folder)
    copy_with_crlf(folder / '算法.py', folder / 'crlf.py')
    copy_with_crlf(DATA / 'scenarios/split-brain.elector', folder / 'crlf.elector')
    for log in folder.glob('logs/etcd-*.log'):
        copy_with_crlf(log, folder / 'crlf-logs' / log.name)
    for student, program in (('张三', 'bully-reference.py'), ('Müller', 'bully-starter.py')):
        (folder / '班级' / student).mkdir(parents=True)
        shutil.copy(DATA / 'assignments' / program, folder / '班级' / student / 'bully.py')
    shutil.make_archive(folder / '班级', 'zip', folder / '班级')
    for kind in ('gztar', 'xztar', 'bztar'):
        shutil.make_archive(folder / '日志', kind, folder / 'crlf-logs')


def normalize(data, folder):
    text = data.decode('utf-8').replace('\r\n', '\n')
    # Absolute paths differ. In JSON, a backslash is doubled.
    separator = r'(?:/|\\\\?)'
    absolute = '(?:Z:)?' + separator.join(map(re.escape, str(folder).split('/'))) + r'([^\s":]*)'
    text = re.sub(absolute, lambda match: 'FOLDER' + re.sub(separator, '/', match[1]), text)
    for pattern in MEASUREMENTS:
        text = re.sub(pattern, 'MEASURED', text)
    return text


def list_files(folder):
    return {path: path.stat().st_mtime_ns for path in folder.rglob('*') if path.is_file()}


def observe(program, case, folder, environment=None):
    """Runs a case. Returns its exit status, its output and the files that it wrote, as one text."""
    line, _, input_name = case.partition(' < ')
    command, *arguments = shlex.split(line)
    if case.startswith('lesson --all'):  # as in compat/contract.py
        environment = {**(environment or os.environ), 'ELECTOR_DATADIR': 'keys/course'}
    before = list_files(folder)
    # Files, because a background process of Wine could keep a pipe open.
    with tempfile.TemporaryFile() as output, tempfile.TemporaryFile() as errors, \
            open(folder / input_name if input_name else os.devnull, 'rb') as source:
        status = subprocess.run([*program, command, *CONSENT.get(command, []), *arguments], cwd=folder, env=environment,
                                stdin=source, stdout=output, stderr=errors, timeout=600, check=False).returncode
        output.seek(0)
        errors.seek(0)
        printed = output.read(5 if '--format=svg' in arguments else -1)
        text = f'status {status}\n{normalize(printed, folder)}--- standard error\n{normalize(errors.read(), folder)}'
    for path, _ in sorted(list_files(folder).items() - before.items()):
        data = path.read_bytes()
        text += f'--- {path.relative_to(folder)}\n{data[:5] if path.suffix in PICTURES else normalize(data, folder)}\n'
    return text


def record(program, cases):
    """Runs cases on Linux, one after the other in a new folder. Returns the text of each."""
    environment = {**os.environ, 'LC_ALL': 'C.UTF-8', 'LANGUAGE': '', 'ELECTOR_DATADIR': str(DATA)}
    with tempfile.TemporaryDirectory() as parent:
        folder = Path(parent, 'cases')
        prepare(folder)
        return {case: observe([os.path.abspath(program)], case, folder, environment) for case in cases}


def main(program, target):
    Path(target).write_text(json.dumps(record(program, list_cases()), indent=1), encoding='utf-8')


if __name__ == '__main__':
    main(*sys.argv[1:])
