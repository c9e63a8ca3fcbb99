# SPDX-License-Identifier: GPL-3.0-or-later
"""Three Redis or Valkey servers, each with a Sentinel on its host. The leader is the master."""

import shutil
import socket
from contextlib import suppress

from cluster import MEMBERS, SPARE, Cluster, first_line, number
from polling import wait_for


def server():
    return "valkey-server" if shutil.which("valkey-server") else "redis-server"


def data_port(member):
    return 27110 + number(member)


def sentinel_port(member):
    return 27120 + number(member)


def monitor_of(member):
    return f"s{number(member)}"


def read_reply(stream):
    line = stream.readline().decode().rstrip()
    kind, value = line[:1], line[1:]
    if kind == "*":
        return [read_reply(stream) for _ in range(int(value))]
    if kind == "$":
        return stream.read(int(value) + 2)[:-2].decode()
    if kind in ("+", ":"):
        return value
    raise ConnectionError(value or "the connection was closed")


def ask(port, command):
    with socket.create_connection(("127.0.0.1", port), timeout=0.5) as connection:
        connection.sendall(f"{command}\r\n".encode())
        with connection.makefile("rb") as stream:
            return read_reply(stream)


class Sentinel(Cluster):
    faults = ("kill", "terminate", "freeze-leader", "transfer", "isolate-leader", "kill-master-and-sentinels")
    operations = ("calm", "rolling-restart", "quick-restart", "handover", "replace", "restore")
    monitors = {member: monitor_of(member) for member in MEMBERS}
    resizable = True
    timeout = 3.0
    durations = (9.0, 14.0)
    quiet_period = 11.0  # A Sentinel starts no failover within twice the failover-timeout of the last one.
    poll_interval = 0.2
    signal_line = "User requested shutdown"
    missed_peer_line = r"\+sdown"
    trouble_line = r"\+[so]down|-failover-abort|Connection with .* lost|Error condition on socket|MASTER timeout"
    cut_line = r"\+sdown \w+ \S+ 127\.0\.0\.1 {port}\b"
    member_logs = [f"s{number(member)}.log" for member in MEMBERS]
    undecidable = ("crash", "shutdown", "stall", "partition")

    @classmethod
    def all_logs(cls):
        return cls.member_logs + [f"{member}.log" for member in MEMBERS]

    @classmethod
    def processes_of(cls, member):
        return [member, monitor_of(member)]

    @staticmethod
    def ports(host):
        return [data_port(host), sentinel_port(host)]

    def version(self):
        release = first_line(server(), "--version").partition("v=")[2].split()[0]
        return f"{server().removesuffix('-server').title()} {release}"

    def bootstrap(self):
        for member in MEMBERS:
            self._launch(member, "n1")
        wait_for("replication", lambda: self._replicating("n1"))
        for monitor in self.monitors.values():
            self.start(monitor)

    def probe(self, member):
        # A former master keeps its role until a Sentinel demotes it, so the Sentinels have the last word.
        if ask(data_port(member), "ROLE")[0] != "master":
            return False, None
        votes = []
        for host in self.processes.keys() & {*MEMBERS, SPARE}:
            with suppress(OSError):
                votes.append(ask(sentinel_port(host), "SENTINEL get-master-addr-by-name main")[1])
        return 2 * votes.count(str(data_port(member))) > len(votes), None

    def healthy(self, leader):
        views = [ask(sentinel_port(member), "INFO sentinel") for member in MEMBERS]
        expected = f"status=ok,address=127.0.0.1:{data_port(leader)},slaves=2,sentinels=3"
        return all(expected in view for view in views) and self._replicating(leader)

    def aliases(self, member):
        return [f"127.0.0.1:{data_port(member)}", f"127.0.0.1 {data_port(member)}", str(data_port(member))]

    def transfer(self, leader, successor):
        ask(sentinel_port(successor), "SENTINEL failover main")

    def prepare_keys(self):
        # Without persistence, a master that restarts before a failover would erase all earlier writes.
        for member in MEMBERS:
            ask(data_port(member), "CONFIG SET appendonly yes")
            ask(data_port(member), "CONFIG REWRITE")

    def put_key(self, member, key):
        ask(data_port(member), f"SET {key} 1")

    def keys(self, leader):
        return set(ask(data_port(leader), "KEYS *"))

    def replace(self, member):
        others = [other for other in MEMBERS if other != member]
        master = wait_for("a master", lambda: next((other for other in others if self.probe(other)[0]), None))
        shutil.rmtree(self.data / member)
        self._configure(member, master)
        self.start(member)
        wait_for("replication", lambda: self._replicating(master))
        self.start(self.monitors[member])
        for other in others:  # A Sentinel never forgets a peer by itself.
            port = sentinel_port(other)
            wait_for("the failover to end", lambda: str(data_port(master)) in ask(port, "SENTINEL master main"))
            ask(port, "SENTINEL reset main")
            wait_for("rediscovery", lambda: "slaves=2,sentinels=3" in ask(port, "INFO sentinel"))

    def add(self, member, leader, others):
        self._launch(member, leader)
        self.start(monitor_of(member))
        return self.aliases(member)

    def remove(self, member, leader, others):
        for other in others:
            with suppress(OSError):
                ask(sentinel_port(other), "SENTINEL reset main")

    def back_up(self, leader):
        ask(data_port(leader), "SAVE")
        shutil.copy(self.data / leader / "dump.rdb", self.data / "backup.rdb")

    def restore(self, member):
        shutil.copy(self.data / "backup.rdb", self.data / member / "dump.rdb")

    def _launch(self, member, master):
        """Defines both processes of `member`, and starts its server."""
        monitor = monitor_of(member)
        self._configure(member, master)
        self.define(member, [server(), self.data / f"{member}.conf"])
        self.define(monitor, [server(), self.data / f"{monitor}.conf", "--sentinel"], member)
        self.start(member)

    def _replicating(self, leader):
        return all(ask(data_port(member), "ROLE")[2:4] == [str(data_port(leader)), "connected"]
                   for member in MEMBERS if member != leader)

    def _configure(self, member, master):
        """Creates the folder of `member`, and the configuration of its server and its Sentinel."""
        (self.data / member).mkdir()
        address = f"127.0.0.1 {data_port(master)}"
        files = {member: [f"port {data_port(member)}", f"dir {self.data / member}", 'save ""',
                          "repl-diskless-sync-delay 0", *([] if member == master else [f"replicaof {address}"])],
                 monitor_of(member): [f"port {sentinel_port(member)}", f"sentinel monitor main {address} 2",
                                      "sentinel down-after-milliseconds main 3000",
                                      "sentinel failover-timeout main 5000", *self.settings]}
        for name, lines in files.items():
            (self.data / f"{name}.conf").write_text("\n".join(["bind 127.0.0.1", *lines]) + "\n")
