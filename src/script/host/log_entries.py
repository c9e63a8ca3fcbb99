# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the terms of a program's log, whose entries may have several forms."""

from __future__ import annotations

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Sequence
    from typing import Any

_INTEGER_MAX = 2 ** 63 - 1  # The largest one that a reply can hold.
_TERM_MAX = 10_000_000  # ELECTOR_REPLY_TERM_MAX
_RUNS_MAX = 500  # ELECTOR_REPLY_RUNS_MAX


def to_count(value: object) -> int | None:
    """A count beyond Elector's limit is reported too. If it were left out, it would be read as 0."""
    if type(value) is not int or value < 0:
        return None
    return value if value < _INTEGER_MAX else _INTEGER_MAX


def _find_term(entry: Any) -> Any:
    """An entry is a term, or has one as its attribute `term`, under the key "term", or as its first item."""
    if type(entry) is int:
        return entry
    if isinstance(entry, dict):
        entry = entry.get('term')
    elif hasattr(entry, 'term'):
        entry = entry.term
    elif isinstance(entry, (list, tuple)) and entry:
        entry = entry[0]
    return entry


def get_term(entry: Any) -> int | None:
    """A number beyond the limit on terms is no term, but a value like a timestamp."""
    term = _find_term(entry)
    return term if type(term) is int and 0 <= term <= _TERM_MAX else None


def is_placeholder(entry: Any) -> bool:
    """Many programs begin their log with such an entry, so that indexes count from 1."""
    term = _find_term(entry)
    return entry is None or (type(term) is int and term in (0, -1))


def _list_runs(log: Sequence[Any]) -> list[list[int]] | None:
    """Returns [term, count] for each run of equal terms, or None if an entry has no term or there are too many."""
    runs: list[list[int]] = []
    run = [-1, 0]
    for entry in log:
        if type(entry) is not int or entry != run[0] or not runs:
            term = entry if type(entry) is int and 0 <= entry <= _TERM_MAX else get_term(entry)
            if term is None:
                return None
            if term != run[0]:
                run = [term, 0]
                runs.append(run)
        run[1] += 1
    return runs if len(runs) <= _RUNS_MAX else None


def describe_log(log: Sequence[Any]) -> dict[str, Any]:
    """Returns the members of a reply that describe a log. There are none if its last entry has no term."""
    if log and is_placeholder(log[0]):
        log = [0, *log[1:]]
    last_term = get_term(log[-1]) if log else 0
    if last_term is None:
        return {}
    members: dict[str, Any] = {'log_length': len(log), 'log_term': last_term}
    runs = _list_runs(log)
    if runs is not None:
        members['log_terms'] = runs
    return members
