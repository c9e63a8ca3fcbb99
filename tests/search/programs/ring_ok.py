# SPDX-License-Identifier: GPL-3.0-or-later
# Nothing is wrong: textbook Chang-Roberts, which assumes no crashes and no loss.
class Node:
    participant = False

    def start(self):
        self.start_election()

    def start_election(self):
        self.participant = True
        self.send(self.next, "ELECTION", best=self.id)

    def on_election(self, sender, best):
        if best > self.id:
            self.participant = True
            self.send(self.next, "ELECTION", best=best)
        elif best == self.id:
            self.leader = self.id
            self.send(self.next, "ELECTED", winner=self.id)
        elif not self.participant:
            self.start_election()

    def on_elected(self, sender, winner):
        self.participant = False
        self.leader = winner
        if winner != self.id:
            self.send(self.next, "ELECTED", winner=winner)
