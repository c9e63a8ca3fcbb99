# SPDX-License-Identifier: GPL-3.0-or-later
"""Judges the logs in the JSON of a run by the task of raft-log. It shares no code with the grader."""

COMMIT_TIME = 4_000_000


class Logs:
    """Follows the events of an oracle.Run, and adds to its broken rules."""

    def __init__(self, run):
        self.run = run
        self.logs = {node: [] for node in run.ring}
        self.commits = dict.fromkeys(run.ring, 0)
        self.committed = []  # (the committer's term, its entries, the time)
        self.writes = {}  # The number of each write to a leader -> its time, node, entry and acceptance.
        self.writing = None

    def apply(self, event):
        kind, node, time = event["kind"], event.get("node"), event["time_us"]
        if kind == "write" and self.run.leaders.get(node) == node:
            self.writing = self.writes[event["write"]] = {"time": time, "node": node, "entry": None, "accepted": False}
        elif kind == "accept":
            self.writes[event["write"]]["accepted"] = True
        elif kind == "crash":
            self.commits[node] = 0
        elif kind == "log":
            log = self.logs[node] = [term for term, count in event["log_terms"] for _ in range(count)]
            if self.writing and (self.writing["node"], self.writing["time"]) == (node, time):
                self.writing["entry"], self.writing = (len(log), log[-1]), None
        elif kind == "commit":
            self.commits[node] = event["safe_entries"]
            self.committed.append((self.run.terms[node], self.logs[node][:event["safe_entries"]], time))

    def has(self, node, entry):
        return entry is not None and self.logs[node][entry[0] - 1:entry[0]] == [entry[1]]

    def is_committed(self, write):
        return all(self.has(node, write["entry"]) and self.commits[node] >= write["entry"][0]
                   for node in self.run.majority())

    def list_broken(self):
        """Yields the rules that are broken at the end of the run."""
        run, logs = self.run, self.logs.values()
        leaders = [node for node, leader in run.leaders.items() if leader == node]
        if any(a[i] == b[i] and a[:i] != b[:i] for a in logs for b in logs for i in range(min(len(a), len(b)))):
            yield "log-matching"
        for term, entries, time in self.committed:
            copies = [sum(self.has(node, entry) for node in run.ring) for entry in enumerate(entries, 1)]
            if time == run.end and 2 * min(copies) <= len(run.ring):
                yield "commit-majority"
            if any(run.terms[node] > term and self.logs[node][:len(entries)] != entries for node in leaders):
                yield "leader-completeness"
        for write in self.writes.values():
            if write["accepted"] and any(node != write["node"] and not self.has(node, write["entry"])
                                         for node in leaders):
                yield "writes"
        settled = run.fault["time_us"] + run.settling
        if run.majority() and run.is_settled():
            new = [write for write in self.writes.values()
                   if write["time"] >= run.fault["time_us"] and write["node"] in run.majority()]
            due = [write for write in new
                   if write["time"] >= settled and (write["time"] < run.end - COMMIT_TIME or not write["entry"])]
            if not any(map(self.is_committed, new)) or not all(map(self.is_committed, due)):
                yield "progress"
