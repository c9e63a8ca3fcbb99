# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes a log line again in each encoding that its system's loggers offer."""

import json
import re

TIME = "2026-12-26T03:11:11.211Z"


def compact(value):
    return json.dumps(value, separators=(",", ":"))


def go_json(value):
    """Go's encoder escapes the characters that are special in HTML."""
    return re.sub("[<>&]", lambda match: f"\\u{ord(match[0]):04x}", compact(value))


def split_pairs(text):
    """Splits `message key=value key="value"` into the message and its fields."""
    pair = r' (backoff time|[\w-]+)=("(?:[^"\\]|\\.)*"|\S*)'
    match = re.fullmatch(f"(.*?)((?:{pair})*)", text)
    return match[1], {key: json.loads(value) if value.startswith('"') else value
                      for key, value in re.findall(pair, match[2])}


def zap(message, fields):
    tail = "\t" + json.dumps(fields) if fields else ""
    return {"zap JSON": compact({"level": "warn", "ts": TIME, "caller": "a/b.go:7", "msg": message, **fields}),
            "zap console": f"{TIME}\twarn\ta/b.go:7\t{message}{tail}"}


def etcd(line):
    if line.startswith("{"):
        record = json.loads(line)
        return zap(record["msg"], {key: value for key, value in record.items()
                                   if key not in ("level", "ts", "caller", "logger", "msg")})
    match = re.fullmatch(r"\S+ \S+ [A-Z] \| (\w+): (.*)", line)
    if match is None:
        return {}

    # Under systemd, capnslog writes the bare message to the journal. Raft's messages are the same with every logger.
    forms = {"capnslog in the journal": f"Dec 26 03:11:11 n1 etcd[812]: {match[2]}"}
    if match[1] == "raft":
        forms.update(zap(match[2], {}), **{"Raft's own logger": f"raft2026/12/26 03:11:11 INFO: {match[2]}"})
    return forms


def hashicorp_raft(line):
    match = re.fullmatch(r"\S+Z \[(\w+)\] +([\w.]+): (.*)", line)
    if match is None:
        return {}
    message, fields = split_pairs(match[3])
    record = {"@level": match[1].lower(), "@message": message.removesuffix(":"), "@module": match[2],
              "@timestamp": TIME}
    for key, value in sorted(fields.items()):
        server = re.fullmatch(r"\{Voter (\S+) (\S+)\}", value)
        record[key] = {"Suffrage": 0, "ID": server[1], "Address": server[2]} if server else value
    return {"hclog JSON": go_json(record),
            "hclog with locations": f"{TIME} [{match[1]}]  raft/raft.go:880: {match[2]}: {match[3]}"}


def log4j(message, logger):
    return {"log4j as in Kafka": f"[2026-12-26 03:11:11,211] INFO {message} ({logger})",
            "log4j JSON": compact({"@timestamp": TIME, "level": "INFO", "message": message, "logger_name": logger})}


def kafka(line):
    match = re.fullmatch(r"\[.*?\] [A-Z]+ (.*) \(([\w.$]+)\)", line)
    if match is None:
        return {}
    return {**log4j(match[1], match[2]),
            "log4j as in Strimzi": f"2026-12-26 03:11:11,211 INFO {match[1]} ({match[2]}) [kafka-1-raft-io-thread]",
            "log4j2 as in Strimzi": f"2026-12-26 03:11:11 INFO  [kafka-1-raft-io-thread] QuorumState:7 - {match[1]}"}


def zookeeper(line):
    match = re.fullmatch(r"\S+ \S+ \[myid:\d*\] - \w+ +\[.*?@\d+\] - (.*)", line)
    if match is None:
        return {}
    thread = "QuorumPeer[myid=1](plain=[0:0:0:0:0:0:0:0]:2181)(secure=disabled)"
    return {**log4j(match[1], "org.apache.zookeeper.server.quorum.QuorumPeer"),
            "logback": f"2026-12-26 03:11:11,211 [myid:] - INFO  [{thread}:o.a.z.s.q.QuorumPeer@7] - {match[1]}"}


def kubernetes(line):
    match = re.fullmatch(r"[IWEF]\d{4} \S+ +\d+ (\S+)\] (.*)", line)
    if match is None:
        return {}
    message, fields = split_pairs(match[2]) if match[2].startswith('"') else (match[2], {})
    message = json.loads(message) if message.startswith('"') else message
    renamed = {"error" if key == "err" else key: value for key, value in fields.items()}
    return {"component JSON": compact({"ts": 1798254671211.5, "caller": match[1], "msg": message, "v": 0, **fields}),
            **zap(message, renamed)}


def redis_sentinel(line):
    match = re.fullmatch(r"\d+:([XMS]) \d+ \w+ \d+ \S+ . (.*)", line)
    if match is None:
        return {}
    return {"syslog": f"Dec 26 03:11:11 n1 redis[812]: {match[2]}",
            "before 5.0": f"812:{match[1]} 26 Dec 03:11:11.211 # {match[2]}"}


ENCODERS = {"etcd": etcd, "hashicorp-raft": hashicorp_raft, "kafka": kafka, "kubernetes": kubernetes,
            "redis-sentinel": redis_sentinel, "zookeeper": zookeeper}


def encode(system, line):
    """Returns the other forms of a line by the name of their encoding. Any line may also be wrapped."""
    forms = ENCODERS[system](line)
    if not line.startswith("Mar 11"):
        forms["journal"] = f"Dec 26 03:11:11 n1 server[812]: {line}"
        forms["Docker"] = go_json({"log": line + "\n", "stream": "stderr", "time": TIME})
    return forms
