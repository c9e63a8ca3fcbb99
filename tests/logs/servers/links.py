# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the predictions of `elector-cli forecast` with a real etcd whose links lose or delay packets."""

import argparse
import json
import math
import os
import random
import shutil
import statistics
import subprocess
import sys
import tempfile
import threading
import time
from concurrent.futures import as_completed
from contextlib import contextmanager
from itertools import combinations
from pathlib import Path
from typing import NamedTuple

import faults
import recorder
from cluster import MEMBERS
from main import pool
from observer import Observer
from polling import wait_for
from presets import forecast
from systems.etcd import WRITE_SECONDS, RoutedEtcd, version

RECORDED = Path(__file__).with_name("link-trials.json")
SECONDS = 480  # The forecast watches packet loss for as long.
WRITES_PER_SECOND = 4
KILLS = 30
RECOVERY_SECONDS = 10  # For which the model is watched after a total loss.
REPAIRS = 12
# The length of a total loss is drawn, so that the repair meets etcd at any point between two attempts to connect.
TOTAL_LOSS_SECONDS = (10, 60)
REST_SECONDS = 6  # Lets TCP adapt to a new round trip time.
PATIENCE = 120  # Seconds after which a failover counts as failed.
PARALLEL_CLUSTERS = 10
FEW_RUNS = "--runs=30"  # For the forecasts that simulate minutes in each run.
ELECTIONS_FACTOR = 2
ELECTIONS_MARGIN = 2  # Applies where it is wider than the factor.
FAILOVER_TOLERANCE = 0.25
RECOVERY_FACTOR = 2
A, B, C = MEMBERS

METHOD = (
    "Three members with default timeouts run in separate network namespaces, with their data in memory, and with TCP's "
    "congestion control CUBIC. The cluster forms on a good network. A client writes to the leader "
    f"{WRITES_PER_SECOND} times a second, one write at a time, and gives a write up after {WRITE_SECONDS} s. Under "
    f"packet loss, nftables drops arriving IP packets at random for {SECONDS} s, and 'elections' counts the log lines "
    "'became leader'. Under a round trip time, each of 'failovers' is the time in seconds from SIGKILL of the leader "
    "to the next such line, and 'failover' is their median. Under total loss, nftables drops all packets for each of "
    "the seconds in 'losses', and each of 'recoveries' is the time in seconds from the repair to the next such line. "
    "'worst_lag' is the most seconds by which the packet relay woke late."
)


class PacketLoss(NamedTuple):
    percent: int
    trials: int = 1
    pre_vote: bool = True
    one_down: bool = False  # Whether one follower is dead.
    follower_only: bool = False  # Whether only the links of one follower lose packets.

    def measure(self, cluster, observer, generator):
        leader = recorder.settle(cluster, observer)
        follower = generator.choice([member for member in MEMBERS if member != leader])
        if self.one_down:
            cluster.processes[follower].kill()
        cluster.network.lose_packets(self.percent, [follower] if self.follower_only else MEMBERS)
        start = time.time()
        with writing(cluster, observer) as acknowledged:
            time.sleep(SECONDS)
        if len(cluster.running_members()) != len(MEMBERS) - self.one_down:
            raise RuntimeError(f"a member exited by itself; see {cluster.logs}")
        packets, dropped = cluster.network.count_packets()
        return {"elections": sum(moment < start + SECONDS for moment in elections_since(cluster, start)),
                "acknowledged_writes": sum(moment < start + SECONDS for moment in acknowledged),
                "packets": packets, "dropped_packets": dropped}

    def check(self, cli, trials):
        arguments = [FEW_RUNS, f"--fault=packet-loss {'follower ' if self.follower_only else ''}{self.percent}%"]
        if self.one_down:
            arguments.append("--fault=crash follower")
        if not self.pre_vote:
            arguments.append("--set=pre-vote=false")
        predicted = forecast(cli, "etcd", *arguments)["failures"][0]["leader_changes_per_hour"] * SECONDS / 3600
        counts = [trial["elections"] for trial in trials]
        real = statistics.mean(counts)
        passed = (real / ELECTIONS_FACTOR <= predicted <= real * ELECTIONS_FACTOR
                  or abs(predicted - real) <= ELECTIONS_MARGIN)
        return passed, f"{real:.1f} elections (the mean of {counts}), predicted {predicted:.1f}"


class Distance(NamedTuple):
    round_trips: dict  # Seconds, for each pair of members whose link is slow.
    arguments: list  # The options that describe these round trips to the forecast.
    row: dict  # The fields that select the forecast's row for the loss of the leader, A.
    tolerance: float | None  # With None, the forecast only has to predict a recovery and its time.
    trials: int = 1
    pre_vote: bool = True

    def measure(self, cluster, observer, generator):
        with writing(cluster, observer):
            times = [self._time_failover(cluster, observer, generator) for _ in range(KILLS)]
        return {"failover": round(statistics.median(times), 3), "failovers": times}

    def _time_failover(self, cluster, observer, generator):
        """The cluster recovers on a fast network, because a leadership transfer can time out on a slow one."""
        cluster.network.round_trips = {}
        if (leader := recorder.settle(cluster, observer)) != A:
            cluster.transfer(leader, A)
        cluster.network.round_trips = {frozenset(pair): seconds for pair, seconds in self.round_trips.items()}
        time.sleep(REST_SECONDS + generator.random())
        if observer.leader() != A:
            raise RuntimeError(f"etcd lost its leader without a fault; see {cluster.logs}")
        start = time.time()
        with faults.killed(cluster, [A]):
            # Reading the logs takes much CPU time, so that waits until the observer has seen the new leader.
            elections = wait_for("another leader",
                                 lambda: observer.leader() in (B, C) and elections_since(cluster, start), PATIENCE)
        return round(elections[0] - start, 3)

    def check(self, cli, trials):
        row, = (row for row in forecast(cli, "etcd", *self.arguments)["failures"] if self.row.items() <= row.items())
        times = [trial["failover"] for trial in trials]
        real = statistics.mean(times)
        text = f"failover after {real:.2f} s (the mean of {times})"
        if not row.get("p50_us"):
            return False, f"{text}, but the forecast says {row['outcome']}, without a time"
        predicted = row["p50_us"] / 1e6
        passed = self.tolerance is None or abs(predicted - real) <= self.tolerance * real
        return passed, f"{text}, predicted {predicted:.2f} s"


class TotalLoss(NamedTuple):
    trials: int = 2
    pre_vote: bool = True

    def measure(self, cluster, observer, generator):
        losses = [round(generator.uniform(*TOTAL_LOSS_SECONDS), 1) for _ in range(REPAIRS)]
        with writing(cluster, observer):
            recoveries = [self._time_recovery(cluster, observer, seconds) for seconds in losses]
        return {"losses": losses, "recoveries": recoveries}

    def _time_recovery(self, cluster, observer, seconds):
        recorder.settle(cluster, observer)
        cluster.network.lose_packets(100, MEMBERS)
        time.sleep(seconds)
        if observer.leader():
            raise RuntimeError(f"etcd kept its leader without a network; see {cluster.logs}")
        start = time.time()
        cluster.network.stop_losing_packets()
        elections = wait_for("a leader", lambda: observer.leader() and elections_since(cluster, start), PATIENCE)
        return round(elections[0] - start, 3)

    def check(self, cli, trials):
        """Replays each loss in the model. Single recoveries depend on the phase of the timers, so the medians count."""
        losses = [seconds for trial in trials for seconds in trial["losses"]]
        times = [seconds for trial in trials for seconds in trial["recoveries"]]
        predictions = [predict_recovery(cli, seconds, seed) for seed, seconds in enumerate(losses, 1)]
        real, predicted = statistics.median(times), statistics.median(predictions)
        return (real / RECOVERY_FACTOR <= predicted <= real * RECOVERY_FACTOR,
                f"a leader after a median of {real:.2f} s ({min(times):.2f} to {max(times):.2f} s), "
                f"predicted {predicted:.2f} s ({min(predictions):.2f} to {max(predictions):.2f} s)")


SETTINGS = {
    "1 % loss": PacketLoss(1),
    "5 % loss": PacketLoss(5),
    "10 % loss": PacketLoss(10),
    "20 % loss": PacketLoss(20, trials=4),
    "30 % loss": PacketLoss(30, trials=2),
    "30 % loss, no pre-vote": PacketLoss(30, trials=2, pre_vote=False),
    "10 % loss, one member down": PacketLoss(10, trials=3, one_down=True),
    "30 % loss at one follower": PacketLoss(30, trials=2, follower_only=True),
    "total loss, then repair": TotalLoss(),
    "100 ms on all links": Distance(dict.fromkeys(combinations(MEMBERS, 2), 0.1), ["--rtt=100ms"],
                                    {"id": "leader-killed"}, FAILOVER_TOLERANCE),
    "1 s to a far site": Distance({(A, C): 1.0, (B, C): 1.0},
                                  ["--sites=A=1+B=1+C=1", "--rtt=A-C=1s", "--rtt=B-C=1s", FEW_RUNS],
                                  {"id": "site-lost", "site": "A"}, None),
}


def predict_recovery(cli, seconds, seed):
    """Returns the seconds from the end of a total loss of this length until the model has a leader again."""
    repair = REST_SECONDS + seconds
    output = subprocess.check_output(
        [cli, "run", "--preset=etcd", "--format=json", "--no-outlook", f"--seed={seed}",
         f"--fault={REST_SECONDS}s packet-loss 100%", f"--fault={repair:.1f}s packet-loss 0%",
         f"--since={repair:.1f}s", f"--until={repair + RECOVERY_SECONDS:.1f}s"], encoding="utf-8")
    end = json.loads(output.splitlines()[-1])["outages"][0]["end_us"]
    return end / 1e6 - repair if end else math.inf


def elections_since(cluster, start):
    return [election["time"] for election in cluster.logged_elections(cluster.logs) if election["time"] >= start]


@contextmanager
def writing(cluster, observer):
    """Keeps a client writing to the current leader. Yields the growing list of the times of the acknowledgements."""
    acknowledged = []
    stopping = threading.Event()

    def write():
        due = time.monotonic()
        while not stopping.wait(due - time.monotonic()):
            due = time.monotonic() + 1 / WRITES_PER_SECOND
            if (leader := observer.leader()) and cluster.acknowledges(leader):
                acknowledged.append(time.time())

    thread = threading.Thread(target=write)
    thread.start()
    try:
        yield acknowledged
    finally:
        stopping.set()
        thread.join()


def run_trial(name, folder):
    """Call it once per process: it enters a network namespace for good."""
    setting = SETTINGS[name]
    with recorder.temporary_cluster(RoutedEtcd, folder, [f"--pre-vote={str(setting.pre_vote).lower()}"]) as cluster:
        cluster.bootstrap()
        with Observer(cluster) as observer:
            recorder.await_first_leader(cluster, observer)
            cluster.network.worst_lag = 0.0
            result = setting.measure(cluster, observer, random.Random(folder.name))
        return {"setting": name, **result, "worst_lag": round(cluster.network.worst_lag, 3)}


def measure_all(output):
    """Keeps the servers' logs and the recording in a new folder below `output`, and returns the recording's path."""
    output.mkdir(parents=True, exist_ok=True)
    folder = Path(tempfile.mkdtemp(prefix="links-", dir=output)).resolve()
    names = [name for name, setting in SETTINGS.items() for _ in range(setting.trials)]
    with pool(PARALLEL_CLUSTERS) as workers:
        jobs = [workers.submit(run_trial, name, folder / f"trial-{index}") for index, name in enumerate(names, 1)]
        for job in as_completed(jobs):  # If one trial fails, the output still has the results of the others.
            print(f"# {job.exception() or json.dumps(job.result())}", flush=True)
    rows = ",\n".join(f"   {json.dumps(job.result())}" for job in jobs)
    path = folder / RECORDED.name
    path.write_text(f'[\n {{"version": {json.dumps(version())},\n  "method": {json.dumps(METHOD)},\n'
                    f'  "trials": [\n{rows}\n  ]}}\n]\n')
    print(f"# The measurements are in {path}")
    return path


def compare(cli, path):
    """Prints a check for each setting, and returns whether all pass. The file is a list of series of trials."""
    trials = {name: [] for name in SETTINGS}
    for series in json.loads(path.read_text()):
        print(f"# {len(series['trials'])} trials of {series['version']}")
        for trial in series["trials"]:
            trials[trial["setting"]].append(trial)
    results = []
    for name, setting in SETTINGS.items():
        passed, text = setting.check(cli, trials[name]) if trials[name] else (False, "no trial is recorded")
        print(f"{'ok  ' if passed else 'MISS'} {name}: {text}", flush=True)
        results.append(passed)
    return all(results)


def missing_requirements():
    packages = {"etcd": "etcd-server", "nft": "nftables", "ip": "iproute2"}
    missing = [] if os.geteuid() == 0 else ["root"]
    missing += [f"{name} on PATH (Debian's {package})" for name, package in packages.items() if not shutil.which(name)]
    return missing if os.path.exists("/dev/net/tun") else [*missing, "/dev/net/tun"]


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("cli", help="the path of elector-cli")
    source = parser.add_mutually_exclusive_group(required=True)
    source.add_argument("--output", type=Path, metavar="FOLDER", help="measure, and keep the results below FOLDER")
    source.add_argument("--recorded", type=Path, nargs="?", const=RECORDED, metavar="FILE",
                        help=f"start no server, and read the measurements from FILE (default: {RECORDED.name})")
    options = parser.parse_args()
    if options.output and (missing := missing_requirements()):
        print(f"Skipped: measuring a real etcd needs {', '.join(missing)}.")
        return 0
    return 0 if compare(options.cli, options.recorded or measure_all(options.output)) else 1


if __name__ == "__main__":
    try:
        sys.exit(main())
    except (OSError, RuntimeError, subprocess.SubprocessError) as error:
        sys.exit(f"links.py: {error}")
