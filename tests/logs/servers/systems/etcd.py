# SPDX-License-Identifier: GPL-3.0-or-later
"""etcd 3.4 and later."""

import re
import shutil
import subprocess
from base64 import b64decode, b64encode
from contextlib import suppress
from datetime import datetime

from cluster import MEMBERS, Cluster, first_line, number
from network import RoutedNetwork
from polling import UNAVAILABLE, fetch, fetch_json, wait_for

KEY = "a2V5"  # The JSON gateway takes base64.
ALL_KEYS = {"key": "AA==", "range_end": "AA==", "keys_only": True}
CHANGE_SECONDS = 6
WRITE_SECONDS = 2


def client_port(member):
    return 23790 + number(member)


def peer_port(member):
    return 23800 + number(member)


def metrics_port(member):
    return 23810 + number(member)


def peer_url(member):
    return f"http://127.0.0.1:{peer_port(member)}"


def command(name, client, peers, address=lambda peer: "127.0.0.1"):
    """Returns the command of the member `name`. `peers` maps the name of each member to its peer port.

    `address` returns the IP address at which the peers reach a member.
    """
    client_url = f"http://127.0.0.1:{client}"
    urls = {peer: f"http://{address(peer)}:{port}" for peer, port in peers.items()}
    return ["etcd", f"--name={name}", f"--data-dir={name}", "--logger=zap", "--log-outputs=stderr",
            f"--listen-client-urls={client_url}", f"--advertise-client-urls={client_url}",
            f"--listen-peer-urls={urls[name]}", f"--initial-advertise-peer-urls={urls[name]}",
            "--initial-cluster=" + ",".join(f"{peer}={url}" for peer, url in urls.items())]


def version():
    return first_line("etcd", "--version").replace(" Version:", "")


def put(port):
    """Starts a write, and does not wait for it to commit."""
    with suppress(*UNAVAILABLE):
        fetch_json(port, "/v3/kv/put", {"key": KEY, "value": KEY}, timeout=0.05)


def ask_membership(peer, action, body, seconds=120):
    """Retries, because etcd refuses a change until its members have been connected for five seconds."""
    return wait_for(f"member {action}",
                    lambda: fetch_json(client_port(peer), f"/v3/cluster/member/{action}", body, timeout=9), seconds)


def listed_id(peer, member):
    for entry in ask_membership(peer, "list", {})["members"]:
        if peer_url(member) in entry["peerURLs"]:
            return entry["ID"]
    raise ConnectionError(f"{peer} does not list {member}")


class Etcd(Cluster):
    faults = ("kill", "terminate", "freeze-leader", "freeze-followers", "transfer", "isolate-leader",
              "isolate-follower", "slow-disk", "kill-followers", "kill-majority")
    operations = ("calm", "rolling-restart", "quick-restart", "handover", "replace", "restore")
    resizable = True
    timeout = 1.0
    durations = (2.5, 7.0)
    quiet_period = 2.5
    victory_line = "became leader at term"
    trouble_line = '"level":"(warn|error)"|is starting a new election'
    cut_line = '"(remote-)?peer-id":"{alias}".*(i/o timeout|deadline exceeded)'
    signal_line = "received signal"
    campaign = ((25, ("--pre-vote=false",)),) * 2 + ((25, ("--pre-vote=true",)),) * 2

    @classmethod
    def logged_elections(cls, logs):
        # Without pre-vote, the reply to its first message can depose a leader within a millisecond.
        elections = []
        for log in logs.glob("n?.log"):
            for line in log.read_text().splitlines():
                if cls.victory_line in line:
                    written = re.search(r"\d{4}[-/]\d\d[-/]\d\d[T ][\d:.]+", line)[0].replace("/", "-")
                    elections.append({"time": datetime.fromisoformat(f"{written}Z").timestamp(), "member": log.stem})
        return sorted(elections, key=lambda election: election["time"])

    @staticmethod
    def ports(host):
        return [client_port(host), peer_port(host)]

    def version(self):
        return version()

    def has_pre_vote(self):
        flags = [setting for setting in self.settings if re.fullmatch("--pre-vote(=.*)?", setting)]
        return not flags[-1].endswith("=false") if flags else not self.version().startswith("etcd 3.4.")

    def bootstrap(self):
        for member in MEMBERS:
            self._launch(member, MEMBERS)

    def probe(self, member):
        try:
            status = self._status(member, timeout=0.1)
        except UNAVAILABLE:
            # A restarted member serves clients only after its first commit, but it may win an election before that.
            return "\netcd_server_is_leader 1\n" in fetch(metrics_port(member), "/metrics"), None
        return status.get("leader") == status["header"]["member_id"], int(status.get("raftTerm", 0))

    def healthy(self, leader):
        # A linearizable read succeeds only on a member that is in touch with the leader.
        fetch_json(client_port(leader), "/v3/kv/put", {"key": KEY, "value": KEY})
        return all(fetch_json(client_port(member), "/v3/kv/range", {"key": KEY}) for member in MEMBERS)

    def aliases(self, member):
        return [f"{self._id(member):x}"]

    def transfer(self, leader, successor):
        fetch_json(client_port(leader), "/v3/maintenance/transfer-leadership", {"targetID": str(self._id(successor))},
                   timeout=10)

    def write(self, host):
        put(client_port(host))

    def put_key(self, member, key):
        fetch_json(client_port(member), "/v3/kv/put", {"key": b64encode(key.encode()).decode()}, timeout=0.5)

    def keys(self, leader):
        entries = fetch_json(client_port(leader), "/v3/kv/range", ALL_KEYS, timeout=9)["kvs"]
        return {b64decode(entry["key"]).decode() for entry in entries}

    def replace(self, member):
        peer = next(other for other in MEMBERS if other != member)
        ask_membership(peer, "remove", {"ID": listed_id(peer, member)})
        ask_membership(peer, "add", {"peerURLs": [peer_url(member)]})
        shutil.rmtree(self.data / member)
        self.processes[member].add_arguments("--initial-cluster-state=existing")
        self.start(member)

    def add(self, member, leader, others):
        added = ask_membership(leader, "add", {"peerURLs": [peer_url(member)]}, CHANGE_SECONDS)["member"]
        self._launch(member, [*others, member], "--initial-cluster-state=existing")
        return [f"{int(added['ID']):x}"]

    def remove(self, member, leader, others):
        ask_membership(leader, "remove", {"ID": listed_id(leader, member)}, CHANGE_SECONDS)

    def back_up(self, leader):
        self._run("etcdctl", f"--endpoints=127.0.0.1:{client_port(leader)}", "snapshot", "save", "backup.db")

    def restore(self, member):
        shutil.rmtree(self.data / member)
        self._run(shutil.which("etcdutl") or "etcdctl", "snapshot", "restore", "backup.db", f"--name={member}",
                  f"--data-dir={member}", f"--initial-advertise-peer-urls={peer_url(member)}",
                  "--initial-cluster=" + ",".join(f"{peer}={peer_url(peer)}" for peer in MEMBERS))

    def _launch(self, member, members, *flags):
        peers = {peer: peer_port(peer) for peer in members}
        metrics = f"--listen-metrics-urls=http://127.0.0.1:{metrics_port(member)}"
        arguments = command(member, client_port(member), peers, self.network.address)
        self.define(member, [*arguments, metrics, *flags, *self.settings])
        self.start(member)

    def _run(self, *arguments):
        result = subprocess.run(arguments, cwd=self.data, capture_output=True, text=True, timeout=60)
        if result.returncode != 0:
            raise RuntimeError(f"{' '.join(arguments)}: {result.stderr.strip()}")

    def _status(self, member, timeout=5):
        return fetch_json(client_port(member), "/v3/maintenance/status", {}, timeout=timeout)

    def _id(self, member):
        return int(self._status(member)["header"]["member_id"])


class RoutedEtcd(Etcd):
    """Each member has a network namespace of its own, which the harness enters to reach the member's client port."""

    network_type = RoutedNetwork
    faults = ("kill", "transfer")
    operations = ()
    resizable = False
    poll_interval = 0.5  # Many clusters run side by side.

    def start(self, host):
        with self.network.inside(host):
            super().start(host)

    def probe(self, member):
        with self.network.inside(member):
            return super().probe(member)

    def healthy(self, leader):
        # A member answers a write only after it has applied the write itself.
        return all(self.acknowledges(member) for member in self.members)

    def acknowledges(self, leader, level=None):
        with self.network.inside(leader), suppress(*UNAVAILABLE):
            fetch_json(client_port(leader), "/v3/kv/put", {"key": KEY, "value": KEY}, timeout=WRITE_SECONDS)
            return True
        return False

    def transfer(self, leader, successor):
        with self.network.inside(successor):
            target = self._id(successor)
        with self.network.inside(leader):
            fetch_json(client_port(leader), "/v3/maintenance/transfer-leadership", {"targetID": str(target)},
                       timeout=10)
