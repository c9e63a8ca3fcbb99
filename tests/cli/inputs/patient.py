# SPDX-License-Identifier: GPL-3.0-or-later
class Node:
    """Leads after two seconds without a heartbeat from a higher node, even in a minority."""

    def start(self):
        self.after(2, self.lead)

    def lead(self):
        self.leader = self.id
        self.broadcast('HEARTBEAT')
        self.after(0.2, self.lead)

    def on_heartbeat(self, sender):
        if sender > self.id:
            self.leader = sender
            self.after(2, self.lead)
