#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests the shard format, and the cluster recipes of the manual: test-shards.py ELECTOR_CLI"""

import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

import command

ROOT = pathlib.Path(__file__).resolve().parents[2]
RELEASES = ROOT / 'tests/compat/releases'

EXPERIMENT = '''[elector]
version=1
title=Größe "quoted" \x1f
[experiment]
measure=downtime
algorithms=raft
sweep=loss
values=0%,100%
crash=3s
runs=7
'''


def find_code_block(start):
    pages = 'docs/experiments.md', 'data/man/elector-experiment.5'
    text = ''.join((ROOT / page).read_text('utf-8') for page in pages)
    blocks = re.findall(r'^(?:```sh|\.Bd [^\n]*)\n(.*?)^(?:```|\.Ed)', text, re.M | re.S)
    (block,) = [block for block in blocks if block.startswith(start)]
    return block


class ShardCase(command.Case):
    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.folder = pathlib.Path(scratch.name)

    def output(self, *arguments):
        status, output, errors = command.call(*arguments, cwd=self.folder)
        self.assertEqual((status, errors), (0, b''), arguments)
        return output

    def shell(self, script, **variables):
        environment = {**os.environ, 'PATH': os.path.dirname(command.CLI) + os.pathsep + os.environ['PATH'],
                       'HOME': str(self.folder), 'SHELL': '/bin/sh', **variables}
        return subprocess.run(['sh', '-ec', script], cwd=self.folder, env=environment, stdin=subprocess.DEVNULL,
                              stdout=subprocess.PIPE, check=True).stdout


class Cluster(ShardCase):
    """The recipes run as documented, except with fewer runs."""

    def load_recipe(self, start):
        script, count = re.subn(r'--runs=\d+', '--runs=21', find_code_block(start))
        self.assertEqual(count, 1)
        return script

    def list_shards(self):
        return sorted(path.name for path in self.folder.glob('shard-*.json'))

    def assert_same_as_one_process(self):
        self.assertEqual(len(self.list_shards()), 8)
        for option in '--format=text', '--format=csv', '--format=json':
            self.assertEqual(self.output('merge', option, *self.list_shards()),
                             self.output('experiment', 'raft-timeouts', '--runs=21', option))

    def test_parallel(self):
        if shutil.which('parallel') is None:
            self.skipTest('GNU parallel is not installed')
        printed = self.shell(self.load_recipe('parallel '), PARALLEL='--will-cite')
        self.assertEqual(printed, self.output('experiment', 'raft-timeouts', '--runs=21'))
        self.assert_same_as_one_process()

    def test_slurm(self):
        script = self.load_recipe('#!/bin/sh\n#SBATCH')
        first, last = map(int, re.search(r'^#SBATCH --array=(\d+)-(\d+)$', script, re.M).groups())
        for task in range(first, last + 1):
            self.shell(script, SLURM_ARRAY_TASK_ID=str(task))
        self.assert_same_as_one_process()

        for task, message in (3, 'shard 3 of 8 is missing'), (5, 'shards 3,5 of 8'), (6, 'shards 3,5-6 of 8'):
            (self.folder / f'shard-{task}.json').unlink()
            self.assert_refused('merge', *self.list_shards(), words=[message], cwd=self.folder)


class Format(ShardCase):
    def setUp(self):
        super().setUp()
        (self.folder / 'loss.elector').write_text(EXPERIMENT, encoding='utf-8')
        self.text = self.output('experiment', 'loss.elector', '--shard=1/1').decode()

    def merge(self, data):
        (self.folder / 'shard').write_bytes(data)
        return self.output('merge', '--format=json', 'shard')

    def assert_damaged(self, text, *words):
        (self.folder / 'shard').write_bytes(text.encode(errors='surrogateescape'))
        self.assert_refused('merge', 'shard', words=words, cwd=self.folder)

    def test_each_value_is_that_of_its_seed(self):
        shard = command.parse_object(self.output('experiment', 'loss.elector', '--seed=10', '--shard=2/2'))
        self.assertEqual({**shard, 'version': None, 'settings': None}, {
            'elector_shard': 2, 'version': None, 'experiment': str(self.folder.resolve() / 'loss.elector'),
            'text': EXPERIMENT, 'measure': 'downtime', 'unit': 'us', 'runs': 7, 'seed': 10, 'shard': 2, 'shards': 2,
            'first_seed': 13, 'settings': None})
        healthy, lossy = shard['settings']
        self.assertEqual((healthy['late'], lossy['late']), ([], [0, 1, 2, 3]))
        alone = [json.loads(self.output('experiment', 'loss.elector', '--runs=1', f'--seed={seed}', '--format=json'))
                 for seed in range(13, 17)]
        self.assertEqual(healthy['values'], [rows[0]['max_us'] for rows in alone])

    def test_large_seed(self):
        arguments = ['experiment', 'loss.elector', f'--seed={2**64 - 2000000}']
        self.assertEqual(self.merge(self.output(*arguments, '--shard=1/1')), self.output(*arguments, '--format=json'))

    def test_ascii_locale(self):
        self.assertEqual(self.shell('elector-cli experiment loss.elector --shard=1/1', LC_ALL='C').decode(), self.text)

    def test_rewritten_by_other_tools(self):
        expected = self.output('experiment', 'loss.elector', '--format=json')
        shard = json.loads(self.text)
        reordered = {**shard, 'settings': shard['settings'][::-1], 'host': 'node17'}
        for data in (self.text.encode('utf-8-sig'), self.text.encode('utf-16'),
                     self.text.replace('\n', '\r\n').encode(), json.dumps(reordered, sort_keys=True).encode()):
            self.assertEqual(self.merge(data), expected)

    def test_damage_is_located_by_line(self):
        n_lines = self.text.count('\n')
        self.assert_damaged('', 'shard:1: ', 'near end of file')
        self.assert_damaged('\nLoading module gcc/12\n' + self.text, 'shard:2: ', 'Loading')
        self.assert_damaged(self.text + 'Job finished\n', f'shard:{n_lines + 1}: ', 'Job')
        self.assert_damaged(self.text * 2, f'shard:{n_lines + 1}: ', 'end of file expected')
        self.assert_damaged(self.text[:self.text.index('"runs"')], 'shard:8: ', 'near end of file')
        self.assert_damaged(self.text.replace('"runs": 7', '"runs": ?'), 'shard:8: ', "'?'")
        self.assert_damaged(self.text.replace('"runs"', '"\udcff"'), 'shard:8: ', 'UTF-8')
        self.assert_damaged('{"a":' * 100000, 'shard:1: ', 'depth')
        self.assert_damaged('(' * 100000, 'shard:1: ', 'column')
        self.assert_damaged('[]', 'not a shard')

    def test_damage_is_located_by_field(self):
        shard = json.loads(self.text)
        for field, value, message in (
                ('elector_shard', 3, 'version 3'), ('runs', 0, 'runs: '), ('runs', 7.5, 'runs: '),
                ('runs', 8, 'values: expected 8, found 7'), ('seed', 2**64 - 1, 'seed: '), ('seed', -1, 'seed: '),
                ('shard', 2, 'shard: 2 '), ('shards', 10**6, 'shards: '), ('text', '[elector]', 'text: '),
                ('measure', 'elected', 'measure: '), ('settings', None, 'settings: '), ('settings', [1], 'settings[0]'),
                ('settings', shard['settings'][:1], '“raft loss=100%” is missing'),
                ('settings', shard['settings'] * 2, 'twice')):
            self.assert_damaged(json.dumps({**shard, field: value}), message)
        for field, value, message in (
                ('values', [1, 2, 'x'], 'settings[1].values[2]'), ('values', [1] * 6 + [-1], 'values[6]'),
                ('values', [10**18] * 7, 'values[0]'), ('late', [7], 'late[0]'), ('by_type', {'NONE': 1}, 'by_type[0]'),
                ('by_type', [], 'settings[1].by_type')):
            settings = [shard['settings'][0], {**shard['settings'][1], field: value}]
            self.assert_damaged(json.dumps({**shard, 'settings': settings}), message)

    def test_damage_in_older_formats(self):
        for release in '47fa99e', '17fcaea5':
            text = (RELEASES / release / 'shards/raft-wan/1').read_text(encoding='utf-8')
            self.assert_damaged('Welcome\n' + text, 'shard:1: ', 'Welcome')
            self.assert_damaged(text + 'Goodbye\n', 'not a whole shard')
            self.assert_damaged(text[:40], 'not a whole shard')
            self.assert_damaged(text.replace('[0,', '[', 1), 'counts')
        self.assert_damaged(text.replace('nothing', '?'), 'shard:1: ', 'column 23')

    def test_mixed_releases(self):
        (self.folder / 'new').write_bytes(self.output('experiment', 'raft-wan', '--runs=5', '--shard=2/2'))
        status, output, errors = command.call('merge', RELEASES / '17fcaea5/shards/raft-wan/1', self.folder / 'new')
        self.assertEqual(status, 0)
        self.assertIn(b'two-failed', output)
        self.assertIn(b'different releases', errors)

        # The first release measured something else under this name.
        (self.folder / 'new').write_bytes(self.output('experiment', 'raft-timeouts', '--runs=3', '--shard=2/2'))
        self.assert_refused('merge', RELEASES / '47fa99e/shards/raft-timeouts/1', self.folder / 'new',
                            words=['different releases', 'different experiments'])


if __name__ == '__main__':
    sys.exit(command.main())
