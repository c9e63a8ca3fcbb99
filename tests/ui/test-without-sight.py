#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks what a screen reader gets from the real program: a name for every control, and the key events.

    xrun -w test-without-sight.py ELECTOR"""

import os
import re
import shutil
import subprocess
import sys
import tempfile
import threading
import time
import unittest
from unittest import mock

from bus_driver import BUTTON_ROLES, ITEM_ROLES, PATIENCE_S, TESTS, GLib, Hands, Program, list_children, main, pyatspi
from gi.repository import Gio


class NewSession:
    """A session bus on which org.a11y.Status is that of at-spi2-core 2.61, without ScreenReaderEnabled."""

    INTERFACES = """<node>
        <interface name="org.a11y.Bus"><method name="GetAddress"><arg type="s" direction="out"/></method></interface>
        <interface name="org.a11y.Status"><property name="IsEnabled" type="b" access="read"/></interface></node>"""

    def __init__(self):
        reply = Gio.bus_get_sync(Gio.BusType.SESSION).call_sync(
            'org.a11y.Bus', '/org/a11y/bus', 'org.a11y.Bus', 'GetAddress', None, None, 0, 1000 * PATIENCE_S)
        self.daemon = subprocess.Popen(['dbus-daemon', '--session', '--nofork', '--nosyslog', '--print-address'],
                                       stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True)
        self.address = self.daemon.stdout.readline().strip()
        context = GLib.MainContext()
        context.push_thread_default()
        flags = Gio.DBusConnectionFlags.AUTHENTICATION_CLIENT | Gio.DBusConnectionFlags.MESSAGE_BUS_CONNECTION
        self.bus = Gio.DBusConnection.new_for_address_sync(self.address, flags)
        for interface in Gio.DBusNodeInfo.new_for_xml(self.INTERFACES).interfaces:
            self.bus.register_object('/org/a11y/bus', interface, lambda *args: args[-1].return_value(reply),
                                     lambda *args: GLib.Variant('b', True))
        context.pop_thread_default()
        self.bus.call_sync('org.freedesktop.DBus', '/', 'org.freedesktop.DBus', 'RequestName',
                           GLib.Variant('(su)', ('org.a11y.Bus', 0)), None, 0, 1000 * PATIENCE_S)
        self.loop = GLib.MainLoop(context)
        threading.Thread(target=self.loop.run, daemon=True).start()

    def end(self):
        self.loop.quit()
        self.daemon.terminate()
        self.daemon.communicate()


class Listener:
    """What Orca speaks by itself: announcements, and the description of the object that has the focus."""

    KINDS = ('object:state-changed:focused', 'object:property-change:accessible-description', 'object:announcement')

    def __init__(self):
        self.program = None
        self.focus = None
        self.heard = []
        pyatspi.Registry.registerEventListener(self.note, *self.KINDS)

    def note(self, event):
        if event.type == self.KINDS[0] and event.detail1:
            self.focus = event.source
            self.focus.clear_cache()
            self.heard.append(self.focus.description)
        elif event.type == self.KINDS[2] or (event.type == self.KINDS[1] and event.source == self.focus):
            self.heard.append(event.any_data)

    def has_heard(self, part):
        while GLib.MainContext.default().iteration(False):
            pass
        return part in ' '.join(self.heard)

    def wait_for(self, part):
        self.program.wait(lambda: self.has_heard(part))

    def end(self):
        pyatspi.Registry.deregisterEventListener(self.note, *self.KINDS)


CONTROL_ROLES = (*BUTTON_ROLES, *ITEM_ROLES, 'check box', 'check menu item', 'radio button', 'radio menu item',
                 'switch', 'combo box', 'entry', 'text', 'link', 'page tab', 'slider', 'spin button', 'table cell',
                 'row header')
# GTK calls these focusable, although Tab passes through them to their content.
PASSIVE_ROLES = ('scroll pane', 'filler', 'list', 'list box')
VALUE_ROLES = ('entry', 'text', 'slider', 'spin button')
# Orca names these when the focus enters them. They need no name, but must not have a bad one.
GROUP_ROLES = ('menu', 'list', 'list box', 'table', 'dialog', 'alert', 'frame')

# A class name, the underscore of a mnemonic, or the same words twice.
BAD_NAME = re.compile(r'\b(Gtk|Adw|Elector)[A-Z]|(^| )_[A-Za-z]|^(\D+) \3$')

QUESTION = """\
[elector]
version=1
title=A question
[lesson]
[step 1]
text=Node 5 leads.
ask=Will another node win an election within a second?
answer=yes-no
until=after 1s
judge=winner > 0
because=nothing fails.
"""

TASK = """\
[elector]
version=1
title=A task
[lesson]
[step 1]
text=Node 5 leads.
[step 2]
text=Now it fails.
task=Click node 5 to crash it.
wait=crash 5
until=after 1s
"""


def has_size(accessible):
    """GTK 4.8 also lists the pages that were never shown, whose widgets have no size yet."""
    return accessible.queryComponent().getExtents(pyatspi.WINDOW_COORDS).width > 0


def is_control(accessible, role, name):
    """New versions of GTK also call nameless panels focusable, such as the one around a pane's handle."""
    is_passive = role in PASSIVE_ROLES or (role == 'panel' and not name)
    return role in CONTROL_ROLES or (not is_passive and accessible.getState().contains(pyatspi.STATE_FOCUSABLE))


def is_good_name(name, role):
    return bool(name) and not BAD_NAME.search(name) and not (role in VALUE_ROLES and name[0].isdigit())


class Survey:
    """One walk of a tree: its badly named controls, and the buttons that open a popover or a menu."""

    def __init__(self, root):
        self.faults = set()
        self.openers = []
        self.visit(root, None, '')

    def visit(self, accessible, parent_role, path):
        role, name = accessible.getRoleName(), (accessible.name or '').strip()
        is_named = is_good_name(name, role)
        if (not is_named and (is_control(accessible, role, name) or role in GROUP_ROLES and name)
                and (role == 'link' or has_size(accessible))):  # A link in a text reports no size.
            self.faults.add(f'{role} “{name}” in {path}')
        # A menu button and a drop-down both have a button in them.
        if (role in BUTTON_ROLES and parent_role in (*BUTTON_ROLES, 'combo box') and has_size(accessible)
                and accessible.getState().contains(pyatspi.STATE_SENSITIVE)):
            self.openers.append(accessible)
        if role == 'scroll pane' and not has_size(accessible):
            return
        for child in list_children(accessible):
            self.visit(child, role, f'{path} > {name}'[-90:] if is_named else path)


def data_path(*names):
    return os.path.join(os.environ['ELECTOR_DATADIR'], *names)


@unittest.skipIf(shutil.which('xdotool') is None, 'xdotool is not installed')
class WithoutSight(unittest.TestCase):
    def start(self, *args):
        self.program = Program(*args)
        self.addCleanup(self.program.end)
        self.hands = Hands(self.program)
        self.window = self.program.wait_for_frame()
        self.opened = []

    def listen(self):
        listener = Listener()
        listener.program = getattr(self, 'program', None)
        self.addCleanup(listener.end)
        return listener

    def start_at_rest(self, *args):
        """With a screen reader nothing plays for long, so the program answers each query without a frame's delay."""
        listener = self.listen()
        self.start(*args)
        listener.program = self.program
        return listener

    def survey(self, root=None):
        return self.program.wait(lambda: Survey(root or self.window))

    def check(self, root=None):
        """Checks a tree, and returns its survey."""
        survey = self.survey(root)
        with self.subTest():
            self.assertFalse(survey.faults, '\n' + '\n'.join(sorted(survey.faults)))
        return survey

    def check_popup(self, owner, popup):
        """Checks the popover or menu that a function adds to the children of owner, and closes it."""
        n_children = owner.childCount
        popup()
        self.program.wait(lambda: owner.childCount > n_children and has_size(owner[n_children]))
        self.check(owner[n_children])
        self.hands.press('Escape')
        self.program.wait(lambda: owner.childCount == n_children)

    def check_with_popups(self, root=None):
        """Checks a tree, and the popovers and menus that were not yet opened. Returns the names of their buttons."""
        openers = [opener for opener in self.check(root).openers if opener not in self.opened]
        self.opened += openers
        for opener in openers:
            self.check_popup(opener.parent, lambda opener=opener: opener.queryAction().doAction(0))
        return [opener.name for opener in openers]

    def check_page(self, landmark):
        self.program.wait_for_part(landmark)
        return self.check_with_popups()

    def show_page(self, key, tab):
        self.hands.press('alt+' + key)
        self.program.wait(lambda: self.program.has_state(tab, pyatspi.STATE_SELECTED)
                          or self.program.has_state(tab, pyatspi.STATE_PRESSED))

    def leave_simulate(self):
        """Its popovers have a test of their own, and cannot be opened from another page."""
        self.start()
        self.program.act('win.toggle-play')
        self.opened = self.survey().openers

    def list_dialogs(self):
        return [window for window in self.program.root if window is not None and window != self.window]

    def check_dialog(self):
        """Checks the dialog that is opening, and closes it."""
        dialog = self.program.wait(self.list_dialogs)[0]
        self.program.wait(lambda: has_size(dialog))
        self.assertTrue(dialog.name, 'a dialog has no title')
        self.check(dialog)
        actions = dialog.queryAction()
        actions.doAction([actions.getName(i) for i in range(actions.nActions)].index('window.close'))
        self.program.wait(lambda: not self.list_dialogs())

    def make_file(self, name, text):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        path = os.path.join(folder.name, name)
        with open(path, 'w') as file:
            file.write(text)
        return path

    def test_names_in_dialogs(self):
        self.start()
        self.program.act('win.toggle-play')
        self.hands.press('ctrl+comma')
        for fold in ('More parameters', 'Features', 'Bugs', 'Sites, ids and seed'):
            self.program.wait_for(fold).queryAction().doAction(0)
        self.program.wait_for('no needless elections, in 10 minutes')
        self.check(self.program.wait_for('Features').parent)
        for action in ('win.export', 'win.make-slides', 'win.signs', 'win.run-program', 'win.help',
                       'win.show-help-overlay'):
            self.program.act(action)
            self.check_dialog()
        self.program.wait_for('Main menu')[0].queryAction().doAction(0)
        self.program.activate('About Elector', ITEM_ROLES)
        self.check_dialog()
        self.program.act_on('Node 4, Follower', 'node.menu')
        self.program.activate('Links…', ITEM_ROLES)
        self.check_dialog()

    def test_names_in_consent(self):
        with mock.patch.dict(os.environ, ELECTOR_TEST_CONSENT='1'):
            self.start(os.path.join(TESTS, 'compat', 'releases', '25a32a5b', 'failures', 'raft-starter-1.elector'))
        self.program.wait_for_part('Run it only if you trust its author')
        self.check(self.program.root)

    def test_names_in_simulate(self):
        self.start(data_path('scenarios', 'figure-8.elector'))
        self.program.act('win.toggle-play')
        self.hands.press('ctrl+d', 'ctrl+i')
        self.assertLessEqual({'Main menu', 'Client', 'Delay and Loss', 'Go to'}, set(self.check_page('Vote: ')))
        node = self.program.wait(lambda: self.program.find(lambda name: name.startswith('Node 1, '), BUTTON_ROLES))
        self.check_popup(node, lambda: self.program.act_on(node.name, 'node.menu'))

    def test_names_in_showdown_and_lab(self):
        self.leave_simulate()
        for key, tab in ('3', 'Showdown'), ('4', 'Lab'):
            self.show_page(key, tab)
            self.check_with_popups()
        row = self.program.wait(lambda: self.program.find(lambda name: name == 'Randomized timeouts', ('list item',)))
        row.parent.querySelection().selectChild(0)
        self.program.wait(lambda: self.program.find(lambda name: name == 'Run', BUTTON_ROLES))
        self.check()
        row = self.program.wait(lambda: self.program.find(lambda name: name == 'What survives?', ('list item',)))
        row.parent.querySelection().selectChild(0)
        self.program.wait_for_part('simulated runs')
        self.check()

    def test_names_in_learn(self):
        self.leave_simulate()
        self.hands.press('alt+1')
        self.program.activate('Pause Animation')
        self.check_page('Bully election')

    def test_names_in_exercise(self):
        self.leave_simulate()
        self.program.act('win.show-exercise')
        self.check_page('Rounds')

    def test_names_in_diagnosis(self):
        self.start(os.path.join(TESTS, 'logs', 'diagnosis', 'recordings', 'etcd'))
        self.check_page('Incidents and warnings')

    def test_names_in_lesson(self):
        self.start_at_rest(self.make_file('question.lesson', QUESTION))
        self.program.wait(lambda: self.program.find(lambda name: name == 'Yes', BUTTON_ROLES))
        self.check()

    def test_names_in_assignment(self):
        self.start_at_rest(data_path('assignments', 'bully.assignment'))
        self.program.wait_for_part('Hand In')
        self.check()

    def test_names_in_empty_logs_page(self):
        self.leave_simulate()
        self.program.act('win.diagnose-logs')
        self.check_page('Open Folder')

    def test_key_events_are_spoken(self):
        session = NewSession()
        self.addCleanup(session.end)
        with mock.patch.dict(os.environ, DBUS_SESSION_BUS_ADDRESS=session.address):
            self.start()
        self.program.wait_for('Node 5 is in charge')
        listener = self.listen()
        listener.wait_for('F2 says where things stand')
        self.program.activate('Node 5, Leader')
        listener.wait_for('Node 5, the leader, crashes. Nobody is in charge.')
        self.program.wait_until_paused()
        self.hands.press('F2')
        listener.wait_for('Nobody is in charge. The nodes will elect a leader by themselves.')
        self.assertFalse(listener.has_heard('Node 4 is in charge'))
        self.hands.press('space')
        listener.wait_for('ELECTION to higher nodes')
        while not listener.has_heard('Node 4 is in charge'):
            n_heard = len(listener.heard)
            self.hands.press('Page_Down')
            self.program.wait(lambda: listener.has_heard('') and len(listener.heard) > n_heard)
        listener.wait_for('The cluster works.')
        self.assertFalse(listener.has_heard('Click'))
        listener.heard.clear()
        self.hands.press('F2')
        listener.wait_for('Node 4 is in charge. The cluster works.')
        self.assertTrue(listener.has_heard('The cluster works.'))

    def test_description_of_the_focus(self):
        """Where messages are announcements, the focused node's description follows its state at once."""
        listener = self.start_at_rest()
        if tuple(int(part) for part in self.program.root.get_toolkit_version().split('.')[:2]) < (4, 14):
            self.skipTest('GTK has no announcements before 4.14')
        listener.wait_for('F2 says where things stand')
        self.hands.click('Node 5, Leader')
        node = self.program.wait_for('Node 5, Down')
        self.program.wait(lambda: node.clear_cache() or 'Enter recovers it.' in node.description)

    def test_leaving_the_mode(self):
        """An inspector listens as a screen reader does. The window says why it pauses, and can be told to play on."""
        self.start_at_rest()
        self.program.wait_for_part('Screen reader mode is on: playback pauses')
        self.program.wait_until_paused()
        self.program.act('win.leave-screen-reader-mode')
        self.program.activate('Node 5, Leader')
        self.program.act('win.toggle-play')
        self.program.wait_for('Node 4, Leader')

    def test_lagging_reader_hears_a_step_once(self):
        listener = self.start_at_rest(self.make_file('task.lesson', TASK))
        listener.wait_for('F2 says where things stand')
        self.hands.press('Return')
        time.sleep(2.5)  # The listener handles no event meanwhile.
        listener.wait_for('Now it fails.')
        self.hands.press('ctrl+F2')
        self.program.wait(lambda: listener.has_heard('') and 'F2 says' in listener.heard[-1])
        self.assertEqual(' '.join(listener.heard).count('Now it fails.'), 1)


if __name__ == '__main__':
    sys.exit(main())
