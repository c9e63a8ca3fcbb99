#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Follows docs/tutorial.md as a reader does: test-tutorial.py SOURCE_ROOT ELECTOR_CLI

A python block replaces the program if it has the class statement, and otherwise adds or replaces methods. An sh block
is a command. Each line of the text block after it must start a line of the command's output, in the same order.
"""

import re
import shlex
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(sys.argv[1]).resolve()
CLI = Path(sys.argv[2]).resolve()
BLOCKS = re.findall(r'^```(\w*)\n(.*?)^```$', (ROOT / 'docs/tutorial.md').read_text(encoding='utf-8'),
                    re.MULTILINE | re.DOTALL)
CLASS = 'TOLERATES = "crashes"\n\n\nclass Node:\n'


def find_methods(listing):
    """Returns the source of each method by its name."""
    methods = re.split(r'^(?=    def )', listing, flags=re.MULTILINE)[1:]
    return {re.match(r'    def (\w+)', method).group(1): method.rstrip() for method in methods}


def edit(methods, listing):
    return find_methods(listing) if listing.startswith(CLASS) else methods | find_methods(listing)


class Tutorial(unittest.TestCase):
    def test_commands_print_what_is_shown(self):
        methods = {}
        statuses = {}
        with tempfile.TemporaryDirectory() as folder:
            for index, (language, text) in enumerate(BLOCKS):
                if language == 'python':
                    methods = edit(methods, text)
                    Path(folder, 'mine.py').write_text(CLASS + '\n\n'.join(methods.values()) + '\n', encoding='utf-8')
                elif language == 'sh':
                    program, *arguments = shlex.split(text)
                    self.assertEqual((program, BLOCKS[index + 1][0]), ('elector-cli', 'text'))
                    result = subprocess.run([CLI, *arguments], cwd=folder, capture_output=True, encoding='utf-8',
                                            check=False)
                    with self.subTest(block=index, command=text):
                        self.check_output(result, BLOCKS[index + 1][1])
                    statuses.setdefault(arguments[0], []).append(result.returncode)
        self.assertEqual(statuses, {'run': [0, 1, 0, 0, 1, 0, 0, 0], 'grade': [1, 0]})

    def check_output(self, result, excerpt):
        self.assertEqual(result.stderr, '')
        lines = iter(result.stdout.splitlines())
        for expected in excerpt.splitlines():
            self.assertTrue(any(line.startswith(expected) for line in lines),
                            f'{expected!r} is not in the output, which ends with:\n{result.stdout[-1500:]}')

    def test_the_failure_of_step_3_shows_where_each_timer_stops(self):
        methods = {}
        for listing in [text for language, text in BLOCKS if language == 'python'][:4]:
            methods = edit(methods, listing)
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, 'mine.py').write_text(CLASS + '\n\n'.join(methods.values()) + '\n', encoding='utf-8')
            output = subprocess.run([CLI, 'fuzz', 'mine.py', '--first', '--nodes=5'], cwd=folder, capture_output=True,
                                    encoding='utf-8', check=False).stdout
        stuck = re.findall(r'Node (\d): .*has had no timer since ([\d.]+) s', output)
        self.assertGreater(len(stuck), 1, output)
        for node, time in stuck:
            self.assertRegex(output, rf'{time}\D+Node {node} receives OK .* stops the timer “win”')

    def test_first_program_is_the_template(self):
        self.assertEqual(BLOCKS[0], ('python', (ROOT / 'data/listings/template.py').read_text(encoding='utf-8')))

    def test_steps_add_up_to_the_finished_program(self):
        *steps, finished = (text for language, text in BLOCKS if language == 'python')
        methods = {}
        for step in steps:
            methods = edit(methods, step)
        self.assertEqual(methods, find_methods(finished))


if __name__ == '__main__':
    unittest.main(argv=sys.argv[:1])
