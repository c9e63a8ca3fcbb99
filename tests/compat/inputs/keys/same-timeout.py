"""Repeats one random timeout."""

WAIT = 1


class Node:
    def start(self):
        self.after_same(WAIT, self.ask, redraw=True)

    def ask(self):
        self.leader = max(self.ring)
        self.broadcast("HELLO")
        self.after_same(WAIT, self.ask)

    def on_hello(self, sender):
        pass
