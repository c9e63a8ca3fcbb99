import time


class Node:

    # The controller

    def choose_leader(self):
        disk, up = self.disk, self.disk.unfenced
        if disk.leader in up:
            return
        if disk.isr:
            self.appoint(min(disk.isr))
        elif disk.elr & up:
            self.appoint(min(disk.elr & up))
        elif (not disk.elr
              and disk.last_leader in up):
            self.appoint(disk.last_leader)
        else:
            self.appoint(None)

    def appoint(self, leader):
        disk = self.disk
        if leader != disk.leader:
            disk.leader = self.leader = leader
            disk.term += 1
        if leader is not None:
            self.set_isr(disk.isr | {leader})
            disk.last_leader = leader

    def set_isr(self, isr):
        disk = self.disk
        disk.elr = (disk.elr | disk.isr) - isr
        if len(isr) >= self.min_isr():
            disk.elr = set()
        disk.isr = isr

    def expire(self):
        self.due = None
        self.fence(self.oldest())

    def on_controlled_shutdown(self, sender,
                               incarnation):
        disk = self.disk
        if incarnation == disk.registered[sender]:
            disk.stopped.add(sender)
            self.waits[sender] = (time.monotonic()
                                  + SESSION_TIMEOUT)
            if sender in disk.unfenced:
                self.fence(sender)

    def fence(self, broker):
        self.disk.unfenced.remove(broker)
        self.set_isr(self.disk.isr - {broker})
        self.publish()

    def on_broker_heartbeat(self, sender, version,
                            incarnation, clean):
        disk = self.disk
        if incarnation > disk.registered[sender]:
            self.admit(sender, incarnation, clean)
        if (incarnation != disk.registered[sender]
                or sender in disk.stopped):
            return
        self.heard[sender] = time.monotonic()
        if sender not in disk.unfenced:
            disk.unfenced.add(sender)
            self.publish()
        elif version < disk.version:
            self.send_metadata(sender)
        self.watch_sessions()

    def admit(self, broker, incarnation, clean):
        disk = self.disk
        end = self.waits.get(broker, 0)
        if (broker in disk.unfenced
                or time.monotonic() < end):
            self.send_metadata(broker)
            return
        disk.registered[broker] = incarnation
        disk.stopped.discard(broker)
        if not clean and broker in disk.elr:
            disk.elr.remove(broker)

    def on_alter_partition(self, sender, isr,
                           version):
        if version != self.disk.version:
            return
        if isr - self.disk.isr:
            self.set_isr(isr)
        else:
            self.set_isr(isr)
        self.publish()

    def rebalance(self):
        self.after(REBALANCE_INTERVAL,
                   self.rebalance)
        first = min(self.brokers())
        if first in self.disk.isr - {self.leader}:
            self.appoint(first)
            self.publish()

    def publish(self):
        self.choose_leader()
        self.disk.version += 1
        for broker in sorted(self.disk.unfenced):
            self.send_metadata(broker)
        self.watch_sessions()

    def send_metadata(self, to):
        disk = self.disk
        self.send(to, "Metadata",
                  leader=disk.leader,
                  epoch=disk.term, isr=disk.isr,
                  version=disk.version,
                  unfenced=disk.unfenced,
                  incarnation=disk.registered[to])

    # The leader

    def client_write(self):
        if len(self.disk.isr) < self.min_isr():
            return
        self.disk.log.append(self.disk.term)
        for peer in sorted(self.match):
            if self.waits[peer] >= time.monotonic():
                self.answer(peer)
        self.review()

    def on_fetch_request(self, sender, epoch, end):
        if not self.leads(epoch):
            return
        last_epoch, length = end
        agrees = (last_epoch == epoch
                  or end == self.start_end)
        if agrees:
            self.note_fetch(sender, length)
        self.target[sender] = len(self.disk.log)
        self.waits[sender] = (time.monotonic()
                              + FETCH_WAIT)
        if end != self.log_end():
            self.answer(sender)
        self.review()

    def note_fetch(self, peer, length):
        disk, match = self.disk, self.match
        match[peer] = max(match.get(peer, 0),
                          length)
        if length < self.target.get(peer, 0):
            return
        self.heard[peer] = time.monotonic()
        if (peer in disk.unfenced - disk.isr
                and match[peer] >= self.commit_index
                and not self.proposal):
            self.propose(disk.isr | {peer})

    def review(self):
        isr, n = self.disk.isr, len(self.disk.log)
        for peer in isr | self.proposal:
            if peer != self.id:
                n = min(n, self.match.get(peer, 0))
        if (n > self.commit_index
                and len(isr) >= self.min_isr()):
            self.commit_index = n

    def lag(self):
        self.after(REPLICA_LAG_TIME / 2, self.lag)
        if self.leader != self.id or self.proposal:
            return
        isr, n = self.disk.isr, len(self.disk.log)
        limit = time.monotonic() - REPLICA_LAG_TIME
        late = {peer for peer in isr - {self.id}
                if self.heard[peer] < limit
                and self.match.get(peer, -1) < n}
        if late:
            self.propose(isr - late)

    def propose(self, isr):
        self.proposal = isr
        self.send(min(self.ring), "AlterPartition",
                  isr=isr,
                  version=self.disk.version)

    def answer(self, peer):
        self.waits[peer] = -1
        self.send(peer, "FetchResponse",
                  epoch=self.disk.term,
                  log=self.disk.log)

    # Every broker

    def heartbeat(self):
        disk = self.disk
        self.send(min(self.ring), "BrokerHeartbeat",
                  version=disk.version,
                  incarnation=disk.restarts,
                  clean=self.clean)
        self.after(HEARTBEAT, self.heartbeat)
        if self.proposal:
            self.propose(self.proposal)

    def on_metadata(self, sender, leader, epoch,
                    isr, version, unfenced,
                    incarnation):
        disk = self.disk
        disk.clean = False
        if (version <= disk.version
                or incarnation != disk.restarts):
            return
        self.registered = True
        disk.version, disk.isr = version, isr
        disk.unfenced = unfenced
        self.proposal = set()
        if (epoch != disk.term
                or leader != self.leader):
            self.take_role(leader, epoch)
        if self.leads(epoch):
            self.review()

    def take_role(self, leader, epoch):
        self.disk.term = epoch
        self.reset()
        self.cancel(self.fetch)
        if leader == self.id:
            self.leader = self.id
        elif leader is not None:
            self.leader = leader
            self.fetch()
        else:
            self.leader = None

    def fetch(self):
        self.send(self.leader, "FetchRequest",
                  epoch=self.disk.term,
                  end=self.log_end())
        self.after(FETCH_WAIT, self.fetch)

    def on_fetch_response(self, sender, epoch, log):
        own = self.disk.log
        if (sender != self.leader or log == own
                or epoch != self.disk.term
                or epoch in own[len(log):]):
            return
        self.disk.log = log
        self.fetch()

    def shutdown(self):
        disk = self.disk
        if self.id in self.brokers():
            if self.registered:
                disk.clean = True
            self.send(min(self.ring),
                      "ControlledShutdown",
                      incarnation=disk.restarts)

    # Housekeeping

    def start(self):
        is_new = self.disk.log is None
        if is_new:
            self.format_disk()
        self.reset()
        if self.id not in self.brokers():
            self.start_controller(is_new)
        else:
            self.start_broker(is_new)

    def start_broker(self, is_new):
        self.registered = False
        self.after(REPLICA_LAG_TIME / 2, self.lag)
        if is_new and time.monotonic() == 0:
            self.clean = True
            self.after(HEARTBEAT, self.heartbeat)
        else:
            self.clean = bool(self.disk.clean)
            self.disk.restarts += 1
            self.heartbeat()

    def start_controller(self, is_new):
        self.after(REBALANCE_INTERVAL,
                   self.rebalance)
        if is_new:
            self.disk.unfenced = self.brokers()
            self.set_isr(self.brokers())
            self.publish()
        else:
            self.leader = self.disk.leader
        self.watch_sessions()

    def start_election(self):
        if self.id in self.brokers():
            return
        self.rebalance()

    def format_disk(self):
        disk = self.disk
        disk.term = disk.version = disk.restarts = 0
        disk.log = []
        disk.isr, disk.elr = set(), set()
        disk.unfenced, disk.stopped = set(), set()
        disk.registered = {n: 0 for n in self.ring}

    def reset(self):
        self.heard = dict.fromkeys(self.ring,
                                   time.monotonic())
        self.match, self.target = {}, {}
        self.waits = dict.fromkeys(self.ring, -1)
        self.proposal = set()
        self.commit_index, self.due = 0, None
        self.start_end = self.log_end()

    def watch_sessions(self):
        node, due = self.oldest(), None
        if node is None:
            self.cancel(self.expire)
        else:
            due = self.heard[node] + SESSION_TIMEOUT
        if due not in (None, self.due):
            left = max(due - time.monotonic(), 0)
            self.after(left, self.expire)
        self.due = due

    def oldest(self):
        return min(sorted(self.disk.unfenced),
                   key=self.heard.get, default=None)

    def log_end(self):
        log = self.disk.log
        return (log[-1] if log else 0, len(log))

    def leads(self, epoch):
        return (self.leader == self.id
                and self.disk.term == epoch)

    def min_isr(self):
        return min(MIN_INSYNC_REPLICAS,
                   len(self.brokers()))

    def brokers(self):
        return set(self.ring) - {min(self.ring)}


BASED_ON = "kafka-partition"
HEARTBEAT = 2.0  # time between heartbeats
SESSION_TIMEOUT = 9.0  # wait for a heartbeat
FETCH_WAIT = 0.5  # time between fetches
REPLICA_LAG_TIME = 30.0  # wait for a follower
REBALANCE_INTERVAL = 300.0  # time between checks
MIN_INSYNC_REPLICAS = 1  # copies of a commit

MESSAGE_IDS = {  # the names in files and JSON
    "BrokerHeartbeat": "HEARTBEAT",
    "Metadata": "METADATA",
    "FetchRequest": "FETCH",
    "FetchResponse": "FETCH-REPLY",
    "AlterPartition": "ALTER-PARTITION",
    "ControlledShutdown": "SHUTDOWN",
}# Edited.
