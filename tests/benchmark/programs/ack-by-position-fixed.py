# SPDX-License-Identifier: GPL-3.0-or-later
HEARTBEAT = 0.1
ELECTION_TIMEOUT = 0.6, 1.2


class Node:
    def __init__(self):
        if self.disk.term is None:
            self.disk.term, self.disk.log = 0, []
        self.commit_index = 0
        self.waiting = []
        self.candidate = False
        self.votes = set()
        self.next_index, self.match = {}, {}

    def start(self):
        self.wait()

    def wait(self):
        self.after(ELECTION_TIMEOUT, self.timeout)

    def majority(self, n):
        return 2 * n > len(self.ring)

    def last(self):
        log = self.disk.log
        return (log[-1] if log else 0), len(log)

    def see(self, term):
        if term > self.disk.term:
            self.disk.term, self.disk.voted_for = term, None
            self.step_down()

    def step_down(self):
        if self.leader == self.id:
            self.cancel(self.beat)
            self.waiting = []
            self.wait()
        self.leader, self.candidate = None, False

    def timeout(self):
        self.campaign()

    def campaign(self):
        self.disk.term += 1
        self.disk.voted_for = self.id
        self.leader, self.candidate, self.votes = None, True, {self.id}
        self.wait()
        self.broadcast("ASK", term=self.disk.term, last=self.last())

    def on_ask(self, sender, term, last):
        self.see(term)
        ok = term == self.disk.term and self.disk.voted_for in (None, sender) and last >= self.last()
        if ok:
            self.disk.voted_for = sender
            self.wait()
        self.send(sender, "VOTE", term=self.disk.term, granted=ok)

    def on_vote(self, sender, term, granted):
        self.see(term)
        if self.candidate is True and granted and term == self.disk.term:
            self.votes.add(sender)
            if self.majority(len(self.votes)):
                self.lead()

    def lead(self):
        self.leader, self.candidate = self.id, False
        self.cancel(self.timeout)
        self.next_index = {p: len(self.disk.log) + 1 for p in self.peers}
        self.match = {p: 0 for p in self.peers}
        self.disk.log.append(self.disk.term)
        self.beat()

    def client_write(self):
        self.disk.log.append(self.disk.term)
        self.waiting.append(len(self.disk.log))
        self.defer_write()
        self.beat()

    def answer(self):
        while self.waiting and self.waiting[0] <= self.commit_index:
            self.waiting.pop(0)
            print("I tell the client that its write succeeded.")
            self.accept_deferred_write()

    def beat(self):
        for p in self.peers:
            self.replicate(p)
        self.after(HEARTBEAT, self.beat)

    def replicate(self, p):
        log, prev = self.disk.log, self.next_index[p] - 1
        self.send(p, "APPEND", term=self.disk.term, prev=prev, prev_term=log[prev - 1] if prev else 0,
                  entries=log[prev:], commit=self.commit_index)

    def on_append(self, sender, term, prev, prev_term, entries, commit):
        self.see(term)
        log = self.disk.log
        if term < self.disk.term:
            return self.send(sender, "ACK", term=self.disk.term, success=False, index=0)
        self.leader, self.candidate = sender, False
        self.wait()
        if prev > len(log) or (prev and log[prev - 1] != prev_term):
            return self.send(sender, "ACK", term=term, success=False, index=min(prev - 1, len(log)))
        for i, entry in enumerate(entries, prev):
            if i < len(log) and log[i] != entry:
                del log[i:]
            if i == len(log):
                log.append(entry)
        self.commit_index = max(self.commit_index, min(commit, prev + len(entries)))
        self.answer()
        self.send(sender, "ACK", term=term, success=True, index=prev + len(entries))

    def on_ack(self, sender, term, success, index):
        self.see(term)
        if self.leader != self.id or term != self.disk.term:
            return
        if success:
            self.match[sender] = max(self.match[sender], index)
            self.next_index[sender] = self.match[sender] + 1
            n = sorted([len(self.disk.log), *self.match.values()])[len(self.peers) // 2]
            if n > self.commit_index and self.disk.log[n - 1] == self.disk.term:
                self.commit_index = n
                self.answer()
        else:
            self.next_index[sender] = max(index, self.match[sender]) + 1
