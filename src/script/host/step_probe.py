# SPDX-License-Identifier: GPL-3.0-or-later
"""Answers a request of the type "probe": repeats one step with probes, and checks that it does what it did in the run.

    step        an ordinary step request. {"$runs": [[term, count], …]} in it stands for a log
    running     the names of the timers that were running before the step
    watched     optional; by line, the expressions whose values the line's row is to report
    expected    sends: to, name and perhaps fields; timers: pairs of a name and microseconds, or null for a stop
                lines, fails: for a program, the lines that ran, and whether it raised an error
                state, disk, running: for the listing of an algorithm in C, what holds after the step

The reply has the rows of probe_rows.py, or else "mismatch" with the first difference. The list of rows is empty only if
the program has no handler for the event. "deciding" is the index of the row that decides if no ranked line ran, or -1.
"""

from __future__ import annotations

import node_api
from import_uses import replace_uniform_timeouts
from instrument import instrument
from parameters import DurationFlow, find_parameters
from plain_data import Decoder
from probe_points import ProbePoints
from probe_recording import STATEMENTS_MAX, Recording
from probe_rows import Rows
from program import Program
from source_index import SourceIndex
from steps import Stepper

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Iterator
    from typing import Any

    from node_api import Step

_MICROSECOND = 1e-6
_TOLERANCE = 1.001 * _MICROSECOND


def _expand_logs(value: Any) -> Any:
    if type(value) is list:
        return [_expand_logs(item) for item in value]
    if type(value) is not dict:
        return value
    if '$runs' not in value:
        return {name: _expand_logs(item) for name, item in value.items()}
    log: list[int] = []
    for term, count in value['$runs']:
        log += [term] * count
    return log


def _is_close(one: Any, other: Any) -> bool:
    """Times may differ by a microsecond."""
    if one == other:
        return True
    if {type(one), type(other)} <= {int, float}:
        return bool(abs(one - other) <= _TOLERANCE)
    if isinstance(one, dict) and isinstance(other, dict):
        return one.keys() == other.keys() and all(_is_close(item, other[key]) for key, item in one.items())
    return (type(one) in (list, tuple) and type(one) is type(other) and len(one) == len(other)
            and all(map(_is_close, one, other)))


def _compare_sends(step: Step, expected: list[dict[str, Any]]) -> Iterator[str]:
    def decode(send: dict[str, Any]) -> Any:
        return Decoder(step.evaluation.definitions).decode_fields(send['fields'])

    actual, wanted = ([(send['name'], send['to']) for send in sends] for sends in (step.sends, expected))
    if actual != wanted:
        yield f'it sends {actual[:9]}, not {wanted[:9]}'
    for send, other in zip(step.sends, expected):
        if 'fields' in other and send['fields'] != other['fields'] and not _is_close(decode(send), decode(other)):
            yield f'{send["name"]} has {send["fields"]}, not {other["fields"]}'


def _compare_timers(step: Step, request: dict[str, Any]) -> Iterator[str]:
    """Only the last call for each timer has an effect."""
    expected = request['expected']
    calls = {timer['name']: timer for timer in step.timers}
    started = {name: timer for name, timer in calls.items() if timer['seconds'] is not None}
    durations = {name: time * _MICROSECOND for name, time in dict(expected['timers']).items() if time is not None}
    running = (set(request['running']) - calls.keys()) | started.keys()
    if started.keys() != durations.keys() or running != set(expected['running']):
        yield (f'it starts {sorted(started)} and leaves {sorted(running)} running, not {sorted(durations)} and '
               f'{sorted(expected["running"])}')
    for name in started.keys() & durations.keys():
        low, high = (bound * started[name].get('times', 1) for bound in started[name]['seconds'])
        if not low - _TOLERANCE <= durations[name] <= high + _TOLERANCE:
            yield f'{name} takes {low} to {high} s, not {durations[name]} s'


def _compare_state(step: Step, expected: dict[str, Any]) -> Iterator[str]:
    for owner, attributes in ((step.node, expected['state']), (step.disk, expected['disk'])):
        for name, value in Decoder(step.evaluation.definitions).decode_fields(attributes).items():
            if not _is_close(getattr(owner, name, None), value):
                yield f'{name} is {getattr(owner, name, None)!r}, not {value!r}'


def _compare(step: Step, reply: dict[str, Any], request: dict[str, Any]) -> Iterator[str]:
    expected = request['expected']
    if ('error' in reply) != expected.get('fails', False):
        yield f'it fails with {reply["error"]}' if 'error' in reply else 'it does not fail'
    if 'lines' in expected and reply['lines'] != expected['lines']:
        yield f'it runs the lines {reply["lines"]}'
    if 'error' not in reply:
        yield from _compare_sends(step, expected['sends'])
    if 'state' in expected:
        yield from _compare_timers(step, request)
        yield from _compare_state(step, expected)


def _describe_timers(step: Step, request: dict[str, Any]) -> dict[int, dict[str, Any]]:
    """Pairs the calls that start a timer with the durations that the run has drawn, from the last one back."""
    drawn: dict[str, list[int]] = {}
    for name, duration in request['expected']['timers']:
        drawn.setdefault(name, []).extend([] if duration is None else [duration])
    facts: dict[int, dict[str, Any]] = {}
    for timer in reversed(step.timers):
        if timer['seconds'] is not None and drawn.get(timer['name']):
            facts[id(timer)] = {'timer': drawn[timer['name']].pop()}
        elif 'state' in request['expected'] and timer['seconds'] and timer['seconds'][0] == timer['seconds'][1]:
            # A timer of C that stands for two methods is named only after the one that it calls in the end.
            facts[id(timer)] = {'timer': round(timer['seconds'][0] * timer.get('times', 1) / _MICROSECOND)}
    running = set(request['running'])
    for timer in step.timers:
        if timer['seconds'] is not None:
            running.add(timer['name'])
        elif timer['name'] in running:
            running.remove(timer['name'])
            facts[id(timer)] = {'stopped': True}
    return facts


class StepProbe:
    def __init__(self, source: str) -> None:
        """The probes go into a second syntax tree, so that the analysis of the program sees none of them."""
        program = Program(SourceIndex(source))
        index = SourceIndex(source)
        replace_uniform_timeouts(index)
        parameters = find_parameters(index, DurationFlow(index))
        self._recording = Recording(ProbePoints(index).statements)
        program.code = instrument(index, parameters)
        program.hooks = self._recording.hooks
        self._program = program
        self._stepper = Stepper(program, keeps_error=True)

    def answer(self, request: dict[str, Any]) -> dict[str, Any]:
        recording = self._recording
        if 'state' in request['expected']:
            request = _expand_logs(request)
            if 'disk' in request['step']:  # The converter has left out the attributes that it does not know.
                request['step']['has_partial_disk'] = True
        self._program.evaluate(request['step'].get('parameters'))  # The module's own code is not a part of the step.
        recording.begin(request.get('watched', {}))
        reply = self._stepper.answer(request['step'])
        recording.end()
        step = recording.step or node_api.get_step()
        if recording.n_statements > STATEMENTS_MAX:
            return {'mismatch': f'it runs more than {STATEMENTS_MAX} statements'}
        for difference in _compare(step, reply, request):
            return {'mismatch': difference[:1000]}
        has_error = 'error' in reply
        if step.handler and step.evaluation.node_class.methods[step.handler].function_name == '<lambda>':
            return {'mismatch': 'a lambda has no statement that its effects belong to'}
        if not recording.roots and (has_error or step.handler):
            return {'mismatch': 'it runs no statement'}
        failed = recording.find_failed(self._stepper.error, reply['error'].get('line', 0)) if has_error else None
        rows = Rows({} if has_error else _describe_timers(step, request), failed, has_error, request['step']['id'])
        for call in recording.roots.values():
            rows.add_root(call, call.function.name == step.handler or len(recording.roots) == 1)
        return {'rows': rows.rows, 'deciding': rows.find_deciding()}
