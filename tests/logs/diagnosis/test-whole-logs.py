#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Absences and outages in whole logs of real servers: test-whole-logs.py ELECTOR_CLI

Each folder of reports/whole has a truth.txt with what was done to the servers, from which the times here are taken.
"""

import os
import re
import unittest
from datetime import datetime
from pathlib import Path

from harness import DiagnosisTest, changes, load, read_recording

SYSTEMS = Path(os.environ["ELECTOR_DATADIR"], "systems")


def until(files, clock):
    """Cuts each log before its first line after a time of day."""
    def cut(text):
        stamps = re.finditer(r"^.{0,30}?(\d\d:\d\d:\d\d)", text, re.M)
        return text[:next((stamp.start() for stamp in stamps if stamp[1] > clock), None)]
    return {name: cut(text) for name, text in files.items()}


def without(files, words):
    return {name: "".join(line for line in text.splitlines(True) if words not in line) for name, text in files.items()}


def absences(answer):
    return [(entry["member"], entry["start"][11:19], entry["end"] and entry["end"][11:19])
            for entry in answer["absences"]]


def warnings(answer):
    return [f"{entry['kind']} {entry['member']}" for entry in answer["warnings"]]


def ruled_out(incident):
    return {cause for entry in incident["ruled_out"] for cause in entry["causes"]}


class Processes(DiagnosisTest):
    def test_the_lines_of_an_unclean_start_are_one_process(self):
        answer = self.diagnose(load("mongodb-two-kills"))
        self.assertEqual(absences(answer), [("n3", "14:04:00", "14:04:02"), ("n3", "14:04:22", "14:04:25")])
        self.assertNotIn("restart-loop n3", warnings(answer))

    def test_a_recovery_and_a_rewind_are_one_start(self):
        for files in load("patroni-restart"), without(load("patroni-restart"), "thread_pool_size"):
            answer = self.diagnose(files)
            self.assertEqual(absences(answer), [("n1", "14:13:16", "14:14:06")])
            self.assertEqual(warnings(answer), [])
        answer = self.diagnose(read_recording("patroni-lag"))  # n3 was killed twice, and its database once more.
        self.assertEqual([entry["member"] for entry in answer["absences"]], ["n2", "n3", "n3", "n3"])

    def test_reading_the_lock_does_not_show_that_its_holder_lives(self):
        answer = self.diagnose(load("patroni-dead-primary"))
        self.assertEqual(absences(answer), [("n2", "14:11:43", None)])
        self.assertEqual(changes(answer), [("n2", "n3", "crash")])
        self.assertEqual(warnings(answer), ["member-stopped n2"])
        self.assertAlmostEqual(answer["incidents"][0]["downtime_ms"], 22400, delta=500)

    def test_a_leader_that_refuses_its_replicas_is_not_said_to_lead(self):
        answer = self.diagnose(until(load("patroni-dead-primary"), "14:12:00"))
        self.assertIn("n2 is the last known leader", answer["clusters"][0]["final_state"])

    def test_the_first_line_of_a_slow_start_ends_the_absence(self):
        files = load("mongodb-slow-start")
        files["n1.log"], n = re.subn(r"T13:48:58(.*Shuffling initializers)", r"T13:48:52\1", files["n1.log"])
        self.assertEqual((n, absences(self.diagnose(files))[0]), (1, ("n1", "13:48:50", "13:48:52")))

    def test_a_member_that_dies_while_it_starts_is_lost(self):
        answer = self.diagnose(load("zookeeper-killed-starting"))
        self.assertIn("n1 is down; contact with n2 is lost", answer["clusters"][0]["final_state"])

    def test_a_second_process_with_several_lines_is_no_restart(self):
        files = load("patroni-dead-primary")
        files["n1.log"] += "".join(f"2026-12-31 14:12:55,000 {text}\n" for text in (
            "INFO: Patroni global thread_pool_size = 5",
            "INFO: No PostgreSQL configuration items changed, nothing to reload.",
            "CRITICAL: Can't start; there is already a node named 'n1' running"))
        self.assertEqual([entry[0] for entry in absences(self.diagnose(files))], ["n2"])

    def test_a_death_soon_after_the_start(self):
        for files in load("zookeeper-early-death"), without(load("zookeeper-early-death"), "Connection broken"):
            (absence,) = (entry for entry in self.diagnose(files)["absences"] if entry["member"] == "n3")
            start, end = (datetime.fromisoformat(absence[key][:23]) for key in ("start", "end"))
            self.assertAlmostEqual((end - start).total_seconds(), 63, delta=3)  # Java logs 2 s after its start.

    def test_a_dropped_follower_is_lost_but_not_down(self):
        files = load("zookeeper-dead-follower")
        for logs in files, {"n3.log": files["n3.log"]}:
            answer = self.diagnose(logs)
            self.assertEqual(absences(answer), [])
            self.assertRegex(answer["warnings"][0]["text"], "^Contact with n?1 was lost")
            self.assertRegex(answer["clusters"][0]["final_state"], "n3 leads; contact with n?1 is lost")

    def test_a_dropped_follower_that_logs_on_is_not_lost(self):
        files = load("zookeeper-dead-follower")
        files["n1.log"] += "2026-12-31 13:55:50,000 [myid:1] - INFO  [SyncThread:1:FileTxnLog@285] - Creating log.1\n"
        self.assertEqual(warnings(self.diagnose(files)), [])


class Outages(DiagnosisTest):
    def test_a_leader_that_is_down_has_ended_its_tenure(self):
        answer = self.diagnose(load("zookeeper-last-outage"))
        self.assertEqual(changes(answer), [("n3", None, "quorum-loss")])
        self.assertEqual(answer["incidents"][0]["contributing_causes"], ["crash"])
        self.assertEqual(warnings(answer), ["member-stopped n1", "member-stopped n3"])

    def test_also_before_any_member_has_timed_out(self):
        answer = self.diagnose(until(load("mongodb-slow-start"), "13:49:08"))
        self.assertEqual(changes(answer), [("n1", "n2", "shutdown"), ("n2", None, "quorum-loss")])
        self.assertEqual(answer["incidents"][1]["contributing_causes"], ["crash"])

    def test_a_member_that_does_not_listen_yet_is_not_dead(self):
        for clock in "13:49:08", "13:49:19":
            self.assertEqual(absences(self.diagnose(until(load("mongodb-slow-start"), clock))),
                             [("n1", "13:48:50", "13:48:58"), ("n2", "13:49:02", None)])

    def test_a_read_timeout_has_waited(self):
        files = load("zookeeper-frozen")
        answer = self.diagnose(files)
        (incident,) = answer["incidents"]
        self.assertAlmostEqual(incident["downtime_ms"], 11000, delta=1000)
        self.assertEqual((incident["cause"], incident["downtime_bound"], absences(answer)), ("stall", "about", []))

    def test_the_timeout_counts_ticks(self):
        files = load("zookeeper-frozen")
        shorter = {name: text.replace("tickTime set to 2000", "tickTime set to 1000") for name, text in files.items()}
        self.assertAlmostEqual(self.diagnose(shorter)["incidents"][0]["downtime_ms"], 6100, delta=100)
        self.assertIn(self.diagnose(without(files, "tickTime"))["incidents"][0]["downtime_bound"], (None, "at-least"))

    def test_a_missing_majority_rules_out_nothing_about_the_leader(self):
        answer = self.diagnose(load("mongodb-frozen"))
        self.assertFalse(ruled_out(answer["incidents"][0]) & {"stall", "crash", "shutdown"})
        self.assertEqual([entry[0] for entry in absences(answer)], ["n2"])

    def test_the_only_peer_of_a_frozen_leader_is_not_disruptive(self):
        incident = self.diagnose(load("mongodb-frozen-alone"))["incidents"][1]
        self.assertEqual(incident["cause"], "stall")

    def test_a_winner_without_followers_accepts_no_writes(self):
        self.assertGreater(self.diagnose(load("zookeeper-no-followers"))["incidents"][0]["downtime_ms"], 20000)

    def test_a_member_that_is_starting_gives_no_vote(self):
        files = load("mongodb-slow-start")
        incident = self.diagnose(files)["incidents"][1]
        self.assertEqual((incident["cause"], incident["contributing_causes"]), ("crash", ["quorum-loss"]))
        self.assertIn("waited 19 s for a majority, because these members were down: n1 (still starting)",
                      self.text(files))

    def test_a_step_down_rejects_writes_while_it_waits(self):
        files = load("mongodb-step-down")
        first, second = (incident["write_downtime_ms"] for incident in self.diagnose(files)["incidents"])
        self.assertLess(first, 500)
        self.assertAlmostEqual(second, 9500, delta=300)
        text = self.text(files)
        self.assertEqual(re.findall("no writes for [^\n(]*s", text),
                         ["no writes for at least 9.3 s", "no writes for 10 s"])

    def test_a_slow_setup_is_no_incident_and_a_wide_timeout_no_measure(self):
        answer = self.diagnose(load("vault-slow-setup"))
        self.assertEqual((changes(answer), warnings(answer)), ([("n1", "n2", "crash")], ["member-stopped n1"]))
        self.assertEqual(answer["incidents"][0]["downtime_bound"], "at-least")  # The lines give 6.7 of 10.7 s.

    def test_falling_back_on_a_dead_leader_does_not_end_the_outage(self):
        answer = self.diagnose(load("kafka-no-majority"))
        self.assertAlmostEqual(answer["incidents"][-1]["downtime_ms"], 25400, delta=1000)
        self.assertNotIn("failing-elections n3", warnings(answer))

    def test_voters_in_hexadecimal(self):
        files = load("etcd-hex-voters")
        digits = {name: re.sub(r"\b7105\w{12}\b", lambda id: re.sub("[a-f]", "9", id[0]), text)
                  for name, text in files.items()}
        for logs in files, digits:
            self.assertIn("3 voting members", self.text(logs))
            self.assertEqual(self.diagnose(logs)["members"], ["n1", "n2", "n3"])


class Quorum(DiagnosisTest):
    def test_a_missing_majority_is_an_outage(self):
        for name, start, seconds, bound, absent in (
                ("zookeeper-frozen-leader", "00:05:26", 20.3, "at-least", "Bring back n1 or n3"),
                ("zookeeper-no-majority", "23:47:21", 6.4, "at-least", "Bring back n1 or n3"),
                ("zookeeper-duration", "00:17:20", 40.2, "at-least", "n1 or n2"),
                ("mongodb-resumed", "00:17:08", 40, "about", "n1 or n2"),
                ("kafka-resumed", "00:10:58", 30.6, "about", "n1 or n3"),
                ("etcd-two-frozen", "12:36:18", 7, "about", "n2 or n3")):
            with self.subTest(name):
                answer = self.diagnose(load(name))
                (incident,) = answer["incidents"]
                self.assertEqual((incident["start"][11:19], incident["downtime_bound"]), (start, bound))
                self.assertAlmostEqual(incident["downtime_ms"] / 1000, seconds, delta=1)
                self.assertIn(absent, incident["advice"][0]["text"])
                self.assertNotIn("failing-elections", " ".join(warnings(answer)))

    def test_a_lower_bound_allows_for_the_last_heartbeat(self):
        (incident,) = self.diagnose(load("mongodb-frozen-leader"))["incidents"]
        self.assertEqual(incident["downtime_bound"], "at-least")
        self.assertTrue(30000 <= incident["downtime_ms"] <= 32000)  # The leader was frozen for 32 s.

    def test_a_lower_bound_allows_for_a_heartbeat_that_is_not_logged(self):
        for files, frozen in ((load("zookeeper-frozen-leader"), "00:05:26.234"),
                              (until(load("kafka-resumed"), "00:11:20"), "00:10:58.730")):
            last = max(re.findall(r"^\S+ (\d\d:\d\d:\d\d,\d+)", "\n".join(files.values()), re.M))
            truth = datetime.strptime(last, "%H:%M:%S,%f") - datetime.strptime(frozen, "%H:%M:%S.%f")
            (incident,) = self.diagnose(files)["incidents"]
            self.assertEqual(incident["downtime_bound"], "at-least")
            self.assertTrue(0.85 <= incident["downtime_ms"] / 1000 / truth.total_seconds() <= 1)

    def test_kafka_fetches_at_the_same_interval_with_any_timeout(self):
        def downtime(timeout):
            files = {name: re.sub(r"(fetchTimeoutMs=|fetch\.timeout\.ms = )2000", rf"\g<1>{timeout}", text)
                     for name, text in until(load("kafka-resumed"), "00:11:20").items()}
            return self.diagnose(files)["incidents"][0]["downtime_ms"]
        self.assertEqual(downtime(2000) - downtime(1800), 200)  # A much shorter one contradicts the timestamps.

    def test_the_frozen_leader_is_blamed(self):
        (incident,) = self.diagnose(load("kafka-resumed"))["incidents"]
        self.assertEqual((incident["cause"], incident["culprits"]), ("stall", ["n3"]))

    def test_a_leader_that_goes_on_has_not_crashed(self):
        self.assertIn("crash", ruled_out(self.diagnose(load("mongodb-resumed"))["incidents"][0]))
        self.assertIn("At the end, n1 leads", self.text(load("mongodb-resumed")))

    def test_without_the_timeout_it_lasts_from_the_complaint(self):
        (incident,) = self.diagnose(without(load("zookeeper-frozen-leader"), "syncLimit"))["incidents"]
        self.assertEqual((round(incident["downtime_ms"] / 1000), incident["downtime_bound"]), (13, "at-least"))

    def test_refusals_stand_for_the_log_of_a_dead_member(self):
        files = load("mongodb-resumed")
        del files["n2.log"]
        self.assertAlmostEqual(self.diagnose(files)["incidents"][0]["downtime_ms"], 40000, delta=1000)

    def test_one_follower_that_is_cut_off_is_no_outage(self):
        for name in "etcd-isolated", "zookeeper-isolated", "mongodb-silent":
            self.assertEqual(self.diagnose(load(name))["incidents"], [])
            for file, text in load(name).items():
                for incident in self.diagnose({file: text})["incidents"]:
                    self.assertEqual((incident["cause"], incident["downtime_ms"]), ("unknown", None))

    def test_contact_with_a_frozen_follower_is_lost(self):
        self.assertIn("contact with n2 is lost. Check that n2 runs and is reachable.",
                      self.text(load("mongodb-silent")))
        self.assertIn("contact with n3 is lost", self.text(load("etcd-two-frozen")))


class Text(DiagnosisTest):
    def test_a_sum_of_lower_bounds_is_a_lower_bound(self):
        files = load("mongodb-two-kills")
        for name, start in until(files, "14:03:55").items():
            files[name] += files[name][len(start):].replace("T14:04", "T14:05").replace("T14:03", "T14:04")
        self.assertRegex(self.text(files), r"n3 crashed 4 times, for at least ")

    def test_absences_have_their_times(self):
        self.assertIn("n3 crashed twice: down from 14:04:00 for at least 2.0 s, and from 14:04:22 for at least 2.8 s.",
                      self.text(load("mongodb-two-kills")))

    def test_a_frozen_witness_dates_no_absence(self):
        self.assertIn("n1 was down once: since 13:07:27.\n  n2 was down once: since 13:07:54 at the latest.",
                      self.text(load("zookeeper-frozen-witness")))

    def test_one_dead_member_gets_one_warning(self):
        for name, member, n_in_json in ("mongodb-frozen", "n2", 2), ("mongodb-two-kills", "n3", 2):
            self.assertEqual(len(warnings(self.diagnose(load(name)))), n_in_json)
            (warning,) = re.findall(r"^  \S.*", self.text(load(name), "--all").partition("\nWarnings\n")[2], re.M)
            self.assertIn(f"process of {member} ended", warning)
            self.assertEqual("still down" in warning, name == "mongodb-frozen")

    def test_each_dead_sentinel_is_named(self):
        self.assertRegex(self.text(load("sentinel-two-dead")), "does not answer: 127.0.0.1 27122; .* 127.0.0.1 27121")

    def test_the_parts_of_an_outage_are_in_order(self):
        for name in "zookeeper-last-outage", "zookeeper-early-death", "mongodb-slow-start":
            self.assertEqual(re.findall(r"^  Likely \w+: ([\w ]+)", self.text(load(name)), re.M)[-2:],
                             ["crash", "quorum loss"])


class Declarations(DiagnosisTest):
    def test_without_them_each_start_pattern_is_logged_once(self):
        files = load("mongodb-two-kills")
        files["m.format"] = re.sub(r"Proves=.*\n", "", (SYSTEMS / "mongodb.format").read_text())
        self.assertEqual(len(self.diagnose(files, "--format-file=m.format", "n1.log", "n3.log")["absences"]), 4)

    def test_errors(self):
        for event, value, message in (("start", "ready;alive", "Proves cannot be “alive”"),
                                      ("stop", "new-process", "only the event “start”"),
                                      ("none", "peer-alive", "cannot prove anything")):
            files = {"a.log": "toy\n", "t.format": f"[Format]\nName=Toy\n[a]\nProves={value}\nEvent={event}\n"
                                                   "Contains=toy\nMatch=toy\n"}
            self.assertIn(message, self.refusal(files, "--format-file=t.format", "a.log").partition("t.format:4: ")[2])


if __name__ == "__main__":
    unittest.main()
