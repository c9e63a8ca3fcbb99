# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the predictions of `elector-cli experiment --preset` with real etcd, MongoDB and ZooKeeper.

Each trial stops the leader with SIGSTOP: until another member is elected, or for a pause outside the predicted bounds.
Roles and terms come from the servers' APIs, and the time of an election from the winner's log. Measuring needs root.
"""

import argparse
import json
import random
import re
import signal
import statistics
import subprocess
import sys
import tempfile
import threading
import time
from contextlib import contextmanager, nullcontext, suppress
from datetime import datetime
from pathlib import Path

import recorder
from main import pool
from observer import Observer
from polling import UNAVAILABLE, wait_for

RECORDED = Path(__file__).with_name("preset-trials.json")
SETTINGS = {"etcd": ["election-timeout=2000"], "mongodb": ["electionTimeoutMillis=5000"], "zookeeper": ["tickTime=500"]}
MEDIAN_TOLERANCE = 0.2
BOUND_TOLERANCE = 0.1  # How far a bound may move before the recorded pauses no longer test it.
WRITE_INTERVAL = 0.1


def predict(cli, system, settings):
    """Returns the predicted median failover time, and the lengths of the short and the long pause, in seconds."""
    result = subprocess.run([cli, "experiment", f"--preset={system}", "--format=json",
                             *(f"--set={setting}" for setting in settings)], capture_output=True, encoding="utf-8")
    if result.returncode != 0:
        raise RuntimeError(f"elector-cli exited with {result.returncode}: {result.stderr.strip()}")
    answer = json.loads(result.stdout)[0]
    return {"median": answer["failover_p50_us"] / 1e6,
            "short": round(0.8 * answer["pause_survived_us"] / 1e6, 3),
            "long": round(1.2 * answer["pause_deposed_us"] / 1e6, 3)}


@contextmanager
def writing(cluster, observer):
    """Keeps a client writing to the current leader."""
    stopping = threading.Event()

    def write():
        while not stopping.wait(WRITE_INTERVAL):
            if leader := observer.leader():
                with suppress(*UNAVAILABLE):
                    cluster.write_alone(leader)

    thread = threading.Thread(target=write)
    thread.start()
    try:
        yield
    finally:
        stopping.set()
        thread.join()


@contextmanager
def frozen(cluster, member):
    cluster.send(member, signal.SIGSTOP)
    try:
        yield time.time()
    finally:
        cluster.send(member, signal.SIGCONT)


def last_victory(cluster, member):
    """Returns when `member` last won an election, or 0. ZooKeeper's later phases ("leading - …") do not count."""
    pattern = rf"(\d{{4}}-\d\d-\d\d[T ]\d\d:\d\d:\d\d[.,]\d+).*{cluster.victory_line}(?! - )"
    times = re.findall(pattern, (cluster.logs / f"{member}.log").read_text(errors="replace"))
    return datetime.fromisoformat(f"{times[-1]}Z").timestamp() if times else 0


def time_failover(cluster, observer, leader):
    with frozen(cluster, leader) as start:
        winner = wait_for("another leader", lambda: (member := observer.leader()) != leader and member)
        wait_for(f"the election in the log of {winner}", lambda: last_victory(cluster, winner) > start)
        return round(last_victory(cluster, winner) - start, 3)


def pause_deposes(cluster, observer, leader, seconds):
    """Compares the terms too, because a deposed leader may win the next election."""
    def term():
        return wait_for(f"the term of {leader}", lambda: cluster.probe(leader)[1])

    before = term()
    with frozen(cluster, leader):
        time.sleep(seconds)
    time.sleep(cluster.quiet_period)
    return recorder.settle(cluster, observer) != leader or term() != before


def run_trials(system, cluster, prediction, options):
    generator = random.Random(options.seed)
    # The kinds are mixed, because etcd draws new timeouts only in an election.
    kinds = ["failover"] * options.failovers + ["short", "long"] * options.pauses
    generator.shuffle(kinds)
    results = {kind: [] for kind in kinds}
    under_writes = system == "mongodb"
    cluster.bootstrap()
    with Observer(cluster) as observer, writing(cluster, observer) if under_writes else nullcontext():
        recorder.await_first_leader(cluster, observer)
        for kind in kinds:
            leader = recorder.settle(cluster, observer)
            cluster.network.listeners()  # Fails unless all are on 127.0.0.1.
            if under_writes:
                wait_for("replication to all members", lambda: cluster.write_everywhere(leader))
            time.sleep(generator.uniform(0, prediction["median"]))
            if observer.leader() != leader:
                raise RuntimeError(f"{system} lost its leader without a fault; see {cluster.logs}")
            if kind == "failover":
                result = time_failover(cluster, observer, leader)
                print(f"# {system}: {leader} was replaced after {result} s", flush=True)
            else:
                result = pause_deposes(cluster, observer, leader, prediction[kind])
                print(f"# {system}: {leader} {'was deposed by' if result else 'survived'} a {kind} pause", flush=True)
            results[kind].append(result)
    return {"failovers": results["failover"],
            **{kind: {"seconds": prediction[kind], "trials": options.pauses, "deposed": sum(results[kind])}
               for kind in ("short", "long")}}


def measure(system, settings, prediction, folder, options):
    """Call it once per process: it enters a network namespace for good."""
    native = [f"--{setting}" for setting in ("pre-vote=true", *settings)] if system == "etcd" else settings
    with recorder.temporary_cluster(system, folder / system, native) as cluster:
        return {"version": cluster.version(), "settings": settings, **run_trials(system, cluster, prediction, options)}


def measure_all(settings, predictions, options):
    """Runs the systems side by side, and keeps their logs and the measurements in a new folder."""
    options.output.mkdir(parents=True, exist_ok=True)
    folder = Path(tempfile.mkdtemp(prefix="presets-", dir=options.output)).resolve()
    with pool(len(settings)) as workers:
        jobs = {system: workers.submit(measure, system, settings[system], predictions[system], folder, options)
                for system in settings}
    measured = {system: job.result() for system, job in jobs.items()}
    rows = ",\n".join(f' "{system}": {json.dumps(row)}' for system, row in measured.items())
    (folder / RECORDED.name).write_text(f"{{\n{rows}\n}}\n")
    print(f"# The measurements are in {folder / RECORDED.name}")
    return measured


def compare(measured, prediction):
    """Prints each check, and returns whether all pass."""
    median = statistics.median(measured["failovers"])
    error = median / prediction["median"] - 1
    checks = [(abs(error) <= MEDIAN_TOLERANCE, f"median of {len(measured['failovers'])} failovers: {median:.3f} s, "
                                               f"{error:+.1%} from the predicted {prediction['median']:.3f} s")]
    for kind, expected in ("short", 0), ("long", measured["long"]["trials"]):
        pause = measured[kind]
        checks.append((pause["deposed"] == expected,
                       f"{kind} pause of {pause['seconds']} s: {pause['deposed']} of {pause['trials']} deposed"))
        if abs(prediction[kind] - pause["seconds"]) > BOUND_TOLERANCE * pause["seconds"]:
            checks.append((False, f"the {kind} pause would now last {prediction[kind]} s: run real-presets again"))
    print(f"{measured['version']}, {' '.join(measured['settings']) or 'default settings'}")
    for passed, text in checks:
        print(f"  {'ok  ' if passed else 'MISS'} {text}")
    return all(passed for passed, _ in checks)


def parse_options():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("cli", help="the path of elector-cli")
    source = parser.add_mutually_exclusive_group(required=True)
    source.add_argument("--output", type=Path, metavar="FOLDER", help="measure, and keep the results below FOLDER")
    source.add_argument("--recorded", type=Path, nargs="?", const=RECORDED, metavar="FILE",
                        help=f"start no server, and read the measurements from FILE (default: {RECORDED.name})")
    systems = parser.add_argument_group("systems", "Measure only these, with settings in the product's own spelling "
                                                   "and unit. By default, all three run with the examples.")
    for system, examples in SETTINGS.items():
        systems.add_argument(f"--{system}", nargs="*", metavar="NAME=VALUE", help=f"for example, {examples[0]}")
    parser.add_argument("--failovers", type=int, default=20, help="the number of frozen leaders (default: 20)")
    parser.add_argument("--pauses", type=int, default=10, help="the number of pauses of each length (default: 10)")
    parser.add_argument("--seed", type=int, default=1, help="selects the order and the moments of the trials")
    options = parser.parse_args()
    options.settings = {system: given for system in SETTINGS if (given := getattr(options, system)) is not None}
    if options.recorded and options.settings:
        parser.error("--recorded takes the settings from its file")
    if min(options.failovers, options.pauses) < 1:
        parser.error("--failovers and --pauses must be at least 1")
    return options


def main():
    options = parse_options()
    recorded = json.loads(options.recorded.read_text()) if options.recorded else {}
    settings = {system: row["settings"] for system, row in recorded.items()} or options.settings or SETTINGS
    predictions = {system: predict(options.cli, system, settings[system]) for system in settings}
    measured = recorded if options.recorded else measure_all(settings, predictions, options)
    results = [compare(measured[system], predictions[system]) for system in settings]
    return 0 if all(results) else 1


if __name__ == "__main__":
    try:
        sys.exit(main())
    except (OSError, RuntimeError) as error:
        sys.exit(f"presets.py: {error}")
