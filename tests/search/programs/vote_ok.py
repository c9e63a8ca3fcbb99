# SPDX-License-Identifier: GPL-3.0-or-later
# Nothing is wrong: majority vote with terms.
BEAT = 0.1
TIMEOUT = 0.6, 1.2


class Node:
    def start(self):
        self.disk.term = self.disk.term or 0
        self.votes = set()
        self.candidate = False
        self.after(TIMEOUT, self.campaign)

    def campaign(self):
        self.disk.term += 1
        self.disk.voted_for = self.id
        self.leader = None
        self.candidate = True
        self.votes = {self.id}
        self.broadcast("ASK", term=self.disk.term)
        self.after(TIMEOUT, self.campaign)

    def observe(self, term):
        if term > self.disk.term:
            self.disk.term = term
            self.disk.voted_for = None
            self.leader = None
            self.candidate = False
            self.after(TIMEOUT, self.campaign)

    def on_ask(self, sender, term):
        self.observe(term)
        if term == self.disk.term and self.disk.voted_for in (None, sender):
            self.disk.voted_for = sender
            self.send(sender, "VOTE", term=term)
            self.after(TIMEOUT, self.campaign)

    def on_vote(self, sender, term):
        if self.candidate and term == self.disk.term:
            self.votes.add(sender)
            if len(self.votes) > len(self.ring) / 2:
                self.candidate = False
                self.leader = self.id
                self.cancel(self.campaign)
                self.beat()

    def beat(self):
        if self.leader == self.id:
            self.broadcast("HEARTBEAT", term=self.disk.term)
            self.after(BEAT, self.beat)

    def on_heartbeat(self, sender, term):
        self.observe(term)
        if term == self.disk.term:
            self.leader = sender
            self.candidate = False
            self.after(TIMEOUT, self.campaign)
