#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Usage: locks.py ELECTOR-CLI DATA

Prints the CPU seconds, with those of Python, in which fuzz --first finds each bug of a lock with sessions. The target
is 10 s. It fails if a bug is missed, or if the account lacks the step that goes wrong. The last line is the
whole search of the correct example."""

import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).parent.parent / "protocols"))

import session_bugs  # noqa: E402
import session_variants  # noqa: E402


def search(name, source):
    """Prints the time, and returns the failures."""
    cli, data = sys.argv[1:]
    with tempfile.TemporaryDirectory() as folder:
        path = pathlib.Path(folder, "lock.py")
        path.write_text(source)
        before = os.times()
        result = subprocess.run([cli, "fuzz", "-a", path, "--first", "--format=json"], stdout=subprocess.PIPE,
                                env={**os.environ, "ELECTOR_DATADIR": data, "LC_ALL": "C.UTF-8"}, check=False)
        after = os.times()
    seconds = after.children_user + after.children_system - before.children_user - before.children_system
    print(f"{name:42}{seconds:5.1f} s", flush=True)
    assert result.returncode in (0, 1), result
    return json.loads(result.stdout)["failures"]


def find(name, source, violated, pattern):
    failure, = search(name, source)
    assert failure["property"] == violated, failure
    assert any(re.search(pattern, step["text"]) for step in failure["account"]["steps"]), failure


def main():
    for name, source in session_variants.GAPS.items():
        find(name, source, "availability", "WATCHING")
    for name, bug in session_bugs.BUGS.items():
        find(name, session_bugs.plant(session_variants.EXAMPLE, bug), bug.violated, bug.step)
    assert search("no bug", session_variants.EXAMPLE) == []


if __name__ == "__main__":
    main()
