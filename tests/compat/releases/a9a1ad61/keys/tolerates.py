# SPDX-License-Identifier: GPL-3.0-or-later
"""Passes until the highest node crashes."""


TOLERATES = "partitions"


class Node:
    def start(self):
        self.leader = max(self.ring)
