#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Usage: locks.py ELECTOR-CLI DATA

Prints the CPU seconds, with those of Python, in which fuzz --first finds each bug of a lock with sessions. The target
is 10 s. It fails if a bug is missed, or if the account lacks the step that goes wrong."""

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


def main():
    cli, data = sys.argv[1:]
    source = pathlib.Path(data, "listings", "session_lock.py").read_text()
    for name, bug in session_bugs.BUGS.items():
        with tempfile.TemporaryDirectory() as folder:
            path = pathlib.Path(folder, "lock.py")
            path.write_text(session_bugs.plant(source, bug))
            before = os.times()
            search = subprocess.run([cli, "fuzz", "-a", path, "--first", "--format=json"], stdout=subprocess.PIPE,
                                    env={**os.environ, "ELECTOR_DATADIR": data, "LC_ALL": "C.UTF-8"}, check=False)
            after = os.times()
        seconds = after.children_user + after.children_system - before.children_user - before.children_system
        print(f"{name:42}{seconds:5.1f} s", flush=True)
        failure, = json.loads(search.stdout)["failures"]
        assert failure["property"] == bug.violated, failure
        assert any(re.search(bug.step, step["text"]) for step in failure["account"]["steps"]), failure


if __name__ == "__main__":
    main()
