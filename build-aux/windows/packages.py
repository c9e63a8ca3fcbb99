# SPDX-License-Identifier: GPL-3.0-or-later
"""The packages that bundled files come from, with their licenses and sources."""

import json
import re
import subprocess
from dataclasses import dataclass
from functools import cache
from pathlib import Path

WORK = Path('/work')
CONDA = WORK / 'conda'
BUILT = WORK / 'built'
SOURCES = WORK / 'sources'


@dataclass(frozen=True)
class Package:
    name: str
    version: str
    source: str
    licenses: tuple[Path, ...]


def add_common_licenses(copyright_file: Path) -> tuple[Path, ...]:
    """Debian's copyright files only refer to the text of common licenses."""
    names = set(re.findall(r'/usr/share/common-licenses/([\w.-]*\w)', copyright_file.read_text(encoding='utf-8')))
    texts = (Path('/usr/share/common-licenses', name) for name in sorted(names))
    return (copyright_file, *(text for text in texts if text.exists()))


@cache
def from_source(name: str) -> Package:
    """A library that build-libraries has built."""
    folder = SOURCES / name
    version = (folder / 'debian-version').read_text().strip()
    copyright_file = folder / 'debian/copyright'
    licenses = add_common_licenses(copyright_file) if copyright_file.exists() else tuple(folder.glob('COPYING*'))
    return Package(name, version, f'Debian 13, source package {name} {version}', licenses)


@cache
def from_tree(name: str) -> Package:
    """A Debian package that is installed in the tree."""
    fields = '${Version}|${source:Package} ${source:Version}|${Built-Using}'
    version, source, built_using = subprocess.check_output(['dpkg-query', '-Wf', fields, name], text=True).split('|')
    return Package(name, version, f'Debian 13, source package {source}' + (built_using and f', with {built_using}'),
                   add_common_licenses(Path('/usr/share/doc', name, 'copyright')))


@cache
def read_conda_files() -> dict[Path, Package]:
    files = {}
    for path in sorted(CONDA.glob('conda-meta/*.json')):
        record = json.loads(path.read_text(encoding='utf-8'))
        unpacked = WORK / 'mamba/pkgs' / record['extracted_package_dir'].rpartition('/mamba/pkgs/')[2]
        licenses = [text for text in sorted(unpacked.glob('info/licenses/**/*'))
                    if text.is_file() and text.suffix not in ('.DOCX', '.RTF')]
        # Some packages lack the text of their license, or only name the file that has it.
        if record['license'].startswith('LGPL-2.1'):
            licenses.append(Path('/usr/share/common-licenses/LGPL-2.1'))
        if record['name'] == 'pcre2':
            licenses = list(from_tree('libpcre2-8-0').licenses)
        if record['name'] == 'libsqlite':
            licenses = list(from_tree('libsqlite3-0').licenses)
        source = f'conda-forge, package {path.stem} for win-64; its recipe names the source archive'
        if record['name'] == 'vc14_runtime':
            source = f"conda-forge, package {path.stem} for win-64; Microsoft's redistributable, without source"
        package = Package(record['name'], record['version'], source, tuple(licenses))
        files.update({CONDA / name: package for name in record['files']})
    return files


def find_owner(path: Path) -> Package:
    if path.is_relative_to(CONDA):
        return read_conda_files()[path]
    for folder in (BUILT, SOURCES):
        if path.is_relative_to(folder):
            return from_source(path.relative_to(folder).parts[0])
    return from_tree(subprocess.check_output(['dpkg-query', '-S', path], text=True).partition(':')[0])
