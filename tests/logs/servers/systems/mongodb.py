# SPDX-License-Identifier: GPL-3.0-or-later
"""A MongoDB replica set. It needs pymongo."""

import json
import socket
import time

from cluster import Cluster, first_line, number
from polling import wait_for

CLIENT_INTERVAL = 4.0
ROLES = {"data": {}, "hidden": {"hidden": True, "priority": 0}, "arbiter": {"arbiterOnly": True}}


def port(member):
    return 27010 + number(member)


class MongoDB(Cluster):
    """A setting is an option of mongod, or NAME=JSON for the settings of the replica set."""

    faults = ("kill", "terminate", "freeze-leader", "freeze-followers", "transfer", "isolate-leader",
              "isolate-writing-leader", "isolate-follower", "kill-followers", "raise-priority")
    timeout = 10.0
    durations = (16.0, 22.0)
    quiet_period = 5.0
    poll_interval = 0.2
    write_levels = ("majority", "default")
    victory_line = "Election succeeded"
    trouble_line = "Heartbeat failed|now in state DOWN|Starting an election|[Ss]tepping down"
    cut_line = '(Heartbeat failed|now in state DOWN).*"(target|hostAndPort)":"{alias}"'
    signal_line = "Received signal"

    @staticmethod
    def ports(host):
        return [port(host)]

    def version(self):
        return first_line("mongod", "--version").replace("db version v", "MongoDB ")

    def bootstrap(self):
        import pymongo  # Imported here, so that the other systems and the scorer work without it.

        self._errors = pymongo.errors.PyMongoError
        self._clients = {}
        self._last_visit = dict.fromkeys(self.members, 0.0)
        self._writes = 0
        flags = [setting for setting in self.settings if setting.startswith("-")]
        pairs = [setting.split("=", 1) for setting in self.settings if setting not in flags]
        for member in self.members:
            (self.data / member).mkdir()
            self.define(member, ["mongod", "--replSet=rs", f"--port={port(member)}", "--bind_ip=127.0.0.1",
                                 "--nounixsocket", f"--dbpath={member}", "--wiredTigerCacheSizeGB=0.25",
                                 "--oplogSize=50", "--setParameter=diagnosticDataCollectionEnabled=false",
                                 *flags])
            self.start(member)
            self._clients[member] = pymongo.MongoClient("127.0.0.1", port(member), directConnection=True,
                                                        serverSelectionTimeoutMS=1000, socketTimeoutMS=5000)
        for member in self.members:
            wait_for(member, lambda: self._command(member, "ping"))
        members = [{"_id": index, "host": f"127.0.0.1:{port(member)}", **ROLES[self.roles.get(member, "data")]}
                   for index, member in enumerate(self.members)]
        config = {"_id": "rs", "members": members, "settings": {name: json.loads(value) for name, value in pairs}}
        # On a busy machine, the command outlasts the client's timeout, and still succeeds.
        wait_for("the replica set", lambda: self._command("n1", "isMaster").get("setName")
                 or self._command("n1", "replSetInitiate", config))

    def probe(self, member):
        self._visit(member)
        status = self._command(member, "replSetGetStatus")
        return status["myState"] == 1, int(status["term"])

    def healthy(self, leader):
        views = [self._command(member, "replSetGetStatus")["members"] for member in self.members]
        stores = self._count_data_members()
        states = ["ARBITER"] * (len(self.members) - stores) + ["PRIMARY"] + ["SECONDARY"] * (stores - 1)
        return all(sorted(peer["stateStr"] for peer in view) == states for view in views)

    def aliases(self, member):
        return [f"127.0.0.1:{port(member)}", f"{socket.gethostname()}:{port(member)}", str(port(member))]

    def transfer(self, leader, successor):
        self._command(leader, "replSetStepDown", 12, secondaryCatchUpPeriodSecs=4)

    def prefer(self, member):
        leader = wait_for("a primary", lambda: next((peer for peer in self.members if self.probe(peer)[0]), None))
        config = self._command(leader, "replSetGetConfig")["config"]
        config["version"] += 1
        for name, entry in zip(self.members, config["members"]):
            entry["priority"] = 2 if name == member else 1
        self._command(leader, "replSetReconfig", config)

    def write_alone(self, member):
        self._writes += 1
        self._command(member, "insert", "orders", documents=[{"_id": self._writes}], writeConcern={"w": 1},
                      database="shop")

    def write_everywhere(self, leader):
        return self._insert(leader, writeConcern={"w": self._count_data_members(), "wtimeout": 1000})

    def acknowledges(self, leader, level):
        concern = {} if level == "default" else {"writeConcern": {"w": level}}
        return self._insert(leader, maxTimeMS=4000, **concern)

    def has_write(self, member):
        return bool(self._command(member, "find", "orders", filter={"_id": self._writes},
                                  database="shop")["cursor"]["firstBatch"])

    def put_key(self, member, key):
        # After a rejected write, the driver would connect again and fill the log.
        if not self._command(member, "isMaster")["ismaster"]:
            raise ConnectionError(f"{member} is not the primary")
        reply = self._command(member, "insert", "keys", documents=[{"_id": key}], database="shop",
                              writeConcern={"w": "majority", "wtimeout": 1000})
        if reply["n"] != 1 or "writeConcernError" in reply:
            raise ConnectionError(f"no majority has the write: {reply}")

    def keys(self, leader):
        return set(self._command(leader, "distinct", "keys", key="_id", database="shop")["values"])

    def _count_data_members(self):
        return sum(self.roles.get(member) != "arbiter" for member in self.members)

    def _insert(self, leader, **options):
        reply = self._command(leader, "insert", "orders", documents=[{}], database="shop", **options)
        return reply["n"] == 1 and "writeConcernError" not in reply

    def _visit(self, member):
        """Connects now and then, as applications do, so that a running member logs routine lines."""
        if time.monotonic() - self._last_visit[member] > CLIENT_INTERVAL:
            self._last_visit[member] = time.monotonic()
            socket.create_connection(("127.0.0.1", port(member)), 1).close()

    def _command(self, member, *arguments, database="admin", **options):
        try:
            return self._clients[member][database].command(*arguments, **options)
        except self._errors as error:
            raise ConnectionError(str(error)) from error
