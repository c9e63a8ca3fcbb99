# SPDX-License-Identifier: GPL-3.0-or-later
"""Raft, whose leader confirms each read with a round of heartbeats. Its entries are only terms."""

HEARTBEAT = 0.1
ELECTION_TIMEOUT = 0.6, 1.2


class Node:
    def __init__(self):
        if self.disk.term is None:
            self.disk.term, self.disk.log = 0, []
        self.commit_index = 0
        self.candidate, self.votes = False, set()
        self.match = {}
        self.round = 0
        self.reads = []

    def start(self):
        self.after(ELECTION_TIMEOUT, self.campaign)

    def is_majority(self, count):
        return 2 * count > len(self.ring)

    def tail(self):
        return (self.disk.log[-1] if self.disk.log else 0), len(self.disk.log)

    def see(self, term):
        if term > self.disk.term:
            self.disk.term, self.disk.voted_for = term, None
            if self.leader == self.id:
                self.cancel(self.beat)
                self.start()
            self.leader, self.candidate, self.reads = None, False, []

    def campaign(self):
        self.disk.term += 1
        self.disk.voted_for = self.id
        self.leader, self.candidate, self.votes = None, True, {self.id}
        self.start()
        self.broadcast("ASK", term=self.disk.term, tail=self.tail())

    def on_ask(self, sender, term, tail):
        self.see(term)
        granted = term == self.disk.term and self.disk.voted_for in (None, sender) and tail >= self.tail()
        if granted:
            self.disk.voted_for = sender
            self.start()
        self.send(sender, "VOTE", term=self.disk.term, granted=granted)

    def on_vote(self, sender, term, granted):
        self.see(term)
        if self.candidate and granted and term == self.disk.term:
            self.votes.add(sender)
            if self.is_majority(len(self.votes)):
                self.leader, self.candidate = self.id, False
                self.cancel(self.campaign)
                self.match = dict.fromkeys(self.peers, 0)
                self.client_write()

    def client_write(self):
        self.disk.log.append(self.disk.term)
        self.beat()

    def client_read(self, read):
        if self.leader != self.id:
            return False
        self.round += 1
        self.reads.append((read, self.round, {self.id}))
        self.beat()

    def beat(self):
        self.broadcast("HEARTBEAT", term=self.disk.term, log=self.disk.log, commit=self.commit_index, round=self.round)
        self.after(HEARTBEAT, self.beat)

    def on_heartbeat(self, sender, term, log, commit, round):
        self.see(term)
        if term == self.disk.term:
            self.leader, self.candidate = sender, False
            self.start()
            if log != self.disk.log[:len(log)]:
                self.disk.log = log
            self.commit_index = max(self.commit_index, commit)
        self.send(sender, "ACK", term=self.disk.term, asked=term, length=len(log), round=round)

    def on_ack(self, sender, term, asked, length, round):
        self.see(term)
        if self.leader != self.id or asked != self.disk.term:
            return
        log = self.disk.log
        self.match[sender] = max(self.match[sender], length)
        index = sorted([len(log), *self.match.values()])[len(self.peers) // 2]
        if index > self.commit_index and log[index - 1] == term:
            self.commit_index = index
        for read, needed, nodes in self.reads:
            if round >= needed:  # BUG: if True:
                nodes.add(sender)
        if self.commit_index > 0 and log[self.commit_index - 1] == term:
            while self.reads and self.is_majority(len(self.reads[0][2])):
                self.answer_read(self.reads.pop(0)[0], index=self.commit_index)
