# SPDX-License-Identifier: GPL-3.0-or-later
"""The writes that a Python program answers or defers, its x, and LEADERLESS."""

import shlex
import sys
import tempfile
from pathlib import Path

import command
from command import Case, call, main

# Node 1 leads. Each node prints the writes that it gets, and then runs BODY.
ANSWERING = '''
class Node:
    def start(self):
        self.leader = 1

    def client_write(self, value):
        print("got", value)
        BODY

    def on_put(self, sender, value):
        self.accept_write(value)
        self.accept_write(value)

    def client_read(self, read):
        self.answer_read(read, value=0)
'''

# A single node commits each write at once, and runs LATER after 1 s.
DEFERRING = '''
class Node:
    term, commit_index = 1, 0

    def start(self):
        self.leader, self.log = self.id, []

    def client_write(self):
        self.log.append(self.term)
        self.commit_index = len(self.log)
        self.defer_write()
        self.after(1, self.later)

    def later(self):
        LATER
'''

GOSSIP = '''
LEADERLESS = True


class Node:
    def client_write(self, value):
        self.disk.value = value
        self.accept_write(value)
        self.broadcast("SET", value=value)

    def on_set(self, sender, value):
        self.disk.value = value
'''

# A correct Raft whose log has another name, and whose client_write appends through a helper.
UNSEEN_LOG = (Path(command.DATA, 'assignments', 'raft-log-reference.py').read_text(encoding='utf-8')
              .replace('disk.log', 'disk.entries')
              .replace('def client_write(self):', 'def client_write(self):\n        self.add()\n\n    def add(self):'))

# The highest node leads, and commits each write in a log that it does not report.
COMMITTING_COMMAND = """
import json, sys
for line in sys.stdin:
    request = json.loads(line)
    if request["type"] == "hello":
        reply = {"type": "hello", "version": 1, "messages": [], "timers": [], "events": ["write"], "shows": ["term"]}
    else:
        n = (request["state"] or 0) + (request["event"]["kind"] == "write")
        reply = {"state": n, "disk": None, "leader": max(request["ring"]), "term": 1, **({MEMBER: n} if n else {})}
    print(json.dumps(reply), flush=True)
"""

LESSON = """
[lesson]

[step 1]
text=A client writes.
ask=Is it so?
answer=yes-no
until=after 5s
judge=JUDGE > 0
because=it was measured.
"""


class WriteCase(Case):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.path = Path(folder.name, 'mine.py')

    def to_arguments(self, source, faults, options):
        self.path.write_text(source, encoding='utf-8')
        return [str(self.path), *shlex.split(options), *(f'--fault={it}' for it in faults.split('; ') if it)]

    def play(self, source, faults, options='-n 3 -u 5s --no-outlook'):
        """Returns the responses to writes, as tuples of the write, the node, and 'accept' or why it is refused."""
        output = call('run', '--format=json', *self.to_arguments(source, faults, options))[1]
        *self.records, self.summary = command.parse(output)
        self.properties = {it['name']: it['verdict'] for it in self.summary['properties']}
        return [(it['write'], it['node'], it.get('why', 'accept')) for it in self.select('accept', 'refuse')]

    def select(self, *kinds):
        return [record for record in self.records if record['kind'] in kinds]

    def print_run(self, source, faults, options='-n 3 -u 5s --no-outlook'):
        status, output, errors = call('run', *self.to_arguments(source, faults, options))
        return status, (output + errors).decode()


class Answering(WriteCase):
    def answer(self, body, faults):
        responses = self.play(ANSWERING.replace('BODY', body), faults)
        return responses, [(it['node'], it['text']) for it in self.select('remark')]

    def test_a_follower_accepts(self):
        self.assertEqual(self.answer('self.accept_write(value)', '1s write 2'), ([(1, 2, 'accept')], [(2, 'got 1')]))

    def test_only_the_program_answers(self):
        for body in 'pass', 'return True':
            self.assertEqual(self.answer(body, '1s write 1; 2s crash 1')[0], [])

    def test_another_node_accepts_once(self):
        self.assertEqual(self.answer('self.send(3, "PUT", value=value)', '1s write 1; 1.001s crash 1')[0],
                         [(1, 3, 'accept')])
        self.play(ANSWERING.replace('BODY', 'self.send(3, "PUT", value=value)'), '', '-n 3 -u 2s')
        self.assertEqual(self.summary['outlook']['state'], 'working')

    def test_a_forwarded_write_arrives_once(self):
        body = 'return self.id == 1 and self.accept_write(value)'
        self.assertEqual(self.answer(body, '0s duplicate 100%; 1s write 2'),
                         ([(1, 1, 'accept')], [(2, 'got 1'), (1, 'got 1')]))

    def test_false_refuses(self):
        self.assertEqual(self.answer('return False', '1s write 1; 2s write 2')[0], [(1, 1, 'busy'), (2, 1, 'busy')])
        self.assertEqual(self.answer('self.leader = self.next; return False', '1s write 2')[0], [(1, 3, 'not-me')])
        self.assertEqual(self.answer('self.leader = None; return False', '1s write 2')[0], [(1, 2, 'no-leader')])

    def test_without_a_log_no_loss_is_ruled_out(self):
        self.answer('self.accept_write(value)', '1s write 1')
        self.assertNotIn('writes', self.properties)
        self.assertIsNone(self.summary['writes']['lost'])

    def test_captions(self):
        source = ANSWERING.replace('BODY', 'return self.id == 1 and self.accept_write(value)')
        lines = self.print_run(source, '1s write 2', '-n 3 -u 2s --beats --set=delay=10ms')[1].splitlines()
        self.assertEqual([line[10:] for line in lines if line.startswith('0:01')],
                         ['Node 2 forwards the write to node 1.', 'Node 1 accepts a write.'])

    def test_mistakes(self):
        for body, words in (('self.accept_write(7)', 'line 8: it accepts write 7, which the client has not sent'),
                            ('self.accept_write("a")', 'A write is the number that `client_write` gets'),
                            ('self.defer_write()', 'call `self.accept_write(value)`')):
            status, text = self.print_run(ANSWERING.replace('BODY', body), '1s write 1')
            self.assertNotEqual(status, 0)
            self.assertIn(words, text)

    def test_an_entry_of_a_later_step_is_not_taken_for_the_write(self):
        source = ANSWERING.replace('BODY', 'self.send(1, "PUT", value=value)').replace('value=0', 'index=1')
        source = source.replace('self.leader = 1', 'self.leader, self.term, self.log = 1, 1, []')
        source = source.replace('self.accept_write(value)', 'self.log.append(1)', 1)
        self.assertIn('cannot tell which entry holds write 1', self.print_run(source, '1s write 1; 2s read 1')[1])
        self.play(source, '1s write 1')
        self.assertNotIn('writes', self.properties)

    def test_the_model_checker_sends_no_writes(self):
        arguments = self.to_arguments(ANSWERING.replace('BODY', 'raise ValueError'), '', '')
        status, output, _ = call('check', *arguments)
        self.assertEqual(status, 0)
        self.assertIn(b'sends no writes to a program that answers them itself', output)
        self.assert_refused('check', *arguments, '--writes=1', words=['sends no writes'])

    def test_the_names_mean_nothing_in_another_program(self):
        source = ('LEADERLESS = "yes"\n' + ANSWERING.replace('(self, value)', '(self, value="noop")')
                  .replace('(self, read)', '(self)').replace('BODY', 'self.value = self.accept_write = 7'))
        self.assertEqual(self.play(source, '1s write 1; 2s write 2'), [(1, 1, 'accept'), (2, 2, 'not-me')])
        self.assertEqual(([it['text'] for it in self.select('remark')], self.select('value')), (['got noop'], []))
        self.assertIn('agreement', self.properties)


class Deferring(WriteCase):
    def defer(self, later):
        return self.play(DEFERRING.replace('LATER', later), '1s write 1', '-n 1 -u 5s --no-outlook')

    def test_a_commit_does_not_accept_a_deferred_write(self):
        self.assertEqual(self.defer('pass'), [])
        self.assertEqual(self.defer('self.accept_deferred_write()'), [(1, 1, 'accept')])
        self.assertEqual([it['time_us'] for it in self.select('accept')], [2_000_000])

    def test_the_order_within_a_step_counts(self):
        self.assertEqual(self.defer('self.accept_deferred_write(); self.leader = None'), [(1, 1, 'accept')])
        self.assertEqual(self.select('error'), [])
        self.assertEqual(self.defer('self.leader = None; self.accept_deferred_write()'), [(1, 1, 'deposed')])
        self.assertEqual([it['line'] for it in self.select('error')], [15])

    def test_one_write_is_accepted_once(self):
        self.defer('self.accept_deferred_write(); self.accept_deferred_write()')
        self.assertIn('none is waiting', self.select('error')[0]['text'])

    def test_a_queued_write_takes_no_position(self):
        """Write 2 is appended in a later step. By the leader's own count, it would overwrite write 1."""
        source = DEFERRING.replace('self.log.append(self.term)', 'self.log += [] if self.log else [1]')
        source = source.replace('LATER', 'self.log.append(1); self.accept_deferred_write()')
        responses = self.play(source, '1s write 1; 3s write 1', '-n 1 -u 5s')
        self.assertEqual(responses, [(1, 1, 'accept'), (2, 1, 'accept')])
        self.assertEqual(('writes' in self.properties, self.summary['writes']['lost']), (False, None))
        got, output, _ = call('check', *self.to_arguments(source, '', '-n 1 -p writes --writes=2 --crashes=0'))
        self.assertEqual((got, b'does not know the log entry' in output), (3, True))
        options = '-n 1 --runs=1 --measure=writes-lost'
        self.assert_refused('experiment', *self.to_arguments(source, '0s writes 2s', options),
                            words=['does not know the log entry'])

    def test_the_model_checker_waits_too(self):
        """Both nodes lead, and put their writes at the same position."""
        for later, status in ('pass', 0), ('self.accept_deferred_write()', 1):
            source = DEFERRING.replace('LATER', later)
            arguments = self.to_arguments(source, '', '-n 2 -p writes --writes=2 --crashes=0')
            got, output, errors = call('check', *arguments)
            self.assertEqual(got, status, output + errors)
            self.assertEqual(b'lost' in output.splitlines()[1], True)


class UnknownFate(WriteCase):
    PARTITION = '0s writes 400ms; 3s isolate leader for 4s'
    OPTIONS = '-n 3 -u 10s --no-outlook'
    UNKNOWN = {'asked': 25, 'accepted': None, 'refused': None, 'lost': None}

    def test_a_commit_index_without_a_log(self):
        deferring = UNSEEN_LOG.replace('self.add()', 'self.add(); self.defer_write(); self.accept_deferred_write()')
        in_dict = (UNSEEN_LOG.replace('commit_index = 0', '').replace('.commit_index', '.state["commit"]')
                   .replace('def __init__(self):', 'def __init__(self):\n        self.state = {"commit": 0}'))
        for source in UNSEEN_LOG, UNSEEN_LOG.replace('commit_index', 'lastCommitted'), in_dict, deferring:
            self.play(source, self.PARTITION, self.OPTIONS)
            self.assertEqual(self.summary['writes'], self.UNKNOWN)
            self.assertEqual(bool(self.select('accept')), source == deferring)
            self.assertEqual(self.properties.keys() & {'writes', 'progress'}, set())
        status, text = self.print_run(UNSEEN_LOG, self.PARTITION, self.OPTIONS)
        self.assertEqual((status, 'a commit index, but no self.log' in text, 'lost' in text), (3, True, False))
        self.assert_refused('fuzz', str(self.path), '-p', 'writes', words=['a commit index, but no self.log'])

    def test_the_outlook_names_the_cause(self):
        for faults in '', '3s isolate leader':
            text = self.print_run(UNSEEN_LOG, faults, '-n 3 -u 6s')[1]
            self.assertIn('Outlook: Whether writes are committed is unknown', text)

    def test_a_search_does_not_miss_the_commits(self):
        status, output, _ = call('fuzz', *self.to_arguments(UNSEEN_LOG, '', '-n 3 --runs=1 --time=1s'))
        self.assertEqual(status, 3, output)

    def test_programs_that_look_alike_are_judged(self):
        self.play(UNSEEN_LOG.replace('disk.entries', 'disk.log'), self.PARTITION, self.OPTIONS)
        self.assertEqual((self.summary['writes']['lost'], self.properties['writes']), (0, 'holds'))
        self.play(UNSEEN_LOG.replace('commit', 'level'), self.PARTITION, self.OPTIONS)
        self.assertGreater(self.summary['writes']['lost'], 0)
        backup = DEFERRING.replace('LATER', 'self.accept_deferred_write()').replace('self.log', 'self.items')
        self.play(backup.replace('commit_index', 'committed'), '1s write 1', '-n 1 -u 3s --no-outlook')
        self.assertEqual((self.summary['writes']['accepted'], self.summary['writes']['lost']), (1, 0))

    def test_a_command(self):
        saved = self.path.with_suffix('.elector')
        for member, accepted in ('"commit"', None), ('"votes"', 1):
            self.path.write_text(COMMITTING_COMMAND.replace('MEMBER', member), encoding='utf-8')
            run = f'exec:{sys.executable} {self.path}', '-n', '2', '-f', '1s write 2', '-u', '2s', '-o', str(saved)
            for arguments in run, [str(saved)]:
                summary = command.parse(call('run', '--json', '--no-outlook', *arguments)[1])[-1]
                self.assertEqual(summary['writes']['accepted'], accepted)

    def play_lesson(self, source, judge):
        """Returns the answer to a lesson's question, and why there is none."""
        saved = self.path.with_suffix('.elector')
        call('run', *self.to_arguments(source, '1s write 1; 3s write 1', f'-n 1 -u 6s --no-outlook -o {saved}'))
        scenario = saved.read_text(encoding='utf-8').partition('[branch 1]')[0]
        scenario = scenario.replace('version=2', 'version=1\ntitle=Writes')
        lesson = self.path.with_suffix('.lesson')
        lesson.write_text(scenario + LESSON.replace('JUDGE', judge), encoding='utf-8')
        status, output, errors = call('lesson', '--json', str(lesson))
        self.assertEqual(errors, b'')
        [step] = command.parse_object(output)['steps']
        self.assertEqual(status, 'problem' in step)
        return step['value'], step.get('problem', '')

    def test_a_lesson_gives_no_unknown_answer(self):
        known = DEFERRING.replace('LATER', 'self.accept_deferred_write()')
        queued = known.replace('self.log.append(self.term)', 'pass')
        unseen = known.replace('self.log', 'self.entries')
        for source, judge, cause in ((queued, 'writes-lost', 'does not know the log entry'),
                                     (queued, 'breaks writes', 'does not know the log entry'),
                                     (queued, 'breaks', 'does not know the log entry'),
                                     (unseen, 'writes-accepted', 'a log that it does not report'),
                                     (unseen, 'committed', 'a log that it does not report')):
            value, problem = self.play_lesson(source, judge)
            self.assertEqual((value, cause in problem), (None, True), problem)
        self.assertEqual(self.play_lesson(known, 'writes-lost'), (0, ''))
        self.assertEqual(self.play_lesson(queued, 'writes-accepted'), (1, ''))


class Leaderless(WriteCase):
    def test_copies_diverge(self):
        self.play(GOSSIP, '1s write 1; 1s write 2; 2s crash 1 for 1s', '-n 2 -u 60s')
        self.assertEqual({it['node']: it['value'] for it in self.select('value')}, {1: 2, 2: 1})
        self.assertEqual((self.properties, self.select('verdict')), ({}, []))
        self.assertEqual(self.summary.keys() & {'outlook', 'outages'}, set())
        self.assertEqual(self.summary['not_checked'], [])

    def test_the_summary_does_not_miss_a_leader(self):
        status, text = self.print_run(GOSSIP, '1s write 1', '-u 60s')
        self.assertEqual((status, [line for line in text.splitlines() if 'leader' in line.lower()]), (0, []))
        self.assertIn('All nodes hold x = 1', text)

    def test_a_value_of_another_form_is_unknown(self):
        self.play(GOSSIP.replace('disk.value = value', 'value = (1, value)'), '1s write 1')
        self.assertEqual([it['value'] for it in self.select('value') if it['time_us'] > 0], [None] * 3)

    def test_refusals(self):
        self.assert_refused('check', *self.to_arguments(GOSSIP, '', ''), words=['elects no leader'])
        self.assert_refused('fuzz', *self.to_arguments('BASED_ON = "bully"' + GOSSIP, '', ''),
                            words=['mine.py:2: LEADERLESS is set, but bully'])
        self.assert_refused('experiment', *self.to_arguments(GOSSIP, '0s writes 1s', '--runs=2'),
                            words=['elects no leader, so “outage”'])
        self.assert_refused('experiment', *self.to_arguments(GOSSIP, '0s writes 1s', '--runs=2 --measure=writes-lost'),
                            words=['answers writes itself'])

    def test_an_assignment_ignores_it(self):
        grades = []
        for source in GOSSIP, GOSSIP.replace('True', 'False'):
            status, output, _ = call('grade', 'bully', *self.to_arguments(source, '', ''))
            grades.append((status, [line for line in output.decode().splitlines() if line[:4] in ('pass', 'FAIL')]))
        self.assertEqual(grades[0], grades[1])
        self.assertIn('FAIL', ''.join(grades[0][1]))


if __name__ == '__main__':
    sys.exit(main())
