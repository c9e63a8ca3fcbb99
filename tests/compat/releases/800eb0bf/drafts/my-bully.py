class Node:
    electing = candidate = settled = False

    def start_election(self):
        if self.electing:
            return  # One election is enough.
        higher_nodes = [p for p in self.peers
                        if p > self.id]
        if self.leader == self.id:
            self.announce()
        elif not higher_nodes:
            self.become_leader()
        else:
            self.set_leader(None)
            self.electing = self.candidate = True
            for peer in higher_nodes:
                self.send(peer, "ELECTION")
            self.after(ANSWER_TIMEOUT, self.no_ok)

    def on_election(self, sender):
        self.send(sender, "OK")  # I am higher.
        if self.settled:
            return  # An election has just ended.
        self.start_election()

    def on_ok(self, sender):
        if not self.candidate:
            return  # One OK is enough.
        self.candidate = False  # I stand down.
        self.cancel(self.no_ok)
        self.after(VICTORY_TIMEOUT, self.no_victory)

    def no_ok(self):
        self.become_leader()  # Nobody objects.

    def become_leader(self):
        self.set_leader(self.id)
        self.announce()
        self.schedule_heartbeat()

    def on_victory(self, sender):
        if sender < self.id:
            self.start_election()  # I bully it.
        else:
            self.follow(sender)

    def no_victory(self):
        self.electing = False  # I try again.
        self.start_election()

    def announce(self):
        for peer in self.peers:
            if peer < self.id:
                self.send(peer, "VICTORY")
        self.settle()

    def follow(self, leader):
        self.set_leader(leader)
        self.watch_leader()
        self.settle()

    # Failure detector

    def heartbeat(self):
        self.broadcast("HEARTBEAT")
        self.schedule_heartbeat()

    def schedule_heartbeat(self):
        self.after(HEARTBEAT, self.heartbeat,
                   routine=True)

    def on_heartbeat(self, sender):
        leader = self.leader
        if self.electing:
            return  # Only a VICTORY ends it.
        if sender == leader:
            self.watch_leader()
        elif leader is not None and sender < leader:
            return  # My leader is higher.
        else:
            self.on_victory(sender)

    def watch_leader(self):
        self.after(LEADER_TIMEOUT, self.no_leader,
                   routine=True)

    def no_leader(self):
        self.start_election()  # I hear no leader.

    # Housekeeping

    def start(self):
        if all(p < self.id for p in self.peers):
            self.become_leader()
        else:
            self.watch_leader()

    def recover(self):
        self.start_election()

    def set_leader(self, leader):
        self.leader = leader
        self.electing = self.candidate = False
        self.cancel(self.no_ok)
        self.cancel(self.no_victory)
        self.cancel(self.no_leader)
        self.cancel(self.heartbeat)

    def settle(self):
        self.settled = True
        self.after(ANSWER_TIMEOUT, self.unsettle)

    def unsettle(self):
        self.settled = False


BASED_ON = "bully"
HEARTBEAT = 0.2  # time between heartbeats
LEADER_TIMEOUT = 0.5, 0.7  # wait for a heartbeat
ANSWER_TIMEOUT = 0.15  # wait for an OK
VICTORY_TIMEOUT = 0.4  # wait for a VICTORY# Edited.
