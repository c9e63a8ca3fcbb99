# SPDX-License-Identifier: GPL-3.0-or-later
"""Packs an installed Elector with all that it needs: bundle.py CONDA_ENVIRONMENT INSTALLED_PREFIX WORK_FOLDER

The environment's own Python runs this, and is the one that is bundled.
"""

import compileall
import os
import py_compile
import re
import shutil
import subprocess
import sys
import sysconfig
import tarfile
from pathlib import Path

import elf
import licenses

SCRIPTS = Path(__file__).resolve().parent
ROOT = SCRIPTS.parent.parent

# Must match PREFIX_PATH in relocate.c.
PREFIX = '/proc/self/fd/243'
RELOCATE = 'libelector-relocate.so'

# Python finds its files by itself, and runs without that descriptor.
NO_PREFIX = '/nonexistent'

# A desktop would not find these in the archive.
UNUSED = ('share/applications', 'share/metainfo', 'share/mime')
WINDOW_ONLY = ('bin/elector', 'share/elector/styles', 'share/glib-2.0', 'share/icons', 'share/man/man1/elector.1')

WINDOW_DATA = (
    'libexec/gio-launch-desktop', 'share/glib-2.0/schemas/org.gtk.gtk4.*.xml', 'share/gtksourceview-5/fonts',
    'share/gtksourceview-5/*/*.rng', 'share/icons/Adwaita/index.theme', 'share/icons/Adwaita/s*',
    'share/icons/hicolor/index.theme', 'share/X11/locale', 'share/xkeyboard-config-2',
)

# conda-forge has only one face of DejaVu, and no translations of GTK.
FONTS = Path('/usr/share/fonts/truetype/dejavu')
FONT_NAMES = ('DejaVuSans', 'DejaVuSans-Bold', 'DejaVuSansMono', 'DejaVuSansMono-Bold')

UNUSED_MODULES = re.compile(r'__pycache__|config-.*|site-packages|ensurepip|idlelib|pydoc_data|test|tkinter|turtle.*|'
                            r'venv|curses|_pyrepl|sqlite3|_sysconfigdata_x86_64_conda.*|.*\.orig|'
                            r'(_curses|_ctypes_test|_hashlib|_sqlite3|_ssl|_test|_tkinter|_?xx|readline).*\.so')


def run(*command: str | Path) -> str:
    return subprocess.run(command, check=True, text=True, stdout=subprocess.PIPE).stdout


def replace_prefix(data: bytes, old: bytes, new: bytes) -> bytes:
    """Replaces a path in the C strings of a binary file, which keeps its layout."""
    def replace(match: re.Match[bytes]) -> bytes:
        return match.group().replace(old, new).ljust(len(match.group()), b'\0')

    assert len(new) <= len(old)
    return re.sub(re.escape(old) + rb'[^\0]*', replace, data)


class Bundle:
    """A folder that is being filled. It remembers where its files come from, for the licenses."""

    def __init__(self, conda: Path, installed: Path, folder: Path, without: tuple[str, ...]) -> None:
        self.conda = conda
        self.folder = folder
        self.sources: set[Path] = set()
        shutil.copytree(installed, folder, ignore=lambda parent, names: [
            name for name in names if Path(parent, name).relative_to(installed).as_posix() in without])

    def tool(self, name: str) -> Path:
        return self.conda / 'bin' / f'x86_64-conda-linux-gnu-{name}'

    def copy(self, source: Path, target: Path, prefix: str = PREFIX) -> None:
        """Copies a file, in which prefix replaces the environment's path."""
        data = source.read_bytes()
        old, new = os.fsencode(self.conda), os.fsencode(prefix)
        target.parent.mkdir(parents=True, exist_ok=True)
        target.write_bytes(replace_prefix(data, old, new) if b'\0' in data else data.replace(old, new))
        shutil.copymode(source, target)
        self.sources.add(source.resolve())

    def add_data(self, pattern: str) -> None:
        matches = list(self.conda.glob(pattern))
        if not matches:
            raise SystemExit(f'{self.conda} has no {pattern}')
        for match in matches:
            for path in (match, *match.rglob('*')):
                if path.is_file():
                    self.copy(path, self.folder / path.relative_to(self.conda))

    def add_libraries(self, programs: list[Path], lib: Path, prefix: str = PREFIX) -> None:
        """Copies what programs need into lib, and makes all of them look there. Unlike RUNPATH, RPATH takes precedence
        over the user's LD_LIBRARY_PATH."""
        waiting = list(programs)
        while waiting:
            path = waiting.pop()
            needs = elf.read_needs(path)
            for name in needs.libraries:
                source = self.conda / 'lib' / name
                if name.startswith('libmd4c.'):
                    source = Path(run('pkg-config', '--variable=libdir', 'md4c').strip(), name)
                if source.exists() and not (lib / name).exists():
                    self.copy(source, lib / name, prefix)
                    waiting.append(lib / name)
            run(self.tool('strip'), '--strip-unneeded', path)
            if needs.libraries or needs.rpath:
                rpath = f'$ORIGIN/{os.path.relpath(lib, path.parent)}'
                run(self.conda / 'bin/patchelf', '--force-rpath', '--set-rpath', rpath, path)

    def add_programs(self) -> None:
        programs = elf.list_files(self.folder / 'bin')
        lib = self.folder / 'lib'
        lib.mkdir(exist_ok=True)
        run(self.tool('gcc'), '-O2', '-Wall', '-Wextra', '-shared', '-fPIC', '-o', lib / RELOCATE,
            SCRIPTS / 'relocate.c', f'-I{self.conda}/include/glib-2.0',
            f'-I{self.conda}/lib/glib-2.0/include', f'-L{self.conda}/lib', '-lglib-2.0', '-ldl')
        self.add_libraries([*programs, lib / RELOCATE, *elf.list_files(self.folder / 'libexec')], lib)
        for program in programs:
            run(self.conda / 'bin/patchelf', '--add-needed', RELOCATE, program)

    def add_python(self) -> None:
        """The folder has its own libraries, because a sandbox shows a command only the prefix of its program."""
        folder = self.folder / 'python'
        modules = Path(sysconfig.get_path('stdlib'))
        self.copy(self.conda / 'bin/python3', folder / 'bin/python3', NO_PREFIX)
        for path in elf.list_files(modules):
            if not any(UNUSED_MODULES.fullmatch(part) for part in path.relative_to(modules).parts):
                self.copy(path, folder / path.relative_to(self.conda), NO_PREFIX)
        self.add_libraries([path for path in elf.list_files(folder) if elf.is_elf(path)], folder / 'lib', NO_PREFIX)
        # Unpacking need not keep the files' times, and the folder may be read-only.
        if not compileall.compile_dir(folder, quiet=1, stripdir=str(self.folder),
                                      invalidation_mode=py_compile.PycInvalidationMode.UNCHECKED_HASH):
            raise SystemExit("Python's modules do not compile")

    def add_fonts(self) -> None:
        self.add_data('etc/fonts/conf.d/*.conf')
        shutil.copyfile(SCRIPTS / 'fonts.conf', self.folder / 'etc/fonts/fonts.conf')
        for name in FONT_NAMES:
            self.copy(FONTS / f'{name}.ttf', self.folder / f'share/fonts/{name}.ttf')

    def add_translations(self, with_window: bool) -> None:
        for language in (self.folder / 'share/locale').iterdir():
            messages = language.relative_to(self.folder) / 'LC_MESSAGES'
            self.add_data(f'{messages}/glib20.mo')
            if with_window:
                self.add_data(f'{messages}/libadwaita.mo')
                self.copy(Path('/usr', messages, 'gtk40.mo'), self.folder / messages / 'gtk40.mo')

    def add_window_data(self) -> None:
        for pattern in WINDOW_DATA:
            self.add_data(pattern)
        run(self.conda / 'bin/glib-compile-schemas', '--strict', self.folder / 'share/glib-2.0/schemas')

    def add_licenses(self) -> None:
        licenses.write(licenses.find_packages(self.sources, self.conda), self.folder / 'licenses')
        shutil.copyfile(ROOT / 'COPYING', self.folder / 'licenses/COPYING')


def make_public(entry: tarfile.TarInfo) -> tarfile.TarInfo:
    entry.uid = entry.gid = 0
    entry.uname = entry.gname = ''
    entry.mode = 0o755 if entry.mode & 0o100 else 0o644
    return entry


def pack(folder: Path, work: Path) -> None:
    """It uses gzip, because minimal systems have no xz."""
    problems = list(elf.find_problems(folder, work))
    if problems:
        raise SystemExit('\n'.join(f'{folder.name}: {problem}' for problem in problems))
    archive = work / f'{folder.name}.tar.gz'
    with tarfile.open(archive, 'w:gz', compresslevel=6) as tar:
        tar.add(folder, folder.name, filter=make_public)
    shutil.rmtree(folder)
    print(f'{archive} ({archive.stat().st_size / 1e6:.0f} MB)')


def main(conda: Path, installed: Path, work: Path) -> None:
    version = run('env', f'LD_LIBRARY_PATH={conda}/lib', installed / 'bin/elector-cli', '--version').split()[-1]
    for name, with_window in (('elector-cli', False), ('elector', True)):
        if with_window and not (installed / 'bin/elector').exists():
            continue
        bundle = Bundle(conda, installed, work / f'{name}-{version}-linux-x86_64',
                        UNUSED if with_window else UNUSED + WINDOW_ONLY)
        if with_window:
            bundle.add_window_data()
        bundle.add_programs()
        bundle.add_python()
        bundle.add_fonts()
        bundle.add_translations(with_window)
        bundle.add_licenses()
        pack(bundle.folder, work)


if __name__ == '__main__':
    main(*map(Path, sys.argv[1:]))
