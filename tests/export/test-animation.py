#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decodes exported GIFs with Pillow: test-animation.py ELECTOR_CLI [TEST...]"""

import io
import sys
from itertools import groupby
from pathlib import Path

from PIL import Image, ImageChops, ImageSequence

sys.path.insert(0, str(Path(__file__).resolve().parent.parent / 'cli'))

from command import DATA, Case, call, main  # noqa: E402

HEADLINE, CAPTION, LEGEND = (0, 0, 800, 38), (0, 40, 960, 80), (0, 512, 960, 540)
BETWEEN_NODES = (330, 210, 640, 370)


def list_changes(animation, box):
    """Returns what a part of the picture shows over time, without immediate repetitions."""
    parts = (frame.crop(box).convert('RGB').tobytes() for frame in ImageSequence.Iterator(animation))
    return [part for part, _ in groupby(parts)]


def list_durations(animation):
    return [frame.info['duration'] for frame in ImageSequence.Iterator(animation)]


def get_last_frame(animation):
    animation.seek(animation.n_frames - 1)
    return animation.convert('RGB')


class Animation(Case):
    def export(self, *arguments):
        status, output, errors = call('draw', *arguments, '--format=gif', '-o', '-')
        self.assertEqual(status, 0, errors)
        animation = Image.open(io.BytesIO(output))
        self.assertEqual((animation.format, animation.size, animation.info['loop']), ('GIF', (960, 540), 0))
        return animation

    def test_failover(self):
        animation = self.export('leader-crash', '--since=1218ms', '--until=1440ms')
        durations = list_durations(animation)
        self.assertEqual(min(durations), 40)
        self.assertEqual(sum(duration > 400 for duration in durations[:-1]), 3)  # a pause for each key event
        self.assertGreater(durations[-1], 2000)
        self.assertEqual([len(list_changes(animation, box)) for box in (CAPTION, LEGEND)], [4, 1])

    def test_heartbeats_have_no_flashing_names(self):
        animation = self.export('leader-crash', '--since=190ms', '--until=500ms')
        parts = list_changes(animation, BETWEEN_NODES)
        self.assertGreater(len(parts), 2)
        self.assertGreater(min(min(part[::3]) for part in parts), 60)  # Only text has so little red.

    def test_key_events_of_one_instant(self):
        animation = self.export('-n', '3', '-f', '1s crash 1', '-f', '1s loss 10%', '--since=1s', '--until=1001ms')
        self.assertEqual([len(list_changes(animation, box)) for box in (HEADLINE, CAPTION)], [1, 2])

    def test_changes_add_up(self):
        """The last frame does not depend on those before it, apart from the palette."""
        for name, until in ('leader-crash', 1300), ('stale-log', 1000), ('partition-raft', 2000):
            with self.subTest(name):
                one, other = (get_last_frame(self.export(name, f'--since={until - span}ms', f'--until={until}ms'))
                              for span in (30, 1))
                difference = ImageChops.difference(one, other).crop((0, 0, 960, 508)).convert('L')
                self.assertLess(difference.getextrema()[1], 48)
                self.assertEqual(one.getpixel((0, 0)), (255, 255, 255))

    def test_run_without_duration(self):
        self.assertEqual(self.export('-a', 'raft', '--until=0s').n_frames, 1)

    def test_limits(self):
        faults = [f'--fault={2 * i + 1}s {"recover" if i % 2 else "crash"} 5' for i in range(120)]
        self.assert_refused('draw', *faults, '--until=250s', '--format=gif', '-o', '-', words=['limit is 5', '--since'])
        self.export(*faults, '--since=249s', '--until=250s')
        self.assert_refused('draw', '-n', '33', '--until=1s', '--format=gif', '-o', '-', words=['32 nodes'])

    def test_readme(self):
        path = Path(DATA, 'screenshots/failover.gif')
        self.assertLessEqual(path.stat().st_size, 1_500_000)
        with Image.open(path) as animation:
            self.assertTrue(animation.is_animated)


if __name__ == '__main__':
    sys.exit(main())
