# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads what a lock states about itself, for the member "lock" of the reply to hello."""

from __future__ import annotations

from parameters import SECONDS_MAX
from source_index import SourceIndex, ast, dotted_name, walk

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any, Callable

    from program import Evaluation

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


def _looks_into_namespace(index: SourceIndex) -> bool:
    """vars() and locals() return the module's names only outside functions."""
    functions = index.nodes('FunctionDef', 'Lambda')
    return (any(node.id in ('globals', 'eval', 'exec') for node in index.nodes('Name'))
            or any(node.attr in ('__globals__', 'f_globals') or dotted_name(node) == 'sys.modules'
                   for node in index.nodes('Attribute'))
            or any(not call.args and not any(call in walk(function) for function in functions)
                   for call in index.calls('vars', 'locals')))


def _may_read(index: SourceIndex, name: str) -> bool:
    """Goes by names alone, and ignores scopes. A program that looks into its namespace may read any constant."""
    loaded = {node.id for node in index.nodes('Name') if type(node.ctx) is ast.Load}
    return name in loaded or name in index.strings() or _looks_into_namespace(index)


def describe_lock(evaluation: Evaluation) -> dict[str, Any]:
    """A program may use these names for its own purposes. The member "own" lists those whose value is no declaration,
    and those that it reads; script/lock.c decides what follows from that."""
    lock: dict[str, Any] = {'own': {}}
    for name, is_valid in _IS_VALID.items():
        if name not in evaluation.namespace:
            continue
        value = evaluation.namespace[name]
        if not is_valid(value):
            lock['own'][name.lower()] = 'invalid'
            continue
        lock[name.lower()] = value
        if _may_read(evaluation.index, name):
            lock['own'][name.lower()] = 'read'
    return lock
