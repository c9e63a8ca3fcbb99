# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads what a lock states about itself, for the member "lock" of the reply to hello."""

from __future__ import annotations

from parameters import SECONDS_MAX
from source_index import SourceIndex, ast, dotted_name, parse, walk

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any, Callable

    from program import Evaluation

_SECONDS_MIN = 0.001
_STORES_MAX = 999
_PURE_BUILTINS = ('abs', 'dict', 'float', 'int', 'isinstance', 'len', 'list', 'max', 'min', 'pow', 'print', 'range',
                  'round', 'sorted', 'str', 'sum', 'tuple', 'Exception', 'RuntimeError', 'ValueError')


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
    """Such a program may read any constant. vars() and locals() return the module's names only outside functions."""
    functions = index.nodes('FunctionDef', 'Lambda')
    return (any(node.id in ('globals', 'eval', 'exec') for node in index.nodes('Name'))
            or any(node.attr in ('__globals__', 'f_globals') or dotted_name(node) == 'sys.modules'
                   for node in index.nodes('Attribute'))
            or any(not call.args and not any(call in walk(function) for function in functions)
                   for call in index.calls('vars', 'locals')))


def _list_names(statement: Any, context: type) -> set[str]:
    return {node.id for node in walk(statement) if type(node) is ast.Name and type(node.ctx) is context}


def _only_binds_names(statement: Any, pure_functions: set[str], namespace: dict[str, Any]) -> bool:
    """Whether a statement can pass a value on only through the names that it binds, or as a function's result."""
    for node in walk(statement):
        kind = type(node)
        if kind is ast.Call:
            function = dotted_name(node.func) or ''
            if function not in pure_functions and not function.startswith('math.'):
                return False
        elif kind is ast.AugAssign:  # It changes a list in place.
            if type(namespace.get(dotted_name(node.target) or '')) not in (int, float):
                return False
        elif (kind in (ast.ClassDef, ast.Global, ast.Import, ast.ImportFrom)
              or (kind is ast.FunctionDef and (node is not statement or node.decorator_list))
              or (kind in (ast.Attribute, ast.Subscript) and type(node.ctx) is not ast.Load)
              or kind.__name__ == 'Match'):
            return False
    return True


def _find_reaching_names(evaluation: Evaluation) -> set[str]:
    """Returns the names whose values may reach the node's code. It goes by names alone, and ignores scopes.

    What a top-level statement reads counts, unless the statement only binds names and none of those counts. So
    `FAILOVER_TIME = 2 * HANDOVER_TIME` reads HANDOVER_TIME only if the node reads FAILOVER_TIME."""
    pure_functions = {name for name in _PURE_BUILTINS if name not in evaluation.namespace}
    inputs: dict[str, set[str]] = {}
    pending = set(evaluation.index.strings())
    for statement in parse(evaluation.index.text).body:  # The tree of the index is instrumented by now.
        loaded = _list_names(statement, ast.Load)
        if not _only_binds_names(statement, pure_functions, evaluation.namespace):
            pending |= loaded
        elif type(statement) is ast.FunctionDef:
            pure_functions.add(statement.name)
            inputs.setdefault(statement.name, set()).update(loaded)
        else:
            for name in _list_names(statement, ast.Store):
                inputs.setdefault(name, set()).update(loaded)
    reaching = set()
    while pending:
        name = pending.pop()
        reaching.add(name)
        pending |= inputs.pop(name, set())
    return reaching


def describe_lock(evaluation: Evaluation) -> dict[str, Any]:
    """A program may use these names for its own purposes. The member "own" lists those whose value is no declaration,
    and those that it reads; script/lock.c decides what follows from that."""
    lock: dict[str, Any] = {'own': {}}
    reaching = _find_reaching_names(evaluation) if _IS_VALID.keys() & evaluation.namespace.keys() else set()
    for name, is_valid in _IS_VALID.items():
        if name not in evaluation.namespace:
            continue
        value = evaluation.namespace[name]
        if not is_valid(value):
            lock['own'][name.lower()] = 'invalid'
            continue
        lock[name.lower()] = value
        if name in reaching or _looks_into_namespace(evaluation.index):
            lock['own'][name.lower()] = 'read'
    return lock
