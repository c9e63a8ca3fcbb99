#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""An independent judge: judge.py ELECTOR_CLI [--runs=N] [--algorithm=NAME]... [--first-seed=N]

Plays N random runs of each algorithm with `elector-cli run --format=json`, folds what the lines say as the manual
defines it, and compares every count, time and verdict with the summary. It shares no code with the program. A run that
differs is printed as the command that repeats it.

It does not read the lines of the kind "verdict". It knows the settling times of the standard parameters only.
"""

import argparse
import collections
import itertools
import json
import random
import re
import shlex
import subprocess
import sys

import size

MILLISECOND = 1000
SECOND = 1_000_000
MINUTE = 60_000_000

# How long a run takes.
END = 16_000_000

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
    'raft': ['pre-vote', 'leader-stickiness', 'check-quorum', 'forgets-vote', 'majority-of-live-nodes', 'writes-alone',
             'log-repair', 'ignores-log', 'counts-rejections', 'commits-old-terms'],
    'ring': ['repair-ring', 'non-replacing'],
}

# What is judged, besides "writes" and the log properties.
EVERYWHERE = ('single-leader', *PATIENT)
JUDGED = {
    'bully': (*EVERYWHERE, 'stability'),
    'kraft': (*EVERYWHERE, 'term-leader', 'term-vote'),
    'lease': (*EVERYWHERE, 'stability'),
    'raft': (*EVERYWHERE, 'term-leader', 'term-vote', 'stability'),
    'ring': (*EVERYWHERE, 'stability'),
}

OF_COMMITS = ('commit-majority', 'leader-completeness')
OF_LOGS = (*OF_COMMITS, 'log-matching')

# The promises that a rule switch gives up.
GIVES_UP = {
    'wait-forever': {*PATIENT, 'stability'},
    'late-election-restarts': {*PATIENT, 'stability'},
    'forgets-vote': {'term-leader', 'term-vote', 'writes', 'stability', *OF_LOGS},
    'counts-stale-votes': {'term-leader', 'writes', 'stability', *OF_LOGS},
    'majority-of-live-nodes': {'term-leader', 'writes', 'stability', *OF_LOGS},
    'ignores-log': {'writes', *OF_COMMITS},
    'counts-rejections': {'writes', *OF_COMMITS},
    'commits-old-terms': {*OF_COMMITS},
    'writes-alone': {'writes'},
    'equal-timeouts': {*PATIENT, 'stability'},
    'refusal-resets-timer': {*PATIENT},
    'repair-ring': {'single-leader'},
    'try-once': {*PATIENT},
    'forward-everything': {'single-leader', 'agreement', 'stability'},
}

# These messages only pass the time.
ROUTINE = {'HEARTBEAT', 'ACK', 'APPEND', 'APPEND-REPLY', 'BEGIN-EPOCH', 'FETCH', 'FETCH-REPLY', 'GET', 'RENEW', 'LEASE',
           'WRITE'}

# The faults other than those of the client.
DISTURBING = {'hold', 'crash', 'recover', 'pause', 'resume', 'campaign', 'transfer', 'fire', 'cut', 'restore',
              'partition', 'heal', 'loss', 'delay', 'duplication', 'postpone'}

# With these lines an event begins.
HEADS = DISTURBING | {'boot', 'writes', 'fencing', 'write', 'deliver', 'timer', 'drop'}

# These lines are counted, and change no node.
COUNTED = {'send', 'step', 'write', 'accept', 'refuse', 'drop', 'log', 'commit'}

# These lines cannot matter, and are not even parsed.
NEEDLESS = re.compile(r'\n\{"time_us":\d+,"kind":"(?:(?:set-timer|stop-timer|content|extra|entries|next-index|value'
                      r'|verdict)"|step","node":\d+,"step":"(?!%s)).*'
                      % '|'.join(set().union(*ELECTION_STEPS.values())))

# The cluster after an event: who leads, whom each node that is up follows, and with how many of them it is connected.
State = collections.namedtuple('State', 'time leaders follows reach candidates')

# A healthy leader that was deposed: by a message from which node, and which term it entered.
Change = collections.namedtuple('Change', 'time node sender term')


# A node, which was in a term, has committed these entries. Entries are given as a tuple of their terms.
Commit = collections.namedtuple('Commit', 'term node entries')

# Where a leader has appended a write, and how many writes were appended before it.
Entry = collections.namedtuple('Entry', 'order index term node')


def find_difference(log, other):
    """The first index at which a log lacks the entry of the other one, or None."""
    if log[:len(other)] == other:
        return None
    return next(i + 1 for i, term in enumerate(other) if log[i:i + 1] != (term,))


def parse_time(text):
    number, unit = re.fullmatch(r'([\d.]+)([a-z]+)', text).groups()
    return round(float(number) * {'us': 1, 'ms': MILLISECOND, 's': SECOND, 'min': MINUTE}[unit])


def find_limits(algorithm, rules, n_nodes):
    """The settling time, and the time that a message may take."""
    settling, message = {
        'bully': (3000 if 'needs-majority' in rules else 2000, 75),
        'kraft': (20_000, 200),
        'lease': (47_600, 1000),
        'raft': (12_000, 120),
        'ring': (200 + n_nodes * 1200, 75 if 'repair-ring' in rules else 133),
    }[algorithm]
    return settling * MILLISECOND, message * MILLISECOND


class Failure:
    """A stretch of time in which a property does not hold."""

    def __init__(self, since, first):
        self.since = since
        self.until = None
        self.verdict = 'waiting'
        self.first = first      # the index of the state in which it began
        self.last = None        # and of that in which it got its verdict, if it is broken
        self.end = None         # and of the first one after it
        self.changes = []       # stability: the series


class Node:
    """What the lines have said of one node."""

    def __init__(self):
        self.is_up = True
        self.is_paused = False
        self.role = 'follower'
        self.leader = None
        self.term = 0
        self.votes = {}
        self.log = ()
        self.pending = []  # the Entry of each write that it has appended as leader, and not yet answered
        self.is_electing = False  # it has started an election, and nothing has come of it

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
        self.rules = set(start['rules'])
        self.given_up = set().union(*(GIVES_UP.get(rule, ()) for rule in self.rules))
        if {'repair-ring', 'non-replacing'} <= self.rules:
            self.given_up.add('agreement')
        self.settling, self.longest_delay = find_limits(self.algorithm, self.rules, len(self.nodes))
        self.needs_majority = self.algorithm in ('raft', 'kraft') or 'needs-majority' in self.rules
        self.handlers = {name[3:]: getattr(self, name) for name in dir(self) if name.startswith('on_')}
        self.time = 0
        self.end = parse_time(start['until'])
        self.disturbed = 0      # until when
        self.is_held = False
        self.has_changed = True  # anything that properties depend on, since the last look
        self.leaderless = 0
        self.elections = 0
        self.split_votes = 0
        self.leaders_elected = 0
        self.messages = collections.Counter()
        self.writes = collections.Counter()
        self.broken = set()     # of the properties that break at once
        self.term_leaders = {}
        self.clashes = {}       # what is broken for good, and the numbers that first showed it
        self.has_entries = False  # some log has had one
        self.commits = []
        self.committed = None   # the commit of this event
        self.appender = None    # the node whose log this event has changed
        self.is_offered = False  # this event gives a node a write, which it has not appended yet
        self.order = itertools.count()
        self.accepted = {}      # the Entry of each accepted write that is in a log
        self.lost = set()       # the writes that were ever lost
        self.overwritten = set()
        self.restored = set()   # the lost writes that the newest leader has
        self.groups = {}
        self.cuts = set()
        self.healthy = None     # the healthy leader
        self.healthy_term = 0
        self.sender = None      # of the message that is being handled
        self.triggers = {}      # the sender when each node last changed its role
        self.asked = (None, 0)  # the leader that was asked to transfer leadership, and when
        self.changes = []       # the healthy leaders that were deposed, each less than a minute after the last
        self.missing = set()    # agreement and availability, while they do not hold
        self.failing = {}       # the failures that go on, by property
        self.failures = collections.defaultdict(list)
        self.states = []
        self.pauses = set()     # when each began

    def leaders(self):
        return [i for i, node in self.nodes.items() if node.leads()]

    def is_open(self, a, b):
        """Whether messages pass both ways."""
        return self.groups.get(a) == self.groups.get(b) and not {(a, b), (b, a)} & self.cuts

    def find_state(self):
        follows = {i: node.leader for i, node in self.nodes.items() if node.works()}
        if self.groups or self.cuts:
            reach = {a: sum(self.is_open(a, b) for b in follows) for a in follows}
        else:
            reach = dict.fromkeys(follows, len(follows))
        return State(self.time, self.leaders(), follows, reach, self.find_candidates())

    def has_majority(self, a):
        """Whether a node is up and connected with more than half of all nodes, itself included, that are up."""
        return self.states[-1].reach.get(a, 0) > len(self.nodes) / 2

    def is_whole(self):
        is_split = len({self.groups.get(i) for i in self.nodes}) > 1
        return not (is_split or self.cuts or any(node.is_paused for node in self.nodes.values()))

    def calm_promises(self):
        """What the algorithm promises of the cluster as it is, if the run is calm."""
        n_up, is_whole = len(self.states[-1].follows), self.is_whole()
        can_agree = is_whole and (n_up > len(self.nodes) / 2 or not self.needs_majority)
        if self.algorithm == 'bully':
            return {'agreement': can_agree, 'availability': is_whole, 'stability': is_whole}
        if self.algorithm in ('raft', 'kraft'):
            return {'agreement': can_agree, 'availability': not self.cuts,
                    'stability': {'pre-vote', 'leader-stickiness'} <= self.rules}
        is_complete = is_whole and n_up == len(self.nodes)
        if self.algorithm == 'lease':  # with its default margin, two holders always have an excuse
            is_half_cut = any((1, i) in self.cuts and (i, 1) not in self.cuts and self.groups.get(1) == self.groups.get(i)
                              for i in self.states[-1].follows)
            return {'agreement': is_complete, 'availability': bool(self.find_candidates()) and not is_half_cut}
        return {'single-leader': is_whole, 'agreement': is_complete, 'availability': is_complete,
                'stability': is_complete and self.algorithm == 'ring'}

    def is_promised(self, name):
        if name in self.given_up:
            return False
        if name in ('term-leader', 'term-vote', 'writes', *OF_LOGS):
            return self.algorithm in ('raft', 'kraft')
        is_calm = not self.is_held and self.time - self.disturbed >= self.settling
        return is_calm and self.calm_promises().get(name, False)

    def agree(self):
        followed = {node.leader for node in self.nodes.values() if node.works()}
        return not followed or (len(followed) == 1 and followed <= set(self.leaders()))

    def find_candidates(self):
        """The nodes that can take a lease."""
        if self.algorithm != 'lease' or not self.nodes[1].works():
            return []
        return [i for i, node in self.nodes.items() if i != 1 and node.works() and self.is_open(1, i)]

    def are_served(self):
        able = self.find_candidates() or [i for i in self.nodes if self.has_majority(i)]
        return not able or any(self.nodes[i].leads() for i in able)

    def is_well_connected(self, a):
        return self.has_majority(a) and (self.algorithm != 'lease' or a in self.find_candidates())

    def is_acknowledged(self, a):
        follows = self.states[-1].follows
        return self.is_well_connected(a) and all(follows[b] == a for b in follows if b != a and self.is_open(a, b))

    def watch_leader(self):
        """Which healthy leader was deposed. The lease is correct: only a fault ever deposes its holder."""
        if self.algorithm == 'lease':
            return
        if self.changes and self.time - self.changes[-1].time >= MINUTE:
            self.changes = []
        if self.healthy and not self.is_well_connected(self.healthy):
            self.healthy = None
        if self.healthy and not self.nodes[self.healthy].leads():
            term = self.nodes[self.healthy].term
            if self.asked[0] != self.healthy or self.time - self.asked[1] > self.settling:
                self.changes.append(Change(self.time, self.healthy, self.triggers[self.healthy],
                                           term if term > self.healthy_term else None))
            self.healthy = None
        if not self.healthy:
            self.healthy = next(filter(self.is_acknowledged, self.leaders()), None)
            self.healthy_term = self.healthy and self.nodes[self.healthy].term

    def clash(self, name, numbers):
        self.has_changed |= name not in self.clashes
        self.clashes.setdefault(name, numbers)

    def lose(self, write, acceptor, leader):
        self.lost.add(write)
        self.restored.discard(write)
        self.writes['lost'] = len(self.lost - self.restored)
        self.clash('writes', [acceptor, write, leader])

    def check_majority(self, commit):
        for index, term in reversed(list(enumerate(commit.entries, 1))):
            copies = sum(node.log[index - 1:index] == (term,) for node in self.nodes.values())
            if copies <= len(self.nodes) / 2:
                self.clash('commit-majority', [index, commit.node, copies, len(self.nodes)])

    def check_matching(self, a):
        for b, node in self.nodes.items():
            pairs = list(enumerate(zip(self.nodes[a].log, node.log), 1))
            last_same = max((index for index, (one, other) in pairs if one == other), default=0)
            first_other = min((index for index, (one, other) in pairs if one != other), default=last_same)
            if first_other < last_same:
                self.clash('log-matching', [min(a, b), max(a, b), last_same, first_other])

    def check_leaders(self):
        """Whether each leader has what was committed, and accepted, in earlier terms."""
        leaders = {i: self.nodes[i] for i in self.leaders()}
        for i, node in leaders.items():
            gaps = [(find_difference(node.log, commit.entries), commit) for commit in self.commits
                    if commit.term < node.term]
            gaps = [gap for gap in gaps if gap[0]]
            if gaps:
                index, commit = min(gaps, key=lambda gap: (gap[0], gap[1].term))
                self.clash('leader-completeness', [index, commit.node, commit.term, i])
        for write, entry in sorted(self.accepted.items(), key=lambda item: item[1]):
            for i, node in leaders.items():
                if entry.term < node.term and node.log[entry.index - 1:entry.index] != (entry.term,):
                    self.lose(write, entry.node, i)
        self.restore_writes()

    def restore_writes(self):
        """The log of the newest leader decides. Once it is gone, a log that ends in its term stands in."""
        def term_of(node):
            return node.term if node.role == 'leader' else node.log[-1] if node.log else 0

        newest = max(self.nodes.values(), key=term_of)
        for write in self.lost - self.overwritten:
            entry = self.accepted[write]
            if entry.term < term_of(newest):
                has_it = newest.log[entry.index - 1:entry.index] == (entry.term,)
                (self.restored.add if has_it else self.restored.discard)(write)
        self.writes['lost'] = len(self.lost - self.restored)

    def look_at_logs(self):
        if self.committed:
            self.check_majority(self.committed)
        if self.appender:
            self.check_matching(self.appender)
        if self.committed or self.appender or self.has_changed:
            self.check_leaders()
        self.committed = self.appender = None

    def look(self):
        """Between two events: what holds."""
        self.look_at_logs()
        if not self.has_changed:
            return
        self.has_changed = False
        self.states.append(self.find_state())
        self.watch_leader()
        self.broken = set(self.clashes)
        if len(self.leaders()) > 1:
            self.broken.add('single-leader')
        if self.changes:
            self.broken.add('stability')
        self.missing = {name for name, holds in zip(PATIENT, (self.agree(), self.are_served())) if not holds}
        self.note_failures(self.broken | self.missing)
        self.give_verdicts()

    def note_failures(self, names):
        for name in self.failing.keys() - names:
            failure = self.failing.pop(name)
            failure.until, failure.end = self.time, len(self.states) - 1
        for name in names - self.failing.keys():
            self.failing[name] = Failure(self.time, len(self.states) - 1)
            self.failures[name].append(self.failing[name])

    def give_verdicts(self):
        """A failure that goes on can only get worse."""
        for name, failure in self.failing.items():
            if name in PATIENT and self.time - failure.since < self.settling:
                continue
            if name == 'stability':  # what was promised counts at a change, not in the minute after it
                if len(failure.changes) == len(self.changes):
                    continue
                failure.changes = list(self.changes)
            verdict = 'broken-promise' if self.is_promised(name) else 'broken'
            if failure.verdict not in (verdict, 'broken-promise'):
                failure.verdict, failure.last = verdict, len(self.states) - 1

    def pass_time(self, time):
        self.look()
        if not self.states[-1].leaders:
            self.leaderless += time - self.time
        self.time = time
        if self.changes and time - self.changes[-1].time >= MINUTE:
            self.has_changed = True
            self.look()
        if self.failing:
            self.give_verdicts()

    def disturb(self, duration=0):
        self.disturbed = max(self.disturbed, self.time + duration)

    def fold(self, line):
        """One line that is not the summary."""
        kind = line['kind']
        if kind == 'verdict':
            return
        if kind in HEADS or line['time_us'] != self.time:
            self.pass_time(line['time_us'])
        if kind in HEADS:
            self.sender = line['peer'] if kind == 'deliver' else None
            self.is_offered = kind == 'write' or (kind == 'deliver' and line['message'] == 'WRITE')
        if kind in DISTURBING or 'by_hand' in line:
            self.disturb()
        handler = self.handlers.get(kind)
        if handler:
            handler(line, self.nodes.get(line.get('node')))
            self.has_changed |= kind not in COUNTED

    def breaks(self, name):
        return [failure for failure in self.failures[name] if failure.verdict != 'waiting']

    def worst(self, name):
        """The failure that the summary has to tell of, if any."""
        return max(self.breaks(name), key=lambda failure: (failure.verdict == 'broken-promise', len(failure.changes)),
                   default=self.failing.get(name))

    def verdicts(self):
        names = JUDGED[self.algorithm] + (('writes',) if self.writes['asked'] else ())
        names += OF_COMMITS * bool(self.commits) + ('log-matching',) * self.has_entries
        return {name: self.worst(name).verdict if self.worst(name) else 'holds' for name in names}

    def on_crash(self, _line, node):
        node.is_up = False
        node.is_paused = False  # it comes back running
        node.role = 'follower'
        node.leader = None
        node.is_electing = False

    def on_recover(self, _line, node):
        node.is_up = True

    def on_pause(self, _line, node):
        self.pauses.add(self.time)
        node.is_paused = True

    def on_resume(self, _line, node):
        node.is_paused = False

    def on_transfer(self, line, _node):
        self.asked = (line['node'], self.time)

    def on_role(self, line, node):
        node.role = line['role']
        node.pending = []
        self.triggers[line['node']] = self.sender
        if node.role == 'leader':
            if self.asked[0] == line['node']:
                self.asked = (None, 0)
            self.leaders_elected += 1
            node.is_electing = False
        if node.role == 'leader' and node.term:
            if self.term_leaders.setdefault(node.term, line['node']) != line['node']:
                self.clashes.setdefault('term-leader', [node.term, self.term_leaders[node.term], line['node']])

    def on_leader(self, line, node):
        node.leader = line['leader']
        if node.leader:
            node.is_electing = False

    def on_term(self, line, node):
        node.term = line['term']

    def on_vote(self, line, node):
        if node.votes.setdefault(line['term'], line['vote']) != line['vote']:
            self.clashes.setdefault('term-vote', [line['node'], line['term'], node.votes[line['term']], line['vote']])

    def on_log(self, line, node):
        node.log = tuple(term for term, count in line['log_terms'] for _ in range(count))
        assert (len(node.log), node.log[-1] if node.log else 0) == (line['log_length'], line['log_term']), line
        self.has_entries |= bool(node.log)
        self.appender = line['node']
        if self.is_offered and node.leads():
            node.pending.append(Entry(next(self.order), len(node.log), node.log[-1], line['node']))
        self.is_offered = False

    def on_commit(self, line, node):
        entries = node.log[:line['safe_entries']]
        if entries and not line.get('learned'):
            self.committed = Commit(node.term, line['node'], entries)
            self.commits.append(self.committed)

    def on_step(self, line, node):
        if line['step'] in ELECTION_STEPS[self.algorithm]:
            self.elections += 1
            self.split_votes += node.is_electing
            node.is_electing = True

    def on_send(self, line, _node):
        self.messages[line['message']] += 1
        if line.get('delay_us', 0) > self.longest_delay:
            self.disturb(line['delay_us'])

    def on_drop(self, line, _node):
        if line['why'] == 'lost' or (line['why'] == 'cut' and not self.needs_majority and self.algorithm != 'lease'):
            self.disturb()

    def on_hold(self, line, _node):
        self.is_held = line['on']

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

    def on_write(self, _line, _node):
        self.writes['asked'] += 1

    def on_accept(self, line, node):
        self.writes['accepted'] += 1
        if not self.is_offered and node.pending:  # otherwise it bypasses the log
            self.accepted[line['write']] = node.pending.pop(0)
        self.is_offered = False
        if 'lost' in line:
            self.overwritten.add(line['lost'])
            self.lose(line['lost'], line['peer'], line['node'])

    def on_refuse(self, line, node):
        self.writes['refused'] += 1
        if line['why'] == 'fenced' and not self.is_offered and node.pending:
            node.pending.pop(0)
        self.is_offered = False


def make_fault(rng, n_nodes, can_transfer):
    """One fault in the words of a scenario."""
    a, b = rng.sample(range(1, n_nodes + 1), 2)
    side = rng.sample(range(1, n_nodes + 1), rng.randint(1, n_nodes - 1))
    rest = [i for i in range(1, n_nodes + 1) if i not in side]
    return rng.choice([
        f'crash {a}', f'crash {a}', f'recover {a}', f'recover {a}', f'pause {a}', f'resume {a}', f'cut {a}-{b}',
        f'cut {a}>{b}', f'restore {a}-{b}', 'heal', 'heal', f'campaign {a}', f'loss {rng.randint(0, 30)}%',
        'partition ' + '|'.join(','.join(map(str, group)) for group in (side, rest)),
        'writes 150ms', 'writes off', f'write {a}', 'fencing on', *[f'transfer {a}'] * can_transfer])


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
        command.append(f'--fault={time}ms {make_fault(rng, n_nodes, algorithm == "raft")}')
    return command


def judge_lines(lines):
    """The judge at the end of a run. Of the last line, the summary, it reads only the time."""
    judge = Judge(lines[0])
    for line in lines[:-1]:
        judge.fold(line)
    judge.pass_time(lines[-1]['time_us'])
    return judge


def is_rounded(text, value, unit=SECOND):
    """Whether a number in a sentence is the value, as nearly as its digits can say it."""
    return abs(float(text) - value / unit) <= 0.5 / 10 ** len(text.partition('.')[2]) + 1e-9


def find_numbers(text):
    return re.findall(r'\d+(?:\.\d+)?', text)


def true_since(judge, failure, is_true):
    """The times of a failure from which some evidence was true until the verdict, the earliest first."""
    states = judge.states[failure.first:None if failure.last is None else failure.last + 1]
    return sorted({state.time for state in itertools.takewhile(is_true, reversed(states))})


def is_belief(state, node, leader, does_not_lead):
    """Whether "node 1 follows node 2, which is not the leader", or the like, is true."""
    node = int(node)
    leader = node if leader == 'itself' else int(leader or 0)
    follows = node in state.follows and (state.follows[node] or 0) == leader
    return follows and not (does_not_lead and leader in state.leaders)


# Each of these reads the evidence in a "why", and returns the times that may go with it: none if it is false.

def date_leaders(judge, failure, text):
    named = set(map(int, find_numbers(text.partition(':')[2])))
    return true_since(judge, failure, lambda state: len(named) > 1 and named <= set(state.leaders))[:1]


def date_agreement(judge, failure, text):
    """Not only the earliest time: the manual does not say which evidence is named, nor when it counts as new."""
    def is_true(state):
        fits = bool(state.leaders) != text.startswith('There is no') or text.startswith('The nodes disagree')
        return fits and beliefs and all(is_belief(state, *belief) for belief in beliefs)

    beliefs = re.findall(r'node (\d+) (?:knows no|follows (?:node )?(itself|\d+)(, which is not the leader)?)', text)
    times = true_since(judge, failure, is_true)
    # A paused node is evidence until its pause is longer than a message may take.
    return times + [time + judge.longest_delay for time in times if time in judge.pauses]


def date_availability(judge, failure, text):
    """The times are those of the whole failure. The nodes are counted at the verdict."""
    match = re.fullmatch(r'No (?:working )?\w+ (with a majority )?for ([\d.]+) s: (\d+) connected nodes? \w+ up'
                         r'(?:, and node (\d+) led a minority of (\d+))?', text)
    until = judge.time if failure.until is None else failure.until
    is_true = (match and is_rounded(match[2], until - failure.since)
               and true_since(judge, failure, lambda state: int(match[3]) == (
                   len(state.candidates) + 1 if state.candidates else max(state.reach.values()))))
    led = [(state.leaders[0], state.reach[state.leaders[0]])
           for state in judge.states[failure.first:failure.end] if state.leaders]
    if is_true and led:
        is_true = match[1] and match[4] and (int(match[4]), int(match[5])) == led[0]
    elif is_true:
        is_true = not match[1] and not match[4]
    return [failure.since] if is_true else []


def date_stability(_judge, failure, text):
    """The number of deposed leaders, and how the first one was deposed."""
    first, count = failure.changes[0], len(failure.changes)
    numbers = [count] * (count > 1) + [first.node]
    if first.sender:
        numbers += [first.sender] + [first.term] * bool(first.term)
    return [first.time] if 'was deposed' in text and find_numbers(text) == list(map(str, numbers)) else []


def date_clash(failure, text, numbers):
    return [failure.since] if find_numbers(text) == list(map(str, numbers)) else []


def date_evidence(judge, name, text):
    failure = judge.worst(name)
    if name in judge.clashes:
        return date_clash(failure, text, ([len(judge.lost)] if name == 'writes' else []) + judge.clashes[name])
    return {'single-leader': date_leaders, 'agreement': date_agreement, 'availability': date_availability,
            'stability': date_stability}[name](judge, failure, text)


def compare_why(judge, name, why):
    match = re.match(r'(.*?), since ([\d.]+) s\.', why)
    if not judge.worst(name):
        return [f'{name} holds, and the summary says "{why}"'] if find_numbers(why) else []
    times = date_evidence(judge, name, match[1]) if match else []
    if any(is_rounded(match[2], time) for time in times):
        return []
    return [f'{name}: the summary says "{why}", the lines say ' + (f'since {times[0]} us' if times else 'otherwise')]


def compare_members(said, found, passed_over, prefix=''):
    """Also a member that only one side has is a difference."""
    pairs = ((key, said.get(key, 'nothing'), found.get(key, 'nothing')) for key in sorted({*said, *found}))
    return [f'{prefix}{key}: the summary says {a}, the lines say {b}' for key, a, b in pairs
            if a != b and key not in passed_over]


def summarize(judge, message_types):
    """The summary as it should be, with only the names of the properties."""
    leaders = judge.leaders()
    summary = {
        'kind': 'summary',
        'time_us': judge.end,
        'messages': {**dict.fromkeys(message_types, 0), **judge.messages},
        'election_messages': sum(n for message, n in judge.messages.items() if message not in ROUTINE),
        'elections': judge.elections,
        'split_votes': judge.split_votes,
        'leaders_elected': judge.leaders_elected,
        'leaderless_us': judge.leaderless,
        'leader': leaders[0] if len(leaders) == 1 else None,
        'leaders': leaders,
        'properties': sorted(judge.verdicts()),
        'not_checked': [],
    }
    if judge.writes['asked']:
        summary['writes'] = {name: judge.writes[name] for name in ('asked', 'accepted', 'refused', 'lost')}
    return summary


def compare(judge, summary, status):
    """What the summary and the exit status say differently, a line each."""
    verdicts = judge.verdicts()

    # These two are not judged here. No built-in algorithm may break them as a guarantee, which the status would show.
    items = [item for item in summary.get('properties', []) if item['name'] not in ('progress', 'check-quorum')]
    differences = compare_members({**summary, 'properties': sorted(item['name'] for item in items)},
                                  summarize(judge, summary.get('messages', ())),
                                  ('idle_faults', 'late_faults', 'not_tested', 'outlook',
                                   'failovers_us', 'outages', 'outage_note',  # See test-outages.py.
                                   'lease_margin_us', 'lease_warning'))
    differences += [f'{name} is violated, but not tested' for name in summary.get('not_tested', ())
                    if name in verdicts and verdicts[name] != 'holds']
    for item in items:
        name = item['name']
        found = {'verdict': verdicts.get(name), 'breaks': len(judge.breaks(name))}
        differences += compare_members(item, found, ('name', 'why', 'warning'), f'{name}, ')
        differences += compare_why(judge, name, item['why'])
    if status != ('broken-promise' in verdicts.values()):
        differences.append(f'exit status {status}')
    return differences


def parse_lines(output):
    """The lines that can matter. As one array they are parsed much faster than one by one."""
    return json.loads('[' + NEEDLESS.sub('', output.decode()).strip().replace('\n', ',') + ']')


def play(command):
    """The differences in one run."""
    output = subprocess.run(command, stdout=subprocess.PIPE, check=False)
    if output.returncode not in (0, 1):
        return [f'exit status {output.returncode}']
    lines = parse_lines(output.stdout)
    return compare(judge_lines(lines), lines[-1], output.returncode)


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument('program')
    parser.add_argument('--runs', type=int, default=size.scale(160))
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
