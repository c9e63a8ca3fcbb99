# SPDX-License-Identifier: GPL-3.0-or-later
"""Scores the state at the end of a sequence with network faults: which links are broken, and who leads.

A link without an `end` claims to be still broken, and one that is `repaired` claims renewed contact at its `end`. Any
other link claims neither. The fields that an older build lacks count as empty.
"""

import re
from math import inf

import conformance
from conformance import Judgments
from mistakes import TOLERANCE, clock, period
from sequence_oracle import Oracle


def detection_time(oracle: Oracle) -> float:
    """Returns the seconds within which the members notice a fault or a repair, and log it."""
    return max(oracle.system.durations[0], oracle.system.timeout + TOLERANCE)


def ends(oracle: Oracle, link: dict) -> tuple[str, str]:
    return oracle.host(link["from"]), oracle.system.lower_layers[0] if link.get("to_store") else oracle.host(link["to"])


def campaigners(oracle: Oracle, answer: dict) -> set[str]:
    return set(map(oracle.host, conformance.own_cluster(oracle, answer).get("campaigning", [])))


def is_named(oracle: Oracle, answer: dict, pair: tuple[str, str], since: float) -> bool:
    """Where no line would show a repair, a report can only give the last complaint, or say who still campaigns."""
    links = [link for link in answer.get("links", []) if set(ends(oracle, link)) == set(pair)]
    if any(link["end"] is None for link in links):
        return True
    return not oracle.system.logs_repair(pair[1]) and bool(
        campaigners(oracle, answer) & set(pair)
        or any(link.get("last_logged") and not link.get("repaired") and period(oracle, link, "last_logged")[0] >= since
               for link in links))


def is_proven(oracle: Oracle, pair: tuple[str, str], complaints: list[float]) -> bool:
    """A peer that logs nothing while it is missed may as well be frozen. A store needs no log of its own."""
    peer = pair[1]
    until = inf if oracle.system.logs_repair(peer) else complaints[-1]
    return peer in oracle.system.lower_layers or oracle.logs_between(peer, complaints[0], until)


def lasting_cuts(oracle: Oracle, answer: dict) -> Judgments:
    """A cut that lasts must be named if a log shows it. It is open if only some of its logged links are named."""
    for action, pairs in oracle.lasting_cuts():
        starts = {pair: min(start for start, end in oracle.cuts(*pair) if end == inf) for pair in pairs}
        logged = {pair: times for pair in pairs if (times := oracle.lasting_complaints(*pair, action["start"]))}
        if not logged:
            continue
        omitted = sorted(pair for pair in logged if not is_named(oracle, answer, pair, starts[pair]))
        if not omitted:
            verdict = "right"
        elif len(omitted) == len(logged) and any(is_proven(oracle, *entry) for entry in logged.items()):
            verdict = "false"
        else:
            verdict = "open"
        yield verdict, f"{action['kind']} {' '.join(action['targets'])} at {clock(action['start'])}" + "".join(
            f"; omits {source} -> {peer}, last logged at {clock(logged[source, peer][-1])}" for source, peer in omitted)


def called_broken(oracle: Oracle, answer: dict) -> Judgments:
    """No line can show a repair once either end is down, or while the member still complains."""
    recently = oracle.last_line - detection_time(oracle)
    for link in answer.get("links", []):
        if link["end"] is not None:
            continue
        pair = ends(oracle, link)
        healed = max((end for _, end in oracle.cuts(*pair)), default=-inf)
        down = oracle.down_during(oracle.last_line, inf) & {oracle.process(link[key]) for key in ("from", "to")}
        if healed == inf:
            verdict = "right"
        elif healed >= recently or down or oracle.complaints(*pair, recently):
            verdict = "open"
        else:
            verdict = "false"
        truly = "is" if healed == inf else "never was" if healed == -inf else f"was until {clock(healed)}"
        yield verdict, f"{' -> '.join(pair)} is called broken at the end, and {truly}"


def called_repaired(oracle: Oracle, answer: dict) -> Judgments:
    """During a one-way cut, the members may renew their contact through the connections that the peer opens."""
    for link in answer.get("links", []):
        if not link.get("repaired"):
            continue
        (source, peer), time = ends(oracle, link), period(oracle, link)[1]
        forward, backward = ([end for start, end in oracle.directed_cuts(*pair)
                              if start + TOLERANCE < time < end - TOLERANCE]
                             for pair in ((source, peer), (peer, source)))
        if not forward:
            verdict = "right"
        elif backward:
            verdict = "false"
        else:
            denied = inf in forward and oracle.lasting_complaints(source, peer, time + TOLERANCE)
            verdict = "false" if denied and not is_named(oracle, answer, (source, peer), time) else "open"
        yield verdict, f"{source} -> {peer} is called repaired at {clock(time)}" + ", while it was cut" * bool(forward)


def final_leader(oracle: Oracle, answer: dict) -> Judgments:
    """A successor logs its victory. Without a successor, the end of a tenure may come after the last line."""
    cluster, leader = conformance.own_cluster(oracle, answer), oracle.leader_at_end()
    name = cluster["leader"] if "leader" in cluster else next(
        iter(re.findall(r"(\S+) leads\b", cluster["final_state"] or "")), None)
    named, end = oracle.process(name), oracle.recording["end"] if leader else oracle.last_line
    if named == leader:
        verdict = "right"
    elif named is None or named in oracle.leaders_during(end - detection_time(oracle), inf):
        verdict = "open"
    else:
        verdict = "false"
    yield verdict, f"{named or 'nobody'} is named, and truly {leader or 'nobody'} leads"


def final_campaigns(oracle: Oracle, answer: dict) -> Judgments:
    """A member has a reason to campaign while nobody leads, or while it is cut off from the leader."""
    leader, recently = oracle.leader_at_end(), oracle.recording["end"] - detection_time(oracle)
    for member in sorted(campaigners(oracle, answer)):
        healed = max((end for _, end in oracle.cuts(member, leader)), default=-inf)
        if oracle.down_during(recently, inf) & set(oracle.system.processes_of(member)):
            verdict = "open"  # A kill leaves no line.
        elif leader is None or healed == inf:
            verdict = "right"
        else:
            verdict = "open" if max(healed, oracle.last_change()) >= recently else "false"
        yield verdict, f"{member} is said to campaign at the end, and {leader or 'nobody'} leads"


ASPECTS = {"lasting cuts": lasting_cuts, "links called broken": called_broken, "links called repaired": called_repaired,
           "final leader": final_leader, "final campaigns": final_campaigns}
