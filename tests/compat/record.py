#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Records the fixtures of a release from its build, into releases/NAME. They replace the interface of the previous
release. See README.md."""

import argparse
import json
import os
import pathlib
import re
import shlex
import shutil
import subprocess
import sys
import tempfile

import contract
import fixtures

HERE = pathlib.Path(__file__).resolve().parent

# The name of a set of shards, their number, and the experiment. The seed of "file" is too large for a signed integer.
SHARDS = (
    ('file', 2, ['experiments/loss.elector', '--seed=18000000000000000000']),
    ('heartbeat', 1, ['heartbeat', '--runs=1']),
    ('messages', 1, ['messages', '--runs=1']),
    ('raft-timeouts', 2, ['raft-timeouts', '--runs=3']),
    ('raft-wan', 2, ['raft-wan', '--runs=5']),
)

# Between them, these use every group of the scenario format.
SCENARIOS = ('double-vote', 'fencing', 'broken-ring', 'slow-network', 'kafka', 'kubernetes-lease', 'figure-7',
             'two-sites', 'etcd-slow-disk', 'kafka-unclean', 'mongodb')

# They cause every event of the Python API and of the pipe protocol. No delay or timeout is random.
PROGRAM_ARGUMENTS = [
    '--ids=4,2,9', '--set=delay=10ms', '--set=beat=400ms', '--until=12s', '--fault=2s write 2', '--fault=3s transfer 4',
    '--fault=4s write 4', '--fault=5s shutdown 4', '--fault=8s recover 4', '--fault=10s campaign 9',
]

# These do the same for the programs that begin with given logs.
GIVEN_ARGUMENTS = [
    '--ids=4,2,9,7', '--logs=1 | 1 1 3 | - | 1 2', '--down=7', '--set=delay=10ms', '--until=3s',
    '--fault=200ms recover 7', '--fault=1s crash 9', '--fault=2s recover 9',
]

# The names that Moodle and Canvas give to the files of two students, and the program that each has handed in.
DOWNLOADS = {
    'moodle/Ada_101_assignsubmission_file/mine.py': 'median-reference.py',
    'moodle/Bob_102_assignsubmission_file/mine.py': 'median-starter.py',
    'canvas/ada_101_1_mine.py': 'median-reference.py',
    'canvas/bob_LATE_102_2_mine.py': 'median-starter.py',
}

# What is run for each deck of slides, and the seconds between its faults: a restart, and then a shutdown.
DECKS = {
    'bully': ('-a bully -n 3', 4), 'ring': ('-a ring -n 3 --rule=repair-ring', 6), 'raft': ('-a raft -n 3', 4),
    'lease': ('-a lease -n 3', 40), 'kraft': ('-a kraft -n 3', 8), 'kafka-partition': ('-a kafka-partition', 20),
    'ring-list': ('-a ring-list -n 3', 6), 'hirschberg-sinclair': ('-a hirschberg-sinclair -n 3', 8),
    'zookeeper': ('-a zookeeper -n 3', 6), 'etcd': ('--preset=etcd -n 5', 6),
}

HINTS = 'keys/rule-hints.assignment keys/votes-twice.py --effort=1%'
DIAGNOSIS = '--format-file=keys/ledger.format logs/ledger'


def write_class(program):
    folder = program.folder
    shutil.copytree(HERE / 'inputs/assignments', folder / 'assignments', dirs_exist_ok=True)
    shutil.copytree(HERE / 'inputs/class', folder / 'class')
    for name, source in DOWNLOADS.items():
        (folder / 'class' / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(folder / 'assignments' / source, folder / 'class' / name)
    program.output('grade', 'assignments/median.assignment', '--handout=handout')


def write_saved_grades(program):
    """A class whose grades cannot be printed is not complete, so they stay saved."""
    saving = contract.Program(program.path, program.data, program.folder, grades='grades')
    with open('/dev/full', 'wb') as full:
        saving.call('grade', 'assignments/median.assignment', 'class/moodle', '--effort=1%', stdout=full)
    assert list(program.folder.glob('grades/*.grade')), 'no grade was saved'


def write_keys(program):
    """Writes files with the keys and faults that were added after 1.0.0."""
    folder = program.folder / 'keys'
    shutil.copytree(HERE / 'inputs/keys', folder)
    with tempfile.TemporaryDirectory() as found:
        program.output('fuzz', '-a', 'bully', '-n', '3', '-p', 'single-leader', '--runs=50', '-o', found)
        shutil.copy(min(pathlib.Path(found).iterdir()), folder / 'fail-on.elector')
    assert contract.read_keys(folder / 'fail-on.elector').has_option('run', 'fail-on')
    program.output('run', 'keys/preset.elector', '-o', 'keys/saved-preset.elector')
    program.output('run', '-a', 'raft', '-o', 'keys/calm.elector')
    program.output('run', 'keys/reads.elector', '-o', 'keys/saved-reads.elector')
    program.output('run', 'keys/copies.py', '-f', '1s writes 200ms', '-f', '1s reads 200ms', '-u', '4s',
                   '-o', 'keys/saved-streams.elector')


def write_decks(program):
    (program.folder / 'decks').mkdir()
    for name, (line, gap) in DECKS.items():
        program.output('draw', *line.split(), '-f', f'{gap}s crash leader for 1s', '-f', f'{2 * gap}s shutdown leader',
                       f'--until={3 * gap}s', '-o', f'decks/{name}.lesson')


def write_files(program, source, writer, commands):
    folder = program.folder
    for name in 'runs', 'experiments', 'scenarios', 'slides':
        (folder / name).mkdir()
    shutil.copytree(source / 'data/lessons', folder / 'lessons')
    shutil.copy(HERE / 'inputs/loss.elector', folder / 'experiments')
    for path in source.glob('data/scenarios/*.elector'):
        if path.stem in SCENARIOS:
            shutil.copy(path, folder / 'scenarios')
    if (source / 'tests/protocols/example.c').exists():
        shutil.copy(source / 'tests/protocols/example.c', folder)
    if 'import' in commands:
        shutil.copytree(HERE / 'inputs/systems', folder / 'systems')
        shutil.copy(source / 'data/systems/etcd.format', folder / 'systems')
    shutil.copytree(HERE / 'inputs/programs', folder / 'programs')
    for name in 'assignments', 'adapters':
        shutil.copytree(source / 'data' / name, folder / name, ignore=shutil.ignore_patterns('meson.build'))
    shutil.copytree(source / 'data/systems', folder / 'formats', ignore=shutil.ignore_patterns('README.md'))
    write_class(program)
    write_saved_grades(program)
    write_keys(program)
    write_decks(program)
    program.output('draw', 'leader-crash', '--until=6s', '-o', 'slides/drawn.lesson')
    subprocess.run([writer.resolve()], cwd=folder, env={**os.environ, 'ELECTOR_DATADIR': program.data}, check=True)
    program.output('check', '-a', 'raft', '--rule=forgets-vote', '-o', 'runs/counterexample.elector')
    program.output('grade', 'raft', 'assignments/raft-starter.py', '--effort=1%', '--save-failures=failures')
    shutil.copy(HERE / 'inputs/hand-in.elector', folder / 'runs')
    for name, count, arguments in SHARDS:
        (folder / 'shards' / name).mkdir(parents=True)
        for number in range(1, count + 1):
            text = program.output('experiment', *arguments, f'--shard={number}/{count}')
            (folder / 'shards' / name / str(number)).write_text(text, encoding='utf-8')


def record_names(program, source):
    algorithms = {
        algorithm['id']: {
            'parameters': {parameter['id']: parameter['default'] for parameter in algorithm['parameters']},
            'rules': [rule['id'] for rule in algorithm['rules']],
        } for algorithm in json.loads(program.output('list', '--format=json'))['algorithms']
    }
    page = (source / 'data/man/elector-experiment.5').read_text(encoding='utf-8')
    items = page[page.index('.It Cm measure\n'):page.index('\n.El')].splitlines()[1:]
    return {
        'algorithms': algorithms,
        'scenarios': sorted(path.stem for path in source.glob('data/scenarios/*.elector')),
        'experiments': re.findall(r'^  ([a-z][a-z-]+)  ', program.output('experiment', '--help'), re.MULTILINE),
        'measures': [name for item in items if item.startswith('.It Cm ') for name in item[7:].split(' , ')],
    }


def record_cases(program, options):
    statuses, fields, columns = {}, {}, {}
    unused = {(command, option) for command in options for option in options[command]}
    for line in (HERE / 'cases.txt').read_text(encoding='utf-8').splitlines():
        if line.startswith('#'):
            continue
        arguments = shlex.split(line)
        if '--help' in arguments and len(arguments) > 2:
            sys.exit(f'this case cannot fail, because --help accepts any option: {line}')
        result, case_fields, case_columns = contract.observe(program, arguments)
        if result.returncode == 2:
            print(f'not offered: {line}\n  {result.stderr.strip()}')
            continue
        statuses[line] = result.returncode
        unused -= {(arguments[0], argument.split('=')[0]) for argument in arguments}
        if case_fields:
            fields[arguments[0]] = sorted(case_fields.union(fields.get(arguments[0], [])))
        if case_columns:
            columns[line] = case_columns
    if unused:
        sys.exit(f'cases.txt does not use {sorted(unused)}')
    return {'statuses': statuses, 'fields': fields, 'columns': columns}


def record_runs(program):
    runs = {}
    paths = [path for name in ('runs', 'autosave', 'failures') for path in program.folder.glob(f'{name}/*.elector')]
    for path in sorted(paths):
        keys = contract.read_keys(path)
        # The replies of a command end with the run.
        until = [] if keys.has_option('program', 'command') else ['--until=12s']
        branches = [[f'--branch={keys[group]["name"]}'] for group in keys if group.startswith('branch ')]
        for branch in branches or [[]]:
            arguments = [str(path.relative_to(program.folder)), *branch, *until]
            runs[shlex.join(arguments)] = program.play(*arguments)
    for line in ('keys/epochs.elector', 'keys/stalls.elector', 'scenarios/etcd-slow-disk.elector',
                 'scenarios/mongodb.elector --nodes=3', 'keys/preset.elector', 'keys/saved-preset.elector',
                 'keys/packet-loss.elector', 'keys/reads.elector', 'keys/saved-reads.elector'):
        runs[line] = program.play(*line.split())
    return runs


def record_programs(program):
    lines = [['-a', name, *PROGRAM_ARGUMENTS] for name in ('programs/api.py', 'exec:python3 programs/pipe.py')]
    lines += [['-a', name, *GIVEN_ARGUMENTS] for name in ('programs/library.py', 'exec:python3 programs/stateful.py')]
    lines += [['keys/ordered-links.elector', '-a', 'keys/sequence.py'],
              ['-a', 'keys/ordered-sequence.py', '-n', '2', '-u', '2s', '--set=delay=1ms..500ms'],
              ['keys/clock.elector', '-a', 'programs/api.py', '--set=beat=400ms'],
              ['keys/copies.py', '-n', '3', '-f', '1s write 1', '-f', '2s read 2', '-f', '2s read 3', '-u', '3s']]
    return {shlex.join(arguments): program.follow(*arguments) for arguments in lines}


def record_grades(program):
    grades = {}
    for path in sorted(program.folder.glob('assignments/*.assignment')):
        arguments = [f'assignments/{path.name}', f'assignments/{path.stem}-reference.py',
                     f'assignments/{path.stem}-starter.py', '--effort=1%']
        grades[shlex.join(arguments)] = program.grade(*arguments)
    return grades


def record_points(program):
    lines = [['assignments/median.assignment', 'class/moodle', '--effort=1%'],
             ['handout/median.assignment', 'class/canvas', '--effort=1%'],
             ['keys/condition.assignment', 'keys/fixed-leader.py', '--effort=1%']]
    return {shlex.join(arguments): program.score(*arguments) for arguments in lines}


def format_json(value, depth=0):
    """Puts the members of the three outer levels on lines of their own, to keep the file short and its diffs small."""
    if not isinstance(value, dict) or depth == 3:
        if isinstance(value, list) and len(value) > 40:
            return json.dumps(value, indent=depth + 1)
        return json.dumps(value)
    members = [f'{" " * (depth + 1)}{json.dumps(name)}: {format_json(member, depth + 1)}'
               for name, member in value.items()]
    return '{\n' + ',\n'.join(members) + '\n' + ' ' * depth + '}'


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('name', help='the name of the release')
    parser.add_argument('source', type=pathlib.Path, help="the release's source tree")
    parser.add_argument('cli', type=pathlib.Path, help="the release's elector-cli")
    parser.add_argument('writer', type=pathlib.Path, help="write-files.c, built with the release's libraries")
    arguments = parser.parse_args()
    if (fixtures.RELEASES / arguments.name).exists():
        sys.exit(f'{arguments.name} is already recorded, and its stored data never changes')

    with tempfile.TemporaryDirectory() as scratch:
        folder = pathlib.Path(scratch) / 'release'
        folder.mkdir()
        program = contract.Program(arguments.cli, arguments.source / 'data', folder)
        commands = re.findall(r'^  ([a-z]+) ', program.output('--help'), re.MULTILINE)
        write_files(program, arguments.source, arguments.writer, commands)
        files = {path.relative_to(folder).as_posix(): path.read_bytes() for path in folder.rglob('*') if path.is_file()}
        shutil.copytree(HERE / 'inputs/logs', folder / 'logs')
        options = {command: program.list_options(command) for command in commands}
        interface = {
            'options': options,
            **record_names(program, arguments.source),
            **record_cases(program, options),
            'programs': record_programs(program),
        }
        results = {
            'runs': record_runs(program),
            'grades': record_grades(program),
            'points': record_points(program),
            'hints': {HINTS: program.list_hints(*HINTS.split())},
            'diagnoses': {DIAGNOSIS: program.diagnose(*DIAGNOSIS.split())},
            'decks': {name: program.list_slides(f'decks/{name}.lesson') for name in DECKS},
            'shards': {name: program.merge(sorted(folder.glob(f'shards/{name}/*'))) for name, _, _ in SHARDS},
        }
    for name, recorded in ('interface.json', interface), ('contract.json', results):
        files[name] = f'{format_json(recorded)}\n'.encode()
    fixtures.add(arguments.name, files)


if __name__ == '__main__':
    main()
