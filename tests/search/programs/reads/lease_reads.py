# SPDX-License-Identifier: GPL-3.0-or-later
"""Raft, whose leader answers reads by itself while it holds a lease. A follower that has heard from its leader votes
for no other node for a while, except in a leadership transfer."""

import time

TOLERATES = "partitions"
HEARTBEAT = 0.15
ELECTION_TIMEOUT = 0.8, 1.4
LEASE = 0.7


class Node:
    def __init__(self):
        if self.disk.term is None:
            self.disk.term, self.disk.log = 0, []
        self.commit_index = 0
        self.candidate, self.votes = False, set()
        self.match, self.acked = {}, {}
        self.heard = time.monotonic()
        self.transfers = False

    def start(self):
        self.after(ELECTION_TIMEOUT, self.campaign)

    def tail(self):
        return (self.disk.log[-1][0] if self.disk.log else 0), len(self.disk.log)

    def see(self, term):
        if term > self.disk.term:
            self.disk.term, self.disk.voted_for = term, None
            if self.leader == self.id:
                self.cancel(self.beat)
                self.start()
            self.leader, self.candidate = None, False

    def campaign(self, forced=False):
        self.disk.term += 1
        self.disk.voted_for = self.id
        self.leader, self.candidate, self.votes = None, True, {self.id}
        self.start()
        self.broadcast("ASK", term=self.disk.term, tail=self.tail(), forced=forced)

    def on_ask(self, sender, term, tail, forced):
        if not forced and time.monotonic() < self.heard + LEASE:
            return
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
            if 2 * len(self.votes) > len(self.ring):
                self.leader, self.candidate, self.transfers = self.id, False, False
                self.cancel(self.campaign)
                self.match = dict.fromkeys(self.peers, 0)
                self.acked = dict.fromkeys(self.peers, -LEASE)
                self.disk.log.append((term, None))
                self.beat()

    def transfer_leadership(self, target):
        if target != self.id:
            self.transfers = True  # BUG: pass
            self.send(target, "TAKE-OVER", term=self.disk.term)

    def on_take_over(self, sender, term):
        if term == self.disk.term:
            self.campaign(forced=True)

    def client_write(self, value):
        if self.leader != self.id:
            return False
        self.disk.log.append((self.disk.term, value))
        self.beat()

    def client_read(self, read):
        if self.leader != self.id or self.transfers:
            return False
        now = time.monotonic()
        since = sorted([now, *self.acked.values()])[len(self.peers) // 2]
        committed = self.disk.log[:self.commit_index]
        if now >= since + LEASE or not committed or committed[-1][0] != self.disk.term:
            return False
        values = [value for term, value in committed if value is not None]
        self.answer_read(read, value=values[-1] if values else 0)

    def beat(self):
        self.broadcast("HEARTBEAT", term=self.disk.term, log=self.disk.log, commit=self.commit_index,
                       sent=time.monotonic())
        self.after(HEARTBEAT, self.beat)

    def on_heartbeat(self, sender, term, log, commit, sent):
        self.see(term)
        if term == self.disk.term:
            self.leader, self.candidate, self.heard = sender, False, time.monotonic()
            self.start()
            if log != self.disk.log[:len(log)]:
                self.disk.log = log
            self.commit_index = max(self.commit_index, commit)
        self.send(sender, "ACK", term=self.disk.term, asked=term, length=len(log), sent=sent)

    def on_ack(self, sender, term, asked, length, sent):
        self.see(term)
        if self.leader != self.id or asked != self.disk.term:
            return
        self.acked[sender] = max(self.acked[sender], sent)
        self.match[sender] = max(self.match[sender], length)
        index = sorted([len(self.disk.log), *self.match.values()])[len(self.peers) // 2]
        if index > self.commit_index and self.disk.log[index - 1][0] == term:
            for _, value in self.disk.log[self.commit_index:index]:
                if value is not None:
                    self.accept_write(value)
            self.commit_index = index
