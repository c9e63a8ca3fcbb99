import time                                           #: import-time


class Node:                                           #: class

    # The controller                                  #: section-controller

    def choose_leader(self):                          #: def-choose-leader
        disk, up = self.disk, self.disk.unfenced      #: choose-disk
        if disk.leader in up:                         #: if-leader-stays
            return                                    #: leader-stays
        if disk.isr:                                  #: if-in-sync
            self.appoint(min(disk.isr))               #: appoint-in-sync
        elif disk.elr & up:                           #: if-eligible
            self.appoint(min(disk.elr & up))          #: appoint-eligible
        elif (not disk.elr                            #: if-last
              and disk.last_leader in up):            #: if-last
            self.appoint(disk.last_leader)            #: appoint-last
        #+unclean-election elif up:  #: if-unclean
            #+unclean-election disk.elr = set()  #: clear-elr
            #+unclean-election self.appoint(min(up))  #: appoint-unclean
        else:                                         #: else-nobody
            self.appoint(None)                        #: no-leader

    def appoint(self, leader):                        #: def-appoint
        disk = self.disk                              #: own-disk
        if leader != disk.leader:                     #: if-other-leader
            disk.leader = self.leader = leader        #: store-leader
            disk.term += 1                            #: next-epoch
        if leader is not None:                        #: if-has-leader
            self.set_isr(disk.isr | {leader})         #: leader-in-isr
            disk.last_leader = leader                 #: last-leader

    def set_isr(self, isr):                           #: def-set-isr
        disk = self.disk                              #: own-disk
        disk.elr = (disk.elr | disk.isr) - isr        #: grow-elr
        if len(isr) >= self.min_isr():                #: if-enough
            disk.elr = set()                          #: empty-elr
        disk.isr = isr                                #: store-isr

    def expire(self):                                 #: def-expire
        self.due = None                               #: timer-done
        self.fence(self.oldest())                     #: fence

    def on_controlled_shutdown(self, sender,          #: def-on-shutdown
                               incarnation):          #: def-on-shutdown
        disk = self.disk                              #: own-disk
        if incarnation == disk.registered[sender]:    #: if-registered
            disk.stopped.add(sender)                  #: note-stopped
            self.waits[sender] = (time.monotonic()    #: keep-session
                                  + SESSION_TIMEOUT)  #: keep-session
            if sender in disk.unfenced:               #: if-has-session
                self.fence(sender)                    #: let-go

    def fence(self, broker):                          #: def-fence
        self.disk.unfenced.remove(broker)             #: mark-fenced
        self.set_isr(self.disk.isr - {broker})        #: leave-isr
        self.publish()                                #: call-publish

    def on_broker_heartbeat(self, sender, version,    #: def-on-heartbeat
                            incarnation, clean):      #: def-on-heartbeat
        disk = self.disk                              #: own-disk
        if incarnation > disk.registered[sender]:     #: if-restarted
            self.admit(sender, incarnation, clean)    #: call-admit
        if (incarnation != disk.registered[sender]    #: if-unregistered
                or sender in disk.stopped):           #: if-unregistered
            return                                    #: ignore
        self.heard[sender] = time.monotonic()         #: hear-broker
        if sender not in disk.unfenced:               #: if-fenced
            disk.unfenced.add(sender)                 #: unfence
            self.publish()                            #: call-publish
        elif version < disk.version:                  #: if-old-version
            self.send_metadata(sender)                #: resend-metadata
        self.watch_sessions()                         #: watch-sessions

    def admit(self, broker, incarnation, clean):      #: def-admit
        disk = self.disk                              #: own-disk
        end = self.waits.get(broker, 0)               #: session-end
        if (broker in disk.unfenced                   #: if-old-session
                or time.monotonic() < end):           #: if-old-session
            self.send_metadata(broker)                #: duplicate
            return                                    #: duplicate
        disk.registered[broker] = incarnation         #: register
        disk.stopped.discard(broker)                  #: not-stopped
        if not clean and broker in disk.elr:          #: if-crashed
            disk.elr.remove(broker)                   #: distrust

    def on_alter_partition(self, sender, isr,         #: def-on-alter
                           version):                  #: def-on-alter
        if version != self.disk.version:              #: if-old-version
            return                                    #: old-request
        if isr - self.disk.isr:                       #: if-grows
            self.set_isr(isr)                         #: add-to-isr
        else:                                         #: else-shrinks
            self.set_isr(isr)                         #: remove-from-isr
        self.publish()                                #: call-publish

    def rebalance(self):                              #: def-rebalance
        self.after(REBALANCE_INTERVAL,                #: rebalance-timer
                   self.rebalance)                    #: rebalance-timer
        first = min(self.brokers())                   #: preferred
        if first in self.disk.isr - {self.leader}:    #: if-preferred
            self.appoint(first)                       #: appoint-preferred
            self.publish()                            #: call-publish

    def publish(self):                                #: def-publish
        self.choose_leader()                          #: call-choose
        self.disk.version += 1                        #: next-version
        for broker in sorted(self.disk.unfenced):     #: for-unfenced
            self.send_metadata(broker)                #: call-send-metadata
        self.watch_sessions()                         #: watch-sessions

    def send_metadata(self, to):                      #: def-send-metadata
        disk = self.disk                              #: own-disk
        self.send(to, "Metadata",                     #: send-metadata
                  leader=disk.leader,                 #: send-metadata
                  epoch=disk.term, isr=disk.isr,      #: send-metadata
                  version=disk.version,               #: send-metadata
                  unfenced=disk.unfenced,             #: send-metadata
                  incarnation=disk.registered[to])    #: send-metadata

    # The leader                                      #: section-leader

    def client_write(self):                           #: def-client-write
        if len(self.disk.isr) < self.min_isr():       #: if-too-few -acks-one
            return                                    #: too-few -acks-one
        self.disk.log.append(self.disk.term)          #: append-write
        for peer in sorted(self.match):               #: for-fetchers
            if self.waits[peer] >= time.monotonic():  #: if-waits
                self.answer(peer)                     #: call-answer
        self.review()                                 #: call-review
        #+acks-one return True  #: acknowledge

    def on_fetch_request(self, sender, epoch, end):   #: def-on-fetch
        if not self.leads(epoch):                     #: if-not-leading
            return                                    #: ignore
        last_epoch, length = end                      #: hear-follower
        agrees = (last_epoch == epoch                 #: agrees
                  or end == self.start_end)           #: agrees
        if agrees:                                    #: if-agrees
            self.note_fetch(sender, length)           #: call-note-fetch
        self.target[sender] = len(self.disk.log)      #: set-target
        self.waits[sender] = (time.monotonic()        #: hold-fetch
                              + FETCH_WAIT)           #: hold-fetch
        if end != self.log_end():                     #: if-differs
            self.answer(sender)                       #: call-answer
        self.review()                                 #: call-review

    def note_fetch(self, peer, length):               #: def-note-fetch
        disk, match = self.disk, self.match           #: own-match
        match[peer] = max(match.get(peer, 0),         #: set-match
                          length)                     #: set-match
        if length < self.target.get(peer, 0):         #: if-behind
            return                                    #: still-behind
        self.heard[peer] = time.monotonic()           #: caught-up
        if (peer in disk.unfenced - disk.isr          #: if-may-join
                and match[peer] >= self.commit_index  #: if-may-join
                and not self.proposal):               #: if-may-join
            self.propose(disk.isr | {peer})           #: ask-to-expand

    def review(self):                                 #: def-review
        isr, n = self.disk.isr, len(self.disk.log)    #: own-isr
        for peer in isr | self.proposal:              #: for-isr
            if peer != self.id:                       #: if-follower
                n = min(n, self.match.get(peer, 0))   #: lowest-match
        if (n > self.commit_index                     #: if-commits
                and len(isr) >= self.min_isr()):      #: if-commits
            self.commit_index = n                     #: commit

    def lag(self):                                    #: def-lag
        self.after(REPLICA_LAG_TIME / 2, self.lag)    #: lag-timer
        if self.leader != self.id or self.proposal:   #: if-no-check
            return                                    #: no-check
        isr, n = self.disk.isr, len(self.disk.log)    #: own-isr
        limit = time.monotonic() - REPLICA_LAG_TIME   #: lag-limit
        late = {peer for peer in isr - {self.id}      #: late
                if self.heard[peer] < limit           #: late
                and self.match.get(peer, -1) < n}     #: late
        if late:                                      #: if-late
            self.propose(isr - late)                  #: ask-to-shrink

    def propose(self, isr):                           #: def-propose
        self.proposal = isr                           #: note-proposal
        self.send(min(self.ring), "AlterPartition",   #: send-alter
                  isr=isr,                            #: send-alter
                  version=self.disk.version)          #: send-alter

    def answer(self, peer):                           #: def-answer
        self.waits[peer] = -1                         #: fetch-done
        self.send(peer, "FetchResponse",              #: send-log
                  epoch=self.disk.term,               #: send-log
                  log=self.disk.log)                  #: send-log

    # Every broker                                    #: section-broker

    def heartbeat(self):                              #: def-heartbeat
        disk = self.disk                              #: own-disk
        self.send(min(self.ring), "BrokerHeartbeat",  #: heartbeat
                  version=disk.version,               #: heartbeat
                  incarnation=disk.restarts,          #: heartbeat
                  clean=self.clean)                   #: heartbeat
        self.after(HEARTBEAT, self.heartbeat)         #: heartbeat-timer
        if self.proposal:                             #: if-open
            self.propose(self.proposal)               #: repeat-proposal

    def on_metadata(self, sender, leader, epoch,      #: def-on-metadata
                    isr, version, unfenced,           #: def-on-metadata
                    incarnation):                     #: def-on-metadata
        disk = self.disk                              #: own-disk
        disk.clean = False                            #: load-log
        if (version <= disk.version                   #: if-old-metadata
                or incarnation != disk.restarts):     #: if-old-metadata
            return                                    #: ignore
        self.registered = True                        #: is-registered
        disk.version, disk.isr = version, isr         #: adopt-isr
        disk.unfenced = unfenced                      #: adopt-unfenced
        self.proposal = set()                         #: close-proposal
        if (epoch != disk.term                        #: if-new-epoch
                or leader != self.leader):            #: if-new-epoch
            self.take_role(leader, epoch)             #: call-take-role
        if self.leads(epoch):                         #: if-leads
            self.review()                             #: call-review

    def take_role(self, leader, epoch):               #: def-take-role
        self.disk.term = epoch                        #: enter-epoch
        self.reset()                                  #: call-reset
        self.cancel(self.fetch)                       #: stop-fetching
        if leader == self.id:                         #: if-leads
            self.leader = self.id                     #: become-leader
        elif leader is not None:                      #: if-has-leader
            self.leader = leader                      #: follow
            self.fetch()                              #: call-fetch
        else:                                         #: else-nobody
            self.leader = None                        #: wait

    def fetch(self):                                  #: def-fetch
        self.send(self.leader, "FetchRequest",        #: fetch
                  epoch=self.disk.term,               #: fetch
                  end=self.log_end())                 #: fetch
        self.after(FETCH_WAIT, self.fetch)            #: fetch-timer

    def on_fetch_response(self, sender, epoch, log):  #: def-on-fetch-response
        own = self.disk.log                           #: own-log
        if (sender != self.leader or log == own       #: if-nothing-new
                or epoch != self.disk.term            #: if-nothing-new
                or epoch in own[len(log):]):          #: if-nothing-new
            return                                    #: ignore
        self.disk.log = log                           #: copy-log
        self.fetch()                                  #: call-fetch

    def shutdown(self):                               #: def-shutdown
        disk = self.disk                              #: own-disk
        if self.id in self.brokers():                 #: if-broker
            if self.registered:                       #: if-may-mark
                disk.clean = True                     #: mark-clean
            self.send(min(self.ring),                 #: shut-down
                      "ControlledShutdown",           #: shut-down
                      incarnation=disk.restarts)      #: shut-down

    # Housekeeping                                    #: section-housekeeping

    def start(self):                                  #: def-start
        is_new = self.disk.log is None                #: is-new
        if is_new:                                    #: if-new
            self.format_disk()                        #: call-format
        self.reset()                                  #: call-reset
        if self.id not in self.brokers():             #: if-controller
            self.start_controller(is_new)             #: call-start-controller
        else:                                         #: else-broker
            self.start_broker(is_new)                 #: call-start-broker

    def start_broker(self, is_new):                   #: def-start-broker
        self.registered = False                       #: not-registered
        self.after(REPLICA_LAG_TIME / 2, self.lag)    #: lag-timer
        if is_new and time.monotonic() == 0:          #: if-boot
            self.clean = True                         #: first-clean
            self.after(HEARTBEAT, self.heartbeat)     #: heartbeat-timer
        else:                                         #: else-restart
            self.clean = bool(self.disk.clean)        #: read-clean
            self.disk.restarts += 1                   #: recover
            self.heartbeat()                          #: first-heartbeat

    def start_controller(self, is_new):               #: def-start-controller
        self.after(REBALANCE_INTERVAL,                #: rebalance-timer
                   self.rebalance)                    #: rebalance-timer
        if is_new:                                    #: if-new
            self.disk.unfenced = self.brokers()       #: all-unfenced
            self.set_isr(self.brokers())              #: create
            self.publish()                            #: call-publish
        else:                                         #: else-restart
            self.leader = self.disk.leader            #: new-sessions
        self.watch_sessions()                         #: watch-sessions

    def start_election(self):                         #: def-start-election
        if self.id in self.brokers():                 #: if-broker
            return                                    #: no-campaign
        self.rebalance()                              #: call-rebalance

    def format_disk(self):                            #: def-format-disk
        disk = self.disk                              #: own-disk
        disk.term = disk.version = disk.restarts = 0  #: first-numbers
        disk.log = []                                 #: own-log
        disk.isr, disk.elr = set(), set()             #: first-isr
        disk.unfenced, disk.stopped = set(), set()    #: first-sessions
        disk.registered = {n: 0 for n in self.ring}   #: first-registered

    def reset(self):                                  #: def-reset
        self.heard = dict.fromkeys(self.ring,         #: reset-heard
                                   time.monotonic())  #: reset-heard
        self.match, self.target = {}, {}              #: reset-match
        self.waits = dict.fromkeys(self.ring, -1)     #: reset-waits
        self.proposal = set()                         #: close-proposal
        self.commit_index, self.due = 0, None         #: reset-commit
        self.start_end = self.log_end()               #: epoch-start

    def watch_sessions(self):                         #: def-watch
        node, due = self.oldest(), None               #: next-node
        if node is None:                              #: if-nobody
            self.cancel(self.expire)                  #: stop-timer
        else:                                         #: else-watch
            due = self.heard[node] + SESSION_TIMEOUT  #: due
        if due not in (None, self.due):               #: if-moved
            left = max(due - time.monotonic(), 0)     #: time-left
            self.after(left, self.expire)             #: set-timer
        self.due = due                                #: store-due

    def oldest(self):                                 #: def-oldest
        return min(sorted(self.disk.unfenced),        #: return-oldest
                   key=self.heard.get, default=None)  #: return-oldest

    def log_end(self):                                #: def-log-end
        log = self.disk.log                           #: own-log
        return (log[-1] if log else 0, len(log))      #: return-end

    def leads(self, epoch):                           #: def-leads
        return (self.leader == self.id                #: return-leads
                and self.disk.term == epoch)          #: return-leads

    def min_isr(self):                                #: def-min-isr
        return min(MIN_INSYNC_REPLICAS,               #: return-min-isr
                   len(self.brokers()))               #: return-min-isr

    def brokers(self):                                #: def-brokers
        return set(self.ring) - {min(self.ring)}      #: return-brokers


BASED_ON = "kafka-partition"                          #: based-on
#+unclean-election BASED_ON += " unclean-election"  #: based-on-option
#+acks-one BASED_ON += " acks-one"  #: based-on-option
HEARTBEAT = 2.0  # time between heartbeats            #: heartbeat-interval
SESSION_TIMEOUT = 9.0  # wait for a heartbeat         #: session-timeout
FETCH_WAIT = 0.5  # time between fetches              #: fetch-wait
REPLICA_LAG_TIME = 30.0  # wait for a follower        #: replica-lag-time
REBALANCE_INTERVAL = 300.0  # time between checks     #: rebalance-interval
MIN_INSYNC_REPLICAS = 1  # copies of a commit         #: min-insync-replicas

MESSAGE_IDS = {  # the names in files and JSON        #: message-ids
    "BrokerHeartbeat": "HEARTBEAT",                   #: message-ids
    "Metadata": "METADATA",                           #: message-ids
    "FetchRequest": "FETCH",                          #: message-ids
    "FetchResponse": "FETCH-REPLY",                   #: message-ids
    "AlterPartition": "ALTER-PARTITION",              #: message-ids
    "ControlledShutdown": "SHUTDOWN",                 #: message-ids
}                                                     #: message-ids
