# SPDX-License-Identifier: GPL-3.0-or-later
"""Private networks: one namespace with partitions between its processes, or a namespace for each host."""

import ctypes
import fcntl
import heapq
import itertools
import os
import re
import select
import socket
import struct
import subprocess
import threading
import time
from contextlib import contextmanager

CLONE_NEWNET = 0x40000000
FIRST_GROUP = 61000
CUTS = ("isolate", "cut", "cut-one-way")
SUBNET = "192.0.2"  # Reserved for documentation.
TUNSETIFF = 0x400454CA
IFF_TUN, IFF_NO_PI = 0x0001, 0x1000
MTU = 1500
RELAY_TICK = 0.05

_LIBC = ctypes.CDLL(None, use_errno=True)


def enter_new_namespace():
    """Moves the calling thread into a new network namespace, which has only a loopback device."""
    if _LIBC.unshare(CLONE_NEWNET) != 0:
        error = ctypes.get_errno()
        raise OSError(error, f"cannot create a network namespace (run as root): {os.strerror(error)}")
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)


def enter_namespace(descriptor):
    if _LIBC.setns(descriptor, CLONE_NEWNET) != 0:
        error = ctypes.get_errno()
        raise OSError(error, f"cannot enter a network namespace: {os.strerror(error)}")


def open_current_namespace():
    return os.open("/proc/thread-self/ns/net", os.O_RDONLY)


def nft(*commands):
    subprocess.run(["nft", "-f", "-"], input="\n".join(commands) + "\n", text=True, check=True)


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
        enter_new_namespace()
        self.hosts = list(ports)
        nft(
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

    @staticmethod
    def address(host):
        return "127.0.0.1"

    def isolate(self, host):
        """Silently drops all packets between `host` and the other hosts. The harness still reaches all of them."""
        self.cut(links("isolate", [host], self.hosts))

    def cut(self, pairs):
        """Silently drops all packets of the connections, old or new, that the first of a pair opens to the second."""
        nft(*(f"add rule ip faults input ct mark {self._mark(*pair)} drop" for pair in pairs))

    def heal(self):
        nft("flush chain ip faults input")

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


class RoutedNetwork:
    """Gives each host a network namespace of its own, whose only route leads to the other hosts.

    Each namespace has a TUN device, and a thread relays the IP packets between these devices. The thread also delays
    the packets, because some kernels lack netem. The calling process moves into one more namespace, which is empty.
    """

    def __init__(self, hosts):
        self.hosts = list(hosts)
        self.round_trips = {}  # Maps a frozenset of two hosts to their round trip time in seconds. The default is 0.
        self.worst_lag = 0.0  # The most seconds by which the relay has woken late. It shows an overloaded machine.
        self._namespaces = {}
        self._devices = {}
        for host in self.hosts:
            enter_new_namespace()
            self._namespaces[host] = open_current_namespace()
            self._devices[host] = self._create_device(host)
        enter_new_namespace()
        self._home = open_current_namespace()
        threading.Thread(target=self._relay, daemon=True).start()

    def group(self, host):
        return FIRST_GROUP + self.hosts.index(host)

    def address(self, host):
        return f"{SUBNET}.{1 + self.hosts.index(host)}"

    @contextmanager
    def inside(self, host):
        """The sockets and processes that the calling thread creates meanwhile belong to `host`. Do not nest it."""
        enter_namespace(self._namespaces[host])
        try:
            yield
        finally:
            enter_namespace(self._home)

    def lose_packets(self, percent, lossy_hosts):
        """Drops packets at random on all links of `lossy_hosts`, in both directions.

        The receiver drops them, because TCP would notice a packet that its own host refuses to send.
        """
        for host in self.hosts:
            sources = ", ".join(self.address(peer) for peer in self.hosts
                                if peer != host and (host in lossy_hosts or peer in lossy_hosts))
            with self.inside(host):
                nft("add table ip faults",
                    "add chain ip faults input { type filter hook input priority 0; }",
                    f"add rule ip faults input ip saddr {{ {sources} }} counter "
                    f"numgen random mod 100 <= {percent - 1} counter drop")

    def stop_losing_packets(self):
        for host in self.hosts:
            with self.inside(host):
                nft("delete table ip faults")

    def count_packets(self):
        """Returns how many packets the lossy links have carried, and how many of these were dropped."""
        counts = []
        for host in self.hosts:
            with self.inside(host):
                rules = subprocess.check_output(["nft", "list", "table", "ip", "faults"], text=True)
            counts.append([int(count) for count in re.findall(r"counter packets (\d+)", rules)])
        return tuple(map(sum, zip(*counts)))

    def _create_device(self, host):
        device = os.open("/dev/net/tun", os.O_RDWR)
        fcntl.ioctl(device, TUNSETIFF, struct.pack("16sH22x", b"tun0", IFF_TUN | IFF_NO_PI))
        # The route names Linux's default congestion control, so that the machine's own choice does not matter.
        subprocess.run(["ip", "-batch", "-"], text=True, check=True,
                       input=f"link set tun0 mtu {MTU} up\n"
                             f"address add {self.address(host)}/32 dev tun0\n"
                             f"route add {SUBNET}.0/24 dev tun0 congctl cubic\n")
        return device

    def _relay(self):
        sources = {device: host for host, device in self._devices.items()}
        targets = {socket.inet_aton(self.address(host)): host for host in self.hosts}
        in_flight = []  # A heap of the arrival time, a serial number, the target and the packet.
        serials = itertools.count()
        while True:
            now = time.monotonic()
            while in_flight and in_flight[0][0] <= now:
                *_, target, packet = heapq.heappop(in_flight)
                os.write(self._devices[target], packet)
            wake = min(now + RELAY_TICK, in_flight[0][0]) if in_flight else now + RELAY_TICK
            readable, _, _ = select.select(list(sources), [], [], wake - now)
            now = time.monotonic()
            self.worst_lag = max(self.worst_lag, now - wake)
            for device in readable:
                packet = os.read(device, MTU)
                if packet[0] >> 4 == 4 and (target := targets.get(packet[16:20])):  # IPv4, and its destination.
                    delay = self.round_trips.get(frozenset((sources[device], target)), 0) / 2
                    heapq.heappush(in_flight, (now + delay, next(serials), target, packet))
