#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs PySyncObj, version 0.3.11, as a stateful program behind Elector's pipe. On Debian 12:

    sudo apt install python3-pysyncobj
    elector-cli fuzz --algorithm='exec:/usr/bin/python3 pysyncobj-raft.py'

Each instance is one SyncObj without a thread, whose transport is the pipe. The library is used unchanged. The adapter
replaces its clock, its random numbers and its journal file, and reads its private attributes. It writes one, the
election deadline, to start an election on request.

With --persist-vote, the adapter also saves and restores the term and the vote, which the library does not. The search
then shows what else can go wrong.
"""

from __future__ import annotations

import argparse
import itertools
import json
import math
import sys
from typing import Any

from pysyncobj import SyncObj, SyncObjConf, replicated, syncobj  # type: ignore[import]
from pysyncobj.journal import MemoryJournal  # type: ignore[import]
from pysyncobj.node import Node  # type: ignore[import]
from pysyncobj.transport import Transport  # type: ignore[import]

Json = dict[str, Any]

TICK = 0.05  # the library's autoTickPeriod
CANDIDATE, LEADER = 1, 2
DEFAULTS: Json = {'heartbeat': 0.1, 'election-timeout': [0.4, 1.4]}

# The names are those of Elector's own Raft.
MESSAGE_NAMES = {'request_vote': 'VOTE', 'response_vote': 'VOTE-REPLY',
                 'append_entries': 'APPEND', 'next_node_idx': 'APPEND-REPLY'}


def describe(persists_vote: bool) -> Json:
    return {
        'type': 'hello', 'version': 1, 'stateful': True, 'name': 'PySyncObj', 'based_on': 'raft',
        'ordered_links': True,  # The library's own transport is TCP.
        'fingerprint_omits_clock': True,
        'messages': list(MESSAGE_NAMES.values()),
        'timers': ['tick'],
        'events': ['election', 'write'],
        'shows': ['term', 'vote', 'log'],
        'persists': ['term', 'vote', 'log'] if persists_vote else ['log'],
        'parameters': [
            {'name': 'heartbeat', 'value': DEFAULTS['heartbeat'], 'comment': 'appendEntriesPeriod'},
            {'name': 'election-timeout', 'value': DEFAULTS['election-timeout'],
             'comment': 'raftMinTimeout and raftMaxTimeout'},
        ],
    }


class Step:
    """What the library sees of the outside world during the current step."""

    now = 0.0
    seed = 0
    is_seed_used = False
    journal: Journal

    @classmethod
    def random(cls) -> float:
        cls.is_seed_used = True
        return cls.seed / 2**31


syncobj.monotonicTime = lambda: Step.now
syncobj.random = Step
syncobj.createJournal = lambda _: Step.journal


# --- Messages and the disk ---
#
# The library's log begins with a placeholder at index 1. Elector is not told of it, so all its indexes are one lower.

def encode_entries(entries: list[tuple[bytes, int, int]]) -> list[list[Any]]:
    return [[command.hex(), index, term] for command, index, term in entries]


def decode_entries(entries: list[list[Any]]) -> list[tuple[bytes, int, int]]:
    return [(bytes.fromhex(command), index, term) for command, index, term in entries]


def show_fields(message: Json) -> Json:
    """Returns what Elector shows of a message."""
    if message['type'] == 'request_vote':
        return {'term': message['term'], 'last_index': message['last_log_index'] - 1,
                'last_term': message['last_log_term']}
    if message['type'] == 'response_vote':
        return {'term': message['term'], 'granted': True}
    if message['type'] == 'next_node_idx':  # It has no term.
        return {'success': True, 'index': message['next_node_idx'] - 2} if message['success'] \
            else {'success': False}
    fields = {'term': message['term'], 'commit': message['commit_index'] - 1}
    if message.get('prevLogIdx') is not None:
        fields.update(prev_index=message['prevLogIdx'] - 1, prev_term=message['prevLogTerm'],
                      entries=len(message['entries']))
    return fields


class PipeTransport(Transport):  # type: ignore[misc]
    """All peers always appear connected. A message that Elector loses was sent on a connection that then broke."""

    def __init__(self) -> None:
        super().__init__(None, None, [])
        self.sent: list[Json] = []

    def send(self, node: Node, message: Json) -> bool:
        payload = {**message, 'entries': encode_entries(message['entries'])} if 'entries' in message else message
        self.sent.append({'to': node.id, 'name': MESSAGE_NAMES[message['type']], 'fields': show_fields(message),
                          'payload': payload})
        return True

    def receive(self, sender: int, payload: Json) -> None:
        message = {**payload, 'entries': decode_entries(payload['entries'])} if 'entries' in payload else payload
        self._onMessageReceived(Node(sender), message)

    def connect(self, node: Node) -> None:
        self._onNodeConnected(node)


class Journal(MemoryJournal):  # type: ignore[misc]
    """Keeps what the library's journal file does: each entry at once, and the commit index once a second."""

    def __init__(self, disk: Json) -> None:
        super().__init__()
        self.commit: int = disk.get('commit', 1)
        self.saved_commit = self.commit
        for entry in decode_entries(disk.get('entries', [])):
            self.add(*entry)

    def setRaftCommitIndex(self, index: int) -> None:
        self.commit = index

    def getRaftCommitIndex(self) -> int:
        return self.commit

    def onOneSecondTimer(self) -> None:
        self.saved_commit = self.commit


# --- A node ---

class Replica(SyncObj):  # type: ignore[misc]
    @replicated  # type: ignore[misc]
    def write(self) -> None:
        pass


class Instance:
    def __init__(self, request: Json, persists_vote: bool) -> None:
        self.id: int = request['id']
        self.peers = [Node(peer) for peer in sorted(request['ring']) if peer != self.id]
        self.disk: Json = request['disk'] or {}
        self.parameters = {**DEFAULTS, **request.get('parameters', {})}
        self.persists_vote = persists_vote
        self.n_ticks = 0
        self.transport = PipeTransport()
        self.journal = Journal(self.disk)
        self.replica: Any = None

    def get(self, name: str) -> Any:
        return getattr(self.replica, '_SyncObj__' + name)

    def set(self, name: str, value: Any) -> None:
        setattr(self.replica, '_SyncObj__' + name, value)

    def start(self) -> None:
        low, high = self.parameters['election-timeout']
        Step.journal = self.journal

        # Elector needs the whole log, so it is never compacted. It gives writes only to a leader.
        conf = SyncObjConf(autoTick=False, appendEntriesPeriod=self.parameters['heartbeat'], raftMinTimeout=low,
                           raftMaxTimeout=high, connectionTimeout=high, logCompactionMinEntries=math.inf,
                           logCompactionMinTime=math.inf, commandsWaitLeader=False)
        self.replica = Replica(Node(self.id), self.peers, conf, nodeClass=Node, transport=self.transport)
        for peer in self.peers:
            self.transport.connect(peer)
        if 'term' in self.disk:
            self.set('raftCurrentTerm', self.disk['term'])
            self.set('votedForNodeId', self.disk['vote'])

    def handle(self, event: Json) -> list[Json]:
        """Returns the timers to set. As in the library's own thread, a tick follows each event."""
        kind, timers = event['kind'], []
        if kind == 'timer':
            self.n_ticks += 1
            timers = [{'name': 'tick', 'seconds': TICK}]
        Step.now = self.n_ticks * TICK * 1.000001  # A real tick never ends early.
        if kind in ('start', 'recover'):
            self.start()
            timers = [{'name': 'tick', 'seconds': [0, TICK]}]  # The clocks of real servers are not in phase.
        elif kind == 'message':
            self.transport.receive(event['from'], event['payload'])
        elif kind == 'election':
            self.set('raftElectionDeadline', -TICK)
        elif kind == 'write':
            self.replica.write()
        self.replica.doTick()
        return timers

    def step(self, request: Json) -> Json:
        Step.seed, Step.is_seed_used = request['seed'], False
        self.transport.sent = []
        try:
            timers = self.handle(request['event'])
        except Exception as error:
            return {'error': {'text': f'{type(error).__name__}: {error}'}}
        return {} if request.get('replay') else {**self.report(), 'timers': timers}

    def report(self) -> Json:
        entries, leader, role = self.journal[:], self.get('raftLeader'), self.get('raftState')
        state = {'term': self.get('raftCurrentTerm'), 'vote': self.get('votedForNodeId')}
        reply = {
            **state,
            'leader': None if leader is None else leader.id,
            'candidate': role == CANDIDATE,
            'log_terms': [[term, len(list(run))] for term, run in itertools.groupby(entry[2] for entry in entries[1:])],
            'commit': self.get('raftCommitIndex') - 1,
            'disk': {'entries': encode_entries(entries), 'commit': self.journal.saved_commit,
                     **(state if self.persists_vote else {})},
            'send': self.transport.sent,
            'seed_used': Step.is_seed_used,
        }
        if role == LEADER:
            reply['next_index'] = {peer.id: self.get('raftNextIndex')[peer] - 1 for peer in self.peers}
        reply['fingerprint'] = [state, role, reply['leader'], reply['commit'], self.describe_role(role)]
        return reply

    def describe_role(self, role: int) -> list[Any]:
        """Leaves out when a leader last heard each follower, and when the commit index is saved next."""
        deadline = self.get('newAppendEntriesTime' if role == LEADER else 'raftElectionDeadline')
        n_ticks_left = math.floor((deadline - Step.now) / TICK)
        if role == LEADER:
            return [n_ticks_left, [[self.get(name)[peer] for peer in self.peers]
                                   for name in ('raftNextIndex', 'raftMatchIndex')]]
        return [n_ticks_left, self.get('votesCount') if role == CANDIDATE else 0]


def main() -> None:
    parser = argparse.ArgumentParser(description="Runs PySyncObj behind Elector's pipe.")
    parser.add_argument('--persist-vote', action='store_true', help='keep the term and the vote across a restart')
    persists_vote = parser.parse_args().persist_vote
    instances = {}
    for line in sys.stdin:
        request = json.loads(line)
        if request['type'] == 'hello':
            print(json.dumps(describe(persists_vote)), flush=True)
        elif request['type'] == 'open':
            instances[request['instance']] = Instance(request, persists_vote)
        elif request['type'] == 'step':
            print(json.dumps(instances[request['instance']].step(request)), flush=True)
        elif request['type'] == 'close':
            del instances[request['instance']]


if __name__ == '__main__':
    main()
