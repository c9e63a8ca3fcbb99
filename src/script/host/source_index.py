# SPDX-License-Identifier: GPL-3.0-or-later
"""Parses the user's source, and indexes its syntax tree. It uses _ast, because importing ast takes as long as the
rest of the start-up."""

from __future__ import annotations

import _ast

from problems import FILE_NAME, Problem

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any

ast: Any = _ast


def walk(root: Any) -> list[Any]:
    """Returns a node and all its descendants, parents first."""
    nodes = [root]
    base = ast.AST
    for node in nodes:
        for field in node._fields:
            child = getattr(node, field, None)
            if type(child) is list:
                nodes += [item for item in child if isinstance(item, base)]
            elif isinstance(child, base) and child._fields:
                nodes.append(child)
    return nodes


def last_name(node: Any) -> str | None:
    """Returns "x" for the expressions `x` and `anything.x`."""
    return getattr(node, 'id', None) or getattr(node, 'attr', None)


def dotted_name(node: Any) -> str | None:
    """Returns the text of an expression like `self.disk.term`."""
    if type(node) is ast.Attribute:
        owner = dotted_name(node.value)
        return owner and f'{owner}.{node.attr}'
    return getattr(node, 'id', None)


def parse(text: str) -> Any:
    return compile(text, FILE_NAME, 'exec', ast.PyCF_ONLY_AST, dont_inherit=True)


class SourceIndex:
    """The text and the syntax tree. Read what you need from the tree before instrument() rewrites it."""

    def __init__(self, text: str) -> None:
        self.text = text.removeprefix('\ufeff').replace('\r\n', '\n').replace('\r', '\n')
        if '\0' in self.text:
            raise Problem('The file contains a NUL character. Save it as UTF-8.',
                          self.text.count('\n', 0, self.text.index('\0')) + 1)
        self.tree = parse(self.text)
        self._by_type: dict[str, list[Any]] = {}
        # For each line, the first line of the innermost statement that covers it.
        self.statement_lines: dict[int, int] = {}
        for node in walk(self.tree):
            self._by_type.setdefault(type(node).__name__, []).append(node)
            if isinstance(node, (ast.stmt, ast.ExceptHandler)):
                self.statement_lines.update(dict.fromkeys(range(node.lineno, node.end_lineno + 1), node.lineno))
            elif type(node).__name__ == 'match_case':
                self.statement_lines[node.pattern.lineno] = node.pattern.lineno

    def nodes(self, *type_names: str) -> list[Any]:
        return [node for name in type_names for node in self._by_type.get(name, ())]

    def calls(self, *names: str) -> list[Any]:
        return [call for call in self.nodes('Call') if last_name(call.func) in names]

    def api_calls(self, *names: str) -> list[Any]:
        """Returns the calls of Elector's methods. A name that the program defines itself is its own."""
        def is_ours(call: Any) -> bool:
            owner = getattr(call.func, 'value', None)
            if type(owner) is ast.Call and last_name(owner.func) == 'super':
                return True
            return last_name(call.func) not in (functions if owner is None else members)

        functions = {node.name for node in self.nodes('FunctionDef')}
        members = {last_name(target) for target, _ in self.assignments() if type(target) is ast.Attribute}
        for statement in (statement for node in self.nodes('ClassDef') for statement in node.body):
            members |= {getattr(statement, 'name', None), *map(last_name, getattr(statement, 'targets', ()))}
        return [call for call in self.calls(*names) if is_ours(call)]

    def assignments(self) -> list[tuple[Any, Any]]:
        """Returns each target with its value. `a, b = x, y` counts as two assignments."""
        pairs = [(target, node.value) for node in self.nodes('Assign') for target in node.targets]
        pairs += [(node.target, node.value) for node in self.nodes('AnnAssign', 'NamedExpr')]
        for target, value in pairs:
            if type(target) is ast.Tuple and type(value) is ast.Tuple:
                pairs += zip(target.elts, value.elts)
        return pairs

    def strings(self) -> list[str]:
        return [node.value for node in self.nodes('Constant') if type(node.value) is str]

    def line_of_definition(self, name: str) -> int:
        """Returns the first line that defines or assigns a name, or 0."""
        lines = [node.lineno for node in self.nodes('ClassDef', 'FunctionDef') if node.name == name]
        lines += [node.lineno for node in self.nodes('Name') if node.id == name and type(node.ctx) is ast.Store]
        return min(lines, default=0)

    def last_line_with(self, attribute: str, executed: list[int]) -> int:
        """Returns the last of the executed lines that assigns an attribute, else the last that mentions it, or 0."""
        uses = [node for node in self.nodes('Attribute') if node.attr == attribute]
        for nodes in ([node for node in uses if type(node.ctx) is ast.Store], uses):
            lines = {self.statement_lines[node.lineno] for node in nodes}
            for line in reversed(executed):
                if line in lines:
                    return line
        return 0
