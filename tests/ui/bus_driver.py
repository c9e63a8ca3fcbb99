# SPDX-License-Identifier: GPL-3.0-or-later
"""Drives the real program through the accessibility bus and the X server. The program's path is the first
argument of the command line."""

import os
import subprocess
import sys
import tempfile
import time

TESTS = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
sys.path.insert(0, os.path.join(TESTS, 'cli'))

import command  # noqa: E402
import size  # noqa: E402, F401

try:
    import pyatspi
    from gi.repository import Atspi, GLib
except ImportError:
    print('1..1\nok 1 all tests # SKIP python3-pyatspi is not installed')
    sys.exit(77)

ELECTOR = sys.argv[1]
PATIENCE_S = 300  # only what never comes takes so long, however busy the machine is
Atspi.set_timeout(1000 * PATIENCE_S, -1)

# What GTK 4.8, and what newer ones call them.
BUTTON_ROLES = ('push button', 'button', 'toggle button')
ITEM_ROLES = ('menu item',)


def main():
    """Runs the tests that the arguments after the program's path name, or all of them."""
    return command.run_tests(sys.argv[2:])


def list_children(accessible):
    """Iterating over an accessible would ask the program for the number of children again before each one."""
    children = (accessible.getChildAtIndex(i) for i in range(accessible.childCount))
    return (child for child in children if child is not None)


def walk(accessible):
    yield accessible
    for child in list_children(accessible):
        yield from walk(child)


class Program:
    """The program while it runs. What it does not save survives in a folder of its own, unless state names one."""

    def __init__(self, *args, state=None):
        self.stderr = tempfile.TemporaryFile('w+')
        self.folder = tempfile.TemporaryDirectory()
        environment = {**os.environ, 'XDG_STATE_HOME': state or self.folder.name}
        self.process = subprocess.Popen([ELECTOR, *args], stderr=self.stderr, env=environment)
        self.root = self.wait(self.find_root)

    def find_root(self):
        for application in pyatspi.Registry.getDesktop(0):
            if application is not None and application.name == 'elector':
                return application
        return None

    def wait(self, condition):
        """Waits until condition() gives something, and returns that."""
        end = time.monotonic() + PATIENCE_S
        while time.monotonic() < end:
            if self.process.poll() is not None:
                raise AssertionError(f'the program ended with {self.process.returncode}')
            began = time.monotonic()
            try:
                result = condition()
            except GLib.Error:  # an object has gone while it was read
                result = None
            if result:
                return result
            # A search of the whole tree keeps the program busy too, so most of the time is left to other work.
            time.sleep(min(max(0.05, 3 * (time.monotonic() - began)), 1))
        names = [o.name for o in walk(self.root) if o.name] if hasattr(self, 'root') else []
        raise AssertionError(f'waited in vain for {condition.__doc__ or condition}; there are {names}')

    def find(self, matches, roles=None):
        """The first object whose name matches, with one of roles if they are given."""
        for accessible in walk(self.root):
            if matches(accessible.name or '') and (roles is None or accessible.getRoleName() in roles):
                return accessible
        return None

    def wait_for(self, name):
        return self.wait(lambda: self.find(lambda other: other == name))

    def wait_until_paused(self):
        """The button says Start if the run was paused before its first event."""
        self.wait(lambda: self.find(lambda other: other in ('Start', 'Resume'), BUTTON_ROLES))

    def wait_for_part(self, part):
        return self.wait(lambda: self.find(lambda other: part in other))

    def wait_for_frame(self):
        return self.wait(lambda: self.find(lambda other: True, ('frame',)))

    def activate(self, name, roles=BUTTON_ROLES):
        """Presses the button of that name."""
        button = self.wait(lambda: self.find(lambda other: other == name, roles))
        button.queryAction().doAction(0)

    def act(self, action):
        """Activates an action of the window."""
        actions = self.wait_for_frame().queryAction()
        names = [actions.getName(i) for i in range(actions.nActions)]
        actions.doAction(names.index(action))

    def act_on(self, name, action):
        """Activates an action of what is called so."""
        actions = self.wait_for(name).queryAction()
        names = [actions.getName(i) for i in range(actions.nActions)]
        actions.doAction(names.index(action))

    def has_state(self, name, state):
        """Whether what is called so has one of pyatspi's states."""
        accessible = self.find(lambda other: other == name)
        return accessible is not None and accessible.getState().contains(state)

    def read_stderr(self):
        self.stderr.seek(0)
        return self.stderr.read()

    def end(self):
        self.process.terminate()
        self.process.wait()
        sys.stderr.write(self.read_stderr())
        self.stderr.close()
        self.folder.cleanup()


class Hands:
    """A keyboard and a pointer."""

    def __init__(self, program):
        self.program = program
        self.window = program.wait(self.find_window)['WINDOW']
        self.call('windowactivate', '--sync', self.window)

    @staticmethod
    def call(*args):
        return subprocess.run(['xdotool', *args], capture_output=True, text=True, check=True).stdout

    @staticmethod
    def search(title, *conditions):
        """The visible windows of that title."""
        result = subprocess.run(['xdotool', 'search', '--onlyvisible', *conditions, '--name', title],
                                capture_output=True, text=True, check=False)
        return result.stdout.split()

    def find_window(self):
        """Geometry and id of the program's window, or None. A busy X server may still show that of a program that has
        ended, and what pops up has a window with the same title for a while."""
        found = []
        for window in self.search('Elector$', '--all', '--pid', str(self.program.process.pid)):
            result = subprocess.run(['xdotool', 'getwindowgeometry', '--shell', window], capture_output=True, text=True,
                                    check=False)
            if result.returncode == 0:
                found.append(dict(line.split('=') for line in result.stdout.split()))
        return max(found, key=lambda window: int(window['WIDTH']) * int(window['HEIGHT']), default=None)

    def press(self, *keys):
        self.call('key', *keys)

    def close_popup(self):
        """Closes a menu or a dialog with Escape, and waits until its window is gone. Until then it has the
        keyboard, so the X server would send the next key to it too."""
        self.call('mousemove', '0', '0')  # A tooltip has a window too.
        self.program.wait(lambda: set(self.search('.')) - {self.window})
        self.press('Escape')
        self.program.wait(lambda: self.search('.') == [self.window])

    def click(self, name, button=1):
        """Clicks on the middle of what is called so."""
        self.call(*self.point_at(self.program.wait_for(name)), 'click', str(button))

    def drag(self, name, start, end):
        """Drags across what is called so. The points are shares of its width and height."""
        target = self.program.wait_for(name)
        middle = [(one + other) / 2 for one, other in zip(start, end)]
        self.call(*self.point_at(target, start), 'mousedown', '1', *self.point_at(target, middle),
                  *self.point_at(target, end), 'mouseup', '1')

    def point_at(self, target, shares=(0.5, 0.5)):
        """The command that moves the pointer into an accessible. Its place is told relative to the window's content,
        and the X window has a border for the shadow around that, as wide on one side as on the other."""
        frame = self.program.wait_for_frame()
        outer = self.program.wait(self.find_window)
        inner = frame.queryComponent().getExtents(pyatspi.WINDOW_COORDS)
        place = target.queryComponent().getExtents(pyatspi.WINDOW_COORDS)
        x = place.x + int(place.width * shares[0]) + (int(outer['WIDTH']) - inner.width) // 2
        y = place.y + int(place.height * shares[1]) + (int(outer['HEIGHT']) - inner.height) // 2
        return 'mousemove', '--window', outer['WINDOW'], str(x), str(y)
