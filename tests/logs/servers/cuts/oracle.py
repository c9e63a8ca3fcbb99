# SPDX-License-Identifier: GPL-3.0-or-later
"""Judges the diagnosis of an excerpt. It may leave anything open, but all that it states must be true.

The truth comes from the fault script and the observer. The oracle never interprets a log line.
"""

import functools
import math
import re
from collections import Counter
from dataclasses import dataclass, field

import scorer
from cuts.excerpts import MERGED, clock, writer

FAILURES = ("wrong cause", "true cause ruled out", "wrong leader", "wrong time", "invented incident",
            "false no leader change", "false violation", "false clock shift", "harmful advice", "abnormal exit")
OUTCOMES = ("right", "unknown", "missed")  # Of the leader changes that lie wholly within an excerpt.

# Causes that are true but less specific, or that only the old leader's own lines tell apart. Where these lines were
# cut, they count as unknown: a member that shuts down hands over first, and a stalled disk stalls the process.
VAGUER = {"shutdown": "transfer", "transfer": "shutdown", "slow-disk": "stall"}
HELPED_BY_A_TIMEOUT = {"stall", "slow-disk", "store-unreachable"}
RESOLUTION = 1.0  # Some logs have whole seconds.

DENIAL = re.compile(r"no leader change|leader (?:did not|never) change", re.IGNORECASE)
SINCE = re.compile(r"\b(?:at|since|after) (?:\S+ )?(\d\d:\d\d:\d\d)")
NAMED_LEADER = re.compile(r"(\S+) (?:leads|led throughout|became leader)|no other leader than ([^\s,]+)")


@dataclass
class Verdict:
    counts: Counter = field(default_factory=Counter)
    failures: list = field(default_factory=list)  # Of (kind, summary, details). The summary groups similar ones.

    def fail(self, kind, summary, details=""):
        self.counts[kind] += 1
        self.failures.append((kind, summary, details))


def member_called(excerpt, name):
    """Returns the member that `name` stands for, or else `name`. A file or a prefix may add to a member's name."""
    if name == writer(MERGED):  # The writer of that file, which leaves the member open if there are several.
        writers = set(map(writer, excerpt.kept))
        return writers.pop() if len(writers) == 1 else None
    for member, aliases in excerpt.source.members.items():
        if name is not None and (member in re.split(r"\W+", name) or name in aliases or any(
                re.fullmatch("[0-9a-f]{4,}", alias) and name.startswith(alias) for alias in aliases)):
            return member
    return name


def is_about_store(source, entry):
    return entry.get("system") in source.stores


def describe(change):
    leaders = " -> ".join("/".join(names or ["any"]) for names in (change.old_leader, change.new_leader))
    return f"{clock(max(change.began, 0))} {change.note} {leaders}"


class Claim:
    """One reported incident."""

    def __init__(self, excerpt, incident):
        self.excerpt = excerpt
        self.incident = incident
        self.start, self.end = (excerpt.source.seconds(incident.get(key)) for key in ("start", "end"))
        self.old_leader = member_called(excerpt, incident.get("old_leader"))
        self.new_leader = member_called(excerpt, incident.get("new_leader"))
        self.cause = None if incident["cause"] == "unknown" else incident["cause"]
        self.candidates = incident.get("candidates")

    def __str__(self):
        among = f" ({', '.join(self.candidates)})" if self.candidates else ""
        return (f"{scorer.describe(self.incident)}{among} "
                f"from {self.incident.get('start')} to {self.incident.get('end')}")

    def is_dated_within(self, change):
        return self.start is None or change.earliest - RESOLUTION <= self.start <= change.settled

    def overstates_downtime(self, change):
        return (self.incident.get("downtime_bound") in ("exact", "about", "at-least")
                and self.incident["downtime_ms"] / 1000 > change.longest + RESOLUTION)

    def overlaps(self, change):
        """An incident without a start lies anywhere in the excerpt before its end."""
        return ((self.start or self.excerpt.first) <= change.settled
                and change.earliest - RESOLUTION <= (self.end or self.excerpt.last))

    def later_leaders(self, change):
        """Returns who led at the incident's end. Lines that were cut may hide the tenures before that."""
        changes = [later for later in self.excerpt.source.changes[self.excerpt.source.changes.index(change):]
                   if not later.apparent and self.overlaps(later)]
        if self.end is not None:
            changes = [later for later in changes if self.end <= later.settled] + changes[-1:]
        return [member for later in changes for member in later.new_leader or self.excerpt.source.members]

    def rules_out(self, change):
        """Returns whether the cause is left open, and the true one is not among the candidates."""
        return (self.cause is None and self.candidates is not None and bool(change.causes)
                and not set(change.causes) & set(self.candidates))

    def judge(self, change):
        """Returns "right", "unknown", or the kind of failure."""
        def is_intact(member):
            return self.excerpt.is_intact(member, change.began, change.settled)

        if change.apparent:  # The member that was cut off cannot know that the leader stayed, but the leader does.
            [leader] = change.old_leader
            open_ended = self.cause is None and self.new_leader is None and self.old_leader in (None, leader)
            return "unknown" if open_ended and not is_intact(leader) else "invented incident"
        cause, new_leader = self.cause, self.new_leader
        if (change.causes and cause not in change.causes and cause in map(VAGUER.get, change.causes)
                and not any(map(is_intact, change.old_leader or []))):
            cause = None
        if change.new_leader and new_leader not in change.new_leader and new_leader in self.later_leaders(change):
            new_leader = None
        leaders = scorer.judge_claims([(self.old_leader, change.old_leader), (new_leader, change.new_leader)])
        causes = scorer.judge_claims([(cause, change.causes)])
        if "wrong" in (leaders, causes):
            return "wrong leader" if leaders == "wrong" else "wrong cause"
        if not self.is_dated_within(change) or self.overstates_downtime(change):
            return "wrong time"
        if self.rules_out(change):
            return "true cause ruled out"
        return "right" if leaders == causes == "right" else "unknown"


def align(claims, changes):
    """Returns a change or None for each claim: one to one, in the order of the report, and as favorably as possible."""
    def cost_of(claim, change):
        """Among failures, the cost only selects the most telling description."""
        outcome = claim.judge(change)
        if outcome in OUTCOMES:
            skips_a_leader = bool(change.new_leader) and claim.new_leader not in (None, *change.new_leader)
            return OUTCOMES.index(outcome) + change.optional / 2 + skips_a_leader / 4
        if outcome == "true cause ruled out":  # All else fits.
            return len(OUTCOMES)
        if change.old_leader == []:  # The first election.
            return 300
        if claim.start is None or change.earliest - RESOLUTION <= claim.start <= change.evident:
            return 100 + (claim.start is None and outcome == "wrong leader")
        belongs_to_the_next = any(change.began < other.began and other.earliest <= claim.start for other in changes)
        return 300 if belongs_to_the_next else 150

    @functools.cache
    def best(position, first):
        if position == len(claims):
            return 0, ()
        claim = claims[position]
        cost, rest = best(position + 1, first)
        options = [(cost + 200, (None, *rest))]
        for index, change in enumerate(changes[first:], first):
            if claim.overlaps(change):
                cost, rest = best(position + 1, index + 1)
                options.append((cost + cost_of(claim, change), (change, *rest)))
        return min(options, key=lambda option: option[0])

    return best(0, 0)[1]


def is_harmful(source, change, setting):
    """A longer timeout slows every failover, so it must answer a delay. Pre-vote does no harm where it is off."""
    if any(re.search(pattern, setting) for pattern in source.forbidden_settings + change.forbidden_settings):
        return True
    if found := re.search(r"--election-timeout[= ](\d+)", setting):
        if not 5 * source.heartbeat_ms <= int(found[1]) <= 50000:  # etcd would not start.
            return True
    return not (re.search("pre-?vote", setting) or change.causes is None or HELPED_BY_A_TIMEOUT & set(change.causes))


def check_advice(verdict, claim, change):
    for advice in claim.incident.get("advice", []):
        if any(change is None or is_harmful(claim.excerpt.source, change, setting) for setting in advice["settings"]):
            verdict.fail("harmful advice", f"for {claim.cause}, really {change and change.causes}",
                         f"{' '.join(advice['settings'])} for {claim}")


def check_silence(verdict, excerpt, cluster, claims, unreported):
    """Checks that neither the headline nor `leader_known_throughout` denies a change in the time that they cover."""
    source, headline = excerpt.source, cluster["answer"]
    first = source.seconds(cluster.get("first")) or excerpt.first
    last = source.seconds(cluster.get("last")) or excerpt.last
    since = first
    if stated := SINCE.search(headline):
        since = source.seconds(stated[1]) + RESOLUTION
    elif claims:  # The leader is known from the first election on, which need not be an incident.
        since = claims[0].start or claims[0].end or first
    denied = [change for change in unreported if since <= change.began and change.evident <= last]
    if denied and DENIAL.search(headline):
        verdict.fail("false no leader change", "headline", f"{headline!r}, but {describe(denied[0])}")
    elif denied and cluster["leader_known_throughout"]:
        verdict.fail("false no leader change", "leader_known_throughout", f"{headline!r}, but {describe(denied[0])}")

    if not claims and (named := NAMED_LEADER.search(headline)) and named[1] != "who":
        real = [change for change in source.changes if change.new_leader]
        tenures = zip([-math.inf, *(change.earliest for change in real)],
                      [*(change.settled for change in real), math.inf],
                      [real[0].old_leader, *(change.new_leader for change in real)])
        leaders = [member for start, end, members in tenures if start <= last and first <= end for member in members]
        if member_called(excerpt, named[1] or named[2]) not in (None, *leaders) and first >= source.observed_from:
            verdict.fail("wrong leader", "headline", f"{headline!r}, but {' and '.join(leaders)} led")


def judge(excerpt, answer):
    """`answer` is the JSON diagnosis, or None if Elector refused the excerpt."""
    source, verdict = excerpt.source, Verdict()
    answer = answer or dict.fromkeys(("incidents", "clusters", "violations", "clock_shifts"), ())
    required = [change for change in source.changes if not change.optional]
    claims = []
    for incident in answer["incidents"]:
        claim = Claim(excerpt, incident)
        if is_about_store(source, incident):
            verdict.fail("invented incident", "in the store", str(claim))
        elif ((claim.start or claim.end or excerpt.last) >= source.observed_from  # Nothing was observed before that.
              or (claim.end or -math.inf) >= required[0].began):
            claims.append(claim)

    outcomes = {}
    for claim, change in zip(claims, align(claims, source.changes)):
        outcome = claim.judge(change) if change else "invented incident"
        if outcome in FAILURES:
            really = (change.causes or [change.note.partition(" ")[0]])[-1] if change else "nothing"
            verdict.fail(outcome, f"{claim.cause or 'unknown'}, really {really}",
                         f"{claim}; really {describe(change) if change else 'nothing'}")
        if claim.cause is None and claim.candidates is not None:
            verdict.counts.update(open=1, candidates=len(claim.candidates))
        outcomes[id(change)] = outcome
        check_advice(verdict, claim, change)

    for change in required:
        if excerpt.first <= change.began and change.evident <= excerpt.last:
            outcome = outcomes.get(id(change), "missed")
            verdict.counts[outcome if outcome in OUTCOMES else "misjudged"] += 1
    unreported = [change for change in required if id(change) not in outcomes
                  and (not change.keeps_lock or excerpt.is_intact(*change.old_leader, change.began, change.evident))]
    for cluster in answer["clusters"]:
        if not is_about_store(source, cluster):
            check_silence(verdict, excerpt, cluster, claims, unreported)

    freezes = sum("stall" in (change.causes or []) and change.began <= excerpt.last
                  and excerpt.first <= change.settled for change in source.changes)
    for violation in scorer.false_violations(answer, freezes):
        verdict.fail("false violation", violation.get("kind"), violation.get("text"))
    for shift in answer["clock_shifts"]:  # All members share one clock.
        verdict.fail("false clock shift", shift.get("reason"), f"{shift.get('member')} by {shift.get('seconds')} s")
    return verdict
