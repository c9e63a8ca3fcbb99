# SPDX-License-Identifier: GPL-3.0-or-later
"""Records the lines and the output of the running program, and ends it when it exceeds its budget."""

from __future__ import annotations

from problems import Problem, shorten, without_addresses

_REMARKS_MAX = 100
_REMARK_LENGTH_MAX = 1000
_OUTPUT_MAX = 2 * _REMARKS_MAX * _REMARK_LENGTH_MAX

_lines: dict[int, None] = {}
_output: list[str] = []
_output_size = 0
_budget = 0
_remaining = 0


def begin(nodes: int) -> None:
    """Starts a step. The budget allows nested loops over all nodes."""
    global _budget, _remaining
    _budget = _remaining = 100_000 + 1000 * nodes
    _lines.clear()
    clear_output()


def clear_output() -> None:
    global _output_size
    _output_size = 0
    _output.clear()


def count_line(line: int) -> bool:
    """Runs before each statement, and with line 0 for each item of a comprehension."""
    global _remaining
    _lines[line] = None
    _remaining -= 1
    if _remaining < 0:
        raise Problem(f'This is still running after {_budget:,} lines. A handler cannot wait in a loop: return, and '
                      'continue in a message handler or with `self.after`.')
    return True


def write(text: str) -> int:
    global _output_size
    if _output_size < _OUTPUT_MAX:
        _output.append(str.__str__(text)[:_OUTPUT_MAX])
        _output_size += len(text)
    return len(text)


def print_remark(*values: object, sep: str | None = None, end: str | None = None, file: object = None,
                 flush: bool = False) -> None:
    write((' ' if sep is None else sep).join(map(str, values)) + ('\n' if end is None else end))


def executed_lines() -> list[int]:
    _lines.pop(0, None)
    return list(_lines)


def remarks() -> list[str]:
    if not _output:
        return []
    lines = [line for line in without_addresses(''.join(_output)).splitlines() if line.strip()]
    if len(lines) > _REMARKS_MAX:
        lines[_REMARKS_MAX - 1:] = ['(further output of this step is omitted)']
    return [shorten(line, _REMARK_LENGTH_MAX) for line in lines]
