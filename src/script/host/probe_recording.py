# SPDX-License-Identifier: GPL-3.0-or-later
"""Records what each statement does while one step runs with the probes of probe_points.py.

The result is a tree of calls. All executions of a statement within one call share a record, and so do all calls of one
function from that statement. A loop therefore appears once, with counts.
"""

from __future__ import annotations

import sys

import node_api
import recorder
from instrument import LINE_HOOK
from probe_points import OUTCOME_HOOK, REPEAT_HOOK, RESULT, RETURN_HOOK, TRUTH_HOOK, VALUE_HOOK, Statement
from value_copies import copy, forget_copies, show

TYPE_CHECKING = False
if TYPE_CHECKING:
    from types import CodeType, FrameType
    from typing import Any

# Recording is slow, so it ends after so many statements, and the step is shown without values.
STATEMENTS_MAX = 20_000

# The name of an expression, and its value.
Operand = tuple[str, str]

# By the outcome of a line ("yes", "no" or "ran"), and then by expression: the different values that it has had.
Watched = dict[str, dict[str, list[list[str]]]]

_compiled: dict[str, CodeType] = {}


def _evaluate(expression: str, variables: dict[str, Any]) -> list[str]:
    """Returns the items of a list or a set, or else the one value. None has no items, and neither has an error."""
    try:
        if expression not in _compiled:
            _compiled[expression] = compile(expression, '<notes>', 'eval')
        value = eval(_compiled[expression], variables)
    except Exception:  # A variant of the listing may lack a variable.
        return []
    if isinstance(value, (list, set)):
        return [show(item) for item in (value if isinstance(value, list) else sorted(value))]
    return [] if value is None else [show(value)]


def _list_variables(code: str) -> list[str]:
    """Returns the words of an expression, except those after a dot."""
    spaced = ''.join(character if character.isalnum() or character in '_.' else ' ' for character in code)
    return [word.partition('.')[0] for word in spaced.split()]


class Effects:
    def __init__(self) -> None:
        self.changes: dict[str, tuple[Any, Any]] = {}  # the first and the last copy of each attribute
        self.sends: list[dict[str, Any]] = []
        self.timers: list[dict[str, Any]] = []
        self.has_held = False  # Whether a condition was true.


class Call:
    def __init__(self, function: Statement, site: Execution | None, arguments: list[str]) -> None:
        self.function = function
        self.site = site
        self.arguments = arguments
        self.count = 0
        self.executions: dict[Statement, Execution] = {}
        self.effects = Effects()
        self.watched: Watched = {}


class Execution:
    def __init__(self, statement: Statement, call: Call) -> None:
        self.statement = statement
        self.call = call
        self.count = self.n_tests = self.n_true = 0
        self.values: dict[int, str] = {}  # of its last execution, by the number of the probe
        self.predicates: dict[int, tuple[str, list[Operand]]] = {}  # likewise: each one's result, and what decided it
        self.watched: Watched = {}
        self.calls: dict[Statement, Call] = {}
        self.own = Effects()
        self.total = Effects()  # including its calls

    def _can_name_within(self, call: str, operands: list[Operand]) -> bool:
        """The names within a predicate mislead if `self` is another object there, or if the caller uses them too."""
        words = {word for name, _ in operands for word in _list_variables(name)}
        is_own = call.removeprefix('self.').partition('(')[0].isidentifier() and ').' not in call
        return bool(operands) and is_own and words.isdisjoint(self.statement.taken_names)

    def _name_operands(self, truth: bool, opens_predicates: bool) -> list[Operand]:
        formula = self.statement.formula
        found: list[Operand] = []
        for operand in formula.find_deciding(self.values, truth) if formula is not None else ():
            result, inner = self.predicates.get(operand.number, (self.values[operand.number], []))
            opens = opens_predicates and self._can_name_within(operand.name, inner)
            found += inner if opens else [(operand.name, result)]
        return list(dict.fromkeys(found))

    def find_deciding(self, truth: bool) -> list[Operand]:
        """Returns the operands that have decided the last execution. A predicate gives way to its own operands, unless
        one name would then have two values."""
        found = self._name_operands(truth, True)
        return found if len(dict(found)) == len(found) else self._name_operands(truth, False)

    def list_effects(self) -> list[Effects]:
        """Returns all that an effect of this statement counts for."""
        found = [self.own]
        execution: Execution | None = self
        while execution is not None:
            found += [execution.total, execution.call.effects]
            execution = execution.call.site
        return found


class Recording:
    def __init__(self, statements: list[Statement]) -> None:
        self._statements = statements
        self.hooks = {LINE_HOOK: self._enter, VALUE_HOOK: self._note_value, TRUTH_HOOK: self._note_truth,
                      OUTCOME_HOOK: self._note_outcome, RETURN_HOOK: self._note_return, REPEAT_HOOK: self._repeat}
        self._is_active = False
        self._expressions: dict[str, list[str]] = {}
        self._reset(None)

    def _reset(self, step: node_api.Step | None) -> None:
        self.step = step
        self.roots: dict[Statement, Call] = {}
        self.last_by_line: dict[int, Execution] = {}
        self.n_statements = 0
        self._frames: dict[FrameType, Execution] = {}
        self._current: Execution | None = None
        self._returned: Execution | None = None  # the last statement of the call that has just returned
        self._attributes: dict[str, Any] = {}
        self._n_sends = self._n_timers = 0

    def begin(self, expressions: dict[str, list[str]]) -> None:
        """expressions has those to be watched, by line. They come from the shipped notes, and change nothing."""
        forget_copies()
        self._expressions = expressions
        self._reset(None)
        self._is_active = True

    def end(self) -> None:
        if self._is_active:
            self._switch(None)
        self._is_active = False

    def find_failed(self, error: BaseException | None, line: int) -> Execution | None:
        """Returns the execution of the line that has raised an error. That line may have run again since."""
        found = self.last_by_line.get(line)
        entry = error.__traceback__ if error is not None else None
        while entry is not None:
            if entry.tb_frame in self._frames:
                executions = self._frames[entry.tb_frame].call.executions.values()
                found = next((other for other in reversed(executions) if other.statement.line == line), found)
            entry = entry.tb_next
        return found

    def _copy_attributes(self, step: node_api.Step) -> dict[str, Any]:
        own = object.__getattribute__(step.node, '__dict__')
        return {**{name: copy(value) for name, value in own.items()},
                **{f'disk.{name}': copy(value) for name, value in vars(step.disk).items()}}

    def _copy_default(self, step: node_api.Step, name: str) -> Any:
        """Returns what an attribute read as before it was assigned, or None."""
        for cls in type(step.node).__mro__:
            if name in vars(cls):
                return copy(vars(cls)[name])
        return copy(None) if name.startswith('disk.') and type(step.disk) is node_api.Disk else None

    def _switch(self, execution: Execution | None) -> None:
        """Credits all that has happened since the last switch to the statement that was running."""
        step = self.step
        if step is None:
            return
        attributes = self._copy_attributes(step)
        sends, timers = step.sends[self._n_sends:], step.timers[self._n_timers:]
        if self._current is not None and (sends or timers or attributes != self._attributes):
            changed = [(name, self._attributes.get(name) or self._copy_default(step, name), value)
                       for name, value in attributes.items() if value != self._attributes.get(name)]
            for effects in self._current.list_effects():
                effects.sends += sends
                effects.timers += timers
                for name, before, after in changed:
                    effects.changes[name] = effects.changes.get(name, (before,))[0], after
        self._attributes, self._n_sends, self._n_timers = attributes, len(step.sends), len(step.timers)
        self._current = execution

    def _find_execution(self, frame: FrameType | None) -> Execution | None:
        """A lambda or a comprehension has a frame of its own, and belongs to the statement that runs it."""
        while frame is not None and frame not in self._frames:
            frame = frame.f_back
        return self._frames[frame] if frame is not None else None

    def _watch(self, watched: Watched, statement: Statement, outcome: str, frame: FrameType) -> None:
        if str(statement.line) not in self._expressions:
            return
        variables = {**frame.f_globals, **frame.f_locals}
        was_active, self._is_active = self._is_active, False  # An expression may call a function that has probes.
        for expression in self._expressions[str(statement.line)]:
            seen = watched.setdefault(outcome, {}).setdefault(expression, [])
            items = _evaluate(expression, variables)
            if items not in seen:
                seen.append(items)
        self._is_active = was_active

    def _find_call(self, frame: FrameType, function: Statement) -> Call:
        site = self._find_execution(frame)
        if site is not None and (frame in self._frames or frame.f_code.co_name != function.name):
            return site.call  # The second case is the body of a class within a function.
        calls = site.calls if site is not None else self.roots
        if function not in calls:
            given = frame.f_locals
            calls[function] = Call(function, site, [f'{name} = {show(given[name])}' for name in function.parameters
                                                    if name in given])
            if site is None:
                self._watch(calls[function].watched, function, 'ran', frame)
        calls[function].count += 1
        return calls[function]

    def _note_variable(self, frame: FrameType) -> None:
        """No expression has the result of `n += 1`, so it is read when the next statement begins."""
        last = self._frames.get(frame)
        if last is not None and last.statement.kind == 'AugAssign' and last.statement.name in frame.f_locals:
            last.values[RESULT] = show(frame.f_locals[last.statement.name])

    def _enter(self, line: int, number: int = -1) -> bool:
        recorder.count_line(line)
        if number < 0 or not self._is_active:
            return True
        if self.step is not node_api.get_step():
            self._reset(node_api.get_step())  # A step that draws a timeout may run a second time.
        self.n_statements += 1
        self._is_active = self.n_statements <= STATEMENTS_MAX
        statement, frame = self._statements[number], sys._getframe(1)
        assert statement.function is not None
        self._note_variable(frame)
        call = self._find_call(frame, statement.function)
        if statement not in call.executions:
            call.executions[statement] = Execution(statement, call)
        execution = self._frames[frame] = self.last_by_line[line] = call.executions[statement]
        execution.count += 1
        execution.values.clear()
        execution.predicates.clear()
        self._switch(execution)
        if statement.kind != 'If':
            self._watch(execution.watched, statement, 'ran', frame)
        return True

    def _repeat(self, number: int) -> bool:
        """Returns from the body of a `while` loop to its test."""
        frame = sys._getframe(1)
        if self._is_active and frame in self._frames:
            self._frames[frame] = self._frames[frame].call.executions[self._statements[number]]
            self._switch(self._frames[frame])
        return True

    def _resume(self) -> Execution | None:
        """Returns the statement that a probe belongs to, and makes it the running one."""
        execution = self._find_execution(sys._getframe(2)) if self._is_active else None
        if execution is not None and execution is not self._current:
            self._switch(execution)
        return execution

    def _note_return(self, value: Any) -> Any:
        last = self._current
        execution = self._resume()
        self._returned = last if last is not None and last.call.site is execution else None
        return value

    def _note_test(self, execution: Execution, number: int, callee: str, value: Any) -> None:
        """A predicate is shown as the comparison that it returns."""
        last = self._returned
        last = last if last is not None and last.call.function.name == callee and type(value) is bool else None
        if last is not None and last.statement.kind == 'Return' and last.statement.formula is not None:
            execution.values[number] = last.statement.formula.fill(last.values)
            execution.predicates[number] = show(value), last.find_deciding(value)
        else:
            execution.values[number] = show(value)

    def _note_value(self, number: int, callee: str, value: Any) -> Any:
        if (execution := self._resume()) is not None:
            execution.values[number] = show(value)
        return value

    def _note_truth(self, number: int, callee: str, value: Any) -> bool:
        if (execution := self._resume()) is not None:
            self._note_test(execution, number, callee, value)
        return bool(value)

    def _note_outcome(self, value: Any) -> bool:
        outcome = bool(value)
        if (execution := self._resume()) is not None:
            execution.n_tests += 1
            execution.n_true += outcome
            self._watch(execution.watched, execution.statement, 'yes' if outcome else 'no', sys._getframe(1))
            for effects in execution.list_effects() if outcome else ():
                effects.has_held = True
        return outcome
