# SPDX-License-Identifier: GPL-3.0-or-later
# Wrong: on_ok does not cancel the timer win, so a node that got an OK still declares victory.
BEAT = 0.2
SILENCE = 0.7
ANSWER = 0.3
VICTORY_WAIT = 0.8


class Node:
    electing = False

    def start(self):
        self.start_election()

    def start_election(self):
        if self.leader == self.id:
            self.broadcast("VICTORY")
        elif not self.electing:
            self.electing = True
            self.leader = None
            for peer in self.peers:
                if peer > self.id:
                    self.send(peer, "ELECTION")
            self.after(ANSWER, self.win)

    def on_election(self, sender):
        self.send(sender, "OK")
        self.start_election()

    def on_ok(self, sender):
        if self.electing:
            self.after(VICTORY_WAIT, self.retry)

    def retry(self):
        self.electing = False
        self.start_election()

    def win(self):
        self.electing = False
        self.leader = self.id
        self.cancel(self.retry)
        self.broadcast("VICTORY")
        self.after(BEAT, self.beat)

    def beat(self):
        if self.leader == self.id:
            self.broadcast("HEARTBEAT")
            self.after(BEAT, self.beat)

    def on_victory(self, sender):
        if sender < self.id:
            self.start_election()
        else:
            self.leader = sender
            self.electing = False
            self.cancel(self.win)
            self.after(SILENCE, self.retry)

    def on_heartbeat(self, sender):
        self.on_victory(sender)
