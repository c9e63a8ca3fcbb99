# SPDX-License-Identifier: GPL-3.0-or-later
"""Three kube-schedulers that compete for a Lease, on one kube-apiserver, on one etcd."""

import json
import re
import secrets
import ssl
import subprocess

from cluster import MEMBERS, Cluster, first_line, number
from polling import fetch, fetch_json, wait_for
from systems import etcd

API_PORT = 16443
ETCD_CLIENT_PORT = 23790
ETCD_PEER_PORT = 23800


def port(member):
    return 10260 + number(member)


class Kubernetes(Cluster):
    faults = ("kill", "terminate", "freeze-leader", "isolate-holder", "freeze-apiserver", "freeze-etcd",
              "slow-etcd-disk")
    timeout = 5.0  # Not the lease duration: a holder is last heard at most two retry periods before its fault.
    durations = (22.0, 27.0)
    quiet_period = 6.0
    poll_interval = 0.4
    lower_layers = ("apiserver", "etcd")
    dated_logs = False
    exits_when_deposed = True
    victory_line = "acquired lease"
    signal_line = "Requested to terminate"

    @staticmethod
    def ports(host):
        return {"apiserver": [API_PORT], "etcd": [ETCD_CLIENT_PORT, ETCD_PEER_PORT]}.get(host) or [port(host)]

    def version(self):
        return f"{first_line('kube-scheduler', '--version')} on {etcd.version()}"

    def bootstrap(self):
        token = secrets.token_hex(16)
        self._authorization = {"Authorization": f"Bearer {token}"}
        self._write_credentials(token)
        self.define("etcd", etcd.command("etcd", ETCD_CLIENT_PORT, {"etcd": ETCD_PEER_PORT}))
        self.start("etcd")
        wait_for("etcd", lambda: fetch_json(ETCD_CLIENT_PORT, "/health"))
        serving = ["--bind-address=127.0.0.1", "--tls-cert-file=tls.crt", "--tls-private-key-file=tls.key"]
        self.define("apiserver", [
            "kube-apiserver", *serving, f"--secure-port={API_PORT}", "--advertise-address=127.0.0.1",
            f"--etcd-servers=http://127.0.0.1:{ETCD_CLIENT_PORT}", "--endpoint-reconciler-type=none",
            "--token-auth-file=tokens.csv", "--authorization-mode=RBAC", "--service-account-key-file=tls.key",
            "--service-account-signing-key-file=tls.key", f"--service-account-issuer=https://127.0.0.1:{API_PORT}",
            "--service-cluster-ip-range=10.0.0.0/24"])
        self.start("apiserver")
        wait_for("the API server", self._ready)
        for member in MEMBERS:
            self.define(member, ["kube-scheduler", *serving, f"--secure-port={port(member)}", "--leader-elect",
                                 "--kubeconfig=kubeconfig", "--authorization-always-allow-paths=/metrics",
                                 *self.settings])
            self.start(member)

    def probe(self, member):
        # The Lease names its holder by a random id, and cannot be read while a lower layer is frozen.
        metrics = fetch(port(member), "/metrics", tls=self._tls)
        return bool(re.search(r"^leader_election_master_status\S* 1$", metrics, re.MULTILINE)), None

    def healthy(self, leader):
        return self._ready()

    def write(self, host):
        etcd.put(ETCD_CLIENT_PORT)

    def _ready(self):
        return fetch(API_PORT, "/readyz", headers=self._authorization, timeout=5, tls=self._tls) == "ok"

    def _write_credentials(self, token):
        subprocess.run(["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=127.0.0.1",
                        "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", "tls.key", "-out", "tls.crt"],
                       cwd=self.data, capture_output=True, check=True)
        self._tls = ssl.create_default_context(cafile=self.data / "tls.crt")
        (self.data / "tokens.csv").write_text(f'{token},admin,1,"system:masters"\n')
        server = {"server": f"https://127.0.0.1:{API_PORT}", "certificate-authority": "tls.crt"}
        (self.data / "kubeconfig").write_text(json.dumps({
            "apiVersion": "v1", "kind": "Config", "current-context": "test",
            "clusters": [{"name": "test", "cluster": server}],
            "users": [{"name": "admin", "user": {"token": token}}],
            "contexts": [{"name": "test", "context": {"cluster": "test", "user": "admin"}}]}))
