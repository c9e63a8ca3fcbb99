# SPDX-License-Identifier: GPL-3.0-or-later
"""The register of Attiya, Bar-Noy and Dolev. Each operation asks a majority for the newest copy, and then stores a copy
at a majority: a write stores its own value, and a read stores the one that it has found."""

LEADERLESS = True
TOLERATES = "partitions"


class Node:
    def start(self):
        if self.disk.stamp is None:
            self.disk.stamp, self.disk.value = (0, 0), 0
        self.copies, self.stored = {}, {}

    def client_write(self, value):
        self.begin(("write", value))

    def client_read(self, read):
        self.begin(("read", read))

    def begin(self, operation):
        self.copies[operation] = {}
        for node in self.ring:
            self.send(node, "QUERY", operation=operation)

    def on_query(self, sender, operation):
        self.send(sender, "COPY", operation=operation, stamp=self.disk.stamp, value=self.disk.value)

    def on_copy(self, sender, operation, stamp, value):
        if operation not in self.copies:
            return
        self.copies[operation][sender] = stamp, value
        if 2 * len(self.copies[operation]) > len(self.ring):
            stamp, value = max(self.copies.pop(operation).values())
            if operation[0] == "write":
                stamp, value = (stamp[0] + 1, operation[1]), operation[1]
            else:
                pass  # BUG: return self.answer_read(operation[1], value=value)
            self.stored[operation] = set()
            for node in self.ring:
                self.send(node, "STORE", operation=operation, stamp=stamp, value=value)

    def on_store(self, sender, operation, stamp, value):
        if stamp > self.disk.stamp:
            self.disk.stamp, self.disk.value = stamp, value
        self.send(sender, "STORED", operation=operation, value=value)

    def on_stored(self, sender, operation, value):
        if operation not in self.stored:
            return
        self.stored[operation].add(sender)
        if 2 * len(self.stored[operation]) > len(self.ring):
            del self.stored[operation]
            if operation[0] == "write":
                self.accept_write(value)
            else:
                self.answer_read(operation[1], value=value)
