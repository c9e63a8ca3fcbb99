# SPDX-License-Identifier: GPL-3.0-or-later
"""Derives from the record of a random sequence who was down, who led, and why a leader was lost.

The logs only serve to excuse: they tell what no line shows, and which tenures were too brief for a poll.
"""

import re
from datetime import datetime, timezone
from math import inf
from typing import NamedTuple

import truth
from cluster import MEMBERS
from systems import SYSTEMS
from systems.sentinel import sentinel_port

CAUSES = {"stop": "shutdown", "kill": "crash", "pause": "stall", "remove": "removal", "transfer": "transfer"}
STAMPS = {r"\d{4}-\d\d-\d\dT[\d:]{8}\.\d+": "%Y-%m-%dT%H:%M:%S.%f",
          r"\d\d \w{3} \d{4} [\d:]{8}\.\d+": "%d %b %Y %H:%M:%S.%f"}
SIGNAL = re.compile(r"received signal|User requested shutdown")
MISSED = re.compile(r"EOF|connection refused|connection reset|\+sdown")


class Absence(NamedTuple):
    start: float
    end: float
    cause: str | None  # None if the process exited by itself, did not log its signal, or was killed as it stopped.


class Loss(NamedTuple):
    leader: str
    start: float
    end: float  # When the next tenure began.
    causes: set  # What was being done to the leader. Any one of these explains the loss.


def read_lines(path):
    """Returns the time and the text of each line that has a time."""
    return [(datetime.strptime(stamp[0], form).replace(tzinfo=timezone.utc).timestamp(), line)
            for line in path.read_text().splitlines()
            for pattern, form in STAMPS.items() if (stamp := re.search(pattern, line[:60]))]


def end_of(run):
    return min(run.get(event, inf) for event in ("stopped", "killed", "exited"))


class Oracle:
    def __init__(self, recording, lines):
        """`lines` maps each process to the result of read_lines()."""
        self.recording = recording
        self.system = SYSTEMS[recording["system"]]
        self.last_line = max(time for log in lines.values() for time, _ in log)
        self._lines = lines
        self._actions = recording["actions"]
        self._tenures = truth.tenures(recording["observations"])
        self._aliases = dict(recording["aliases"])
        if self.system.monitors:
            for member in recording["aliases"]:
                self._aliases[self._voter(member)] = [f"127.0.0.1{mark}{sentinel_port(member)}" for mark in ": "]

    def process(self, name):
        """Returns the process that a diagnosis calls `name`, or else `name`."""
        return next((process for process, aliases in self._aliases.items() if name in aliases), name)

    def absences(self, process):
        runs = self.recording["runs"].get(process, [])
        found = []
        for run, restart in zip(runs, [run["started"] for run in runs[1:]] + [inf]):
            if (start := end_of(run)) == inf:
                continue
            if "killed" in run:
                cause = None if "stopped" in run else "crash"
            else:
                cause = "shutdown" if self._logs_signal(process, start, restart) else None
            found.append(Absence(start, restart, cause))
        return found

    def lifetimes(self, process):
        """Yields the periods in which `process` ran, each from its first line."""
        for run in self.recording["runs"].get(process, []):
            if times := [time for time, _ in self._lines[process] if run["started"] <= time <= end_of(run)]:
                yield times[0], min(end_of(run), self.recording["end"])

    def pauses(self, process):
        """A kill ends a pause."""
        return [(action["start"], min([action["end"]] + [gone.start for gone in self.absences(process)
                                                         if gone.start > action["start"]]))
                for action in self._actions if action["kind"] == "pause" and process in action["targets"]]

    def voters(self, time):
        members = set(MEMBERS)
        for action in self._actions:
            member, done = action["targets"][0], inf if "error" in action else action["end"]
            if action["kind"] == "add" and done < time:
                members.add(member)
            elif action["kind"] == "remove":  # A leader that removes itself may exit before it answers.
                exits = [gone.start for gone in self.absences(member) if action["start"] <= gone.start <= action["end"]]
                if min([done, *exits]) < time:
                    members.discard(member)
        return sorted(map(self._voter, members))

    def time_without_majority(self, start, end):
        """Returns for how many seconds of a period at least half of the voters were down or paused."""
        away = {process: self.pauses(process) + [gone[:2] for gone in self.absences(process)]
                for process in self.recording["runs"]}
        changes = [time for periods in away.values() for period in periods for time in period]
        changes += [action["end"] for action in self._actions]
        times = sorted(time for time in (start, end, *changes) if start <= time <= end)

        def lacks_majority(time):
            missing = [any(since <= time < until for since, until in away[voter]) for voter in self.voters(time)]
            return 2 * sum(missing) >= len(missing)

        return sum(later - time for time, later in zip(times, times[1:]) if lacks_majority((time + later) / 2))

    def losses(self):
        """Includes each pause of a leader that kept its role, because its peers may have missed it."""
        found = []
        for tenure, successor in zip(self._tenures, [later.start for later in self._tenures[1:]] + [inf]):
            acting = [action for action in self._actions if self._may_end(action, tenure)]
            start = min([tenure.end] + [action["start"] for action in acting])
            if start < inf:
                found.append(Loss(tenure.leader, start, successor, {CAUSES[action["kind"]] for action in acting}))
            found += [Loss(tenure.leader, *pause, {"stall"}) for pause in self.pauses(tenure.leader)
                      if tenure.start <= pause[0] < start]
        return found

    def elections(self):
        """Returns the time and the winner of each election, and whether a poll saw the tenure."""
        logged = [(entry["time"], entry["member"]) for entry in self.recording["logged_elections"]]
        logged += [(time, self.process(line.split()[-1]))
                   for log in self._lines.values() for time, line in log if "+switch-master" in line]
        return sorted([(tenure.start, tenure.leader, True) for tenure in self._tenures]
                      + [(time, member, False) for time, member in logged])

    def is_orderly(self):
        """Returns whether processes were only stopped and started again, one at a time and each once."""
        stops = [action["targets"] for action in self._actions[::2]]
        done = [(action["kind"], action["targets"]) for action in self._actions]
        return (done == [(kind, targets) for targets in stops for kind in ("stop", "start")]
                and all(len(self.absences(process)) <= 1 for process in self.recording["runs"]))

    def lasting_absences(self):
        """Yields each voter that stays down, and since when, if a line shows it and a surviving voter logs on."""
        voters = self.voters(inf)
        down = {voter: gone.start for voter in voters for gone in self.absences(voter) if gone.end == inf}
        for voter, since in down.items():
            exited = self.recording["runs"][voter][-1].get("exited", since)
            later = [line for other in voters if other not in down
                     for time, line in self._lines[other] if time > exited]
            missed = any(MISSED.search(line) and alias in line for line in later for alias in self._aliases[voter])
            if missed or (later and self._logs_signal(voter, since, inf)):
                yield voter, since

    def _voter(self, member):
        return self.system.processes_of(member)[-1]

    def _logs_signal(self, process, start, end):
        rounded = start - 0.001
        return any(rounded <= time < end and SIGNAL.search(line) for time, line in self._lines[process])

    def _may_end(self, action, tenure):
        if action["kind"] == "transfer":
            aimed = action["start"] >= tenure.start
        else:
            aimed = action["kind"] in CAUSES and tenure.leader in action["targets"] and action["end"] >= tenure.start
        # A leader that still leads a timeout after it was resumed has survived its pause.
        delay = self.system.timeout * (1 if action["kind"] == "pause" else 2)
        return aimed and action["start"] <= tenure.end <= action["end"] + delay
