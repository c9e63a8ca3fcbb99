#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests the outlook at the end of "run", also for users' programs: test-summary.py ELECTOR_CLI [TEST...]"""

import pathlib
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / 'cli'))

from command import Case, call, main  # noqa: E402

THREE_DOWN = ['-a', 'raft', '-f', '2s crash 5', '-f', '2s crash 4', '-f', '2s crash 1', '-u', '20s']

# The highest node leads, and nobody ever takes over.
NO_FAILOVER = '''class Node:
    def start(self):
        self.leader = max(self.ring)
'''


class Summary(Case):
    def play(self, source, *arguments):
        with tempfile.TemporaryDirectory() as folder:
            path = pathlib.Path(folder) / 'mine.py'
            path.write_text(source)
            return self.run_json('-a', str(path), '-n', '3', '-u', '2s', *arguments)[1]['outlook']

    def test_json(self):
        _, summary = self.run_json(*THREE_DOWN)
        self.assertEqual(summary['outlook'], {'state': 'stuck', 'remedy': ['recover 1'],
                                              'text': 'Only 2 of 5 nodes are up, and a leader needs 3 votes.'})
        self.assertIn(('availability', 'holds'), [(one['name'], one['verdict']) for one in summary['properties']])

    def test_text_has_no_tick_for_a_false_premise(self):
        output = call('run', *THREE_DOWN)[1].decode()
        self.assertIn('\n– No majority is connected, so no leader is required.\n', output)
        self.assertNotIn('✓ A connected majority', output)
        for text in output, call('run', *THREE_DOWN, '--beats')[1].decode():
            self.assertTrue(text.endswith('and a leader needs 3 votes.\nRemedy: recover 1\n'), text)
        self.assertIn('✓ A connected majority', call('run', '-a', 'raft')[1].decode())

    def test_remedy_names_ids(self):
        _, summary = self.run_json('-a', 'ring', '--ids=30,7,12', '-f', '3s crash 30', '-u', '4s')
        self.assertEqual(summary['outlook']['remedy'], ['recover 30'])
        self.assertIn('broken at node 30,', summary['outlook']['text'])

    def test_later_faults_do_not_count(self):
        self.assertEqual(self.run_json('-u', '2s', '-f', '3s crash 5')[1]['outlook']['state'], 'working')

    def test_program_gets_only_what_was_seen(self):
        outlook = self.play(NO_FAILOVER, '-f', '1s crash 3')
        self.assertEqual((outlook['state'], outlook['remedy']), ('stuck', ['recover 3']))
        self.assertIn('No timer is running', outlook['text'])

    def test_program_that_may_still_act_is_unknown(self):
        ticking = NO_FAILOVER + '        self.after(0.5, self.start)\n'
        self.assertEqual(self.play(ticking, '-f', '1s crash 3')['state'], 'unknown')

    def test_remedy_that_fails_is_not_offered(self):
        failing = NO_FAILOVER + '    def recover(self):\n        raise ValueError\n'
        self.assertEqual(self.play(failing, '-f', '1s crash 3')['remedy'], [])


if __name__ == '__main__':
    sys.exit(main())
