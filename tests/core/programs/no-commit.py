"""The highest node leads, and accepts writes that it never replicates."""
BASED_ON = "raft"


class Node:
    def start(self):
        self.disk.term, self.disk.voted_for, self.disk.log = 1, max(self.ring), []
        self.commit_index = 0
        self.leader = max(self.ring)

    def client_write(self):
        self.disk.log.append(1)
