#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rules against invention, the advice, the options and the limits, on short logs: test-rules.py ELECTOR_CLI"""

import json
import re
import unittest
from datetime import datetime, timedelta

from harness import DiagnosisTest, changes, settings

A, B, C = "aaaa000000000001", "bbbb000000000002", "cccc000000000003"


def log(*lines, offset=0.0):
    """Returns an etcd log in the capnslog format from pairs of seconds and text."""
    start = datetime(2031, 3, 11, 12)
    return "".join(f"{start + timedelta(seconds=time + offset):%Y-%m-%d %H:%M:%S.%f} I | {text}\n"
                   for time, text in lines)


def wins(time, node, term, voter):
    return [(time, f"raft: {node} is starting a new election at term {term - 1}"),
            (time, f"raft: {node} became candidate at term {term}"),
            (time + 0.002, f"raft: {node} received MsgVoteResp from {voter} at term {term}"),
            (time + 0.002, f"raft: {node} became leader at term {term}")]


def votes(time, node, term, winner):
    return [(time + 0.001, f"raft: {node} [logterm: 1, index: 3, vote: 0] cast MsgVote for {winner} "
                           f"[logterm: 1, index: 3] at term {term}"),
            (time + 0.003, f"raft: raft.node: {node} elected leader {winner} at term {term}")]


def deposed(time, node, term, successor):
    return [(time, f"raft: {node} [term: {term - 1}] received a MsgApp message with higher term from {successor} "
                   f"[term: {term}]"),
            (time, f"raft: raft.node: {node} changed leader from {node} to {successor} at term {term}")]


def stalled_leader(*symptoms, wake=33.0, start_up=(), offset=0.0):
    """a leads term 2 and falls silent; b wins term 3 at 31 s; a wakes and logs the symptoms."""
    return {
        "a.log": log(*start_up, *wins(1, A, 2, B), *((wake, text) for text in symptoms), *deposed(wake, A, 3, B)),
        "b.log": log(*votes(1, B, 2, A), *wins(31, B, 3, C), (40, "rafthttp: idle")),
        "c.log": log(*votes(1, C, 2, A), *votes(31, C, 3, B), offset=offset),
    }


def sync(seconds):
    return f"wal: sync duration of {seconds}s, expected less than 1s"


ROUTINE = "mvcc: finished scheduled compaction at 90"
LIKELY_DISK = "etcdserver: failed to send out heartbeat on time (exceeded the 100ms timeout for 2.9s, to " + B + ")"


class Causes(DiagnosisTest):
    def test_slow_disk_needs_a_measured_sync(self):
        self.assertEqual(changes(self.diagnose(stalled_leader(sync(3), LIKELY_DISK))), [("a", "b", "slow-disk")])
        self.assertEqual(changes(self.diagnose(stalled_leader(LIKELY_DISK, ROUTINE))), [("a", "b", "stall")])

    def test_a_sync_that_etcd_would_not_log_is_not_ruled_out(self):
        files = stalled_leader(LIKELY_DISK.replace("2.9s", "0.8s"), ROUTINE, wake=31.1)
        incident, = self.diagnose(files)["incidents"]
        self.assertEqual(incident["cause"], "unknown")
        self.assertLessEqual({"slow-disk", "stall"}, set(incident["candidates"]))

    def test_explanation_states_the_measurement(self):
        self.assertIn("One disk sync on a took 3.0 s.", self.text(stalled_leader(sync(3), LIKELY_DISK)))

    def test_an_earlier_sync_is_only_a_warning(self):
        files = stalled_leader(wake=31.1)
        files["a.log"] = log(*wins(1, A, 2, B), (20, sync(1.5)), *deposed(31.1, A, 3, B))
        answer = self.diagnose(files)
        self.assertEqual(changes(answer), [("a", "b", "unknown")])
        self.assertEqual([(warning["kind"], warning["member"]) for warning in answer["warnings"]], [("slow-disk", "a")])

    def test_unknown_names_candidates_and_the_deciding_log(self):
        files = stalled_leader()
        del files["a.log"]
        answer = self.diagnose(files)
        self.assertEqual(changes(answer), [(A, "b", "unknown")])
        self.assertIn("crash", answer["incidents"][0]["candidates"])
        self.assertEqual(answer["missing"], [f"the log of {A}"])

    def test_own_log_cannot_tell_a_partition_from_quorum_loss(self):
        lines = [*wins(1, A, 2, B), (9, f"raft: {A} stepped down to follower since quorum is not active")]
        incident, = self.diagnose({"a.log": log(*lines)})["incidents"]
        self.assertEqual(incident["cause"], "unknown")
        self.assertLessEqual({"partition", "quorum-loss"}, set(incident["candidates"]))

    def test_hand_over_before_exit_is_no_crash(self):
        refused = f"rafthttp: health check for peer {A} could not connect: connect: connection refused"
        lines = [*votes(1, C, 2, A), (31, f"raft: raft.node: {C} lost leader {A} at term 3"), *votes(31, C, 3, B),
                 (33, refused)]
        self.assertEqual(changes(self.diagnose({"c.log": log(*lines)})), [(A, B, "unknown")])

    def test_lines_without_timestamps_give_no_times(self):
        paste = "".join(f"{text}\n" for _, text in [(0, sync(3)), *deposed(0, A, 3, B)])
        answer = self.diagnose({}, "-", stdin=paste.encode())
        self.assertEqual(changes(answer), [(A, B, "slow-disk")])
        self.assertEqual((answer["incidents"][0]["start"], answer["incidents"][0]["end"]), (None, None))

    def test_first_election_depends_on_the_system(self):
        self.assertEqual(changes(self.diagnose({"a.log": log(*wins(1, A, 2, B))})), [])
        mongodb = ("Starting an election, since we've seen no PRIMARY in the past 10000ms\n"
                   "election succeeded, assuming primary role in term {}\n")
        self.assertEqual(changes(self.diagnose({"m.log": mongodb.format(1)})), [])
        self.assertEqual(changes(self.diagnose({"m.log": mongodb.format(2)})), [(None, "m", "unknown")])

    def test_vote_reveals_a_re_election(self):
        def line(second, number, attributes):
            return json.dumps({"t": {"$date": f"2031-03-11T12:00:{second:02}.000Z"}, "id": number, "msg": "",
                               "attr": attributes}) + "\n"
        primary = {"hostAndPort": "db1:27017", "newState": "PRIMARY"}
        vote = {"request": "{ dryRun: false, term: 9, candidateIndex: 0, }", "response": "{ voteGranted: true }",
                "replicaSetStatus": '{ members: [ { _id: 0, name: "db1:27017" } ] }'}
        repeated = line(1, 21215, primary) + line(30, 21215, primary)
        self.assertEqual(changes(self.diagnose({"m.log": repeated})), [])
        re_elected = line(1, 21215, primary) + line(30, 23980, vote).replace('""', '"Responding to vote request"') \
            + line(30, 21215, primary)
        self.assertEqual(changes(self.diagnose({"m.log": re_elected})), [("db1:27017", "db1:27017", "unknown")])

    def test_no_year_and_no_zone_are_invented(self):
        files = {name: re.sub(r"(?m)^2031-03-11", "Mar 11", text) for name, text in stalled_leader(sync(3)).items()}
        self.assertEqual(self.diagnose(files)["incidents"][0]["end"], "--03-11T12:00:31.002")

    def test_no_change_is_claimed_only_with_a_known_leader(self):
        quiet = self.diagnose({"a.log": log(*wins(1, A, 2, B)[-1:], (9, sync(1.2)))})
        self.assertTrue(quiet["leader_known_throughout"])
        self.assertIn("No leader change", quiet["clusters"][0]["answer"])
        blind = self.diagnose({"a.log": log((1, f"raft: {A} became follower at term 31"),
                                            (9, f"raft: {A} became follower at term 33"))})
        self.assertFalse(blind["leader_known_throughout"])
        self.assertIn("rose from 31 to 33", blind["clusters"][0]["answer"])

    def test_violations_need_the_members_own_lines(self):
        both = {"a.log": log(*wins(1, A, 2, C)), "b.log": log(*wins(1, B, 2, C)),
                "c.log": log(*votes(1, C, 2, A)[:1], *votes(1, C, 2, B)[:1])}
        self.assertEqual(sorted(violation["kind"] for violation in self.diagnose(both)["violations"]),
                         ["double-vote", "two-leaders-in-term"])
        hearsay = {"a.log": log(*wins(1, A, 2, C)), "c.log": log(*votes(1, C, 2, B)[1:])}
        self.assertEqual(self.diagnose(hearsay)["violations"], [])

    def test_two_clusters_in_one_bundle(self):
        main = stalled_leader(sync(3))
        events = {f"events-{name}": text.replace("0000000", "1111111") for name, text in main.items()}
        answer = self.diagnose({**main, **events})
        self.assertEqual(changes(answer), [("a", "b", "slow-disk"), ("events-a", "events-b", "slow-disk")])
        self.assertEqual(answer["violations"], [])


class Clocks(DiagnosisTest):
    def shifts(self, files, *options):
        return [(entry["member"], round(entry["seconds"], 1), entry["reason"])
                for entry in self.diagnose(files, *options)["clock_shifts"]]

    def test_smallest_shift_that_restores_causality(self):
        self.assertEqual(self.shifts(stalled_leader(offset=-7)), [("c", 7.0, "causality")])
        self.assertEqual(self.shifts(stalled_leader(offset=0.02)), [])
        self.assertIn("The times of c were shifted by +7.0 s", self.text(stalled_leader(offset=-7)).split("\n")[5])

    def test_contradictory_bounds_shift_nothing(self):
        files = stalled_leader()
        files["c.log"] = log(*votes(-6, C, 2, A), *votes(38, C, 3, B))
        self.assertEqual(self.shifts(files), [])
        self.assertIn("contradict each other", self.text(files))

    def test_options(self):
        files = stalled_leader(offset=5.5 * 3600)
        self.assertEqual(self.shifts(files), [("c", -19800, "time-zone")])
        self.assertEqual(self.shifts(files, "--no-clock-correction"), [])
        self.assertEqual(self.shifts(files, "--clock=c=-5h30m"), [("c", -19800, "user")])
        self.assertIn("the members are: a, b, c", self.refusal(files, "--clock=d=1h"))
        self.assertIn("MEMBER=OFFSET", self.refusal(files, "--clock=c=soon"))


class Advice(DiagnosisTest):
    def test_all_absent_voters_of_a_large_cluster_count(self):
        ids = [f"aaaa{number:012x}" for number in range(1, 22)]
        voters = " ".join(str(int(node, 16)) for node in ids)
        files = {}
        for index, node in enumerate(ids):
            lines = [(0, f"raft: {node} switched to configuration voters=({voters})"),
                     *(votes(1, node, 2, A) if index else wins(1, A, 2, ids[1])), (5, ROUTINE)]
            if index < 13:
                lines.append((10 if index else 12, "pkg/osutil: received terminated signal, shutting down..."))
            else:
                lines += [(12, f"rafthttp: failed to dial {peer} on stream Message (connect: connection refused)")
                          for peer in ids[:13]]
                lines += [(time, f"raft: {node} is starting a new election at term 2") for time in range(13, 30, 2)]
            files[f"n{index + 1}.log"] = log(*lines)
        text = self.text(files)
        # Eight are left, and a majority is eleven.
        self.assertIn(f"Bring back at least 3 of these members: {', '.join(f'n{i}' for i in range(1, 14))}.", text)
        self.assertIn("n8, n9, …", text)

    def timeout(self, files):
        setting, = settings(self.diagnose(files))
        return int(setting.removeprefix("--election-timeout="))

    def test_timeout_outlasts_the_stall(self):
        self.assertTrue(3000 < self.timeout(stalled_leader(sync(3))) <= 6000)
        self.assertIn("instead of", self.text(stalled_leader(sync(3)), "--all"))
        self.assertNotRegex(self.text(stalled_leader(sync(3))), "instead of|election-timeout|simulation")

    def test_logged_settings_count(self):
        start_up = [(0, "embed: heartbeat = 500ms"), (0, "embed: election = 5000ms")]
        self.assertGreater(self.timeout(stalled_leader(sync(9), wake=34, start_up=start_up)), 9000)

    def test_timeout_suits_the_only_logged_heartbeat(self):
        late = LIKELY_DISK.replace("100ms", "500ms").replace("2.9s", "6s")
        self.assertGreater(self.timeout(stalled_leader(late, ROUTINE)), 5 * 500)
        self.assertEqual(settings(self.diagnose(stalled_leader(late.replace("6s", "1.2s"), ROUTINE, wake=31.1))), [])

    def test_no_setting_that_etcd_refuses(self):
        answer = self.diagnose(stalled_leader(sync(60), wake=90))
        self.assertEqual((changes(answer), settings(answer)), ([("a", "b", "slow-disk")], []))

    def test_no_setting_if_the_simulation_keeps_the_leader_anyway(self):
        answer = self.diagnose(stalled_leader(sync(0.6), wake=31.1))
        self.assertEqual((changes(answer), settings(answer)), ([("a", "b", "slow-disk")], []))

    def test_pre_vote_only_where_it_exists_and_is_off(self):
        def disrupted(version):
            return {"a.log": log((0, f"etcdmain: etcd Version: {version}"), *wins(1, A, 2, B),
                                 *deposed(30, A, 6, C)[:1], *wins(31.5, A, 7, B))}
        answer = self.diagnose(disrupted("3.4.23"))
        self.assertEqual((changes(answer), settings(answer)), ([("a", "a", "disruptive-member")], ["--pre-vote=true"]))
        self.assertEqual(settings(self.diagnose(disrupted("3.3.27"))), [])


class Input(DiagnosisTest):
    def test_log_text_stays_text(self):
        files = stalled_leader(sync(3) + " \x1b]0;title\x07 ``` <b>\u009b2J", start_up=[(0, "embed: name = *<i>\x1b")])
        for style in ("text", "markdown", "json"):
            self.assertNotRegex(self.text(files, f"--format={style}"), "[\x00-\x08\x0b-\x1f\x7f-\x9f]")
        markdown = self.text(files, "--format=markdown")
        self.assertIn(r"\*\<i\>", markdown)
        self.assertRegex(markdown, r"```` 2031.*``` <b>.* ````\n")

    def test_one_quiet_file_stops_nothing(self):
        answer = self.diagnose({**stalled_leader(sync(3)), "empty.log": "", "notes.txt": "hello\n"})
        self.assertEqual(changes(answer), [("a", "b", "slow-disk")])
        self.assertIn("notes.txt", " ".join(answer["notes"]))

    def test_nothing_understood(self):
        self.assertRegex(self.refusal({"app.log": "hello\n"}),
                         r"app\.log: Elector recognized no line .*etcd.*ZooKeeper")

    def test_member_limit(self):
        lines = [(1, f"rafthttp: peer {number:016x} became inactive (failed)") for number in range(1, 250)]
        self.assertIn("the limit is 200", self.refusal({"a.log": log(*lines)}))

    def test_identifier_limit(self):
        lines = [(1, f"rafthttp: peer {number:016x} became inactive (failed)") for number in range(1, 20100)]
        self.assertRegex(self.refusal({"a.log": log(*lines)}), r"a\.log:\d+: .* 20000 different names")

    def test_own_format(self):
        own = ("[Format]\nName=Toy\nProtocol=none\nDefaultTimeout=2s\n"
               "[wins]\nEvent=role\nContains=I rule\nMatch=(?<node>\\w+): I rule(?<leader>) term (?<term>\\d+)\n")
        toy = log((1, "x: I rule term 1"), (9, "y: I rule term 2"))
        for path, options in (("data/elector/systems/toy.format", ()), ("toy.format", ("--format-file=toy.format",))):
            answer = self.diagnose({path: own, "toy.log": toy}, *options, "toy.log")
            self.assertEqual((answer["system"], changes(answer)), ("toy", [("x", "y", "unknown")]))
        padded = self.diagnose({"toy.format": own.replace("\n", "  \r\n"), "toy.log": toy}, *options, "toy.log")
        self.assertEqual(changes(padded), changes(answer))
        broken = own.replace("Contains=", "Contains ")
        self.assertIn("toy.format:7:", self.refusal({"toy.format": broken}, *options, "-"))

    def test_many_lines_are_quoted_from_the_temporary_file(self):
        padding = " " + "x" * 1500
        lines = [(40 + second, sync(2 if second else 9) + padding + str(second)) for second in range(3500)]
        warning, = self.diagnose({"a.log": log(*lines)})["warnings"]
        self.assertEqual((warning["count"], warning["evidence"][0]["text"]), (3500, log(lines[0]).rstrip()))


if __name__ == "__main__":
    unittest.main()
