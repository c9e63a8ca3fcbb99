#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests the outlook at the end of "run", also for users' programs: test-summary.py ELECTOR_CLI [TEST...]"""

import pathlib
import re
import shlex
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / 'cli'))

from command import Case, call, main, parse  # noqa: E402

ROOT = pathlib.Path(__file__).resolve().parents[2]
THREE_DOWN = ['-a', 'raft', '-f', '2s crash 5', '-f', '2s crash 4', '-f', '2s crash 1', '-u', '20s']

# The highest node leads, and nobody ever takes over.
NO_FAILOVER = '''class Node:
    def start(self):
        self.leader = max(self.ring)
'''

TYPO = '''class Node:
    def start(self):
        if self.id == max(self.ring):
            self.leader = self.id
            self.broadcast("VICTORY")

    def on_victory(self, sender):
        self.leader = sendr
'''

# A candidate holds the lock while most stores have granted its last request.
QUORUM_LOCK = '''import time
BASED_ON = "lease"
STORES = {stores}
LEASE_DURATION = 15
RENEW_DEADLINE = 10
RETRY_PERIOD = 2, 3

class Node:
    owner = None

    def start(self):
        self.stores = sorted(self.ring, reverse=STORES < 0)[:abs(STORES)]
        if self.id not in self.stores:
            self.poll()

    def poll(self):
        self.sent, self.n_grants = time.monotonic(), 0
        for store in self.stores:
            self.send(store, "CLAIM", sent=self.sent)
        self.after(RETRY_PERIOD, self.poll)

    def on_granted(self, sender, sent):
        self.n_grants += sent == self.sent
        if sent == self.sent and self.n_grants > len(self.stores) // 2:
            self.leader = self.id
            self.after(sent + RENEW_DEADLINE - time.monotonic(), self.stop)

    def stop(self):
        self.leader = None

    def on_claim(self, sender, sent):
        if self.owner in (None, sender):
            self.owner = sender
            self.after(LEASE_DURATION, self.expire)
            self.send(sender, "GRANTED", sent=sent)

    def expire(self):
        self.owner = None
'''


class Summary(Case):
    def play(self, source, *arguments):
        with tempfile.TemporaryDirectory() as folder:
            path = pathlib.Path(folder) / 'mine.py'
            path.write_text(source)
            return self.run_json('-a', str(path), '-n', '3', '-u', '2s', *arguments)[1]['outlook']

    def test_json(self):
        _, summary = self.run_json(*THREE_DOWN)
        self.assertEqual(summary['outlook'], {'state': 'stuck', 'remedy': ['recover 1'], 'settings': [],
                                              'text': 'Only 2 of 5 nodes are up, and a leader needs 3 votes.'})
        self.assertIn(('availability', 'holds'), [(one['name'], one['verdict']) for one in summary['properties']])

    def test_text_has_no_tick_for_a_false_premise(self):
        output = call('run', *THREE_DOWN)[1].decode()
        self.assertIn('\n– No majority is connected, so no leader is required.\n', output)
        self.assertNotIn('✓ A connected majority', output)
        for text in output, call('run', *THREE_DOWN, '--beats')[1].decode():
            self.assertTrue(text.endswith('and a leader needs 3 votes.\nRemedy: recover 1\n'), text)
        self.assertIn('✓ A connected majority', call('run', '-a', 'raft')[1].decode())

    def test_remedy_names_ids(self):
        _, summary = self.run_json('-a', 'ring', '--ids=30,7,12', '-f', '3s crash 30', '-u', '4s')
        self.assertEqual(summary['outlook']['remedy'], ['recover 30'])
        self.assertIn('broken at node 30,', summary['outlook']['text'])

    def test_later_faults_do_not_count(self):
        self.assertEqual(self.run_json('-u', '2s', '-f', '3s crash 5')[1]['outlook']['state'], 'working')

    def test_program_gets_only_what_was_seen(self):
        outlook = self.play(NO_FAILOVER, '-f', '1s crash 3')
        self.assertEqual((outlook['state'], outlook['remedy']), ('stuck', ['recover 3']))
        self.assertIn('No timer is running', outlook['text'])

    def test_halt_is_a_forecast_until_nothing_is_pending(self):
        starter = (ROOT / 'data/assignments/raft-starter.py').read_text()
        greeter = ('class Node:\n    def start(self):\n        self.broadcast("HELLO")\n'
                   '    def on_hello(self, sender):\n        pass\n')
        for source in starter, greeter:
            self.assertIn('will come to a halt', self.play(source, '-u', '1ms')['text'])
            self.assertIn('No timer is running', self.play(source)['text'])

    def test_program_that_repeats_its_state_is_stuck(self):
        ticking = NO_FAILOVER + '        self.after(0.5, self.start)\n'
        self.assertEqual(self.play(ticking, '-f', '1s crash 3')['state'], 'stuck')

    def test_program_that_may_still_act_is_unknown(self):
        counting = NO_FAILOVER + '''        self.n = 0
        self.tick()

    def tick(self):
        self.n += 1
        if self.n == 100000:
            self.leader = self.id
        self.after(0.5, self.tick)
'''
        self.assertEqual(self.play(counting, '-f', '1s crash 3')['state'], 'unknown')

    def test_remedy_that_fails_is_not_offered(self):
        failing = NO_FAILOVER + '    def recover(self):\n        raise ValueError\n'
        self.assertEqual(self.play(failing, '-f', '1s crash 3')['remedy'], [])

    def test_no_outlook(self):
        self.assertNotIn('outlook', self.run_json('--no-outlook')[1])
        self.assertNotIn(b'Outlook', call('run', '--no-outlook')[1])


class Complaints(Case):
    """Clusters whose state depends on chance, on a direction or on a timeout."""

    def check(self, arguments, state, *phrases, settings=None):
        """Returns the outlook. The settings that it offers have to cure the same run."""
        words = shlex.split(arguments)
        outlook = self.run_json(*words)[1]['outlook']
        self.assertEqual(outlook['state'], state, outlook)
        for phrase in phrases:
            self.assertIn(phrase, outlook['text'])
        if settings is not None:
            self.assertEqual(outlook['settings'], settings.split())
            self.assertEqual(self.run_json(*words, *settings.split(), '-u', '60s')[1]['outlook']['state'], 'working')
            self.assertIn(f' Add {settings}\n', call('run', *words)[1].decode())
        return outlook

    def test_a_cluster_with_a_wrong_result_is_not_said_to_work(self):
        """Each run is played with and without the requests that go wrong."""
        stale = "-f '1s write 5' -f '5s write 3' -f '6s read 5'"
        split = "raft --rule local-reads -f '0s campaign 5' -f '2s partition 1,5|2,3,4'"
        lost = "-f '2s writes 100ms'"
        kafka = "kafka-partition --rule acks-one -f '3s isolate 2' -f '30s heal' -u 60s"
        for run, requests, usual, changed in [
            (f'{split} -u 7s', stale, 'The cluster works.', 'The leader accepts writes.'),
            (f"{split} -f '7s heal' -f '9s campaign 1' -u 9s", stale, 'Then the cluster will work again.',
             'An election is coming.'),
            ("bully -f '2s partition 1,2|3,4,5' -f '5s heal' -u 9s", lost, 'The cluster works.',
             'The leader accepts writes.'),
            (kafka, lost, 'The cluster works.', 'The leader accepts writes.'),
            (f"{kafka} -f '59s crash 1'", lost, 'The cluster works, but cannot', 'but no node could replace it.'),
        ]:
            with self.subTest(run=run):
                self.assertIn(usual, call('run', *shlex.split(run))[1].decode())
                for option in '--format=text', '--format=json':
                    output = call('run', *shlex.split(f'{run} {requests}'), option)[1].decode()
                    self.assertIn(changed, output.splitlines()[-1] if 'json' in option else output[-400:])
                    self.assertNotRegex(output, 'cluster (will )?work')

    def test_an_old_leader_commits_an_earlier_write(self):
        faults = ['0s campaign 1', '1s partition 1,2|3|4,5', '1.01s write 1', '1.08s partition 1|3|2,4,5',
                  '1.1s campaign 2', '1.2s partition 1,3|2,4,5']
        arguments = 'raft --set delay=20ms -u 1.6s ' + ' '.join(f"-f '{fault}'" for fault in faults)
        self.assertIn('node 1 commits it', call('run', *shlex.split(arguments), '--beats')[1].decode())
        self.check(arguments, 'working', 'Node 1 is connected with only 2 of 5 nodes, so it can commit no new write.')

    def test_a_ring_leader_that_is_alone(self):
        self.check('-a ring -n 3 -u 2.1s -f "2s partition 1,2|3"', 'working', 'no other node reaches it')

    def test_loss(self):
        outlook = self.check('-a raft --set loss=50%', 'unstable', 'loses 50%',
                             settings='--set=election-timeout=2.4s..4.8s')
        interval = float(re.search(r'about every ([\d.]+)s', outlook['text'])[1])
        events = self.run_json('-a', 'raft', '--set', 'loss=50%', '-u', '600s', '--no-outlook')[0]
        n_wins = sum(event.get('role') == 'leader' for event in events)
        self.assertAlmostEqual(interval * n_wins / 600, 1, delta=0.35)

    def test_a_timeout_that_is_no_longer_random(self):
        for run in 'scenarios/etcd', '--algorithm=raft':
            words = run, '--set=election-timeout=5s..5s', '--set=heartbeat=500ms', '--set=delay=3ms', '--format=json'
            _, output, errors = call('run', *words)
            outlook = parse(output)[-1]['outlook']
            self.assertIn(b'election-timeout is no longer random', errors)
            self.assertIn('election-timeout is no longer random', outlook['text'])
            self.assertEqual(outlook['settings'], ['--set=election-timeout=5s..10s'])
        # Bully needs no randomness, and neither does a single node.
        self.run_json('--algorithm=bully', '--set=leader-timeout=1s')
        self.run_json('--algorithm=raft', '--nodes=1', '--set=election-timeout=1s')

    def count_wins(self, *arguments):
        events = self.run_json(*arguments, '-u', '600s', '--no-outlook')[0]
        return sum(event.get('role') == 'leader' for event in events)

    def test_long_stalls(self):
        """The leader stalls 60 times in 600 s, and each stall is longer than the timeout."""
        stalls = '-a raft -f "2s stall 2s every 10s"'
        outlook = self.check(stalls, 'unstable', 'a stall of the leader', 'Each node stalls for 2s about every 10s.',
                             settings='--set=election-timeout=3s..6s')
        self.assertEqual(outlook['remedy'], ['stall off'])
        self.assertAlmostEqual(float(re.search(r'changing, about every ([\d.]+)s', outlook['text'])[1]), 10, delta=3)
        self.assertAlmostEqual(self.count_wins(*shlex.split(stalls)), 60, delta=20)
        self.assertEqual(self.count_wins(*shlex.split(stalls), *outlook['settings']), 1)

    def test_harmless_stalls(self):
        self.check('-a raft -f "2s stall 100ms every 10s"', 'working')
        self.assertEqual(self.count_wins('-a', 'raft', '-f', '2s stall 100ms every 10s'), 1)
        self.check('-a bully -f "2s stall 1 2s every 60min"', 'working', 'outlasts the timeout of 500ms')

    def test_whose_stalls(self):
        self.check('-a bully -f "2s stall 4s every 20s" -u 60s', 'unstable', 'follow a stall of node 5.')
        outlook = self.check('-a lease -f "2s stall 1 14s every 60s" -u 200s', 'unstable', 'follow a stall of node 1.',
                             settings='--set=lease-duration=30s --set=renew-deadline=20s')
        self.assertEqual(outlook['remedy'], ['stall 1 off'])
        self.check('etcd-slow-disk', 'unstable', 'a stall of the leader', settings='--set=election-timeout=4.5s..9.5s')

    def test_short_fetch_timeout(self):
        self.check('-a kraft -n 3 --set fetch-timeout=400ms', 'unstable', settings='--set=fetch-timeout=800ms')

    def test_deaf_follower(self):
        outlook = self.check("-a raft -n 3 -f '0s campaign 1' -f '2s cut 1>3' -f '2s cut 2>3'", 'unstable',
                             'Node 3 sends but hears nothing, and deposes each leader.', settings='--rule=pre-vote')
        self.assertEqual(outlook['remedy'], ['heal'])

    def test_deaf_leader(self):
        self.check("-a raft -n 3 -f '0s campaign 1' -f '2s cut 2>1' -f '2s cut 3>1'", 'stuck',
                   'Node 1 hears no replies', 'Its heartbeats prevent an election.',
                   settings='--rule=pre-vote --rule=check-quorum')

    def test_round_trip_too_long(self):
        self.check('-a raft -n 3 --set heartbeat=5ms --set election-timeout=20ms..30ms', 'stuck',
                   'a round trip of 80ms outlasts the timeout of 30ms', settings='--set=election-timeout=160ms..240ms')

    def test_equal_timeouts(self):
        for crash in '', "-f '1s crash 1'":
            outlook = self.check(f'-a raft -n 3 --rule equal-timeouts --set delay=5ms {crash}', 'stuck',
                                 'Every vote splits', settings='--no-rule=equal-timeouts')
            self.assertEqual(outlook['remedy'], [])

    def test_rare_election(self):
        self.check('-a raft -n 3 --rule pre-vote --set delay=590ms -s 3', 'electing', 'in about 190s')

    def test_message_in_flight(self):
        self.check("-a ring -n 3 --rule try-once -f '10ms delay 3>1 ELECTION 60s' -u 1s", 'electing')

    def test_link_to_crashed_node_is_not_blamed(self):
        outlook = self.check("-a raft -n 3 --set delay=800ms -f '1s crash 3' -f '1s delay 1-3 9s'", 'stuck', '800ms')
        self.assertNotIn('9s', outlook['text'])

    def test_link_is_blamed_if_that_helps(self):
        self.check("-a bully -n 3 -f '1s loss 1>2 80%' -f '1s loss 3>2 70%'", 'unstable',
                   'Node 2 times out although the leader is up.',
                   'The link from node 3 to node 2 loses 70% of the messages.')

    def test_remedy_lasts(self):
        arguments = "-a raft -n 3 --rule check-quorum -f '3s loss 40%' -f '4s crash 2' -f '4s crash 3'"
        faults = [f'--fault=20s {fault}' for fault in self.check(arguments, 'stuck')['remedy']]
        events = self.run_json(*shlex.split(arguments), *faults, '-u', '620s', '--since', '20s')[0]
        self.assertEqual(sum(event.get('role') == 'leader' for event in events), 1)

    def test_holder_without_server(self):
        self.check("-a lease -f '5s partition 1,2,3|4,5' -u 6s", 'electing',
                   'Node 4 cannot reach the API server, so its lease will expire.')

    def test_broken_ring_names_who_cannot_write(self):
        arguments = "-a ring -f '2s crash 3' -u 8s"
        outlook = self.check(arguments, 'working', 'Nodes 1, 2 and 4 know no leader, so writes to them fail.')
        self.assertEqual(outlook['remedy'], ['recover 3'])

    def test_takeover(self):
        self.check('scenarios/mongodb', 'working',
                   'The cluster works. Node 4 has a higher priority, and will take over.')

    def test_error(self):
        with tempfile.TemporaryDirectory() as folder:
            path = pathlib.Path(folder) / 'typo.py'
            path.write_text(TYPO)
            self.assertTrue(call('run', '-a', str(path))[1].endswith(b'Outlook: An error has stopped 4 nodes.\n'))

    def test_program_without_a_log(self):
        reference = shlex.quote(str(ROOT / 'data' / 'assignments' / 'raft-reference.py'))
        self.check(f"-a {reference} -f '0s campaign 1' -f '3s partition 1,2|3,4,5' -u 10s", 'split',
                   'In a program without a log, a leader accepts writes alone.')

    def test_count_is_said_once(self):
        for rules in '', '--rule check-quorum':
            text = self.check(f"-a raft {rules} -f '0s campaign 1' -f '2s crash 3' -f '2s crash 4' -f '2s crash 5' "
                              '-u 2.1s', 'stuck', 'Node 1 can commit no new write.', 'Only 2 of 5 nodes are up')['text']
            self.assertEqual(text.count('2 of 5'), 1, text)

    def measure_overlap(self, *arguments):
        """Returns for how many seconds several nodes lead in a run, by its events."""
        leaders, total, last = set(), 0, 0
        for event in self.run_json(*arguments, '--no-outlook')[0]:
            if 'role' in event:
                total += event['time_us'] - last if len(leaders) > 1 else 0
                last = event['time_us']
                (leaders.add if event['role'] == 'leader' else leaders.discard)(event['node'])
        return total / 1e6

    def test_slow_clock_of_holder(self):
        arguments = "-a lease -n 3 -f '1s clock 2 10%'"
        outlook = self.check(f'{arguments} -u 10s', 'electing',
                             'Two holders are coming: nodes 2 and 3, for about 100s.',
                             'The clock of node 2 runs at 10%.', 'fencing')
        self.assertEqual(outlook['remedy'], ['clock 2 100%'])
        self.assertAlmostEqual(self.measure_overlap(*shlex.split(arguments), '-u', '300s'), 100, delta=5)
        self.assertEqual(self.measure_overlap(*shlex.split(arguments), '-f', '10s clock 2 100%', '-u', '300s'), 0)

    def test_fast_clock_of_standby(self):
        outlook = self.check("-a lease -n 3 -f '1s clock 3 1000%' -f '2s fencing on' -u 2s", 'electing',
                             'Two holders are coming', 'The clock of node 3 runs at 1000%.')
        self.assertEqual(outlook['remedy'], ['clock 3 100%'])
        self.assertNotIn('fencing', outlook['text'])

    def test_harmless_clock_is_not_blamed(self):
        outlook = self.check("-a bully -f '1s clock 5 100.01%' -f '1s loss 40%'", 'unstable', 'loses 40%')
        self.assertEqual(outlook['remedy'], ['loss 0%'])

    def test_slow_clock_of_leader(self):
        for rate in '25%', '1%':
            outlook = self.check(f"-a bully -f '2s clock 5 {rate}' -u 5s", 'working',
                                 f'Followers time out although the leader is up. The clock of node 5 runs at {rate}.')
            self.assertEqual(outlook['remedy'], ['clock 5 100%'])

    def test_negative_margin(self):
        self.check("-a lease -n 3 --set lease-duration=5s -f '10s partition 2|1,3' -u 11s", 'electing',
                   'Two holders are coming', 'A holder can go on for 12s, but its lease lasts 5s.')

    def check_lock(self, stores, arguments, state, text):
        with tempfile.TemporaryDirectory() as folder:
            path = pathlib.Path(folder) / 'lock.py'
            path.write_text(QUORUM_LOCK.format(stores=stores))
            self.assertEqual(self.check(f'-a {shlex.quote(str(path))} {arguments}', state)['text'], text)

    def test_store_with_the_highest_id(self):
        self.check_lock(-1, "--ids 30,7,12 -f '5s crash 30' -u 40s", 'stuck',
                        'The store (node 30) is down, so nobody can acquire or renew the lease.')
        self.check_lock(-1, "--ids 30,7,12 -f '0s partition 7|12,30' -u 40s", 'working',
                        'The cluster works. Node 7 is cut off from the store.')

    def test_several_stores(self):
        for faults, state, text in [
            (['crash 5', '5s crash 1'], 'working', 'The cluster works.'),
            (['crash 1', '5s crash 2'], 'stuck', 'Only 1 of 3 stores is up, and the lease needs 2.'),
            (['crash 4', '5s crash 5'], 'stuck', 'Only stores are up, and they never hold the lease themselves.'),
            (['partition 1,4,5|2,3'], 'stuck', 'No candidate reaches the 2 stores that the lease needs.'),
            (['partition 1,5|2,3,4'], 'working', 'The cluster works. Node 5 reaches too few stores.'),
            (['crash 5', '30s recover 5', '39s crash 4'], 'electing', 'The others wait 15s for the lease to expire.'),
        ]:
            faults[0] = '0s ' + faults[0]
            self.check_lock(3, '-n 5 -u 40s ' + ' '.join(f"-f '{fault}'" for fault in faults), state, text)

    def test_slow_clock_outwaits_a_round_trip(self):
        outlook = self.run_json('-a', 'raft', '-n', '3', '--set', 'delay=700ms', '-f', '0s clock 1 10%')[1]['outlook']
        self.assertNotIn('No election can finish', outlook['text'])

    def test_forecast_until_it_has_happened(self):
        for seconds in 3, 6, 12, 24, 48, 96:
            events, summary = self.run_json('-a', 'bully', '-f', '2s loss 21%', '-f', '2.5s write', '-u', f'{seconds}s')
            n_wins = sum(event.get('role') == 'leader' and event['time_us'] > 2e6 for event in events)
            self.assertEqual(n_wins < 2, 'The leader will keep changing' in summary['outlook']['text'], seconds)
            self.assertEqual(n_wins >= 2, 'The leader keeps changing' in summary['outlook']['text'], seconds)
        self.assertGreater(n_wins, 2)

    def test_lock_that_reads_the_clock(self):
        lock = shlex.quote(str(ROOT / 'data' / 'listings' / 'ttl_lock.py'))
        for n_nodes in 3, 7:
            arguments = f'-a {lock} -n {n_nodes} --set loss=1%'
            text = self.check(f'{arguments} -u 30s', 'working')['text']
            horizon = re.fullmatch(r'The cluster works. This holder lasts at least until (\d+s)\.', text)[1]
            events = self.run_json(*shlex.split(arguments), '-u', horizon, '--no-outlook')[0]
            self.assertEqual(sum('role' in event for event in events), 1)

    def test_lease_has_no_votes(self):
        self.check("-a lease -f '5s crash 4' -u 6s", 'electing', 'The others wait 15s for the lease to expire.')
        self.check("-a lease --set lease-duration=40s -f '5s pause 4' -u 6s", 'electing', 'wait 40s')
        self.check("-a lease -f '5s shutdown 4' -u 5s", 'electing', 'A node will acquire the lease.')
        output = call('run', '-a', 'lease', '-f', '5s crash 1', '-u', '90s', '--beats')[1].decode()
        self.assertIn('still have no working holder', output)
        self.assertNotRegex(output, 'form a majority|will elect')

    def test_takeovers(self):
        arguments = ("-a raft -n 3 --rule priorities --rule pre-vote --rule check-quorum -f '1s loss 3>1 85%' "
                     "-f '1s loss 3>2 85%'")
        self.check(arguments, 'unstable', 'Node 3 will keep taking over', settings='--no-rule=priorities')
        self.check(f'{arguments} -u 300s', 'unstable', 'Node 3 keeps taking over')

    def test_plurals_of_a_vocabulary(self):
        self.check('-a raft --rule priorities --set heartbeat=2s', 'unstable', 'Secondaries time out')

    def test_rare_heartbeats(self):
        self.check('-a raft -n 3 --set heartbeat=2s', 'unstable', 'Followers time out although the leader is up. '
                   'Heartbeats come every 2s, less often than the timeout of 600ms.')
        self.assertNotIn('Heartbeats', self.check('-a raft --set loss=50%', 'unstable')['text'])


if __name__ == '__main__':
    sys.exit(main())
