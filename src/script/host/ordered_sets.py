# SPDX-License-Identifier: GPL-3.0-or-later
"""Sets that iterate in ascending order. They replace the built-in ones, whose order differs between processes."""

from __future__ import annotations

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Callable, Iterator
    from typing import Any

_NATURAL_ORDERS: tuple[set[type], ...] = ({int}, {str})


def attributes_of(value: object) -> dict[str, Any]:
    """Returns the attributes of an instance, whether they are in its __dict__ or in slots."""
    found = dict(getattr(value, '__dict__', ()))
    for cls in type(value).__mro__:
        if vars(cls).get('__slots__'):
            for name, member in vars(cls).items():
                if type(member).__name__ == 'member_descriptor' and hasattr(value, name):
                    found[name] = getattr(value, name)
    return found


def _order_key(value: Any) -> tuple[Any, ...]:
    """Orders values of any types."""
    if value is None:
        return (0,)
    if isinstance(value, (int, float)):
        return (1, value) if value == value else (2,)
    if isinstance(value, str):
        return (3, value)
    if isinstance(value, bytes):
        return (4, value)
    if isinstance(value, (tuple, list, set, frozenset)):
        return (5, isinstance(value, frozenset), [_order_key(item) for item in value])
    if hasattr(value, '_value_'):
        return (6, type(value).__name__, _order_key(value._value_))
    if callable(value):
        return (7, getattr(value, '__qualname__', ''))
    fields = value if isinstance(value, dict) else attributes_of(value)
    return (8, type(value).__name__, sorted(_order_key(item) for item in fields.items()))


def list_ascending(values: Any) -> list[Any]:
    """Lists a set or a frozenset of any class, without calling its own __iter__."""
    items = list(set.__iter__(values) if isinstance(values, set) else frozenset.__iter__(values))
    if len(items) > 1:
        items.sort(key=None if set(map(type, items)) in _NATURAL_ORDERS else _order_key)
    return items


class Set(set):  # type: ignore[type-arg]
    __slots__ = ()

    def __iter__(self) -> Iterator[Any]:
        size = len(self)
        for item in list_ascending(self):
            yield item
            if len(self) != size:
                raise RuntimeError('Set changed size during iteration')

    def __repr__(self) -> str:
        return '{' + ', '.join(map(repr, self)) + '}' if self else 'set()'

    def pop(self) -> Any:
        for item in self:
            self.remove(item)
            return item
        raise KeyError('pop from an empty set')


class FrozenSet(frozenset):  # type: ignore[type-arg]
    __slots__ = ()

    def __iter__(self) -> Iterator[Any]:
        return iter(list_ascending(self))

    def __repr__(self) -> str:
        return 'frozenset({' + ', '.join(map(repr, self)) + '})' if self else 'frozenset()'


def ordered(value: Any) -> Any:
    """Converts a built-in set, and returns any other value as it is."""
    kind = type(value)
    return Set(value) if kind is set else FrozenSet(value) if kind is frozenset else value


def _keep_order(method: Callable[..., Any]) -> Callable[..., Any]:
    return lambda *operands: ordered(method(*operands))


def _complete(cls: type, base: type) -> None:
    """Gives a class the name of the built-in one, and makes its operations return ordered sets."""
    cls.__name__ = cls.__qualname__ = base.__name__
    cls.__module__ = 'builtins'
    for name in ('copy', 'union', 'intersection', 'difference', 'symmetric_difference', '__or__', '__and__', '__sub__',
                 '__xor__', '__ror__', '__rand__', '__rsub__', '__rxor__'):
        setattr(cls, name, _keep_order(getattr(base, name)))


_complete(Set, set)
_complete(FrozenSet, frozenset)
