class Node:
    def election_timeout(self):
        if self.candidate:
            self.votes = set()  # I have not won.
        else:
            self.leader = None  # I hear no leader.
        self.ask_pre_votes()

    def become_candidate(self):
        self.disk.term += 1
        self.disk.voted_for = self.id
        self.leader, self.candidate = None, True
        self.votes = {self.id}
        self.lease = False
        self.cancel(self.end_lease)
        self.reset_election_timer()
        self.broadcast("RequestVote",
                       term=self.disk.term,
                       tail=tail_of(self.disk.log))
        if self.is_majority(len(self.votes)):
            self.become_leader()  # I am alone.

    def on_request_vote(self, sender, term, tail):
        self.observe(term)
        disk, granted = self.disk, False
        if term < disk.term:
            pass  # That term is over.
        elif disk.voted_for not in (None, sender):
            pass  # I vote only once per term.
        elif tail < tail_of(disk.log):
            pass  # Its log is behind mine.
        else:
            disk.voted_for, granted = sender, True
            self.reset_election_timer()
        self.send(sender, "Vote",
                  term=disk.term, granted=granted)

    def on_vote(self, sender, term, granted):
        self.observe(term)
        stale = term < self.disk.term
        self.count(sender, granted, stale, True)

    def count(self, sender, granted, stale, role):
        if stale or self.candidate != role:
            return  # That election is over.
        if not granted:
            return  # Others may still agree.
        if role == "pre":
            self.count_pre_vote(sender)
            return
        self.votes.add(sender)
        if self.is_majority(len(self.votes)):
            self.become_leader()

    def become_leader(self):
        self.leader, self.candidate = self.id, False
        self.cancel(self.election_timeout)
        self.disk.log.append(self.disk.term)
        self.votes = set()
        self.match_index = dict.fromkeys(
            self.peers, 0)
        self.heartbeat()
        self.try_commit()

    def observe(self, term):
        if term > self.disk.term:
            self.disk.term = term
            self.disk.voted_for = None
            self.become_follower(None)
            self.lease = False
            self.cancel(self.end_lease)

    def become_follower(self, leader):
        if self.leader == self.id:
            self.reset_election_timer()
        self.leader, self.candidate = leader, False
        self.votes, self.successor = set(), None
        self.match_index = {}
        if not self.gets_reads:
            self.commit_index = 0
        self.refuse_reads()
        self.cancel(self.heartbeat)
        self.cancel(self.abort_transfer)

    def reset_election_timer(self):
        self.after(ELECTION_TIMEOUT,
                   self.election_timeout,
                   routine=True)

    def is_majority(self, count):
        return count > len(self.ring) / 2

    # Pre-vote

    def ask_pre_votes(self):
        self.leader, self.candidate = None, "pre"
        self.votes, self.lease = {self.id}, False
        self.cancel(self.end_lease)
        self.reset_election_timer()
        self.broadcast("PreVote",
                       term=self.disk.term + 1,
                       tail=tail_of(self.disk.log))
        if self.is_majority(len(self.votes)):
            self.become_candidate()  # I am alone.

    def on_pre_vote(self, sender, term, tail):
        disk, granted = self.disk, False
        loyal = self.has_leader()
        if loyal:
            pass  # I stand by my leader.
        elif term <= disk.term:
            pass  # That term has begun.
        elif tail < tail_of(disk.log):
            pass  # Its log is behind mine.
        else:
            granted = True
        term = term if granted else disk.term
        self.send(sender, "PreVoteReply",
                  term=term, granted=granted)

    def on_pre_vote_reply(self, sender, term,
                          granted):
        if not granted:
            self.observe(term)
        stale = granted and term <= self.disk.term
        self.count(sender, granted, stale, "pre")

    def count_pre_vote(self, sender):
        self.votes.add(sender)
        if self.is_majority(len(self.votes)):
            self.become_candidate()

    def has_leader(self):
        return self.leader == self.id or self.lease

    def end_lease(self):
        self.lease = False

    # Heartbeats and log replication

    def heartbeat(self):
        commit = self.shared_commit()
        self.broadcast("AppendEntries",
                       log=self.disk.log,
                       term=self.disk.term,
                       leader_commit=commit)
        if self.reads:
            self.ask_read_index()
        self.after(HEARTBEAT, self.heartbeat,
                   routine=True)

    def on_append_entries(self, sender, term, log,
                          leader_commit):
        self.observe(term)
        if term < self.disk.term:
            self.acknowledge(sender, success=False)
            return
        if sender == self.leader:
            self.reset_election_timer()
        else:
            self.become_follower(sender)
            self.reset_election_timer()
        self.lease = True
        self.after(min(ELECTION_TIMEOUT),
                   self.end_lease)
        if tail_of(log) > tail_of(self.disk.log):
            self.disk.log = log
        if leader_commit > self.commit_index:
            self.commit_index = leader_commit
        self.acknowledge(sender, success=True)

    def acknowledge(self, leader, success):
        self.send(leader, "AppendEntriesReply",
                  term=self.disk.term,
                  success=success,
                  length=len(self.disk.log))

    def on_append_entries_reply(self, sender, term,
                                success, length):
        self.observe(term)
        stale = term < self.disk.term
        if stale or self.leader != self.id:
            return  # I no longer lead that term.
        if success:
            self.record_match(sender, length)
        else:
            pass  # A rejection proves no match.

    def record_match(self, peer, length):
        last = len(self.disk.log)
        match = min(length, last)
        if match > self.match_index[peer]:
            self.match_index[peer] = match
            self.try_commit()
        if match == last and peer == self.successor:
            self.send(peer, "TimeoutNow",
                      term=self.disk.term)

    def client_write(self):
        if self.successor is not None:
            return  # I am handing over.
        self.disk.log.append(self.disk.term)
        self.heartbeat()
        self.try_commit()

    def try_commit(self):
        log, match = self.disk.log, self.match_index
        sizes = sorted([len(log), *match.values()])
        index = sizes[len(self.peers) // 2]
        if index <= self.commit_index:
            return
        if log[index - 1] != self.disk.term:
            return  # It is not from my term.
        self.commit_index = index
        self.answer_reads()

    # Reads

    def client_read(self, read):
        leads = self.leader == self.id
        if not leads:
            return False  # Ask my leader.
        self.request += 1
        self.reads.append((self.request, read))
        del self.reads[:-1000]
        self.ask_read_index()
        self.answer_reads()

    def ask_read_index(self):
        self.broadcast("ReadIndex",
                       term=self.disk.term,
                       request=self.request)

    def on_read_index(self, sender, term, request):
        self.observe(term)
        if term < self.disk.term:
            return  # That term is over.
        self.send(sender, "ReadIndexReply",
                  term=term, request=request)

    def on_read_index_reply(self, sender, term,
                            request):
        stale = term < self.disk.term
        if stale or self.leader != self.id:
            return  # I no longer lead that term.
        self.confirmed[sender] = max(
            request, self.confirmed.get(sender, 0))
        self.answer_reads()

    def answer_reads(self):
        if not self.reads:
            return
        index = self.commit_index
        old = self.disk.log.index(self.disk.term)
        if index <= old:
            return  # My commit index may be behind.
        while self.reads and self.is_confirmed():
            request, read = self.reads.pop(0)
            self.answer_read(read, index=index)

    def is_confirmed(self):
        request, read = self.reads[0]
        replies = self.confirmed.values()
        count = sum(n >= request for n in replies)
        return self.is_majority(count + 1)

    def refuse_reads(self):
        for request, read in self.reads:
            self.refuse_read(read)
        self.reads, self.confirmed = [], {}
        self.request = 0

    def shared_commit(self):
        if self.gets_reads:
            return self.commit_index
        return 0  # This saves states in a check.

    # Leadership transfer

    def transfer_leadership(self, target):
        if target == self.successor:
            return  # It gets no extra time.
        if target == self.id:
            self.successor = None  # I stay.
            self.cancel(self.abort_transfer)
            return
        self.successor = target
        self.after(min(ELECTION_TIMEOUT),
                   self.abort_transfer)
        commit = self.shared_commit()
        self.send(target, "AppendEntries",
                  term=self.disk.term,
                  log=self.disk.log,
                  leader_commit=commit)

    def abort_transfer(self):
        self.successor = None

    def on_timeout_now(self, sender, term):
        self.observe(term)
        busy = (self.candidate
                or self.leader == self.id)
        if busy or term < self.disk.term:
            return  # It comes too late.
        self.become_candidate()

    # Housekeeping

    def __init__(self):
        self.candidate, self.votes = False, set()
        self.commit_index, self.successor = 0, None
        self.match_index = {}
        self.reads, self.confirmed = [], {}
        self.request = 0
        self.lease = False
        if self.disk.term is None:
            self.disk.term, self.disk.log = 0, []

    def start(self):
        self.reset_election_timer()

    def recover(self):
        self.reset_election_timer()

    def start_election(self):
        if self.leader == self.id:
            self.heartbeat()
        else:
            self.ask_pre_votes()


def tail_of(log):
    return log[-1] if log else 0, len(log)



BASED_ON = "raft"
BASED_ON += " pre-vote"
HEARTBEAT = 0.1  # time between heartbeats
ELECTION_TIMEOUT = 0.6, 1.2  # wait for a leader

MESSAGE_IDS = {  # the names in files and JSON
    "RequestVote": "VOTE",
    "Vote": "VOTE-REPLY",
    "PreVote": "PRE-VOTE",
    "PreVoteReply": "PRE-VOTE-REPLY",
    "AppendEntries": "APPEND",
    "AppendEntriesReply": "APPEND-REPLY",
    "TimeoutNow": "TIMEOUT-NOW",
    "ReadIndex": "READ-INDEX",
    "ReadIndexReply": "READ-INDEX-REPLY",
}# Edited.
