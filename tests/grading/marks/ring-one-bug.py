# SPDX-License-Identifier: GPL-3.0-or-later
# flake8: noqa: E301, E302, E305
# Ring: each node tells its next live neighbour how many hops ago it heard of each id.
class Node:
    def start(self):
        i = self.ring.index(self.id)
        self.order = list(self.ring[i + 1:]) + list(self.ring[:i])
        self.quiet = {p: 0 for p in self.order}   # beats without an answer
        self.best, self.hops, self.age = self.id, 0, 0
        self.beat()
    def beat(self):
        self.age += 1
        if self.age > 3:
            self.best, self.hops = self.id, 0
        for p in self.order:
            self.send(p, "HEARTBEAT", best=self.best, hops=self.hops, answer=False)
            self.quiet[p] = min(self.quiet[p] + 1, 3)
            if self.quiet[p] < 3:
                break
        self.age = min(self.age, 4)
        self.leader = self.best
        self.after(0.2, self.beat)
    def on_heartbeat(self, sender, best, hops, answer):
        if answer:
            self.quiet[sender] = 0
            return
        self.send(sender, "HEARTBEAT", best=0, hops=0, answer=True)
        if best > self.id:  # BUG: a dead leader's id circles for ever
            self.best, self.hops = best, 0
        else:
            self.best, self.hops = self.id, 0
        self.age = 0
