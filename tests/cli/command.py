# SPDX-License-Identifier: GPL-3.0-or-later
"""What the tests of elector-cli share: calling the program, reading its JSON, and printing TAP."""

import json
import os
import signal
import re
import subprocess
import sys
import unittest

import size  # noqa: F401

HERE = os.path.dirname(os.path.abspath(__file__))
DATA = os.path.join(HERE, '..', '..', 'data')
CLI = 'elector-cli'
STATE = os.devnull  # the program's state folder, which must not be the user's


def start(*arguments, cwd=None, stderr=subprocess.PIPE):
    """Starts the program."""
    environment = {**os.environ, 'LC_ALL': 'C.UTF-8', 'ELECTOR_DATADIR': DATA, 'XDG_STATE_HOME': str(STATE)}
    for name in 'LANGUAGE', 'DISPLAY', 'WAYLAND_DISPLAY':
        environment.pop(name, None)
    return subprocess.Popen([CLI, *arguments], stdout=subprocess.PIPE, stderr=stderr, env=environment, cwd=cwd)


def call(*arguments, cwd=None):
    """Runs the program. Returns its exit status, and what it printed, as bytes."""
    with start(*arguments, cwd=cwd) as process:
        output, errors = process.communicate()
    return process.returncode, output, errors


def refuse_constant(text):
    raise ValueError(f'{text} is no JSON')


def refuse_doubles(pairs):
    names = [name for name, _ in pairs]
    if len(names) != len(set(names)):
        raise ValueError(f'a name stands twice in {names}')
    return dict(pairs)


def parse_object(text):
    """JSON as the standard has it."""
    return json.loads(text, parse_constant=refuse_constant, object_pairs_hook=refuse_doubles)


def parse(output):
    return [parse_object(line) for line in output.decode().splitlines()]


def nonempty(items):
    """Returns the items as a list, and fails if there are none. A loop over it cannot pass by checking nothing."""
    items = list(items)
    if not items:
        raise AssertionError('there is nothing to check')
    return items


class Case(unittest.TestCase):
    def run_json(self, *arguments, status=0, errors=b''):
        """The lines of a run, without the first, which says what is run; and its summary."""
        got, output, got_errors = call('run', '--format=json', *arguments)
        self.assertEqual((got, got_errors), (status, errors), arguments)
        self.assertTrue(output.endswith(b'\n'))
        lines = parse(output)
        self.assertEqual(lines[0]['kind'], 'run')
        return lines[1:-1], lines[-1]

    def assert_refused(self, *arguments, words=(), cwd=None):
        """That the command line is bad usage: a message that contains some words, and at most a corrected command."""
        status, output, errors = call(*arguments, cwd=cwd)
        message = errors.decode()
        self.assertEqual((status, output), (2, b''), (arguments, message))
        self.assertTrue(message.startswith('elector-cli: '), message)
        self.assertRegex(message, r'\A.*\n(\n    elector-cli .*\n)?\Z')
        for word in words:
            self.assertIn(word, message)


class TapResult(unittest.TestResult):
    """Prints a TAP line for each test, for each skipped subtest, and for each fixture that skips or fails."""

    def __init__(self):
        super().__init__()
        self.n_lines = 0
        self.current = None
        self.problems = []
        self.skip_reason = None
        self.began = 0

    def report(self, test, problems=(), skip_reason=None):
        self.n_lines += 1
        name = ' '.join(test.id().replace('__main__.', '').replace('#', '').split())
        skip = '' if problems or skip_reason is None else f' # SKIP {" ".join(skip_reason.split())}'
        print(f'{"not ok" if problems else "ok"} {self.n_lines} {name}{skip}')
        for line in '\n'.join(problems).splitlines():
            print(f'# {line}')
        sys.stdout.flush()

    def add_problem(self, test, text):
        if self.current is None:  # in the setup or teardown of a class or module
            self.report(test, [text])
        else:
            self.problems.append(text if test is self.current else f'{test.id()}\n{text}')

    def startTest(self, test):
        super().startTest(test)
        self.current, self.problems, self.skip_reason = test, [], None
        self.began = sum(os.times()[:4])

    def stopTest(self, test):
        if self.current is not None:
            self.report(test, self.problems, self.skip_reason)
            if (seconds := sum(os.times()[:4]) - self.began) >= 1:
                print(f'# {seconds:.0f} s of CPU time')
        self.current = None
        super().stopTest(test)

    def addSkip(self, test, reason):
        super().addSkip(test, reason)
        if test is self.current:
            self.skip_reason = reason
        else:
            self.report(test, skip_reason=reason)

    def addError(self, test, err):
        super().addError(test, err)
        self.add_problem(*self.errors[-1])

    def addFailure(self, test, err):
        super().addFailure(test, err)
        self.add_problem(*self.failures[-1])

    def addSubTest(self, test, subtest, err):
        super().addSubTest(test, subtest, err)
        if err is not None:
            self.add_problem(*(self.failures if issubclass(err[0], test.failureException) else self.errors)[-1])

    def addUnexpectedSuccess(self, test):
        super().addUnexpectedSuccess(test)
        self.add_problem(test, 'The test was expected to fail.')


def run_suite(suite):
    """Prints TAP, and returns the exit status. The plan comes last, because skipped subtests add lines."""
    # Under nohup or in a background job, the programs would inherit that these are ignored. Handlers are not inherited.
    for name in 'SIGHUP', 'SIGINT':
        if hasattr(signal, name) and signal.getsignal(signal.Signals[name]) == signal.SIG_IGN:
            signal.signal(signal.Signals[name], lambda *_: None)
    result = TapResult()
    suite.run(result)
    if result.n_lines == 0:
        print('not ok 1 no test ran\n1..1')
        return 1
    print(f'1..{result.n_lines}')
    return 0 if result.wasSuccessful() else 1


def list_tests(suite):
    return [test for item in suite for test in (list_tests(item) if isinstance(item, unittest.TestSuite) else [item])]


def run_tests(names=()):
    """Runs the named tests of the script that was started, or all of them; after "--except", all but the named ones.

    Returns the exit status."""
    loader, module = unittest.TestLoader(), sys.modules['__main__']
    if names and names[0] != '--except':
        return run_suite(loader.loadTestsFromNames(names, module))
    excepted = {test.id() for test in list_tests(loader.loadTestsFromNames(names[1:], module))}
    tests = list_tests(loader.loadTestsFromModule(module))
    return run_suite(unittest.TestSuite(test for test in tests if test.id() not in excepted))


def main():
    """Runs the tests of the script that was started, on the program that its first argument names."""
    global CLI
    if len(sys.argv) < 2:
        print(sys.modules['__main__'].__doc__.splitlines()[0], file=sys.stderr)
        return 2
    CLI = os.path.abspath(sys.argv[1])
    return run_tests(sys.argv[2:])
