# SPDX-License-Identifier: GPL-3.0-or-later
"""Derives from the record of a sequence who was down, who led, and why a leader was lost.

The logs only serve to excuse: they tell what no line shows, and which tenures were too brief for a poll.
"""

import re
from datetime import datetime, timezone
from math import inf
from pathlib import Path
from typing import NamedTuple

import truth
from cluster import MEMBERS
from labels import timestamp
from network import CUTS, links
from systems import SYSTEMS
from systems.sentinel import sentinel_port

CAUSES = {"stop": "shutdown", "kill": "crash", "pause": "stall", "remove": "removal", "transfer": "transfer"}
ISO_STAMP = re.compile(r"\d{4}-\d\d-\d\d[T ][\d:]{8}[.,]\d+")
REDIS_STAMP = re.compile(r"\d\d \w{3} \d{4} [\d:]{8}\.\d+")
KLOG_STAMP = re.compile(r"[IWEF](\d\d)(\d\d) ([\d:]{8}\.\d+)")


class Absence(NamedTuple):
    start: float  # The signal, or else the exit.
    end: float  # The next start.
    cause: str | None  # None if the process exited by itself, was stopped as it started, or was killed as it stopped.
    exited: float
    back: float  # The first line of a later process.
    ready: float  # The first answer of a later process. A monitor is not polled, so its first line counts.
    proven: bool  # Whether the processes before and after it both came up.
    optional: bool = False  # Whether a report may count it or not: no poll saw it, or only the database was down.


class Loss(NamedTuple):
    leader: str
    start: float
    end: float  # When the next tenure began.
    causes: set  # What was being done to the leader. Any one of these explains the loss.
    stopped: float  # By when the leader had certainly stopped acting.
    successor: str | None


def line_time(line: str, year: str) -> float | None:
    if stamp := KLOG_STAMP.match(line):
        moment = datetime.fromisoformat("{}-{}-{} {}".format(year, *stamp.groups()))
    elif stamp := ISO_STAMP.search(line, 0, 60):
        moment = datetime.fromisoformat(stamp[0])
    elif stamp := REDIS_STAMP.search(line, 0, 60):
        moment = datetime.strptime(stamp[0], "%d %b %Y %H:%M:%S.%f")
    else:
        return None
    return moment.replace(tzinfo=timezone.utc).timestamp()


def read_lines(path, year):
    """Returns the time and the text of each line that has a time."""
    return [(time, line) for line in path.read_text(errors="replace").splitlines() if (time := line_time(line, year))]


def load(folder: Path, recording: dict) -> "Oracle":
    """Takes the recording of a sequence or of faults."""
    if "actions" not in recording:
        recording = truth.as_sequence(recording)
    year = timestamp(recording["end"])[:4]
    return Oracle(recording, {process: read_lines(folder / f"{process}.log", year) for process in recording["runs"]})


def end_of(run):
    return min(run.get(event, inf) for event in ("stopped", "killed", "exited"))


class Oracle:
    def __init__(self, recording, lines):
        """`lines` maps each process to the result of read_lines()."""
        self.recording = recording
        self.system = SYSTEMS[recording["system"]]
        self.processes = [process for process in recording["runs"] if process not in self.system.lower_layers]
        self.last_line = max(time for process in self.processes for time, _ in lines[process])
        self._lines = lines
        self._actions = recording["actions"]
        self._tenures = truth.tenures(recording["observations"])
        self._aliases = dict(recording["aliases"])
        self._absences = {process: self._find_absences(process) for process in recording["runs"]}
        if self.system.monitors:
            for member in recording["aliases"]:
                self._aliases[self._voter(member)] = [f"127.0.0.1{mark}{sentinel_port(member)}" for mark in ": "]

    def process(self, name):
        """Returns the process that a diagnosis calls `name`, or else `name`."""
        return next((process for process, aliases in self._aliases.items() if name in aliases), name)

    def host(self, name):
        """Returns the member on whose host the process or the address `name` is, or else `name`."""
        return next((member for member in MEMBERS if self.process(name) in self.system.processes_of(member)
                     or name in [f"127.0.0.1:{port}" for port in self.system.ports(member)]), name)

    def cuts(self, one, other):
        """Yields the periods in which the link between two hosts was cut in either direction."""
        yield from self.directed_cuts(one, other)
        yield from self.directed_cuts(other, one)

    def directed_cuts(self, source, target):
        """Yields the periods in which the connections that `source` opens to `target` were cut."""
        return ((action["start"], end) for action, pairs, end in self._cuts() if (source, target) in pairs)

    def lasting_cuts(self):
        """Yields each cut that was never healed, and its pairs of a source and a destination."""
        return ((action, pairs) for action, pairs, end in self._cuts() if end == inf)

    def complaints(self, source: str, peer: str, since: float) -> list[float]:
        """Returns when the processes on the host `source` that still run logged that they cannot reach `peer`."""
        if source in self.system.lower_layers:
            return []
        pattern = re.compile(self.system.complaint_about(peer, self.recording["aliases"].get(peer, [])))
        runs = {process: self.recording["runs"][process][-1] for process in self.system.processes_of(source)}
        return sorted(time for process, run in runs.items() if end_of(run) == inf for time, line in self._lines[process]
                      if time >= max(since, run["started"]) and pattern.search(line))

    def lasting_complaints(self, source: str, peer: str, since: float) -> list[float]:
        """Returns those complaints that no absence or pause of either host explains."""
        returns = [gone.ready for process in self.system.processes_of(peer) for gone in self.absences(process)]
        returns += [end for host in (source, peer) for process in self.system.processes_of(host)
                    for _, end in self.pauses(process)]
        return self.complaints(source, peer, max([since, *(time + self.system.timeout for time in returns)]))

    def logs_between(self, host: str, start: float, end: float) -> bool:
        return any(start < time < end for process in self.system.processes_of(host) for time, _ in self._lines[process])

    def last_change(self) -> float:
        """Returns when a poll last saw any member change its role."""
        return max(seen["time"] for seen in self.recording["observations"])

    def logs_trouble(self, start, end):
        return any(start <= time <= end and re.search(self.system.trouble_line, line)
                   for process in self.processes for time, line in self._lines[process])

    def absences(self, process):
        return self._absences.get(process, [])

    def down_during(self, start: float, end: float) -> set[str]:
        return {process for process in self.processes for gone in self.absences(process)
                if gone.start <= end and gone.back >= start}

    def leaders_during(self, start: float, end: float) -> set[str]:
        leaders = {tenure.leader for tenure in self._tenures if tenure.start <= end and tenure.end >= start}
        # A master stays one without its monitors, though the poll then finds nobody to confirm it.
        last = self._tenures[-1].leader
        return leaders | ({last} - self.down_during(start, start) if self.system.monitors else set())

    def leader_at_end(self) -> str | None:
        """A holder that wakes from a freeze can take back a lock that its successor has given up, in its old term."""
        if self._tenures[-1].end == inf:
            return self._tenures[-1].leader
        roles = {seen["member"]: seen["role"] for seen in self.recording["observations"] if self.system.lower_layers}
        return next((member for member, role in roles.items() if role == "leader"), None)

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

    def time_without_majority(self, start, end, starting=False):
        """Returns for how many seconds of a period at least half of the voters were down, paused or `starting`."""
        if self.system.lower_layers:  # A lock needs no majority of its contenders.
            return 0
        away = {process: self.pauses(process) + [(gone.start, gone.ready if starting else gone.end)
                                                 for gone in self.absences(process)]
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
        for tenure, later in zip(self._tenures, [*self._tenures[1:], truth.Tenure(None, inf)]):
            acting = [action for action in self._actions if self._may_end(action, tenure)]
            start = min([tenure.end] + [action["start"] for action in acting])
            halts = [action["start"] for action in acting
                     if action["kind"] == "kill" or (action["kind"] == "pause" and action["end"] >= tenure.end)]
            if halts and max(halts) - min(halts) < self.system.timeout:
                halts = [max(halts)]  # No line shows a pause that a kill ends before any peer has timed out.
            if start < inf:
                found.append(Loss(tenure.leader, start, later.start, {CAUSES[action["kind"]] for action in acting},
                                  min([tenure.end, *halts]), later.leader))
            found += [Loss(tenure.leader, *pause, {"stall"}, pause[1], tenure.leader)
                      for pause in self.pauses(tenure.leader) if tenure.start <= pause[0] < start]
        return found

    def outage(self, loss: Loss, successor: str | None) -> tuple[float, float]:
        """Returns the least and the most seconds that the outage after `loss` can have lasted.

        A leader without a majority may count as lost before it steps down. If a report names another `successor` than
        the polls, that one's tenure was brief, and may have begun at any time.
        """
        unsupported = self.time_without_majority(loss.start - 2 * self.system.timeout, loss.start, starting=True)
        end = loss.end if loss.successor else self.last_line
        if loss.successor == loss.leader and self.time_without_majority(end, end + 0.001) > 0:
            unsupported += self.time_without_majority(end, self.last_line)  # It has resumed without a majority.
        won = min([end] + [time for time in self._victories(loss.successor) if time > loss.start])
        shortest = max(0, won - loss.stopped) if successor == loss.successor else 0
        return shortest, max(0, end - loss.start) + unsupported

    def resolution(self, loss: Loss) -> float:
        """Returns the seconds by which a poll may lag: its interval, and the delays that the observer measured."""
        delays = [end - start for start, end in self.recording["delays"]
                  if start <= loss.end and end >= loss.end - self.system.timeout]
        return 2 * self.system.poll_interval + max(delays, default=0)

    def elections(self):
        """Returns the time and the winner of each election, and whether a poll saw the tenure."""
        logged = [(entry["time"], entry["member"]) for entry in self.recording["logged_elections"]]
        logged += [(time, member) for member in self.recording["aliases"] for time in self._victories(member)]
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
            later = [(time, line) for other in voters if other not in down
                     for time, line in self._lines[other] if time > exited]
            missed = any(self._misses(voter, line, time - exited) for time, line in later)
            if missed or (later and self._logs_signal(voter, since, inf)):
                yield voter, since

    def _cuts(self):
        """Yields the action of each cut, its links, and when it was healed."""
        for index, action in enumerate(self._actions):
            if action["kind"] in CUTS:
                heals = (later["end"] for later in self._actions[index:] if later["kind"] == "heal")
                yield action, links(action["kind"], action["targets"], self.system.hosts()), next(heals, inf)

    def _find_absences(self, process: str) -> list[Absence]:
        runs = self.recording["runs"][process]
        lines = [time for time, _ in self._lines[process]]
        answers = [seen["time"] for seen in self.recording["observations"]
                   if seen["member"] == process and seen["role"] in ("leader", "follower")]
        if process not in self.recording["aliases"]:
            answers = lines

        def first(times: list[float], since: float) -> float:
            return min((time for time in times if time >= since), default=inf)

        came_up = [first(answers, run["started"]) < end_of(run) for run in runs] + [False]
        found = []
        for index, (run, restart) in enumerate(zip(runs, [run["started"] for run in runs[1:]] + [inf])):
            if (start := end_of(run)) == inf:
                continue
            if "killed" in run:
                cause = None if "stopped" in run else "crash"
            else:
                orderly = ("stopped" in run and came_up[index]) or self._logs_signal(process, start, restart)
                cause = "shutdown" if orderly else None
            found.append(Absence(start, restart, cause, run.get("exited", restart), first(lines, restart),
                                 first(answers, restart), came_up[index] and came_up[index + 1],
                                 run.get("optional", False)))
        return found

    def _misses(self, voter: str, line: str, delay: float) -> bool:
        """Returns whether a peer's `line`, written `delay` seconds after `voter` exited, shows that it is gone."""
        if self.system.hang_up_line and self.system.hang_up_line in line and delay < 1:
            return True
        names = [alias for alias in self._aliases[voter] if not alias.isdigit()]
        if not self.system.monitors:
            names += [f"{mark}{port}" for port in self.system.ports(voter) for mark in (":", "port ", "port=")]
        return bool(re.search(self.system.missed_peer_line, line)) and any(name in line for name in names)

    def _victories(self, member: str | None) -> list[float]:
        victory = self.system.victory_line
        return [time for time, line in self._lines.get(member, []) if victory and victory in line]

    def _voter(self, member):
        return self.system.processes_of(member)[-1]

    def _logs_signal(self, process, start, end):
        rounded = start - 0.001
        pattern = self.system.signal_line
        return any(rounded <= time < end and pattern and pattern in line for time, line in self._lines[process])

    def _may_end(self, action, tenure):
        if action["kind"] == "transfer":
            aimed = action["start"] >= tenure.start
        else:
            aimed = action["kind"] in CAUSES and tenure.leader in action["targets"] and action["end"] >= tenure.start
        # A leader that still leads a timeout after it was resumed has survived its pause.
        delay = self.system.timeout * (1 if action["kind"] == "pause" else 2)
        return aimed and action["start"] <= tenure.end <= action["end"] + delay
