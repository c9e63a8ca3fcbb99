# SPDX-License-Identifier: GPL-3.0-or-later
"""Detects state outside self: globals, class attributes, default arguments, closures and function attributes."""

from __future__ import annotations

from ordered_sets import attributes_of
from plain_data import FunctionType
from problems import MODULE_NAME, Problem

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any

_ATOMS = (type(None), bool, int, float, str, bytes, range)
_MISSING = object()

CURE = ('Only what a node keeps in `self` is its own: other nodes would see this, and a crash would not reset it. '
        'Set an attribute of `self` in `__init__` instead.')


class HiddenIterator(Problem):
    def __init__(self, label: str, name: str) -> None:
        super().__init__(f'Hidden state: {label} is an iterator, which changes when it is used. {CURE}')
        self.name = name


class _Slots:
    """A view of an instance with slots that compares like a dict."""

    def __init__(self, instance: object) -> None:
        self._instance = instance

    def __eq__(self, other: object) -> bool:
        return attributes_of(self._instance) == other


def _is_special(name: object) -> bool:
    """Python and its libraries keep caches under names like __slotnames__ and _inverted_, which differ by version."""
    return isinstance(name, str) and len(name) > 2 and name[0] == name[-1] == '_' or name == '_abc_impl'


def _are_equal(first: object, second: object) -> bool:
    """The user's __eq__ runs only for an object that has been replaced, so its failure means a change too."""
    try:
        return first is second or bool(first == second)
    except (Exception, Problem):
        return False


class Watch:
    """Keeps a shallow copy of each mutable object that a program can reach, so that one comparison checks them all."""

    def __init__(self, namespace: dict[str, Any], node_class: type, modules: dict[str, Any],
                 host_classes: tuple[type, ...]) -> None:
        self._live: list[Any] = []
        self._copies: list[Any] = []
        # For a scope, the label has "{}" in the place of the name that changed.
        self._labels: list[str] = []
        self._instances: set[int] = set()  # Which of the live objects are the __dict__ of an instance.
        self._caches: list[Any] = []
        self._seen: set[int] = set()
        self._pending: list[tuple[Any, str, str]] = []

        self._add_scope(namespace, 'the global variable `{}`')
        self._add_scope(vars(node_class), 'the class attribute `Node.{}`')
        for cls in host_classes:
            self._add(vars(cls), dict(vars(cls)), f'the class attribute `{cls.__name__}.{{}}`')
        for name, module in modules.items():
            self._add(vars(module), dict(vars(module)), f'`{name}.{{}}`')
        for value, label, name in self._pending:
            if type(value) not in _ATOMS and id(value) not in self._seen:
                self._seen.add(id(value))
                self._visit(value, label, name)

    def _add(self, live: object, copy: object, label: str) -> None:
        self._live.append(live)
        self._copies.append(copy)
        self._labels.append(label)

    def _add_scope(self, scope: Any, label: str) -> None:
        self._add(scope, dict(scope), label)
        self._pending += [(value, label.replace('{}', name), name) for name, value in scope.items()
                          if not _is_special(name) or isinstance(value, FunctionType)]

    def _visit(self, value: Any, label: str, name: str) -> None:
        kind = type(value)
        parts: Any = ()
        if isinstance(value, type):
            if value.__module__ == MODULE_NAME:
                self._add_scope(vars(value), f'the class attribute `{value.__name__}.{{}}`')
                parts = value.__bases__
        elif kind is FunctionType:
            self._visit_function(value)
        elif isinstance(value, dict):
            self._add(value, dict(value), label)
            parts = [*value, *value.values()]
        elif isinstance(value, (list, set, bytearray)) or kind.__name__ == 'deque':
            self._add(value, value.copy(), label)
            parts = value
        elif isinstance(value, (tuple, frozenset)):
            parts = value
        elif isinstance(value, (staticmethod, classmethod)):
            parts = [value.__func__]
        elif isinstance(value, property):
            parts = [value.fget, value.fset, value.fdel]
        elif kind.__module__ == MODULE_NAME or kind.__name__ == 'SimpleNamespace':
            attributes = attributes_of(value)
            has_slots = attributes.keys() != getattr(value, '__dict__', {0: 0}).keys()
            if not has_slots:
                self._instances.add(len(self._live))
            self._add(_Slots(value) if has_slots else vars(value), attributes, label)
            parts = [kind, *(item for key, item in attributes.items() if not _is_special(key))]
        elif hasattr(kind, '__next__'):
            raise HiddenIterator(label, name)
        elif kind.__name__ == '_lru_cache_wrapper':
            self._caches.append(value)
            parts = [value.__wrapped__]
        elif kind.__name__ in ('partial', 'partialmethod'):
            parts = [value.func, *value.args, *value.keywords.values()]
        elif kind.__name__ in ('method', 'builtin_function_or_method', 'method-wrapper'):
            parts = [value.__self__, getattr(value, '__func__', None)]
        self._pending += [(part, label, name) for part in parts]

    def _visit_function(self, function: Any) -> None:
        name = function.__name__
        if function.__globals__.get('__name__') != MODULE_NAME:
            self._pending.append((getattr(function, '__wrapped__', None), f'`{name}`', name))
            return
        self._add_scope(vars(function), f'the function attribute `{name}.{{}}`')
        for default in (*(function.__defaults__ or ()), *(function.__kwdefaults__ or {}).values()):
            self._pending.append((default, f'a default argument of `{name}`', name))

        # The compiler keeps its own records in cells like __classdict__, the namespace of a class with its caches.
        for variable, cell in zip(function.__code__.co_freevars, function.__closure__ or ()):
            label = f'the variable `{variable}` in the closure of `{name}`'
            if cell == type(cell)():
                self._add(cell, type(cell)(), label)
            elif not (_is_special(variable) and isinstance(cell.cell_contents, (dict, set))):
                self._add(cell, type(cell)(cell.cell_contents), label)
                self._pending.append((cell.cell_contents, label, variable))

    def clear_caches(self) -> None:
        """Empties each functools.cache, so that a step does not depend on earlier ones."""
        for cache in self._caches:
            cache.cache_clear()

    def find_change(self) -> str | None:
        """Returns a description of something that has changed since the program was loaded."""
        if _are_equal(self._live, self._copies):
            return None
        for number, (live, copy, label) in enumerate(zip(self._live, self._copies, self._labels)):
            if _are_equal(live, copy):
                continue
            if '{}' not in label and number not in self._instances:
                return label
            for name in (*live, *copy):
                if not _is_special(name) and not _are_equal(live.get(name, _MISSING), copy.get(name, _MISSING)):
                    return label.replace('{}', str(name))
            self._copies[number] = dict(live)
        return None
