# SPDX-License-Identifier: GPL-3.0-or-later
"""A ZooKeeper ensemble, from Debian's jar files, with the timing of its sample configuration."""

import re
import shutil
import socket
import zipfile

from cluster import MEMBERS, Cluster, number

JARS = [f"/usr/share/java/{name}.jar" for name in ("zookeeper", "slf4j-log4j12", "log4j-1.2")]
LOGGING = """\
log4j.rootLogger=INFO,CONSOLE
log4j.appender.CONSOLE=org.apache.log4j.ConsoleAppender
log4j.appender.CONSOLE.layout=org.apache.log4j.PatternLayout
log4j.appender.CONSOLE.layout.ConversionPattern=%d{ISO8601} [myid:%X{myid}] - %-5p [%t:%C{1}@%L] - %m%n
"""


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
