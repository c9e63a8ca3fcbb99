"""Node 1 never learns who leads."""
BASED_ON = "bully"


class Node:
    def start(self):
        if self.id != 1:
            self.leader = max(self.ring)
