#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks what neither the compiler nor build-aux/lint does: check-style.py SOURCE_ROOT

Prints one "file:line: message" for each finding and exits with 1 if there is any. What is checked is written beside
each function below.
"""

import os
import posixpath
import re
import subprocess
import sys

SPDX = '/* SPDX-License-Identifier: GPL-3.0-or-later */'

# The layers of src, from the bottom up. A folder includes itself and the folders of lower rows.
ROWS = [
    {'platform'},
    {'base'},
    {'core'},
    {'protocols', 'sim'},
    {'script'},
    {'outlook'},
    {'trace'},
    {'run'},
    {'session', 'experiments', 'checker', 'logs/import', 'textbook'},
    {'lessons', 'scene', 'logs/diagnosis', 'search'},
    {'export', 'logs/replay', 'grading'},
    {'mutation'},
    {'ui', 'cli'},
]
ARROWS = {folder: {folder}.union(*ROWS[:i]) for i, row in enumerate(ROWS) for folder in row}

# The layers of src/ui, from the bottom up. Each view and each page has a folder of its own in its layer.
UI_LAYERS = ['widgets', 'views', 'pages', 'window']
UI_FOLDER = re.compile(r'src/(ui/(?:widgets|views/[^/]+|pages/[^/]+|window))/')

GUI_HEADER = re.compile(r'(gtk|gdk|gsk|gtksourceview)/|(adwaita|libadwaita|adw|adw-.*)\.h$')

# What src may include outside src/platform: ISO C, and the libraries that exist on every system. signal.h and threads.h
# are ISO C too, but Windows and macOS have too little of them.
ISO_HEADERS = ('assert ctype errno float inttypes limits locale math setjmp stdalign stdarg stdatomic stdbool stddef '
               'stdint stdio stdlib string time')
LIBRARY_HEADERS = ('adwaita archive archive_entry cairo cairo-pdf cairo-svg gdk/gdk gio/gio glib glib-object glib/gi18n '
                   'glib/gi18n-lib glib/gprintf glib/gstdio graphene gsk/gsk gtk/gtk gtksourceview/gtksource jansson md4c '
                   'gif_lib libimagequant pango/pango pango/pangocairo sqlite3')
PORTABLE_HEADERS = {name + '.h' for name in f'{ISO_HEADERS} {LIBRARY_HEADERS}'.split()}
CONDITION = re.compile(r'^[ \t]*#[ \t]*(?:if|ifdef|ifndef|elif|elifdef|elifndef)\b((?:[^\n]*\\\n)*[^\n]*)', re.MULTILINE)
PORTABLE_MACRO = re.compile(r'defined|ELECTOR_\w+|\w+_CHECK_VERSION')
FEATURE_MACRO = re.compile(r'^[ \t]*#[ \t]*define[ \t]+(_[A-Z]\w*)', re.MULTILINE)

# POSIX calls that the portable headers declare on Linux, and GLib's calls that do not work alike on every system.
SYSTEM_CALL = re.compile(r'(?<![\w.])(?<!->)(access|chdir|clock_gettime|close|dup2?|_exit|fdopen|fileno|fork|f?stat|fsync'
                         r'|get(?:cwd|line|pid|uid)|gmtime_r|isatty|kill|localtime_r|lseek|lstat|mem(?:mem|rchr)|mkdir'
                         r'|mk[ds]temp|open|opendir|popen|pread|readlink|realpath|setenv|strcasestr|system|timegm'
                         r'|unlink|u?sleep|write|g_find_program_in_path|g_shell_parse_argv|g_(?:spawn|unix|win32)_\w+)'
                         r'\s*\(')
INCLUDE = re.compile(r'\s*#\s*include\s*(["<])([^">]+)[">]')
PUBLIC_NAME = re.compile(r'elector_|ELECTOR_')
TRANSLATABLE_C = re.compile(r'\b(?:_|N_|C_|NC_|Q_|g_dpgettext2?|g_dngettext|g_dgettext|\w*gettext)\s*\(')
TRANSLATABLE_UI = re.compile(r'translatable="(?:yes|true|1)"')
BUTTON_LABEL = re.compile(r'(?:class="(?:Gtk(?:Menu)?Button|AdwButtonContent)"(?:(?!</?object|<accessibility).)*?'
                          r'<property|<attribute) name="label"[^>]*>([^<]*)', re.DOTALL)
MINOR_WORDS = 'a an and as at by for from in of on or the to with'.split()
TOKEN = re.compile(r'/\*.*?\*/|//[^\n]*|"(?:\\.|[^"\\\n])*"|\'(?:\\.|[^\'\\\n])*\'', re.DOTALL)


def get_layer(path):
    """The folder of ROWS that a path below src or tests is in, else its first folder, else None."""
    folders = path.split('/')[:-1]
    if '/'.join(folders[:2]) in ARROWS:
        return '/'.join(folders[:2])
    return folders[0] if folders else None


class File:
    """A source file: its path below the root, its text, its lines, and what a compiler sees of it."""

    def __init__(self, root, path):
        self.path = path
        self.name = os.path.basename(path)
        with open(os.path.join(root, path), encoding='utf-8') as stream:
            self.text = stream.read()
        self.lines = self.text.split('\n')
        if self.lines[-1] == '':
            self.lines.pop()
        self.is_c = path.endswith(('.c', '.h'))
        self.is_header = path.endswith('.h')
        self.top, _slash, below = path.partition('/')
        self.folder = get_layer(below)

    def code(self, keep_strings=False):
        """The text without comments and, unless they are wanted, without what stands in strings; lines stay."""
        def blank(match):
            token = match.group()
            if token.startswith('/'):
                return re.sub(r'[^\n]', ' ', token)
            return token if keep_strings else token[0] + ' ' * (len(token) - 2) + token[-1]
        return TOKEN.sub(blank, self.text)

    def includes(self):
        """(line, opening bracket or quotation mark, path) of each include."""
        for number, line in enumerate(self.code(keep_strings=True).split('\n'), 1):
            if match := INCLUDE.match(line):
                yield number, *match.groups()


def collect(root):
    """All files that some rule is about, sorted. Build folders, hidden ones and foreign code are left out."""
    found = []
    for folder, folders, names in os.walk(root):
        folders[:] = [name for name in folders
                      if not name.startswith(('.', '_build')) and name not in ('__pycache__', 'subprojects')]
        for name in names:
            if name.endswith(('.c', '.h', '.ui', '.css', '.py')) or name in ('meson.build', 'meson_options.txt'):
                found.append(os.path.relpath(os.path.join(folder, name), root).replace(os.sep, '/'))
    return sorted(found)


def check_whitespace(file, report):
    """No tab and no space at the end of a line, in the kinds of file that build-aux/lint does not read."""
    for number, line in enumerate(file.lines, 1):
        if '\t' in line:
            report(file.path, number, 'tab')
        if line != line.rstrip():
            report(file.path, number, 'space at the end of the line')


def check_capitalization(file, report):
    """The labels of buttons and menu items have header capitalization."""
    for match in BUTTON_LABEL.finditer(file.text):
        if any(word.islower() and word not in MINOR_WORDS for word in match.group(1).replace('_', '').split()):
            report(file.path, file.text.count('\n', 0, match.end()) + 1, f'"{match.group(1)}" lacks header capitalization')


def check_header_comment(file, report):
    """The licence stands in the first line. Who holds the copyright stands in REUSE.toml."""
    if file.lines[:1] != [SPDX]:
        report(file.path, 1, f'does not begin with the SPDX line: {SPDX}')


def check_include(file, number, bracket, target, siblings, report):
    """One include: see check_includes."""
    if file.folder != 'ui' and (file.top == 'src' or file.folder in ARROWS) and GUI_HEADER.match(target):
        report(file.path, number, f'only src/ui may include <{target}>')
        return
    head = get_layer(target)
    if head in ARROWS:
        if file.top == 'src' and head not in ARROWS.get(file.folder, ()):
            report(file.path, number, f'src/{file.folder} may not include {head}')
    elif bracket == '"' and file.top == 'src':
        if head:
            report(file.path, number, f'"{target}" is no path from src, nor a sibling')
        elif f'{os.path.dirname(file.path)}/{target}' not in siblings:
            others = [path for path in siblings if path.startswith('src/') and path.endswith('/' + target)]
            if others:
                report(file.path, number, f'"{target}" is no sibling: write "{others[0][len("src/"):]}"')


def check_includes(file, siblings, report):
    """Folders of src include only those they stand on, by their path from src or a sibling by its bare name. GTK and
    what builds on it is for src/ui and its tests."""
    if file.top == 'src' and file.folder is not None and file.folder not in ARROWS:
        report(file.path, 1, f'src/{file.folder} is not a folder of the design')
        return
    for number, bracket, target in file.includes():
        check_include(file, number, bracket, target, siblings, report)


def list_ui_includes(files, report):
    """(path, line, folder, other folder) of each include between two folders of src/ui."""
    for file in files:
        if not (file.is_c and file.path.startswith('src/ui/')):
            continue
        own = UI_FOLDER.match(file.path)
        if not own:
            report(file.path, 1, 'is in no layer of src/ui: move it to widgets, views/NAME, pages/NAME or window')
            continue
        for number, _bracket, target in file.includes():
            other = UI_FOLDER.match(posixpath.normpath('src/' + target))
            if other and other[1] != own[1]:
                yield file.path, number, own[1], other[1]


def find_path(arrows, start, end):
    """The folders on a shortest path between two folders, or None."""
    paths = [[start]]
    for path in paths:
        if path[-1] == end:
            return path
        paths += [[*path, folder] for folder in sorted(arrows.get(path[-1], set()) - {known[-1] for known in paths})]
    return None


def check_ui_layers(files, report):
    """No include between the folders of src/ui points to a higher layer, joins two pages, or closes a cycle."""
    allowed, arrows = [], {}
    for path, number, own, other in list_ui_includes(files, report):
        own_layer, other_layer = own.split('/')[1], other.split('/')[1]
        if UI_LAYERS.index(other_layer) > UI_LAYERS.index(own_layer):
            report(path, number, f'{own} may not include {other}, which is in a higher layer')
        elif own_layer == other_layer == 'pages':
            report(path, number, f'{own} may not include another page: move what they share to ui/views')
        else:
            allowed.append((path, number, own, other))
            arrows.setdefault(own, set()).add(other)
    for path, number, own, other in allowed:
        if way_back := find_path(arrows, other, own):
            report(path, number, 'closes a cycle: ' + ' -> '.join([own, *way_back]))


def check_protocols_know_no_json(files, report):
    """No file of src/protocols includes Jansson, not even through other headers."""
    def resolve(file, target):
        sibling = posixpath.normpath(posixpath.join(posixpath.dirname(file.path), target))
        return sibling if sibling in sources else posixpath.normpath('src/' + target)

    sources = {file.path: file for file in files if file.top == 'src' and file.is_c}
    arrows = {path: {resolve(file, target) for _number, _bracket, target in file.includes()}
              for path, file in sources.items() if file.is_header}
    for file in sources.values():
        for number, _bracket, target in file.includes() if file.folder == 'protocols' else ():
            if find_path(arrows, resolve(file, target), 'src/jansson.h'):
                report(file.path, number, f'{target} brings JSON into src/protocols: move this to script/converters')


def check_portability(file, siblings, report):
    """Only src/platform knows the operating system: its headers, its macros and its calls."""
    def report_at(text, position, message):
        report(file.path, text.count('\n', 0, position) + 1, message + ': use platform/platform.h')

    text = file.code(keep_strings=True)
    for match in re.finditer('^' + INCLUDE.pattern.replace(r'\s', r'[ \t]'), text, re.MULTILINE):
        bracket, target = match.groups()
        head = get_layer(target)
        # The build generates the headers called elector-*.h. check_include reports other paths in quotation marks.
        is_ours = head in ARROWS if bracket == '<' else (
            head or target.startswith('elector-') or any(path.endswith('/' + target) for path in siblings))
        if head == 'platform' and target != 'platform/platform.h':
            report_at(text, match.start(), f'"{target}" is private')
        elif not is_ours and target not in PORTABLE_HEADERS and (file.folder == 'ui' or not GUI_HEADER.match(target)):
            report_at(text, match.start(), f'<{target}> is not a portable header')

    code = file.code()
    for match in CONDITION.finditer(code):
        for name in re.findall(r'\b[A-Za-z_]\w*', match.group(1)):
            if not PORTABLE_MACRO.fullmatch(name):
                report_at(code, match.start(), f'a condition on {name} is not portable')
    for match in FEATURE_MACRO.finditer(code):
        report_at(code, match.start(), f'{match.group(1)} is a macro of the system')
    for match in SYSTEM_CALL.finditer(code):
        report_at(code, match.start(), f'{match.group(1)}() is not portable')


def check_nested_appends(file, report):
    """From GLib 2.76 on, g_string_append() is a macro whose variable would shadow itself."""
    code = file.code()
    for match in re.finditer(r'g_string_append\s*\(\s*g_string_append\s*\(', code):
        report(file.path, code.count('\n', 0, match.start()) + 1, 'nested g_string_append(): use g_string_append_printf()')


def check_pragma_once(file, report):
    """Headers are read once."""
    if not re.search(r'^#pragma once$', file.code(), re.MULTILINE):
        report(file.path, 1, 'no #pragma once')


def blank(text):
    """The same number of lines, with nothing on them."""
    return re.sub(r'[^\n]', ' ', text)


def declarations(code):
    """(line, statement) of each declaration in a header, without directives, bodies and GLib's macros."""
    code = re.sub(r'^[ ]*#(?:[^\n]*\\\n)*[^\n]*', lambda match: blank(match.group()), code, flags=re.MULTILINE)
    code = re.sub(r'\bextern\s*"[^"]*"\s*\{', lambda match: blank(match.group()), code)
    while True:
        # From the inside out. What follows the brace of a function's body is no longer part of it.
        code, changes = re.subn(r'(\)\s*)?\{[^{}]*\}',
                                lambda match: (match.group(1) or '') + (';' if match.group(1) else ' ')
                                + '\n' * (match.group().count('\n') - (match.group(1) or '').count('\n')), code)
        if changes == 0:
            break
    macros = (r'\b(?:G_(?:BEGIN|END)_DECLS\b|(?:G_(?:DECLARE|DEFINE|GNUC|STATIC|NORETURN|ANALYZER)\w*|GDK_\w+|_Static_assert'
              r'|__attribute__)(?:\s*\((?:[^()]|\([^()]*\))*\))?)')
    code = re.sub(macros, lambda match: blank(match.group()), code)
    position = 0
    for statement in code.split(';'):
        text = statement.strip()
        if text:
            begin = position + len(statement) - len(statement.lstrip())
            yield code.count('\n', 0, begin) + 1, text
        position += len(statement) + 1


def check_public_names(file, report):
    """Macros, functions and variables of a header begin with the project's name."""
    code = file.code()
    for number, line in enumerate(code.split('\n'), 1):
        match = re.match(r'\s*#\s*define\s+(\w+)', line)
        if match and not match.group(1).startswith('ELECTOR_'):
            report(file.path, number, f'#define {match.group(1)} does not begin with ELECTOR_')
    for number, statement in declarations(code):
        if statement.startswith('typedef'):
            continue
        if '(' in statement:
            match = re.search(r'(\w+)\s*\(', statement)
        elif statement.startswith('extern'):
            match = re.search(r'(\w+)\s*(?:\[[^\]]*\]\s*)*$', statement)
        else:
            match = None
        if match and not PUBLIC_NAME.match(match.group(1)):
            report(file.path, number, f'{match.group(1)} does not begin with elector_')


def type_definitions(file):
    """(line, name) of each type that a file defines. A tag counts with its body, without its leading underscore."""
    code = file.code()
    found = [(match.start(), match.group(1))
             for match in re.finditer(r'\b(?:struct|union|enum)\s+_?(\w+)\s*\{', code)]
    found += [(match.start(), match.group(1)) for match in re.finditer(r'\bG_DECLARE_DERIVABLE_TYPE\s*\((\w+)', code)]
    tags = {name for _position, name in found}
    while True:
        code, changes = re.subn(r'\{[^{}]*\}', lambda match: blank(match.group()), code)
        if changes == 0:
            break
    for match in re.finditer(r'\btypedef\b([^;]*);', code):
        words = re.findall(r'\w+', re.sub(r'\[[^\]]*\]', '', match.group(1)))
        function = re.search(r'\(\s*\*\s*(\w+)\s*\)', match.group(1))
        name = function.group(1) if function else words[-1]
        is_forward = len(words) == 3 and words[1].lstrip('_') == name
        if not is_forward and name not in tags:
            found.append((match.start(), name))
    return [(code.count('\n', 0, position) + 1, name) for position, name in sorted(found)]


def check_type_names(files, report):
    """A name that a header defines, or that begins with Elector, stands for one type in all of src. Other names are
    private to their C file, and may repeat. The Windows files are never linked with the POSIX ones."""
    places = {}
    for file in sorted(files, key=lambda file: not file.is_header):
        if file.top == 'src' and file.is_c:
            for number, name in type_definitions(file):
                is_windows = file.path.startswith('src/platform/windows/')
                places.setdefault((name, is_windows), []).append((file, number))
    for (name, _), ((first, first_number), *others) in places.items():
        if first.is_header or name.startswith('Elector'):
            for file, number in others:
                report(file.path, number, f'the type {name} is also defined in {first.path}:{first_number}')


def first_translatable(file):
    """The number of the first line with a string to translate, or None."""
    if file.path.endswith('.ui'):
        text, pattern = file.text, TRANSLATABLE_UI
    else:
        text = re.sub(r'^[ ]*#[^\n]*', '', file.code(), flags=re.MULTILINE)
        pattern = TRANSLATABLE_C
    match = pattern.search(text)
    return text.count('\n', 0, match.start()) + 1 if match else None


def check_potfiles(root, files, report):
    """po/POTFILES.in is sorted, names what exists, and misses no file of src with strings to translate."""
    path, listed = 'po/POTFILES.in', []
    try:
        with open(os.path.join(root, path), encoding='utf-8') as stream:
            lines = stream.read().splitlines()
    except FileNotFoundError:
        lines = []
    for number, line in enumerate(lines, 1):
        if not line or line.startswith('#'):
            continue
        if not os.path.isfile(os.path.join(root, line)):
            report(path, number, f'{line} does not exist')
        if listed and line <= listed[-1]:
            report(path, number, f'{line} stands after {listed[-1]}: not sorted')
        listed.append(line)
    for file in files:
        if file.top == 'src' and (file.is_c or file.path.endswith('.ui')) and file.path not in listed:
            number = first_translatable(file)
            if number is not None:
                report(file.path, number, f'has strings to translate, but is not in {path}')


def check_scenario_strings(root, report):
    """What translators see of the scenarios is what stands in them."""
    script, path = os.path.join(root, 'build-aux/scenario-strings'), 'po/scenarios.h'
    if not os.path.isfile(script):
        return
    wanted = subprocess.run([sys.executable, script], stdout=subprocess.PIPE, check=True).stdout.decode()
    with open(os.path.join(root, path), encoding='utf-8') as file:
        if file.read() != wanted:
            report(path, 1, 'is out of date: run build-aux/scenario-strings > ' + path)


def check(root):
    """All findings in a tree, as (path, line, message)."""
    findings, files = [], []

    def report(path, number, message):
        findings.append((path, number, message))

    paths = collect(root)
    siblings = set(paths)
    for path in paths:
        try:
            files.append(File(root, path))
        except UnicodeDecodeError:
            report(path, 1, 'is not UTF-8')
    for file in files:
        if not file.path.endswith(('.c', '.h', '.py')):
            check_whitespace(file, report)
        if file.path.endswith('.ui'):
            check_capitalization(file, report)
        if file.is_c:
            check_header_comment(file, report)
            check_includes(file, siblings, report)
        if file.is_c and file.top == 'src' and file.folder != 'platform':
            check_portability(file, siblings, report)
            check_nested_appends(file, report)
        if file.is_header and '/pch/' not in file.path:  # GCC refuses the pragma in a precompiled header.
            check_pragma_once(file, report)
            if file.top == 'src':
                check_public_names(file, report)
    check_ui_layers(files, report)
    check_protocols_know_no_json(files, report)
    check_type_names(files, report)
    check_potfiles(root, files, report)
    check_scenario_strings(root, report)
    return sorted(set(findings))


def main():
    if len(sys.argv) != 2 or not os.path.isdir(sys.argv[1]):
        print(f'usage: {sys.argv[0]} SOURCE_ROOT', file=sys.stderr)
        return 2
    findings = check(sys.argv[1])
    for path, number, message in findings:
        print(f'{path}:{number}: {message}')
    return 1 if findings else 0


if __name__ == '__main__':
    sys.exit(main())
