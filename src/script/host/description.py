# SPDX-License-Identifier: GPL-3.0-or-later
"""Builds the reply to hello."""

from __future__ import annotations

from instrument import find_reported_lines
from lock_statements import describe_lock
from node_class import EVENT_METHODS
from problems import Problem, show

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any

    from program import Evaluation, Program

VERSION = 1

# What Elector can draw, and the attribute that holds it.
_SHOWN = {'term': 'term', 'vote': 'voted_for', 'votes': 'votes', 'log': 'log'}


def _find_routine_messages(evaluation: Evaluation) -> list[str]:
    line = evaluation.index.line_of_definition('ROUTINE')
    names = evaluation.namespace.get('ROUTINE', ())
    if not isinstance(names, (tuple, list, set, frozenset)):
        names = [names]
    try:
        messages = [evaluation.node_class.find_handler(name).message for name in names]
    except Problem as problem:
        raise Problem(f'`ROUTINE` lists the routine messages. {problem.text}', line) from None
    if 'heartbeat' in evaluation.node_class.handlers:
        messages.insert(0, 'HEARTBEAT')
    return list(dict.fromkeys(messages))


def describe(program: Program) -> dict[str, Any]:
    evaluation = program.evaluate()
    node_class = evaluation.node_class
    own, on_disk = node_class.own_attributes, node_class.disk_attributes - {'votes'}
    shown = {**_SHOWN, 'value': 'value'} if node_class.answers_client else _SHOWN
    description = {
        'type': 'hello',
        'version': VERSION,
        'messages': [handler.message for handler in node_class.handlers.values()],
        'routine_messages': _find_routine_messages(evaluation),
        'timers': node_class.timers + [slot for slots in node_class.slot_names.values() for slot in slots],
        'events': [event for event in ('election', 'write', 'transfer', 'shutdown')
                   if EVENT_METHODS[event][0] in node_class.methods] + ['read'] * node_class.has_reads,
        'shows': [name for name, attribute in shown.items() if attribute in own or attribute in on_disk],
        'persists': [name for name, attribute in shown.items() if attribute in on_disk],
        'loads': [name for name in ('log', 'zxid') if name in own or name in on_disk],
        'parameters': [{
            'name': parameter.name,
            'value': parameter.default if parameter.is_range else [parameter.default] * 2,
            'range': parameter.is_range,
            'duration': parameter.is_duration,
            'comment': program.comments.of_parameter(parameter.statement.lineno),
        } for parameter in program.parameters],
        'durations': program.durations,
        'statements': sorted(set().union(*map(find_reported_lines, evaluation.index.nodes('FunctionDef')))),
        'comments': program.comments.sentences(),
    }
    if program.uses:
        description['uses'] = program.uses
    based_on = evaluation.namespace.get('BASED_ON')
    if based_on is not None:
        if not isinstance(based_on, str):
            raise Problem(f'`BASED_ON` names a built-in algorithm, like "raft", not {show(based_on)}.',
                          evaluation.index.line_of_definition('BASED_ON'))
        description['based_on'] = based_on
        if based_on.replace(',', ' ').split()[:1] == ['lease']:
            description['lock'] = describe_lock(evaluation.namespace)
    if 'TOLERATES' in evaluation.namespace:
        # No value is an error here, because a saved run must still play; see script/declarations.c.
        tolerates = evaluation.namespace['TOLERATES']
        description['tolerates'] = tolerates if type(tolerates) is str and tolerates.isalpha() else ''
    ordered_links = evaluation.namespace.get('ORDERED_LINKS', False)
    if not isinstance(ordered_links, bool):
        raise Problem(f'`ORDERED_LINKS` is True or False, not {show(ordered_links)}.',
                      evaluation.index.line_of_definition('ORDERED_LINKS'))
    if ordered_links:
        description['ordered_links'] = True
    if node_class.answers_writes:
        description['answers_writes'] = True
    if node_class.answers_client and evaluation.namespace.get('LEADERLESS'):
        description['leaderless'] = True
    return description
