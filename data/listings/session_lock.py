"""A lock on a store with sessions."""

import time

BASED_ON = "lease"
STORES = 1  # the node with the lowest id
ORDERED_LINKS = True  # as over TCP
LEASE_DURATION = 15  # a session's time to live
RENEW_DEADLINE = 10  # how long an answer counts
RETRY_PERIOD = 2, 2.4  # time between keep-alives
ROUTINE = "KEEPALIVE", "ALIVE"


class Candidate:
    """Change this class to match your code."""

    session = key = None
    connected = queued = first = False

    def poll(self):
        name = "KEEPALIVE" if self.session else "OPEN"
        self.ask(name, sent=time.monotonic())
        self.after(RETRY_PERIOD, self.poll)

    def on_opened(self, sender, session, sent):
        if self.session is None:
            self.session = session
            self.key = f"lock/{session}"
            self.on_alive(sender, session, sent)

    def on_alive(self, sender, session, sent):
        # The deadline counts from the request.
        left = sent + RENEW_DEADLINE - time.monotonic()
        if session == self.session and left > 0:
            self.connected = True
            self.after(left, self.disconnect)
            if not self.queued:
                # Create the key once, and wait.
                self.ask("CREATE", key=self.key)
            self.lead()

    def on_queued(self, sender, key):
        if self.is_mine(key):
            self.queued = True

    def on_first(self, sender, key):
        if self.is_mine(key):
            self.first = True
            self.lead()

    def is_mine(self, key):
        return key == self.key

    def lead(self):
        if self.first and self.connected:
            self.leader = self.id

    def disconnect(self):
        # The session may be gone: stop working.
        self.connected = False
        self.leader = None

    def on_expired(self, sender, session):
        if session == self.session:
            self.disconnect()
            self.queued = self.first = False
            self.session = self.key = None

    def shutdown(self):
        # Stop working first, and release then.
        if self.session:
            self.disconnect()
            self.ask("CLOSE")


class Store:
    """Sessions, and a queue of keys.

    OPEN       starts a session: OPENED.
    KEEPALIVE  extends it: ALIVE.
    CREATE     queues a key if it is new: QUEUED.
    READ       lists the queue: KEYS.
    WATCH      awaits one change after a revision,
               or with 0 from now on: CHANGED.
    DELETE     removes a key.
    CLOSE      ends the session and its keys.

    A key's owner gets FIRST when the key reaches
    the front, and again if it repeats CREATE.
    KEEPALIVE and CREATE get EXPIRED if their
    session has ended.
    """

    def load(self):
        if self.disk.sessions is None:
            self.disk.last_session = 0
            self.disk.sessions = {}  # id: node
            self.disk.queue = []  # (key, session)
            self.disk.revision = 1
        self.watchers = []
        self.deadlines = {}
        for session in self.disk.sessions:
            # A restart renews the session.
            self.extend(session)
        self.leader = self.owner()

    def on_open(self, sender, session, sent):
        self.disk.last_session += 1
        session = self.disk.last_session
        self.disk.sessions[session] = sender
        self.extend(session)
        self.send(sender, "OPENED",
                  session=session, sent=sent)

    def on_keepalive(self, sender, session, sent,
                     notified=None, watch=None):
        if self.check_session(sender, session):
            self.extend(session)
            self.send(sender, "ALIVE",
                      session=session, sent=sent)
            for key, owner in self.disk.queue[:1]:
                if owner == session and key != notified:
                    # Repeat the notice.
                    self.notify()
            if watch is not None:
                self.on_watch(sender, session, watch)

    def on_create(self, sender, session, key):
        if self.check_session(sender, session):
            self.send(sender, "QUEUED", key=key)
            if key not in dict(self.disk.queue):
                self.disk.queue.append((key, session))
                self.publish()
            if self.disk.queue[0] == (key, session):
                self.notify()

    def on_read(self, sender, session):
        keys = [key for key, _ in self.disk.queue]
        self.send(sender, "KEYS", keys=keys,
                  revision=self.disk.revision)

    def on_watch(self, sender, session, revision):
        now = self.disk.revision
        if revision == 0:
            self.send(sender, "WATCHING", revision=now)
        if 0 < revision < now:
            self.send(sender, "CHANGED", revision=now)
        elif sender not in self.watchers:
            self.watchers.append(sender)

    def on_delete(self, sender, session, key):
        self.remove(lambda entry: entry[0] == key)

    def on_close(self, sender, session):
        if session in self.disk.sessions:
            del self.disk.sessions[session]
            del self.deadlines[session]
            self.remove(lambda entry: entry[1] == session)
            self.set_timer()

    def check_session(self, sender, session):
        if session not in self.disk.sessions:
            self.send(sender, "EXPIRED", session=session)
        return session in self.disk.sessions

    def extend(self, session):
        now = time.monotonic()
        self.deadlines[session] = now + LEASE_DURATION
        self.set_timer()

    def set_timer(self):
        self.cancel(self.expire)
        if self.deadlines:
            end = min(self.deadlines.values())
            left = max(end - time.monotonic(), 0.001)
            self.after(left, self.expire)

    def expire(self):
        ends = self.deadlines
        self.on_close(self.id, min(ends, key=ends.get))

    def remove(self, matches):
        old = self.disk.queue
        self.disk.queue = [e for e in old if not matches(e)]
        if self.disk.queue != old:
            self.publish()
        if self.disk.queue[:1] != old[:1]:
            self.notify()

    def publish(self):
        self.disk.revision += 1
        for node in self.watchers:
            self.send(node, "CHANGED",
                      revision=self.disk.revision)
        self.watchers = []

    def notify(self):
        self.leader = self.owner()
        if self.leader is not None:
            key, _ = self.disk.queue[0]
            self.send(self.leader, "FIRST", key=key)

    def owner(self):
        if not self.disk.queue:
            return None
        _, session = self.disk.queue[0]
        return self.disk.sessions[session]


class Defaults:
    """Messages that a candidate may ignore."""

    def on_queued(self, sender, key):
        pass

    def on_first(self, sender, key):
        pass

    def on_keys(self, sender, keys, revision):
        pass

    def on_changed(self, sender, revision):
        pass


class Node(Candidate, Store, Defaults):
    """The client library.

    A real client resumes its watches when it
    reconnects. This one does with each KEEPALIVE,
    so a lost FIRST, WATCH or CHANGED is repeated.
    """

    notified = None  # the key of the last FIRST
    watched = None  # the revision of the watch

    def start(self):
        if self.id == min(self.ring):
            self.load()
        else:
            self.poll()

    def ask(self, name, **fields):
        """Sends a request within the session."""
        if name == "CREATE":
            self.notified = None
        elif name == "WATCH":
            self.watched = fields["revision"]
        elif name == "KEEPALIVE":
            fields.update(notified=self.notified,
                          watch=self.watched)
        self.send(min(self.ring), name,
                  session=self.session, **fields)

    def on_first(self, sender, key):
        self.notified = key
        super().on_first(sender, key)

    def on_watching(self, sender, revision):
        if self.watched == 0:
            self.watched = revision

    def on_changed(self, sender, revision):
        since = self.watched
        if since is not None and since < revision:
            self.watched = None
            super().on_changed(sender, revision)
