# SPDX-License-Identifier: GPL-3.0-or-later
# Each node leads, and accepts a write when its own message has come back.


class Node:
    def start(self):
        self.leader = self.id

    def client_write(self):
        self.defer_write()
        self.send(self.id, "STORED")

    def on_stored(self, sender):
        self.accept_deferred_write()
