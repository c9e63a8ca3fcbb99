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

from browser import FRAME, MEASURE_STEP, PHONE, PROJECTOR, SIDEWAYS, TIME_FRAMES, Browser  # noqa: E402


def export(lesson, page):
    """Returns the CPU time."""
    before = sum(os.times()[2:4])
    subprocess.run([sys.argv[1], 'lesson', lesson, '-o', page], stdout=subprocess.DEVNULL, check=True)
    return sum(os.times()[2:4]) - before


def list_excesses(browser, page, size):
    """Returns by how many pixels the text and the answers of each step exceed the screen when it opens."""
    browser.open(page, size)
    excesses = []
    for _ in browser.read('section'):
        excesses.append(browser.evaluate(MEASURE_STEP)['excess'])
        browser.evaluate("document.querySelector('#next').click()")
    return excesses


def measure(browser, page):
    frames, total, excesses = [], 0, {PHONE: [], SIDEWAYS: [], FRAME: []}
    for lesson in sorted(Path(sys.argv[2]).glob('lessons/*.lesson')):
        seconds = sorted(export(lesson, page) for _ in range(3))[1]
        total += page.stat().st_size
        for form, size in enumerate([PROJECTOR, PHONE]):
            browser.open(page, size)
            frames += browser.driver.execute_async_script(TIME_FRAMES, form)
        for size, values in excesses.items():
            values += list_excesses(browser, page, size)
        print(f'{lesson.stem:24}{seconds:6.2f} s{len(gzip.compress(page.read_bytes())) / 1e6:6.2f} MB after gzip')
    frames.sort()
    for size, values in excesses.items():
        print(f'{size[0]}×{size[1]}: {values.count(0)} of {len(values)} steps open without scrolling')
    print(f'All files: {total / 1e6:.1f} MB')
    print(f'{len(frames)} frames: median {frames[len(frames) // 2]:.1f} ms, 99th percentile '
          f'{frames[len(frames) * 99 // 100]:.1f} ms, longest {frames[-1]:.1f} ms, '
          f'{sum(time > 8 for time in frames)} above 8 ms')


if __name__ == '__main__':
    chromium = Browser()
    with chromium.driver, tempfile.TemporaryDirectory() as folder:
        measure(chromium, Path(folder) / 'page.html')
