# SPDX-License-Identifier: GPL-3.0-or-later
"""A server process that can be signalled and restarted, and that dies with the harness."""

import os
import signal
import subprocess
import threading
import time
from contextlib import suppress


class Process:
    """Appends the output of every run to one log. Start it from the main thread: it dies with the starting thread."""

    def __init__(self, command, folder, log, group, environment=None, user=None):
        credentials = [f"--regid={group}", "--clear-groups"] + ([f"--reuid={user}"] if user else [])
        self._command = ["setpriv", *credentials, "--pdeathsig=KILL", *map(str, command)]
        self._folder = folder
        self._log = log
        self._environment = {"PATH": os.environ["PATH"], "HOME": str(folder), "TZ": "UTC", **(environment or {})}
        self._child = None
        self.runs = []  # When each run "started", was "stopped" by SIGTERM or "killed" by SIGKILL, and "exited".

    def add_arguments(self, *arguments):
        """Extends the command of later runs."""
        self._command += arguments

    @property
    def pid(self):
        return self._child.pid

    @property
    def running(self):
        return self._child is not None and self._child.poll() is None

    def start(self):
        """Starts the process unless it is running."""
        if self.running:
            return
        self.runs.append({"started": time.time()})
        with open(self._log, "ab") as log:
            self._child = subprocess.Popen(self._command, cwd=self._folder, env=self._environment,
                                           stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        threading.Thread(target=self._note_exit, args=(self._child.pid, self.runs[-1]), daemon=True).start()

    @staticmethod
    def _note_exit(pid, run):
        with suppress(ChildProcessError):
            os.waitid(os.P_PID, pid, os.WEXITED | os.WNOWAIT)
        run["exited"] = time.time()

    def send(self, number):
        if self.running:
            if number == signal.SIGTERM:
                self.runs[-1].setdefault("stopped", time.time())
            elif number == signal.SIGKILL:
                self.runs[-1].setdefault("killed", time.time())
            self._child.send_signal(number)

    def wait(self, seconds=90):
        if self._child is not None:
            self._child.wait(seconds)

    def kill(self):
        self.send(signal.SIGKILL)
        self.wait()
