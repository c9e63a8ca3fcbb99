# SPDX-License-Identifier: GPL-3.0-or-later
"""Converts state and message fields to JSON values and back, keeping their types.

None, booleans, lists and ordinary numbers and strings stand for themselves. Any other value is an object with one key,
its tag, like {"$tuple": [1, 2]}. No meaning depends on the order of an object's keys, or on how a JSON library treats
unusual numbers and characters. A mutable value that occurs again is written as {"$same": its number}.

This code runs several times in every step, and its containers are mostly short and hold small integers, like ids and
terms. A call costs more than such an item, so the loops handle those items themselves. They are not comprehensions,
because each of those is a call before Python 3.12.
"""

from __future__ import annotations

import sys

import randomness
from event_logging import Logger
from node_lists import FixedList
from ordered_sets import FrozenSet, Set, attributes_of, list_ascending, ordered
from problems import MODULE_NAME, Limit, Problem
from refused_modules import Refused

TYPE_CHECKING = False
if TYPE_CHECKING:
    from types import CodeType
    from typing import Any

DEPTH_MAX = 20
_EXACT_INT_MAX = 2 ** 53
_SMALL_INT_MAX = 2 ** 30 - 1  # Python compares integers of one machine digit fastest.
_SCALARS: frozenset[type] = frozenset((type(None), bool, int, float, str))
_FACTORIES = {'int': int, 'float': float, 'bool': bool, 'str': str, 'list': list, 'tuple': tuple, 'dict': dict,
              'set': Set, 'frozenset': FrozenSet}
_DECODED: frozenset[type] = frozenset((str, list, dict))  # A JSON value of another type is used as it is.
FunctionType: Any = type(lambda: None)


class NotPlain(Exception):
    """A value cannot be encoded. name is the attribute or field that holds it, and problem the error to raise."""

    def __init__(self, reason: str, problem: type[Problem] = Problem) -> None:
        super().__init__(reason)
        self.problem = problem
        self.reason = reason
        self.name = ''


class Definitions:
    """What a program defines, so that encoded values can refer to it by name."""

    def __init__(self, namespace: dict[str, Any], code: CodeType) -> None:
        self.namespace = namespace
        self.classes: dict[str, Any] = {}
        self.constants: dict[str, object] = {}
        self.codes: list[CodeType] = []
        self.method_names: dict[object, str] = {}
        self._add_scope('', namespace)
        self._add_code(code)
        self.class_names = {cls: name for name, cls in self.classes.items()}
        self.constant_names = {id(value): name for name, value in self.constants.items()}

    def _add_scope(self, prefix: str, scope: Any) -> None:
        for name, value in scope.items():
            if isinstance(value, type):
                if value.__module__ == MODULE_NAME and value not in self.classes.values():
                    self.classes[prefix + name] = value
                    self._add_scope(f'{prefix}{name}.', vars(value))
            elif type(value) is object or (type(value).__module__ == MODULE_NAME and _has_identity(type(value))):
                self.constants[prefix + name] = value

    def _add_code(self, code: CodeType) -> None:
        self.codes.append(code)
        for constant in code.co_consts:
            if isinstance(constant, type(code)):
                self._add_code(constant)


def _has_identity(cls: Any) -> bool:
    """Whether instances compare by identity, or are mutable."""
    return cls.__hash__ is None or cls.__hash__ is object.__hash__


def _explain(value: object) -> str:
    kind = type(value).__name__
    if type(value) is Refused:
        return value.explain_refusal()
    if hasattr(value, '__next__') or kind.startswith(('dict_', 'odict_')):
        return f'a `{kind}` object is not plain data. Wrap it in `list(…)`.'
    what = 'a class' if isinstance(value, type) else 'a function' if callable(value) else f'a value of type `{kind}`'
    return f'{what} is not plain data. Use None, booleans, numbers, strings, lists, tuples, sets and dicts.'


def _encode_scalar(value: Any) -> Any:
    kind = type(value)
    if kind is str:
        return value if value.isprintable() else {'$str': value.encode('unicode_escape').decode()}
    if kind is float:
        text = repr(value)
        return value if '.' in text and 'e' not in text and text != '-0.0' else {'$float': text}
    if kind is int and not -_EXACT_INT_MAX < value < _EXACT_INT_MAX:
        return {'$int': hex(value)}
    return value


class Encoder:
    """Encodes one group of attributes or fields. With a node, they may refer to that node and its methods."""

    __slots__ = '_definitions', '_node', '_numbers'

    def __init__(self, definitions: Definitions, node: object = None) -> None:
        self._definitions = definitions
        self._node = node
        self._numbers: dict[int, int] = {}

    def encode_fields(self, fields: dict[str, Any], depth: int = 0) -> dict[str, Any]:
        encoded = {}
        try:
            for name in sorted(fields):
                if not name.isprintable():
                    raise NotPlain('its name has control characters. Rename it.')
                value = fields[name]
                kind = type(value)
                if (kind is int and 0 <= value < _SMALL_INT_MAX) or value is None or kind is bool:
                    encoded[name] = value
                else:
                    encoded[name] = self._encode(value, depth)
        except NotPlain as error:
            error.name = name
            raise
        return encoded

    def _encode(self, value: Any, depth: int) -> Any:
        kind = type(value)
        if kind in _SCALARS:
            return _encode_scalar(value)
        if depth >= DEPTH_MAX:
            raise NotPlain(f'it is nested more than {DEPTH_MAX} levels deep. Use a flat list.', Limit)
        if kind is tuple:
            return {'$tuple': self._encode_items(value, depth + 1)}
        numbers, identity = self._numbers, id(value)
        if kind is FixedList:
            numbers[-1 - len(numbers)] = 0  # It is decoded as a list of its own, which takes a number.
            return list(value)
        if identity in numbers:
            return {'$same': numbers[identity]}
        if kind is list:
            numbers[identity] = len(numbers)
            return self._encode_items(value, depth + 1) if value else []
        if kind is dict:
            numbers[identity] = len(numbers)
            return {'$dict': self._encode_pairs(value, depth + 1) if value else []}
        if kind is Set or kind is set:
            numbers[identity] = len(numbers)
            return {'$set': self._encode_items(list_ascending(value), depth + 1) if value else []}
        return self._encode_rare(value, depth + 1)

    def _remember(self, value: object) -> None:
        self._numbers[id(value)] = len(self._numbers)

    def _encode_items(self, items: Any, depth: int) -> list[Any]:
        encoded = []
        for item in items:
            encoded.append(item if type(item) is int and 0 <= item < _SMALL_INT_MAX else self._encode(item, depth))
        return encoded

    def _encode_pairs(self, mapping: Any, depth: int) -> list[Any]:
        encoded = []
        for key, item in mapping.items():
            encoded.append([key if type(key) is int and 0 <= key < _SMALL_INT_MAX else self._encode(key, depth),
                            item if type(item) is int and 0 <= item < _SMALL_INT_MAX else self._encode(item, depth)])
        return encoded

    def _encode_rare(self, value: Any, depth: int) -> Any:
        kind = type(value)
        definitions = self._definitions
        if kind is FrozenSet or kind is frozenset:
            return {'$frozenset': self._encode_items(ordered(value), depth)}
        if kind is range:
            return {'$range': self._encode_items((value.start, value.stop, value.step), depth)}
        if kind is bytes:
            return {'$bytes': value.hex()}
        if kind is Logger:
            return {'$logger': value.name}
        if randomness.is_generator(value):
            self._remember(value)
            return {'$random': self._encode_items(value.getstate(), depth)}
        if kind.__module__ == 'collections' and kind.__name__ in ('deque', 'defaultdict', 'Counter', 'OrderedDict'):
            self._remember(value)
            if kind.__name__ == 'deque':
                return {'$deque': [value.maxlen, *self._encode_items(value, depth)]}
            if kind.__name__ == 'defaultdict':
                factory = self._encode_factory(value.default_factory)
                return {'$defaultdict': [factory, *self._encode_pairs(value, depth)]}
            return {'$' + kind.__name__: self._encode_pairs(value, depth)}
        if id(value) in definitions.constant_names:
            return {'$constant': definitions.constant_names[id(value)]}
        if self._node is not None:
            if value is self._node:
                return {'$self': None}
            if getattr(value, '__self__', None) is self._node and value.__func__ in definitions.method_names:
                return {'$method': definitions.method_names[value.__func__]}
        if kind in definitions.class_names:
            return self._encode_instance(definitions.class_names[kind], value, depth)
        if kind.__module__ == MODULE_NAME:
            if kind.__name__ == 'Node':
                raise NotPlain('a node is not plain data. Use its id, `self.id`.')
            raise NotPlain(f'`{kind.__name__}` is defined inside a function. Define it at the top level.')
        raise NotPlain(_explain(value))

    def _encode_instance(self, name: str, value: Any, depth: int) -> Any:
        kind = type(value)
        if hasattr(kind, '__members__'):
            # A combination of flags has no name.
            return {'$enum': f'{name}.{value.name if value.name in kind.__members__ else value.value}'}
        if isinstance(value, tuple):
            return {'$namedtuple': [name, *self._encode_items(value, depth)]}
        if any(base.__module__ == 'builtins' for base in kind.__mro__[:-1]):
            raise NotPlain(f'`{name}` extends a built-in type. Use that type itself.')
        if _has_identity(kind):
            self._remember(value)
        return {'$object': [name, self.encode_fields(attributes_of(value), depth)]}

    def _encode_factory(self, factory: Any) -> Any:
        if factory is None:
            return None
        if isinstance(factory, type):
            if factory in self._definitions.class_names:
                return ['class', self._definitions.class_names[factory]]
            if factory.__name__ in _FACTORIES or factory.__module__ == 'collections':
                return ['type', factory.__name__]
        elif isinstance(factory, FunctionType) and not (factory.__closure__ or factory.__defaults__):
            if factory.__code__ in self._definitions.codes:
                return ['code', self._definitions.codes.index(factory.__code__)]
        raise NotPlain('the factory of its defaultdict depends on variables. Use a type, like `defaultdict(int)`.')


class Decoder:
    """Reverses an Encoder. Both number the mutable values in the same order."""

    __slots__ = '_definitions', '_node', '_mutables'

    def __init__(self, definitions: Definitions, node: object = None) -> None:
        self._definitions = definitions
        self._node = node
        self._mutables: list[Any] = []

    def decode_fields(self, fields: dict[str, Any]) -> dict[str, Any]:
        decoded = {}
        for name in sorted(fields):
            value = fields[name]
            decoded[name] = self._decode(value) if type(value) in _DECODED else value
        return decoded

    def _remember(self, value: Any) -> Any:
        self._mutables.append(value)
        return value

    def _decode(self, value: Any) -> Any:
        kind = type(value)
        if kind is list:
            items: Any = []
            self._mutables.append(items)
            for item in value:
                items.append(self._decode(item) if type(item) in _DECODED else item)
            return items
        if kind is str:
            # Programs that compare with a string constant by `is` work in ordinary Python, so they should here.
            return sys.intern(value)
        if kind is not dict:
            return value
        if '$dict' in value:
            return self._fill({}, value['$dict'])
        if '$set' in value:
            items = Set()
            self._mutables.append(items)
            for item in value['$set']:
                items.add(self._decode(item) if type(item) in _DECODED else item)
            return items
        if '$tuple' in value:
            content = value['$tuple']
            return tuple(content if _DECODED.isdisjoint(map(type, content)) else map(self._decode, content))
        (tag, content), = value.items()
        return self._decode_rare(tag, content)

    def _fill(self, mapping: Any, pairs: list[Any]) -> Any:
        self._mutables.append(mapping)
        for key, item in pairs:
            key = self._decode(key) if type(key) in _DECODED else key
            mapping[key] = self._decode(item) if type(item) in _DECODED else item
        return mapping

    def _decode_rare(self, tag: str, content: Any) -> Any:
        if tag == '$same':
            return self._mutables[content]
        if tag == '$float':
            return float(content)
        if tag == '$int':
            return int(content, 16)
        if tag == '$str':
            return content.encode().decode('unicode_escape')
        if tag == '$bytes':
            return bytes.fromhex(content)
        if tag == '$logger':
            return Logger(content)
        if tag == '$random':
            return self._remember(randomness.restore(tuple(map(self._decode, content))))
        if tag == '$frozenset':
            return FrozenSet(map(self._decode, content))
        if tag == '$range':
            return range(*map(self._decode, content))
        if tag == '$constant':
            return self._definitions.constants[content]
        if tag == '$enum':
            name, _, member = content.rpartition('.')
            cls = self._definitions.classes[name]
            return cls[member] if member in cls.__members__ else cls(int(member))
        if tag == '$self':
            return self._node
        if tag == '$method':
            return getattr(type(self._node), content).__get__(self._node)
        if tag in ('$namedtuple', '$object'):
            return self._decode_instance(tag, self._definitions.classes[content[0]], content[1:])
        cls = getattr(sys.modules['collections'], tag[1:])
        if tag == '$deque':
            items = self._remember(cls(maxlen=content[0]))
            items.extend(map(self._decode, content[1:]))
            return items
        if tag == '$defaultdict':
            return self._fill(cls(content[0] and self._decode_factory(*content[0])), content[1:])
        return self._fill(cls(), content)

    def _decode_instance(self, tag: str, cls: Any, content: list[Any]) -> Any:
        if tag == '$namedtuple':
            return tuple.__new__(cls, map(self._decode, content))
        instance = object.__new__(cls)
        if _has_identity(cls):
            self._remember(instance)
        for name, value in self.decode_fields(content[0]).items():
            object.__setattr__(instance, name, value)
        return instance

    def _decode_factory(self, kind: str, key: Any) -> Any:
        if kind == 'class':
            return self._definitions.classes[key]
        if kind == 'code':
            return FunctionType(self._definitions.codes[key], self._definitions.namespace)
        return _FACTORIES.get(key) or getattr(sys.modules['collections'], key)
