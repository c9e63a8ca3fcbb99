import time
BASED_ON = "lease"
STORES = 1
LEASE_DURATION = 20
RENEW_DEADLINE = 16
RETRY_PERIOD = 1


class Node:
    def start(self):
        if self.id != min(self.ring):
            self.tick()
        elif self.disk.busy:
            self.after(LEASE_DURATION, self.expire)

    def tick(self):
        if self.leader != self.id:
            self.send(min(self.ring), "SETNX", at=time.monotonic())
        self.after(RETRY_PERIOD, self.tick)

    def on_setnx(self, sender, at):
        if not self.disk.busy:
            self.disk.busy = True
            self.after(LEASE_DURATION, self.expire)
            self.send(sender, "OK", at=at)

    def expire(self):
        self.disk.busy = False

    def on_ok(self, sender, at):
        left = at + RENEW_DEADLINE - time.monotonic()
        if left > 0:
            self.leader = self.id
            self.after(left, self.stop)

    def stop(self):
        self.leader = None
