# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests `elector-cli import --why` against real servers. Recording needs root, for network namespaces and strace."""

import argparse
import json
import multiprocessing
import shutil
import sys
import tempfile
from collections import Counter
from concurrent.futures import ProcessPoolExecutor
from pathlib import Path

import conformance
import diagnosis
import failovers
import faults
import labels
import mistakes
import outages
import recommendations
import recorder
import scorer
import sequence_oracle
import thinning
from sequences import CASES, QUORUM_CASES
from systems import SYSTEMS

RANDOM_SYSTEMS = ["etcd", "sentinel", "mongodb", "zookeeper", "patroni"]
PARTITION_SYSTEMS = ["patroni", "mongodb", "kafka", "zookeeper", "vault", "sentinel", "etcd"]
QUORUM_SYSTEMS = ["etcd", "mongodb", "zookeeper", "kafka"]
CONFORMANCE_SYSTEMS = [name for name in SYSTEMS if name != "patroni-files"]


def pool(jobs):
    """Each recording gets a new process, because it enters a network namespace."""
    return ProcessPoolExecutor(jobs, multiprocessing.get_context("spawn"), max_tasks_per_child=1)


def recordings(folders):
    paths = sorted(path.parent for folder in folders for path in folder.rglob("record.json"))
    if not paths:
        raise RuntimeError(f"no record.json below {' '.join(map(str, folders))}")
    return [(path, diagnosis.load(path)) for path in paths]


def record(options):
    system = SYSTEMS[options.system]
    if unsupported := {kind.partition("+")[0] for kind in options.kind} - set(system.faults):
        raise RuntimeError(f"{options.system} has no fault {min(unsupported)}; it has {', '.join(system.faults)}")
    steps = faults.plan(system, options.faults or len(options.kind or system.faults), options.seed, options.kind)
    recorder.record(options.system, options.folder, steps, options.seed, options.setting, options.nice)
    return True


def relabel(options):
    for folder, recording in recordings(options.folders):
        labels.write(folder, recording)
    return True


def thin(options):
    thinning.copy(options.folder, options.target, diagnosis.load(options.folder))
    return True


def score(options):
    groups = {}
    for folder, recording in recordings(options.folders):
        groups.setdefault(score_sequences if "actions" in recording else score_faults, []).append((folder, recording))
    results = [function(options, group) for function, group in groups.items()]
    return all(results)


def score_sequences(options, group):
    kinds, verdicts, reports, wrong = Counter(), Counter(), Counter(), Counter()
    for folder, recording in group:
        oracle, answer = sequence_oracle.load(folder, recording), diagnosis.diagnose(options.cli, folder, recording)
        if "client" in recording:  # In a partition, the polled roles do not show whether the cluster works.
            found, findings = [], outages.judge(oracle, answer)
        else:
            found, findings = mistakes.find(oracle, answer), conformance.judge(oracle, answer)
        for kind, details in found:
            print(f"{folder}: false: {kind}: {details}")
        for aspect, verdict, details in findings:
            if verdict == "false" or (verdict == "open" and options.open):
                print(f"{folder}: {verdict}: {aspect}: {details}")
        kinds.update({kind for kind, _ in found})
        verdicts.update(finding[:2] for finding in findings)
        reports[recording["system"]] += 1
        wrong[recording["system"]] += bool(found) or any(finding.verdict == "false" for finding in findings)
    print(f"{wrong.total()} of {len(group)} reports are false:",
          ", ".join(f"{system} {wrong[system]} of {count}" for system, count in reports.items()))
    aspects = list(outages.ASPECTS) if any("client" in recording for _, recording in group) else []
    if any("client" not in recording for _, recording in group):
        print(*(f"{kinds[kind]:4} {kind}" for kind in mistakes.KINDS), sep="\n")
        aspects += conformance.ASPECTS
    for aspect in aspects:
        print(f"{aspect}:", ", ".join(f"{verdicts[aspect, verdict]} {verdict}" for verdict in conformance.VERDICTS))
    return wrong.total() == 0


def score_faults(options, group):
    total = scorer.Score()
    for folder, recording in group:
        result = scorer.score(recording, diagnosis.diagnose(options.cli, folder, recording))
        print(f"{folder.name} ({recording['version']}): {result}", *result.findings, sep="\n  ")
        total.counts.update(result.counts)
    print(f"total: {total}")
    return total.passed()


def score_causes(options: argparse.Namespace) -> bool:
    together, alone = scorer.Score(), scorer.Score()
    for folder, recording in recordings(options.folders):
        logs = SYSTEMS[recording["system"]].member_logs
        for total, chosen in (together, logs), *((alone, [log]) for log in logs):
            result = scorer.judge_causes(recording, diagnosis.diagnose(options.cli, folder, recording, chosen))
            print(f"{folder.name}, {' '.join(chosen)}: {result}", *result.findings, sep="\n  ")
            total.counts.update(result.counts)
    print(f"all logs: {together}\neach log alone: {alone}")
    return together.counts["wrong"] + alone.counts["wrong"] == 0


def try_advice(options):
    trials = recommendations.distinct(
        trial
        for folder, recording in recordings(options.folders) if recording["system"] == "etcd"
        for trial in recommendations.trials(recording, diagnosis.diagnose(options.cli, folder, recording)))
    output = Path(tempfile.mkdtemp(prefix="advice-", dir=options.output))
    failures = 0
    with pool(options.jobs) as workers:
        runs = [workers.submit(recorder.record, trial.system, output / f"trial-{index}", [(trial.kind, trial.duration)],
                               settings=trial.base + trial.settings) for index, trial in enumerate(trials)]
        for index, (trial, run) in enumerate(zip(trials, runs)):
            survived = not run.exception() and recommendations.survived(trial, run.result())
            failures += not survived
            print(f"trial-{index}: {trial}: {'ok' if survived else run.exception() or 'LOST THE LEADER'}", flush=True)
    print(f"{len(trials) - failures} of {len(trials)} recommendations held; the recordings are in {output}")
    return failures == 0


def campaign(options):
    system = SYSTEMS[options.system]
    options.output.mkdir(parents=True, exist_ok=True)
    output = Path(tempfile.mkdtemp(prefix=f"{options.system}-", dir=options.output))
    with pool(len(system.campaign)) as workers:
        runs = [workers.submit(recorder.record, options.system, output / f"seed-{seed}",
                               faults.plan(system, count or len(system.faults), seed), seed, settings, options.nice)
                for seed, (count, settings) in enumerate(system.campaign, options.seed)]
        for run in runs:
            run.result()
    print(f"The recordings are in {output}")
    options.folders = [output]
    passed = score(options)
    return (options.system != "etcd" or try_advice(options)) and passed


def routine(options):
    options.output.mkdir(parents=True, exist_ok=True)
    output = Path(tempfile.mkdtemp(prefix="routine-", dir=options.output))
    print(f"The recordings are in {output}", flush=True)
    with pool(options.jobs) as workers:
        runs = [workers.submit(recorder.record, system, output / system / name, faults.OPERATIONS[name], options.seed,
                               niceness=options.nice, operation=name)
                for system in options.system or SYSTEMS for name in SYSTEMS[system].operations]
        for run in runs:
            run.result()
    options.folders = [output]
    return score(options)


def record_sequences(options: argparse.Namespace, plan: list[tuple[Path, str, int, dict]]) -> bool:
    """Takes the folder, system, seed and further arguments of recorder.record() for each recording.

    The seeds take turns with the settings of the system's campaign, such as etcd's pre-vote.
    """
    with pool(options.jobs) as workers:
        runs = {}
        for folder, system, seed, keywords in plan:
            clusters = SYSTEMS[system].campaign
            runs[folder] = workers.submit(recorder.record, system, folder, None, seed,
                                          clusters[seed % len(clusters)][1], options.nice, **keywords)
        for folder, run in runs.items():
            print(f"{folder}: {run.exception() or 'recorded'}", flush=True)
    return not any(run.exception() for run in runs.values())


def record_random(options):
    plan = [(options.folder / f"{system}-{seed}", system, seed, {})
            for seed in range(options.seed, options.seed + options.count)
            for system in options.system or RANDOM_SYSTEMS]
    plan += [(options.folder / f"{system}-partitions-{seed}", system, seed, {"partitions": True})
             for seed in range(options.seed, options.seed + options.partitions)
             for system in PARTITION_SYSTEMS if system in (options.system or SYSTEMS)]
    return record_sequences(options, plan)


def record_conformance(options: argparse.Namespace) -> bool:
    return record_sequences(options, [(options.folder / system / case, system, seed, {"case": case})
                                      for seed, case in enumerate(CASES, options.seed)
                                      if case in (options.case or CASES)
                                      for system in options.system
                                      or (QUORUM_SYSTEMS if case in QUORUM_CASES else CONFORMANCE_SYSTEMS)])


def sequence_campaign(options):
    options.output.mkdir(parents=True, exist_ok=True)
    options.folder = Path(tempfile.mkdtemp(prefix="sequences-", dir=options.output))
    options.folders = [options.folder]
    complete = options.record(options)
    return score(options) and complete


def time_failovers(options):
    options.output.mkdir(parents=True, exist_ok=True)
    folder = Path(tempfile.mkdtemp(prefix="kafka-", dir=options.output)) / "failovers"
    recording = recorder.record("kafka", folder, failovers.plan(options.seed), options.seed, niceness=options.nice)
    options.times = folder / "failovers.json"
    options.times.write_text(json.dumps(failovers.measure(folder, recording)) + "\n")
    print(f"The times are in {options.times}")
    return compare_failovers(options)


def compare_failovers(options):
    return failovers.compare(options.cli, json.loads(options.times.read_text()))


def executable(name):
    if path := shutil.which(name):
        return Path(path).resolve()
    raise argparse.ArgumentTypeError(f"{name} is not an executable")


def parse_arguments():
    parser = argparse.ArgumentParser(description=__doc__)
    commands = parser.add_subparsers(required=True)

    def command(name, function, text):
        subparser = commands.add_parser(name, help=text, description=text)
        subparser.set_defaults(function=function)
        return subparser

    recording = command("record", record, "apply faults to one cluster, and keep its logs")
    recording.add_argument("system", choices=SYSTEMS)
    recording.add_argument("folder", type=Path, help="a folder that does not exist yet")
    recording.add_argument("--faults", type=int, help="how many (default: each kind once)")
    recording.add_argument("--kind", action="append", default=[], choices=faults.FAULTS, help="only these kinds")
    recording.add_argument("--setting", action="append", default=[], help="for example --setting=--pre-vote")

    copying = command("thin", thin, "copy a recording in a form that is fit for tests/logs/diagnosis/recordings")
    copying.add_argument("folder", type=Path)
    copying.add_argument("target", type=Path, help="a folder that does not exist yet")

    labelling = command("label", relabel, "write labels.json and scenes.txt again from record.json")
    scoring = command("score", score, "score the diagnosis of recordings")
    judging = command("causes", score_causes, "score only the causes, with all logs and with each log alone")
    advising = command("advice", try_advice, "repeat each fault on etcd with the settings recommended for it")
    everything = command("campaign", campaign, "record, score, and for etcd try the advice")
    operating = command("routine", routine, "record and score routine operations, which must raise no false alarm")
    operating.add_argument("--system", action="append", choices=[name for name in SYSTEMS if SYSTEMS[name].operations],
                           help="only these systems")
    drawing = command("record-random", record_random, "record random sequences of actions, without scoring them")
    drawing.add_argument("folder", type=Path, help="gets a folder SYSTEM[-partitions]-SEED for each")
    sampling = command("random", sequence_campaign, "record and score random sequences of actions")
    sampling.set_defaults(record=record_random)
    for subparser in (drawing, sampling):
        subparser.add_argument("--system", action="append", choices=SYSTEMS, help="only these systems")
        subparser.add_argument("--count", type=int, default=15, help="sequences per system, with consecutive seeds")
        subparser.add_argument("--partitions", type=int, default=8, metavar="COUNT",
                               help=f"further sequences with network faults, on each of {', '.join(PARTITION_SYSTEMS)}")
    playing = command("record-conformance", record_conformance, "record the conformance cases, without scoring them")
    playing.add_argument("folder", type=Path, help="gets a folder SYSTEM/CASE for each")
    conforming = command("conformance", sequence_campaign, "record and score the conformance cases")
    conforming.set_defaults(record=record_conformance)
    for subparser in (playing, conforming):
        subparser.add_argument("--system", action="append", choices=SYSTEMS, help="only these systems")
        subparser.add_argument("--case", action="append", choices=CASES, help="only these cases")
    timing = command("failovers", time_failovers, "measure Kafka's failover times, and compare the preset with them")
    comparing = command("compare", compare_failovers, "compare Kafka's preset with failover times that were measured")
    for subparser in (scoring, judging, advising, everything, operating, sampling, conforming, timing, comparing):
        subparser.add_argument("cli", type=executable, help="elector-cli")
    for subparser in (labelling, scoring, judging, advising):
        subparser.add_argument("folders", type=Path, nargs="+", help="searched for recordings")
    for subparser in (scoring, sampling, conforming):
        subparser.add_argument("--open", action="store_true", help="also list what the reports of sequences leave open")
    everything.add_argument("system", choices=SYSTEMS)
    comparing.add_argument("times", type=Path, help="a failovers.json")
    for subparser in (recording, everything, operating, drawing, sampling, playing, conforming, timing):
        subparser.add_argument("--seed", type=int, default=1)
        subparser.add_argument("--nice", type=int, default=recorder.NICENESS, help="the niceness of the servers")
    for subparser in (advising, everything, operating, sampling, conforming, timing):
        subparser.add_argument("--output", type=Path, default=Path(tempfile.gettempdir()), help="for new recordings")
    for subparser, jobs in ((advising, 4), (everything, 4), (operating, 3), (drawing, 10), (sampling, 10), (playing, 8),
                            (conforming, 8)):
        subparser.add_argument("--jobs", type=int, default=jobs, help="clusters that run at the same time")
    return parser.parse_args()


if __name__ == "__main__":
    arguments = parse_arguments()
    try:
        sys.exit(0 if arguments.function(arguments) else 1)
    except (OSError, RuntimeError) as error:
        print(f"error: {error}", file=sys.stderr)
        sys.exit(2)
