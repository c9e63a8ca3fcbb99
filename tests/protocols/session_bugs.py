# SPDX-License-Identifier: GPL-3.0-or-later
"""Bugs that are reported for locks on etcd, ZooKeeper and Consul, as changes to the candidate of session_lock.py."""

import typing

from session_variants import edit


class Bug(typing.NamedTuple):
    violated: str
    step: str  # a pattern for the step of the account that goes wrong
    faults: tuple  # of a run that shows the bug
    changes: dict[str, str]


FORGET_SESSION = "self.session = self.key = None"
TAKE_LOCK = "self.leader = self.id\n"
CREATE = 'self.ask("CREATE", key=self.key)'

# Node 2 gets the lock first, and node 3 waits.
CRASH = ("10s crash 2",)
CUT_OFF = ("5s cut 1-2",)
EXPIRY = (*CUT_OFF, "6s crash 3", "25s heal")

BUGS = {
    "reuses a dead session": Bug("availability", r"receives CREATE .* sends EXPIRED", EXPIRY, {
        FORGET_SESSION: "self.cancel(self.poll)\n            self.after(RETRY_PERIOD, self.retry)\n\n"
                        f"    def retry(self):\n        {CREATE}\n        self.after(RETRY_PERIOD, self.retry)"}),
    "ignores the notice of expiry": Bug("availability", r"receives EXPIRED [^.]*\. It ignores the message", EXPIRY, {
        f"self.disconnect()\n            self.queued = self.first = False\n            {FORGET_SESSION}": "pass"}),
    "never notices a lost connection": Bug("single-leader", r"timer “expire”.* gives the lease", CUT_OFF, {
        "self.after(left, self.disconnect)": "pass"}),
    "a request that timed out leaks the lock": Bug("availability", r"timer “time.out”.* sets key to .*-retry", CRASH, {
        "self.on_alive(sender, session, sent)":
            "self.on_alive(sender, session, sent)\n            self.after(5, self.time_out)\n\n"
            "    def time_out(self):\n        if self.session and self.leader != self.id:\n"
            '            self.key += "-retry"\n            self.queued = False'}),
    "a failed start keeps the lock": Bug("availability", r"receives FIRST .*the start failed", CRASH, {
        "connected = queued": "connected = failed = queued",
        TAKE_LOCK: "if not self.failed and self.session == 2:\n"
                   '                print("the start failed")\n                self.failed = True\n'
                   f"            if not self.failed:\n                {TAKE_LOCK}"}),
    "campaigns only once": Bug("availability", r"receives EXPIRED .* sets session to None", EXPIRY, {
        FORGET_SESSION: f"{FORGET_SESSION}\n            self.cancel(self.poll)"}),
}


def plant(source, bug):
    return edit(source, bug.changes)
