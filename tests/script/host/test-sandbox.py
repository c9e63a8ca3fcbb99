# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests that both sandboxes refuse what they should: test-sandbox.py CHILD_DRIVER [TEST...]

Every attempt aims at a file, process or loopback socket of the test's own. Run as root, the tests run again as nobody.
"""

import json
import os
import select
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import unittest

from driver import DRIVER, Child, ChildError, in_start, main

NOBODY = 65534

# The host's own refusals only give good errors. This gets past them, so that the kernel has to refuse.
PRELUDE = '''real = print.__globals__["__builtins__"]
posix, ffi = real["__import__"]("posix"), real["__import__"]("_ctypes")
'''


class Workspace(unittest.TestCase):
    user = {}

    def setUp(self):
        self.root = os.path.realpath(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.root)
        self.home = os.path.join(self.root, 'home')
        self.folder = os.path.join(self.home, 'submission')
        os.makedirs(self.folder)
        for folder in (self.root, self.home, self.folder):
            os.chmod(folder, 0o777)
        self.private = self.write(os.path.join(self.home, '.private'), 'private')
        self.driver = shutil.copy(DRIVER, self.root) if self.user else DRIVER

    def write(self, path, text):
        with open(path, 'w') as stream:
            stream.write(text)
        os.chmod(path, 0o777)
        return path

    def start(self, *arguments, cwd=None, **variables):
        environment = {**os.environ, 'HOME': self.home, 'PATH': '/usr/bin:/bin', 'MARKER': 'marker', **variables}
        if self.user:
            environment.pop('ELECTOR_PYTHON', None)
        return Child(*arguments, driver=self.driver, cwd=cwd or self.folder, env=environment, **self.user)

    def assert_fails(self, code, part, function, *arguments):
        with self.assertRaises(ChildError) as caught:
            function(*arguments)
        self.assertEqual(caught.exception.code, code, caught.exception.message)
        self.assertIn(part, caught.exception.message)


class Python(Workspace):
    def run_statement(self, host, statement):
        self.assertNotIn('error', host.hello(source=in_start(statement, before=PRELUDE)))
        return host.step()

    def test_the_kernel_refuses(self):
        created = os.path.join(self.folder, 'created')
        with self.start('python') as host:
            for statement in (f'real["open"]({self.private!r})', f'real["open"]({created!r}, "w")',
                              f'posix.stat({self.private!r})', f'posix.listdir({self.folder!r})',
                              f'posix.unlink({self.private!r})', f'posix.mkdir({created!r})', 'posix.fork()',
                              f'posix.execv("/usr/bin/touch", ["touch", {created!r}])',
                              f'posix.kill({host.process.pid}, 0)', 'posix.pipe()', 'posix.dup(1)'):
                with self.subTest(statement):
                    error = self.run_statement(host, statement)['error']
                    self.assertEqual((error['text'].partition(':')[0], error['line']), ('PermissionError', 5))
            self.assertIn("can't start new thread", self.run_statement(
                host, 'real["__import__"]("_thread").start_new_thread(print, ())')['error']['text'])
            for family in (socket.AF_INET, socket.AF_UNIX):
                arguments = family.value, socket.SOCK_STREAM.value, 0
                statement = f'print(ffi.call_function(ffi.dlsym(ffi.dlopen(None), "socket"), {arguments}))'
                self.assertEqual(self.run_statement(host, statement)['log'], ['-1'])
            self.assertIn('more memory', self.run_statement(host, 'bytes(600 << 20)')['error']['text'])
            self.assertEqual(self.run_statement(host, 'print(b"MARKER" in posix.environ)')['log'], ['False'])
        self.assertEqual(os.listdir(self.folder), [])
        self.assertTrue(os.path.exists(self.private))

    def test_the_source_is_loaded_inside_the_sandbox(self):
        with self.start('python') as host:
            error = host.hello(source=f'{PRELUDE}real["open"]({self.private!r})\n')['error']
            self.assertIn('PermissionError', error['text'])

    def test_a_hang_inside_c_is_ended(self):
        with self.start('python') as host:
            self.assert_fails('timeout', '2 s of CPU time', self.run_statement, host, 'sum(range(10 ** 15))')

    def test_a_flood_is_ended(self):
        with self.start('python') as host:
            self.assert_fails('limit', '1 MiB', self.run_statement, host, 'while True: posix.write(1, b"x" * 9999)')

    def test_the_host_dies_with_elector(self):
        host = self.start('python')
        host.hello(source=in_start('sum(range(10 ** 15))'))
        tasks = f'/proc/{host.process.pid}/task'
        pids = []
        for task in os.listdir(tasks):
            with open(f'{tasks}/{task}/children') as stream:
                pids += map(int, stream.read().split())
        pid, = pids
        handle = os.pidfd_open(pid)
        self.addCleanup(os.close, handle)
        # A stopped process does not notice that its pipes are closed.
        os.kill(pid, signal.SIGSTOP)
        host.process.kill()
        host.process.communicate()
        has_ended = bool(select.select([handle], [], [], 120)[0])
        if not has_ended:
            os.kill(pid, signal.SIGKILL)
        self.assertTrue(has_ended)


class Bubblewrap(Workspace):
    def setUp(self):
        super().setUp()
        try:
            with self.start('isolated', 'cat') as child:
                child.ask()
        except ChildError as error:
            self.assertEqual(error.code, 'unavailable')
            self.skipTest(error.message)

    def succeeding(self, mode, commands, *arguments, **options):
        """Returns the shell commands that succeed."""
        script = 'while read -r line; do (eval "$line") >/dev/null 2>&1; echo $?; done'
        with self.start(mode, 'sh', '-c', script, *arguments, **options) as child:
            return [command for command in commands if child.ask(command) == '0']

    def test_files(self):
        self.write(os.path.join(self.folder, 'mine'), 'mine')
        os.symlink(self.private, os.path.join(self.folder, 'link'))
        allowed = ['cat mine', 'echo > /tmp/scratch && rm /tmp/scratch', 'echo > /dev/null']
        refused = [f'cat {self.private}', 'cat link', 'echo > mine', 'test -n "$MARKER"',
                   f'kill -0 {os.getpid()}', 'test -e /etc/passwd']
        commands = allowed + refused + ['test -w /usr', 'test -w /']
        self.assertEqual(self.succeeding('isolated', commands, 'link'), allowed)
        self.succeeding('isolated', ['echo > new'])
        self.assertEqual(self.succeeding('isolated', ['echo > new', 'cat link'], '.'), [])
        self.assertEqual(sorted(os.listdir(self.folder)), ['link', 'mine'])
        if not self.user:
            self.assertEqual(self.succeeding('plain', refused), refused)

    def test_other_submissions_are_hidden(self):
        top, ada, bob = ['top'], ['ada/main', 'ada/bin/run', 'ada/lib/x'], ['all/bob/main']
        files = top + ada + bob + ['all/eve/main', '.hidden']
        for name in files:
            os.makedirs(os.path.dirname(os.path.join(self.folder, name)), exist_ok=True)
            self.write(os.path.join(self.folder, name), '')
        os.symlink('../all/eve', os.path.join(self.folder, 'ada', 'link'))
        commands = [f'cat {name}' for name in files + ['ada/link/main']]
        for arguments, visible in [
            (['Bully'], top),
            ([''], top),
            (['top'], top),
            (['-cp', 'ada', 'Bully'], ada),
            (['ada/main'], ada),
            (['ada/bin/run'], ada),
            (['ada/link'], []),
            (['all/bob/main', 'top'], top + bob),
            (['-cp', 'all/bob:ada/lib/*'], ['ada/lib/x'] + bob),
            (['--class-path=ada'], ada),
            (['cd all/bob && java Bully'], bob),
            (['ada.Bully'], top + ada),
            (['-cp', 'missing:..'], top),
            (['.'], files + ['ada/link/main']),
        ]:
            with self.subTest(arguments):
                self.assertEqual(self.succeeding('isolated', commands, *arguments), [f'cat {name}' for name in visible])

    def test_the_home_folder_shows_only_plain_files(self):
        self.write(os.path.join(self.home, 'Bully.class'), '')
        named = self.write(os.path.join(self.root, 'named'), '')
        os.mkdir(os.path.join(self.home, 'letters'))
        allowed = ['cat Bully.class', 'ls submission', f'cat {named}']
        self.assertEqual(self.succeeding('isolated', allowed + ['cat .private', 'ls letters'], 'submission', named, '.',
                                         cwd=self.home), allowed)

    def test_programs_outside_the_system(self):
        tool = os.path.join(self.home, 'sdk')
        os.makedirs(os.path.join(tool, 'bin'))
        os.makedirs(os.path.join(tool, 'lib'))
        self.write(os.path.join(tool, 'lib', 'answer'), 'found\n')
        self.write(os.path.join(tool, 'bin', 'tool'), f'#!/bin/sh\ncat {self.private} {tool}/lib/answer')
        self.write(os.path.join(self.folder, 'mine'), '#!/bin/sh\necho found')
        for command, cwd in (('tool', self.folder), ('tool', self.home), ('./mine', self.folder),
                             ('submission/mine', self.home)):
            with self.start('isolated', command, cwd=cwd, PATH=f'{tool}/bin:/usr/bin:/bin') as child:
                self.assertEqual(child.ask(), 'found')

    def test_sockets(self):
        path = os.path.join(self.folder, 'socket')
        with socket.create_server(('127.0.0.1', 0)) as tcp, socket.socket(socket.AF_UNIX) as unix:
            unix.bind(path)
            unix.listen()
            os.chmod(path, 0o777)
            commands = [f"python3 -S -c 'import _socket as s; s.socket(s.{family}).connect({address})'"
                        for family, address in (('AF_INET', f'("127.0.0.1", {tcp.getsockname()[1]})'),
                                                ('AF_UNIX', json.dumps(path)))]
            self.assertEqual(self.succeeding('plain', commands), commands)
            self.assertEqual(self.succeeding('isolated', commands + ['python3 -S -c pass']), ['python3 -S -c pass'])

    def test_processes(self):
        with self.start('isolated', 'sh', '-c', 'for i in $(seq 300); do sleep 60 & done; wait') as child:
            self.assert_fails('limit', 'more than 256 processes', child.ask)

    def test_memory(self):
        with self.start('isolated', 'python3', '-S', '-c', 'bytearray(3 << 30)') as child:
            self.assert_fails('exited', 'MemoryError', child.ask)

    def test_an_old_or_setuid_bubblewrap_gives_no_unlimited_tmp(self):
        # Like a setuid one, this lists --size in its help.
        self.write(os.path.join(self.root, 'bwrap'),
                   '#!/bin/sh\ncase " $* " in *" --size "*) exit 1;; esac\n'
                   f'exec {shutil.which("bwrap")} "$@"')
        self.write(os.path.join(self.folder, 'mine'), 'mine')
        commands = ['cat mine', 'echo > /tmp/scratch', 'echo > /dev/shm/scratch', f'cat {self.private}']
        self.assertEqual(self.succeeding('isolated', commands, PATH=f'{self.root}:/usr/bin:/bin'), ['cat mine'])

    def test_a_broken_bubblewrap_is_explained(self):
        self.write(os.path.join(self.root, 'bwrap'), '#!/bin/sh\necho "bwrap: No permissions" >&2; exit 1')
        with self.start('isolated', 'cat', PATH=f'{self.root}:/usr/bin:/bin') as child:
            self.assert_fails('unavailable', 'It said: bwrap: No permissions', child.ask)


def can_become_nobody():
    try:
        return os.geteuid() == 0 and subprocess.run(['/bin/true'], **AS_NOBODY).returncode == 0
    except OSError:
        return False


AS_NOBODY = {'user': NOBODY, 'group': NOBODY, 'extra_groups': []}
needs_root = unittest.skipUnless(can_become_nobody(), 'only root can change the user')


@needs_root
class PythonAsNobody(Python):
    user = AS_NOBODY


@needs_root
class BubblewrapAsNobody(Bubblewrap):
    user = AS_NOBODY


if __name__ == '__main__':
    sys.exit(main())
