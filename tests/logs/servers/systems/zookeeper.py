# SPDX-License-Identifier: GPL-3.0-or-later
"""A ZooKeeper ensemble, from Debian's jar files, with the timing of its sample configuration."""

import re
import shutil
import socket
import struct
import zipfile

from cluster import MEMBERS, Cluster, number

JARS = [f"/usr/share/java/{name}.jar" for name in ("zookeeper", "slf4j-log4j12", "log4j-1.2")]
LOGGING = """\
log4j.rootLogger=INFO,CONSOLE
log4j.appender.CONSOLE=org.apache.log4j.ConsoleAppender
log4j.appender.CONSOLE.layout=org.apache.log4j.PatternLayout
log4j.appender.CONSOLE.layout.ConversionPattern=%d{ISO8601} [myid:%X{myid}] - %-5p [%t:%C{1}@%L] - %m%n
"""
CREATE, GET_CHILDREN = 1, 8
ALL_PERMISSIONS = 31
SESSION_MILLISECONDS = 30000


def string(text):
    return struct.pack(">i", len(text)) + text.encode()


class Session:
    """A minimal client of ZooKeeper's binary protocol. After an error, the next request opens a new session."""

    def __init__(self, port):
        self._port = port
        self._socket = None

    def create(self, path):
        open_acl = struct.pack(">ii", 1, ALL_PERMISSIONS) + string("world") + string("anyone")
        self._request(CREATE, string(path) + string("") + open_acl + struct.pack(">i", 0))

    def children(self, path):
        rest = self._request(GET_CHILDREN, string(path) + b"\0")[4:]
        while rest:
            end = 4 + int.from_bytes(rest[:4], "big")
            yield rest[4:end].decode()
            rest = rest[end:]

    def _request(self, operation, body):
        try:
            if not self._socket:
                self._socket = socket.create_connection(("127.0.0.1", self._port), timeout=1)
                self._exchange(struct.pack(">iqiqi16s?", 0, 0, SESSION_MILLISECONDS, 0, 16, b"", False))
            reply = self._exchange(struct.pack(">ii", 1, operation) + body)
            if error := struct.unpack_from(">iqi", reply)[2]:
                raise ConnectionError(f"ZooKeeper error {error}")
            return reply[16:]
        except OSError:
            if self._socket:
                self._socket.close()
            self._socket = None
            raise

    def _exchange(self, message):
        self._socket.sendall(struct.pack(">i", len(message)) + message)
        return self._receive(int.from_bytes(self._receive(4), "big"))

    def _receive(self, size):
        data = b""
        while len(data) < size:
            if not (chunk := self._socket.recv(size - len(data))):
                raise ConnectionError("the connection was closed")
            data += chunk
        return data


class ZooKeeper(Cluster):
    faults = ("kill", "terminate", "freeze-leader", "freeze-followers", "isolate-leader", "kill-followers")
    operations = ("calm", "rolling-restart", "quick-restart", "replace", "restore")  # It has no transfer command.
    timeout = 10.0
    durations = (16.0, 22.0)
    quiet_period = 11.0
    poll_interval = 0.2
    looks_like = {"shutdown": "crash"}  # ZooKeeper logs nothing on SIGTERM.
    victory_line = "Peer state changed: leading"
    missed_peer_line = "Cannot open channel"
    trouble_line = " - (WARN|ERROR) |LOOKING"
    cut_line = r"(Cannot open channel to|Unexpected exception.* connecting to) .*:{port}\b"
    hang_up_line = "GOODBYE"

    @staticmethod
    def ports(host):
        """Returns the client, quorum and election ports."""
        return [base + number(host) for base in (21810, 22880, 23880)]

    def version(self):
        with zipfile.ZipFile(JARS[0]) as jar:
            properties = jar.read("META-INF/maven/org.apache.zookeeper/zookeeper/pom.properties").decode()
        return "ZooKeeper " + re.search("^version=(.*)", properties, re.MULTILINE)[1]

    def bootstrap(self):
        (self.data / "log4j.properties").write_text(LOGGING)
        servers = ["server.{}=127.0.0.1:{}:{}".format(number(member), *self.ports(member)[1:]) for member in MEMBERS]
        for member in MEMBERS:
            (self.data / member).mkdir()
            (self.data / member / "myid").write_text(f"{number(member)}\n")
            lines = ["tickTime=2000", "initLimit=10", "syncLimit=5", f"dataDir={self.data / member}",
                     f"clientPort={self.ports(member)[0]}", "clientPortAddress=127.0.0.1", "admin.enableServer=false",
                     *servers, *self.settings]
            (self.data / f"{member}.cfg").write_text("\n".join(lines) + "\n")
            self.define(member, ["java", "-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData",
                                 "-Dzookeeper.jmx.log4j.disable=true", "-cp", ":".join([".", *JARS]),
                                 "org.apache.zookeeper.server.quorum.QuorumPeerMain", f"./{member}.cfg"])
            self.start(member)

    def probe(self, member):
        report = self._report(member)
        zxid = re.search("^Zxid: 0x(.*)", report, re.MULTILINE)
        return "Mode: leader" in report, int(zxid[1], 16) >> 32 if zxid else None

    def healthy(self, leader):
        return all("Mode: " in self._report(member) for member in MEMBERS)

    def aliases(self, member):
        return [str(number(member))]

    def prepare_keys(self):
        self._sessions = {member: Session(self.ports(member)[0]) for member in MEMBERS}

    def put_key(self, member, key):
        self._sessions[member].create(f"/{key}")

    def keys(self, leader):
        return set(self._sessions[leader].children("/"))

    def replace(self, member):
        shutil.rmtree(self.data / member / "version-2")
        self.start(member)

    def back_up(self, leader):
        shutil.copytree(self.data / leader / "version-2", self.data / "backup")

    def restore(self, member):
        shutil.rmtree(self.data / member / "version-2")
        shutil.copytree(self.data / "backup", self.data / member / "version-2")

    def _report(self, member):
        with socket.create_connection(("127.0.0.1", self.ports(member)[0]), timeout=1) as connection:
            connection.sendall(b"srvr")
            with connection.makefile() as stream:
                return stream.read()
