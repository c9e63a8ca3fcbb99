#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Visits every page in each style, and fails on any warning: xrun -w test-newest-gtk.py ELECTOR PICTURES"""

import os
import sys
import tempfile
import unittest
from pathlib import Path

import tour

ELECTOR = sys.argv[1]
PICTURES = Path(sys.argv[2])


class Window(unittest.TestCase):
    def visit(self, label, size, **variables):
        with tempfile.TemporaryDirectory() as state:
            with tour.Program([ELECTOR], PICTURES, label, env={**os.environ, 'XDG_STATE_HOME': state, **variables}
                              ) as program:
                program.arrange(size)
                self.assertIn(program.visit_all(), range(900, 950) if size == tour.LARGE else range(400, 450))
                self.assertEqual(program.quit(), (0, ''))

    def test_light(self):
        self.visit('light', tour.LARGE)

    def test_dark(self):
        self.visit('dark', tour.LARGE, ADW_DEBUG_COLOR_SCHEME='prefer-dark')

    def test_small_high_contrast(self):
        self.visit('small', tour.SMALL, ADW_DEBUG_HIGH_CONTRAST='1')


if __name__ == '__main__':
    unittest.main(argv=[sys.argv[0], *sys.argv[3:]])
