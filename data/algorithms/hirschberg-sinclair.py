# SPDX-License-Identifier: GPL-3.0-or-later
# Hirschberg and Sinclair's two-way ring (1980).
# A message travels one way: 1 or -1.


class Node:
    def start_election(self):
        if self.candidate or self.leader == self.id:
            return
        if self.down == set(self.peers):
            self.follow(self.id)  # It is alone.
            return
        self.leader = None
        self.candidate = True
        self.await_leader()
        # It probes its two neighbors first.
        self.probe(0)

    def probe(self, phase):
        self.phase = phase
        self.replies = set()
        for way in 1, -1:
            self.relay("PROBE", self.id, way,
                       phase=phase, hops=1)

    def on_probe(self, sender, origin, way,
                 phase, hops):
        if self.leader is None:
            self.start_election()
        if origin < self.id:
            return  # It discards the lower id.
        if origin == self.id:
            if self.candidate:
                # Its own probe has come back.
                self.win()
        elif hops < 2 ** phase:
            # It passes the higher id on.
            self.relay("PROBE", origin, way,
                       phase=phase, hops=hops + 1)
        else:
            # The probe has gone far enough.
            self.relay("REPLY", origin, -way,
                       phase=phase)

    def on_reply(self, sender, origin, way, phase):
        if origin != self.id:
            # It passes the reply back.
            self.relay("REPLY", origin, way,
                       phase=phase)
        elif self.candidate and phase == self.phase:
            self.replies.add(way)
            if len(self.replies) == 2:
                # It now probes twice as far.
                self.probe(phase + 1)

    def win(self):
        self.follow(self.id)
        self.relay("ELECTED", self.id, 1)

    def on_elected(self, sender, origin, way):
        if origin > self.id:
            # It notes the winner and tells others.
            self.follow(origin)
            self.relay("ELECTED", origin, way)

    def relay(self, name, origin, way, **fields):
        to = self.neighbor(way, origin)
        if to != self.id:
            self.send(to, name, origin=origin,
                      way=way, **fields)

    def neighbor(self, way, origin):
        """Skips dead nodes, but not the origin:
        its message must not go round forever."""
        ring = self.ring[::way]
        i = ring.index(self.id) + 1
        skipped = self.down - {origin}
        return [node for node in ring[i:] + ring[:i]
                if node not in skipped][0]

    def follow(self, leader):
        if leader == self.id != self.leader:
            self.schedule_beat()
        self.leader = leader
        self.candidate = False
        self.after(LEADER_TIMEOUT, self.timeout,
                   routine=True)

    def await_leader(self):
        limit = ELECTION_TIMEOUT * len(self.ring)
        self.after(limit, self.timeout,
                   routine=True)

    # Failure detection

    def __init__(self):
        self.candidate = False
        self.down = set()
        self.pinged = set()

    def start(self):
        self.after(PING_INTERVAL, self.ping,
                   routine=True)
        self.start_election()

    def ping(self):
        self.down |= self.pinged  # no PONG came
        self.pinged = {self.neighbor(way, self.id)
                       for way in (1, -1)}
        self.pinged.discard(self.id)
        for node in self.pinged | self.down:
            self.send(node, "PING")
        self.after(PING_INTERVAL, self.ping,
                   routine=True)

    def on_ping(self, sender):
        self.send(sender, "PONG")

    def on_pong(self, sender):
        self.pinged.discard(sender)
        self.down.discard(sender)

    def beat(self):
        if self.leader == self.id:
            self.broadcast("HEARTBEAT")
            self.schedule_beat()

    def schedule_beat(self):
        self.after(HEARTBEAT, self.beat,
                   routine=True)

    def on_heartbeat(self, sender):
        if sender >= max(self.id, self.leader or 0):
            self.follow(sender)

    def timeout(self):
        if self.leader != self.id:
            self.candidate = False
            # It has not heard from a leader.
            self.start_election()


BASED_ON = "hirschberg-sinclair"
ROUTINE = "PING", "PONG"
HEARTBEAT = 0.2            # time between beats
LEADER_TIMEOUT = 0.6, 0.8  # longest leader silence
ELECTION_TIMEOUT = 0.6     # election time per node
PING_INTERVAL = 0.2        # time between pings
