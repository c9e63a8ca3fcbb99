# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes the truth of a recording as labels.json, for tools that score labelled logs, and as scenes.txt, for people."""

import json
from datetime import datetime, timezone

import truth
import writer
from faults import FAULTS
from network import CUTS
from systems import SYSTEMS

ANY_CAUSE = ["unknown", "disruptive-member", *sorted({fault.cause for fault in FAULTS.values() if fault.cause})]
NEEDS_NO_REMEDY = ("shutdown", "transfer", "priority")


def timestamp(seconds, dated=True):
    text = datetime.fromtimestamp(seconds, timezone.utc).isoformat(timespec="milliseconds").removesuffix("+00:00")
    return f"{text}Z" if dated else text.partition("T")[2]


def incident(recording, loss, undecidable):
    dated = SYSTEMS[recording["system"]].dated_logs
    causes = truth.accepted_causes(recording, loss) + ["unknown"] * (loss.cause in undecidable)
    label = {"from": timestamp(loss.earliest, dated), "to": timestamp(loss.latest, dated),
             "causes": causes if loss.cause else ANY_CAUSE,
             "old_leader": truth.names(recording, [loss.old_leader]),
             "new_leader": truth.names(recording, loss.new_leaders)}
    if loss.cause in NEEDS_NO_REMEDY:
        label["forbidden_settings"] = ["."]
    if loss.cause:
        fault = recording["faults"][loss.fault]
        label["note"] = f"{fault['kind']} {' '.join(fault['targets'])} for {fault['duration']} s"
    else:
        label.update(optional=True, note="observed, but no fault explains it")
    if loss.brief:
        label.update(note="the winner logged this tenure, but it was too brief to be observed")
    if not truth.must_be_reported(recording, loss):
        label["optional"] = True
    return label


def setup(recording):
    """Some systems elect more than once while they are initialized, before the observer starts."""
    dated = SYSTEMS[recording["system"]].dated_logs
    return {"from": None, "to": timestamp(recording["observations"][0]["time"], dated), "causes": ANY_CAUSE,
            "optional": True, "note": "the cluster is being initialized"}


def scenes(recording, losses):
    events = [(seen["time"], f"  -> {seen['member']}: {seen['role']}" + (f", term {seen['term']}" * bool(seen["term"])))
              for seen in recording["observations"]]
    for index, fault in enumerate(recording["faults"]):
        changes = [f"{loss.old_leader} to "
                   f"{loss.new_leaders[0]} ({loss.cause or 'unexplained'}{', brief' * loss.brief})"
                   for loss in losses if loss.fault == index]
        events += [(fault["start"], f"{fault['kind']} {' '.join(fault['targets'])}"), (fault["end"], "undo"),
                   (fault["settled"], f"result: {', '.join(changes) or 'no leader change'}\n")]
    lines = [f"{recording['version']} {' '.join(recording['settings'])}", "UTC, one clock. ->: what polling saw", ""]
    return "\n".join(lines + [f"{timestamp(time, dated=False)} {text}" for time, text in sorted(events)])


def write_set(folder, recording, logs, undecidable):
    incidents = [setup(recording)] if SYSTEMS[recording["system"]].elects_during_setup else []
    incidents += [incident(recording, loss, undecidable) for loss in truth.losses(recording)]
    content = {"source": "fault script", "complete": True, "args": logs, "clock_shifts": [], "warnings": [],
               "forbidden_settings": [], "incidents": incidents}
    folder.mkdir(exist_ok=True)
    (folder / "labels.json").write_text(json.dumps(content, indent=1) + "\n")


def client_events(client):
    for start, end in writer.gaps(client):
        lost = sum(not write["kept"] and start < write["acknowledged"] < end for write in client["writes"])
        yield start, (f"  write gap of {end - start:.1f} s, until "
                      + ("the end" if end == client["end"] else timestamp(end, dated=False))
                      + f" ({lost} acknowledged writes were lost)" * bool(lost))


def sequence(recording):
    """Returns the lines that say what a sequence did, who led, and when no write was kept."""
    events = [(recording["end"], "the recording ends")]
    for action in recording["actions"]:
        text = f"{action['kind']} {' '.join(action['targets'])}"
        if (duration := action["end"] - action["start"]) >= 0.5:
            text += f" ({duration:.1f} s)"
        events.append((action["start"], text + (f", failed: {action['error']}" if "error" in action else "")))
    for process, runs in recording["runs"].items():
        events += [(run["exited"], f"  {process} exits by itself")
                   for run in runs if set(run) == {"started", "exited"}]
    if "client" in recording:
        events += client_events(recording["client"])
    leaders = set()
    for seen in recording["observations"]:
        member, leads = seen["member"], seen["role"] == "leader"
        if leads != (member in leaders):
            leaders ^= {member}
            events.append((seen["time"], f"  {member} leads" if leads else f"  {member} is {seen['role']}"))
    down = [process for process, runs in recording["runs"].items() if "exited" in runs[-1]]
    heals = [action["start"] for action in recording["actions"] if action["kind"] == "heal"]
    lasting = [f"{action['kind']} {' '.join(action['targets'])}" for action in recording["actions"]
               if action["kind"] in CUTS and action["start"] > max(heals, default=0)]
    title = recording.get("case") or f"seed {recording['seed']}"
    return [" ".join([f"{recording['version']}, {title}", *recording["settings"]]),
            *(f"{timestamp(time, dated=False)} {text}" for time, text in sorted(events)),
            f"leader: {' '.join(sorted(leaders)) or 'none'}; down: {' '.join(down) or 'none'}"
            + f"; never healed: {', '.join(lasting)}" * bool(lasting)]


def write(folder, recording):
    """A system with further logs gets a second set, which passes all of them."""
    if "actions" in recording:
        (folder / "scenes.txt").write_text("\n".join(sequence(recording)) + "\n")
        return
    system = SYSTEMS[recording["system"]]
    (folder / "scenes.txt").write_text(scenes(recording, truth.losses(recording)))
    write_set(folder, recording, system.member_logs, system.undecidable)
    if system.all_logs() != system.member_logs:
        write_set(folder / "all-layers", recording, [f"../{name}" for name in system.all_logs()], ())
