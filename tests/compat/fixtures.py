#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""fixtures.py FOLDER: unpacks the fixtures of each recorded release into FOLDER/NAME.

A release's folder holds only the files whose content is new. Its shared.txt lists the others, as "PATH = STORED", where
STORED is an identical file, relative to releases/."""

import pathlib
import re
import shutil
import sys

RELEASES = pathlib.Path(__file__).resolve().parent / 'releases'
SHARED = 'shared.txt'

# The files and folders that record what a release offers to programs. Only the last release has them.
INTERFACE = 'interface.json', 'adapters', 'example.c'


def list_releases():
    """Returns the names of the releases, oldest first."""
    return (RELEASES / 'order.txt').read_text(encoding='utf-8').split()


def list_files(release):
    """Maps the path of each fixture of a release to the file that stores it."""
    top = RELEASES / release
    files = {path.relative_to(top).as_posix(): path for path in top.rglob('*') if path.is_file()}
    if files.pop(SHARED, None):
        for line in (top / SHARED).read_text(encoding='utf-8').splitlines():
            name, stored = line.split(' = ')
            files[name] = RELEASES / stored
    return dict(sorted(files.items()))


def unpack(release, folder, part=''):
    """Copies the fixtures of a release, or those in one of its folders, to new files. Returns the folder."""
    for name, stored in list_files(release).items():
        path = pathlib.PurePosixPath(name)
        if path.is_relative_to(part):
            copy = pathlib.Path(folder, path.relative_to(part))
            copy.parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(stored, copy)
    return folder


def read_files(release):
    return {name: path.read_bytes() for name, path in list_files(release).items()}


def store(release, files):
    """Writes the folder of the last release anew. No other release can refer to the files in that folder."""
    releases = list_releases()
    stored = {path.read_bytes(): path for name in releases[:releases.index(release)]
              for path in list_files(name).values()}
    shutil.rmtree(RELEASES / release, ignore_errors=True)
    lines = []
    for name, content in sorted(files.items()):
        path = RELEASES / release / name
        first = stored.setdefault(content, path)
        if first == path:
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_bytes(content)
        else:
            lines.append(f'{name} = {first.relative_to(RELEASES).as_posix()}\n')
    if lines:
        (RELEASES / release / SHARED).write_text(''.join(lines), encoding='utf-8')


def is_interface(name):
    return name.split('/')[0] in INTERFACE


def is_shipped_format(name):
    return name.startswith('formats/') or name == 'systems/etcd.format'


def list_format_words(files):
    """Returns the keys, events and capture groups that the .format files among some fixtures use."""
    return {word for name, content in files if name.endswith('.format')
            for word in re.findall(rb'(?m)^Event=.*|^\w+=|\(\?<\w+>', content)}


def retire(release, successor):
    """Removes from the last release what the files of its successor replace: its interface, and each shipped .format
    file that is neither the oldest copy nor the only one with some word."""
    earlier = [item for name in list_releases()[:-1] for item in read_files(name).items()]
    replaced = {name for name, _ in earlier if is_shipped_format(name)} & successor.keys()
    words = list_format_words([*earlier, *successor.items()])

    def is_replaced(name, content):
        return is_interface(name) or (name in replaced and list_format_words([(name, content)]) <= words)

    store(release, {name: content for name, content in read_files(release).items() if not is_replaced(name, content)})


def add(release, files):
    """Adds a release, whose files are given by their paths."""
    for last in list_releases()[-1:]:
        retire(last, files)
    with open(RELEASES / 'order.txt', 'a', encoding='utf-8') as stream:
        print(release, file=stream)
    store(release, files)


if __name__ == '__main__':
    for name in list_releases():
        unpack(name, pathlib.Path(sys.argv[1], name))
