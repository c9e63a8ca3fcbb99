#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests the outlook and the output of "run" with stalls: test-stalls.py ELECTOR_CLI [TEST...]"""

import pathlib
import re
import shlex
import sys
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent / 'cli'))

from command import DATA, Case, call, main, parse  # noqa: E402

SECONDS = {'ms': 0.001, 's': 1, 'min': 60, 'h': 3600}
INTERVALS = {'1min': 60, '1h': 3600, '24h': 86400}

NEVER_ELECTS = '''class Node:
    def start(self):
        self.after(0.5, self.start)
'''

# Node 3 leads, node 2 takes over after a silence, and neither ever steps down.
NEVER_YIELDS = '''class Node:
    def start(self):
        if self.id == 3:
            self.lead()

    def lead(self):
        self.leader = self.id
        self.broadcast("ALIVE")
        self.after(0.2, self.lead)

    def on_alive(self, sender):
        if self.leader != self.id:
            self.leader = sender
            if self.id == 2:
                self.after(1, self.lead)
'''


def summarize(arguments):
    """Returns the summary, whatever the exit status is."""
    return parse(call('run', '--format=json', *shlex.split(arguments))[1].splitlines()[-1])[0]


def look(arguments):
    return summarize(arguments)['outlook']


def read_interval(outlook):
    number, unit = re.search(r'changing, about every ([\d.]+)(ms|s|min|h)\.', outlook['text']).groups()
    return float(number) * SECONDS[unit]


class Outlook(Case):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def write(self, name, text):
        (self.folder / name).write_text(text)
        return shlex.quote(str(self.folder / name))

    def test_rates_are_in_proportion(self):
        """Each of these stalls of the leader, or of the store, causes one change."""
        for run, stall in (('-a raft -n 3', '5s'), ('-a kraft', '5s'), ('-a bully', '4s'),
                           ('scenarios/etcd', '2.5s'), ('-a lease -n 2 -u 30s', '1 14s')):
            outlooks = [look(f'{run} -f "1s stall {stall} every {interval}"') for interval in INTERVALS]
            for outlook, seconds in zip(outlooks, INTERVALS.values()):
                with self.subTest(run=run, seconds=seconds):
                    self.assertEqual(outlook['state'], 'unstable')
                    self.assertNotEqual(outlook['settings'], [])
                    self.assertEqual(outlook['settings'], outlooks[0]['settings'])
                    self.assertAlmostEqual(read_interval(outlook) / seconds, 1, delta=0.25)

    def test_rate_is_that_of_a_long_run(self):
        """Only some of these stalls outlast the timeout."""
        run = '-a raft -n 3 -f "1s stall 700ms every 20s"'
        output = call('run', *shlex.split(run), '-u', '60min', '--no-outlook')[1].decode()
        n_changes = int(re.search(r'^Leaders elected: (\d+)', output, re.M)[1]) - 1
        self.assertTrue(30 < n_changes < 300, n_changes)
        self.assertAlmostEqual(read_interval(look(run)) * n_changes / 3600, 1, delta=0.35)

    def test_rare_stalls_of_a_long_run(self):
        output = call('run', '-a', 'raft', '-n', '3', '-u', '60min', '-f', '1s stall 5s every 30min')[1].decode()
        self.assertIn('Outlook: The leader keeps changing, about every 30min.', output)
        self.assertIn(' Add --set=election-timeout=7.8s..15.6s\n', output)

    def test_a_program_gets_only_a_few_stalls(self):
        """About one of these stalls in six costs the holder its lock."""
        listings = shlex.quote(f'{DATA}/listings')
        for run in 'ttl_lock.py --seed=1', 'ttl_lock.py --seed=3', 'session_lock.py':
            self.assertEqual(look(f'-a {listings}/{run} -n 3 -u 30s -f "1s stall 8s every 1h"')['state'], 'unstable')
        outlook = look(f'-a {listings}/lease_lock.py -n 3 -u 30s -f "1s stall 8s every 1h"')
        self.assertEqual(outlook['state'], 'working')
        self.assertIn('a rare change may have been missed', outlook['text'])

    def test_changes_that_only_the_run_shows(self):
        """About one of these stalls of the leader in 150 outlasts a timeout."""
        run = '-a raft -n 3 -f "1s stall 520ms every 6s" -u 60min'
        output = call('run', *shlex.split(run))[1].decode()
        self.assertGreater(int(re.search(r'^Leaders elected: (\d+)', output, re.M)[1]), 3)
        self.assertIn('Outlook: The leader keeps changing', output)

    def test_successors_do_not_hide_joint_stalls(self):
        for interval in INTERVALS:
            outlook = look(f'scenarios/etcd -u 30s -f "1s stall 1.3s every {interval}"')
            self.assertIn('stall together', outlook['text'])

    def test_stalls_that_change_no_leader_for_long(self):
        """They are too short, or the lead passes to a node without them."""
        for interval in INTERVALS:
            for run in ('-a raft -f "1s stall 100ms every {}"', '-a lease -u 30s -f "1s stall 2s every {}"',
                        '-a raft -u 1.5s -f "0s campaign 2" -f "1s stall 2 5s every {}"',
                        '-a bully -f "1s stall 1 5s every {}"'):
                with self.subTest(run=run.format(interval)):
                    self.assertEqual(look(run.format(interval))['state'], 'working')

    def test_followers_stall_together(self):
        scenario = (HERE / 'both-followers.elector').read_text()
        outlooks = {interval: look(self.write('both.elector', scenario.replace('every 10s', f'every {interval}')))
                    for interval in ('10s', '20s', *INTERVALS)}
        for outlook in outlooks.values():
            self.assertEqual((outlook['state'], outlook['settings']), ('unstable', ['--set=election-timeout=2.5s..5s']))
            self.assertIn('The leader loses its majority when nodes 2 and 3 stall together.', outlook['text'])
        self.assertAlmostEqual(read_interval(outlooks['1min']) / read_interval(outlooks['20s']), 9, delta=3)
        self.assertIn('less often than once in 100 years', outlooks['24h']['text'])

    def test_stall_leaves_a_split_brain(self):
        run = f'-a {self.write("mine.py", NEVER_YIELDS)} -n 3 -u 5s'
        self.assertEqual(look(run)['state'], 'working')
        self.assertIn('A split brain is coming: nodes 2 and 3', look(f'{run} -f "1s stall 3 3s every 24h"')['text'])

    def test_stall_may_end_a_deadlock(self):
        run = '-a raft -n 3 -f "0s campaign 1" -f "2s cut 2>1" -f "2s cut 3>1"'
        self.assertEqual(look(run)['state'], 'stuck')
        self.assertNotEqual(look(f'{run} -f "1s stall 1 3s every 24h"')['state'], 'stuck')

    def test_harmless_faults_change_no_state(self):
        runs = {'-a raft': 'working', '-a bully': 'working', '-a ring': 'working', '-a kraft': 'working',
                '-a lease': 'working', '-a raft --set loss=50%': 'unstable',
                '-a bully -f "2s partition 1,2|3,4,5"': 'split',
                '-a raft -n 3 -f "0s campaign 1" -f "2s cut 2>1" -f "2s cut 3>1"': 'stuck',
                f'-a {self.write("never.py", NEVER_ELECTS)} -n 3': 'stuck'}
        harmless = ('-f "1s stall 1ms every 1s"', '-f "19.9s stall 1ms every 1.001ms"', '-f "1s stall 2 1ms every 24h"',
                    '-f "1s clock 2 100.01%"', '-f "0s loss 1-2 0%"', '-f "3s pause 1" -f "3.001s resume 1"')
        for run, state in runs.items():
            for faults in harmless:
                with self.subTest(run=run, faults=faults):
                    self.assertEqual(look(f'{run} -u 20s {faults}')['state'], state)


class Output(Case):
    def test_long_interval(self):
        run = ('-a', 'lease', '-n', '2', '-u', '30s', '-f', '1s stall 1 30s every 2h')
        stall, = (event for event in self.run_json(*run)[0] if event['kind'] == 'stall')
        self.assertEqual((stall['duration_us'], stall['interval_us']), (30_000_000, 7_200_000_000))
        for options in (), ('--beats',):
            self.assertIn('will stall for 30s about every 2h.', call('run', *run, *options)[1].decode())
        self.assertIn(b'7200000000', call('run', *run, '--beats', '--format=json')[1])
        self.assert_refused('run', '-f', '1s stall 1s every 8 days', words=['up to one week'])

    def test_key_events_warn_of_a_lease(self):
        run = ('run', '-a', 'lease', '--set', 'lease-duration=900ms', '--set', 'renew-deadline=500ms', '--set',
               'retry-period=100ms')
        warning = re.search(rb'^Warning: .*client-go.*\n', call(*run)[1], re.M)[0]
        self.assertIn(warning, call(*run, '--beats')[1])
        self.assertIn(warning, call(*run, '--beats', '--format=json')[2])

    def test_a_site_stands_for_its_nodes(self):
        for fault in ('crash Dublin', 'pause DUBLIN', 'cut 3-Dublin', 'partition Dublin|3,4,5', 'clock Dublin 80%',
                      'stall Dublin 1s every 5s', 'delay Dublin-3 80ms', 'loss dublin>3 5%'):
            nodes = ['1,2'] if 'partition' in fault else '12'
            plain = [f'--fault=1s {fault.lower().replace("dublin", node)}' for node in nodes]
            self.assertEqual(self.run_json('two-sites', '-u', '2s', '--no-outlook', '-f', f'1s {fault}'),
                             self.run_json('two-sites', '-u', '2s', '--no-outlook', *plain))
        self.assert_refused('run', 'two-sites', '--down=Dublin', words=['is a site, not a node: its nodes are 1 and 2'])
        self.assert_refused('run', 'two-sites', '-f', '1s crash Dubliner', words=['not a whole number'])
        self.assert_refused('run', 'two-sites', '-f', '1s crash 9', words=['there is no node 9'])


if __name__ == '__main__':
    sys.exit(main())
