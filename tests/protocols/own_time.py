# SPDX-License-Identifier: GPL-3.0-or-later
"""An oracle for two holders of a lock. It tabulates every clock from a run's records, and shares no code with Elector.

A successor waits for one lease duration, by the fastest clock of the other nodes. The old holder is to blame once it
has had more than that in its own time, or at once if faults have cost it no more than the margin."""

import bisect
import itertools

LONG_AGO = -10 ** 12


def tabulate(records, nodes):
    """Returns the times of all changes, and at those the readings of each node's clock and own time."""
    times = [LONG_AGO]
    clocks, own = ({node: [0.0] for node in nodes} for _ in range(2))
    rates, paused = dict.fromkeys(nodes, 1.0), set()
    for record in records:
        if record["kind"] not in ("clock", "pause", "resume", "crash", "summary"):
            continue
        for node in nodes:
            passed = (record["time_us"] - times[-1]) * rates[node]
            clocks[node].append(clocks[node][-1] + passed)
            own[node].append(own[node][-1] + passed * (node not in paused))
        times.append(record["time_us"])
        if record["kind"] == "clock":
            rates[record["node"]] = record["per_million"] / 1e6
        elif record["kind"] != "summary":
            (paused.add if record["kind"] == "pause" else paused.discard)(record["node"])
    return times, clocks, own


def interpolate(xs, ys, x):
    i = min(bisect.bisect_right(xs, x), len(xs) - 1)
    return ys[i] if xs[i] == xs[i - 1] else ys[i - 1] + (ys[i] - ys[i - 1]) * (x - xs[i - 1]) / (xs[i] - xs[i - 1])


def list_tenures(records):
    since = {}
    for record in records:
        if record.get("role") == "leader":
            since.setdefault(record["node"], record["time_us"])
        elif record["kind"] in ("role", "crash") and record["node"] in since:
            yield record["node"], since.pop(record["node"]), record["time_us"]
    yield from ((node, begin, records[-1]["time_us"]) for node, begin in since.items())


def judge(records, n_nodes, duration, margin, clockless):
    """Returns "holds", "excused" or "blamed". The records end with the summary, and times are in microseconds."""
    nodes = range(1, n_nodes + 1)
    times, clocks, own = tabulate(records, nodes)

    def measure(node, begin, end):
        return interpolate(times, own[node], end) - interpolate(times, own[node], begin)

    def is_excused(holder, taken, begin, end):
        start = max(interpolate(clocks[node], times, interpolate(times, clocks[node], taken) - duration)
                    for node in nodes if node != holder and node not in clockless)
        lost = duration + begin - taken - measure(holder, start, begin)
        return lost > max(margin, 0) + 1 and measure(holder, start, end) <= duration + 1

    verdict = "holds"
    for (one, one_since, one_end), (other, other_since, other_end) in itertools.combinations(list_tenures(records), 2):
        begin, end = max(one_since, other_since), min(one_end, other_end)
        if min(measure(one, begin, end), measure(other, begin, end)) > 0.5:
            if not is_excused(one, other_since, begin, end) and not is_excused(other, one_since, begin, end):
                return "blamed"
            verdict = "excused"
    return verdict
