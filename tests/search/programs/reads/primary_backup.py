# SPDX-License-Identifier: GPL-3.0-or-later
"""The node with the highest id is the primary. It accepts a write once every backup has a copy."""

TOLERATES = "nothing"


class Node:
    def start(self):
        self.leader = max(self.ring)
        self.value = 0
        self.version = 0
        self.copies = {}

    def client_write(self, value):
        if self.leader != self.id:
            return False
        self.value = value
        self.version += 1
        self.copies[value] = set()
        self.broadcast("COPY", value=value, version=self.version)

    def on_copy(self, sender, value, version):
        if version > self.version:
            self.value, self.version = value, version
        self.send(sender, "COPIED", value=value)

    def on_copied(self, sender, value):
        self.copies[value].add(sender)
        if len(self.copies[value]) == len(self.peers):
            del self.copies[value]
            self.accept_write(value)

    def client_read(self, read):
        if self.leader != self.id:  # BUG: if False:
            return False
        self.answer_read(read, value=self.value)
