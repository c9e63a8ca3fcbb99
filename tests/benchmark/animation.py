#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures GIF exports: animation.py ELECTOR_CLI"""

import os
import sys
import tempfile
from pathlib import Path

from PIL import Image, ImageSequence

FAULTS = [f'--fault={2 * i + 5}s {"recover" if i % 2 else "crash"} 5' for i in range(56)]
RUNS = {
    'bully failover': ['leader-crash'],
    'ten times as long': ['leader-crash', *FAULTS, '--until=118s'],
    'Raft with logs': ['stale-log'],
    'partition': ['partition-raft'],
}


def export(arguments, path):
    """Returns the resources that it used."""
    process = os.posix_spawn(sys.argv[1], [sys.argv[1], 'draw', *arguments, '-o', path], os.environ)
    _, status, usage = os.wait4(process, 0)
    assert status == 0
    return usage


def main(folder):
    # A child's peak memory includes that of its parent, so all exports precede the decoding.
    usages = {name: export(arguments, folder / f'{name}.gif') for name, arguments in RUNS.items()}
    print(f'{"":20}{"plays":>8}{"CPU":>9}{"memory":>10}{"file":>10}')
    for name, usage in usages.items():
        path = folder / f'{name}.gif'
        with Image.open(path) as animation:
            seconds = sum(frame.info['duration'] for frame in ImageSequence.Iterator(animation)) / 1000
        print(f'{name:20}{seconds:6.0f} s{usage.ru_utime + usage.ru_stime:7.1f} s'
              f'{usage.ru_maxrss * 1024 / 1e6:7.1f} MB{path.stat().st_size / 1e6:7.1f} MB')


if __name__ == '__main__':
    with tempfile.TemporaryDirectory() as temporary:
        main(Path(temporary))
