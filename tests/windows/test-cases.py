#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks on Linux that each case of transcript.py finds its input: test-cases.py ELECTOR_CLI [TEST...]"""

import json
import tempfile
import unittest
from pathlib import Path

import command
import fixtures
import transcript


def read_files(folder):
    return {path.relative_to(folder): path.read_bytes() for path in folder.rglob('*') if path.is_file()}


class Cases(unittest.TestCase):
    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.release = fixtures.unpack(fixtures.list_releases()[-1], Path(scratch.name))

    def test_the_folder_has_the_input_of_the_recorded_cases(self):
        """The compatibility tests run those cases on these files, so they need not run here."""
        with tempfile.TemporaryDirectory() as parent:
            folder = Path(parent, 'cases')
            transcript.prepare(folder)
            for source, copy in (self.release, folder), (transcript.TESTS / 'compat/inputs/logs', folder / 'logs'):
                missing = read_files(source).items() - read_files(copy).items()
                self.assertEqual(sorted(str(path) for path, _ in missing), [])

    def test_no_other_case_is_refused(self):
        recorded = json.loads((self.release / 'interface.json').read_text(encoding='utf-8'))['statuses']
        texts = transcript.record(command.CLI, [case for case in transcript.list_cases() if case not in recorded])
        self.assertRegex(texts.pop(transcript.REFUSED), '^status 2')
        for case, text in command.nonempty(texts.items()):
            with self.subTest(case):
                self.assertRegex(text, '^status [01]\n')


if __name__ == '__main__':
    raise SystemExit(command.main())
