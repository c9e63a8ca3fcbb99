#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Candidates, stated reasons, implied losses and errors without an incident: test-elimination.py ELECTOR_CLI"""

import json
import unittest
from datetime import datetime, timedelta

from harness import DiagnosisTest, changes, nonempty, read_recording, settings

A, B = "aaaa000000000001", "bbbb000000000002"


def log(*lines, template="{time:%Y-%m-%d %H:%M:%S.%f} INFO: {text}"):
    return "".join(template.format(time=datetime(2033, 4, 5, 9) + timedelta(seconds=second), text=text) + "\n"
                   if second is not None else text + "\n" for second, text in lines)


def etcd(*lines):
    return log(*lines, template="{time:%Y-%m-%d %H:%M:%S.%f} I | {text}")


def vault(*lines):
    return log(*lines, template="{time:%Y-%m-%dT%H:%M:%S.%f}Z [INFO]  {text}")


def zookeeper(server, *lines):
    return log(*lines, template=f"{{time:%Y-%m-%d %H:%M:%S}},000 [myid:{server}] - INFO  [main:Peer@1] - {{text}}")


def sentinel(*lines):
    return log(*lines, template="7:X {time:%d %b %Y %H:%M:%S}.000 # {text}")


def ruled_out(incident):
    return {cause: entry for entry in incident["ruled_out"] for cause in entry["causes"]}


def kinds(answer):
    return [(warning["kind"], warning["member"]) for warning in answer["warnings"]]


LEADS = (1, f"raft: {A} became leader at term 2")
ALONE = (9, f"raft: {A} stepped down to follower since quorum is not active")
ACTIVE = "core: acquired lock, enabling active operation"
HOLDS = "no action. I am (p), the leader with the lock"


class Candidates(DiagnosisTest):
    def test_a_step_down_rules_out_a_crash_and_the_report_gives_its_line(self):
        lines = [LEADS, (9, f"raft: raft.node: {A} changed leader from {A} to {B} at term 5")]
        incident, = self.diagnose({"a.log": etcd(*lines)})["incidents"]
        self.assertNotIn("crash", incident["candidates"])
        self.assertEqual([line["line"] for line in ruled_out(incident)["crash"]["evidence"]], [2])
        self.assertRegex(self.text({"a.log": etcd(*lines)}, "--all"), r"Ruled out: crash\. .*\(a\.log:2\)")
        self.assertNotIn("Ruled out", self.text({"a.log": etcd(*lines)}))

    def test_a_leader_without_a_majority(self):
        incident, = self.diagnose({"a.log": etcd(LEADS, ALONE)})["incidents"]
        self.assertEqual(incident["candidates"], ["slow-disk", "stall", "partition", "quorum-loss"])

    def test_each_cause_is_either_ruled_out_or_not(self):
        causes = ["crash", "disruptive-member", "partition", "quorum-loss", "shutdown", "slow-disk", "stall",
                  "transfer"]
        for incident in nonempty(self.diagnose(read_recording("etcd"))["incidents"]):
            listed = [incident["cause"], *incident["not_ruled_out"], *incident["contributing_causes"],
                      *(cause for entry in incident["ruled_out"] for cause in entry["causes"])]
            self.assertEqual(sorted(set(listed) - {"unknown"}), causes)
            self.assertEqual(len(listed), len(set(listed)))

    def test_a_sync_counts_however_late_it_is_logged(self):
        def cause(length):
            return changes(self.diagnose({"a.log": etcd(
                LEADS, (9, f"raft: raft.node: {A} changed leader from {A} to {B} at term 3"),
                (609, f"wal: sync duration of {length}, expected less than 1s"))}))[0][2]
        self.assertEqual((cause("10m2s"), cause("9m")), ("slow-disk", "unknown"))

    def test_a_store_that_answers_is_not_unreachable(self):
        def incident(second, *lines):
            return self.diagnose({"p.log": log((0, HOLDS), *lines, (second, "failed to update leader lock"),
                                               (second, "Demoting self (immediate-nolock)")).replace(
                "INFO: failed", "ERROR: failed")})["incidents"][0]
        gone = (None, "etcd.EtcdKeyNotFound: Key not found : /service/db/leader")
        self.assertEqual(incident(45, gone)["cause"], "stall")
        self.assertEqual((incident(10, gone)["cause"], incident(10, gone)["candidates"]), ("unknown", ["stall"]))
        self.assertEqual(incident(45, (20, "Error communicating with DCS"), gone)["cause"], "store-unreachable")

    def test_a_member_that_stalls_may_miss_a_healthy_leader(self):
        lines = [(20, "fsync-ing the write ahead log in SyncThread:1 took 14000ms"),
                 (20, "Exception when following the leader")]
        answer = self.diagnose({"z.log": zookeeper(1, *lines)})
        self.assertEqual((changes(answer), kinds(answer)), ([(None, None, "unknown")], [("slow-disk", "z")]))


class StatedReasons(DiagnosisTest):
    def test_removal(self):
        def diagnose(removed):
            return self.diagnose({"b.log": etcd(
                (1, f"raft: raft.node: {B} elected leader {A} at term 2"),
                (9, f"etcdserver/membership: removed member {removed} from cluster 7a1f"),
                (10, f"raft: {B} is starting a new election at term 2"), (10, f"raft: {B} became leader at term 3"))})
        self.assertEqual(changes(diagnose(A)), [(A, "b", "removal")])
        self.assertEqual(changes(diagnose("cccc000000000003")), [(A, "b", "unknown")])

    def test_a_reason_that_no_cause_fits(self):
        cases = {"audit table": [(9, 'core: post-unseal setup failed: error="no audit table"')],
                 "being restored": [(8, "core: shutting down prior to restoring snapshot"),
                                    (9, "core: marked as sealed")]}
        for reason, lines in cases.items():
            files = {"v.log": vault((1, ACTIVE), *lines)}
            answer = self.diagnose(files)
            incident, = answer["incidents"]
            self.assertEqual((incident["cause"], incident["candidates"], settings(answer)), ("unknown", [], []))
            self.assertIn(reason, incident["reason"])
            self.assertIn("Cause: stated reason.", self.text(files))
            self.assertNotIn("To find out", self.text(files))

    def test_an_earlier_error_is_not_the_reason(self):
        lines = [(1, ACTIVE), (8, "core: shutting down prior to restoring snapshot"), (90, "core: marked as sealed")]
        self.assertEqual(changes(self.diagnose({"v.log": vault(*lines)})), [("v", None, "shutdown")])

    def test_a_candidate_of_another_cluster(self):
        lines = [(1, f"raft: {A} is starting a new election at term 90"),
                 (1, "rafthttp: request cluster ID mismatch (got 1 want 2)")]
        incident, = self.diagnose({"a.log": etcd(*lines)})["incidents"]
        self.assertEqual((incident["candidates"], "rejected" in incident["observations"]), ([], True))

    def test_a_member_that_sees_no_majority_starts_no_election(self):
        files = {"m.log": '{"id": 4615655, "msg": "Not starting", "attr": {"reason": "I cannot see a majority"}}\n'}
        self.assertEqual(self.diagnose(files)["incidents"][0]["candidates"],
                         ["crash", "shutdown", "transfer", "priority", "stall", "partition", "disruptive-member",
                          "quorum-loss"])
        self.assertIn("did not stand for election", self.text(files))

    def test_a_refused_candidate_may_be_the_successor(self):
        lines = [(20, "raft: Rejecting vote from 192.0.2.3:8300 since we have a leader: 192.0.2.1:8300"),
                 (20, "raft: peer 192.0.2.3:8300 has newer term, stopping replication"),
                 (20, "raft: aborting pipeline replication to peer 192.0.2.2:8300"),
                 (20, "consul: cluster leadership lost")]
        self.assertEqual(changes(self.diagnose({"c.log": vault(*lines)}))[0][2], "unknown")

    def test_each_lease_has_its_own_error(self):
        lines = [line for second, name in ((1, "one"), (2, "two")) for line in (
            (second, f'Failed to update lock: Put "https://192.0.2.1/namespaces/ops/leases/{name}": EOF'),
            (second, f"failed to renew lease ops/{name}: timed out waiting for the condition"))]
        incidents = self.diagnose({"k.log": log(*lines)})["incidents"]
        self.assertEqual([incident["reason"][-9:-6] for incident in incidents], ["one", "two"])

    def test_without_an_incident(self):
        answer = self.diagnose({"a.log": etcd((1, "rafthttp: request cluster ID mismatch (got 1 want 2)"),
                                              (2, "pkg/osutil: received terminated signal, shutting down..."))})
        self.assertEqual((changes(answer), kinds(answer)), ([], [("error", "a")]))
        self.assertEqual([(entry["member"], entry["cause"]) for entry in answer["absences"]], [("a", "shutdown")])


class Losses(DiagnosisTest):
    def test_a_second_win(self):
        won = "LEADING - LEADER ELECTION TOOK - 400 MS"
        once = [(1, "LEADING"), (1, won), (3, "Have quorum of supporters"),
                (4, "Peer state changed: leading - broadcast")]
        self.assertEqual(changes(self.diagnose({"z.log": zookeeper(1, *once)})), [])
        self.assertEqual(changes(self.diagnose({"z.log": zookeeper(1, *once, (30, won), (31, once[2][1]), (60, won))})),
                         [("z", "z", "unknown")] * 2)
        self.assertEqual(len(changes(self.diagnose({"v.log": vault((1, ACTIVE), (60, ACTIVE))}))), 1)

    def test_a_holder_that_acquires_its_lock_again(self):
        self.assertEqual(changes(self.diagnose({"p.log": log((0, HOLDS), (50, "acquired session lock as a leader"))})),
                         [("p", "p", "unknown")])

    def test_a_promotion(self):
        promoted = log((0, "promoted self to leader by acquiring session lock"))
        self.assertEqual(changes(self.diagnose({"q.log": promoted})), [(None, "q", "unknown")])

    def test_a_restarted_master_is_lost_once(self):
        reboot = "+reboot master jobs 192.0.2.7 6379"
        incident, = self.diagnose({"s1.log": sentinel((0, reboot)), "s2.log": sentinel((8, reboot))})["incidents"]
        self.assertEqual(incident["candidates"], ["crash", "shutdown"])

    def test_a_monitor_needs_time_to_detect_a_failure(self):
        lines = [(100, "+sdown master jobs 192.0.2.7 6379"), (102, "+switch-master jobs 192.0.2.7 6379 192.0.2.8 6379")]
        self.assertIn("at least 2.0 s, plus the time to detect", self.text({"s.log": sentinel(*lines)}))
        setting = (0, "+set master jobs 192.0.2.7 6379 down-after-milliseconds 5000")
        self.assertEqual(self.diagnose({"s.log": sentinel(setting, *lines)})["incidents"][0]["downtime_ms"], 7000)

    def test_a_log_that_is_tied_to_no_address_is_no_second_cluster(self):
        leader = vault(*((9, f"storage.raft: failed to contact: server-id=id{peer} time=2.6s") for peer in (1, 3)),
                       (9, "storage.raft: failed to contact quorum of nodes, stepping down"))
        follower = vault((12, "storage.raft: heartbeat timeout reached, starting election: last-leader=192.0.2.2:8201"))
        answer = self.diagnose({"x.log": follower, "y.log": leader, "z.log": follower})
        self.assertEqual((len(answer["clusters"]), len(answer["incidents"])), (1, 1))

    def test_lost_pre_votes_begin_no_tenure(self):
        follows = "FollowerState(fetchTimeoutMs=2000, epoch=4, leader=1, voters=[1, 2, 3])"
        asks = "ProspectiveState(epoch=4, leaderId=OptionalInt[1])"
        lines = [(1, f"Completed transition to {asks} from {follows}"),
                 (3, "Insufficient remaining votes to become candidate."),
                 (3, f"Completed transition to {follows} from {asks}")]
        for start in 0, 1:
            text = log(*lines[start:], template="[{time:%Y-%m-%d %H:%M:%S},000] INFO [RaftManager id=2] {text}")
            self.assertEqual(changes(self.diagnose({"k.log": text})), [])

    def diagnose_kafka(self, until, **since):
        """Diagnoses the recording of Kafka 3.9, with each member's log from its own time of day on."""
        logs = read_recording("kafka-3.9")
        return self.diagnose({f"{name}.log": "".join(line for line in logs[f"{name}.log"].splitlines(True)
                                                     if line.startswith("[") and start <= line[12:20] < until)
                              for name, start in since.items()})["incidents"]

    def test_a_stored_leader_begins_no_tenure(self):
        """n1 and n2 were killed, and n1 starts again as the follower of n2."""
        incident, = self.diagnose_kafka("10:27:00", n1="10:26:37", n2="10:26:37", n3="10:26:25")
        self.assertEqual((incident["old_leader"], incident["new_leader"], incident["term"]), ("n2", "n2", 46))

    def test_an_isolated_leader_does_not_show_how_long_nobody_led(self):
        """n2 is cut off at 10:27:15, and does not hear that n3 leads from 10:27:17 to 10:27:26."""
        incident = self.diagnose_kafka("10:27:30", n2="10:27:12", n3="10:27:27")[-1]
        self.assertEqual((incident["new_leader"], incident["downtime_ms"]), ("n3", None))

    def test_a_leader_that_drops_a_follower_stays(self):
        drops = "Unexpected exception causing shutdown while sock still open"
        answer = self.diagnose({"a.log": zookeeper(1, (5, drops)),
                                "b.log": zookeeper(2, (6, "Exception when following the leader"))})
        self.assertEqual(changes(answer), [])
        self.assertIn(("error", "a"), kinds(answer))


class Records(DiagnosisTest):
    def without(self, *keys):
        return {name: "".join(json.dumps({key: value for key, value in json.loads(line).items() if key not in keys})
                              + "\n" for line in text.splitlines() if line.startswith("{"))
                for name, text in read_recording("mongodb-7.0").items()}

    def test_mongodb_without_ids(self):
        self.assertEqual(changes(self.diagnose(self.without("id", "c", "ctx"))), changes(self.diagnose(self.without())))

    def test_lines_that_cannot_be_used(self):
        self.assertIn("look like those of MongoDB",
                      self.refusal({"m.log": '{"msg": "Replica set state transition"}\n'}))

    def test_a_message_needs_its_id(self):
        own = "[Format]\nName=Toy\n[wins]\nEvent=role\nContains=77777\nMatch=^77777\nMessage=wins\n"
        self.assertIn("toy.format:7:", self.refusal({"toy.format": own}, "--format-file=toy.format", "-"))


if __name__ == "__main__":
    unittest.main()
