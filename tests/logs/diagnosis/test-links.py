#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Broken links in whole logs of real servers, against what was done to them: test-links.py ELECTOR_CLI"""

import itertools
import json
import random
import re
import unittest
from datetime import datetime

from harness import HERE, RECORDINGS, STAMP, DiagnosisTest, call, load, nonempty, read_recording, seek, size


def seconds(time):
    """Kubernetes logs no year."""
    return datetime.fromisoformat(f"{re.sub('^--', '2026-', time)[:23]}Z").timestamp()


def span(incident):
    return (seconds(incident["start"]) if incident["start"] else 0,
            seconds(incident["end"]) if incident["end"] else float("inf"))


def since(files, clock):
    """Drops the lines of each log before a time of day."""
    return {name: text[seek(text, clock):] for name, text in files.items()}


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

    def test_canceled_streams_show_no_partition(self):
        """The filter drops the lines of the leader's shutdown, but keeps those about its streams."""
        files = {name: "".join(re.findall(r"(?m)^.*became.*\n", text))
                 for name, text in read_recording("etcd-3.5").items()}
        (incident,) = [found for found in self.diagnose(files)["incidents"] if "T03:02:40" in (found["end"] or "")]
        self.assertNotEqual(incident["cause"], "partition")

    def test_a_sentinel_that_wakes_reports_no_new_failover(self):
        for clock in "11:33:43", "11:33:45":
            incidents = self.diagnose(since(load("sentinel-former-master-promoted"), clock))["incidents"]
            self.assertEqual([incident["old_leader"] for incident in incidents], ["n2", "n3"])

    def test_a_backlog_adds_no_failover(self):
        files = load("sentinel-former-master-promoted")
        late = re.sub(r"11:33:(45|5[12])\.\d+", "11:33:58.624", files["s1.log"])
        others = [], ["n1.log"], ["n2.log"], ["n3.log"], ["n1.log", "n2.log", "n3.log"], ["s2.log", "s3.log"]
        for s1, names in itertools.product((files["s1.log"], late), others):
            with self.subTest(names=names, is_late=s1 is late):
                incidents = self.diagnose({**{name: files[name] for name in names}, "s1.log": s1})["incidents"]
                self.assertEqual(len(incidents), 3)
                self.assertEqual(incidents[0]["old_leader"], incidents[2]["new_leader"])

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
    """Each incident of logs without their beginning must be a different one of the whole logs."""

    N_CUTS = {"quick": 1, "ci": 3, "release": 1000}[size.NAME]  # for each recording, of the seconds that have a line

    @staticmethod
    def agrees(incident, known, field):
        """A log without its beginning may name a member only by its id or address, which mostly ends in its number."""
        number = re.fullmatch(r"(?:n|192\.0\.2\.1|127\.0\.0\.1:\d+)?(\d)(?::\d+)?", incident[field] or "")
        return number is None or (known[field] or "").endswith(number[1])

    def find_added(self, whole, files):
        """Pairs each incident with one that overlaps it and shares a leader. A member that was away may also report
        an earlier change late: that has the same two leaders, and no duration."""
        status, output, _ = call(files, "--format=json")
        self.assertIn(status, (0, 1, 2))
        answer = json.loads(output) if output else {"incidents": []}
        unpaired, added = list(whole), []
        for incident in reversed(answer["incidents"]):
            start, end = span(incident)
            shared = [(known, sum(self.agrees(incident, known, field) for field in ("old_leader", "new_leader")))
                      for known in whole if known["system"] == incident["system"] and span(known)[0] - 1 <= end]
            pairs = [known for known, n in shared if n > 0 and start <= span(known)[1] + 1 and known in unpaired]
            if not pairs and incident["downtime_ms"] is None and (incident["old_leader"] or incident["new_leader"]):
                pairs = [known for known, n in shared if n == 2][-1:]
            if pairs and pairs[-1] in unpaired:
                unpaired.remove(pairs[-1])
            else:
                added.append(incident)
        return answer, added

    def check_dropping_the_beginning(self, name, files, whole):
        """The lines cannot decide three cases. No line may say that an election is the cluster's first. One member's
        complaint may be all that is left, because its peers have logged nothing since, as dead peers would. And without
        terms, nothing orders two frozen leaders whose wins are both dropped."""
        first_elections = {"zookeeper": "03:12:46", "patroni-dead-primary": "14:11:21"}
        clocks = sorted({stamp for text in files.values() for stamp in STAMP.findall(text)})
        if name == "zookeeper-all-frozen":
            clocks = [clock for clock in clocks if not "11:19:36" < clock < "11:20:36"]
        for clock in random.Random(name).sample(clocks, min(self.N_CUTS, len(clocks))):
            with self.subTest(f"{name} since {clock}"):
                answer, added = self.find_added(whole, since(files, clock))
                if clock == first_elections.get(name):
                    added = [incident for incident in added if incident["old_leader"]]
                if added and answer["left_out"]:
                    added = [incident for incident in added
                             if incident["new_leader"] or incident["downtime_ms"] or incident["cause"] != "unknown"]
                self.assertEqual([(incident["start"], incident["end"]) for incident in added], [])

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

    def check_dropping_a_log(self, name, files, whole, turn):
        # Only the log of Kafka's first leader shows that the winner before it never led. And it takes both other
        # sentinels to outvote one whose complaint is the last line.
        needed = {"kafka": ["n3.log"], "kafka-healed-isolation": ["n1.log"], "kafka-no-majority": ["n2.log"],
                  "sentinel-last-line-one-way": ["s1.log", "s3.log"]}
        for dropped in size.sample(files, turn):
            if name != "kubernetes" and dropped not in needed.get(name, []):
                with self.subTest(f"{name} without {dropped}"):
                    self.assert_adds_no_outage([span(incident) for incident in whole],
                                               {file: text for file, text in files.items() if file != dropped})

    def test_they_add_no_incident(self):
        recordings = {path.name: load(path.name) for path in (HERE / "reports/whole").iterdir()}
        recordings |= {path.parent.name: read_recording(path.parent.name) for path in RECORDINGS.glob("*/record.json")}
        for turn, (name, files) in enumerate(sorted(recordings.items())):
            whole = self.diagnose(files)["incidents"]
            self.check_dropping_the_beginning(name, files, whole)
            self.check_dropping_a_log(name, files, whole, turn)


if __name__ == "__main__":
    unittest.main()
