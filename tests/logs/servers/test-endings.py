# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests the scorer of the state after partitions with planted false reports and correct look-alikes."""

import re
import unittest

import endings
import outages
from planted import link, oracle
from systems import SYSTEMS

LASTING, BROKEN, REPAIRED, LEADER, CAMPAIGNS = endings.ASPECTS.values()
CUT, ONE_WAY, HEAL = (10, "cut", "n1 n3"), (10, "cut-one-way", "n1 n3"), (20, "heal", "n1 n2 n3")
NO_STORE = "ERROR: Error communicating with DCS"


def etcd_misses(time, member, peer):
    return time, member, f'"remote-peer-id":"id-{peer}","error":"dial tcp: i/o timeout"'


def kafka_misses(time, member, peer):
    return time, member, f"Disconnecting from node id-{peer} due to request timeout."


def store_link(*times, **fields):
    return link("n1", "the store", *times, to_store=True, **fields)


class Endings(unittest.TestCase):
    def check(self, aspect, expected, facts, *links, **cluster):
        answer = {"links": links, "clusters": [{"members": ["etcd"], "leader": "etcd"},
                                               {"members": ["n1", "n2", "n3"], "final_state": None, **cluster}]}
        self.assertEqual(" ".join(verdict for verdict, _ in aspect(facts, answer)), expected)

    def test_a_logged_cut_that_lasts_must_be_named(self):
        facts = oracle([CUT], logged=[etcd_misses(15, "n1", "n3")])
        self.check(LASTING, "right", facts, link("n1", "id-n3", 15))
        self.check(LASTING, "right", facts, link("n3", "n1", 15))
        self.check(LASTING, "false", facts)
        self.check(LASTING, "false", facts, link("n1", "n2", 15))
        self.check(LASTING, "false", facts, link("n1", "n3", 15, 15, last_logged=15), campaigning=["n3"])

    def test_an_isolation_may_be_named_in_part(self):
        facts = oracle([(10, "isolate", "n1")], logged=[etcd_misses(15, "n1", peer) for peer in ("n2", "n3")])
        self.check(LASTING, "right", facts, link("n1", "n2", 15), link("n1", "n3", 15))
        self.check(LASTING, "open", facts, link("n1", "n2", 15))

    def test_only_a_complaint_about_a_running_peer_shows_a_cut(self):
        complaint = [etcd_misses(15, "n1", "n3")]
        self.check(LASTING, "", oracle([CUT]))
        self.check(LASTING, "", oracle([CUT], logged=[etcd_misses(5, "n1", "n3"), etcd_misses(15, "n1", "n2")]))
        for action in HEAL, (12, "kill", "n3"), (30, "kill", "n1"), (12, "pause", "n3"):
            self.check(LASTING, "", oracle([CUT, action], logged=complaint))
        self.check(LASTING, "open", oracle([CUT], said=None, logged=complaint))
        self.check(LASTING, "false", oracle([CUT, (11, "pause", "n3")], logged=[etcd_misses(30, "n1", "n3")]))

    def test_kafka_names_a_cut_by_a_campaign_or_by_its_last_complaint(self):
        facts = oracle([(2, "cut", "n1 n3"), (6, "heal", "n1 n2 n3"), CUT], system="kafka",
                       logged=[kafka_misses(15, "n3", "n1"), (20, "n1", "idle"), kafka_misses(30, "n3", "n1")])
        self.check(LASTING, "right", facts, campaigning=["n3"])
        self.check(LASTING, "right", facts, link("n3", "n1", 15, 30, last_logged=30))
        self.check(LASTING, "false", facts, campaigning=["n2"])
        self.check(LASTING, "false", facts, link("n3", "n1", 4, 5, last_logged=5))
        self.check(LASTING, "false", facts, link("n3", "n1", 15, 30, last_logged=30, repaired=True))
        self.check(LASTING, "false", facts, {"from": "n3", "to": "n1", "start": None, "end": "2027-01-15T08:00:30Z"})

    def test_the_store_is_a_peer(self):
        for action in (10, "cut", "n1 etcd"), (10, "isolate", "n1"), (10, "isolate", "etcd"):
            facts = oracle([action], system="patroni", logged=[(25, "n1", NO_STORE)])
            self.check(LASTING, "right", facts, store_link(25))
            self.check(LASTING, "false", facts, store_link(25, 25, last_logged=25))
            self.check(BROKEN, "right", facts, store_link(25))
            self.check(REPAIRED, "false", facts, store_link(25, 40, repaired=True))
            self.check(outages.links, "right", facts, store_link(25))
        self.check(outages.links, "false", oracle([CUT], system="patroni"), store_link(25))

    def test_a_healed_link_is_not_broken(self):
        self.check(BROKEN, "right", oracle([CUT]), link("n3", "n1", 15))
        self.check(BROKEN, "right", oracle([CUT, HEAL, (30, "isolate", "n3")]), link("n1", "n3", 15))
        self.check(BROKEN, "false", oracle([CUT, HEAL]), link("n1", "n3", 15))
        self.check(BROKEN, "false", oracle([CUT]), link("n1", "n2", 15))
        self.check(BROKEN, "", oracle([CUT, HEAL]), link("n1", "n3", 15, 18, last_logged=18))

    def test_a_repair_that_no_line_can_show_is_open(self):
        for facts in (oracle([CUT, (48, "heal", "n1 n2 n3")]), oracle([CUT, (18, "kill", "n3"), HEAL]),
                      oracle([CUT, HEAL], logged=[etcd_misses(49, "n1", "n3")])):
            self.check(BROKEN, "open", facts, link("n1", "n3", 15))

    def test_a_cut_link_is_not_repaired(self):
        self.check(REPAIRED, "right", oracle([CUT, HEAL]), link("n1", "n3", 12, 21, repaired=True))
        self.check(REPAIRED, "right", oracle([CUT, HEAL, (30, "cut", "n1 n3")]),
                   link("n1", "n3", 12, 21, repaired=True))
        self.check(REPAIRED, "false", oracle([CUT]), link("n1", "n3", 12, 21, repaired=True))
        self.check(REPAIRED, "false", oracle([CUT, HEAL]), link("n1", "n3", 12, 15, repaired=True))
        self.check(REPAIRED, "", oracle([CUT]), link("n1", "n3", 12, 21, repaired=False))

    def test_contact_may_return_during_a_one_way_cut(self):
        repaired, complains = link("n1", "n3", 12, 21, repaired=True), [etcd_misses(40, "n1", "n3")]
        self.check(REPAIRED, "right", oracle([ONE_WAY]), link("n3", "n1", 12, 21, repaired=True))
        self.check(REPAIRED, "open", oracle([ONE_WAY]), repaired)
        self.check(REPAIRED, "open", oracle([ONE_WAY], logged=complains), repaired, link("n1", "n3", 40))
        self.check(REPAIRED, "false", oracle([ONE_WAY], logged=complains), repaired)

    def test_the_named_leader_must_be_the_true_one(self):
        facts = oracle([(10, "isolate", "n1")], [(12, "n2", "leader")], said=None)
        for expected, name in ("right", "id-n2"), ("open", None), ("false", "n1"), ("false", "n3"):
            self.check(LEADER, expected, facts, leader=name)
        self.check(LEADER, "false", facts, final_state="At the end, n1 leads; no member is known to be down.")
        self.check(LEADER, "open", oracle([], [(58, "n2", "leader")]), leader="n1")

    def test_a_leader_without_a_successor_is_gone_once_a_later_line_exists(self):
        self.check(LEADER, "right", oracle([], [(12, "n1", "follower")]), leader=None)
        self.check(LEADER, "false", oracle([], [(12, "n1", "follower")]), leader="n1")
        self.check(LEADER, "open", oracle([(10, "kill", "n1")], [(10, "n1", "down")], said=None), leader="n1")

    def test_a_woken_holder_may_take_a_free_lock(self):
        roles = [(5, "n1", "silent"), (8, "n2", "leader"), (9, "n2", "down"), (12, "n1", "leader")]
        self.check(LEADER, "right", oracle([], roles, system="patroni"), leader="n1")

    def test_a_campaign_needs_a_reason(self):
        self.check(CAMPAIGNS, "right", oracle([CUT]), campaigning=["n3"])
        self.check(CAMPAIGNS, "right", oracle([], [(12, "n1", "follower")]), campaigning=["n3"])
        self.check(CAMPAIGNS, "open", oracle([CUT, (58, "heal", "n1 n2 n3")]), campaigning=["n3"])
        self.check(CAMPAIGNS, "false", oracle([CUT, HEAL]), campaigning=["n3"])
        self.check(CAMPAIGNS, "false false", oracle([CUT]), campaigning=["n1", "n2"])

    def test_a_complaint_names_one_peer(self):
        for system, alias, line in (
                ("mongodb", "127.0.0.1:2701{}", '"Heartbeat failed","attr":{"target":"127.0.0.1:27013"'),
                ("zookeeper", "{}", "Cannot open channel to 3 at election address /127.0.0.1:23883"),
                ("vault", "127.0.0.1:182{}1", "failed to heartbeat to: peer=127.0.0.1:18231 backoff time=10ms"),
                ("sentinel", "", "+sdown slave 127.0.0.1:27113 127.0.0.1 27113 @ main 127.0.0.1 27112"),
                ("patroni", "", "Request failed to n3: GET http://127.0.0.1:18003/patroni (Connection timed out)")):
            found = [peer for peer in (2, 3)
                     if re.search(SYSTEMS[system].complaint_about(f"n{peer}", [alias.format(peer)]), line)]
            self.assertEqual(found, [3], system)


if __name__ == "__main__":
    unittest.main()
