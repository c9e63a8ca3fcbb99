# SPDX-License-Identifier: GPL-3.0-or-later
"""Adds probes to a syntax tree, and describes its functions as they are to be shown.

A probe is a call that wraps an expression in place and returns its value, so nothing is evaluated twice. Statements
need no probe of their own: each gets a number, which instrument.py passes to the line hook.
"""

from __future__ import annotations

from comments import Comments
from instrument import call_hook, is_docstring, position_of
from source_index import SourceIndex, ast, last_name, walk

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any

VALUE_HOOK = '<value>'
TRUTH_HOOK = '<truth>'
OUTCOME_HOOK = '<outcome>'
RETURN_HOOK = '<returned>'
REPEAT_HOOK = '<repeat>'

# The number of the probe for the whole value of a formula.
RESULT = 0

_OPERATORS = {'Eq': '==', 'NotEq': '!=', 'Lt': '<', 'LtE': '<=', 'Gt': '>', 'GtE': '>=', 'Is': 'is', 'IsNot': 'is not',
              'In': 'in', 'NotIn': 'not in', 'And': 'and', 'Or': 'or'}

# With its values alone, "5 == 3" can still be read, but "None not in (None, 1)" cannot.
_PLAIN_OPERATORS = ('', '==', '!=', '<', '<=', '>', '>=')


class _Compound(str):
    """The text of a formula with values. It keeps its outermost operator, because it may become an operand itself."""

    operator: str


class Formula:
    """An expression whose operands are shown. Without operands, it is itself an operand, and its probe has a number."""

    def __init__(self, operands: list[Formula], operators: list[str], number: int = -1, name: str = '') -> None:
        self.operands = operands
        self.operators = operators  # One precedes each operand; the first is "" or "not".
        self.number = number
        self.name = name  # It is empty if the code spells out the value.

    def fill(self, values: dict[int, str]) -> str:
        """Returns the text with values. Operands that Python did not evaluate are left out."""
        if not self.operands:
            return values.get(self.number, '')
        texts = [text for text in (operand.fill(values) for operand in self.operands) if text]
        operator = self.operators[-1]
        if not texts or (len(texts) == 1 and operator != 'not'):
            return texts[0] if texts else ''
        words = []
        for before, text in zip(self.operators, texts):
            inner = text.operator if isinstance(text, _Compound) else ''
            is_grouped = inner in ('and', 'or') or (operator == 'not' and inner not in ('', 'not'))
            words += [before, f'({text})' if is_grouped else text]
        result = _Compound(' '.join(words).strip())
        result.operator = operator
        return result

    def is_plain(self, values: dict[int, str]) -> bool:
        """Whether the formula is a single value or comparison, so that fill() needs no names."""
        own = self.operators[-1] if self.operators else ''
        return own in _PLAIN_OPERATORS and getattr(self.fill(values), 'operator', '') in _PLAIN_OPERATORS

    def find_deciding(self, values: dict[int, str], truth: bool) -> list[Formula]:
        """Returns the named operands whose values suffice to give the formula this truth value."""
        if not self.operands:
            return [self] if self.name and self.number in values else []
        operator = self.operators[-1]
        evaluated = [operand for operand in self.operands if operand.fill(values)]
        if operator == ('or' if truth else 'and'):
            evaluated = evaluated[-1:]
        if operator == 'not':
            truth = not truth
        return [found for operand in evaluated for found in operand.find_deciding(values, truth)]


class Statement:
    """A statement, or the header of a compound statement or of one of its clauses."""

    def __init__(self, kind: str, line: int, code: str, comment: str, function: Statement | None) -> None:
        self.kind = kind  # the class of its syntax node, or "else" for `else:` and `finally:`
        self.line = line
        self.code = code
        self.comment = comment
        self.function = function
        self.body: list[Statement] = []
        self.clauses: list[Statement] = []  # elif, else, except and finally, which are indented like this statement
        self.formula: Formula | None = None  # its condition, or the value that it assigns, returns or iterates over
        self.fields: list[tuple[str, Formula]] = []  # the keyword arguments, if it is a call
        self.name = ''  # of a function, or of the variable that a statement like `n += 1` changes
        self.parameters: list[str] = []
        self.taken_names: set[str] = set()  # the variables of its function
        self.sentence = ''  # the full-sentence comment beside or above it


def _list_taken_names(function: Any) -> set[str]:
    """Returns the names that an attribute could be mistaken for. A bare `id` would not say whose it is."""
    taken = {'id'}
    own: set[str] = set()
    stored: set[str] = set()
    for node in walk(function):
        if type(node) is ast.arg:
            taken.add(node.arg)
        elif type(node) is ast.Name and type(node.ctx) is ast.Store:
            taken.add(node.id)
        elif type(node) is ast.Attribute:
            (stored if last_name(node.value) == 'disk' else own).add(node.attr)
    return (taken | (own & stored)) - {'self'}


class ProbePoints:
    def __init__(self, index: SourceIndex) -> None:
        self.statements: list[Statement] = []
        self._n_values = 0
        self._comments = Comments(index)
        self._sentences = self._comments.sentences()
        self._lines = index.text.encode().split(b'\n')
        self._taken_names: set[str] = set()  # of the function that is being described
        for node in index.tree.body:
            self._describe(node, None)

    def _quote(self, start: tuple[int, int], end: tuple[int, int]) -> tuple[str, str]:
        """Returns the code between two places as one line, and the comment that follows it."""
        code = comment = ''
        for number in range(start[0], end[0] + 1):
            whole, remark = self._comments.split(number, self._lines[number - 1])
            stop = end[1] if number == end[0] else len(whole)
            piece = whole[start[1] if number == start[0] else 0:stop].decode(errors='replace').strip().rstrip('\\')
            if piece:
                is_tight = not code or code[-1] in '([{' or piece[0] in ')]}'
                code += ('' if is_tight else ' ') + piece.strip()
                comment = '' if whole[stop:].strip() else remark
        return code, comment

    def _find_keyword(self, keyword: bytes, first: Any) -> tuple[int, int]:
        """Returns the place of a keyword that has no syntax node, like `else`, from the node that follows it."""
        for number in range(first.lineno, 0, -1):
            line = self._lines[number - 1]
            if line.lstrip().startswith(keyword) and (number < first.lineno or line[:first.col_offset].strip()):
                return number, len(line) - len(line.lstrip())
        return first.lineno, first.col_offset

    def _start(self, node: Any) -> tuple[int, int]:
        if type(node).__name__ == 'match_case':
            return self._find_keyword(b'case', node.pattern)
        decorators = getattr(node, 'decorator_list', None)
        return (decorators[0].lineno, 0) if decorators else (node.lineno, node.col_offset)

    def _describe_block(self, nodes: list[Any], function: Statement | None, owner: Any = None) -> list[Statement]:
        has_docstrings = type(owner) is ast.FunctionDef
        return [self._describe(node, function) for node in nodes if not (has_docstrings and is_docstring(node))]

    def _describe(self, node: Any, function: Statement | None) -> Statement:
        kind = type(node).__name__
        reported = node.pattern if kind == 'match_case' else node
        start = self._start(node) if kind == 'match_case' else (node.lineno, node.col_offset)
        inner = getattr(node, 'body', None) or getattr(node, 'cases', None)
        end = self._start(inner[0]) if inner else (node.end_lineno, node.end_col_offset)
        statement = Statement(kind, reported.lineno, *self._quote(start, end), function)
        statement.sentence = self._sentences.get(str(reported.lineno), '')
        if kind == 'FunctionDef' and function is None:
            self._taken_names = _list_taken_names(node)
        statement.taken_names = self._taken_names
        if function is not None:
            reported.probe = (reported.lineno, len(self.statements))
            self.statements.append(statement)
            self._add_probes(node, statement)
        if kind == 'FunctionDef':
            statement.name, given = node.name, node.args
            every = [*given.posonlyargs, *given.args, given.vararg, *given.kwonlyargs, given.kwarg]
            statement.parameters = [argument.arg for argument in every if argument and argument.arg != 'self']
        statement.body = self._describe_block(inner or [], statement if kind == 'FunctionDef' else function, node)
        if kind == 'FunctionDef' and not statement.body:
            statement.body = [self._describe_docstring(node, statement)]
        statement.clauses = self._describe_block(getattr(node, 'handlers', []), function)
        for field, keyword in (('orelse', b'else'), ('finalbody', b'finally')):
            if block := getattr(node, field, None):
                statement.clauses.append(self._describe_clause(block, keyword, function))
        return statement

    def _describe_docstring(self, node: Any, function: Statement) -> Statement:
        """A function with only a docstring reports no line. To record its calls, this appends a `pass` that stands for
        the docstring. It reports line 0, which is not a part of a reply."""
        docstring = self._describe(node.body[0], function)
        node.body.append(ast.Pass(**position_of(node.body[0])))
        node.body[-1].probe = (0, node.body[0].probe[1])
        return docstring

    def _describe_clause(self, block: list[Any], keyword: bytes, function: Statement | None) -> Statement:
        first = block[0]
        if type(first) is ast.If and self._lines[first.lineno - 1][first.col_offset:].startswith(b'elif'):
            return self._describe(first, function)
        start = self._find_keyword(keyword, first)
        clause = Statement('else', start[0], *self._quote(start, self._start(first)), function)
        clause.body = self._describe_block(block, function)
        return clause

    def _add_probes(self, node: Any, statement: Statement) -> None:
        if type(node) is ast.Expr and type(node.value) in (ast.Yield, ast.YieldFrom):
            node = node.value  # The statement shows what it yields, and not what the generator receives.
        kind = type(node)
        value = getattr(node, 'value', None)
        if kind in (ast.If, ast.While, ast.Assert):
            test, statement.formula = self._probe(node.test, True)
            if kind is ast.While:  # The line hook runs only before the first test.
                test = ast.BoolOp(ast.And(), [call_hook(REPEAT_HOOK, test, node.probe[1]), test], **position_of(test))
            node.test = call_hook(OUTCOME_HOOK, node.test, test)
        elif kind is ast.For:
            node.iter, statement.formula = self._probe(node.iter, False)
        elif kind.__name__ == 'Match':
            node.subject, statement.formula = self._probe(node.subject, False)
        elif kind is ast.Expr and type(value) is ast.Call:
            value.func = self._probe_calls(value.func)
            value.args = [self._probe_calls(argument) for argument in value.args]
            for keyword in value.keywords:
                keyword.value, formula = self._probe_operand(keyword.value, VALUE_HOOK)
                statement.fields += [(keyword.arg, formula)] if keyword.arg else []
        elif kind is ast.AugAssign:
            node.value, statement.name = self._probe(value, False)[0], getattr(node.target, 'id', '')
        elif value is not None and type(value) is not ast.Constant:
            node.value, statement.formula = self._probe(value, False)
            if statement.formula.operands:
                node.value = call_hook(VALUE_HOOK, value, RESULT, '', node.value)

    def _probe(self, node: Any, is_test: bool) -> tuple[Any, Formula]:
        """In a test, each operand of `and`, `or` and `not` becomes a boolean at once, or __bool__ could run twice."""
        kind = type(node)
        if kind is ast.BoolOp:
            pairs = [self._probe(value, is_test) for value in node.values]
            node.values = [value for value, _ in pairs]
            operator = _OPERATORS[type(node.op).__name__]
            return node, Formula([formula for _, formula in pairs], ['', *[operator] * (len(pairs) - 1)])
        if kind is ast.UnaryOp and type(node.op) is ast.Not:
            node.operand, formula = self._probe(node.operand, True)
            return node, Formula([formula], ['not'])
        if kind is ast.Compare:
            lists_choices = (type(node.ops[-1]) in (ast.In, ast.NotIn)
                             and type(node.comparators[-1]) in (ast.Tuple, ast.List, ast.Set))
            pairs = [self._probe_operand(value, VALUE_HOOK) for value in (node.left, *node.comparators)]
            if lists_choices:
                pairs[-1][1].name = ''
            node.left, *node.comparators = [value for value, _ in pairs]
            operators = [_OPERATORS[type(operator).__name__] for operator in node.ops]
            return node, Formula([formula for _, formula in pairs], ['', *operators])
        return self._probe_operand(node, TRUTH_HOOK if is_test else VALUE_HOOK)

    def _name_operand(self, node: Any) -> str:
        """An attribute loses its "self." or "disk.", unless it could then be mistaken for a variable."""
        if type(node) is ast.Constant:
            return ''
        code = self._quote((node.lineno, node.col_offset), (node.end_lineno, node.end_col_offset))[0]
        short = code.removeprefix('self.').removeprefix('disk.')
        return short if short.isidentifier() and short not in self._taken_names else code

    def _probe_operand(self, node: Any, hook: str) -> tuple[Any, Formula]:
        self._n_values += 1
        number, callee = self._n_values, last_name(node.func) if type(node) is ast.Call else None
        formula = Formula([], [], number, self._name_operand(node))
        return call_hook(hook, node, number, callee or '', self._probe_calls(node)), formula

    def _probe_calls(self, node: Any) -> Any:
        """Marks the return from each call, so that what happens afterwards is not credited to the callee."""
        for field in node._fields:
            child = getattr(node, field, None)
            if type(child) is list:
                child[:] = [self._probe_calls(item) if isinstance(item, ast.AST) else item for item in child]
            elif isinstance(child, ast.AST):
                setattr(node, field, self._probe_calls(child))
        return call_hook(RETURN_HOOK, node, node) if type(node) is ast.Call else node
