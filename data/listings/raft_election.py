class Node:                                           #: class
    def election_timeout(self):                       #: def-election-timeout
        #+majority-of-live-nodes live_majority = len(self.live) // 2 + 1  #: live-quorum
        #+majority-of-live-nodes if (self.candidate is True and  #: if-live-majority
                #+majority-of-live-nodes len(self.votes) >= live_majority):  #: if-live-majority
            #+majority-of-live-nodes self.become_leader()  # Bug: no quorum.  #: live-majority
            #+majority-of-live-nodes return           #: return-live-majority
        if self.candidate:                            #: if-candidate
            self.votes = set()  # I have not won.     #: no-majority
        else:                                         #: else-follower
            self.leader = None  # I hear no leader.   #: no-leader
        self.become_candidate()                       #: call-become-candidate -pre-vote
        #+pre-vote self.ask_pre_votes()               #: call-ask-pre-votes

    def become_candidate(self):                       #: def-become-candidate -leader-stickiness
    #+leader-stickiness def become_candidate(self, forced=False):  #: def-become-candidate-forced
        self.disk.term += 1                           #: start-election
        #+keeps-timeout self.redraw = True            #: term-redraws
        self.disk.voted_for = self.id                 #: vote-for-itself
        self.leader, self.candidate = None, True      #: become-candidate
        self.votes = {self.id}                        #: own-vote
        #+majority-of-live-nodes self.live = {self.id}  #: own-answer
        #+pre-vote|leader-stickiness self.lease = False  #: election-ends-lease
        #+pre-vote|leader-stickiness self.cancel(self.end_lease)  #: election-cancels-lease
        self.reset_election_timer()                   #: candidate-timer
        self.broadcast("RequestVote",                 #: ask-votes
                       term=self.disk.term,           #: ask-votes
                       #+leader-stickiness forced=forced,  #: ask-votes
                       tail=tail_of(self.disk.log))   #: ask-votes
        if self.is_majority(len(self.votes)):         #: if-alone
            self.become_leader()  # I am alone.       #: alone-leads

    def on_request_vote(self, sender, term, tail):    #: def-on-vote -leader-stickiness
    #+leader-stickiness def on_request_vote(self, sender, term, tail,  #: def-on-vote-forced
                        #+leader-stickiness forced):  #: def-on-vote-forced
        #+leader-stickiness if self.has_leader() and not forced:  #: if-stands-by-leader
            #+leader-stickiness return  # I stand by my leader.  #: stand-by-leader
        self.observe(term)                            #: vote-observes
        disk, granted = self.disk, False              #: not-granted
        if term < disk.term:                          #: if-old-candidate
            pass  # That term is over.                #: old-candidate
        elif disk.voted_for not in (None, sender):    #: if-already-voted -priorities
        #+priorities elif disk.voted_for is not None:  #: if-voted-ever
            pass  # I vote only once per term.        #: already-voted
        elif tail < tail_of(disk.log):                #: if-stale-log -ignores-log
            pass  # Its log is behind mine.           #: stale-log -ignores-log
        else:                                         #: else-grant
            #+ignores-log # Bug: the logs are not compared.  #: ignore-log
            disk.voted_for, granted = sender, True    #: grant-vote
            self.reset_election_timer()               #: grant-waits
        #+refusal-resets-timer if not granted and self.leader != self.id:  #: if-refused
            #+refusal-resets-timer self.reset_election_timer()  # a bug  #: refusal-waits
        self.send(sender, "Vote",                     #: send-vote-reply
                  term=disk.term, granted=granted)    #: send-vote-reply

    def on_vote(self, sender, term, granted):         #: def-on-vote-reply
        self.observe(term)                            #: vote-reply-observes
        stale = term < self.disk.term                 #: stale -counts-stale-votes
        #+counts-stale-votes stale = False  # Bug: any term counts.  #: never-stale
        if stale or not self.candidate:               #: if-late-vote -pre-vote
        #+pre-vote self.count(sender, granted, stale, True)  #: call-count

    #+pre-vote def count(self, sender, granted, stale, role):  #: def-count
        #+pre-vote if stale or self.candidate != role:  #: if-late-either-vote
            return  # That election is over.          #: late-vote
        #+majority-of-live-nodes self.live.add(sender)  #: add-live
        if not granted:                               #: if-not-granted
            return  # Others may still agree.         #: refused
        #+pre-vote if role == "pre":                  #: if-only-pre-vote
            #+pre-vote self.count_pre_vote(sender)    #: call-count-pre-vote
            #+pre-vote return                         #: return-pre-vote
        self.votes.add(sender)                        #: count-vote
        if self.is_majority(len(self.votes)):         #: if-majority
            self.become_leader()                      #: majority
            #+transfer-on-shutdown self.rank(sender)  #: rank-voter

    def become_leader(self):                          #: def-become-leader
        self.leader, self.candidate = self.id, False  #: become-leader
        self.cancel(self.election_timeout)            #: leader-stops-timer
        #+forgets-vote|counts-stale-votes|majority-of-live-nodes|ignores-log|counts-rejections self.commit_index = min(  #: limit-commit -log-repair
            #+forgets-vote|counts-stale-votes|majority-of-live-nodes|ignores-log|counts-rejections self.commit_index, len(self.disk.log))  #: limit-commit -log-repair
        self.disk.log.append(self.disk.term)          #: append-noop
        self.votes = set()                            #: votes-done
        #+transfer-on-shutdown self.best = None  #: first-best
        self.match_index = dict.fromkeys(             #: first-match
            self.peers, 0)                            #: first-match
        #+log-repair self.next_index = dict.fromkeys(  #: first-next
            #+log-repair self.peers, len(self.disk.log))  #: first-next
        #+quorum-timeout self.active = set()          #: none-active
        self.heartbeat()                              #: first-heartbeat
        #+check-quorum self.watch_quorum()            #: first-quorum
        self.try_commit()                             #: commit-noop

    def observe(self, term):                          #: def-observe
        if term > self.disk.term:                     #: if-higher-term
            self.disk.term = term                     #: higher-term
            self.disk.voted_for = None                #: new-vote
            #+keeps-timeout self.redraw = True        #: term-redraws
            self.become_follower(None)                #: observe-follows
            #+pre-vote|leader-stickiness self.lease = False  #: term-ends-lease
            #+pre-vote|leader-stickiness self.cancel(self.end_lease)  #: term-cancels-lease

    def become_follower(self, leader):                #: def-become-follower
        #+keeps-timeout if self.candidate or self.leader == self.id:  #: if-role-changes
            #+keeps-timeout self.redraw = True        #: role-redraws
        if self.leader == self.id:                    #: if-deposed
            self.reset_election_timer()               #: deposed-waits
        self.leader, self.candidate = leader, False   #: follower-state
        self.votes, self.successor = set(), None      #: follower-forgets
        self.match_index = {}                         #: follower-match -log-repair
        if not self.gets_reads:                       #: if-no-reads -log-repair
            self.commit_index = 0                     #: follower-commit -log-repair
        #+log-repair self.match_index, self.next_index = {}, {}  #: follower-indexes
        self.refuse_reads()                           #: call-refuse-reads
        self.cancel(self.heartbeat)                   #: stop-heartbeats
        self.cancel(self.abort_transfer)              #: stop-transfer
        #+check-quorum self.cancel(self.check_quorum)  #: stop-quorum

    def reset_election_timer(self):                   #: def-reset-election-timer
        self.after(ELECTION_TIMEOUT,                  #: random-timeout -equal-timeouts -keeps-timeout
                   self.election_timeout,             #: random-timeout -equal-timeouts -keeps-timeout
                   routine=True)                      #: random-timeout -equal-timeouts -keeps-timeout
        #+keeps-timeout self.after_same(ELECTION_TIMEOUT,  #: kept-timeout -equal-timeouts
                        #+keeps-timeout self.election_timeout,  #: kept-timeout -equal-timeouts
                        #+keeps-timeout redraw=self.redraw,  #: kept-timeout -equal-timeouts
                        #+keeps-timeout routine=True)  #: kept-timeout -equal-timeouts
        #+keeps-timeout self.redraw = False           #: timeout-drawn
        #+equal-timeouts self.after(min(ELECTION_TIMEOUT),  # a bug  #: equal-timeout
                   #+equal-timeouts self.election_timeout,  #: equal-timeout
                   #+equal-timeouts routine=True)     #: equal-timeout

    def is_majority(self, count):                     #: def-is-majority
        return count > len(self.ring) / 2             #: more-than-half

    #+pre-vote # Pre-vote                             #: section-pre-vote

    #+pre-vote def ask_pre_votes(self):               #: def-ask-pre-votes -step-up
    #+pre-vote&step-up def ask_pre_votes(self, requested=False):  #: def-ask-requested-pre-votes
        #+pre-vote self.leader, self.candidate = None, "pre"  #: become-pre-candidate
        #+pre-vote self.votes, self.lease = {self.id}, False  #: own-pre-vote
        #+pre-vote self.cancel(self.end_lease)        #: pre-vote-cancels-lease
        #+pre-vote self.reset_election_timer()        #: pre-vote-timer
        #+pre-vote self.broadcast("PreVote",          #: ask-pre-votes
                       #+pre-vote term=self.disk.term + 1,  #: ask-pre-votes
                       #+pre-vote&step-up requested=requested,  #: ask-pre-votes
                       #+pre-vote tail=tail_of(self.disk.log))  #: ask-pre-votes
        #+pre-vote if self.is_majority(len(self.votes)):  #: if-alone-pre-vote
            #+pre-vote self.become_candidate()  # I am alone.  #: alone-starts

    #+pre-vote def on_pre_vote(self, sender, term, tail):  #: def-on-pre-vote -step-up
    #+pre-vote&step-up def on_pre_vote(self, sender, term, tail,  #: def-on-requested-pre-vote
                    #+pre-vote&step-up requested):    #: def-on-requested-pre-vote
        #+pre-vote disk, granted = self.disk, False   #: pre-vote-not-granted
        #+pre-vote loyal = self.has_leader()          #: loyal -priorities
        #+pre-vote&priorities loyal = False  # Priorities come first.  #: not-loyal
        #+pre-vote&step-up loyal = loyal and not requested  #: loyal-unless-requested
        #+pre-vote if loyal:                          #: if-pre-vote-leader
            #+pre-vote pass  # I stand by my leader.  #: pre-vote-leader
        #+pre-vote elif term <= disk.term:            #: if-pre-vote-term
            #+pre-vote pass  # That term has begun.   #: pre-vote-term
        #+pre-vote elif tail < tail_of(disk.log):     #: if-pre-vote-log -ignores-log
            #+pre-vote pass  # Its log is behind mine.  #: pre-vote-log -ignores-log
        #+pre-vote else:                              #: else-grant-pre-vote
            #+pre-vote granted = True                 #: grant-pre-vote
        #+pre-vote term = term if granted else disk.term  #: pre-vote-reply-term
        #+pre-vote self.send(sender, "PreVoteReply",  #: send-pre-vote-reply
                  #+pre-vote term=term, granted=granted)  #: send-pre-vote-reply

    #+pre-vote def on_pre_vote_reply(self, sender, term,  #: def-on-pre-vote-reply
                          #+pre-vote granted):        #: def-on-pre-vote-reply
        #+pre-vote if not granted:                    #: if-pre-vote-refused
            #+pre-vote self.observe(term)             #: pre-vote-reply-observes
        #+pre-vote stale = granted and term <= self.disk.term  #: stale-pre-vote
        #+pre-vote self.count(sender, granted, stale, "pre")  #: call-count-pre

    #+pre-vote def count_pre_vote(self, sender):      #: def-count-pre-vote
        #+pre-vote self.votes.add(sender)             #: count-pre-vote
        #+pre-vote if self.is_majority(len(self.votes)):  #: if-pre-majority
            #+pre-vote self.become_candidate()        #: pre-majority

    #+pre-vote|leader-stickiness def has_leader(self):  #: def-has-leader
        #+pre-vote|leader-stickiness return self.leader == self.id or self.lease  #: return-has-leader

    #+pre-vote|leader-stickiness def end_lease(self):  #: def-end-lease
        #+pre-vote|leader-stickiness self.lease = False  #: lease-ends

    # Heartbeats and log replication                  #: section-log

    def heartbeat(self):                              #: def-heartbeat
        #+quorum-timeout if self.is_majority(len(self.active)):  #: if-count-done
            #+quorum-timeout self.active = {self.id}  #: next-count
        commit = self.shared_commit()                 #: own-commit -log-repair
        self.broadcast("AppendEntries",               #: heartbeat -log-repair
                       log=self.disk.log,             #: heartbeat -log-repair
                       term=self.disk.term,           #: heartbeat -log-repair
                       leader_commit=commit)          #: heartbeat -log-repair
        #+log-repair for peer in self.peers:          #: heartbeat
            #+log-repair self.replicate(peer)         #: call-replicate
        if self.reads:                                #: if-reads-wait
            self.ask_read_index()                     #: ask-again
        self.after(HEARTBEAT, self.heartbeat,         #: next-heartbeat
                   routine=True)                      #: next-heartbeat

    #+log-repair def replicate(self, peer):           #: def-replicate
        #+log-repair log = self.disk.log              #: own-log
        #+log-repair prev = self.next_index[peer] - 1  #: previous-index
        #+log-repair entries = log[prev:]             #: missing-entries
        #+log-repair if entries:                      #: if-entries
            #+log-repair del entries[entries.count(entries[0]):]  #: one-term
        #+log-repair self.send(peer, "AppendEntries",  #: send-entries
                  #+log-repair term=self.disk.term,   #: send-entries
                  #+log-repair prev_log_index=prev,   #: send-entries
                  #+log-repair prev_log_term=term_at(log, prev),  #: send-entries
                  #+log-repair entries=entries,       #: send-entries
                  #+log-repair leader_commit=self.commit_index)  #: send-entries

    def on_append_entries(self, sender, term, log,    #: def-on-append -log-repair
                          leader_commit):             #: def-on-append -log-repair
    #+log-repair def on_append_entries(self, sender, term,  #: def-on-append
                          #+log-repair prev_log_index,  #: def-on-append
                          #+log-repair prev_log_term,  #: def-on-append
                          #+log-repair entries, leader_commit):  #: def-on-append
        self.observe(term)                            #: append-observes
        if term < self.disk.term:                     #: if-old-leader
            self.acknowledge(sender, success=False)   #: old-leader -log-repair
            #+log-repair self.acknowledge(sender, False,  #: old-leader
                             #+log-repair len(self.disk.log))  #: old-leader
            return                                    #: return-old-leader
        if sender == self.leader:                     #: if-same-leader
            self.reset_election_timer()               #: hear-leader
        else:                                         #: else-new-leader
            self.become_follower(sender)              #: follow
            #+priorities self.schedule_takeover()     #: call-schedule-takeover
            self.reset_election_timer()               #: follow-waits
        #+pre-vote|leader-stickiness self.lease = True  #: start-lease
        #+pre-vote|leader-stickiness self.after(min(ELECTION_TIMEOUT),  #: lease-timer
                   #+pre-vote|leader-stickiness self.end_lease)  #: lease-timer
        if tail_of(log) > tail_of(self.disk.log):     #: if-newer-log -log-repair
            self.disk.log = log                       #: copy-log -log-repair
        if leader_commit > self.commit_index:         #: if-leader-commit -log-repair
            self.commit_index = leader_commit         #: learn-commit -log-repair
        #+local-reads&reads-after-catch-up self.follow_catch_up()  #: call-follow-catch-up -log-repair
        self.acknowledge(sender, success=True)        #: acknowledge-log -log-repair
        #+log-repair log, prev = self.disk.log, prev_log_index  #: log-and-previous
        #+log-repair if prev > len(log):              #: if-missing-entry
            #+log-repair self.acknowledge(sender, False,  #: missing-entry
                             #+log-repair len(log))   #: missing-entry
        #+log-repair elif term_at(log, prev) != prev_log_term:  #: if-wrong-term
            #+log-repair before = log.index(log[prev - 1])  #: skip-term
            #+log-repair self.acknowledge(sender, False, before)  #: wrong-term
        #+log-repair else:                            #: else-consistent
            #+log-repair self.store(prev, entries, leader_commit)  #: call-store
            #+log-repair&local-reads&reads-after-catch-up self.follow_catch_up()  #: call-follow-catch-up
            #+log-repair self.acknowledge(sender, True,  #: acknowledge-entries
                             #+log-repair prev + len(entries))  #: acknowledge-entries

    #+log-repair def store(self, prev, entries, leader_commit):  #: def-store
        #+log-repair # Nothing is compacted, so no snapshots.  #: install-snapshot
        #+log-repair log = self.disk.log              #: follower-log
        #+log-repair last = prev + len(entries)       #: last-new-entry
        #+log-repair mine = log[prev:last]            #: own-entries
        #+log-repair if mine != entries[:len(mine)]:  #: if-conflict
            #+log-repair del log[prev:]  # They conflict.  #: delete-entries
        #+log-repair if len(log) < last:              #: if-new-entries
            #+log-repair log.extend(entries[len(log) - prev:])  #: append-entries
        #+log-repair known = min(leader_commit, last)  #: known-commit
        #+log-repair if known > self.commit_index:    #: if-leader-commit
            #+log-repair self.commit_index = known    #: learn-commit

    def acknowledge(self, leader, success):           #: def-acknowledge -log-repair
    #+log-repair def acknowledge(self, leader, success, length):  #: def-acknowledge
        self.send(leader, "AppendEntriesReply",       #: send-append-reply -log-repair
                  term=self.disk.term,                #: send-append-reply -log-repair
                  success=success,                    #: send-append-reply -log-repair
                  length=len(self.disk.log))          #: send-append-reply -log-repair
        #+log-repair self.send(leader, "AppendEntriesReply",  #: send-entries-reply
                  #+log-repair term=self.disk.term,   #: send-entries-reply
                  #+log-repair success=success, length=length)  #: send-entries-reply

    def on_append_entries_reply(self, sender, term,   #: def-on-append-reply
                                success, length):     #: def-on-append-reply
        self.observe(term)                            #: append-reply-observes
        stale = term < self.disk.term                 #: stale-reply
        if stale or self.leader != self.id:           #: if-late-reply
            return  # I no longer lead that term.     #: late-reply
        #+check-quorum self.active.add(sender)        #: add-active
        #+quorum-timeout if self.is_majority(len(self.active)):  #: if-heard-majority
            #+quorum-timeout self.after(min(ELECTION_TIMEOUT),  #: renew-quorum
                       #+quorum-timeout self.check_quorum)  #: renew-quorum
        if success:                                   #: if-success
            self.record_match(sender, length)         #: call-record-match
        else:                                         #: else-rejected
            pass  # A rejection proves no match.      #: rejected
            #+counts-rejections self.record_match(sender, length)  # bug  #: count-rejection
            #+log-repair self.back_up(sender, length)  #: call-back-up
        #+transfer-on-shutdown self.rank(sender)  #: call-rank

    #+log-repair def back_up(self, peer, length):     #: def-back-up
        #+log-repair prev = max(length, self.match_index[peer])  #: lower-previous
        #+log-repair if prev + 1 < self.next_index[peer]:  #: if-lower-next
            #+log-repair self.next_index[peer] = prev + 1  #: back-up
            #+log-repair self.replicate(peer)         #: retry

    def record_match(self, peer, length):             #: def-record-match
        last = len(self.disk.log)                     #: last-index
        match = min(length, last)                     #: hear-follower
        if match > self.match_index[peer]:            #: if-higher-match
            self.match_index[peer] = match            #: raise-match
            self.try_commit()                         #: call-try-commit
            #+log-repair self.next_index[peer] = match + 1  #: raise-next
            #+log-repair if match < last:             #: if-more-entries
                #+log-repair self.replicate(peer)     #: send-more
        if match == last and peer == self.successor:  #: if-successor-ready
            self.send(peer, "TimeoutNow",             #: hand-over
                      term=self.disk.term)            #: hand-over

    def client_write(self):                           #: def-client-write
        if self.successor is not None:                #: if-transferring
            return  # I am handing over.              #: no-writes
        #+writes-alone return True  # Bug: accepted at once.  #: accept-alone
        self.disk.log.append(self.disk.term)          #: append-write -writes-alone
        self.heartbeat()                              #: replicate -writes-alone
        self.try_commit()                             #: commit-write -writes-alone

    def try_commit(self):                             #: def-try-commit
        log, match = self.disk.log, self.match_index  #: log-and-match
        sizes = sorted([len(log), *match.values()])   #: sort-matches
        index = sizes[len(self.peers) // 2]           #: majority-index
        if index <= self.commit_index:                #: if-committed
            return                                    #: return-committed
        if log[index - 1] != self.disk.term:          #: if-old-entry
            return  # It is not from my term.         #: old-entry -commits-old-terms
            #+commits-old-terms pass  # Bug: any term will do.  #: commit-old
        self.commit_index = index                     #: commit
        self.answer_reads()                           #: commit-answers
        #+local-reads&reads-after-catch-up self.follow_catch_up()  #: call-follow-catch-up

    #+check-quorum def watch_quorum(self):            #: def-watch-quorum
        #+check-quorum self.active = {self.id}        #: first-active
        #+check-quorum self.after(min(ELECTION_TIMEOUT),  #: quorum-timer
                   #+check-quorum self.check_quorum)  #: quorum-timer

    #+check-quorum def check_quorum(self):            #: def-check-quorum
        #+check-quorum if self.is_majority(len(self.active)):  #: if-quorum
            #+check-quorum self.watch_quorum()        #: quorum
        #+check-quorum else:                          #: else-no-quorum
            #+check-quorum self.become_follower(None)  #: no-quorum

    # Reads                                           #: section-reads

    def client_read(self, read):                      #: def-client-read
        leads = self.leader == self.id                #: reader-leads
        #+primary-reads if not leads:                 #: if-secondary
            #+primary-reads self.refuse_read(read)    #: refuse-read
            #+primary-reads return                    #: return-refused
        #+uncommitted-reads if leads:                 #: if-primary
            #+uncommitted-reads self.answer_read(     #: read-uncommitted
                #+uncommitted-reads read, index=len(self.disk.log))  #: read-uncommitted
            #+uncommitted-reads return                #: return-uncommitted
        #+local-reads&reads-after-catch-up if not self.has_caught_up():  #: if-not-caught-up
            #+local-reads&reads-after-catch-up self.held.append(read)  #: await-catch-up
            #+local-reads&reads-after-catch-up del self.held[:-1000]  #: limit-held
            #+local-reads&reads-after-catch-up return  #: return-held
        #+local-reads self.answer_read(               #: read-locally
            #+local-reads read, index=self.commit_index)  #: read-locally
        if not leads:                                 #: if-follower-reads -local-reads
            return False  # Ask my leader.            #: forward-read -local-reads
        self.request += 1                             #: next-request -local-reads
        self.reads.append((self.request, read))       #: hold-read -local-reads
        del self.reads[:-1000]                        #: limit-reads -local-reads
        self.ask_read_index()                         #: call-ask-read-index -local-reads
        self.answer_reads()                           #: answer-alone -local-reads

    #+local-reads&reads-after-catch-up def has_caught_up(self):  #: def-has-caught-up
        #+local-reads&reads-after-catch-up return 0 < self.awaited <= self.commit_index  #: return-caught-up

    #+local-reads&reads-after-catch-up def follow_catch_up(self):  #: def-follow-catch-up
        #+local-reads&reads-after-catch-up term, last = tail_of(self.disk.log)  #: own-tail
        #+local-reads&reads-after-catch-up if term != self.disk.term:  #: if-old-tail
            #+local-reads&reads-after-catch-up return  # I still lack entries.  #: return-old-tail
        #+local-reads&reads-after-catch-up if self.gets_reads:  #: if-awaits
            #+local-reads&reads-after-catch-up self.awaited = min(  #: set-awaited
                #+local-reads&reads-after-catch-up self.awaited or last, last)  #: set-awaited
        #+local-reads&reads-after-catch-up while self.held and self.has_caught_up():  #: while-held
            #+local-reads&reads-after-catch-up self.answer_read(  #: answer-held-reads
                #+local-reads&reads-after-catch-up self.held.pop(0),  #: answer-held-reads
                #+local-reads&reads-after-catch-up index=self.commit_index)  #: answer-held-reads

    def ask_read_index(self):                         #: def-ask-read-index
        self.broadcast("ReadIndex",                   #: ask-read-index
                       term=self.disk.term,           #: ask-read-index
                       request=self.request)          #: ask-read-index

    def on_read_index(self, sender, term, request):   #: def-on-read-index
        self.observe(term)                            #: read-index-observes
        if term < self.disk.term:                     #: if-old-read-index
            return  # That term is over.              #: old-read-index
        self.send(sender, "ReadIndexReply",           #: confirm-leader
                  term=term, request=request)         #: confirm-leader

    def on_read_index_reply(self, sender, term,       #: def-on-read-index-reply
                            request):                 #: def-on-read-index-reply
        stale = term < self.disk.term                 #: stale-confirmation
        if stale or self.leader != self.id:           #: if-late-confirmation
            return  # I no longer lead that term.     #: late-confirmation
        self.confirmed[sender] = max(                 #: count-confirmation
            request, self.confirmed.get(sender, 0))   #: count-confirmation
        self.answer_reads()                           #: confirmation-answers

    def answer_reads(self):                           #: def-answer-reads
        if not self.reads:                            #: if-no-read-waits
            return                                    #: return-no-read
        index = self.commit_index                     #: read-index
        old = self.disk.log.index(self.disk.term)     #: old-entries -reads-before-commit
        if index <= old:                              #: if-not-committed -reads-before-commit
            return  # My commit index may be behind.  #: await-commit -reads-before-commit
        #+reads-before-commit # Bug: my commit index may be behind.  #: skips-commit
        while self.reads and self.is_confirmed():     #: while-confirmed
            request, read = self.reads.pop(0)         #: oldest-read
            self.answer_read(read, index=index)       #: answer-reads

    def is_confirmed(self):                           #: def-is-confirmed
        request, read = self.reads[0]                 #: oldest-request
        replies = self.confirmed.values()             #: confirmed-requests
        count = sum(n >= request for n in replies)    #: count-confirmed
        return self.is_majority(count + 1)            #: confirmed-by-majority

    def refuse_reads(self):                           #: def-refuse-reads
        for request, read in self.reads:              #: for-waiting-reads
            self.refuse_read(read)                    #: fail-read
        self.reads, self.confirmed = [], {}           #: forget-reads
        self.request = 0                              #: forget-request

    def shared_commit(self):                          #: def-shared-commit -log-repair
        if self.gets_reads:                           #: if-gets-reads -log-repair
            return self.commit_index                  #: share-commit -log-repair
        return 0  # This saves states in a check.     #: hide-commit -log-repair

    # Leadership transfer                             #: section-transfer

    def transfer_leadership(self, target):            #: def-transfer-leadership
        if target == self.successor:                  #: if-same-successor
            return  # It gets no extra time.          #: same-successor
        if target == self.id:                         #: if-stay
            self.successor = None  # I stay.          #: stay
            self.cancel(self.abort_transfer)          #: stay-stops-timer
            return                                    #: return-stay
        self.successor = target                       #: transfer
        self.after(min(ELECTION_TIMEOUT),             #: transfer-timer
                   self.abort_transfer)               #: transfer-timer
        commit = self.shared_commit()                 #: own-commit -log-repair
        self.send(target, "AppendEntries",            #: send-successor -log-repair
                  term=self.disk.term,                #: send-successor -log-repair
                  log=self.disk.log,                  #: send-successor -log-repair
                  leader_commit=commit)               #: send-successor -log-repair
        #+log-repair self.replicate(target)           #: send-successor

    def abort_transfer(self):                         #: def-abort-transfer
        self.successor = None                         #: transfer-failed

    #+transfer-on-shutdown def shutdown(self):        #: def-shutdown
        #+transfer-on-shutdown if (self.leader == self.id and  #: if-can-transfer
                #+transfer-on-shutdown self.best is not None):  #: if-can-transfer
            #+transfer-on-shutdown self.send(self.best, "TimeoutNow",  #: shut-down
                      #+transfer-on-shutdown log=self.disk.log,  #: shut-down -log-repair
                      #+transfer-on-shutdown term=self.disk.term)  #: shut-down

    #+transfer-on-shutdown def rank(self, peer):      #: def-rank
        #+transfer-on-shutdown match = self.match_index  #: rank-by-log
        #+transfer-on-shutdown if match[peer] >= match.get(self.best, 0):  #: rank-by-log
            #+transfer-on-shutdown self.best = peer  #: rank-by-answer

    def on_timeout_now(self, sender, term):           #: def-on-timeout-now -transfer-on-shutdown
    #+transfer-on-shutdown def on_timeout_now(self, sender, term, log=()):  #: def-on-timeout-now
        self.observe(term)                            #: timeout-now-observes
        busy = (self.candidate                        #: busy
                or self.leader == self.id)            #: busy
        if busy or term < self.disk.term:             #: if-late-timeout-now
            return  # It comes too late.              #: late-timeout-now
        #+transfer-on-shutdown if tail_of(log) > tail_of(self.disk.log):  #: if-behind -log-repair
            #+transfer-on-shutdown self.disk.log = log  #: catch-up -log-repair
        self.become_candidate()                       #: timeout-now -leader-stickiness
        #+leader-stickiness self.become_candidate(forced=True)  #: timeout-now

    #+priorities def schedule_takeover(self):         #: def-schedule-takeover
        #+priorities rank = sum(n >= self.id for n in self.ring)  #: priority-rank
        #+priorities self.after(rank * max(ELECTION_TIMEOUT),  #: priority-timer
                   #+priorities self.take_over)       #: priority-timer

    #+priorities def take_over(self):                 #: def-take-over
        #+priorities leader = self.leader             #: priority-leader
        #+priorities if leader is not None and leader < self.id:  #: if-ranks-higher
            #+priorities self.start_election()        #: take-over

    # Housekeeping                                    #: section-housekeeping

    def __init__(self):                               #: def-init
        self.candidate, self.votes = False, set()     #: first-state
        self.commit_index, self.successor = 0, None   #: first-leader-state
        self.match_index = {}                         #: no-match
        self.reads, self.confirmed = [], {}           #: no-reads
        self.request = 0                              #: no-request
        #+local-reads&reads-after-catch-up self.held, self.awaited = [], 0  #: no-held-reads
        #+transfer-on-shutdown self.best = None  #: no-best
        #+log-repair self.next_index = {}             #: no-next
        #+pre-vote|leader-stickiness self.lease = False  #: first-lease
        #+majority-of-live-nodes self.live = set()    #: first-live
        #+keeps-timeout self.redraw = True            #: first-redraw
        if self.disk.term is None:                    #: if-first-boot
            self.disk.term, self.disk.log = 0, []     #: first-disk

    def start(self):                                  #: def-start
        self.reset_election_timer()                   #: boot

    def recover(self):                                #: def-recover
        #+forgets-vote if self.disk.voted_for is not None:  #: if-voted
            #+forgets-vote self.disk.voted_for = None  # a bug  #: forget-vote
        self.reset_election_timer()                   #: recover

    def start_election(self):                         #: def-start-election
        if self.leader == self.id:                    #: if-leader
            self.heartbeat()                          #: still-leading
        else:                                         #: else-campaign
            self.become_candidate()                   #: campaign -pre-vote
            #+pre-vote self.ask_pre_votes()           #: campaign-pre-vote -step-up
            #+pre-vote&step-up self.ask_pre_votes(requested=True)  #: campaign-requested


def tail_of(log):                                     #: def-tail-of
    return log[-1] if log else 0, len(log)            #: term-and-length


#+log-repair def term_at(log, index):                 #: def-term-at
    #+log-repair return log[index - 1] if index else 0  #: entry-term


BASED_ON = "raft"                                     #: based-on
#+pre-vote BASED_ON += " pre-vote"                    #: based-on-option
#+leader-stickiness BASED_ON += " leader-stickiness"  #: based-on-option
#+check-quorum BASED_ON += " check-quorum"            #: based-on-option
#+priorities BASED_ON += " priorities"                #: based-on-option
#+forgets-vote BASED_ON += " forgets-vote"            #: based-on-option
#+counts-stale-votes BASED_ON += " counts-stale-votes"  #: based-on-option
#+majority-of-live-nodes BASED_ON += " majority-of-live-nodes"  #: based-on-option
#+refusal-resets-timer BASED_ON += " refusal-resets-timer"  #: based-on-option
#+equal-timeouts BASED_ON += " equal-timeouts"        #: based-on-option
#+writes-alone BASED_ON += " writes-alone"            #: based-on-option
#+log-repair BASED_ON += " log-repair"                #: based-on-option
#+ignores-log BASED_ON += " ignores-log"              #: based-on-option
#+counts-rejections BASED_ON += " counts-rejections"  #: based-on-option
#+commits-old-terms BASED_ON += " commits-old-terms"  #: based-on-option
#+keeps-timeout BASED_ON += " keeps-timeout"          #: based-on-option
#+transfer-on-shutdown BASED_ON += " transfer-on-shutdown"  #: based-on-option
#+quorum-timeout BASED_ON += " quorum-timeout"        #: based-on-option
#+local-reads BASED_ON += " local-reads"              #: based-on-option
#+uncommitted-reads BASED_ON += " uncommitted-reads"  #: based-on-option
#+primary-reads BASED_ON += " primary-reads"          #: based-on-option
#+reads-before-commit BASED_ON += " reads-before-commit"  #: based-on-option
#+reads-after-catch-up BASED_ON += " reads-after-catch-up"  #: based-on-option
#+step-up BASED_ON += " step-up"                      #: based-on-option
HEARTBEAT = 0.1  # time between heartbeats            #: heartbeat-interval
ELECTION_TIMEOUT = 0.6, 1.2  # wait for a leader      #: election-timeout

MESSAGE_IDS = {  # the names in files and JSON        #: message-ids
    "RequestVote": "VOTE",                            #: message-ids
    "Vote": "VOTE-REPLY",                             #: message-ids
    "PreVote": "PRE-VOTE",                            #: message-ids
    "PreVoteReply": "PRE-VOTE-REPLY",                 #: message-ids
    "AppendEntries": "APPEND",                        #: message-ids
    "AppendEntriesReply": "APPEND-REPLY",             #: message-ids
    "TimeoutNow": "TIMEOUT-NOW",                      #: message-ids
    "ReadIndex": "READ-INDEX",                        #: message-ids
    "ReadIndexReply": "READ-INDEX-REPLY",             #: message-ids
}                                                     #: message-ids
