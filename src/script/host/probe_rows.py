# SPDX-License-Identifier: GPL-3.0-or-later
"""Turns a recording into the rows of This Step; src/run/step-outline.h describes their members.

What stands beside a line is a list of facts, which Elector translates. Each fact is an object with one of these forms:

    text                   a value, an argument or a change, in Python's notation
    text, operands         a truth value that was assigned or returned, and the names and values that decided it
    test, true, of         a condition with its values, and how often it held. If it was tested once, it has operands
                           too, and test is null where the values need their names
    send, to, named        a message's id and its receivers; named is true if the line itself does not name the message
    unsent                 the line sends, but an error discards the effects of the step
    timer                  the duration in microseconds
    stopped                the line stops a timer that was running
    times                  how often the line ran
    error                  the line raised the error

A row may also have these members, from which src/run/step-reasons.c makes its sentence:

    sentence               the program's comment on the branch that a condition chose
    watched                by outcome ("yes", "no" or "ran") and then by expression, the texts of its values
"""

from __future__ import annotations

from probe_points import RESULT
from value_copies import UNKNOWN, describe_change

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any

    from probe_points import Statement
    from probe_recording import Call, Effects, Execution, Operand, Watched

    Fact = dict[str, Any]

# How much a call deserves to be open. They equal ElectorStepPriority.
_PRIORITY_HELD, _PRIORITY_SENDS, _PRIORITY_ERROR = 1, 2, 3

_CODE_MAX = 300
_TIMERS_LISTED = 4


def _says_nothing(text: str, code: str) -> bool:
    """A value says nothing if the code spells it out, or if it is an object that cannot be shown."""
    return not text or text == UNKNOWN or text.startswith(f'({UNKNOWN}, ') or code.endswith(f' {text}')


def _find_operands(execution: Execution, truth: bool) -> list[Operand]:
    return [(name, value) for name, value in execution.find_deciding(truth) if value not in (name, UNKNOWN)]


def _describe_test(execution: Execution) -> Fact:
    formula = execution.statement.formula
    assert formula is not None
    fact: Fact = {'test': '', 'true': execution.n_true, 'of': execution.n_tests}
    if execution.n_tests == 1:
        test = formula.fill(execution.values)
        fact['operands'] = _find_operands(execution, execution.n_true == 1)
        if fact['operands'] and not formula.is_plain(execution.values):
            fact['test'] = None
        elif test not in ('True', 'False', UNKNOWN):
            fact['test'] = test
    return fact


def _describe_result(execution: Execution) -> list[Fact]:
    """Describes the value that a statement has assigned, returned or iterated over."""
    statement = execution.statement
    if statement.kind == 'AugAssign' and RESULT in execution.values:
        return [{'text': f'{statement.name} = {execution.values[RESULT]}'}]
    text = statement.formula.fill(execution.values) if statement.formula is not None else ''
    if statement.formula is not None and statement.formula.operands and text:
        result = execution.values.get(RESULT)
        needs_names = result in ('True', 'False') and not statement.formula.is_plain(execution.values)
        if needs_names and (operands := _find_operands(execution, result == 'True')):
            return [{'text': result, 'operands': operands}]
        text += f': {execution.values[RESULT]}' if execution.values.get(RESULT, text) != text else ''
    elif statement.kind == 'For' and text[:1] in ('[', '{') and text[-1] in ']}' and len(text) > 2:
        text = text[1:-1]
    return [] if _says_nothing(text, statement.code) else [{'text': text}]


def _describe_watched(watched: Watched) -> dict[str, dict[str, list[str]]]:
    """A line in a loop has all values that an expression had with that outcome, like each `peer` that was lower."""
    return {outcome: {expression: [item for items in seen for item in items] for expression, seen in values.items()}
            for outcome, values in watched.items()}


def _find_sentence(execution: Execution) -> str:
    """A comment on a condition describes the case in which the condition holds, like one within its block."""
    statement = execution.statement
    if statement.kind != 'If' or execution.n_tests != 1:
        return ''
    if execution.n_true == 1:
        branch = [statement, *statement.body]
    else:
        branch = [inner for clause in statement.clauses if clause.kind == 'else' for inner in clause.body]
    return next((inner.sentence for inner in branch
                 if inner.sentence and inner in execution.call.executions
                 and (inner is statement or not inner.body)), '')


def _changes_role(effects: Effects, node: int) -> bool:
    leader = effects.changes.get('leader', ('None', 'None'))
    candidate = ['False' if value in (None, 'None') else value for value in effects.changes.get('candidate', ())]
    return (leader[0] == str(node)) != (leader[1] == str(node)) or candidate[:1] != candidate[1:]


class Rows:
    def __init__(self, timer_facts: dict[int, Fact], failed: Execution | None, has_error: bool, node: int) -> None:
        """timer_facts has the fact of each timer call that matters, by the id() of its entry in the step."""
        self.rows: list[dict[str, Any]] = []
        self._timer_facts = timer_facts
        self._has_error = has_error
        self._failed = failed
        self._node = node
        self._enclosing: list[tuple[int, Execution]] = []  # the rows whose blocks are being added
        self._role_condition = self._last_condition = -1
        self._path_to_error: set[Call] = set()
        while failed is not None:
            self._path_to_error.add(failed.call)
            failed = failed.call.site

    def _describe_sends(self, effects: Effects, is_named: bool) -> list[Fact]:
        receivers: dict[str, list[int]] = {}
        for send in effects.sends:
            receivers.setdefault(send['name'], []).append(send['to'])
        if self._has_error:
            return [{'unsent': True}] if receivers else []
        return [{'send': name, 'named': is_named or len(receivers) > 1, 'to': to} for name, to in receivers.items()]

    def _describe_timers(self, effects: Effects, is_folded: bool) -> list[Fact]:
        """Only the last start or stop of each timer counts. A folded call does not mention stops."""
        facts = [(timer['name'], self._timer_facts.get(id(timer), {})) for timer in effects.timers]
        last = {name: fact for name, fact in facts if fact}.values()
        started = [fact for fact in last if 'timer' in fact]
        if len(started) > _TIMERS_LISTED:
            return [*started[:_TIMERS_LISTED - 1], {'text': UNKNOWN}]
        return started if started or is_folded else list(last)[:1]

    def _describe_effects(self, effects: Effects, is_folded: bool) -> list[Fact]:
        """A folded call shows its timers only if it does nothing else."""
        facts: list[Fact] = [{'text': describe_change(name, before, after)}
                             for name, (before, after) in effects.changes.items() if before != after]
        facts += self._describe_sends(effects, is_folded)
        return facts if is_folded and facts else facts + self._describe_timers(effects, is_folded)

    def _describe(self, execution: Execution, is_folded: bool) -> list[Fact]:
        statement = execution.statement
        is_folded = is_folded and bool(execution.calls)
        effects = self._describe_effects(execution.total if is_folded else execution.own,
                                         is_folded and not execution.own.sends)
        facts: list[Fact] = []
        if execution.n_tests > 0 and statement.formula is not None:
            facts.append(_describe_test(execution))
        elif execution.own.sends and execution.count == 1:
            fields = [(name, formula.fill(execution.values)) for name, formula in statement.fields]
            facts += [{'text': f'{name}={text}'} for name, text in fields if f'{name}={text}' not in statement.code]
        elif not effects and execution.count > 1:
            facts.append({'times': execution.count})
        elif not effects or statement.kind == 'For':
            facts += _describe_result(execution)
        if not (facts or effects or is_folded) and len(execution.calls) == 1:
            facts += self._describe_arguments(next(iter(execution.calls.values())))
        return facts + effects + ([{'error': True}] if execution is self._failed else [])

    def _describe_arguments(self, call: Call) -> list[Fact]:
        return [{'times': call.count}] if call.count > 1 else [{'text': text} for text in call.arguments]

    def _rate(self, call: Call) -> int:
        if call in self._path_to_error:
            return _PRIORITY_ERROR
        return _PRIORITY_SENDS if call.effects.sends else _PRIORITY_HELD if call.effects.has_held else 0

    def _add(self, statement: Statement, kind: str, parent: int, indent: int, **members: Any) -> int:
        code = statement.code if len(statement.code) <= _CODE_MAX else statement.code[:_CODE_MAX] + UNKNOWN
        self.rows.append({'line': statement.line, 'kind': kind, 'parent': parent, 'indent': indent, 'code': code,
                          'comment': statement.comment[:_CODE_MAX], **members})
        return len(self.rows) - 1

    def _add_skipped(self, statement: Statement, has_more: bool, parent: int, indent: int) -> None:
        row = self.rows[self._add(statement, 'skipped', parent, indent)]
        row['code'] += f' {UNKNOWN}' if has_more or statement.body else ''

    def _note_candidates(self, row: int, execution: Execution) -> None:
        """Remembers the conditions from which find_deciding() chooses."""
        conditions = [index for index, outer in self._enclosing if outer.statement.kind == 'If' and outer.n_tests > 0]
        if conditions and _changes_role(execution.own, self._node):
            self._role_condition = conditions[-1]
        is_in_loop = any(outer.statement.kind in ('For', 'While') for _, outer in self._enclosing)
        if execution.statement.kind == 'If' and execution.n_tests == 1 and not is_in_loop:
            self._last_condition = row

    def _add_execution(self, execution: Execution, parent: int, indent: int) -> None:
        row = self._add(execution.statement, 'ran', parent, indent, facts=self._describe(execution, False))
        if execution.watched:
            self.rows[row]['watched'] = _describe_watched(execution.watched)
        if sentence := _find_sentence(execution):
            self.rows[row]['sentence'] = sentence
        if execution.calls:
            priority = max(self._rate(callee) for callee in execution.calls.values())
            self.rows[row].update(folded=self._describe(execution, True), priority=priority)
        for callee in execution.calls.values():
            has_header = len(execution.calls) > 1
            if has_header:
                self._add(callee.function, 'header', row, 0, facts=self._describe_arguments(callee))
            self._add_block(callee.function.body, callee, row, int(has_header))
        self._note_candidates(row, execution)  # A condition is decided after the calls within it.
        self._enclosing.append((row, execution))

    def _add_statement(self, statement: Statement, call: Call, parent: int, indent: int) -> None:
        depth = len(self._enclosing)
        if statement in call.executions:
            self._add_execution(call.executions[statement], parent, indent)
        else:
            self._add(statement, 'clause', parent, indent)
        if statement.kind != 'FunctionDef':
            self._add_block(statement.body, call, parent, indent + 1)
        for clause in statement.clauses:
            if clause in call.executions or (clause.kind == 'else' and clause.body[0] in call.executions):
                self._add_statement(clause, call, parent, indent)
            else:
                self._add_skipped(clause, True, parent, indent)
        del self._enclosing[depth:]

    def _add_block(self, block: list[Statement], call: Call, parent: int, indent: int) -> None:
        """Consecutive statements that did not run share one row."""
        for number, statement in enumerate(block):
            if statement in call.executions:
                self._add_statement(statement, call, parent, indent)
            elif number == 0 or block[number - 1] in call.executions:
                has_more = number + 1 < len(block) and block[number + 1] not in call.executions
                self._add_skipped(statement, has_more, parent, indent)

    def add_root(self, call: Call, is_handler: bool) -> None:
        """The handler is always open. What runs before it, like __init__, can be folded."""
        row = self._add(call.function, 'header', -1, 0, facts=self._describe_arguments(call))
        if call.watched:
            self.rows[row]['watched'] = _describe_watched(call.watched)
        if not is_handler:
            priority = self._rate(call)
            self.rows[row].update(folded=self._describe_sends(call.effects, True),
                                  priority=priority if priority > _PRIORITY_HELD else 0)
        candidates = self._role_condition, self._last_condition
        self._add_block(call.function.body, call, -1 if is_handler else row, int(is_handler))
        if not is_handler:
            self._role_condition, self._last_condition = candidates

    def find_deciding(self) -> int:
        """Returns the row of the innermost `if` around the last change of role, or else that of the last condition
        outside a loop, or else -1."""
        return self._role_condition if self._role_condition >= 0 else self._last_condition
