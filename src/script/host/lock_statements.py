# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads what a lock states about itself, for the member "lock" of the reply to hello."""

from __future__ import annotations

from parameters import SECONDS_MAX

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any, Callable

_SECONDS_MIN = 0.001
_STORES_MAX = 999


def _is_seconds(value: Any) -> bool:
    return type(value) in (int, float) and _SECONDS_MIN <= value <= SECONDS_MAX


def _is_seconds_or_range(value: Any) -> bool:
    is_pair = isinstance(value, (tuple, list)) and len(value) == 2
    return all(map(_is_seconds, value)) and value[0] <= value[1] if is_pair else _is_seconds(value)


_IS_VALID: dict[str, Callable[[Any], bool]] = {
    'LEASE_DURATION': _is_seconds_or_range,
    'RENEW_DEADLINE': _is_seconds_or_range,
    'RETRY_PERIOD': _is_seconds_or_range,
    'STORES': lambda value: type(value) is int and 0 < abs(value) <= _STORES_MAX,
    'FAILOVER_TIME': _is_seconds,
    'HANDOVER_TIME': _is_seconds,
    'NEEDS_TIMELY_ANSWERS': lambda value: type(value) is bool,
}


def describe_lock(namespace: dict[str, Any]) -> dict[str, Any]:
    """No value is an error here, because a saved run must still play. The member "invalid" names the constants whose
    value is no declaration; see script/lock.c."""
    lock: dict[str, Any] = {'invalid': {}}
    for name, is_valid in _IS_VALID.items():
        if name not in namespace:
            continue
        if is_valid(namespace[name]):
            lock[name.lower()] = namespace[name]
        else:
            lock['invalid'][name.lower()] = True
    return lock
