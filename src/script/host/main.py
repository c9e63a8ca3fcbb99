# SPDX-License-Identifier: GPL-3.0-or-later
"""Elector's Python host: it runs one algorithm behind the pipe protocol of docs/pipe-protocol.md.

Elector embeds these modules and calls serve_locked(), or serve_unlocked() on a system without a sandbox. Run directly,
the host has NO sandbox, which is only for tests and the build:

    main.py                       answers requests on standard input
    main.py --describe FILE.py    prints the reply to hello

The host adds these members to the protocol:

    hello request     source: the text of the file
    reply to hello    statements, comments: the lines that can run, and the full-sentence comments by line
                      error: text, line and column, if the source does not load
                      uses: which of "seed" and "clock" it needs; each step request then has seed or clock_us
    step request      skips_placeholder: present if a placeholder at the start of the log is not to be reported
                      timeout_ranges: present if a random timeout may be reported as its range
    reply to a step   seed_used, clock_used: present if the step depends on that value; the first line that uses it
                      lines: each line that ran, once, in the order of first execution
    send, timers      line, in each entry: the line of the call
    timers            values: the duration is one of so many equally spaced values of its range
    probe request     repeats a step to show its values; see step_probe.py

It writes a value that JSON lacks as an object with one member whose name begins with "$", like {"$set": [1, 2]}.
"""

from __future__ import annotations

import sys

if __name__ == '__main__':
    sys.dont_write_bytecode = True

import libraries
import sandbox
import wire
from description import VERSION, describe
from explanation import explain
from program import Program
from source_index import SourceIndex
from steps import Stepper
from winner_function import WinnerFunction

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any

    from step_probe import StepProbe

_REPLY_SIZE_MAX = 1 << 20  # ELECTOR_CHILD_LINE_MAX
_RECURSION_LIMIT = 2000


class Host:
    def __init__(self) -> None:
        self._stepper: Stepper | WinnerFunction | None = None
        self._step_probe: StepProbe | None = None
        self._source = ''
        sys.setrecursionlimit(_RECURSION_LIMIT)
        # A warning would go to standard error once per process, which would make steps differ.
        __import__('_warnings').filters.insert(0, ('ignore', None, Warning, None, 0))

    def load(self, source: str, function: str | None = None) -> dict[str, Any]:
        index = self._stepper = self._step_probe = None
        self._source = source
        try:
            index = SourceIndex(source)
            program = Program(index)
            if function is not None:
                self._stepper = WinnerFunction(program, function)
                return {'type': 'hello', 'version': VERSION}
            description = describe(program)
        except BaseException as error:
            return {'error': explain(error, index)}
        self._stepper = Stepper(program)
        return description

    def answer(self, request: dict[str, Any]) -> dict[str, Any]:
        if request['type'] == 'mutate':
            import mutation_operators  # Only an audit pays for loading it.
            return mutation_operators.answer(request['source'])
        if request['type'] == 'hello':
            return self.load(request['source'], request.get('function'))
        if self._stepper is None:
            return {'error': {'text': 'No algorithm is loaded.'}}
        return self._probe(request) if request['type'] == 'probe' else self._stepper.answer(request)

    def _probe(self, request: dict[str, Any]) -> dict[str, Any]:
        import step_probe  # Only the window pays for loading it.
        try:
            self._step_probe = self._step_probe or step_probe.StepProbe(self._source)
            return self._step_probe.answer(request)
        except RecursionError:
            return {'mismatch': 'its calls or expressions are nested too deeply'}


def _write(line: bytes) -> None:
    sys.stdout.buffer.write(line)
    sys.stdout.buffer.flush()


def serve() -> None:
    host = Host()
    for request in sys.stdin.buffer:
        line = wire.format_line(host.answer(wire.parse(request)))
        if len(line) > _REPLY_SIZE_MAX:
            line = wire.format_line({'error': {
                'kind': 'limit',
                'text': 'The state and the messages of this step take more than 1 MiB. Keep and send less data.'}})
        _write(line)


def serve_locked(seccomp_filter: bytes) -> None:
    """The first line of output tells python-child.c whether the process is locked in."""
    libraries.keep_in_memory()
    try:
        sandbox.lock(seccomp_filter)
    except ImportError:
        _write(b'no-ctypes\n')
    except OSError as error:
        _write(f'refused {error.strerror}\n'.encode())
    else:
        _write(b'locked\n')
        serve()


def serve_unlocked() -> None:
    _write(b'unlocked\n')
    serve()


def main(arguments: list[str]) -> int:
    if not arguments:
        serve()
        return 0
    if len(arguments) != 2 or arguments[0] != '--describe':
        print(__doc__, file=sys.stderr)
        return 2
    with open(arguments[1], encoding='utf-8') as stream:
        reply = Host().load(stream.read())
    _write(wire.format_line(reply))
    return 1 if 'error' in reply else 0


if __name__ == '__main__':
    sys.exit(main(sys.argv[1:]))
