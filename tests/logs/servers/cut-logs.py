# SPDX-License-Identifier: GPL-3.0-or-later
"""Cuts seeded excerpts from real logs, and checks that `elector-cli import --why` says nothing false."""

import argparse
import itertools
import json
import os
import subprocess
import sys
import tempfile
from collections import Counter, defaultdict
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from cuts import excerpts, oracle, sources
from main import executable

RECORDINGS = Path(__file__).resolve().parent.parent / "diagnosis" / "recordings"
REFUSED = 2


def examine(cli, excerpt, folder):
    """Writes the excerpt to `folder`, and returns the verdict on its diagnosis."""
    for name, text in excerpt.files.items():
        (folder / name).write_text(text)
    environment = {**os.environ, "TZ": "UTC", "LANGUAGE": "", "LC_ALL": "C.UTF-8", "XDG_DATA_HOME": str(folder)}
    result = subprocess.run([cli, "import", "--why", "--format=json", *excerpt.files], cwd=folder, env=environment,
                            capture_output=True, text=True, check=False)
    verdict = oracle.judge(excerpt, json.loads(result.stdout) if result.returncode == 0 else None)
    verdict.counts.update(excerpts=1, refused=result.returncode == REFUSED)
    if result.returncode not in (0, REFUSED) or "CRITICAL" in result.stderr:
        verdict.fail("abnormal exit", f"status {result.returncode}", result.stderr.strip())
    verdict.counts.update(failed=bool(verdict.failures))
    return verdict


def examine_all(cli, stream, jobs):
    """Yields each excerpt with its verdict, in order. Batches keep the excerpts from filling the memory."""
    def examine_one(excerpt):
        with tempfile.TemporaryDirectory() as folder:
            return excerpt, examine(cli, excerpt, Path(folder))

    with ThreadPoolExecutor(jobs) as workers:
        while batch := list(itertools.islice(stream, 100)):
            yield from workers.map(examine_one, batch)


def summarize(counts):
    changes = sum(counts[name] for name in (*oracle.OUTCOMES, "misjudged"))
    shares = ", ".join(f"{100 * counts[name] / max(changes, 1):.0f} % {name}" for name in oracle.OUTCOMES)
    return (f"{counts['excerpts']} excerpts, {counts['failed']} failed, {counts['refused']} refused; "
            f"of {changes} leader changes in them, {shares}")


def write_one(options, found):
    name, seed, number = options.write[0].split("/")
    excerpt = next((excerpts.cut(source, seed, number) for source in found if source.name == name), None)
    if excerpt is None:
        raise RuntimeError(f"there is no excerpt {options.write[0]}")
    folder = Path(options.write[1])
    folder.mkdir(parents=True, exist_ok=True)
    verdict = examine(options.cli, excerpt, folder)
    print(f"{' '.join(str(folder / file) for file in excerpt.files)}\n{'; '.join(excerpt.steps)}")
    for change in excerpt.source.changes:
        if change.earliest <= excerpt.last and excerpt.first <= change.settled:
            print(f"truth: {oracle.describe(change)} {' or '.join(change.causes or [])}")
    for kind, _, details in verdict.failures:
        print(f"{kind}: {details}")
    return not verdict.failures


def run_all(options, found):
    counts = defaultdict(Counter)
    failures = defaultdict(list)
    chosen = [source for source in found if not options.system or source.system in options.system]
    stream = itertools.islice(excerpts.generate(chosen, options.seed), options.count)
    for excerpt, verdict in examine_all(options.cli, stream, options.jobs):
        counts[excerpt.source.system].update(verdict.counts)
        size = sum(map(len, excerpt.kept.values()))
        for kind, summary, details in verdict.failures:
            failures[kind, excerpt.source.system, summary].append((size, excerpt.name, excerpt.steps, details))
    for (kind, system, summary), cases in sorted(failures.items()):
        print(f"{kind}, {system}: {summary} ({len(cases)} times)")
        for size, name, steps, details in sorted(cases)[:options.examples]:
            print(f"  {name} ({size} lines; {'; '.join(steps)})\n    {details}")
    total = sum(counts.values(), Counter())
    for system, of_system in sorted(counts.items()):
        print(f"{system}: {summarize(of_system)}")
    print(f"seed {options.seed}: {summarize(total)}")
    print(f"{total['open']} open causes, with {total['candidates'] / max(total['open'], 1):.2f} candidates on average")
    print(", ".join(f"{total[kind]} {kind}" for kind in oracle.FAILURES))
    if total["excerpts"] < options.count:
        raise RuntimeError(f"these logs yield only {total['excerpts']} distinct excerpts")
    changes = sum(total[name] for name in oracle.OUTCOMES)
    if 100 * total["right"] < options.min_right * changes:  # Otherwise "unknown" for everything would pass.
        print(f"fewer than {options.min_right} % are right")
        return False
    return not failures


def parse_arguments():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("cli", type=executable, help="elector-cli")
    parser.add_argument("folders", type=Path, nargs="*", help="further recordings, or sets with a labels.json")
    parser.add_argument("--count", type=int, default=5000, help="how many distinct excerpts")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--jobs", type=int, default=os.cpu_count(), help="excerpts that are diagnosed at the same time")
    parser.add_argument("--system", action="append", help="only this system")
    parser.add_argument("--examples", type=int, default=2, help="how many of each kind of failure, the shortest first")
    parser.add_argument("--min-right", type=int, default=0, metavar="PERCENT", help="of the leader changes")
    parser.add_argument("--write", nargs=2, metavar=("EXCERPT", "FOLDER"), help="only write this excerpt, and judge it")
    return parser.parse_intermixed_args()


if __name__ == "__main__":
    arguments = parse_arguments()
    try:
        action = write_one if arguments.write else run_all
        sys.exit(0 if action(arguments, sources.find([RECORDINGS, *arguments.folders])) else 1)
    except (OSError, RuntimeError) as error:
        print(f"error: {error}", file=sys.stderr)
        sys.exit(2)
