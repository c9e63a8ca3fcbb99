# Raft election, without the log.

BEAT = 0.15         # time between heartbeats
TIMEOUT = 0.4, 0.8  # how long a leader may pause


class Node:
    def start(self):
        # This runs at boot and after a crash.
        # Only self.disk survives a crash. Keep
        # the vote in self.disk.voted_for.
        if self.disk.term is None:
            self.disk.term = 0
        self.after(TIMEOUT, self.start_election)

    def start_election(self):
        # TODO: Begin a new term, vote for
        # yourself, and ask the others, with
        # self.broadcast("REQUEST", term=...).
        pass

    def on_request(self, sender, term):
        pass  # TODO: Vote once per term.

    def on_vote(self, sender, term):
        pass  # TODO: Lead with a majority.

    def lead(self):
        self.leader = self.id
        self.broadcast("HEARTBEAT", term=self.disk.term)
        self.after(BEAT, self.lead)

    def on_heartbeat(self, sender, term):
        pass  # TODO: Follow a current leader.
