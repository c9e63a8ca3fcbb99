#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Members that come back from a freeze, a restart or a demotion: test-returns.py ELECTOR_CLI

The expected values of the recordings come from what was done to the real servers; see truth.txt beside their logs.
"""

import unittest

from harness import DiagnosisTest, changes, load, read_made_up, seek


def without(files, *texts):
    return {name: "".join(line for line in log.splitlines(True) if not any(text in line for text in texts))
            for name, log in files.items()}


class Freezes(DiagnosisTest):
    def test_a_frozen_witness_ends_no_outage(self):
        for name, write_gap in ("etcd-frozen-witness", 20600), ("zookeeper-all-frozen", 48500):
            with self.subTest(name):
                incident = self.diagnose(load(name))["incidents"][1]
                self.assertAlmostEqual(incident["downtime_ms"], write_gap, delta=1000)

    def test_without_the_line_that_ends_it_an_outage_is_a_lower_bound(self):
        files = load("etcd-frozen-witness")
        files["n1.log"] = files["n1.log"][:seek(files["n1.log"], "19:38:00")]
        self.assertEqual(self.diagnose(files)["incidents"][1]["downtime_bound"], "at-least")

    def test_leaders_that_wake_together_replace_nobody(self):
        for name, since, expected in (("etcd-frozen-witness", "19:37:53", [("n3", "n2")]),
                                      ("zookeeper-all-frozen", "11:19:27", [("n3", "n2"), ("n2", "n1")])):
            with self.subTest(name):
                files = {file: text[seek(text, since):] for file, text in load(name).items()}
                self.assertEqual([change[:2] for change in changes(self.diagnose(files))], expected)

    def test_sentinels_promote_a_master_that_never_stepped_down(self):
        answer = self.diagnose(load("sentinel-former-master-promoted"))
        self.assertEqual([change[:2] for change in changes(answer)], [("n1", "n2"), ("n2", "n3"), ("n3", "n1")])

    def test_a_frozen_leader_that_misses_its_majority_on_waking_was_stalled(self):
        incident = self.diagnose(load("kafka-all-frozen"))["incidents"][1]
        self.assertEqual((incident["old_leader"], incident["cause"]), ("n2", "stall"))


class Restarts(DiagnosisTest):
    def test_a_stored_leader_does_not_lead_again(self):
        files = load("kafka-window-restart")
        self.assertEqual(changes(self.diagnose(files)), [("n3", None, "partition")])
        self.assertTrue(self.text(files).startswith("No leader since 19:17:02, for at least 17 s."))

        # The elections of later terms are not won by the leader that n1 recalls.
        later = {name: text[seek(text, "19:17:04"):] for name, text in files.items()}
        self.assertEqual([change[:2] for change in changes(self.diagnose(later))], [("n3", None)])

        # The same holds before the leader has begun its next term.
        files["n3.log"] = files["n3.log"][:seek(files["n3.log"], "19:17:03")]
        self.assertEqual([change[:2] for change in changes(self.diagnose(files))], [("n3", None)])

    def test_a_member_comes_back_with_a_higher_term(self):
        self.assertEqual(changes(self.diagnose(load("consul-higher-term"))),
                         [("n2", "n1", "disruptive-member"), ("n1", "n1", "disruptive-member")])
        text = self.text(read_made_up("consul-leave"))
        self.assertIn("c3 came back from a restart with a higher term, which forced c1 to step down.", text)
        self.assertNotIn("CPU", text)

    def test_the_line_of_the_leader_names_that_member(self):
        files = read_made_up("consul-leave")
        del files["c3.log"]
        self.assertEqual(changes(self.diagnose(files)), [("c1", "c2", "disruptive-member")])

        # Had c2 missed another leader, that one would have led the higher term.
        files["c2.log"] = files["c2.log"].replace("last-leader=192.0.2.1", "last-leader=192.0.2.3")
        self.assertNotIn("disruptive-member", [cause for _, _, cause in changes(self.diagnose(files))])

    def test_a_leader_that_was_replaced_first_was_not_disrupted(self):
        files = read_made_up("consul-leave")
        files["c2.log"] = files["c2.log"].replace("10:20:58", "10:20:48")
        self.assertEqual(changes(self.diagnose(files)), [("c1", "c2", "stall")])


class Demotions(DiagnosisTest):
    def test_the_reason_follows_the_first_line_of_a_step_down(self):
        files = read_made_up("patroni-demotion")
        self.assertIn("no leader for at least 2.6 s", self.text(files))
        for logs, cause in (files, "store-unreachable"), (without(files, "etcdserver"), "unknown"):
            with self.subTest(cause):
                incident, = self.diagnose(logs)["incidents"]
                self.assertEqual(incident["cause"], cause)
                self.assertIn("failed to update leader lock in DCS", incident["reason"])
                self.assertIn("demoted self because", str(incident["evidence"]))

    def test_the_reason_of_a_later_step_down_does_not_count(self):
        log = without(read_made_up("patroni-demotion"), "ERROR", "demoted self")["pg1.log"]
        log += ("May 06 10:08:40 pg1 patroni[900]: 2026-05-06 10:08:40,000 INFO: "
                "demoted self because failed to update leader lock in DCS\n")
        first, second = self.diagnose({"pg1.log": log})["incidents"]
        self.assertIsNone(first["reason"])
        self.assertIn("failed to update leader lock", second["reason"])


if __name__ == "__main__":
    unittest.main()
