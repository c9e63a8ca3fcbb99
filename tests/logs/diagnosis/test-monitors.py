#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""How many sentinels answer, and how many a failover needs: test-monitors.py ELECTOR_CLI

The oracle is Sentinel's rule: a failover needs a majority of all known sentinels, and at least the quorum.
"""

import itertools
import unittest

from harness import DiagnosisTest, load, read_made_up

MASTER = "cache 192.0.2.1 6379"


def sentinel(event, number, name=None):
    return f"# {event} sentinel {str(name or number) * 40} 192.0.2.{number} 26379 @ {MASTER}"


def replica(event, number):
    return f"# {event} slave 192.0.2.{number}:6379 192.0.2.{number} 6379 @ {MASTER}"


def log(*rows):
    """Returns a sentinel's log with these (second, message) lines."""
    return "".join(f"701:X 06 May 2026 10:{second // 60:02}:{second % 60:02}.000 {message}\n"
                   for second, message in sorted(rows, key=lambda row: row[0]))


def start(own, n, quorum=2):
    return [(0, f"# Sentinel ID is {str(own) * 40}"), (0, f"# +monitor master {MASTER} quorum {quorum}"),
            (1, replica("+slave", 2)), (1, replica("+slave", 3)),
            *((2, sentinel("+sentinel", other)) for other in range(1, n + 1) if other != own)]


def blocked(n, quorum, absent, *more):
    """Sentinel 1 of n misses the master and some sentinels, and is not elected."""
    return {"s1.log": log(*start(1, n, quorum), *((300, sentinel("+sdown", other)) for other in absent),
                          (300, f"# +sdown master {MASTER}"), (301, f"# +try-failover master {MASTER}"),
                          (311, f"# -failover-abort-not-elected master {MASTER}"), *more)}


class Monitors(DiagnosisTest):
    def action(self, files):
        return self.text(files).splitlines()[2]

    def test_two_of_four_answer(self):
        text = self.text(read_made_up("four-sentinels"))
        self.assertIn("Only 2 of 4 monitors answer, and a failover needs 3. "
                      "Start or reconnect the monitor at 192.0.2.2:26379 or 192.0.2.4:26379.", text.splitlines()[2])
        self.assertNotIn("remove what blocked it", text)

    def test_the_quorum_may_exceed_a_majority(self):
        self.assertIn("Only 2 of 3 monitors answer, and a failover needs 3. "
                      "Start or reconnect the monitor at 127.0.0.1:27121.", self.action(load("sentinel-quorum-of-all")))

    def test_the_count_follows_the_rule(self):
        for n, quorum, n_absent in itertools.product((4, 5), (2, 4), (1, 2, 3)):
            with self.subTest(n=n, quorum=quorum, absent=n_absent):
                action = self.action(blocked(n, quorum, range(2, 2 + n_absent)))
                needed, answering = max(n // 2 + 1, quorum), n - n_absent
                self.assertEqual(f"Only {answering} of {n} monitors" in action, answering < needed)
                self.assertEqual(f"a failover needs {needed}." in action, answering < needed)
                self.assertEqual(f"reconnect {needed - answering} of these" in action, needed - answering > 1)

    def test_a_sentinel_that_is_back_needs_no_start(self):
        for back in sentinel("-sdown", 2), sentinel("+sentinel", 2, name=9):
            with self.subTest(back):
                files = blocked(4, 2, (2, 3), (320, back))
                self.assertNotIn("reconnect", self.action(files))
                self.assertIn("s1 reached only 2 of 4", self.diagnose(files)["incidents"][0]["failover_blocked"])

    def test_a_reset_forgets_the_sentinels(self):
        files = blocked(5, 2, (2, 3), (100, sentinel("+sentinel", 2)), (100, sentinel("+sentinel", 3)))
        self.assertIn("Only 1 of 3 monitors answers", self.action(files))
        files = blocked(3, 2, (4,), (50, sentinel("+sdown", 2)), (50, sentinel("+sdown", 3)),
                        (99, f"# +reset-master master {MASTER}"), (200, sentinel("+sentinel", 4)),
                        (200, sentinel("+sentinel", 5)))
        self.assertNotIn("reconnect", self.action(files))

    def test_a_configuration_file_may_name_further_sentinels(self):
        for found in [], [(200, sentinel("+sentinel", 2))]:
            with self.subTest(found):
                self.assertNotIn("reconnect", self.text(blocked(1, 2, (2,), *found)))
        self.assertIn("Only 1 of 2 monitors answers", self.action(blocked(2, 2, (2,))))

    def test_one_sentinel_is_not_most(self):
        self.assertNotIn("contact with", self.action({"s2.log": load("sentinel-replica-isolated")["s2.log"]}))

    def test_without_their_discovery_the_number_is_unknown(self):
        files = blocked(4, 2, (2, 3))
        files["s1.log"] = "".join(line for line in files["s1.log"].splitlines(True) if "+sentinel" not in line)
        self.assertNotIn(" of 3 monitors", self.text(files))
        self.assertIn("the monitors that do not answer s1: 192.0.2.2:26379, 192.0.2.3:26379.", self.action(files))

    def test_an_older_cut_does_not_hide_a_dead_replica(self):
        cut = {f"s{own}.log": start(own, 3) for own in (1, 2, 3)}
        cut["s2.log"] += [(60, replica("+sdown", 3)), (60, sentinel("+sdown", 3))]
        cut["s3.log"] += [(60, sentinel("+sdown", 2)), (61, replica("+sdown", 2))]
        lost = "contact with 192.0.2.3:6379 is lost"
        self.assertNotIn(lost, self.action({name: log(*rows) for name, rows in cut.items()}))
        for name in "s1.log", "s3.log":
            cut[name].append((180, replica("+sdown", 3)))
        self.assertIn(lost, self.action({name: log(*rows) for name, rows in cut.items()}))


if __name__ == "__main__":
    unittest.main()
