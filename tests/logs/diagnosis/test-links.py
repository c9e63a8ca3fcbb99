#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Broken links in whole logs of real servers, against what was done to them: test-links.py ELECTOR_CLI"""

import json
import re
import unittest
from datetime import datetime

from harness import HERE, RECORDINGS, DiagnosisTest, call, load, nonempty, read_recording, size

STAMP = re.compile(r"^.{0,40}?(\d\d:\d\d:\d\d)", re.M)


def seconds(time):
    return datetime.fromisoformat(f"{time[:23]}Z").timestamp()


def span(incident):
    return (seconds(incident["start"]) if incident["start"] else 0,
            seconds(incident["end"]) if incident["end"] else float("inf"))


def since(files, clock):
    """Drops the lines of each log before a time of day."""
    return {name: text[next((stamp.start() for stamp in STAMP.finditer(text) if stamp[1] >= clock), len(text)):]
            for name, text in files.items()}


class Links(DiagnosisTest):
    def test_a_minority_loses_no_leader(self):
        for name, state in (("etcd-no-majority", "n1 leads; n2 is down"),
                            ("etcd-window-follower-returns", "n3 leads"),
                            ("etcd-isolated", "n1 leads; n3 is cut off from n1 and n2"),
                            ("zookeeper-follower-isolated", "n3 leads; n1 is cut off from n2 and n3"),
                            ("sentinel-replica-isolated", "192.0.2.12:6379 is cut off from s1 and s3")):
            with self.subTest(name):
                answer = self.diagnose(load(name))
                self.assertEqual(answer["incidents"], [])
                self.assertIn(state, answer["clusters"][0]["final_state"])

    def test_without_the_other_end_nobody_is_cut_off(self):
        files = load("zookeeper-isolated")
        del files["n2.log"]
        self.assertEqual(self.diagnose(files)["incidents"], [])
        files["n3.log"] = files["n3.log"].removesuffix(since(files, "12:42:30")["n3.log"])
        answer = self.diagnose(files)
        self.assertEqual((answer["incidents"], [link["cut_off"] for link in answer["links"]]), ([], [False]))
        self.assertRegex(answer["clusters"][0]["final_state"], "2 is the last known leader; n1 cannot reach n?2")

    def test_the_complaint_that_takes_the_majority_dates_the_outage(self):
        incident = self.diagnose(load("vault-link-then-freeze"))["incidents"][0]
        self.assertTrue(4500 < incident["downtime_ms"] < 6500)
        self.assertNotIn("stall", [cause for entry in incident["ruled_out"] for cause in entry["causes"]])

    def test_a_leader_that_wakes_is_no_successor(self):
        incidents = self.diagnose(since(load("vault-link-then-freeze"), "00:39:22"))["incidents"]
        self.assertEqual([incident["new_leader"] for incident in incidents], ["n3", "n3", "n1"])

    def test_a_winner_without_followers_ends_no_outage(self):
        (incident,) = self.diagnose(load("zookeeper-62s-split"))["incidents"]
        self.assertAlmostEqual(incident["write_downtime_ms"], 61900, delta=2000)

    def test_a_successor_that_is_isolated_too(self):
        self.assertEqual(self.diagnose(load("vault-two-isolated"))["incidents"][1]["cause"], "partition")

    def test_one_sentinel_only_complains(self):
        answer = self.diagnose(load("sentinel-one-way"))
        self.assertEqual([incident["new_leader"] for incident in answer["incidents"]], ["n3"])
        self.assertIn("s2 cannot reach n3", answer["clusters"][0]["final_state"])

    def test_a_member_that_survives_a_fatal_error_is_not_down(self):
        answer = self.diagnose(load("zookeeper-unanswered"))
        self.assertEqual([entry["member"] for entry in answer["absences"]], ["n3"])
        self.assertNotIn(("member-died", "n1"), [(entry["kind"], entry["member"]) for entry in answer["warnings"]])

    def test_a_leader_that_survives_a_fatal_error_has_not_crashed(self):
        whole = load("zookeeper-write-error")
        for files in whole, {name: re.sub(".* - INFO .*\n", "", text) for name, text in whole.items()}:
            answer = self.diagnose(files)
            [incident] = answer["incidents"]
            self.assertEqual((incident["cause"], answer["absences"]), ("unknown", []))
            self.assertIn("File too large", incident["reason"])

    def test_frozen_and_dead_members_are_not_cut_off(self):
        for name in ("etcd-two-frozen", "kafka-resumed", "mongodb-silent", "mongodb-resumed", "sentinel-two-dead",
                     "zookeeper-frozen", "zookeeper-no-majority", "zookeeper-dead-follower", "zookeeper-unanswered"):
            self.assertEqual(self.diagnose(load(name))["links"], [], name)

    def test_each_link_of_a_recording_was_cut(self):
        n_links = 0
        for path in nonempty(sorted(RECORDINGS.glob("*/record.json"))):
            faults = json.loads(path.read_text())["faults"]
            for link in self.diagnose(read_recording(path.parent.name))["links"]:
                n_links += 1
                fault = [fault for fault in faults if fault["start"] <= seconds(link["start"])][-1]
                with self.subTest(f"{path.parent.name} {link['start']}"):
                    self.assertRegex(fault["kind"], "isolate|cluster-id")
                    self.assertIn(fault["targets"][0][-1], (link["from"][-1], link["to"][-1]))
        self.assertGreater(n_links, 30)


class FewerLines(DiagnosisTest):
    def assert_adds_no_outage(self, whole, files):
        """An incident with a duration must overlap a known one. Any other may be the late news of one. Without an old
        leader, it may also be the first election, or a member's own election of which no length is claimed."""
        status, output, _ = call(files, "--format=json")
        for incident in json.loads(output)["incidents"] if status == 0 else []:
            start, end = span(incident)
            if incident["old_leader"] is None and (incident["new_leader"] or incident["downtime_ms"] is None):
                continue
            self.assertTrue(any(first - 1 <= end and (start <= last + 1 or incident["downtime_ms"] is None)
                                for first, last in whole), (incident["start"], incident["end"]))

    def test_they_add_no_outage(self):
        recordings = {path.name: load(path.name) for path in (HERE / "reports/whole").iterdir()}
        recordings |= {path.parent.name: read_recording(path.parent.name) for path in RECORDINGS.glob("*/record.json")}
        for turn, (name, files) in enumerate(sorted(recordings.items())):
            if name == "kubernetes":  # Its lines have no year.
                continue
            whole = [span(incident) for incident in self.diagnose(files)["incidents"]]
            clocks = sorted({stamp for text in files.values() for stamp in STAMP.findall(text)})
            for clock in size.sample(clocks[::len(clocks) // 16 + 1], turn):
                with self.subTest(f"{name} since {clock}"):
                    self.assert_adds_no_outage(whole, since(files, clock))
            for dropped in size.sample(files, turn):
                with self.subTest(f"{name} without {dropped}"):
                    self.assert_adds_no_outage(whole, {file: text for file, text in files.items() if file != dropped})


if __name__ == "__main__":
    unittest.main()
