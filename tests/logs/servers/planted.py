# SPDX-License-Identifier: GPL-3.0-or-later
"""Builds records and reports for the tests of the scorers. Times are seconds since the start of the record."""

from cluster import MEMBERS
from labels import timestamp
from sequence_oracle import Oracle

EPOCH = 1_800_000_000
PAUSE = 8


def oracle(actions, roles=(), said="idle", elected=(), delays=(), system="etcd", logged=()):
    """n1 leads at first. At 50 s, each running member logs `said`, unless that is None.

    `logged` has the time, the member and the text of further lines.
    """
    runs = {member: [{"started": EPOCH}] for member in MEMBERS}
    lines = {member: [(EPOCH, "starting")] for member in MEMBERS}
    for offset, member, text in logged:
        lines[member].append((EPOCH + offset, text))
    done = []
    for offset, kind, member in actions:
        time = EPOCH + offset
        done.append({"kind": kind, "targets": member.split(), "start": time,
                     "end": time + PAUSE * (kind == "pause")})
        if kind == "start":
            runs[member].append({"started": time})
            lines[member].append((time, "starting"))
        elif kind == "kill":
            runs[member][-1].update(killed=time, exited=time)
        elif kind in ("stop", "remove"):
            runs[member][-1].update(stopped=time, exited=time)
            lines[member].append((time, "received signal"))
    for member in MEMBERS:
        if said and "exited" not in runs[member][-1]:
            lines[member].append((EPOCH + 50, said))
    return Oracle({"system": system, "actions": done, "runs": runs, "end": EPOCH + 60,
                   "aliases": {member: [f"id-{member}"] for member in MEMBERS},
                   "delays": [(EPOCH + time, EPOCH + time + 0.2) for time in delays],
                   "logged_elections": [{"time": EPOCH + time, "member": member} for time, member in elected],
                   "observations": [{"time": EPOCH + time, "member": member, "role": role}
                                    for time, member, role in ((1, "n1", "leader"), *roles)]}, lines)


def at(time):
    return time and timestamp(EPOCH + time)


def absence(member, start, end, cause="unknown"):
    return "absences", {"member": member, "start": at(start), "end": at(end), "cause": cause}


def link(source, peer, start, end=None, last_logged=None, **fields):
    return {"from": source, "to": peer, "start": at(start), "end": at(end), "last_logged": at(last_logged), **fields}


def warning(kind, member, time=15):
    return "warnings", {"kind": kind, "member": member, "first": at(time), "last": at(time)}


def incident(start, end, cause="unknown", excluded=(), **fields):
    return "incidents", {"start": at(start), "end": at(end), "old_leader": "n1", "new_leader": "n2", "cause": cause,
                         "ruled_out": [{"causes": excluded}], "observations": [], **fields}
