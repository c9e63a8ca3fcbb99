# SPDX-License-Identifier: GPL-3.0-or-later
"""Copies the program's values for display, and formats the copies.

Copying runs none of the program's code: it calls no __repr__, __eq__ or __len__, and consumes no iterator. A copy is
a string for a simple value, and otherwise a tuple: the opening and the closing bracket, the length, and the items.
Each item is a pair of a key's text, which may be empty, and a copy. Equal copies mean that no change is visible.
"""

from __future__ import annotations

import sys

from problems import MODULE_NAME

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any

UNKNOWN = '…'

_DEPTH_MAX = 3
_ITEMS_COPIED = 32
_SIMPLE_ITEMS_COPIED = 1000
_ITEMS_SHOWN = 8
_STRING_MAX = 24
_INT_MAX = 10 ** 18
_WIDTH_MAX = 36
_SIMPLE = frozenset((int, bool, float, str, type(None)))

_flat_copies: dict[int, tuple[Any, tuple[Any, ...], Any]] = {}


def _copy_simple(value: Any) -> str | None:
    kind = type(value)
    if kind is int:
        return repr(value) if -_INT_MAX < value < _INT_MAX else UNKNOWN
    if value is None or kind is bool:
        return repr(value)
    if kind is float:
        text = repr(round(value, 6)) if abs(value) >= 1e-4 else f'{value:.3g}' if value else repr(value)
        return text if float(text) == value or value != value else f'≈{text}'
    if kind is str or kind is bytes:
        return repr(value[:_STRING_MAX]) + (UNKNOWN if len(value) > _STRING_MAX else '')
    if kind is range:
        return repr(value) if all(abs(end) < _INT_MAX for end in (value.start, value.stop, value.step)) else UNKNOWN
    return None


def _set_order(item: tuple[str, Any]) -> tuple[int, str]:
    text = format_copy(item[1])
    return len(text), text


def _own_attributes(value: Any) -> dict[str, Any]:
    """Reads only what the interpreter stores, so that no property or __getattr__ runs."""
    found: dict[str, Any] = {}
    for cls in type(value).__mro__[:-1]:
        for name, member in vars(cls).items():
            try:
                if type(member).__name__ == 'member_descriptor':
                    found[name] = member.__get__(value)
                elif name == '__dict__' and type(member).__name__ == 'getset_descriptor':
                    found.update(member.__get__(value))
            except (AttributeError, TypeError):
                pass  # The slot is empty.
    return found


def _copy_instance(value: Any, depth: int) -> Any:
    kind = type(value)
    if kind.__module__ != MODULE_NAME or kind.__name__ == 'Node':
        return UNKNOWN
    attributes = _own_attributes(value)
    if type(attributes.get('_name_')) is str:
        return attributes['_name_']  # It is a member of an enumeration.
    items = list(attributes.items())[:_ITEMS_COPIED] if depth < _DEPTH_MAX else []
    return f'{kind.__name__}(', ')', len(attributes), tuple((f'{name}=', copy(item, depth + 1)) for name, item in items)


def forget_copies() -> None:
    _flat_copies.clear()


def _copy_items(owner: Any, base: Any, keys: list[Any], members: list[Any], depth: int) -> tuple[Any, ...]:
    """A container is copied for each statement, so the copy of many simple items is reused while they stay the same."""
    parts = keys + members
    is_large = len(members) > _ITEMS_COPIED
    is_flat = is_large and _SIMPLE.issuperset(map(type, parts))
    identity = list(map(id, parts)) if is_flat else None
    if is_flat and id(owner) in _flat_copies and _flat_copies[id(owner)][0] == identity:
        return _flat_copies[id(owner)][1]
    if is_large and not is_flat:
        keys, members = keys[-_ITEMS_COPIED:], members[-_ITEMS_COPIED:]
    names = [format_copy(copy(key, depth + 1)) + ': ' for key in keys] or [''] * len(members)
    pairs = list(zip(names, (copy(item, depth + 1) for item in members)))
    items = tuple(sorted(pairs, key=_set_order) if base in (set, frozenset) else pairs)
    if is_flat:
        _flat_copies[id(owner)] = identity, items, (owner, parts)  # The references keep the ids valid.
    return items


def copy(value: Any, depth: int = 0) -> Any:
    """Of a very long container it copies only the end, which is where a log changes."""
    simple = _copy_simple(value)
    if simple is not None:
        return simple
    kind = type(value)
    deque = getattr(sys.modules.get('collections'), 'deque', list)
    bases: tuple[tuple[Any, Any], ...] = ((list, '[]'), (dict, '{}'), (set, '{}'), (tuple, '()'), (frozenset, '{}'),
                                          (deque, '[]'))
    for base, (opening, closing) in bases:
        if not issubclass(kind, base):
            continue
        length = base.__len__(value)
        if length == 0 and base in (set, frozenset):
            return 'set()'
        if depth >= _DEPTH_MAX:
            return opening, closing, length, ()
        end = slice(-_ITEMS_COPIED if length > _SIMPLE_ITEMS_COPIED else 0, None)
        members = (base.__getitem__(value, end) if base in (list, tuple)
                   else list(dict.values(value) if base is dict else base.__iter__(value))[end])
        keys = list(dict.keys(value))[end] if base is dict else []
        return opening, closing, length, _copy_items(value, base, keys, list(members), depth)
    return _copy_instance(value, depth)


def format_copy(value: Any, width: int = _WIDTH_MAX) -> str:
    """A container that is too long shows its last items and its length, like "[…, 2, 3] len=40"."""
    if type(value) is str:
        return value
    opening, closing, length, items = value
    texts = [key + format_copy(item, width // 2) for key, item in items[-_ITEMS_SHOWN:]]
    whole = ', '.join(texts) + (',' if opening == '(' and length == 1 else '')
    if len(texts) == length and len(whole) <= width:
        return f'{opening}{whole}{closing}'
    texts = texts[-2:]
    while texts and len(', '.join(texts)) > width // 2:
        del texts[0]
    size = '' if len(opening) > 1 else f' len={length}'
    return f'{opening}{", ".join([UNKNOWN, *texts])}{closing}{size}'


def show(value: Any) -> str:
    return format_copy(copy(value))


def _name_items(container: Any, indexed: str = '[') -> dict[str, Any]:
    """Returns the copied items by what selects them in Python, like "[2]" or ".term". Items without a key are named
    only if their container's opening bracket is in indexed."""
    opening, _, length, items = container
    return {f'.{key[:-1]}' if key[-1:] == '=' else f'[{key[:-2] or index}]': item
            for index, (key, item) in enumerate(items, length - len(items)) if key or opening in indexed}


def _hides_change(before: Any, after: Any) -> bool:
    """The last items of a dict or a set are arbitrary, so their abbreviations show only a change of the length."""
    texts = format_copy(before), format_copy(after)
    return texts[0] == texts[1] or (before[2] == after[2] and any(text.startswith('{' + UNKNOWN) for text in texts))


def _describe_hidden_change(name: str, before: Any, after: Any) -> str:
    """Names the changed item with the lowest index or key, or the differing items of two sets."""
    old, new = _name_items(before, '[('), _name_items(after, '[(')
    changed = sorted((key for key, item in new.items() if old.get(key) != item), key=lambda key: (len(key), key))
    if changed:
        first = describe_change(name + changed[0], old.get(changed[0]), new[changed[0]])
        return f'{first}, {UNKNOWN}' if len(changed) > 1 or old.keys() - new.keys() else first
    removed, added = ((*one[:3], tuple(item for item in one[3] if item not in other[3]))
                      for one, other in ((before, after), (after, before)))
    return f'{name}: {format_copy(removed)} → {format_copy(added)}'


def describe_change(name: str, before: Any, after: Any) -> str:
    """before is None for a new attribute. If just one item has changed, or one key is new, it names that item."""
    if before is None:
        return f'{name} = {format_copy(after)}'
    if type(before) is tuple and type(after) is tuple and before[0] == after[0]:
        old, new = _name_items(before), _name_items(after)
        changed = [key for key, item in new.items() if old.get(key) != item]
        has_grown = after[0] != '[' and after[2] == len(new)
        if len(changed) == 1 and old.keys() <= new.keys() and (before[2] == after[2] or has_grown):
            return describe_change(name + changed[0], old.get(changed[0]), new[changed[0]])
        if _hides_change(before, after):
            return _describe_hidden_change(name, before, after)
    return f'{name}: {format_copy(before)} → {format_copy(after)}'
