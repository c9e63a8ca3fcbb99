#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Usage: test-findings.py ELECTOR-CLI [TEST...]

The campaign lost-findings reports a loss, unless it is a listed false alarm."""

import contextlib
import importlib
import io
import json
import subprocess
import sys
import tempfile
from collections import Counter
from pathlib import Path

import command
import findings

NAME = "grade/chang-roberts/reads-the-ring"


class LostFindings(command.Case):
    def test_a_loss(self):
        with tempfile.TemporaryDirectory() as name:
            folder = Path(name)
            blind, alarms = folder / "elector-cli", folder / "alarms.txt"
            blind.write_text("""#!/bin/sh\necho '[{"checks": [{"outcome": "pass"}]}]'\n""")
            blind.chmod(0o755)
            (folder / "meson-info").mkdir()
            (folder / "meson-info/meson-info.json").write_text(json.dumps({"directories": {"source": name}}))
            for new, listed, status, words in ((command.CLI, "", 0, "running 0 of 1"),
                                               (blind, "", 1, f"LOST {NAME}: check 1 fails"),
                                               (blind, f"{NAME}: check 1 fails | a reason", 0, "false alarm"),
                                               (blind, f"{NAME}: check 1 fails", 2, "alarms.txt:1")):
                alarms.write_text(listed)
                result = subprocess.run([sys.executable, Path(__file__).with_name("lost-findings.py"), command.CLI, new,
                                         "--cache", folder, "--only", NAME, "--false-alarms", alarms],
                                        stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
                self.assertEqual(result.returncode, status, result.stdout)
                self.assertIn(words, result.stdout)

    def test_a_warning_about_another_member_is_a_loss(self):
        def warn(member):
            output = {"violations": [], "incidents": [], "warnings": [{"kind": "pause", "member": member}]}
            return {"logs/a": Counter(findings.read_diagnosis(output))}

        compare = importlib.import_module("lost-findings").compare
        for member, listed, n_lost in (("n1", "", 0), ("n2", "", 1), (None, "", 1), ("n2", "warning pause of n1", 0),
                                       ("n2", "warning pause of n3", 1), ("n2", "warning pause", 0)):
            with self.subTest(member=member, listed=listed), contextlib.redirect_stdout(io.StringIO()):
                self.assertEqual(compare(warn("n1"), warn(member), {f"logs/a: {listed}": ["a reason"]}), n_lost)

    def test_locks_and_logs_have_findings(self):
        for inputs, name, finding in ((findings.list_locks(), "lock/ttl/never-expires", "a violation"),
                                      (findings.list_logs(), "logs/reports/host/wrapper", "crash of e1")):
            item = next(item for item in inputs if item.name == name)
            self.assertIn(finding, findings.find(command.CLI, command.DATA, item))


if __name__ == "__main__":
    sys.exit(command.main())
