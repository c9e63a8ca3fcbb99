# SPDX-License-Identifier: GPL-3.0-or-later
"""Raft with a state machine. Reads go through the log like writes, and a node answers what it has applied."""

HEARTBEAT = 0.1
ELECTION_TIMEOUT = 0.6, 1.2


class Node:
    def __init__(self):
        if self.disk.term is None:
            self.disk.term, self.disk.log = 0, []
        self.commit_index = self.value = 0
        self.candidate, self.votes = False, set()
        self.match = {}
        self.waiting = {}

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
            if 2 * len(self.votes) > len(self.ring):
                self.leader, self.candidate = self.id, False
                self.cancel(self.campaign)
                self.match = dict.fromkeys(self.peers, 0)
                self.propose("noop", 0)

    def propose(self, kind, number):
        if self.leader != self.id:
            return False
        self.disk.log.append((self.disk.term, kind, number))
        if kind == "write":
            self.waiting[len(self.disk.log)] = self.disk.log[-1]
        self.beat()

    def client_write(self, value):
        return self.propose("write", value)

    def client_read(self, read):
        return self.propose("read", read)

    def commit(self, index):
        while self.commit_index < index:
            entry = self.disk.log[self.commit_index]
            self.commit_index += 1
            if entry[1] == "write":
                self.value = entry[2]
            elif entry[1] == "read":
                self.answer_read(entry[2], value=self.value)
            proposed = self.waiting.pop(self.commit_index, None)
            if proposed == entry:  # BUG: if proposed:
                self.accept_write(proposed[2])

    def beat(self):
        self.broadcast("HEARTBEAT", term=self.disk.term, log=self.disk.log, commit=self.commit_index)
        self.after(HEARTBEAT, self.beat)

    def on_heartbeat(self, sender, term, log, commit):
        self.see(term)
        if term == self.disk.term:
            self.leader, self.candidate = sender, False
            self.start()
            if log != self.disk.log[:len(log)]:
                self.disk.log = log
            self.commit(commit)
        self.send(sender, "ACK", term=self.disk.term, asked=term, length=len(log))

    def on_ack(self, sender, term, asked, length):
        self.see(term)
        if self.leader == self.id and asked == self.disk.term:
            self.match[sender] = max(self.match[sender], length)
            index = sorted([len(self.disk.log), *self.match.values()])[len(self.peers) // 2]
            if index > 0 and self.disk.log[index - 1][0] == term:
                self.commit(index)
