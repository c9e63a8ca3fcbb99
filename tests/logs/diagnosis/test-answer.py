#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The first three lines of a report, and the state at the end of the logs: test-answer.py ELECTOR_CLI

The expected values come from what was done to the real servers; see truth.txt beside their logs.
"""

import re
import unittest
from datetime import datetime, timedelta

from harness import HERE, DiagnosisTest, load, read_made_up, read_recording, seek

HEALTHY = "No member or link is known to need repair now."

# For each recording, texts in the first, the second and the third line.
ANSWERS = {
    "mongodb-kill-and-cut": ("No leader since 19:33:14, for at least 34 s.", "network partition",
                             "n2 is down; n1 cannot reach n3. Start n2, or repair the link between n1 and n3."),
    "kafka-kill-and-cut": ("No leader since 15:06:37", "network partition",
                           "Start n2, or check the link between n3 and n1."),
    "kafka-4-kill-and-cut": ("No leader since 15:09:06, for at least 25 s.", "network partition",
                             "Start n1, or check the link between n2 and n3."),
    "zookeeper-late-messages": ("No leader since 15:29:34", "network partition",
                                "Start n2, or repair the link between n1 and n3."),
    "sentinel-last-line-one-way": ("n1 is the last known leader", "no other leader", "s2 cannot reach n1."),
    "patroni-cached-lock": ("No leader since 15:22:14, for at least 61 s.", "lock store", "cannot reach the store"),
    "kafka-isolated": ("n2 leads", "no leader for about 2.1 s", "n1 still campaigns. Check the network of n1."),
    "kafka-healed-one-way": ("n3 leads", "No leader change", HEALTHY),
    "kafka-healed-isolation": ("n1 leads", "No leader change", HEALTHY),
    "kafka-quiet-after-heal": ("n2 leads", "n1 lost leadership", HEALTHY),
    "kafka-all-frozen": ("n1 leads", "3 losses of the leader; down for about 59 s or more", HEALTHY),
    "mongodb-frozen-then-cut": ("n2 leads. Writes that were accepted by n1 are lost.", "stalled process",
                                "Repair the link between n1 and n2."),
    "mongodb-restart-behind-cut": ("n1 leads", "No leader change", "Repair the link between n3 and n2."),
    "mongodb-isolated": ("n3 leads", "no writes for at least 11 s", "Repair the network of n1."),
    "mongodb-frozen-leader": ("No working leader since", "quorum loss", "Bring back n1 or n3."),
    "patroni-isolated": ("Patroni: At the end, n3 leads. Writes that were accepted by n1 may be lost.", "lock store",
                         "n1 cannot reach the store. Repair the link from n1 to the store."),
    "patroni-store-down": ("No leader since 15:09:22, for at least 50 s.", "lock store",
                           "n1, n2 and n3 cannot reach the store. Check the store"),
    "sentinel-blocked-port": ("n1 leads. n2 acts as leader too", "2 leader changes", "Stop the writes to n2."),
    "etcd-packet-loss": ("n1 leads", "network partition (8 of 8)", "between n1, n2 and n3 for packet loss"),
    "etcd-window-learner-joins": ("n1", "no other leader", "n4 is down; contact with n2 is lost."),
}


def links(answer):
    return {(link["from"], link["to"]): link for link in answer["links"]}


def window(files, start="00:00:00", end="24:00:00"):
    """Keeps the lines of each log between two times of day."""
    return {name: text[seek(text, start):seek(text, end)] for name, text in files.items()}


def etcd(rows):
    """Returns the logs of etcd members with these (second, member, message) lines."""
    files = {}
    for second, member, message in sorted(rows, key=lambda row: row[0]):
        time = datetime(2027, 1, 1) + timedelta(seconds=second)
        files[f"{member}.log"] = files.get(f"{member}.log", "") + f"{time:%Y-%m-%d %H:%M:%S.%f} I | {message}\n"
    return files


def elections(n, reply=False):
    """Member aa starts n elections. With `reply`, bb rejects the last one."""
    rows = [(2 * term, "aa", f"raft: aa {message} at term {term + 10}") for term in range(n)
            for message in ("is starting a new election", "became candidate", "received MsgVoteResp from aa")]
    return etcd(rows + reply * [(2 * n, "aa", f"raft: aa received MsgVoteResp rejection from bb at term {n + 9}")])


class EarlyEnds(DiagnosisTest):
    """The logs end while a fault is undecided, or one log ends before the others."""

    def test_the_log_of_the_next_leader_ends_before_its_win(self):
        # In Vault, n3 was isolated, and n2 won at 03:11:24. In ZooKeeper, n2 won at 03:15:24.
        for name, own_end, end in ("vault", "03:11:21", "03:11:39"), ("zookeeper", "03:15:24", "03:15:32"):
            with self.subTest(name):
                files = window(read_recording(name), end=end)
                files |= window({"n2.log": files["n2.log"]}, end=own_end)
                leader, _, action = self.text(files).splitlines()[:3]
                self.assertEqual(leader, "At the end, no leader is known.")
                self.assertIn("n1 may follow a leader that these lines do not show. Add the whole log of n2.", action)
                self.assertEqual(action.count("n2"), 1)
                self.assertLess(self.diagnose(files)["incidents"][-1]["downtime_ms"], 9000)

    def test_no_leader_hides_where_a_majority_is_down(self):
        text = self.text(read_made_up("consul-three-of-five-dead"))
        self.assertIn("these members were down", text)
        self.assertNotIn("may follow", text)

    def test_a_restart_does_not_hide_a_cut(self):
        for end in "14:59:52", "15:00:05", "15:00:18":
            with self.subTest(end):
                action = self.text(window(load("mongodb-restart-behind-cut"), end=end)).splitlines()[2]
                self.assertIn("n3 could not reach n2 (last logged at 14:59:38). Check the link", action)

    def test_a_member_whose_log_ends_early_may_have_found_the_leader(self):
        files = load("kafka-quiet-after-heal")
        files |= window({"n1.log": files["n1.log"]}, end="15:17:05")
        text = self.text(files)
        self.assertNotIn("still campaigns", text)
        self.assertIn("n1 had no leader when its log ended at 15:17:04", text)


class Answer(DiagnosisTest):
    def test_the_first_three_lines(self):
        for name, texts in ANSWERS.items():
            with self.subTest(name):
                for text, line in zip(texts, self.text(load(name)).splitlines()):
                    self.assertIn(text, line)

    def test_a_filter_may_hide_the_start_after_an_exit(self):
        members = "aa", "bb", "cc"
        rows = [(1, "aa", "raft: aa became leader at term 2")]
        rows += [(1, name, f"raft: raft.node: {name} elected leader aa at term 2") for name in members]
        rows += [(60, name, "pkg/osutil: received terminated signal, shutting down...") for name in members[:2]]
        self.assertIn("Check the state of aa and bb:", self.text(etcd(rows)).splitlines()[2])
        rows += [(120, "bb", "raft: bb became follower at term 2")]
        self.assertIn("Check the state of aa:", self.text(etcd(rows)).splitlines()[2])

    def test_versions_and_dates_follow(self):
        files = load("mongodb-kill-and-cut")
        self.assertRegex(self.text(files).splitlines()[4], r"^MongoDB 8\.3\.7, 3 voting members, 2027-01-02 ")
        self.assertRegex(self.text(files, "--format=markdown"), r"^## No leader since .*\n\n- .*\n- .*\n\n### MongoDB")

    def test_a_store_that_needs_action_is_named_above(self):
        files = read_recording("patroni-files")
        files["etcd.log"] = load("etcd-hex-voters")["n1.log"]
        files |= {f"etcd-{name}": text for name, text in load("etcd-hex-voters").items() if name != "n1.log"}
        first, _, third = self.text(files).splitlines()[:3]
        self.assertRegex(first, "^Patroni: ")
        self.assertIn("The layer below, etcd, needs action", third)

    def test_a_winner_without_followers_is_not_confirmed(self):
        (cluster,) = self.diagnose(window(load("zookeeper-woken-then-killed"), end="15:07:42"))["clusters"]
        self.assertIsNone(cluster["leader"])
        self.assertIn("n1 is the last known leader", cluster["summary"][0])

    def test_quiet_peers_have_not_lost_their_leader(self):
        files = window(load("kafka-isolated"), start="19:36:40")
        answer = self.diagnose(files)
        self.assertEqual((answer["incidents"], answer["clusters"][0]["campaigning"]), ([], ["n1"]))
        for fewer in {"n1.log": files["n1.log"]}, files | {"n2.log": "", "n3.log": ""}:
            self.assertEqual(len(self.diagnose(fewer)["incidents"]), 1)


class Complaints(DiagnosisTest):
    def test_kafka_is_never_repaired_or_still_cut(self):
        for name in "kafka-isolated", "kafka-healed-one-way", "kafka-kill-and-cut":
            answer = self.diagnose(load(name))
            self.assertTrue(answer["links"], name)
            for link in answer["links"]:
                self.assertEqual((link["repaired"], link["end"]), (False, link["last_logged"]))
            self.assertNotRegex(self.text(load(name)), "cannot reach|is cut off|contact resumed")

    def test_only_the_last_of_two_cuts_is_current(self):
        (cluster,) = self.diagnose(load("kafka-isolated"))["clusters"]
        self.assertEqual((cluster["leader"], cluster["campaigning"]), ("n2", ["n1"]))
        self.assertRegex(cluster["final_state"], r"n2 leads; n1 was cut off from n2 and n3 \(last logged at 19:36:5")

    def test_an_isolated_follower_is_no_witness(self):
        state = self.diagnose(load("kafka-follower-isolated"))["clusters"][0]["final_state"]
        self.assertRegex(state, r"^At the end, n3 leads; n2 could not reach n3 \(last .*\); n2 still campaigns\.$")

    def test_a_change_of_role_ends_no_complaint(self):
        self.assertNotIn(("n3", "n1"), links(self.diagnose(load("mongodb-frozen-then-cut"))))

    def test_a_cut_lasts_until_contact_is_logged(self):
        files = load("mongodb-restart-behind-cut")
        self.assertIsNone(links(self.diagnose(files))["n3", "n2"]["end"])
        down = next(line for line in files["n3.log"].splitlines(True) if '"id":21216' in line)
        contact = re.sub(r"14:59:38", "15:00:43", down.replace("21216", "21215"))
        files["n3.log"] += contact.replace("is now in state DOWN", "is in new state")
        link = links(self.diagnose(files))["n3", "n2"]
        self.assertEqual((link["repaired"], link["end"][11:19]), (True, "15:00:43"))

    def test_the_store_is_a_peer(self):
        (link,) = self.diagnose(load("patroni-isolated"))["links"]
        self.assertEqual((link["from"], link["to_store"], link["cut_off"], link["end"]), ("n1", True, True, None))
        (link,) = self.diagnose(read_recording("patroni-files"))["links"]
        self.assertEqual((link["from"], link["to_store"], link["repaired"]), ("n2", True, True))

    def test_a_replica_is_cut_off_from_its_primary_until_it_streams(self):
        files = window(load("patroni-isolated"), end="19:34:30")
        late = window(load("patroni-isolated"), start="19:34:30")
        timeout = "2027-01-02 19:34:29.900 UTC [9] FATAL:  terminating walreceiver due to timeout\n"
        stream = "2027-01-02 19:34:43.000 UTC [9] LOG:  started streaming WAL from primary at 0/5000000 on timeline 2\n"
        files = {name: text + timeout * (name == "n2.log") + late[name] for name, text in files.items()}
        self.assertIn("n2 cannot reach n3", self.text(files).splitlines()[2])
        files["n2.log"] += stream
        self.assertNotIn("n2 cannot reach n3", self.text(files))

    def test_a_monitor_that_switches_forgets_its_complaints(self):
        files = {path.name: path.read_bytes() for path in (HERE / "reports/sentinel-7/isolate-heal").glob("*.xz")}
        self.assertIn(HEALTHY, self.text(files))

    def test_a_filter_may_hide_the_repair(self):
        files = {name: "".join(re.findall(r'.*"level":"warn".*\n', text))
                 for name, text in load("etcd-isolated").items()}
        links_at_the_end = [link for link in self.diagnose(files)["links"] if link["end"] is None]
        self.assertEqual(links_at_the_end, [])
        self.assertIn("last logged at", self.text(files))

    def test_a_stale_probe_begins_no_cut(self):
        starts = [link["start"][11:19] for link in self.diagnose(load("etcd-stale-probe-then-cut"))["links"]]
        self.assertGreaterEqual(min(starts), "15:25:00")

    def test_a_probe_that_has_not_run_is_no_cut(self):
        self.assertEqual(self.diagnose(load("etcd-window-learner-joins"))["links"], [])


class Causes(DiagnosisTest):
    def test_a_dead_member_and_a_cut_link(self):
        for name in "mongodb-kill-and-cut", "kafka-kill-and-cut":
            (incident,) = self.diagnose(load(name))["incidents"]
            self.assertEqual((incident["cause"], incident["culprits"]), ("partition", ["n2", "n3"]))
            self.assertIn("Down: n2. Running, but cut off from n1: n3.", incident["explanation"])
            self.assertRegex(incident["advice"][0]["text"], r"^Start n2, or \w+ the link between n[13] and n[13]\.")

    def test_a_dead_member_and_a_frozen_one_are_no_partition(self):
        for name in "mongodb-frozen-leader", "zookeeper-no-majority", "mongodb-resumed":
            self.assertEqual(self.diagnose(load(name))["incidents"][-1]["cause"], "quorum-loss", name)

    def test_one_cut_follower_does_not_date_a_later_crash(self):
        crash = self.diagnose(load("mongodb-cut-then-kill"))["incidents"][0]
        self.assertAlmostEqual(crash["downtime_ms"], 9100, delta=1500)

    def test_packet_loss(self):
        self.assertNotIn("restart them", self.text(load("etcd-packet-loss"), "--all"))
        for name in "etcd", "etcd-3.5", "mongodb-partitions":
            self.assertNotIn("packet loss", self.text(read_recording(name)), name)

    def test_elections_without_a_reply(self):
        text = self.text(elections(40))
        self.assertIn("aa started 40 elections, and no other member replied.", text)
        self.assertRegex(text.splitlines()[2], "other members run.*port.*certificates")
        for files in elections(40, reply=True), elections(2):
            self.assertNotRegex(self.text(files), "replied|certificates")


if __name__ == "__main__":
    unittest.main()
