# SPDX-License-Identifier: GPL-3.0-or-later
# Replication without a leader. Copies can diverge.


class Node:
    def client_write(self, value):
        self.disk.value = value
        self.accept_write(value)
        self.broadcast("SET", value=value)

    def on_set(self, sender, value):
        # The last write to arrive wins.
        self.disk.value = value

    def client_read(self, read):
        value = self.disk.value or 0
        self.answer_read(read, value=value)


LEADERLESS = True
BASED_ON = "no-leader"
