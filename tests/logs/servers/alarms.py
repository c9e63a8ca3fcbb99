# SPDX-License-Identifier: GPL-3.0-or-later
"""Decides from the record of a routine operation whether a warning or a headline is true.

The record has every stop and start, and nothing else was done to the cluster. So a claim is false unless the record
supports it. That includes a kind of warning, or a form of headline, that has no rule here.
"""

import re

import truth
from cluster import MEMBERS
from systems import SYSTEMS
from systems.sentinel import sentinel_port

SLOWNESS = ("slow-disk", "late-heartbeat", "pause")
UNCHANGED = r"(?:No leader change|Elector recognized no (?:election|other leader)) (?:after|than|in these lines:) (\w+)"
ROUNDING = 1.0  # Some logs have whole seconds only.


def processes(recording, name):
    """Returns the processes that a name in a diagnosis can mean."""
    return [process for process in recording["runs"] if name in (process, *recording["aliases"].get(process, ()))]


def absences(recording, process):
    """Returns the periods from each stop of `process`, and from the beginning, until it answered again."""
    answers = [seen["time"] for seen in recording["observations"]
               if seen["member"] == process and seen["role"] in ("leader", "follower")]
    runs = recording["runs"][process]
    stops = [0] + [run.get("stopped", run["started"]) for run in runs]
    return [(stop, next((time for time in answers if time >= run["started"]), run["started"]))
            for stop, run in zip(stops, runs)]


def long_delays(recording):
    """Any delay on a busy machine makes a server slow. Returns those that can also make it time out."""
    timeout = SYSTEMS[recording["system"]].timeout
    return [(start, end) for start, end in recording["delays"] if end - start >= timeout / 2]


def is_true_warning(recording, warning, time):
    """Returns whether the record supports `warning` at `time`. Peers may take a timeout to notice a change."""
    system = SYSTEMS[recording["system"]]
    subjects = processes(recording, warning["member"])

    def during(periods):
        return any(start - ROUNDING <= time <= end + system.timeout for start, end in periods)

    starved = during(long_delays(recording))
    if warning["kind"] in SLOWNESS:
        return during(recording["delays"])
    if warning["kind"] == "failing-elections":
        return starved
    if warning["kind"] == "peer-unreachable":
        return starved or any(during(absences(recording, process)) for process in subjects)
    if warning["kind"] == "member-stopped":
        return any(during(absences(recording, process)[1:]) for process in subjects)
    reason = (warning["reason"] or "") if warning["kind"] == "error" else ""
    if "sentinel does not answer" in reason:
        return starved or any(during(absences(recording, monitor)) for member, monitor in system.monitors.items()
                              if str(sentinel_port(member)) in reason)
    if "cannot connect to its master" in reason:
        leaders = {fault["leader_before"] for fault in recording["faults"]}
        return starved or any(during(absences(recording, leader)) for leader in leaders)
    if "member was removed" in reason:
        return during((fault["start"], fault["settled"]) for fault in recording["faults"]
                      if fault["kind"].startswith("replace-"))
    return False


def is_true_headline(recording, headline):
    """An operation ends with three members and a leader, so a headline about a lasting loss is false."""
    subject, _, claim = headline.partition(": ")
    if (voters := re.search(r"(\d+) voting member", subject)) and int(voters[1]) != len(MEMBERS):
        return False
    losses = truth.losses(recording)
    changes = [loss for loss in losses if loss.new_leaders != [loss.old_leader]]
    required = sum(truth.must_be_reported(recording, loss) for loss in losses)
    if count := re.fullmatch(r"(\d+) (?:(leader changes?)|loss(?:es)? of the leader)", claim):
        return required <= int(count[1]) <= len(changes if count[2] else losses)
    if leader := re.match(UNCHANGED, claim):
        return not changes and leader[1] in truth.names(recording, [recording["faults"][-1]["leader_after"]])
    return "no failover" in claim and "separate runs" in claim and bool(losses) and required == 0
