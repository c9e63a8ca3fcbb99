#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Kills the real program during each kind of visit. The next launch must offer the user's own run, whole.

    xrun -w kill-visits.py ELECTOR [Visits.test_NAME...]"""

import re
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

from bus_driver import BUTTON_ROLES, ELECTOR, PATIENCE_S, TESTS, Hands, Program, main, pyatspi

DATA = Path(TESTS).parent / 'data'

# The autosave follows a change after one second. A visit must have the time to damage it.
AUTOSAVE_WAIT_S = 2.5


class Visits(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.state = Path(folder.name)

    def launch(self, *args):
        self.program = Program(*args, state=str(self.state))
        self.addCleanup(self.program.end)
        self.hands = Hands(self.program)

    def open(self, path):
        """A second launch passes its file to the running program."""
        subprocess.run([ELECTOR, path], check=True, timeout=PATIENCE_S)

    def find_button(self, prefix):
        return self.program.find(lambda name: name.startswith(prefix), BUTTON_ROLES)

    def press(self, prefix):
        self.program.wait(lambda: self.find_button(prefix)).queryAction().doAction(0)

    def pause(self):
        self.program.act('win.step-forward')
        self.program.wait(lambda: not self.program.find(lambda name: name == 'Pause', BUTTON_ROLES))

    def toggle_node(self, node):
        was_down = bool(self.find_button(f'Node {node}, Down'))
        self.press(f'Node {node}, ')
        self.program.wait(lambda: bool(self.find_button(f'Node {node}, Down')) != was_down)

    def list_autosaves(self):
        return list(self.state.glob('elector/*.elector'))

    def read_autosaves(self):
        return [re.sub(r'(?m)^cursor=.*\n', '', path.read_text('utf-8')) for path in self.list_autosaves()]

    def make_run(self, path=None):
        """Makes an unsaved run, in which node 1 crashes, and then node 2 in one branch and node 3 in another."""
        if path:
            self.launch(path)
            self.program.wait_for_part('No timer is running')
        else:
            self.launch()
            self.program.wait_for('Node 5 is in charge')
        self.pause()
        self.toggle_node(1)
        self.toggle_node(2)
        self.program.act('win.undo-run')
        self.program.wait(lambda: not self.find_button('Node 2, Down'))
        self.toggle_node(3)
        self.program.wait(lambda: 'crash 3' in ''.join(self.read_autosaves()))
        self.own_run, = self.read_autosaves()
        for part in ('[branch 2]', 'crash 1', 'crash 2'):
            self.assertIn(part, self.own_run)

    def kill_and_restore(self, back, is_recording=False):
        """back names the visit's Back button. A recording takes no faults, so the user only steps through it."""
        self.program.wait_for(back)
        self.pause()
        if not is_recording:
            self.toggle_node(2)
            self.toggle_node(1)
        time.sleep(AUTOSAVE_WAIT_S)
        self.program.wait_for(back)
        self.program.process.kill()
        self.program.process.wait()
        self.assertEqual(self.read_autosaves(), [self.own_run])
        lost, = self.list_autosaves()
        inode = lost.stat().st_ino

        self.launch()
        self.program.wait_for_part('was not saved')
        self.program.activate('Restore')
        self.program.wait_for_part('Node 1, Down')
        self.program.wait_for_part('Node 3, Down')
        self.assertIsNone(self.find_button('Node 2, Down'))
        # The window replaces the lost file by an autosave of what it has restored.
        self.program.wait(lambda: lost.stat().st_ino != inode)
        self.assertEqual(self.read_autosaves(), [self.own_run])

    def test_figure(self):
        self.make_run()
        self.hands.press('ctrl+comma')
        self.program.wait_for('no needless elections, in 10 minutes')
        self.press('failover: ')
        self.kill_and_restore('Back to My Run')

    def test_bug(self):
        self.make_run(DATA / 'assignments' / 'chang-roberts-starter.py')
        self.program.act('win.find-bugs')
        self.press('Show It')
        self.kill_and_restore('Back to My Run')

    def test_failed_check(self):
        self.make_run(DATA / 'assignments' / 'chang-roberts.assignment')
        self.hands.press('F6')
        self.program.wait_for_part('0 of 7 points')
        self.press('1. All nodes learn')
        self.press('Show the run of check')
        self.kill_and_restore('Back to My Run')

    def test_line_trial(self):
        self.make_run()
        self.program.act('win.focus-code')
        code = self.program.wait(lambda: self.program.find(lambda name: 'ode' in name, ('text',))).queryText()
        code.setCaretOffset(code.getText(0, -1).index('self.leader = leader'))
        self.hands.press('Escape', 'Down', 'Up')
        self.press('Try Without This Line')
        self.press('Show It')
        self.kill_and_restore('Back to My Run')

    def test_lab(self):
        self.make_run()
        self.hands.press('alt+4')
        self.program.wait(lambda: self.program.has_state('Watch It', pyatspi.STATE_SENSITIVE))
        self.press('Watch It')
        self.kill_and_restore('Back to the Lab')

    def test_lesson(self):
        self.make_run()
        self.open(DATA / 'lessons' / 'raft-election.lesson')
        self.kill_and_restore('Back to My Run')

    def test_exercise(self):
        self.make_run()
        self.program.act('win.show-exercise')
        self.press('Play It')
        self.kill_and_restore('Back to Learn', is_recording=True)

    def test_incident(self):
        self.make_run()
        self.open(Path(TESTS, 'logs', 'diagnosis', 'recordings', 'etcd'))
        self.press('Play Incident')
        self.kill_and_restore('Back to the Diagnosis', is_recording=True)


if __name__ == '__main__':
    sys.exit(main())
