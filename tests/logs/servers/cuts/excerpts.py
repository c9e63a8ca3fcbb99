# SPDX-License-Identifier: GPL-3.0-or-later
"""Cuts logs as people do before they post them: by time, by length, by member, with grep, and through a viewer."""

import itertools
import random
import re
import string
from dataclasses import dataclass
from datetime import datetime, timezone

SEARCHES = ("leader", "elect", "leader|elect", "leader|term|vote", "error|warn", "error|fail|fatal",
            "timeout|timed out", "raft", "heartbeat", "lease|lock", "primary|master", "promot|demot|failover|switch",
            "became|transition|state", "connect|refused", "start|stop|shut|signal|leader", "repl|election",
            "leading|following|looking", "warn|error|leader|primary|master")
NOISE = ("info", "no action|connection (accepted|ended)", "warn|error", "connect|heartbeat")
MERGED = "all.log"
TAILS = (5, 10, 20, 30, 50, 100, 200)

# What log viewers and shippers put before a line. Elector has no wrapper for most of these.
PREFIXES = ("{word} ", "[{word}] ", "{word}/{hex}: ", "{number}\t", "{word}.{word}[{pid}] | ", "<{word}:{hex}> ",
            "{word}={hex} {word}={pid} ", "{time:%d.%m.%Y %H:%M:%S} {word} ", "{time:%Y-%m-%d @ %H:%M:%S}\t",
            "{time:%m/%d/%Y %I:%M:%S %p} {word} ", "    ")
MEMBER_PREFIXES = ("{member} ", "[{member}] ", "{member}: ", "{member}\t{word}\t", "{word}/{member} | ")


@dataclass
class Excerpt:
    name: str  # SOURCE/SEED/NUMBER, from which cut() makes it again.
    source: object
    steps: list  # How it was cut, in words.
    kept: dict  # The lines that are left of each file.
    files: dict  # The text that Elector reads.

    @property
    def first(self):
        return min(log[0].time for log in self.kept.values())

    @property
    def last(self):
        return max(log[-1].time for log in self.kept.values())

    def is_intact(self, member, start, end):
        """Returns whether `member` logged between the two times, and all those lines were kept."""
        def between(logs):
            return [line for name, log in logs.items() if writer(name) == member
                    for line in log if start <= line.time <= end]

        return between(self.kept) == between(self.source.logs) != []


def writer(file_name):
    return file_name.partition(".")[0]


def clock(seconds):
    return f"{datetime.fromtimestamp(seconds, timezone.utc):%H:%M:%S.%f}"[:-3]


def keep(logs, condition):
    return {name: [line for line in log if condition(line)] for name, log in logs.items()}


def some_time(source, chance):
    """Most cuts that matter fall into an incident, however short it is."""
    first, last = min(log[0].time for log in source.logs.values()), max(log[-1].time for log in source.logs.values())
    if chance.random() < 0.5:
        change = chance.choice(source.changes)
        first, last = max(first, change.earliest), min(last, change.settled)
    return chance.uniform(first, last)


def by_time(source, logs, chance):
    since, until = sorted(some_time(source, chance) for _ in range(2))
    if chance.random() < 0.5:  # Around one incident.
        change = chance.choice(source.changes[1:] or source.changes)
        length = change.evident - change.earliest
        since = change.began + chance.uniform(-1, 0.7) * length
        until = change.evident + chance.uniform(-0.5, 2) * length
    return chance.choice([
        (f"since {clock(since)}", keep(logs, lambda line: since <= line.time)),
        (f"until {clock(until)}", keep(logs, lambda line: line.time <= until)),
        *[(f"from {clock(since)} to {clock(until)}", keep(logs, lambda line: since <= line.time <= until))] * 3])


def by_member(source, logs, chance):
    writers = sorted({writer(name) for name in logs} - set(source.stores))
    chosen = chance.sample(writers, chance.choice([1, 1, max(1, len(writers) - 1)]))
    kept = {name: log for name, log in logs.items() if writer(name) in chosen}
    if len(kept) > len(chosen) and chance.random() < 0.3:  # Only the first file of each member.
        kept = {name: log for name, log in kept.items() if name.count(".") == 1}
    return f"only {' '.join(kept)}", kept


def by_search(source, logs, chance):
    inverted = chance.random() < 0.15
    pattern = re.compile(chance.choice(NOISE if inverted else SEARCHES), re.IGNORECASE)
    return (f"grep -Ei{'v' * inverted} '{pattern.pattern}'",
            keep(logs, lambda line: bool(pattern.search(line.text)) != inverted))


def by_length(source, logs, chance):
    count = chance.choice(TAILS)
    return f"tail -n {count}", {name: log[-count:] for name, log in logs.items()}


def render(logs, chance):
    """Returns how the lines are presented, and the files."""
    def word():
        return "".join(chance.choices(string.ascii_lowercase, k=chance.randint(3, 9)))

    def text(entries, template):
        return "".join(template.format(**values, member=writer(name), file=name, number=number,
                                       time=datetime.fromtimestamp(line.time, timezone.utc)) + line.text + "\n"
                       for number, (name, line) in enumerate(entries, 1))

    values = {"word": word(), "hex": f"{chance.getrandbits(32):08x}", "pid": chance.randint(2, 30000)}
    entries = [(name, line) for name, log in logs.items() for line in log]
    style = chance.random()
    if style < 0.06:
        return ["in one file, as grep prints several"], {MERGED: text(entries, "{file}:")}
    if style < 0.12:
        template = chance.choice(MEMBER_PREFIXES)
        return [f"merged by time, with the prefix {template!r}"], {
            MERGED: text(sorted(entries, key=lambda entry: entry[1].time), template)}
    template = chance.choice(PREFIXES + MEMBER_PREFIXES) if style < 0.45 else ""
    return [f"with the prefix {template!r}"] * bool(template), {
        name: text([(name, line) for line in log], template) for name, log in logs.items()}


def cut(source, seed, number):
    """Returns an excerpt, or None if the cuts left nothing of the members' logs, or everything."""
    name = f"{source.name}/{seed}/{number}"
    chance = random.Random(name)
    logs, steps = source.logs, []
    for method, probability in ((by_time, 0.8), (by_member, 0.5), (by_search, 0.35), (by_length, 0.25)):
        if chance.random() < probability:
            step, logs = method(source, logs, chance)
            steps.append(step)
    logs = {file: log for file, log in logs.items() if log}
    if logs == source.logs or sum(len(log) for file, log in logs.items() if writer(file) not in source.stores) < 2:
        return None
    presentation, files = render(logs, chance)
    return Excerpt(name, source, steps + presentation, logs, files)


def generate(sources, seed):
    """Yields excerpts from each system in turn. No two have the same lines, whatever their prefixes."""
    seen = set()

    def of_system(system):
        repeats = 0
        for number in itertools.count():
            for source in (source for source in sources if source.system == system):
                excerpt = cut(source, seed, number)
                key = excerpt and hash(tuple((name, tuple(log)) for name, log in excerpt.kept.items()))
                repeats = repeats + 1 if not excerpt or key in seen else 0
                if repeats > 1000:
                    return
                if not repeats:
                    seen.add(key)
                    yield excerpt

    streams = [of_system(system) for system in sorted({source.system for source in sources})]
    return filter(None, itertools.chain.from_iterable(itertools.zip_longest(*streams)))
