#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""test-alternatives.py ELECTOR-CLI: exported pictures can be read without sight, by an XML parser and by poppler."""

import html
import os
import re
import shutil
import subprocess
import sys
import tempfile
from xml.etree import ElementTree

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), '..', 'cli'))

from command import Case, call, main  # noqa: E402

SVG = '{http://www.w3.org/2000/svg}'
STAGE = ('draw', 'figure-8', '--what=stage', '--at=2300ms')
TIMELINE = ('draw', 'leader-crash', '--what=timeline')
STRIP = ('draw', 'figure-8', '--what=strip', '--events=1-9')
TITLE = '</title><b>Mine & (yours\\\\) ]]> ü 😀 startxref'


def read_alternatives(pdf):
    return [bytes.fromhex(text.decode()).decode('utf-16') for text in re.findall(rb'/Alt <([0-9A-F]+)>', pdf)]


class Alternatives(Case):
    def setUp(self):
        self.folder = tempfile.mkdtemp()
        self.addCleanup(shutil.rmtree, self.folder)

    def export(self, extension, *arguments):
        path = os.path.join(self.folder, f'out.{extension}')
        status, _, errors = call(*arguments, '-o', path)
        self.assertEqual((status, errors), (0, b''))
        with open(path, 'rb') as stream:
            return stream.read()

    def read_svg(self, *arguments):
        """Returns the title and the description."""
        root = ElementTree.fromstring(self.export('svg', *arguments))
        self.assertEqual((root.get('role'), root.get('{http://www.w3.org/XML/1998/namespace}lang')), ('img', 'en'))
        self.assertEqual([child.tag for child in root[:2]], [SVG + 'title', SVG + 'desc'])
        self.assertEqual([len(child) for child in root[:2]], [0, 0])
        return root[0].text, root[1].text

    def pdfinfo(self, *options):
        """Poppler must read the last PDF without a complaint."""
        if shutil.which('pdfinfo') is None:
            self.skipTest('pdfinfo is not installed')
        result = subprocess.run(['pdfinfo', '-enc', 'UTF-8', *options, os.path.join(self.folder, 'out.pdf')],
                                capture_output=True, encoding='utf-8', check=True)
        self.assertEqual(result.stderr, '')
        return result.stdout

    def read_pdf(self, *arguments):
        """Returns the tags below the document, and the alternatives of its figures."""
        pdf = self.export('pdf', *arguments)
        self.assertRegex(self.pdfinfo(), r'Tagged: +yes')
        self.assertIn(b'/Lang <FEFF0065006E>', pdf)
        tags = [line.split()[0] for line in self.pdfinfo('-struct').splitlines()]
        self.assertEqual(tags[0], 'Document')
        alternatives = read_alternatives(pdf)
        self.assertEqual(len(alternatives), tags.count('Figure'))
        self.assertTrue(all(alternatives))
        return tags[1:], alternatives

    def test_stage(self):
        title, description = self.read_svg(*STAGE)
        tags, alternatives = self.read_pdf(*STAGE)
        self.assertEqual(title, 'Figure 8: a majority is not enough')
        self.assertEqual((tags[0], tags[-1], len(alternatives)), ('H1', 'Figure', 1))
        self.assertIn(f'"{title}"', self.pdfinfo('-struct-text'))
        self.assertIn(alternatives[0], description)
        self.assertRegex(description, r'Node 1, Candidate\. Term 3\.')
        self.assertRegex(description, r'Node 5, Down\..*entry 2 of term 3')

    def test_stage_has_the_writes(self):
        path = os.path.join(self.folder, 'write.elector')
        with open(path, 'w', encoding='utf-8') as stream:
            stream.write('[elector]\nversion=1\n[run]\nalgorithm=raft\n[faults]\n1=2s write 1\n')
        self.assertNotIn('Client', self.read_svg('draw', path, '--what=stage', '--at=1900ms')[1])
        alternatives = self.read_pdf('draw', path, '--what=stage', '--at=3s')[1]
        self.assertRegex(alternatives[0], r'Client: 1 sent; write x=1 to node \d: accepted')
        self.assertRegex(self.pdfinfo('-struct-text'), r'write x=1 to node \d:\W*accepted')

    def test_timeline_has_the_key_events(self):
        captions = call('run', 'leader-crash', '--beats')[1].decode().split('\n\n')[0]
        events = [line.split('  ', 1)[1] for line in captions.splitlines()]
        self.assertGreater(len(events), 3)
        self.assertRegex(self.read_svg(*TIMELINE)[1], '(?s)' + '.*'.join(map(re.escape, events)))
        self.assertRegex(self.read_pdf(*TIMELINE)[1][0], '(?s)' + '.*'.join(map(re.escape, events)))

    def test_formats_agree(self):
        """The strip has two pages, each with a legend."""
        page = self.export('html', 'draw', 'figure-8', '--events=1-9').decode()
        labels = [html.unescape(label) for label in re.findall(r'aria-label="([^"]*)"', page)]
        self.assertEqual(len(labels), 9)
        self.assertEqual([text for text in self.read_pdf(*STRIP)[1] if text != 'Legend'], labels)
        self.assertRegex(self.read_svg(*STRIP)[1], '(?s)' + '.*'.join(map(re.escape, labels)))

    def test_page_has_only_the_palette(self):
        page = self.export('html', 'draw', 'figure-8', '--events=1-3').decode()
        self.assertNotIn('rgb(', page)
        names = set(re.findall(r'var\((--\w+)\)', page.partition('</style>')[2]))
        self.assertLessEqual({'--leader', '--follower', '--outline', '--foreground', '--dim'}, names)
        for name in names:
            self.assertEqual(len(re.findall(name + ': #', page)), 2, name)  # light and dark

    def test_exercise(self):
        arguments = ('solve', '--ids=0..3', '--crashed=3', '--initiators=1')
        self.assertIn('Message 1: ELECTION from node 1 to node 2.', self.read_pdf(*arguments)[1][0])
        self.assertIn('Node 2 wins', self.read_svg(*arguments)[1])
        self.assertEqual(len(self.read_pdf('solve', '-a', 'raft', '--logs=1 1 2 | 1 1 | 1')[1]), 1)

    def test_lesson(self):
        tags, alternatives = self.read_pdf('lesson', 'why-a-leader')
        self.assertEqual(tags[:2], ['H1', 'H2'])
        self.assertGreaterEqual(len(alternatives), tags.count('H1'))
        self.assertGreater(tags.count('H1'), 2)
        self.assertTrue(alternatives[0].startswith('In focus: node 5.'))
        self.assertIn('Shared resource: empty.', alternatives[0])

    def test_lesson_slides(self):
        """Each step has a page, and its answer the next."""
        headings = self.read_pdf('lesson', 'why-a-leader', '--paper=16:9')[0].count('H1')
        self.assertRegex(self.pdfinfo(), rf'(?s)Pages: +{headings}\n.*Page size: +960 x 540')
        text = self.pdfinfo('-struct-text')
        self.assertLess(text.index('Answer to step'), text.rindex('· Step'))

    def test_title_stays_text(self):
        path = os.path.join(self.folder, 'a.elector')
        with open(path, 'w', encoding='utf-8') as stream:
            stream.write(f'[elector]\nversion=1\ntitle={TITLE}\n[run]\nnodes=2\n')
        title = TITLE.replace('\\\\', '\\')
        self.assertEqual(self.read_svg('draw', path, '--what=stage')[0], title)
        self.read_pdf('draw', path, '--what=stage')
        self.assertIn(title, self.pdfinfo())


if __name__ == '__main__':
    sys.exit(main())
