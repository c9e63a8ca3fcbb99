# SPDX-License-Identifier: GPL-3.0-or-later
"""Applies a sequence of actions whose effects may overlap to a running cluster: a conformance case, or a random one.

Each random action is drawn from those that are possible at its time. So a seed repeats its sequence only as far as
the elections have the same winners.
"""

import random
import signal
import subprocess
import threading
import time
from contextlib import suppress
from itertools import combinations, permutations

from cluster import MEMBERS, SPARE
from faults import GRACE_SECONDS
from network import CUTS, links
from polling import UNAVAILABLE, wait_for

WEIGHTS = {"stop": 3, "kill": 3, "pause": 3, "start": 7, "transfer": 2, "add": 1.5, "remove": 1.5}
PARTITION_WEIGHTS = {"stop": 2, "kill": 2, "pause": 2, "start": 7, "isolate": 2, "cut": 2, "cut-one-way": 2, "heal": 5}
ORDERLY_EVERY = 5  # Chance alone would rarely give a sequence with only orderly restarts.
# Chance rarely leaves a lasting cut that is logged. So two seeds in three end with these repairs and a cut.
FINAL_REPAIRS = (None, ("heal", "start"), ("heal",))
LONGEST_BACKOFF = 30.0  # Seconds between two attempts to connect. The logs may end at any point between two of them.
LEADER_SHARE = 0.5
HASTY_SHARE = 0.35  # Of the actions that follow the previous one before a timeout can expire.

# The conformance cases. Each action hits a whole host, named by its role before the first action.
CASES = {
    "kill-leader": [("kill", "leader")],
    "kill-leader-restart": [("kill", "leader"), ("start", "leader")],
    "kill-follower": [("kill", "follower")],
    "kill-follower-restart": [("kill", "follower"), ("start", "follower")],
    "stop-leader": [("stop", "leader")],
    "freeze-leader": [("pause", "leader")],
    "kill-majority": [("kill", "follower"), ("kill", "leader")],
    "kill-majority-restart": [("kill", "follower"), ("kill", "leader"), ("start", "follower")],
}

# These are for the systems whose members vote. A pause ends by itself, and "hang" is one that lasts to the end.
QUORUM_CASES = {
    **{f"{first}-follower-{second}-leader": [(first, "follower"), (second, "leader")]
       for first in ("kill", "hang") for second in ("stop", "hang", "pause")},
    "hang-follower": [("hang", "follower")],
    "isolate-follower": [("isolate", "follower")],
    "isolate-follower-heal": [("isolate", "follower"), ("heal", "follower")],
}
CASES |= QUORUM_CASES


class Sequence:
    def __init__(self, cluster, observer, seed, partitions=False):
        """With `partitions`, a random sequence has at least one of CUTS, and no transfer or change of members."""
        self.actions = []
        self.aliases = {member: cluster.aliases(member) for member in MEMBERS}
        self._cluster = cluster
        self._observer = observer
        self._random = random.Random(f"{type(cluster).__name__} {seed}")
        self._orderly = seed % ORDERLY_EVERY == 0 and not partitions
        self._partitions = partitions
        self._final_repairs = FINAL_REPAIRS[seed % len(FINAL_REPAIRS)] if partitions else None
        self._broken = set()  # The links that are cut.
        self._members = list(MEMBERS)
        self._pauses = {}  # Maps a process to the timer that resumes it.

    def play(self, case=None):
        """Plays one of CASES, or else draws the actions from the seed."""
        if case:
            self._follow(CASES[case])
        elif self._orderly:
            self._restart_in_turn()
        else:
            count = self._random.randint(3, 6)
            cut_by = self._random.randrange(count - 1) if self._partitions else None
            for index in range(count):
                must_cut = index == cut_by and not any(action["kind"] in CUTS for action in self.actions)
                self._apply(*self._draw(must_cut))
                self._wait()
        for timer in self._pauses.values():
            timer.join()
        if self._final_repairs:
            self._repair()
            self._cut_for_good()
        if self._partitions:
            time.sleep(self._random.uniform(0, LONGEST_BACKOFF))
        time.sleep(self._cluster.durations[1] + self._cluster.timeout)
        for action in self.actions:
            if action["kind"] == "hang":
                action.update(kind="pause", end=time.time())

    def _follow(self, steps: list[tuple[str, str]]) -> None:
        """Leaves enough time for a failover after each action."""
        leader, duration = wait_for("a leader", self._observer.stable_leader), self._cluster.durations[1]
        roles = {"leader": leader, "follower": self._random.choice([other for other in MEMBERS if other != leader])}
        for index, (kind, role) in enumerate(steps):
            time.sleep(duration if index else 0)
            self._apply(kind, self._host(roles[role]), duration=duration)
            if kind == "start":
                wait_for("the member to start", lambda: self._cluster.probe(roles[role]))

    def _restart_in_turn(self):
        processes = sorted(process for member in MEMBERS for process in self._host(member))
        for process in self._random.sample(processes, self._random.randint(2, 3)):
            self._apply("stop", [process])
            self._wait()
            self._apply("start", [process])
            wait_for("a healthy cluster",
                     lambda: (leader := self._observer.stable_leader()) and self._cluster.healthy(leader))

    def _repair(self):
        down = [process for member in MEMBERS for process in self._host(member) if not self._runs(process)]
        if self._broken:
            self._apply("heal", list(MEMBERS))
        if down and "start" in self._final_repairs:
            self._apply("start", down)
        time.sleep(2 * self._cluster.durations[0])

    def _cut_for_good(self):
        """Isolates a running member, or cuts a link that is in use: one to the store, or else one of the leader."""
        leader, stores = self._observer.leader(), self._cluster.lower_layers
        running = {host for host in self._cluster.hosts() if all(map(self._runs, self._host(host)))}
        choices = {kind: [ends for ends in sites if running.issuperset(ends)
                          and (kind == "isolate" or set(ends) & set(stores or [leader]))]
                   for kind, sites in self._possible_cuts().items()}
        if kinds := [kind for kind in CUTS if choices[kind]]:
            kind = self._random.choice(kinds)
            self._apply(kind, self._random.choice(choices[kind]))

    def _possible_cuts(self):
        """Maps each of CUTS to the targets with which it breaks a further link. A store opens no connections."""
        hosts = self._cluster.hosts()
        sites = {"isolate": combinations(hosts, 1), "cut": combinations(hosts, 2),
                 "cut-one-way": permutations(MEMBERS, 2)}
        return {kind: [list(ends) for ends in sites[kind] if links(kind, ends, hosts) - self._broken] for kind in CUTS}

    def _wait(self):
        timeout = self._cluster.timeout
        hasty = self._random.random() < HASTY_SHARE
        time.sleep(self._random.uniform(*((0.2, timeout) if hasty else (timeout, self._cluster.durations[1]))))

    def _runs(self, process):
        return self._cluster.processes[process].running

    def _answers(self, process):
        return self._runs(process) and not (process in self._pauses and self._pauses[process].is_alive())

    def _host(self, member):
        return self._cluster.processes_of(member)

    def _draw(self, must_cut):
        """Returns a kind of action and its targets: one process, all those of a member, or the hosts of a cut."""
        leader = self._observer.leader()
        hosts = [self._host(member) for member in self._members]
        groups = hosts + [[process] for host in hosts if len(host) > 1 for process in host]
        awake = [group for group in groups if all(map(self._answers, group))]
        choices = {"stop": awake, "pause": awake, "kill": [group for group in groups if all(map(self._runs, group))],
                   "start": [group for group in groups if not any(map(self._runs, group))]}
        if [leader] in awake and 2 * sum(host in awake for host in hosts) > len(hosts):
            if "transfer" in self._cluster.faults:
                choices["transfer"] = [host[:1] for host in hosts if host in awake and leader not in host]
            if self._cluster.resizable and SPARE not in self._cluster.processes:
                choices["add"] = [self._host(SPARE)]
            if self._cluster.resizable and len(hosts) >= len(MEMBERS):  # Monitors cannot remove the leader.
                choices["remove"] = [host for host in hosts if not (self._cluster.monitors and leader in host)]
        choices |= self._possible_cuts()
        if self._broken:
            choices["heal"] = [list(MEMBERS)]
        weights = PARTITION_WEIGHTS if self._partitions else WEIGHTS
        kinds = [kind for kind in (CUTS if must_cut else weights) if choices.get(kind)]
        kind = self._random.choices(kinds, [weights[kind] for kind in kinds])[0]
        at_leader = self._random.random() < LEADER_SHARE
        preferred = [group for group in choices[kind] if (leader in group) == at_leader]
        return kind, self._random.choice(preferred or choices[kind]), leader

    def _apply(self, kind, targets, leader=None, duration=None):
        action = {"kind": kind, "targets": targets, "start": time.time()}
        self.actions.append(action)
        try:
            if kind == "pause":
                self._pause(action, duration)
                return
            if kind == "stop":
                self._stop(targets)
            elif kind == "kill":
                for process in targets:
                    self._cluster.send(process, signal.SIGKILL)
                    self._cluster.processes[process].wait()
            elif kind == "hang":
                for process in targets:
                    self._cluster.send(process, signal.SIGSTOP)
            elif kind in CUTS:
                broken = links(kind, targets, self._cluster.network.hosts)
                self._cluster.network.cut(broken)
                self._broken |= broken
            elif kind == "heal":
                self._cluster.network.heal()
                self._broken.clear()
            elif kind == "start":
                for process in targets:
                    self._cluster.start(process)
            elif kind == "transfer":
                self._cluster.transfer(leader, targets[0])
            elif kind == "add":
                self.aliases[SPARE] = self._cluster.add(SPARE, leader, self._members)
                self._members.append(SPARE)
                self._observer.add(SPARE)
            else:
                self._remove(targets, leader)
        except UNAVAILABLE as error:
            action["error"] = str(error)
        action["end"] = time.time()

    def _pause(self, action, duration):
        duration = duration or self._random.uniform(0.5 * self._cluster.timeout, 1.3 * self._cluster.durations[1])
        action["end"] = action["start"] + duration
        for process in action["targets"]:
            self._cluster.send(process, signal.SIGSTOP)
            self._pauses[process] = threading.Timer(duration, self._cluster.send, (process, signal.SIGCONT))
            self._pauses[process].start()

    def _stop(self, targets):
        for process in targets:
            self._cluster.send(process, signal.SIGTERM)
        for process in targets:
            try:
                self._cluster.processes[process].wait(GRACE_SECONDS)
            except subprocess.TimeoutExpired:
                self._apply("kill", [process])

    def _remove(self, targets, leader):
        member = targets[0]
        others = [other for other in self._members if other != member]
        if self._cluster.monitors:  # They would discover a running member again.
            self._stop(targets)
        self._cluster.remove(member, leader, others)
        self._members = others
        with suppress(subprocess.TimeoutExpired):  # A member that learns of its removal exits.
            self._cluster.processes[member].wait(3 * self._cluster.timeout)
        self._stop(targets)
