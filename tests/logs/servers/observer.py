# SPDX-License-Identifier: GPL-3.0-or-later
"""Polls the API of each member, and records every change of its role. It never reads a log."""

import threading
import time

from polling import UNAVAILABLE

TICK = 0.05


class Observer:
    """A role is "leader", "follower" (any member that denies leading), "down" or "silent" (running, but no answer)."""

    def __init__(self, cluster):
        self.observations = []
        self.delays = []  # The periods in which a thread woke late, or a server was slow to answer.
        self._cluster = cluster
        self._latest = {}
        self._stopping = threading.Event()
        self._threads = [threading.Thread(target=self._watch, args=(member,), daemon=True)
                         for member in cluster.members]
        self._threads.append(threading.Thread(target=self._watch_load, daemon=True))

    def __enter__(self):
        for thread in self._threads:
            thread.start()
        return self

    def __exit__(self, *exception):
        self._stopping.set()
        for thread in self._threads:
            thread.join()

    def add(self, member):
        self._threads.append(threading.Thread(target=self._watch, args=(member,), daemon=True))
        self._threads[-1].start()

    def leader(self):
        """Returns the member with the newest claim to lead, or None."""
        claims = [seen for seen in list(self._latest.values()) if seen["role"] == "leader"]
        return max(claims, key=lambda seen: (seen["term"] or 0, seen["time"]))["member"] if claims else None

    def stable_leader(self):
        """Returns the leader if the others follow and nothing has changed for the cluster's quiet period."""
        latest = list(self._latest.values())
        if sorted(seen["role"] for seen in latest) != ["follower"] * (len(self._cluster.members) - 1) + ["leader"]:
            return None
        if time.time() - max(seen["time"] for seen in latest) < self._cluster.quiet_period:
            return None
        return next(seen["member"] for seen in latest if seen["role"] == "leader")

    def _watch_load(self):
        before = time.time()
        while not self._stopping.wait(TICK):
            now = time.time()
            if now - before > 2 * TICK:
                self.delays.append((before, now))
            before = now

    def _watch(self, member):
        while not self._stopping.wait(self._cluster.poll_interval):
            try:
                asked = time.time()
                leads, term = self._cluster.probe(member)
                if time.time() - asked > TICK:
                    self.delays.append((asked, time.time()))
                role = "leader" if leads else "follower"
            except UNAVAILABLE:
                role, term = "silent" if self._cluster.processes[member].running else "down", None
            previous = self._latest.get(member)
            if previous is None or (previous["role"], previous["term"]) != (role, term):
                self._latest[member] = {"time": time.time(), "member": member, "role": role, "term": term}
                self.observations.append(self._latest[member])
