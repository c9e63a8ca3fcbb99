# SPDX-License-Identifier: GPL-3.0-or-later
"""A private network namespace, with partitions between the processes in it."""

import ctypes
import os
import subprocess

CLONE_NEWNET = 0x40000000
FIRST_GROUP = 61000
CUTS = ("isolate", "cut", "cut-one-way")


def links(kind, targets, hosts):
    """Returns the pairs of a source and a destination that one of CUTS breaks."""
    first = targets[0]
    others = [host for host in hosts if host != first] if kind == "isolate" else targets[1:]
    return {(first, other) for other in others} | {(other, first) for other in others if kind != "cut-one-way"}


class Network:
    """Moves the calling process into a new network namespace. Create it before any thread or server.

    All servers share 127.0.0.1, so addresses do not tell them apart. Each host runs under a group id of its own, and
    nftables marks a new connection with the group that dialled and the host that owns the destination port.
    """

    def __init__(self, ports):
        """`ports` maps the name of each host to the ports on which it listens."""
        if ctypes.CDLL(None, use_errno=True).unshare(CLONE_NEWNET) != 0:
            error = ctypes.get_errno()
            raise OSError(error, f"cannot create a network namespace (run as root): {os.strerror(error)}")
        subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
        self.hosts = list(ports)
        self._nft(
            "add table ip faults",
            "add chain ip faults output { type filter hook output priority 0; }",
            "add chain ip faults input { type filter hook input priority 0; }",
            *(
                f"add rule ip faults output ct state new meta skgid {self.group(source)} tcp dport {port} "
                f"ct mark set {self._mark(source, target)}"
                for source in ports
                for target in ports
                for port in ports[target]
            ),
        )

    def group(self, host):
        """Returns the group id under which the processes of `host` must run."""
        return FIRST_GROUP + self.hosts.index(host)

    def isolate(self, host):
        """Silently drops all packets between `host` and the other hosts. The harness still reaches all of them."""
        self.cut(links("isolate", [host], self.hosts))

    def cut(self, pairs):
        """Silently drops all packets of the connections, old or new, that the first of a pair opens to the second."""
        self._nft(*(f"add rule ip faults input ct mark {self._mark(*pair)} drop" for pair in pairs))

    def heal(self):
        self._nft("flush chain ip faults input")

    @staticmethod
    def listeners():
        """Returns the listening sockets of the namespace. Raises RuntimeError unless all are bound to 127.0.0.1."""
        table = subprocess.run(["ss", "-Hlntu"], capture_output=True, text=True, check=True).stdout
        addresses = sorted(line.split()[4] for line in table.splitlines())
        for address in addresses:
            if address.rpartition(":")[0] not in ("127.0.0.1", "[::ffff:127.0.0.1]"):
                raise RuntimeError(f"a server listens on {address}")
        return addresses

    def _mark(self, source, target):
        return 1 + self.hosts.index(source) * len(self.hosts) + self.hosts.index(target)

    @staticmethod
    def _nft(*commands):
        subprocess.run(["nft", "-f", "-"], input="\n".join(commands) + "\n", text=True, check=True)
