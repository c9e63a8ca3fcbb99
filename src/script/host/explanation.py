# SPDX-License-Identifier: GPL-3.0-or-later
"""Turns an exception of the user's program into an error with a line, a cure and the values on that line."""

from __future__ import annotations

from environment import REMOVED
from node_api import Disk, NodeApi
from problems import FILE_NAME, Limit, Problem, closest, shorten, show, without_addresses
from source_index import SourceIndex, ast, dotted_name, parse, walk

TYPE_CHECKING = False
if TYPE_CHECKING:
    from types import FrameType
    from typing import Any

_TEXT_MAX = 600
_VALUES_MAX = 6
_MISSING = object()
_API_NAMES = [name for name in vars(NodeApi) if not name.startswith('_')]


def _find_frame(error: BaseException) -> tuple[FrameType | None, int]:
    """Returns the innermost frame of the user's code, and its line."""
    frame, line = None, 0
    entry = error.__traceback__
    while entry is not None:
        if entry.tb_frame.f_code.co_filename == FILE_NAME:
            frame, line = entry.tb_frame, entry.tb_lineno or line
        entry = entry.tb_next
    return frame, line


def _look_up(name: str, frame: FrameType) -> object:
    """Returns the value of a dotted name without running any of the user's code, or _MISSING."""
    first, *attributes = name.split('.')
    value = frame.f_locals.get(first, frame.f_globals.get(first, _MISSING))
    for attribute in attributes:
        is_given = isinstance(value, NodeApi) and getattr(type(value), attribute, 0) is vars(NodeApi).get(attribute)
        if is_given or type(value) is Disk:
            try:
                value = getattr(value, attribute, _MISSING)
            except Problem:
                return _MISSING  # The node may not know it.
        else:
            value = getattr(value, '__dict__', {}).get(attribute, _MISSING)
    return value


def _describe_values(index: SourceIndex, frame: FrameType, line: int) -> str:
    statement = index.statement_lines.get(line)
    nodes = [node for node in walk(parse(index.text))
             if type(node) in (ast.Name, ast.Attribute) and index.statement_lines.get(node.lineno) == statement]
    nodes.sort(key=lambda node: (node.lineno, node.col_offset))
    values = {}
    for name in filter(None, map(dotted_name, nodes)):
        value = _look_up(name, frame)
        is_dull = callable(value) or isinstance(value, (NodeApi, Disk)) or type(value).__name__ == 'module'
        if value is not _MISSING and not is_dull:
            values[name] = f'{name} = {show(value)}'
    return ', '.join(list(values.values())[:_VALUES_MAX])


def _is_on_disk(name: str, node: NodeApi, index: SourceIndex) -> bool:
    """Whether the disk has this attribute, or the source mentions it there, if only in a starter's comment."""
    endings = index.text.split(f'self.disk.{name}')[1:]
    return name in vars(node.disk) or any(not f'_{ending[:1] or " "}'.isidentifier() for ending in endings)


def _explain_name(name: str, frame: FrameType, index: SourceIndex) -> str:
    node = frame.f_locals.get('self')
    if name in REMOVED:
        return REMOVED[name]
    if name == 'self':
        return '`self` is not defined here. Make it the first parameter of the method.'
    if name == 'Node':
        return '`Node` is not defined here. Elector has no base class: write a plain `class Node:`.'
    if isinstance(node, NodeApi) and name in dir(node):
        return f'`{name}` is not defined. Write `self.{name}`.'
    if isinstance(node, NodeApi) and _is_on_disk(name, node, index):
        return f'`{name}` is not defined. There is `self.disk.{name}`.'
    known = [*frame.f_locals, *frame.f_globals, 'True', 'False', 'None']
    similar = closest(name, (other for other in known if other.isidentifier() and not other.startswith('__')))
    return f'`{name}` is not defined. ' + (f'There is `{similar}`.' if similar else 'Assign it before you use it.')


def _explain_attribute(name: str, node: NodeApi, index: SourceIndex) -> str:
    if name in ('answer_read', 'refuse_read', 'gets_reads'):
        return f'`self.{name}` exists only beside the method that gets the reads. Add `def client_read(self, read)`.'
    if name == 'accept_write':
        return '`self.accept_write` needs the value of a write. Write `def client_write(self, value)`.'
    if _is_on_disk(name, node, index):
        return f'`self.{name}` does not exist. There is `self.disk.{name}`.'
    if any(use.attr == name and type(use.ctx) is ast.Store for use in index.nodes('Attribute')):
        return (f'`self.{name}` is not set yet, or was lost in a crash. Give it an initial value in the class or in '
                '`__init__`.')
    similar = closest(name, (other for other in (*dir(node), *_API_NAMES) if not other.startswith('__')))
    cure = f'There is `self.{similar}`.' if similar else 'Define it in the class or in `__init__`.'
    return f'`self.{name}` does not exist. {cure}'


def _explain(error: BaseException, index: SourceIndex | None, frame: FrameType | None) -> str:
    if isinstance(error, Problem):
        return error.text
    if isinstance(error, MemoryError):
        return 'This needs more memory than an algorithm may use. Keep less data.'
    if isinstance(error, RecursionError):
        if frame is None:
            return 'The source is nested too deeply. Split long expressions.'
        return ('The calls are nested too deeply, probably in an endless recursion. To repeat something later, write '
                '`self.after(0.5, self.method)`, without `()` after the method.')
    if isinstance(error, SystemExit):
        return 'A node cannot exit. To end a handler, use `return`.'
    try:
        message = without_addresses(str(error))
    except (Exception, Problem):
        message = ''
    quoted = message.split("'")[1::2]
    if frame is not None and index is not None:
        node = frame.f_locals.get('self')
        if type(error) is NameError and message.startswith("name '"):
            return _explain_name(quoted[0], frame, index)
        if type(error) is AttributeError and message.startswith("'Node' object has no") and isinstance(node, NodeApi):
            return _explain_attribute(quoted[-1], node, index)
    text = f'{type(error).__name__}: {message}' if message else type(error).__name__
    if message.startswith('NodeApi.'):
        text = f'{type(error).__name__}: self.{message.partition(".")[2]}'
    if isinstance(error, (TypeError, AttributeError)) and 'NoneType' in message:
        text += '. Check for None first: `self.leader` and the attributes of `self.disk` are None until they are set.'
    elif isinstance(error, RuntimeError) and 'during iteration' in message:
        text += '. Loop over a copy, like `list(…)`.'
    return text


def explain(error: BaseException, index: SourceIndex | None) -> dict[str, Any]:
    """Returns the "error" of a reply."""
    frame, line = _find_frame(error)
    if isinstance(error, SyntaxError) and frame is None:
        text = f'{type(error).__name__}: {error.msg}'
        if 'character' in text and 'U+' in text:
            text += '. It may have been pasted from a document: type this place again, with plain spaces and quotes.'
        return {'text': shorten(text, _TEXT_MAX), 'line': error.lineno or 0, 'column': max(error.offset or 0, 0)}
    result: dict[str, Any] = {'text': shorten(_explain(error, index, frame), _TEXT_MAX)}
    if isinstance(error, (Limit, MemoryError)):
        result['kind'] = 'limit'
    line = line or (error.line if isinstance(error, Problem) else 0)
    if line:
        result['line'] = line
    if frame is not None and index is not None and not isinstance(error, MemoryError):
        values = _describe_values(index, frame, line)
        if values:
            result['values'] = values
    return result
