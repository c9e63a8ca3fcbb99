import time
BASED_ON = "lease"
STORES = 1
LEASE_DURATION = 15
RENEW_DEADLINE = 10
RETRY_PERIOD = 2


class Node:
    until = 0

    def start(self):
        if self.id != min(self.ring):
            self.tick()

    def tick(self):
        self.send(min(self.ring), "UPSERT", at=time.monotonic())
        self.after(RETRY_PERIOD, self.tick)

    def on_upsert(self, sender, at):
        now = time.monotonic()
        if self.disk.owner in (None, sender) or self.disk.expires < now:
            self.disk.owner, self.disk.expires = sender, now + LEASE_DURATION
            self.send(sender, "UPDATED", at=at)

    def on_updated(self, sender, at):
        self.until = max(self.until, at + RENEW_DEADLINE + 10)
        if self.until > time.monotonic():
            self.leader = self.id
            self.after(self.until - time.monotonic(), self.stop)

    def stop(self):
        self.leader = None
