# SPDX-License-Identifier: GPL-3.0-or-later
"""What the tests of the log diagnosis share. They take the path of elector-cli as their first argument."""

import json
import lzma
import os
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "cli"))

import size  # noqa: E402, F401
from command import nonempty  # noqa: E402

CLI = os.path.abspath(sys.argv.pop(1))
HERE = Path(__file__).resolve().parent
RECORDINGS = HERE / "recordings"
STAMP = re.compile(r"^.{0,40}?(\d\d:\d\d:\d\d)", re.M)


def read_recording(name):
    """Returns the logs of a recording by file name."""
    return {path.name: path.read_text() for path in nonempty(sorted((RECORDINGS / name).glob("*.log")))}


def load(name):
    """Returns the logs of a folder in reports/whole by file name."""
    return {path.stem: lzma.decompress(path.read_bytes()).decode()
            for path in nonempty(sorted((HERE / "reports/whole" / name).glob("*.xz")))}


def read_made_up(name):
    """Returns the logs of a folder in reports/made-up by file name. They were composed, and not recorded."""
    return {path.name: path.read_text() for path in nonempty(sorted((HERE / "reports/made-up" / name).glob("*.log")))}


def seek(text, clock):
    """Returns the offset of the first line at or after a time of day, or the length of the log."""
    return next((stamp.start() for stamp in STAMP.finditer(text) if stamp[1] >= clock), len(text))


def call(files, *arguments, stdin=b""):
    """Runs `import --why` in a folder with these files. Without arguments that name logs, it passes all of them."""
    if all(argument.startswith("--") for argument in arguments):
        arguments += tuple(files)
    with tempfile.TemporaryDirectory() as folder:
        for name, content in files.items():
            path = Path(folder, name)
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_bytes(content if isinstance(content, bytes) else content.encode())
        environment = {**os.environ, "XDG_DATA_HOME": str(Path(folder, "data"))}
        result = subprocess.run([CLI, "import", "--why", *arguments], cwd=folder, env=environment, input=stdin,
                                capture_output=True, check=False)
    return result.returncode, result.stdout.decode(), result.stderr.decode()


class DiagnosisTest(unittest.TestCase):
    maxDiff = None

    def text(self, files, *arguments, stdin=b""):
        status, output, errors = call(files, *arguments, stdin=stdin)
        self.assertEqual((status, errors), (0, ""))
        return output

    def diagnose(self, files, *arguments, stdin=b""):
        return json.loads(self.text(files, "--format=json", *arguments, stdin=stdin))

    def refusal(self, files, *arguments):
        status, output, errors = call(files, *arguments)
        self.assertEqual((status, output), (2, ""))
        return errors


def changes(answer):
    return [(incident["old_leader"], incident["new_leader"], incident["cause"]) for incident in answer["incidents"]]


def settings(answer):
    return [setting for incident in answer["incidents"] for advice in incident["advice"]
            for setting in advice["settings"]]
