class Node:
    version, holder = 0, None  # as last seen
    asked = expired = renewing = False

    def poll(self):
        if self.holds_lease():
            self.renew(self.version)
        else:
            self.send(self.server(), "GET")
        if self.leads() and not self.renewing:
            self.renewing = True
            self.after(RENEW_DEADLINE, self.give_up)
        self.schedule_poll()

    def on_lease(self, sender, version, holder,
                 granted):
        changed = version > self.version
        current = version >= self.version
        mine = self.asked and holder == self.id
        if changed and mine and not granted:
            self.renew(version)  # I missed a reply.
        elif current and holder is None:
            self.version = version
            self.holder = None
            if not self.leads():
                self.leader = None
            self.acquire()  # The lease is free.
        elif changed:
            self.version = version
            self.holder = holder
            if mine:
                self.lead()
            elif self.leads():
                pass  # I lead until my deadline.
            else:
                self.follow(holder)
        elif current and self.expired:
            self.acquire()  # The lease has run out.

    def acquire(self):
        self.asked = True
        self.request("ACQUIRE", self.version)

    def renew(self, version):
        self.request("RENEW", version)

    def lead(self):
        self.renewing = False
        self.cancel(self.give_up)
        if self.leads():
            return  # I have renewed the lease.
        self.leader, self.expired = self.id, False
        self.cancel(self.expire)
        self.schedule_poll()

    def follow(self, holder):
        if holder == self.id:
            self.leader = None  # I have restarted.
        elif holder != self.leader:
            self.leader = holder
        else:
            pass  # The leader has renewed it.
        self.expired = False
        self.after(LEASE_DURATION, self.expire)

    def expire(self):
        self.leader, self.expired = None, True

    def give_up(self):
        self.leader = None  # I must stop leading.
        self.version, self.holder = 0, None
        self.asked = self.renewing = False

    def shutdown(self):
        if self.holds_lease():
            self.request("RELEASE", self.version)

    # The API server

    def on_get(self, sender):
        self.reply(sender, granted=None)

    def on_acquire(self, sender, version):
        self.update(sender, version, sender)

    def on_renew(self, sender, version):
        self.update(sender, version, sender)

    def on_release(self, sender, version):
        self.update(sender, version, None)

    def update(self, sender, version, holder):
        disk = self.disk
        stale = version != disk.version
        taken = disk.holder not in (None, sender)
        if stale and taken:
            pass  # Another node was faster.
        elif stale:
            pass  # The request is out of date.
        elif holder is None:
            self.store(None)
        else:
            self.store(holder)
        self.reply(sender, granted=not stale)

    def store(self, holder):
        self.disk.version += 1
        self.disk.holder = self.leader = holder

    def reply(self, to, granted):
        self.send(to, "LEASE", granted=granted,
                  version=self.disk.version,
                  holder=self.disk.holder)

    # Housekeeping

    def start(self):
        if self.id == self.server():
            disk = self.disk
            disk.version = disk.version or 0
            self.leader = disk.holder
        self.start_election()

    def start_election(self):
        if self.id != self.server():
            self.poll()

    def schedule_poll(self):
        if self.leads():
            self.after(min(RETRY_PERIOD), self.poll)
        else:
            self.after(RETRY_PERIOD, self.poll)

    def request(self, name, version):
        self.send(self.server(), name,
                  version=version)

    def holds_lease(self):
        holds = self.holder == self.id
        return holds and self.leads()

    def leads(self):
        return self.leader == self.id

    def server(self):
        return min(self.ring)


BASED_ON = "lease"
NEEDS_TIMELY_ANSWERS = True
STORES = 1  # the lowest id
RETRY_PERIOD = 2, 4.4  # time between polls
LEASE_DURATION = 15  # wait for a renewal
RENEW_DEADLINE = 10  # time to renew the lease# Edited.
