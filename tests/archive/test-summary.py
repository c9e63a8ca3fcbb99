#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests what build-aux/test-summary and .ci/run report: test-summary.py SOURCE_ROOT"""

import shutil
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
    ('fails-early', 'tap', 'echo not ok 1 /a; echo "# the reason"; seq -f "# %g" 500; seq -f "ok %g" 2 50; echo 1..50'),
    ('is-killed', 'exitcode', 'kill -9 $$'),
    ('sleeps', 'exitcode', 'sleep 1.5'),
    ('has-a-busy-orphan', 'tap', 'p=$( (ulimit -t 1; while :; do :; done) >/dev/null & echo $!); '
     'while kill -0 $p; do sleep 0.1; done; echo 1..1; echo ok 1'),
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
        subprocess.run(['meson', 'test', '-C', 'build', '--wrapper', f'"{ROOT}/build-aux/cpu-time"', *names],
                       cwd=self.folder, capture_output=True, check=False)
        [log] = self.folder.glob('build/meson-logs/*.json')
        result = subprocess.run([ROOT / 'build-aux/test-summary', *options, log, 'missing'],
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
        self.assertEqual((status, lines[1], lines[-1]), (1, 'test:   the reason', '1 passed, 1 failed'))
        self.assertEqual(self.summarize('is-killed')[0], 1)

    def test_a_failed_case_is_shown_whatever_follows_it(self):
        _, lines = self.summarize('fails-early')
        self.assertEqual(lines[1:3], ['test:   not ok 1 /a', 'test:   # the reason'])
        self.assertLess(len(lines), 50)

    def test_the_most_cpu_time_comes_first(self):
        _, lines = self.summarize('sleeps', 'has-a-busy-orphan', options=['--slowest=1'])
        self.assertEqual([line.split()[4] for line in lines[:-1]], ['has-a-busy-orphan'])
        self.assertGreaterEqual(int(lines[0].split()[2]), 1)

    def test_a_failed_step_counts(self):
        self.assertEqual(self.summarize('passes', options=['--passed=2', '--failed=1']), (1, ['3 passed, 1 failed']))


class Budget(unittest.TestCase):
    def run_ci(self, seconds, quick_failures=0, folders=()):
        """Runs .ci/run with a test command whose build takes 100 s, and whose slow stages take the given time."""
        with tempfile.TemporaryDirectory() as tree:
            for folder in '.ci', 'build-aux', *folders:
                Path(tree, folder).mkdir()
            test = Path(tree, 'build-aux/test')
            test.write_text(f"""#!/bin/sh
                if [ "$1" ]; then echo 'test: stage {seconds} s  plain ci'; echo '2 passed, 0 failed'
                else echo 'test: stage 100 s  build programs'; echo '1 passed, {quick_failures} failed'; fi""")
            test.chmod(0o755)
            script = shutil.copy(ROOT / '.ci/run', Path(tree, '.ci'))
            result = subprocess.run([script], capture_output=True, text=True, check=False)
        return result.returncode, result.stdout

    def test_it_only_warns(self):
        for seconds, units, warns in (950, '10.5', False), (9900, '100.0', True):
            status, output = self.run_ci(seconds)
            self.assertEqual((status, 'Warning' in output, output.splitlines()[-1]), (0, warns, '3 passed, 0 failed'))
            self.assertIn(f' {units} units', output)

    def test_an_incremental_build_is_no_unit(self):
        self.assertNotIn('units', self.run_ci(950, folders=['_build'])[1])

    def test_a_quick_failure_ends_the_run(self):
        status, output = self.run_ci(950, quick_failures=1)
        self.assertEqual((status, output.splitlines()[-1]), (1, '1 passed, 1 failed'))
        self.assertIn('did not run', output)


if __name__ == '__main__':
    unittest.main(argv=sys.argv[:1])
