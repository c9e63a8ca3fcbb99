class Node:
    def fetch_timeout(self):
        self.ask_pre_votes()  # The leader is gone.

    def ask_pre_votes(self):
        self.become("pre", self.leader)
        self.ask_votes(pre=True)

    def become_candidate(self):
        self.enter(self.disk.term + 1)
        self.become(True, None)
        self.disk.voted_for = self.id
        self.ask_votes(pre=False)

    def ask_votes(self, pre):
        self.votes = {self.id}
        self.after(ELECTION_TIMEOUT, self.time_out)
        self.broadcast("VoteRequest",
                       epoch=self.disk.term,
                       tail=self.tail(), pre=pre)
        self.tally()

    def on_vote_request(self, sender, epoch, tail,
                        pre):
        self.observe(epoch)
        granted = False
        if epoch < self.disk.term:
            pass  # That epoch is over.
        elif pre and (self.fetched or self.leads()):
            pass  # I stand by my leader.
        elif not pre and self.has_chosen(sender):
            pass  # I choose only once per epoch.
        elif tail < self.tail():
            pass  # Its log is behind mine.
        elif pre:
            granted = True  # I would vote for it.
        else:
            self.wait_for_leader()
            self.disk.voted_for = sender
            granted = True
        self.tell(sender, "VoteResponse", pre=pre,
                  granted=granted)

    def on_vote_response(self, sender, epoch, pre,
                         granted):
        self.observe(epoch)
        stale = epoch < self.disk.term
        role = "pre" if pre else True
        if stale or self.candidate != role:
            return  # That election is over.
        if granted:
            self.votes.add(sender)
            self.tally()
        else:
            self.refused.add(sender)
            n = len(self.ring) - len(self.refused)
            if pre and not self.is_majority(n):
                self.give_up()

    def tally(self):
        if not self.is_majority(len(self.votes)):
            return  # I need more votes.
        if self.candidate == "pre":
            self.become_candidate()
        else:
            self.become_leader()

    def become_leader(self):
        self.become(False, self.id)
        self.disk.leader = self.id
        self.disk.log.append(self.disk.term)
        self.announce()
        if self.peers:
            self.watch_quorum()
        self.try_commit()

    def announce(self):
        if not self.leads():
            self.broadcast("EndQuorumEpoch", rank=0,
                           epoch=self.disk.term)
            return
        for peer in self.peers:
            if peer not in self.fetching:
                self.tell(peer, "BeginQuorumEpoch")
        self.fetching = set()
        self.after(FETCH_TIMEOUT / 2, self.announce)

    def on_begin_quorum_epoch(self, sender, epoch):
        if self.fence(sender, epoch):
            return
        if self.candidate or self.leader != sender:
            self.follow(sender)

    def time_out(self):
        knows = self.leader is not None
        if self.candidate == "pre" and knows:
            self.give_up()
        elif self.disk.leader == self.id:
            self.enter(self.disk.term + 1)
            self.ask_pre_votes()
        elif self.candidate:
            self.ask_pre_votes()  # I did not win.
        else:
            self.ask_pre_votes()  # No leader came.

    def no_successor(self):
        self.ask_pre_votes()  # It is my turn.

    def give_up(self):
        if self.leader is None:
            self.wait_for_leader()
        else:
            self.follow(self.leader)

    # Fetching

    def follow(self, leader):
        self.become(False, leader)
        self.disk.leader = leader
        self.watch_leader()
        self.fetch()

    def watch_leader(self):
        self.cancel(self.no_successor)
        self.after(FETCH_TIMEOUT,
                   self.fetch_timeout)

    def fetch(self):
        self.tell(self.leader, "FetchRequest",
                  tail=self.tail())
        self.after(FETCH_WAIT, self.fetch)

    def on_fetch_request(self, sender, epoch, tail):
        if self.fence(sender, epoch):
            return
        if not self.leads():
            return
        self.fetching.add(sender)
        self.active.add(sender)
        if self.is_majority(1 + len(self.active)):
            self.watch_quorum()
        last_epoch, length = tail
        if last_epoch == epoch:
            known = self.match.get(sender, 0)
            self.match[sender] = max(known, length)
        self.tell(sender, "FetchResponse",
                  log=self.disk.log)
        self.try_commit()

    def on_fetch_response(self, sender, epoch, log):
        self.observe(epoch)
        stale = epoch < self.disk.term
        lost = (self.candidate
                or self.leader != sender)
        if stale or lost:
            return
        self.fetched = True
        self.watch_leader()
        if (log[-1], len(log)) > self.tail():
            self.disk.log = log
            self.fetch()

    def client_write(self):
        self.disk.log.append(self.disk.term)
        for peer in sorted(self.match):
            self.tell(peer, "FetchResponse",
                      log=self.disk.log)
        self.try_commit()

    def try_commit(self):
        log = self.disk.log
        sizes = sorted(self.match.get(peer, 0)
                       for peer in self.peers)
        sizes.append(len(log))
        index = sizes[len(self.peers) // 2]
        if index <= self.commit_index:
            return
        if log[index - 1] != self.disk.term:
            return  # It is not from my epoch.
        self.commit_index = index

    # Resigning

    def watch_quorum(self):
        self.active = set()
        self.after(1.5 * FETCH_TIMEOUT, self.resign)

    def resign(self):
        self.end_epoch()  # I am cut off.
        self.wait_for_leader()

    def shutdown(self):
        if self.leads():
            self.end_epoch()

    def end_epoch(self):
        order = sorted(self.peers, key=lambda peer:
                       -self.match.get(peer, 0))
        for peer in self.peers:
            self.tell(peer, "EndQuorumEpoch",
                      rank=order.index(peer) + 1)

    def on_end_quorum_epoch(self, sender, epoch,
                            rank):
        self.observe(epoch)
        if epoch < self.disk.term:
            return
        if self.leader is None:
            self.follow(sender)
        if self.candidate:
            return
        if rank == 1:
            self.ask_pre_votes()  # I go first.
        elif rank == 0:
            self.ask_pre_votes()  # We all try.
        else:
            self.fetched = False  # I back off.
            self.cancel(self.fetch_timeout)
            share = 2 ** (rank - len(self.ring))
            delay = share * min(ELECTION_TIMEOUT)
            self.after(delay, self.no_successor)

    # Epochs and roles

    def observe(self, epoch):
        if epoch > self.disk.term:
            self.enter(epoch)
            self.wait_for_leader()

    def fence(self, sender, epoch):
        self.observe(epoch)
        if epoch < self.disk.term:
            self.tell(sender, "FencedLeaderEpoch")
        return epoch < self.disk.term

    def on_fenced_leader_epoch(self, sender, epoch):
        self.observe(epoch)

    def enter(self, epoch):
        self.disk.term = epoch
        self.disk.voted_for = None
        self.disk.leader = None

    def become(self, candidate, leader):
        self.candidate = candidate
        self.leader = leader
        self.votes, self.refused = set(), set()
        self.fetching, self.active = set(), set()
        self.match, self.commit_index = {}, 0
        self.fetched = False
        self.cancel(self.time_out)
        self.cancel(self.fetch_timeout)
        self.cancel(self.no_successor)
        self.cancel(self.fetch)
        self.cancel(self.announce)
        self.cancel(self.resign)

    def wait_for_leader(self):
        self.become(False, None)
        self.after(ELECTION_TIMEOUT, self.time_out)

    def __init__(self):
        if self.disk.term is None:
            self.disk.term, self.disk.log = 0, []

    def start(self):
        self.wait_for_leader()

    def recover(self):
        leader = self.disk.leader
        if leader in (None, self.id):
            self.wait_for_leader()
        else:
            self.follow(leader)
        if leader == self.id:
            self.after(0, self.announce)

    def start_election(self):
        if self.leads():
            self.announce()
        else:
            self.ask_pre_votes()

    def has_chosen(self, candidate):
        vote = self.disk.voted_for
        return (vote not in (None, candidate)
                or self.disk.leader is not None)

    def tell(self, to, name, **fields):
        self.send(to, name, epoch=self.disk.term,
                  **fields)

    def tail(self):
        log = self.disk.log
        return log[-1] if log else 0, len(log)

    def is_majority(self, count):
        return count > len(self.ring) / 2

    def leads(self):
        return self.leader == self.id


BASED_ON = "kraft"
ELECTION_TIMEOUT = 1, 2  # wait for votes
FETCH_TIMEOUT = 2  # wait for the leader's answer
FETCH_WAIT = 0.5  # time between fetches

MESSAGE_IDS = {  # the names in files and JSON
    "VoteRequest": "VOTE",
    "VoteResponse": "VOTE-REPLY",
    "BeginQuorumEpoch": "BEGIN-EPOCH",
    "EndQuorumEpoch": "END-EPOCH",
    "FetchRequest": "FETCH",
    "FetchResponse": "FETCH-REPLY",
    "FencedLeaderEpoch": "FENCED",
}# Edited.
