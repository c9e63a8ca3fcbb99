# SPDX-License-Identifier: GPL-3.0-or-later
"""Builds the etcd adapter with either version of the library, or with a copy of it that has a planted bug."""

import os
import pathlib
import shutil
import subprocess

ADAPTER = pathlib.Path(__file__).resolve().parents[2] / 'data/adapters/etcd'
GOPATH = '/usr/share/gocode'
DEBIAN_LIBRARY = pathlib.Path(GOPATH, 'src/go.etcd.io/etcd/raft')  # version 3.4, as in Debian 12
MODULE = 'go.etcd.io/raft/v3'

# The text in raft.go that each bug replaces, and its replacement, by version.
BUGS = {
    'stale-reply': {
        '3.4': ('\tcase m.Term < r.Term:\n', '\tcase m.Term < r.Term && m.Type != pb.MsgAppResp:\n'),
        '3.7': ('\tcase m.GetTerm() < r.Term:\n', '\tcase m.GetTerm() < r.Term && m.GetType() != pb.MsgAppResp:\n'),
    },
    'match-survives': dict.fromkeys(('3.4', '3.7'), ('\t\t\tMatch:     0,\n', '\t\t\tMatch:     pr.Match,\n')),
}


def copy_with_bug(library, copy, old, new):
    shutil.copytree(library, copy, copy_function=shutil.copyfile, ignore=shutil.ignore_patterns('testdata'))
    for folder, _, _ in os.walk(copy):
        os.chmod(folder, 0o755)  # Go's module cache is read-only.
    source = (copy / 'raft.go').read_text()
    assert source.count(old) == 1, f'raft.go has changed: {old!r}'
    (copy / 'raft.go').write_text(source.replace(old, new))


def build(folder, version, bug=None):
    """Returns the path of the program. Version 3.7 is downloaded, if Go does not have it yet."""
    work = pathlib.Path(folder, f'{bug or "etcd"}-{version}')
    shutil.copytree(ADAPTER, work)
    environment = {'GOCACHE': os.path.join(folder, 'cache'), **os.environ}

    def go(*arguments):
        return subprocess.run(['go', *arguments], cwd=work, env=environment, check=True, stdout=subprocess.PIPE,
                              text=True).stdout.strip()

    if version == '3.4':
        environment.update(GO111MODULE='off', GOPATH=f'{work}/gopath{os.pathsep}{GOPATH}')
        if bug:
            copy_with_bug(DEBIAN_LIBRARY, work / 'gopath/src/go.etcd.io/etcd/raft', *BUGS[bug][version])
        go('build', 'etcd-raft.go', 'v3.4.go')
    else:
        if bug:
            go('mod', 'download', MODULE)
            copy_with_bug(go('list', '-m', '-f', '{{.Dir}}', MODULE), work / 'library', *BUGS[bug][version])
            go('mod', 'edit', f'-replace={MODULE}=./library')
        go('build', '-buildvcs=false', '-o', 'etcd-raft', '.')
    return str(work / 'etcd-raft')
