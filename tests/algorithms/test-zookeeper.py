#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests data/algorithms/zookeeper.py step by step against the rules of ZooKeeper's FastLeaderElection."""

import json
import random
import subprocess
import sys
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]


class Host:
    """Elector's Python host, with the algorithm loaded."""

    def __init__(self):
        self.process = subprocess.Popen([sys.executable, '-B', ROOT / 'src/script/host/main.py'],
                                        stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self.ask(type='hello', version=1, source=(ROOT / 'data/algorithms/zookeeper.py').read_text())

    def ask(self, **request):
        print(json.dumps(request), file=self.process.stdin, flush=True)
        reply = json.loads(self.process.stdout.readline())
        assert 'error' not in reply, reply
        return reply


def setUpModule():
    global host
    host = Host()


def tearDownModule():
    host.process.communicate()


class Server:
    """One node. sent holds the notifications of its last step, as (receiver, state, round, vote)."""

    def __init__(self, node_id, n=5, epoch=0, zxid=0):
        self.id = node_id
        self.ring = list(range(1, n + 1))
        self.state = None
        self.disk = {'epoch': epoch, 'zxid': zxid}
        self.timers = {}
        self.step(kind='start')

    def step(self, **event):
        reply = host.ask(type='step', id=self.id, ring=self.ring, state=self.state, disk=self.disk, event=event)
        self.state, self.disk, self.leader = reply['state'], reply['disk'], reply['leader']
        for timer in reply.get('timers', []):
            self.timers.pop(timer['name'], None)
            if timer['seconds'] is not None:
                self.timers[timer['name']] = timer['seconds'][0]
        self.sent = []
        for send in reply.get('send', []):
            if send['name'] == 'NOTIFICATION':
                fields = send['fields']
                (Server.tuple_tag, vote), = fields['vote'].items()
                self.sent.append((send['to'], fields['state'], fields['round'], tuple(vote)))

    def receive(self, sender, name, **fields):
        self.step(kind='message', name=name, fields=fields, **{'from': sender})

    def notify(self, sender, state, election_round, vote):
        self.receive(sender, 'NOTIFICATION', state=state, round=election_round, vote={self.tuple_tag: vote})

    def fire(self, name):
        del self.timers[name]
        self.step(kind='timer', name=name)

    def to_all(self, election_round, vote):
        return [(peer, 'LOOKING', election_round, vote) for peer in self.ring if peer != self.id]


def make_elected(node_id, leader):
    server = Server(node_id)
    for peer in [peer for peer in server.ring if peer != node_id][:2]:
        server.notify(peer, 'LOOKING', 1, (0, 0, leader))
    server.fire('decide')
    return server


class Looking(unittest.TestCase):
    def test_votes_for_itself_in_a_new_round(self):
        server = Server(2, epoch=3, zxid=7)
        self.assertEqual(server.sent, server.to_all(1, (3, 7, 2)))
        server.step(kind='election')
        self.assertEqual(server.sent, server.to_all(2, (3, 7, 2)))

    def test_orders_votes_by_epoch_then_zxid_then_id(self):
        for vote, is_better in [((3, 0, 1), True), ((1, 9, 5), False), ((2, 6, 1), True), ((2, 4, 5), False),
                                ((2, 5, 4), True), ((2, 5, 2), False)]:
            with self.subTest(vote=vote):
                server = Server(3, epoch=2, zxid=5)
                server.notify(1, 'LOOKING', 1, vote)
                self.assertEqual(server.sent, server.to_all(1, vote) if is_better else [])

    def test_higher_round_compares_with_the_initial_vote(self):
        for vote, expected in [((0, 0, 1), (0, 0, 2)), ((0, 0, 3), (0, 0, 3))]:
            server = Server(2)
            server.notify(5, 'LOOKING', 1, (0, 0, 5))
            server.notify(1, 'LOOKING', 4, vote)
            self.assertEqual(server.sent, server.to_all(4, expected))

    def test_higher_round_clears_the_votes(self):
        server = Server(5)
        server.notify(1, 'LOOKING', 1, (0, 0, 5))
        server.notify(2, 'LOOKING', 2, (0, 0, 5))
        self.assertNotIn('decide', server.timers)

    def test_lower_round_is_answered_and_ignored(self):
        server = Server(2, n=3)
        server.step(kind='election')
        server.notify(3, 'LOOKING', 1, (9, 9, 3))
        self.assertEqual(server.sent, [(3, 'LOOKING', 2, (0, 0, 2))])
        self.assertNotIn('decide', server.timers)

    def test_quorum_waits_200_ms(self):
        server = Server(4, n=4)
        server.notify(1, 'LOOKING', 1, (0, 0, 4))
        server.notify(1, 'LOOKING', 1, (0, 0, 4))
        server.notify(3, 'LOOKING', 1, (0, 0, 3))
        self.assertNotIn('decide', server.timers)
        server.notify(2, 'LOOKING', 1, (0, 0, 4))
        self.assertEqual((server.timers, server.leader), ({'decide': 0.2}, None))
        server.fire('decide')
        self.assertEqual(server.leader, 4)

    def test_better_vote_ends_the_wait(self):
        server = Server(3)
        server.notify(1, 'LOOKING', 1, (0, 0, 3))
        server.notify(2, 'LOOKING', 1, (0, 0, 3))
        self.assertIn('decide', server.timers)
        server.notify(4, 'LOOKING', 1, (0, 0, 4))
        self.assertEqual(list(server.timers), ['resend'])

    def test_resends_with_a_wait_that_doubles_up_to_60_s(self):
        server = Server(1)
        waits = []
        for _ in range(11):
            waits.append(server.timers['resend'])
            server.fire('resend')
            self.assertEqual(server.sent, server.to_all(1, (0, 0, 1)))
        self.assertEqual(waits, [0.2, 0.4, 0.8, 1.6, 3.2, 6.4, 12.8, 25.6, 51.2, 60, 60])


class Elected(unittest.TestCase):
    def test_tells_only_a_looking_peer_who_leads(self):
        for node_id, state in (2, 'FOLLOWING'), (4, 'LEADING'):
            server = make_elected(node_id, 4)
            server.notify(5, 'LOOKING', 7, (9, 9, 5))
            self.assertEqual((server.sent, server.leader), ([(5, state, 1, (0, 0, 4))], 4))
            server.notify(1, 'FOLLOWING', 1, (0, 0, 4))
            self.assertEqual(server.sent, [])

    def test_joining_needs_the_leader_itself(self):
        server = Server(5)
        for peer in 1, 2, 3:
            server.notify(peer, 'FOLLOWING', 6, (0, 0, 4))
        self.assertIsNone(server.leader)
        server.notify(4, 'LEADING', 6, (0, 0, 4))
        self.assertEqual(server.leader, 4)

    def test_joining_needs_a_quorum(self):
        server = Server(5)
        server.notify(4, 'LEADING', 6, (0, 0, 4))
        server.notify(1, 'FOLLOWING', 6, (0, 0, 4))
        server.notify(2, 'FOLLOWING', 6, (0, 0, 3))
        self.assertIsNone(server.leader)
        server.notify(3, 'FOLLOWING', 5, (0, 0, 4))  # The round does not matter (ZOOKEEPER-1805).
        self.assertEqual(server.leader, 4)

    def test_restarted_leader_does_not_lead_on_its_old_followers_word(self):
        server = Server(4)
        for peer in 1, 2, 3:
            server.notify(peer, 'FOLLOWING', 6, (0, 0, 4))
        self.assertIsNone(server.leader)

    def test_new_epoch_needs_a_quorum(self):
        server = make_elected(4, 4)
        for peer, epoch in (1, 0), (2, 1):
            server.receive(peer, 'ACK', zxid=0)
            server.fire('tick')
            self.assertEqual(server.disk['epoch'], epoch)

    def test_order_of_acks_leaves_no_trace(self):
        """Steps are cached by state, and a dict's order is part of the state. With a state for each order of the
        followers' first ACKs, the time of a forecast would grow with the factorial of their number."""
        states = []
        for peers in (1, 2, 3), (3, 2, 1):
            server = make_elected(5, 5)
            for peer in peers:
                server.receive(peer, 'ACK', zxid=1)
            states.append(json.dumps(server.state))
        self.assertEqual(*states)

    def test_crash_keeps_the_history_but_not_the_round(self):
        server = make_elected(2, 4)
        server.receive(4, 'HEARTBEAT', epoch=1, zxid=8)
        server.fire('timeout')
        self.assertEqual(server.sent, server.to_all(2, (1, 8, 2)))
        server.state = None
        server.step(kind='recover')
        self.assertEqual(server.sent, server.to_all(1, (1, 8, 2)))


class Counts(unittest.TestCase):
    def count(self, n, choose):
        """Returns the number of notifications when all nodes look at once. choose picks the next one to arrive."""
        servers = {i: Server(i, n) for i in range(1, n + 1)}
        flights = [(i, *sent) for i in servers for sent in servers[i].sent]
        total = 0
        while flights:
            sender, receiver, *fields = flights.pop(flights.index(choose(flights)))
            servers[receiver].notify(sender, *fields)
            flights += [(receiver, *sent) for sent in servers[receiver].sent]
            total += 1
        for server in servers.values():
            server.fire('decide')
            self.assertEqual(server.leader, n)
        return total

    def test_best_and_worst_order(self):
        for n in 2, 3, 5:
            best, worst = (n - 1) * (2 * n - 1), (n - 1) * n * (n + 1) // 2
            self.assertEqual(self.count(n, lambda flights: max(flights, key=lambda flight: flight[4])), best)
            self.assertEqual(self.count(n, lambda flights: min(flights, key=lambda flight: flight[4])), worst)
            self.assertTrue(best <= self.count(n, random.Random(n).choice) <= worst)


if __name__ == '__main__':
    unittest.main()
