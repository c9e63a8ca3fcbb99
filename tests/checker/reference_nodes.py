# SPDX-License-Identifier: GPL-3.0-or-later
"""Reference implementations of bully and Raft for brute-force.py.

They keep exactly the state that the C algorithms keep, so that state counts can be compared, and they know only the
options that brute-force.py uses. The listings are free to keep their state differently.
"""


class Node:
    """The plumbing that both algorithms share."""

    def __init__(self, node_id, peers, network, rules):
        self.id, self.peers, self.network, self.rules = node_id, peers, network, rules
        self.state, self.current_leader = 'FOLLOWER', None

    def start_timers(self, *names):
        for name in names:
            self.network.start_timer(self.id, name)

    def stop_timers(self, *names):
        for name in names:
            self.network.stop_timer(self.id, name)

    def receive_message(self, kind, *arguments, **content):
        getattr(self, 'on_' + kind.lower().replace('-', '_'))(*arguments, **content)


class Bully(Node):
    timers = {'LEADER': 'start_election', 'HEARTBEAT': 'send_heartbeats', 'ANSWER': 'become_leader',
              'VICTORY': 'retry', 'SETTLE': 'unsettle'}

    def __init__(self, *arguments):
        super().__init__(*arguments)
        self.forget()

    def forget(self):
        self.state, self.current_leader, self.election, self.settled = 'FOLLOWER', None, None, False

    def send(self, targets, kind):
        for target in targets:
            self.network.send(self.id, target, kind)

    def become(self, state, leader):
        self.state, self.current_leader, self.election = state, leader, None
        self.stop_timers('LEADER', 'HEARTBEAT', 'ANSWER', 'VICTORY')

    def boot(self):
        if self.id > max(self.peers, default=0):
            self.become_leader()
        else:
            self.start_timers('LEADER')

    def recover(self):
        self.start_election()

    def start_election(self):
        higher = [peer for peer in self.peers if peer > self.id]
        if self.election:
            return
        if self.state == 'LEADER':
            self.announce()
        elif not higher:
            self.become_leader()
        else:
            self.become('CANDIDATE', None)
            self.election = 'ASKING'
            self.send(higher, 'ELECTION')
            self.start_timers('ANSWER')

    def retry(self):
        self.election = None
        self.start_election()

    def become_leader(self):
        self.become('LEADER', self.id)
        self.announce()
        self.start_timers('HEARTBEAT')

    def announce(self):
        self.send([peer for peer in self.peers if peer < self.id], 'VICTORY')
        self.settle()

    def settle(self):
        self.settled = True
        self.start_timers('SETTLE')

    def unsettle(self):
        self.settled = False

    def send_heartbeats(self):
        self.send(self.peers, 'HEARTBEAT')
        self.start_timers('HEARTBEAT')

    def on_election(self, sender):
        self.send([sender], 'OK')
        if not self.settled:
            self.start_election()

    def on_ok(self, _sender):
        if self.election == 'ASKING':
            self.state, self.election = 'FOLLOWER', 'WAITING'
            self.stop_timers('ANSWER')
            if 'wait-forever' not in self.rules:
                self.start_timers('VICTORY')

    def on_victory(self, sender):
        if sender < self.id:
            self.start_election()
        else:
            self.become('FOLLOWER', sender)
            self.start_timers('LEADER')
            self.settle()

    def on_heartbeat(self, sender):
        if self.election:
            return
        if sender == self.current_leader:
            self.start_timers('LEADER')
        elif sender > (self.current_leader or 0):
            self.on_victory(sender)


class Raft(Node):
    timers = {'election': 'time_out', 'heartbeat': 'send_heartbeats', 'lease': 'end_lease', 'quorum': 'check_quorum'}

    def __init__(self, *arguments):
        super().__init__(*arguments)
        self.term, self.voted_for, self.log = 0, None, ()
        self.forget()

    def forget(self):
        self.state, self.current_leader = 'FOLLOWER', None
        self.votes, self.answered, self.active, self.match = set(), set(), set(), {}
        self.first = self.committed = 0

    def send(self, targets, kind, term=None, **content):
        for target in targets:
            self.network.send(self.id, target, kind, self.term if term is None else term, **content)

    def is_majority(self, nodes):
        return 2 * len(nodes) > len(self.peers) + 1

    def last(self):
        return self.log[-1:], len(self.log)

    def boot(self):
        self.start_timers('election')

    def recover(self):
        if 'forgets-vote' in self.rules:
            self.voted_for = None
        self.start_timers('election')

    def time_out(self):
        has_enough = 'majority-of-live-nodes' in self.rules and 2 * len(self.votes) > len(self.answered)
        if has_enough and self.state == 'CANDIDATE':
            self.become_leader()
        elif 'pre-vote' in self.rules:
            self.stand('PRE-CANDIDATE', 'PRE-VOTE', self.term + 1, self.start_election)
        else:
            self.start_election()

    def start_election(self):
        self.term, self.voted_for, self.answered = self.term + 1, self.id, {self.id}
        self.stand('CANDIDATE', 'VOTE', self.term, self.become_leader)

    def stand(self, state, kind, term, win):
        self.state, self.current_leader, self.votes = state, None, {self.id}
        self.stop_timers('lease')
        self.start_timers('election')
        self.send(self.peers, kind, term, last=self.last())
        if self.is_majority(self.votes):
            win()

    def end_lease(self):
        """A node has a lease for as long as that timer runs, so nothing is left to do."""

    def become_leader(self):
        self.state, self.current_leader = 'LEADER', self.id
        self.stop_timers('election')
        self.log += (self.term, )
        self.match, self.first, self.committed, self.active = {}, len(self.log), 0, {self.id}
        self.send_heartbeats()
        if 'check-quorum' in self.rules:
            self.start_timers('quorum')
        self.commit(len(self.log))

    def send_heartbeats(self):
        self.send(self.peers, 'APPEND', log=self.log)
        self.start_timers('heartbeat')

    def become_follower(self, leader):
        if self.state == 'LEADER':
            self.start_timers('election')
        self.state, self.current_leader, self.votes = 'FOLLOWER', leader, set()
        self.stop_timers('heartbeat', 'quorum')

    def observe(self, term):
        if term > self.term:
            self.term, self.voted_for = term, None
            self.become_follower(None)
            self.stop_timers('lease')

    def on_pre_vote(self, sender, term, last):
        has_leader = self.state == 'LEADER' or 'lease' in self.network.timers
        granted = not has_leader and term > self.term and last >= self.last()
        self.send([sender], 'PRE-VOTE-REPLY', term if granted else self.term, granted=granted)

    def on_pre_vote_reply(self, sender, term, granted):
        if not granted:
            self.observe(term)
        if self.state == 'PRE-CANDIDATE' and (not granted or term == self.term + 1):
            self.count(sender, granted, self.start_election)

    def on_vote(self, sender, term, last):
        self.observe(term)
        granted = term == self.term and self.voted_for in (None, sender) and last >= self.last()
        if granted:
            self.voted_for = sender
            self.start_timers('election')
        self.send([sender], 'VOTE-REPLY', granted=granted)

    def on_vote_reply(self, sender, term, granted):
        self.observe(term)
        if self.state == 'CANDIDATE' and (term == self.term or 'counts-stale-votes' in self.rules):
            self.count(sender, granted, self.become_leader)

    def count(self, sender, granted, win):
        self.answered.add(sender)
        if granted:
            self.votes.add(sender)
            if self.is_majority(self.votes):
                win()

    def on_append(self, sender, term, log):
        self.observe(term)
        if term == self.term:
            if sender != self.current_leader:
                self.become_follower(sender)
            self.start_timers('election')
            if 'pre-vote' in self.rules:
                self.start_timers('lease')
            if log[-1:] != self.log[-1:] or len(log) > len(self.log):
                self.log = log
        self.send([sender], 'APPEND-REPLY', granted=term == self.term, length=len(self.log))

    def on_append_reply(self, sender, term, granted, length):
        self.observe(term)
        if self.state == 'LEADER' and term == self.term:
            if 'check-quorum' in self.rules:
                self.active.add(sender)
            if granted:
                self.match[sender] = max(self.match.get(sender, 0), min(length, len(self.log)))
                for index in range(len(self.log), 0, -1):
                    self.commit(index)

    def write(self):
        if 'writes-alone' in self.rules:
            self.network.accept(self.id)
        else:
            self.log += (self.term, )
            self.send_heartbeats()
            self.commit(len(self.log))

    def commit(self, length):
        holders = [self.id] + [peer for peer, match in self.match.items() if match >= length]
        if length > self.committed and length >= self.first and self.is_majority(holders):
            self.committed = length
            self.network.accept(self.id, length)

    def check_quorum(self):
        if self.is_majority(self.active):
            self.active = {self.id}
            self.start_timers('quorum')
        else:
            self.become_follower(None)
