#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests that a program behaves in the sandbox as it does in ordinary Python: test-python-modules.py DRIVER [TEST...]

Run it with the interpreter that ELECTOR_PYTHON names; tests/script/compare-pythons.py does so for several."""

import ast
import contextlib
import importlib.util
import io
import json
import os
import pathlib
import subprocess
import sys
import unittest

from driver import Child, in_start, main

HOST = pathlib.Path(__file__).resolve().parents[3] / 'src' / 'script' / 'host'
sys.path.insert(0, str(HOST))

import libraries  # noqa: E402

PROGRAM = pathlib.Path(__file__).with_name('all-modules.py').read_text(encoding='utf-8')

# What standard modules import only in their self-tests and fallbacks, for types.CapsuleType, or to print a warning.
NOT_NEEDED = {'_py_abc', '_socket', 'argparse', 'doctest', 'hashlib', 'statistics', 'traceback', 'tracemalloc'}


def run_in_sandbox(source):
    """Returns what start() prints. Each program has its own process, in which no other has imported anything."""
    with Child('python') as host:
        step = json.dumps({'type': 'step', 'id': 1, 'ring': [1], 'event': {'kind': 'start'}, 'clock_us': 0})
        replies = [host.hello(source=source), json.loads(host.ask(step)), json.loads(host.ask(step))]
    errors = [reply['error'] for reply in replies if 'error' in reply]
    assert not errors, errors[0]
    assert replies[1] == replies[2], replies
    return replies[1].get('log', [])


def run_plainly(source):
    module = sys.modules['plain'] = type(sys)('plain')
    with contextlib.redirect_stdout(io.StringIO()) as output:
        exec(source, vars(module))
        module.Node().start()
    return output.getvalue().splitlines()


def split_program():
    """Returns a program for each part of all-modules.py."""
    parts = [part.partition('\n') for part in PROGRAM.split('\n# --- ')[1:-1]]
    return {title: source + in_start(f'use_{title}()') for title, _, source in parts}


def list_imports(name):
    """Returns all modules that a module's source imports anywhere, and that this interpreter has."""
    stem = pathlib.Path(os.__file__).parent / name.replace('.', '/')
    sources = [path.read_bytes() for path in (stem.with_suffix('.py'), stem / '__init__.py') if path.exists()]
    nodes = [node for source in sources for node in ast.walk(ast.parse(source))]
    names = {alias.name for node in nodes if isinstance(node, ast.Import) for alias in node.names}
    names |= {node.module for node in nodes if isinstance(node, ast.ImportFrom) and not node.level}
    return {name for name in names if importlib.util.find_spec(name.partition('.')[0]) is not None}


class Modules(unittest.TestCase):
    maxDiff = None

    def test_each_module_works_as_in_ordinary_python(self):
        programs = split_program()
        self.assertLessEqual({name.strip('_').partition('.')[0] for name in libraries.ALLOWED}, set(programs))
        for name, source in programs.items():
            with self.subTest(name):
                output = run_in_sandbox(source)
                self.assertTrue(output)
                self.assertEqual(output, ['INFO: 2 votes'] if name == 'logging' else run_plainly(source))

    def test_every_public_name_can_be_imported(self):
        names = [name for name in libraries.ALLOWED if name != '__future__']
        self.assertEqual(run_in_sandbox(in_start('print(Pattern, ContextManager)', before=''.join(
            f'from {name} import *\n' for name in names))), ['typing.Pattern typing.ContextManager'])

    def test_every_text_encoding(self):
        names = []
        for path in sorted(pathlib.Path(os.__file__).with_name('encodings').glob('*.py')):
            with contextlib.suppress(LookupError, UnicodeError):
                'a'.encode(path.stem)
                names.append(path.stem)
        self.assertLessEqual({'utf_16', 'cp1252', 'gbk', 'idna'}, set(names))
        for first in range(0, len(names), 20):  # A step has little time.
            source = in_start(f'for name in {names[first:first + 20]}: print("a".encode(name), name)')
            self.assertEqual(run_in_sandbox(source), run_plainly(source))

    def test_imports_on_demand_are_known(self):
        modules = [name for name in (*libraries.ALLOWED, 're._parser', 'sre_parse', 'annotationlib', 'warnings')
                   if name not in ('logging', 'sys', 'time')]
        needed = set().union(*map(list_imports, modules)) - NOT_NEEDED
        self.assertIn('unicodedata', needed)
        lines = [f'__import__({name!r}, None, None, [])' for name in sorted(needed)]  # C code imports in this way.
        self.assertEqual(run_in_sandbox(in_start('print("ok")', before='\n'.join(lines) + '\n')), ['ok'])

    def test_a_newer_python_gets_the_whole_library(self):
        code = (f'import sys; sys.path.append({str(HOST)!r}); import libraries; libraries._NEWEST_KNOWN = {{}}; '
                'libraries.keep_in_memory(); import colorsys')
        statuses = [subprocess.run([sys.executable, '-I', '-S', '-B', '-c', code.format(version)],
                                   stderr=subprocess.DEVNULL).returncode for version in ((3, 8), (9, 0))]
        self.assertEqual(statuses, [0, 1])

    def test_json_works_without_the_expected_accelerator(self):
        code = (f'import sys; sys.path.append({str(HOST)!r}); sys.modules["_json"] = None; import wire; '
                'sys.stdout.buffer.write(wire.format_line(wire.parse(sys.stdin.buffer.read())))')
        line = '{"b":[1.5,null],"ä":"\\n"}\n'.encode()
        self.assertEqual(subprocess.check_output([sys.executable, '-I', '-S', '-B', '-c', code], input=line), line)

    def test_annotations_of_any_version(self):
        source = in_start('print(Vote(1), [field.name for field in dataclasses.fields(Vote)], Pair(1, None))',
                          'best: int | None = None\ndef merge(self, other: Node, *rest: "Node") -> Node | None: pass',
                          'import dataclasses, queue\nfrom typing import ClassVar, NamedTuple\n'
                          '@dataclasses.dataclass\nclass Vote:\n    größe: ClassVar[int |\n        None] = 0\n'
                          '    term: int | None\n    next: Vote = None\n'
                          'class Pair(NamedTuple):\n    term: int\n    leader: int | None\n'
                          'def drain(items: queue.Queue["Vote"]): pass\n')
        self.assertEqual(run_in_sandbox(source), ["Vote(term=1, next=None) ['term', 'next'] Pair(term=1, leader=None)"])

    def test_markers_of_a_dataclass(self):
        source = in_start('print(Vote(1), Vote.__annotations__["term"] == "int")', before=(
            'import dataclasses, typing\n@dataclasses.dataclass\nclass Vote:\n'
            '    last: typing.ClassVar[Vote] = None\n    term: int = 0\n    hint: dataclasses.InitVar[int] = 0\n'))
        self.assertEqual(run_in_sandbox(source), ['Vote(term=1) False'])
        self.assertEqual(run_in_sandbox('from __future__ import annotations\n' + source), ['Vote(term=1) True'])

    def test_hidden_state_is_still_found_in_an_annotated_class(self):
        for statement, words in ('View.seen.append(1)', 'View.seen'), ('View.count = 1', 'View.count'):
            with Child('python') as host:
                host.hello(source=in_start(statement, before='class View:\n    seen: list = []\n    count: int = 0\n'))
                self.assertIn(f'changes the class attribute `{words}`', host.step()['error']['text'])


if __name__ == '__main__':
    sys.exit(main())
