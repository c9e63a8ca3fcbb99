# SPDX-License-Identifier: GPL-3.0-or-later
"""Derives from a record which leaders were lost, and why, and when each process ran."""

from dataclasses import dataclass

import faults
from cluster import MEMBERS
from faults import FAULTS
from systems import SYSTEMS

# The causes of those faults during which a running member campaigns in vain. None is an isolated follower.
CAMPAIGNING = ("partition", "quorum-loss", None)

# How an effect ends the processes of its targets.
ENDINGS = {faults.killed: "killed", faults.killed_ahead_of_replicas: "killed", faults.terminated: "stopped"}


@dataclass
class Tenure:
    leader: str
    start: float
    end: float = float("inf")
    elected: float | None = None  # When the winner logged its election. A poll sees it later.


@dataclass
class Loss:
    fault: int | None  # The index of the last fault before it. None while the cluster was being set up.
    cause: str | None  # None if the fault does not explain it.
    old_leader: str
    new_leaders: list  # The successor and, if its tenure was too brief to be observed, those after it.
    earliest: float  # The bounds of the time at which the old leader stopped acting.
    latest: float
    brief: bool  # Whether the tenure was too brief to be observed. A diagnosis may count it as a failing election.


def names(recording, members):
    """Returns all names by which a diagnosis may refer to any of `members`."""
    return [name for member in members for name in (member, *recording["aliases"][member])]


def accepted_causes(recording, loss):
    """Returns the causes that count as right for an explained loss, the best one that the logs allow first."""
    twin = SYSTEMS[recording["system"]].looks_like.get(loss.cause)
    return [twin, loss.cause] if twin else [loss.cause]


def must_be_reported(recording, loss):
    """A restore is no failover. Nor is the restart of a leader that its monitors did not replace."""
    if loss.brief or loss.fault is None or FAULTS[recording["faults"][loss.fault]["kind"]].starts_over:
        return False
    system = SYSTEMS[recording["system"]]
    return not (system.monitors and loss.new_leaders == [loss.old_leader]
                and recording["faults"][loss.fault]["duration"] < system.timeout)


def tenures(observations):
    """A tenure ends when its leader denies leading, exits, or is succeeded. A stale claim starts none."""
    found = []
    claiming = {}
    roles = {}
    newest = 0
    for seen in observations:
        member = seen["member"]
        roles[member] = seen["role"]
        if all(roles.get(other) == "down" for other in MEMBERS):  # A restore may start the terms again.
            newest = 0
        if seen["role"] == "leader" and member not in claiming:
            if (term := seen.get("term") or newest) < newest:  # A slow answer from a leader that has been succeeded.
                continue
            newest = term
            if found:
                found[-1].end = min(found[-1].end, seen["time"])
            claiming[member] = Tenure(member, seen["time"])
            found.append(claiming[member])
        elif seen["role"] in ("follower", "down") and member in claiming:
            tenure = claiming.pop(member)
            tenure.end = min(tenure.end, seen["time"])
            # Patroni can wake from a freeze and take the lock back. Then its claim was not stale.
            usurpers = [other for other in claiming if roles[other] == "leader"]
            if tenure is found[-1] and seen["role"] == "follower" and usurpers:
                claiming[usurpers[0]] = Tenure(usurpers[0], seen["time"])
                found.append(claiming[usurpers[0]])
    return found


def explain(recording, fault, tenure):
    """Returns the cause that ended `tenure`, and the time from which that cause was at work."""
    cause = FAULTS[fault["kind"]].cause
    if cause and tenure.start < fault["start"]:
        return cause, fault["start"]
    # Without pre-vote, a member that campaigned while it was cut off deposes the leader when it is heard again.
    # Some logs have whole seconds only.
    if not recording["pre_vote"] and cause in CAMPAIGNING and tenure.end >= int(fault["end"]):
        return "disruptive-member", max(fault["end"], tenure.start)
    return None, max(fault["start"], tenure.start)


def unobserved(elections, history):
    """Dates the elections of `history`. Returns the logged tenures that ended before a poll could see them."""
    remaining = list(elections)
    for tenure in history:
        if won := [entry for entry in remaining if entry["member"] == tenure.leader and entry["time"] <= tenure.start]:
            remaining.remove(won[-1])
        tenure.elected = won[-1]["time"] if won else tenure.start
    return [Tenure(entry["member"], entry["time"], entry["time"]) for entry in remaining]


def losses(recording):
    # A diagnosis estimates the start from a timeout, or from the last sign of life, so it may precede the fault.
    margin = SYSTEMS[recording["system"]].timeout
    history = tenures(recording["observations"])
    brief = unobserved(recording["logged_elections"], history)
    found = []
    for old, new in zip(history, history[1:]):
        earlier = [index for index, fault in enumerate(recording["faults"]) if fault["start"] <= old.end]
        index = earlier[-1] if earlier else None
        chain = [old, *(tenure for tenure in brief if old.elected < tenure.start < new.elected), new]
        for position, tenure in enumerate(chain[:-1]):
            cause, since = explain(recording, recording["faults"][index], tenure) if earlier else (None, old.start)
            successors = list(dict.fromkeys(later.leader for later in chain[position + 1:]))
            found.append(Loss(index, cause, tenure.leader, successors, since - margin, new.start, tenure is not old))
    return found


def interruptions(recording: dict, process: str) -> list[tuple[dict, float]]:
    """Returns how each run of `process` ended and when the next one began, from the faults and the polls."""
    system = SYSTEMS[recording["system"]]
    polls = [seen for seen in recording["observations"] if seen["member"] == process]

    def polled(since: float, *roles: str) -> float:
        return next((seen["time"] for seen in polls if seen["time"] > since and seen["role"] in roles), since)

    found = []
    for fault in recording["faults"]:
        effect, start, end = FAULTS[fault["kind"]].effect, fault["start"], fault["end"]
        if process not in fault["targets"]:
            continue
        if ending := ENDINGS.get(effect):
            found.append(({ending: start, "exited": min(polled(start, "down"), end)}, end))
        elif effect is faults.in_another_cluster:  # It restarts the member twice, each time at once.
            for time in start, end:
                exited = polled(time, "down", "silent")
                found.append(({"stopped": time, "exited": exited}, exited))
        elif effect is faults.database_killed:  # Its manager keeps running, and restarts it within a timeout.
            found.append(({"killed": start, "exited": start, "optional": True}, start + system.timeout))
    for seen in polls:  # A member may exit by itself, as one does that has lost its lock.
        time = seen["time"]
        if seen["role"] == "down" and not any(min(run.get("killed", time), run.get("stopped", time)) < time <= end + 1
                                              for run, end in found):
            found.append(({"exited": time}, polled(time, "silent", "follower", "leader")))
    if system.exits_when_deposed:  # The exit and the restart can fall between two polls.
        roles = [seen["role"] for seen in polls] + [None]
        found += [({"exited": polls[index]["time"], "optional": True}, polls[index]["time"])
                  for index in range(1, len(polls))
                  if roles[index - 1:index + 1] == ["leader", "follower"] and roles[index + 1] != "down"]
    return sorted(found, key=lambda interruption: interruption[1])


def as_sequence(recording: dict) -> dict:
    """Returns a recording of faults in the form of a sequence. Of the actions, it has only the pauses."""
    runs = {}
    for process in (process for member in MEMBERS for process in SYSTEMS[recording["system"]].processes_of(member)):
        runs[process] = [{"started": 0}]
        for ending, restart in interruptions(recording, process):
            runs[process][-1].update(ending)
            runs[process].append({"started": restart})
    pauses = [{**fault, "kind": "pause"} for fault in recording["faults"]
              if FAULTS[fault["kind"]].effect is faults.frozen]
    return {"runs": runs, "delays": [], **recording, "actions": pauses, "end": recording["faults"][-1]["settled"]}
