# SPDX-License-Identifier: GPL-3.0-or-later
"""Outages and failovers, against what a client sees and what the test has planted: test-outages.py ELECTOR_CLI"""

import csv
import json
import os
import random
import re
import shlex
import sys
import tempfile
from pathlib import Path

import command
from command import Case, call, main, size

SECOND = 1_000_000
INPUTS = Path(command.HERE, 'inputs')
FIRST_SEED = int(os.environ.get('ELECTOR_TEST_SEED', 1))
SEEDS = range(FIRST_SEED, FIRST_SEED + int(os.environ.get('ELECTOR_TEST_RUNS', size.scale(8))))

# Each system with five nodes, and roughly its timeout in seconds. These two options of etcd count as bugs.
SYSTEMS = {
    '-a bully': 1, '-a raft': 1, '-a ring --rule repair-ring': 2, '-a lease': 15, '-a kraft': 2, '-a ring-list': 2,
    '-a hirschberg-sinclair': 2, '-a zookeeper': 1, '-a kafka-partition -n 5': 10,
    '--preset etcd -n 5 --no-rule refusal-resets-timer --no-rule keeps-timeout': 2, '--preset mongodb -n 5': 10,
    '--preset zookeeper -n 5': 10, '--preset kafka -n 5': 2, '--preset kafka-partition -n 4': 10,
    '--preset kubernetes -n 4': 15,
}


def ask(line):
    status, output, errors = call(*shlex.split(line), cwd=INPUTS)
    assert status in (0, 1), (line, errors)
    return output.decode()


def play(line, kind='accept'):
    """Returns a run's records of one kind, and its summary."""
    lines = ask(f'run --json --no-outlook {line}').splitlines()
    return [record for text in lines if f'"{kind}"' in text
            if (record := json.loads(text))['kind'] == kind], json.loads(lines[-1])


def join_faults(faults):
    return ' '.join(f"-f '{time:.3f}s {action}'" for time, action in faults)


class Oracles(Case):
    def test_all_systems_are_listed(self):
        """An outage is a time without a working leader, so it means nothing for the program that has none."""
        for option, topic in ('-a', 'algorithms'), ('--preset', 'presets'):
            self.assertEqual({item['id'] for item in json.loads(ask(f'list {topic} --json'))[topic]} - {'no-leader'},
                             {system.split()[1] for system in SYSTEMS if system.split()[0] == option})

    def compare_with_writes(self, line, interval, end):
        """No write gets through promptly during an outage, and one is soon accepted at any other time.

        Returns whether an outage was long enough to show that."""
        accepts, summary = play(line)
        writes = [(record['write'] * interval, record['time_us'] / SECOND) for record in accepts]
        outages = [(item['start_us'] / SECOND, (item['end_us'] or end * SECOND) / SECOND)
                   for item in summary['outages']]
        slack = 12 * interval + 0.14
        self.assertEqual([(start, time, stop) for start, stop in outages for sent, time in writes
                          if start < sent and time < min(stop - slack, sent + slack)][:1], [])
        explained = writes[0][1]
        for start, stop in sorted(outages + [(time, time) for _, time in writes] + [(end, end)]):
            self.assertLessEqual(start - explained, slack, f'no write after {explained}: {outages}')
            explained = max(explained, stop)
        return any(stop - start > 2 * slack for start, stop in outages)

    def test_a_broker_waits_for_a_proposed_replica(self):
        faults = [(0, 'writes 0.2s'), (50.312, 'shutdown 3,1,4 for 9.534s'), (64.325, 'crash 2'),
                  (69.792, 'cut leader>1 for 16.101s')]
        self.compare_with_writes(f'--preset kafka-partition -n 4 -s 10 -u 100s {join_faults(faults)}', 0.2, 100)

    def test_outages_are_the_gaps_between_writes(self):
        n_long = 0
        for system, timeout in SYSTEMS.items():
            for seed in SEEDS:
                rng = random.Random(f'{system} {seed}')
                interval, end = (0.1 if timeout < 10 else 0.2), 14 * timeout
                faults = [(0, f'writes {interval}s')]
                for _ in range(rng.randint(1, 4)):
                    a, b, c = rng.sample(range(1, 6), 3)
                    action = rng.choice([f'{rng.choice(["crash", "pause", "isolate", "shutdown"])} {target}'
                                         for target in ('leader', 'leader', a, f'{a},{b},{c}')]
                                        + [f'partition {a},{b}', f'cut {a}-{b}', f'cut leader>{a}'])
                    length = f' for {rng.uniform(0.1, 4) * timeout:.3f}s' if rng.random() < 0.8 else ''
                    faults.append((rng.uniform(3, 8) * timeout, action + length))
                line = f'{system} -s {seed} -u {end}s {join_faults(faults)}'
                with self.subTest(line):
                    n_long += self.compare_with_writes(line, interval, end)
        self.assertGreater(n_long, len(SYSTEMS) * len(SEEDS) / 4)

    def test_a_planted_failover(self):
        """It lasts from the one fault that deposes the leader to the next election, in runs and in experiments."""
        for system, timeout in SYSTEMS.items():
            for seed in SEEDS:
                rng = random.Random(f'{system} {seed}')
                [leader] = play(f'{system} -s {seed} -u {4 * timeout}s')[1]['leaders']
                a, b = rng.sample([node for node in range(2, 6) if node != leader], 2)
                harmless = ['pause leader for 5ms', 'write leader', f'pause {a} for 5ms', 'clock leader 100.1%']
                if 'ring' not in system and 'sinclair' not in system:  # A ring needs all its links.
                    harmless += ['isolate leader for 5ms', f'cut {a}-{b} for {timeout}s', f'crash {a} for {timeout}s']
                if 'lease' in system or 'kubernetes' in system:
                    harmless += [f'cut leader-{a},{b}']
                faults = [(rng.uniform(4, 5) * timeout, action) for action in rng.sample(harmless, 3)]
                time = round(rng.uniform(9, 10) * timeout, 3)
                action = rng.choice(['crash', 'pause', 'isolate', 'shutdown']) + ' leader'
                faults += [(time, action), (time + 0.001, f'pause {b} for 1ms')]
                line = f'{system} -s {seed} -u {16 * timeout}s {join_faults(faults)}'
                with self.subTest(line):
                    roles, summary = play(line, 'role')
                    start = round(time * SECOND)
                    expected = next(record['time_us'] - start for record in roles if record['role'] == 'leader'
                                    and record['node'] != leader and record['time_us'] >= start)
                    self.assertEqual(summary['failovers_us'], [expected])
                    [row] = json.loads(ask(f'experiment --json --runs 1 {line}'))
                    self.assertEqual(row['p50_us'], expected)
                    self.assertIn(action, row['replaced_by'][0]['fault'])


class Runs(Case):
    def test_failovers(self):
        for line, expected in (
                ("--preset=kubernetes -f '5s cut 2-3' -f '5s cut 2-4' -f '100s crash leader' -u 150s", [14.62]),
                ("bully -f '2s isolate 1 for 2s' -f '6s crash 1' -f '15s crash leader'", [0.67]),
                ("raft -s 2 -f '3s pause leader for 700ms'", [0.75]),
                ("raft -f '3s pause leader for 10ms' -f '3.02s transfer follower'", []),
                # A leader that is elected in a minority has no majority to lose.
                ("bully -f '2s isolate 1,2' -f '6s crash 1' -f '8s isolate 3'", []),
                ("raft -s 3 --rule majority-of-live-nodes -f '0s crash 1,2,3 for 9s' -f '6s campaign follower'", []),
                ("raft --rule majority-of-live-nodes -f '0s partition 1,2|3,4|5'", []),
                ("raft --rule majority-of-live-nodes -f '0s partition 1|2|3|4|5' -f '6s isolate 4'", []),
                ("bully -f '2s crash 1,2,3' -f '8s isolate leader for 1ms'", [])):
            with self.subTest(line):
                self.assertEqual([round(time / SECOND, 2) for time in play(line)[1].get('failovers_us', [])], expected)
        [failover] = play("kubernetes -f '5s cut leader-1'")[1]['failovers_us']
        self.assertAlmostEqual(failover / SECOND, 15, delta=1)

    def test_summary(self):
        for line, text in (("raft -f '3s crash 1,2,3 for 2s'", r'Outages: 2\.\d\d s from 0:03\.000\n'),
                           ("raft -f '3s crash 1,2,3' --since 9s", r'still down at the end, since 0:03\.000'),
                           ('raft', r'Outages: none\nM'), ('raft --down 1,2,3', 'no leader was ever elected'),
                           ("raft -f '3s loss 90%'", 'only once a role changes')):
            self.assertRegex(ask(f'run {line}'), text)

    def test_total_loss_is_a_cut(self):
        for system in ('raft', 'bully', 'lease', 'kraft', 'kafka-partition', 'raft --rule pre-vote'):
            for loss, cut in (('loss leader 100%', 'isolate leader'), ('loss 100%', 'partition 1|2|3|4|5')):
                with self.subTest(f'{system}: {loss}'):
                    found, expected = (play(f"{system} -n 5 -f '8s {fault}' -u 40s")[1] for fault in (loss, cut))
                    self.assertEqual([outage['start_us'] for outage in found['outages']],
                                     [outage['start_us'] for outage in expected['outages']])
                    self.assertEqual(len(found.get('failovers_us', [])), len(expected.get('failovers_us', [])))
        text = ask("run raft -f '8s loss 100%' -u 8.5s")
        self.assertRegex(text, r'(?s)Node \d leads without a majority.*still down at the end, since 0:08\.000')
        self.assertIn('Node 5 is alone, so it can commit no new write.',
                      ask("run raft -f '8s loss leader 100%' -u 20s"))

    def test_zookeeper_needs_a_quorum_for_a_write(self):
        accepts, summary = play("--preset=zookeeper -f '1s writes 100ms' -f '5s isolate leader' -u 20s")
        self.assertEqual([record for record in accepts if 5 * SECOND < record['time_us'] < 14 * SECOND], [])
        self.assertEqual(summary['writes']['lost'], 0)
        self.assertEqual(len(play("-a zookeeper -n 1 -f '1s write'")[0]), 1)

        # The ACK waits for the paused leader, which then accepts a write that its successor has too.
        accepts, summary = play("-a zookeeper -f '2s write leader' -f '2.01s pause 5 for 4s' -f '5s write leader'")
        self.assertEqual(([record['write'] for record in accepts], summary['writes']['lost']), ([2, 1], 0))

    def test_a_deferred_write_can_be_lost(self):
        with tempfile.TemporaryDirectory() as folder:
            self.assertEqual(call('check', 'deferring.py', '-n', '2', '-p', 'writes', '--writes=2', '-o',
                                  f'{folder}/lost.elector', cwd=INPUTS)[0], 1)
            self.assertEqual(play(f'{folder}/lost.elector')[1]['writes']['lost'], 1)

    def test_an_option_is_not_blamed_for_a_fault(self):
        self.assertRegex(ask("run --preset=etcd -n 2 -f '3s crash leader' --beats"), '! .* needs 2 votes')
        for options in "-n 2 -f '3s crash leader'", "-f '3s isolate follower' -u 40s":
            for output in '--beats', '--json':
                self.assertNotIn('“refusal-resets-timer”', ask(f'run --preset=etcd {options} {output}'))
        self.assertIn('“equal-timeouts” allows', ask('run raft --rule equal-timeouts --set delay=50ms'))

    def test_lists_sites_and_servers(self):
        for system, fault, expected in (
                ('raft', 'crash 1, 2 for 1s', ['crash 1 for 1s', 'crash 2 for 1s']),
                ('raft', 'pause leader,follower', ['pause follower', 'pause leader']),
                ('raft', 'loss 1>2,3 5%', ['loss 1>2 5%', 'loss 1>3 5%']),
                ('kubernetes', 'cut leader-apiserver', ['cut leader-1']),
                ('kubernetes', 'pause API server for 2s', ['pause 1 for 2s']),
                ('kafka-partition', 'crash controller', ['crash 1']), ('lease', 'isolate server', ['isolate 1']),
                ('sites.elector', 'crash us-east', ['crash 1', 'crash 2']),
                ('sites.elector', 'cut us-east-2-Site C', ['cut 3-5', 'cut 4-5']),
                ('sites.elector', 'partition us-east, 5 | us-east-2', ['partition 1,2,5|3,4'])):
            with self.subTest(fault):
                [recipe], _ = play(f"{system} -u 2s -f '1s {fault}'", 'run')
                self.assertEqual(recipe['faults'], [f'1s {text}' for text in expected])
        for fault in 'crash server', 'crash 1,9', 'crash 1,', 'loss 5,10,20 %', 'delay 1,500 ms':
            self.assert_refused('run', 'raft', '-f', f'1s {fault}')

    def test_an_unused_program(self):
        status, _, errors = call('run', 'preset-and-program.elector', cwd=INPUTS)
        self.assertEqual((status, b'program is unused' in errors), (0, True))


class Experiments(Case):
    def test_text(self):
        for line, text in (
                ("--preset=mongodb -n 5 -f '10s partition 1,2|3,4,5 for 30s'",
                 r'100.0 +at least (8|9|10)\..*Node 1 led'),
                ("raft --rule pre-vote -f '3s isolate follower for 5s'", 'no outage'),
                ("--preset=etcd -n 5 -f '3s crash 1,2,3'", r'100.0  still down at the end in 20 of 20'),
                ("--preset=etcd -n 5 -f '3s crash leader,follower,follower'", 'still down at the end in 20 of 20'),
                ("raft --down 1,2,3 -f '3s crash 4'", 'still down at the end in 20 of 20'),
                ("scenarios/mongodb -f '3s pause leader for 1s'", r'because of: 5s crash 5 \(20/20\)\n'),
                ("raft -f '3s write leader' -f '10s crash leader'", r'100.0 +[78]\d\d ms'),
                ("raft -f '3s isolate leader' --measure downtime", r'20 +100.0 .*never followed'),
                ("raft -f '3s cut leader-follower'", 'because of: 3s cut leader-follower'),
                ("raft -f 'crash follower'", 'follower” +Keeps working.*deposed it +0/20'),
                ("raft -n 3 -f 'crash follower,follower'", 'follower” +Down.*deposed it +0/20'),
                ("raft -u 20s -f '30s crash follower'", r'Did not strike.*30s crash follower \(20/20\)')):
            with self.subTest(line):
                self.assertRegex(ask(f'experiment --runs 20 {line}'), re.compile(text, re.DOTALL))

    def test_the_measure_is_the_sum_of_the_outages(self):
        line = "raft -s 3 -f '3s pause leader for 2s' -f '8s isolate leader'"
        [row] = json.loads(ask(f'experiment --runs 1 --json --measure outage {line}'))
        self.assertEqual(row['p50_us'], sum(item['end_us'] - item['start_us'] for item in play(line)[1]['outages']))

    def test_earlier_terms_count_during_an_outage(self):
        listings = shlex.quote(str(Path(command.HERE, '../../data/listings').resolve()))
        self.assertIn('✓ At most one leader per epoch',
                      ask(f"run {listings}/kafka_partition.py -f '3s crash leader for 1s' -u 6s"))
        self.assertIn('✓ At most one leader per term',
                      ask(f"run {listings}/raft_election.py -f '3s crash leader' -u 3010ms"))

    def test_term_zero_gets_no_tick(self):
        with tempfile.TemporaryDirectory() as folder:
            program = Path(folder, 'constant.py')
            program.write_text('class Node:\n    def start(self):\n'
                               '        self.disk.term, self.disk.voted_for, self.leader = 0, 1, 1\n')
            self.assertIn('No node has led after term 0', ask(f'run {shlex.quote(str(program))} -u 1s'))

    def test_all_rows_have_one_length(self):
        line = "experiment --runs 3 --preset=etcd --set election-timeout=1000,5000 -f '0s loss 100%'"
        [length] = {row['p50_us'] for row in json.loads(ask(f'{line} --json --measure=leaderless'))}
        self.assertRegex(ask(line), f'(?s)in a run of {length / SECOND:g}s.*once a role changes')

    def test_formats_agree(self):
        """The format changes neither the measure nor a figure, and each median says which runs it covers."""
        line = "experiment raft -f '3s crash 1,2 for 5s' -u 9s --runs=12"
        [row] = json.loads(ask(f'{line} --json'))
        [cells] = csv.DictReader(ask(f'{line} --csv').splitlines())
        self.assertEqual((row['measure'], cells['measure'], row['p50_us']), ('outage', 'outage', 0))
        self.assertEqual([cells[key] for key in ('affected', 'affected_p50_us')],
                         [str(row[key]) for key in ('affected', 'affected_p50_us')])
        median = row['affected_p50_us'] / 1000
        self.assertRegex(ask(line), rf"raft +{row['affected']} +[\d.]+ +{median:.0f} ms .*all 12 runs: 0")

    def test_failover_time_ends_at_the_election(self):
        self.assertIn('Failover time: from the fault until another node is elected.',
                      ask('experiment raft --measure=elected --runs=2'))
        self.assertNotIn('Failover time', ask('experiment raft --runs=2'))

    def test_a_fault_that_never_strikes(self):
        line = "experiment raft --runs 2 -u 20s -f '30s crash follower' -f '3s crash 1'"
        [row] = json.loads(ask(f'{line} --json'))
        self.assertEqual(row['missed_faults'], [{'fault': '30s crash follower', 'runs': 2}])
        [row] = csv.DictReader(ask(f'{line} --csv').splitlines())
        self.assertEqual(row['missed_faults'], '30s crash follower (2/2)')
        for output in '', '--json', '--csv':
            self.assertIn('“4s crash follower” did not strike', ask(f'grade waiting.assignment selfish.py {output}'))
        for time, missed in (30, ['30s crash follower']), (3, []):
            result = json.loads(ask(f"fuzz bully -n 3 -u 20s --runs 1 --json -f '{time}s crash follower'"))
            self.assertEqual((result['missed_faults'], 'did not strike' in result['verdict']), (missed, bool(missed)))

    def test_shards_keep_the_notes(self):
        with tempfile.TemporaryDirectory() as folder:
            for part in 1, 2:
                ask(f'experiment isolation.elector --shard {part}/2 -o {folder}/{part}')
            merged = ask(f'merge {folder}/1 {folder}/2')
        self.assertIn('3s isolate leader (4/4)', merged)
        self.assertEqual(merged, ask('experiment isolation.elector'))

    def test_an_election_does_not_cost_its_pings(self):
        for row in json.loads(ask('experiment messages -a hirschberg-sinclair --runs 1 --json')):
            self.assertEqual({name for name, n in row['mean_by_type'].items() if n}, {'PROBE', 'REPLY', 'ELECTED'})

    def test_advice_without_a_preset(self):
        text = Path(command.DATA, 'systems/etcd.format').read_text().replace('Preset=etcd', 'Protocol=raft')
        with tempfile.NamedTemporaryFile('w', suffix='.format') as stream:
            print(text, file=stream, flush=True)
            report = ask(f'diagnose --all --format-file {stream.name} ../../logs/diagnosis/recordings/etcd')
        self.assertIn('--rule pre-vote', report)


class Wording(Case):
    def test_waiting_write_is_one_statement(self):
        text = call('run', '--preset=kafka-partition', '-f', '10s cut leader-follower', '-u', '60s')[1].decode()
        self.assertNotRegex(text, 'still down|cluster works')
        self.assertIn('Outages: the next write would wait, since 0:10.000', text)
        self.assertIn('Outlook: The next write would wait until node 3 leaves the ISR.', text)

    def test_unreported_elections_are_not_denied(self):
        with tempfile.NamedTemporaryFile('w', suffix='.py') as program:
            print('class Node:\n    def start(self):\n        self.broadcast("ELECTION")\n'
                  '        self.after(0.5, self.start)\n    def on_election(self, sender):\n        pass',
                  file=program, flush=True)
            text = call('run', program.name, '-n', '3')[1].decode()
        self.assertNotIn('Elections started', text)
        self.assertIn('Outlook: No node becomes the leader.', text)


if __name__ == '__main__':
    sys.exit(main())
