#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Deaths that the host states, and what silent logs establish: test-deaths.py ELECTOR_CLI"""

import json
import os
import random
import re
import unittest
from datetime import datetime, timezone
from itertools import product

from harness import HERE, RECORDINGS, DiagnosisTest, changes, nonempty, read_recording, size

KILL = "{}.service: Main process exited, code=killed, status=9/KILL"
UNITS = {"etcd": "etcd", "kafka": "kafka", "kubernetes": "kube-scheduler", "mongodb": "mongod", "patroni": "patroni",
         "sentinel": "redis-server", "vault": "vault", "zookeeper": "zookeeper"}


def select_systems(systems):
    return size.sample(systems) if size.NAME == "quick" else systems


def read_report(name):
    return {path.name: path.read_text() for path in nonempty(sorted((HERE / "reports" / name).glob("*.log")))}


def journal(time, host, unit, message=KILL):
    stamp = datetime.fromtimestamp(time, timezone.utc)
    return f"{stamp:%Y-%m-%dT%H:%M:%S.%f}+0000 {host} systemd[1]: {message.format(unit)}\n"


def quotes(incident):
    return "\n".join(quote["text"] for quote in incident["evidence"])


class StatedDeaths(DiagnosisTest):
    def test_only_a_kill_before_the_successor_is_the_cause(self):
        for system, unit in select_systems(UNITS.items()):
            files = read_recording(system)
            record = json.loads((RECORDINGS / system / "record.json").read_text())
            fault = next(fault for fault in record["faults"] if fault["kind"] == "kill")
            victim = fault["leader_before"]
            replaced = next(seen["time"] for seen in record["observations"]
                            if seen["time"] > fault["start"] and seen["role"] == "leader" and seen["member"] != victim)
            without = changes(self.diagnose(files))
            for (time, is_cause), name in product(((fault["start"] + 0.05, True), (replaced + 0.2, False)),
                                                  (f"{victim}.log", "journal.log")):
                with self.subTest(system, is_cause=is_cause, file=name):
                    answer = self.diagnose({**files, name: files.get(name, "") + journal(time, victim, unit)})
                    citing = [(incident["old_leader"], incident["cause"], incident["confidence"])
                              for incident in answer["incidents"] if "9/KILL" in quotes(incident)]
                    self.assertEqual(citing, [(victim, "crash", "certain")] if is_cause else [])
                    if not is_cause:
                        self.assertEqual(changes(answer), without)

    def cause(self, message, program="systemd[1]", writer="kube-scheduler"):
        files = read_report("journal-kill")
        log = files["cp1.log"].replace("systemd[1]: " + KILL.format("kube-scheduler"), f"{program}: {message}")
        log = "".join(line for line in log.splitlines(keepends=True) if "Failed with result" not in line)
        files["cp1.log"] = log.replace("cp1 kube-scheduler[", f"cp1 {writer}[")
        (incident,) = self.diagnose(files)["incidents"]
        return incident["cause"]

    def test_kill_in_the_journal(self):
        files = read_report("journal-kill")
        answer = self.diagnose(files)
        self.assertEqual(changes(answer), [("cp1", "cp2", "crash")])
        self.assertIn("status=9/KILL", quotes(answer["incidents"][0]))
        self.assertNotIn("cannot tell who led", self.text(files))

    def test_the_process_is_known_by_name_or_id(self):
        self.assertEqual(self.cause(KILL.format("shop-operator@a"), writer="shop-operator"), "crash")
        self.assertEqual(self.cause("Out of memory: Killed process 811 (exe) total-vm:1kB", "kernel"), "crash")
        for pid, cause in (811, "crash"), (7, "unknown"):
            self.assertEqual(self.cause(f"Killed process {pid} (kube-controller)", "kernel", "kube-controller-manager"),
                             cause)
        self.assertEqual(self.cause("Stopping kube-scheduler.service - Kubernetes Scheduler..."), "shutdown")

    def test_other_processes_do_not_count(self):
        for unit in ("nginx", "kube-scheduler-backup", "kube-controller-manager", "etcd"):
            self.assertEqual(self.cause(KILL.format(unit)), "unknown", unit)
        self.assertEqual(self.cause("Out of memory: Killed process 812 (java)", "kernel"), "unknown")

    def test_journal_in_a_file_of_its_own(self):
        for unit, cause in (("kube-scheduler", "crash"), ("kube-controller-manager", "unknown")):
            answer = self.diagnose({**read_report("silent-end"),
                                    "host.log": f"Jul 11 03:51:02 cp1 systemd[1]: {KILL.format(unit)}\n"})
            self.assertEqual((changes(answer), len(answer["clusters"])), ([("cp1", "cp2", cause)], 1))

    def test_killed_child_of_redis(self):
        files = read_report("untied-master")
        lines = files.pop("kv1.log").splitlines(keepends=True)
        files["192.0.2.21.log"] = "".join([
            *lines[:2],
            "2031-03-09T14:00:02.100000 kv1 kernel: Out of memory: Killed process 9120 (redis-server)\n",
            "771:M 09 Mar 2031 14:00:02.214 # Background saving terminated by signal 9\n", *lines[3:]])
        self.assertNotIn(" died", self.text(files))
        files["192.0.2.21.log"] = files["192.0.2.21.log"].replace("terminated by signal 9", "terminated with success")
        self.assertNotIn(" died", self.text(files))
        files["192.0.2.21.log"] = files["192.0.2.21.log"].replace("process 9120", "process 771")
        self.assertIn(" died", self.text(files))


class WhoseLine(DiagnosisTest):
    def find(self, name, *changes_to_make):
        files = read_report("host/" + name)
        for old, new in changes_to_make:
            self.assertIn(old, "".join(files.values()))
            files = {file: text.replace(old, new) for file, text in files.items()}
        return self.diagnose(files)["incidents"][-1]

    def test_reports(self):
        for name, cause, quoted in (
                ("other-pid", "slow-disk", "slow fdatasync"), ("other-instance", "slow-disk", "slow fdatasync"),
                ("other-java", "partition", ""), ("other-program", "partition", ""),
                ("hang-then-kill", "stall", "Watchdog timeout"), ("stop-then-kill", "shutdown", "stop-sigterm"),
                ("no-pid", "crash", "9/KILL"), ("fqdn", "crash", "Killed process"), ("sigterm", "shutdown", "15/TERM"),
                ("result", "crash", "oom-kill"), ("signal-afterwards", "shutdown", "received signal")):
            with self.subTest(name):
                incident = self.find(name)
                self.assertEqual(incident["cause"], cause)
                self.assertIn(quoted, quotes(incident))

    def test_other_spellings(self):
        for name, cause, *replaced in (
                ("hang-then-kill", "stall", "vault.service: Watchdog timeout", "vault.service watchdog timeout"),
                ("hang-then-kill", "stall", "10:05:05.", "10:06:05.", "limit 5s", "limit 1min 30s"),
                ("hang-then-kill", "unknown", "10:05:05.", "10:06:05."),
                ("hang-then-kill", "crash", "Watchdog timeout (limit 5s)!", "Reloading."),
                ("stop-then-kill", "shutdown", "10:05:28.", "10:06:28."),
                ("stop-then-kill", "shutdown", ": State 'stop-sigterm' timed", " stop-sigterm timed"),
                ("stop-then-kill", "crash", "stop-sigterm", "start"),
                ("sigterm", "shutdown", "code=killed, status=15/TERM", "code=exited, status=143/n/a"),
                ("result", "crash", "Failed with result 'oom-kill'", "systemd-oomd killed 9 process(es) in this unit"),
                ("result", "stall", "oom-kill", "watchdog"),
                ("no-pid", "crash", "code=killed, status=9/KILL", "code=exited, status=2/INVALIDARGUMENT"),
                ("no-pid", "shutdown", "etcd.service: main process exited, code=killed, status=9/KILL",
                 "Stopping etcd - highly-available key value store..."),
                ("no-pid", "crash", "etcd.service", "etcd@e1.service"),
                ("no-pid", "unknown", "etcd.service", "etcd@test.service"),
                ("no-pid", "unknown", "etcd.service", "k3s.service"),
                ("fqdn", "unknown", "(etcd)", "(java)"),
                ("fqdn", "unknown", "e1.example.net", "e4.example.net")):
            with self.subTest(name, replaced=replaced):
                self.assertEqual(self.find(name, *zip(replaced[::2], replaced[1::2]))["cause"], cause)

    def test_the_tag_has_the_process_id_of_a_start_script(self):
        for name in "wrapper", "wrapper-137":
            incident = self.find(name)
            self.assertEqual((incident["cause"], incident["confidence"]), ("crash", "likely"))
            self.assertIn("Killed process 847", quotes(incident))
            self.assertIn("more memory", json.dumps(incident["advice"]))

    def test_a_namesake_in_a_calm_cluster(self):
        files = {name: re.sub(r".*T10:05:01.*\n", "", text) for name, text in read_report("host/wrapper").items()}
        answer = self.diagnose(files)
        self.assertEqual((answer["incidents"], answer["warnings"]), ([], []))

    def test_the_process_id_in_the_members_text_overrides_the_tag(self):
        files = read_report("journal-kill")
        log = re.sub(".*Failed with result.*\n", "", files["cp1.log"]).replace("[811]", "[805]")
        for pid, confidence in (811, "certain"), (812, "unknown"):
            files["cp1.log"] = log.replace("systemd[1]: " + KILL.format("kube-scheduler"),
                                           f"kernel: Out of memory: Killed process {pid} (kube-scheduler)")
            self.assertEqual(self.diagnose(files)["incidents"][0]["confidence"], confidence)

    def test_an_unrelated_journal_is_named(self):
        self.assertEqual(self.diagnose(read_report("host/other-program"))["left_out"],
                         [{"file": "journal.log", "reason": "no-facts"}])
        self.assertIn("journal.log: none of its lines can be tied", self.text(read_report("host/other-program")))


def host_lines(host, *lines):
    """Returns a journal. Each line is "MM:SS.ff message", with its writer in front of a "|" unless that is systemd."""
    text = ""
    for line in lines:
        time, message = line.split(" ", 1)
        writer, _, message = message.rpartition("|")
        text += f"2026-03-09T10:{time:0<12}+00:00 {host} {writer or 'systemd[1]'}: {message}\n"
    return text


# The reports without their hosts' lines, and the leader in each.
SLOW = "other-pid", "e1"  # It logs on with the same process id.
SILENT = "no-pid", "e1"  # It falls silent.
NO_PID = "fqdn", "e1"  # Likewise, in a log without process ids.
CUT_OFF = "other-program", "v1"  # It logs on, without process ids.
HUNG = "hang-then-kill", "v1"
PATRONI = "stop-then-kill", "db1"

OWN_KILL = "05:00.0 " + KILL.format("etcd"), "05:00.001 etcd.service: Failed with result 'signal'."
FAILURE = "{}.service: Main process exited, code=exited, status=1/FAILURE"
OOM = "kernel|Out of memory: Killed process {} (etcd) total-vm:8123456kB"
VICTIM = "kernel|oom-kill:constraint=CONSTRAINT_NONE,task_memcg=/system.slice/{}.service,task=etcd,pid={},uid=9"


class LinesInContext(DiagnosisTest):
    """The cases take turns: the host's lines are in a file of their own, or in the member's if that is a journal."""

    is_apart = False

    def check(self, cause, report, *lines, replace=("", "")):
        name, host = report
        files = {file: re.sub(*replace, re.sub(r".* (kernel|systemd)(\[1\])?: .*\n", "", text))
                 for file, text in read_report("host/" + name).items() if file != "journal.log"}
        own, added = files[f"{host}.log"], host_lines(host, *lines)
        self.is_apart = not self.is_apart or not own.startswith("2026")
        if self.is_apart:
            files["journal.log"] = added
        else:
            files[f"{host}.log"] = "".join(sorted((own + added).splitlines(keepends=True), key=lambda line: line[:26]))
        incident = self.diagnose(files)["incidents"][-1]
        with self.subTest(lines=lines, is_apart=self.is_apart):
            self.assertEqual(incident["cause"], cause)
        return incident

    def test_unrelated_stop_around_a_crash(self):
        session = "session-12.scope - Session 12 of User ada"
        for job, ended in ((session, "session-12.scope: Deactivated successfully."),
                           ("Session 12 of user ada", "session-12.scope: Succeeded."),
                           ("User Runtime Directory", "run-user-1000.mount: Succeeded."), ("Backup", "Reloading.")):
            for end in OWN_KILL, ("05:00.0 " + FAILURE.format("etcd"),):
                self.check("crash", SILENT, f"04:58.0 Stopping {job}...", *end, f"05:00.05 {ended}",
                           f"05:00.051 Stopped {job}.")
        self.check("crash", SILENT, "04:58.0 Stopping Backup...", *OWN_KILL, "05:00.002 Stopped Backup.")
        self.check("shutdown", SILENT, "04:59.9 Stopping Our store...", "05:00.0 " + FAILURE.format("etcd"),
                   "05:00.001 Stopped Our store.")

    def test_completed_stop(self):
        for job in "etcd.service - etcd", "etcd - key value store":
            for minute in "01", "04":
                self.check("slow-disk", SLOW, f"{minute}:59.0 Stopping {job}...", f"{minute}:59.1 Stopped {job}.")
            self.check("shutdown", SILENT, f"04:59.0 Stopping {job}...", f"04:59.1 Stopped {job}.")
        self.check("partition", CUT_OFF, "04:00.0 Stopping vault.service...", "04:00.2 vault.service: Succeeded.")

    def test_unit_of_a_user(self):
        kill = "05:00.0 systemd[2345]|" + KILL.format("etcd")
        self.check("unknown", SILENT, kill)
        self.check("crash", SILENT, "00:00.0 systemd[2345]|Started etcd.service - etcd.", kill,
                   replace=(r"10:00:00\.000", "10:00:00.050"))

    def test_restart_loop(self):
        def loop(unit, *times):
            return [f"{time}.{line}" for time in times
                    for line in ("0 " + FAILURE.format(unit), f"25 Starting {unit}.service - A store...")]

        self.check("slow-disk", SLOW, *loop("etcd", "05:00"))
        self.check("partition", CUT_OFF, *loop("vault", "05:00"))
        self.check("partition", CUT_OFF, *loop("vault", "05:00"), replace=(".*(Version:|initial conf).*\n", ""))
        self.check("partition", CUT_OFF, *loop("vault", "05:00"),
                   replace=(".*Version:.*\n.*initial conf.*", "2026-03-09T10:00:00.000Z [INFO]  core: ready"))
        self.check("unknown", SILENT, *loop("etcd", "01:00", "05:00"))
        self.check("crash", SILENT, *loop("etcd", "01:00"), *OWN_KILL)
        self.check("crash", SILENT, *loop("etcd", "05:00"))
        self.check("crash", SLOW, *loop("etcd", "05:00"), replace=(r"(10:05:.* e1 etcd)\[811", r"\1[900"))

    def test_second_process_in_the_members_log(self):
        def start(time, pid):
            return (f'2026-03-09T10:{time}0000+00:00 e1 etcd[{pid}]: {{"level":"info","ts":"2026-03-09T10:{time}0000Z",'
                    '"msg":"starting an etcd server","name":"e1"}\n')

        second, failure = start("04:59.95", 4242), "05:00.0 " + FAILURE.format("etcd")
        self.check("slow-disk", SLOW, failure, replace=("(?=2026.*slow fdatasync)(?<=\n)", second))
        self.check("crash", SLOW, failure, replace=(".*slow fdatasync.*\n", second + start("05:04.00", 811)))

    def test_unit_overrides_description(self):
        for unit, cause in ("etcd@test", "unknown"), ("etcd-defrag", "unknown"), ("etcd", "shutdown"):
            for end in "Succeeded.", "State 'stop-sigterm' timed out. Killing.":
                self.check(cause, SILENT, "04:59.0 Stopping etcd - a store...", f"04:59.1 {unit}.service: {end}",
                           "04:59.11 Stopped etcd - a store.")

    def test_process_id_overrides_unit(self):
        abort = ("05:00.0 etcd.service: Watchdog timeout (limit 5s)!",
                 "05:00.001 etcd.service: Killing process {} with signal SIGABRT.",
                 "05:00.1 etcd.service: Main process exited, code=killed, status=6/ABRT")
        for report, process, cause in ((SLOW, "4242 (etcd)", "slow-disk"), (SILENT, "4242 (etcd)", "unknown"),
                                       (SILENT, "811 (etcd)", "stall"), (SILENT, "810 (bash)", "stall")):
            self.check(cause, report, *(line.format(process) for line in abort))
        self.check("unknown", SILENT, "04:59.99 etcd.service: Sent signal SIGKILL to main process 4242 (etcd).",
                   *OWN_KILL)
        self.check("crash", SILENT, OWN_KILL[0], "05:00.0005 etcd.service: Killing process 4242 (etcd).", OWN_KILL[1])

    def test_unit_overrides_process_name(self):
        for unit, cause in ("etcd@test", "unknown"), ("etcd", "crash"):
            self.check(cause, NO_PID, "05:00.0 " + VICTIM.format(unit, 4242), "05:00.001 " + OOM.format(4242))
            self.check(cause, NO_PID, "05:00.0 " + OOM.format(4242), "05:00.02 " + KILL.format(unit))
        self.check("crash", NO_PID, "05:00.0 " + OOM.format(4242), "05:00.02 " + KILL.format("nginx"))

    def test_namesake_does_not_move_the_crash(self):
        for own in OWN_KILL, ("04:59.99 " + OOM.format(811), *OWN_KILL):
            expected = self.check("crash", NO_PID, *own)
            for time in ("04:50.0", "04:57.0", "04:59.5")[:len(own)]:
                incident = self.check("crash", NO_PID, f"{time} " + OOM.format(4242), *own)
                self.assertEqual((incident["start"], incident["advice"]), (expected["start"], expected["advice"]))
        slow_end = self.check("crash", NO_PID, "04:57.0 " + OOM.format(811), OWN_KILL[0],
                              "05:00.001 etcd.service: Failed with result 'oom-kill'.")
        self.assertIn("Killed process 811", quotes(slow_end))

    def test_process_id_of_a_container_runtime(self):
        for tag, confidence in ("3f2a9c1b7d4e", "certain"), ("dockerd", "certain"), ("start.sh", "likely"):
            found = self.check("crash", SILENT, "05:00.0 " + OOM.format(4242), replace=(r" etcd\[\d+", f" {tag}[700"))
            self.assertEqual(found["confidence"], confidence)
        self.check("slow-disk", SLOW, "05:00.0 " + OOM.format(4242), replace=(r" etcd\[\d+", " dockerd[700"))

    def test_container_in_a_json_journal(self):
        def export(line, fields):
            stamp, host, _, message = line.split(" ", 3)
            time = round(datetime.strptime(stamp, "%Y-%m-%dT%H:%M:%S.%f%z").timestamp() * 1e6)
            return json.dumps({"__REALTIME_TIMESTAMP": str(time), "_HOSTNAME": host, "SYSLOG_IDENTIFIER": "etcd",
                               "_PID": "700", "MESSAGE": message, **fields}) + "\n"

        files = read_report("host/no-pid")
        lines = [line for line in files["e1.log"].splitlines() if " etcd[" in line]
        files["journal.log"] = host_lines("e1", "05:00.0 " + OOM.format(4242))
        for fields, confidence in ({"CONTAINER_ID": "3f2a9c1b7d4e"}, "certain"), ({}, "likely"):
            files["e1.log"] = "".join(export(line, fields) for line in lines)
            incident, = self.diagnose(files)["incidents"]
            self.assertEqual((incident["cause"], incident["confidence"]), ("crash", confidence))

    def test_namesake_of_a_silent_member(self):
        kill = "05:00.0 " + OOM.format(4242)
        self.check("unknown", SILENT, "04:00.0 " + OOM.format(4242))
        self.check("unknown", SILENT, "04:59.99 " + VICTIM.format("etcd@test", 4242), kill)
        self.check("unknown", SILENT, kill, "05:00.02 " + KILL.format("etcd@test"))
        self.check("shutdown", SILENT, "04:55.0 " + OOM.format(4242), "04:59.9 Stopping etcd.service...")
        for time, pid in ("04:59.0", 811), ("04:00.0", 847):
            incident = self.check("crash", SILENT, f"{time} " + OOM.format(4242), "05:00.0 " + OOM.format(pid))
            self.assertEqual(re.findall(r"Killed process (\d+)", quotes(incident)), [str(pid)])

    def test_process_id_of_a_daemon(self):
        files = read_recording("sentinel")
        files["n1.log"] = files["n1.log"].replace("4493:C", "4492:C").replace("pid=4493", "pid=4492")
        for pid, cause in (4493, "crash"), (4492, "unknown"):
            kill = f"2026-12-26T03:17:02.800000+00:00 n1 kernel: Out of memory: Killed process {pid} (redis-server)\n"
            self.assertEqual(self.diagnose({**files, "journal.log": kill})["incidents"][0]["cause"], cause)

    def test_timeouts(self):
        kill = "05:28.1 " + KILL.format("patroni")
        for state in "final-sigterm", "stop-final-sigterm", "stop-post", "final-watchdog":
            self.check("shutdown", PATRONI, f"05:28.0 patroni.service: State '{state}' timed out. Killing.", kill)
        self.check("shutdown", PATRONI, "05:28.0 patroni.service: Service reached runtime time limit. Stopping.", kill)
        self.check("shutdown", PATRONI, kill, "05:28.2 patroni.service: Failed with result 'timeout'.")
        self.check("crash", PATRONI, kill, "05:28.2 patroni.service: State 'final-sigterm' timed out. Killing.",
                   "05:28.3 patroni.service: Failed with result 'signal'.")
        self.check("shutdown", PATRONI, "05:27.0 patroni.service: State 'stop-sigterm' timed out. Aborting.",
                   "05:28.0 patroni.service: State 'stop-watchdog' timed out. Killing.", kill)
        for state in "stop-watchdog", "stop-sigabrt":
            self.check("stall", HUNG, f"05:05.0 vault.service: State '{state}' timed out. Killing.",
                       "05:05.2 " + KILL.format("vault"))

    def test_stop_for_lack_of_memory(self):
        oom = "04:59.9 etcd.service: A process of this unit has been killed by the OOM killer."
        ended = "05:00.0 etcd.service: Main process exited, code=killed, status=15/TERM"
        result = "05:00.01 etcd.service: Failed with result 'oom-kill'."
        for lines in (oom, ended), (ended,):
            self.assertIn("more memory", json.dumps(self.check("crash", SILENT, *lines, result)["advice"]))
        self.check("unknown", SILENT, oom)
        self.check("shutdown", SILENT, oom, ended, "05:00.01 etcd.service: Deactivated successfully.")
        self.check("shutdown", SILENT, "04:59.0 Stopping etcd.service...", oom, ended, result)

    def test_orderly_stop_for_lack_of_memory(self):
        for system, stop_time in ("etcd", 2), ("vault", 2), ("mongodb", 18):
            faults = json.loads((RECORDINGS / system / "record.json").read_text())["faults"]
            fault = next(fault for fault in faults if fault["kind"] == "terminate")
            lines = "".join(
                journal(fault["start"] + delay, fault["leader_before"], UNITS[system], "{}.service: " + message)
                for delay, message in ((-0.05, "A process of this unit has been killed by the OOM killer."),
                                       (stop_time, "Failed with result 'oom-kill'.")))
            incidents = self.diagnose({**read_recording(system), "journal.log": lines})["incidents"]
            with self.subTest(system):
                self.assertEqual([incident["cause"] for incident in incidents if "OOM" in quotes(incident)], ["crash"])
                self.assertEqual(len(incidents), len(self.diagnose(read_recording(system))["incidents"]))


# The recording of each system, its unit, its process, and the unit of a similar program.
SYSTEMS = [("etcd", "etcd", "etcd", "k3s"), ("kafka", "kafka", "java", "zookeeper"),
           ("kubernetes", "kube-scheduler", "kube-scheduler", "kube-controller-manager"),
           ("mongodb-partitions", "mongod", "mongod", "mongos"), ("patroni", "patroni", "python3", "pgbouncer"),
           ("sentinel", "redis-server", "redis-server", "memcached"), ("vault", "vault", "vault", "consul"),
           ("zookeeper", "zookeeper", "java", "kafka")]


def draw_unrelated(rng, logs_on, unit, process, similar):
    """Returns the lines about the end of another process, program or instance, each with its writer."""
    other = rng.choice((similar, "nginx", f"{unit}-backup", f"{unit}@test"))
    has_pid = process in ("java", "python3", "kube-scheduler", "mongod", "redis-server")
    systemd = rng.choice((
        [KILL.format(other), f"{other}.service: Failed with result 'signal'."],
        [f"{other}.service: Watchdog timeout (limit 1min)!", f"{other}.service: Failed with result 'watchdog'."],
        [f"Stopping {other}.service - Another service...", f"{other}.service: Deactivated successfully."],
        ["Stopping Some daemon...", f"{other}.service: State 'stop-sigterm' timed out. Killing.", KILL.format(other)],
        ["Stopping Some daemon...", f"{other}.service: Main process exited, code=killed, status=15/TERM",
         "Stopped Some daemon."],
        [f"Stopping {unit} - a helper...", f"{other}.service: Succeeded.", f"Stopped {unit} - a helper."],
        ["Stopping Session 12 of user ada...", "session-12.scope: Succeeded.", "Stopped Session 12 of user ada."],
        [f"Stopping {unit}.scope - {unit}...", f"{unit}.scope: Failed with result 'oom-kill'.",
         f"Stopped {unit}.scope - {unit}."]))
    namesake = rng.choice((
        [FAILURE.format(unit), f"{unit}.service: Failed with result 'exit-code'.", f"Starting {unit}.service - A..."],
        [f"Stopping {unit}.service - A...", f"{unit}.service: Deactivated successfully.",
         f"Stopped {unit}.service - A."]))
    kernel = [f"Out of memory: Killed process 55555 ({process if has_pid else similar}) total-vm:9000000kB"]
    in_unit = [f"oom-kill:constraint=CONSTRAINT_NONE,task_memcg=/system.slice/{other}.service,task={process},pid=55555",
               f"Out of memory: Killed process 55555 ({process}) total-vm:9000000kB"]
    # Only the member's later lines tell a system unit of its name from its own.
    writer, lines = rng.choice((("systemd[1]", systemd), ("systemd[1]", namesake if logs_on else systemd),
                                ("systemd[2345]", namesake), ("kernel", rng.choice((kernel, in_unit)))))
    return [(writer, line) for line in lines]


class UnrelatedLines(DiagnosisTest):
    def test_they_change_no_incident(self):
        def summarize(answer):
            keys = ("old_leader", "new_leader", "cause", "confidence", "candidates", "start", "end", "reason",
                    "afterwards", "advice")
            return [[quotes(incident), *(incident[key] for key in keys)] for incident in answer["incidents"]]

        rng = random.Random(int(os.environ.get("ELECTOR_TEST_SEED", "1")))
        for system, *names in select_systems(SYSTEMS):
            files = read_recording(system)
            faults = json.loads((RECORDINGS / system / "record.json").read_text())["faults"]
            expected = summarize(self.diagnose(files))
            for offset in (-3, 0), (0, 2), (2, 15):
                added = []
                for fault in faults:
                    stamp = datetime.fromtimestamp(fault["start"] + rng.uniform(*offset), timezone.utc)
                    host = fault["leader_before"] if rng.random() < 0.8 else rng.choice(("n1", "n2", "n3"))
                    logs_on = (fault["kind"] in ("isolate-leader", "freeze-leader") and host == fault["leader_before"]
                               and offset[1] <= 2)
                    added += [(host, f"{stamp:%Y-%m-%dT%H:%M:%S.%f}+0000 {host} {writer}: {line}\n")
                              for writer, line in draw_unrelated(rng, logs_on, *names)]
                apart = {**files, "journal.log": "".join(line for _, line in added)}
                inside = {name: text + "".join(line for host, line in added if name == f"{host}.log")
                          for name, text in files.items()}
                for variant in apart, inside:
                    with self.subTest(system, offset=offset, is_apart=variant is apart):
                        self.assertEqual(summarize(self.diagnose(variant)), nonempty(expected))


class WhatIsEstablished(DiagnosisTest):
    def test_silent_end(self):
        files = read_report("silent-end")
        (incident,) = self.diagnose(files)["incidents"]
        self.assertEqual((incident["cause"], incident["candidates"]), ("unknown", ["crash", "shutdown", "stall"]))
        text = self.text(files)
        self.assertIn("cp1 ended, or hung until it was killed", text)
        self.assertNotIn("cannot tell who led", text)

    def test_log_that_is_not_silent_or_not_whole(self):
        files = read_report("silent-end")
        lines = files["cp1.log"].splitlines(keepends=True)
        running = "I0711 03:51:14.000000       1 schedule_one.go:314] Bound pod to node\n"
        for variant in (lines[:4], [*lines[:4], running, *lines[4:]], [line for line in lines if "lease" in line]):
            (incident,) = self.diagnose({**files, "cp1.log": "".join(variant)})["incidents"]
            self.assertIn("store-unreachable", incident["candidates"])

    def test_forced_step_down(self):
        files = read_report("stepdown-ruled-out")
        (incident,) = self.diagnose(files)["incidents"]
        self.assertIn("transfer", incident["candidates"])
        self.assertRegex(quotes(incident), r"08:25:14.*db1.*SECONDARY")
        lines = [line for line in files["db2.log"].splitlines(keepends=True) if "08:25:14" not in line]
        self.assertIn("transfer", self.diagnose({"db2.log": "".join(lines)})["incidents"][0]["candidates"])

    def test_untied_log_is_named_and_can_be_tied(self):
        files = read_report("untied-master")
        text = " ".join(self.text(files).split())
        self.assertRegex(text, r"kv1\.log: no line says which member wrote it.*192\.0\.2\.21:6379\.log")
        self.assertNotRegex(text, "Missing|Add the log")
        files["192.0.2.21:6379.log"] = files.pop("kv1.log")
        self.assertEqual([cause for _, _, cause in changes(self.diagnose(files))], ["shutdown"])

    def test_a_log_is_not_that_of_a_peer_that_it_mentions(self):
        lines = read_report("stepdown-ruled-out")["db2.log"].splitlines(keepends=True)
        text = self.text({"mongod.log": "".join(line for line in lines if "db2.example" not in line)})
        self.assertIn("Missing: the log of db1", text)
        self.assertNotIn("no line says which member", text)

    def test_every_unused_file_is_named(self):
        unused = {f"other{i}.log": "nothing of interest\n" for i in range(6)}
        text = self.text({**read_report("silent-end"), **unused})
        for name in unused:
            self.assertIn(name, text)

    def test_reply_shows_that_the_leader_was_running(self):
        (incident,) = self.diagnose(read_report("etcd-deposed-leader-own-journal"))["incidents"]
        self.assertIn("disruptive-member", incident["candidates"])
        self.assertFalse({"crash", "shutdown"} & set(incident["candidates"]))

    def test_dropped_follower_is_no_incident(self):
        self.assertEqual(self.diagnose(read_report("zookeeper-leader-drops-one-follower"))["incidents"], [])


unittest.main()
