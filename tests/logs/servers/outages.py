# SPDX-License-Identifier: GPL-3.0-or-later
"""Scores a sequence with network faults: its outages against a client's kept writes, and its links against the cuts.

A verdict is "open" if an outage is real and reported, but its length is off by over two timeouts.
"""

import endings
import mistakes
import writer
from conformance import Finding, Judgments, own_cluster
from mistakes import TOLERANCE, clock, overlap, period
from sequence_oracle import Oracle

BRIEF = 1.0  # Seconds of an election that the client may miss, and of a gap that a slow write may cause.
LATE_COMPLAINT = 10.0  # Seconds after a heal in which a connection may still time out, if two timeouts are less.


def outage(oracle: Oracle, incident: dict) -> tuple[float, float]:
    """Returns the part of an incident during which the client was writing."""
    client, (start, end) = oracle.recording["client"], period(oracle, incident)
    return max(start, client["start"]), min(end, client["end"])


def ends_without_leader(oracle: Oracle, answer: dict) -> bool:
    return "no leader is known" in (own_cluster(oracle, answer)["final_state"] or "")


def reported_outages(oracle: Oracle, answer: dict) -> Judgments:
    client, timeout = oracle.recording["client"], oracle.system.timeout
    gaps = writer.gaps(client)
    for incident in answer["incidents"]:
        start, end = span = outage(oracle, incident)
        length = end - start
        if incident["end"]:  # An unknown length or an upper bound claims no outage.
            claimed = incident["downtime_bound"] not in (None, "at-most")
            length = min(length, incident["downtime_ms"] / 1000 if claimed else 0)
        if length <= BRIEF + client["interval"]:
            continue
        missed = sum(max(0, overlap(gap, span)) for gap in gaps if gap[1] - gap[0] >= min(BRIEF, length / 2))
        verdict = "false" if missed <= client["interval"] else "open" if length - missed > 2 * timeout else "right"
        yield verdict, f"{mistakes.describe(oracle, incident)}: {length:.1f} s, and writes failed for {missed:.1f} s"
    if ends_without_leader(oracle, answer):
        failed = any(end >= client["end"] - BRIEF and (end - start >= BRIEF or end == client["end"])
                     for start, end in gaps)
        yield "right" if failed else "false", f"no leader is known, and the last writes were {'not ' * failed}kept"


def write_gaps(oracle: Oracle, answer: dict) -> Judgments:
    """An incident or the final state must report a long gap. A warning or a link says nothing about an outage."""
    client, limit = oracle.recording["client"], 2 * oracle.system.timeout
    for gap in writer.gaps(client):
        start, end = gap
        if end - start <= limit + client["interval"] or not oracle.logs_trouble(start, end):
            continue
        shared = [max(0, seconds) for incident in answer["incidents"]
                  if (seconds := overlap(outage(oracle, incident), gap)) >= -client["interval"]]
        if shared or (end == client["end"] and ends_without_leader(oracle, answer)):
            verdict = "open" if end - start - sum(shared) > limit else "right"
        else:
            verdict = "false"
        yield verdict, f"no write was kept for {end - start:.1f} s from {clock(start)}; {sum(shared):.1f} s reported"


def links(oracle: Oracle, answer: dict) -> Judgments:
    """The first complaint must be near a cut between the two hosts, in either direction."""
    delay = max(LATE_COMPLAINT, 2 * oracle.system.timeout)
    for link in answer.get("links", []):
        (source, target), first = endings.ends(oracle, link), period(oracle, link)[0]
        real = any(start - TOLERANCE <= first <= end + delay for start, end in oracle.cuts(source, target))
        yield "right" if real else "false", f"{source} cannot reach {target} from {clock(first)}"


def deaths(oracle: Oracle, answer: dict) -> Judgments:
    """No member that was running may be called down."""
    yield from [("false", details) for details in mistakes.running_called_down(oracle, answer)] or [("right", "")]


ASPECTS = {"reported outages": reported_outages, "write gaps": write_gaps, "links": links, "deaths": deaths,
           **endings.ASPECTS}


def judge(oracle: Oracle, answer: dict) -> list[Finding]:
    return [Finding(aspect, *judgment) for aspect, check in ASPECTS.items() for judgment in check(oracle, answer)]
