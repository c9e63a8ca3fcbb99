#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests the searches of elector-cli from outside: test-check.py ELECTOR_CLI [TEST...]"""

import json
import os
import pty
import re
import signal
import sys
import tempfile
import time

import command
from command import DATA, Case, call, main, parse_object, start
from judge import OF_LOGS, judge_lines, play

# What happens in a counterexample, and searches that find one under each assumption.
STEP_KINDS = {'deliver', 'fire', 'crash', 'recover', 'drop', 'duplicate', 'write', 'cut', 'partition', 'heal'}
COUNTEREXAMPLES = [
    '--algorithm=bully --property=single-leader',
    '--algorithm=bully --property=agreement',
    '--algorithm=bully --property=availability --rule=wait-forever',
    '--algorithm=raft --property=term-leader --rule=forgets-vote',
    '--algorithm=raft --property=term-leader --rule=counts-stale-votes --pending=3 --losses=1 --duplicates=1',
    '--algorithm=raft --property=writes --rule=writes-alone',
    '--algorithm=raft --property=writes --rule=forgets-vote --unbounded',
    '--algorithm=raft --property=term-leader --rule=majority-of-live-nodes --nodes=5',
    '--algorithm=raft --property=leader-completeness --rule=ignores-log',
    '--algorithm=raft --property=commit-majority --rule=counts-rejections',
    '--algorithm=raft --property=leader-completeness --rule=commits-old-terms --logs=1|-|2',
    '--algorithm=raft --property=log-matching --rule=majority-of-live-nodes',
    '--algorithm=kraft --property=single-leader',
    '--algorithm=lease --property=single-leader',
    '--assume=sync --algorithm=bully --property=single-leader',
    '--assume=sync --algorithm=bully --property=agreement',
    '--assume=sync --algorithm=bully --property=availability --rule=wait-forever',
    '--assume=sync --algorithm=bully --property=writes --fencing',
    '--assume=sync --algorithm=raft --property=single-leader',
    '--assume=lockstep --algorithm=bully --property=single-leader',
    '--assume=lockstep --algorithm=bully --property=agreement --rule=wait-forever --eventually',
    '--assume=lockstep --algorithm=raft --property=term-vote --rule=forgets-vote',
    '--assume=lockstep --algorithm=raft --property=availability --rule=equal-timeouts',
    '--assume=lockstep --algorithm=raft --property=availability --rule=refusal-resets-timer',
    '--assume=lockstep --algorithm=raft --property=stability --crashes=0',
    '--assume=sync --algorithm=bully --property=single-leader --at-rest --partition',
    '--assume=lockstep --algorithm=raft --property=stability --crashes=0 --rule=leader-stickiness --heal',
    '--assume=lockstep --algorithm=ring --property=availability',
]


def catches_interrupts(pid):
    with open(f'/proc/{pid}/status', encoding='utf-8') as file:
        caught = re.search(r'^SigCgt:\s*(\w+)', file.read(), re.MULTILINE).group(1)
    return int(caught, 16) >> (signal.SIGINT - 1) & 1


class Check(Case):
    def find(self, *arguments, status):
        got, output, errors = call('check', '--format=json', *arguments)
        self.assertEqual((got, errors), (status, b''))
        return parse_object(output)

    def test_holds(self):
        result = self.find('--algorithm=raft', '--assume=sync', status=0)
        self.assertEqual((result['outcome'], result['full'], result['steps']), ('holds', 0, []))
        self.assertRegex(result['verdict'], r'^Searched all [0-9,]+ states: no two leaders in a term, ')

    def test_default_properties(self):
        """The log properties are checked only on request."""
        result = self.find('--algorithm=raft', '--rule=ignores-log', status=0)
        self.assertEqual((result['properties'], result['max-terms'], result['writes']),
                         (['term-leader', 'term-vote'], 2, 0))

    def test_declared_bound(self):
        """KRaft's default search finishes. The searches that need no bound on timeouts get none."""
        result = self.find('kraft', '--memory=64', '--threads=1', status=0)
        self.assertEqual((result['max-timeouts'], result['max-terms'], result['crashes']), (2, 2, 1))
        self.assertEqual(result['never_ran'], ['append-write', 'shut-down'])
        for option, status in ('--nodes=2', 0), ('--property=single-leader', 1), ('--property=term-vote', 0):
            self.assertEqual(self.find('kraft', option, status=status)['max-timeouts'], 0, option)
        self.assertEqual(self.find('kraft', '--max-timeouts=0', '--memory=16', status=3)['max-timeouts'], 0)

    def test_listing_without_election_restriction(self):
        with open(os.path.join(DATA, 'listings', 'raft_election.py'), encoding='utf-8') as file:
            listing = file.read()
        broken = re.sub(r'.*#: (if-)?stale-log .*\n', '', listing)
        self.assertEqual(listing.count('\n') - broken.count('\n'), 2)
        with tempfile.TemporaryDirectory() as folder:
            path, found = os.path.join(folder, 'mine.py'), os.path.join(folder, 'found.elector')
            options = [f'--algorithm={path}', '--property=leader-completeness', '--max-terms=2', '--crashes=0',
                       '--writes=0']
            with open(path, 'w', encoding='utf-8') as file:
                file.write(listing)
            self.find(*options, status=0)
            with open(path, 'w', encoding='utf-8') as file:
                file.write(broken)
            self.assertEqual(len(self.find(*options, '-o', found, status=1)['steps']), 8)
            verdicts = {item['name']: item['verdict'] for item in self.run_json(found, status=1)[1]['properties']}
            self.assertEqual(verdicts['leader-completeness'], 'broken-promise')

    def test_independent_monitor(self):
        """Random runs rarely violate a log property, so the independent monitor also judges these counterexamples."""
        with tempfile.TemporaryDirectory() as folder:
            path = os.path.join(folder, 'found.elector')
            for options in COUNTEREXAMPLES:
                if any(name in options for name in OF_LOGS):
                    self.find(*options.split(), '-o', path, status=1)
                    self.assertEqual(play([command.CLI, 'run', '--format=json', path]), [], options)

    def test_no_log(self):
        self.assert_refused('check', '--algorithm=bully', '--property=log-matching', words=['has no log'])

    def test_no_room(self):
        options = ['--algorithm=raft', '--nodes=5', '--rule=forgets-vote', '--property=term-leader']
        result = self.find(*options, '--pending=4', status=3)
        self.assertEqual((result['outcome'], result['steps']), ('no-room', []))
        self.assertRegex(result['verdict'], '^No violation within these bounds. Runs with more messages')

    def test_any_number_of_messages(self):
        """Wrong rules are found with five nodes, and the right ones hold."""
        options = ['--algorithm=raft', '--nodes=5', '--property=term-leader']
        result = self.find(*options, status=0)
        self.assertEqual((result['outcome'], result['full']), ('holds', 0))
        self.assertLess(result['states'], 50000)
        for rule, length in ('forgets-vote', 12), ('counts-stale-votes', 11), ('majority-of-live-nodes', 4):
            self.assertEqual(len(self.find(*options, f'--rule={rule}', status=1)['steps']), length, rule)

    def test_leader_that_hears_nobody(self):
        """It is no leader for the majority, in a search as in a run. check-quorum makes it step down."""
        system = ['--algorithm=raft', '--nodes=3', '--fault=2s cut 1>2', '--fault=2s cut 3>2']
        options = [*system, '--until=2s', '--assume=lockstep', '--property=availability', '--crashes=0']
        for rules, breaks in ([], 1), (['--rule=check-quorum'], 0):
            self.find(*options, *rules, status=breaks)
            lamps = {lamp['name']: lamp for lamp in self.run_json(*system, *rules)[1]['properties']}
            self.assertEqual(lamps['availability']['breaks'], breaks)

    def find_property(self, name, *arguments):
        return next(item for item in self.run_json(*arguments)[1]['properties'] if item['name'] == name)

    def test_deposed_leader(self):
        """One deposed leader violates stability, and the explanation names the nodes and the term of this run."""
        self.assertRegex(self.find_property('stability', 'flaky-follower')['why'],
                         '^A healthy leader was deposed: node 5 could reach a majority but learned from node 3 of term 3,')
        for arguments in ['etcd-healed'], ['flaky-follower', '--rule=leader-stickiness']:
            self.assertEqual(self.find_property('stability', *arguments)['verdict'], 'broken', arguments)
        self.assertEqual(self.find_property('stability', 'pre-vote')['verdict'], 'holds')

    def test_requested_transfers(self):
        faults = ['10ms campaign 1', '5s transfer 2', '20s transfer 3', '35s transfer 1']
        arguments = ['--algorithm=raft', '--nodes=3', '--until=40s', *(f'--fault={fault}' for fault in faults)]
        self.assertEqual(self.run_json(*arguments)[1]['leaders_elected'], 4)
        self.assertEqual(self.find_property('stability', *arguments)['verdict'], 'holds')

    def test_leader_without_majority(self):
        faults = ['10ms campaign 4', '3s crash 5', '3s cut 4-1', '3s cut 4-3']
        arguments = ['--algorithm=raft', '--rule=pre-vote', '--until=60s', *(f'--fault={fault}' for fault in faults)]
        self.assertRegex(self.find_property('availability', *arguments)['why'],
                         '^No leader with a majority for 57.0 s: .* node 4 led a minority of 2, .*check-quorum')
        self.assertEqual(self.find_property('availability', *arguments, '--rule=check-quorum')['verdict'], 'holds')

    def test_delay_is_not_forever(self):
        """With refusal-resets-timer an election takes longer, but it comes, also in the replay."""
        options = ['--algorithm=raft', '--rule=refusal-resets-timer', '--assume=lockstep', '--property=availability',
                   '--crashes=0']
        self.find(*options, '--eventually', status=0)
        with tempfile.TemporaryDirectory() as folder:
            path = os.path.join(folder, 'found.elector')
            self.assertEqual(self.find(*options, '-o', path, status=1)['break'], 'held-up')
            self.assertIsNotNone(self.run_json(path)[1]['leader'])

    def test_partition(self):
        options = ['--algorithm=bully', '--assume=sync', '--at-rest']
        self.find(*options, status=0)
        steps = self.find(*options, '--partition', status=1)['steps']
        self.assertEqual(sum(step['kind'] == 'partition' and bool(step['group']) for step in steps), 1)
        self.assert_refused('check', '--assume=lockstep', '--partition', '--cuts=1', words=['not both'])

    def test_two_goals(self):
        """That all agree on a leader that hears nobody does not make it a leader for the majority."""
        options = ['--algorithm=raft', '--nodes=3', '--fault=2s cut 1>2', '--fault=2s cut 3>2', '--until=2s',
                   '--assume=lockstep', '--crashes=0', '--eventually', '--property=agreement']
        self.find(*options, status=0)
        self.assertEqual(self.find(*options, '--property=availability', status=1)['property'], 'availability')

    def test_timeouts_hide_the_end(self):
        """Equal timeouts never elect anybody. A search that allows only some of them cannot tell."""
        result = self.find('--algorithm=raft', '--rule=equal-timeouts', '--assume=lockstep', '--property=availability',
                           '--max-timeouts=12', '--crashes=0', status=3)
        self.assertEqual(result['outcome'], 'no-room')
        self.assertIn('bound on timeouts', result['verdict'])

    def test_judged_terms(self):
        """The last terms of a search only serve the ways that begin in its first ones."""
        options = ['--algorithm=raft', '--nodes=2', '--assume=lockstep', '--property=availability']
        self.assertIn(': up to term 1, a majority can always', self.find(*options, status=0)['verdict'])
        self.assertIn(': up to term 3, a majority can always', self.find(*options, '--max-terms=6', status=0)['verdict'])

    def test_stopped_before_looking_ahead(self):
        _status, output, _errors = call('check', '--algorithm=raft', '--nodes=4', '--rule=equal-timeouts', '--crashes=2',
                                        '--assume=lockstep', '--property=availability', '--memory=16')
        self.assertIn(b'Only a complete search can find a state from which the goal is unreachable.', output)

    def test_bounds_are_named(self):
        for options, words in [
                ('-a ring -p agreement --max-timeouts=1', '0 losses, 0 duplicates'),
                ('-a raft -p writes --unbounded', 'terms up to 2, 1 crash, any loss or partition, 2 writes'),
                ('-a raft -p writes --unbounded --rule=writes-alone', 'at most 24 messages in flight'),
                ('-a raft', 'There are no client writes in this search.'),
                ('--assume=sync --at-rest', 'at once (checked only when no message is in flight).'),
                ('-a raft -n 2 --assume=sync --max-terms=0 --crashes=0', 'terms up to 63'),
                ('-a raft -n 3 -u 1s --fault=0s_partition_1|2,3', '4 links that stay cut'),
                ('-n 3 -u 4s --fault=2s_crash_3 --crashes=0 --no-recovery', 'no recovery'),
                ('-n 3 -u 100ms --set=delay=400ms..900ms --assume=lockstep --crashes=0', 'even if those of the run'),
        ]:
            _status, output, _errors = call('check', *(option.replace('_', ' ') for option in options.split()))
            self.assertIn(words, output.decode(), options)

    def test_nobody_elected(self):
        """A node alone could be led to win, but this search has too few timeouts for it."""
        options = ['--nodes=3', '--fault=0s crash 3', '--until=0s', '--no-recovery', '--crashes=0']
        for timeouts, is_said in (1, True), (2, False):
            for counting in [], ['--pending=24']:
                _status, output, _errors = call('check', *options, *counting, f'--max-timeouts={timeouts}')
                self.assertEqual(b'No leader was ever elected' in output, is_said, (timeouts, counting))

    def test_paused_leader_deposes(self):
        """A leader that is paused does not lead. So the one that has taken over has to stay."""
        self.find('--nodes=3', '--until=20s', '--fault=1s pause 3', '--assume=lockstep', '--property=stability',
                  '--crashes=0', status=1)

    def test_cut_off_is_no_majority(self):
        """Two nodes that cannot reach each other need no leader, in a search as in a run."""
        self.find('--algorithm=ring', '--nodes=2', '--rule=try-once', '--assume=lockstep', '--property=availability',
                  '--cuts=1', '--crashes=0', status=0)

    def test_one_more_write(self):
        result = self.find('--nodes=3', '--until=5s', '--fault=0s writes 200ms', '--fault=1s pause 3',
                           '--property=writes', '--writes=1', status=1)
        self.assertEqual([step['kind'] for step in result['steps']], ['write'])

    def test_coverage(self):
        """A search says what it never came to."""
        result = self.find('--algorithm=raft', status=0)
        self.assertIn('grant-pre-vote', result['never_ran'])
        self.assertNotIn('become-leader', result['never_ran'])
        _status, output, _errors = call('check', '--algorithm=raft', '--nodes=5', '--pending=1')
        self.assertNotIn(b'become-leader', output)
        _status, output, _errors = call('check', '--algorithm=raft', '--nodes=5', '--pending=1', '--coverage')
        self.assertIn(b'No leader was ever elected in this search.', output)
        self.assertRegex(output.decode(), r'These steps never ran: .*\bbecome-leader,')

    def test_interrupted(self):
        """It says how far it came."""
        with start('check', '--algorithm=raft', '--nodes=7', '--crashes=7') as process:
            while process.poll() is None and not catches_interrupts(process.pid):
                time.sleep(0.01)
            process.send_signal(signal.SIGINT)
            output, errors = process.communicate()
        self.assertEqual((process.returncode, errors), (3, b''))
        self.assertIn(b'no violation found', output.lower())

    def test_progress_on_a_terminal(self):
        """Each line replaces the last one, and so must fit the terminal."""
        terminal, other_end = pty.openpty()
        self.addCleanup(os.close, terminal)
        with start('check', '--algorithm=raft', '--nodes=7', '--crashes=7', stderr=other_end) as process:
            shown = os.read(terminal, 1000)
            process.send_signal(signal.SIGINT)
        os.close(other_end)
        self.assertRegex(shown.decode(errors='replace'), r'\A\r\r[^\r\n\\]{10,79}(\r|\Z)')

    def test_repeated_from_result(self):
        """A result says what was searched, in the words of the options."""
        for options in ('-a raft -p stability --assume=lockstep --cuts=2 --crashes=0 --max-terms=1',
                        '-a raft --rule=forgets-vote -p term-vote -p term-leader --crashes=2 --pending=3',
                        '-a raft --rule=forgets-vote -p term-leader --nodes=4 --no-reductions --max-terms=1',
                        '-a raft -p writes --unbounded --crashes=0',
                        '-a bully --nodes=2 --assume=sync --at-rest -p agreement --no-recovery --losses=1'):
            first = self.find(*options.split(), status=call('check', '--format=json', *options.split())[0])
            again = [f'--{name}={first[name]}' for name in (
                'algorithm', 'assume', 'nodes', 'max-terms', 'max-timeouts', 'pending', 'crashes', 'cuts', 'losses', 'duplicates',
                'writes') if name in first]
            again += [f'--rule={name}' for name in first['rules']] + [f'--property={name}' for name in first['properties']]
            again += [f'--{name}' for name in (
                'at-rest', 'no-recovery', 'fencing', 'eventually', 'exact', 'no-symmetry',
                'no-reductions', 'unbounded') if first[name]]
            second = self.find(*again, status=call('check', '--format=json', *again)[0])
            for name in set(first) - {'elapsed_us', 'memory'}:
                self.assertEqual(first[name], second[name], name)

    def assert_saved_run(self, path, steps):
        """That in the run which was saved exactly these steps happen, each at its own time."""
        status, output, errors = call('run', path, '--format=json')
        self.assertEqual(errors, b'')
        happened = [(line['time_us'] // 100000, line['kind'], line.get('node', 0), line.get('timer') or line.get('message'),
                     line.get('peer')) for line in map(json.loads, output.splitlines())
                    if line['kind'] in STEP_KINDS and line['time_us'] <= len(steps) * 100000]
        expected = []
        for number, step in enumerate(steps, 1):
            what, sender = step.get('timer') or step.get('message'), step.get('from') or step.get('peer')
            if step['kind'] == 'duplicate':  # the copy stays under way
                expected.append((number, 'duplicate', sender, what, step['node']))
            kind = 'deliver' if step['kind'] == 'duplicate' else step['kind']
            expected.append((number, kind, step['node'], what, sender))
        self.assertEqual(happened, expected)
        return status, list(map(json.loads, output.splitlines()))

    def test_counterexamples(self):
        for options in COUNTEREXAMPLES:
            with self.subTest(options=options), tempfile.TemporaryDirectory() as folder:
                path = os.path.join(folder, 'found.elector')
                result = self.find(*options.split(), '-o', path, status=1)
                self.assertEqual(result['outcome'], 'found')
                status, lines = self.assert_saved_run(path, result['steps'])
                self.assertEqual(lines[-1].get('idle_faults', []), [])
                last_step = len(result['steps']) * 100000
                judge = judge_lines([line for line in lines[:-1] if line.get('time_us', 0) <= last_step]
                                    + [{'time_us': last_step}])
                self.assertEqual([line['on'] for line in lines if line['kind'] == 'hold'], [True, False])
                verdicts = {lamp['name']: lamp['verdict'] for lamp in lines[-1]['properties']}
                self.assertIn(result['property'], judge.broken | set(judge.missing))
                if result['break'] == 'no-way' or result['property'] not in ('agreement', 'availability'):
                    self.assertIn(verdicts[result['property']], ('broken', 'broken-promise'))
                self.assertEqual(status, 'broken-promise' in verdicts.values())

    def test_properties(self):
        """Help and manual name exactly the properties that are accepted."""
        _status, output, _errors = call('check', '--help')
        names = re.search(r'--property=NAME +Property to check: ([a-z, -]+);', output.decode()).group(1).split(', ')
        with open(os.path.join(DATA, 'man', 'elector-cli.1'), encoding='utf-8') as file:
            manual = file.read()
        section = manual.partition('.It Fl -property Ns = Ns Ar NAME\nWhat must hold')[2].partition('.It Fl')[0]
        self.assertEqual(set(re.findall(r'^\.Cm ([a-z-]+)', section, re.MULTILINE)), set(names))
        for name in names:
            assumption = 'lockstep' if name == 'stability' else 'async'
            status, _output, errors = call('check', '--algorithm=raft', '--nodes=1', f'--property={name}',
                                           f'--assume={assumption}')
            self.assertEqual((status, errors), (0, b''), name)
        self.assert_refused('check', '--property=beauty', words=['beauty', *names])

    def test_bad_output(self):
        status, output, errors = call('check', '-o', '/nowhere/at/all.elector')
        self.assertEqual(status, 2)
        self.assertIn(b'Found in 2 steps', output)  # what was found is not lost
        self.assertIn(b'/nowhere/at/all.elector', errors)

    def test_text(self):
        status, output, errors = call('check', '--algorithm=bully', '--assume=sync')
        self.assertEqual((status, errors), (1, b''))
        lines = output.decode().splitlines()
        self.assertEqual(lines[:2],
                         ['Bully: 3 nodes, synchronous, at most 24 messages in flight, 1 crash, no partition.',
                          'Found in 7 steps: two nodes act as leader at once.'])
        self.assertTrue(lines[9].startswith('   7  Node 3 recovers'), lines[9])
        self.assertEqual(lines[10:12], ['   ✗  Two leaders at once: nodes 2 and 3.', ''])
        self.assertTrue(lines[12].startswith('Timers fire in any order'), lines[12])

    def test_method_needs_verbose(self):
        brief, verbose = (call('check', 'raft', '-n', '2', *flags)[1].decode() for flags in ([], ['--verbose']))
        self.assertNotIn('fingerprints', brief)
        self.assertIn('Any number of messages may be in flight', brief)
        self.assertIn('Method: States were compared by 64-bit fingerprints', verbose)
        self.assertNotIn(b'any order', call('check', 'bully', '-n', '2', '--assume=lockstep')[1])

    def test_no_leader_comes_first(self):
        with tempfile.NamedTemporaryFile('w', suffix='.py') as program:
            print('class Node:\n    def start(self):\n        pass', file=program, flush=True)
            status, output, _ = call('check', program.name)
        self.assertEqual(status, 0)
        self.assertRegex(output.decode().splitlines()[1], '^No leader was ever elected')

    def test_limit(self):
        result = self.find('--algorithm=raft', '--nodes=5', '--pending=8', '--memory=16', status=3)
        self.assertEqual(result['outcome'], 'stopped')
        self.assertLessEqual(result['memory'], 16 << 20)

    def test_same_on_any_number_of_cores(self):
        outputs = [self.find('--algorithm=raft', '--rule=counts-stale-votes', *threads, status=1)
                   for threads in ([], ['--threads=1'])]
        self.assertEqual(outputs[0]['steps'], outputs[1]['steps'])
        self.assertEqual(outputs[0]['states'], outputs[1]['states'])

    def test_bad(self):
        for arguments, words in [
                (['--algorithm=alchemy'], ['alchemy']),
                (['--nodes=8'], ['nodes', '7']),
                (['--assume=maybe'], ['--assume', 'maybe']),
                (['--property=beauty'], ['--property', 'beauty']),
                (['--property=term-leader'], ['Bully', 'term-leader']),
                (['--property=writes', '--writes=1'], ['writes', '2']),
                (['--algorithm=ring', '--nodes=0', '--assume=lockstep'], ['nodes']),
                (['--writes=8'], ['writes']),
                (['-a', 'raft', '--property=writes', '--unbounded', '--until=1s', '-n', '3'], ['bound on messages']),
                (['--eventually'], ['lockstep']),
                (['--algorithm=raft', '--writes=1', '--max-terms=0'], ['highest term', 'writes']),
                (['--algorithm=raft', '--assume=lockstep', '--property=availability', '--max-terms=3'], ['highest term', '4']),
                (['--rule=beauty'], ['--rule', 'beauty']),
                (['--pending=0'], ['messages in flight']),
                (['--crashes=8'], ['crashes']),
                (['--memory=1'], ['memory']),
                (['--format=xml'], ['--format', 'xml']),
                (['something'], ['something']),
        ]:
            self.assert_refused('check', *arguments, words=words)


if __name__ == '__main__':
    sys.exit(main())
