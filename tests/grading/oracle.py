# SPDX-License-Identifier: GPL-3.0-or-later
"""Judges the JSON of a run by the literal text of a task. It shares no code with the grader."""

import re

import log_oracle

SECOND = 1_000_000
SETTLING = {"bully": 5 * SECOND, "ring": 10 * SECOND, "raft": 15 * SECOND, "chang-roberts": 5 * SECOND,
            "raft-log": 20 * SECOND}
SIZES = {"bully": range(2, 8), "ring": range(2, 8), "raft": range(3, 6), "chang-roberts": range(2, 13),
         "raft-log": range(3, 6)}

# What a failure of each check must show at the end of its run. An exception fails any check.
SHOWS = {
    "bully": [{"highest"}] * 4 + [{"budget"}, {"usurper"}],
    "ring": [{"highest"}] * 4 + [{"budget"}, {"neighbor"}],
    "raft": [{"agreed"}] * 3 + [{"term-order", "term-leader", "stale-leader"}, {"minority"}] + [{"term-leader"}] * 2,
    "chang-roberts": [{"highest"}, {"two-leaders"}, {"successor"}, {"worst-case"}, {"best-case"}],
    "raft-log": [{"agreed", "progress"}] * 2 + [
        {"progress"}, {"leader-completeness", "commit-majority", "log-matching", "writes", "term-leader"},
        {"commit-majority", "log-matching", "term-leader"}, {"leader-completeness", "term-leader", "stale-leader"}],
}


class Run:
    """The state after all events, and the rules that are broken at its end."""

    def __init__(self, assignment, lines):
        self.settling = SETTLING[assignment]
        self.ring = lines[0].get("ids") or list(range(1, lines[0]["nodes"] + 1))
        self.end = lines[-1]["time_us"]
        self.leaders = dict.fromkeys(self.ring)  # This has the live nodes only.
        self.sides = dict.fromkeys(self.ring, 0)
        self.terms = dict.fromkeys(self.ring, 0)
        self.back_at = {}
        self.cut_off_at = {}
        self.winners = {}
        self.settled_on = None
        self.fault = {"kind": "boot", "time_us": 0}
        self.is_single = False
        self.is_held = False
        self.messages = 0
        self.all_messages = 0
        self.delays = set()
        self.broken = {}  # For each rule, when it was first broken.
        logs = log_oracle.Logs(self)
        for event in lines[1:-1]:
            self.apply(event)
            logs.apply(event)
        self.judge_end()
        if assignment == "raft-log":
            self.broken.update(dict.fromkeys(logs.list_broken(), self.end))

    def majority(self):
        for side in set(self.sides.values()):
            members = [node for node in self.leaders if self.sides[node] == side]
            if 2 * len(members) > len(self.ring):
                return members
        return []

    def may_skip(self, node, time):
        return node not in self.leaders or self.back_at.get(node, -self.settling - 1) >= time - self.settling

    def are_neighbors(self, one, other, time):
        low, high = sorted((self.ring.index(one), self.ring.index(other)))
        ways = self.ring[low + 1:high], self.ring[high + 1:] + self.ring[:low]
        return any(all(self.may_skip(node, time) for node in way) for way in ways)

    def apply_fault(self, event):
        kind, node, time = event["kind"], event.get("node"), event["time_us"]
        if kind == "crash":
            del self.leaders[node]
        elif kind == "recover":
            self.leaders[node] = None
            self.back_at[node] = time
        elif kind == "heal":
            self.sides = dict.fromkeys(self.ring, 0)
        elif kind == "hold":
            self.is_held = event["on"]
        elif kind == "group":
            self.sides[node] = event["group"]
        if kind != "group":
            self.is_single = time - self.fault["time_us"] >= self.settling
            self.fault, self.messages, self.settled_on = event, 0, None
        if kind != "group" or node == max(self.ring):
            self.cut_off_at = {other: self.cut_off_at.get(other, time) for other in self.ring if self.is_cut_off(other)}

    def is_cut_off(self, node):
        reached = {node} | {other for other in self.leaders if self.sides[other] == self.sides[node]}
        return 2 * len(reached) <= len(self.ring)

    def apply(self, event):
        kind, node, time = event["kind"], event.get("node"), event["time_us"]
        if time > self.fault["time_us"] + self.settling and self.settled_on is None and self.majority():
            self.settled_on = self.leaders[self.majority()[0]]
        if kind in ("crash", "recover", "partition", "group", "heal", "hold") and "exception" not in self.broken:
            self.apply_fault(event)
        elif kind == "error":
            self.broken.setdefault("exception", time)
        elif kind == "send":
            self.delays.add(event["delay_us"])
            self.messages += event["message"] != "HEARTBEAT"
            if self.is_single and self.messages > 6 * len(self.ring) ** 2:
                self.broken.setdefault("budget", time)
            if not self.are_neighbors(node, event["peer"], time):
                self.broken.setdefault("neighbor", time)
            self.judge_ring_message(node, event["peer"], time)
        elif kind == "term":
            if event["term"] < self.terms[node]:
                self.broken.setdefault("term-order", time)
            self.terms[node] = event["term"]
        elif kind == "vote":
            if self.terms.get(event["vote"], self.terms[node]) < self.terms[node]:
                self.broken.setdefault("stale-leader", time)
        elif kind == "leader":
            self.leaders[node] = event["leader"] if event["leader"] in self.ring else None
            if self.terms.get(event["leader"], self.terms[node]) < self.terms[node]:
                self.broken.setdefault("stale-leader", time)
            if event["leader"] == node:
                self.take_lead(node, time)

    def judge_ring_message(self, node, peer, time):
        n = len(self.ring)
        self.all_messages += 1
        if self.all_messages > n * (n + 1) // 2 + n:
            self.broken.setdefault("worst-case", time)
        if self.all_messages > 3 * n - 1 and self.ring == sorted(self.ring):
            self.broken.setdefault("best-case", time)
        if peer != self.ring[(self.ring.index(node) + 1) % n]:
            self.broken.setdefault("successor", time)

    def take_lead(self, node, time):
        if sum(leader == other for other, leader in self.leaders.items()) > 1:
            self.broken.setdefault("two-leaders", time)
        if self.is_single and self.fault["kind"] == "crash" and node != max(self.leaders):
            self.broken.setdefault("usurper", time)
        if self.winners.setdefault(self.terms[node], node) != node:
            self.broken.setdefault("term-leader", time)
        if self.cut_off_at.get(node, time) <= time - SECOND:
            self.broken.setdefault("minority", time)

    def is_settled(self):
        """No program can meet a deadline while its messages and timers are held."""
        return not self.is_held and self.end >= self.fault["time_us"] + self.settling

    def judge_end(self):
        if not self.is_settled():
            return
        if any(leader != max(self.leaders) for leader in self.leaders.values()):
            self.broken["highest"] = self.end
        choices = {self.leaders[node] for node in self.majority()}
        if choices and (len(choices) > 1 or not choices <= set(self.majority())
                        or self.settled_on not in (None, *choices)):
            self.broken["agreed"] = self.end


def confirm(assignment, number, reason, lines):
    """Asserts that a run stays within the task's assumptions, and breaks its check when the reason says so."""
    run = Run(assignment, lines)
    rules = SHOWS[assignment][number - 1] | {"exception"}
    assert len(run.ring) in SIZES[assignment], run.ring
    if reason.startswith(("Model checker", "Random walk")):
        assert rules & set(run.broken), (reason, run.broken)
        return
    assert all(40_000 <= delay <= 70_000 for delay in run.delays), run.delays
    assert any(run.broken.get(rule) == run.end for rule in rules), (reason, run.broken, run.end)
    assert 0 <= run.end - round(float(re.match(r"At ([\d.]+) s", reason)[1]) * SECOND) < 1000, (reason, run.end)
    if "exception" in run.broken:
        return
    assert {int(node) for node in re.findall(r"node (\d+)", reason)} <= set(run.ring), (reason, run.ring)
    for node, leader in re.findall(r"node (\d+) (?:still )?follows node (\d+)", reason):
        assert run.leaders[int(node)] == int(leader), reason
    for node in re.findall(r"node (\d+) has no leader", reason):
        assert run.leaders[int(node)] is None, reason
    for highest in re.findall(r"(\d+), the highest live", reason):
        assert max(run.leaders) == int(highest), reason
