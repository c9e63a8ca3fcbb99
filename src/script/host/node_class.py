# SPDX-License-Identifier: GPL-3.0-or-later
"""Inspects the user's class Node: its handlers, timers and initial values."""

from __future__ import annotations

from event_logging import Logger
from import_uses import assigns_logger
from plain_data import FunctionType
from problems import MODULE_NAME, Problem, closest, join_names, show
from source_index import SourceIndex, ast, last_name
from timer_slots import share_out

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any

_TIMERS_MAX = 60  # ELECTOR_MAX_TIMERS
_MESSAGES_MAX = 63  # One of ELECTOR_MAX_MESSAGE_TYPES is reserved.
_VARIABLE_ARGUMENTS = 0x04
_VARIABLE_KEYWORDS = 0x08
_GENERATOR = 0x20

_MISNAMED_STARTS = ('start', 'on_start', 'onstart', 'boot', 'on_boot', 'on_init', '_init_', '__start__')

GIVEN = ('id', 'peers', 'ring', 'next', 'previous', 'disk')

# The method for each event, and its parameters after self.
EVENT_METHODS = {
    'start': ('start', ()),
    'recover': ('recover', ()),
    'election': ('start_election', ()),
    'write': ('client_write', ()),
    'transfer': ('transfer_leadership', ('target',)),
    'shutdown': ('shutdown', ()),
}


def message_key(name: str) -> str:
    """Returns what follows "on_" in the name of a message's handler."""
    return name.lower().replace('-', '_').replace(' ', '_')


class Method:
    """A method, and the arguments that it takes after self."""

    def __init__(self, name: str, member: Any) -> None:
        self.name = name
        self.member = member
        function = getattr(member, '__func__', member)
        while isinstance(getattr(function, '__wrapped__', None), FunctionType):
            function = function.__wrapped__
        code = function.__code__
        self.function_name: str = function.__name__
        self.line: int = code.co_firstlineno
        self.is_generator = bool(code.co_flags & _GENERATOR)
        self.takes_any_count = bool(code.co_flags & _VARIABLE_ARGUMENTS)
        self.takes_any_field = bool(code.co_flags & _VARIABLE_KEYWORDS)
        skipped = 0 if isinstance(member, staticmethod) else 1
        self.lacks_self = code.co_argcount < skipped and not self.takes_any_count
        self.positional: tuple[str, ...] = code.co_varnames[skipped:code.co_argcount]
        self.required = self.positional[:max(0, len(self.positional) - len(function.__defaults__ or ()))]
        self.keywords: tuple[str, ...] = code.co_varnames[code.co_argcount:code.co_argcount + code.co_kwonlyargcount]
        self.required_keywords = tuple(word for word in self.keywords if word not in (function.__kwdefaults__ or ()))

    def accepts(self, count: int) -> bool:
        fits = count <= len(self.positional) or self.takes_any_count
        return fits and count >= len(self.required) and not self.required_keywords and not self.lacks_self

    def check_timer_arguments(self, count: int, keywords: dict[str, Any]) -> None:
        if count == 0 and not (keywords or self.required or self.required_keywords):
            return
        free = (*self.positional[count:], *self.keywords)
        missing = [name for name in (*self.required[count:], *self.required_keywords) if name not in keywords]
        unknown = [name for name in keywords if name not in free and not self.takes_any_field]
        if count > len(self.positional) and not self.takes_any_count:
            raise Problem(f'This timer passes {count} {"argument" if count == 1 else "arguments"}, but `{self.name}` '
                          f'takes {join_names(self.positional) or "none"}.')
        if unknown:
            raise Problem(f'`{self.name}` does not take {join_names(unknown)}. The options of `self.after` are '
                          '`routine` and `times`; other keywords go to the method.')
        if missing:
            raise Problem(f'`{self.name}` needs {join_names(missing)}. Pass arguments after the method, like '
                          f'`self.after(0.5, self.{self.name}, {missing[0]})`.')


class Handler:
    def __init__(self, method: Method, message: str) -> None:
        self.method = method
        self.message = message
        self._fields = {*method.positional[1:], *method.keywords}
        self._required = {*method.required[1:], *method.required_keywords}
        self._reserved = {'self', *method.positional[:1]}

    def check_fields(self, fields: dict[str, Any]) -> None:
        given = fields.keys()
        if given >= self._required and (given <= self._fields
                                        or self.method.takes_any_field and given.isdisjoint(self._reserved)):
            return
        method = self.method
        for name in sorted(given & self._reserved):
            raise Problem(f'A field cannot be called `{name}`: `{method.name}` already has that parameter, and its '
                          'first one after `self` receives the sender. Drop or rename the field.')
        missing = sorted(self._required - given)
        extra = [] if method.takes_any_field else sorted(given - self._fields)
        if missing and extra:
            raise Problem(f'`{method.name}` takes {join_names(missing)}, but this message has {join_names(extra)}. '
                          'Use the same names in both places.')
        if missing:
            raise Problem(f'`{method.name}` needs {join_names(missing)}, which this message lacks. '
                          f'Add `{", ".join(name + "=…" for name in missing)}`.')
        wanted = ', '.join(('self', *(method.positional or ('sender',)), *extra))
        raise Problem(f'`{method.name}` does not take {join_names(extra)}. Write `def {method.name}({wanted})`.')


def _is_immutable(value: object) -> bool:
    if isinstance(value, (tuple, frozenset)):
        return all(map(_is_immutable, value))
    is_enum_member = hasattr(type(value), '__members__') and not isinstance(value, type)
    return value is None or isinstance(value, (int, float, str)) or is_enum_member


def find_class(namespace: dict[str, Any], index: SourceIndex) -> type:
    cls = namespace.get('Node')
    if isinstance(cls, type):
        return cls
    others = [name for name, value in namespace.items()
              if isinstance(value, type) and value.__module__ == MODULE_NAME and hasattr(value, 'start')]
    if others:
        raise Problem(f'There is no class `Node`. Rename `{others[-1]}` to `Node`.',
                      index.line_of_definition(others[-1]))
    raise Problem('There is no class `Node`. Begin with `class Node:` and `def start(self):`.', 1)


class NodeClass:
    def __init__(self, cls: type, index: SourceIndex, message_ids: object) -> None:
        members: dict[str, Any] = {}
        for base in reversed(cls.__mro__):
            if base.__module__ == MODULE_NAME:
                members.update(vars(base))
        self.members = members
        self.methods = {name: Method(name, member) for name, member in members.items()
                        if isinstance(getattr(member, '__func__', member), FunctionType)}
        self.initial_values = {name: value for name, value in members.items()
                               if not name.startswith('_') and not name.isupper() and _is_immutable(value)}
        if 'leader' not in members:
            self.initial_values['leader'] = None
        # An alias like `retry = start_election` is the same timer as the original.
        self.method_names: dict[object, str] = {}
        for name, method in self.methods.items():
            if method.member not in self.method_names or name == method.function_name:
                self.method_names[method.member] = name

        self.has_reads = self._takes_operation('client_read')
        self.answers_writes = self._takes_operation('client_write')
        self.answers_client = self.has_reads or self.answers_writes
        self._check(index)
        self.handlers = self._find_handlers(index)
        self.timers = self._find_timers(index)
        self.slot_names = share_out(self._find_timers_with_arguments(index), _TIMERS_MAX - len(self.timers))
        self.own_attributes, self.disk_attributes = self._find_attributes(index)
        self._handlers_by_spelling: dict[str, Handler] = {}
        self._handlers_by_id: dict[str, Handler] = {}
        self._assign_ids(message_ids, index)

    def _takes_operation(self, name: str) -> bool:
        """Only a method with one required parameter gets a read or a value. In any other form, client_read is a helper,
        and client_write leaves the answer to Elector."""
        method = self.methods.get(name)
        return method is not None and len(method.required) == 1 and method.accepts(1)

    def _assign_ids(self, ids: object, index: SourceIndex) -> None:
        """Applies MESSAGE_IDS, which gives a message like "RequestVote" its id in scenarios, faults and JSON."""
        if not isinstance(ids, dict) or not all(isinstance(text, str) for pair in ids.items() for text in pair):
            return  # The program uses the name for something else.
        for name, message in ids.items():
            words = ''.join(f'_{letter}' if letter.isupper() else letter for letter in name).lstrip('_')
            handler = self.handlers.get(message_key(words)) or self.handlers.get(message_key(name))
            if handler is not None:
                handler.message = message
                self._handlers_by_spelling[name] = self._handlers_by_id[message] = handler
        if self._handlers_by_id and len({it.message.upper() for it in self.handlers.values()}) < len(self.handlers):
            raise Problem('Two messages have the same id. Change one in `MESSAGE_IDS`.',
                          index.line_of_definition('MESSAGE_IDS'))

    def find_receiver(self, message: str) -> Handler:
        """Returns the handler of a message that arrives under its id."""
        return self._handlers_by_id.get(message) or self.find_handler(message)

    def _check(self, index: SourceIndex) -> None:
        for name in GIVEN:
            is_own_code = name in self.methods or isinstance(self.members.get(name), property)
            if name in self.members and not (is_own_code and name in ('next', 'previous')):
                raise Problem(f'Elector provides `self.{name}`. Remove or rename this definition.',
                              index.line_of_definition(name))
        if 'leader' in self.methods:
            raise Problem('`self.leader` holds the id of the leader. Rename this method.', self.methods['leader'].line)
        if self.members.get('__slots__'):
            raise Problem('`Node` cannot have `__slots__`. Remove this line.', index.line_of_definition('__slots__'))
        if 'start' not in self.methods and 'start_election' not in self.methods and not self.answers_client:
            similar = 'on_start' if 'on_start' in self.methods else closest('start', self.methods)
            cure = f'Rename `{similar}` to `start`.' if similar else 'Add `def start(self):`, which is called at boot.'
            raise Problem(f'`Node` has no method `start`. {cure}', index.line_of_definition(similar or 'Node'))
        if 'start' not in self.methods:
            # With start_election alone, a class is valid, but nothing would call a misnamed start.
            used = {last_name(node) for node in index.nodes('Attribute')} | set(index.strings())
            for name, unused in self.methods.items():
                if name.lower() in _MISNAMED_STARTS and name not in used and unused.accepts(0):
                    raise Problem(f'Nothing calls `{name}`. Rename it to `start`, which is called at boot.',
                                  unused.line)
        for name, arguments in (('__init__', ()), *EVENT_METHODS.values()):
            method = self.methods.get(name)
            if name == 'client_write' and method is not None and method.required:
                arguments = ('value',)
            if method is not None and not method.accepts(len(arguments)):
                hint = ' `self.id` and `self.peers` are already set.' if name == '__init__' else ''
                raise Problem(f'Elector calls `{name}` with other arguments. '
                              f'Write `def {name}({", ".join(("self", *arguments))})`.{hint}',
                              index.line_of_definition(name) or index.line_of_definition('Node'))

    def _find_attributes(self, index: SourceIndex) -> tuple[set[str], set[str]]:
        """Returns the attributes that the source gives to self, and those that it gives to the disk."""
        own = {*self.members, *self.members.get('__dataclass_fields__', ())} - self.methods.keys()
        disks = {'disk', *(last_name(target) for target, value in index.assignments() if last_name(value) == 'disk')}
        stores = [node for node in index.nodes('Attribute') if type(node.ctx) is ast.Store]
        own |= {node.attr for node in stores if last_name(node.value) == 'self'}
        on_disk = {node.attr for node in stores if last_name(node.value) in disks - {None}}

        # An attribute that is only read here is set under another name for the disk, or by setattr().
        on_disk |= {node.attr for node in index.nodes('Attribute') if last_name(node.value) == 'disk'} - own
        if 'log' in own and (type(self.members.get('log')) is Logger or assigns_logger(index, 'log')):
            own.remove('log')
        return own, on_disk

    def _find_handlers(self, index: SourceIndex) -> dict[str, Handler]:
        # A message is shown in capitals, unless the source sends it under a name like "RequestVote".
        spellings = {message_key(text): text.upper() for text in index.strings() if '-' in text and ' ' not in text}
        spellings.update({message_key(text): text for text in index.strings() if text.isupper() and ' ' not in text})
        for call in index.calls('send', 'broadcast'):
            for argument in call.args:
                text = getattr(argument, 'value', None)
                if isinstance(text, str) and text.isidentifier() and not text.islower():
                    spellings[message_key(text)] = text
        spellings['heartbeat'] = 'HEARTBEAT'

        handlers = {}
        for name, method in self.methods.items():
            # A method like on_timeout(self) takes no sender, so it is a timer or a helper.
            if name.startswith('on_') and len(name) > 3 and (method.positional or method.takes_any_count):
                key = message_key(name[3:])
                handlers[key] = Handler(method, spellings.get(key, key.upper()))
                if len(handlers) > _MESSAGES_MAX:
                    raise Problem(f'An algorithm can have at most {_MESSAGES_MAX} message handlers. Merge some, and '
                                  'tell them apart by a field.', method.line)
        return handlers

    def _find_timers(self, index: SourceIndex) -> list[str]:
        """Returns the methods that need no arguments, and that the source mentions without calling them."""
        called = {id(call.func) for call in index.nodes('Call')}
        mentioned = {last_name(node) for node in index.nodes('Attribute') if id(node) not in called}
        possible = [method for name, method in self.methods.items()
                    if isinstance(method.member, FunctionType) and method.accepts(0) and not name.endswith('__')]
        chosen = [method for method in possible if method.name in mentioned or method.function_name in mentioned]
        timers = list(dict.fromkeys(self.method_names[method.member] for method in chosen))
        if len(timers) > _TIMERS_MAX:
            raise Problem(f'An algorithm can have at most {_TIMERS_MAX} timers. Let one timer do several jobs.',
                          self.methods[timers[_TIMERS_MAX]].line)

        # getattr() can reach any method. Those whose names occur as strings are the likeliest.
        if any(type(call.args[1]).__name__ != 'Constant' or call.args[1].value in self.methods
               for call in index.calls('getattr') if len(call.args) > 1):
            strings = set(index.strings())
            possible.sort(key=lambda method: method.name not in strings)
            timers = list(dict.fromkeys(timers + [self.method_names[method.member] for method in possible]))
        return timers[:_TIMERS_MAX]

    def _find_timers_with_arguments(self, index: SourceIndex) -> list[str]:
        passed = [call.args[0] for call in index.calls('partial') if call.args]
        passed += [call.args[1] for call in index.calls('after') if len(call.args) > 1
                   and (len(call.args) > 2 or any(word.arg not in ('routine', 'times') for word in call.keywords))]
        names = {last_name(node) for node in passed}
        if not names <= self.methods.keys():
            # The method comes from a variable, so it may be any that the source mentions without calling it.
            called = {id(call.func) for call in index.nodes('Call')}
            names |= {last_name(node) for node in index.nodes('Attribute') if id(node) not in called}
        return list(dict.fromkeys(
            self.method_names[method.member] for name, method in self.methods.items()
            if name in names and isinstance(method.member, FunctionType)
            and (method.positional or method.keywords or method.takes_any_count or method.takes_any_field)))

    def find_handler(self, name: object) -> Handler:
        if type(name) is str and name in self._handlers_by_spelling:
            return self._handlers_by_spelling[name]
        if hasattr(type(name), '__members__'):
            member: Any = name
            is_spelled = isinstance(member.value, str) and message_key(member.value) in self.handlers
            name = member.value if is_spelled else member.name
        if not isinstance(name, str):
            raise Problem(f'The name of a message is a string like "ELECTION", not {show(name)}.')
        key = message_key(name)
        if key in self.handlers:
            self._handlers_by_spelling[name] = self.handlers[key]
            return self.handlers[key]
        if f'on_{key}' in self.methods:
            raise Problem(f'`on_{key}` must take `self` and the sender. Write `def on_{key}(self, sender)`.')
        similar = closest(key, self.handlers)
        if similar is not None:
            cure = f'There is `{self.handlers[similar].method.name}`.'
        elif f'on_{key}'.isidentifier() and 0 < len(key) < 60:
            cure = f'Add `def on_{key}(self, sender)`.'
        else:
            cure = 'A name has only letters, digits, "-" and "_". Put data into fields, like `term=2`.'
        raise Problem(f'No handler for {show(name)}. {cure}')
