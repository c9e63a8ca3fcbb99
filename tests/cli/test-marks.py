#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Usage: test-marks.py ELECTOR-CLI [TEST...]

The marks in the text of elector-cli run: ✗ means that the exit status is 1."""

import pathlib
import re
import shlex
import sys
import tempfile

sys.dont_write_bytecode = True

import command  # noqa: E402

DATA = pathlib.Path(command.DATA)
LOCK = '-a', str(DATA / 'listings' / 'ttl_lock.py'), '-n', '3'
RECOVERY = '-f', '2s crash 5', '-f', '9s recover 5', '-u', '12s'
DEPOSED_IN_KRAFT = '-a', 'kraft', '-n', '3', '-u', '60s', '-f', '5s delay 3s'
FORMS = (), ('--beats',)


def run(*arguments):
    status, output, _ = command.call('run', '--no-outlook', *arguments)
    return status, output.decode()


def list_marked(text, mark):
    return [line[2:] for line in text.splitlines() if line.startswith(mark + ' ')]


class Crosses(command.Case):
    def play(self, *arguments, forms=FORMS):
        """Returns the exit status, which all forms of the text must agree with."""
        for form in forms:
            status, text = run(*arguments, *form)
            self.assertIn(status, (0, 1))
            self.assertEqual('✗' in text, status == 1, (arguments, form))
        return status

    def test_every_scenario(self):
        statuses = set()
        for path in command.nonempty(sorted(DATA.glob('scenarios/*.elector'))):
            with self.subTest(path.stem):
                statuses.add(self.play(str(path)))
                statuses.add(self.play(str(path), '--fail-on=any'))
        self.assertEqual(statuses, {0, 1})

    def test_only_the_failing_property(self):
        text = run(*RECOVERY, '--fail-on=stability')[1]
        self.assertRegex(text, '\n! Nodes 4 and 5 both led')
        [failure] = list_marked(text, '✗')
        self.assertIn('healthy leader', failure)

    def test_programs(self):
        forms = *FORMS, ('--all',), ('--since=19s',)
        with tempfile.TemporaryDirectory() as folder:
            path = pathlib.Path(folder, 'program.py')
            for body, status in ('self.leader = max(self.ring)', 0), ('pass', 1), ('self.leader = 1 // 0', 1):
                path.write_text(f'class Node:\n    def start(self):\n        {body}\n')
                self.assertEqual(self.play('-a', str(path), '-u', '20s', forms=forms), status, body)

    def test_a_failure_is_named_once(self):
        status, text = run('-a', 'lease', '-n', '3', '-u', '40s', '--set=lease-duration=9s', '-f',
                           '10s partition 2|1,3', '--beats')
        self.assertEqual((status, text.count('This violates a guarantee.')), (1, 1))
        self.assertRegex(text, r'\n✗ .*\n  Two holders at once: nodes 2 and 3, since [\d.]+ s\. \w')

    def test_locks(self):
        self.assertEqual(self.play(*LOCK, '-u', '90s'), 0)
        self.assertEqual(self.play(*LOCK, '-u', '90s', '--fail-on=agreement'), 1)
        self.play('-a', 'lease', '-n', '3', '-u', '60s', '-f', '5s loss 2>1 100%', '--fail-on=any')

    def test_shrink_succeeds(self):
        status, output, _ = command.call('shrink', 'double-vote')
        self.assertEqual(status, 0)
        self.assertIn('\nterm-', output.decode())
        self.assertNotIn('✗', output.decode())


class Allowed(command.Case):
    def test_one_sentence_said_once(self):
        for form in FORMS:
            text = run(*RECOVERY, *form)[1]
            allowed = list_marked(text, '!')
            self.assertEqual(allowed, ['Nodes 4 and 5 both led for 57 ms, after node 5 recovered. Bully allows this.',
                                       'Node 5 recovered and took over from a healthy leader. Bully allows this.'])
            self.assertEqual([text.count(line.partition('. ')[0]) for line in allowed], [1, 1])
            self.assertNotIn('\n  ', text)

    def test_the_longest_overlap_is_reported(self):
        arguments = *RECOVERY[:4], '-f', '10s partition 1,2|3,4,5', '-f', '14s heal', '-u', '16s'
        records, _ = self.run_json(*arguments)
        roles = [one['time_us'] for one in records if one['kind'] == 'role' and one['node'] == 2]
        self.assertIn(f'! Nodes 2 and 5 both led for {(roles[-1] - roles[-2]) / 1e6:.2f} s, after the network was '
                      'partitioned.', run(*arguments)[1])
        self.assertIn('have both been leading for the last ', run(*arguments, '-u', '13s')[1])

    def test_a_standby_need_not_know_the_holder(self):
        for arguments in (*LOCK, '-u', '90s'), ('-a', 'lease', '-n', '3', '-u', '90s', '-f', '0s partition 3|1,2'):
            verdicts = {one['name']: one['verdict'] for one in self.run_json(*arguments)[1]['properties']}
            self.assertEqual(verdicts['agreement'], 'broken')
            self.assertNotRegex(run(*arguments)[1], r'\n[!✗–] |agree|knows no')

    def test_no_verdict_on_a_property_that_the_summary_lacks(self):
        records, summary = self.run_json(*DEPOSED_IN_KRAFT)
        self.assertIn('stability', [one.get('property') for one in records])
        self.assertNotIn('stability', [one['name'] for one in summary['properties']])
        for form in *FORMS, ('--all',):
            self.assertNotRegex(run(*DEPOSED_IN_KRAFT, *form)[1], 'deposed|stable|could reach a majority')


class FirstRun(command.Case):
    def test_it_fits_on_a_screen(self):
        """Runs the last command of build-aux/run. The script prints at most four lines of its own before it."""
        script = (DATA.parent / 'build-aux' / 'run').read_text().replace('\\\n', '')
        status, output, _ = command.call(*shlex.split(script.splitlines()[-1])[2:])
        text = output.decode()
        self.assertEqual(status, 0)
        self.assertLessEqual(len(text.splitlines()) + 4, 30)
        self.assertRegex(text, re.compile('crashes.*node 4 wins.*\n! .*\n✓ ', re.DOTALL))


if __name__ == '__main__':
    sys.exit(command.main())
