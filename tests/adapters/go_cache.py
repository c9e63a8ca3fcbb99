# SPDX-License-Identifier: GPL-3.0-or-later
"""Lets the tests share the user's Go build cache, so that they compile the standard library at most once."""

import atexit
import functools
import os
import shutil
import subprocess
import tempfile


@functools.cache
def find():
    """Returns Go's own cache, or a temporary one where that cannot be written, as in a package build."""
    folder = subprocess.run(['go', 'env', 'GOCACHE'], capture_output=True, text=True).stdout.strip()
    if os.path.isabs(folder):
        try:
            os.makedirs(folder, exist_ok=True)
            tempfile.TemporaryFile(dir=folder).close()
            return folder
        except OSError:
            pass
    folder = tempfile.mkdtemp()
    atexit.register(shutil.rmtree, folder)
    return folder


def get_environment():
    return {**os.environ, 'GOCACHE': find()}
