#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures the export of each lesson, and its frames in Chromium: pages.py ELECTOR_CLI DATA"""

import gzip
import os
import subprocess
import sys
import tempfile
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent / 'export'))

from browser import PHONE, PROJECTOR, TIME_FRAMES, Browser  # noqa: E402


def export(lesson, page):
    """Returns the CPU time."""
    before = sum(os.times()[2:4])
    subprocess.run([sys.argv[1], 'lesson', lesson, '-o', page], stdout=subprocess.DEVNULL, check=True)
    return sum(os.times()[2:4]) - before


def measure(browser, page):
    frames, total = [], 0
    for lesson in sorted(Path(sys.argv[2]).glob('lessons/*.lesson')):
        seconds = sorted(export(lesson, page) for _ in range(3))[1]
        total += page.stat().st_size
        for form, size in enumerate([PROJECTOR, PHONE]):
            browser.open(page, size)
            frames += browser.driver.execute_async_script(TIME_FRAMES, form)
        print(f'{lesson.stem:24}{seconds:6.2f} s{len(gzip.compress(page.read_bytes())) / 1e6:6.2f} MB after gzip')
    frames.sort()
    print(f'All files: {total / 1e6:.1f} MB')
    print(f'{len(frames)} frames: median {frames[len(frames) // 2]:.1f} ms, 99th percentile '
          f'{frames[len(frames) * 99 // 100]:.1f} ms, longest {frames[-1]:.1f} ms, '
          f'{sum(time > 8 for time in frames)} above 8 ms')


if __name__ == '__main__':
    chromium = Browser()
    with chromium.driver, tempfile.TemporaryDirectory() as folder:
        measure(chromium, Path(folder) / 'page.html')
