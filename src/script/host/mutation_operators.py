# SPDX-License-Identifier: GPL-3.0-or-later
"""Lists small changes to a program, for mutation/mutant.h. The program is parsed, but never run.

A change is a list of edits of the text, so that comments, layout and line numbers stay as they are. Only code inside
functions is changed: the constants at the top of a file are tuning, not logic.
"""

from __future__ import annotations

from explanation import explain
from source_index import SourceIndex, ast, dotted_name, last_name, walk

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Iterator
    from typing import Any

    Edit = tuple[int, int, str]  # The bytes from a start to an end, and what replaces them.
    Changes = Iterator[list[Edit]]

_SYMBOLS = {'Lt': '<', 'LtE': '<=', 'Gt': '>', 'GtE': '>=', 'Eq': '==', 'NotEq': '!=', 'Is': 'is', 'IsNot': 'is not',
            'In': 'in', 'NotIn': 'not in'}
_WEAKENED = {'<': ['<='], '<=': ['<'], '>': ['>='], '>=': ['>'], '==': ['>=', '<='], '!=': ['<', '>']}
_FLIPPED = {'<': '>', '<=': '>=', '>': '<', '>=': '<=', '==': '!=', '!=': '==', 'is': 'is not', 'is not': 'is',
            'in': 'not in', 'not in': 'in'}

# From the loosest binding to the tightest. Any other expression binds tighter still.
_PRECEDENCE = ['Yield', 'YieldFrom', 'NamedExpr', 'Lambda', 'IfExp', 'Or', 'And', 'Not', 'Compare', 'Add', 'BinOp',
               'UnaryOp']
_ATOM = len(_PRECEDENCE)
_SUM = _PRECEDENCE.index('Add')

_COLLECTIONS = {'Set': 'set', 'SetComp': 'set', 'set': 'set', 'Dict': 'dict', 'DictComp': 'dict', 'dict': 'dict',
                'fromkeys': 'dict', 'List': 'list', 'ListComp': 'list', 'list': 'list'}
_BOOT_METHODS = ('__init__', 'start')
_LOGS = ('self.disk.log', 'self.log')


def _kind(node: Any) -> str:
    return type(node).__name__


def _precedence(node: Any) -> int:
    operator = _kind(getattr(node, 'op', None)).replace('Sub', 'Add')
    return next((_PRECEDENCE.index(name) for name in (operator, _kind(node)) if name in _PRECEDENCE), _ATOM)


def _is_integer(node: Any) -> bool:
    return _kind(node) == 'Constant' and type(node.value) is int


def _is_call(node: Any, *names: str) -> bool:
    return _kind(node) == 'Call' and dotted_name(node.func) in names


def _collection_type(node: Any) -> str | None:
    return _COLLECTIONS.get(last_name(node.func) or '' if _kind(node) == 'Call' else _kind(node))


def _is_empty(collection: Any) -> bool:
    return not any(getattr(collection, field, None) for field in ('elts', 'keys', 'args', 'keywords', 'generators'))


def _is_own_value(node: Any) -> bool:
    """Whether an expression reads the node's state, and no local variable."""
    names = {inner.id for inner in walk(node) if _kind(inner) == 'Name'}
    return 'self' in names and names <= {'self', 'len'}


class Mutator:
    def __init__(self, index: SourceIndex) -> None:
        self._index = index
        self._data = index.text.encode()
        self._line_starts = [0, 0]
        for line in self._data.split(b'\n'):
            self._line_starts.append(self._line_starts[-1] + len(line) + 1)
        self._parents: dict[Any, Any] = {}
        self._functions: dict[Any, Any] = {}  # The innermost function around each node that may be changed.
        self._visit(index.tree)

    def _visit(self, root: Any) -> None:
        pending = [(root, None)]
        for node, function in pending:
            if function is not None:
                self._functions[node] = function
            # Formatted strings, assertions and printing do not belong to the algorithm.
            if _kind(node) in ('JoinedStr', 'Assert') or _is_call(node, 'print'):
                continue
            for field in node._fields:
                value = getattr(node, field, None)
                inner = node if _kind(node) == 'FunctionDef' and field == 'body' else function
                for child in value if type(value) is list else [value]:
                    is_node = isinstance(child, ast.stmt) or isinstance(child, ast.AST) and child._fields
                    if is_node and field not in ('annotation', 'pattern'):
                        self._parents[child] = node
                        pending.append((child, inner))

    def _nodes(self, *kinds: str) -> list[Any]:
        return [node for node in self._functions if _kind(node) in kinds]

    # Text

    def _span(self, node: Any) -> tuple[int, int]:
        starts = self._line_starts
        return starts[node.lineno] + node.col_offset, starts[node.end_lineno] + node.end_col_offset

    def _text(self, node: Any, precedence: int = 0) -> str:
        """Returns the source of an expression, in parentheses unless it binds at least so tightly."""
        start, end = self._span(node)
        text = self._data[start:end].decode()
        return f'({text})' if _precedence(node) < precedence else text

    def _replace(self, node: Any, text: str, precedence: int = _ATOM) -> Edit:
        """Replaces an expression by one of the given precedence, on as many lines as before."""
        parent = self._parents[node]
        start, end = self._span(node)
        if _kind(parent) in ('BinOp', 'BoolOp', 'UnaryOp', 'Compare', 'IfExp'):
            needed = _precedence(parent) + 1
        elif _kind(parent) in ('Attribute', 'Subscript', 'Starred') and parent.value is node:
            needed = _ATOM
        else:
            needed = _PRECEDENCE.index('Lambda')
        is_enclosed = self._data[start - 1:start] + self._data[end:end + 1] == b'()' and _kind(parent) != 'Call'
        if node.end_lineno > node.lineno or (precedence < needed and not is_enclosed):
            text = '(' + text + '\n' * (node.end_lineno - node.lineno - text.count('\n')) + ')'
        return start, end, text

    def _replace_by(self, node: Any, other: Any) -> Edit:
        return self._replace(node, self._text(other), _precedence(other))

    # The operators

    def leave_out(self) -> Changes:
        """Names the statements by empty edits; mutation/statement.c removes them."""
        for node in self._functions:
            if not isinstance(node, ast.stmt) or _kind(node) == 'Assert':
                continue
            start = self._span(node)[0]
            begins_line = not self._data[self._line_starts[node.lineno]:start].strip()
            # Without its only statement, an `if` or a loop does nothing anyway.
            is_wrapper = (_kind(node) in ('If', 'For') and len(node.body) == 1 and not node.orelse
                          and node.body[0].lineno > node.lineno)
            if begins_line and not is_wrapper and not _is_call(getattr(node, 'value', None), 'print'):
                yield [(start, start, '')]

    def _replace_symbols(self, choose: Any) -> Changes:
        for node in self._nodes('Compare'):
            operands = [node.left, *node.comparators]
            for position, operator in enumerate(node.ops):
                for symbol in choose(_SYMBOLS[_kind(operator)], operands[position:position + 2]):
                    words = [self._text(node.left, _SUM)]
                    for i, operand in enumerate(node.comparators):
                        words += [symbol if i == position else _SYMBOLS[_kind(node.ops[i])], self._text(operand, _SUM)]
                    yield [self._replace(node, ' '.join(words), _precedence(node))]

    def weaken_comparison(self) -> Changes:
        def choose(symbol: str, operands: list[Any]) -> list[str]:
            is_ordered = all(_kind(node) != 'Constant' or type(node.value) in (int, float) for node in operands)
            return _WEAKENED.get(symbol, []) if is_ordered else []

        return self._replace_symbols(choose)

    def flip_comparison(self) -> Changes:
        return self._replace_symbols(lambda symbol, operands: [_FLIPPED[symbol]])

    def drop_operand(self) -> Changes:
        for node in self._nodes('BoolOp'):
            for dropped in node.values:
                kept = [value for value in node.values if value is not dropped]
                words = (self._text(value, _precedence(node) + 1) for value in kept)
                text = f' {_kind(node.op).lower()} '.join(words)
                yield [self._replace(node, text, _precedence(node)) if kept[1:] else self._replace_by(node, kept[0])]
        # `x in (a, b)` is short for an `or`.
        for node in self._nodes('Compare'):
            choices = node.comparators[-1]
            if _kind(node.ops[-1]) in ('In', 'NotIn') and len(getattr(choices, 'elts', ())) > 1:
                for dropped in choices.elts:
                    kept = [self._text(choice) for choice in choices.elts if choice is not dropped]
                    yield [self._replace(choices, f'({", ".join(kept)}{"" if kept[1:] else ","})')]

    def drop_condition(self) -> Changes:
        for node in self._nodes('If', 'IfExp'):
            yield [self._replace(node.test, 'True')]

    def drop_min_max(self) -> Changes:
        for node in self._nodes('Call'):
            if _is_call(node, 'min', 'max') and len(node.args) > 1:
                yield from ([self._replace_by(node, kept)] for kept in node.args if _kind(kept) != 'Starred')

    def off_by_one(self) -> Changes:
        for node in self._functions:
            parent = self._parents[node]
            is_term = _precedence(parent) == _SUM and _kind(parent) == 'BinOp'
            if _is_integer(node):
                for value in node.value + 1, node.value - 1:
                    if value == 0 and is_term and parent.right is node:
                        yield [self._replace_by(parent, parent.left)]
                    else:
                        yield [self._replace(node, str(value), _ATOM if value >= 0 else _ATOM - 1)]
            elif (_is_call(node, 'len') and not (is_term and _is_integer(parent.right))
                  or _kind(parent) == 'Slice' and _kind(node) in ('Name', 'Attribute')):
                yield from ([self._replace(node, f'{self._text(node)} {sign} 1', _SUM)] for sign in '+-')

    def keep_in_memory(self) -> Changes:
        """Turns each use of self.disk.NAME into self.NAME. Like the disk, it reads as None until it is assigned."""
        attributes = self._index.nodes('Attribute')
        taken = {node.attr for node in attributes if dotted_name(node.value) == 'self'}
        taken |= {node.name for node in self._index.nodes('FunctionDef')}
        uses: dict[str, list[Any]] = {}
        for node in sorted(attributes, key=self._span):
            if dotted_name(node.value) == 'self.disk' and node in self._functions:
                uses.setdefault(node.attr, []).append(node)
        owner = next((node for node in self._index.tree.body if getattr(node, 'name', None) == 'Node'), None)
        for name, nodes in uses.items():
            stores = [node for node in nodes if _kind(node.ctx) == 'Store']
            if owner is not None and stores:
                name += '_in_memory' if name in taken or name == 'leader' else ''
                shown = min(stores, key=lambda node: self._functions[node].name in _BOOT_METHODS)
                nodes.sort(key=lambda node: node is not shown)
                yield [*(self._replace(node, f'self.{name}') for node in nodes), self._append(owner, f'{name} = None')]

    def _append(self, owner: Any, statement: str) -> Edit:
        start = self._line_starts[owner.body[0].lineno]
        indent = self._data[start:start + owner.body[0].col_offset].decode()
        end = self._line_starts[owner.end_lineno + 1] - 1
        return end, end, f'\n\n{indent}{statement}'

    def update_collection(self) -> Changes:
        """Keeps the old items where a collection is reset: in one place, and in all places at once, because a program
        often resets it twice between two uses."""
        resets: dict[str, list[Edit]] = {}
        for node in sorted(self._nodes('Assign'), key=self._span):
            name, kind = dotted_name(node.targets[0]) or '', _collection_type(node.value)
            if kind is None or not name.startswith('self.') or self._functions[node].name in _BOOT_METHODS:
                continue
            new = self._text(node.value)
            if _is_empty(node.value):
                # On its own, this is the same as leaving the statement out.
                resets.setdefault(name, []).append(self._replace(node.value, name))
            else:
                text = {'set': f'{name} | {new}', 'list': f'{name} + {new}', 'dict': f'{{**{new}, **{name}}}'}[kind]
                resets.setdefault(name, []).insert(0, self._replace(node.value, text))
                yield resets[name][:1]
        yield from (edits for edits in resets.values() if len(edits) > 1)

    def use_current_value(self) -> Changes:
        for node in self._nodes('Name'):
            function, parent = self._functions[node], self._parents[node]
            # A comparison of the current value with itself is a dropped condition.
            if function.name.startswith('on_') and _kind(node.ctx) == 'Load' and _kind(parent) != 'Compare':
                for text, precedence in self._list_counterparts(function, node).items():
                    yield [self._replace(node, text, precedence)]

    def _list_counterparts(self, handler: Any, use: Any) -> dict[str, int]:
        """Returns the node's own values that correspond to a name in a handler, with their precedence: what the field
        of that name is sent as or compared with, an attribute of the same name, or for an index the end of the log."""
        name = use.id
        is_field = name in [argument.arg for argument in handler.args.args[2:] + handler.args.kwonlyargs]
        inside = [node for node in self._functions if self._functions[node] is handler]
        values = []
        if is_field:
            values += [word.value for call in self._index.calls('send', 'broadcast') for word in call.keywords
                       if word.arg == name and any(f'on_{getattr(argument, "value", "")}'.lower().replace('-', '_')
                                                   == handler.name for argument in call.args)]
            values += [node for node in self._nodes('Attribute')
                       if dotted_name(node) in (f'self.{name}', f'self.disk.{name}')]
            for node in inside:
                if _kind(node) == 'Compare' and name in map(dotted_name, (node.left, *node.comparators)):
                    values += [node.left, *node.comparators]
        found = {self._text(value): _precedence(value) for value in values
                 if _is_own_value(value) and value.lineno == value.end_lineno}
        is_index = (is_field and 'index' in name.lower()) or any(
            _kind(node) == 'Slice' and dotted_name(node.upper) == name for node in inside)
        logs = [log for log in _LOGS if log in map(dotted_name, self._nodes('Attribute'))]
        if is_index and logs:
            found[f'len({logs[0]})'] = _ATOM
        return found

    def list_changes(self) -> list[dict[str, Any]]:
        """Returns the changes by position. The first edit of each is the one to show."""
        operators = (self.leave_out, self.weaken_comparison, self.flip_comparison, self.drop_operand,
                     self.drop_condition, self.drop_min_max, self.off_by_one, self.keep_in_memory,
                     self.update_collection, self.use_current_value)
        functions = [(*self._span(node), node.name) for node in self._index.nodes('FunctionDef')]
        changes: list[dict[str, Any]] = []
        for operator in operators:
            for edits in operator():
                start = edits[0][0]
                method = max(function for function in functions if function[0] <= start < function[1])[2]
                changes.append({'operator': operator.__name__.replace('_', '-'), 'method': method, 'edits': edits,
                                'line': self._data.count(b'\n', 0, start) + 1})
        return sorted(changes, key=lambda change: int(change['line']))


def answer(source: str) -> dict[str, Any]:
    try:
        index = SourceIndex(source)
    except Exception as error:
        return {'error': explain(error, None)}
    return {'changes': Mutator(index).list_changes()}
