# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares a diagnosis with the record of what was done to the cluster, fault by fault."""

import re
from collections import Counter
from dataclasses import dataclass, field
from datetime import datetime, timezone

import alarms
import truth
from faults import FAULTS
from labels import timestamp

REQUIRED_PERCENT = 90
VERDICTS = ("right", "unknown", "missed", "invented", "wrong")  # From best to worst.


@dataclass
class Score:
    counts: Counter = field(default_factory=Counter)  # Faults by verdict, and clock shifts and violations.
    findings: list = field(default_factory=list)

    def passed(self):
        faults = sum(self.counts[verdict] for verdict in VERDICTS)
        false_claims = sum(self.counts[name] for name in ("wrong", "invented", "clock shifts", "violations"))
        accepted = self.counts["right"] + self.counts["tolerated"]
        return faults > 0 and false_claims == 0 and 100 * accepted >= REQUIRED_PERCENT * faults

    def __str__(self):
        return ", ".join(f"{self.counts[name]} {name}" for name in (*VERDICTS, "clock shifts", "violations"))


def seconds(text, year):
    """Converts a time of a diagnosis, or None. One without a year is in `year`, and one without a zone in UTC."""
    if text is None:
        return None
    moment = datetime.fromisoformat(f"{year}{text[1:]}" if text.startswith("--") else text)
    return moment.replace(tzinfo=moment.tzinfo or timezone.utc).timestamp()


def start_of(incident, recording):
    return seconds(incident.get("start") or incident.get("end"), timestamp(recording["observations"][0]["time"])[:4])


def judge_claims(claims):
    """Takes pairs of a claim and the accepted values (None: any). A false claim is wrong, and an open one unknown."""
    claims = [(claim, accepted) for claim, accepted in claims if accepted is not None]
    if any(claim is not None and claim not in accepted for claim, accepted in claims):
        return "wrong"
    return "unknown" if any(claim is None for claim, _ in claims) else "right"


def judge(incident, loss, recording):
    cause = None if incident["cause"] == "unknown" else incident["cause"]
    return judge_claims([(incident.get("old_leader"), truth.names(recording, [loss.old_leader])),
                         (incident.get("new_leader"), truth.names(recording, loss.new_leaders)),
                         (cause, truth.accepted_causes(recording, loss) if loss.cause else None)])


def match(recording, answer):
    """Returns each loss with its incident or None, and the incidents that match no loss."""
    remaining = list(answer["incidents"])
    pairs = []
    for loss in truth.losses(recording):
        candidates = [incident for incident in remaining
                      if loss.earliest <= (start_of(incident, recording) or 0) <= loss.latest]
        pairs.append((loss, candidates[0] if candidates else None))
        if candidates:
            remaining.remove(candidates[0])
    return pairs, remaining


def describe(incident):
    return f"{incident.get('old_leader')} -> {incident.get('new_leader')}, {incident['cause']}"


def false_violations(answer, freezes):
    """No fault breaks safety, except that a frozen lock holder overlaps with its successor once it wakes."""
    overlaps = [entry for entry in answer["violations"] if entry.get("kind") == "two-lock-holders"][:freezes]
    return [entry for entry in answer["violations"] if entry not in overlaps]


def stated_errors(answer):
    """Returns what a diagnosis says in its own words about errors. A quoted line does not count."""
    return [warning["text"] for warning in answer["warnings"]] + [entry.get("reason") or ""
                                                                  for entry in answer["incidents"]]


def false_alarms(recording, answer):
    """Yields the time, if any, and the text of each false warning, headline and violation of a routine operation."""
    year = timestamp(recording["observations"][0]["time"])[:4]
    for warning in answer["warnings"]:
        for time in seconds(warning["first"], year), seconds(warning["last"], year):
            if time is None or not alarms.is_true_warning(recording, warning, time):
                yield time, f"false warning: {warning['text']}"
                break
    if not alarms.is_true_headline(recording, answer["headline"]):
        yield None, f"false headline: {answer['headline']}"
    for violation in answer["violations"]:
        yield None, f"false violation: {violation['kind']}"


def score(recording, answer):
    """Each fault gets the worst verdict of its losses. One that caused none is right if none is reported."""
    result = Score()
    faults = recording["faults"]
    verdicts = ["right"] * len(faults)

    def note(index, verdict, text):
        verdicts[index] = max(verdicts[index], verdict, key=VERDICTS.index)
        if verdict != "right":
            fault = faults[index]
            result.findings.append(f"{timestamp(fault['start'], dated=False)} {fault['kind']}: {verdict}: {text}")

    def fault_at(time):
        return max((index for index, fault in enumerate(faults) if time and fault["start"] <= time), default=0)

    if recording.get("operation"):
        for time, text in false_alarms(recording, answer):
            note(fault_at(time or faults[-1]["start"]), "wrong", text)
        if "cannot rule" in answer["headline"]:
            note(len(faults) - 1, "unknown", answer["headline"])
        if delays := alarms.long_delays(recording):
            result.findings.append(f"delays long enough to cause a real timeout: {len(delays)}")
    pairs, unmatched = match(recording, answer)
    for loss, incident in pairs:
        if loss.fault is not None:
            expected = f"observed {loss.old_leader} -> {loss.new_leaders[0]}, {loss.cause or 'unexplained'}"
            if incident is not None:
                note(loss.fault, judge(incident, loss, recording), f"{expected}; reported {describe(incident)}")
            elif truth.must_be_reported(recording, loss):
                note(loss.fault, "missed", expected)
    for index, fault in enumerate(faults):
        error = FAULTS[fault["kind"]].error
        if error and not any(re.search(error, text) for text in stated_errors(answer)):
            note(index, "missed", f"no warning or reason matches {error}")
    for incident in unmatched:
        start = start_of(incident, recording)
        if start is None or start >= recording["observations"][0]["time"]:  # Nothing was observed before that.
            note(fault_at(start), "invented", f"reported {describe(incident)} at {incident.get('start')}")

    result.counts.update(verdicts)
    if recording.get("operation"):  # "Unknown" is no false alarm, and ZooKeeper does not log why it stops.
        result.counts["tolerated"] = result.counts["unknown"]
    freezes = sum(fault["kind"] == "freeze-leader" for fault in faults)
    claims = {"clock shifts": answer["clock_shifts"], "violations": false_violations(answer, freezes)}
    for name, entries in claims.items():  # All members share one clock.
        result.counts[name] = len(entries)
        result.findings += [f"{name}: {entry.get('text', entry)}" for entry in entries]
    return result


def judge_causes(recording: dict, answer: dict) -> Score:
    """Judges the cause of the first incident during each fault. To rule out the true cause is wrong too."""
    result, year = Score(), timestamp(recording["observations"][0]["time"])[:4]
    for fault in recording["faults"]:
        cause, names = FAULTS[fault["kind"]].cause, truth.names(recording, [fault["leader_before"]])
        timed = ((entry, seconds(entry["end"] or entry["start"], year) or 0) for entry in answer["incidents"])
        incident = next((entry for entry, time in timed
                         if entry["old_leader"] in (None, *names) and fault["start"] <= time <= fault["settled"]), None)
        if incident is None:
            verdict = "missed"
        elif incident["cause"] != "unknown":
            verdict = "right" if incident["cause"] == cause else "wrong"
        else:
            verdict = "wrong" if any(cause in entry["causes"] for entry in incident["ruled_out"]) else "unknown"
        result.counts[verdict] += 1
        if incident and verdict == "wrong":
            result.findings.append(f"{timestamp(fault['start'], dated=False)} {fault['kind']}: {verdict}: "
                                   f"{describe(incident)} {incident['observations']}")
    return result
