#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests "elector-cli solve" as users call it: test-solve.py ELECTOR_CLI"""

import json
import os
import re
import struct
import subprocess
import sys
import tempfile
import textwrap
import unittest
import xml.etree.ElementTree

CLI = os.path.abspath(sys.argv.pop(1))
EXAMPLE = ['--ids=0..7', '--crashed=7', '--initiators=4']

# The leader, and then (a) to (f).
FIGURE_7 = ['--algorithm=raft', '--crashed=1',
            '--logs=1 1 1 4 4 5 5 6 6 6 | 1 1 1 4 4 5 5 6 6 | 1 1 1 4 | 1 1 1 4 4 5 5 6 6 6 6 | '
            '1 1 1 4 4 5 5 6 6 6 7 7 | 1 1 1 4 4 4 4 | 1 1 1 2 2 2 3 3 3 3 3']

# A node that hears no objection leads, and then sends heartbeats.
CLAIM = '''
    class Node:
        def start(self):
            self.broadcast("CLAIM")

        def start_election(self):
            self.broadcast("CLAIM")
            self.after(self.id, self.lead)

        def on_claim(self, sender):
            if sender < self.id:
                self.send(sender, "OBJECT", why="higher\\x1b[31m")

        def on_object(self, sender, why):
            self.cancel(self.lead)

        def lead(self):
            self.leader = self.id
            self.broadcast("HEARTBEAT")
            self.after(0.2, self.lead, routine=True)

        def on_heartbeat(self, sender):
            self.leader = sender
'''


class Solve(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = folder.name

    def call(self, *words):
        return subprocess.run([CLI, *words], cwd=self.folder, capture_output=True, check=False)

    def output(self, *words):
        result = self.call('solve', *words)
        self.assertEqual((result.returncode, result.stderr), (0, b''))
        return result.stdout

    def answer(self, *words):
        return json.loads(self.output('--format=json', *words))

    def refused(self, cause, *words):
        result = self.call('solve', *words)
        self.assertEqual((result.returncode, result.stdout), (2, b''), words)
        self.assertIn(cause, result.stderr.decode())

    def script(self, source):
        with open(os.path.join(self.folder, 'mine.py'), 'w', encoding='utf-8') as stream:
            stream.write(textwrap.dedent(source))
        return '--algorithm=mine.py'

    def sheet(self, name, *words):
        self.output('-o', name, *words)
        with open(os.path.join(self.folder, name), 'rb') as stream:
            return stream.read()

    def test_json(self):
        answer = self.answer('-a', 'bully', *EXAMPLE)
        self.assertEqual((answer['leader'], answer['rounds'], answer['total']), (6, 4, 15))
        self.assertEqual(answer['counts'], {'ELECTION': 6, 'OK': 3, 'VICTORY': 6})
        self.assertEqual(answer['messages'][0], {'number': 1, 'round': 1, 'from': 4, 'to': 5, 'type': 'ELECTION'})
        self.assertEqual([message['number'] for message in answer['messages']], list(range(1, 16)))

    def test_text(self):
        text = self.output(*EXAMPLE).decode()
        for part in ['Bully: nodes 0 to 7. Node 7 has crashed. Node 4 starts an election.',
                     '3.  4 -> 7  ELECTION  [to a crashed node]', 'Node 6 times out and becomes the leader.',
                     '6  VICTORY (COORDINATOR in most textbooks)', 'Node 6 wins after 15 messages in 4 rounds.',
                     'k² + n − 2 = 15', 'A message to a crashed node counts.']:
            self.assertIn(part, text)

    def test_options(self):
        self.assertEqual(self.answer('--ids=0..7', '--crashed=7', '--initiators=6', '--known-crashed')['counts'],
                         {'ELECTION': 0, 'OK': 0, 'VICTORY': 6})
        self.assertEqual(self.answer('-n', '5', '--initiators=1', '--rule=restart-while-running')['total'], 62)
        self.assertEqual(self.answer('--crashed=4', '--crashed=5', '--initiators=ALL')['initiators'], [1, 2, 3])
        ring = self.answer('-a', 'ring', '--ids=3, 32, 5, 80, 6, 12', '--crashed=80', '--initiators=5')
        self.assertEqual(ring['messages'][0],
                         {'number': 1, 'round': 1, 'from': 5, 'to': 6, 'type': 'ELECTION', 'content': 'id 5'})
        self.assertEqual((ring['leader'], ring['total']), (32, 14))

    def test_no_single_leader(self):
        answer = self.answer('-a', 'zookeeper', '--crashed=3..5')
        self.assertEqual((answer['leader'], answer['leaders']), (None, []))
        self.assertIn(b'no leader', self.output('-a', 'zookeeper', '--crashed=3..5'))
        both = self.answer(self.script(CLAIM.replace('self.cancel(self.lead)', 'pass').replace(
            'self.leader = sender', 'pass')), '--initiators=1,2')
        self.assertEqual((both['leader'], both['leaders']), (None, [1, 2]))

    def test_wrong_input(self):
        self.refused('id 3 appears twice', '--ids=3,5,3')
        self.refused('node 5 has crashed', '--crashed=5', '--initiators=5')
        self.refused('--initiators: there is no node 9', '--initiators=9')
        self.refused('--crashed: there is no node 0', '--crashed=0')
        self.refused('all nodes have crashed', '--crashed=1..5')
        self.refused('all nodes have crashed', '--crashed=all', '--initiators=1')
        self.refused('no node starts', '--initiators=')
        self.refused('at most 100 nodes', '--ids=0..100')
        self.refused('--nodes is 3', '--nodes=3', '--ids=1..4')
        self.refused('--rule', '--rule=nonsense')
        self.refused('.pdf, .svg or .png', '-o', 'sheet.doc')
        self.refused('--output=FILE', '--format=pdf')
        self.refused('at most 24 nodes', '-n', '25', '-o', 'sheet.pdf')
        self.refused('50,000 messages', '-n', '30', '--rule=restart-while-running')
        self.refused('the algorithms are bully, raft, ring', '-a', 'paxos')
        for algorithm in ['raft', 'kraft', 'lease', 'kafka-partition']:
            self.refused('round-based model', '-a', algorithm)
        self.assertEqual(os.listdir(self.folder), [])

    def winners(self, *words):
        return [candidate['id'] for candidate in self.answer(*words)['candidates'] if candidate['can_win']]

    def test_figure_7(self):
        answer = self.answer(*FIGURE_7)
        self.assertEqual(answer['candidates'], [
            {'id': 2, 'voters': [2, 3, 6, 7], 'can_win': True},
            {'id': 3, 'voters': [3, 7], 'can_win': False},
            {'id': 4, 'voters': [2, 3, 4, 6, 7], 'can_win': True},
            {'id': 5, 'voters': [2, 3, 4, 5, 6, 7], 'can_win': True},
            {'id': 6, 'voters': [3, 6, 7], 'can_win': False},
            {'id': 7, 'voters': [7], 'can_win': False}])
        self.assertEqual(answer['rejections'][:2], [{'candidate': 2, 'voter': 4, 'reason': 'length'},
                                                    {'candidate': 2, 'voter': 5, 'reason': 'last-term'}])
        self.assertEqual((answer['majority'], answer['safe_index'], answer['logs'][2]), (4, 9, [1, 1, 1, 4]))
        text = self.output(*FIGURE_7).decode()
        for part in ['Node 2 can win: 4 of 7 votes\n  Nodes 2, 3, 6 and 7 vote for it.\n',
                     'Node 4 rejects it, having the same last term and a longer log (11 > 9).',
                     'Nodes 2 and 4 reject it, having a later last term (6 > 4).', 'Nodes 2, 4 and 5 can win.']:
            self.assertIn(part, text)
        self.assertTrue(self.sheet('a.pdf', *FIGURE_7).startswith(b'%PDF'))
        many = '--logs=' + '|'.join('1 ' * length for length in range(1, 25))
        self.assertGreater(self.sheet('b.pdf', '-a', 'raft', many).count(b'/MediaBox'), 1)

    def test_committed_entries(self):
        words = ['raft', '--logs=1 1 | 1 2 2 2 | 1 2 3']
        self.assertEqual(self.answer(*words).get('committed'), [1, 2, 2])
        text = self.output(*words).decode()
        self.assertIn('  node 1   1* 1\n  node 2   1* 2* 2  2\n  node 3   1* 2* 3\n  * committed\n', text)
        self.assertIn('The first 2 entries of nodes 2 and 3 are committed', text)
        self.assertNotIn(b'*', self.output(*words, '--rule=ignores-log'))

    def test_other_logs(self):
        self.assertEqual(self.winners('-a', 'raft', '--logs=1 1 | 1 1 | 1 | 1'), [1, 2])
        self.assertEqual(self.winners('-a', 'raft', '--logs=- | - | -', '--down=2'), [1, 3])
        self.assertEqual(self.winners('-a', 'kraft', '--ids=9,0,4', '--logs=1 2 | 1 1 1 | -'), [9, 0])
        self.assertEqual(self.winners(*FIGURE_7, '--initiators=3,4'), [4])
        self.assertIn(b'later last epoch (2 > 1)', self.output('-a', 'kraft', '--logs=1 2 | 1'))
        self.assertIn(b'No node can win: only 2 nodes are up, and a majority is 3.',
                      self.output('-a', 'raft', '--logs=1 | 1 | 1 | 1', '--crashed=1,2'))

    def test_bugs_change_the_answer(self):
        self.assertEqual(self.winners(*FIGURE_7, '--rule=ignores-log'), [2, 3, 4, 5, 6, 7])
        self.assertIsNone(self.answer(*FIGURE_7, '--rule=ignores-log')['safe_index'])
        self.assertEqual(self.winners('-a', 'raft', '--logs=1 | 1 | 1', '--crashed=2,3',
                                      '--rule=majority-of-live-nodes'), [1])

    def test_zxids(self):
        zxids = ['-a', 'zookeeper', '--zxids=8,8,8,7,7']
        self.assertEqual(self.answer(*zxids)['leader'], 3)
        self.assertEqual(self.answer(*zxids, '--crashed=3,5')['leader'], 2)
        self.assertEqual(self.answer(*zxids, '--crashed=1,3', '--known-crashed')['leader'], 2)
        answer = self.answer('-a', 'zookeeper', '--ids=5,9,7', '--zxids=0x200000001, 0x100000009, 3')
        self.assertEqual((answer['leader'], answer['zxids']), (5, [0x200000001, 0x100000009, 3]))

    def test_crash_during_the_election(self):
        answer = self.answer('--crashed=5,4@2', '--initiators=1')
        self.assertEqual((answer['crashed'], answer['crashes']), ([5], [{'id': 4, 'before_round': 2}]))
        self.assertEqual((answer['leader'], answer['formula']), (3, None))
        self.assertEqual(answer['counts'], {'ELECTION': 9, 'OK': 3, 'VICTORY': 2})
        self.assertEqual(self.answer('--crashed=5,4@1'), self.answer('--crashed=4,5'))

        # Node 4 answers and then crashes, so the others wait for its victory in vain, and start again.
        later = self.answer('--crashed=5, 4 @ 3', '--initiators=1')
        self.assertEqual({message['round'] for message in later['messages'] if message['from'] == 4}, {2})
        self.assertEqual(later['leader'], 3)
        self.assertIn(b'The election ends before round 99', self.output('--crashed=4@99'))
        self.assertTrue(self.sheet('a.pdf', '--crashed=5,4@2').startswith(b'%PDF'))

    def test_crash_on_a_ring(self):
        answer = self.answer('-a', 'ring', '--crashed=3@4', '--initiators=1')
        self.assertEqual([message['to'] for message in answer['messages']],
                         [2, 3, 4, 5, 1, 2, 4, 5, 1, 2, 4, 5])
        self.assertEqual(answer['leader'], 5)
        self.refused('goes round forever', '-a', 'ring', '--crashed=5@2')

        # With this option the nodes find out for themselves that a node has crashed.
        repaired = self.answer('-a', 'ring', '--rule=repair-ring', '--crashed=3@2', '--initiators=1')
        self.assertIn((2, 3), [(message['from'], message['to']) for message in repaired['messages']])
        self.assertEqual(repaired['leader'], 5)

    def test_names(self):
        """An answer with names is the answer with numbers, with each id renamed."""
        for algorithm in ['bully', 'ring', 'ring-list', 'hirschberg-sinclair', 'zookeeper']:
            for more in [[], ['--by-round']]:
                def solve(name):
                    return self.output('-a', algorithm, '--ids=' + ','.join(map(name, (903, 901, 905, 902, 904))),
                                       '--crashed=' + name(905), '--initiators=' + name(902), *more).decode()
                self.assertEqual(re.sub(r'\b(90\d)\b', r'S\1', solve(str)).split(), solve('S{}'.format).split())
        answer = self.answer('--ids=c,a,b', '--crashed=C', '--initiators=a')
        self.assertEqual((answer['ids'], answer['names'], answer['leader']), ([3, 1, 2], ['c', 'a', 'b'], 2))
        for ids, names in [('S1..S3', 'S1 S2 S3'), ('A-C', 'A B C'), ('a, c, …, g', 'a c e g'), ('P0 to 1', 'P0 P1'),
                           ('S₁ → S₂', 'S1 S2'), ('{node_2, node_10}', 'node_2 node_10'), ('c-a-b', 'c a b')]:
            self.assertEqual(self.answer('--ids=' + ids)['names'], names.split())
        self.assertEqual(self.answer('--ids=S1..S5', '--crashed=5,s4@2')['crashes'], [{'id': 4, 'before_round': 2}])
        self.assertEqual(self.answer('--ids=0..7', '--crashed=P7')['crashed'], [7])
        text = self.output('-a', 'raft', '--ids=S1,S2,S3', '--logs=1 2 | 1 2 | 1 3', '--crashed=S1').decode()
        self.assertNotRegex(text, r'(?i)nodes? \d')
        self.assertIn('Node S3 can win.', text)

    def test_wrong_names(self):
        self.refused('there is no node S4; the ids are S1..S3', '--ids=S1,S2,S3', '--crashed=S4')
        self.refused('there is no node T1', '--ids=S1,S2,S3', '--crashed=T1')
        self.refused('there is no node 2; the ids are a..c', '--ids=a,b,c', '--crashed=2')
        self.refused('there is no node b', '--crashed=b')
        self.refused('with a as 1 and b as 2, id 1 appears twice', '--ids=a,b,A')
        self.refused('“alice” is not an id', '--ids=alice,bob')
        self.refused('the log of node b: the term falls', '-a', 'raft', '--ids=a,b', '--logs=1 | 2 1')
        for ids in ['a,2', 'S1,T2', 'a,S2']:
            self.refused('of different kinds', '--ids=' + ids)

    def test_names_of_the_ring(self):
        for name in ['chang-roberts', 'Chang–Roberts', 'lcr', 'LCR']:
            self.assertEqual(self.answer('-a', name), self.answer('-a', 'ring'))

    def test_epoch_and_counter(self):
        words = ['-a', 'zookeeper', '--ids=S1,S2,S3', '--zxids=1:9, 2 : 1, 1:10']
        answer = self.answer(*words)
        self.assertEqual((answer['leader'], answer['zxids']), (2, [0x100000009, 0x200000001, 0x10000000a]))
        text = self.output(*words).decode()
        for part in ['zxids are 1:9, 2:1, 1:10.', 'vote [0, 1:10, S3]', 'proposes node S2, whose last zxid is 2:1']:
            self.assertIn(part, text)
        self.assertIn('“vote [0, 8, 2]” proposes node 2, whose last zxid is 8',
                      self.output('-a', 'zookeeper', '--zxids=8,8,7').decode())
        self.assertIn(b'vote [0, 0x100000002, 1]', self.output('-a', 'zookeeper', '--zxids=0x100000002,0'))
        for zxid in ['1:', ':1', '1:2:3', '1:4294967296', '2097152:0', '1:-1']:
            self.refused('is not a zxid', '-a', 'zookeeper', '--zxids=1,' + zxid)

    def test_each_node(self):
        nodes = self.answer(*EXAMPLE)['nodes']
        self.assertEqual([node['sent'] for node in nodes], [0, 0, 0, 0, 3, 3, 9, 0])
        self.assertEqual([node['received'] for node in nodes], [1, 1, 1, 1, 3, 3, 2, 0])
        self.assertEqual(nodes[6]['counts'], {'ELECTION': 1, 'OK': 2, 'VICTORY': 6})
        self.assertRegex(self.output(*EXAMPLE).decode(), r'Total sent  Received\n(.*\n){6}6 +1 +2 +6 +9 +2\n')

    def test_elapsed(self):
        def elapsed(*words):
            return tuple(self.answer(*words)['elapsed'].values())

        # The books' turnaround times: bully's best and worst case, and 3n − 1 and 2n on a ring.
        self.assertEqual(elapsed('--crashed=5', '--detected=5', '--initiators=4'), (1, 0))
        self.assertEqual(elapsed('--crashed=5', '--detected=5', '--initiators=1'), (4, 0))
        self.assertEqual(elapsed('--crashed=5', '--initiators=4'), (3, 0))
        self.assertEqual(elapsed('-a', 'ring', '--initiators=1'), (14, 0))
        self.assertEqual(elapsed('-a', 'ring', '--initiators=5'), (10, 0))
        self.assertEqual(elapsed('-a', 'zookeeper', '-n', '3'), (2, 1))

        # Node 3 has node 4's OK after 3 delays and waits for its VICTORY. It asks again (2), and announces itself (1).
        self.assertEqual(elapsed('--crashed=5,4@4', '--initiators=1'), (6, 1))

        # Of 14 messages, 3 go to the crashed node, and a timeout takes the place of each.
        self.assertEqual(elapsed('-a', 'ring', '--rule=repair-ring', '--crashed=3@2', '--initiators=1'), (11, 3))
        self.assertIn(b'The election takes 4 message delays. Node 6 becomes the leader after 3', self.output(*EXAMPLE))

    def test_detected(self):
        answer = self.answer('--crashed=4,5', '--detected=5', '--initiators=2')
        self.assertEqual([(message['from'], message['to']) for message in answer['messages'] if message['to'] > 3],
                         [(2, 4), (3, 4), (3, 5)])
        self.assertEqual((answer['detected'], answer['known_crashed']), ([5], False))
        text = self.output('--crashed=4,5', '--detected=all', '--initiators=3').decode()
        self.assertIn('Only the initiator knows that nodes 4 and 5 have crashed.', text)
        self.assertIn('Round 1: Node 3 becomes the leader.', text)
        self.refused('--detected: node 4 is not among those', '--crashed=5,4@2', '--detected=4')
        self.refused('or only the initiators', '--crashed=5', '--detected=5', '--known-crashed')
        self.refused('on a ring', '-a', 'ring', '--crashed=5', '--detected=5')
        self.refused('makes no difference', *FIGURE_7, '--detected=1')

    def test_impossible_logs(self):
        words = ['-a', 'raft', '--logs=1 1 1 | 1 1 2 2 2 | 1 1 3']
        answer = self.answer(*words)
        self.assertEqual((answer['impossible_term'], self.winners(*words)), (3, [2, 3]))
        self.assertEqual(answer['warning'],
                         'Warning: no run of Raft can produce these logs, because nobody can have won term 3. Its '
                         'entries begin at index 3, so its leader was elected with a log that ends at index 2 (term '
                         '1). It needed 2 of 3 votes, but at least 2 nodes had more up-to-date logs by then. One had '
                         'the log of node 1 up to index 3 (term 1). Another had the log of node 2 up to index 5 (term '
                         '2).')
        self.assertIn(answer['warning'], self.output(*words).decode())
        self.assertIn('Nodes 1 and 2 already had their given logs',
                      self.answer('-a', 'raft', '--logs=1 1 | 1 1 | 1 2 | 1 3 3 | 1 3 4')['warning'])
        self.assertIn('Another was the future leader of term 4',
                      self.answer('-a', 'raft', '--logs=3 | 2 4 | 2 2 | 1 | -')['warning'])

        # In the last, node 1 can have sent its second entry to node 2 as the leader of term 3.
        for possible in [FIGURE_7, ['-a', 'raft', '--logs=1 2 4 | 1 2 | 1 2 | 1 | 1 3'],
                         ['-a', 'raft', '--logs=1 1 | 1 1 | 1 2']]:
            answer = self.answer(*possible)
            self.assertEqual((answer['impossible_term'], answer['warning']), (None, None))

    def test_question_only(self):
        text = self.output('--question-only', *EXAMPLE).decode()
        self.assertIn('Node 4 starts an election.', text)
        self.assertNotRegex(text, 'Round 1|Node 6|ELECTION')
        self.assertNotIn('leader', self.answer('--question-only', *EXAMPLE))

        # A sheet without the answer has no arrows, and no sign of the leader.
        def colors(*words):
            return set(re.findall(rb'rgb\([^)]*\)', self.sheet('a.svg', *words, *EXAMPLE)))
        self.assertLess(colors('--question-only'), colors())
        self.assertEqual(self.sheet('a.pdf', '--question-only', '-n', '24').count(b'/MediaBox'), 1)
        self.refused('at most 24 nodes', '--question-only', '-n', '25', '-o', 'b.pdf')
        result = self.call('solve', '--question-only', '-a', 'raft', '--logs=1 | 2 | 3', '-o', 'a.pdf')
        self.assertEqual((result.returncode, b'Warning' in result.stdout), (0, False))
        self.assertIn(b'nobody can have won term 3', result.stderr)

    def test_phases(self):
        words = ['-a', 'hirschberg-sinclair', '--ids=3,7,1,9,4,10,2,8,5,6']
        phases = self.answer(*words)['phases']
        self.assertEqual(phases[1], {'phase': 1, 'candidates': [7, 9, 10, 8, 6], 'probes': 20, 'replies': 10})
        self.assertIn(b'6 -> 3 -> 7  (2 PROBE, discarded by node 7)', self.output(*words))
        self.assertIn(b'7 -> 9  (1 PROBE, discarded by node 9)', self.output(*words, '--crashed=1'))
        self.assertLessEqual(self.sheet('a.pdf', *words).count(b'/MediaBox'), 2)
        self.assertIn(b'Round 50', self.output(*words, '--by-round'))

    def test_wrong_given_state(self):
        self.refused('--logs: the log of node 1: the term falls', '-a', 'raft', '--logs=2 1')
        self.refused('--logs: the number of logs is 2, but that of nodes is 3', '-a', 'raft', '-n', '3', '--logs=1|1')
        self.refused('--logs: an exercise can have at most 100', '-a', 'raft', '--logs=' + '|'.join('1' * 101))
        self.refused('--logs: bully cannot start', '--logs=1|1')
        self.refused('--zxids: “-1” is not a zxid', '-a', 'zookeeper', '--zxids=1,-1')
        self.refused('--zxids: “000” is not a zxid', '-a', 'zookeeper', '--zxids=1,000')
        self.refused('--zxids: “” is not a zxid', '-a', 'zookeeper', '--zxids=8,,7')
        self.refused('has no rounds', *FIGURE_7, '--crashed=2@2')
        self.refused('cannot skip', *FIGURE_7, '--known-crashed')
        self.refused('cannot crash twice', '--crashed=4,4@2')
        for word in ['4@0', '4@', '@2', '4@x', '4@2@3']:
            self.refused('an id and a round', '--crashed=' + word)

    def test_run_from_a_given_state(self):
        def start(*words):
            result = self.call('run', '--format=json', '--until=1ms', *words)
            return json.loads(result.stdout.splitlines()[0]) if result.returncode == 0 else result.stderr.decode()
        with open(os.path.join(self.folder, 'a.elector'), 'w', encoding='utf-8') as stream:
            stream.write('[elector]\nversion=1\n[run]\nalgorithm=raft\nlogs=1 2 | 1 | -\ndown=1\n')
        run = start('a.elector', '-a', 'kraft')
        self.assertEqual((run['nodes'], run['logs'], run['down']), (3, [[1, 2], [1], []], [1]))
        run = start('a.elector', '--logs=1|1', '--down=none')
        self.assertEqual((run['nodes'], run['logs'], 'down' in run), (2, [[1], [1]], False))
        self.assertEqual(start('--down=1', '--down=3,4')['down'], [1, 3, 4])
        self.assertIn('remove them with --logs=none', start('a.elector', '-a', 'bully'))
        self.assertEqual(start('a.elector', '-a', 'bully', '--logs=none')['down'], [1])
        self.assertIn('gives “logs” for 3 nodes, not for 5', start('a.elector', '-n', '5'))

    def test_script(self):
        answer = self.answer(self.script(CLAIM), '--ids=9,4,7', '--crashed=9')
        self.assertEqual((answer['leader'], answer['rounds']), (7, 2))
        self.assertEqual(answer['counts'], {'CLAIM': 4, 'OBJECT': 1})
        self.assertNotIn(b'\x1b', self.output('-a', 'mine.py'))
        self.assertEqual(self.answer('-a', 'mine.py', '--ids=9,4,7', '--crashed=9', '--known-crashed')['total'], 3)

    def test_script_on_a_ring(self):
        ring = self.script(CLAIM.replace('self.broadcast("CLAIM")', 'self.send(self.next, "CLAIM")'))
        first = self.answer(ring, '--ids=4,9,7', '--crashed=9')['messages'][0]
        self.assertEqual((first['from'], first['to']), (4, 7))

    def test_timers_stand_still(self):
        """The earliest timer fires first, and what it sends arrives before the next one can fire."""
        source = CLAIM.replace('self.cancel(self.lead)', 'pass').replace(
            'self.leader = sender', 'self.cancel(self.lead)')
        self.assertEqual(self.answer(self.script(source), '--ids=3,1,2')['leaders'], [1])

    def test_unsuitable_scripts(self):
        self.refused('start_election', self.script(CLAIM.replace('def start_election', 'def other')))
        self.refused('routine=True', self.script(CLAIM.replace(', routine=True', '')))
        self.refused('keep sending CLAIM', self.script(CLAIM.replace(
            'self.cancel(self.lead)', 'self.send(sender, "CLAIM")')), '-n', '2')
        self.refused('ZeroDivisionError', self.script(CLAIM.replace('self.cancel(self.lead)', '1 / 0')))

    def test_sheet(self):
        pages = re.findall(rb'/MediaBox \[ 0 0 595\.\d+ 841\.\d+ \]', self.sheet('a.pdf', *EXAMPLE))
        self.assertEqual(len(pages), 1)
        self.assertGreater(self.sheet('b.pdf', '-n', '12', '--crashed=12', '--initiators=1').count(b'/MediaBox'), 1)
        self.assertTrue(xml.etree.ElementTree.fromstring(self.sheet('a.svg', *EXAMPLE)).tag.endswith('svg'))
        self.assertEqual(struct.unpack('>I', self.sheet('a.PNG', *EXAMPLE)[16:20]), (1190,))
        self.assertTrue(self.output('-o', '-', '--format=pdf', '-n', '1').startswith(b'%PDF'))

    def test_completion(self):
        def offers(word):
            lines = self.call('--complete', 'solve', word).stdout.decode().splitlines()
            return [line.split('\t')[0] for line in lines]
        self.assertEqual(offers('--kn'), ['--known-crashed'])
        self.assertEqual(offers('--algorithm=r'), ['--algorithm=raft', '--algorithm=ring', '--algorithm=ring-list'])
        self.assertEqual(offers('--lo') + offers('--zx'), ['--logs', '--zxids'])
        self.assertEqual(offers('--initiators='), ['--initiators=all'])


if __name__ == '__main__':
    unittest.main()
