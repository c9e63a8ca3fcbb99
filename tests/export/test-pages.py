#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests the recordings in web pages, without a browser: test-pages.py ELECTOR_CLI [TEST...]"""

import base64
import gzip
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path
from unittest import mock
from xml.etree import ElementTree

sys.path.insert(0, str(Path(__file__).resolve().parent.parent / 'cli'))

from command import DATA, Case, call, main, size  # noqa: E402

HEAD = '[elector]\nversion=1\ntitle=T\n[run]\nnodes=3\n[lesson]\n[step 1]\ntext=A\nuntil=agreed\n'
QUESTION = ('[step 2]\ntext=B\nask=Who?\nanswer=node\ndo=crash 3\nuntil=agreed 2\njudge=winner\nbecause=of its id.\n')


CHALLENGE = ('[elector]\nversion=1\ntitle=T\ndescription=Right-click.\n[run]\nnodes=3\n[challenge]\ngoal=leader 1\n'
             'picture=1s crash 3; 1s crash 2; 4s\nexplanation=E\n')
LIST_LEADERS = Path(sys.argv[1]).resolve().parents[2] / 'tests/export/list-leaders'


def read_page(path):
    document, data = re.match(r'(?s)(.*)<script id="recording"[^>]*>([^<]*)', path.read_text(encoding='utf-8')).groups()
    return re.sub('<script>[^<]*</script>', '', document, count=1), json.loads(gzip.decompress(base64.b64decode(data)))


def list_shapes(document, recording):
    in_stills = dict(re.findall(r'(?m)^<g id="s(\d+)">(.*)', document))
    return [shape or in_stills.get(str(i), '') for i, shape in enumerate(recording['shapes'])]


def list_crowned(shapes, items):
    """Returns the names on the discs whose last stroke is the edge of a crown."""
    return sorted(name[1] for disc, text in zip(items, items[1:])
                  if re.search(r'(?s)<path.*<path.*<path.*<path[^>]*stroke:var\(--leader_edge\)[^>]*/>(</g>)*$',
                               shapes[disc[0]])
                  and (name := re.search(r'data-text="(.*?)"', shapes[text[0]]))
                  and 0 < disc[1] - text[1] < 500 and 0 < disc[2] - text[2] < 500)


def decode_last_frame(track, length=None):
    items = []
    for frame in filter(None, track['frames'].split(';')[:length]):
        entries = [[int(field) for field in entry.split()] for entry in frame.split(',')]
        items = [item for entry in entries for item in (items[entry[0]:sum(entry)] if len(entry) == 2 else [entry])]
    return items


class Folder(Case):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)


class Pages(Folder):
    def export(self, *arguments):
        """Returns the document, the recording, and the warnings."""
        status, _, errors = call(*arguments, '-o', str(self.folder / 'a.html'))
        self.assertEqual(status, 0, errors)
        return *read_page(self.folder / 'a.html'), errors.decode()

    def export_own(self, text, *options):
        (self.folder / 'a.lesson').write_text(text, encoding='utf-8')
        return self.export('lesson', str(self.folder / 'a.lesson'), *options)

    def test_animation_ends_on_its_still(self):
        """A still is painted anew, and a last frame is the sum of differences, with a cached layout."""
        document, recording, _ = self.export('draw', 'split-brain')
        stills = re.findall(r'(?s)<figure>(.*?)</figure>', document)
        self.assertEqual(len(stills), len(recording['steps']))
        self.assertGreater(sum(step['runs'][0]['length'] for step in recording['steps']), 5 * recording['rate'])
        for still, step in zip(stills, recording['steps']):
            painted = [[int(shape), round(10 * float(x)), round(10 * float(y))]
                       for shape, x, y in re.findall(r'"#s(\d+)" transform="translate\((\S+) (\S+?)\)', still)]
            self.assertEqual([item[:3] for item in decode_last_frame(step['runs'][0]['tracks'][1])
                              if not recording['shapes'][item[0]].startswith('<rect')], painted)

    def test_slides_open_on_their_subject(self):
        steps = self.export('lesson', str(Path(__file__).with_name('raft.lesson')))[1]['steps']
        self.assertEqual([i for i, step in enumerate(steps, 1) for pane in step['runs'][0]['tracks'][1]['panes']
                          if pane['isInFocus'] and pane['name'] == 'Logs'], [6, 7, 9, 14, 15, 17, 19])

    def test_named_terms_are_shown(self):
        """Both leaders show their terms, however little room the partition leaves."""
        for nodes in (3, 4, 5, 6, 7, 9):
            document, recording, _ = self.export_own(
                f'[elector]\nversion=1\ntitle=T\n[run]\nalgorithm=raft\nnodes={nodes}\n[faults]\n1=0s campaign 3\n'
                '2=300ms write 3\n3=500ms isolate 3\n4=600ms campaign 1\n'
                '[lesson]\n[step 1]\ntext=Node 3 remains in old term 1.\nstart=1s\nuntil=after 1ms\n')
            shapes = list_shapes(document, recording)
            for track in recording['steps'][0]['runs'][0]['tracks']:
                with self.subTest(nodes=nodes, width=track['width']):
                    painted = ''.join(shapes[item[0]] for item in decode_last_frame(track))
                    self.assertEqual(set(re.findall(r'data-text="term (\d)"', painted)), {'1', '2'})

    def test_speed(self):
        recording = self.export_own(HEAD + '[step 2]\ntext=B\nuntil=after 1s\nspeed=0.5\n')[1]
        self.assertAlmostEqual(recording['steps'][1]['runs'][0]['length'] / recording['rate'], 2, delta=0.05)

    def test_question_only(self):
        for options in [], ['--question-only']:
            document, recording, _ = self.export_own(HEAD + QUESTION, *options)
            for secret in 'of its id', 'first try', 'Node 2 is in charge', '"Down':
                self.assertEqual(secret in document + json.dumps(recording), not options, secret)
            self.assertEqual([len(step['runs']) for step in recording['steps']], [1, 0 if options else 1])

    def test_letters_as_ids(self):
        recording = self.export_own(HEAD + '[step 2]\ntext=B\nalgorithm=ring\nids=c,a,b\ninitiators=a\nuntil=end\n'
                                    'ask=Who?\nanswer=node\njudge=winner\nbecause=of its id.\n')[1]
        self.assertEqual(recording['steps'][1]['question']['right']['label'], 'Node c')

    def test_limits(self):
        _, recording, warning = self.export_own(HEAD + '[step 2]\ntext=B\nuntil=after 50s\nspeed=0.1\n')
        short, long = (step['runs'][0] for step in recording['steps'])
        self.assertIn('2 minutes for a step', warning)
        self.assertEqual((short['notice'], long['length'], long['notice']), (None, 1, warning.strip()))
        _, recording, warning = self.export('draw', '-n', '33', '--until=200ms')
        self.assertIn('32 nodes', warning)
        self.assertEqual({step['runs'][0]['length'] for step in recording['steps']}, {1})

    def test_text_in_pictures_stays_text(self):
        program = self.folder / 'a.py'
        program.write_text('class Node:\n    def start(self):\n        self.broadcast("HI", x="</script><b>")\n'
                           '    def on_hi(self, sender, x):\n        self.send(sender, x)\n')
        document, recording, _ = self.export('draw', '-a', str(program), '-n', '2', '--until=1s')
        self.assertNotRegex(document + ''.join(recording['shapes']), '</script|<b>')
        step = ('text=B\ncontrol=C\nvalues=</script> | <b>\ndo-1=crash 1\ndo-2=crash 2\nuntil=after 1ms\n'
                'judge=down > 0\noutcome={value}: down: {answer}\n')
        document, recording, _ = self.export_own(f'{HEAD}[step 2]\n{step}[step 3]\n{step}')
        self.assertIn('data-text="&lt;/script&gt;', document)
        self.assertNotRegex(document + ''.join(recording['shapes']), '</script|<b>')
        ElementTree.fromstring(f'<svg xmlns:xlink="x">{"".join(recording["shapes"])}</svg>')

    def test_challenge_opens_unsolved(self):
        for solution, end in [('solution=1s crash 3; 2s crash 2\n', '1'), ('', '3')]:
            document, recording, _ = self.export_own(CHALLENGE + solution + 'think=Which?\n')
            shapes, run = list_shapes(document, recording), recording['steps'][0]['runs'][0]
            self.assertEqual([list_crowned(shapes, decode_last_frame(part['tracks'][1], length))
                              for part, length in [(run['before'], 1), (run, 1), (run, None)]], [['3'], ['3'], [end]])
            self.assertEqual(run['length'] > recording['rate'], bool(solution))
            self.assertEqual('Node 2 crashes.' in recording['steps'][0]['solution'], bool(solution))
            self.assertNotIn('Right-click', document)

    def test_only_a_possible_tap_is_asked_for(self):
        for keys, node, task in [('wait=crash 3', 3, 'Click.'), ('wait=pause 3', None, 'the task is: “Click.”'),
                                 ('click=crash node\nsolution=3\nthink=Which?', None, '>Which?')]:
            document, recording, _ = self.export_own(f'{HEAD}[step 2]\ntext=B\n{keys}\ntask=Click.\nuntil=agreed 2\n')
            self.assertEqual(recording['steps'][1].get('taskNode'), node)
            self.assertRegex(document, f'class="task".*{re.escape(task)}</p>')

    def test_characters_without_outlines(self):
        """The fonts of the tests lack these, and others have them in color."""
        document = self.export_own(HEAD.replace('nodes=3', 'nodes=3\nsites=🇩🇪 EU: 1,2 | 🇯🇵: 3'))[0]
        self.assertRegex(document, '<text[^>]*>🇩🇪')

    def test_course_needs_a_folder(self):
        self.assert_refused('lesson', '--all', words=['folder'])
        self.assert_refused('lesson', '--all', '-o', 'a.pdf', words=['folder'])
        self.assert_refused('lesson', '--all', 'rings', '-o', 'a', words=['neither'])


class Course(Folder):
    def test_course(self):
        lessons = sorted(path.name for path in Path(DATA).glob('lessons/*.lesson'))
        others = set(lessons) - set(size.sample(lessons))
        data = shutil.copytree(DATA, self.folder / 'data', ignore=lambda *_: others)
        with mock.patch('command.DATA', str(data)):
            self.assertEqual(call('lesson', '--all', '-o', str(self.folder / 'a/b'))[::2], (0, b''))
        links = re.findall(r'class="card" href="(.*?)"', (self.folder / 'a/b/index.html').read_text(encoding='utf-8'))
        self.assertEqual(sorted(links), sorted(f'{path.stem}.html' for path in data.glob('lessons/*.lesson')))
        self.assertEqual(set(os.listdir(self.folder / 'a/b')), {'index.html', *links})
        for link in links:
            document, recording = read_page(self.folder / 'a/b' / link)
            self.assertRegex(document, '<a id="onward" href="(%s)"' % '|'.join(['index.html', *links]))
            self.assertIn(re.search(r'data-checksum="\w+"', (self.folder / 'a/b' / link).read_text('utf-8'))[0],
                          (self.folder / 'a/b/index.html').read_text('utf-8'))
            self.check_runs(link[:-len('.html')], list_shapes(document, recording), recording['steps'])

    def check_runs(self, lesson, shapes, steps):
        """The first and the last frame crown the leaders of the run, and each narrow pane fits a phone."""
        lines = subprocess.run([LIST_LEADERS, lesson], capture_output=True, check=True, text=True).stdout.splitlines()
        self.assertGreaterEqual(len(lines), max(len(steps) - 1, 1))
        for line in lines:
            (step, value), first, last = (part.split() for part in line.split(';'))
            run = steps[int(step)]['runs'][int(value)]
            with self.subTest(lesson=lesson, step=int(step) + 1, value=value):
                for start, end in zip(run.get('before', run)['tracks'], run['tracks']):
                    self.assertEqual(list_crowned(shapes, decode_last_frame(start, 1)), sorted(first))
                    self.assertEqual(list_crowned(shapes, decode_last_frame(end)), sorted(last))
                self.assertLessEqual(max(pane['height'] for pane in run['tracks'][1]['panes']), 300)


if __name__ == '__main__':
    sys.exit(main())
