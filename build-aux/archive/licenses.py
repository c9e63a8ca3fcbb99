# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the package that a bundled file comes from, and writes the licenses of those packages."""

import json
import re
import shutil
import subprocess
from collections.abc import Iterable
from pathlib import Path
from typing import Any, NamedTuple

# These packages leave their license to another one that is built from the same source.
LICENSED_BY = {'libfreetype6': 'freetype'}

LICENSE_FILE = re.compile(r'share/(doc|licenses)/[^/]+/(LICEN[CS]E|COPYING)[^/]*')

INTRODUCTION = '''\
Elector is licensed under the GNU General Public License, version 3 or later; see COPYING.
This archive also contains files from the packages below. Each has a folder here with its license.
The recipe of a conda-forge package names its source code; that of a Debian package comes from "apt-get source".
'''


class Package(NamedTuple):
    name: str
    version: str
    origin: str
    license: str
    texts: tuple[Path, ...]  # files or folders


def find_texts(conda: Path, record: dict[str, Any]) -> tuple[Path, ...]:
    """The license in a package's metadata may only refer to one among its files."""
    if record['license'] == 'GPL-3.0-only WITH GCC-exception-3.1':
        return Path('/usr/share/common-licenses/GPL-3'), conda / 'share/licenses/gcc-libs/RUNTIME.LIBRARY.EXCEPTION'
    if record['name'] == 'libsqlite':
        # The package has no notice. Debian's quotes SQLite's dedication to the public domain.
        return find_debian_package(Path('/usr/share/doc/libsqlite3-0/copyright')).texts
    installed = [conda / name for name in record['files'] if LICENSE_FILE.fullmatch(name)]
    declared = Path(record['extracted_package_dir'], 'info', 'licenses').glob('*')
    return tuple({path.name: path for path in (*installed, *declared)}.values())


def index_conda(conda: Path) -> dict[Path, Package]:
    """Returns the package of each file in a conda environment."""
    records = [json.loads(path.read_bytes()) for path in (conda / 'conda-meta').glob('*.json')]
    by_name = {record['name']: record for record in records}
    owners = {}
    for record in records:
        texts = find_texts(conda, by_name[LICENSED_BY.get(record['name'], record['name'])])
        package = Package(record['name'], f'{record["version"]}-{record["build"]}', 'conda-forge', record['license'],
                          texts)
        owners.update({conda / name: package for name in record['files']})
    return owners


def find_debian_package(path: Path) -> Package:
    def query(*arguments: str) -> str:
        return subprocess.run(['dpkg-query', *arguments], check=True, text=True, stdout=subprocess.PIPE).stdout

    owner = query('--search', str(path)).partition(': ')[0]
    name = owner.partition(':')[0]
    notice = Path('/usr/share/doc', name, 'copyright')
    # Debian's notices refer to the common licenses instead of quoting them.
    text = notice.read_text(encoding='utf-8')
    common = [file for file in Path('/usr/share/common-licenses').iterdir() if str(file) in text]
    return Package(name, query('--show', '--showformat=${Version}', owner), 'Debian', 'see the folder',
                   (notice, *common))


def find_packages(sources: Iterable[Path], conda: Path) -> list[Package]:
    owners = index_conda(conda)
    return sorted({owners.get(path) or find_debian_package(path) for path in sources})


def write(packages: list[Package], folder: Path) -> None:
    rows = [('Package', 'Version', 'From', 'License'), *(package[:4] for package in packages)]
    for package in packages:
        if not package.texts:
            raise SystemExit(f'the package {package.name} comes without the text of its license')
        (folder / package.name).mkdir(parents=True)
        for text in package.texts:
            if text.is_dir():
                shutil.copytree(text, folder / package.name / text.name)
            else:
                shutil.copyfile(text, folder / package.name / text.name)
    table = ''.join(f'{name:<22} {version:<30} {origin:<12} {license}\n' for name, version, origin, license in rows)
    (folder / 'README').write_text(f'{INTRODUCTION}\n{table}', encoding='utf-8')
