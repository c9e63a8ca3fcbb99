# SPDX-License-Identifier: GPL-3.0-or-later
"""Drives the real program by keyboard and mouse alone, so that it needs no accessibility bus. Run it under xrun -w."""

import subprocess
import tempfile
import time

from PIL import Image, ImageChops, ImageGrab

PATIENCE_S = 300
LARGE = (1280, 800)
SMALL = (380, 640)

PAGES = {'learn': 'alt+1', 'showdown': 'alt+3', 'lab': 'alt+4', 'logs': 'alt+5', 'simulate': 'alt+2',
         'setup': 'ctrl+comma'}
DIALOGS = {'export': 'ctrl+e', 'shortcuts': 'ctrl+question', 'help': 'F1', 'open': 'ctrl+o'}


def xdotool(*arguments):
    return subprocess.run(['xdotool', *map(str, arguments)], text=True, capture_output=True, check=False).stdout


def list_windows():
    """The visible windows of the program, and its popovers."""
    return set(xdotool('search', '--onlyvisible', '--class', 'elector').split())


def get_size(window):
    fields = dict(line.split('=') for line in xdotool('getwindowgeometry', '--shell', window).split())
    return int(fields['WIDTH']), int(fields['HEIGHT'])


def get_change(before, after):
    """The share of pixels that differ."""
    return 1 - ImageChops.difference(before, after).convert('L').histogram()[0] / (before.width * before.height)


class Program:
    def __init__(self, command, pictures, label, **options):
        """Screenshots go to pictures/LABEL-NAME.png."""
        self.pictures = pictures
        self.label = label
        self.window = None
        self.size = None
        self.output = tempfile.TemporaryFile('w+')
        self.process = subprocess.Popen(command, stdout=self.output, stderr=self.output, **options)

    def __enter__(self):
        return self

    def __exit__(self, *exception):
        self.process.kill()
        self.process.wait()
        self.output.close()

    def read_output(self):
        self.output.seek(0)
        return self.output.read()

    def wait(self, condition, what):
        end = time.monotonic() + PATIENCE_S
        while not (result := condition()):
            if self.process.poll() is not None:
                raise AssertionError(f'the program ended with {self.process.returncode}:\n{self.read_output()}')
            if time.monotonic() > end:
                if self.size is not None:
                    self.grab().save(self.pictures / f'{self.label}-failure.png')
                raise AssertionError(f'waited in vain for {what}:\n{self.read_output()}')
            time.sleep(0.3)
        return result

    def grab(self):
        return ImageGrab.grab((0, 0, *self.size))

    def take_picture(self, name):
        """Waits until most of the picture stands still; a run may be playing. What is not yet drawn is black."""
        pictures = [self.grab()]

        def is_still():
            time.sleep(0.3)
            pictures[:] = [*pictures[-2:], self.grab()]
            return (len(pictures) == 3 and get_change(Image.new('RGB', self.size), pictures[-1]) > 0.95
                    and all(get_change(picture, pictures[-1]) < 0.03 for picture in pictures))

        self.wait(is_still, f'a still picture of {name}')
        pictures[-1].save(self.pictures / f'{self.label}-{name}.png')

    def arrange(self, size):
        [self.window] = self.wait(list_windows, 'the window')
        self.size = size
        xdotool('windowactivate', '--sync', self.window, 'windowsize', self.window, *size,
                'windowmove', self.window, 0, 0, 'mousemove', size[0] + 10, 0)
        self.wait(lambda: get_size(self.window) == size, f'a window of {size}')
        self.take_picture('start')

    def show(self, name, *action):
        """Does something that replaces the page."""
        before = self.grab()
        xdotool(*action)
        self.wait(lambda: get_change(before, self.grab()) > 0.1, name)
        self.take_picture(name)

    def open(self, name, *action):
        """Does something that opens a dialog or a popover, and returns that."""
        xdotool(*action)
        window = self.wait(lambda: list_windows() - {self.window}, name).pop()
        self.take_picture(name)
        return window

    def wait_closed(self):
        self.wait(lambda: list_windows() == {self.window} == {xdotool('getactivewindow').strip()}, 'the main window')

    def visit_all(self):
        """Visits every page and dialog, and returns the width of the Scenarios popover."""
        for name, key in PAGES.items():
            self.show(name, 'key', key)
        for name, key in DIALOGS.items():
            xdotool('windowactivate', '--sync', self.open(name, 'key', key), 'key', 'alt+F4')
            self.wait_closed()
        popover = self.open('scenarios', 'mousemove', 30, 28, 'click', 1, 'mousemove', 'restore')
        width = get_size(popover)[0]
        xdotool('key', 'alt+t')
        self.wait_closed()
        self.take_picture('exercise')
        return width

    def quit(self):
        """Returns the exit status, and all that the program has printed."""
        xdotool('key', 'ctrl+q')
        return self.process.wait(PATIENCE_S), self.read_output()
