#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lost writes, second leaders and blocked failovers in whole logs of Redis: test-sentinel.py ELECTOR_CLI

Each folder of reports/sentinel-7 and reports/sentinel-8 has a truth.txt with what was done to the servers.
"""

import lzma
import unittest

import harness
from harness import HERE, DiagnosisTest, changes, nonempty, read_recording


def load(name, members="*", version=8):
    return {path.stem: lzma.decompress(path.read_bytes()).decode()
            for path in nonempty(sorted((HERE / f"reports/sentinel-{version}" / name).glob(f"{members}.log.xz")))}


def second_leaders(answer):
    return [(entry["member"], entry["start"][14:19], entry["end"][14:19]) for entry in answer["second_leaders"]]


class Sentinel(DiagnosisTest):
    def incident(self, name):
        incident, = self.diagnose(load(name))["incidents"]
        return incident

    def test_master_comes_back_empty(self):
        self.assertIn("Lost writes: n1 came back empty", self.text(load("empty")))
        self.assertIn("Replication ID mismatch", self.text(load("empty"), "--all"))

    def test_master_comes_back_with_an_older_snapshot(self):
        self.assertIn("Possibly. n1 came back with an older snapshot", self.text(load("snapshot")))

    def test_snapshot_from_before_the_first_replica(self):
        self.assertIn("n1 came back with an older snapshot", self.incident("stale-snapshot")["lost_writes"])

    def test_snapshot_is_current_only_if_saved_at_the_exit(self):
        files = load("shutdown-nosave", version=7)
        answer = self.diagnose(files)
        self.assertIn("n1 came back with an older snapshot", answer["incidents"][0]["lost_writes"])
        self.assertEqual(answer["second_leaders"], [])

        # Before Redis 7, the ids also differ after a restart from a current snapshot.
        line = next(line for line in files["n1.log"].splitlines(True) if "User requested shutdown" in line)
        saved = line.replace("User requested shutdown...", "DB saved on disk")
        files["n1.log"] = files["n1.log"].replace(line, line + saved)
        self.assertIsNone(self.diagnose(files)["incidents"][0]["lost_writes"])

    def test_only_a_finished_save_keeps_the_data(self):
        files = harness.load("redis-killed-while-saving")
        saving = "Saving the final RDB snapshot before exiting.\n"
        saved = "13459:M 02 Jan 2027 19:04:54.000 * DB saved on disk\n"
        failed = "13459:M 02 Jan 2027 19:04:53.700 # Error trying to save the DB, can't exit.\n"
        for added, is_lost in ("", True), (saved, False), (saved.replace(":M", ":C"), True), (failed + saved, True):
            with self.subTest(added):
                answer = self.diagnose({**files, "n1.log": files["n1.log"].replace(saving, saving + added)})
                self.assertEqual("older snapshot" in (answer["incidents"][0]["lost_writes"] or ""), is_lost)

    def test_no_lost_writes_with_saved_data_or_after_an_ordinary_failover(self):
        for name in "aof", "saved", "kill":
            with self.subTest(name):
                self.assertIsNone(self.incident(name)["lost_writes"])

    def test_requested_failover_leaves_a_second_leader(self):
        self.assertIn("n1 was a second leader for 11 s. Any writes that it accepted then may be lost.",
                      self.text(load("failover")))
        self.assertIn("n1 remained a leader", self.incident("failover")["lost_writes"])
        self.assertIsNone(self.incident("failover")["downtime_ms"])

    def test_sentinels_alone_show_the_second_leader(self):
        self.assertEqual(second_leaders(self.diagnose(load("failover", "s?"))), [("127.0.0.1:21101", "16:17", "16:28")])

    def test_frozen_master_is_second_for_an_unknown_part_of_the_time(self):
        self.assertIn("n1 was a second leader for at most 18 s.", self.text(load("freeze")))

    def test_isolated_master_stays_a_second_leader(self):
        files = load("two-masters")
        for missing in None, "n1.log", "s1.log":
            with self.subTest(missing):
                answer = self.diagnose({name: text for name, text in files.items() if name != missing})
                self.assertEqual([(entry["member"], entry["end"]) for entry in answer["second_leaders"]],
                                 [("192.0.2.11:6379", None)])
                self.assertIn("remained a leader", answer["incidents"][0]["lost_writes"])

    def test_isolated_master_is_second_until_it_is_demoted(self):
        second, = self.diagnose(load("isolate-heal", version=7))["second_leaders"]
        self.assertIsNotNone(second["end"])

    def test_dead_or_frozen_master_is_no_second_leader(self):
        for name in "isolate-kill", "host-freeze":
            with self.subTest(name):
                files = load(name, version=7)
                files["n1.log"] += "99:C 02 Jan 2027 11:16:50.000 * DB saved on disk\n"
                answer = self.diagnose(files)
                self.assertEqual(answer["second_leaders"], [])
                self.assertIn("If it is still running, it is a second leader", answer["incidents"][0]["lost_writes"])

    def test_refusal_shows_that_a_master_without_a_log_has_ended(self):
        files = load("kill", "[ns][23]")
        files = {name: "".join(line for line in text.splitlines(True) if " 12:47:" not in line)
                 for name, text in files.items()}
        self.assertIsNone(self.diagnose(files)["incidents"][0]["lost_writes"])

    def test_master_that_one_sentinel_still_reaches_is_second(self):
        answer = self.diagnose(harness.load("sentinel-blocked-port"))
        self.assertEqual([(entry["member"], entry["end"] is None) for entry in answer["second_leaders"]],
                         [("n1", False), ("n2", True)])
        self.assertIn("n2 remained a leader", answer["incidents"][1]["lost_writes"])

    def test_sentinel_that_could_not_yet_miss_the_master_is_no_witness(self):
        files = harness.load("sentinel-blocked-port")
        tilt = "2269:X 02 Jan 2027 00:32:40.000 # +tilt #tilt mode entered\n"
        epoch = "2269:X 02 Jan 2027 00:33:02.376 # +new-epoch"
        missed = ("2269:X 02 Jan 2027 00:33:08.000 # "
                  "+sdown slave 192.0.2.12:6379 192.0.2.12 6379 @ main 192.0.2.11 6379\n")
        for case, name, text in [("paused", "s2.log", files["s2.log"].replace(epoch, tilt + epoch)),
                                 ("longer timeout", "s2.log", files["s2.log"] + missed),
                                 ("quick failover", "s1.log", files["s1.log"].replace("+tilt", "+other"))]:
            with self.subTest(case):
                answer = self.diagnose({**files, name: text})
                self.assertEqual([entry["member"] for entry in answer["second_leaders"]], ["n1"])
                self.assertIn("No line shows that n2 has stopped", answer["incidents"][1]["lost_writes"])

    def test_master_that_loses_a_replica_after_the_promotion_is_second(self):
        files = harness.load("sentinel-blocked-port")
        del files["s2.log"]
        files["n2.log"] += "2270:M 02 Jan 2027 00:33:02.975 * Connection with replica 192.0.2.13:6379 lost.\n"
        last = self.diagnose(files)["second_leaders"][-1]
        self.assertEqual((last["member"], last["end"]), ("n2", None))

    def test_interrupted_failover_is_no_leader_change(self):
        answer = self.diagnose(load("interrupted"))
        self.assertEqual(changes(answer), [("n1", "n2", "transfer")])
        self.assertLess(answer["incidents"][0]["downtime_ms"] or 0, 1000)
        self.assertIn(("n3", "03:41", "04:25"), second_leaders(answer))

    def test_abandoned_request_does_not_explain_a_later_crash(self):
        self.assertEqual(changes(self.diagnose(load("abandoned"))), [("n1", "n3", "crash")])

    def test_abort_after_the_master_is_back_is_no_second_loss(self):
        self.assertEqual(changes(self.diagnose(load("split-vote"))), [("n1", "n1", "crash")])

    def test_minority_of_sentinels_cannot_fail_over(self):
        for name, downtime in ("minority-kill", 20424), ("minority-freeze", 15699):
            with self.subTest(name):
                self.assertEqual(self.incident(name)["downtime_ms"], downtime)
                self.assertEqual(self.incident(name)["failover_blocked"],
                                 "s1 reached only 1 of 3 monitors, itself included, and a failover needs 2.")
        self.assertIsNone(self.incident("freeze")["failover_blocked"])

    def test_sentinels_that_cannot_agree_leave_an_outage(self):
        incident = self.incident("link-freeze")
        self.assertEqual((incident["new_leader"], incident["downtime_bound"], incident["downtime_ms"]),
                         (incident["old_leader"], "at-least", 25063))
        self.assertIn("s3 reached only 1 of 3 monitors", incident["failover_blocked"])

    def test_no_outage_while_a_sentinel_may_see_the_master(self):
        for members in "*", "?[23]":
            with self.subTest(members):
                self.assertEqual(changes(self.diagnose(load("all-links", members, version=7))), [])

    def test_isolated_sentinel_is_no_outage(self):
        files = load("minority-freeze")
        report = next(line for line in files["s1.log"].splitlines(True) if "+sdown sentinel" in line)
        for name in "s2.log", "s3.log":
            files[name] += files[name].partition(":")[0] + report[report.index(":"):].replace("24045", "24044")
        self.assertEqual(changes(self.diagnose(files)), [])
        self.assertEqual(changes(self.diagnose(load("minority-freeze", "?1"))), [])

    def test_isolated_sentinel_does_not_date_a_later_outage(self):
        incident, = self.diagnose(load("isolate-freeze", version=7))["incidents"]
        self.assertTrue(13000 < incident["downtime_ms"] < 20000, incident["downtime_ms"])

    def test_each_kind_of_exit_precedes_its_own_times(self):
        self.assertIn("n1 crashed once: down for an unknown time before 03:17:13; "
                      "then it was stopped once: down from 03:18:05 for 12 s.", self.text(read_recording("sentinel")))

    def test_each_warning_has_its_own_times(self):
        self.assertIn("s1 reported a problem (1 line at 00:03:48).", self.text(load("interrupted")))


if __name__ == "__main__":
    unittest.main()
