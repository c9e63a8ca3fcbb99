# SPDX-License-Identifier: GPL-3.0-or-later
"""The error that the host raises for a mistake in the user's program, and helpers for its English-only text."""

from __future__ import annotations

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Iterable

# The file name and the module name under which the user's source runs.
FILE_NAME = '<algorithm>'
MODULE_NAME = 'algorithm'


class Problem(BaseException):
    """A mistake, with its cure. It is no Exception, so that the program's own handlers do not hide it."""

    def __init__(self, text: str, line: int = 0, column: int = 0) -> None:
        super().__init__(text)
        self.text = text
        self.line = line
        self.column = column


class Limit(Problem):
    """The program exceeds one of Elector's limits, which a correct program may do too."""


def shorten(text: str, limit: int) -> str:
    text = text.replace('\0', '\\x00')
    return text if len(text) <= limit else text[:limit - 1] + '…'


def without_addresses(text: str) -> str:
    """Removes memory addresses, which differ from one process to the next."""
    first, *rest = text.split(' at 0x')
    for part in rest:
        tail = part.lstrip('0123456789abcdef')
        first += tail if len(part) - len(tail) >= 6 else ' at 0x' + part
    return first


def show(value: object) -> str:
    """Returns a short repr() of any value."""
    try:
        return shorten(without_addresses(repr(value)), 80)
    except (Exception, Problem):
        return f'<{type(value).__name__}>'


def join_names(names: Iterable[str]) -> str:
    quoted = [f'`{name}`' for name in names]
    return ' and '.join(filter(None, [', '.join(quoted[:-1]), *quoted[-1:]]))


def _edit_distance(first: str, second: str) -> int:
    """Counts insertions, deletions, substitutions and swaps of neighbours."""
    before: list[int] = []
    above = list(range(len(second) + 1))
    for i, a in enumerate(first, 1):
        row = [i]
        for j, b in enumerate(second, 1):
            row.append(min(above[j] + 1, row[-1] + 1, above[j - 1] + (a != b)))
            if i > 1 and j > 1 and a == second[j - 2] and b == first[i - 2]:
                row[j] = min(row[j], before[j - 2] + 1)
        before, above = above, row
    return above[-1]


def closest(word: str, candidates: Iterable[str]) -> str | None:
    """Returns the candidate that word is probably a misspelling of."""
    word = word.lower()[:60]
    ranked = []
    for candidate in candidates:
        other = candidate.lower()[:60]
        distance = _edit_distance(word, other)
        is_prefix = min(len(word), len(other)) > 1 and (word.startswith(other) or other.startswith(word))
        if distance <= len(word) // 3 or is_prefix:
            ranked.append((distance, candidate))
    return min(ranked)[1] if ranked else None
