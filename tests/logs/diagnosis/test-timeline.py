#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Who led when, and for how long nobody did, in whole logs of real servers: test-timeline.py ELECTOR_CLI"""

import json
import re
import unittest

from harness import DiagnosisTest, load, seek


def drop(files, start, end):
    """Drops the lines of each log from one time of day up to another."""
    return {name: text[:seek(text, start)] + text[seek(text, end):] for name, text in files.items()}


def without(files, name, expression):
    return files | {name: re.sub(f".*(?:{expression}).*\n", "", files[name])}


class TimelineTest(DiagnosisTest):
    def leaders(self, files):
        return [(incident["old_leader"], incident["new_leader"]) for incident in self.diagnose(files)["incidents"]]


class Silence(TimelineTest):
    def test_a_frozen_candidate_still_lacks_a_leader(self):
        _, outage, _ = self.diagnose(load("kafka-all-frozen"))["incidents"]
        self.assertEqual((outage["start"][11:19], outage["end"][11:19]), ("19:20:42", "19:21:27"))
        self.assertAlmostEqual(outage["downtime_ms"], 44400, delta=1000)

    def test_so_does_one_that_falls_back_on_a_frozen_leader(self):
        (outage,) = self.diagnose(drop(load("kafka-resumed"), "00:11:06", "00:11:26"))["incidents"]
        self.assertAlmostEqual(outage["downtime_ms"], 30700, delta=1000)

    def test_an_open_outage_outlasts_the_silence(self):
        outage = self.diagnose(drop(load("vault-two-isolated"), "11:20:23", "11:20:46"))["incidents"][-1]
        self.assertGreater(outage["downtime_ms"], 30000)

    def find_loss(self, busy):
        """A MongoDB follower misses its leader after 20 s and after 90 s. It logs routine lines at the given times.
        Returns the start of the incident, which is unknown if another member may have led in between."""
        timeout = 4615652, "Starting an election, since we've seen no PRIMARY in election timeout period", {}
        lines = [(0, 21358, "Replica set state transition", {"newState": "SECONDARY", "oldState": "RECOVERING"}),
                 (1, 21215, "Member is in new state", {"hostAndPort": "n2:27017", "newState": "PRIMARY"}),
                 (20, *timeout), (90, *timeout),
                 (91, 21358, "Replica set state transition", {"newState": "PRIMARY", "oldState": "SECONDARY"}),
                 *((time, 22943, "Connection accepted", {}) for time in busy)]
        text = "".join(json.dumps({"t": {"$date": f"2027-01-02T10:{time // 60:02}:{time % 60:02}.000+00:00"}, "s": "I",
                                   "c": "-", "id": number, "msg": message, "attr": fields}) + "\n"
                       for time, number, message, fields in sorted(lines, key=lambda line: line[0]))
        return self.diagnose({"n1.log": text})["incidents"][-1]["start"]

    def test_a_follower_that_runs_on_has_found_its_leader(self):
        self.assertEqual(self.find_loss([*range(2, 20), *range(89, 100)]), "2027-01-02T10:00:10.000Z")
        self.assertIsNone(self.find_loss(range(2, 100, 4)))

    def test_a_filter_may_hide_that(self):
        self.assertIsNone(self.find_loss([]))


class Writes(TimelineTest):
    def test_a_short_election_does_not_hide_the_time_without_writes(self):
        files = load("mongodb-isolated")
        self.assertIn("n1 → n3 (term 2), no writes for at least 11 s", self.text(files))

    def test_the_log_of_the_successor_suffices(self):
        (incident,) = self.diagnose({"n3.log": load("mongodb-isolated")["n3.log"]})["incidents"]
        self.assertTrue(10000 <= incident["write_downtime_ms"] <= 23400)

    def test_an_instant_is_no_duration(self):
        files = load("mongodb-isolated")
        files = drop(files, "19:26:35", "19:26:44")
        files["n3.log"] = files["n3.log"].replace("T19:26:44", "T19:26:34")
        self.assertIsNone(self.diagnose(files)["incidents"][0]["write_downtime_ms"])


class WinnersWithoutFollowers(TimelineTest):
    def test_the_first_winner_never_led(self):
        answer = self.diagnose(load("zookeeper-first-winner"))
        self.assertEqual(answer["incidents"], [])
        self.assertIn("No leader change after n5", answer["clusters"][0]["answer"])

    def test_nor_in_a_later_epoch(self):
        """Its log may also lack the line in which it gives up, or end before that line."""
        whole = {name: text.replace("0x100000000", "0x500000000")
                 for name, text in load("zookeeper-first-winner").items()}
        for files in whole, without(whole, "n3.log", "Timeout while waiting"), drop(whole, "19:27:00", "24"):
            self.assertEqual(self.leaders(files), [])

    def test_the_first_leader_overrules_those_that_name_another(self):
        files = load("zookeeper-first-winner")
        del files["n3.log"]
        self.assertEqual(self.leaders(files), [])

    def test_logs_that_begin_after_the_win(self):
        self.assertNotIn(("n2", None), self.leaders(drop(load("zookeeper-no-followers"), "", "16:17:13")))

    def test_an_older_version_shows_its_followers_in_another_line(self):
        files = load("zookeeper-early-death")
        self.assertEqual(self.leaders(without(files, "n3.log", "Peer state changed")), self.leaders(files))

    def test_a_winner_whose_successor_has_an_empty_log_never_led(self):
        files = load("kafka-healed-isolation")
        self.assertEqual(self.leaders(files), [])
        files["n1.log"] = files["n1.log"].replace("epochStartOffset=0", "epochStartOffset=3")
        self.assertEqual(self.leaders(files), [("n3", "n1")])

    def test_a_cluster_that_is_set_up_anew_has_had_a_leader(self):
        files = load("zookeeper-duration")
        anew = {name: text.replace("zxid: 0x200000000", "zxid: 0x100000000") for name, text in files.items()}
        self.assertNotEqual(anew, files)
        self.assertEqual(self.leaders(anew), self.leaders(files))


class Joins(TimelineTest):
    def test_a_member_that_joins_only_learns_who_leads(self):
        self.assertEqual(self.leaders(load("etcd-window-learner-joins")), [])

    def test_a_vote_shows_that_the_leader_was_elected_again(self):
        files = load("etcd-window-learner-joins")
        vote = ('{"level":"info","ts":"2027-01-02T00:26:42.000000Z","logger":"raft","msg":"abe01ca0eb6f85b3 '
                '[logterm: 0, index: 0, vote: 0] cast MsgVote for a5fe4b7000d91599 [logterm: 1, index: 9] '
                'at term 2"}\n')
        rest = drop(files, "", "00:26:42")["n4.log"]
        files["n4.log"] = files["n4.log"].removesuffix(rest) + vote + rest
        self.assertEqual(self.leaders(files), [("n1", "n1")])

    def test_an_old_message_is_no_election(self):
        self.assertEqual(self.leaders(drop(load("zookeeper-no-majority"), "", "23:47:14")), [("n3", None)])


class LateBeginnings(TimelineTest):
    def test_the_first_election_is_no_incident(self):
        self.assertEqual(self.leaders(drop(load("zookeeper-isolated"), "", "12:42:10")), [])
        self.assertEqual(self.leaders(drop(load("kafka-all-frozen"), "", "19:20:10"))[0], ("n3", "n2"))

    def test_leaders_that_wake_are_ordered_by_their_terms(self):
        for clock in "19:20:35", "19:21:00", "19:21:38":
            leaders = self.leaders(drop(load("kafka-all-frozen"), "", clock))
            self.assertEqual(leaders[-2:], [("n2", "n1"), ("n1", "n1")], clock)

    def test_a_leader_that_wakes_is_no_successor(self):
        self.assertEqual(self.leaders(drop(load("zookeeper-woken-leader"), "", "15:09:00")), [("n3", "n1")])
        self.assertEqual(self.leaders(drop(load("zookeeper-woken-then-killed"), "", "15:06:40"))[1:],
                         [("n2", "n1"), ("n1", None)])

    def test_a_leader_that_meets_a_newer_term_has_led_before(self):
        self.assertEqual(self.leaders(drop(load("vault-link-then-freeze"), "", "00:39:11")),
                         [("n1", "n3"), ("n3", "n3"), ("n3", "n1")])

    def test_a_leader_that_wakes_ends_no_outage(self):
        self.assertEqual(self.leaders(drop(load("mongodb-frozen-alone"), "", "16:21:06")), [("n2", "n2")])


if __name__ == "__main__":
    unittest.main()
