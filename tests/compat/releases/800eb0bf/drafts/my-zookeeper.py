# SPDX-License-Identifier: GPL-3.0-or-later
# ZooKeeper's Fast Leader Election. A vote is
# (epoch, zxid, id), and the greatest one wins.


class Node:
    def start_election(self):
        self.state = "LOOKING"
        self.leader = None
        self.round += 1
        self.reports = {}
        self.patience = MIN_RESEND
        self.cancel(self.tick)
        self.cancel(self.timeout)
        # It votes for itself in a new round.
        self.propose(self.own_vote())

    def on_notification(self, sender, state,
                        round, vote):
        self.closed.discard(sender)
        if self.state != "LOOKING":
            if state == "LOOKING":
                # It says who has been elected.
                self.notify([sender])
        elif state != "LOOKING":
            self.join(sender, round, vote)
        elif round < self.round:
            # It answers a vote of an old round.
            self.notify([sender])
        else:
            if round > self.round:
                # It enters the newer round.
                self.round = round
                best = max(vote, self.own_vote())
                self.propose(best)
            elif vote > self.vote:
                # It adopts the better vote.
                self.propose(vote)
            if vote == self.vote:
                self.count(sender)

    def propose(self, vote):
        self.vote = vote
        self.votes = set()
        self.candidate = vote[2] == self.id
        self.cancel(self.decide)
        self.notify_all()
        self.count(self.id)

    def count(self, voter):
        self.votes.add(voter)
        if self.is_quorum(self.votes):
            self.cancel(self.resend)
            # It has a quorum, and waits briefly.
            self.after(FINALIZE_WAIT, self.decide)

    def decide(self):
        self.cancel(self.decide)
        self.cancel(self.resend)
        self.candidate = False
        self.leader = self.vote[2]
        self.watch()
        if self.leader == self.id:
            self.state = "LEADING"  # It has won.
            self.heard = {self.id}
            self.stored = {n: 0 for n in self.ring}
            self.committed = self.own_vote()[1]
            self.after(0, self.tick, routine=True)
        else:
            # It follows the node that it chose.
            self.state = "FOLLOWING"

    def join(self, sender, round, vote):
        result = round, vote
        self.reports[sender] = vote[2]
        agree = {node for node in self.reports
                 if self.reports[node] == vote[2]}
        confirmed = vote[2] in agree
        if result == (self.round, self.vote):
            agree |= self.votes
            confirmed |= vote[2] == self.id
        if confirmed and self.is_quorum(agree):
            # A quorum and its leader confirm it.
            self.round, self.vote = result
            self.decide()

    def resend(self):
        # It has no quorum yet, and asks again.
        self.patience = min(2 * self.patience,
                            MAX_RESEND)
        self.notify_all()

    def notify_all(self):
        self.notify(self.peers)
        self.after(self.patience, self.resend,
                   routine=True)

    def notify(self, nodes):
        for node in nodes:
            self.send(node, "NOTIFICATION",
                      state=self.state,
                      round=self.round,
                      vote=self.vote)

    def own_vote(self):
        return (self.disk.epoch or 0,
                self.disk.zxid or 0, self.id)

    def is_quorum(self, nodes):
        return len(nodes) > len(self.ring) / 2

    # Heartbeats stand in for Zab, which agrees on
    # an epoch and copies the leader's history.

    def __init__(self):
        self.state = "LOOKING"
        self.round = 0
        self.closed = set()
        self.reports = {}
        self.patience = MIN_RESEND

    def start(self):
        self.start_election()

    def client_write(self):
        self.disk.zxid = (self.disk.zxid or 0) + 1
        self.defer_write()
        self.commit(self.id, self.disk.zxid)
        self.replicate()

    def tick(self):
        if self.is_quorum(self.heard):
            self.disk.epoch = self.vote[0] + 1
            self.heard = {self.id}
            self.watch()
        self.replicate()
        self.after(HEARTBEAT, self.tick,
                   routine=True)

    def replicate(self):
        epoch, zxid, _ = self.own_vote()
        self.broadcast("HEARTBEAT",
                       epoch=epoch, zxid=zxid)

    def on_heartbeat(self, sender, epoch, zxid):
        if sender == self.leader:
            latest = max(self.own_vote()[:2],
                         (epoch, zxid))
            self.disk.epoch, self.disk.zxid = latest
            self.send(sender, "ACK", zxid=zxid)
            self.watch()

    def on_ack(self, sender, zxid):
        if self.state == "LEADING":
            self.heard.add(sender)
            self.closed.discard(sender)
            self.commit(sender, zxid)

    def commit(self, node, zxid):
        if zxid > self.stored[node]:
            self.stored[node] = zxid
        for _ in range(100):
            ahead = [z for z in self.stored.values()
                     if z > self.committed]
            if not self.is_quorum(ahead):
                break
            self.committed += 1
            self.accept_deferred_write()

    def watch(self):
        self.after(LEADER_TIMEOUT, self.timeout,
                   routine=True)

    def timeout(self):
        # It has lost its leader or its quorum.
        self.start_election()

    def shutdown(self):
        self.broadcast("CLOSE")

    def on_close(self, sender):
        self.closed.add(sender)
        rest = set(self.ring) - self.closed
        if sender == self.leader:
            # It has lost its leader.
            self.start_election()
        elif (self.state == "LEADING"
              and not self.is_quorum(rest)):
            # It has lost its quorum.
            self.start_election()


BASED_ON = "zookeeper"
ROUTINE = "ACK",
HEARTBEAT = 0.2            # time between heartbeats
LEADER_TIMEOUT = 1.0, 1.0  # longest silence
FINALIZE_WAIT = 0.2        # wait for a better vote
MIN_RESEND = 0.2           # first wait for a quorum
MAX_RESEND = 60.0          # longest such wait
# Edited.
