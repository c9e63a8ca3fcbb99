# SPDX-License-Identifier: GPL-3.0-or-later
"""Rewrites the syntax tree, so that the program reports its lines, orders its sets and accepts parameters, and so that
no annotation can fail.

The rewritten code calls functions that environment.py puts among its built-ins. Their names are not identifiers, so
they cannot collide with the user's, and classes do not mangle them.
"""

from __future__ import annotations

from problems import FILE_NAME, Problem
from source_index import SourceIndex, ast

TYPE_CHECKING = False
if TYPE_CHECKING:
    from types import CodeType
    from typing import Any

    from parameters import Parameter

ANNOTATION_HOOK = '<annotation>'
LINE_HOOK = '<line>'
ORDER_HOOK = '<ordered>'
PARAMETER_HOOK = '<parameter>'

_DATACLASS_MARKERS = ('ClassVar', 'InitVar', 'KW_ONLY')
_SET_OPERATORS = (ast.Sub, ast.BitAnd, ast.BitOr, ast.BitXor)


def position_of(node: Any) -> dict[str, int]:
    return {'lineno': node.lineno, 'col_offset': node.col_offset, 'end_lineno': node.lineno,
            'end_col_offset': node.col_offset}


def call_hook(hook: str, model: Any, *arguments: Any) -> Any:
    at = position_of(model)
    nodes = [item if isinstance(item, ast.AST) else ast.Constant(item, **at) for item in arguments]
    return ast.Call(ast.Name(hook, ast.Load(), **at), nodes, [], **at)


def _report(model: Any) -> Any:
    """probe_points.py may have given the statement other arguments for the hook."""
    return ast.Expr(call_hook(LINE_HOOK, model, *getattr(model, 'probe', (model.lineno,))), **position_of(model))


def _may_be_builtin_set(node: Any) -> bool:
    """Operators count, because those of dict views return built-in sets."""
    if type(node) is ast.BinOp:
        return type(node.op) in _SET_OPERATORS and ast.Constant not in (type(node.left), type(node.right))
    return type(node) in (ast.Set, ast.SetComp)


def is_docstring(statement: Any) -> bool:
    return type(statement) is ast.Expr and type(statement.value) is ast.Constant and type(statement.value.value) is str


def _rewrite(node: Any, is_counted: bool) -> Any:
    """is_counted is true inside functions and loops. Other statements run only once, when the module loads."""
    kind = type(node)
    is_counted = is_counted or kind in (ast.FunctionDef, ast.For, ast.While)
    for field in node._fields:
        child = getattr(node, field, None)
        if type(child) is list:
            items = []
            for item in child:
                if is_counted and isinstance(item, ast.stmt) and not (kind is ast.FunctionDef and is_docstring(item)):
                    items.append(_report(item))
                items.append(_rewrite(item, is_counted) if isinstance(item, ast.AST) else item)
            setattr(node, field, items)
        elif isinstance(child, ast.AST) and child._fields and field not in ('annotation', 'returns', 'pattern'):
            setattr(node, field, _rewrite(child, is_counted))

    if kind is ast.comprehension:
        node.ifs.insert(0, call_hook(LINE_HOOK, node.iter, 0))
    elif kind is ast.ExceptHandler and is_counted:
        node.body.insert(0, _report(node))
    elif kind.__name__ == 'match_case' and is_counted:
        node.body.insert(0, _report(node.pattern))
    elif _may_be_builtin_set(node):
        return call_hook(ORDER_HOOK, node, node)
    return node


def _guard_annotations(index: SourceIndex) -> None:
    """Python 3.9 cannot evaluate `int | None`, and before 3.14 a method cannot name its own class. So that a program
    loads on every version, an annotation that fails is replaced by its text.

    This also takes the place of `from __future__ import annotations`, which makes them all text. Before 3.15, a
    dataclass does not recognize the text "typing.ClassVar[int]", because `typing` is a copy of the module here."""
    futures = [alias for node in index.nodes('ImportFrom') for alias in node.names
               if node.module == '__future__' and alias.name == 'annotations']
    for alias in futures:
        alias.name, alias.asname = 'division', alias.asname or alias.name  # This feature has no effect.
    lines = index.text.encode(errors='replace').split(b'\n')
    for owner in index.nodes('arg', 'AnnAssign', 'FunctionDef'):
        field = 'returns' if type(owner) is ast.FunctionDef else 'annotation'
        node = getattr(owner, field)
        if node is None or type(node) is ast.Constant:
            continue
        *first, last = lines[node.lineno - 1:node.end_lineno]
        text = b' '.join([*first, last[:node.end_col_offset]])[node.col_offset:]
        replacement = ast.Constant(text.decode(errors='replace'), **position_of(node))
        head = node.value if type(node) is ast.Subscript else node
        is_marker = type(head) is ast.Attribute and head.attr in _DATACLASS_MARKERS
        if is_marker or not (futures or type(node) is ast.Starred):
            no_arguments = ast.arguments([], [], None, [], [], None, [])
            function = ast.Lambda(no_arguments, head if is_marker else node, **position_of(node))
            replacement = call_hook(ANNOTATION_HOOK, node, function, replacement)
        setattr(owner, field, replacement)


def find_reported_lines(function: Any) -> set[int]:
    """Returns the lines that a function can report, once it has been rewritten."""
    lines = set()
    blocks = [function]
    while blocks:
        block = blocks.pop()
        if type(block) is ast.Expr and getattr(getattr(block.value, 'func', None), 'id', None) == LINE_HOOK:
            lines.add(block.lineno)
        for field in ('body', 'orelse', 'finalbody', 'handlers', 'cases'):
            blocks.extend(getattr(block, field, ()))
    return lines


def instrument(index: SourceIndex, parameters: list[Parameter]) -> CodeType:
    """Rewrites index.tree in place, and compiles it."""
    for function in index.nodes('AsyncFunctionDef'):
        raise Problem(f'`{function.name}` cannot be `async`. Write `def`, and use `self.after` to wait.',
                      function.lineno)
    tree = _rewrite(index.tree, False)
    _guard_annotations(index)
    originals = [parameter.statement.value for parameter in parameters]
    for parameter, value in zip(parameters, originals):
        parameter.statement.value = call_hook(PARAMETER_HOOK, value, parameter.name, value)
    code: CodeType = compile(tree, FILE_NAME, 'exec', dont_inherit=True)
    for parameter, value in zip(parameters, originals):
        parameter.statement.value = value
    return code
