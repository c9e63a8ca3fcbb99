#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Routine operations raise no alarm, and the faults that resemble them do: test-routine.py ELECTOR_CLI"""

import json
import re
import unittest

from harness import HERE, DiagnosisTest, changes, nonempty, read_recording

N1, N2, N3 = "bdae9bbc11dd390d", "2943212f5e2cf73", "3760a4ec3b84f7fa"
TWO_LEADERS = ["two-leaders-in-term"]


def load(name):
    return {path.name: path.read_text() for path in nonempty(sorted((HERE / "reports/routine" / name).glob("*.log")))}


def replace(files, pattern, replacement):
    result = {name: re.sub(pattern, replacement, text, flags=re.MULTILINE) for name, text in files.items()}
    assert result != files, pattern
    return result


def without(files, pattern):
    return replace(files, f"^.*(?:{pattern}).*\n", "")


def until(files, time):
    def cut(text):
        return "".join(line for line in text.splitlines(True) if re.findall(r"\d\d:\d\d:\d\d\.\d+", line) < [time])

    return {name: cut(text) for name, text in files.items()}


def etcd(time, message):
    return json.dumps({"level": "info", "ts": f"2026-12-30T{time}Z", "msg": message}) + "\n"


def warnings(answer):
    return [(warning["kind"], warning["member"]) for warning in answer["warnings"]]


def violations(answer):
    return [violation["kind"] for violation in answer["violations"]]


class Routine(DiagnosisTest):
    def check(self, files, expected_changes, expected_warnings=()):
        answer = self.diagnose(files)
        self.assertEqual((changes(answer), warnings(answer), violations(answer)),
                         (expected_changes, list(expected_warnings), []))
        return answer


class RollingRestart(Routine):
    def test_no_warning(self):
        self.check(load("etcd-rolling"), [("n1", "n2", "shutdown")])
        self.check(until(load("etcd-rolling"), "06:30:30"), [])

    def test_a_follower_times_out_under_a_live_leader(self):
        files = load("etcd-rolling")
        files["n3.log"] += (etcd("06:30:40.000", f"{N3} is starting a new election at term 3")
                            + etcd("06:30:41.000", f"raft.node: {N3} elected leader {N2} at term 3"))
        self.check(files, [("n1", "n2", "shutdown")], [("failing-elections", "n3")])

    def test_timeouts_after_the_death_of_the_leader(self):
        warning, = (entry for entry in self.diagnose(read_recording("kafka"))["warnings"]
                    if entry["kind"] == "failing-elections")
        self.assertGreater(warning["first"], "2026-12-27T10:27")

    def test_zookeeper_logs_no_stop(self):
        incident, = self.check(load("zookeeper-restart"), [("n3", "n2", "crash")])["incidents"]
        self.assertEqual(incident["not_ruled_out"], ["shutdown"])
        self.assertIn("stopped on purpose", incident["advice"][0]["text"])

    def test_the_successor_is_already_stopping(self):
        files = until(load("etcd-rolling"), "06:30:32")
        files["n2.log"] += etcd("06:30:33.000", f"{N2} stepped down to follower since quorum is not active")
        stopping = replace(files, "^(?=.*received MsgTimeoutNow)", etcd("06:30:31.100", "closing etcd server"))
        self.assertEqual(changes(self.diagnose(stopping))[1], ("n2", None, "shutdown"))
        self.assertNotEqual(changes(self.diagnose(files))[1][2], "shutdown")

    def test_a_follower_stays_down(self):
        self.check(until(load("etcd-rolling"), "06:30:15"), [], [("peer-unreachable", "n2"), ("member-stopped", "n2")])

    def test_a_follower_comes_back_without_its_data(self):
        files = until(load("etcd-rolling"), "06:30:15")
        files["n2.log"] += ("2026-12-30 06:30:15.100000 I | etcdmain: etcd Version: 3.4.16\n"
                            f"2026-12-30 06:30:15.200000 C | etcdmain: member {N2} has already been bootstrapped\n")
        self.assertIn(("member-died", "n2"), warnings(self.diagnose(files)))

    def test_a_failed_start_is_no_stop(self):
        files = until(load("etcd-rolling"), "06:30:15")
        lines = [etcd("06:30:15.100", "starting an etcd server"), etcd("06:30:15.200", "closing etcd server"),
                 etcd("06:30:15.204", "discovery failed error=member has already been bootstrapped")]
        answer = self.diagnose({**files, "n2.log": files["n2.log"] + "".join(lines)})
        self.assertIn(("member-died", "n2"), warnings(answer))
        self.assertEqual(answer, self.diagnose({**files, "n2.log": files["n2.log"] + lines[0] + "\n" + lines[2]}))

    def test_followers_are_killed(self):
        files = without(until(load("etcd-rolling"), "06:30:30"), "signal|clos.* etcd server|context canceled")
        self.assertIn(("peer-unreachable", "n2"), warnings(self.diagnose(files)))


class MasterRestart(Routine):
    def test_it_leads_again(self):
        files = load("valkey-rolling")
        incident, = self.check(files, [("n1", "n1", "shutdown")])["incidents"]
        self.assertAlmostEqual(incident["downtime_ms"], 2300, delta=100)
        self.check(without(files, "reboot master"), [("n1", "n1", "shutdown")])

    def test_a_monitor_does_not_measure_the_downtime(self):
        incident, = self.check(without(load("valkey-rolling"), "asks for"), [("n1", "n1", "shutdown")])["incidents"]
        self.assertIsNone(incident["downtime_ms"])

    def test_before_anything_happens(self):
        self.assertIn("Valkey Sentinel 9.1.0", self.text(load("valkey-rolling")))
        self.assertIn("No leader change", self.text(until(load("valkey-rolling"), "06:30:15")))

    def test_an_aborted_handover(self):
        files = load("valkey-aborted")
        answer = self.check(files, [("n1", "n2", "transfer")], [("failover-aborted", "s3")])
        self.assertEqual(answer["clusters"][0]["product"], "Valkey Sentinel")
        self.assertIn("n2 leads. n1 acts as leader too", self.text(without(files, "38.764")))

    def test_it_stays_down(self):
        self.check(until(load("valkey-rolling"), "06:30:49.5"), [("n1", None, "shutdown")], [("member-stopped", "n1")])

    def test_it_never_serves_again(self):
        self.check(without(load("valkey-rolling"), "asks for|reboot master"), [("n1", None, "shutdown")])

    def test_a_start_without_a_shutdown_is_a_crash(self):
        incident, = self.check(load("valkey-kill"), [("n1", "n3", "crash")])["incidents"]
        self.assertEqual(incident["confidence"], "likely")
        self.check(without(load("valkey-rolling"), "^19441.*(shutdown|shutting|exit)"), [("n1", "n1", "crash")])

    def test_it_is_killed_within_a_timeout_of_its_first_start(self):
        files = without(load("valkey-rolling"), "^19441.*(shutdown|shutting|exit)| 06:30:[123]")
        files = replace(files, " 06:30:0", " 06:30:3")
        self.check(files, [("n1", "n1", "crash")])
        self.assertEqual(changes(self.diagnose(without(files, "^19441"))), [("n1", "n1", "unknown")])

    def test_it_may_have_hung_without_a_refused_connection(self):
        self.check(without(load("valkey-kill"), "refused"), [("n1", "n3", "unknown")])


class Announcement(Routine):
    def test_of_the_known_leader(self):
        self.assertTrue(self.check(load("consul-calm"), [])["clusters"][0]["leader_unchanged"])

    def test_of_another_election(self):
        for time in "06:40:44", "06:45:00":
            files = load("consul-calm")
            files["n1.log"] += f"    2026-12-30T{time}.000Z [INFO]  agent.server: New leader elected: payload=n2\n"
            self.assertRegex(self.text(files), "(?s)cannot rule one out.*payload=n2")


class Restore(Routine):
    def test_the_terms_start_over(self):
        self.check(load("etcd-restore"), [("n3", "n2", "shutdown")])
        self.assertIn("The terms start over", self.text(load("etcd-restore")))

    def test_members_that_start_do_not_measure_the_downtime(self):
        incident, = self.diagnose(load("zookeeper-restore"))["incidents"]
        self.assertIsNone(incident["downtime_ms"])

    def test_nor_does_one_that_wins_at_once(self):
        files = without(load("etcd-restore"), "T06:36:5[5-9]|T06:37:0[0-5]")
        incident, = self.diagnose(replace(files, r"T06:37:08\.2[23]\d+", "T06:37:08.235"))["incidents"]
        self.assertIsNone(incident["downtime_ms"])

    def test_with_new_ids(self):
        files = without(load("etcd-restore"), "switched to")
        files = replace(files, r"T06:37:0[6-9].*|T06:37:1.*",
                        lambda line: re.sub(f"{N1}|{N2}|{N3}", lambda old: old[0][:-3] + "000", line[0]))
        self.assertEqual(self.check(files, [("n3", "n2", "shutdown")])["members"], ["n1", "n2", "n3"])

    def test_with_new_names_in_new_files(self):
        files = load("etcd-restore")
        new = replace(without(files, "T06:36|T06:37:0[0-5]"), '"name":"n', '"name":"m')
        files = {**{"m" + name[1:]: text for name, text in new.items()}, **until(files, "06:37:06")}
        self.check(files, [("m3", "m2", "shutdown")])

    def test_with_new_ids_and_names(self):
        def rename(line):
            return re.sub(f"{N1}|{N2}|{N3}", lambda old: old[0][:-3] + "000", line[0]).replace('"name":"n', '"name":"m')

        files = replace(without(load("etcd-restore"), "switched to"), r"T06:37:0[6-9].*|T06:37:1.*", rename)
        files = replace(files, r'(T06:36:5[5-9].*"msg":"(?:received signal|clos).*?)".*', r'\1"}')
        report = self.text(files)
        self.assertNotRegex(report, "was lost|violation|#2")
        self.assertIn("after m2 became leader", report)

    def test_two_winners_after_a_mere_restart(self):
        files = replace(load("etcd-restore"), r"(T06:37:.*? term:?) 1\b", r"\1 2")
        self.assertEqual(violations(self.diagnose(files)), TWO_LEADERS)

    def test_two_winners_after_one_member_lost_its_state(self):
        files = load("etcd-restore")
        files = {**replace(files, r"(T06:37:.*? term:?) 1\b", r"\1 2"), "n2.log": files["n2.log"]}
        self.assertEqual(violations(self.diagnose(files)), TWO_LEADERS)

    def test_two_winners_of_an_earlier_term_after_one_member_lost_its_state(self):
        files = until(load("etcd-rolling"), "06:30:40")
        files["n3.log"] += (etcd("06:30:41.000", f"newRaft {N3} [peers: [{N3}], term: 1, commit: 1]")
                            + etcd("06:30:42.000", f"{N3} became leader at term 2"))
        running = {**files, "n2.log": files["n2.log"] + etcd("06:30:43.000", "request cluster ID mismatch")}
        stopped = {**files, "n2.log": files["n2.log"] + etcd("06:30:40.500", "closed etcd server")}
        self.assertEqual(violations(self.diagnose(running)), TWO_LEADERS)
        self.assertEqual(violations(self.diagnose(stopped)), [])

    def test_two_winners_after_the_restore(self):
        for name, node in ("n1.log", N1), ("n3.log", N3):
            files = without(load("etcd-restore"), f"T06:37:.*{node} elected")
            files[name] += etcd("06:37:20.000", f"{node} became leader at term 2")
            self.assertEqual(violations(self.diagnose(files)), TWO_LEADERS)

    def test_a_forced_new_cluster_did_not_remove_the_leader(self):
        self.assertIn(changes(self.diagnose(load("etcd-forced")))[0][2], ("unknown", "crash", "quorum-loss"))

    def test_fewer_voters(self):
        self.assertIn(" 1 voting member,", self.text(load("etcd-forced")))
        self.assertIn(" 3 voting members", self.text(without(load("etcd-forced"), "became leader at term 3")))

    def test_the_other_voters_keep_running(self):
        files = load("etcd-forced")
        files["n1.log"] += etcd("22:40:55.000", "request cluster ID mismatch")
        self.assertIn(" 3 voting members", self.text(files))

    def test_a_new_consul_cluster(self):
        first = load("consul-calm")
        second = replace(replace(first, "T06:40", "T06:42"), r":83([13])0", lambda port: f":83{4 - int(port[1])}0")
        second = replace(second, "Voter ", "Voter new-")
        files = {f"n{i}.log": first[f"n{i}.log"] + second[f"n{4 - i}.log"] for i in (1, 2, 3)}
        files = replace(files, "won: ", "won: term=2 ")
        self.assertEqual(violations(self.diagnose(files)), [])
        self.assertEqual(violations(self.diagnose(replace(files, "index=0", "index=9"))), TWO_LEADERS)


class Membership(Routine):
    def test_a_replaced_member_keeps_its_name(self):
        answer = self.check(load("etcd-replace"), [("n3", "n1", "transfer"), ("n1", "n3", "crash")],
                            [("peer-unreachable", "n1"), ("member-died", "n1")])
        self.assertEqual(answer["members"], ["n1", "n2", "n3"])

    def test_a_peer_that_restarts_dials_an_old_id(self):
        for time, expected in ("06:30:17.000", []), ("06:30:50.000", [("error", "n3")]):
            files = load("etcd-rolling")
            lines = [*files["n3.log"].splitlines(True), etcd(time, "ignored streaming request; ID mismatch")]
            files["n3.log"] = "".join(sorted(lines, key=lambda line: re.search(r"T06:[\d:.]+", line)[0]))
            self.check(files, [("n1", "n2", "shutdown")], expected)

    def test_another_name_is_another_member(self):
        files = replace(load("etcd-replace"), r'(T06:(?:34:57|35).*"name":)"n1"', r'\1"n5"')
        self.assertLessEqual({"n1", "n5"}, set(self.diagnose(files)["members"]))

    def test_the_voters_that_remain(self):
        files = load("etcd-grow")
        self.check(files, [("n1", "n3", "crash")])
        self.assertIn(" 3 voting members", self.text(files))
        self.assertIn(" 4 voting members", self.text(until(files, "06:35:48")))

    def test_a_log_ends_while_old_configurations_are_replayed(self):
        for time in "06:36:01.75", "06:36:01.9":
            self.assertIn(" 3 voting members", self.text(until(load("etcd-grow"), time)))

    def test_two_followers_die_one_after_the_other(self):
        for files in load("etcd-two"), until(load("etcd-two"), "06:41:00"):
            incident, = self.diagnose(files)["incidents"]
            self.assertEqual((incident["cause"], incident["confidence"], incident["culprits"]),
                             ("quorum-loss", "likely", ["n1", "n3"]))

    def test_timeouts_do_not_show_that_they_died(self):
        files = replace(load("etcd-two"), "connection refused|unexpected EOF", "i/o timeout")
        self.assertRegex(self.text(files), "(?s)contact with n1 and n3 is lost.*down or did not respond: n1, n3")
        self.assertEqual(self.diagnose(files)["absences"], [])


class Host(Routine):
    def test_another_product_stops(self):
        files = load("other-stop")
        self.assertRegex(self.text(files), "(?m)^Nomad")
        for logs in files, replace(files, r"nomad\.raft", "raft"):
            self.assertIn(changes(self.diagnose(logs))[0][2], ("partition", "unknown"))

    def test_its_own_service_stops(self):
        files = replace(load("other-stop"), r"consul\.service", "nomad.service")
        self.assertEqual(changes(self.diagnose(files)), [("v1", "v2", "shutdown")])

    def test_oomd(self):
        files = load("host-oomd")
        self.assertRegex(self.text(files), r"(?s)Reason: e1: [^\n]*process\(es\) in this unit \(.*Give e1 more memory")
        for unit, advice in ("etcd", "Give e1 more memory"), ("backup", "Find out why"):
            line = f"systemd-oomd[70]: Killed /system.slice/{unit}.service due to memory pressure for /system.slice"
            self.assertIn(advice, self.text(replace(files, r"systemd\[1\].*oomd.*", line)))

    def test_oomd_for_swap(self):
        line = "systemd-oomd[70]: Killed /system.slice/etcd.service due to swap used (95) / total (100)"
        self.assertIn("Give e1 more memory", self.text(replace(load("host-oomd"), r"systemd\[1\](?s:.*)", line)))


if __name__ == "__main__":
    unittest.main()
