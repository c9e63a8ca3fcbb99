# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads harmless.txt."""

import pathlib


def read():
    """Returns the reason for each key, by assignment."""
    reasons = {}
    for paragraph in (pathlib.Path(__file__).parent / "harmless.txt").read_text().strip().split("\n\n")[1:]:
        if paragraph.startswith("["):
            assignment = reasons.setdefault(paragraph.strip("[]"), {})
            continue
        keys, _, reason = paragraph.partition("\n    ")
        for key in keys.split("\n"):
            assert key not in assignment, key
            assignment[key] = reason
    return reasons
