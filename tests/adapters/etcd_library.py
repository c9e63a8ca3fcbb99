# SPDX-License-Identifier: GPL-3.0-or-later
"""Builds the etcd adapter with either version of the library, or with a copy of it that has a planted bug."""

import os
import pathlib
import re
import shutil
import subprocess

import go_cache

ADAPTERS = pathlib.Path(__file__).resolve().parents[2] / 'data/adapters'
GOPATH = '/usr/share/gocode'
DEBIAN_LIBRARY = pathlib.Path(GOPATH, 'src/go.etcd.io/etcd/raft')  # version 3.4, as in Debian 12
MODULE = 'go.etcd.io/raft/v3'

# The build commands in the manual, for a copy of the adapter's folder.
COMMANDS = {
    '3.4': 'GO111MODULE=off GOPATH=/usr/share/gocode go build etcd-raft.go',
    '3.7': 'go build -o etcd-raft .',
}

# The text in raft.go that each bug replaces, and its replacement, by version.
BUGS = {
    'stale-reply': {
        '3.4': ('\tcase m.Term < r.Term:\n', '\tcase m.Term < r.Term && m.Type != pb.MsgAppResp:\n'),
        '3.7': ('\tcase m.GetTerm() < r.Term:\n', '\tcase m.GetTerm() < r.Term && m.GetType() != pb.MsgAppResp:\n'),
    },
    'match-survives': dict.fromkeys(('3.4', '3.7'), ('\t\t\tMatch:     0,\n', '\t\t\tMatch:     pr.Match,\n')),
    'late-transfer': {
        '3.4': ('canVote && r.raftLog.isUpToDate(m.Index, m.LogTerm)',
                'canVote && (string(m.Context) == "CampaignTransfer" || r.raftLog.isUpToDate(m.Index, m.LogTerm))'),
        '3.7': ('canVote && r.raftLog.isUpToDate(candLastID)',
                'canVote && (string(m.GetContext()) == "CampaignTransfer" || r.raftLog.isUpToDate(candLastID))'),
    },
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
    'reads-before-commit': ('', [('\t\tif !r.committedEntryInCurrentTerm() {\n\t\t\tr.pendingReadIndexMessages',
                                  '\t\tif false {\n\t\t\tr.pendingReadIndexMessages')]),  # etcd's issue 7331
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


def install(folder):
    """Copies the files that meson.build installs, with folder as pkgdatadir. Returns the etcd adapter's folder."""
    rules = (ADAPTERS / 'meson.build').read_text()
    for sources, destination in re.findall(r'install_data\(([^)]*)install_dir: pkgdatadir([^)]*)\)', rules):
        target = pathlib.Path(folder, *re.findall("'(.*?)'", destination))
        target.mkdir(parents=True, exist_ok=True)
        for source in re.findall("'(.*?)'", sources):
            shutil.copy(ADAPTERS / source, target)
    return pathlib.Path(folder, 'adapters/etcd')


def list_switches():
    """Returns the switches that the adapter's sources define."""
    return sorted({f'-{name}' for path in (ADAPTERS / 'etcd').rglob('*.go')
                   for name in re.findall(r'\bflag\.\w+\([^"()]*"([^"]+)"', path.read_text())})


def run_shell(command, folder):
    return subprocess.run(command, shell=True, cwd=folder, env=go_cache.get_environment(), check=True,
                          stdout=subprocess.PIPE, text=True).stdout.strip()


def build(folder, version, bug=None):
    """Returns the path of the program. Version 3.7 is downloaded, if Go does not have it yet."""
    work = install(pathlib.Path(folder, f'{bug or "etcd"}-{version}'))
    command = COMMANDS[version]
    if bug and version == '3.4':
        copy_with_bug(DEBIAN_LIBRARY, work / 'gopath/src/go.etcd.io/etcd/raft', get_edits(bug, version))
        command = command.replace('GOPATH=', 'GOPATH="$PWD/gopath":')
    elif bug:
        library = run_shell(f'go mod download {MODULE} && go list -m -f {{{{.Dir}}}} {MODULE}', work)
        copy_with_bug(library, work / 'library', get_edits(bug, version))
        run_shell(f'go mod edit -replace={MODULE}=./library', work)
    run_shell(command, work)
    return str(work / 'etcd-raft')
