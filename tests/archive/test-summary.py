#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests build-aux/test-summary on the log of a real "meson test": test-summary.py SOURCE_ROOT"""

import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(sys.argv[1]).resolve()

# The name of a test, its protocol, and its shell command.
TESTS = [
    ('passes', 'tap', 'echo 1..1; echo ok 1 /a'),
    ('skips-a-case', 'tap', 'echo 1..2; echo ok 1 /a; echo "ok 2 /b # SKIP no font"'),
    ('skips-without-tap', 'exitcode', 'echo "ok 1 Case.test_c # SKIP no compiler"'),
    ('skips-all', 'exitcode', 'exit 77'),
    ('fails', 'exitcode', 'echo the reason >&2; exit 1'),
]


class Summary(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.folder = Path(folder.name)
        tests = [f"test('{name}', sh, args: ['-c', '{command}'], protocol: '{protocol}')"
                 for name, protocol, command in TESTS]
        (cls.folder / 'meson.build').write_text('\n'.join(["project('sample')", "sh = find_program('sh')", *tests]))
        subprocess.run(['meson', 'setup', 'build'], cwd=cls.folder, capture_output=True, check=True)

    def summarize(self, *names, options=()):
        subprocess.run(['meson', 'test', '-C', 'build', *names], cwd=self.folder, capture_output=True, check=False)
        result = subprocess.run([ROOT / 'build-aux/test-summary', *options, 'build/meson-logs/testlog.json', 'missing'],
                                cwd=self.folder, capture_output=True, text=True, check=False)
        return result.returncode, result.stdout.splitlines()

    def test_skipped_cases_are_listed_and_counted(self):
        status, lines = self.summarize('passes', 'skips-a-case', 'skips-without-tap', 'skips-all')
        self.assertEqual((status, lines[-1]), (0, '3 passed, 0 failed, 3 skipped'))
        self.assertCountEqual(lines[:-1], ['test: skipped in skips-a-case: /b (no font)',
                                           'test: skipped in skips-without-tap: Case.test_c (no compiler)',
                                           'test: skipped in skips-all: all cases'])

    def test_a_failure_is_shown(self):
        status, lines = self.summarize('passes', 'fails')
        self.assertEqual((status, lines[1:]), (1, ['test:   the reason', '1 passed, 1 failed']))

    def test_slowest_come_first(self):
        log = self.folder / 'times.json'
        log.write_text(''.join(f'{{"name": "t{n}", "duration": {n}, "result": "OK"}}\n' for n in (9, 30, 10)))
        output = subprocess.check_output([ROOT / 'build-aux/test-summary', '--slowest=2', log], text=True)
        self.assertEqual([line.split()[4] for line in output.splitlines()[:-1]], ['t30', 't10'])

    def test_a_failed_step_counts(self):
        self.assertEqual(self.summarize('passes', options=['--passed=2', '--failed=1']), (1, ['3 passed, 1 failed']))


if __name__ == '__main__':
    unittest.main(argv=sys.argv[:1])
