# SPDX-License-Identifier: GPL-3.0-or-later
"""The built-in names that a program sees. They give good errors; only the sandbox gives security."""

from __future__ import annotations

import builtins
import sys

import recorder
from instrument import ANNOTATION_HOOK, LINE_HOOK, ORDER_HOOK, PARAMETER_HOOK
from libraries import Importer
from node_api import Disk
from ordered_sets import FrozenSet, Set, ordered
from problems import Problem

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any

# The built-ins that do not exist, with the reason. A program may use these names for its own variables.
REMOVED = {
    'id': '`id()` differs from run to run, so it is not available. The id of this node is `self.id`.',
    'open': '`open()` is not available: there are no files. What must survive a crash goes into `self.disk`.',
    'input': '`input()` is not available: a node gets its input as messages. For a setting, use a module constant.',
    'breakpoint': '`breakpoint()` is not available. Use `print(…)`, or step through the run.',
    'exit': '`exit()` is not available. To end a handler, use `return`.',
    'quit': '`quit()` is not available. To end a handler, use `return`.',
}


def _hash(value: object) -> int:
    if sys._getframe(1).f_code.co_name != '__hash__':
        raise Problem('`hash()` differs from run to run, so it is not available. Compare ids, or compute a number '
                      'from them.')
    return hash(value)


def _getattr(owner: object, name: str, *default: object) -> object:
    """A missing attribute of the disk reads as None, but an explicit default should still apply."""
    value = getattr(owner, name, *default)
    return default[0] if value is None and default and type(owner) is Disk else value


def _hasattr(owner: object, name: str) -> bool:
    return getattr(owner, name) is not None if type(owner) is Disk else hasattr(owner, name)


def _evaluate_annotation(function: Any, text: str) -> object:
    try:
        return function()
    except (Exception, Problem):
        return text


def make_builtins(importer: Importer, overrides: dict[str, Any]) -> dict[str, Any]:
    names = {name: value for name, value in vars(builtins).items()
             if name not in REMOVED and name not in ('__loader__', '__spec__')}
    names.update({
        '__import__': importer, 'print': recorder.print_remark, 'set': Set, 'frozenset': FrozenSet, 'hash': _hash,
        'getattr': _getattr, 'hasattr': _hasattr,
        LINE_HOOK: recorder.count_line, ORDER_HOOK: ordered, PARAMETER_HOOK: overrides.get,
        ANNOTATION_HOOK: _evaluate_annotation,
    })
    return names
