# SPDX-License-Identifier: GPL-3.0-or-later
"""Decides which modules a program may import, and makes them importable inside the sandbox."""

from __future__ import annotations

import marshal
import sys

import clock
import event_logging
import randomness
from refused_modules import make_refused_module

TYPE_CHECKING = False
if TYPE_CHECKING:
    from types import ModuleType
    from typing import Any

ALLOWED = ('__future__', 'abc', 'bisect', 'collections', 'collections.abc', 'contextlib', 'copy', 'dataclasses', 'enum',
           'functools', 'heapq', 'itertools', 'json', 'logging', 'math', 'operator', 'random', 're', 'string',
           'sys', 'time', 'types', 'typing')

# Elector provides these, apart from the algorithms of `random`.
_PROVIDED = ('logging', 'sys', 'time')

# The next two lists have what the allowed modules, the codecs and the interpreter itself import, at once or on demand,
# in any version from 3.9 to _NEWEST_KNOWN. test-python-modules.py checks them against the interpreter that runs it.
_NEWEST_KNOWN = (3, 15)

# Modules in C. Each may be a shared library, depending on how Python was built, and the sandbox cannot load one. The
# parser needs unicodedata for a name like `höher`.
_EXTENSIONS = '''
    _bisect _codecs_cn _codecs_hk _codecs_iso2022 _codecs_jp _codecs_kr _codecs_tw _contextvars _ctypes _heapq
    _math_integer _multibytecodec _opcode _random _typing math unicodedata
'''.split()

# Modules in Python. The package `encodings` is kept as a whole.
_DEPENDENCIES = '''
    _collections_abc _opcode_metadata _py_warnings _weakrefset annotationlib ast copyreg dis genericpath importlib
    importlib._abc importlib.machinery inspect json.decoder json.encoder json.scanner keyword linecache opcode os
    posixpath re._casefix re._compiler re._constants re._parser reprlib sre_compile sre_constants sre_parse stat
    stringprep token tokenize warnings weakref
'''.split()
if sys.version_info[:2] >= (3, 12):
    _DEPENDENCIES += ['_pydecimal', '_pylong', 'contextvars', 'decimal', 'numbers']  # These divide huge integers.

# `random` hashes a seed that is a string with the first of these that exists. Some distributions have only the last.
_SEED_HASHES = ('_sha2', '_sha512', 'hashlib')

ModuleClass: Any = type(sys)


def _list_modules(folder: str, prefix: str = '') -> list[str]:
    try:
        return [prefix + name[:-3] for name in __import__('posix').listdir(folder)
                if name.endswith('.py') and name != '__init__.py']
    except OSError:
        return []


class _MemoryImporter:
    """Holds the files of standard modules. Reading them all is far quicker than importing them all."""

    def __init__(self, folder: str, names: list[str]) -> None:
        self._machinery: Any = sys.modules['_frozen_importlib_external']
        self._posix: Any = __import__('posix')
        self._files: dict[str, tuple[bytes, bool, bool]] = {}
        for name in names:
            if name not in sys.modules and name not in sys.builtin_module_names and name not in _PROVIDED:
                stem = f'{folder}/{name.replace(".", "/")}'
                if not self._read(name, stem, False):
                    self._read(name, stem + '/__init__', True)

    def _read_file(self, path: str) -> bytes | None:
        """open() would make twice as many system calls."""
        try:
            descriptor = self._posix.open(path, self._posix.O_RDONLY)
        except OSError:
            return None
        try:
            data = b''
            while chunk := self._posix.read(descriptor, 1 << 16):
                data += chunk
            return data
        finally:
            self._posix.close(descriptor)

    def _read(self, name: str, stem: str, is_package: bool) -> bool:
        folder, _, base = stem.rpartition('/')
        data = self._read_file(f'{folder}/__pycache__/{base}.{sys.implementation.cache_tag}.pyc')
        is_compiled = data is not None and data.startswith(self._machinery.MAGIC_NUMBER)
        if not is_compiled:
            data = self._read_file(stem + '.py')
        if data is not None:
            self._files[name] = data, is_compiled, is_package
        return data is not None

    def find_spec(self, name: str, path: object = None, target: object = None) -> Any:
        if name not in self._files:
            return None
        return sys.modules['_frozen_importlib'].ModuleSpec(name, self, is_package=self._files[name][2])

    def create_module(self, spec: object) -> None:
        return None

    def exec_module(self, module: ModuleType) -> None:
        name = module.__name__
        data, is_compiled, _ = self._files[name]
        exec(marshal.loads(data[16:]) if is_compiled else compile(data, name, 'exec', dont_inherit=True), vars(module))


def _try_import(name: str) -> bool:
    try:
        __import__(name)
    except ImportError:
        return False  # This version does not have it, and so does not need it.
    return True


def keep_in_memory() -> None:
    """Does everything that imports need the file system for. Only Linux has a sandbox, so paths are POSIX ones."""
    folder = getattr(sys, '_stdlib_dir', None) or sys.modules['encodings'].__path__[0].rpartition('/')[0]
    names = [*ALLOWED, *_DEPENDENCIES, *_list_modules(folder + '/encodings', 'encodings.')]
    for name in _EXTENSIONS:
        _try_import(name)
    any(map(_try_import, _SEED_HASHES))
    if sys.version_info[:2] > _NEWEST_KNOWN:
        # The lists may be out of date, so this trades start-up time for safety. Importing finds what the modules need
        # at once, and any other module of the standard library that is one file can still be imported on demand.
        for name in (*ALLOWED, *_DEPENDENCIES):
            if name not in _PROVIDED:
                _try_import(name)
        names += _list_modules(folder)
    sys.meta_path[-1] = _MemoryImporter(folder, names)  # It replaces the importer that searches sys.path.


class _Stream:
    """Stands in for sys.stdout and sys.stderr."""

    __slots__ = ('write',)

    def __init__(self, write: Any) -> None:
        self.write = write

    def flush(self) -> None:
        pass


def _is_shared(name: str, value: object) -> bool:
    """Whether a program's copy of a module has one of its attributes. A lazy import stands for another module."""
    is_import = isinstance(value, ModuleClass) or type(value).__name__ == 'lazy_import'
    return not (name.startswith('_') or is_import)


def _forward_missing_names(original: ModuleType) -> Any:
    """Returns the __getattr__ for the copy of a module that creates names on demand. That may need an import which is
    not possible here, so `import *` leaves out such names."""
    def is_available(name: str) -> bool:
        try:
            return hasattr(original, name) and _is_shared(name, getattr(original, name))
        except ImportError:
            return False

    def get(name: str) -> Any:
        if name == '__all__':
            return list(filter(is_available, original.__all__))
        if is_available(name):
            return getattr(original, name)
        raise AttributeError(f'module {original.__name__!r} has no attribute {name!r}')

    return get


class Importer:
    """The __import__ of one evaluation of a program. It hands out copies of modules, so that a change is seen as hidden
    state and ends with that evaluation."""

    def __init__(self, write: Any, optional_lines: set[int]) -> None:
        """An import on one of optional_lines has a fallback, so a missing module raises ImportError there."""
        self.modules: dict[str, ModuleType] = {}
        self._optional_lines = optional_lines
        self._stream = _Stream(write)

    def load(self, name: str) -> ModuleType:
        if name not in self.modules:
            module = ModuleClass(name)
            if name == 'sys':
                vars(module).update(maxsize=sys.maxsize, stdout=self._stream, stderr=self._stream)
            elif name == 'time':
                vars(module).update(clock.make_members())
            elif name == 'logging':
                vars(module).update(event_logging.make_members())
            elif name == 'random':
                vars(module).update(randomness.make_members())
            else:
                __import__(name)
                original = vars(sys.modules[name])
                vars(module).update({key: value for key, value in original.items() if _is_shared(key, value)})
                if '__getattr__' in original:
                    module.__getattr__ = _forward_missing_names(sys.modules[name])
                elif '__all__' in original:
                    module.__all__ = [key for key in original['__all__'] if key in vars(module)]
            if name == 'collections':
                module.abc = self.load('collections.abc')
            self.modules[name] = module
        return self.modules[name]

    def __call__(self, name: str, scope: object = None, local_scope: object = None, names: object = (),
                 level: int = 0) -> ModuleType:
        package = name.partition('.')[0]
        if level == 0 and names == []:
            # C code passes an empty list when it imports a helper on the program's behalf.
            return __import__(name)
        if level == 0 and name in ALLOWED:
            return self.load(name if names else package)
        if sys._getframe(1).f_lineno in self._optional_lines:
            raise ModuleNotFoundError(f'No module named {name!r}', name=name)
        if level == 0 and package in ALLOWED and not names:
            return self.load(package)
        return make_refused_module('.' * level + (name if names else package), ALLOWED)
