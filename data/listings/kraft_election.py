class Node:                                           #: class
    def fetch_timeout(self):                          #: def-fetch-timeout
        self.ask_pre_votes()  # The leader is gone.   #: no-fetch

    def ask_pre_votes(self):                          #: def-ask-pre-votes
        self.become("pre", self.leader)               #: ask-pre-votes
        self.ask_votes(pre=True)                      #: send-pre-votes

    def become_candidate(self):                       #: def-become-candidate
        self.enter(self.disk.term + 1)                #: start-election
        self.become(True, None)                       #: become-candidate
        self.disk.voted_for = self.id                 #: vote-for-itself
        self.ask_votes(pre=False)                     #: send-votes

    def ask_votes(self, pre):                         #: def-ask-votes
        self.votes = {self.id}                        #: own-vote
        self.after(ELECTION_TIMEOUT, self.time_out)   #: election-timer
        self.broadcast("VoteRequest",                 #: send-vote
                       epoch=self.disk.term,          #: send-vote
                       tail=self.tail(), pre=pre)     #: send-vote
        self.tally()                                  #: tally-alone

    def on_vote_request(self, sender, epoch, tail,    #: def-on-vote
                        pre):                         #: def-on-vote
        self.observe(epoch)                           #: vote-observes
        granted = False                               #: not-granted
        if epoch < self.disk.term:                    #: if-old-candidate
            pass  # That epoch is over.               #: old-candidate
        elif pre and (self.fetched or self.leads()):  #: if-has-fetched
            pass  # I stand by my leader.             #: has-fetched
        elif not pre and self.has_chosen(sender):     #: if-already-voted
            pass  # I choose only once per epoch.     #: already-voted
        elif tail < self.tail():                      #: if-stale-log
            pass  # Its log is behind mine.           #: stale-log
        elif pre:                                     #: if-only-asked
            granted = True  # I would vote for it.    #: grant-pre-vote
        else:                                         #: else-grant
            self.wait_for_leader()                    #: grant-waits
            self.disk.voted_for = sender              #: grant-vote
            granted = True                            #: granted
        self.tell(sender, "VoteResponse", pre=pre,    #: send-vote-reply
                  granted=granted)                    #: send-vote-reply

    def on_vote_response(self, sender, epoch, pre,    #: def-on-vote-reply
                         granted):                    #: def-on-vote-reply
        self.observe(epoch)                           #: vote-reply-observes
        stale = epoch < self.disk.term                #: stale-vote
        role = "pre" if pre else True                 #: asked
        if stale or self.candidate != role:           #: if-late-vote
            return  # That election is over.          #: late-vote
        if granted:                                   #: if-granted
            self.votes.add(sender)                    #: count-vote
            self.tally()                              #: call-tally
        else:                                         #: else-refused
            self.refused.add(sender)                  #: refused
            n = len(self.ring) - len(self.refused)    #: who-is-left
            if pre and not self.is_majority(n):       #: if-no-chance
                self.give_up()                        #: call-give-up

    def tally(self):                                  #: def-tally
        if not self.is_majority(len(self.votes)):     #: if-no-majority
            return  # I need more votes.              #: needs-more
        if self.candidate == "pre":                   #: if-pre-majority
            self.become_candidate()                   #: pre-majority
        else:                                         #: else-majority
            self.become_leader()                      #: majority

    def become_leader(self):                          #: def-become-leader
        self.become(False, self.id)                   #: become-leader
        self.disk.leader = self.id                    #: has-led
        self.disk.log.append(self.disk.term)          #: append-first
        self.announce()                               #: call-announce
        if self.peers:                                #: if-has-peers
            self.watch_quorum()                       #: first-quorum
        self.try_commit()                             #: commit-first

    def announce(self):                               #: def-announce
        if not self.leads():                          #: if-resigned
            self.broadcast("EndQuorumEpoch", rank=0,  #: announce-end
                           epoch=self.disk.term)      #: announce-end
            return                                    #: return-resigned
        for peer in self.peers:                       #: announce
            if peer not in self.fetching:             #: if-not-fetching
                self.tell(peer, "BeginQuorumEpoch")   #: send-begin
        self.fetching = set()                         #: count-fetching-anew
        self.after(FETCH_TIMEOUT / 2, self.announce)  #: next-announce

    def on_begin_quorum_epoch(self, sender, epoch):   #: def-on-begin-epoch
        if self.fence(sender, epoch):                 #: if-old-leader
            return                                    #: return-old-leader
        if self.candidate or self.leader != sender:   #: if-news
            self.follow(sender)                       #: follow

    def time_out(self):                               #: def-time-out
        knows = self.leader is not None               #: knows-leader
        if self.candidate == "pre" and knows:         #: if-pre-candidate
            self.give_up()                            #: pre-vote-times-out
        elif self.disk.leader == self.id:             #: if-has-led
            self.enter(self.disk.term + 1)            #: leave-epoch
            self.ask_pre_votes()                      #: former-leader-asks
        elif self.candidate:                          #: if-candidate
            self.ask_pre_votes()  # I did not win.    #: no-majority
        else:                                         #: else-no-leader
            self.ask_pre_votes()  # No leader came.   #: no-leader

    def no_successor(self):                           #: def-no-successor
        self.ask_pre_votes()  # It is my turn.        #: no-successor

    def give_up(self):                                #: def-give-up
        if self.leader is None:                       #: no-chance
            self.wait_for_leader()                    #: waits-again
        else:                                         #: else-had-leader
            self.follow(self.leader)                  #: back-to-leader

    # Fetching                                        #: section-fetching

    def follow(self, leader):                         #: def-follow
        self.become(False, leader)                    #: become-follower
        self.disk.leader = leader                     #: store-leader
        self.watch_leader()                           #: follow-watches
        self.fetch()                                  #: call-fetch

    def watch_leader(self):                           #: def-watch-leader
        self.cancel(self.no_successor)                #: stop-backoff
        self.after(FETCH_TIMEOUT,                     #: fetch-timer
                   self.fetch_timeout)                #: fetch-timer

    def fetch(self):                                  #: def-fetch
        self.tell(self.leader, "FetchRequest",        #: fetch
                  tail=self.tail())                   #: fetch
        self.after(FETCH_WAIT, self.fetch)            #: next-fetch

    def on_fetch_request(self, sender, epoch, tail):  #: def-on-fetch
        if self.fence(sender, epoch):                 #: if-old-follower
            return                                    #: return-old-follower
        if not self.leads():                          #: if-not-leader
            return                                    #: not-leader
        self.fetching.add(sender)                     #: add-fetching
        self.active.add(sender)                       #: add-active
        if self.is_majority(1 + len(self.active)):    #: if-quorum
            self.watch_quorum()                       #: quorum
        last_epoch, length = tail                     #: unpack-tail
        if last_epoch == epoch:                       #: if-same-epoch
            known = self.match.get(sender, 0)         #: known-match
            self.match[sender] = max(known, length)   #: note-match
        self.tell(sender, "FetchResponse",            #: answer-fetch
                  log=self.disk.log)                  #: answer-fetch
        self.try_commit()                             #: call-try-commit

    def on_fetch_response(self, sender, epoch, log):  #: def-on-fetch-reply
        self.observe(epoch)                           #: fetch-reply-observes
        stale = epoch < self.disk.term                #: stale-reply
        lost = (self.candidate                        #: other-leader
                or self.leader != sender)             #: other-leader
        if stale or lost:                             #: if-other-leader
            return                                    #: return-other-leader
        self.fetched = True                           #: hear-leader
        self.watch_leader()                           #: fetch-timer-anew
        if (log[-1], len(log)) > self.tail():         #: if-newer-log
            self.disk.log = log                       #: copy-log
            self.fetch()                              #: fetch-on

    def client_write(self):                           #: def-client-write
        self.disk.log.append(self.disk.term)          #: append-write
        for peer in sorted(self.match):               #: for-waiting
            self.tell(peer, "FetchResponse",          #: answer-waiting
                      log=self.disk.log)              #: answer-waiting
        self.try_commit()                             #: commit-write

    def try_commit(self):                             #: def-try-commit
        log = self.disk.log                           #: own-log
        sizes = sorted(self.match.get(peer, 0)        #: sort-matches
                       for peer in self.peers)        #: sort-matches
        sizes.append(len(log))                        #: own-size
        index = sizes[len(self.peers) // 2]           #: majority-index
        if index <= self.commit_index:                #: if-committed
            return                                    #: return-committed
        if log[index - 1] != self.disk.term:          #: if-old-entry
            return  # It is not from my epoch.        #: old-entry
        self.commit_index = index                     #: commit

    # Resigning                                       #: section-resigning

    def watch_quorum(self):                           #: def-watch-quorum
        self.active = set()                           #: first-active
        self.after(1.5 * FETCH_TIMEOUT, self.resign)  #: quorum-timer

    def resign(self):                                 #: def-resign
        self.end_epoch()  # I am cut off.             #: resign
        self.wait_for_leader()                        #: resign-waits

    def shutdown(self):                               #: def-shutdown
        if self.leads():                              #: if-leads
            self.end_epoch()                          #: shut-down

    def end_epoch(self):                              #: def-end-epoch
        order = sorted(self.peers, key=lambda peer:   #: rank-successors
                       -self.match.get(peer, 0))      #: rank-successors
        for peer in self.peers:                       #: for-successors
            self.tell(peer, "EndQuorumEpoch",         #: send-end
                      rank=order.index(peer) + 1)     #: send-end

    def on_end_quorum_epoch(self, sender, epoch,      #: def-on-end-epoch
                            rank):                    #: def-on-end-epoch
        self.observe(epoch)                           #: end-observes
        if epoch < self.disk.term:                    #: if-old-end
            return                                    #: old-end
        if self.leader is None:                       #: if-no-leader
            self.follow(sender)                       #: learn-leader
        if self.candidate:                            #: if-asks-already
            return                                    #: asks-already
        if rank == 1:                                 #: if-preferred
            self.ask_pre_votes()  # I go first.       #: succeed
        elif rank == 0:                               #: if-no-preference
            self.ask_pre_votes()  # We all try.       #: no-preference
        else:                                         #: else-back-off
            self.fetched = False  # I back off.       #: back-off
            self.cancel(self.fetch_timeout)           #: stop-fetch-timer
            share = 2 ** (rank - len(self.ring))      #: backoff-share
            delay = share * min(ELECTION_TIMEOUT)     #: backoff
            self.after(delay, self.no_successor)      #: start-backoff

    # Epochs and roles                                #: section-epochs

    def observe(self, epoch):                         #: def-observe
        if epoch > self.disk.term:                    #: if-higher-epoch
            self.enter(epoch)                         #: higher-epoch
            self.wait_for_leader()                    #: higher-epoch-waits

    def fence(self, sender, epoch):                   #: def-fence
        self.observe(epoch)                           #: fence-observes
        if epoch < self.disk.term:                    #: if-old-epoch
            self.tell(sender, "FencedLeaderEpoch")    #: fence
        return epoch < self.disk.term                 #: return-fenced

    def on_fenced_leader_epoch(self, sender, epoch):  #: def-on-fenced
        self.observe(epoch)                           #: fenced-observes

    def enter(self, epoch):                           #: def-enter
        self.disk.term = epoch                        #: new-epoch
        self.disk.voted_for = None                    #: new-vote
        self.disk.leader = None                       #: no-stored-leader

    def become(self, candidate, leader):              #: def-become
        self.candidate = candidate                    #: new-role
        self.leader = leader                          #: new-leader
        self.votes, self.refused = set(), set()       #: no-votes
        self.fetching, self.active = set(), set()     #: no-followers
        self.match, self.commit_index = {}, 0         #: no-match
        self.fetched = False                          #: not-fetched
        self.cancel(self.time_out)                    #: stop-timers
        self.cancel(self.fetch_timeout)               #: stop-fetch-timeout
        self.cancel(self.no_successor)                #: stop-no-successor
        self.cancel(self.fetch)                       #: stop-fetching
        self.cancel(self.announce)                    #: stop-announcing
        self.cancel(self.resign)                      #: stop-quorum

    def wait_for_leader(self):                        #: def-wait-for-leader
        self.become(False, None)                      #: unattached
        self.after(ELECTION_TIMEOUT, self.time_out)   #: wait-timer

    def __init__(self):                               #: def-init
        if self.disk.term is None:                    #: if-first-boot
            self.disk.term, self.disk.log = 0, []     #: first-disk

    def start(self):                                  #: def-start
        self.wait_for_leader()                        #: boot

    def recover(self):                                #: def-recover
        leader = self.disk.leader                     #: recover
        if leader in (None, self.id):                 #: if-no-stored-leader
            self.wait_for_leader()                    #: recover-waits
        else:                                         #: else-stored-leader
            self.follow(leader)                       #: rejoin
        if leader == self.id:                         #: if-led
            self.after(0, self.announce)              #: start-resigned

    def start_election(self):                         #: def-start-election
        if self.leads():                              #: if-leader
            self.announce()                           #: still-leading
        else:                                         #: else-campaign
            self.ask_pre_votes()                      #: campaign

    def has_chosen(self, candidate):                  #: def-has-chosen
        vote = self.disk.voted_for                    #: own-choice
        return (vote not in (None, candidate)         #: has-voted
                or self.disk.leader is not None)      #: has-voted

    def tell(self, to, name, **fields):               #: def-tell
        self.send(to, name, epoch=self.disk.term,     #: send
                  **fields)                           #: send

    def tail(self):                                   #: def-tail
        log = self.disk.log                           #: own-log
        return log[-1] if log else 0, len(log)        #: epoch-and-length

    def is_majority(self, count):                     #: def-is-majority
        return count > len(self.ring) / 2             #: more-than-half

    def leads(self):                                  #: def-leads
        return self.leader == self.id                 #: return-leads


BASED_ON = "kraft"                                    #: based-on
ELECTION_TIMEOUT = 1, 2  # wait for votes             #: election-timeout
FETCH_TIMEOUT = 2  # wait for the leader's answer     #: fetch-timeout
FETCH_WAIT = 0.5  # time between fetches              #: fetch-wait

MESSAGE_IDS = {  # the names in files and JSON        #: message-ids
    "VoteRequest": "VOTE",                            #: message-ids
    "VoteResponse": "VOTE-REPLY",                     #: message-ids
    "BeginQuorumEpoch": "BEGIN-EPOCH",                #: message-ids
    "EndQuorumEpoch": "END-EPOCH",                    #: message-ids
    "FetchRequest": "FETCH",                          #: message-ids
    "FetchResponse": "FETCH-REPLY",                   #: message-ids
    "FencedLeaderEpoch": "FENCED",                    #: message-ids
}                                                     #: message-ids
