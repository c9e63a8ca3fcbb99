# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the comments that explain statements and parameters."""

from __future__ import annotations

from problems import shorten
from source_index import SourceIndex

_LENGTH_MAX = 300


class Comments:
    def __init__(self, index: SourceIndex) -> None:
        self._index = index
        self._trailing: dict[int, str] = {}
        self._alone: dict[int, str] = {}
        self._columns: dict[int, int] = {}

        # The columns of the syntax tree count bytes.
        strings: dict[int, list[Span]] = {}
        for node in index.nodes('Constant', 'JoinedStr'):
            if isinstance(getattr(node, 'value', ''), (str, bytes)):
                span = (node.lineno, node.col_offset), (node.end_lineno, node.end_col_offset)
                for number in range(node.lineno, node.end_lineno + 1):
                    strings.setdefault(number, []).append(span)

        for number, line in enumerate(index.text.encode().split(b'\n'), 1):
            column = line.find(b'#')
            while column >= 0 and any(start <= (number, column) < end for start, end in strings.get(number, ())):
                column = line.find(b'#', column + 1)
            if column >= 0:
                self._columns[number] = column
                found = self._trailing if line[:column].strip() else self._alone
                found[number] = ' '.join(line[column:].decode().lstrip('#').split())

    def _above(self, line: int) -> str:
        first = line
        while first - 1 in self._alone:
            first -= 1
        return ' '.join(filter(None, (self._alone[number] for number in range(first, line))))

    def split(self, number: int, line: bytes) -> tuple[bytes, str]:
        """Returns the code of a line, and the comment beside that code."""
        return line[:self._columns.get(number)], self._trailing.get(number, '')

    def of_parameter(self, line: int) -> str:
        return shorten(self._trailing.get(line) or self._above(line), _LENGTH_MAX)

    def sentences(self) -> dict[str, str]:
        """Returns the full sentences by the line of their statement. One beside it wins over one above it."""
        statements = self._index.statement_lines
        candidates = [(line, self._above(line)) for line in set(statements.values()) if line - 1 in self._alone]
        candidates += [(statements[line], text) for line, text in self._trailing.items() if line in statements]
        found = {line: text for line, text in candidates if _is_sentence(text)}
        return {str(line): shorten(found[line], _LENGTH_MAX) for line in sorted(found)}


Span = tuple[tuple[int, int], tuple[int, int]]


def _is_sentence(text: str) -> bool:
    return text[:1].isalnum() and not text[0].islower() and text.rstrip('"\')”').endswith(('.', '!', '?', '。'))
