# SPDX-License-Identifier: GPL-3.0-or-later
"""What Elector adds to the user's class: self.id, self.send(), self.after() and the rest."""

from __future__ import annotations

import sys

import clock
from node_lists import FixedList
from parameters import SECONDS_MAX
from plain_data import Decoder, Encoder, NotPlain
from problems import FILE_NAME, Limit, Problem, show
from source_index import ast, dotted_name
from timeout_draws import Draw
from timer_slots import TimerSlots

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Callable
    from types import FrameType
    from typing import Any

    from program import Evaluation

_ID_MAX = 999_999  # This is ELECTOR_MAX_ID.
_SENDS_MAX = 3000  # ELECTOR_REPLY_SENDS_MAX
_TIMER_CALLS_MAX = 500  # ELECTOR_REPLY_TIMERS_MAX
_RESPONSES_MAX = 3000  # ELECTOR_REPLY_RESPONSES_MAX
_VALUE_MAX = 10_000_000  # ELECTOR_REPLY_TERM_MAX
_OPERATION_MAX = 2**31 - 1
_TIMES_MAX = 10_000  # This is ELECTOR_REPLY_TIMES_MAX.


class Disk:
    """What survives a crash. A missing attribute reads as None."""

    def __getattr__(self, name: str) -> None:
        if name.startswith('__'):
            raise AttributeError(name)

    def __repr__(self) -> str:
        return f'disk({", ".join(f"{name}={value!r}" for name, value in sorted(vars(self).items()))})'

    def __getitem__(self, name: object, value: object = None) -> None:
        raise Problem('`self.disk` is not a dict. Use attributes, like `self.disk.term`.')

    __setitem__ = __contains__ = __getitem__


class PartialDisk:
    """A disk of which only some attributes are known. Reading another one raises an error."""


class Step:
    """The surroundings and the effects of the running step."""

    def __init__(self, evaluation: Evaluation, node_id: int, ring: list[int], ids: frozenset[int] | None) -> None:
        """Without ids, the node knows only its neighbors, and ring has just these and the node."""
        self.evaluation = evaluation
        self.id = node_id
        self.ring = FixedList(ring)
        self.ids = ids
        self.peers: list[int] | None = None
        self.node: Any = object.__new__(evaluation.cls)
        self.handler = ''  # the name of the method that the event calls
        self.disk: Disk | PartialDisk = Disk()
        self.sends: list[dict[str, Any]] = []
        self.timers: list[dict[str, Any]] = []
        self.writes: dict[str, Any] = {}
        self.responses: list[dict[str, int]] = []
        self.gets_reads = True
        self.slots = TimerSlots(evaluation.node_class.slot_names)

    def get_ring(self, name: str = 'ring') -> list[int]:
        if self.ids is None:
            raise Problem(f'`self.{name}` is not available, because a node knows only its neighbors here. Use '
                          '`self.next` and `self.previous`.')
        return self.ring

    def get_peers(self, name: str = 'peers') -> list[int]:
        if self.peers is None:
            self.peers = FixedList(sorted(set(self.get_ring(name)) - {self.id}))
        return self.peers

    def get_neighbour(self, offset: int) -> int:
        return int(self.ring[(self.ring.index(self.id) + offset) % len(self.ring)])

    def is_id(self, value: object) -> bool:
        return type(value) is int and (0 <= value <= _ID_MAX if self.ids is None else value in self.ids)

    def calling_line(self) -> int:
        frame: FrameType | None = sys._getframe(2)
        while frame is not None and frame.f_code.co_filename != FILE_NAME:
            frame = frame.f_back
        return self.evaluation.index.statement_lines.get(frame.f_lineno, 0) if frame is not None else 0

    def send(self, receivers: list[int], name: object, fields: dict[str, Any]) -> None:
        handler = self.evaluation.node_class.find_handler(name)
        handler.check_fields(fields)
        try:
            encoded = Encoder(self.evaluation.definitions).encode_fields(fields) if fields else fields
        except NotPlain as error:
            raise error.problem(f'The field `{error.name}` cannot be sent: {error.reason}') from None
        line = self.calling_line()
        for receiver in receivers:
            self.sends.append({'to': receiver, 'name': handler.message, 'fields': encoded, 'line': line})
        if len(self.sends) > _SENDS_MAX:
            raise Limit(f'One step can send at most {_SENDS_MAX:,} messages. To repeat something, use `self.after` '
                        'in place of a loop.')

    def set_timer(self, name: str, seconds: list[float] | None, routine: bool, times: int = 1,
                  n_values: int = 0, draw: str | None = None) -> None:
        timer = {'name': name, 'seconds': seconds, 'line': self.calling_line()}
        if routine:
            timer['routine'] = True
        if times != 1:
            timer['times'] = times
        if n_values != 0:
            timer['values'] = n_values
        if draw is not None:
            timer['draw'] = draw
        self.timers.append(timer)
        if len(self.timers) > _TIMER_CALLS_MAX:
            # Only the last call for each timer has an effect.
            self.timers = list({timer['name']: timer for timer in self.timers}.values())

    def respond(self, kind: str, operation: Any, response: dict[str, int]) -> None:
        """kind is 'read' or 'write'."""
        if type(operation) is not int or not 1 <= operation <= _OPERATION_MAX:
            raise Problem(f'A {kind} is the number that `client_{kind}` gets, not {show(operation)}.')
        self.responses.append({kind: operation, **response, 'line': self.calling_line()})
        if len(self.responses) > _RESPONSES_MAX:
            raise Limit(f'One step can respond to at most {_RESPONSES_MAX:,} reads and writes.')

    def check_deferral(self, name: str) -> None:
        if self.evaluation.node_class.answers_writes:
            raise Problem(f'`self.{name}` is for a `client_write` without a parameter. Keep the value, and call '
                          '`self.accept_write(value)` once the write has succeeded.')

    def find_method(self, node: object, method: Any, caller: str) -> str:
        if getattr(method, '__self__', None) is node:
            name = self.evaluation.node_class.method_names.get(method.__func__)
            if name is not None and self.evaluation.node_class.methods[name].lacks_self:
                raise Problem(f'`{name}` lacks `self`. Write `def {name}(self)`.')
            if name is not None:
                return name
        raise Problem(self._explain_timer(method, caller))

    def encode_call(self, node: object, name: str, arguments: tuple[Any, ...], keywords: dict[str, Any]) -> Any:
        """Checks the arguments of a timer, and returns them as JSON. Returns None if there are none."""
        node_class = self.evaluation.node_class
        node_class.methods[name].check_timer_arguments(len(arguments), keywords)
        if name not in (node_class.slot_names if arguments or keywords else node_class.timers):
            raise Problem(f'Elector cannot tell that `{name}` is a timer. Name it in the call, like '
                          f'`self.after(0.5, self.{name}{", …" if arguments or keywords else ""})`.')
        if not (arguments or keywords):
            return None
        try:
            call = {'arguments': list(arguments), 'keywords': dict(sorted(keywords.items()))}
            return Encoder(self.evaluation.definitions, node).encode_fields(call)
        except NotPlain as error:
            raise error.problem(f'An argument of this timer cannot be kept: {error.reason}') from None

    def _explain_timer(self, method: Any, caller: str) -> str:
        index = self.evaluation.index
        methods = self.evaluation.node_class.methods
        line = self.calling_line()
        for call in index.calls(caller):
            if not callable(method) and index.statement_lines[call.lineno] == line:
                arguments = call.args[caller == 'after':] + [word.value for word in call.keywords]
                for argument in arguments[:1]:
                    name = dotted_name(argument.func) if type(argument) is ast.Call else None
                    if name is not None and name.rpartition('.')[2] in methods:
                        cure = 'To call it later' if caller == 'after' else 'To name its timer'
                        return f'`{name}()` calls it now. {cure}, write `{name}`.'
                    owner, _, name = (dotted_name(argument) or '').partition('.')
                    if owner == 'self' and name in methods:
                        return (f'`self.{name}` was assigned {show(method)}, which hides the method `{name}`. '
                                'Rename the attribute.')
        if isinstance(method, str) and method in methods:
            return f'A timer is a method, not its name. Write `self.{method}` without quotes.'
        if method is None and caller == 'cancel':
            return '`self.cancel` takes the method that the timer calls, like `self.cancel(self.ask)`, not None.'
        if callable(method):
            return ('A timer must be a method of this node, like `self.ask`, not a lambda or another function. '
                    'Its arguments follow it, as in `self.after(0.5, self.ask, peer)`.')
        return f'A timer must be a method of this node, like `self.ask`, not {show(method)}.'


_step: Step


def begin(step: Step) -> None:
    global _step
    _step = step


def get_step() -> Step:
    return _step


def take_timer(node: object, timer: str) -> tuple[str, list[Any], dict[str, Any]]:
    """Returns the name of the method that a timer calls, and its arguments."""
    name, encoded = _step.slots.take(timer)
    if encoded is None:
        return name, [], {}
    call = Decoder(_step.evaluation.definitions, node).decode_fields(encoded)
    return name, call['arguments'], call['keywords']


def _unpack(method: Any, arguments: tuple[Any, ...], keywords: dict[str, Any]) -> tuple[Any, tuple[Any, ...], Any]:
    """Takes a functools.partial apart, or the handle that after() has returned."""
    if type(method).__name__ == 'partial':
        return method.func, method.args + arguments, {**method.keywords, **keywords}
    if type(method) is tuple and len(method) == 3 and callable(method[0]):
        return method[0], method[1], method[2]
    return method, arguments, keywords


def _given(name: str, getter: Any, cure: str) -> property:
    def refuse(node: object, value: object = None) -> None:
        raise Problem(f'Elector provides `self.{name}`, and it cannot be assigned. {cure}')

    return property(getter, refuse, refuse)


def _check_range(seconds: Any, pair: list[Any]) -> None:
    if not all(isinstance(number, (int, float)) and not isinstance(number, bool) for number in pair):
        if callable(seconds):
            raise Problem('The time comes first. Write `self.after(0.5, self.ask)`.')
        raise Problem(f'The time is a number of seconds, or a pair like `(0.5, 0.7)`, not {show(seconds)}.')
    if not all(0 <= number <= SECONDS_MAX for number in pair):
        problem = Limit if all(number >= 0 for number in pair) else Problem
        raise problem(f'The time must be between 0 and {SECONDS_MAX} seconds, not {show(seconds)}.')
    if pair[0] > pair[1]:
        raise Problem(f'The shorter time comes first. Write `{(pair[1], pair[0])}`.')


def _to_range(seconds: Any) -> list[float]:
    pair = list(seconds) if isinstance(seconds, (tuple, list)) and len(seconds) == 2 else [seconds, seconds]
    low, high = pair
    if not (type(low) in (int, float) and type(high) in (int, float) and 0 <= low <= high <= SECONDS_MAX):
        _check_range(seconds, pair)
    return [clock.delay(low), clock.delay(high)] if 'clock' in _step.evaluation.uses else [float(low), float(high)]


def _explain_receiver(receiver: object) -> str:
    if receiver is None:
        return 'The receiver is None. Check for that before you send.'
    if isinstance(receiver, str) and not receiver.isdigit():
        return f'The receiver comes first. Write `self.send(receiver, {show(receiver)})`, or use `self.broadcast`.'
    if isinstance(receiver, (list, tuple, set, frozenset)):
        return '`self.send` takes one receiver. Use a loop, or `self.broadcast`.'
    if _step.ids is None:
        return f'There is no node {show(receiver)}. Send to `self.next` or `self.previous`.'
    return f'There is no node {show(receiver)}. The ids are {show(sorted(_step.ids))}; `self.peers` has the others.'


class NodeApi:
    """The last base class of a node. It keeps nothing in the instance, whose attributes are all the user's state."""

    id = _given('id', lambda node: _step.id, 'Remove this line, or use another name.')
    peers = _given('peers', lambda node: _step.get_peers(), 'Keep your own list under another name, like `self.alive`.')
    ring = _given('ring', lambda node: _step.get_ring(), 'Keep your own list under another name, like `self.alive`.')
    next = _given('next', lambda node: _step.get_neighbour(1), 'Use another name, like `self.successor`.')
    previous = _given('previous', lambda node: _step.get_neighbour(-1), 'Use another name, like `self.predecessor`.')
    disk = _given('disk', lambda node: _step.disk, 'Set its attributes, like `self.disk.term = 0`.')

    def __repr__(self) -> str:
        return f'<node {_step.id}>'

    def send(self, /, *arguments: Any, **fields: Any) -> None:
        if len(arguments) != 2:
            raise Problem('`self.send` takes a receiver, a name, and then fields with their names. '
                          'Write it like `self.send(3, "VOTE", term=2)`.')
        if not _step.is_id(arguments[0]):
            raise Problem(_explain_receiver(arguments[0]))
        _step.send([arguments[0]], arguments[1], fields)

    def broadcast(self, /, *arguments: Any, **fields: Any) -> None:
        if len(arguments) != 1:
            raise Problem('`self.broadcast` takes a name, and then fields with their names. '
                          'Write it like `self.broadcast("VOTE", term=2)`.')
        _step.send(_step.get_peers('broadcast'), arguments[0], fields)

    def after(self, seconds: Any, method: Any, *arguments: Any, routine: bool = False, times: Any = 1,
              **keywords: Any) -> Any:
        """Returns a handle for cancel(), as other timer APIs do."""
        seconds, n_values = seconds.take_range() if type(seconds) is Draw else (seconds, 0)
        bounds = _to_range(seconds)
        if type(times) is not int or not 1 <= times <= _TIMES_MAX:
            problem = Limit if type(times) is int and times > _TIMES_MAX else Problem
            raise problem(f'`times` must be a whole number from 1 to {_TIMES_MAX:,}, not {show(times)}.')
        method, arguments, keywords = _unpack(method, arguments, keywords)
        name = _step.find_method(self, method, 'after')
        call = _step.encode_call(self, name, arguments, keywords)
        _step.set_timer(name if call is None else _step.slots.assign(name, call), bounds, routine, times, n_values)
        return method if call is None else (method, arguments, keywords)

    def after_same(self, seconds: Any, method: Any, *, redraw: bool = False, routine: bool = False) -> Any:
        """Like after(), but repeats the random number of the previous call unless redraw is true."""
        bounds = _to_range(seconds)
        name = _step.find_method(self, method, 'after')
        _step.encode_call(self, name, (), {})
        _step.set_timer(name, bounds, routine, draw='new' if redraw else 'same')
        return method

    def defer_write(self) -> None:
        _step.check_deferral('defer_write')
        _step.writes['defer'] = True

    def accept_deferred_write(self) -> None:
        _step.check_deferral('accept_deferred_write')
        calls = _step.writes.setdefault('accept_deferred', [])
        calls.append([_step.calling_line(), getattr(self, 'leader', None) == _step.id])
        if len(calls) > _SENDS_MAX:
            raise Limit(f'One step can accept at most {_SENDS_MAX:,} writes.')

    def cancel(self, method: Any, *arguments: Any, **keywords: Any) -> None:
        method, arguments, keywords = _unpack(method, arguments, keywords)
        name = _step.find_method(self, method, 'cancel')
        call = _step.encode_call(self, name, arguments, keywords) if arguments or keywords else None
        if call is None and name in _step.evaluation.node_class.timers:
            _step.set_timer(name, None, False)
        for slot in _step.slots.release(name, call):
            _step.set_timer(slot, None, False)


class _Default:
    """Like a property, but an attribute of the same name hides it."""

    def __init__(self, getter: Callable[[], object]) -> None:
        self._getter = getter

    def __get__(self, node: object, cls: object = None) -> object:
        return self._getter()


class ClientApi:
    """A further base class of a node that answers reads or writes. Any other program may use these names for itself."""

    gets_reads = _Default(lambda: _step.gets_reads)

    def answer_read(self, read: Any, *misplaced: Any, **answer: Any) -> None:
        if misplaced or answer.keys() not in ({'value'}, {'index'}):
            raise Problem('`self.answer_read` takes a read, and either `value=…` or `index=…`.')
        (name, number), = answer.items()
        if type(number) is not int or not 0 <= number <= _VALUE_MAX:
            raise Problem(f'`{name}` must be a whole number from 0 to {_VALUE_MAX:,}, not {show(number)}.')
        _step.respond('read', read, answer)

    def refuse_read(self, read: Any) -> None:
        _step.respond('read', read, {})

    def accept_write(self, value: Any) -> None:
        if not _step.evaluation.node_class.answers_writes:
            raise Problem('`self.accept_write` needs the value of a write. Write `def client_write(self, value)`.')
        _step.respond('write', value, {'accept': True})
