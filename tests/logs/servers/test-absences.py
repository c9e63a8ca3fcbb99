# SPDX-License-Identifier: GPL-3.0-or-later
"""Scores the absences in the diagnosis of each stored recording against its record: test-absences.py ELECTOR_CLI"""

import sys
import unittest
from pathlib import Path

import conformance
import diagnosis
import mistakes
import sequence_oracle

CLI = Path(sys.argv.pop(1)).resolve()
RECORDINGS = Path(__file__).resolve().parent.parent / "diagnosis" / "recordings"


class Absences(unittest.TestCase):
    def test_no_absence_is_false(self):
        folders = sorted(path.parent for path in RECORDINGS.glob("*/record.json"))
        self.assertGreater(len(folders), 7)
        for folder in folders:
            with self.subTest(folder.name):
                recording = diagnosis.load(folder)
                oracle, answer = sequence_oracle.load(folder, recording), diagnosis.diagnose(CLI, folder, recording)
                answer["text"] = diagnosis.report(CLI, folder, oracle.system.all_logs(), "text")
                findings = conformance.judge(oracle, answer, conformance.ABSENCES)
                self.assertIn("right", [finding.verdict for finding in findings])
                self.assertEqual([finding.details for finding in findings if finding.verdict == "false"], [])
                self.assertEqual(list(mistakes.running_called_down(oracle, answer)), [])


if __name__ == "__main__":
    unittest.main()
