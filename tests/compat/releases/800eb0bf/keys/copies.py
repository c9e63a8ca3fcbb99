# SPDX-License-Identifier: GPL-3.0-or-later
"""Uses the whole Python API of reads, and of writes that a program answers itself."""

LEADERLESS = True


class Node:
    def client_write(self, value):
        self.disk.value = value
        self.accept_write(value)
        self.broadcast("SET", value=value)

    def on_set(self, sender, value):
        self.disk.value = value

    def client_read(self, read):
        print("read", read, self.gets_reads)
        if self.id == 3:
            self.refuse_read(read)
        else:
            self.answer_read(read, value=self.disk.value or 0)
