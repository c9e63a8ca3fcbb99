# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the settings that a diagnosis recommends, and judges a repetition of the fault with them."""

from dataclasses import dataclass, field

import scorer
import truth


@dataclass(frozen=True)
class Trial:
    """Trials that differ only in the fault's duration are equal."""

    system: str
    base: tuple  # The settings of the recording.
    settings: tuple  # The recommended ones.
    kind: str
    cause: str | None
    duration: float = field(compare=False)

    def __str__(self):
        return f"{' '.join(self.base + self.settings)} against {self.kind} for {self.duration} s ({self.cause})"


def trials(recording, answer):
    pairs, _ = scorer.match(recording, answer)
    for loss, incident in pairs:
        if incident is None or loss.fault is None:
            continue
        fault = recording["faults"][loss.fault]
        for advice in incident.get("advice", []):
            if advice.get("settings"):
                yield Trial(recording["system"], tuple(recording["settings"]), tuple(advice["settings"]),
                            fault["kind"], loss.cause, fault["duration"])


def distinct(candidates):
    """Keeps one trial for each recommendation and kind of fault: the one with the longest fault."""
    return list(dict.fromkeys(sorted(candidates, key=lambda trial: -trial.duration)))


def survived(trial, recording):
    """Returns whether the leader stayed. Pre-vote cannot keep a leader that is cut off, only its successor."""
    losses = [loss for loss in truth.losses(recording) if loss.fault is not None]
    if trial.cause == "disruptive-member":
        return all(loss.cause in ("partition", "quorum-loss") for loss in losses)
    return not losses
