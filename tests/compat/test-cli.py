#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that elector-cli offers all that the last release did, and opens the files of every release:
test-cli.py ELECTOR_CLI [TEST...]"""

import atexit
import functools
import json
import pathlib
import posixpath
import re
import shlex
import shutil
import subprocess
import tempfile
import unittest

import command
import contract
import fixtures
import size

HERE = pathlib.Path(__file__).resolve().parent
RELEASES = {name: json.loads(fixtures.list_files(name)['contract.json'].read_text(encoding='utf-8'))
            for name in fixtures.list_releases()}
LAST = list(RELEASES)[-1]
QUICK_RELEASES = [list(RELEASES)[0], LAST]
INTERFACE = json.loads(fixtures.list_files(LAST)['interface.json'].read_text(encoding='utf-8'))

# The commands whose recorded command lines take longest. The class Sample runs those of all others.
SLOW_COMMANDS = {'check', 'draw', 'experiment', 'fuzz', 'grade', 'lesson', 'shrink', 'solve'}

# Recorded command lines whose corrected result no longer has some JSON fields, and a line whose result has them.
CORRECTED_FIELDS = {}

# Recorded command lines that an upgrade step of NEWS changes: their beginning, and what replaces it.
UPGRADE_STEPS = {}

# The decks that a corrected model has changed. Raft now transfers leadership to the follower that answered last.
CORRECTED_DECKS = {('b3c08633', 'etcd')}


def upgrade(line):
    for old, new in UPGRADE_STEPS.items():
        if line.startswith(old):
            return new + line.removeprefix(old)
    return line


read_fixtures = functools.cache(fixtures.read_files)


@functools.cache
def list_words(text):
    """Returns the words that may be paths. The names of options, like "--runs", are left out."""
    return {posixpath.normpath(word) for word in re.findall(r'(?<![\w./-])[\w.][\w./-]*', text)}


def read_inputs(release, line):
    """Returns the fixtures that a command line may read: those that it names, and those that they name in turn."""
    files, words = read_fixtures(release), list_words(line)
    folders = tuple(f'{word}/' for word in words)
    inputs, pending = {}, [path for path in files if path in words or path.startswith(folders)]
    while pending:
        path = pending.pop()
        if path in files and path not in inputs:
            inputs[path] = files[path]
            for word in list_words(files[path].decode(errors='replace')):
                pending += word, posixpath.normpath(posixpath.join(posixpath.dirname(path), word))
    return frozenset(inputs.items())


class ReleaseProgram(contract.Program):
    """Works in a copy of a release's fixtures. Runs a command line once for all releases that have the same inputs."""

    results = {}

    def call(self, *arguments):
        words = [str(word.relative_to(self.folder)) if isinstance(word, pathlib.Path) else word for word in arguments]
        key = tuple(words), read_inputs(self.folder.name, ' '.join(words))
        if key not in self.results:
            self.results[key] = super().call(*words)
        return self.results[key]


@functools.cache
def open_release(name):
    scratch = tempfile.mkdtemp()
    atexit.register(shutil.rmtree, scratch)
    folder = pathlib.Path(scratch, name)

    # The copies are new files, because saved grades expire.
    fixtures.unpack(name, folder)
    shutil.copytree(HERE / 'inputs/logs', folder / 'logs')
    return name, RELEASES[name], ReleaseProgram(command.CLI, command.DATA, folder)


class Case(unittest.TestCase):
    maxDiff = None

    def setUp(self):
        self.releases = [open_release(name) for name in (QUICK_RELEASES if size.NAME == 'quick' else RELEASES)]
        self.program = open_release(LAST)[2]

    def list_recorded(self, section):
        """Returns the command lines and results of a section that older releases lack."""
        cases = [(name, program, line, expected) for name, recorded, program in self.releases
                 for line, expected in recorded.get(section, {}).items()]
        self.assertTrue(cases)
        return cases

    def check_cases(self, is_chosen):
        """Checks the statuses, JSON fields and CSV columns of the commands that a function chooses."""
        seen = {word: set() for word in INTERFACE['fields'] if is_chosen(word)}
        for line in (line for line in INTERFACE['statuses'] if is_chosen(line.split()[0])):
            with self.subTest(line=line):
                arguments = shlex.split(upgrade(line))
                result, fields, columns = contract.observe(self.program, arguments)
                seen.get(arguments[0], set()).update(fields)
                if line in CORRECTED_FIELDS:
                    seen[arguments[0]].update(contract.observe(self.program, shlex.split(CORRECTED_FIELDS[line]))[1])
                self.assertEqual(result.returncode, INTERFACE['statuses'][line], result.stderr)
                order = INTERFACE['columns'].get(line, [])
                self.assertEqual(columns[:len(order)], order)
        for word in seen:
            with self.subTest(command=word):
                self.assertEqual(set(INTERFACE['fields'][word]) - seen[word], set(), 'JSON fields are missing')


class Sample(Case):
    """The cheap checks, which belong to the quick tests."""

    def test_statuses_fields_and_columns(self):
        self.check_cases(lambda word: word not in SLOW_COMMANDS)

    def test_each_fixture_is_stored_once(self):
        stored = {path for name in RELEASES for path in fixtures.list_files(name).values()}
        self.assertEqual(len({path.read_bytes() for path in stored}), len(stored))

    def test_only_the_last_release_has_an_interface(self):
        self.assertEqual([name for name in RELEASES if any(map(fixtures.is_interface, read_fixtures(name)))], [LAST])

    def test_options(self):
        for word, options in INTERFACE['options'].items():
            with self.subTest(command=word):
                self.assertEqual(set(options) - set(self.program.list_options(word)), set())

    def test_bad_usage_has_status_2(self):
        program = self.releases[0][2]
        for line in 'no-such-command', 'run --no-such-option', 'run missing.elector', 'merge shards/raft-wan/1':
            self.assertEqual(program.call(*line.split()).returncode, 2, line)

    def test_scenarios(self):
        for name, _, program in self.releases:
            paths = sorted(program.folder.glob('scenarios/*.elector'))
            self.assertTrue(paths)
            for path in paths:
                with self.subTest(release=name, file=path.name):
                    recipe = contract.parse_json(program.output('run', path, '--format=json'))[0]
                    keys = contract.read_keys(path)
                    self.assertEqual(recipe['algorithm'], keys.get('run', 'algorithm', fallback='bully'))
                    self.assertEqual(len(recipe['faults']), len(keys['faults']) if 'faults' in keys else 0)
                    self.assertLessEqual(set(keys['rules'] if 'rules' in keys else ()), set(recipe['rules']))

    def test_saved_runs(self):
        """Each branch of the saved runs and autosaves replays as it did."""
        for name, recorded, program in self.releases:
            for line, expected in recorded['runs'].items():
                with self.subTest(release=name, line=line):
                    self.assertEqual(program.play(*shlex.split(line)), expected)

    def test_decks(self):
        """Slides of a restart and a shutdown show what they did, or else say that they do not."""
        for name, program, deck, expected in self.list_recorded('decks'):
            with self.subTest(release=name, deck=deck):
                path, is_corrected = f'decks/{deck}.lesson', (name, deck) in CORRECTED_DECKS
                slides, result = program.list_slides(path), program.call('lesson', '--format=json', path)
                self.assertEqual(len(slides), len(expected))
                self.assertEqual(slides != expected, is_corrected)
                self.assertEqual('model was corrected' in result.stderr, is_corrected)
                self.assertTrue(is_corrected or result.returncode == 0)

    def test_notice_in_exports(self):
        for name, program, deck, slides in self.list_recorded('decks'):
            if deck != 'etcd':
                continue
            n_notices = len(slides) if (name, deck) in CORRECTED_DECKS else 0
            for file, *options in ['deck.html'], ['deck.pdf'], ['deck.pdf', '--paper=16:9']:
                with self.subTest(release=name, file=file, options=options):
                    # A result that is shared with another release would write no file here.
                    result = contract.Program.call(program, 'lesson', '--json', 'decks/etcd.lesson', '-o', file,
                                                   *options)
                    path = program.folder / file
                    text = (path.read_text(encoding='utf-8') if path.suffix == '.html'
                            else subprocess.check_output(['pdftotext', '-raw', path, '-'], encoding='utf-8'))
                    self.assertEqual(len(re.findall(r'model\s+was\s+corrected', text)), n_notices)
                    self.assertEqual('notice' in json.loads(result.stdout), n_notices > 0)

    def test_programs(self):
        """The programs use the whole Python API and pipe protocol, and their runs have no randomness."""
        for line, expected in command.nonempty(INTERFACE['programs'].items()):
            with self.subTest(line=line):
                self.assertEqual(self.program.follow(*shlex.split(line)), expected)

    def test_points(self):
        """A teacher's own assignment and its handout give each student of a download the points that they did."""
        for name, program, line, expected in self.list_recorded('points'):
            with self.subTest(release=name, line=line):
                self.assertEqual(program.score(*shlex.split(line)), expected)

    def test_shards(self):
        for name, recorded, program in self.releases:
            for experiment, rows in recorded['shards'].items():
                with self.subTest(release=name, shards=experiment):
                    merged = program.merge(sorted(program.folder.glob(f'shards/{experiment}/*')))
                    self.assertEqual(set(merged), set(rows))
                    for setting, row in rows.items():
                        self.assert_same_row(merged[setting], row, setting)

    def assert_same_row(self, row, expected, setting):
        self.assertEqual({**row, 'statistics': None}, {**expected, 'statistics': None}, setting)
        mean, *ranks = zip(row['statistics'], expected['statistics'])

        # The first release truncated the mean, and printed lower bounds where late runs leave a statistic unknown.
        if mean[0] is not None or row['late'] == 0:
            self.assertAlmostEqual(*mean, delta=0.999, msg=setting)
        for value, old in ranks:
            if value is not None or row['late'] == 0:
                self.assertEqual(value, old, setting)

    def test_a_saved_failure_fails_again(self):
        """Bully does not guarantee a single leader, so the status depends on the key "fail-on"."""
        for name, program, path in self.list_files('keys/fail-on.elector'):
            with self.subTest(release=name):
                self.assertEqual(program.call('run', path).returncode, 1)

    def test_files_with_later_keys_open(self):
        for name, program, path in self.list_files('keys/*.elector') + self.list_files('keys/*.lesson'):
            with self.subTest(release=name, file=path.name):
                if path.suffix == '.lesson':
                    self.assertTrue(program.list_slides(path))
                elif contract.read_keys(path).has_section('experiment'):
                    self.assertTrue(program.output('experiment', path, '--runs=1'))
                else:
                    self.assertTrue(program.output('run', path))

    def test_hints(self):
        for name, program, line, expected in self.list_recorded('hints'):
            with self.subTest(release=name, line=line):
                self.assertEqual(program.list_hints(*shlex.split(line)), expected)

    def test_diagnoses(self):
        """The keys "RoutineFields" and "Dump" show only in the text, which leaves their values out."""
        for name, program, line, expected in self.list_recorded('diagnoses'):
            with self.subTest(release=name, line=line):
                self.assertEqual(program.diagnose(*shlex.split(line)), expected)
                text = program.output('import', '--why', *shlex.split(line))
                self.assertIn('by=admin', text)
                self.assertNotRegex(text, 'routine-value|dumped-value')

    def test_shipped_formats_have_no_unknown_key(self):
        for name, program, path in self.list_files('formats/*.format'):
            with self.subTest(release=name, format=path.name):
                result = program.call('import', '--why', '--format-file', path, 'logs/etcd-a.log')
                self.assertEqual((result.returncode, result.stderr), (0, ''))

    def test_saved_grades_are_not_reused(self):
        """A later release may correct a grade, so it grades the whole class again."""
        for name, program, path in self.list_files('grades'):
            with self.subTest(release=name):
                line = 'assignments/median.assignment class/moodle --effort=1%'
                resumed = contract.Program(command.CLI, command.DATA, program.folder, grades=path)
                result = resumed.call('grade', '--format=json', *line.split())
                self.assertEqual((result.returncode, result.stderr), (1, ''))
                self.assertEqual({row['student']: row['points'] for row in json.loads(result.stdout)},
                                 {student: row['points'] for student, row in RELEASES[name]['points'][line].items()})

    def list_files(self, pattern):
        """Returns the fixtures of a kind that older releases lack."""
        cases = [(name, program, path) for name, _, program in self.releases
                 for path in sorted(program.folder.glob(pattern))]
        self.assertTrue(cases)
        return cases


class Rest(Case):
    def test_statuses_fields_and_columns(self):
        self.check_cases(lambda word: word in SLOW_COMMANDS)

    def test_names(self):
        """Uses each algorithm, parameter, rule, scenario and experiment by its name."""
        lines = {f'run -u 1ms scenarios/{scenario}' for scenario in INTERFACE['scenarios']}
        lines.update(f'experiment {experiment} --runs=1 --shard=1/2' for experiment in INTERFACE['experiments'])
        for algorithm, offered in INTERFACE['algorithms'].items():
            settings = ' '.join(f'--set={name}={value}' for name, value in offered['parameters'].items())
            lines.add(f'run -u 1ms -a {algorithm} {settings}')
            lines.update(f'run -u 1ms -a {algorithm} --rule={rule}' for rule in offered['rules'])
        for line in sorted(lines):
            with self.subTest(line=line):
                self.assertTrue(self.releases[0][2].output(*line.split()))

    def test_measures(self):
        program = contract.Program(command.CLI, command.DATA, self.releases[0][2].folder)
        for measure in INTERFACE['measures']:
            with self.subTest(measure=measure):
                text = f'[elector]\nversion=1\n[run]\nuntil=2s\n[experiment]\nmeasure={measure}\ncrash=1s\nruns=1\n'
                (program.folder / 'measure.elector').write_text(text, encoding='utf-8')
                rows = json.loads(program.output('experiment', 'measure.elector', '--format=json'))
                self.assertEqual([row['measure'] for row in rows], [measure])

    def test_assignments(self):
        """Each check gives the reference solution and the starter code the verdict that it did."""
        for name, program, line, expected in self.list_recorded('grades'):
            with self.subTest(release=name, line=line):
                if name == '9381dbf8' and 'assignments/raft-starter.py' in expected:
                    # That release passed the checks of leaders for a program that never elects one.
                    starter = expected['assignments/raft-starter.py']
                    vacuous = dict.fromkeys(filter(re.compile('one leader|two leaders|duplicated').search, starter))
                    expected = {**expected, 'assignments/raft-starter.py': {**starter, **vacuous}}
                self.assertEqual(program.grade(*shlex.split(line)), expected)

    def grade_folder(self, name):
        folder = HERE / 'inputs/folders'
        result = contract.Program(command.CLI, command.DATA, folder).call('grade', 'quick.assignment', name,
                                                                          '--format=json')
        rows = [(row['submission'], row['passed']) for row in json.loads(result.stdout)]
        return result.returncode, rows, result.stderr

    def test_a_folder_whose_names_look_like_those_of_canvas(self):
        """9381dbf8 gave each file a row."""
        status, rows, _ = self.grade_folder('sections')
        self.assertEqual((status, rows), (1, [('sections/sec_1_1001_bully.py', True),
                                              ('sections/sec_1_1002_bully.py', False),
                                              ('sections/sec_2_1003_bully.py', True),
                                              ('sections/sec_2_1004_bully.py', True)]))

    def test_a_folder_with_a_task_sheet(self):
        """9381dbf8 graded only the programs."""
        status, rows, errors = self.grade_folder('task-sheet')
        self.assertEqual((status, rows), (0, [('task-sheet/ada.py', True), ('task-sheet/bea.py', True)]))
        self.assertIn('task.pdf', errors)

    def test_drafts_survive_a_crash_of_the_leader(self):
        drafts = [(program, path) for _, _, program in self.releases for path in program.folder.glob('drafts/*.py')]
        self.assertTrue(drafts)
        for program, path in drafts:
            with self.subTest(release=program.folder.name, draft=path.name):
                [leader] = program.play('-a', path, '-n', '3', '-u', '5s')['leaders']
                arguments = '-a', path, '-n', '3', '-u', '30s', '-f', f'5s crash {leader}', '-f', f'8s recover {leader}'
                self.assertEqual(len(program.play(*arguments)['leaders']), 1)
                self.assertEqual([line for line in program.follow(*arguments) if line.endswith(' error')], [])

    def test_log_formats(self):
        """The data folder holds nothing but the release's .format files, and the preset that one of them names."""
        paths = [path for _, _, program in self.releases for path in program.folder.glob('systems/*.format')]
        self.assertTrue(paths)
        for path in paths:
            with self.subTest(format=path.name):
                folder = path.parents[1]
                shutil.copy(pathlib.Path(command.DATA, 'scenarios/etcd.elector'), folder / 'scenarios')
                program = contract.Program(command.CLI, folder, folder)
                logs = sorted(folder.glob(f'logs/{path.stem}-*.log'))
                self.assertEqual(program.call('import', '--why', *logs).returncode, 0)
                result = program.call('import', '--format=json', *logs)
                self.assertEqual(result.returncode, 0, result.stderr)

                # One node leads and stops; then another leads.
                *records, summary = contract.parse_json(result.stdout)
                leaders = [record['node'] for record in records if record.get('role') == 'leader']
                self.assertEqual(len(set(leaders)), 2)
                self.assertEqual(summary['leader'], leaders[-1])


if __name__ == '__main__':
    raise SystemExit(command.main())
