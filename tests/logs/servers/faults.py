# SPDX-License-Identifier: GPL-3.0-or-later
"""The faults and the steps of routine operations, and the cause that each one stands for."""

import random
import signal
import subprocess
import time
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Callable, Iterator

from cluster import Cluster
from polling import wait_for

BRIEF_SHARE = 0.15
GRACE_SECONDS = 20
RESTART_SECONDS = 2
EVERY_MEMBER = ("leader", "follower", "other-follower")


@contextmanager
def ended_by(signal_number, cluster, hosts):
    for host in hosts:
        cluster.send(host, signal_number)
    for host in hosts:
        cluster.processes[host].wait()
    yield
    for host in hosts:
        cluster.start(host)


def killed(cluster, hosts):
    return ended_by(signal.SIGKILL, cluster, hosts)


def terminated(cluster, hosts):
    return ended_by(signal.SIGTERM, cluster, hosts)


@contextmanager
def frozen(cluster, hosts):
    for host in hosts:
        cluster.send(host, signal.SIGSTOP)
    yield
    for host in hosts:
        cluster.send(host, signal.SIGCONT)


@contextmanager
def isolated(cluster, hosts):
    cluster.network.isolate(*hosts)
    yield
    cluster.network.heal()


@contextmanager
def isolated_while_writing(cluster, hosts):
    with isolated(cluster, hosts):
        cluster.write_alone(*hosts)
        yield


@contextmanager
def killed_ahead_of_replicas(cluster, hosts):
    with killed(cluster, hosts):
        cluster.resume_replicas()
        yield


@contextmanager
def database_killed(cluster, hosts):
    cluster.kill_database(*hosts)
    yield


@contextmanager
def in_another_cluster(cluster, hosts):
    """Restarts the member with another cluster id. The fault's duration counts from its first answer."""
    with terminated(cluster, hosts):
        cluster.set_foreign(*hosts, True)
    wait_for("the member to start", lambda: cluster.probe(*hosts))
    yield
    with terminated(cluster, hosts):
        cluster.set_foreign(*hosts, False)


@contextmanager
def disk_stalled(cluster, hosts):
    """Holds every fdatasync of the process until strace detaches."""
    pid = cluster.processes[hosts[0]].pid
    tracer = subprocess.Popen(["strace", "-f", "-qq", "-o", "/dev/null", "-p", str(pid), "-e", "trace=fdatasync",
                               "-e", "inject=fdatasync:delay_enter=600s"])
    try:
        wait_for("strace to attach", lambda: all(f"TracerPid:\t{tracer.pid}\n" in status.read_text()
                                                 for status in Path(f"/proc/{pid}/task").glob("*/status")), 10)
        cluster.write(hosts[0])
        yield
    finally:
        tracer.kill()  # After SIGTERM, it may wait for a process that was killed during a delay.
        tracer.wait()


@contextmanager
def transferred(cluster, hosts):
    cluster.transfer(*hosts)
    yield


@contextmanager
def preferred(cluster, hosts):
    cluster.prefer(*hosts)
    yield
    cluster.prefer(None)


@contextmanager
def left_alone(cluster, hosts):
    yield


@contextmanager
def restarted_in_turn(cluster, hosts):
    """Restarts the monitors and the followers one at a time. The first host is the leader, which keeps running."""
    for host in (*cluster.monitors.values(), *hosts[1:]):
        with terminated(cluster, [host]):
            time.sleep(RESTART_SECONDS)
        wait_for(f"{host} to rejoin", lambda: cluster.healthy(hosts[0]))
        time.sleep(RESTART_SECONDS)
    yield


@contextmanager
def replaced(cluster, hosts):
    with terminated(cluster, [*hosts, *(cluster.monitors[host] for host in hosts if cluster.monitors)]):
        yield
        cluster.replace(*hosts)


@contextmanager
def backed_up(cluster, hosts):
    cluster.back_up(*hosts)
    yield


@contextmanager
def restored(cluster, hosts):
    """Stops everything, and starts it from the backup. If the members elect, the old leader starts too late to win."""
    with terminated(cluster, cluster.monitors.values()), terminated(cluster, hosts):
        yield
        for host in hosts:
            cluster.restore(host)
        if not cluster.monitors:
            for host in hosts[1:]:
                cluster.start(host)
            wait_for("a leader", lambda: any(cluster.probe(host)[0] for host in hosts[1:]))


def followed_by(effect: Callable, signal_number: int) -> Callable:
    """Returns a compound fault: when `effect` has cost the leader its role, its process is ended and restarted."""
    @contextmanager
    def compound(cluster: Cluster, hosts: list[str]) -> Iterator[None]:
        with effect(cluster, hosts):
            yield
            cluster.send(hosts[0], signal_number)
        try:
            cluster.processes[hosts[0]].wait(GRACE_SECONDS)
        except subprocess.TimeoutExpired:  # A service manager kills a process that hangs in its shutdown.
            cluster.processes[hosts[0]].kill()
        cluster.start(hosts[0])

    return compound


@dataclass(frozen=True)
class Fault:
    effect: Callable  # A context manager that applies the fault, and undoes it on exit.
    targets: tuple  # "leader", "follower", "other-follower", or the name of a process.
    cause: str | None  # Why the leader is lost while the fault lasts. None if it must not be lost.
    may_be_brief: bool = False
    needs_lag: bool = False  # Whether the replicas fall behind first.
    writes: bool = False  # Whether the leader accepts a write that it cannot replicate.
    error: str | None = None  # A regular expression for the error that the diagnosis must name.
    starts_over: bool = False  # Whether the cluster begins a new history, so that no failover need be reported.


FAULTS = {
    "kill": Fault(killed, ("leader",), "crash"),
    "terminate": Fault(terminated, ("leader",), "shutdown"),
    "freeze-leader": Fault(frozen, ("leader",), "stall", may_be_brief=True),
    "freeze-followers": Fault(frozen, ("follower", "other-follower"), "quorum-loss", may_be_brief=True),
    "transfer": Fault(transferred, ("leader", "follower"), "transfer"),
    "isolate-leader": Fault(isolated, ("leader",), "partition"),
    "isolate-writing-leader": Fault(isolated_while_writing, ("leader",), "partition", writes=True),
    "isolate-follower": Fault(isolated, ("follower",), None),
    "slow-disk": Fault(disk_stalled, ("leader",), "slow-disk", may_be_brief=True),
    "kill-followers": Fault(killed, ("follower", "other-follower"), "quorum-loss"),
    "kill-majority": Fault(killed, ("follower", "leader"), "quorum-loss"),
    "kill-master-and-sentinels": Fault(killed, ("s1", "s2", "leader"), "quorum-loss"),
    "kill-ahead-of-replicas": Fault(killed_ahead_of_replicas, ("leader",), "crash", needs_lag=True),
    "kill-database": Fault(database_killed, ("leader",), "crash"),
    "wrong-cluster-id": Fault(in_another_cluster, ("follower",), None, error="(?i)cluster.id"),
    "raise-priority": Fault(preferred, ("follower",), "priority"),
    "isolate-holder": Fault(isolated, ("leader",), "store-unreachable"),
    "freeze-apiserver": Fault(frozen, ("apiserver",), "store-unreachable"),
    "freeze-etcd": Fault(frozen, ("etcd",), "store-unreachable"),
    "slow-etcd-disk": Fault(disk_stalled, ("etcd",), "store-unreachable"),
    "idle": Fault(left_alone, (), None),
    "restart-followers": Fault(restarted_in_turn, EVERY_MEMBER, None),
    "replace-follower": Fault(replaced, ("follower",), None),
    "replace-leader": Fault(replaced, ("leader",), "shutdown"),
    "back-up": Fault(backed_up, ("leader",), None),
    "restore": Fault(restored, EVERY_MEMBER, "shutdown", starts_over=True),
}

# The routine operations, as pairs of kind and duration. Each runs on a cluster of its own.
OPERATIONS = {
    "calm": [("idle", 30)],
    "rolling-restart": [("restart-followers", 0), ("terminate", None)],
    "quick-restart": [("terminate", 0.5)],
    "handover": [("transfer", None), ("idle", 5), ("transfer", None)],  # Sentinels can undo one that comes too soon.
    "replace": [("replace-follower", 6), ("replace-leader", None)],
    "restore": [("back-up", 0), ("restore", 2), ("restore", 2)],  # The second repeats the terms of the first.
}

# Compound faults, such as "freeze-leader+kill". The second part is aftermath, so the cause is that of the first.
FAULTS |= {f"{kind}+{name}": Fault(followed_by(FAULTS[kind].effect, number), FAULTS[kind].targets, FAULTS[kind].cause)
           for kind in ("freeze-leader", "isolate-leader", "isolate-holder", "slow-disk", "transfer")
           for name, number in (("kill", signal.SIGKILL), ("terminate", signal.SIGTERM))}


def plan(system, count, seed, kinds=None):
    """Returns `count` pairs of kind and duration. Each kind occurs once, at full length, before any repeats."""
    generator = random.Random(seed)
    kinds = list(kinds or system.faults)
    steps = []
    while len(steps) < count:
        first_round = not steps
        for kind in generator.sample(kinds, len(kinds)):
            brief = not first_round and FAULTS[kind].may_be_brief and generator.random() < BRIEF_SHARE
            limits = (0.2 * system.timeout, 0.6 * system.timeout) if brief else system.durations
            steps.append((kind, round(generator.uniform(*limits), 2)))
    return steps[:count]


def apply(cluster, kind, duration, leader, followers):
    """Applies one fault, undoes it after `duration` seconds (None: after the failover), and returns what was done."""
    roles = {"leader": leader, "follower": followers[0], "other-follower": followers[1]}
    targets = [roles.get(target, target) for target in FAULTS[kind].targets]
    if FAULTS[kind].needs_lag:
        cluster.outrun_replicas(leader)
    start = time.time()
    with FAULTS[kind].effect(cluster, targets):
        if duration is None:
            wait_for("a successor", lambda: any(cluster.probe(member)[0] for member in followers))
            duration = round(time.time() - start, 2)
        else:
            time.sleep(duration)
        end = time.time()
    return {"kind": kind, "duration": duration, "targets": targets, "leader_before": leader, "start": start, "end": end}
