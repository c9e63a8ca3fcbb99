# SPDX-License-Identifier: GPL-3.0-or-later
"""Packet loss, distance and unstable clusters on the command line: test-forecast-network.py ELECTOR_CLI

The test etcd-network compares the figures with real servers."""

import csv
import json
import re
import shlex
import sys
import tempfile
from pathlib import Path

from command import Case, call, main

MS = 1000


def ask(line):
    status, output, errors = call(*shlex.split(line))
    assert status in (0, 1), (line, errors)
    return output.decode()


def forecast(line):
    return json.loads(ask(f'forecast --format=json {line}'))[0]


def find_row(answer, kind, site=None):
    return next(row for row in answer['failures'] if row['id'] == kind and row.get('site') == site)


def play(line):
    return [json.loads(text) for text in ask(f'run --json {line}').splitlines()]


def list_slow_links(line, least):
    """Returns the links whose messages took at least so many microseconds in a run, and requires that all did."""
    sends = [record for record in play(f'--no-outlook {line}') if record['kind'] == 'send' and record['time_us'] > 0]
    slow, fast = ({frozenset((send['node'], send['peer'])) for send in sends if (send['delay_us'] >= least) == is_slow}
                  for is_slow in (True, False))
    assert not slow & fast
    return sorted(''.join(map(str, sorted(link))) for link in slow)


class PacketLoss(Case):
    def test_headline_gives_the_rate(self):
        text = ask('forecast etcd --runs=10 -f "packet-loss 30%"')
        self.assertRegex(text, r'\AIt is unstable with the given faults\. Leader changes per hour: about \d{3}\.')
        for words in 'rough', 'Writes stall before elections begin', 'watched for 480s':
            self.assertIn(words, text)
        self.assertRegex(text, r'“packet-loss 30%” +Unstable')

    def test_slight_loss_is_not_unstable(self):
        answer = forecast('etcd --runs=10 -f "packet-loss 1%"')
        row = answer['failures'][0]
        self.assertEqual((row['outcome'], row['unstable'], row['leader_changes_per_hour']), ('unaffected', False, 0))
        self.assertNotIn('unstable', answer['headline'])

    def test_heavy_loss(self):
        for share, outcome, is_unstable in (90, 'unknown', True), (100, 'down', False):
            row = forecast(f'etcd --runs=5 -f "packet-loss {share}%"')['failures'][0]
            self.assertEqual((row['outcome'], row['unstable']), (outcome, is_unstable))
            self.assertGreater(row['leaderless_share'], 0.9)

    def test_total_loss(self):
        def get_headline(fault):
            return forecast(f'etcd --runs=2 -f "packet-loss {fault} 100%"')['headline']

        self.assertRegex(get_headline('leader'), r'\AThe given faults can depose the leader, and the cluster then rec')
        self.assertRegex(get_headline('follower'), r'\AThis packet loss deposed no leader')
        self.assertIn('Links lose every message', ask('forecast etcd --runs=2 -f "packet-loss 100%"'))

    def test_forced_failover_is_no_change(self):
        for faults in ('-f "crash leader" --until=2s', '-f "shutdown leader"',
                       '-f "pause leader for 300s" -f "pause follower for 300s"'):
            answer = forecast(f'etcd --runs=5 -f "packet-loss 0.001%" {faults}')
            row = answer['failures'][0]
            self.assertEqual((row['unstable'], row['leader_changes_per_hour']), (False, 0))
            self.assertIn('deposed no leader', answer['headline'])

    def test_setting_that_prevents_elections(self):
        self.assertRegex(forecast('etcd --runs=5 --set packet-loss=80%')['headline'], r'\AIt is unstable even if no')

    def test_setting_that_loses_every_packet(self):
        for product in 'etcd', 'zookeeper', 'kubernetes':
            answer = forecast(f'{product} --runs=5 --set packet-loss=100%')
            self.assertEqual(find_row(answer, 'no-failure')['outcome'], 'down')
            self.assertIn('It is down even if no member fails.', answer['headline'])

    def test_setting_applies_to_every_row(self):
        answer = forecast('etcd --runs=10 --set packet-loss=12%')
        self.assertFalse(find_row(answer, 'no-failure')['unstable'])
        self.assertTrue(find_row(answer, 'follower-lost')['unstable'])
        self.assertEqual({row['watched_us'] for row in answer['failures']}, {480_000 * MS})
        self.assertIn('The loss of a single member can make it unstable.', answer['headline'])

    def test_rate_equals_the_elections_of_the_example(self):
        for option in '-f "packet-loss 30%"', '--set packet-loss=30%':
            self.compare_with_example(forecast(f'etcd --runs=1 {option}')['failures'][0])

    def compare_with_example(self, row):
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, 'a.elector').write_text(row['scenario'])
            records = play(f'--no-outlook {folder}/a.elector')
        start = next(record['time_us'] for record in records if record['kind'] == 'packet-loss')
        n = sum(record['kind'] == 'role' and record['role'] == 'leader' and record['time_us'] > start
                for record in records)
        self.assertAlmostEqual(row['leader_changes_per_hour'], n * 7.5, delta=0.05 * n * 7.5)

    def test_loss_is_told_apart(self):
        for option in '--set loss=30%', '-f "loss 30%"':
            self.assertRegex(forecast(f'etcd --runs=5 {option}')['headline'],
                             r'\A“loss” is not packet loss.*packet-loss')
            self.assertNotIn('packet', forecast(f'raft --runs=5 {option}')['headline'])

    def test_remedy(self):
        """Longer timeouts are offered for the message loss of an algorithm alone."""
        for line, may_lengthen in (('--preset etcd --set packet-loss=30%', False),
                                   ('--preset etcd -f "2s loss 60%"', False), ('kafka --set loss=45%', False),
                                   ('-a raft --set packet-loss=30%', False), ('-a raft --set loss=40%', True)):
            with self.subTest(line):
                text = ask(f'run --until=60s {line}').split('Outlook:')[1]
                self.assertIn('Remedy: packet-loss 0%' if 'packet' in line else 'Remedy: loss 0%', text)
                self.assertEqual('Settings:' in text, may_lengthen, text)

    def test_program_keeps_its_own_parameter(self):
        with tempfile.TemporaryDirectory() as folder:
            program = Path(folder, 'own.py')
            program.write_text('PACKET_LOSS = 2\n\n\nclass Node:\n    def start(self):\n        print(PACKET_LOSS)\n')
            remarks = [record for record in play(f'--no-outlook -a {program} -n 1 --until=1s --set packet-loss=3')
                       if record['kind'] == 'remark']
        self.assertRegex(remarks[0]['text'], r'\b3\b')

    def test_sweep(self):
        rows = list(csv.DictReader(ask('forecast etcd --runs=5 --format=csv --set packet-loss=1%,30%').splitlines()))
        self.assertEqual([row['unstable'] for row in rows if row['id'] == 'no-failure'], ['false', 'true'])


class Distance(Case):
    def test_links_of_a_site_or_member(self):
        line = '-a bully --sites=2+1+2 --until=3s -f "1s campaign 1" -f "0s delay %s 80ms"'
        for target, links in (('C', '14 15 24 25 34 35'), ('Site B', '13 23 34 35'), ('1', '12 13 14 15'),
                              ('1,2', '13 14 15 23 24 25')):
            self.assertEqual(list_slow_links(line % target, 80 * MS), links.split(), target)

    def test_example_has_the_distances(self):
        """A transfer takes three messages, so its time shows the distance between the two members."""
        for sites in '', '--sites=1+1+1':
            row = find_row(forecast(f'etcd --runs=20 --rtt=80ms {sites}'), 'leader-stopped')
            self.assertAlmostEqual(row['p50_us'], 3 * (40 + 3) * MS, delta=3 * MS)
        answer = forecast('etcd --runs=3 --sites=us-east-1=2+eu-west=1+Asia=1 --rtt=200ms --rtt=EU-West-us-east-1=90ms')
        self.assertEqual(answer['rtt'], '200ms;us-east-1-eu-west=90ms')
        self.assertTrue(answer['subject'].endswith(f'rtt={answer["rtt"]}'))
        for row in answer['failures']:
            self.assertEqual([line.split('delay ')[1] for line in row['scenario'].splitlines() if ' delay ' in line],
                             ['1-3 47ms..49ms', '1-4 102ms..104ms', '2-3 47ms..49ms', '2-4 102ms..104ms',
                              '3-4 102ms..104ms'])

    def test_delay_adds_to_the_distance(self):
        for fault, delays in (('delay 20ms', ['20ms', '1-3 70ms', '2-3 70ms']),
                              ('delay 1>3 9ms', ['1>3 9ms', '1>3 59ms']),
                              ('delay 1 20ms', ['1 20ms', '1-3 70ms'])):
            scenario = forecast(f'etcd --runs=3 --sites=2+1 --rtt=100ms -f "{fault}"')['failures'][0]['scenario']
            self.assertEqual(re.findall(r' delay (.*)', scenario)[2:], delays)

    def test_distance_to_the_controllers(self):
        """A graceful stop takes one round trip to the controllers."""
        for members, rtt in ('3 controllers | 1 controller', 0), ('1 controller | 1 controller | 1 controller', 1000):
            row = find_row(forecast(f'kafka --runs=5 --rtt=1s --members="3 brokers, {members}"'), 'leader-stopped')
            self.assertAlmostEqual(row['p50_us'], (rtt + 6) * MS, delta=3 * MS)

    def test_far_site(self):
        """Without A, an election takes a round trip of a whole timeout, so no new leader lasts."""
        answer = forecast('etcd --runs=30 --sites=1+1+1 --rtt=A-C=1s --rtt=B-C=1s')
        row = find_row(answer, 'site-lost', 'Site A')
        self.assertTrue(row['unstable'])
        self.assertGreater(row['p50_us'], 2000 * MS)
        self.assertFalse(find_row(answer, 'site-lost', 'Site C')['unstable'])
        self.assertIn('Without Site A or Site B it can become unstable.', answer['headline'])

    def test_partition_in_other_sites(self):
        """With two replicas in three sites, each row's partition has the distance between its own two sites."""
        answer = forecast('kafka --runs=3 --members="A: 2 combined | B: 2 brokers | C: 1 combined, 1 broker" '
                          '--set replication.factor=2 --rtt=A-B=20ms --rtt=B-C=40ms --rtt=A-C=60ms')
        seen = set()
        for row in answer['failures']:
            if row['scenario']:
                sites = ''.join(re.findall(r'([ABC]): ', row['scenario']))
                self.assertIn(f'delay 2-3 {dict(AB=12, BC=22, AC=32)[sites]}ms', row['scenario'])
                seen.add(sites)
        self.assertEqual(len(seen), 3)

    def test_errors(self):
        sites = '--sites=US=1+AMS=1+a-b=1'
        for line, word in ((f'etcd {sites} --rtt=US-Paris=9ms', '“Paris”'),
                           (f'etcd {sites} --rtt=New-York-a-b=9ms', '“New-York”'),
                           (f'etcd {sites} --rtt=X-Y=9ms', '“X-Y”'), (f'etcd {sites} --rtt=US-AMS=-9ms', '“-9ms”'),
                           ('etcd --rtt=-80ms', '“-80ms”'), ('etcd --rtt=US-AMS=9ms', '“US-AMS”'),
                           (f'etcd {sites} --rtt=US-us=9ms', 'twice'), (f'etcd {sites} --rtt=US=9ms', '“US”'),
                           ('etcd --sites=a=1+a-b=1+b-c=1+c=1 --rtt=a-b-c=9ms', 'several'), ('etcd --rtt=80', '“80”'),
                           ('kafka --members="2 brokers, 1 controller | 2 controllers, 1 broker" -f "crash B"', 'miss'),
                           ('kubernetes --members="3 stacked" -f "packet-loss 2 9%" -f "delay 3 1s"', 'majority'),
                           ('kubernetes --members="3 stacked" -f "loss 2-1 9%" -f "delay 3-1 1s"', 'majority'),
                           ('kubernetes --members="2 stacked | 1 stacked" -f "packet-loss A 9%"', 'majority'),
                           ('etcd --members="3 voters | 2 learners" -f "packet-loss A 50%"', 'no link'),
                           ('etcd --members="3 voters | 2 learners" -f "delay B 50ms"', 'no member of Site B'),
                           ('mongodb --members=PSA --rtt=80ms', 'counted'),
                           ('mongodb --members=PSA --set packet-loss=1%', 'counted'),
                           ('mongodb --members=PSA -f "packet-loss 1%"', 'counted')):
            self.assert_refused('forecast', *shlex.split(line), words=[word])


class Unstable(Case):
    def test_slow_lease(self):
        line = 'kubernetes --runs=20 -f "delay 6s"'
        row = forecast(line)['failures'][0]
        self.assertTrue(row['unstable'])
        self.assertIn(row['outcome'], ('recovers', 'unknown'))
        self.assertRegex(ask(f'forecast {line}'),
                         r'“delay 6s” +Unstable +Leader changes per hour: about \d+\. There is no leader for \d+% of')

    def test_one_failover_is_stable(self):
        for line in ('kubernetes -f "delay 1s"', 'etcd -f "crash leader" -f "delay 200ms"',
                     'mongodb --rule priorities -f "crash leader for 30s"', 'etcd -f "stall 1s every 60s"'):
            self.assertEqual([row for row in forecast(f'--runs=10 {line}')['failures'] if row['unstable']], [], line)


if __name__ == '__main__':
    sys.exit(main())
