# SPDX-License-Identifier: GPL-3.0-or-later
"""Stands in for the modules that a program cannot have. Importing one is harmless; using it is an error with a cure.

These refusals only give clear errors. Security depends on the seccomp filter alone.
"""

from __future__ import annotations

import sys

from problems import Problem

TYPE_CHECKING = False
if TYPE_CHECKING:
    from types import ModuleType
    from typing import Any

_CURES = {
    ('datetime', 'sched'):
        'time belongs to Elector. `time.time()` is the simulated time. To wait, write `self.after(0.5, self.method)`.',
    ('secrets', 'uuid'): 'randomness belongs to Elector, which seeds the module `random`.',
    ('threading', '_thread', 'asyncio', 'multiprocessing', 'concurrent', 'queue'):
        'Elector runs one handler at a time. To do something later, write `self.after(0.5, self.method)`.',
    ('socket', 'select', 'selectors', 'http', 'urllib', 'xmlrpc'):
        'the network belongs to Elector. Write `self.send(receiver, "NAME")`.',
    ('logging',): 'messages go to the event log, so no configuration is needed.',
    ('pickle', 'shelve', 'sqlite3', 'pathlib'): 'there are no files. What must survive a crash goes into `self.disk`.',
    ('elector',): 'a plain `class Node:` has `self.send`, `self.after` and the rest. Do not import it.',
}

_USES = '''call mro_entries bool str format int index float iter len contains enter exit setitem neg lt le gt ge add
           radd sub rsub mul rmul truediv rtruediv floordiv mod instancecheck subclasscheck'''.split()


class Refused:
    """Something from a refused module. A program may name it, for example in an annotation, but not use it."""

    __slots__ = ('_cure', '_name')

    def __init__(self, name: str, cure: str) -> None:
        self._name = name
        self._cure = cure

    def explain_refusal(self) -> str:
        return f'`{self._name}` is not available: {self._cure}'

    def refuse(self, *arguments: object, **options: object) -> Any:
        raise Problem(self.explain_refusal())

    def __getattr__(self, name: str) -> Refused:
        if name.startswith('_'):
            raise AttributeError(name)
        return Refused(f'{self._name}.{name}', self._cure)

    def __repr__(self) -> str:
        return self._name

    def __eq__(self, other: object) -> Any:
        return self.refuse() if isinstance(other, (str, int, float)) else self is other

    def __hash__(self) -> int:
        return hash(self._name)

    def __getitem__(self, key: object) -> Any:
        return self.refuse() if isinstance(key, (str, int)) else self

    def __or__(self, other: object) -> Refused:
        return self

    __ror__ = __or__


for _use in _USES:
    setattr(Refused, f'__{_use}__', Refused.refuse)


def make_refused_module(name: str, allowed: tuple[str, ...]) -> ModuleType:
    usable = ', '.join(other for other in allowed if '.' not in other and not other.startswith('_'))
    cure = next((cure for packages, cure in _CURES.items() if name.partition('.')[0] in packages),
                f'an algorithm is one file, which may use {usable}.')
    module = type(sys)(name)
    vars(module).update(__all__=[], __getattr__=Refused(name, cure).__getattr__)
    return module
