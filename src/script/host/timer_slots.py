# SPDX-License-Identifier: GPL-3.0-or-later
"""Timers with arguments. Elector's timers have only names, so a method gets several, like "suspect.1" and "suspect.2",
and the node's state keeps the arguments of those that run."""

from __future__ import annotations

from problems import Limit

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any

# The member of the state that has the encoded arguments by the name of their timer.
KEY = '$timers'


def share_out(methods: list[str], count: int) -> dict[str, list[str]]:
    """Returns the names of each method's timers."""
    return {name: [f'{name}.{number + 1}' for number in range(count // len(methods))] for name in methods}


class TimerSlots:
    def __init__(self, names: dict[str, list[str]]) -> None:
        self._names = names
        self.calls: dict[str, Any] = {}

    def restore(self, calls: dict[str, Any]) -> None:
        self.calls = dict(calls)

    def assign(self, method: str, call: Any) -> str:
        """Returns the timer for a call. One that already has these arguments is restarted."""
        slots = self._names[method]
        for wanted in call, None:
            for slot in slots:
                if self.calls.get(slot) == wanted:
                    self.calls[slot] = call
                    return slot
        raise Limit(f'`{method}` already has {len(slots)} running timers, which is the limit. Stop those that are no '
                    'longer needed, or keep the deadlines in a dict and set one timer for the earliest.')

    def release(self, method: str, call: Any) -> list[str]:
        """Returns the timers to stop: the one with these arguments, or without a call all of the method."""
        slots = [slot for slot in self._names.get(method, ())
                 if slot in self.calls and call in (None, self.calls[slot])]
        for slot in slots:
            del self.calls[slot]
        return slots

    def take(self, timer: str) -> tuple[str, Any]:
        """Returns the method of a timer that fires, and its call or None."""
        return timer.partition('.')[0], self.calls.pop(timer, None)
