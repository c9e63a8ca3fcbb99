#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes that Patroni's new primary never received: test-lost-writes.py ELECTOR_CLI

Most cases edit the recording patroni-isolated, in which n1 was cut off at 19:32:52 and n3 was promoted at 19:33:22.
"""

import re
import unittest

from harness import DiagnosisTest, load

CUT_OFF = "Possibly. n1 kept leading while its successor was cut off from it."
DROPPED = "replication timeout"
REQUEST = "Request failed to n1"
RENEWAL = "Request to server|Failed to get list|DCS|emoting self"


def edit(without=None, **added):
    """Returns the recording without the lines that match, and with the lines "TIME TEXT" for each member."""
    files = {}
    for name, text in load("patroni-isolated").items():
        lines = [line for line in text.splitlines(True) if without is None or not re.search(without, line)]
        for line in added.get(name.removesuffix(".log"), []):
            line = f"2027-01-02 {line}\n"
            lines.insert(next(i for i, other in enumerate(lines) if other.startswith("2027") and other > line), line)
        files[name] = "".join(lines)
    del files["e9.log"]
    return files


class LostWrites(DiagnosisTest):
    def is_lost(self, files):
        incident, = self.diagnose(files)["incidents"]
        return (incident["lost_writes"] or "").startswith(CUT_OFF)

    def test_isolated_primary(self):
        self.assertIn(f"Lost writes: {CUT_OFF}", self.text(load("patroni-isolated")))

    def test_either_side_shows_the_cut(self):
        self.assertTrue(self.is_lost(edit(DROPPED)))
        self.assertTrue(self.is_lost(edit(REQUEST)))

    def test_only_a_replica_that_was_not_promoted_times_out(self):
        self.assertFalse(self.is_lost(edit(rf"{REQUEST}|\[13782\]")))

    def test_frozen_primary_accepts_no_writes(self):
        self.assertFalse(self.is_lost(edit(RENEWAL)))

    def test_successor_saw_the_orderly_stop(self):
        self.assertFalse(self.is_lost(
            edit(n3=["19:33:15.100 UTC [13780] LOG:  replication terminated by primary server"])))

    def test_synchronous_mode(self):
        chosen = "19:32:45,000 INFO: Assigning synchronous standby status to ['n3']"
        self.assertFalse(self.is_lost(edit(n1=[chosen])))
        self.assertFalse(self.is_lost(edit(n1=["19:32:45,000 INFO: Setting synchronous replication to 1 of 1 (n3)"])))
        for end in "Disabled synchronous replication", "Assigning synchronous standby status to []":
            with self.subTest(end):
                self.assertTrue(self.is_lost(edit(n1=[chosen, f"19:32:48,000 INFO: {end}"])))

    def test_synchronous_mode_protects_only_if_the_successor_was_a_standby(self):
        assigned, quorum = "Assigning synchronous standby status to", "Setting synchronous replication to"
        for line, is_lost in {
            f"{assigned} ['n2']": True, f"{assigned} n2": True, f"{assigned} ['*']": True, f"{assigned} None": True,
            f"{quorum} 1 of 1 (n2)": True, f"{quorum} 0 of 0 ()": True, f"{quorum} 1 of 1 (*)": True,
            f"{assigned} n3": False, f"{assigned} ['n3', 'n2']": False, f"{quorum} 1 of 2 (n2, n3)": False,
        }.items():
            with self.subTest(line):
                files = edit(n1=[f"19:32:44,000 INFO: {assigned} ['n3']", f"19:32:45,000 INFO: {line}"])
                self.assertEqual(self.is_lost(files), is_lost)

        # The successor's own line shows the mode, but not that the old leader had waited for it.
        self.assertTrue(self.is_lost(edit(n3=[f"19:33:34,000 INFO: {assigned} ['n2']"])))

    def test_an_operator_may_promote_the_standby_of_a_quorum_that_lags(self):
        manual = "19:33:22,600 INFO: Cleaning up failover key after acquiring leader lock..."
        for count, is_lost in ("1 of 2", True), ("2 of 2", False):
            with self.subTest(count):
                quorum = f"19:32:45,000 INFO: Setting synchronous replication to {count} (n2, n3)"
                self.assertEqual(self.is_lost(edit(n1=[quorum], n3=[manual])), is_lost)

    def test_a_rewind_discards_no_acknowledged_write_of_a_synchronous_pair(self):
        files = load("patroni-synchronous")
        self.assertNotIn("lost.", self.text(files).splitlines()[0])
        self.assertIsNone(self.diagnose(files)["incidents"][0]["lost_writes"])
        files["n3.log"] = files["n3.log"].replace("standby status to ['n1']", "standby status to ['n2']")
        self.assertIn("n3 rolled back", self.diagnose(files)["incidents"][0]["lost_writes"])

    def test_replication_had_timed_out_before_the_primary_failed(self):
        timeout = "19:32:45.000 UTC [13780] FATAL:  terminating walreceiver due to timeout"
        resumed = "19:32:47.000 UTC [13790] LOG:  started streaming WAL from primary at 0/5000000 on timeline 1"
        self.assertTrue(self.is_lost(edit(RENEWAL, n3=[timeout])))
        self.assertFalse(self.is_lost(edit(RENEWAL, n3=[timeout, resumed])))
        self.assertFalse(self.is_lost(edit(RENEWAL, n2=[timeout])))

    def test_former_primary_wakes_up_and_takes_the_free_lock(self):
        first, second = self.diagnose(load("patroni-stale-primary"))["incidents"]
        self.assertIsNone(first["lost_writes"])
        self.assertIn("n3 kept leading while its successor was cut off", second["lost_writes"])


if __name__ == "__main__":
    unittest.main()
