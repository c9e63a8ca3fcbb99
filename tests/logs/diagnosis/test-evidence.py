#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every claim needs a line for it and none against it: test-evidence.py ELECTOR_CLI

Most tests diagnose two logs that differ in the one line that decides."""

import json
import os
import subprocess
import sys
import unittest
from datetime import datetime, timedelta

from harness import CLI, DiagnosisTest, changes, settings

START = datetime(2032, 6, 2, 8)
A, B, C = "aaaa000000000001", "bbbb000000000002", "cccc000000000003"


def render(template, lines):
    return "".join(template.format(time=START + timedelta(seconds=second), text=text) + "\n"
                   for second, text in sorted(lines, key=lambda line: line[0]))


def etcd(*lines):
    return render("{time:%Y-%m-%d %H:%M:%S.%f} I | {text}", lines)


def plain(*lines):
    """Serves for hashicorp/raft and for MongoDB before 4.4."""
    return render("{time:%Y-%m-%dT%H:%M:%S.%f}Z {text}", lines)


def patroni(*lines):
    return render("{time:%Y-%m-%d %H:%M:%S.%f} INFO: {text}", lines)


def klog(*lines):
    return render("I{time:%m%d %H:%M:%S.%f}       1 {text}", lines)


def sentinel(*lines):
    return render("7:X {time:%d %b %Y %H:%M:%S}.000 # {text}", lines)


def mongo(*lines):
    return plain(*((second, f"I REPL     [replexec-1] {text}") for second, text in lines))


def raft(*lines):
    return plain(*((second, f"[WARN]  agent.server.raft: {text}") for second, text in lines))


def kinds(answer):
    return [(warning["kind"], warning["member"]) for warning in answer["warnings"]]


ROUTINE = "mvcc: finished scheduled compaction at 90"


def wins(second, node, term):
    return [(second, f"raft: {node} is starting a new election at term {term - 1}"),
            (second, f"raft: {node} became candidate at term {term}"),
            (second + 0.002, f"raft: {node} became leader at term {term}")]


def follows(second, node, leader, term):
    return [(second, f"raft: {node} became follower at term {term}"),
            (second + 0.003, f"raft: raft.node: {node} elected leader {leader} at term {term}")]


def mongo_wins(second, term):
    return [(second, "Starting an election, since we've seen no PRIMARY in the past 10000ms"),
            (second, f"conducting a dry run election to see if we could be elected. current term: {term - 1}"),
            (second + 0.01, f"election succeeded, assuming primary role in term {term}")]


def down(second, host, error="Couldn't get a connection within the time limit"):
    return second, f"Member {host}:27017 is now in state RS_DOWN - {error}"


def state(second, host, name):
    return second, f"Member {host}:27017 is now in state {name}"


def holds(second, node):
    return second, f"no action. I am ({node}), the leader with the lock"


def stands_by(second, node, leader):
    return second, f"no action. I am ({node}), a secondary, and following a leader ({leader})"


PROMOTED = "promoted self to leader by acquiring session lock"
ACQUIRING = "leaderelection.go:250] attempting to acquire leader lease ops/job..."
ACQUIRED = "leaderelection.go:260] successfully acquired lease ops/job"
UNRENEWED = "leaderelection.go:285] failed to renew lease ops/job: context deadline exceeded"
UNRETRIEVED = "leaderelection.go:332] error retrieving resource lock ops/job: "


class Silence(DiagnosisTest):
    def late_primary(self, *lines, back=36.1):
        """x steps down 15 s after y has replaced it."""
        return {"x.log": mongo(*mongo_wins(0, 1), (36, "can't see a majority of the set, relinquishing primary"),
                               (36, "transition to SECONDARY from PRIMARY"), state(back, "y", "PRIMARY"),
                               state(back, "z", "SECONDARY"), (back + 1, "transition to RECOVERING from SECONDARY"),
                               *lines),
                "y.log": mongo(state(0.1, "x", "PRIMARY"), *mongo_wins(21, 2), down(22, "x"),
                               state(back, "x", "SECONDARY"))}

    def test_a_stall_needs_silence_and_gets_no_setting(self):
        answer = self.diagnose(self.late_primary())
        self.assertEqual((changes(answer), settings(answer)), ([("x", "y", "stall")], []))

    def test_an_unrecognized_line_rules_out_a_stall(self):
        self.assertEqual(changes(self.diagnose(self.late_primary((25, "a line of a future version")))),
                         [("x", "y", "unknown")])

    def test_it_is_found_in_a_long_log(self):
        noise = [(1 + i / 1000, f"slow query {i}") for i in range(6000)]
        self.assertEqual(changes(self.diagnose(self.late_primary(*noise))), [("x", "y", "stall")])
        self.assertEqual(changes(self.diagnose(self.late_primary(*noise, (25, "slow query")))), [("x", "y", "unknown")])

    def test_it_counts_only_for_its_writer(self):
        for first, second in ("n1", "n2"), ("n2", "n3"):
            files = self.late_primary()
            files["y.log"] += mongo((25, "slow query"))
            lines = [f"{name}  | {line}" for name, text in zip((first, second), files.values())
                     for line in text.splitlines(True)]
            merged = "".join(sorted(lines, key=lambda line: line[6:])).replace("x:27017", f"{first}:27017")
            self.assertEqual(changes(self.diagnose({"all.log": merged.replace("y:27017", f"{second}:27017")})),
                             [(first, second, "stall")])

    def test_a_leader_that_stays_cut_off_was_not_stalled(self):
        answer = self.diagnose(self.late_primary(down(48, "y"), down(49, "z"), back=70))
        self.assertEqual((changes(answer), settings(answer)), ([("x", "y", "partition")], []))
        self.assertEqual(kinds(answer), [])

    def restarted_holder(self, *lines):
        return {"a.log": klog((1, ACQUIRING), (1, ACQUIRED), (30, ACQUIRING), *lines),
                "b.log": klog((1, ACQUIRING), (35, ACQUIRED), (60, "main.go:9] synced"))}

    def test_a_crash_needs_a_log_that_would_show_a_shutdown(self):
        work = (2, "main.go:9] synced")
        self.assertEqual(changes(self.diagnose(self.restarted_holder(work))), [("a", "b", "crash")])
        self.assertEqual(changes(self.diagnose(self.restarted_holder())), [("a", "b", "unknown")])
        incident, = self.diagnose(self.restarted_holder(work, (19, "main.go:70] Caught SIGTERM, bye")))["incidents"]
        self.assertEqual((incident["cause"], incident["candidates"]), ("unknown", ["crash", "shutdown"]))

    def test_a_closed_port_is_a_crash_only_with_the_log_of_the_leader(self):
        refused = 'error="dial tcp 192.0.2.1:8300: connect: connection refused"'
        consul = raft((20, "heartbeat timeout reached, starting election: last-leader=192.0.2.1:8300"),
                      (20, 'failed to make requestVote RPC: target="{Voter one 192.0.2.1:8300}" ' + refused),
                      (20.1, "election won: term=4 tally=2"))
        incident, = self.diagnose({"two.log": consul})["incidents"]
        self.assertEqual((incident["cause"], incident["candidates"]), ("unknown", ["crash", "shutdown"]))
        self.assertIn("connection refused", incident["reason"])
        lines = [*follows(1, B, A, 2), (19, f"rafthttp: peer {A} became inactive (dial tcp: connection refused)"),
                 *wins(20, B, 3)]
        self.assertEqual(changes(self.diagnose({"b.log": etcd(*lines)})), [(A, "b", "unknown")])
        self.assertEqual(changes(self.diagnose({"a.log": etcd(*wins(1, A, 2), (5, ROUTINE)), "b.log": etcd(*lines)})),
                         [("a", "b", "crash")])

    def test_an_unread_election_forbids_no_leader_change(self):
        lines = [*wins(1, A, 2), (9, ROUTINE)]
        self.assertIn("No leader change", self.text({"a.log": etcd(*lines)}))
        unread = {"a.log": etcd(*lines, (5, f"raft: raft.node: {A} now has the leader {B}"))}
        self.assertNotIn("No leader change", self.text(unread))
        self.assertFalse(self.diagnose(unread)["leader_known_throughout"])

    def test_a_lost_connection_forbids_it_too(self):
        lines = [*follows(1, B, A, 2), (9, ROUTINE)]
        self.assertIn("No leader change", self.text({"b.log": etcd(*lines)}))
        self.assertNotIn("No leader change",
                         self.text({"b.log": etcd(*lines, (8.9, f"rafthttp: peer {A} became inactive"))}))


class Gaps(DiagnosisTest):
    def test_a_gap_is_no_downtime(self):
        def downtime(term, second):
            lines = [*wins(1, A, 2), (10, f"raft: {A} stepped down to follower since quorum is not active"),
                     *wins(second, A, term)]
            answer = self.diagnose({"a.log": etcd(*lines)})
            return answer["incidents"][0]["downtime_ms"], answer["leader_known_throughout"]
        self.assertEqual(downtime(3, 12), (2002, True))
        self.assertEqual(downtime(9, 4000), (None, False))

    def test_an_assumed_timeout_is_no_downtime(self):
        def downtime(*lines):
            files = {"a.log": etcd(*lines, *wins(1, A, 2)), "b.log": etcd(*follows(1, B, A, 2), *wins(20, B, 3))}
            return self.diagnose(files)["incidents"][0]["downtime_ms"]
        self.assertIsNone(downtime())
        self.assertEqual(downtime((0, "embed: election = 3000ms")), 2902)  # The last heartbeat was good for 100 ms.

    def test_a_lower_bound_is_rounded_down(self):
        for timeout, expected in ((195, "97 ms"), (3090, "2.9 s"), (10090, "9.9 s"), (13000, "12 s"),
                                  (125000, "2.0 min")):
            files = {"a.log": etcd((0, f"embed: election = {timeout}ms"), *wins(1, A, 2)),
                     "b.log": etcd(*follows(1, B, A, 2), *wins(timeout / 100, B, 3))}
            self.assertIn(f"no leader for at least {expected}", self.text(files))

    def test_a_later_loss_is_not_that_of_an_earlier_leader(self):
        def incident(term):
            files = {"b.log": mongo((1, "Member x:27017 is now in state PRIMARY"),
                                    (500, "Starting an election for a priority takeover"),
                                    *mongo_wins(500, term)[1:]), "x.log": mongo(*mongo_wins(0, 1))}
            return changes(self.diagnose(files))
        self.assertEqual(incident(2), [("x", "b", "priority")])
        self.assertEqual(incident(8), [("x", "b", "unknown")])

    def test_a_holder_that_wakes_is_the_previous_leader(self):
        files = {"p.log": patroni(holds(0, "p"), holds(10, "p"), holds(20, "p")),
                 "q.log": patroni((12, "Lock owner: p; I am q"), (12, "Demoting self (immediate-nolock)"),
                                  stands_by(14, "q", "p"))}
        self.assertEqual([change[:2] for change in changes(self.diagnose(files))], [("q", "p")])


class FirstTenure(DiagnosisTest):
    def test_the_old_leader_follows_by_elimination(self):
        def diagnose(*lines):
            return changes(self.diagnose({"y.log": mongo(*lines, *mongo_wins(100, 5))}))
        refused = "Error connecting to x:27017 :: caused by :: Connection refused"
        self.assertEqual(diagnose(down(90, "x", refused)), [("x:27017", "y", "unknown")])
        self.assertEqual(diagnose(down(70, "x", refused), down(90, "x", refused)), [(None, "y", "unknown")])
        self.assertEqual(diagnose(down(90, "x", refused), down(95, "z")), [(None, "y", "unknown")])

    def test_a_follower_that_is_cut_off_is_no_incident(self):
        def inactive(second, peer):
            return second, f"rafthttp: peer {peer} became inactive (i/o timeout)"
        asks = [line for second in (10, 12, 14) for line in (
            (second, f"raft: {C} is starting a new election at term 7"),
            (second, f"raft: {C} became pre-candidate at term 7"))]
        alone = {"c.log": etcd(*asks, inactive(13, A), inactive(13, B))}
        self.assertEqual(changes(self.diagnose(alone)), [(None, None, "unknown")])
        answer = self.diagnose({**alone,
                                "b.log": etcd((9, f"raft: {B} switched to configuration voters=()"), inactive(13, C))})
        self.assertEqual((changes(answer), kinds(answer)), ([], [("peer-unreachable", "c")]))

    def test_nor_if_the_leader_misses_only_that_follower(self):
        doubt = [(20, "heartbeat timeout reached, starting election: last-leader=192.0.2.1:8300"),
                 (20, 'entering candidate state: node="Node at 192.0.2.2:8300 [Candidate]" term=3')]

        def diagnose(*peers):
            misses = [(19, f'failed to heartbeat to: peer=192.0.2.{peer}:8300 error="i/o timeout"') for peer in peers]
            leads = (1, 'entering leader state: leader="Node at 192.0.2.1:8300 [Leader]"')
            return changes(self.diagnose({"s1.log": raft(leads, *misses), "s2.log": raft(*doubt)}))
        self.assertEqual((diagnose(2), diagnose(2, 3)), ([], [("s1", None, "unknown")]))


class Locks(DiagnosisTest):
    def stopped(self, successor_at, *lines):
        return {"p.log": patroni((0, "reaped pid=7"), holds(0, "p"), holds(10, "p"),
                                 (90, "Postgresql is not running."), stands_by(91, "p", "q")),
                "q.log": patroni(stands_by(0, "q", "p"), stands_by(10, "q", "p"), (successor_at, PROMOTED),
                                 holds(92, "q"), *lines)}

    def test_a_released_lock_is_no_crash(self):
        incident, = self.diagnose(self.stopped(13))["incidents"]
        self.assertEqual((incident["cause"], incident["downtime_ms"]), ("shutdown", 3000))
        self.assertEqual(changes(self.diagnose(self.stopped(41))), [("p", "q", "unknown")])

    def test_patroni_alone_does_not_show_how_it_stopped(self):
        self.assertEqual(changes(self.diagnose({"p.log": self.stopped(41)["p.log"]})), [("p", "q", "unknown")])

    def test_a_follower_alone_does_not_date_the_loss(self):
        incident, = self.diagnose({"q.log": self.stopped(13)["q.log"]})["incidents"]
        self.assertEqual((incident["cause"], incident["downtime_ms"]), ("unknown", None))
        self.assertIn("By 08:00:13", self.text({"q.log": self.stopped(13)["q.log"]}))

    def test_why_there_was_no_failover(self):
        refusals = [(second, "following a different leader because I am not allowed to promote")
                    for second in (40, 50, 60)]
        for end, successor in ([], None), ([stands_by(70, "q", "p")], "p"):
            incident, = self.diagnose({"q.log": patroni(stands_by(0, "q", "p"), *refusals, *end)})["incidents"]
            self.assertEqual((incident["old_leader"], incident["new_leader"]), ("p", successor))
            self.assertIn("nofailover", incident["reason"])
        incident, = self.diagnose({"q.log": patroni(*refusals)})["incidents"]
        self.assertIn("nofailover", incident["reason"])

    def test_losing_the_race_blocks_nothing(self):
        lines = [stands_by(0, "r", "p"), (40, "following a different leader because i am not the healthiest node"),
                 stands_by(41, "r", "q")]
        incident, = self.diagnose({"r.log": patroni(*lines)})["incidents"]
        self.assertEqual((incident["new_leader"], incident["failover_blocked"]), ("q", None))

    def test_database_down_under_a_held_lock(self):
        lines = [holds(0, "p"), (10, "Lock owner: p; I am p"), (10, "starting primary after failure"), holds(30, "p")]
        self.assertEqual(changes(self.diagnose({"p.log": patroni(*lines)})), [("p", "p", "crash")])

    def test_master_returns_after_an_aborted_failover(self):
        master = "master jobs 192.0.2.7 6379"
        blip = [(0, f"+sdown {master}"), (20, f"-sdown {master}")]
        self.assertEqual(changes(self.diagnose({"s.log": sentinel(*blip)})), [])
        incident, = self.diagnose({"s.log": sentinel(*blip,
                                                     (1, f"-failover-abort-no-good-slave {master}"))})["incidents"]
        self.assertEqual((incident["old_leader"], incident["new_leader"]), ("192.0.2.7:6379", "192.0.2.7:6379"))
        self.assertIn("replica", incident["reason"])

    def test_who_is_blamed_for_a_lost_lease(self):
        def diagnose(*errors):
            lines = [(20 + i, UNRETRIEVED + error) for i, error in enumerate(errors)]
            answer = self.diagnose({"a.log": klog(*lines, (25, UNRENEWED))})
            self.assertEqual(settings(answer), [])
            return answer["incidents"][0]["cause"], answer["incidents"][0]["reason"] or ""
        throttled = "client rate limiter Wait returned an error: rate: Wait(n=1) would exceed context deadline"
        unresolved = "dial tcp: lookup api.example.test: no such host"
        self.assertEqual(diagnose()[0], "unknown")
        self.assertEqual(diagnose(throttled)[0], "stall")
        cause, reason = diagnose(unresolved, throttled)
        self.assertEqual(cause, "store-unreachable")
        self.assertIn("no such host", reason)


class Reasons(DiagnosisTest):
    def test_a_lasting_error_explains_failing_elections(self):
        def diagnose(error):
            lines = [(second, "Election timeout reached, restarting election") for second in (0, 7, 14)]
            lines += [(1, f'failed to make requestVote RPC: target="{{Voter s{i} 192.0.2.{i}:8300}}" error="{error}"')
                      for i in (2, 3)]
            incident, = self.diagnose({"s1.log": raft(*lines)})["incidents"]
            self.assertIn(error, incident["reason"])
            return incident["cause"]
        self.assertEqual(diagnose("x509: certificate signed by unknown authority"), "quorum-loss")
        self.assertEqual(diagnose("dial tcp: i/o timeout"), "unknown")

    def test_the_only_peer_that_a_log_names_need_not_be_the_only_one(self):
        def cause(error):
            lines = [*wins(1, A, 2), (9, f"rafthttp: peer {B} became inactive ({error})"),
                     (10, f"raft: {A} stepped down to follower since quorum is not active")]
            return changes(self.diagnose({"a.log": etcd(*lines)}))[0][2]
        self.assertEqual((cause("connection refused"), cause("i/o timeout")), ("unknown", "unknown"))

    def test_a_higher_term_without_its_number(self):
        def cause(*lines):
            deposed = [(0, "election won: term=2 tally=2"),
                       (30, 'peer has newer term, stopping replication: peer="{Voter s3 192.0.2.3:8300}"'),
                       (36, "heartbeat timeout reached, starting election: last-leader="),
                       (36, 'entering candidate state: node="Node at 192.0.2.1:8300 [Candidate]" term=7'),
                       (36.1, "election won: term=7 tally=2")]
            return changes(self.diagnose({"s1.log": raft(*deposed, *lines)}))[0][2]
        self.assertEqual(cause(), "unknown")
        follows_s3 = 'entering follower state: follower="Node at 192.0.2.1:8300 [Follower]" leader=192.0.2.3:8300'
        self.assertEqual(cause((30.1, follows_s3)), "unknown")

    def test_nearest_errors(self):
        errors = [(second, f"plugin: ERROR number {second}") for second in (2, 14, 17, 19, 19.5)]
        incident, = self.diagnose({"b.log": etcd(*follows(1, B, A, 2), *errors, *wins(20, B, 3))})["incidents"]
        self.assertEqual([error["text"].split()[-1] for error in incident["nearest_errors"]], ["17", "19", "19.5"])

    def test_an_unrecognized_error_of_the_leader_is_the_reason(self):
        files = {"a.log": etcd(*wins(1, A, 2), (18, "snap: ERROR write db: no space left on device"),
                               (19.5, "etcdmain: etcd Version: 3.4.23")),
                 "b.log": etcd(*follows(1, B, A, 2), (19, "snap: ERROR out of memory"), *wins(20, B, 3))}
        incident, = self.diagnose(files)["incidents"]
        self.assertEqual(incident["cause"], "crash")
        self.assertIn("no space left", incident["reason"])

    def test_rollback(self):
        lines = [*mongo_wins(0, 1), (20, "can't see a majority of the set, relinquishing primary"),
                 state(300, "y", "PRIMARY")]
        self.assertIsNone(self.diagnose({"x.log": mongo(*lines)})["incidents"][0]["lost_writes"])
        rollback = (301, "transition to ROLLBACK from SECONDARY")
        answer = self.diagnose({"x.log": mongo(*lines, rollback)})
        self.assertTrue(answer["incidents"][0]["lost_writes"])
        self.assertEqual(kinds(answer), [])
        self.assertEqual(kinds(self.diagnose({"x.log": mongo(rollback)})), [("rollback", "x")])

    def test_a_full_disk_is_a_warning_without_an_incident(self):
        lines = [*wins(1, A, 2), (30, "snap: ERROR write db: no space left on device")]
        self.assertEqual(kinds(self.diagnose({"a.log": etcd(*lines)})), [("error", "a")])
        self.assertEqual(kinds(self.diagnose({"a.log": etcd(*lines).replace("no space left", "no luck")})), [])

    def test_a_kafka_controller_resigns_on_its_own(self):
        line = "[2032-06-02 08:00:00,620] INFO [RaftManager id=4] Received user request to resign from epoch 9\n"
        incident, = self.diagnose({"c.log": line})["incidents"]
        self.assertEqual(incident["cause"], "unknown")
        self.assertIn("internal error", incident["reason"])

    def test_a_death_is_reported_once(self):
        files = {"a.log": etcd(*wins(1, A, 2), (30, ROUTINE)), "b.log": etcd(*follows(1, B, A, 2), (30, ROUTINE))}
        fatal = etcd((31, "etcdserver: raft save state and entries error: input/output error"))
        answer = self.diagnose({**files, "b.log": files["b.log"] + fatal})
        self.assertEqual((changes(answer), kinds(answer)), ([], [("member-died", "b")]))
        answer = self.diagnose({**files, "a.log": files["a.log"] + fatal})
        self.assertEqual((changes(answer), kinds(answer)), ([("a", None, "crash")], []))
        self.assertIn("input/output error", answer["incidents"][0]["reason"])


class Attempts(DiagnosisTest):
    OLD, NEW = "jobs 192.0.2.7 6379", "jobs 192.0.2.8 6379"
    REQUEST = [(100, "Executing user requested FAILOVER of 'jobs'"), (100, f"+try-failover master {OLD}")]
    ABORT = (160, f"-failover-abort-slave-timeout master {OLD}")

    def watch(self, *lines):
        return self.diagnose({"s.log": sentinel(*lines)})

    def test_an_aborted_attempt_loses_no_leader(self):
        for lines in [*self.REQUEST, self.ABORT], [self.REQUEST[1], self.ABORT], [self.ABORT]:
            answer = self.watch(*lines)
            self.assertEqual((changes(answer), kinds(answer)), ([], [("failover-aborted", "s")]))
            self.assertIn("failover-timeout", answer["warnings"][0]["reason"])
            self.assertFalse(answer["clusters"][0]["leader_known_throughout"])

    def test_a_request_counts_only_when_it_succeeds(self):
        self.assertEqual(changes(self.watch(*self.REQUEST)), [])
        self.assertEqual(changes(self.watch(*self.REQUEST, (101, f"+switch-master {self.OLD} 192.0.2.8 6379"))),
                         [("192.0.2.7:6379", "192.0.2.8:6379", "transfer")])

    def test_an_aborted_request_does_not_explain_a_failure(self):
        answer = self.watch(*self.REQUEST, (101, f"-failover-abort-no-good-slave master {self.OLD}"),
                            (110, f"+sdown master {self.OLD}"), (112, f"+switch-master {self.OLD} 192.0.2.8 6379"))
        self.assertEqual(changes(answer), [("192.0.2.7:6379", "192.0.2.8:6379", "unknown")])

    def test_a_failed_priority_takeover_loses_no_leader(self):
        log = mongo(state(0, "x", "PRIMARY"), (30, "Starting an election for a priority takeover"),
                    (30, "conducting a dry run election to see if we could be elected. current term: 4"))
        self.assertEqual(changes(self.diagnose({"y.log": log})), [])

    def test_a_priority_takeover_needs_no_known_old_leader(self):
        log = mongo((30, "Starting an election for a priority takeover"),
                    (30.1, "election succeeded, assuming primary role in term 5"))
        self.assertEqual(changes(self.diagnose({"y.log": log})), [(None, "y", "priority")])

    def test_a_placeholder_never_led(self):
        start = (0, "+monitor master jobs 127.0.0.1 6379 quorum 2")
        missed = (5, "+sdown master jobs 127.0.0.1 6379")
        removed = (60, "-monitor master jobs 127.0.0.1 6379")
        rest = [(60, f"+monitor master {self.NEW} quorum 2"), (200, f"+sdown master {self.NEW}")]
        for lines in [start, missed, removed], [missed, removed], [start, missed], [start, removed], [start]:
            self.assertEqual(changes(self.watch(*lines, *rest)), [("192.0.2.8:6379", None, "unknown")])

    def test_a_reconfiguration_is_no_failover(self):
        answer = self.watch((0, f"+monitor master {self.OLD} quorum 2"), (600, f"-monitor master {self.OLD}"),
                            (600, f"+monitor master {self.NEW} quorum 2"))
        self.assertEqual(changes(answer), [])
        self.assertIn("reconfigured from 192.0.2.7:6379 to 192.0.2.8:6379", answer["clusters"][0]["answer"])


class Contact(DiagnosisTest):
    def zookeeper(self, node, *lines):
        return render("{time:%Y-%m-%d %H:%M:%S.%f} [myid:" + str(node) + "] - INFO  [main:Peer@1] - {text}", lines)

    def rejoins(self, second, *heard):
        return [(second, "Exception when following the leader"), (second, "New election. My id = 4, proposed zxid=0x0"),
                *((second + 0.1 * i, f"Notification: my state:LOOKING; n.sid:5, n.state:{role}, n.leader:5")
                  for i, role in enumerate([*heard, "LEADING"], 1)), (second + 0.3, "FOLLOWING")]

    def test_a_follower_finds_the_same_leader_again(self):
        self.assertEqual(changes(self.diagnose({"z4.log": self.zookeeper(4, *self.rejoins(0))})), [])
        self.assertEqual(changes(self.diagnose({"z4.log": self.zookeeper(4, *self.rejoins(0, "LOOKING"))})),
                         [(None, "5", "unknown")])

    def test_a_follower_alone_only_loses_contact(self):
        files = {"z4.log": self.zookeeper(4, *self.rejoins(0), (1, "Exception when following the leader"))}
        answer = self.diagnose(files)
        self.assertRegex(answer["clusters"][0]["answer"], "^Contact with the leader was lost")
        self.assertRegex(answer["incidents"][0]["explanation"], "^Contact with 5 was lost")
        files["z5.log"] = self.zookeeper(5, (8, "Follower sid: 4 not in the current config 700000000"))
        answer = self.diagnose(files)
        self.assertEqual((changes(answer), kinds(answer)), ([], [("failing-elections", "z4")]))

    def test_another_member_sees_the_leader_in_the_same_term(self):
        files = {"b.log": etcd(*follows(0, B, A, 4), (20, f"raft: raft.node: {B} lost leader {A} at term 4"))}
        self.assertEqual(changes(self.diagnose(files)), [(A, None, "unknown")])
        files["c.log"] = etcd(*follows(25, C, A, 4))
        self.assertEqual(changes(self.diagnose(files)), [])


class StatedReasons(DiagnosisTest):
    def only(self, log):
        incident, = self.diagnose({"a.log": log})["incidents"]
        self.assertNotIn("no line that says why", incident["explanation"])
        return incident

    def test_a_controller_renounces(self):
        incident = self.only(plain((0, "WARN [Controller 7] electLeaders: failed with unknown server exception "
                                       "IllegalStateException at epoch 9. Renouncing leadership and reverting")))
        self.assertEqual((incident["old_leader"], incident["cause"]), ("a", "unknown"))
        self.assertIn("IllegalStateException", incident["reason"])

    def test_an_event_alone_ends_a_lease(self):
        event = (30, "event.go:218] Event(): type: 'Normal' reason: 'LeaderElection' a stopped leading")
        failure = (28, UNRETRIEVED + "etcdserver: request timed out")
        stop = (30, "server.go:315] Requested to terminate, exiting")
        for line, cause in (failure, "store-unreachable"), (stop, "shutdown"):
            self.assertEqual(changes(self.diagnose({"a.log": klog((0, ACQUIRED), line, event)})), [("a", None, cause)])

    def test_why_elections_fail(self):
        timeout = mongo_wins(0, 3)[:2]
        request = "VoteRequester(term 2 dry run) "
        unknown_host = plain((0, "INFO [RaftManager id=4] Election has timed out, backing off"),
                             (1, "WARN [RaftManager id=4] Error connecting to node c5:9093 (id: 5 rack: null)"))
        for log, reason in (
                (mongo(*timeout, (1, request + 'received a no vote from y:27017 with reason "stale"')), ": stale"),
                (mongo(*timeout, (1, request + "failed to receive response from y:27017: Connection refused")),
                 "y:27017: Connection refused"),
                (mongo(*timeout, down(1, "y", "not in the set")), "y:27017: not in the set"),
                (unknown_host + "\njava.net.UnknownHostException: c5\n", "UnknownHostException: c5"),
                (raft((0, "heartbeat timeout reached, starting election: last-leader="),
                      (1, "no known peers, aborting election")), "starts no election")):
            self.assertRegex(self.only(log)["reason"], f"^a[^/]{{0,40}}{reason}$")


class Advice(DiagnosisTest):
    def test_vault_and_consul_get_no_timeout_at_their_defaults(self):
        """They measure no delay, and the largest multiplier that they accept only doubles the default."""
        for module in "storage.raft", "agent.server.raft":
            def log(*lines):
                return raft(*lines).replace("agent.server.raft", module)
            files = {"s1.log": log((0, 'entering follower state: follower="Node at 192.0.2.1:8300 [Follower]" leader='),
                                   (1, "election won: term=2 tally=2"),
                                   (40, "failed to contact: server-id=s2 time=20.1s"),
                                   (40, "failed to contact quorum of nodes, stepping down"),
                                   (40, 'peer has newer term, stopping replication: peer="{Voter s2 192.0.2.2:8300}"')),
                     "s2.log": log((26, "heartbeat timeout reached, starting election: last-leader=192.0.2.1:8300"),
                                   (26.1, "election won: term=3 tally=2"))}
            answer = self.diagnose(files)
            self.assertEqual((changes(answer), settings(answer)), ([("s1", "s2", "stall")], []))

    def test_a_setting_of_the_whole_cluster_is_changed_once(self):
        own = ("[Format]\nName=Toy\nSettings=heartbeat=100ms;election-timeout=1s..2s\n"
               "Timeout=patience: {ms}\nSetWith=toy.reconfig()\n"
               "[wins]\nEvent=role\nContains=I rule\nMatch=(?<node>\\w+): I rule(?<leader>) term (?<term>\\d+)\n"
               "[misses]\nEvent=timeout\nContains=nobody rules\nMatch=(?<node>\\w+): nobody rules\n"
               "[pause]\nEvent=pause\nContains=I slept\nMatch=(?<node>\\w+): I slept (?<duration>\\S+)\n")
        toy = plain((1, "x: I rule term 2"), (9, "y: nobody rules"), (9, "y: I rule term 3"), (11, "x: I slept 3s"))
        answer = self.diagnose({"toy.format": own, "toy.log": toy}, "--format-file=toy.format", "toy.log")
        advice = json.dumps(answer["incidents"][0]["advice"])
        self.assertRegex(advice, r"toy\.reconfig\(\)")
        self.assertNotIn("on all members", advice)


class Aftermath(DiagnosisTest):
    STARTS = "etcdmain: etcd Version: 3.4.23"
    SIGNAL = "pkg/osutil: received terminated signal, shutting down..."

    def lost(self, own: list[tuple[float, str]], *reports: tuple[float, str]) -> dict[str, str]:
        """a leads until b wins at 20 s."""
        return {"a.log": etcd(*wins(1, A, 2), (5, ROUTINE), *own),
                "b.log": etcd(*follows(1, B, A, 2), *wins(20, B, 3), *reports)}

    def test_a_restart_counts_only_before_the_win(self) -> None:
        self.assertEqual(changes(self.diagnose(self.lost([(19.5, self.STARTS)]))), [("a", "b", "crash")])
        files = self.lost([(30, self.STARTS)], (20.1, f"rafthttp: peer {A} became inactive (connection refused)"))
        incident, = self.diagnose(files)["incidents"]
        self.assertEqual((incident["cause"], [line["line"] for line in incident["afterwards"]]), ("unknown", [5]))
        self.assertLessEqual({"crash", "stall"}, set(incident["candidates"]))
        self.assertIn("Afterwards: a started again.", self.text(files))

    def test_a_closed_connection_needs_the_silence_of_the_leader(self) -> None:
        closed = (19, f"rafthttp: peer {A} became inactive (unexpected EOF)")
        self.assertEqual(changes(self.diagnose(self.lost([], closed))), [("a", "b", "crash")])
        self.assertEqual(changes(self.diagnose(self.lost([(19.9, ROUTINE)], closed))), [("a", "b", "unknown")])

    def test_a_signal_after_a_stall_is_not_the_cause(self) -> None:
        woken = [(25, self.SIGNAL), (25.01, "wal: sync duration of 6s, expected less than 1s"),
                 (25.02, f"raft: {A} [term: 2] received a MsgApp message with higher term from {B} [term: 3]"),
                 *follows(25.02, A, B, 3)]
        for files in self.lost(woken), {"a.log": self.lost(woken)["a.log"]}:
            self.assertEqual(changes(self.diagnose(files))[0][2], "slow-disk")

    def test_a_leader_that_misses_its_majority_at_the_signal_was_lost_before(self) -> None:
        alone = (25.05, f"raft: {A} stepped down to follower since quorum is not active")
        incident, = self.diagnose({"a.log": self.lost([(25, self.SIGNAL), alone])["a.log"]})["incidents"]
        self.assertEqual((incident["cause"], "stall" in incident["candidates"]), ("unknown", True))

    def test_an_earlier_refusal_does_not_show_that_a_peer_was_down(self) -> None:
        def cause(second: float) -> str:
            own = [(second, f"rafthttp: peer {B} became inactive (connection refused)"),
                   (20, f"rafthttp: peer {C} became inactive (i/o timeout)"),
                   (20, f"raft: {A} stepped down to follower since quorum is not active")]
            return str(changes(self.diagnose({"a.log": self.lost(own)["a.log"]}))[0][2])
        self.assertEqual((cause(19), cause(12)), ("quorum-loss", "unknown"))

    def test_the_step_down_of_a_new_process_is_not_that_of_the_leader(self) -> None:
        lines = [(0, "patroni.service: main process exited, code=killed, status=9/KILL"),
                 (250, "No PostgreSQL configuration items changed, nothing to reload."),
                 (251, "Lock owner: q; I am p"), (251, "Demoting self (immediate-nolock)")]
        text = render("{time:%b %d %H:%M:%S} p patroni: {text}", lines)
        self.assertEqual(changes(self.diagnose({"p.log": text})), [("p", "q", "crash")])
        incident, = self.diagnose({"p.log": patroni(*lines[1:])})["incidents"]
        self.assertIn("crash", incident["candidates"])

    def test_a_renewal_fails_after_a_stall_too(self) -> None:
        def cause(*lines: tuple[float, str]) -> str:
            text = patroni(*lines, (56, "failed to update leader lock"), (56, "Demoting self (immediate-nolock)"))
            return str(changes(self.diagnose({"p.log": text.replace("INFO: failed", "ERROR: failed")}))[0][2])
        self.assertEqual(cause((0, "no action. I am (p), the leader with the lock"), (10, "Lock owner: p; I am p"),
                               (60, "waiting for checkpoint")), "stall")
        self.assertEqual(cause(), "unknown")

    def test_the_disks_of_the_followers(self) -> None:
        sync = (13, "wal: sync duration of 5s, expected less than 1s")
        files = {"a.log": etcd(*wins(1, A, 2), (10, f"raft: {A} stepped down to follower since quorum is not active"),
                               *wins(14, A, 3)),
                 "b.log": etcd(*follows(1, B, A, 2), sync, *follows(14, B, A, 3)),
                 "c.log": etcd(*follows(1, C, A, 2), sync, *follows(14, C, A, 3))}
        incident, = self.diagnose(files)["incidents"]
        self.assertEqual((incident["cause"], incident["not_ruled_out"], incident["downtime_bound"]),
                         ("quorum-loss", ["slow-disk"], "at-least"))
        self.assertIn("Check the disks of b, c", self.text(files))

    def test_a_second_process_is_a_warning(self) -> None:
        holds = "no action. I am (p), the leader with the lock"
        for files in ({"p.log": patroni((0, holds), (5, "Can't start; there is already a node named 'p' running"),
                                        (10, holds))},
                      {"p.log": etcd(*wins(1, A, 2), (9, self.STARTS),
                                     (9.1, "\tdiscovery failed error=bind: address already in use"))}):
            answer = self.diagnose(files)
            self.assertEqual((changes(answer), kinds(answer)), ([], [("error", "p")]))

    def test_runs_that_are_months_apart(self) -> None:
        later = 90 * 86400
        files = {"a.log": etcd((0, self.STARTS), *wins(1, A, 2), (later, self.STARTS), *follows(later + 1, A, B, 3)),
                 "b.log": etcd((0, self.STARTS), *follows(1, B, A, 2), (later, self.STARTS), *wins(later + 1, B, 3))}
        answer = self.diagnose(files)
        self.assertEqual((changes(answer), answer["leader_known_throughout"]), ([], False))
        self.assertIn("separate runs", self.text(files))

    def test_kafka_states_a_removal(self) -> None:
        text = render("[{time:%Y-%m-%d %H:%M:%S},000] INFO [RaftManager id=1] {text}", [
            (0, "Completed transition to Leader(localId=1, epoch=5, epochStartOffset=15) from CandidateState(epoch=5)"),
            (9, "Leader is not in the committed voter set [ReplicaKey(id=2), ReplicaKey(id=3)] resign from epoch 5")])
        self.assertEqual(changes(self.diagnose({"k.log": text})), [("k", None, "removal")])

    def test_equal_warnings_are_folded(self) -> None:
        sync = "wal: sync duration of {}s, expected less than 1s"
        files = {f"{name}.log": etcd(*follows(1, node, A, 2), (9, sync.format(length)))
                 for name, node, length in (("b", B, 2), ("c", C, 3))}
        self.assertRegex(self.text(files), r"Warnings\n  Disk syncs on c .*\n.*\n  Disk syncs on b .* at .*\n$")
        self.assertIn("Disk syncs on b", self.text(files, "--all"))

    @unittest.skipUnless(sys.platform == "linux", "needs a pseudo-terminal")
    def test_prose_is_wrapped_to_the_terminal(self) -> None:
        import termios
        text = self.lost([])["b.log"]
        reader, terminal = os.openpty()
        termios.tcsetwinsize(terminal, (24, 50))
        subprocess.run([CLI, "import", "--why", "-"], input=text.encode(), stdout=terminal, stderr=terminal, check=True)
        os.close(terminal)
        with open(reader, "rb", buffering=0) as stream:
            lines = stream.read(4096).decode().splitlines()
        self.assertLessEqual(max(len(line) for line in lines if not line.startswith("    ")), 50)
        self.assertEqual(" ".join(lines).split(), self.text({}, "-", stdin=text.encode()).split())


if __name__ == "__main__":
    unittest.main()
