# SPDX-License-Identifier: GPL-3.0-or-later
"""Vault with integrated storage, which is hashicorp/raft."""

import json

from cluster import MEMBERS, Cluster, first_line, number
from polling import fetch_json, wait_for

# Without these, client libraries in Vault look for a cloud's metadata service.
ENVIRONMENT = {"SNOWFLAKE_DISABLE_PLATFORM_DETECTION": "true", "AWS_EC2_METADATA_DISABLED": "true"}


def api_port(member):
    return 18200 + 10 * number(member)


def cluster_address(member):
    return f"127.0.0.1:{api_port(member) + 1}"


class Vault(Cluster):
    faults = ("kill", "terminate", "freeze-leader", "freeze-followers", "transfer", "isolate-leader", "kill-followers")
    timeout = 5.0
    durations = (18.0, 24.0)
    quiet_period = 6.0
    poll_interval = 0.2
    elects_during_setup = True
    victory_line = "entering leader state"
    trouble_line = r"\[(WARN|ERROR)\]"
    cut_line = r"failed to (heartbeat to|appendEntries to|make requestVote RPC).*:{port}\b"
    signal_line = "marked as sealed"

    @staticmethod
    def ports(host):
        return [api_port(host), api_port(host) + 1]

    def version(self):
        settings = [f"{name}={value}" for name, value in ENVIRONMENT.items()]
        return " ".join(first_line("env", *settings, "vault", "version").split()[:2]).rstrip(",")

    def bootstrap(self):
        for member in MEMBERS:
            self._configure(member)
            self.define(member, ["vault", "server", f"-config={member}.json", *self.settings], environment=ENVIRONMENT)
            self.processes[member].start()
        for member in MEMBERS:
            wait_for(member, lambda: self._call(member, "seal-status"))
        secrets = self._call("n1", "init", {"secret_shares": 1, "secret_threshold": 1})
        self._key = secrets["keys"][0]
        self._authorization = {"X-Vault-Token": secrets["root_token"]}
        self._unseal("n1")
        wait_for("n1 to lead", lambda: self.probe("n1")[0])
        for member in MEMBERS[1:]:
            self._call(member, "storage/raft/join", {"leader_api_addr": f"http://127.0.0.1:{api_port('n1')}"})
            self._unseal(member)

    def start(self, host):
        if not self.processes[host].running:
            super().start(host)
            self._unseal(host)

    def probe(self, member):
        return fetch_json(api_port(member), "/v1/sys/leader")["is_self"], None

    def healthy(self, leader):
        # New members are non-voters until autopilot has promoted them.
        state = self._call(leader, "storage/raft/autopilot/state", headers=self._authorization)["data"]
        statuses = sorted(server["status"] for server in state["servers"].values())
        return state["healthy"] and statuses == ["leader", "voter", "voter"]

    def aliases(self, member):
        return [cluster_address(member)]

    def transfer(self, leader, successor):
        self._call(leader, "step-down", {}, self._authorization)

    def put_key(self, member, key):
        fetch_json(api_port(member), f"/v1/cubbyhole/{key}", {"value": key}, self._authorization)

    def keys(self, leader):
        listing = fetch_json(api_port(leader), "/v1/cubbyhole/?list=true", headers=self._authorization, timeout=9)
        return set(listing["data"]["keys"])

    def _configure(self, member):
        (self.data / member).mkdir()
        address = f"127.0.0.1:{api_port(member)}"
        peer_address = cluster_address(member)
        (self.data / f"{member}.json").write_text(json.dumps({
            "disable_mlock": True, "api_addr": f"http://{address}", "cluster_addr": f"https://{peer_address}",
            "listener": [{"tcp": {"address": address, "cluster_address": peer_address, "tls_disable": True}}],
            "storage": {"raft": {"path": member, "node_id": member}}}))

    def _unseal(self, member):
        wait_for(f"{member} to take its key", lambda: self._call(member, "unseal", {"key": self._key}))

    def _call(self, member, path, body=None, headers=None):
        return fetch_json(api_port(member), f"/v1/sys/{path}", body, headers, timeout=60)
