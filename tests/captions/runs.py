#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the captions of random faulty runs of each algorithm, plain and with each of its options."""

import argparse
import concurrent.futures
import json
import random
import re
import shlex
import subprocess
import sys
from pathlib import Path

import checker

sys.path.append(str(Path(__file__).resolve().parents[1] / 'cli'))
import size  # noqa: E402

# Their captions carry no assertions. tests/script/test-captions.py checks their sentences instead.
PYTHON_ALGORITHMS = 'ring-list', 'hirschberg-sinclair', 'zookeeper', 'no-leader'

# By how much the timers of an algorithm are longer than those of bully.
SLOWNESS = {'lease': 8, 'kraft': 2, 'ring': 2, 'kafka-partition': 20}

# What must not be said about a leader that a controller appoints.
FOREIGN_WORDS = re.compile(r'.*(?:majority|quorum|\bvot(?:e|ing)|\blease|\bwon\b|\bterms?\b|\bA partition).*')


def call(program, *arguments):
    result = subprocess.run([program, *arguments], capture_output=True, encoding='utf-8', check=False)
    if result.returncode not in (0, 1):
        raise RuntimeError(f'{shlex.join(arguments)}: status {result.returncode}: {result.stderr}')
    return result.stdout


def play(program, *arguments):
    """Returns the description of a run, its records and its captions."""
    def read(*more):
        return json.loads('[' + ','.join(call(program, 'run', '--format=json', *arguments, *more).splitlines()) + ']')

    run, *records, _summary = read()
    return run, records, read('--beats')[1:]


def list_variants(program):
    """Returns (algorithm, option) for every option that the program lists, and (algorithm, None)."""
    variants, in_options = [], False
    for line in call(program, 'list').split('Network parameters')[0].splitlines():
        if match := re.match(r'([a-z][a-z-]*)  ', line):
            variants.append((match[1], None))
        elif re.match(r'  \S', line):
            in_options = '--rule' in line
        elif in_options and (match := re.match(r'    ([a-z-]+) ', line)):
            variants.append((variants[-1][0], match[1]))
    return [variant for variant in variants if variant[0] not in PYTHON_ALGORITHMS]


def make_fault(rng, algorithm, size):
    a, b = rng.sample(range(1, size + 1), 2)
    groups = {}
    for node in range(1, size + 1):
        groups.setdefault(rng.choice((0, 0, 1, 1, 2)), []).append(str(node))
    partition = 'partition ' + '|'.join(','.join(group) for group in groups.values())
    link = rng.choice(('', f'{a}>{b} ', f'{a}-{b} '))
    faults = [f'crash {a}', f'crash {size}', f'recover {a}', f'recover {size}', f'pause {a}', f'resume {a}',
              f'cut {a}-{b}', f'cut {a}>{b}', f'restore {a}-{b}', f'restore {a}>{b}', 'heal', f'campaign {a}',
              f'campaign {b}', f'loss {link}{rng.choice((0, 10, 40))}%', f'delay {link}20ms..{rng.randint(20, 600)}ms',
              f'duplicate {link}{rng.choice((0, 30))}%', partition if len(groups) > 1 else 'heal', 'writes 250ms',
              'writes 400ms', 'writes off', f'write {a}', 'fencing on', f'shutdown {a}', f'shutdown {b}']
    if algorithm == 'raft':
        faults += [f'transfer {a}', f'fire {a} election', f'drop {a}>{b} APPEND', f'delay {a}>{b} APPEND 1s',
                   f'read {a}', f'read {b}', f'read {size}', 'read', 'reads 300ms', 'reads off']
    if algorithm == 'kafka-partition':
        faults += [f'{fault} {node}' for fault in ('crash', 'shutdown', 'recover', 'recover') for node in (2, a, b)]
    return rng.choice(faults)


def make_arguments(algorithm, option, seed):
    """The arguments of a random run, always the same for a seed."""
    rng = random.Random(f'{algorithm} {option} {seed}')
    size, slowness = rng.randint(2, 6), SLOWNESS.get(algorithm, 1)
    arguments = [f'--algorithm={algorithm}', f'--nodes={size}', f'--seed={seed}', f'--until={7 * slowness}s']
    if option:
        arguments.append(f'--rule={option}')
    if algorithm == 'raft' and option and seed % 3 == 0 and option != 'log-repair':
        arguments.append('--rule=log-repair')
    if algorithm == 'kafka-partition':
        arguments += [f'--set=min-insync-replicas={1 + seed % 2}', '--set=rebalance-interval=45s',
                      '--set=fetch-wait=2s']
    times = sorted(rng.randint(0, 5000 * slowness) for _ in range(rng.randint(2, 12)))
    faults = [f'--fault={time}ms {make_fault(rng, algorithm, size)}' for time in times]
    return arguments + [fault for fault in faults if option != 'writes-alone' or ' read' not in fault]


def find_foreign_words(records, captions):
    texts = {record.get('reason', '') for record in records} | {caption['text'] for caption in captions}
    return sorted(filter(FOREIGN_WORDS.match, texts))


def check_run(program, arguments):
    run, records, captions = play(program, *arguments)
    problems = checker.check(run, records, captions)
    if run['algorithm'] == 'kafka-partition':
        problems += find_foreign_words(records, captions)
    return len(captions), problems


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('program')
    parser.add_argument('--runs', type=int, default=size.scale(8), help='runs of each algorithm with each option')
    parser.add_argument('--algorithm', action='append', help='only this one; can be repeated')
    options = parser.parse_args()
    variants = [variant for variant in list_variants(options.program)
                if not options.algorithm or variant[0] in options.algorithm]
    runs = [make_arguments(*variant, seed) for variant in variants for seed in range(1, options.runs + 1)]
    n_captions = n_failed = 0
    with concurrent.futures.ProcessPoolExecutor() as pool:
        for arguments, (count, problems) in zip(runs, pool.map(check_run, [options.program] * len(runs), runs)):
            n_captions += count
            if problems:
                n_failed += 1
                print(shlex.join(['elector-cli', 'run', '--beats', *arguments]), *problems[:5], sep='\n  ', flush=True)
    print(f'{len(variants)} variants, {len(runs)} runs, {n_captions} captions, {n_failed} runs with problems')
    return 1 if n_failed or not n_captions else 0


if __name__ == '__main__':
    sys.exit(main())
