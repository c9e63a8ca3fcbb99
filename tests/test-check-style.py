#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Proves that each rule of check-style.py fails on a broken sample, and none on a good one."""

import importlib.util
import os
import subprocess
import sys
import tempfile
import unittest

SCRIPT = os.path.join(os.path.dirname(os.path.abspath(__file__)), 'check-style.py')


def load_script():
    """The script as a module: to start it for each sample would take most of the time."""
    spec = importlib.util.spec_from_file_location('check_style', SCRIPT)
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return module


STYLE = load_script()
SPDX = '/* SPDX-License-Identifier: GPL-3.0-or-later */\n\n'

GOOD_HEADER = SPDX + '''/* A comment may say _("anything"), gtk/gtk.h and #define too. */

#pragma once

#include <glib-object.h>

#define ELECTOR_TYPE_THING (elector_thing_get_type ())
G_DECLARE_FINAL_TYPE (ElectorThing, elector_thing, ELECTOR, THING, GObject)

typedef struct
{
  int (*step) (gpointer state);
  union { int number; char *text; } value;
} ElectorPart;

typedef struct _ElectorThing ElectorThing;
typedef void (*ElectorCallback) (ElectorThing *self,
                                 gpointer      data);
typedef enum { ELECTOR_ONE, ELECTOR_TWO } ElectorCount;

extern const char *elector_words[];

ElectorThing *elector_thing_new (const char *name,
                                 void       (*free_func) (gpointer data)) G_GNUC_WARN_UNUSED_RESULT;
void
elector_thing_log (ElectorThing *self, const char *format, ...) G_GNUC_PRINTF (2, 3);

static inline int
elector_twice (int number)
{
  if (number > 0)
    {
      return 2 * number;
    }
  return 0;
}

G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorPart, elector_part_free)

'''
GOOD_SOURCE = SPDX + '''#include "core/elector-thing.h"
#include "elector-thing.h"
#include "elector-config.h"
'''
GOOD = {
    'src/core/elector-thing.h': GOOD_HEADER,
    'src/core/elector-thing.c': GOOD_SOURCE,
    'src/core/words.c': SPDX + 'const char *word = N_ ("word");\n',
    'src/ui/window/window.c': SPDX + '#include <gtk/gtk.h>\n#include "scene/layout.h"\n#include "run/run.h"\n',
    'src/ui/window.ui': '<property name="title" translatable="yes">Title</property>\n',
    'tests/ui/test-window.c': SPDX + '#include <adwaita.h>\n#include "ui/window.h"\n',
    'po/POTFILES.in': '# in order\nsrc/core/words.c\nsrc/ui/window.ui\n',
    '_build/src/generated.c': 'int\tx; \n',
}


def source(text):
    return SPDX + text


def header(text):
    return SPDX + '#pragma once\n' + text


class CheckStyle(unittest.TestCase):
    def run_on(self, changes, run=STYLE.check):
        """What the script finds in the good tree with changes."""
        with tempfile.TemporaryDirectory() as root:
            for path, text in {**GOOD, **changes}.items():
                os.makedirs(os.path.join(root, os.path.dirname(path)), exist_ok=True)
                with open(os.path.join(root, path), 'wb') as stream:
                    stream.write(text if isinstance(text, bytes) else text.encode())
            return run(root)

    def assert_good(self, changes):
        self.assertEqual(self.run_on(changes), [])

    def assert_broken(self, changes, *findings):
        """Exactly these findings, each by its place and a part of its message."""
        found = self.run_on(changes)
        self.assertEqual(len(found), len(findings), found)
        for (path, number, message), (place, words) in zip(found, findings):
            self.assertEqual(f'{path}:{number}', place)
            self.assertIn(words, message)

    def test_good(self):
        self.assert_good({})

    def test_output(self):
        """One line a finding, and an exit status that says whether there are any."""
        def run(root):
            result = subprocess.run([sys.executable, SCRIPT, root], stdout=subprocess.PIPE, text=True, check=False)
            return result.returncode, result.stdout

        self.assertEqual(self.run_on({}, run), (0, ''))
        self.assertEqual(self.run_on({'src/a.css': 'a\tb\nc \n'}, run),
                         (1, 'src/a.css:1: tab\nsrc/a.css:2: space at the end of the line\n'))

    def test_empty(self):
        with tempfile.TemporaryDirectory() as root:
            self.assertEqual(subprocess.run([sys.executable, SCRIPT, root], check=False).returncode, 0)

    def test_usage(self):
        result = subprocess.run([sys.executable, SCRIPT], stderr=subprocess.DEVNULL, check=False)
        self.assertEqual(result.returncode, 2)

    def test_whitespace(self):
        for path in ('src/ui/a.css', 'src/ui/a.ui', 'src/ui/meson.build'):
            self.assert_broken({path: 'good\n\tbad\n'}, (path + ':2', 'tab'))
            self.assert_broken({path: 'good\nbad \n'}, (path + ':2', 'space at the end'))

    def test_not_utf8(self):
        self.assert_broken({'src/core/a.c': b'\xff\n'}, ('src/core/a.c:1', 'UTF-8'))

    def test_header_comment(self):
        self.assert_broken({'src/core/a.c': 'int x;\n'}, ('src/core/a.c:1', 'SPDX'))
        self.assert_broken({'tests/core/a.c': '\n' + SPDX + 'int x;\n'}, ('tests/core/a.c:1', 'SPDX'))

    def test_arrows(self):
        low = 'base core protocols sim'
        run = low + ' script outlook trace run'
        middle = run + ' session experiments checker logs/import textbook'
        high = middle + ' lessons scene logs/diagnosis search'
        allowed = {
            'base': 'base',
            'core': 'core base',
            'protocols': 'protocols core base',
            'sim': 'sim core base',
            'run': run,
            'script': f'script {low}',
            'outlook': f'outlook script {low}',
            'trace': f'trace outlook script {low}',
            **{folder: f'{folder} {run}'
               for folder in ('session', 'experiments', 'checker', 'logs/import', 'textbook')},
            **{folder: f'{folder} {middle}' for folder in ('lessons', 'scene', 'logs/diagnosis', 'search')},
            **{folder: f'{folder} {high}' for folder in ('export', 'logs/replay', 'grading')},
            'mutation': f'mutation export logs/replay grading {high}',
            **{folder: f'{folder} export logs/replay grading mutation {high}' for folder in ('ui', 'cli')},
        }
        allowed['platform'] = ''
        for folder, targets in allowed.items():
            for target in allowed:
                path = 'src/ui/window/a.c' if folder == 'ui' else f'src/{folder}/a.c'
                change = {path: source(f'#include "{target}/platform.h"\n')}
                if target in ['platform', *targets.split()]:
                    self.assert_good(change)
                else:
                    self.assert_broken(change, (f'{path}:3', f'may not include {target}'))

    def test_ui_layers(self):
        allowed = {
            'widgets': 'widgets',
            'views/code': 'widgets views/code views/stage',
            'views/stage': 'widgets views/code views/stage',
            'pages/lab': 'widgets views/code views/stage pages/lab',
            'pages/learn': 'widgets views/code views/stage pages/learn',
            'window': 'widgets views/code views/stage pages/lab pages/learn window',
        }
        for folder, targets in allowed.items():
            for target in allowed:
                change = {f'src/ui/{folder}/a.c': source(f'#include "ui/{target}/b.h"\n')}
                if target in targets.split():
                    self.assert_good(change)
                else:
                    self.assert_broken(change, (f'src/ui/{folder}/a.c:3', 'may not include'))

    def test_other_spellings_of_an_upward_include(self):
        for target in '<ui/window/b.h>', '"ui/widgets/../window/b.h"', '"../window/b.h"', '"window/b.h"', '<window/b.h>':
            self.assert_broken({'src/ui/widgets/a.h': header(f'#include {target}\n')}, ('src/ui/widgets/a.h:4', 'window'))

    def test_ui_cycles(self):
        def link(*pairs):
            return {f'src/ui/views/{own}/{other}.c': source(f'#include "ui/views/{other}/x.h"\n') for own, other in pairs}

        self.assert_good(link('ab', 'bc', 'ac'))
        self.assert_broken(link('ab', 'bc', 'ca', 'da'),
                           ('src/ui/views/a/b.c:3', 'cycle: ui/views/a -> ui/views/b -> ui/views/c -> ui/views/a'),
                           ('src/ui/views/b/c.c:3', 'cycle'), ('src/ui/views/c/a.c:3', 'cycle'))

    def test_outside_the_ui_layers(self):
        for path in 'src/ui/a.c', 'src/ui/pages/a.c', 'src/ui/stage/a.c':
            self.assert_broken({path: source('')}, (path + ':1', 'no layer'))

    def test_portability(self):
        for line, words in [
            ('#include <unistd.h>', '<unistd.h> is not a portable header'),
            ('#include "unistd.h"', '<unistd.h> is not a portable header'),
            ('  #  include <sys/stat.h>', '<sys/stat.h>'),
            ('#include <windows.h>', '<windows.h>'),
            ('#include <glib-unix.h>', '<glib-unix.h>'),
            ('#include <gdk/x11/gdkx.h>', '<gdk/x11/gdkx.h>'),
            ('#include "platform/system.h"', 'private'),
            ('#ifdef _WIN32', '_WIN32'),
            ('#if GTK_CHECK_VERSION (4, 14, 0) \\\n  && !defined (__APPLE__)', '__APPLE__'),
            ('#ifndef G_OS_UNIX', 'G_OS_UNIX'),
            ('#define _GNU_SOURCE', '_GNU_SOURCE'),
            ('char *path = realpath (name, NULL);', 'realpath()'),
        ]:
            with self.subTest(line):
                self.assert_broken({'src/ui/window/a.c': source(line + '\n')}, ('src/ui/window/a.c:3', words))
                self.assert_good({'tests/ui/a.c': source(line + '\n')})
        self.assert_good({'src/platform/posix/a.c': source('#define _GNU_SOURCE\n#include <unistd.h>\n#ifdef __s390__\n')})
        self.assert_good({'src/core/a.c': source('#include "platform/platform.h"\n#include <stdio.h>\n'
                                                 '#ifndef ELECTOR_RUNS\nint n = self->read (g_close (fd)); /* open () */\n')})

    def test_nested_appends(self):
        self.assert_broken({'src/core/a.c': source('g_string_append (g_string_append (s, a), b);\n')},
                           ('src/core/a.c:3', 'nested'))
        self.assert_good({'src/core/a.c': source('g_string_append (g_string_append_c (s, c), b);\n')})

    def test_include_paths(self):
        self.assert_broken({'src/run/a.c': source('#include "elector-thing.h"\n')},
                           ('src/run/a.c:3', 'write "core/elector-thing.h"'))
        self.assert_broken({'src/run/a.c': source('#include "../core/elector-thing.h"\n')},
                           ('src/run/a.c:3', 'no path from src'))
        self.assert_broken({'src/other/a.c': source('')}, ('src/other/a.c:1', 'not a folder'))

    def test_gui_headers(self):
        for name in ('gtk/gtk.h', 'gdk/gdk.h', 'gsk/gsk.h', 'adwaita.h', 'gtksourceview/gtksource.h'):
            for path in ('src/scene/a.c', 'tests/scene/a.c'):
                self.assert_broken({path: source(f'#include <{name}>\n')}, (path + ':3', 'only src/ui'))

    def test_json_in_protocols(self):
        headers = {'src/base/json.h': header('#include <jansson.h>\n'), 'src/core/a.h': header('#include "b.h"\n'),
                   'src/core/b.h': header('#include "base/json.h"\n')}
        for name in ('<jansson.h>', '"base/json.h"', '"core/a.h"'):
            text = source(f'#include {name}\n')
            self.assert_broken({**headers, 'src/protocols/a.c': text}, ('src/protocols/a.c:3', 'JSON'))
            self.assert_good({**headers, 'src/script/converters/a.c': text})

    def test_pragma_once(self):
        self.assert_broken({'src/core/a.h': SPDX}, ('src/core/a.h:1', '#pragma once'))

    def test_public_names(self):
        path = 'src/core/a.h'
        for text, name in (('#define LIMIT 5\n', 'LIMIT'),
                           ('gboolean\nthing_run (int (*call) (void));\n', 'thing_run'),
                           ('static inline int\ntwice (int x)\n{\n  return x + x;\n}\n', 'twice'),
                           ('extern const int limits[4];\n', 'limits')):
            self.assert_broken({path: header(text)}, (path + ':4', f'{name} does not begin'))
        self.assert_broken({path: header('void elector_a (void);\n\nvoid b (void);\nvoid elector_c (void);\n')},
                           (path + ':6', 'b does not begin'))

    def test_type_names(self):
        path = 'src/sim/a.c'
        for text in ('typedef struct\n{\n  int a;\n} ElectorPart;\n', 'struct _ElectorPart\n{\n  int a;\n};\n',
                     'typedef enum { A } ElectorCount;\n', 'typedef int (*ElectorCallback) (int a);\n',
                     'typedef int ElectorCount[2];\n'):
            self.assert_broken({path: source(text)}, (path + ':3', 'also defined in src/core/elector-thing.h'))
        private = source('typedef struct { int a; } Job;\n')
        self.assert_good({path: private, 'src/sim/b.c': private})
        self.assert_good({path: source('typedef struct ElectorPart ElectorPart;\nstruct _ElectorThing { int a; };\n')})
        self.assert_broken({path: private, 'src/sim/b.h': header('typedef int Job;\n')}, (path + ':3', 'Job is also'))
        self.assert_broken({path: source('typedef int ElectorOwn;\n'), 'src/sim/b.c': source('typedef int ElectorOwn;\n')},
                           ('src/sim/b.c:3', 'also defined in src/sim/a.c:3'))

    def test_potfiles(self):
        path = 'po/POTFILES.in'
        good = GOOD[path]
        for text in ('_("a")', 'N_ ("a")', 'C_("a", "b")', 'ngettext ("a", "b", 2)', 'g_dngettext (NULL, "a", "b", 2)'):
            self.assert_broken({'src/core/a.c': source(f'x = {text};\n')}, ('src/core/a.c:3', 'not in po/POTFILES.in'))
        self.assert_good({'src/core/a.c': source('x = "_(" /* _("a") */;\n#define _(text) (text)\ny = do_ (x);\n')})
        self.assert_broken({path: '\n'.join(good.split('\n')[:2]) + '\n'}, ('src/ui/window.ui:1', 'not in'))
        self.assert_broken({path: good + 'src/zone.c\n'}, (path + ':4', 'does not exist'))
        self.assert_broken({path: 'src/ui/window.ui\nsrc/core/words.c\n'}, (path + ':2', 'not sorted'))
        self.assert_broken({path: good + 'src/ui/window.ui\n'}, (path + ':4', 'not sorted'))


if __name__ == '__main__':
    unittest.main()
