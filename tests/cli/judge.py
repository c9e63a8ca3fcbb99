#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""An independent judge: judge.py ELECTOR_CLI [--runs=N] [--algorithm=NAME]... [--first-seed=N]

Plays N random runs of each algorithm with `elector-cli run --format=json`, folds what the lines say as elector-cli(1)
defines it, and compares every count, time and verdict with the summary. It shares no code with the program. A run that
differs is printed as the command that repeats it.
"""

import argparse
import collections
import json
import random
import shlex
import subprocess
import sys

MINUTE = 60_000_000

# How long a run takes.
END = 16_000_000

# No algorithm needs longer to settle, with the standard values.
PATIENCE = 13_000_000

# The models of Kafka and Kubernetes have longer timeouts: their runs take longer by this factor.
SLOWNESS = collections.defaultdict(lambda: 1, kraft=4, lease=4)

# These may fail for as long as the algorithm needs to settle.
PATIENT = ('agreement', 'availability')

# An election starts where a node takes one of these steps.
ELECTION_STEPS = {
    'bully': {'become-candidate', 'highest', 'highest-counts', 'announce-again', 'boot-announce', 'boot-counts'},
    'kraft': {'start-election'},
    'lease': {'acquire', 'take-over'},
    'raft': {'start-election'},
    'ring': {'start-election'},
}

RULES = {
    'bully': ['needs-majority', 'recovered-does-not-bully', 'believes-any-victory', 'no-wait-for-ok', 'wait-forever'],
    'raft': ['pre-vote', 'leader-stickiness', 'check-quorum', 'forgets-vote', 'majority-of-live-nodes', 'writes-alone'],
    'ring': ['repair-ring'],
}


class Node:
    """What the lines have said of one node."""

    def __init__(self):
        self.is_up = True
        self.is_paused = False
        self.role = 'follower'
        self.leader = None
        self.term = 0
        self.votes = {}

    def works(self):
        return self.is_up and not self.is_paused

    def leads(self):
        """A node that is down or paused does nothing, so it does not lead."""
        return self.role == 'leader' and self.works()


class Judge:
    """Folds the lines of one run."""

    def __init__(self, start):
        self.algorithm = start['algorithm']
        self.nodes = {i: Node() for i in range(1, start['nodes'] + 1)}
        self.time = 0
        self.has_changed = True  # anything that properties depend on, since the last look
        self.leaderless = 0
        self.elections = 0
        self.messages = collections.Counter()
        self.writes = collections.Counter()
        self.breaks = collections.Counter()
        self.broken = set()
        self.term_leaders = {}
        self.clashes = set()
        self.groups = {}
        self.cuts = set()
        self.elected = None     # the leader that has no reason to go
        self.begun = []         # who has begun to lead since the last look
        self.changes = []       # when a leader was replaced without a reason, each less than a minute after the last
        self.missing = {}       # agreement and availability: since when they do not hold
        self.longest = collections.Counter()
        self.waits = collections.defaultdict(list)  # how long they had not held when the run called them broken

    def leaders(self):
        return [i for i, node in self.nodes.items() if node.leads()]

    def is_open(self, a, b):
        """Whether messages pass both ways."""
        return self.groups.get(a) == self.groups.get(b) and not {(a, b), (b, a)} & self.cuts

    def has_majority(self, a):
        """Whether a node is up and connected with more than half of all nodes, itself included, that are up."""
        up = [i for i, node in self.nodes.items() if node.works()]
        return a in up and sum(i == a or self.is_open(a, i) for i in up) > len(self.nodes) / 2

    def agree(self):
        followed = {node.leader for node in self.nodes.values() if node.works()}
        return not followed or (len(followed) == 1 and followed <= set(self.leaders()))

    def are_served(self):
        able = [i for i in self.nodes if self.has_majority(i)]
        return not able or any(self.nodes[i].leads() for i in able)

    def watch_leader(self):
        """Which leader was replaced without a reason."""
        if self.elected and not self.has_majority(self.elected):
            self.elected = None
        if self.changes and self.time - self.changes[-1] >= MINUTE:
            self.changes = []
        for node in self.begun:
            if self.nodes[node].leads() and self.has_majority(node):
                if self.elected:
                    self.changes.append(self.time)
                self.elected = node
        self.begun = []

    def look(self):
        """Between two events: what holds, and for how long it has not."""
        if not self.has_changed and not self.changes:
            for name, since in self.missing.items():
                self.longest[name] = max(self.longest[name], self.time - since)
            return
        self.has_changed = False
        self.watch_leader()
        now = set(self.clashes)
        if len(self.leaders()) > 1:
            now.add('single-leader')
        if self.writes['lost']:
            now.add('writes')
        if len(self.changes) >= 3:
            now.add('stability')
        for name, holds in (('agreement', self.agree()), ('availability', self.are_served())):
            if holds:
                self.missing.pop(name, None)
            else:
                since = self.missing.setdefault(name, self.time)
                self.longest[name] = max(self.longest[name], self.time - since, 1)
        for name in now - self.broken:
            self.breaks[name] += 1
        self.broken = now

    def pass_time(self, time):
        if time == self.time:
            return
        self.look()
        if not self.leaders():
            self.leaderless += time - self.time
        self.time = time
        self.look()

    def fold(self, line):
        """One line that is not the summary."""
        self.pass_time(line['time_us'])
        kind = line['kind']
        if kind in HEADS:
            self.look()
        handler = getattr(self, 'on_' + kind.replace('-', '_'), None)
        if handler:
            handler(line, self.nodes.get(line.get('node')))
            self.has_changed |= kind not in COUNTED

    def on_crash(self, _line, node):
        node.is_up = False
        node.is_paused = False  # it comes back running
        node.role = 'follower'
        node.leader = None

    def on_recover(self, _line, node):
        node.is_up = True

    def on_pause(self, _line, node):
        node.is_paused = True

    def on_resume(self, _line, node):
        node.is_paused = False

    def on_role(self, line, node):
        node.role = line['role']
        if node.role == 'leader':
            self.begun.append(line['node'])
        if node.role == 'leader' and node.term:
            if self.term_leaders.setdefault(node.term, line['node']) != line['node']:
                self.clashes.add('term-leader')

    def on_leader(self, line, node):
        node.leader = line['leader']

    def on_term(self, line, node):
        node.term = line['term']

    def on_vote(self, line, node):
        if node.votes.setdefault(line['term'], line['vote']) != line['vote']:
            self.clashes.add('term-vote')

    def on_step(self, line, _node):
        self.elections += line['step'] in ELECTION_STEPS[self.algorithm]

    def on_send(self, line, _node):
        self.messages[line['message']] += 1

    def on_partition(self, _line, _node):
        self.groups = {}

    def on_group(self, line, _node):
        self.groups[line['node']] = line['group']

    def on_cut(self, line, _node):
        self.cuts.add((line['node'], line['peer']))

    def on_restore(self, line, _node):
        self.cuts.discard((line['node'], line['peer']))

    def on_heal(self, _line, _node):
        self.groups, self.cuts = {}, set()

    def on_verdict(self, line, _node):
        name = line['property']
        if name in PATIENT and line['verdict'].startswith('broken'):
            self.look()
            self.waits[name].append(self.time - self.missing.get(name, self.time))

    def on_write(self, _line, _node):
        self.writes['asked'] += 1

    def on_accept(self, line, _node):
        self.writes['accepted'] += 1
        self.writes['lost'] += 'lost' in line

    def on_refuse(self, _line, _node):
        self.writes['refused'] += 1


# These lines are counted, and change no node.
COUNTED = {'send', 'step', 'write', 'refuse'}

# With these lines an event begins.
HEADS = {'boot', 'hold', 'crash', 'recover', 'pause', 'resume', 'campaign', 'transfer', 'fire', 'cut', 'restore', 'partition',
         'heal', 'loss', 'delay', 'duplication', 'postpone', 'writes', 'fencing', 'write', 'deliver', 'timer', 'drop'}


def make_fault(rng, n_nodes):
    """One fault in the words of a scenario."""
    a, b = rng.sample(range(1, n_nodes + 1), 2)
    side = rng.sample(range(1, n_nodes + 1), rng.randint(1, n_nodes - 1))
    rest = [i for i in range(1, n_nodes + 1) if i not in side]
    return rng.choice([
        f'crash {a}', f'crash {a}', f'recover {a}', f'recover {a}', f'pause {a}', f'resume {a}', f'cut {a}-{b}',
        f'cut {a}>{b}', f'restore {a}-{b}', 'heal', 'heal', f'campaign {a}', f'loss {rng.randint(0, 30)}%',
        'partition ' + '|'.join(','.join(map(str, group)) for group in (side, rest)),
        'writes 150ms', 'writes off', f'write {a}', 'fencing on'])


def make_command(program, algorithm, seed):
    """A random run: always the same for a seed."""
    rng = random.Random(f'{algorithm} {seed}')
    n_nodes = rng.randint(2, 7)
    command = [program, 'run', f'--algorithm={algorithm}', f'--nodes={n_nodes}', f'--seed={seed}', '--format=json',
               f'--until={END * SLOWNESS[algorithm]}us']
    command += [f'--rule={rule}' for rule in RULES.get(algorithm, ()) if rng.random() < 0.15]
    time = 0
    for _ in range(rng.randint(0, 14)):
        time += rng.randint(0, 1500)
        command.append(f'--fault={time}ms {make_fault(rng, n_nodes)}')
    return command


def judge_lines(lines):
    """The judge at the end of a run. Of the last line, the summary, it reads only the time."""
    judge = Judge(lines[0])
    for line in lines[:-1]:
        judge.fold(line)
    judge.pass_time(lines[-1]['time_us'])
    judge.look()
    return judge


def compare(judge, summary):
    """What the summary says differently, a line each."""
    def check(what, said, found):
        if said != found:
            differences.append(f'{what}: the summary says {said}, the lines say {found}')

    differences, leaders = [], judge.leaders()
    for message, n in summary['messages'].items():
        check(message, n, judge.messages[message])
    check('elections', summary['elections'], judge.elections)
    check('leaders', summary['leaders'], leaders)
    check('leader', summary['leader'], leaders[0] if len(leaders) == 1 else None)
    check('leaderless_us', summary['leaderless_us'], judge.leaderless)
    for name, n in summary.get('writes', {}).items():
        check(name, n, judge.writes[name])
    for item in summary['properties']:
        name = item['name']
        if name not in PATIENT:
            check(f'breaks of {name}', item['breaks'], judge.breaks[name])
            check(f'{name} holds', item['verdict'] == 'holds', judge.breaks[name] == 0)
            continue
        waits = judge.waits[name]
        check(f'{name} breaks', item['breaks'] > 0, bool(waits))
        if waits and min(waits) <= 0:
            differences.append(f'{name}: is said to be broken, and holds')
        if not waits and judge.longest[name] > PATIENCE * SLOWNESS[judge.algorithm]:
            differences.append(f'{name}: does not hold for {judge.longest[name]} us, and nobody says so')
    return differences


def play(command):
    """The differences in one run."""
    output = subprocess.run(command, stdout=subprocess.PIPE, check=False)
    if output.returncode not in (0, 1):
        return [f'exit status {output.returncode}']
    lines = [json.loads(line) for line in output.stdout.splitlines()]
    return compare(judge_lines(lines), lines[-1])


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument('program')
    parser.add_argument('--runs', type=int, default=100)
    parser.add_argument('--first-seed', type=int, default=1)
    parser.add_argument('--algorithm', action='append')
    options = parser.parse_args()
    failed = 0
    for algorithm in options.algorithm or sorted(ELECTION_STEPS):
        for seed in range(options.first_seed, options.first_seed + options.runs):
            command = make_command(options.program, algorithm, seed)
            differences = play(command)
            if differences:
                failed += 1
                print(shlex.join(command), *differences, sep='\n  ')
        print(f'{algorithm}: {options.runs} runs, {failed} differ')
    return 1 if failed else 0


if __name__ == '__main__':
    sys.exit(main())
