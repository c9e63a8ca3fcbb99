# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the time of each line of a recorded log, independently of Elector. All recordings are in UTC."""

import re
from datetime import datetime, timezone
from typing import NamedTuple

CLOCK = r"(?P<clock>\d\d:\d\d:\d\d(?:[.,]\d+)?)"
STAMPS = [(re.compile(pattern + CLOCK), layout) for pattern, layout in (
    (r'(?:\{.*?"(?:ts|\$date|@timestamp)":")?(?P<day>\d{4}-\d\d-\d\d)[T ]', "%Y-%m-%d"),
    (r"\[(?P<day>\d{4}-\d\d-\d\d) ", "%Y-%m-%d"),
    (r"raft(?P<day>\d{4}/\d\d/\d\d) ", "%Y/%m/%d"),
    (r"\d+:\w (?P<day>\d\d \w{3} \d{4}) ", "%d %b %Y"),
    (r"[IWEF](?P<day>\d{4}) ", "%m%d"),
)]


class Line(NamedTuple):
    time: float
    text: str


def own_time(text, year):
    for pattern, layout in STAMPS:
        if found := pattern.match(text):
            day = datetime.strptime(found["day"], layout).replace(tzinfo=timezone.utc)
            hours, minutes, seconds = found["clock"].replace(",", ".").split(":")
            midnight = (day if "%Y" in layout else day.replace(year=year)).timestamp()
            return midnight + 3600 * int(hours) + 60 * int(minutes) + float(seconds)
    return None


def read(path, year):
    """A line without a time, as in a stack trace, gets that of the line before it. Times never decrease."""
    texts = path.read_text().splitlines()
    times = [own_time(text, year) for text in texts]
    latest = next(filter(None, times), None)
    if latest is None:
        raise RuntimeError(f"{path}: no line has a known timestamp")
    lines = []
    for time, text in zip(times, texts):
        latest = max(latest, time or latest)
        lines.append(Line(latest, text))
    return lines
