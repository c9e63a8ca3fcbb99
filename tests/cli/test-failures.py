# SPDX-License-Identifier: GPL-3.0-or-later
"""The table of "forecast", against plain arithmetic and against the replay of each row's run."""

import csv
import itertools
import random
import shlex
import sys
import tempfile
from pathlib import Path

import size
from command import Case, call, main, nonempty, parse_object, start

SECOND = 1_000_000
LAYOUTS = [sizes for n in (1, 2, 3) for sizes in itertools.product(range(1, 8), repeat=n) if sum(sizes) <= 7]
PRODUCTS = 'etcd', 'mongodb', 'zookeeper', 'kafka', 'kubernetes', 'kafka-partition'

PROGRAM = '''class Node:
    def start(self):
        self.leader = 1

    def shutdown(self):
        raise ValueError("cannot stop")

REPLICATION_FACTOR = 1.0
'''


def count_down_rows(product, sizes, min_in_sync):
    """Returns whether each row is down, by its id and its count or site."""
    n = sum(sizes)
    has_server = product in ('kubernetes', 'kafka-partition')
    needed = {'kubernetes': 1, 'kafka-partition': min(min_in_sync, n)}.get(product, n // 2 + 1)

    def is_fatal_cut(inside):
        if product == 'kafka-partition' and inside == n:
            return False  # A leader with all its replicas needs no controller.
        return n - inside < needed and (has_server or inside < needed)

    rows = {(f'leader-{how}', None): n - 1 < needed for how in ('stopped', 'killed', 'lost')}
    if n > 1:
        rows['follower-lost', None] = n - 1 < needed
    if n > 1 or has_server:
        rows['leader-isolated', None] = is_fatal_cut(1)
    rows |= {('members-lost', count): n - count < needed for count in (n - needed, n - needed + 1) if count > 1}
    for letter, members in zip('ABC', sizes):
        rows['site-lost', f'Site {letter}'] = n - members < needed
        if members < n or has_server:
            rows['site-isolated', f'Site {letter}'] = is_fatal_cut(members)
    if has_server:
        rows['server-lost', None] = product == 'kubernetes'
    elif n > 1:
        rows['follower-returns', None] = False
    return rows


class Failures(Case):
    def text(self, line):
        status, output, errors = call('forecast', '--runs=3', *shlex.split(line))
        self.assertEqual(status, 0, (line, errors))
        return output.decode()

    def answer(self, line):
        return parse_object(self.text(f'--json {line}').encode())[0]

    def rows(self, line):
        return {row['id']: row for row in self.answer(line)['failures']}

    def write(self, name, text):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        path = Path(folder.name, name)
        path.write_text(text, encoding='utf-8')
        return str(path)

    def assert_replays(self, row):
        summary = parse_object(call('run', '--json', self.write('row.elector', row['scenario']))[1].splitlines()[-1])
        outages = summary['outages']
        state = {'down': 'stuck', 'split-brain': 'split'}.get(row['outcome'], 'working')
        self.assertEqual(summary['outlook']['state'], state, row)
        self.assertEqual(bool(outages), row['interrupted'] > 0, row)
        if row['outcome'] == 'recovers':
            self.assertEqual(sum(outage['end_us'] - outage['start_us'] for outage in outages), row['p50_us'], row)


class DownRows(Failures):
    def sweep(self, product):
        turn = PRODUCTS.index(product)
        generator = random.Random(turn)
        layouts = size.sample(size.sample(LAYOUTS, turn), turn)
        for sizes in layouts[::4] if product == 'zookeeper' else layouts:  # Its Python is slow.
            n, minimum = sum(sizes), generator.randint(1, 4)
            first = 2 if product in ('kubernetes', 'kafka-partition') else 1
            nodes = iter(generator.sample(range(first, first + n), n))
            shuffled = ''.join(','.join(str(next(nodes)) for _ in range(each)) + '|' for each in sizes)
            line = f'{product} --runs={n} --sites={generator.choice([shuffled, "+".join(map(str, sizes))])}'
            line += f' -n {n}' * (max(sizes) == 1)  # Otherwise "2|1|" could be sizes.
            line += f' --set min.insync.replicas={minimum}' * (product == 'kafka-partition')
            with self.subTest(line):
                rows = self.answer(line)['failures']
                self.assertEqual({(row['id'], row.get('count', row.get('site'))): row['outcome'] == 'down'
                                  for row in rows}, count_down_rows(product, sizes, minimum))
                self.assertLessEqual({row['outcome'] for row in rows}, {'unaffected', 'recovers', 'down'})
                for row in size.sample(rows, n):
                    self.assert_replays(row)

    def test_etcd(self):
        self.sweep('etcd')

    def test_mongodb(self):
        self.sweep('mongodb')

    def test_zookeeper(self):
        self.sweep('zookeeper')

    def test_kafka(self):
        self.sweep('kafka')

    def test_kubernetes(self):
        self.sweep('kubernetes')

    def test_kafka_partition(self):
        self.sweep('kafka-partition')


class Arithmetic(Failures):
    def test_members_take_turns(self):
        for product in *PRODUCTS[:5], 'kafka-partition --set acks=1', 'raft':
            rows = self.answer(f'{product} --sites=2+1+2 --runs=5')['failures']
            self.assertEqual([row['interrupted'] for row in rows if row['id'] == 'site-lost'], [2, 1, 2], product)

    def test_headlines(self):
        for line, words in (('etcd --sites=3+2', 'It survives the loss of any 2 members. It survives the loss of Site '
                                                 'B. The loss of 3 members can bring it down. Without Site A it is '
                                                 'down. This holds if all 5 vote and hold data.'),
                            ('etcd --sites=East=2+West=2', 'Without East or West it is down.'),
                            ('etcd --sites=1+1+1', 'any 1 member. It survives the loss of any one site.'),
                            ('etcd -n 5 --down 1', 'any 1 member.'),
                            ('etcd -n 2', 'a single member can bring it down'),
                            ('etcd -f "crash 1,2"', 'The given faults bring it down.'),
                            ('etcd -u 100ms', 'It is unknown'),
                            ('kubernetes', 'Without the API server it is down. This holds as long as its etcd'),
                            ('kafka-partition --sites=2+1', 'The controllers need a third site'),
                            ('etcd --sites=A:1|B:2|C:3', 'any one site'),
                            ('etcd -n 2 --sites=East:2|West:1', 'Without East or West'),
                            ('etcd --sites=East=2 --sites=West=1', 'the loss of West. '),
                            ('bully', 'two leaders')):
            self.assertIn(words, self.text(line).splitlines()[0])


class Outcomes(Failures):
    def test_two_leaders_are_never_green(self):
        row = self.rows('bully')['leader-isolated']
        self.assertEqual(row['outcome'], 'split-brain')
        self.assert_replays(row)
        row = self.rows('kubernetes --set ReleaseOnCancel=true')['leader-isolated']
        self.assertEqual(row['outcome'], 'recovers')
        self.assertIn('Two leaders', row['reason'])
        self.assertIsNone(self.rows('kubernetes')['leader-isolated']['reason'])

    def test_short_watch_proves_nothing(self):
        rows = self.rows('kubernetes -u 1s')
        for name in 'leader-lost', 'leader-isolated', 'server-lost':
            self.assertEqual((rows[name]['outcome'], rows[name]['watched_us']), ('unknown', SECOND))
        self.assertEqual(self.rows('bully --sites=2+3 -u 100ms')['site-isolated']['outcome'], 'unknown')

    def test_asked(self):
        for faults, outcome in (('-f "crash follower"', 'unaffected'),
                                ('-f "crash follower" -f "crash follower"', 'down'),
                                ('-f "crash leader" -f "isolate follower"', 'down'),
                                ('-f "crash leader for 1s" -f "crash follower for 40s"', 'recovers'),
                                ('-f "crash leader" -f "crash follower for 40s" -u 2s', 'recovers'),
                                ('-f "cut leader-3"', 'unaffected')):
            row = self.answer(f'etcd {faults}')['failures'][0]
            self.assertEqual((row['id'], row['outcome']), ('asked', outcome), faults)
            self.assert_replays(row)

    def test_order_of_faults(self):
        for faults in itertools.permutations(('-f "crash follower"', '-f "cut leader-follower"')):
            row = self.rows(f'etcd {" ".join(faults)}')['asked']
            self.assertEqual(row['outcome'], 'down')
            self.assertIn('cut 1-3', row['reason'])

    def test_returning_follower_needs_pre_vote(self):
        for value, outcome in ('true', 'unaffected'), ('false', 'recovers'):
            self.assertEqual(self.rows(f'etcd --set pre-vote={value}')['follower-returns']['outcome'], outcome)

    def test_lagging_replica_leaves_before_its_session_ends(self):
        rows = self.rows('kafka-partition --set broker.session.timeout.ms=60000 --set replica.lag.time.max.ms=10000')
        self.assertAlmostEqual(rows['follower-lost']['p50_us'] / SECOND, 12.5, delta=2.5)

    def test_election_without_a_log(self):
        def list_outcomes(algorithm):
            return [row['outcome'] for row in self.answer(f'{algorithm} --sites=2+2 --runs=8')['failures']]

        reference = Path(__file__).parents[2] / 'data/assignments/raft-reference.py'
        source = 'BASED_ON = "raft"\n' + reference.read_text(encoding='utf-8')
        self.assertEqual(list_outcomes(self.write('correct.py', source)), list_outcomes('raft'))
        faulty = self.write('faulty.py', source.replace('if 2 * len', 'if term > 2 or 2 * len'))
        self.assertIn('two leaders', self.answer(f'{faulty} --sites=3+2 --runs=8')['headline'])
        undeclared = self.write('undeclared.py', source.replace('BASED_ON = "raft"', ''))
        self.assertEqual(self.rows(undeclared)['leader-isolated']['outcome'], 'unknown')

    def test_no_shortcuts_under_disturbance(self):
        for options, runs in ('', 30), ('--set loss=0.1%', 32), ('-f "stall 1ms every 2s"', 32):
            row = self.rows(f'etcd --runs=32 {options}')['members-lost']
            self.assertEqual((row['runs'], row['interrupted']), (runs, runs))

    def test_recurring_fault(self):
        """The leader stalls for a twentieth of the time, and too briefly for an election."""
        line = 'etcd -f "stall 100ms every 2s" -u 200s'
        row = self.rows(line)['asked']
        self.assertEqual(row['outcome'], 'recovers')
        self.assertAlmostEqual(row['p50_us'] / SECOND, 10, delta=2)
        self.assertIn('watched for 200s', self.text(line))

    def test_controller(self):
        row = self.rows('kafka-partition')['server-lost']
        self.assertEqual(row['outcome'], 'unaffected')
        self.assertIn('could not be replaced', row['reason'])

    def test_server_outage_ignores_the_lease(self):
        """Five tries begin 0 to 2 s after the fault, and the last of them 8 s later."""
        answer = self.answer('kubernetes --set LeaseDuration=60s --runs=30')
        self.assertAlmostEqual(answer['server_survived_us'] / SECOND, 8, delta=0.3)
        self.assertAlmostEqual(answer['server_deposed_us'] / SECOND, 10, delta=0.3)
        self.assertGreater(answer['pause_survived_us'], 55 * SECOND)
        self.assertIsNone(self.answer('etcd')['server_survived_us'])

    def test_limits_stand_at_their_rows(self):
        for fault, has_limit in ('crash leader', True), ('kill leader', False), ('crash follower', False):
            rows = self.rows(f'mongodb --runs=1 -f "{fault}"')
            self.assertEqual([name for name, row in rows.items() if row['limit']],
                             ['asked'] * has_limit + ['leader-stopped', 'leader-lost', 'leader-isolated'])
        self.assertRegex(self.text('kubernetes'), r'(?s)cut off[^\n]*at least.*server outage[^\n]*at most')

    def test_takeover_is_not_the_pause(self):
        answer = self.answer('mongodb --rule priorities --runs=6')
        self.assertGreater(answer['pause_survived_us'], 9 * SECOND)
        self.assertIn('Node 3 led before every', answer['method'])

    def test_program(self):
        answer = self.answer(f'{self.write("fixed.py", PROGRAM)} --runs=1 --set replication-factor=2s')
        rows = {row['id']: row for row in answer['failures']}
        self.assertEqual((answer['headline'], answer['nodes'], 'members-lost' in rows), (None, 5, False))
        self.assertEqual((rows['leader-lost']['outcome'], rows['leader-stopped']['outcome']), ('down', 'unknown'))
        self.assertIn('cannot stop', rows['leader-stopped']['reason'])


class Command(Failures):
    def test_formats_and_threads_agree(self):
        line = 'etcd,kafka-partition --sites=2+1'
        answers = parse_object(self.text(f'{line} --json -j 1').encode())
        self.assertEqual([answer['preset'] for answer in answers], ['etcd', 'kafka-partition'])
        rows = nonempty([row for answer in answers for row in answer['failures']])
        for row, cells in zip(rows, csv.DictReader(self.text(f'{line} --csv -j 3').splitlines()), strict=True):
            for key in 'id', 'outcome', 'interrupted', 'p50_us', 'p99_us', 'count', 'site':
                self.assertEqual(cells[key], '' if row.get(key) is None else str(row[key]))

    def test_heading(self):
        for line, heading in (('etcd', 'etcd, 3 members, default settings'),
                              ('etcd --set snapshot-count=5', 'members, snapshot-count (no effect)'),
                              ('etcd --sites=1+1+1 --rtt=A-B=80ms',
                               'rtt=Site A-Site B=80ms; assumed: rtt=0ms for Site A-Site C, Site B-Site C'),
                              ('kafka --members="2 brokers"', '; assumed: replication.factor=2'),
                              ('etcd --set loss=3%', 'etcd, 3 members, loss=3%'),
                              ('etcd --no-rule check-quorum --set pre-vote=no', 'pre-vote=false, no-rule=check-quorum'),
                              ('kafka-partition --set replication.factor=2', '2 replicas, default settings')):
            self.assertIn(heading, self.text(line).splitlines()[1])

    def test_method_needs_verbose(self):
        line = 'etcd -n 5 --runs=2'
        self.assertRegex(self.text(f'{line} --verbose'), r'(?s)at a random moment.*In the model, that is')
        text = self.text(line)
        self.assertNotRegex(text, 'at a random moment|In the model, that is')
        for words in '--verbose', 'Simulated runs: 2 for each row', 'Only nodes 1 and 2 led', 'The model has no disk':
            self.assertIn(words, text)

    def test_row_that_ends_early(self):
        line = 'etcd -n 2 --runs=31'
        self.assertRegex(self.text(line), r'only 30 runs: a follower’s host is lost;.* 31 for each other row')
        row = next(csv.DictReader(self.text(f'{line} --csv').splitlines()))
        self.assertEqual([row[key] for key in ('outcome', 'runs', 'interrupted', 'measure', 'failover_measure')],
                         ['down', '30', '30', 'outage', 'elected'])

    def test_pasted_settings(self):
        for text in ('election-timeout: 2000, heartbeat-interval: 200', 'election-timeout=2000,heartbeat-interval=0,2s',
                     '- --election-timeout=2000\n- --heartbeat-interval=200\n',
                     '# timeouts\nelection-timeout: 2000  # was: 1000\nheartbeat-interval: 200\n# pre-vote: false\n',
                     '{"election-timeout": 2000, "heartbeat-interval": "200"}'):
            self.assertIn('election-timeout=2000, heartbeat-interval=200\n', self.text(f"etcd '--set={text}'"))

    def test_refused(self):
        for line, words in (('etcd --sites=3,2', '3,2'), ('etcd --sites=3+0', '3+0'),
                            ('etcd --sites=3+2 -n 3', 'sites'),
                            ('etcd --sites=East:3|West:2', 'leaves node 1 out'), ('etcd --sites=999+9', 'limit'),
                            ('etcd -n 5 --sites=East:3|West:2', 'write “East=3+West=2”'),
                            ('etcd --sites=East:2|West:1', 'write “East=2+West=1”'),
                            ('mongodb --sites=East=2+Arbiter=1', 'names a role'),
                            ('kafka --sites=brokers=6+controllers=3', 'named like a role'),
                            ('kafka --sites=broker-east=2+west=1', 'named like a role'),
                            ('mongodb -n 9 --down 1', 'at most 7'),
                            ('mongodb --sites=2+arbiter', 'not modeled'), ('mongodb --arbiters=1', 'not modeled'),
                            ('zookeeper --set weight.1=2', 'not modeled'), ('consul', 'forecast raft'),
                            ('kafka-partition --set replication.factor=3 --sites=2+2', 'already 3'),
                            ('etcd -f "3s crash leader"', 'without a time'), ('etcd -f "crash server"', 'no server')):
            self.assert_refused('forecast', *shlex.split(line), words=[words])

    def test_product_file(self):
        self.assert_refused('forecast', self.write('zoo.cfg', 'tickTime=2000\n'), words=['--set', '--members'])

    def test_clock_means_fewer_runs(self):
        with start('forecast', Path(__file__).parents[2] / 'data/listings/ttl_lock.py') as process:
            line = process.stderr.readline()
            process.terminate()
        self.assertIn(b'so it gets 20', line)

    def test_large_cluster_warns_first(self):
        with start('forecast', 'etcd', '-n', '500') as process:
            line = process.stderr.readline()
            process.terminate()
        self.assertIn(b'will be slow', line)


if __name__ == '__main__':
    sys.exit(main())
