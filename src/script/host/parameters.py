# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the module constants that are parameters, and the durations that a program passes to after()."""

from __future__ import annotations

from source_index import SourceIndex, ast, last_name

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any

SECONDS_MAX = 3600
_PARAMETERS_MAX = 16  # ELECTOR_MAX_PARAMETERS
_NETWORK_SETTINGS = ('DELAY', 'LOSS', 'DUPLICATE')  # `--set` uses these names for the network.
_ARITHMETIC: dict[type, Any] = {
    ast.Add: lambda a, b: a + b,
    ast.Sub: lambda a, b: a - b,
    ast.Mult: lambda a, b: a * b,
    ast.Div: lambda a, b: a / b,
}


class Parameter:
    def __init__(self, constant: str, statement: Any, default: Any) -> None:
        self.name = constant.lower().replace('_', '-')
        self.constant = constant
        self.statement = statement
        self.default = default
        self.is_range = isinstance(default, tuple)
        self.is_duration = not isinstance(default, int)

    def convert(self, value: Any) -> Any:
        """Gives the value of a request the shape and, if possible, the type of the default."""
        low, high = value if isinstance(value, list) else (value, value)
        if not self.is_range:
            return _convert_number(low, self.default)
        pair = _convert_number(low, self.default[0]), _convert_number(high, self.default[1])
        return list(pair) if type(self.statement.value) is ast.List else pair


def _convert_number(value: float, default: float) -> float:
    return int(value) if isinstance(default, int) and value == int(value) else float(value)


def _number(node: Any) -> Any:
    """Returns the value of arithmetic on literal numbers, or None."""
    if type(node) is ast.Constant and type(node.value) in (int, float):
        return node.value
    if type(node) is ast.BinOp and type(node.op) in _ARITHMETIC:
        left, right = _number(node.left), _number(node.right)
        if left is not None and right is not None:
            try:
                return _ARITHMETIC[type(node.op)](left, right)
            except ArithmeticError:
                return None
    return None


def _literal(node: Any) -> Any:
    """Returns the value of a literal number or ascending pair between 0 and SECONDS_MAX, or None."""
    if type(node) in (ast.Tuple, ast.List) and len(node.elts) == 2:
        low, high = map(_number, node.elts)
        return (low, high) if low is not None and high is not None and 0 <= low <= high <= SECONDS_MAX else None
    value = _number(node)
    return value if value is not None and 0 <= value <= SECONDS_MAX else None


def _targets(statement: Any) -> list[Any]:
    return list(statement.targets) if type(statement) is ast.Assign else [statement.target]


class DurationFlow:
    """Follows the first argument of after() back to its origins. It goes by names alone, and ignores scopes."""

    def __init__(self, index: SourceIndex) -> None:
        self.names: set[str] = set()
        self.literals: set[tuple[float, ...]] = set()
        self._origins: dict[str | None, list[Any]] = {}
        self._index = index
        self._visited: set[tuple[str, bool]] = set()
        self._constants = {last_name(target) for statement in index.tree.body
                           if type(statement) in (ast.Assign, ast.AnnAssign) for target in _targets(statement)}
        for statement in index.nodes('Assign', 'AnnAssign', 'AugAssign'):
            for target in _targets(statement):
                self._origins.setdefault(last_name(target), []).append(statement.value)
        for function in index.nodes('FunctionDef'):
            self._add_function(function)
        for call in index.calls('after') + index.api_calls('after_same'):
            for argument in call.args[:1] + [word.value for word in call.keywords if word.arg == 'seconds']:
                self._follow(argument, True)

    def _add_function(self, function: Any) -> None:
        names = [argument.arg for argument in function.args.posonlyargs + function.args.args if argument.arg != 'self']
        pairs = list(zip(reversed(names), reversed(function.args.defaults)))
        for call in self._index.calls(function.name):
            pairs += zip(names, call.args)
            pairs += [(word.arg, word.value) for word in call.keywords]
        pairs += [(function.name, node.value) for node in self._index.nodes('Return')
                  if function.lineno <= node.lineno <= function.end_lineno]
        for name, value in pairs:
            self._origins.setdefault(name, []).append(value)

    def _has_unit(self, node: Any) -> bool:
        """Whether an operand looks like a time, so that the other operand is a mere factor."""
        origins = [node, *self._origins.get(last_name(node) or '', ())]
        return any(isinstance(_literal(origin), (float, tuple)) for origin in origins)

    def _follow(self, node: Any, is_whole: bool) -> None:
        """is_whole says that the expression is the argument itself, and not an operand in it."""
        kind = type(node)
        literal = _literal(node)
        if literal is not None:
            if is_whole:
                self.literals.add(literal if isinstance(literal, tuple) else (literal, literal))
        elif kind in (ast.Name, ast.Attribute):
            self._follow_name(last_name(node) or '', is_whole)
        elif kind is ast.BinOp and type(node.op) is ast.Mult:
            for operand, other in ((node.left, node.right), (node.right, node.left)):
                if not self._has_unit(other):
                    self._follow(operand, False)
        elif kind is ast.BinOp and type(node.op) is ast.Div:
            if _number(node.right) != 1000:  # Milliseconds are not a duration in Elector's sense.
                self._follow(node.left, False)
        elif kind is ast.BinOp and type(node.op) in (ast.Add, ast.Sub):
            self._follow(node.left, False)
            self._follow(node.right, False)
        elif kind is ast.IfExp:
            self._follow(node.body, is_whole)
            self._follow(node.orelse, is_whole)
        elif kind in (ast.Tuple, ast.List):
            for item in node.elts:
                self._follow(item, False)
        elif kind is ast.Subscript:
            self._follow(node.value, False)
        elif kind is ast.Call and last_name(node.func) in ('min', 'max', 'float'):
            for item in node.args:
                self._follow(item, False)
        elif kind is ast.Call:
            self._follow_name(last_name(node.func) or '', is_whole)

    def _follow_name(self, name: str, is_whole: bool) -> None:
        if name and (name, is_whole) not in self._visited:
            self._visited.add((name, is_whole))
            self.names.add(name)
            # The literal of a parameter is not a fixed duration.
            is_parameter = name in self._constants and _is_parameter_name(name)
            for origin in self._origins.get(name, ()):
                self._follow(origin, is_whole and not is_parameter)


def _is_parameter_name(name: str) -> bool:
    return name.isascii() and name.isupper() and name[0].isalpha() and name not in _NETWORK_SETTINGS


def find_parameters(index: SourceIndex, flow: DurationFlow) -> list[Parameter]:
    """Returns the parameters in the order of the source. If there are too many, durations are preferred."""
    found: dict[str, Parameter] = {}
    for statement in index.tree.body:
        if type(statement) in (ast.Assign, ast.AnnAssign):
            target, *others = _targets(statement)
            if type(target) is ast.Name and _is_parameter_name(target.id):
                found.pop(target.id, None)
                default = _literal(statement.value)
                if default is not None and not others:
                    found[target.id] = Parameter(target.id, statement, default)
    for parameter in found.values():
        parameter.is_duration |= parameter.constant in flow.names
    kept = sorted(found.values(), key=lambda parameter: not parameter.is_duration)[:_PARAMETERS_MAX]
    return [parameter for parameter in found.values() if parameter in kept]
