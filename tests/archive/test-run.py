#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests build-aux/run and build-aux/install-deps on mock systems: test-run.py SOURCE_ROOT

PATH holds only the mocks and a few harmless tools, so no real package manager can run.
"""

import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(sys.argv[1]).resolve()
SCRIPTS = ('run', 'install-deps')
UCRT = 'mingw-w64-ucrt-x86_64-'

# The libraries of the window, which each system calls by these names.
LIBRARIES = {'gtk4', 'libadwaita', 'gtksourceview5', 'jansson', 'libarchive', 'md4c', 'giflib', 'libimagequant'}

BREW = '''
case $1 in
  --prefix) echo "$STATE/brew" ;;
  install) shift; for name; do mkdir -p "$STATE/brew/opt/$name"; done ;;
  *) exit 1 ;;
esac'''

PACMAN = '''
case $1 in
  -Qq) [ -e "$STATE/pacman/$3" ] ;;
  -S) shift 3; for name; do mkdir -p "$STATE/pacman/$name"; done ;;
  *) exit 1 ;;
esac'''

MESON = '''
echo "meson sees $PKG_CONFIG_PATH" >>"$STATE/calls"
[ "$1" != setup ] || { mkdir -p _build && : >_build/build.ninja; }'''


class System(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory(suffix=' with spaces')
        self.addCleanup(folder.cleanup)
        self.state = Path(folder.name)
        self.source = self.state / 'source'
        self.bin = self.state / 'bin'
        self.bin.mkdir()
        (self.source / 'build-aux').mkdir(parents=True)
        for name in SCRIPTS:
            shutil.copy(ROOT / 'build-aux' / name, self.source / 'build-aux')
        for name in ('bash', 'dirname', 'env', 'mkdir', 'mktemp', 'rm', 'tail'):
            (self.bin / name).symlink_to(shutil.which(name))
        self.variables = {'PATH': str(self.bin), 'STATE': str(self.state)}
        self.mock('id', 'echo 501')
        self.mock('sudo', '[ "$1" = env ] || exit 0; exec "$@"')
        self.mock('meson', MESON)

    def mock(self, name, body, folder=None):
        path = (folder or self.bin) / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(f'#!/bin/sh\necho "{name} $*" >>"$STATE/calls"\n{body}\n')
        path.chmod(0o755)

    def mock_program(self, name):
        folder = self.source / '_build/src' / ('cli' if 'cli' in name else 'ui')
        self.mock(name, f'echo "{name} reads $ELECTOR_DATADIR and $GSETTINGS_SCHEMA_DIR"', folder)

    def call(self, script, *arguments):
        (self.state / 'calls').write_text('')
        return subprocess.run([self.source / 'build-aux' / script, *arguments], env=self.variables, text=True,
                              stdin=subprocess.DEVNULL, capture_output=True, check=False)

    def succeed(self, script, *arguments):
        result = self.call(script, *arguments)
        self.assertEqual((result.returncode, result.stderr), (0, ''))
        return result.stdout

    def assert_refused(self, reason, *arguments):
        result = self.call('install-deps', *arguments)
        self.assertEqual(result.returncode, 1)
        self.assertIn(reason, result.stderr)

    def calls(self, start):
        """The rest of each call that begins so."""
        lines = (self.state / 'calls').read_text().splitlines()
        return [line[len(start):].strip() for line in lines if line.startswith(start)]


class MacOS(System):
    def setUp(self):
        super().setUp()
        self.mock('uname', 'echo Darwin')
        self.mock('brew', BREW)
        self.mock_program('elector')

    def test_run(self):
        output = self.succeed('run', 'a file.elector')
        [installed] = self.calls('brew install')
        self.assertLessEqual(LIBRARIES | {'sqlite'}, set(installed.split()))
        self.assertNotIn('seccomp', installed)
        self.assertEqual(self.calls('sudo'), [])
        self.assertEqual(self.calls('meson setup'), ['_build --buildtype=debugoptimized -Dtests=false'])
        folders = [f'{self.state}/brew/opt/{name}/lib/pkgconfig' for name in ('sqlite', 'libarchive')]
        self.assertEqual(set(self.calls('meson sees')), {':'.join(folders)})
        self.assertEqual(self.calls('elector '), ['a file.elector'])
        self.assertIn(f'elector reads {self.source}/data and {self.source}/_build/data', output)

    def test_installs_only_what_is_missing(self):
        self.succeed('install-deps')
        self.assertEqual(self.succeed('install-deps'), '')
        (self.state / 'brew/opt/md4c').rmdir()
        self.succeed('install-deps')
        self.assertEqual(self.calls('brew install'), ['md4c'])

    def test_root(self):
        self.mock('id', 'echo 0')
        self.assert_refused('without sudo')
        self.assertEqual(self.calls('brew install'), [])

    def test_without_homebrew(self):
        (self.bin / 'brew').unlink()
        self.assert_refused('needs Homebrew')

    def test_no_test_suite(self):
        self.assert_refused('only on Linux', 'test')

    def test_no_feature_of_bash_4(self):
        newer = re.compile(r'(declare|local) -\w*[Agnlu]|mapfile|readarray|coproc|\$\{\w+(,|\^|@\w)|&>>|\|&|;;?&|'
                           r'\[-\d|\[ -v |\{\w+\}[<>]')
        self.assertRegex('declare -A packages', newer)
        for name in SCRIPTS:
            self.assertNotRegex((ROOT / 'build-aux' / name).read_text(), newer)


class Msys2(System):
    def setUp(self):
        super().setUp()
        self.variables['MSYSTEM'] = 'UCRT64'
        self.mock('uname', 'echo MINGW64_NT-10.0-22631')
        self.mock('pacman', PACMAN)
        self.mock('cygpath', 'echo "C:/msys64$2"')
        self.mock_program('elector.exe')

    def test_run(self):
        output = self.succeed('run')
        [installed] = self.calls('pacman -S --noconfirm --needed')
        self.assertLessEqual({UCRT + name for name in LIBRARIES | {'sqlite3'}}, set(installed.split()))
        self.assertEqual([name for name in installed.split() if not name.startswith(UCRT)], [])
        self.assertEqual(self.calls('sudo'), [])
        self.assertEqual(self.calls('meson setup'), ['_build --buildtype=debugoptimized -Dtests=false'])
        self.assertIn(f'elector.exe reads C:/msys64{self.source}/data and C:/msys64{self.source}/_build/data', output)
        self.assertEqual(self.succeed('install-deps'), '')

    def test_other_shell(self):
        self.variables['MSYSTEM'] = 'MSYS'
        self.mock('uname', 'echo MSYS_NT-10.0-22631')
        self.assert_refused('MSYS2 UCRT64')
        self.assertEqual(self.calls('pacman'), [])

    def test_failure(self):
        self.mock('pacman', 'echo "failed retrieving file"; exit 1')
        self.assert_refused('failed retrieving file')
        self.assert_refused('pacman -Syu')


class ArchLinux(System):
    def setUp(self):
        super().setUp()
        self.mock('uname', 'echo Linux')
        self.mock('pacman', PACMAN)
        self.mock_program('elector')
        self.mock_program('elector-cli')

    def test_run(self):
        preface, _, _ = self.succeed('run').partition('elector-cli reads')
        self.assertIn('For the window', preface)
        self.assertLessEqual(len(preface.partition('Configuring')[2].splitlines()), 4)
        self.assertTrue(self.calls('elector-cli run')[0].endswith('--beats'))
        [installed] = self.calls('sudo env DEBIAN_FRONTEND=noninteractive pacman -S --noconfirm --needed')
        self.assertLessEqual(LIBRARIES | {'libseccomp', 'sqlite'}, set(installed.split()))
        self.assertEqual(self.calls('meson setup'), ['_build --buildtype=debugoptimized'])
        self.variables['WAYLAND_DISPLAY'] = 'wayland-0'
        self.assertIn('elector reads', self.succeed('run'))

    def test_packages_for_tests(self):
        self.succeed('install-deps')
        self.succeed('install-deps', 'test')
        [installed] = self.calls('pacman -S --noconfirm --needed')
        self.assertIn('xdotool', installed.split())
        self.assertFalse({'gtk4', 'clang', 'mypy', 'shellcheck'} & set(installed.split()))
        self.succeed('install-deps', 'full')
        [installed] = self.calls('pacman -S --noconfirm --needed')
        self.assertLessEqual({'clang', 'mypy', 'shellcheck'}, set(installed.split()))

    def test_without_sudo(self):
        (self.bin / 'sudo').unlink()
        self.assert_refused('Type, as root:\n  pacman -S')


if __name__ == '__main__':
    unittest.main(argv=sys.argv[:1])
