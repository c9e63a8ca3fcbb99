# SPDX-License-Identifier: GPL-3.0-or-later
"""Observes what a build of elector-cli offers. record.py stores the observations, and test-cli.py repeats them."""

import configparser
import csv
import json
import os
import re
import subprocess

STATISTICS = ('mean', 'min', 'p10', 'p50', 'p90', 'p99', 'max')
FOLLOWED = {'remark': ['text'], 'error': [], 'role': ['role'], 'term': ['term'], 'vote': ['vote'], 'accept': ['write'],
            'log': ['log_length', 'log_term']}
JSON_TYPES = {bool: 'boolean', int: 'number', float: 'number', str: 'string', list: 'array', dict: 'object'}


class Program:
    """A build of elector-cli, its data folder, the folder that it runs in, and that of its saved grades, if any."""

    def __init__(self, path, data, folder, grades=''):
        self.path, self.data, self.folder = os.path.abspath(path), os.path.abspath(data), folder
        self.grades = grades

    def call(self, *arguments, stdout=subprocess.PIPE):
        # The whole course takes a minute, and the test course-pages writes it.
        data = 'keys/course' if arguments[:2] == ('lesson', '--all') else self.data
        environment = {**os.environ, 'LC_ALL': 'C.UTF-8', 'LANGUAGE': '', 'ELECTOR_DATADIR': data,
                       'ELECTOR_GRADES_DIR': str(self.grades)}
        return subprocess.run([self.path, *arguments], stdout=stdout, stderr=subprocess.PIPE, encoding='utf-8',
                              env=environment, cwd=self.folder, stdin=subprocess.DEVNULL, check=False)

    def output(self, *arguments):
        """Returns what a command prints. Status 1, a violated guarantee, is no failure of the command."""
        result = self.call(*arguments)
        if result.returncode not in (0, 1):
            raise AssertionError(f'{arguments} exited with {result.returncode}: {result.stderr}')
        return result.stdout

    def list_options(self, command):
        """Returns the short and long options in a command's help."""
        pairs = re.findall(r'^  (?:(-\w), )?(--[\w-]+)', self.output(command, '--help'), re.MULTILINE)
        return sorted({option for pair in pairs for option in pair} - {'', '-h', '--help'})

    def play(self, *arguments):
        """Returns the faults that took effect in a run, and its final leaders."""
        *records, summary = parse_json(self.output('run', '--format=json', *arguments))
        faults = [f'{record["time_us"]} {record["kind"]} {record.get("node")}' for record in records
                  if record['kind'] in ('crash', 'recover', 'pause', 'resume', 'partition', 'heal')]
        return {'faults': faults, 'leaders': summary['leaders']}

    def follow(self, *arguments):
        """Returns what a program's nodes print, their errors and accepted writes, and each change of status."""
        records = parse_json(self.output('run', '--format=json', *arguments))[1:-1]
        return [' '.join(str(record[name]) for name in ('time_us', 'node', 'kind', *FOLLOWED[record['kind']]))
                for record in records if record['kind'] in FOLLOWED]

    def grade(self, *arguments):
        """Returns whether each check passes, or None if it is undecided, for each submission."""
        rows = json.loads(self.output('grade', '--format=json', *arguments))
        return {row['submission']: {check['name']: None if check.get('outcome') == 'undecided' else check['passed']
                                    for check in row['checks']} for row in rows}

    def score(self, *arguments):
        """Returns each student's points and maximum, and the number, visibility and points of each check."""
        rows = json.loads(self.output('grade', '--format=json', *arguments))
        return {row['student']: {
            **{name: row[name] for name in ('id', 'late', 'status', 'points', 'max_points', 'open_points')},
            'checks': [[check['number'], check['hidden'], check['points'], check['max_points']]
                       for check in row['checks']],
        } for row in rows}

    def list_hints(self, *arguments):
        """Returns the hint for each check of one submission. Hints are the teacher's texts, not Elector's."""
        [row] = json.loads(self.output('grade', '--format=json', *arguments))
        return [check['hint'] for check in row['checks']]

    def diagnose(self, *arguments):
        """Returns the members and the incidents in logs."""
        report = json.loads(self.output('import', '--why', '--format=json', *arguments))
        names = 'group', 'old_leader', 'new_leader', 'term', 'cause', 'downtime_ms'
        return {'members': report['members'],
                'incidents': [{name: incident[name] for name in names} for incident in report['incidents']]}

    def list_slides(self, path):
        """Returns the time of each slide, and the messages in its picture."""
        steps = json.loads(self.output('lesson', '--format=json', path))['steps']
        return [' '.join([str(step['time_us']), *sorted('{from}>{to}:{type}'.format(**message)
                                                        for message in step['messages'])]) for step in steps]

    def merge(self, paths):
        """Returns the numbers that shards merge to, by the name of the setting."""
        rows = json.loads(self.output('merge', '--format=json', *paths))
        return {row['name']: {
            'measure': row['measure'],
            'n': row['n'],
            'late': row['late'],
            'statistics': [row[name] if name in row else row[name + '_us'] for name in STATISTICS],
            'by_type': {name: mean for name, mean in row.get('mean_by_type', {}).items() if mean},
        } for row in rows}


def read_keys(path):
    keys = configparser.ConfigParser(interpolation=None, delimiters='=')
    keys.read_string(path.read_text(encoding='utf-8'))
    return keys


def parse_json(text):
    """Returns the values of a text that is either one JSON value or one value per line."""
    try:
        return [json.loads(text)]
    except json.JSONDecodeError:
        return [json.loads(line) for line in text.splitlines()]


def list_fields(value, path=''):
    """Yields each field as "path: type". An object with a kind has that kind in its path."""
    if isinstance(value, list):
        for item in value:
            yield from list_fields(item, path + '[]')
    elif isinstance(value, dict):
        if 'kind' in value:
            path += f'<{value["kind"]}>'
        for name, member in value.items():
            if member is not None:
                yield f'{path}.{name}: {JSON_TYPES[type(member)]}'
            # What a caption asserts changes with its wording.
            if name != 'assertions':
                yield from list_fields(member, f'{path}.{name}')


def observe(program, arguments):
    """Runs a command line. Returns its result, its JSON fields and its CSV columns."""
    result = program.call(*arguments)
    fields, columns = set(), []
    if result.stdout and {'--json', '--format=json', '--format=gradescope'}.intersection(arguments):
        fields = {field for value in parse_json(result.stdout) for field in list_fields(value)}
    if result.stdout and {'--csv', '--format=csv', '--format=moodle', '--format=canvas'}.intersection(arguments):
        columns = next(csv.reader(result.stdout.splitlines()))
    return result, fields, columns
