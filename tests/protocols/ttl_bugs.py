# SPDX-License-Identifier: GPL-3.0-or-later
"""Bugs as changes to ttl_lock.py, each with the property that it violates."""

NO_DEADLINE = "self.after(left, self.stop)", "pass"
BLIND_DELETE = "token):\n        if self.disk.key == (sender, token):", "token):\n        if True:"
BUGS = {
    "no deadline": ("single-leader", NO_DEADLINE),
    "blind delete": ("single-leader", BLIND_DELETE),
    "deadline from the answer": ("single-leader", ("sent + RENEW_DEADLINE - now", "LEASE_DURATION")),
    "no room for drift": ("single-leader", ("sent + RENEW_DEADLINE - now", "sent + LEASE_DURATION - now")),
    "never expires": ("availability", ("self.after(LEASE_DURATION, self.expire)", "pass")),
    "no expiry after a restart": ("availability", ("self.set_key(self.disk.key)", "pass")),
}
