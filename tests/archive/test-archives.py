#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Uses the archives as the user ada of a minimal Debian system: test-archives.py SOURCE_ROOT WORK_FOLDER TREE

build-aux/archive/test makes the tree, mounts empty folders in it, and starts the X server.
"""

import configparser
import json
import os
import re
import shutil
import socket
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path, PurePosixPath

import tour
from PIL import Image

ROOT, WORK, TREE = map(Path, sys.argv[1:4])
PICTURES = WORK / 'screenshots'
ASSIGNMENTS = ROOT / 'data/assignments'
[FULL] = WORK.glob('elector-[0-9]*.tar.gz')
[SMALL] = WORK.glob('elector-cli-*.tar.gz')

USER = 1000
HOME = PurePosixPath('/home/ada')
PREFIX = HOME / '选举 my programs' / FULL.name.removesuffix('.tar.gz')
VARIABLES = {'PATH': f'{HOME}/bin:/usr/bin:/bin', 'HOME': str(HOME)}

# Without a session bus, GTK would warn that it cannot reach screen readers. A desktop sets XDG_DATA_DIRS.
DESKTOP = {'LANG': 'C.UTF-8', 'GTK_A11Y': 'none', 'XDG_DATA_DIRS': '/usr/share'}

LEADER_COLOR = (245, 194, 17)


def outside(path):
    return TREE / PurePosixPath(path).relative_to('/')


def make_command(*words, **variables):
    settings = [f'{name}={value}' for name, value in {**VARIABLES, **variables}.items()]
    return ['chroot', f'--userspec={USER}:{USER}', TREE, 'env', '-i', '-C', HOME, *settings, *words]


def call(*words, **variables):
    return subprocess.run(make_command(*words, **variables), encoding='utf-8', capture_output=True, check=False)


def succeed(*words, **variables):
    result = call(*words, **variables)
    if (result.returncode, result.stderr) != (0, ''):
        raise AssertionError(f'{words} ended with {result.returncode}:\n{result.stderr}')
    return result.stdout


def make_folder(path):
    shutil.rmtree(outside(path), ignore_errors=True)
    outside(path).mkdir()
    os.chown(outside(path), USER, USER)


def setUpModule():
    """Unpacks the large archive into a read-only folder with an awkward name, and links to its programs."""
    make_folder(HOME)
    shutil.copy(FULL, outside(HOME))
    shutil.copy(ASSIGNMENTS / 'bully-reference.py', outside(HOME / 'mine.py'))
    succeed('sh', '-ec', 'mkdir bin "$1"; tar -xzf "$0" -C "$1"; chmod -R a-w "$1"; ln -s "$2"/bin/* bin',
            FULL.name, PREFIX.parent, PREFIX)


class System(unittest.TestCase):
    def test_is_bare(self):
        for pattern in ('bin/python*', 'lib/*/libgtk*', 'lib/*/libglib*', 'lib/*/libX11*', 'share/fonts', 'share/X11'):
            self.assertEqual(list(TREE.glob(f'usr/{pattern}')), [])
        self.assertFalse(outside(WORK).exists())
        self.assertEqual(succeed('id', '-un'), 'ada\n')


class CommandLine(unittest.TestCase):
    def test_scenarios(self):
        # The program in the build folder uses the system's Python.
        scenarios = sorted((ROOT / 'data/scenarios').glob('*.elector'))
        self.assertTrue(scenarios)
        for scenario in scenarios:
            with self.subTest(scenario=scenario.stem):
                name = f'scenarios/{scenario.stem}'
                expected = subprocess.run([WORK / 'build/src/cli/elector-cli', 'run', name], encoding='utf-8',
                                          stdout=subprocess.PIPE, env={'LANG': 'C.UTF-8'}, check=True).stdout
                self.assertEqual(succeed('elector-cli', 'run', name, LANG='C.UTF-8'), expected)

    def test_python_modules(self):
        source = (ROOT / 'src/script/host/libraries.py').read_text()
        modules = re.findall(r"'([a-z][\w.]+)'", re.search(r'^ALLOWED = \((.*?)\)', source, re.M | re.S).group(1))
        self.assertIn('dataclasses', modules)
        outside(HOME / 'imports.py').write_text(f'import {", ".join(modules)}\n'
                                                + (ASSIGNMENTS / 'bully-reference.py').read_text())
        self.assertEqual(succeed('elector-cli', 'run', '-a', 'imports.py', '--format=text').replace('Imports', 'Mine'),
                         succeed('elector-cli', 'run', '-a', 'mine.py', '--format=text'))

    def test_commands_inherit_nothing(self):
        outside(HOME / 'look.sh').write_text('cat /proc/$$/environ >environment; ls -l /proc/$$/fd >descriptors\n')
        call('elector-cli', 'run', '-a', 'exec:/bin/sh look.sh')
        lines = outside(HOME / 'environment').read_text().rstrip('\0').split('\0')
        self.assertEqual(dict(line.split('=', 1) for line in lines), VARIABLES)
        self.assertNotIn(PREFIX.name, outside(HOME / 'descriptors').read_text())

    def test_fonts(self):
        succeed('elector-cli', 'draw', 'leader-crash', '-o', 'run.pdf')
        fonts = subprocess.run(['pdffonts', outside(HOME / 'run.pdf')], text=True, stdout=subprocess.PIPE, check=True)
        self.assertIn('DejaVuSans-Bold', fonts.stdout)

    def test_animation_and_page(self):
        for name in 'run.gif', 'run.html':
            succeed('elector-cli', 'draw', '--fault=500ms crash 5', '--until=1s', '-o', name)
        with Image.open(outside(HOME / 'run.gif')) as animation:
            animation.seek(20)
            self.assertEqual(animation.convert('RGB').size, (960, 540))
        self.assertIn('DecompressionStream', outside(HOME / 'run.html').read_text())

    def test_translation(self):
        # The C library translates nothing in C.UTF-8, so that gets another name.
        succeed('sh', '-ec', 'mkdir -p locales; ln -sfn /usr/lib/locale/C.[Uu]* locales/de_DE.utf8')
        result = call('elector-cli', 'run', '--no-such-option', LANG='de_DE.UTF-8', LOCPATH=HOME / 'locales')
        self.assertIn('Unbekannte Option', result.stderr)  # from GLib
        self.assertIn('Knoten', succeed('elector-cli', 'run', 'leader-crash', '--format=text', LANG='de_DE.UTF-8',
                                        LOCPATH=HOME / 'locales'))

    def test_licenses(self):
        folder = outside(PREFIX / 'licenses')
        rows = re.findall(r'^(\S+) +\d\S* +(?:conda-forge|Debian) ', (folder / 'README').read_text(), re.M)
        self.assertLessEqual({'gtk4', 'python', 'libmd4c0', 'giflib', 'libimagequant', 'libsqlite',
                              'fonts-dejavu-core', 'adwaita-icon-theme'}, set(rows))
        for name in rows:
            self.assertGreater(max(path.stat().st_size for path in (folder / name).rglob('*') if path.is_file()), 900,
                               name)


class Gradescope(unittest.TestCase):
    """Gradescope unpacks the autograder's zip in /autograder/source, and runs setup.sh once."""

    @classmethod
    def setUpClass(cls):
        source = PurePosixPath('/autograder/source')
        make_folder(source)
        for path in (SMALL, *(ROOT / 'data/gradescope').iterdir(), *ASSIGNMENTS.glob('bully-*.py')):
            shutil.copy(path, outside(source))
        shutil.copy(ASSIGNMENTS / 'bully.assignment', outside(source / 'lab.assignment'))
        succeed(source / 'setup.sh')

    def grade(self, code):
        make_folder('/autograder/results')
        make_folder('/autograder/submission')
        outside('/autograder/submission/bully.py').write_text(code)
        succeed('/autograder/source/run_autograder', PATH='/usr/bin:/bin')
        results = json.loads(outside('/autograder/results/results.json').read_text())
        self.assertNotIn('not final', results.get('output', ''))
        return [sum(test[key] for test in results['tests']) for key in ('score', 'max_score')]

    def test_has_no_window(self):
        self.assertEqual([path.name for path in outside('/autograder/source').glob('*/bin/*')], ['elector-cli'])
        self.assertEqual(list(outside('/autograder/source').rglob('libgtk*')), [])

    def test_scores(self):
        assignment = configparser.ConfigParser(interpolation=None)
        assignment.read(ASSIGNMENTS / 'bully.assignment')
        points = sum(assignment[name].getint('points', 1) for name in assignment if name.startswith('check '))
        self.assertGreater(points, 0)
        self.assertEqual(self.grade((ASSIGNMENTS / 'bully-reference.py').read_text()), [points, points])
        self.assertEqual(self.grade((ASSIGNMENTS / 'bully-starter.py').read_text() + '\nWRONG = True\n'), [0, points])


def find_locked_pythons(parent):
    """Returns the programs of those children that run under a seccomp filter of their own."""
    def count_filters(process):
        return int(re.search(r'^Seccomp_filters:\s+(\d+)', (process / 'status').read_text(), re.M).group(1))

    process = Path('/proc', str(parent))
    try:
        children = [Path('/proc', child) for path in process.glob('task/*/children')
                    for child in path.read_text().split()]
        return {(child / 'exe').readlink() for child in children if count_filters(child) > count_filters(process)}
    except OSError:  # a thread or a child has just ended
        return set()


def shows_leader(picture):
    return any(color == LEADER_COLOR and n > 1000 for n, color in picture.convert('RGB').getcolors(1 << 24))


class Window(unittest.TestCase):
    def setUp(self):
        succeed('rm', '-rf', '.config', '.local')

    def start(self, label, *files):
        return tour.Program(make_command('elector', *files, DISPLAY=os.environ['DISPLAY'], **DESKTOP), PICTURES, label)

    def test_pages(self):
        with self.start('pages') as program:
            program.arrange(tour.LARGE)
            program.visit_all()
            self.assertEqual(program.quit(), (0, ''))
        self.assertIn('[org/elector/Elector]', outside(HOME / '.config/glib-2.0/settings/keyfile').read_text())

    def test_python(self):
        with self.start('python', 'mine.py') as program:
            program.arrange(tour.LARGE)
            self.assertEqual(program.wait(lambda: find_locked_pythons(program.process.pid), 'a sandbox'),
                             {outside(PREFIX / 'python/bin/python3')})
            program.wait(lambda: shows_leader(program.grab()), 'a leader')
            program.take_picture('leader')
            self.assertEqual(program.quit(), (0, ''))

    def test_wayland(self):
        # This runs show_on_wayland() under a compositor.
        subprocess.run([ROOT / 'build-aux/xrun', '-W', '-b', sys.executable, '-B', *sys.argv[:4], '--wayland'],
                       check=True)


def show_on_wayland():
    """The program inherits its connection, because the compositor's folder is outside the tree."""
    def is_drawn():
        with tempfile.TemporaryDirectory() as folder:
            subprocess.run(['weston-screenshooter'], cwd=folder, env={**os.environ, 'XDG_PICTURES_DIR': folder},
                           check=True)
            shutil.move(next(Path(folder).glob('*.png')), PICTURES / 'wayland.png')
        with Image.open(PICTURES / 'wayland.png') as picture:
            return shows_leader(picture)

    with socket.socket(socket.AF_UNIX) as connection:
        connection.connect(os.path.join(os.environ['XDG_RUNTIME_DIR'], os.environ['WAYLAND_DISPLAY']))
        command = make_command('elector', WAYLAND_SOCKET=connection.fileno(), XDG_RUNTIME_DIR='/tmp', **DESKTOP)
        with tour.Program(command, PICTURES, 'wayland', pass_fds=[connection.fileno()]) as program:
            program.wait(is_drawn, 'a leader')
            assert program.read_output() == '', program.read_output()


if __name__ == '__main__':
    if sys.argv[4:] == ['--wayland']:
        show_on_wayland()
    else:
        unittest.main(argv=[sys.argv[0], '--verbose', *sys.argv[4:]])
