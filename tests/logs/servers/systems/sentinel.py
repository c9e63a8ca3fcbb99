# SPDX-License-Identifier: GPL-3.0-or-later
"""Three Redis servers, each with a Sentinel on its host. The leader is the master."""

import socket
from contextlib import suppress

from cluster import MEMBERS, Cluster, first_line, number
from polling import wait_for


def data_port(member):
    return 27110 + number(member)


def sentinel_port(member):
    return 27120 + number(member)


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
    timeout = 3.0
    durations = (9.0, 14.0)
    quiet_period = 11.0  # A Sentinel starts no failover within twice the failover-timeout of the last one.
    poll_interval = 0.2
    member_logs = [f"s{number(member)}.log" for member in MEMBERS]
    undecidable = ("crash", "shutdown", "stall", "partition")

    @classmethod
    def all_logs(cls):
        return cls.member_logs + [f"{member}.log" for member in MEMBERS]

    def ports(self, host):
        return [data_port(host), sentinel_port(host)]

    def version(self):
        return "Redis " + first_line("redis-server", "--version").split()[2].removeprefix("v=")

    def bootstrap(self):
        for member in MEMBERS:
            (self.data / member).mkdir()
            replication = [] if member == "n1" else [f"replicaof 127.0.0.1 {data_port('n1')}"]
            self._launch(member, member, [], [f"port {data_port(member)}", f"dir {self.data / member}", 'save ""',
                                              "repl-diskless-sync-delay 0", *replication])
        wait_for("replication", lambda: self._replicating("n1"))
        for member in MEMBERS:
            self._launch(f"s{number(member)}", member, ["--sentinel"], [
                f"port {sentinel_port(member)}", f"sentinel monitor main 127.0.0.1 {data_port('n1')} 2",
                "sentinel down-after-milliseconds main 3000", "sentinel failover-timeout main 5000", *self.settings])

    def probe(self, member):
        # A former master keeps its role until a Sentinel demotes it, so the Sentinels have the last word.
        if ask(data_port(member), "ROLE")[0] != "master":
            return False, None
        votes = []
        for host in MEMBERS:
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

    def _replicating(self, leader):
        return all(ask(data_port(member), "ROLE")[2:4] == [str(data_port(leader)), "connected"]
                   for member in MEMBERS if member != leader)

    def _launch(self, name, host, options, lines):
        (self.data / f"{name}.conf").write_text("\n".join(["bind 127.0.0.1", *lines]) + "\n")
        self.define(name, ["redis-server", self.data / f"{name}.conf", *options], host)
        self.start(name)
