#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Drives the real program as a person with a screen reader does, through the accessibility bus, and as one with a
keyboard and a pointer does, through the X server.

    xrun -w test-end-to-end.py ELECTOR

Everything is found by its accessible name, so the test fails as well when a name is missing."""

import glob
import os
import shutil
import sys
import tempfile
import unittest

from bus_driver import ITEM_ROLES, PATIENCE_S, TESTS, GLib, Hands, Program, main, pyatspi, size, walk


class FocusWatch:
    """What gets the focus, as it is told over the bus: to look for it would take longer than for it to change."""

    KIND = 'object:state-changed:focused'

    def __init__(self, program):
        self.program = program
        self.names = []
        pyatspi.Registry.registerEventListener(self.note, self.KIND)

    def note(self, event):
        if event.detail1:
            self.names.append(event.source.name)

    def find_change(self):
        """another focus"""
        while GLib.MainContext.default().iteration(False):
            pass
        return self.names

    def wait(self):
        """Returns the name of what has got the focus since the last time."""
        name = self.program.wait(self.find_change)[-1]
        self.names.clear()
        return name

    def press(self, hands, key):
        """Returns the name of what the key has given the focus."""
        self.find_change().clear()
        hands.press(key)
        return self.wait()

    def press_until(self, hands, key, part):
        """Repeats a key until the name of what has the focus contains part, and returns that name."""
        names = [self.press(hands, key)]
        while part not in names[-1]:
            assert len(names) < 100, f'{key} does not lead to {part}: {names}'
            names.append(self.press(hands, key))
        return names[-1]

    def end(self):
        pyatspi.Registry.deregisterEventListener(self.note, self.KIND)


class EndToEnd(unittest.TestCase):
    def start(self, *args, state=None):
        program = Program(*args, state=state)
        self.addCleanup(program.end)
        return program

    def test_leader_crashes_and_returns(self):
        program = self.start()
        program.wait_for('Node 5 is in charge')
        program.activate('Node 5, Leader')
        program.wait_for('Node 5, Down')
        program.wait_for('Node 4 is in charge')
        program.wait_for('Node 4, Leader')
        program.activate('Node 5, Down')
        program.wait_for('Node 5 is in charge')
        program.wait_for('Node 4, Follower')

    def test_steps_back(self):
        program = self.start()
        program.wait_for('Node 5 is in charge')
        program.activate('Pause')
        program.wait_until_paused()
        program.activate('Node 5, Leader')
        program.wait_for_part('Nobody is in charge')
        program.act('win.step-back')
        program.wait_for('Node 5 is in charge')
        program.act('win.step-forward')
        program.wait_for_part('Nobody is in charge')

    def test_tools(self):
        program = self.start()
        program.wait_for('Node 5 is in charge')
        program.activate('Pause')
        program.wait_until_paused()
        program.act_on('Node 4, Follower', 'node.menu')
        program.activate('Pause', ITEM_ROLES)
        program.wait_for('Node 4, Paused')
        program.act_on('Node 4, Paused', 'node.menu')
        program.activate('Isolate', ITEM_ROLES)
        program.wait_for('Node 4, Paused, group B')
        program.wait_for('Node 5, Leader, group A')
        program.act_on('Nodes', 'stage.heal')
        program.wait_for('Node 4, Paused')

    def test_bad_file_changes_nothing(self):
        with tempfile.TemporaryDirectory() as folder:
            path = os.path.join(folder, 'bad.elector')
            with open(path, 'w', encoding='utf-8') as file:
                file.write('[elector]\nversion=1\n[run]\nnodes=5\n[faults]\n1=2s crash 9\n')
            program = self.start(path)
            program.wait_for_part('bad.elector:6: there is no node 9: the nodes are 1 to 5')
            program.wait_for('Node 5 is in charge')
            program.activate('Close the message')

    @staticmethod
    def is_kept(folder, intervention):
        """Whether the program has written it down, to restore it after a crash."""
        for path in glob.glob(os.path.join(folder, 'elector', '*.elector')):
            with open(path, encoding='utf-8') as file:
                if intervention in file.read():
                    return True
        return False

    def test_killed(self):
        """What was done a while ago is there again after the program was killed."""
        state = tempfile.TemporaryDirectory()
        self.addCleanup(state.cleanup)
        program = self.start(state=state.name)
        program.wait_for('Node 5 is in charge')
        program.activate('Pause')
        program.wait_until_paused()
        program.activate('Node 5, Leader')
        program.wait_for('Node 5, Down')
        program.wait(lambda: self.is_kept(state.name, 'crash 5'))
        program.process.kill()
        program.process.wait()
        program = self.start(state=state.name)
        program.wait_for('Node 5 is in charge')
        program.activate('Restore')
        program.wait_for('Node 5, Down')
        program.wait_until_paused()

    def test_terminated(self):
        """Who logs out loses nothing, and is not offered a run in which nothing was done."""
        state = tempfile.TemporaryDirectory()
        self.addCleanup(state.cleanup)
        program = self.start(state=state.name)
        program.wait_for('Node 5 is in charge')
        program.process.terminate()
        self.assertEqual(program.process.wait(PATIENCE_S), 0)
        self.assertEqual(glob.glob(os.path.join(state.name, 'elector', '*')), [])
        program = self.start(state=state.name)
        program.activate('Node 5, Leader')
        program.wait_for('Node 5, Down')
        program.process.terminate()
        self.assertEqual(program.process.wait(PATIENCE_S), 0)
        self.assertTrue(self.is_kept(state.name, 'crash 5'))

    def test_branches(self):
        program = self.start()
        program.wait_for('Node 5 is in charge')
        program.activate('Pause')
        program.wait_until_paused()
        program.activate('Node 5, Leader')
        program.wait_for('Node 5, Down')
        program.act('win.step-back')
        program.wait_for('Node 5, Leader')
        program.activate('Node 4, Follower')
        program.wait_for('Node 4, Down')
        program.wait_for('2 branches')
        program.act('win.undo')
        program.wait_for('Node 4, Follower')
        program.act('win.redo')
        program.wait_for('Node 4, Down')

    def test_scenario_of_the_library(self):
        program = self.start(os.path.join(os.environ['ELECTOR_DATADIR'], 'scenarios', 'split-brain.elector'))
        program.wait_for('Node 2 is cut off from node 5, and neither has stepped down.')


@unittest.skipIf(shutil.which('xdotool') is None, 'xdotool is not installed')
class Keyboard(unittest.TestCase):
    def setUp(self):
        self.program = Program()
        self.addCleanup(self.program.end)
        self.program.wait_for_part('All nodes follow node 5')  # At time 0, a click on a node would start the run.
        self.hands = Hands(self.program)

    def wait_for_page(self, name):
        self.program.wait(lambda: self.program.has_state(name, pyatspi.STATE_PRESSED)
                          or self.program.has_state(name, pyatspi.STATE_CHECKED))

    def look_elsewhere(self):
        """Keys are handled in order: once another page was shown, those before are, too."""
        self.hands.press('alt+1')
        self.wait_for_page('Learn')
        self.hands.press('alt+2')
        self.wait_for_page('Simulate')

    def wait_for_start(self, at_start):
        """The clock says where the run is."""
        clock = self.program.wait_for('Go to')
        self.program.wait(lambda: any(part.name == '0.000 s' for part in walk(clock)) == at_start)

    def test_time(self):
        program, hands = self.program, self.hands
        program.wait_for('Pause')
        self.wait_for_start(False)
        hands.press('space')
        program.wait_for('Resume')
        hands.press('ctrl+r')
        self.wait_for_start(True)
        program.wait_for('Start')
        hands.press('period', 'period')
        self.wait_for_start(False)
        hands.press('comma')
        self.look_elsewhere()
        self.wait_for_start(False)
        hands.press('comma')
        self.wait_for_start(True)
        hands.press('ctrl+z')
        self.wait_for_start(False)
        hands.press('space')
        program.wait_for('Pause')

    def test_heal_without_focus(self):
        """Drawing a partition does not move the focus to the stage."""
        self.hands.drag('Nodes', (0.02, 0.6), (0.98, 0.6))
        self.program.wait_for_part('group B')
        self.hands.press('shift+h')
        stage = self.program.wait_for('Nodes')
        self.program.wait(lambda: not any('group B' in node.name for node in walk(stage)))

    def test_ends_from_node(self):
        self.wait_for_start(False)
        self.hands.click('Node 1, Follower')
        self.program.wait_for('Node 1, Down')
        self.hands.press('Home')
        self.wait_for_start(True)
        self.hands.press('End')
        self.wait_for_start(False)

    def test_nodes(self):
        program, hands = self.program, self.hands
        hands.press('space')
        program.wait_until_paused()
        watch = FocusWatch(program)
        self.addCleanup(watch.end)
        first = name = watch.press(hands, 'Tab')
        while name != 'Node 1, Follower':
            name = watch.press(hands, 'Tab')
            self.assertNotEqual(name, first, 'Tab came round without the stage')
        program.wait(lambda: program.has_state('Node 1, Follower', pyatspi.STATE_FOCUSED))
        hands.press('Tab')
        program.wait(lambda: program.has_state('Node 2, Follower', pyatspi.STATE_FOCUSED))
        hands.press('Return')
        program.wait_for('Node 2, Down')
        hands.press('Return')
        program.wait_for('Node 2, Candidate')
        hands.press('Down')
        program.wait(lambda: program.has_state('Node 3, Follower', pyatspi.STATE_FOCUSED))
        hands.click('Node 5, Leader')
        program.wait_for('Node 5, Down')
        program.wait_for_part('Nobody is in charge')

    def test_space(self):
        """Space starts the run, and does nothing to the node that was clicked before."""
        program, hands = self.program, self.hands
        hands.press('space')
        program.wait_until_paused()
        hands.click('Node 5, Leader')
        program.wait_for('Node 5, Down')
        hands.press('space')
        program.wait_for('Pause')
        program.wait_for('Node 4 is in charge')
        program.wait_for('Node 5, Down')

        # The keys that move in time work while the clicked node has the focus.
        hands.press('ctrl+Left')
        hands.press('ctrl+Left')
        program.wait_for_part('Nobody is in charge')

    def step_back_and_forth(self):
        """The run is paused just after the crash of node 5."""
        self.hands.press('Left')
        self.program.wait_for('Node 5, Leader')
        self.hands.press('Right')
        self.program.wait_for('Node 5, Down')

    def test_readme(self):
        """All of the README's "Watch an election"."""
        program, hands = self.program, self.hands
        hands.click('Simulate')
        hands.click('Node 5, Leader')
        program.wait_for('Node 5, Down')
        hands.press('space')
        program.wait_until_paused()
        clock = program.wait_for('Go to')

        def read_clock():
            return next(float(part.name[:-2]) for part in walk(clock) if part.name.endswith(' s'))

        paused = read_clock()
        hands.press(*['Right'] * 10, 'Down')
        program.wait(lambda: read_clock() > paused)
        self.assertTrue(program.has_state('Node 5, Down', pyatspi.STATE_FOCUSED))
        hands.press(*['Left'] * 11)
        program.wait(lambda: read_clock() <= paused)
        hands.press(*['Right'] * 10, 'space')
        program.wait_for('Node 4 is in charge')
        program.wait_for_part('sender = 4')  # The steps have switched to This Step, which has values.
        program.wait_for('The cluster works.')

        hands.click('Node 5, Down')
        self.wait_for_calm()
        hands.drag('Nodes', (0.02, 0.6), (0.98, 0.6))
        program.wait_for_part('group B')
        program.wait_for_part('Two leaders')
        hands.click('Algorithm: Bully')
        program.wait_for('Hirschberg–Sinclair')
        watch = FocusWatch(program)
        self.addCleanup(watch.end)
        watch.press_until(hands, 'Down', 'Raft')  # GTK 4.8 reports wrong positions in a popover.
        hands.press('Return')
        program.wait_for('Algorithm: Raft')
        hands.press('space')
        program.wait_until_paused()

        hands.click('Learn')
        hands.click('Start the First Lesson')
        program.wait_for_part('Step 1 of')
        program.wait_until_paused()
        hands.press('Page_Down')
        program.wait_for_part('Step 2 of')
        hands.press('Page_Up')
        program.wait_for_part('Step 1 of')

    def test_arrows_after_a_click(self):
        """Left and Right step, whatever was clicked last."""
        program, hands = self.program, self.hands
        hands.press('space')
        program.wait_until_paused()
        hands.click('Node 5, Leader')
        program.wait_for('Node 5, Down')
        self.step_back_and_forth()
        for names in (['Simulate'], ['Diagram'], ['Node 5, the leader, crashes.'],
                      ['Filter by text', 'Nobody is in charge']):
            for name in names:
                hands.click(name)
            self.step_back_and_forth()
        hands.press('space')
        program.wait_for('Node 4 is in charge')

    def test_every_node_by_keyboard(self):
        program, hands = self.program, self.hands
        hands.press('space')
        program.wait_until_paused()
        watch = FocusWatch(program)
        self.addCleanup(watch.end)
        for node in range(1, 6):
            watch.press_until(hands, 'Tab', f'Node {node},')
            hands.press('Return')
            program.wait_for(f'Node {node}, Down')
        self.assertRegex(watch.press(hands, 'Right'), 'Node [1-4], Down')

    def read_header(self):
        """The texts of the header, and the name of its icon."""
        names = [one.name for one in walk(self.program.root)
                 if one.getRoleName() in ('label', 'image') or one.name == 'Nodes']
        return [name for name in names[names.index('Node 5 is in charge'):names.index('Nodes')]
                if name not in ('', 'GtkLabel')]  # GTK names an empty label after its type.

    def wait_for_calm(self):
        for name in 'Node 4, Follower', 'All nodes follow node 5.', 'The cluster works.':
            self.program.wait_for(name)

    def test_header_after_recovery(self):
        """Crashing and recovering the leader leaves no trace in the header."""
        program, hands = self.program, self.hands
        launch = ['Node 5 is in charge', 'The cluster works.', 'Guarantees', 'All nodes follow node 5.']
        # An earlier test may have left the pointer on the header, which then shows its button.
        hands.call(*hands.point_at(program.wait_for('Reset')))
        self.wait_for_calm()
        program.wait(lambda: self.read_header() == launch)
        for _ in range(size.scale(3)):
            hands.click('Node 5, Leader')
            program.wait_for('Node 4 is in charge')
            hands.click('Node 5, Down')
            self.wait_for_calm()
            program.wait(lambda: self.read_header() == launch)

    def test_space_after_a_click(self):
        """Space plays and pauses after a click on a control, and activates a control that Tab has reached."""
        program, hands = self.program, self.hands
        hands.click('Algorithm: Bully')
        program.wait_for('Hirschberg–Sinclair')
        hands.close_popup()
        hands.press('space')
        program.wait_until_paused()
        hands.click('Reset')
        program.wait_for('Start')
        hands.press('space')
        program.wait_for('Pause')
        hands.press('shift+Tab', 'Tab', 'space')
        program.wait_for('Start')

    def test_menu_of_a_node(self):
        program, hands = self.program, self.hands
        hands.press('space')
        program.wait_until_paused()
        hands.click('Node 4, Follower', button=3)
        program.wait(lambda: program.has_state('Crash', pyatspi.STATE_FOCUSED))
        hands.press('Down')
        program.wait(lambda: program.has_state('Pause', pyatspi.STATE_FOCUSED))
        hands.press('Return')
        program.wait(lambda: program.has_state('Node 4, Paused', pyatspi.STATE_FOCUSED))
        hands.press('p')
        program.wait(lambda: program.has_state('Node 4, Follower', pyatspi.STATE_FOCUSED))
        hands.press('shift+F10')
        program.wait(lambda: program.has_state('Crash', pyatspi.STATE_FOCUSED))
        hands.press('Escape')
        program.wait(lambda: program.has_state('Node 4, Follower', pyatspi.STATE_FOCUSED))
        hands.press('shift+Right')
        program.wait_for('Node 3, Follower, selected')
        hands.press('shift+i')
        program.wait_for('Node 4, Follower, group B, selected')
        program.wait_for('Node 3, Follower, group B, selected')
        hands.press('Escape')
        program.wait_for('Node 3, Follower, group B')

    def test_setup(self):
        program, hands = self.program, self.hands
        hands.press('space')
        program.wait_until_paused()
        hands.press('ctrl+comma')
        program.wait_for('no needless elections, in 10 minutes')
        rows = program.wait_for('Features').parent
        slider = pyatspi.findDescendant(rows, lambda it: it.getRole() == pyatspi.ROLE_SLIDER)
        hands.call(*hands.point_at(slider), 'click', '--repeat', '3', '5')
        hands.press('Tab', 'Tab', 'Tab', 'Left', 'Tab')
        program.wait(lambda: slider.description == '150 ms')  # The wheel has moved nothing.
        hands.call(*hands.point_at(slider), 'mousedown', '1', *hands.point_at(slider, (0.01, 0.5)))
        program.wait_for('200')  # messages a second, while the button is still down
        hands.call('mouseup', '1')

    def test_pages(self):
        program, hands = self.program, self.hands
        hands.press('alt+1')
        self.wait_for_page('Learn')
        hands.press('alt+2')
        self.wait_for_page('Simulate')

    def test_lists_of_the_lab(self):
        """Tab leaves the lists without changing the question, and the arrow keys lead from one to the other."""
        program, hands = self.program, self.hands
        hands.press('space', 'alt+4')
        self.wait_for_page('Lab')
        watch = FocusWatch(program)
        self.addCleanup(watch.end)
        watch.press_until(hands, 'Tab', 'Two nodes lead at once')
        self.assertEqual(watch.press(hands, 'Tab'), 'Open…')
        self.assertIn('Two nodes lead at once', watch.press(hands, 'shift+Tab'))
        self.assertIn('Algorithm', watch.press(hands, 'shift+Tab'))
        watch.press(hands, 'Tab')
        experiment = watch.press_until(hands, 'Down', 'Randomized timeouts')
        self.assertEqual(watch.press(hands, 'Tab'), 'Open…')
        self.assertEqual(watch.press(hands, 'shift+Tab'), experiment)
        watch.press_until(hands, 'Up', 'Two nodes lead at once')
        watch.press_until(hands, 'Up', 'What survives?')
        watch.press_until(hands, 'Tab', 'System: etcd')

    def test_shortcuts_and_quit(self):
        program, hands = self.program, self.hands
        hands.press('ctrl+question')
        hands.close_popup()
        hands.press('ctrl+q')
        self.assertEqual(program.process.wait(PATIENCE_S), 0)
        self.assertNotIn('CRITICAL', program.read_stderr())


@unittest.skipIf(shutil.which('xdotool') is None, 'xdotool is not installed')
class Logs(unittest.TestCase):
    def test_tab_passes_a_collapsed_expander(self):
        program = Program(os.path.join(TESTS, 'logs', 'diagnosis', 'recordings', 'etcd'))
        self.addCleanup(program.end)
        program.wait_for_part('Related lines')
        hands = Hands(program)
        watch = FocusWatch(program)
        self.addCleanup(watch.end)
        watch.press_until(hands, 'Tab', 'Related lines')
        self.assertEqual(watch.press_until(hands, 'Tab', 'Main menu'), 'Main menu')


if __name__ == '__main__':
    sys.exit(main())
