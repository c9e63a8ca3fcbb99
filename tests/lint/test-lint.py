#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs build-aux/lint, with the project's configuration, on planted findings in a small tree without git."""

import re
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]

MESON = '''project('sample', 'c', default_options: ['warning_level=2', 'werror=true'])
static_library('sample', 'src/good.c', dependencies: dependency('gobject-2.0'))
'''
GOOD_C = '''#include "old.h"

#include <glib-object.h>

G_DECLARE_FINAL_TYPE (SampleThing, sample_thing, SAMPLE, THING, GObject)

struct _SampleThing
{
  GObject parent_instance;
  GString *text;
};

G_DEFINE_TYPE (SampleThing, sample_thing, G_TYPE_OBJECT)

static void
sample_thing_finalize (GObject *object)
{
  g_autoptr (GTimer) timer = g_timer_new ();
  g_autofree char *buffer = g_malloc (8);

  g_clear_pointer (&SAMPLE_THING (object)->text, g_free);
}

static void
sample_thing_class_init (SampleThingClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = sample_thing_finalize;
}

static void
sample_thing_init (SampleThing *self)
{
  self->text = NULL;
}
'''
UNFORMATTED_C = 'int  answer=42;\n'
UNTYPED_PYTHON = 'def twice(number):\n    return 2 * number\n'

CLEAN = {
    'meson.build': MESON,
    'build-aux/lint-exempt': '# A comment.\nbuild-aux/lint\nsrc/old.h\ntests/released/\n',
    'src/good.c': GOOD_C,
    'src/old.h': 'static inline int same(int x) { return x == x; }\n',
    'tests/released/old.c': UNFORMATTED_C,
    'tests/untyped.py': UNTYPED_PYTHON,
    '_build-other/generated.c': UNFORMATTED_C,
}

# Path: its text, the one tool that must object, and a part of the finding.
PLANTED = {
    'src/format.c': (UNFORMATTED_C, 'clang-format', 'clang-format-violations'),
    'src/null.c': ('int\nget (void)\n{\n  int *p = 0;\n  return *p;\n}\n', 'clang-tidy', 'core.NullDereference'),
    'src/new.h': ('static inline int\nsame (int x)\n{\n  return x == x;\n}\n', 'clang-tidy', 'redundant-expression'),
    'tests/unused.py': ('import os\n', 'flake8', 'F401'),
    'build-aux/untyped': ('#!/usr/bin/env python3\n' + UNTYPED_PYTHON, 'mypy', 'no-untyped-def'),
    '.ci/unquoted': ('#!/bin/sh\nls $1\n', 'shellcheck', 'SC2086'),
}


class Lint(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.tree = Path(tempfile.mkdtemp(prefix='elector lint '))
        cls.addClassCleanup(shutil.rmtree, cls.tree)
        for path, text in CLEAN.items():
            cls.write(path, text)
        for path in ('build-aux/lint', '.clang-format', '.clang-tidy', '.flake8', '.mypy.ini'):
            shutil.copy(ROOT / path, cls.tree / path)

    @classmethod
    def write(cls, path, text):
        (cls.tree / path).parent.mkdir(parents=True, exist_ok=True)
        (cls.tree / path).write_text(text)

    def plant(self, path, text):
        self.write(path, text)
        self.addCleanup((self.tree / path).unlink)

    def lint(self, status, *arguments):
        result = subprocess.run([self.tree / 'build-aux/lint', *arguments], cwd=self.tree, text=True,
                                stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
        self.assertEqual(result.returncode, status, result.stdout)
        return result.stdout

    def test_clean_tree(self):
        """GObject idioms, exempt files, untyped tests and build directories give no finding."""
        self.assertIn('2 files checked, 0 checks failed', self.lint(0))

    def test_each_tool(self):
        for path, (text, _, _) in PLANTED.items():
            self.plant(path, text)
        output = self.lint(1)
        self.assertEqual(sorted(re.findall(r'^lint: (\S+?)(?:-19)? fails on (\S+)$', output, re.MULTILINE)),
                         sorted((tool, path) for path, (_, tool, _) in PLANTED.items()), output)
        for _, _, finding in PLANTED.values():
            self.assertIn(finding, output)

    def test_header_of_a_source(self):
        self.plant('src/pair.h', PLANTED['src/new.h'][0])
        self.plant('src/pair.c', '#include "pair.h"\n')
        self.assertRegex(self.lint(1), r'pair\.h:4:.*redundant-expression')

    def test_tidy_since(self):
        def list_failures(commit):
            return set(re.findall(r'fails on src/(\S+)', self.lint(1, f'--tidy-since={commit}', 'src')))

        null = PLANTED['src/null.c'][0]
        for name, text in ('kept.c', null), ('edited.c', ''), ('format.c', UNFORMATTED_C):
            self.plant(f'src/{name}', text)
        self.assertEqual(list_failures('HEAD'), {'kept.c', 'format.c'})
        if shutil.which('git') is None:
            return
        self.addCleanup(shutil.rmtree, self.tree / '.git')
        for line in 'init', 'add src .clang-tidy', '-c user.name=test -c user.email= commit --no-gpg-sign -m release':
            subprocess.run(['git', *line.split()], cwd=self.tree, capture_output=True, check=True)
        self.write('src/edited.c', null)
        self.plant('src/untracked.c', null)
        self.assertEqual(list_failures('HEAD'), {'edited.c', 'untracked.c', 'format.c'})
        self.assertIn('kept.c', list_failures('0123abcd'))

    def test_fix(self):
        self.plant('src/format.c', UNFORMATTED_C)
        self.lint(1, 'src/format.c')
        self.lint(0, '--fix', 'src/format.c', 'tests/released')
        self.assertEqual((self.tree / 'src/format.c').read_text(), 'int answer = 42;\n')
        self.assertEqual((self.tree / 'tests/released/old.c').read_text(), UNFORMATTED_C)

    def test_stale_entry(self):
        path = 'build-aux/lint-exempt'
        self.addCleanup(self.write, path, CLEAN[path])
        self.write(path, CLEAN[path] + 'src/moved.c\n')
        self.assertIn('lint-exempt:5: src/moved.c does not exist', self.lint(1))

    def test_missing_file(self):
        self.assertIn('no such file', self.lint(2, 'src/absent.c'))


if __name__ == '__main__':
    unittest.main()
