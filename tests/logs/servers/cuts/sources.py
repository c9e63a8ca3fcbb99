# SPDX-License-Identifier: GPL-3.0-or-later
"""Complete logs with their truth: a recording (record.json), or a set labelled from its fault script (labels.json)."""

import json
import math
import re
from dataclasses import dataclass, field
from datetime import datetime, timezone

import scorer
import truth
from cuts import lines
from faults import FAULTS
from systems import SYSTEMS

UNDATED_YEAR = 2000


@dataclass
class Change:
    """One loss of the leader. None for a list of names or causes accepts any."""

    earliest: float  # The earliest start that a diagnosis may give it.
    began: float  # The leader was acting until this time, at the latest.
    evident: float  # By this time, running members had noticed.
    settled: float  # By this time, every member knew the successor.
    causes: list | None
    old_leader: list | None
    new_leader: list | None
    longest: float = math.inf  # No leader was missing for longer than this.
    optional: bool = False
    apparent: bool = False  # The leader stayed; only a member that was cut off lost it.
    keeps_lock: bool = False  # Only the database was down. Without the holder's own log, the leader did not change.
    forbidden_settings: list = field(default_factory=list)
    note: str = ""


@dataclass
class Source:
    name: str
    system: str
    logs: dict  # The lines of each file.
    changes: list
    year: int
    members: dict  # The other names of each member.
    stores: tuple = ()  # The lower layers. Each is a single process, whose leader never changes.
    forbidden_settings: list = field(default_factory=list)
    heartbeat_ms: int = 100
    observed_from: float = -math.inf

    def seconds(self, text):
        """Converts a time of a label or a diagnosis, which may lack the year or the date."""
        if text and "T" not in text:
            first = min(log[0].time for log in self.logs.values())
            text = f"{datetime.fromtimestamp(first, timezone.utc):%Y-%m-%d}T{text}"
        return scorer.seconds(text, self.year)


def recorded_change(recording, loss):
    system = SYSTEMS[recording["system"]]
    change = Change(loss.earliest, loss.earliest, loss.latest, loss.latest + system.quiet_period, None,
                    [loss.old_leader], loss.new_leaders, optional=loss.brief or not loss.cause, note="unexplained")
    if loss.fault is not None:
        fault = recording["faults"][loss.fault]
        # A member that is cut off loses its leader when the fault begins, even if the others do so only later.
        change.earliest = fault["start"] - system.timeout
        change.began = loss.earliest + system.timeout
        change.evident = min(loss.latest, change.began + system.durations[0])
        change.settled = max(fault["settled"], loss.latest)
    change.longest = loss.latest - change.earliest
    if loss.cause:
        change.causes = truth.accepted_causes(recording, loss)
        if loss.cause == "quorum-loss" and loss.old_leader in fault["targets"]:  # It was killed with the majority.
            change.causes.append("crash")
        change.keeps_lock = fault["kind"] == "kill-database" and loss.new_leaders == [loss.old_leader]
        change.note = f"{fault['kind']} {' '.join(fault['targets'])}"
    return change


def from_recording(folder):
    recording = json.loads((folder / "record.json").read_text())
    system = SYSTEMS[recording["system"]]
    observed_from = recording["observations"][0]["time"]
    year = datetime.fromtimestamp(observed_from, timezone.utc).year
    changes = [recorded_change(recording, loss) for loss in truth.losses(recording)]
    changes += [Change(fault["start"] - system.timeout, fault["start"], fault["end"], fault["settled"], [],
                       [fault["leader_before"]], [], optional=True, apparent=True,
                       note=f"{fault['kind']} {' '.join(fault['targets'])}")
                for fault in recording["faults"] if FAULTS[fault["kind"]].cause is None]
    first = truth.tenures(recording["observations"])[0]
    known = first.start + system.quiet_period
    changes.append(Change(-math.inf, -math.inf, known, known, [], [], [first.leader], optional=True,
                          note="first election"))
    return Source(folder.name, recording["system"].partition("-")[0],
                  {name: lines.read(folder / name, year) for name in system.all_logs()},
                  sorted(changes, key=lambda change: change.began), year, recording["aliases"], system.lower_layers,
                  ["pre-?vote"] if recording["pre_vote"] else [], observed_from=observed_from)


def from_labels(folder, labels):
    """A label has one window, which holds the loss and the election. The next label bounds the recovery."""
    dated = re.match(r"\d{4}(?=-)", labels["incidents"][-1]["to"])
    year = int(dated[0]) if dated else UNDATED_YEAR
    source = Source(folder.name, folder.name.partition("-")[0],
                    {name: lines.read(folder / name, year) for name in labels["args"]}, [], year, {},
                    forbidden_settings=labels["forbidden_settings"], heartbeat_ms=labels.get("heartbeat_ms", 100))
    ends = [source.seconds(label["to"]) for label in labels["incidents"]]
    for label, end, following in zip(labels["incidents"], ends, [*ends[1:], math.inf]):
        leaders = [list(filter(None, label.get(key, []))) or None for key in ("old_leader", "new_leader")]
        for names in filter(None, leaders):
            source.members.setdefault(names[0], names[1:])
        start = source.seconds(label["from"]) or -math.inf
        source.changes.append(Change(start, start, end, max(end, following), label["causes"],
                                     *(names and [name for name in names if name in source.members]
                                       for names in leaders),
                                     longest=end - start, optional=label.get("optional", False),
                                     note=label.get("note", ""),
                                     forbidden_settings=label.get("forbidden_settings", [])))
    return source


def find(folders):
    """Returns the recordings below `folders`, and the complete sets that were labelled from a fault script."""
    sources = []
    for root in folders:
        recordings = sorted(path.parent for path in root.rglob("record.json"))
        found = [from_recording(folder) for folder in recordings]
        for path in sorted(root.rglob("labels.json")):
            labels = json.loads(path.read_text())
            plain = all(re.fullmatch(r"\w+\.log", name) for name in labels["args"]) and not labels["clock_shifts"]
            if (labels["source"] == "fault script" and labels["complete"] and labels["incidents"] and plain
                    and path.parent not in recordings):
                found.append(from_labels(path.parent, labels))
        if not found:
            raise RuntimeError(f"{root} has no recording, and no complete set that was labelled from a fault script")
        sources += found
    names = [source.name for source in sources]
    if repeated := [name for name in names if names.count(name) > 1]:
        raise RuntimeError(f"two folders are called {repeated[0]}")
    return sources
