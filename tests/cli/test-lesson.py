#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests elector-cli lesson, and the lessons with it: test-lesson.py ELECTOR_CLI [TEST...]"""

import configparser
import html.parser
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from command import DATA, HERE, Case, call, main, nonempty, parse_object

sys.path.insert(0, str(Path(HERE).parent / 'compat'))

import fixtures  # noqa: E402

SHIPPED = nonempty(sorted(Path(DATA).glob('lessons/*.lesson')))
RELEASED = {(release, name): path for release in fixtures.list_releases()
            for name, path in fixtures.list_files(release).items() if re.fullmatch(r'lessons/.*\.lesson', name)}
HEAD = '[elector]\nversion=1\ntitle=T\n[run]\nalgorithm=raft\nids=10,20,30\nseed=1\n[lesson]\n'
ELECTED = '[step 1]\ntext=A\nuntil=agreed\n'


def find_named(*texts):
    """The ids in phrases like “node 5” and “nodes 2, 3 and 4”, found without the program's own scanner."""
    phrases = re.findall(r'\b[Nn]ode \d+|\b[Nn]odes \d+(?:(?:, and |, | and | or )\d+)*', ' '.join(texts))
    return {int(number) for phrase in phrases for number in re.findall(r'\d+', phrase)}


def split(group, key):
    return [item.strip() for item in group.get(key, '').split(',') if item.strip()]


class Page(html.parser.HTMLParser):
    """The start tags, the ids and the text of a web page."""

    def __init__(self, text):
        super().__init__()
        self.tags, self.ids, self.text = [], [], ''
        self.feed(text)

    def handle_starttag(self, tag, attrs):
        self.tags.append(tag)
        self.ids += [value for name, value in attrs if name == 'id']

    def handle_data(self, data):
        self.text += data


class Lesson(Case):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def write(self, text):
        path = self.folder / 'own.lesson'
        path.write_text(text, encoding='utf-8')
        return str(path)

    def play(self, lesson, *arguments, status=0):
        got, output, errors = call('lesson', '--format=json', str(lesson), *arguments)
        self.assertEqual((got, errors), (status, b''), (lesson, output))
        result = parse_object(output)
        self.assertEqual(result['ok'], status == 0)
        return result['steps']

    def test_titles(self):
        path = self.write(HEAD + ELECTED + 'title=<i> wins\n[step 2]\ntext=B\n')
        self.assertEqual([step.get('title') for step in self.play(path)], ['<i> wins', None])
        output = call('lesson', path, '-o', str(self.folder / 'own.html'))[1]
        self.assertEqual(re.findall(rb'(?m)^Step.*', output), [b'Step 1: <i> wins', b'Step 2'])
        page = Page((self.folder / 'own.html').read_text(encoding='utf-8'))
        self.assertIn('<i> wins', page.text)
        self.assertEqual(page.tags.count('h2'), 1)

    def test_no_named_node_is_faded(self):
        """Also that every lesson of every release reaches its goals."""
        n_faded = 0
        self.assertGreater(len(RELEASED), 30)
        for path in SHIPPED + sorted(set(RELEASED.values())):
            for number, step in enumerate(self.play(path), 1):
                with self.subTest(path=path, step=number):
                    named = find_named(step['text'], step.get('ask', ''))
                    n_faded += len(step['faded'])
                    self.assertFalse(set(step.get('asked', step)['faded']) & named)
                    self.assertFalse(set(step['faded']) & (named | find_named(step.get('explanation', ''))))
                    self.assertFalse(set(step['faded']) & set(step['emphasized']))
        self.assertGreater(n_faded, 100)

    def test_arrows_count_repeated_messages(self):
        """With the bug, each node asks the higher ones once for each ELECTION that it gets."""
        messages = self.play('what-breaks-bully')[4]['messages']
        self.assertEqual({(message['from'], message['to']): message['count'] for message in messages},
                         {(sender, receiver): max(1, 2 ** (sender - 2))
                          for sender in (3, 4) for receiver in range(sender + 1, 6)})

    def test_votes_of_two_terms_are_not_counted_together(self):
        self.assertEqual({message['count'] for message in self.play('figure-8')[3]['messages']}, {1})

    def test_a_count_in_the_status_names_no_node(self):
        step, = self.play(self.write('[elector]\nversion=1\ntitle=A\n[run]\nnodes=5\n[lesson]\n[step 1]\ntext=B\n'
                                     'ask=How many?\nanswer=number\ndo=campaign 1\nuntil=after 1ms\n'
                                     'judge=messages ELECTION\nbecause=ask Nummer 3.\nnodes=1\n'))
        self.assertEqual((step['value'], step['faded']), (4, [2, 4]))

    def assert_focus(self, group, step):
        nodes = split(group, 'nodes')
        if len(split(group, 'majorities')) == 2 and not nodes:
            nodes = ['3']  # The solution has node 3 in both.
        if all(node.isdigit() for node in nodes):
            self.assertEqual(step['emphasized'], sorted(map(int, nodes)))
        self.assertEqual(bool(nodes), bool(step['emphasized']))
        for name, *words in map(str.split, split(group, 'messages')):
            ends = {key: int(value) for key, value in zip(words[::2], words[1::2])}
            self.assertTrue([message for message in step['messages']
                             if message['type'] == name and ends.items() <= message.items()], name)
        self.assertEqual(bool(split(group, 'entries')), bool(step['entries']))

    def test_focus_is_on_the_stage(self):
        """An older lesson takes its focus from “nodes”, and every step of a shipped one has a focus."""
        for path in SHIPPED + nonempty(path for (release, _), path in RELEASED.items() if release == '25a32a5b'):
            keys = configparser.ConfigParser(interpolation=None)
            keys.read(path, encoding='utf-8')
            for number, step in enumerate(self.play(path) if 'lesson' in keys else [], 1):
                with self.subTest(path=path, step=number):
                    self.assert_focus(keys[f'step {number}'], step)
                    self.assertTrue(path not in SHIPPED or step['emphasized'] or step['entries']
                                    or 'control' in keys[f'step {number}']
                                    or ':' in keys[f'step {number}'].get('chart', ''))  # It has no stage.
                    self.assertTrue(path not in SHIPPED or 'warning' not in step)

    def test_rejection(self):
        """The step that says who rejects a candidate shows just that, and does not give it away before."""
        step = self.play('who-may-lead')[8]
        self.assertEqual((step['ask'], step['answer'], step['value']), ('Will node 5 win?', 'no', 0))
        self.assertEqual((step['asked']['emphasized'], step['emphasized']), ([5], [2, 3, 5]))
        self.assertEqual(sorted((message['type'], message['from'], message['to']) for message in step['messages']),
                         [('Vote', voter, 5) for voter in (2, 3, 4)])

    def test_missed_goal(self):
        for step, words in (('until=leaders 2\nlimit=3s', 'does not happen within 3s'),
                            ('wait=recover 10\ntask=B\nuntil=agreed', 'has no effect'),
                            ('algorithm=raft\ndo=crash leader\nuntil=agreed', 'there is none')):
            path = self.write(f'{HEAD}{ELECTED}[step 2]\ntext=B\n{step}\n[step 3]\ntext=C\n')
            steps = self.play(path, status=1)
            self.assertEqual(['problem' in step for step in steps], [False, True])
            self.assertIn(words, steps[1]['problem'])
            status, output, _ = call('lesson', path)
            self.assertEqual(status, 1)
            self.assertIn('1 of 3 steps reach their goals.\nThe steps after step 2 were not played.', output.decode())

    def test_missing_focus(self):
        for step, words in (('messages=Vote\nuntil=after 1s', 'message Vote'), ('entries=10:9', 'entry 9'),
                            ('do=crash leader\nuntil=after 1ms\nnodes=leader', 'the leader')):
            steps = self.play(self.write(f'{HEAD}{ELECTED}[step 2]\ntext=B\n{step}\n'), status=1)
            self.assertIn(words, steps[1]['problem'])
        text = f'{HEAD}{ELECTED}resource=true\n'
        self.play(self.write(text))
        steps = self.play(self.write(text.replace('[lesson]\n', '[lesson]\nhide=resource\n')), status=1)
        self.assertIn('shared resource', steps[0]['problem'])

    def test_leader(self):
        """Whoever wins is crashed, so another node wins next."""
        winners = set()
        for seed in range(1, 7):
            text = (f'{HEAD}{ELECTED}nodes=leader\n[step 2]\ntext=B\nwait=crash leader\nuntil=agreed\nask=Who?\n'
                    'answer=node\njudge=winner\nbecause=so\n').replace('seed=1', f'seed={seed}')
            first, second = self.play(self.write(text))
            winners.update(first['emphasized'])
            self.assertIn(second['value'], {10, 20, 30} - set(first['emphasized']))
            self.assertEqual(second['answer'], f'node {second["value"]}')
            self.assertEqual(second['task'], 'Click the leader to crash it.')
        self.assertGreater(len(winners), 1)

    def test_answer_not_on_offer(self):
        step = 'ask=Q\nanswer=choice\nchoices=7:A | 8:B\njudge=leaders\nbecause=so\n'
        self.assertIn('not among the answers', self.play(self.write(HEAD + ELECTED + step))[0]['warning'])

    def test_idle_fault(self):
        self.assertIn('“recover 10”', self.play(self.write(f'{HEAD}{ELECTED}do=recover 10\n'))[0]['warning'])

    def test_step_at_the_start_counts_the_boot(self):
        head = '[elector]\nversion=1\ntitle=T\n[run]\nalgorithm=ring\nnodes=6\n[lesson]\n'
        ask = 'text=A\nask=B?\nanswer=number\nuntil=leader\njudge=messages ELECTION\nbecause=C.\n'
        for steps, count in (('[step 1]\n', 11), ('[step 1]\ntext=A\n[step 2]\n', 11),
                             (f'{ELECTED}[step 2]\nsize=6\nrules=downwards\n', 21),
                             ('[step 1]\nrules=downwards\nstart=1ms\n', 15)):
            with self.subTest(steps):
                status, output, _ = call('lesson', self.write(head + steps + ask))
                self.assertEqual(status, 0)
                self.assertIn(f'The answer is {count}:', output.decode())

    def test_challenge(self):
        text = (Path(DATA) / 'lessons/nobody-leads.lesson').read_text(encoding='utf-8')
        self.assertIn('problem', self.play(self.write(text.replace('cut 1-2', 'cut 2-3')), status=1)[0])
        self.assertIn('not checked', self.play(self.write(re.sub('solution=.*', '', text)))[0]['warning'])

    def test_refusals(self):
        self.assert_refused('lesson', self.write(f'{HEAD}[step 1]\ntext=A\nnodes=4\n'), words=['own.lesson:11: '])
        self.assert_refused('lesson', words=['figure-8'])
        self.assert_refused('lesson', 'figure8', words=['figure-8'])
        self.assert_refused('lesson', 'figure-8', 'which-one')
        self.assert_refused('lesson', str(self.folder / 'none.lesson'), words=['none.lesson'])
        self.assert_refused('lesson', 'figure-8', '-o', 'out.png', words=['.html or .pdf'])

    def test_web_page(self):
        steps = self.play('figure-8', '-o', str(self.folder / 'out.html'))
        page = Page((self.folder / 'out.html').read_text(encoding='utf-8'))
        self.assertEqual(page.tags.count('section'), len(steps))
        self.assertEqual(page.tags.count('figure'), len(steps))
        self.assertEqual(page.tags.count('details'), sum('ask' in step for step in steps))
        self.assertEqual(len(page.ids), len(set(page.ids)))
        for step in steps:
            for key in 'text', 'ask', 'explanation':
                self.assertIn(step.get(key, ''), page.text)

    def test_worksheet(self):
        """Choices and tasks are printed, and answers only behind their question, or not at all."""
        path = self.write(HEAD + ELECTED + '[step 2]\ntext=B\nask=How many?\nanswer=choice\nchoices=0:Zilch | 1:Solo\n'
                          'wait=crash leader\ntask=Pull the plug.\nuntil=agreed\njudge=leaders\nbecause=of quorums.\n'
                          '[step 3]\ntext=Farewell\n')
        for options in [], ['--question-only']:
            status, output, _ = call('lesson', path, '-o', str(self.folder / 'out.html'), *options)
            text = Page((self.folder / 'out.html').read_text(encoding='utf-8')).text
            for printed in output.decode(), text, call('lesson', path, '--format=json', *options)[1].decode():
                self.assertTrue('Zilch · Solo' in printed and 'Pull the plug.' in printed)
                self.assertEqual('of quorums' in printed, not options)
            self.assertEqual((status, text.find('of quorums') > text.index('How many?')), (0, not options))

    def test_control(self):
        """Each value is played, also for a parameter."""
        path = self.write(HEAD + '[step 1]\ntext=A\ncontrol=Delay\nset=delay\nvalues=10ms | 2s\nuntil=after 9s\n'
                          'judge=winner > 0\noutcome=Leader with {value}: {answer}\n')
        self.assertEqual(self.play(path)[0]['explanation'], 'Leader with 10ms: yes\nLeader with 2s: no')

    def test_bad_controls(self):
        for keys, words in (('control=C\nset=nodes\nvalues=3', '2 to 8'),
                            ('control=C\nset=delay\nvalues=1ms | fast', 'fast'),
                            ('control=C\nset=pre-vote\nvalues=on | maybe', 'maybe'),
                            ('control=C\nvalues=a | b\ndo-1=heal\ndo-3=heal', 'no item 3'),
                            ('control=C\nset=delay\nvalues=1ms | 2ms\ninitial=3ms', '3ms'),
                            ('control=C\nvalues=a | b', 'needs'),
                            ('click=explode node\ntask=T', 'explode'),
                            ('click=crash node\ntask=T\nsolution=40', '40')):
            self.assert_refused('lesson', self.write(f'{HEAD}[step 1]\ntext=A\nuntil=agreed\n{keys}\n'),
                                words=['own.lesson:1', words])

    def test_text_stays_text(self):
        text = '<b>node 10</b> & <!--TITLE--> \x1b[2J'
        path = self.write(HEAD.replace('title=T', 'title=<i>T') + f'[step 1]\ntext={text}\n')
        status, output, _ = call('lesson', path, '-o', str(self.folder / 'out.html'))
        page = Page((self.folder / 'out.html').read_text(encoding='utf-8'))
        self.assertEqual((status, b'\x1b' in output), (0, False))
        self.assertIn('<b>node 10</b> & <!--TITLE-->', page.text)
        self.assertFalse({'b', 'i'} & set(page.tags))

    def test_pdf(self):
        """Two steps or answers share a page, and there are as many more pages as a long text needs."""
        if shutil.which('pdftotext') is None:
            self.skipTest('pdftotext is not installed')
        long = self.write(f'{HEAD}[step 1]\ntext={"word " * 3000}end\n')
        for lesson, word, counts in ('figure-8', 'commit', range(10, 13)), (long, 'end', range(3, 7)):
            self.play(lesson, '-o', str(self.folder / 'out.pdf'))
            text = subprocess.check_output(['pdftotext', self.folder / 'out.pdf', '-'], encoding='utf-8')
            self.assertIn(word, text)
            self.assertIn(text.count('\f'), counts)

    def test_pdf_answers(self):
        """An answer repeats its question, and each value of a control has a picture."""
        if shutil.which('pdftotext') is None:
            self.skipTest('pdftotext is not installed')
        self.play(self.write(HEAD + ELECTED + 'ask=Who wins?\nanswer=node\njudge=winner\nbecause=of luck.\n[step 2]\n'
                             'text=B\ncontrol=Delay\nset=delay\nvalues=10ms | 20ms | 2s\nuntil=after 9s\n'),
                  '-o', f'{self.folder}/out.pdf')
        _, answers, _ = subprocess.check_output(['pdftotext', self.folder / 'out.pdf', '-'], text=True).split('\f')
        self.assertRegex(answers, r'Who wins\?\s+Node.*of luck')
        self.assertEqual((answers.count('is in charge'), answers.count('Nobody is in charge')), (4, 1))

    def test_a_long_text_is_complete_in_a_pdf(self):
        if shutil.which('pdftotext') is None:
            self.skipTest('pdftotext is not installed')
        words = [f'wö{i}' for i in range(2000)]
        self.play(self.write(f'{HEAD}[step 1]\ntext={" ".join(words)} {"ß" * 5000}\n'), '-o', f'{self.folder}/out.pdf')
        text = subprocess.check_output(['pdftotext', '-raw', self.folder / 'out.pdf', '-'], encoding='utf-8')
        self.assertEqual((re.findall(r'wö\d+', text), text.count('ß')), (words, 5000))

    def test_a_pdf_limits_its_texts(self):
        word = 'x' * 900_000
        steps = ''.join(f'[step {i}]\ntext=A\n' for i in range(1, 9))
        for text, words in ((HEAD.replace('=T', f'={word}') + ELECTED, ['The title', 'limit of 500,000']),
                            (f'{HEAD}{ELECTED}title={word}\n', ['Step 1', 'limit of 500,000']),
                            (f'{HEAD}{ELECTED}outcome={word}\n', ['step 1', 'limit of 500,000']),
                            (HEAD.replace('=T', f'={word[:400_000]}') + steps, ['limit of 3,000,000'])):
            self.assert_refused('lesson', self.write(text), '-o', f'{self.folder}/out.pdf', words=words)
            self.play(self.write(text), '-o', f'{self.folder}/out.html')

    def test_a_picture_cuts_off_a_long_text(self):
        scenario = self.folder / 'long.elector'
        scenario.write_text(f'[elector]\nversion=1\ntitle={"a" * 900_000}\n')
        self.assertEqual(call('draw', str(scenario), '-o', f'{self.folder}/out.svg')[0], 0)
        self.assertLess((self.folder / 'out.svg').read_text(encoding='utf-8').count('<use'), 100_000)

    def test_a_leaderless_program_has_no_winner(self):
        path = self.write('[elector]\nversion=1\ntitle=T\n[run]\nalgorithm=no-leader\n[lesson]\n[step 1]\ntext=A\n'
                          'ask=Who?\nanswer=node\nuntil=after 1s\njudge=winner\nbecause=B\n')
        status, _, errors = call('lesson', str(path))
        self.assertEqual(status, 2)
        self.assertIn(b'elects no leader', errors)

    def test_a_chart_has_its_values(self):
        *others, last = self.play('real-systems')
        self.assertFalse([step for step in others if 'chart' in step])
        times = {bar['label']: bar['failover_us'] for bar in last['chart']}
        self.assertTrue(0 < times['etcd'] < times['MongoDB'] < times['Kubernetes scheduler'])
        text = call('lesson', 'real-systems')[1].decode().partition('Step 8')[2]
        self.assertRegex(text, 'Chart: ' + ''.join(rf'.*{label}\D+\d' for label in times))
        self.assertNotIn('in charge', text)


if __name__ == '__main__':
    sys.exit(main())
