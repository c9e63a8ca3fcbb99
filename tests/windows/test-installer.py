#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""test-installer.py INSTALLER TRANSCRIPT [TEST...]: installs Elector in a fresh Wine prefix, and tests that copy.

TRANSCRIPT is what transcript.py recorded on Linux. build-aux/windows/test runs both.
"""

import json
import os
import shutil
import struct
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import transcript
import wine

INSTALLER, TRANSCRIPT = sys.argv[1:3]
CHECK_BUNDLE = transcript.TESTS.parent / 'build-aux/windows/check_bundle.py'
DEFAULT_FOLDER = wine.PROFILE / 'AppData/Local/Programs/Elector'
CHINESE_FOLDER = wine.PROFILE / '程序/Elector'
START_MENU = wine.PROFILE / 'AppData/Roaming/Microsoft/Windows/Start Menu/Programs'


def install(folder=None):
    return wine.call(INSTALLER, '/S', *([f'/D={wine.to_windows(folder)}'] if folder else [])).status


def uninstall(folder):
    """Does what the uninstaller does by itself, but can wait for the end: it runs from a copy."""
    with tempfile.TemporaryDirectory() as temporary:
        copy = shutil.copy(folder / 'uninstall.exe', temporary)
        return wine.call(copy, '/S', f'_?={wine.to_windows(folder)}').status


class InstalledCopy(unittest.TestCase):
    maxDiff = 4000
    cli = CHINESE_FOLDER / 'bin/elector-cli.exe'

    @classmethod
    def setUpClass(cls):
        assert install(CHINESE_FOLDER) == 0
        cls.addClassCleanup(uninstall, CHINESE_FOLDER)
        cls.folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()), '选举 测试')
        transcript.prepare(cls.folder)

    def call(self, *arguments, **variables):
        return wine.call(self.cli, *arguments, folder=self.folder, **variables)

    def test_prints_what_linux_prints(self):
        expected = json.loads(Path(TRANSCRIPT).read_text(encoding='utf-8'))
        self.assertEqual(list(expected), transcript.list_cases())
        # Two programs that refuse a case would agree, too.
        self.assertEqual([case for case, text in expected.items() if text.startswith('status 2')], [transcript.REFUSED])
        for case, text in expected.items():
            with self.subTest(case):
                self.assertEqual(text, transcript.observe(['wine', self.cli], case, self.folder))
        print(f'{len(expected)} command lines compared', end=' ', file=sys.stderr)

    def test_animation_and_page(self):
        for name in '动画.gif', '网页.html':
            self.assertEqual(self.call('draw', 'leader-crash', '--until=1s', '-o', name).status, 0)
        animation = (self.folder / '动画.gif').read_bytes()
        self.assertEqual(struct.unpack_from('<6sHH', animation), (b'GIF89a', 960, 540))
        self.assertGreater(animation.count(b'\x00\x21\xf9\x04'), 20)  # the start of a frame
        self.assertIn(b'DecompressionStream', (self.folder / '网页.html').read_bytes())

    def test_python_in_a_file_needs_consent(self):
        # Wine's trace shows each process that starts. With the flag, it must show Python.
        for flag, *arguments in (('--trust', 'run', 'runs/python.elector'),
                                 ('--trust', 'draw', 'runs/python.elector', '-o', 'consent.csv'),
                                 ('--no-sandbox', 'grade', 'bully', '算法.py', '--check=1', '--effort=1%')):
            with self.subTest(arguments[0]):
                refused = self.call(*arguments, WINEDEBUG='-all,+process')
                self.assertEqual(refused.status, 2)
                self.assertIn(flag, refused.text)
                self.assertNotIn('python.exe', refused.text)
                allowed = self.call(*arguments, flag, WINEDEBUG='-all,+process')
                self.assertEqual(allowed.status, 0)
                self.assertIn('python.exe', allowed.text)

    def test_endless_loop_is_stopped(self):
        # Counting lines cannot stop the second, which loops inside one call.
        for loop, message in (('while True: pass', 'still running'), ('sum(itertools.repeat(0))', 'endless loop')):
            with self.subTest(loop):
                (self.folder / 'loop.py').write_text(
                    f'import itertools\nclass Node:\n    def start(self):\n        {loop}\n')
                self.assertIn(message, self.call('run', '-a', 'loop.py', '-n', '1').text)
                self.assertNotIn('python.exe', wine.call('tasklist').text)

    def test_german(self):
        self.assertIn('Algorithmen', self.call('list', LANGUAGE='de').text)

    def test_command_prompt(self):
        script = CHINESE_FOLDER / 'elector-prompt.cmd'
        self.assertIn('Usage: elector-cli', wine.call('cmd', '/c', wine.to_windows(script)).text)

    def test_window_starts(self):
        version = self.call('--version').text.split()[-1]
        self.assertEqual(wine.call(CHINESE_FOLDER / 'bin/elector.exe', '--version'), (0, f'elector {version}\n'))

    def test_resources(self):
        version = self.call('--version').text.split()[-1]
        for name, subsystem in (('elector', 'Windows GUI'), ('elector-cli', 'Windows CUI')):
            program = CHINESE_FOLDER / f'bin/{name}.exe'
            headers = subprocess.check_output(['x86_64-w64-mingw32ucrt-objdump', '-p', program], encoding='latin-1')
            self.assertIn(f'({subsystem})', headers)
            for resource in (b'>UTF-8</activeCodePage>', f'FileVersion\0\0{version}'.encode('utf-16-le'), b'\x89PNG'):
                self.assertTrue(resource in program.read_bytes(), f'{name} lacks {resource}')

    def test_python_for_other_programs(self):
        imports = 'import argparse, asyncio, pathlib, queue, select, socket, subprocess, threading; print("ok")'
        self.assertEqual(wine.call(CHINESE_FOLDER / 'python/python.exe', '-c', imports), (0, 'ok\n'))

    def test_bundle_check(self):
        def check(folder):
            return subprocess.run([CHECK_BUNDLE, folder], capture_output=True, text=True, check=False)

        self.assertEqual(check(CHINESE_FOLDER).returncode, 0)
        with tempfile.TemporaryDirectory(dir=wine.DRIVE) as parent:
            folder = shutil.copytree(CHINESE_FOLDER, Path(parent, 'copy'), copy_function=os.link)
            shutil.rmtree(folder / 'licenses/cairo')
            (folder / 'bin/libpng16.dll').rename(folder / 'bin/other.dll')
            result = check(folder)
        self.assertEqual(result.returncode, 1)
        for problem in ('libcairo-2.dll has no license', 'other.dll has no license', 'imports libpng16.dll'):
            self.assertIn(problem, result.stderr)


class Installer(unittest.TestCase):
    def test_life_cycle(self):
        wine.call('reg', 'add', r'HKCU\Software\Classes\.lesson', '/ve', '/d', 'Other.Lesson', '/f')
        files, registry = wine.list_files(), wine.read_registry()

        self.assertEqual(install(), 0)
        added = wine.read_registry() - registry
        program = wine.to_windows(DEFAULT_FOLDER / 'bin/elector.exe')
        self.assertLessEqual({r'Classes\.elector @="Elector.File"',
                              r'Classes\.assignment @="Elector.File"',
                              r'Classes\.lesson\OpenWithProgids "Elector.File"=""',
                              rf'Classes\Elector.File\shell\open\command @=""{program}" "%1""'}, added)
        self.assertEqual({entry.split('\\')[1].split()[0] for entry in added if entry.startswith('Classes\\.')},
                         {'.elector', '.assignment', '.lesson'})
        self.assertLessEqual(registry, wine.read_registry())
        self.assertEqual({path for path in wine.list_files() - files if not path.is_relative_to(DEFAULT_FOLDER)},
                         {START_MENU / 'Elector.lnk', START_MENU / 'Elector Command Prompt.lnk'})
        cli = program.replace('elector.exe', 'elector-cli.exe')
        self.assertEqual(wine.call(cli, 'run', 'scenarios/zookeeper').status, 0)

        # An upgrade into another folder removes the first installation, apart from the user's file.
        own_file = DEFAULT_FOLDER / 'share/elector/scenarios/mine.elector'
        own_file.write_text('mine')
        self.assertEqual(install(CHINESE_FOLDER), 0)
        self.assertEqual([path for path in DEFAULT_FOLDER.rglob('*') if path.is_file()], [own_file])

        # Another goes to the same folder again.
        (CHINESE_FOLDER / 'bin/elector.exe').write_text('an older version')
        self.assertEqual(install(), 0)
        self.assertEqual((CHINESE_FOLDER / 'bin/elector.exe').read_bytes()[:2], b'MZ')

        # Nothing is removed while a program runs. This one waits for its input.
        installed = wine.list_files()
        with subprocess.Popen(['wine', CHINESE_FOLDER / 'bin/elector-cli.exe', 'import', '-'], stdin=subprocess.PIPE,
                              stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as running:
            running.stdin.write(b'\n' * 200_000)  # More than a pipe holds, so the program has started.
            self.assertEqual((install(), uninstall(CHINESE_FOLDER)), (2, 2))
        self.assertEqual(wine.list_files(), installed)

        self.assertEqual(uninstall(CHINESE_FOLDER), 0)
        self.assertFalse(CHINESE_FOLDER.exists())
        self.assertEqual(wine.list_files(), files | {own_file})
        self.assertEqual([entry for entry in wine.read_registry() ^ registry if 'Microsoft' not in entry
                          or 'Elector' in entry], [])


if __name__ == '__main__':
    unittest.main(argv=[sys.argv[0], *sys.argv[3:]], verbosity=2)
