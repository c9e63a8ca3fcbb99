# SPDX-License-Identifier: GPL-3.0-or-later
"""Scores the number of absences in a diagnosis, their times, the length of each outage, and the final state.

Each fact gets a verdict. It is "open" if the report says less than the record, but nothing untrue: "unknown", "at
least", or nothing about a death that no restart proves. mistakes.py decides whether the logs allowed that silence.
"""

import re
from collections.abc import Iterator
from math import inf
from typing import NamedTuple

import mistakes
import truth
from mistakes import TOLERANCE, clock, overlap, period
from sequence_oracle import Absence, Oracle
from sequences import QUORUM_CASES

VERDICTS = ("right", "open", "false")
PRECISION = 1.0  # Seconds by which the length of an outage may be off.
ABOUT = 0.25  # The further share by which it may be off if the report calls it "about".
HEDGE = re.compile(r"at least|unknown time|or earlier|at the latest|\bby \d")
FIGURE = re.compile(r"\d\d:\d\d:\d\d|\d (?:ms|s|min|h)\b")

Judgments = Iterator[tuple[str, str]]  # Pairs of a verdict and its details.


class Finding(NamedTuple):
    aspect: str
    verdict: str
    details: str


def describe(process: str, span: tuple) -> str:
    return f"{process} from {clock(span[0])} to {clock(span[1])}"


def match_absences(oracle: Oracle, answer: dict) -> dict[tuple[str, Absence | None], list[dict]]:
    """Maps each true absence to the reported ones that share most time with it. The key None gets invented ones."""
    matches = {(process, gone): [] for process in oracle.processes for gone in oracle.absences(process)}
    for entry in answer["absences"]:
        process, span = oracle.process(entry["member"]), period(oracle, entry)
        # A report may date an absence by the line that marks the next start, which need not be the first line.
        near = [gone for gone in oracle.absences(process) if overlap((gone.start, gone.ready), span) >= -TOLERANCE]
        best = max(near, key=lambda gone: overlap((gone.start, gone.back), span), default=None)
        matches.setdefault((process, best), []).append(entry)
    return matches


def number_of_absences(oracle: Oracle, answer: dict) -> Judgments:
    """A restart is in the member's own log, so the count must include it once the new process has come up."""
    named = {oracle.process(name) for cluster in answer["clusters"] for name in cluster["members"]}
    for (process, gone), entries in match_absences(oracle, answer).items():
        if gone is None:
            yield from (("false", f"invents {describe(process, period(oracle, entry))}") for entry in entries)
        elif entries:
            yield "right" if len(entries) == 1 else "false", f"{describe(process, gone)}, counted {len(entries)} times"
        elif not gone.optional:
            yield "false" if gone.proven and process in named else "open", f"omits {describe(process, gone)}"


def states_exact_times(answer: dict, entry: dict) -> bool:
    """Returns whether the text gives a time or a length for the member's absences, and calls none a bound."""
    summary = answer["text"].partition("\n\n")[0]
    lines = re.findall(rf"(?m)^  {re.escape(entry['member'])} (?!was cut off|could not reach).*", summary)
    return any(FIGURE.search(line) and not HEDGE.search(line) for line in lines)


def times_of_absences(oracle: Oracle, answer: dict) -> Judgments:
    """An absence begins between the signal and the exit, and ends between the restart and the first line.

    Peers may notice a death late. So a late start is true, but only if the report presents it as a bound.
    """
    for (process, gone), entries in match_absences(oracle, answer).items():
        if gone is None or gone.optional or len(entries) != 1:
            continue
        start, end = span = period(oracle, entries[0])
        if start == end:
            verdict = "open"
        elif start < gone.start - TOLERANCE or not gone.end - TOLERANCE <= end <= gone.back + TOLERANCE:
            verdict = "false"
        elif start > gone.exited + TOLERANCE:
            verdict = "false" if states_exact_times(answer, entries[0]) else "open"
        else:
            verdict = "right"
        yield verdict, f"{describe(process, gone)}, reported from {clock(span[0])} to {clock(span[1])}"


def length_of_outages(oracle: Oracle, answer: dict) -> Judgments:
    """The polls give a range for each length. The winner of an election logs it, so no change may be missing."""
    reported = []
    for incident in answer["incidents"]:
        if not (loss := mistakes.find_loss(oracle, incident)):
            continue
        reported.append(loss)
        shortest, longest = oracle.outage(loss, oracle.process(incident["new_leader"]))
        bound, length = incident["downtime_bound"], (incident["downtime_ms"] or 0) / 1000
        slack = PRECISION + oracle.resolution(loss) + ABOUT * length * (bound == "about")
        too_short, too_long = length < shortest - slack, length > longest + slack
        if bound is None:
            verdict = "open"
        elif (too_short and bound != "at-least") or (too_long and bound != "at-most"):
            verdict = "false"
        else:
            verdict = "right" if bound in ("exact", "about") else "open"
        claim = f"{bound} {length:.1f} s" if bound else "no length"
        yield verdict, f"{mistakes.describe(oracle, incident)}: {claim}, and truly {shortest:.1f} to {longest:.1f} s"
    for loss in oracle.losses():
        if loss not in reported and loss.successor != loss.leader:
            covered = any(oracle.process(incident["new_leader"]) == loss.successor
                          and overlap(period(oracle, incident), (loss.start, loss.end)) >= -TOLERANCE
                          for incident in answer["incidents"])
            yield ("false" if loss.successor and not covered else "open",
                   f"omits {loss.leader} -> {loss.successor} at {clock(loss.start)}")


def missing_majority(oracle: Oracle, answer: dict) -> Judgments:
    """While half of the voters are down or frozen, there is an outage. Its length may be off by one timeout.

    The cases of QUORUM_CASES leave the members time to notice each fault, so there a report may not leave that open.
    """
    first = min((action["start"] for action in oracle.recording["actions"]), default=oracle.last_line)
    if oracle.system.monitors or (lacked := oracle.time_without_majority(first, oracle.last_line)) == 0:
        return
    reported = sum((incident["downtime_ms"] or 0) / 1000 for incident in answer["incidents"]
                   for start, end in [period(oracle, incident)]
                   if oracle.time_without_majority(start, min(end, oracle.last_line)) > 0)
    # A leader that is told to stop still votes, so it can transfer leadership. The polls show for how long that lasts.
    lacked -= sum(oracle.time_without_majority(tenure.start, min(tenure.end, oracle.last_line))
                  for tenure in truth.tenures(oracle.recording["observations"])
                  if oracle.time_without_majority(tenure.start - 0.001, tenure.start) > 0)
    if reported >= lacked - oracle.system.timeout:
        verdict = "right"
    else:
        verdict = "false" if oracle.recording.get("case") in QUORUM_CASES else "open"
    yield verdict, f"no majority for {lacked:.1f} s, and {reported:.1f} s reported"


def own_cluster(oracle: Oracle, answer: dict) -> dict:
    """A store is a cluster of its own in the report."""
    return next(cluster for cluster in answer["clusters"]
                if set(map(oracle.process, cluster["members"])) & set(oracle.processes))


def final_state(oracle: Oracle, answer: dict) -> Judgments:
    """The end is the last line of the logs. A leader may be named until its peers have had time to miss it."""
    text = own_cluster(oracle, answer)["final_state"] or ""
    leaders = [oracle.process(name) for name in re.findall(r"(\S+) leads\b", text)]
    lists = re.findall(r"(?:^At the end,|;) ([^;]+) (?:is|are) down\b", text)
    called_down = {oracle.process(name.split()[0]) for names in lists for name in names.split(", ")}
    last = oracle.last_line
    leader, down = oracle.leader_at_end(), oracle.down_during(last, inf)
    possible = oracle.leaders_during(last - oracle.system.timeout - TOLERANCE, last + TOLERANCE)
    if set(leaders) - possible or called_down - oracle.down_during(last - TOLERANCE, inf):
        verdict = "false"
    else:
        verdict = "right" if leaders == [leader] * bool(leader) and called_down == down else "open"
    yield verdict, f'"{text}", and truly {leader or "nobody"} leads; down: {" ".join(sorted(down)) or "none"}'


ASPECTS = {"number of absences": number_of_absences, "times of absences": times_of_absences,
           "length of outages": length_of_outages, "missing majority": missing_majority, "final state": final_state}
ABSENCES = tuple(ASPECTS)[:2]


def judge(oracle: Oracle, answer: dict, aspects: tuple[str, ...] = tuple(ASPECTS)) -> list[Finding]:
    return [Finding(aspect, *judgment) for aspect in aspects for judgment in ASPECTS[aspect](oracle, answer)]
