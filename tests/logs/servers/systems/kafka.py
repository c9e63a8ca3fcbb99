# SPDX-License-Identifier: GPL-3.0-or-later
"""A quorum of Kafka controllers with the default timeouts. Maven downloads Apache's jar files.

The setting version=VERSION selects the release. With process.roles=broker,controller, each member is a broker too.
It always has three members. The client of the brokers is kcat. A key that put_key() stores is a client quota, because
the controllers commit a quota without any broker.
"""

import json
import os
import re
import socket
import struct
import subprocess
from datetime import datetime

from cluster import MEMBERS, Cluster, number, program
from polling import wait_for

VERSIONS = ("4.4.0", "3.9.2")
CLUSTER_ID = "ZWxlY3Rvci1jbHVzdGVyMQ"
OTHER_CLUSTER_ID = "ZWxlY3Rvci1jbHVzdGVyMg"
# With its shutdown hook, Log4j 2 stops logging at SIGTERM, while Kafka is still handing over.
JAVA = ["-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData",
        "-Djava.net.preferIPv4Stack=true", "-Dlog4j2.disableJmx=true", "-Dlog4j2.shutdownHookEnabled=false"]

# The layout of Kafka's server.log. Its controller.log goes to the same file.
LAYOUT = "[%d] %p %m (%c)%n"
# These would log each key on each member, and so give the diagnosis signs of life that an idle quorum lacks.
QUOTA_LOGGERS = ("org.apache.kafka.controller.ClientQuotaControlManager", "kafka.server.ClientQuotaManager",
                 "org.apache.kafka.server.quota.ClientQuotaManager")
LOG4J_1 = ("log4j.properties", ["org.slf4j:slf4j-reload4j:1.7.36"], f"""\
log4j.rootLogger=INFO,out
log4j.appender.out=org.apache.log4j.ConsoleAppender
log4j.appender.out.layout=org.apache.log4j.PatternLayout
log4j.appender.out.layout.ConversionPattern={LAYOUT}
""" + "".join(f"log4j.logger.{name}=WARN\n" for name in QUOTA_LOGGERS))
LOG4J_2 = ("log4j2.properties", [f"org.apache.logging.log4j:log4j-{name}:2.25.3" for name in ("slf4j-impl", "core")],
           f"""\
rootLogger=INFO,out
appender.out.type=Console
appender.out.name=out
appender.out.layout.type=PatternLayout
appender.out.layout.pattern={LAYOUT}
""" + "".join(f"logger.{index}.name={name}\nlogger.{index}.level=WARN\n" for index, name in enumerate(QUOTA_LOGGERS)))

# DescribeQuorum (API key 55, version 0) for partition 0 of the metadata log, and the start of its response: the
# error, and the partition's error, leader and epoch.
TOPIC = b"__cluster_metadata"
DESCRIBE_QUORUM = struct.pack(f">hhihx BB{len(TOPIC)}s Bi 3x", 55, 0, 1, 0, 2, len(TOPIC) + 1, TOPIC, 2, 0)
DESCRIPTION = struct.Struct(f">5x h {2 + len(TOPIC)}x 5x hii")

# The start of the response to AlterClientQuotas (API key 49, version 0), with the error of its first entry.
QUOTA_RESULT = struct.Struct(">12x h")
KEY_PATTERN = re.compile(rb"<(n\d-\d+)>")


def download(artifacts, folder):
    """Returns the class path of `artifacts`, which are Maven coordinates, and of all that they depend on."""
    template = "<groupId>{}</groupId><artifactId>{}</artifactId><version>{}</version>"
    dependencies = "".join(f"<dependency>{template.format(*name.split(':'))}</dependency>" for name in artifacts)
    (folder / "pom.xml").write_text(f"<project><modelVersion>4.0.0</modelVersion>{template.format('x', 'x', 1)}"
                                    f"<dependencies>{dependencies}</dependencies></project>\n")
    result = subprocess.run([program("mvn"), "-q", "-B", "dependency:build-classpath", "-Dmdep.outputFile=classpath"],
                            cwd=folder, capture_output=True, text=True)
    if result.returncode != 0:
        raise RuntimeError(f"Maven cannot get {artifacts[0]}:\n{result.stdout}{result.stderr}")
    return (folder / "classpath").read_text()


def string(text):
    return struct.pack(">h", len(text)) + text.encode()


def quota_request(key):
    """Returns an AlterClientQuotas request for one client, whose id KEY_PATTERN matches."""
    return (struct.pack(">hhih ii", 49, 0, 1, 0, 1, 1) + string("client-id") + string(f"<{key}>")
            + struct.pack(">i", 1) + string("producer_byte_rate") + struct.pack(">d??", 1 << 20, False, False))


def logged_time(line):
    return datetime.fromisoformat(f"{line[1:24]}Z").timestamp()


class Kafka(Cluster):
    faults = ("kill", "terminate", "freeze-leader", "freeze-followers", "isolate-leader", "isolate-follower",
              "kill-followers", "kill-majority", "wrong-cluster-id")
    timeout = 2.0
    durations = (7.0, 10.0)
    elects_during_setup = True
    write_levels = ("all",)
    victory_line = "Completed transition to Leader"
    signal_line = "Terminating process due to signal"
    missed_peer_line = "could not be established"
    trouble_line = "could not be established|Disconnecting from node|transition to (Prospective|Candidate|Resigned)"
    cut_line = "Disconnecting from node {alias} due to .*timeout"
    campaign = tuple((None, (f"version={version}",)) for version in VERSIONS)

    def __init__(self, data, logs, settings, roles=None):
        self._properties = dict(setting.split("=", 1) for setting in settings)
        self._version = self._properties.pop("version", VERSIONS[0])
        name, back_end, text = LOG4J_2 if self.has_pre_vote() else LOG4J_1
        (data / name).write_text(text)
        # The network namespace has no route to the repository.
        jars = download([f"org.apache.kafka:kafka_2.13:{self._version}", *back_end], data)
        self._java = [*JAVA, f"-Dlog4j.configuration{'File' * self.has_pre_vote()}=file:{data / name}", "-cp", jars]
        super().__init__(data, logs, settings, roles)

    @classmethod
    def logged_elections(cls, logs):
        elections = [{"time": logged_time(line), "member": member}
                     for member in MEMBERS for line in (logs / f"{member}.log").read_text().splitlines()
                     if cls.victory_line in line]
        return sorted(elections, key=lambda election: election["time"])

    @classmethod
    def logs_repair(cls, peer):
        return False

    @staticmethod
    def ports(host):
        """Returns the controller's port and the broker's."""
        return [base + number(host) for base in (19090, 19190)]

    def version(self):
        return f"Kafka {self._version}"

    def has_pre_vote(self):
        return not self._version.startswith("3.")

    def bootstrap(self):
        # The first JVM leaves an archive of its classes, with which the others start faster.
        archive = self.data / "classes.jsa"
        for member in MEMBERS:
            configuration = self.data / f"{member}.properties"
            configuration.write_text("".join(f"{key}={value}\n" for key, value in self._configure(member).items()))
            sharing = f"-XX:{'SharedArchiveFile' if archive.exists() else 'ArchiveClassesAtExit'}={archive}"
            result = subprocess.run([program("java"), sharing, *self._java, "kafka.tools.StorageTool", "format",
                                     "-t", CLUSTER_ID, "-c", configuration], capture_output=True, text=True,
                                    env={"PATH": os.environ["PATH"]})
            if result.returncode != 0:
                raise RuntimeError(f"cannot format the storage of {member}:\n{result.stdout}{result.stderr}")
            self.define(member, ["java", f"-XX:SharedArchiveFile={archive}", *self._java, "kafka.Kafka", configuration])
        for member in MEMBERS:
            self.start(member)
        # While the JVMs start, the first leaders can be too slow to stay.
        wait_for("the first leader", lambda: any(self.probe(member)[0] and self.healthy(member) for member in MEMBERS),
                 300)

    def probe(self, member):
        error, partition_error, leader, epoch = self._ask(member, DESCRIBE_QUORUM, DESCRIPTION)
        leads = (error, partition_error, leader) == (0, 0, number(member))
        return leads, epoch if leads else None

    def healthy(self, leader):
        epoch = self.probe(leader)[1]
        return all(self._stored_leader(member) == (number(leader), epoch) for member in MEMBERS)

    def aliases(self, member):
        return [str(number(member))]

    def set_foreign(self, member, foreign):
        path = self.data / member / "meta.properties"
        path.write_text(re.sub("(?m)^cluster.id=.*", f"cluster.id={OTHER_CLUSTER_ID if foreign else CLUSTER_ID}",
                               path.read_text()))

    def write_everywhere(self, leader):
        return self.acknowledges(leader, "all") and len(self._partition(leader)["isrs"]) == len(MEMBERS)

    def leads_data(self, member):
        return self._partition(member)["leader"] == number(member)

    def acknowledges(self, leader, level):
        return self._kcat(leader, "-P", f"-Xacks={level}", "-Xmessage.timeout.ms=4000").returncode == 0

    def put_key(self, member, key):
        if not self.probe(member)[0]:  # A follower would log each write that it rejects.
            raise ConnectionError(f"{member} is not the leader")
        if error := self._ask(member, quota_request(key), QUOTA_RESULT)[0]:
            raise ConnectionError(f"Kafka error {error}")

    def keys(self, leader):
        """A controller does not list quotas. The log of a healthy quorum's leader holds the committed ones."""
        segments = (self.data / leader / f"{TOPIC.decode()}-0").glob("*.log")
        return {key.decode() for segment in segments for key in KEY_PATTERN.findall(segment.read_bytes())}

    def _partition(self, member):
        """Returns the metadata that `member` has of the only partition. The first request creates the topic."""
        result = self._kcat(member, "-L", "-J")
        if result.returncode == 0 and (partitions := json.loads(result.stdout)["topics"][0]["partitions"]):
            return partitions[0]
        raise ConnectionError(f"no metadata of the partition: {result.stdout}{result.stderr}")

    def _kcat(self, member, *arguments):
        return subprocess.run(["kcat", "-b", f"127.0.0.1:{self.ports(member)[1]}", "-t", "orders", *arguments],
                              input="order\n", capture_output=True, text=True, timeout=60,
                              env={"PATH": os.environ["PATH"]})

    def _configure(self, member):
        controller, broker = self.ports(member)
        listeners = [f"CONTROLLER://127.0.0.1:{controller}"]
        if "broker" in self._properties.get("process.roles", ""):
            listeners.append(f"PLAINTEXT://127.0.0.1:{broker}")
        return {"process.roles": "controller", "node.id": number(member), "log.dirs": self.data / member,
                "listeners": ",".join(listeners), "controller.listener.names": "CONTROLLER",
                "controller.quorum.voters": ",".join(f"{number(voter)}@127.0.0.1:{self.ports(voter)[0]}"
                                                     for voter in MEMBERS),
                "log.cleaner.dedupe.buffer.size": 2 << 20, **self._properties}

    def _ask(self, member, request, layout):
        """Returns the fields at the start of the controller's response."""
        with socket.create_connection(("127.0.0.1", self.ports(member)[0]), timeout=1) as connection:
            connection.sendall(struct.pack(">i", len(request)) + request)
            with connection.makefile("rb") as stream:
                response = stream.read(int.from_bytes(stream.read(4), "big"))
        if len(response) < layout.size:
            raise ConnectionError("the response is incomplete")
        return layout.unpack_from(response)

    def _stored_leader(self, member):
        """Returns the leader and the epoch that `member` has on its disk. Only a leader describes the quorum."""
        text = (self.data / member / f"{TOPIC.decode()}-0" / "quorum-state").read_text()
        return tuple(int(re.search(rf'"{key}":(-?\d+)', text)[1]) for key in ("leaderId", "leaderEpoch"))
