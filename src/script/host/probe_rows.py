# SPDX-License-Identifier: GPL-3.0-or-later
"""Turns a recording into the rows of This Step; src/run/step-outline.h describes their members.

What stands beside a line is a list of facts, which Elector translates. Each fact is an object with one of these forms:

    text                   a value, an argument or a change, in Python's notation
    test, true, of         a condition with its values, and how often it held
    send, to, named        a message's id and its receivers; named is true if the line itself does not name the message
    unsent                 the line sends, but an error discards the effects of the step
    timer                  the duration in microseconds
    stopped                the line stops a timer that was running
    times                  how often the line ran
    error                  the line raised the error
"""

from __future__ import annotations

from probe_points import RESULT
from value_copies import UNKNOWN, describe_change

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any

    from probe_points import Statement
    from probe_recording import Call, Effects, Execution

    Fact = dict[str, Any]

# How much a call deserves to be open. They equal ElectorStepPriority.
_PRIORITY_HELD, _PRIORITY_SENDS, _PRIORITY_ERROR = 1, 2, 3

_CODE_MAX = 300
_TIMERS_LISTED = 4


def _says_nothing(text: str, code: str) -> bool:
    """A value says nothing if the code spells it out, or if it is an object that cannot be shown."""
    return not text or text == UNKNOWN or text.startswith(f'({UNKNOWN}, ') or code.endswith(f' {text}')


def _describe_result(execution: Execution) -> list[Fact]:
    """Describes the value that a statement has assigned, returned or iterated over."""
    statement = execution.statement
    if statement.kind == 'AugAssign' and RESULT in execution.values:
        return [{'text': f'{statement.name} = {execution.values[RESULT]}'}]
    text = statement.formula.fill(execution.values) if statement.formula is not None else ''
    if statement.formula is not None and statement.formula.operands and text:
        text += f': {execution.values[RESULT]}' if execution.values.get(RESULT, text) != text else ''
    elif statement.kind == 'For' and text[:1] in ('[', '{') and text[-1] in ']}' and len(text) > 2:
        text = text[1:-1]
    return [] if _says_nothing(text, statement.code) else [{'text': text}]


class Rows:
    def __init__(self, timer_facts: dict[int, Fact], failed: Execution | None, has_error: bool) -> None:
        """timer_facts has the fact of each timer call that matters, by the id() of its entry in the step."""
        self.rows: list[dict[str, Any]] = []
        self._timer_facts = timer_facts
        self._has_error = has_error
        self._failed = failed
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
            test = statement.formula.fill(execution.values) if execution.n_tests == 1 else ''
            facts.append({'test': '' if test in ('True', 'False', UNKNOWN) else test, 'true': execution.n_true,
                          'of': execution.n_tests})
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

    def _add_statement(self, statement: Statement, call: Call, parent: int, indent: int) -> None:
        execution = call.executions.get(statement)
        if execution is None:
            self._add(statement, 'clause', parent, indent)
        else:
            row = self._add(statement, 'ran', parent, indent, facts=self._describe(execution, False))
            if execution.calls:
                priority = max(self._rate(callee) for callee in execution.calls.values())
                self.rows[row].update(folded=self._describe(execution, True), priority=priority)
            for callee in execution.calls.values():
                has_header = len(execution.calls) > 1
                if has_header:
                    self._add(callee.function, 'header', row, 0, facts=self._describe_arguments(callee))
                self._add_block(callee.function.body, callee, row, int(has_header))
        if statement.kind != 'FunctionDef':
            self._add_block(statement.body, call, parent, indent + 1)
        for clause in statement.clauses:
            if clause in call.executions or (clause.kind == 'else' and clause.body[0] in call.executions):
                self._add_statement(clause, call, parent, indent)
            else:
                self._add_skipped(clause, True, parent, indent)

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
        if not is_handler:
            priority = self._rate(call)
            self.rows[row].update(folded=self._describe_sends(call.effects, True),
                                  priority=priority if priority > _PRIORITY_HELD else 0)
        self._add_block(call.function.body, call, -1 if is_handler else row, int(is_handler))
