# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the predictions of `elector-cli forecast` with real etcd, MongoDB, ZooKeeper, Kafka and client-go.

Each trial stops (SIGTERM), kills (SIGKILL) or freezes (SIGSTOP) the leader until another member is elected, or pauses
it for a time outside the predicted bounds. Kafka and client-go get only stops and kills.
Roles and terms come from the servers' APIs, and the time of an election from the winner's log. Measuring needs root.
The trials of layouts.py follow, which kill members with different roles.
"""

import argparse
import json
import random
import re
import statistics
import subprocess
import sys
import tempfile
import threading
import time
from contextlib import contextmanager, nullcontext, suppress
from datetime import datetime
from pathlib import Path

import client_go
import faults
import layouts
import recorder
from main import pool
from observer import Observer
from polling import UNAVAILABLE, wait_for

RECORDED = Path(__file__).with_name("preset-trials.json")
RECORDED_LAYOUTS = RECORDED.with_name("layout-trials.json")
SETTINGS = {"etcd": ["election-timeout=2000"], "mongodb": ["electionTimeoutMillis=5000"], "zookeeper": ["tickTime=500"],
            "kafka": ["controller.quorum.fetch.timeout.ms=3000"], "kubernetes": ["leader-elect-lease-duration=20s"]}
FROZEN_SYSTEMS = ("etcd", "mongodb", "zookeeper")
EXITS = {"leader-stopped": faults.terminated, "leader-killed": faults.killed}
FAILURES = {**EXITS, "leader-frozen": faults.frozen}
PAUSES = ("short", "long")
FREEZE_TOLERANCE = 0.2
EXIT_TOLERANCE = 0.25
EXIT_TOLERANCE_SECONDS = 1.0  # Applies where it is the wider one.
BOUND_TOLERANCE = 0.1  # How far a bound may move before the recorded pauses no longer test it.
WRITE_INTERVAL = 0.1
PARALLEL_CLUSTERS = 3
RUNS = 100


def forecast(cli, preset, *arguments):
    result = subprocess.run([cli, "forecast", preset, "--format=json", *arguments],
                            capture_output=True, encoding="utf-8")
    if result.returncode != 0:
        raise RuntimeError(f"elector-cli exited with {result.returncode}: {result.stderr.strip()}")
    return json.loads(result.stdout)[0]


def predict(cli, system, settings):
    """Returns the predicted median of each failure, and the lengths of the short and the long pause, in seconds."""
    delay = [f"--set=delay={client_go.DELAY}"] if system == "kubernetes" else []
    answer = forecast(cli, system, f"--runs={RUNS}", *delay, *(f"--set={setting}" for setting in settings))
    medians = {failure["id"]: failure.get("p50_us") for failure in answer["failures"]}
    return {**{kind: (medians[kind] or 0) / 1e6 for kind in EXITS},
            "leader-frozen": answer["failover_p50_us"] / 1e6,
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


def last_victory(cluster, member):
    """Returns when `member` last won an election, or 0. ZooKeeper's later phases ("leading - …") do not count."""
    pattern = rf"(\d{{4}}-\d\d-\d\d[T ]\d\d:\d\d:\d\d[.,]\d+).*{cluster.victory_line}(?! - )"
    times = re.findall(pattern, (cluster.logs / f"{member}.log").read_text(errors="replace"))
    return datetime.fromisoformat(f"{times[-1]}Z").timestamp() if times else 0


def time_failover(cluster, observer, leader, fault):
    """The leader returns only after the election, so that a starting process does not slow that down."""
    start = int(time.time() * 1000) / 1000  # Logs have whole milliseconds, and etcd can transfer within one.
    with fault(cluster, [leader]):
        winner = wait_for("another leader", lambda: (member := observer.leader()) != leader and member)
        wait_for(f"the election in the log of {winner}", lambda: last_victory(cluster, winner) >= start)
        return round(last_victory(cluster, winner) - start, 3)


def pause_deposes(cluster, observer, leader, seconds):
    """Compares the terms too, because a deposed leader may win the next election."""
    def term():
        return wait_for(f"the term of {leader}", lambda: cluster.probe(leader)[1])

    before = term()
    with faults.frozen(cluster, [leader]):
        time.sleep(seconds)
    time.sleep(cluster.quiet_period)
    return recorder.settle(cluster, observer) != leader or term() != before


def run_trials(system, cluster, prediction, options):
    generator = random.Random(options.seed)
    kinds = [*EXITS] * options.exits
    if system in FROZEN_SYSTEMS:
        kinds += ["leader-frozen"] * options.failovers + [*PAUSES] * options.pauses
    results = {kind: [] for kind in kinds}
    # The kinds are mixed, because etcd draws new timeouts only in an election.
    generator.shuffle(kinds)
    under_writes = system == "mongodb"
    cluster.bootstrap()
    with Observer(cluster) as observer, writing(cluster, observer) if under_writes else nullcontext():
        recorder.await_first_leader(cluster, observer)
        for kind in kinds:
            leader = recorder.settle(cluster, observer)
            cluster.network.listeners()  # Fails unless all are on 127.0.0.1.
            if under_writes:
                wait_for("replication to all members", lambda: cluster.write_everywhere(leader))
            time.sleep(generator.uniform(0, cluster.timeout))
            if observer.leader() != leader:
                raise RuntimeError(f"{system} lost its leader without a fault; see {cluster.logs}")
            if kind in FAILURES:
                result = time_failover(cluster, observer, leader, FAILURES[kind])
                print(f"# {system}: {kind}: {leader} was replaced after {result} s", flush=True)
            else:
                result = pause_deposes(cluster, observer, leader, prediction[kind])
                print(f"# {system}: {leader} {'was deposed by' if result else 'survived'} a {kind} pause", flush=True)
            results[kind].append(result)
    for kind in results.keys() & PAUSES:
        results[kind] = {"seconds": prediction[kind], "trials": options.pauses, "deposed": sum(results[kind])}
    return results


def measure(system, settings, prediction, folder, options):
    """Call it once per process: it enters a network namespace for good."""
    native = [f"--{setting}" for setting in ("pre-vote=true", *settings)] if system == "etcd" else settings
    with recorder.temporary_cluster(system, folder / system, native) as cluster:
        return {"version": cluster.version(), **run_trials(system, cluster, prediction, options)}


def configurations(settings_by_system):
    """Yields each system with its settings. client-go runs with and without its release, unless they choose."""
    for system, settings in settings_by_system.items():
        yield system, settings
        if system == "kubernetes" and not any(setting.startswith("ReleaseOnCancel=") for setting in settings):
            yield system, [*settings, "ReleaseOnCancel=true"]


def measure_times(folder, options):
    """Runs the systems side by side."""
    # Only the pauses depend on a prediction.
    plans = [(system, settings, predict(options.cli, system, settings) if options.pauses else None)
             for system, settings in configurations(options.settings or SETTINGS)]
    with pool(PARALLEL_CLUSTERS) as workers:
        jobs = {system: workers.submit(measure, system, settings, prediction, folder, options)
                for system, settings, prediction in plans if system != "kubernetes"}
    # client-go comes last, because compiling it would slow the servers down.
    return [{"system": system, "settings": settings,
             **(jobs[system].result() if system in jobs else client_go.measure(settings))}
            for system, settings, _ in plans]


def save(measured, path):
    rows = ",\n".join(f" {json.dumps(row)}" for row in measured)
    path.write_text(f"[\n{rows}\n]\n")
    print(f"# The measurements are in {path}")
    return measured


def measure_all(options):
    """Keeps the servers' logs and the measurements in a new folder."""
    options.output.mkdir(parents=True, exist_ok=True)
    folder = Path(tempfile.mkdtemp(prefix="presets-", dir=options.output)).resolve()
    everything = not options.settings and not options.layouts
    measured = []
    if everything or options.settings:
        measured += save(measure_times(folder, options), folder / RECORDED.name)
    if everything or options.layouts:
        measured += save(layouts.measure_all(folder, PARALLEL_CLUSTERS), folder / RECORDED_LAYOUTS.name)
    return measured


def check_median(kind, times, predicted):
    median = statistics.median(times)
    allowed = max(EXIT_TOLERANCE * predicted, EXIT_TOLERANCE_SECONDS) if kind in EXITS else FREEZE_TOLERANCE * predicted
    return (abs(median - predicted) <= allowed,
            f"{kind}, median of {len(times)}: {median:.3f} s, predicted {predicted:.3f} s +/- {allowed:.3f} s")


def check_times(measured, prediction):
    checks = [check_median(kind, measured[kind], prediction[kind]) for kind in FAILURES if kind in measured]
    for kind in filter(measured.get, PAUSES):
        pause = measured[kind]
        expected = pause["trials"] if kind == "long" else 0
        checks.append((pause["deposed"] == expected,
                       f"{kind} pause of {pause['seconds']} s: {pause['deposed']} of {pause['trials']} deposed"))
        if abs(prediction[kind] - pause["seconds"]) > BOUND_TOLERANCE * pause["seconds"]:
            checks.append((False, f"the {kind} pause would now last {prediction[kind]} s: run real-presets again"))
    return checks


def compare(cli, measured):
    """Prints each check, and returns whether all pass."""
    if "members" in measured:
        title = measured["members"]
        answer = forecast(cli, measured["preset"], f"--members={title}", f"--runs={layouts.RUNS}")
        checks = [layouts.check(trial, answer["failures"]) for trial in measured["trials"]]
    else:
        title = " ".join(measured["settings"]) or "default settings"
        checks = check_times(measured, predict(cli, measured["system"], measured["settings"]))
    print(f"{measured['version']}, {title}")
    for passed, text in checks:
        print(f"  {'ok  ' if passed else 'MISS'} {text}")
    return all(passed for passed, _ in checks)


def parse_options():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("cli", help="the path of elector-cli")
    source = parser.add_mutually_exclusive_group(required=True)
    source.add_argument("--output", type=Path, metavar="FOLDER", help="measure, and keep the results below FOLDER")
    source.add_argument("--recorded", type=Path, nargs="*", metavar="FILE",
                        help="start no server, and read the measurements from each FILE "
                             f"(default: {RECORDED.name} and {RECORDED_LAYOUTS.name})")
    systems = parser.add_argument_group("systems", "Measure only these, with settings in the product's own spelling "
                                                   "and unit. By default, all run with the examples.")
    for system, examples in SETTINGS.items():
        systems.add_argument(f"--{system}", nargs="*", metavar="NAME=VALUE", help=f"for example, {examples[0]}")
    systems.add_argument("--layouts", action="store_true", help="MongoDB and Kafka with roles; takes no settings")
    parser.add_argument("--exits", type=int, default=10,
                        help="the number of stops, and of kills, in each real cluster (default: 10)")
    parser.add_argument("--failovers", type=int, default=20, help="the number of frozen leaders (default: 20)")
    parser.add_argument("--pauses", type=int, default=10, help="the number of pauses of each length (default: 10)")
    parser.add_argument("--seed", type=int, default=1, help="selects the order and the moments of the trials")
    options = parser.parse_args()
    options.settings = {system: given for system in SETTINGS if (given := getattr(options, system)) is not None}
    if options.recorded == []:
        options.recorded = [RECORDED, RECORDED_LAYOUTS]
    if options.recorded and (options.settings or options.layouts):
        parser.error("--recorded takes the settings and the layouts from its files")
    if options.exits < 1 or min(options.failovers, options.pauses) < 0:
        parser.error("--exits must be at least 1, and --failovers and --pauses at least 0")
    return options


def main():
    options = parse_options()
    if options.recorded:
        rows = [row for path in options.recorded for row in json.loads(path.read_text())]
    else:
        rows = measure_all(options)
    results = [compare(options.cli, row) for row in rows]
    return 0 if all(results) else 1


if __name__ == "__main__":
    try:
        sys.exit(main())
    except (OSError, RuntimeError, subprocess.SubprocessError) as error:
        sys.exit(f"presets.py: {error}")
