# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs Elector on a recording."""

import json
import os
import subprocess

from systems import SYSTEMS


def load(folder):
    return json.loads((folder / "record.json").read_text())


def report(cli, folder, logs, form, *flags):
    command = [cli, "import", "--why", *flags, f"--format={form}", *logs]
    environment = {**os.environ, "TZ": "UTC", "LANGUAGE": "en"}
    result = subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True)
    if result.returncode != 0:
        raise RuntimeError(f"{folder}: elector-cli exited with {result.returncode}: {result.stderr.strip()}")
    return result.stdout


def diagnose(cli, folder, recording, logs=None):
    """Returns the JSON diagnosis of `logs`, or of all logs, in `folder`. Raises RuntimeError if Elector gives none."""
    if "actions" in recording:
        logs = logs or [f"{process}.log" for process in sorted(recording["runs"])]
        return {**json.loads(report(cli, folder, logs, "json", "--all")), "text": report(cli, folder, logs, "text")}
    logs = logs or SYSTEMS[recording["system"]].all_logs()
    answer = json.loads(report(cli, folder, logs, "json"))
    if recording.get("operation"):  # Only the text has the number of voters.
        answer["headline"] = report(cli, folder, logs, "text").partition("\n")[0]
    return answer
