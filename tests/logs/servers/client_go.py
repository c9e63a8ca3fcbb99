# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures client-go's failovers after a stop and a kill, in virtual time, on the mock store of `client-go-lease`."""

import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

HERE = Path(__file__).resolve().parent
sys.path.append(str(HERE.parents[1] / "adapters"))
import client_go_lease  # noqa: E402

DELAY = "40ms..70ms"  # The latency of the mock store.
RUNS = 50


def measure(settings):
    """Returns the version, and the failover times in seconds by the id of the failure. Go downloads the library."""
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        shutil.copy(HERE / "client_go_exits.go", folder / "exits_test.go")
        client_go_lease.build(folder)
        result = subprocess.run([folder / "lease", "-test.run=TestExits", f"-test.count={RUNS}", "-test.failfast",
                                 *(f"-{setting}" for setting in settings)], capture_output=True, text=True)
    if result.returncode != 0:
        raise RuntimeError(f"client-go failed with {' '.join(settings)}:\n{result.stdout or result.stderr}")
    times = {}
    for failure, seconds in re.findall(r"(?m)^RESULT (\S+) (\S+)$", result.stdout):
        times.setdefault(failure, []).append(round(float(seconds), 3))
    return {"version": f"client-go {client_go_lease.VERSION.removeprefix('v')}", **times}
