# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the five kinds of wrong report in the diagnosis of a sequence."""

from math import inf

import scorer
from alarms import ROUNDING, SLOWNESS, long_delays
from labels import timestamp

TOLERANCE = 3.0  # Seconds by which a reported time may be off.


def period(oracle, entry, first="start", last="end"):
    year = timestamp(oracle.recording["end"])[:4]
    start, end = (scorer.seconds(entry[key], year) for key in (first, last))
    return start or end or 0, end or inf


def overlap(one, other):
    """Returns the seconds that two periods share. A gap between them is negative."""
    return min(one[1], other[1]) - max(one[0], other[0])


def clock(time):
    return "the end" if time == inf else timestamp(time, dated=False)


def describe(oracle, incident):
    return f"{scorer.describe(incident)} at {clock(period(oracle, incident)[0])}"


def absences_during(oracle, name, span):
    """An absence of unknown length may be dated by any line of the next start."""
    return [gone for gone in oracle.absences(oracle.process(name))
            if overlap((gone.start, gone.ready), span) >= -ROUNDING]


def find_loss(oracle, incident):
    span = period(oracle, incident)
    losses = [loss for loss in oracle.losses() if oracle.process(incident["old_leader"]) in (None, loss.leader)
              and overlap((loss.start, loss.end), span) >= -TOLERANCE]
    return min(losses, key=lambda loss: abs(loss.start - span[0]), default=None)


def running_called_down(oracle, answer):
    for absence in answer.get("absences", []):
        member, span = oracle.process(absence["member"]), period(oracle, absence)
        running = sum(max(0, overlap(life, span)) for life in oracle.lifetimes(member))
        if running > TOLERANCE or not absences_during(oracle, member, span):
            yield f"{member} from {clock(span[0])} to {clock(span[1])}, of which it ran for {running:.1f} s"
    for warning in answer["warnings"]:
        member = oracle.process(warning["member"])
        absences = oracle.absences(member)
        least = {"member-died": 1, "restart-loop": 3}.get(warning["kind"], 0)
        if len(absences) < least:
            yield f"{warning['kind']} of {member}, which ended {len(absences)} times"
        if warning["kind"] == "member-stopped" and not any(gone.back == inf for gone in absences):
            yield f"member-stopped of {member}, which runs at the end"
    for incident in answer["incidents"]:
        start, end = period(oracle, incident)
        span = start - TOLERANCE, end
        if incident["cause"] == "crash" and incident["old_leader"] and not find_loss(oracle, incident):
            if not absences_during(oracle, incident["old_leader"], span):
                yield describe(oracle, incident)
        if incident["cause"] == "quorum-loss" and "peers-down" in incident["observations"]:
            for culprit in incident["culprits"]:
                if not absences_during(oracle, culprit, span):
                    yield f"{culprit} in {describe(oracle, incident)}"
        lacked = oracle.time_without_majority(*span, starting=True)
        if "quorum-loss" in incident.get("contributing_causes", []) and not lacked:
            yield f"a majority ran throughout {describe(oracle, incident)}"


def true_cause_ruled_out(oracle, answer):
    """To name only false causes rules out the true one too."""
    for incident in answer["incidents"]:
        if not (loss := find_loss(oracle, incident)):
            continue
        excluded = {cause for entry in incident["ruled_out"] for cause in entry["causes"]}
        named = {incident["cause"], *incident.get("contributing_causes", [])} - {"unknown"}
        start, end = period(oracle, incident)
        waited = oracle.time_without_majority(max(start, loss.start), min(end, loss.end, oracle.last_line))
        lacked = oracle.time_without_majority(loss.start, loss.end, starting=True)
        possible = loss.causes | ({"quorum-loss"} if lacked else set())
        possible |= {twin for cause, twin in oracle.system.looks_like.items() if cause in loss.causes - excluded}
        if (loss.causes and loss.causes <= excluded) or (named and possible and not named & possible):
            yield f"{' or '.join(sorted(loss.causes or possible))} in {describe(oracle, incident)}"
        elif waited > 2 * oracle.system.timeout and "quorum-loss" in excluded:
            yield f"quorum-loss (no majority for {waited:.1f} s) in {describe(oracle, incident)}"
    claims = [(entry["member"], entry["cause"], period(oracle, entry)) for entry in answer.get("absences", [])]
    claims += [(entry["member"], "crash", (0, inf)) for entry in answer["warnings"]
               if entry["kind"] == "member-died"]
    for member, cause, span in claims:
        causes = {gone.cause for gone in absences_during(oracle, member, span)}
        if cause != "unknown" and causes and not causes & {cause, None}:
            yield f"the {min(causes)} of {member} is called a {cause}"


def changes(elections):
    """Yields each change's period, possible old leaders and new leader. A report may skip a tenure that no poll saw."""
    tenures = []
    for time, member, polled in elections:
        if not tenures or tenures[-1]["leader"] != member:
            tenures.append({"leader": member, "times": [], "polled": False})
        tenures[-1]["times"].append(time)
        tenures[-1]["polled"] |= polled
    before = set()
    for old, new in zip(tenures, tenures[1:]):
        before = {old["leader"]} | (set() if old["polled"] else before)
        yield (new["times"][0], new["times"][-1]), before, new["leader"]


def invented_change(oracle, answer):
    elections = oracle.elections()
    remaining = list(changes(elections))
    for incident in answer["incidents"]:
        old, new = (oracle.process(incident[key]) for key in ("old_leader", "new_leader"))
        span = period(oracle, incident)
        if old and new and old != new:
            real = next(((when, losers, winner) for when, losers, winner in remaining
                         if old in losers and new == winner and overlap(when, span) >= -TOLERANCE), None)
            if real:
                remaining.remove(real)
        else:
            # The last winner may lose a tenure that no poll saw.
            winners = [(member, polled) for time, member, polled in elections if time <= span[0]]
            real = find_loss(oracle, incident) or winners[-1:] == [(old, False)] or any(
                not polled and member == (old or new) and overlap((time, time), span) >= -ROUNDING
                for time, member, polled in elections)
        if not real:
            yield describe(oracle, incident)


def false_alarm(oracle, answer):
    """A warning is excused if the observer measured a delay that explains it."""
    if not oracle.is_orderly():
        return
    excuses = dict.fromkeys(SLOWNESS, oracle.recording["delays"]) | {"failing-elections": long_delays(oracle.recording)}
    for warning in answer["warnings"]:
        span = period(oracle, warning, "first", "last")
        if not any(overlap(delay, span) >= -oracle.system.timeout for delay in excuses.get(warning["kind"], [])):
            yield f"{warning['kind']} of {warning['member']}"
    for violation in answer["violations"]:
        yield violation["kind"]


def reports_absence(oracle, warning, voter, since):
    kind, names = warning["kind"], [warning["member"]]
    if kind == "error":  # Its member is the sentinel that complains.
        names = [reason.partition("sentinel does not answer: ")[2] for reason in (warning["reason"] or "").split("; ")]
    elif kind not in ("member-died", "member-stopped", "peer-unreachable"):
        return False
    current = kind == "member-stopped" or period(oracle, warning, "first", "last")[1] >= since - ROUNDING
    return current and voter in map(oracle.process, names)


def silence(oracle, answer):
    """A report may only know that the voter is unreachable, so any warning about this absence will do.

    The contenders for a lock do not vote, so for them the absence itself is enough.
    """
    down = {oracle.process(entry["member"]) for entry in answer.get("absences", []) if entry["end"] is None}
    for voter, since in oracle.lasting_absences():
        if oracle.system.lower_layers and voter in down:
            continue
        if not any(reports_absence(oracle, warning, voter, since) for warning in answer["warnings"]):
            yield f"{voter}, since {clock(since)}"


KINDS = {"calls a running member down": running_called_down, "rules out a true cause": true_cause_ruled_out,
         "invents a change of leader": invented_change, "warns of orderly restarts": false_alarm,
         "is silent about a voter that stays down": silence}


def find(oracle, answer):
    """Returns the kind and the details of each mistake in `answer`."""
    return [(kind, details) for kind, check in KINDS.items() for details in check(oracle, answer)]
