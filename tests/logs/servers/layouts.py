# SPDX-License-Identifier: GPL-3.0-or-later
"""Kills each kind of member of real clusters with roles, and checks the outcomes of `elector-cli forecast --members`.

A trial records only what a client sees: whether there is a leader, and which writes it acknowledges.
"""

import time
from typing import NamedTuple

import faults
import recorder
from cluster import program
from main import pool
from observer import Observer
from polling import wait_for

RUNS = 20
STEP_DOWN_TIMEOUTS = 2  # Election timeouts after which a leader without a majority has stepped down.
PATIENCE = 60  # Seconds for which a write is retried.
SERVERS = {"mongodb": ("mongodb", []),
           "kafka-partition": ("kafka", ["process.roles=broker,controller", "default.replication.factor=3"])}
MATCHING_FORECASTS = {"works": ("unaffected", "recovers"), "degraded": ("degraded",), "down": ("down",)}

LEADER = {"id": "leader-killed"}
SECONDARY, ARBITER, HIDDEN = ({"id": "follower-lost", "role": role} for role in ("data", "arbiter", "hidden"))
# The forecast reports the worst pair. In the layouts below, none is worse than the leader and a member of its role.
PAIR = {"id": "members-lost", "count": 2}
SITE = {"id": "site-lost"}  # The leader's site.


class Layout(NamedTuple):
    preset: str
    members: str  # The argument of --members.
    roles: list  # The role of each member.
    failures: list  # The fields that select a row of the forecast.
    sites: tuple = ()  # The site of each member.


LAYOUTS = (
    Layout("mongodb", "PSA", ["data", "data", "arbiter"], [SECONDARY, ARBITER, LEADER]),
    Layout("mongodb", "East: 2 data | West: 2 data | Cloud: arbiter", ["data"] * 4 + ["arbiter"],
           [SECONDARY, ARBITER, LEADER, SITE], ("East", "East", "West", "West", "Cloud")),
    Layout("kafka-partition", "3 combined", ["combined"] * 3, [LEADER, PAIR]),
    Layout("mongodb", "3 data, 1 arbiter", ["data"] * 3 + ["arbiter"], [SECONDARY, ARBITER, LEADER, PAIR]),
    Layout("mongodb", "2 data, 1 hidden", ["data", "data", "hidden"], [SECONDARY, HIDDEN, LEADER, PAIR]),
)


def choose_victims(cluster, layout, failure, leader):
    """Returns the members to kill, and `failure` with the name of its site, if it has one."""
    if failure == SITE:
        sites = dict(zip(cluster.members, layout.sites))
        return [member for member in sites if sites[member] == sites[leader]], {**failure, "site": sites[leader]}
    role = failure.get("role", cluster.roles[leader])
    followers = [member for member in cluster.members if member != leader and cluster.roles[member] == role]
    candidates = followers if failure["id"] == "follower-lost" else [leader, *followers]
    return candidates[:failure.get("count", 1)], failure


def write_succeeds(cluster, level):
    try:
        return wait_for("a write", lambda: (leader := cluster.data_leader()) and cluster.acknowledges(leader, level),
                        PATIENCE)
    except TimeoutError:
        return False


def run_trial(cluster, observer, layout, failure):
    elected = recorder.settle(cluster, observer)  # In Kafka, this is the active controller.
    cluster.network.listeners()  # Fails unless all are on 127.0.0.1.
    leader = wait_for("replication to all members",
                      lambda: (member := cluster.data_leader()) and cluster.write_everywhere(member) and member)
    if not all(write_succeeds(cluster, level) for level in cluster.write_levels):
        raise RuntimeError(f"writes fail without a fault; see {cluster.logs}")
    victims, failure = choose_victims(cluster, layout, failure, leader)
    with faults.killed(cluster, victims):
        time.sleep(STEP_DOWN_TIMEOUTS * cluster.timeout)
        writes = {level: write_succeeds(cluster, level) for level in cluster.write_levels}
        successor = cluster.data_leader()
        if len(cluster.running_members()) + len(victims) != len(cluster.members):
            raise RuntimeError(f"a member exited by itself; see {cluster.logs}")
    outcome = "works" if writes[cluster.write_levels[0]] else "degraded" if successor else "down"
    print(f"# {layout.members}: {describe(failure)}: {outcome} without {' and '.join(victims)}", flush=True)
    return {"failure": failure, "killed": victims, "quorum_leader": elected, "leader_before": leader,
            "leader_after": successor, "writes": writes, "outcome": outcome}


def measure(layout, folder):
    """Call it once per process: it enters a network namespace for good."""
    system, settings = SERVERS[layout.preset]
    roles = {f"n{index}": role for index, role in enumerate(layout.roles, 1)}
    with recorder.temporary_cluster(system, folder, settings, roles=roles) as cluster:
        cluster.bootstrap()
        with Observer(cluster) as observer:
            recorder.await_first_leader(cluster, observer)
            trials = [run_trial(cluster, observer, layout, failure) for failure in layout.failures]
        return {"preset": layout.preset, "members": layout.members, "version": cluster.version(), "roles": roles,
                "trials": trials}


def measure_all(folder, parallel_clusters):
    program("kcat")  # Otherwise a missing client would look like an unavailable broker.
    with pool(parallel_clusters) as workers:
        jobs = [workers.submit(measure, layout, folder / f"layout-{index}") for index, layout in enumerate(LAYOUTS, 1)]
        return [job.result() for job in jobs]


def describe(failure):
    return " ".join(map(str, failure.values()))


def check(trial, failures):
    """Returns whether the forecast's `failures` agree with `trial`, and a line that states both."""
    text = f"{describe(trial['failure'])}: {trial['outcome']}"
    rows = [row for row in failures if trial["failure"].items() <= row.items()]
    if len(rows) != 1:
        return False, f"{text}, but the forecast has {len(rows)} such rows"
    predicted = rows[0]["outcome"]
    passed = predicted in MATCHING_FORECASTS[trial["outcome"]]
    text += f", predicted {predicted}"
    if passed and predicted == "degraded" and "default" in trial["writes"]:
        real, expected = ("succeed" if succeeds else "hang"
                          for succeeds in (trial["writes"]["default"], "w:1" in rows[0]["reason"]))
        return real == expected, f"{text}; default writes {real}, predicted to {expected}"
    return passed, text
