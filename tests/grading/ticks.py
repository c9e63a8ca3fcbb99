# SPDX-License-Identifier: GPL-3.0-or-later
"""Turns a program with timers into its tick-driven twin, which has one periodic timer and counts its ticks."""

import re

# A duration that begins between two ticks ends at the first tick that is later than its whole ticks. There is no
# randomness besides that of timers, so each node draws from a generator of its own.
COMMON = '''

class Node(Timed):
    ticking = False
    n_ticks = 0

    def __init__(self):
        self.due = {{}}
        super().__init__()

    def start(self):
        self.after({tick}, self.clock_tick)
        Timed.start(self)

    def recover(self):
        self.after({tick}, self.clock_tick)
        getattr(Timed, "recover", Timed.start)(self)

    def count_ticks(self, duration):
        if not isinstance(duration, tuple):
            return max(int(duration / {tick} + 1e-6) + (not self.ticking), 1)
        low, high = map(self.count_ticks, duration)
        draw = (self.id + 1) * 2654435761 * (2 * (self.disk.term or 0) + 1) ** 3 % 1000003
        return low + draw % (high - low + 1)

    def stop_timer(self, method):
        self.due.pop(method.__name__, None)

    def clock_tick(self):
        self.after({tick}, self.clock_tick)
        self.advance()
        self.ticking = True
        for name in sorted(self.due):
            if self.due.get(name) == self.n_ticks:
                del self.due[name]
                getattr(self, name)()
        self.ticking = False

    def set_timer(self, duration, method, routine=False):
        self.due[method.__name__] = self.n_ticks + self.count_ticks(duration)
        self.due = dict(sorted(self.due.items()))
'''

STYLES = {
    # Its states repeat.
    "countdown": "\n    def advance(self):\n        self.due = {name: left - 1 for name, left in self.due.items()}\n",
    # Its states never do.
    "clock": "\n    def advance(self):\n        self.n_ticks += 1\n",
}


def twin(source, style, milliseconds):
    source = re.sub(r"(?m)^class Node\b", "class Timed", source)
    source = source.replace("self.after(", "self.set_timer(").replace("self.cancel(", "self.stop_timer(")
    return source + COMMON.format(tick=milliseconds / 1000) + STYLES[style]
