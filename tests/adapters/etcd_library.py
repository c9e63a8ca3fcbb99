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

# Each undoes a fix from etcd's history in version 3.4: the adapter's switches, and the replacements.
NO_REJECTION = ('} else if m.Type == pb.MsgPreVote {', '} else if false {')
OLD_BUGS = {
    'forgets-vote': ('', [('\tif r.Term != term {\n\t\tr.Term = term\n', '\t{\n\t\tr.Term = term\n'),
                          ('(r.Vote == None && r.lead == None)', 'r.Vote == None')]),
    'keeps-leader': ('-pre-vote -check-quorum',
                     [('\tr.lead = None\n\tr.state = StatePreCandidate\n', '\tr.state = StatePreCandidate\n')]),
    'old-term-in-reply': ('-pre-vote', [('Term: m.Term, Type: voteResp', 'Term: r.Term, Type: voteResp'),
                                        ('if m.Term == 0 {\n\t\t\t// All', 'if false {\n\t\t\t// All'), NO_REJECTION]),
    'keeps-answers': ('-pre-vote', [('\tr.prs.ResetVotes()\n\tr.tick = r.tickElection', '\tr.tick = r.tickElection')]),
    'no-rejection': ('-pre-vote', [NO_REJECTION]),
}


def get_edits(bug, version):
    return OLD_BUGS[bug][1] if bug in OLD_BUGS else [BUGS[bug][version]]


def copy_with_bug(library, copy, edits):
    shutil.copytree(library, copy, copy_function=shutil.copyfile, ignore=shutil.ignore_patterns('testdata'))
    for folder, _, _ in os.walk(copy):
        os.chmod(folder, 0o755)  # Go's module cache is read-only.
    source = (copy / 'raft.go').read_text()
    for old, new in edits:
        assert source.count(old) == 1, f'raft.go has changed: {old!r}'
        source = source.replace(old, new)
    (copy / 'raft.go').write_text(source)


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
            copy_with_bug(DEBIAN_LIBRARY, work / 'gopath/src/go.etcd.io/etcd/raft', get_edits(bug, version))
        go('build', 'etcd-raft.go', 'v3.4.go')
    else:
        if bug:
            go('mod', 'download', MODULE)
            copy_with_bug(go('list', '-m', '-f', '{{.Dir}}', MODULE), work / 'library', get_edits(bug, version))
            go('mod', 'edit', f'-replace={MODULE}=./library')
        go('build', '-buildvcs=false', '-o', 'etcd-raft', '.')
    return str(work / 'etcd-raft')
