#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Scores the diagnosis of recorded real clusters against what was done to them: test-recordings.py ELECTOR_CLI"""

import json
import subprocess
import sys
import unittest

from harness import CLI, HERE, RECORDINGS, DiagnosisTest, nonempty, read_recording

sys.path.insert(0, str(HERE.parent / "servers"))
import scorer  # noqa: E402

# Redis logs nothing that tells a frozen master from an isolated one.
# Nor does a restart after the election tell a killed leader from a frozen one. A Kubernetes lease has no other
# witness, and the thinned logs of Patroni, Redis and ZooKeeper lack the lines about refused connections.
UNKNOWN_FAULTS = {"sentinel": 3, "kubernetes": 1, "patroni": 1, "zookeeper": 2}


class Recordings(DiagnosisTest):
    def test_causes_and_evidence(self):
        folders = [path for path in sorted(RECORDINGS.iterdir()) if path.is_dir()]
        self.assertGreater(len(folders), 7)
        for folder in folders:
            with self.subTest(folder.name):
                files = read_recording(folder.name)
                recording = json.loads((folder / "record.json").read_text())
                answer = self.diagnose(files)
                result = scorer.score(recording, answer)
                self.assertEqual(result.counts["right"] + result.counts["unknown"], len(recording["faults"]),
                                 result.findings)
                self.assertLessEqual(result.counts["unknown"], UNKNOWN_FAULTS.get(folder.name, 0), result.findings)
                self.assertEqual((result.counts["clock shifts"], result.counts["violations"]), (0, 0))
                for entry in answer["incidents"] + answer["warnings"] + answer["violations"]:
                    self.assertTrue(entry["evidence"])
                    for quote in entry["evidence"]:
                        self.assertIn(quote["text"], files[quote["file"]].split("\n")[quote["line"] - 1])

    def test_lower_layer_is_linked(self):
        answer = self.diagnose(read_recording("kubernetes"))
        linked = [incident["underlying"] for incident in answer["incidents"] if incident["underlying"]]
        self.assertEqual(answer["system"], "etcd")
        self.assertEqual([(entry["system"], entry["cause"]) for entry in linked], [("etcd", "slow-disk")])

    def test_store_outage_is_told_from_an_isolated_holder(self):
        recording = json.loads((RECORDINGS / "kubernetes" / "record.json").read_text())
        incidents = self.diagnose(read_recording("kubernetes"))["incidents"]
        self.assertEqual(len(incidents), len(recording["faults"]))
        pairs = zip(recording["faults"], incidents)
        for fault, incident in nonempty(pair for pair in pairs if pair[1]["cause"] == "store-unreachable"):
            self.assertEqual(incident["culprits"], fault["targets"] if fault["kind"] == "isolate-holder" else [])

    def test_frozen_holder_overlaps_with_its_successor(self):
        answer = self.diagnose(read_recording("kubernetes"))
        self.assertEqual([violation["kind"] for violation in answer["violations"]], ["two-lock-holders"])

    def test_initializing_vault_is_no_incident(self):
        incidents = self.diagnose(read_recording("vault"))["incidents"]
        self.assertEqual((incidents[0]["cause"], incidents[0]["old_leader"], incidents[0]["new_leader"]),
                         ("shutdown", "n1", "n2"))

    def test_replay_reports_two_leaders_in_the_past_tense(self):
        output = subprocess.run([CLI, "import", *(RECORDINGS / "etcd").glob("*.log")], capture_output=True, text=True,
                                check=True).stdout
        self.assertRegex(output, r"\n! n\d and n\d both led for [\d.]+ s\.\n")
        self.assertNotRegex(output, r"nodes \d and \d")

    def test_text_and_json_agree(self):
        files = read_recording("etcd")
        answer, text = self.diagnose(files), self.text(files, "--all")
        self.assertIn(f"{len(answer['incidents'])} losses of the leader", text.split("\n")[1])
        self.assertEqual([line.strip() for line in text.split("\n")[:3]], answer["clusters"][0]["summary"])
        for incident in nonempty(answer["incidents"]):
            self.assertIn(incident["explanation"], text)
            for advice in incident["advice"]:
                self.assertIn(advice["text"], text)
        for warning in answer["warnings"]:
            self.assertIn(warning["text"], text)


if __name__ == "__main__":
    unittest.main()
