# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs one step: restores the node, calls the method for the event, and builds the reply."""

from __future__ import annotations

import given_state
import hidden_state
import node_api
import recorder
import surroundings
import timeout_draws
import timer_slots
from explanation import explain
from instrument import LINE_HOOK
from log_entries import describe_log, is_placeholder, to_count
from node_class import EVENT_METHODS
from plain_data import Decoder, Encoder, NotPlain
from problems import Problem, show

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Container
    from typing import Any

    from program import Evaluation, Program


def _dispatch(node: Any, event: dict[str, Any], evaluation: Evaluation) -> object:
    methods = evaluation.node_class.methods
    kind = event['kind']
    arguments = []
    fields = {}
    if kind == 'message':
        name = evaluation.node_class.find_receiver(event['name']).method.name
        arguments = [event['from']]
        if event.get('fields'):
            fields = Decoder(evaluation.definitions).decode_fields(event['fields'])
    elif kind == 'timer':
        name, arguments, fields = node_api.take_timer(node, event['name'])
    elif kind == 'read':
        name, arguments = 'client_read', [event['read']]
    elif kind == 'write' and 'value' in event:
        name, arguments = 'client_write', [event['value']]
    else:
        name = 'start' if kind == 'recover' and 'recover' not in methods else EVENT_METHODS[kind][0]
        arguments = [event['to']] if kind == 'transfer' else []
        if name not in methods:
            return None
    method = methods[name]
    if method.is_generator:
        raise Problem(f'`{name}` cannot use `yield`. To continue later, use `self.after`.', method.line)
    if name in vars(node):
        raise Problem(f'`self.{name}` is both a method and an attribute. Rename one of them.', method.line)
    node_api.get_step().handler = name
    return getattr(node, name)(*arguments, **fields)


def _initialize(node: Any, evaluation: Evaluation) -> None:
    vars(node).update(evaluation.node_class.initial_values)
    node.__init__()


def _load(node: Any, event: dict[str, Any], evaluation: Evaluation) -> None:
    """Prepares the disk. The attributes of self serve only for the reply; the first event initializes them again."""
    _initialize(node, evaluation)
    given_state.assign(node, node.disk, evaluation.node_class.disk_attributes, event, evaluation)
    given_state.assign(node, node, evaluation.node_class.own_attributes, event, evaluation)
    recorder.clear_output()


def _dispatch_after_load(node: Any, load: dict[str, Any], event: dict[str, Any], evaluation: Evaluation) -> object:
    given = given_state.measure(node)
    _initialize(node, evaluation)
    given_state.assign(node, node, evaluation.node_class.own_attributes, load, evaluation)
    given = {**given_state.measure(node), **given}
    if event['kind'] == 'start':
        _dispatch(node, event, evaluation)
    given_state.check_kept(node, given, evaluation, recorder.executed_lines())

    # A textbook exercise has no start event, and its first message may truncate the log with good reason.
    return None if event['kind'] == 'start' else _dispatch(node, event, evaluation)


def _encode(owner: str, attributes: dict[str, Any], encoder: Encoder, evaluation: Evaluation) -> dict[str, Any]:
    try:
        return encoder.encode_fields(attributes)
    except NotPlain as error:
        if timeout_draws.has_drawn:
            raise  # The step runs again, and finding the line is slow.
        raise error.problem(f'`{owner}.{error.name}` cannot be kept: {error.reason}',
                            evaluation.index.last_line_with(error.name, recorder.executed_lines())) from None


def _add_shown_values(reply: dict[str, Any], node: object, step: node_api.Step, skips_placeholder: bool,
                      only_on_disk: Container[str]) -> None:
    """Adds what Elector draws. A program may use these names for something else, so other values are no error.

    A task prescribes `self.disk.term` and leaves `self.term` free, so in grading the disk takes precedence."""
    candidate = getattr(node, 'candidate', False)
    reply['candidate'] = 'pre' if candidate == 'pre' else candidate is True
    disk = vars(step.disk)
    term = None if 'term' in only_on_disk else getattr(node, 'term', None)
    vote = None if 'voted_for' in only_on_disk else getattr(node, 'voted_for', None)
    log = None if 'log' in only_on_disk else getattr(node, 'log', None)
    commit = getattr(node, 'commit_index', None)
    votes = getattr(node, 'votes', None)
    if (count := to_count(term)) is not None or (count := to_count(disk.get('term'))) is not None:
        reply['term'] = count
    if step.is_id(vote) or step.is_id(vote := disk.get('voted_for')):
        reply['vote'] = vote
    if isinstance(log, (list, tuple)) or isinstance(log := disk.get('log'), (list, tuple)):
        reply.update(describe_log(log[1:] if skips_placeholder and log and is_placeholder(log[0]) else log))
    if (count := to_count(commit)) is not None:
        reply['commit'] = count
    if reply['leader'] == step.id and isinstance(indexes := getattr(node, 'next_index', None), dict):
        reply['next_index'] = {str(peer): count for peer, index in indexes.items()
                               if step.is_id(peer) and (count := to_count(index)) is not None}
    if isinstance(votes, (set, frozenset, list, tuple, dict)):
        reply['votes'] = len(votes)
    elif (count := to_count(votes)) is not None:
        reply['votes'] = count


def _add_responses(reply: dict[str, Any], step: node_api.Step, event: dict[str, Any], result: object) -> None:
    if result is True and event['kind'] == 'write':
        reply['accept'] = True
    if result is False and event['kind'] == 'read':
        step.responses.append({'read': event['read'], 'forward': True})
    if result is False and 'value' in event:
        step.responses.append({'write': event['value'], 'forward': True})
    if step.responses:
        reply['responses'] = step.responses
    if step.evaluation.node_class.answers_client:
        value = getattr(step.node, 'value', None)
        if value is None or callable(value):
            value = vars(step.disk).get('value')
        reply['value'] = 0 if value is None else to_count(value)


class Stepper:
    def __init__(self, program: Program, keeps_error: bool = False) -> None:
        """An error keeps the frames of its step alive, so only a probe asks for it."""
        self._program = program
        self._keeps_error = keeps_error
        self.error: BaseException | None = None
        self._ring: list[int] = []
        self._ids: frozenset[int] = frozenset()

    def answer(self, request: dict[str, Any]) -> dict[str, Any]:
        evaluation = None
        try:
            evaluation = self._program.evaluate(request.get('parameters'))
            reply = self._run_with_ranges(request, evaluation) or self._run(request, evaluation)
        except BaseException as error:
            self.error = error if self._keeps_error else None
            lines, remarks = recorder.executed_lines(), recorder.remarks()
            recorder.begin(0)  # The values may have a __repr__, which needs a budget.
            reply = {'error': explain(error, self._program.index), 'lines': lines}
        else:
            reply['lines'], remarks = recorder.executed_lines(), recorder.remarks()
        if remarks:
            reply['log'] = remarks
        surroundings.report_uses(reply)

        change = evaluation.watch.find_change() if evaluation is not None else None
        if change is not None:
            problem = {'kind': 'impure', 'text': f'Hidden state: this step changes {change}. {hidden_state.CURE}'}
            line = self._locate_change(request)
            return {'error': {**problem, 'line': line} if line else problem, 'lines': reply['lines']}
        return reply

    def _run_with_ranges(self, request: dict[str, Any], evaluation: Evaluation) -> dict[str, Any] | None:
        """Returns None if the step has to run with real random numbers."""
        if not self._program.may_draw_timeouts or 'timeout_ranges' not in request:
            return None
        timeout_draws.begin(True)
        try:
            reply = self._run(request, evaluation)
            return None if timeout_draws.needs_value else reply
        except BaseException:
            if not timeout_draws.has_drawn:
                raise
            return None
        finally:
            timeout_draws.begin(False)

    def _run(self, request: dict[str, Any], evaluation: Evaluation) -> dict[str, Any]:
        ring = request['ring']
        if ring != self._ring:
            self._ring, self._ids = ring, frozenset(ring)
        step = node_api.Step(evaluation, request['id'], ring, None if request.get('neighbors_only') else self._ids)
        step.gets_reads = 'omits_reads' not in request
        node_api.begin(step)
        surroundings.begin_step(request, evaluation.log_levels)
        recorder.begin(len(ring))
        evaluation.watch.clear_caches()

        definitions = evaluation.definitions
        node = step.node
        if 'has_partial_disk' in request:
            step.disk = node_api.PartialDisk()
        if request.get('disk'):
            vars(step.disk).update(Decoder(definitions).decode_fields(request['disk']))
        state, event = request.get('state'), request['event']
        result = None
        if event['kind'] == 'load':
            _load(node, event, evaluation)
        elif state is None:
            _initialize(node, evaluation)
            result = _dispatch(node, event, evaluation)
        elif given_state.PENDING in state:
            result = _dispatch_after_load(node, state[given_state.PENDING], event, evaluation)
        else:
            if timer_slots.KEY in state:
                state = dict(state)
                step.slots.restore(state.pop(timer_slots.KEY))
            vars(node).update(Decoder(definitions, node).decode_fields(state))
            result = _dispatch(node, event, evaluation)

        leader = getattr(node, 'leader', None)
        if leader is not None and not step.is_id(leader):
            cure = 'To lead, write `self.leader = self.id`.' if leader is True else 'For no leader, use None.'
            raise Problem(f'`self.leader` must be the id of a node, not {show(leader)}. {cure}',
                          evaluation.index.last_line_with('leader', recorder.executed_lines()))
        disk = {}
        for name, value in vars(step.disk).items():
            if value is not None:
                disk[name] = value
        reply: dict[str, Any] = {
            'state': _encode('self', vars(node), Encoder(definitions, node), evaluation),
            'disk': _encode('self.disk', disk, Encoder(definitions), evaluation) if disk else None,
            'leader': leader,
            'send': step.sends,
            'timers': step.timers,
            **step.writes,
        }
        if step.slots.calls:
            # Elector need not parse a state whose members are sorted.
            reply['state'] = {timer_slots.KEY: dict(sorted(step.slots.calls.items())), **reply['state']}
        if event['kind'] == 'load':
            reply.update(state={given_state.PENDING: event}, send=[], timers=[])
        _add_responses(reply, step, event, result)
        _add_shown_values(reply, node, step, 'skips_placeholder' in request,
                          evaluation.node_class.disk_attributes if 'prefers_disk' in request else ())
        return reply

    def _locate_change(self, request: dict[str, Any]) -> int:
        """Repeats a step on a fresh evaluation, and returns the last line that starts before the change."""
        culprit = 0
        has_changed = False

        def check_line(line: int) -> bool:
            nonlocal culprit, has_changed
            has_changed = has_changed or evaluation.watch.find_change() is not None
            if has_changed:
                raise Problem('')
            culprit = line or culprit
            return recorder.count_line(line)

        self._program.forget()
        try:
            evaluation = self._program.evaluate(request.get('parameters'))
            evaluation.builtins[LINE_HOOK] = check_line
            self._run(request, evaluation)
        except BaseException:
            pass  # Only the line matters here.
        self._program.forget()
        return culprit
