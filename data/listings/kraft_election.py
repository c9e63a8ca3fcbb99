class Node:                                                                     #: class
    def __init__(self, node_id, peers, network):                                #: init
        self.id = node_id                                                       #: own-id
        self.peers = peers                                                      #: peers
        self.network = network                                                  #: network
        self.epoch = 0  # these five survive a crash                            #: first-epoch
        self.voted_for = None                                                   #: first-vote
        self.log = ()  # the epoch of each entry                                #: first-log
        self.led = False                                                        #: first-led
        self.stored_leader = None                                               #: first-stored-leader
        self.forget()                                                           #: init-forgets

    def forget(self):                                                           #: forget
        self.state = 'FOLLOWER'                                                 #: first-state
        self.current_leader = None                                              #: first-leader
        self.fetched = self.backs_off = False                                   #: first-fetched
        self.granted, self.refused = set(), set()                               #: first-votes
        self.fetching, self.active = set(), set()                               #: first-fetching
        self.match = {}                                                         #: first-match
        self.first = self.committed = 0                                         #: first-committed

    def boot(self):                                                             #: boot-def
        self.start_timer('election')                                            #: boot

    def recover(self):                                                          #: recover-def
        self.forget()                                                           #: recover
        if self.stored_leader:                                                  #: if-stored-leader
            self.follow(self.stored_leader)                                     #: rejoin
        else:                                                                   #: else-no-stored-leader
            self.start_timer('election')                                        #: recover-waits

    def shutdown(self):  # SIGTERM                                              #: shutdown-def
        if self.state == 'LEADER':                                              #: if-leads
            self.end_epoch()                                                    #: shut-down

    def check_leader(self):  # the election timer ran out                       #: check-leader
        if self.state == 'PRE-CANDIDATE':                                       #: if-pre-candidate
            self.give_up()                                                      #: pre-vote-times-out
        elif self.state == 'CANDIDATE':                                         #: if-candidate
            self.ask_pre_votes()                                                #: no-majority
        else:                                                                   #: else-no-leader
            self.ask_pre_votes()                                                #: no-leader

    def check_fetch(self):  # the leader does not answer                        #: check-fetch
        if self.backs_off:                                                      #: if-backs-off
            self.ask_pre_votes()                                                #: no-successor
        else:                                                                   #: else-no-fetch
            self.ask_pre_votes()                                                #: no-fetch

    def campaign(self):                                                         #: campaign
        if self.state == 'LEADER':                                              #: if-leader
            self.announce()                                                     #: still-leading
        else:                                                                   #: else-campaign
            self.ask_pre_votes()                                                #: call-ask-pre-votes

    def ask_pre_votes(self):                                                    #: ask-pre-votes-def
        self.become('PRE-CANDIDATE', self.current_leader)                       #: ask-pre-votes
        self.ask_votes(pre_vote=True)                                           #: send-pre-votes

    def start_election(self):                                                   #: start-election-def
        self.enter(self.epoch + 1)                                              #: start-election
        self.become('CANDIDATE', None)                                          #: become-candidate
        self.voted_for = self.id                                                #: vote-for-itself
        self.ask_votes(pre_vote=False)                                          #: send-votes

    def ask_votes(self, pre_vote):                                              #: ask-votes
        self.granted = {self.id}                                                #: own-vote
        self.start_timer('election')                                            #: start-election-timer
        for p in self.peers:                                                    #: for-votes
            self.send_message(p, "VOTE", pre_vote=pre_vote, last=self.last())   #: send-vote
        if self.is_majority(1):  # it is alone                                  #: if-alone
            self.win(pre_vote)                                                  #: alone-wins

    def win(self, pre_vote):                                                    #: win
        if pre_vote:                                                            #: if-would-win
            self.start_election()                                               #: alone-starts
        else:                                                                   #: else-alone-leads
            self.become_leader()                                                #: alone-leads

    def give_up(self):                                                          #: give-up
        leader = self.current_leader                                            #: no-chance
        if leader:                                                              #: if-had-leader
            self.follow(leader)                                                 #: back-to-leader
        else:                                                                   #: else-waits-again
            self.wait_for_leader()                                              #: waits-again

    def become_leader(self):                                                    #: become-leader-def
        self.become('LEADER', self.id)                                          #: become-leader
        self.led = True                                                         #: has-led
        self.log += (self.epoch,)                                               #: append-first
        self.first = len(self.log)                                              #: first-entry
        self.announce()                                                         #: call-announce
        if self.peers:                                                          #: if-has-peers
            self.start_timer('quorum')                                          #: start-quorum-timer
        self.commit(len(self.log))                                              #: commit-alone-leader

    def announce(self):                                                         #: announce-def
        for p in self.peers:                                                    #: announce
            if p not in self.fetching:                                          #: if-not-fetching
                self.send_message(p, "BEGIN-EPOCH")                             #: send-begin
        self.fetching = set()                                                   #: count-fetching-anew
        self.start_timer('announce')                                            #: next-announce

    def check_quorum(self):  # too few nodes fetch                              #: check-quorum
        self.end_epoch()                                                        #: resign
        self.wait_for_leader()                                                  #: resign-waits

    def end_epoch(self):                                                        #: end-epoch
        ranked = sorted(self.peers, key=lambda p: -self.match.get(p, 0))        #: rank-successors
        for p in self.peers:                                                    #: for-successors
            self.send_message(p, "END-EPOCH", rank=ranked.index(p) + 1)         #: send-end

    def receive_message(self, type, sender_id, epoch, **content):               #: receive-message
        if epoch > self.epoch:                                                  #: if-higher-epoch
            self.enter(epoch)                                                   #: higher-epoch
            self.wait_for_leader()                                              #: higher-epoch-waits
        if type == "VOTE":                                                      #: if-vote
            self.receive_vote(sender_id, epoch, **content)                      #: call-receive-vote
        elif type == "VOTE-REPLY":                                              #: if-vote-reply
            self.receive_vote_reply(sender_id, epoch, **content)                #: call-receive-vote-reply
        elif epoch < self.epoch:                                                #: if-old-epoch
            if type in ("BEGIN-EPOCH", "FETCH"):                                #: if-wants-answer
                self.send_message(sender_id, "FENCED")                          #: fence
        elif type == "BEGIN-EPOCH":                                             #: if-begin
            self.receive_begin(sender_id)                                       #: call-receive-begin
        elif type == "END-EPOCH":                                               #: if-end
            self.receive_end(sender_id, **content)                              #: call-receive-end
        elif type == "FETCH":                                                   #: if-fetch
            self.receive_fetch(sender_id, **content)                            #: call-receive-fetch
        elif type == "FETCH-REPLY":                                             #: if-fetch-reply
            self.receive_fetch_reply(sender_id, **content)                      #: call-receive-fetch-reply

    def receive_vote(self, sender_id, epoch, pre_vote, last):                   #: receive-vote
        granted = False                                                         #: not-granted
        chosen = self.led or self.current_leader                                #: knows-leader
        voted = self.voted_for not in (None, sender_id)                         #: has-voted
        if epoch < self.epoch:                                                  #: if-old-candidate
            pass  # too late                                                    #: old-candidate
        elif pre_vote and (self.state == 'LEADER' or self.fetched):             #: if-has-fetched
            pass  # no reason for an election                                   #: has-fetched
        elif not pre_vote and (chosen or voted):                                #: if-already-voted
            pass  # one vote an epoch                                           #: already-voted
        elif last < self.last():                                                #: if-stale-log
            pass  # it has missed something                                     #: stale-log
        elif pre_vote:                                                          #: if-only-asked
            granted = True  # a promise of nothing                              #: grant-pre-vote
        else:                                                                   #: else-grant
            self.wait_for_leader()                                              #: grant-vote
            self.voted_for = sender_id                                          #: write-vote
            granted = True                                                      #: granted
        self.send_message(sender_id, "VOTE-REPLY", pre_vote=pre_vote,           #: send-vote-reply
                          granted=granted)                                      #: send-granted

    def receive_vote_reply(self, sender_id, epoch, pre_vote, granted):          #: receive-vote-reply
        asked_as = 'PRE-CANDIDATE' if pre_vote else 'CANDIDATE'                 #: asked
        if epoch != self.epoch or self.state != asked_as:                       #: if-late-vote
            return                                                              #: late-vote
        if not granted:                                                         #: if-not-granted
            self.refused.add(sender_id)                                         #: refused
            others = len(self.peers) + 1 - len(self.refused)                    #: who-is-left
            if pre_vote and not self.is_majority(others):                       #: if-no-chance
                self.give_up()                                                  #: call-give-up
            return                                                              #: return-refused
        self.granted.add(sender_id)                                             #: count-vote
        if self.is_majority(len(self.granted)):                                 #: if-majority
            if pre_vote:                                                        #: if-pre-majority
                self.start_election()                                           #: pre-majority
            else:                                                               #: else-majority
                self.become_leader()                                            #: majority

    def receive_begin(self, sender_id):                                         #: receive-begin
        if self.state != 'FOLLOWER' or self.current_leader != sender_id:        #: if-news
            self.follow(sender_id)                                              #: follow

    def receive_end(self, sender_id, rank):                                     #: receive-end
        if not self.current_leader:                                             #: if-no-leader
            self.follow(sender_id)                                              #: learn-leader
        if self.state != 'FOLLOWER':                                            #: if-asks-already
            return                                                              #: asks-already
        if rank == 1:                                                           #: if-preferred
            self.ask_pre_votes()                                                #: succeed
        else:                                                                   #: else-back-off
            self.fetched, self.backs_off = False, True                          #: back-off
            self.start_timer('fetch')  # shortened, by rank                     #: start-backoff

    def follow(self, leader_id):                                                #: follow-def
        self.become('FOLLOWER', leader_id)                                      #: become-follower
        self.stored_leader = leader_id                                          #: store-leader
        self.start_timer('fetch')                                               #: start-fetch-timer
        self.fetch()                                                            #: call-fetch

    def fetch(self):                                                            #: fetch-def
        leader = self.current_leader                                            #: whom-to-ask
        self.send_message(leader, "FETCH", last=self.last())                    #: fetch
        self.start_timer('next-fetch')                                          #: next-fetch

    def receive_fetch(self, sender_id, last):                                   #: receive-fetch
        if self.state != 'LEADER':                                              #: if-not-leader
            return                                                              #: not-leader
        self.fetching.add(sender_id)                                            #: answer-fetch
        self.active.add(sender_id)                                              #: add-active
        if self.is_majority(len(self.active) + 1):                              #: if-quorum
            self.active = set()                                                 #: quorum
            self.start_timer('quorum')                                          #: quorum-goes-on
        if last[0] == (self.epoch,):                                            #: if-same-epoch
            self.match[sender_id] = last[1]                                     #: note-match
        self.send_message(sender_id, "FETCH-REPLY", log=self.log)               #: send-fetch-reply
        self.commit(self.match.get(sender_id, 0))                               #: call-commit

    def receive_fetch_reply(self, sender_id, log):                              #: receive-fetch-reply
        if self.state != 'FOLLOWER' or sender_id != self.current_leader:        #: if-other-leader
            return                                                              #: return-other-leader
        self.fetched, self.backs_off = True, False                              #: hear-leader
        self.start_timer('fetch')                                               #: fetch-timer-anew
        if log[-1:] != self.log[-1:] or len(log) > len(self.log):               #: if-other-log
            self.log = log                                                      #: copy-log
            self.fetch()                                                        #: fetch-on

    def write(self):  # a client's write has come to the leader                 #: write-def
        self.log += (self.epoch,)                                               #: append-write
        for p in sorted(self.match):                                            #: for-waiting
            self.send_message(p, "FETCH-REPLY", log=self.log)                   #: answer-waiting
        self.commit(len(self.log))                                              #: commit-alone

    def commit(self, length):  # somebody has so much                           #: commit-def
        have = [p for p, has in self.match.items() if has >= length]            #: who-has-it
        if (length > self.committed and length >= self.first                    #: if-committed
                and self.is_majority(len(have) + 1)):                           #: if-majority-has-it
            self.committed = length                                             #: commit
            self.network.accept(self.id, length)                                #: tell-clients

    def enter(self, epoch):                                                     #: enter
        self.epoch = epoch                                                      #: new-epoch
        self.voted_for = None                                                   #: new-vote
        self.led = False                                                        #: has-not-led
        self.stored_leader = None                                               #: no-stored-leader

    def become(self, state, leader_id):                                         #: become
        for name in ('election', 'fetch', 'next-fetch', 'announce', 'quorum'):  #: all-timers
            self.stop_timer(name)                                               #: stop-all-timers
        self.forget()                                                           #: become-forgets
        self.state = state                                                      #: new-state
        self.current_leader = leader_id                                         #: new-leader

    def wait_for_leader(self):                                                  #: wait-for-leader
        self.become('FOLLOWER', None)                                           #: unattached
        self.start_timer('election')                                            #: wait-timer

    def is_majority(self, n):  # of all, up or not                              #: is-majority
        return n > (len(self.peers) + 1) // 2                                   #: more-than-half

    def last(self):  # how new the log is                                       #: last
        return self.log[-1:], len(self.log)                                     #: epoch-and-length

    def send_message(self, target_id, type, **content):                         #: send-message
        self.network.send(self.id, target_id, type, self.epoch, **content)      #: network-send

    def start_timer(self, name):                                                #: start-timer
        self.network.start_timer(self.id, name)                                 #: network-start-timer

    def stop_timer(self, name):                                                 #: stop-timer
        self.network.stop_timer(self.id, name)                                  #: network-stop-timer
