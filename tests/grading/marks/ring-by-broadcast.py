# SPDX-License-Identifier: GPL-3.0-or-later
# flake8: noqa: E301, E302, E305
# No election: the highest node heard lately leads. Only HEARTBEAT is sent.
class Node:
    def start(self):
        self.after(0.5 + 0.3 * sum(p > self.id for p in self.peers), self.lead)
    def lead(self):
        self.leader = self.id
        self.broadcast("HEARTBEAT")
        self.after(0.2, self.lead)
    def on_heartbeat(self, sender):
        if sender > self.id:
            self.leader = sender
            self.start()
