# SPDX-License-Identifier: GPL-3.0-or-later
# Wrong: step_down clears the vote even if the term stays the same.
TIMEOUT = 0.5, 1.0
BEAT = 0.1


class Node:
    def __init__(self):
        self.votes = set()
        self.candidate = False
        if self.disk.term is None:
            self.disk.term = 0

    def start(self):
        self.after(TIMEOUT, self.timeout)

    def timeout(self):
        self.disk.term += 1
        self.disk.voted_for = self.id
        self.leader = None
        self.candidate = True
        self.votes = {self.id}
        self.broadcast("REQUEST_VOTE", term=self.disk.term)
        self.after(TIMEOUT, self.timeout)

    def step_down(self, term):
        if self.leader == self.id:
            self.after(TIMEOUT, self.timeout)
        self.disk.voted_for = None
        self.disk.term = term
        self.candidate = False
        self.leader = None

    def on_request_vote(self, sender, term):
        if term > self.disk.term:
            self.step_down(term)
        ok = term == self.disk.term and self.disk.voted_for in (None, sender)
        if ok:
            self.disk.voted_for = sender
            self.after(TIMEOUT, self.timeout)
        self.send(sender, "VOTE", term=self.disk.term, granted=ok)

    def on_vote(self, sender, term, granted):
        if term > self.disk.term:
            self.step_down(term)
        if self.candidate and granted and term == self.disk.term:
            self.votes.add(sender)
            if len(self.votes) > (len(self.peers) + 1) // 2:
                self.candidate = False
                self.leader = self.id
                self.cancel(self.timeout)
                self.beat()

    def beat(self):
        if self.leader == self.id:
            self.broadcast("HEARTBEAT", term=self.disk.term)
            self.after(BEAT, self.beat)

    def on_heartbeat(self, sender, term):
        if term < self.disk.term:
            self.send(sender, "STALE", term=self.disk.term)
            return
        self.step_down(term)
        self.leader = sender
        self.after(TIMEOUT, self.timeout)

    def on_stale(self, sender, term):
        if term > self.disk.term:
            self.step_down(term)
