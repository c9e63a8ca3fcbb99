#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests elector-cli from outside: test-cli.py ELECTOR_CLI [TEST...]

Prints TAP. What text output has to look like is in golden/*.txt; ELECTOR_UPDATE_GOLDEN=1 writes these files anew.
"""

import csv
import html.parser
import io
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

import command
from command import DATA, HERE, Case, call, main, parse, parse_object

# The members of each kind of line, besides "time_us" and "kind".
MEMBERS = {
    'start': {'algorithm', 'nodes'},
    'boot': {'node'},
    'crash': {'node'},
    'recover': {'node'},
    'pause': {'node'},
    'resume': {'node'},
    'campaign': {'node'},
    'cut': {'node', 'peer'},
    'restore': {'node', 'peer'},
    'partition': set(),
    'group': {'node', 'group'},
    'heal': set(),
    'loss': {'per_million'},
    'delay': {'low_us', 'high_us'},
    'duplication': {'per_million'},
    'deliver': {'node', 'peer', 'message'},
    'drop': {'node', 'peer', 'message', 'why'},
    'send': {'node', 'peer', 'message', 'delay_us'},
    'duplicate': {'node', 'peer', 'message', 'delay_us'},
    'timer': {'node', 'timer'},
    'set-timer': {'node', 'timer', 'duration_us'},
    'stop-timer': {'node', 'timer'},
    'step': {'node', 'step', 'line', 'reason'},
    'role': {'node', 'role'},
    'leader': {'node', 'leader'},
    'verdict': {'property', 'verdict', 'reason'},
    'summary': {'messages', 'election_messages', 'elections', 'split_votes', 'leaders_elected', 'leader', 'leaders',
                'leaderless_us', 'properties', 'not_tested', 'not_checked', 'outlook', 'failovers_us', 'outages',
                'outage_note'},
}
MESSAGES = {'ELECTION', 'OK', 'VICTORY', 'HEARTBEAT'}
PROPERTIES = ['single-leader', 'agreement', 'availability', 'stability']
VERDICTS = {'holds', 'waiting', 'broken', 'broken-promise'}

# Everything that can happen, in one run.
EVERYTHING = ['--nodes=5', '--seed=3', '--until=9s', '--fault=800ms crash 5', '--fault=2s recover 5', '--fault=3s pause 4',
              '--fault=4s resume 4', '--fault=4s cut 1-2', '--fault=4.5s cut 3>1', '--fault=5s restore 1-2',
              '--fault=5s partition 1,2|3,4,5', '--fault=6s heal', '--fault=6s loss 20%', '--fault=6s duplicate 20%',
              '--fault=6s delay 10ms..90ms', '--fault=8s campaign 2']


class Json(Case):
    def check_line(self, line):
        self.assertIsInstance(line['time_us'], int)
        warning = {'warning'} if line.get('verdict', '').startswith('broken') else set()
        self.assertEqual(set(line) - {'time_us', 'kind'}, MEMBERS[line['kind']] | warning, line)
        for name in ('node', 'peer'):
            if name in line:
                self.assertIn(line[name], range(1, 6))
        if 'message' in line:
            self.assertIn(line['message'], MESSAGES)
        if line['kind'] == 'drop':
            self.assertIn(line['why'], ('crashed', 'cut', 'lost'))
        if 'reason' in line:
            self.assertNotEqual(line['reason'], '')
            self.assertNotIn('{', line['reason'])

    def test_lines(self):
        lines, summary = self.run_json(*EVERYTHING)
        for line in lines + [summary]:
            self.check_line(line)
        times = [line['time_us'] for line in lines]
        self.assertEqual(times, sorted(times))
        kinds = {line['kind'] for line in lines}
        self.assertEqual(kinds, set(MEMBERS) - {'term', 'summary'})
        self.assertEqual(summary['kind'], 'summary')
        self.assertEqual(summary['time_us'], 9000000)

    def test_summary(self):
        lines, summary = self.run_json(*EVERYTHING)
        self.assertEqual(set(summary['messages']), MESSAGES)
        for message, count in summary['messages'].items():
            self.assertEqual(count, sum(line['kind'] == 'send' and line['message'] == message for line in lines))
        self.assertEqual([item['name'] for item in summary['properties']], PROPERTIES)
        for item in summary['properties']:
            self.assertEqual(set(item) - {'warning'}, {'name', 'verdict', 'why', 'breaks'})
            self.assertEqual('warning' in item, item['verdict'].startswith('broken'))
            self.assertIn(item['verdict'], VERDICTS)
            self.assertNotEqual(item['why'], '')
            breaks = sum(line['kind'] == 'verdict' and line['property'] == item['name']
                         and line['verdict'].startswith('broken') for line in lines)
            self.assertEqual(item['breaks'] > 0, breaks > 0)
        self.assertEqual(summary['leader'], 5)
        self.assertEqual(summary['leaders'], [5])
        self.assertGreater(summary['leaderless_us'], 0)

    def test_nobody_leads(self):
        _, summary = self.run_json('--nodes=2', '--fault=1s crash 1', '--fault=1s crash 2', '--until=3s')
        self.assertIsNone(summary['leader'])
        self.assertEqual(summary['leaders'], [])
        self.assertEqual(summary['leaderless_us'], 2000000)

    def test_since(self):
        arguments = ['--fault=1s crash 5', '--fault=3s recover 5', '--until=5s']
        lines, summary = self.run_json(*arguments)
        for since in (1, 500000, 1000000, 2000001, 5000000):
            late, rest = self.run_json(*arguments, f'--since={since}us')
            self.assertEqual(late, [line for line in lines if line['time_us'] >= since])
            for message in MESSAGES:
                self.assertEqual(rest['messages'][message],
                                 sum(line['kind'] == 'send' and line['message'] == message for line in late))
            self.assertEqual(rest['properties'], summary['properties'])
        _, rest = self.run_json(*arguments, '--since=0')
        self.assertEqual(rest, summary)

    def test_twice(self):
        for arguments in (EVERYTHING, ['--nodes=50', '--fault=1s crash 50', '--until=3s'], ['split-brain']):
            for output in ('--format=json', '--format=text', '--all'):
                first, second = call('run', output, *arguments), call('run', output, *arguments)
                self.assertEqual(first, second)
                self.assertEqual(first[0], 0)

    def test_faults_without_effect(self):
        """Whoever mistypes a time or a node is told that nothing came of it."""
        faults = ['--fault=1s crash 2', '--fault=2s crash 2', '--fault=3s drop 1>3 OK', '--fault=25s crash 5',
                  '--until=20s']
        for since in ([], ['--since=2500ms']):
            _, summary = self.run_json(*faults, *since)
            self.assertEqual(summary['idle_faults'], ['2s crash 2', '3s drop 1>3 OK'])
            self.assertEqual(summary['late_faults'], ['25s crash 5'])
        text = call('run', *faults)[1].decode()
        self.assertIn('This fault had no effect: 2s crash 2\n', text)
        self.assertIn('This fault comes after the end: 25s crash 5\n', text)
        notes = [line for line in text.splitlines() if line.startswith('This fault')]
        self.assertEqual(len(notes), 3)
        for other in ['run', '--beats'], ['draw', '--format=text', '-o', '-'], ['check', '--crashes=0']:
            self.assertEqual(call(*other, *faults)[2].decode().splitlines(), notes)

    def test_a_default_end_comes_after_the_faults(self):
        for start, time in ([], '20s'), ([], '25s'), (['leader-crash'], '1min'):
            lines, summary = self.run_json(*start, f'--fault={time} crash leader')
            self.assertNotIn('late_faults', summary)
            crash = max(line['time_us'] for line in lines if line['kind'] == 'crash')
            self.assertTrue([line for line in lines if line['kind'] == 'leader' and line['time_us'] > crash])

    def test_delivery_to_crashed_node(self):
        """It has an effect: the message is gone."""
        _, summary = self.run_json('--fault=1ms crash 1', '--fault=2ms deliver 5>1 VICTORY', '--fault=3ms deliver 5>1 VICTORY')
        self.assertEqual(summary['idle_faults'], ['3ms deliver 5>1 VICTORY'])

    def test_seed_matters(self):
        outputs = {call('run', '--format=json', f'--seed={seed}', '--until=2s')[1] for seed in range(20)}
        self.assertEqual(len(outputs), 20)


class Recipe(Case):
    """Results say what was run: whoever has the file alone can run it again."""

    ITEMS = ['version', 'algorithm', 'nodes', 'seed', 'rules', 'parameters', 'network', 'faults', 'interventions', 'until']
    FILE = """[elector]\nversion=1\n[run]\nalgorithm=raft\nnodes=4\nuntil=9s\n[network]\ndelay=5ms..9ms\nloss=2.5%
[raft]\nheartbeat=70ms\n[rules]\npre-vote=true\n[faults]\n1=2s partition 1,2|3,4\n2=3s heal
[experiment]\nmeasure=messages\ncrash=5s..6s\nruns=3\n"""

    def options(self, recipe):
        """The command line that gives the run of a recipe."""
        settings = {**recipe['parameters'], **recipe['network']}
        return [f'--{name}={recipe[name]}' for name in ('algorithm', 'nodes', 'seed', 'until')] + \
            [f'--rule={rule}' for rule in recipe['rules']] + [f'--set={name}={value}' for name, value in settings.items()] + \
            [f'--fault={fault}' for fault in recipe['faults']]

    def test_run(self):
        for arguments in (['--until=2s'], ['split-brain'], ['pre-vote'], ['leader-crash', '--seed=7', '--since=3s'],
                          ['--algorithm=raft', '--rule=pre-vote', '--rule=check-quorum', '--set=delay=1ms..90ms',
                           '--set=loss=3.25%', '--fault=2s writes 100ms', '--fault=3s partition 1,2|3,4,5', '--until=6s']):
            status, output, _ = call('run', '--format=json', *arguments)
            recipe = parse(output)[0]
            self.assertEqual(list(recipe), ['time_us', 'kind'] + self.ITEMS)
            since = [argument for argument in arguments if argument.startswith('--since')]
            self.assertEqual(call('run', '--format=json', *self.options(recipe), *since), (status, output, b''))

    def test_log(self):
        for arguments in (['leader-crash'], ['split-brain', '--seed=7', '--since=1s'], ['pre-vote', '--until=3s']):
            output = call('draw', '--format=csv', '-o', '-', *arguments)[1]
            recipe, *rows = csv.DictReader(io.StringIO(output.decode()))
            self.assertEqual(recipe['kind'], 'run')
            self.assertEqual({row[item] for row in rows for item in self.ITEMS}, {''})
            for item in ('rules', 'faults'):
                recipe[item] = [word for word in recipe[item].split('; ') if word]
            for item in ('parameters', 'network'):
                recipe[item] = dict(word.split('=') for word in recipe[item].split('; '))
            again = call('draw', '--format=csv', '-o', '-', f'--since={recipe["time_us"]}us', *self.options(recipe))
            self.assertEqual(again, (0, output, b''))

    def test_saved_run(self):
        recipe = parse(call('run', '--format=json', SavedRun.PATH)[1])[0]
        self.assertRegex(recipe['interventions'][0], r'^1s( #[0-9]+)? crash 4$')
        self.assertEqual(len(recipe['interventions']), 4)

    def test_experiment(self):
        with tempfile.TemporaryDirectory() as folder:
            path = os.path.join(folder, 'e.elector')
            with open(path, 'w', encoding='utf-8') as file:
                file.write(self.FILE)
            result, = json.loads(call('experiment', path, '--format=json', '--seed=7')[1])
            row, = csv.DictReader(io.StringIO(call('experiment', path, '--format=csv', '--seed=7')[1].decode()))
        self.assertEqual(list(result)[:len(self.ITEMS)], self.ITEMS)
        self.assertEqual(list(row)[:len(self.ITEMS)], self.ITEMS)
        self.assertEqual((result['seed'], result['rules'], result['crash'], result['n']), (7, ['pre-vote'], '5s..6s', 3))
        self.assertEqual(result['network'], {'delay': '5ms..9ms', 'loss': '2.5%', 'duplicate': '0%'})
        self.assertEqual(result['faults'], ['2s partition 1,2|3,4', '3s heal'])
        self.assertEqual((row['nodes'], row['rules'], row['crash'], row['until']), ('4', 'pre-vote', '5s..6s', '9s'))
        self.assertEqual(row['network'], 'delay=5ms..9ms; loss=2.5%; duplicate=0%')
        self.assertEqual(row['faults'], '2s partition 1,2|3,4; 3s heal')
        self.assertIn('heartbeat=70ms; ', row['parameters'])


class Counts(Case):
    """How many messages an election costs (see Tanenbaum and van Steen; Coulouris et al.), one command line a row:

    elector-cli run --nodes=N --set delay=50ms --fault='1100ms crash N' --fault='1200ms campaign I' \\
                    --since=1200ms --until=1500ms --format=json          the leader is dead, node I notices
    elector-cli run --nodes=N --set delay=50ms --fault='1200ms campaign 1' \\
                    --since=1200ms --until=2200ms --format=json          nobody is dead, node 1 asks
    elector-cli run --nodes=N --set delay=50ms --fault='1100ms crash N' --fault='3s recover N' \\
                    --since=3s --until=3300ms --format=json              the highest node comes back
    elector-cli run --nodes=N --set delay=50ms --rule=restart-while-running --fault='1200ms campaign 1' \\
                    --since=1200ms --until=2200ms --format=json          the same without "one election at a time"
    """

    def count(self, n, *arguments):
        _, summary = self.run_json(f'--nodes={n}', '--set=delay=50ms', *arguments)
        self.assertIsNotNone(summary['leader'])
        return [summary['messages'][name] for name in ('ELECTION', 'OK', 'VICTORY')]

    def count_dead(self, n, *nodes):
        return self.count(n, f'--fault=1100ms crash {n}', *[f'--fault=1200ms campaign {i}' for i in nodes],
                          '--since=1200ms', '--until=1500ms')

    def test_leader_is_dead(self):
        for n in range(3, 11):
            for i in range(1, n):
                self.assertEqual(self.count_dead(n, i), [(n - i) * (n - i + 1) // 2, (n - i) * (n - i - 1) // 2, n - 2], (n, i))

    def test_worst(self):
        for n in range(3, 11):
            self.assertEqual(sum(self.count_dead(n, 1)), n * n - n - 1)
            self.assertEqual(self.count_dead(n, *range(1, n)), [n * (n - 1) // 2, (n - 1) * (n - 2) // 2, n - 2])

    def test_best(self):
        for n in range(3, 11):
            self.assertEqual(self.count_dead(n, n - 1), [1, 0, n - 2])

    def test_nobody_is_dead(self):
        for n in range(3, 11):
            found = self.count(n, '--fault=1200ms campaign 1', '--since=1200ms', '--until=2200ms')
            self.assertEqual(found, [n * (n - 1) // 2, n * (n - 1) // 2, n - 1])
            self.assertEqual(sum(found), n * n - 1)

    def test_recover(self):
        for n in range(3, 11):
            found = self.count(n, f'--fault=1100ms crash {n}', f'--fault=3s recover {n}', '--since=3s', '--until=3300ms')
            self.assertEqual(found, [0, 0, n - 1])

    def test_restart_while_running(self):
        for n in range(3, 11):
            found = self.count(n, '--rule=restart-while-running', '--fault=1200ms campaign 1', '--since=1200ms', '--until=2200ms')
            self.assertEqual(found, [2 ** (n - 1) - 1, 2 ** (n - 1) - 1, 2 ** (n - 2) * (n - 1)])


class Verdicts(Case):
    def find(self, summary, name):
        return next(item for item in summary['properties'] if item['name'] == name)

    def assert_two_leaders(self, one, other, *arguments):
        """That two leaders at once, which is said, and no broken promise."""
        lines, summary = self.run_json(*arguments)
        single = self.find(summary, 'single-leader')
        self.assertEqual(single['verdict'], 'broken')
        self.assertIn(f'Two leaders at once: nodes {one} and {other}', single['why'])
        self.assertGreaterEqual(single['breaks'], 1)
        found = [line for line in lines if line['kind'] == 'verdict' and line['property'] == 'single-leader']
        self.assertEqual(found[0]['verdict'], 'broken')
        self.assertIn(f'nodes {one} and {other}', found[0]['reason'])
        self.assertEqual(summary['leaders'], [one, other])
        self.assertIsNone(summary['leader'])

    def test_partition(self):
        self.assert_two_leaders(2, 5, '--fault=1s partition 1,2|3,4,5', '--until=3s')

    def test_delay_beyond_the_assumption(self):
        self.assert_two_leaders(4, 5, '--set=answer-timeout=150ms', '--fault=700ms delay 300ms..320ms',
                                '--fault=710ms campaign 4', '--until=1s')

    def test_paused_leader(self):
        arguments = ['--nodes=3', '--fault=2s pause 3']
        _, summary = self.run_json(*arguments, '--until=4s')
        self.assertEqual((summary['leader'], summary['leaders']), (2, [2]))
        self.assertEqual(self.find(summary, 'single-leader')['verdict'], 'holds')
        _, summary = self.run_json(*arguments, '--until=2200ms')
        self.assertEqual((summary['leader'], summary['leaders']), (None, []))
        self.assertEqual(summary['leaderless_us'], 200000)
        self.assertEqual(self.run_json(*arguments, '--fault=4s resume 3', '--until=4001ms')[1]['leaders'], [2, 3])

    def test_calm(self):
        _, summary = self.run_json('--until=10s')
        self.assertEqual([item['verdict'] for item in summary['properties']], ['holds'] * 4)
        self.assertEqual([item['breaks'] for item in summary['properties']], [0] * 4)

    def test_given_up(self):
        for scenario, rule, name in (('double-vote', 'forgets-vote', 'term-leader'),
                                     ('double-vote', 'forgets-vote', 'term-vote'), ('no-fencing', 'writes-alone', 'writes')):
            found = self.find(self.run_json(scenario)[1], name)
            self.assertEqual(found['verdict'], 'broken')
            self.assertTrue(found['why'].endswith(f'The option “{rule}” gives up this guarantee.'), found['why'])

    def test_two_leaders_of_one_term(self):
        """Neither of them is an old one."""
        why = self.find(self.run_json('double-vote')[1], 'single-leader')['why']
        self.assertTrue(why.endswith('the same term.'), why)

    def test_rings_that_stay_apart(self):
        _, summary = self.run_json('--algorithm=ring', '--nodes=2', '--rule=repair-ring', '--rule=non-replacing',
                                   '--fault=2s cut 1-2', '--fault=6s heal')
        self.assertEqual(self.find(summary, 'agreement')['verdict'], 'broken')

    def test_what_stickiness_is_for(self):
        """Pre-vote protects a leader against a node that comes back, and only its description says so."""
        descriptions = call('list')[1].decode()
        for rule, protects in ('pre-vote', True), ('leader-stickiness', False):
            _, summary = self.run_json('--algorithm=raft', f'--rule={rule}', '--fault=3s partition 1|2,3,4,5',
                                       '--fault=9s heal')
            self.assertEqual(summary['leaders_elected'] == 1, protects)
            self.assertEqual('reconnects' in descriptions.partition(f'    {rule} ')[2].splitlines()[1], protects)

    def test_stability(self):
        arguments = ['--algorithm=raft', *(f'--fault=3s cut {node}>3' for node in (1, 2, 4, 5)), '--until=63s']
        _, summary = self.run_json(*arguments)
        found = self.find(summary, 'stability')
        self.assertEqual(found['verdict'], 'broken')
        self.assertRegex(found['why'], r'^A healthy leader was deposed \d\d times: .* from node 3 of term 2,')
        _, summary = self.run_json(*arguments, '--rule=pre-vote', '--rule=leader-stickiness')
        self.assertEqual(self.find(summary, 'stability')['verdict'], 'holds')

    def test_priorities_give_up_stability(self):
        """A takeover is the purpose of priorities, so it violates no guarantee."""
        _, summary = self.run_json('raft', '--rule=pre-vote', '--rule=leader-stickiness', '--rule=priorities',
                                   '--fault=0s crash 5', '--fault=20s recover 5', '--until=40s')
        self.assertEqual(self.find(summary, 'stability')['verdict'], 'broken')

    def test_hasty_timeouts(self):
        """A leader that is suspected between two heartbeats: the algorithm never promised anything for that."""
        _, summary = self.run_json('--nodes=9', '--set=heartbeat=1s', '--set=leader-timeout=10ms', '--until=10s')
        self.assertEqual(self.find(summary, 'agreement')['verdict'], 'broken')


def list_topic(topic):
    return command.parse_object(call('list', topic, '--json')[1])[topic]


class Scenarios(Case):
    def test_algorithm_or_product_goes_first(self):
        names = {item['id'] for topic in ('algorithms', 'presets') for item in list_topic(topic)}
        self.assertEqual(names & {item['id'] for item in list_topic('experiments')}, set())
        shared = command.nonempty(sorted(names & {item['id'] for item in list_topic('scenarios')}))
        lines = [['run', name, '-u', '1ms', '--json', '--no-outlook'] for name in shared]
        lines += [['draw', 'etcd', '-u', '1s', '--csv'], ['check', 'etcd', '-n', '2', '--max-terms=1'],
                  ['experiment', 'etcd', '--runs=1', '-f', '4s pause leader', '--csv'],
                  ['fuzz', 'etcd', '-n', '1', '--runs=1']]
        with tempfile.TemporaryDirectory() as folder:
            shutil.copy(os.path.join(DATA, 'scenarios', 'leader-crash.elector'), os.path.join(folder, 'etcd'))

            def answer(*words):
                status, output, _ = call(*words, cwd=folder)
                return status, re.sub(rb'[0-9.]+ s\b.*', b'', output)  # without the elapsed time

            for word, name, *options in lines:
                with self.subTest(command=word, name=name):
                    self.assertEqual(answer(word, name, *options), (0, answer(word, '-a', name, *options)[1]))
            self.assertEqual(answer('run', './etcd'), answer('run', 'leader-crash'))
        self.assertIn(b'scenarios/etcd', call('list', 'etcd')[1])
        self.assert_refused('run', 'etcd', '-a', 'raft', words=['scenarios/etcd'])

    def test_names_and_files(self):
        names = sorted(name[:-len('.elector')] for name in os.listdir(os.path.join(DATA, 'scenarios')))
        self.assertGreater(len(names), 3)
        operands = {item['id']: item['operand'] for item in list_topic('scenarios')}
        for name in names:
            by_name = call('run', operands[name])
            self.assertEqual(by_name[0], 0, name)
            self.assertEqual(by_name, call('run', os.path.join(DATA, 'scenarios', name + '.elector')))

    def test_options_take_precedence(self):
        plain, summary = self.run_json('leader-crash')
        lines, other = self.run_json('leader-crash', '--until=2s', '--seed=9', '--fault=1s crash 1', '--set=delay=1ms')
        self.assertEqual(summary['time_us'], 3500000)
        self.assertEqual(other['time_us'], 2000000)
        self.assertEqual([line['node'] for line in lines if line['kind'] == 'crash'], [5, 1])
        self.assertEqual([line['node'] for line in plain if line['kind'] == 'crash'], [5])
        self.assertEqual({line['delay_us'] for line in lines if line['kind'] == 'send'}, {1000})

    def test_bad_files(self):
        with tempfile.TemporaryDirectory() as folder:
            for name, text, line in (('junk', b'[elector]\nversion=1\njunk\n', 3), ('empty', b'', 1), ('nul', b'[elector]\n\0', 2),
                                     ('node', b'[elector]\nversion=1\n\n[faults]\n1=1s crash 9\n', 5),
                                     ('version', b'[elector]\nversion=99\n', 2)):
                path = os.path.join(folder, name + '.elector')
                with open(path, 'wb') as stream:
                    stream.write(text)
                self.assert_refused('run', path, words=[f'{path}:{line}: '])
                self.assert_refused('run', '--format=json', name + '.elector', words=[f'{name}.elector:{line}: '], cwd=folder)
            self.assert_refused('run', folder, words=[folder])
            self.assert_refused('run', os.path.join(folder, 'missing'), words=[os.path.join(folder, 'missing')])


class SavedRun(Case):
    PATH = os.path.join(HERE, '..', 'run', 'golden', 'bully.elector')

    def crashes(self, *arguments):
        lines, summary = self.run_json(self.PATH, *arguments)
        return [(line['time_us'], line['node']) for line in lines if line['kind'] == 'crash'], summary

    def test_branches(self):
        crashes, summary = self.crashes()
        self.assertEqual(crashes, [(1000000, 4), (1300000, 3)])
        self.assertEqual(summary['time_us'], 20000000)
        self.assertEqual(self.crashes('--branch=Original')[0], [(1000000, 4)])
        self.assertEqual(self.crashes('--until=1.2s', '--branch=A slow link')[0], [(1000000, 4)])

    def test_as_it_was(self):
        self.assert_refused('run', self.PATH, '--nodes=5', words=['bully.elector', '--until'])
        self.assert_refused('run', self.PATH, '--fault=1s crash 2', words=['bully.elector'])
        self.assert_refused('run', self.PATH, '--branch=Nothing', words=['--branch', 'Nothing'])

    def test_for_a_scenario_only(self):
        with open(self.PATH, encoding='utf-8') as file:
            text = file.read()
        with tempfile.TemporaryDirectory() as folder:
            path = os.path.join(folder, 'run.elector')
            with open(path, 'w', encoding='utf-8') as file:
                file.write(text + '\n[experiment]\nmeasure=downtime\n')
            self.assert_refused('experiment', path, words=[f'{path}:2: this is a saved run'])


class Experiment(Case):
    def test_json(self):
        status, output, errors = call('experiment', 'raft-wan', '--runs=200', '--format=json')
        self.assertEqual((status, errors), (0, b''))
        curves = parse_object(output)
        self.assertEqual([curve['name'] for curve in curves], ['one-failed', 'two-failed'])
        for curve in curves:
            self.assertEqual(curve['n'], 200)
            times = [curve[name + '_us'] for name in ('min', 'p10', 'p50', 'p90', 'p99', 'max')]
            self.assertEqual(times, sorted(times))
            self.assertTrue(any('delay 30ms..40ms' in fault for fault in curve['faults']))
            self.assertGreater(times[0], 100000)
        self.assertEqual(output, call('experiment', 'raft-wan', '--runs=200', '--format=json')[1])
        self.assertNotEqual(output, call('experiment', 'raft-wan', '--runs=200', '--seed=7', '--format=json')[1])

    def test_text(self):
        status, output, _ = call('experiment', 'raft-wan', '--runs=10')
        self.assertEqual(status, 0)
        self.assertIn('30ms..40ms', output.decode())
        self.assertIn('one-failed', output.decode())

    def test_csv(self):
        status, output, errors = call('experiment', 'messages', '--runs=3', '--format=csv')
        self.assertEqual((status, errors), (0, b''))
        rows = list(csv.DictReader(io.StringIO(output.decode())))
        self.assertEqual({row['measure'] for row in rows}, {'messages'})
        for row in rows:
            self.assertEqual(row['n'], '3')
            if row['algorithm'] == 'bully' and 'lowest' in row['name']:
                n = int(row['nodes'])
                self.assertEqual(int(row['p50']), n * n - n - 1)

    def test_late(self):
        """Who waits 20 s for a leader and gives up has not measured 20 s."""
        arguments = ['raft-timeouts', '--runs=5']
        row = call('experiment', *arguments)[1].decode().splitlines()[5].split()
        self.assertEqual(row[:12], ['150-150'] + ['>20.0', 's'] * 5 + ['5'])
        rows = list(csv.DictReader(io.StringIO(call('experiment', *arguments, '--format=csv')[1].decode())))
        curves = json.loads(call('experiment', *arguments, '--format=json')[1])
        for name in ('mean_us', 'p50_us', 'max_us'):
            self.assertEqual((rows[0][name], curves[0][name]), ('', None))
            self.assertGreater(float(rows[5][name]), 75000)
            self.assertGreater(curves[5][name], 75000)

    def test_scaled_timeouts(self):
        self.assertIn(b'in proportion to', call('experiment', 'heartbeat', '--runs=1')[1])
        self.assertNotIn(b'in proportion to', call('experiment', 'raft-wan', '--runs=1')[1])

    def test_jobs(self):
        one = call('experiment', 'heartbeat', '--runs=5', '--jobs=1', '--format=json')
        self.assertEqual(one, call('experiment', 'heartbeat', '--runs=5', '--jobs=7', '--format=json'))


FILE = """[elector]
version=1
title=Loss, "measured"

[run]
algorithm=raft
seed=3

[experiment]
measure=downtime
algorithms=bully,raft
sweep=loss
values=0%,10%
crash=5s..6s
runs=6
"""


class ExperimentParts(Case):
    """An experiment in parts gives what it gives at once, byte for byte."""

    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = folder.name
        self.file = self.write('loss.elector', FILE)

    def write(self, name, text):
        path = os.path.join(self.folder, name)
        with open(path, 'w', encoding='utf-8') as stream:
            stream.write(text)
        return path

    def make_parts(self, n, *arguments):
        paths = []
        for k in range(1, n + 1):
            status, output, errors = call('experiment', *arguments, f'--shard={k}/{n}')
            self.assertEqual((status, errors), (0, b''))
            paths.append(self.write(f'part-{k}', output.decode()))
        return paths

    def assert_merged(self, paths, *arguments):
        for form in ('text', 'csv', 'json'):
            whole = call('experiment', *arguments, f'--format={form}')
            self.assertEqual(whole[0], 0)
            self.assertEqual(call('merge', *paths, f'--format={form}'), whole)

    def test_file(self):
        self.assert_merged(self.make_parts(4, self.file), self.file)

    def test_preset(self):
        arguments = ['raft-timeouts', '--runs=20', '--seed=5']
        self.assert_merged(self.make_parts(3, *arguments)[::-1], *arguments)
        arguments = ['messages', '--runs=2']
        self.assert_merged(self.make_parts(2, *arguments), *arguments)

    def test_without_the_file(self):
        paths = self.make_parts(2, self.file)
        whole = call('experiment', self.file)
        os.remove(self.file)
        self.assertEqual(call('merge', *paths), whole)

    def test_bad(self):
        paths = self.make_parts(2, 'raft-wan', '--runs=4')
        other = self.write('other', call('experiment', 'raft-wan', '--runs=5', '--shard=2/2')[1].decode())
        with open(paths[0], encoding='utf-8') as stream:
            good = stream.read()
        cut = self.write('cut', good[:len(good) // 2])
        empty = self.write('empty', '')
        newer = self.write('newer', good.replace('"elector_shard": 2', '"elector_shard": 3'))
        deep = self.write('deep', '[' * 300000)
        self.assert_refused('merge', paths[0], words=['shard 2 of 2'])
        self.assert_refused('merge', paths[0], paths[0], words=[paths[0], 'shard 1 of 2'])
        self.assert_refused('merge', paths[0], other, words=[other, paths[0]])
        for path in (cut, empty, newer, deep):
            self.assert_refused('merge', path, paths[1], words=[f'{path}:'])
        self.assert_refused('merge', os.path.join(self.folder, 'missing'), words=['missing'])
        self.assert_refused('merge', self.folder, words=[self.folder])
        bad = self.write('bad.elector', FILE.replace('downtime', 'mood'))
        self.assert_refused('experiment', bad, words=[f'{bad}:10: ', 'mood'])


class Usage(Case):
    def test_bad(self):
        for arguments, words in (
                ([], ['--help']),
                (['explode'], ['explode', '--help']),
                (['--explode'], ['--explode']),
                (['run', '--explode'], ['--explode']),
                (['run', '--nodes=0'], ['--nodes', 'between 1 and 1000']),
                (['run', '--nodes=1001'], ['--nodes', '1001']),
                (['run', '--nodes=x'], ['--nodes', 'x']),
                (['run', '--nodes'], ['--nodes']),
                (['run', '--seed=-1'], ['--seed', '-1']),
                (['run', '--algorithm=paxos'], ['paxos']),
                (['run', '--fault=2s crash 9'], ['--fault', 'no node 9']),
                (['run', '--fault=crash 1'], ['--fault', 'crash']),
                (['run', '--set=delay'], ['--set', 'delay']),
                (['run', '--set=delay=-5ms'], ['--set', '-5ms']),
                (['run', '--set=delay=20ms..10ms'], ['--set', 'empty']),
                (['run', '--set=mood=5ms'], ['--set', 'mood']),
                (['run', '--set=heartbeat=0'], ['--set', 'heartbeat']),
                (['run', '--rule=be-nice'], ['--rule', 'be-nice']),
                (['run', '--until=5'], ['--until', '5']),
                (['run', '--until=2h'], ['--until', '2h']),
                (['run', '--since=x'], ['--since', 'x']),
                (['run', '--since=5s', '--until=4s'], ['--since']),
                (['run', '--format=xml'], ['--format', 'xml']),
                (['experiment'], ['experiment', '--help']),
                (['experiment', 'alchemy'], ['alchemy', '--help']),
                (['experiment', 'raft-wan', '--runs=0'], ['--runs', 'between 1 and 1000000']),
                (['experiment', 'raft-wan', '--seed=x'], ['--seed', 'x']),
                (['experiment', 'raft-wan', '--format=xml'], ['--format', 'xml']),
                (['experiment', 'raft-wan', '--jobs=0'], ['--jobs', 'between 1 and 1024']),
                (['experiment', 'raft-wan', '--shard=0/4'], ['--shard', '0/4']),
                (['experiment', 'raft-wan', '--shard=5/4'], ['--shard', '5/4']),
                (['experiment', 'raft-wan', '--shard=1'], ['--shard', 'K/N']),
                (['experiment', 'raft-wan', '--shard=1/2', '--format=json'], ['--format', 'merge']),
                (['experiment', 'messages', '--runs=1000000'], ['20000000']),
                (['merge'], ['merge', '--help']),
                (['merge', '--format=xml', 'x'], ['--format', 'xml']),
                (['run', 'no-such-scenario'], ['no-such-scenario']),
                (['run', 'leader-crash', 'cascade'], ['one scenario']),
                (['run', 'leader-crash', '--nodes=3'], ['--nodes', 'no node 5']),
                (['run', 'leader-crash', '--algorithm=paxos'], ['paxos']),
                (['list', 'algorithms', 'faults'], ['list']),
                (['list', '--explode'], ['--explode'])):
            with self.subTest(arguments=arguments):
                self.assert_refused(*arguments, words=words)

    def test_help(self):
        for arguments in (['--help'], ['-h'], ['help']):
            status, output, errors = call(*arguments)
            self.assertEqual((status, errors), (0, b''))
            for word in (b'run', b'list', b'Usage:'):
                self.assertIn(word, output)
        status, output, _ = call('run', '--help')
        self.assertEqual(status, 0)
        for option in ('algorithm', 'nodes', 'seed', 'fault', 'set', 'rule', 'until', 'since', 'format', 'all'):
            self.assertIn(f'--{option}', output.decode())
        self.assertEqual(call('list', '--help')[0], 0)

    def test_version(self):
        status, output, errors = call('--version')
        self.assertEqual((status, errors), (0, b''))
        self.assertRegex(output.decode(), r'\Aelector-cli [0-9]+\.[0-9]+\.[0-9]+\n\Z')

    @unittest.skipUnless(os.path.exists('/dev/full'), 'there is no /dev/full')
    def test_full_disk(self):
        """What could not be written must not look like success."""
        for arguments in (['--help'], ['--version'], ['list'], ['run', '--help'], ['run', '--until=1s'],
                          ['run', '--until=1s', '--format=json'], ['draw', '--until=1s', '--format=csv', '-o', '-'],
                          ['check', '--algorithm=raft', '--pending=1'], ['experiment', 'raft-wan', '--runs=1'],
                          ['experiment', 'raft-wan', '--runs=1', '--shard=1/1']):
            with self.subTest(arguments=arguments), open('/dev/full', 'wb') as full:
                result = subprocess.run([command.CLI, *arguments], stdout=full, stderr=subprocess.PIPE, check=False,
                                        env={**os.environ, 'LC_ALL': 'C.UTF-8', 'LANGUAGE': '', 'ELECTOR_DATADIR': DATA})
                self.assertEqual((result.returncode, result.stderr.decode()),
                                 (2, 'elector-cli: cannot write to standard output\n'))

    def test_list(self):
        status, output, errors = call('list')
        self.assertEqual((status, errors), (0, b''))
        text = output.decode()
        for word in ('bully', 'heartbeat', 'leader-timeout', 'answer-timeout', 'victory-timeout', 'restart-while-running',
                     'late-election-restarts', 'wait-forever', 'no-wait-for-ok', 'recovered-does-not-bully',
                     'believes-any-victory', 'needs-majority', 'delay', 'loss', 'duplicate', '500ms..700ms'):
            self.assertRegex(text, rf'(?m)^ *{word}\b|\b{word}\b')
        for name in command.nonempty(os.listdir(os.path.join(DATA, 'scenarios'))):
            self.assertRegex(text, rf'(?m)^ +(scenarios/)?{name[:-len(".elector")]} +\S')


class Golden(Case):
    """The text that people read, letter by letter."""

    def check(self, name, *arguments):
        path = os.path.join(HERE, 'golden', name + '.txt')
        status, output, errors = call('run', *arguments)
        self.assertEqual((status, errors), (0, b''))
        if os.environ.get('ELECTOR_UPDATE_GOLDEN') == '1':
            with open(path, 'wb') as stream:
                stream.write(output)
        with open(path, encoding='utf-8') as stream:
            self.maxDiff = None
            self.assertEqual(output.decode().splitlines(), stream.read().splitlines())

    def test_crash(self):
        self.check('crash', '--nodes=3', '--fault=800ms crash 3', '--fault=2s recover 3', '--until=2.5s')

    def test_all(self):
        self.check('all', '--nodes=2', '--set=delay=50ms', '--set=loss=10%', '--fault=400ms pause 2', '--fault=700ms resume 2',
                   '--until=1s', '--all')

    def test_split_brain(self):
        self.check('split-brain', 'split-brain', '--since=1.3s', '--until=1.5s')


class Page(html.parser.HTMLParser):
    """What stands in a web page: its elements, its texts, and the ids that it defines and uses."""

    EMPTY = {'link', 'meta'}

    def __init__(self, text):
        super().__init__()
        self.open, self.elements, self.texts, self.ids, self.used = [], [], [], [], []
        self.feed(text)
        self.close()

    def handle_starttag(self, tag, attrs):
        self.elements.append((tag, dict(attrs)))
        if tag not in self.EMPTY:
            self.open.append(tag)
        for name, value in attrs:
            if name == 'id':
                self.ids.append(value)
            elif name in ('href', 'xlink:href', 'src'):
                self.used.append(value)
            self.used += re.findall(r'url\((.*?)\)', value or '')

    def handle_startendtag(self, tag, attrs):
        self.handle_starttag(tag, attrs)
        self.open.pop()

    def handle_endtag(self, tag):
        if self.open.pop() != tag:
            raise ValueError(f'</{tag}> ends something else')

    def handle_data(self, data):
        self.texts.append(data)

    def find(self, tag):
        return [attributes for name, attributes in self.elements if name == tag]


class BuildFolder(Case):
    def test_finds_its_data(self):
        environment = {name: value for name, value in os.environ.items() if name != 'ELECTOR_DATADIR'}
        logs = os.path.join(HERE, '..', 'logs', 'diagnosis', 'recordings', 'etcd', 'n1.log')
        for arguments in ('run', 'leader-crash'), ('import', '--why', logs):
            result = subprocess.run([command.CLI, *arguments], env=environment, capture_output=True, check=False)
            self.assertEqual((result.returncode, result.stderr), (0, b''))


class Import(Case):
    """Two logs of etcd: a leads until it is stopped, then b wins an election."""

    LOGS = {
        'a.log': """2026-03-01 12:00:01.000000 I | raft: a1 became candidate at term 2
2026-03-01 12:00:01.010000 I | raft: a1 became leader at term 2
""",
        'b.log': """2026-03-01 12:00:01.020000 I | raft: raft.node: b2 elected leader a1 at term 2
2026-03-01 12:00:11.000000 I | raft: b2 is starting a new election at term 2
2026-03-01 12:00:11.000100 I | raft: b2 became candidate at term 3
2026-03-01 12:00:11.010000 I | raft: b2 became leader at term 3
"""}

    def read(self, *options):
        with tempfile.TemporaryDirectory() as folder:
            paths = [os.path.join(folder, name) for name in self.LOGS]
            for path in paths:
                with open(path, 'w', encoding='utf-8') as stream:
                    stream.write(self.LOGS[os.path.basename(path)])
            status, output, errors = call('import', *options, *paths)
        self.assertEqual((status, errors), (0, b''))
        return output

    def test_text(self):
        output = self.read().decode()
        self.assertIn('Leadership periods: 2', output)
        self.assertNotIn('(null)', output)
        self.assertNotIn('deposed', output)

    def test_json(self):
        lines = parse(self.read('--format=json'))
        self.assertEqual((lines[0]['kind'], lines[-1]['kind']), ('run', 'summary'))
        self.assertEqual([line['node'] for line in lines if line.get('step') == 'become-leader'], [1, 2])

    def test_why(self):
        self.assertRegex(self.read('--why').decode(), r'a → b \(term 3\)')

    def test_why_as_json(self):
        self.assertIsInstance(json.loads(self.read('--why', '--format=json')), dict)

    def test_beats_are_no_json(self):
        self.assertEqual(call('import', '--beats', '--format=json', 'n1.log'),
                         (2, b'', b'elector-cli: --beats prints text, not JSON\n'))


class Draw(Case):
    """Pictures and texts for other programs, without a display."""

    RUN = ['--nodes=3', '--fault=800ms crash 3', '--until=2s']

    def draw(self, *arguments):
        status, output, errors = call('draw', *arguments)
        self.assertEqual((status, errors), (0, b''))
        return output

    def refuse(self, message, *arguments):
        status, output, errors = call('draw', *arguments)
        self.assertEqual((status, output), (2, b''))
        self.assertEqual(errors.decode().partition('. Try:\n')[0].rstrip('\n'), f'elector-cli: {message}')

    def test_files(self):
        with tempfile.TemporaryDirectory() as folder:
            for ending, start in [('svg', b'<?xml'), ('pdf', b'%PDF-'), ('PNG', b'\x89PNG'),
                                  ('html', b'<!DOCTYPE html>'), ('mmd', b'sequenceDiagram'),
                                  ('puml', b'@startuml'), ('txt', b'0:00.000  '), ('csv', b'time_us,node,kind')]:
                path = os.path.join(folder, 'file.' + ending)
                self.assertEqual(self.draw(*self.RUN, '-o', path), b'')
                with open(path, 'rb') as stream:
                    self.assertTrue(stream.read().startswith(start), ending)
            self.assertEqual(len(os.listdir(folder)), 8)

    def test_format_against_name(self):
        """--format wins, and warns if the name says another format."""
        with tempfile.TemporaryDirectory() as folder:
            for form, name, warns in [('svg', 'a.png', True), ('png', 'a.JPG', True), ('pdf', 'a.txt', True),
                                      ('csv', 'a.txt', False), ('svg', 'a.SVG', False), ('svg', 'a.1', False)]:
                path = os.path.join(folder, name)
                status, _, errors = call('draw', *self.RUN, '--format=' + form, '-o', path)
                self.assertEqual((status, os.path.exists(path)), (0, True))
                self.assertEqual(b'names a format other than' in errors, warns, name)

    def test_same(self):
        for arguments in (['--format=svg'], ['--format=svg', '--at=1.3s'], ['--format=pdf'], ['--format=html'],
                          ['--format=svg', '--what=strip'], ['--format=pdf', '--what=strip']):
            first, second = (self.draw('split-brain', *arguments, '-o', '-') for _ in range(2))
            self.assertEqual(first, second)
            self.assertGreater(len(first), 2000)

    def test_what(self):
        timeline, stage = (self.draw(*self.RUN, '--format=svg', '--what=' + what, '-o', '-') for what in ('timeline', 'stage'))
        self.assertNotEqual(timeline, stage)
        self.assertEqual(timeline, self.draw(*self.RUN, '--format=svg', '-o', '-'))
        self.assertEqual(stage, self.draw(*self.RUN, '--format=svg', '--at=2s', '-o', '-'))

    def test_timers_and_messages(self):
        choices = [], ['--timers=none'], ['--timers=heartbeat'], ['--no-messages']
        self.assertEqual(len({self.draw(*self.RUN, '--format=svg', *choice, '-o', '-') for choice in choices}), 4)
        self.refuse('--timers: “nap” is not one of retry, lease, renewal, none', '--algorithm=lease', '--timers=nap',
                    '-o', 'a.svg')
        self.refuse('--no-messages applies only to the diagram (--what=timeline)', '--no-messages', '-o', 'a.csv')

    def test_axis(self):
        def draw(*arguments):
            return self.draw(*arguments, '--format=svg', '-o', '-')

        etcd = 'scenarios/etcd'
        self.assertEqual(draw(etcd), draw(etcd, '--axis=events'))
        self.assertNotEqual(draw(etcd), draw(etcd, '--axis=time'))
        for run in ['kubernetes-lease'], [etcd, '--no-messages'], [etcd, '--timers=election']:
            self.assertEqual(draw(*run), draw(*run, '--axis=time'))
        self.assertIn(b'--since', call('draw', 'split-vote', '--format=svg', '-o', '-')[2])
        self.refuse('--axis: “x” is neither events nor time', '--axis=x', '-o', 'a.svg')

    def test_log(self):
        text = self.draw(*self.RUN, '--format=text', '--since=1s', '-o', '-').decode()
        _, *rows = csv.DictReader(io.StringIO(self.draw(*self.RUN, '--format=csv', '--since=1s', '-o', '-').decode()))
        self.assertEqual([line.split('  ', 1)[1] for line in text.splitlines()], [row['text'] for row in rows])
        self.assertTrue(all(1000000 <= int(row['time_us']) <= 2000000 for row in rows))
        self.assertIn('VICTORY', {row['message'] for row in rows})
        self.assertNotIn('HEARTBEAT', {row['message'] for row in rows})
        everything = self.draw(*self.RUN, '--format=csv', '--all', '-o', '-').decode()
        self.assertIn(',HEARTBEAT,', everything)

    def test_page(self):
        for scenario in 'leader-crash', 'split-brain', 'partition-raft':
            text = self.draw(scenario, '--format=html', '-o', '-').decode()
            page = Page(text)
            captions = call('run', scenario, '--beats')[1].decode().split('\n\n')[0]
            beats = [line.split('  ', 1)[1] for line in captions.splitlines()]
            self.assertEqual(page.open, [])
            self.assertEqual([text for text in page.texts if text in beats], beats)
            self.assertEqual(len(page.find('figure')), len(beats))
            self.assertEqual(sum(svg.get('role') == 'img' and svg['aria-label'] != '' for svg in page.find('svg')), len(beats))
            self.assertEqual(page.find('html'), [{'lang': 'en'}])
            self.assertEqual(len(page.find('title')), 1)
            self.assertEqual(len(page.ids), len(set(page.ids)))
            self.assertLessEqual(set(page.used), {'#' + name for name in page.ids} | {'data:,'})
            for outside in '://', '@import', '<!--':
                self.assertNotIn(outside, text)

    def test_names_in_page(self):
        with tempfile.TemporaryDirectory() as folder:
            path = os.path.join(folder, 'a.elector')
            with open(path, 'w', encoding='utf-8') as stream:
                stream.write('[elector]\nversion=1\ntitle=<b>Mine & <!--BEATS-->\n[run]\nnodes=2\n')
            page = Page(self.draw(path, '--format=html', '-o', '-').decode())
        self.assertEqual(page.texts.count('<b>Mine & <!--BEATS-->'), 2)

    def test_slides(self):
        text = self.draw('--until=3s', '--fault=1s crash 5', '--events=1,3', '--format=lesson', '-o', '-').decode()
        self.assertEqual(text.count('[step '), 2)
        self.assertIn('messages=VICTORY from 5', text)
        self.assertIn('text=Node 5, the leader, crashes.', text)
        late = self.draw('--fault=30s crash 5', '--format=lesson', '-o', '-').decode()
        self.assertIn('text=All live nodes follow node 4.', late)
        self.refuse('only --events and --until choose what a lesson shows', '--since=1s', '-o', 'a.lesson')
        self.refuse('There is no key event 9: this time span has 2.', '--events=9', '-o', 'a.lesson')

    def test_refused(self):
        self.refuse('name the output file with --output=FILE')
        self.refuse('--output: “picture.jpg” does not end in .svg, .pdf, .png, .html, .mmd, .puml, .txt, .csv, .gif '
                    'or .lesson; use --format',
                    '-o', 'picture.jpg')
        self.refuse('--format: “jpg” is not one of svg, pdf, png, html, mermaid, plantuml, text, csv, gif, lesson',
                    '--format=jpg', '-o', '-')
        self.refuse('--what: “all” is not one of stage, timeline, strip, page, sequence, log, animation',
                    '--what=all', '-o', 'a.svg')
        self.refuse('--what: the stage cannot be written as csv', '--what=stage', '-o', 'a.csv')
        self.refuse('There are no key events in this time span.', '--until=50ms', '--algorithm=raft', '-o', 'a.html')
        self.refuse('--at applies only to the stage; otherwise use --since and --until', '--at=1s', '-o', 'a.csv')
        self.refuse('--at: the run ends before that time; use --until', '--at=3s', '--until=2s', '-o', 'a.svg')
        self.refuse('--since: the run ends before that time; use --until', '--since=2s', '--until=2s', '-o', 'a.svg')
        self.refuse('--nodes: “x” is not a whole number', '--nodes=x', '-o', 'a.svg')

    def test_no_folder(self):
        status, _, errors = call('draw', '--until=1s', '-o', '/nowhere/at/all.svg')
        self.assertEqual(status, 2)
        self.assertIn('/nowhere/at', errors.decode())


if __name__ == '__main__':
    sys.exit(main())
