# SPDX-License-Identifier: GPL-3.0-or-later
"""Three Patroni members with Debian's PostgreSQL, on one etcd, with the default timing."""

import json
import os
import secrets
import select
import shutil
import signal
import subprocess
import time
import urllib.error
from contextlib import suppress
from pathlib import Path

from cluster import MEMBERS, Cluster, first_line, number
from polling import fetch, fetch_json, wait_for
from systems import etcd

ETCD_CLIENT_PORT = 23790
ETCD_PEER_PORT = 23800
LOOP_WAIT = 10
LAG_BYTES = 64 << 20  # More than the socket buffers hold, plus maximum_lag_on_failover (1 MB).


def api_port(member):
    return 18000 + number(member)


def database_port(member):
    return 15430 + number(member)


def binaries():
    return max(Path("/usr/lib/postgresql").glob("*/bin/initdb")).parent


class Session:
    """A connection to PostgreSQL whose requests time out. After an error, the next request connects again."""

    def __init__(self, port, password):
        import psycopg2  # Patroni depends on it. It is imported here, so that the scorer works without it.

        self._driver = psycopg2
        self._address = {"host": "127.0.0.1", "port": port, "user": "postgres", "password": password}
        self._connection = None

    def execute(self, statement, *values, seconds=1.0):
        """Returns the first column of the result."""
        deadline = time.monotonic() + seconds
        try:
            if not self._connection:
                self._connection = self._driver.connect(**self._address, async_=True)
                self._wait(deadline)
            cursor = self._connection.cursor()
            cursor.execute(statement, values)
            self._wait(deadline)
            return [row[0] for row in cursor] if cursor.description else []
        except (self._driver.Error, OSError) as error:
            if self._connection:
                self._connection.close()
            self._connection = None
            raise ConnectionError(str(error)) from error

    def _wait(self, deadline):
        while (state := self._connection.poll()) != self._driver.extensions.POLL_OK:
            reads = state == self._driver.extensions.POLL_READ
            sockets = ([self._connection], []) if reads else ([], [self._connection])
            if not any(select.select(*sockets, [], max(0, deadline - time.monotonic()))):
                raise TimeoutError("PostgreSQL does not answer")


class Patroni(Cluster):
    faults = ("kill", "terminate", "freeze-leader", "transfer", "isolate-holder", "freeze-etcd",
              "kill-ahead-of-replicas", "kill-database")
    timeout = 11.0  # A leader is last heard at most one loop_wait before its fault.
    durations = (42.0, 48.0)
    quiet_period = 12.0
    poll_interval = 0.3
    lower_layers = ("etcd",)
    victory_line = "promoted self to leader"
    trouble_line = " (WARNING|ERROR|FATAL): "
    cut_line = "(Request failed to {name}:|port {port} failed:).*timed out"

    @classmethod
    def complaint_about(cls, peer, aliases):
        return "Error communicating with DCS" if peer in cls.lower_layers else super().complaint_about(peer, aliases)

    @classmethod
    def logs_repair(cls, peer):
        """Each loop reports what it has read from the store. A request to a member is not repeated."""
        return peer in cls.lower_layers

    @staticmethod
    def ports(host):
        return [ETCD_CLIENT_PORT, ETCD_PEER_PORT] if host == "etcd" else [api_port(host), database_port(host)]

    def version(self):
        return f"{first_line('patroni', '--version')} on {etcd.version()}"

    def bootstrap(self):
        self.data.chmod(0o755)
        self.define("etcd", etcd.command("etcd", ETCD_CLIENT_PORT, {"etcd": ETCD_PEER_PORT}))
        self.start("etcd")
        wait_for("etcd", lambda: fetch_json(ETCD_CLIENT_PORT, "/health"))
        self._password = secrets.token_hex(16)
        for member in MEMBERS:
            (self.data / member).mkdir()
            shutil.chown(self.data / member, "postgres")
            (self.data / f"{member}.yml").write_text(json.dumps(self._configuration(member)))
            self.define(member, ["patroni", f"{member}.yml"], user="postgres")
            self.start(member)

    def send(self, host, signal_number):
        """SIGTERM goes to Patroni alone, which stops PostgreSQL. Other signals hit the whole host."""
        super().send(host, signal_number)
        if host in MEMBERS and signal_number != signal.SIGTERM:
            self._signal_database(host, signal_number)

    def probe(self, member):
        """Until its next loop, Patroni answers 200 even if PostgreSQL has died."""
        try:
            status = fetch_json(api_port(member), "/primary")
        except urllib.error.HTTPError:
            return False, None
        return status["state"] == "running", status.get("timeline")

    def healthy(self, leader):
        replicas = fetch_json(api_port(leader), "/patroni").get("replication", [])
        return [replica["state"] for replica in replicas] == ["streaming"] * 2

    def transfer(self, leader, successor):
        fetch(api_port(leader), "/switchover", {"leader": leader, "candidate": successor}, timeout=60)

    def prepare_keys(self):
        self._sessions = {member: Session(database_port(member), self._password) for member in MEMBERS}
        self._sessions[wait_for("a primary", self.data_leader)].execute("CREATE TABLE keys (key text)", seconds=9)

    def put_key(self, member, key):
        # A replica would log each write that it rejects.
        if self._sessions[member].execute("SELECT pg_is_in_recovery()")[0]:
            raise ConnectionError(f"{member} is a replica")
        self._sessions[member].execute("INSERT INTO keys VALUES (%s)", key)

    def keys(self, leader):
        return set(self._sessions[leader].execute("SELECT key FROM keys", seconds=9))

    def outrun_replicas(self, leader):
        for member in MEMBERS:
            self._signal_database(member, signal.SIGSTOP, title="walreceiver")
        subprocess.run([binaries() / "psql", "-Xq", "-h", "127.0.0.1", "-p", str(database_port(leader)), "-U",
                        "postgres", "-c", f"SELECT pg_logical_emit_message(true, 'lag', repeat('x', {LAG_BYTES}))"],
                       env={"PGPASSWORD": self._password}, stdout=subprocess.DEVNULL, check=True)
        time.sleep(LOOP_WAIT + 2)  # The leader publishes its position once per loop.

    def resume_replicas(self):
        for member in MEMBERS:
            self._signal_database(member, signal.SIGCONT, title="walreceiver")

    def kill_database(self, member):
        self._signal_database(member, signal.SIGKILL)

    def _signal_database(self, member, signal_number, title=""):
        for pid in self._database_processes(member):
            with suppress(ProcessLookupError, FileNotFoundError):
                if title in Path(f"/proc/{pid}/cmdline").read_text():
                    os.kill(pid, signal_number)

    def _database_processes(self, member):
        """PostgreSQL detaches from Patroni, but all its processes work in the member's data directory."""
        for process in Path("/proc").glob("[0-9]*"):
            with suppress(OSError):
                if (process / "cwd").readlink() == self.data / member / "data":
                    yield int(process.name)

    def _configuration(self, member):
        password = self._password
        folder = self.data / member
        api = f"127.0.0.1:{api_port(member)}"
        database = f"127.0.0.1:{database_port(member)}"
        return {
            "scope": "main", "name": member,
            "restapi": {"listen": api, "connect_address": api},
            "etcd3": {"host": f"127.0.0.1:{ETCD_CLIENT_PORT}"},
            "watchdog": {"mode": "off"},
            "bootstrap": {"dcs": {"postgresql": {"use_pg_rewind": True}}, "initdb": ["data-checksums"],
                          "pg_hba": ["host all all 127.0.0.1/32 md5", "host replication all 127.0.0.1/32 md5"]},
            "postgresql": {
                "listen": database, "connect_address": database, "bin_dir": str(binaries()),
                "data_dir": str(folder / "data"), "pgpass": str(folder / "pgpass"),
                "authentication": {"superuser": {"username": "postgres", "password": password},
                                   "replication": {"username": "replicator", "password": password}},
                "parameters": {"unix_socket_directories": str(folder), "shared_buffers": "16MB",
                               "dynamic_shared_memory_type": "mmap"}}}


class PatroniWithPostgresLogs(Patroni):
    """PostgreSQL writes to a file of its own, as it does with `logging_collector`."""

    member_logs = [f"{member}{part}.log" for member in MEMBERS for part in ("", ".postgres")]

    def _configuration(self, member):
        log = self.logs / f"{member}.postgres.log"
        log.touch()
        shutil.chown(log, "postgres")
        configuration = super()._configuration(member)
        configuration["postgresql"]["parameters"].update(logging_collector="on", log_directory=str(self.logs),
                                                         log_filename=log.name, log_rotation_size=0)
        return configuration
