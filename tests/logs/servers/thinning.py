# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes a recording small enough for the repository, and removes the paths and the name of the machine.

Lines are chosen by their kind and frequency, never by what Elector recognizes. The first and the last line of each
process stay, because they bound its absences.
"""

import json
import re
import socket
from datetime import datetime
from math import inf

import truth
from labels import timestamp
from sequence_oracle import line_time
from systems import SYSTEMS
from systems.kafka import logged_time

HOST = "alder"
REPEAT_SECONDS = 3.5

MONGODB_COMPONENTS = ("ELECTION", "ROLLBACK", "REPL_HB", "REPL")
MONGODB_BOOKKEEPING = re.compile(
    r"(?i)sync source|thread|index in config|configuration state|oplog (entry|application|.*buffer)|DDL|rollback ID"
    r"|PrimaryOnlyService|ops metrics|user operations|remote command request|TopologyVersion|featureCompat|recovery"
    r"|local (replica|voted|config|init)|committed opTime|parses ok|config to disk|starting reconfig|aware services")
MONGODB_PROCESS = (4615611, 23403, 23377, 23138, 20565, 22271)  # The start, the version, a signal and the exit.
MONGODB_LAST_EXIT = re.compile(r"(?i)clean(ly)? shut|shut ?down clean")  # A start says how the last process ended.
MONGODB_ROUTINE = (22943, 4712102, 23974, 21760)  # Clients that connect, and failures that repeat.

KAFKA_LOGGERS = re.compile(r"\(\S+\.(QuorumState|KafkaRaftClient|LeaderState|NetworkClient|QuorumController"
                           r"|ControllerServer|LoggingSignalHandler|Log4jControllerRegistration\$?)\)$")
KAFKA_SETTINGS = re.compile(r"Kafka version|^\tcontroller\.quorum\.(voters|fetch\.timeout)")
KAFKA_BOOKKEEPING = re.compile(
    r"(?i)Attempting durable|snapshot \(|watermark set|listener org|next offset of|Starting (voters|request)"
    r"|Cancelled in-flight|activation|ChannelManager|Creating new QuorumController|KRaft snapshot"
    r"|Waiting for")
KAFKA_ROUTINE = re.compile(r"Connection to node \d+|Node \d+ disconnected|Unexpected error \w+ in \w+")


def thin_mongodb(lines):
    last = {}
    for line in lines:
        record = json.loads(line)
        if record["id"] in MONGODB_ROUTINE:
            time = datetime.fromisoformat(record["t"]["$date"]).timestamp()
            key = (record["id"], record["attr"].get("target") or record["attr"].get("host"))
            if time - last.get(key, 0) >= REPEAT_SECONDS:
                last[key] = time
                yield line
        elif (record["id"] in MONGODB_PROCESS or MONGODB_LAST_EXIT.search(record["msg"])
              or (record["c"] in MONGODB_COMPONENTS and not MONGODB_BOOKKEEPING.search(record["msg"]))):
            yield line


def thin_kafka(lines):
    last = {}
    for line in lines:
        if KAFKA_SETTINGS.search(line):
            yield line
        elif KAFKA_LOGGERS.search(line) and not KAFKA_BOOKKEEPING.search(line):
            if routine := KAFKA_ROUTINE.search(line):
                if logged_time(line) - last.get(routine[0], 0) < REPEAT_SECONDS:
                    continue
                last[routine[0]] = logged_time(line)
            yield line


def thin_text(lines):
    """Drops the indented lines of stack traces and of pg_controldata."""
    return (line for line in lines if line[:1].strip())


def bounds(lines: list[str], runs: list[dict]) -> set[str]:
    """Returns the first and the last line that each of `runs` wrote."""
    starts = [run["started"] for run in runs]
    year = timestamp(max(starts, default=0))[:4]
    timed = [(time, line) for line in lines if (time := line_time(line, year))]
    written = [[line for time, line in timed if start <= time < end] for start, end in zip(starts, [*starts[1:], inf])]
    return {line for run in written for line in run[:1] + run[-1:]}


def anonymize(text, folder):
    text = text.replace(str(folder), "/var/log/postgresql")
    text = re.sub(r"/dev/shm/elector-servers-\w+", "/var/lib", text)
    return re.sub(rf"\b{re.escape(socket.gethostname())}\b", HOST, text)


def copy(folder, target, recording):
    thin = {"mongodb": thin_mongodb, "kafka": thin_kafka}.get(recording["system"], thin_text)
    runs = recording.get("runs") or truth.as_sequence(recording)["runs"]
    target.mkdir()
    for name in SYSTEMS[recording["system"]].all_logs():
        lines = (folder / name).read_text().splitlines(keepends=True)
        kept = {*thin(lines), *bounds(lines, runs.get(name.removesuffix(".log"), []))}
        (target / name).write_text(anonymize("".join(line for line in lines if line in kept), folder.resolve()))
    (target / "record.json").write_text(anonymize((folder / "record.json").read_text(), folder.resolve()))
