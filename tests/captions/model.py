# SPDX-License-Identifier: GPL-3.0-or-later
"""The state of a cluster, folded from the JSON trace of a run."""

import collections

HEADS = {'start', 'boot', 'crash', 'shutdown', 'recover', 'pause', 'resume', 'campaign', 'transfer', 'fire', 'cut',
         'restore', 'partition', 'heal', 'loss', 'delay', 'duplication', 'hold', 'postpone', 'writes', 'fencing',
         'write', 'reads', 'read', 'deliver', 'timer', 'drop', 'verdict',
         'stall'}

DISTURBANCES = {'crash', 'shutdown', 'recover', 'pause', 'resume', 'cut', 'restore', 'partition', 'heal'}

Before = collections.namedtuple('Before', 'leads role leader term log timers sent_to values unfenced')


def says_yes(record):
    return record.get('flags', 0) & 1 == 1


def split_events(records):
    """Yields the position of each event, and its records. A verdict counts as an event."""
    begin = 0
    for i, record in enumerate(records):
        ends_shutdown = (record['kind'] == 'crash' and records[begin]['kind'] == 'shutdown'
                         and records[begin]['node'] == record['node'])
        ends_stall = (record['kind'] == 'resume' and records[begin]['kind'] == 'stall'
                      and record['time_us'] == records[begin]['time_us'])
        is_head = record['kind'] in HEADS or record.get('by_hand')
        if i > 0 and is_head and not ends_shutdown and not ends_stall:
            yield begin, records[begin:i]
            begin = i
    yield begin, records[begin:]


class Node:
    def __init__(self, number):
        self.number = number
        self.condition = 'up'
        self.role = 'follower'
        self.leader = 0
        self.term = 0
        self.votes = collections.defaultdict(list)  # by term
        self.log = ()  # the term of each entry
        self.stored = set()  # (index, term) of each entry that it has ever had
        self.commit = 0
        self.restarts = 0
        self.timers = {}  # the position at which each running timer was started
        self.expired = set()
        self.values = {}
        self.sent_to = frozenset()
        self.highest_id = 0
        self.asked_at = 0
        self.counted_at = 0
        self.term_at = {0: 0}  # the position at which it entered each term
        self.inbox = []  # (position, record) of each send, delivery and drop of a message to it

    def leads(self):
        return self.condition == 'up' and self.role == 'leader'

    def last_entry(self):
        return len(self.log), self.log[-1] if self.log else 0

    def has(self, index, term):
        return self.log[index - 1:index] == (term,)

    def messages(self, kind, message, since=0):
        return [record for position, record in self.inbox
                if position >= since and record['kind'] == kind and record['message'] == message]


class Cluster:
    def __init__(self, run):
        self.run = run
        self.size = run['nodes']
        self.nodes = {i: Node(i) for i in range(1, self.size + 1)}
        self.winners = collections.defaultdict(set)  # by term
        self.committed = {}  # the earliest term in which each (index, term) was committed
        self.previous = collections.defaultdict(set)  # (prevLogIndex, prevLogTerm) by (sender, receiver)
        self.requests = collections.defaultdict(list)  # the logs that went with (sender, receiver, type, term)
        self.accepted = {}  # the (index, term) of each accepted write, or None if it bypassed the log
        self.acceptors = {}  # by write
        self.lost = set()
        self.entries = {}  # the write in each (index, term); None if a pause or a fault has delayed its message
        self.forwards = {}  # the write that a node has forwarded, by (node, time of arrival)
        self.sent = {}  # the position of each request, by ('write', number) or ('read', number)
        self.answers = []  # (position, value, number of the read or None) of each accepted write and answered read
        self.groups = {}  # by node; none without a partition
        self.cuts = set()
        self.deposed = set()  # leaders of a majority that a message has made step down since the last disturbance
        self.term_after = {}  # of the node, by the position of its event
        self.has_controller = run['algorithm'] == 'kafka-partition'
        self.unfenced = frozenset()  # as the controller has last published it
        self.registered = {}  # likewise, the incarnation of each broker
        self.stopped = {}  # the incarnation of each broker when the controller last heard of its shutdown
        self.event = []
        self.before = None

    def is_majority(self, count):
        return 2 * count > self.size

    def has_session(self, number):
        return number in self.unfenced or self.stopped.get(number) == self.registered[number]

    def leaders(self):
        return [node.number for node in self.nodes.values() if node.leads()]

    def live(self):
        return [node for node in self.nodes.values() if node.condition == 'up']

    def connects(self, one, other):
        return self.groups.get(one) == self.groups.get(other) and self.cuts.isdisjoint({(one, other), (other, one)})

    def reach(self, number):
        return [node.number for node in self.live() if self.connects(number, node.number)]

    def fold(self, position, event):
        self.event = event
        node = self.nodes.get(event[0].get('node'))
        self.before = node and Before(node.leads(), node.role, node.leader, node.term, node.log, dict(node.timers),
                                      node.sent_to, dict(node.values), self.unfenced)
        if any(record.get('step') in ('fence', 'let-go') for record in event):
            self.unfenced = frozenset()  # If no broker is left, no message says so.
        if event[0]['kind'] == 'deliver' and event[0]['message'] == 'SHUTDOWN' and self.has_controller:
            self.stopped[event[0]['peer']] = event[0].get('incarnation', 0)
        for i, record in enumerate(event, position):
            handler = getattr(self, 'on_' + record['kind'].replace('-', '_'), None)
            if handler:
                handler(self.nodes.get(record.get('node')), record, i)
        self.term_after[position] = node and node.term
        if event[0]['kind'] in DISTURBANCES:
            self.deposed = set()
        elif (event[0]['kind'] == 'deliver' and self.before.leads and not node.leads()
              and (self.has_controller or self.is_majority(len(self.reach(node.number))))):
            self.deposed.add(node.number)

    def on_partition(self, _node, _record, _position):
        self.groups = {}

    def on_group(self, node, record, _position):
        self.groups[node.number] = record['group']

    def on_heal(self, _node, _record, _position):
        self.groups, self.cuts = {}, set()

    def on_cut(self, node, record, _position):
        self.cuts.add((node.number, record['peer']))

    def on_restore(self, node, record, _position):
        self.cuts.discard((node.number, record['peer']))

    def on_crash(self, node, _record, _position):
        node.condition, node.role, node.leader, node.timers = 'down', 'follower', 0, {}

    def on_pause(self, node, _record, _position):
        node.condition = 'paused'

    def on_recover(self, node, _record, _position):
        node.condition = 'up'
        node.restarts += 1

    def on_resume(self, node, _record, _position):
        node.condition = 'up'

    def on_role(self, node, record, _position):
        node.role = record['role']
        if node.role == 'leader':
            self.winners[node.term].add(node.number)

    def on_leader(self, node, record, _position):
        node.leader = record['leader']

    def on_term(self, node, record, position):
        node.term = record['term']
        node.term_at[node.term] = position

    def on_vote(self, node, record, _position):
        node.votes[record['term']].append(record['vote'])

    def on_value(self, node, record, _position):
        node.values.update(record)

    def on_set_timer(self, node, record, position):
        node.timers[record['timer']] = position

    def on_stop_timer(self, node, record, _position):
        node.timers.pop(record['timer'], None)

    def on_timer(self, node, record, _position):
        node.timers.pop(record['timer'], None)
        node.expired.add(record['timer'])

    on_fire = on_timer

    def on_step(self, node, record, position):
        if record['step'] == 'ask-higher':
            node.asked_at = position
        elif record['step'] in ('count', 'send-heartbeat'):
            node.counted_at = position

    def on_send(self, node, record, position):
        self.nodes[record['peer']].inbox.append((position, record))
        if record['peer'] not in node.sent_to:
            node.sent_to |= {record['peer']}
        if record['message'] == 'ELECTION':
            node.highest_id = max(node.highest_id, record.get('id', 0))
        if record['message'] in ('VOTE', 'PRE-VOTE'):
            term = record.get('term', record.get('epoch', 0))
            self.requests[node.number, record['peer'], record['message'], term].append(node.last_entry())
        self.on_duplicate(node, record, position)

    def on_duplicate(self, node, record, _position):
        if record['message'] == 'WRITE':
            self.forwards[node.number, record['time_us'] + record['delay_us']] = self.event[0].get('write')

    def on_deliver(self, node, record, position):
        node.inbox.append((position, record))

    on_drop = on_deliver

    def on_log(self, node, record, _position):
        node.log = tuple(term for term, count in record['log_terms'] for _ in range(count))
        node.stored.update(enumerate(node.log, 1))
        if any(other.get('step') == 'append-write' for other in self.event) and self.run['algorithm'] == 'raft':
            head = self.event[0]
            self.entries[node.last_entry()] = head.get('write') or self.forwards.get((head['peer'], head['time_us']))

    def on_write(self, _node, record, position):
        self.sent['write', record['write']] = position

    def on_read(self, _node, record, position):
        self.sent['read', record['read']] = position

    def on_answer(self, _node, record, position):
        self.answers.append((position, record['value'], record['read']))

    def value(self, node, index):
        """The x that the log of a node gives up to an index. Only the first copy of a write sets it.

        Returns None if one of the writes is unknown."""
        writes = [self.entries[entry] for entry in enumerate(node.log[:index], 1) if entry in self.entries]
        return None if None in writes else list(dict.fromkeys([0, *writes]))[-1]

    def on_extra(self, node, record, _position):
        self.previous[node.number, record['peer']].add((record.get('prev_log_index'), record.get('prev_log_term')))
        if 'unfenced' in record:
            self.unfenced = frozenset(record['unfenced'])
            self.registered[record['peer']] = record.get('incarnation', 0)

    def on_commit(self, node, record, _position):
        node.commit = record['safe_entries']
        for entry in enumerate(node.log[:node.commit], 1):
            self.committed[entry] = min(self.committed.get(entry, node.term), node.term)

    def on_accept(self, node, record, position):
        """The writes that a commit accepts are the last entries before the commit index."""
        n_later = sum(other['kind'] == 'accept' for other in self.event[self.event.index(record) + 1:])
        is_logged = any(other['kind'] == 'commit' for other in self.event)
        self.accepted[record['write']] = (node.commit - n_later, node.term) if is_logged else None
        if 'acks-one' in self.run['rules']:
            self.accepted[record['write']] = node.last_entry()
        self.acceptors[record['write']] = node.number
        self.answers.append((position, record['write'], None))
        self.lost.add(record.get('lost'))
