#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the README, the manual and elector-cli(1) against the program: test-docs.py SOURCE_ROOT ELECTOR_CLI"""

import json
import os
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
import unicodedata
import unittest
from email.utils import parsedate_to_datetime
from pathlib import Path
from urllib.parse import unquote

sys.path.insert(0, str(Path(__file__).resolve().parent.parent / 'cli'))

from command import run_tests  # noqa: E402

ROOT = Path(sys.argv[1]).resolve()
CLI = Path(sys.argv[2]).resolve()
README = ROOT / 'README.md'
DOCS = ROOT / 'docs'
SUMMARIES = DOCS / 'help' / 'algorithms'
PAGES = [README, *sorted(DOCS.rglob('*.md'))]

FENCE = re.compile(r'^```(\w*)\n(.*?)^```$', re.MULTILINE | re.DOTALL)


def read(path):
    return path.read_text(encoding='utf-8')


def call(*arguments, cwd=None):
    return subprocess.run([CLI, *arguments], cwd=cwd, capture_output=True, encoding='utf-8', check=False)


def find_links(text):
    """Returns the targets of the inline links, images and link definitions outside code."""
    prose = re.sub(r'`[^`\n]*`', '', FENCE.sub('', text))
    return re.findall(r'\]\(([^)\s]+)[^)]*\)', prose) + re.findall(r'^\[[^]]+\]: +(\S+)', prose, re.MULTILINE)


def find_anchors(text):
    """Returns the anchors that GitHub and GitLab give to the headings."""
    anchors = set()
    for heading in re.findall(r'^#+ +(.*)', FENCE.sub('', text), re.MULTILINE):
        anchor = slug = re.sub(r'[^\w -]', '', heading.strip().lower()).replace(' ', '-')
        number = 0
        while anchor in anchors:
            number += 1
            anchor = f'{slug}-{number}'
        anchors.add(anchor)
    return anchors


def find_broken_links(page):
    """Returns the links of a page whose file or heading does not exist. Links to other sites are not followed."""
    broken = []
    for link in find_links(read(page)):
        if re.match(r'[a-z]+:', link):
            continue
        name, _, anchor = unquote(link).partition('#')
        target = page.parent / name if name else page
        if not target.exists() or (anchor and (target.suffix != '.md' or anchor not in find_anchors(read(target)))):
            broken.append(link)
    return broken


def find_section(page, heading):
    """Returns the text below a second-level heading, or an empty string if there is no such heading."""
    return read(page).partition(f'\n## {heading}\n')[2].partition('\n## ')[0]


def find_rows(section, first_column):
    """Returns the rows of the table with the given first column, as a dict from first cell to second cell."""
    table = section.partition(f'\n| {first_column} |')[2].partition('\n\n')[0]
    return dict(re.findall(r'^\| `([^`]+)` \| (.*?) \|', table, re.MULTILINE))


def find_examples(page):
    """Returns (words, output) for each command in the sh blocks.

    If a text block directly follows an sh block, it is the start of the output of the block's last command.
    """
    text = read(page)
    examples = []
    for block in FENCE.finditer(text):
        if block.group(1) != 'sh':
            continue
        commands = [shlex.split(line, comments=True) for line in block.group(2).replace('\\\n', ' ').splitlines()]
        examples += [(words, '') for words in commands if words]
        following = FENCE.match(text, block.end() + len('\n\n'))
        if following and following.group(1) == 'text':
            examples[-1] = (examples[-1][0], following.group(2))
    return examples


def is_run_elsewhere(words):
    """The tests "shards" and "pages" run these slow commands with less work."""
    return words[0] == 'parallel' or words[1] == 'merge' or (words[1] == 'lesson' and '--all' in words)


class Links(unittest.TestCase):
    def test_links_resolve(self):
        for page in PAGES:
            with self.subTest(page=page.name):
                self.assertEqual(find_broken_links(page), [])

    def test_broken_links_are_found(self):
        with tempfile.TemporaryDirectory() as folder:
            page = Path(folder, 'page.md')
            page.write_text('# A `b`, c\n[1](#a-b-c) [2](page.md#d) ![3](no.png) `[4](code.md)`\n```sh\n# d\n```\n')
            self.assertEqual(find_broken_links(page), ['page.md#d', 'no.png'])

    def test_source_paths_exist(self):
        """Source files are named rather than linked, because the installed manual does not include them."""
        for page in PAGES:
            with self.subTest(page=page.name):
                paths = re.findall(r'`((?:src|tests|data|build-aux)/[\w./-]+)`', read(page))
                self.assertEqual([path for path in paths if not (ROOT / path).exists()], [])

    def test_readme_links_to_every_page(self):
        linked = {ROOT / link.partition('#')[0] for link in find_links(read(README))}
        self.assertEqual(set(DOCS.glob('*.md')) - linked, set())


class Examples(unittest.TestCase):
    def check_example(self, words, output, folder):
        self.assertEqual(words[0], 'elector-cli')
        words, saved = (words[:-2], words[-1]) if words[-2] == '>' else (words, None)
        result = call(*words[1:], cwd=folder)
        if saved:
            Path(folder, saved).write_text(result.stdout, encoding='utf-8')
        # An example of check or fuzz that saves a counterexample must find one, and starter code must fail.
        fails = '-o' in words if words[1] in ('check', 'fuzz') else words[1] == 'grade' and not saved
        shows_overlap = '--rule=release-on-cancel' in words
        self.assertEqual((result.returncode, result.stderr), (int(fails or shows_overlap), ''))
        if words[1] == 'forecast':
            # A page may show only some rows of the table.
            for line in output.splitlines():
                self.assertIn(' '.join(line.split()), ' '.join(result.stdout.split()))
        else:
            self.assertEqual(result.stdout[:len(output)], output)
        if '-o' in words:
            self.assertGreater(Path(folder, words[words.index('-o') + 1]).stat().st_size, 0)
        else:
            self.assertNotEqual(result.stdout, '')

    def run_examples(self, page):
        """Runs the examples of a page in order in an empty folder, and returns how many ran."""
        count = 0
        with tempfile.TemporaryDirectory() as folder:
            for log in (ROOT / 'tests/logs/diagnosis/recordings/etcd').glob('*.log'):
                shutil.copy(log, folder)
            for name, source in re.findall(r'save this as `(\S+)`:\n\n```\w+\n(.*?)```', read(page), re.DOTALL):
                Path(folder, name).write_text(source, encoding='utf-8')
            for words, output in find_examples(page):
                with self.subTest(page=page.name, command=shlex.join(words)):
                    if words[0].startswith('build-aux/'):
                        # These scripts build the project and run this test, so they cannot be run from it.
                        self.assertTrue(os.access(ROOT / words[0], os.X_OK))
                    elif not is_run_elsewhere(words):
                        self.check_example(words, output, folder)
                        count += 1
        return count

    def test_readme(self):
        self.assertGreaterEqual(self.run_examples(README), 4)

    def test_readme_needs_no_source_tree(self):
        arguments = [word for words, _ in find_examples(README) for word in words[1:]]
        self.assertEqual([word for word in arguments if '/' in word], [])

    def test_readme_finds_figure_8(self):
        command, = re.findall(r'`elector-cli (fuzz .*?)`[^.]*Figure 8', read(README))
        self.assertEqual(call(*command.split()).returncode, 1)

    def test_manual(self):
        """The tutorial has a test of its own."""
        counts = {page.stem: self.run_examples(page) for page in PAGES if page not in (README, DOCS / 'tutorial.md')}
        for name in ('algorithms', 'model-checking', 'finding-failures', 'textbook-exercises', 'forecast',
                     'experiments', 'python-api', 'log-diagnosis'):
            self.assertGreater(counts[name], 0, name)

    def test_log_format(self):
        page = read(DOCS / 'log-formats.md')
        line, command = re.findall(r'^    (\S.*)', page, re.MULTILINE)
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, 'toy.format').write_text(FENCE.search(page)[2], encoding='utf-8')
            for number, name in enumerate('abc'):
                won = line.replace(' a ', f' {name} ').replace('round 3', f'round {3 + number}')
                Path(folder, f'{name}.log').write_text(won.replace('10:00', f'10:0{number}') + '\n', encoding='utf-8')
            result = call(*shlex.split(command)[1:], cwd=folder)
        self.assertEqual((result.returncode, result.stderr), (0, ''))
        self.assertIn('b → c', result.stdout)

    def test_model_checker_results(self):
        rows = find_rows(find_section(DOCS / 'model-checking.md', 'Examples'), 'Options')
        self.assertTrue(rows)
        for options, outcome in rows.items():
            with self.subTest(options=options):
                self.assertEqual(call('check', *options.split()).returncode, {'holds': 0, 'counterexample': 1}[outcome])

    def test_collision_probability(self):
        section = find_section(DOCS / 'model-checking.md', 'Reductions')
        command, = re.findall(r'^elector-cli (.*)', section, re.MULTILINE)
        digit, exponent = re.search(r'(\d) × 10⁻(\w+)', section).groups()
        self.assertIn(f'below {digit}e-{unicodedata.normalize("NFKC", exponent)}.', call(*command.split()).stdout)


class Reference(unittest.TestCase):
    """The tables of the manual must match "elector-cli list" in both directions."""

    @classmethod
    def setUpClass(cls):
        cls.page = DOCS / 'algorithms.md'
        algorithms = call('list').stdout.partition('\nNetwork parameters')[0]
        cls.algorithms = dict(re.findall(r'^(\S+)  .*\n((?: .*\n)+)', algorithms, re.MULTILINE))

    def test_algorithms(self):
        self.assertIn('raft', self.algorithms)
        self.assertCountEqual(find_rows(read(self.page).partition('\n## ')[0], 'Algorithm'), self.algorithms)
        self.assertCountEqual([path.stem for path in SUMMARIES.glob('*.md')], self.algorithms)

    def test_presets(self):
        presets = re.findall(r'^(\S+)  ', call('list', 'presets').stdout, re.MULTILINE)
        self.assertCountEqual(find_rows(find_section(self.page, 'Presets'), 'Preset'), presets)

    def test_options_come_last(self):
        """The help appends the table of an algorithm's options to its page."""
        for name, text in self.algorithms.items():
            with self.subTest(algorithm=name):
                headings = re.findall(r'^## (.*)', read(SUMMARIES / f'{name}.md'), re.MULTILINE)
                self.assertEqual(headings[-1] == 'Options and bugs', bool(re.search(r'--rule NAME.*\n.', text)))

    def test_properties(self):
        properties = re.findall(r'^  (\S+)', call('list', 'properties').stdout, re.MULTILINE)
        self.assertCountEqual(find_rows(read(DOCS / 'properties.md'), 'Property'), properties)

    def test_default_network(self):
        network = json.loads(call('list', '--json').stdout)['network']
        self.assertEqual((network['delay'], network['loss']), ('40ms..70ms', '0%'))
        self.assertIn('between 40 and 70 ms, and none is lost', read(self.page))

    def test_algorithms_of_experiments(self):
        for name in ('messages', 'heartbeat'):
            with self.subTest(experiment=name):
                row = re.search(rf'^\| `{name}` (.*)', read(DOCS / 'experiments.md'), re.MULTILINE)[1]
                settings = json.loads(call('experiment', name, '--runs=1', '--format=json').stdout)
                self.assertCountEqual(re.findall(r'`([a-z][a-z-]*)`', row), {each['algorithm'] for each in settings})

    def test_manual_page_has_every_flag(self):
        manual = read(ROOT / 'data/man/elector-cli.1')
        documented = set(re.findall(r'\bFl -([a-z-]+)', manual))
        commands = re.findall(r'^  ([a-z]+) ', call('--help').stdout, re.MULTILINE)
        self.assertIn('run', commands)
        for command in commands:
            with self.subTest(command=command):
                self.assertIn(f'\n.Cm {command}\n', manual)
                flags = set(re.findall(r'^  (?:-\w, )?--([a-z-]+)', call(command, '--help').stdout, re.MULTILINE))
                self.assertIn('help', flags)
                self.assertEqual(flags - documented, set())


class ManualPages(unittest.TestCase):
    """The Markdown versions of the manual pages, which the help shows and which are installed in docs/reference."""

    SOURCES = sorted((ROOT / 'data/man').glob('*.[15]'))

    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.folder = Path(scratch.name, 'reference')
        self.folder.mkdir()

    def convert(self, source):
        output = self.folder / f'{source.stem}.md'
        subprocess.run([sys.executable, ROOT / 'data/man/to-markdown.py', source, output], capture_output=True,
                       encoding='utf-8', check=True)
        return output

    def test_links_resolve(self):
        for page in DOCS.glob('*.md'):
            shutil.copy(page, self.folder.parent)
        pages = [self.convert(source) for source in self.SOURCES]
        self.assertIn('../grading.md', find_links(read(self.folder / 'elector-cli.md')))
        self.assertEqual([link for page in pages for link in find_broken_links(page)], [])

    @unittest.skipUnless(shutil.which('groff'), 'groff is not installed')
    def test_same_text_as_groff(self):
        def split(text):
            """Returns the words, without case, quotation marks, bullets and Markdown's own characters."""
            return re.sub(r'[`\\*#•"\'‘’“”]', '', re.sub('[−‐–—]', '-', text)).lower().split()

        for source in self.SOURCES:
            with self.subTest(page=source.name):
                lines = subprocess.run(['groff', '-mdoc', '-Tutf8', '-P-cbou', '-rLL=5000n', '-rcR=1', source],
                                       capture_output=True, encoding='utf-8', check=True).stdout.strip().splitlines()
                markdown = re.sub(r'\[([^][]+)\]\([^)]+\)', r'\1', read(self.convert(source)).partition('\n')[2])
                self.assertEqual(split(markdown), split('\n'.join(lines[1:-1])))

    def test_unknown_macro_is_refused(self):
        source = self.folder / 'page.1'
        source.write_text('.Sh NAME\n.Sy bold\n')
        with self.assertRaises(subprocess.CalledProcessError) as caught:
            self.convert(source)
        self.assertIn('page.1:2: to-markdown.py does not know Sy', caught.exception.stderr)


class Version(unittest.TestCase):
    def test_release_lists_begin_with_this_version(self):
        """meson.build states the version. These files have an entry for each release, with the newest first."""
        version = call('--version').stdout.split()[-1]
        news = re.match(r'Elector (\S+), (\S+)\n', read(ROOT / 'NEWS')).groups()
        metainfo = read(ROOT / 'data/org.elector.Elector.metainfo.xml.in')
        changelog = re.match(r'elector \((\S+)\).*?^ -- .*?>  ([^\n]*)', read(ROOT / 'debian/changelog'),
                             re.MULTILINE | re.DOTALL)
        self.assertEqual(news[0], version)
        self.assertEqual(re.search(r'<release version="(.*?)" date="(.*?)"', metainfo).groups(), news)
        self.assertEqual((changelog[1], parsedate_to_datetime(changelog[2]).date().isoformat()), news)


class MessageCounts(unittest.TestCase):
    """The counts for five nodes on the algorithms' pages must be those of "elector-cli solve"."""

    # An exercise for each row of the page's table, in order.
    EXERCISES = {
        'bully': ['--crashed=5 --initiators=1', '--crashed=5 --initiators=4', '--initiators=1', '--initiators=5'],
        'ring': ['--initiators=5', '--initiators=1', '--ids=1..5', '--ids=5,4,3,2,1'],
        'ring-list': ['--initiators=1', '--ids=1..5'],
        'zookeeper': ['--ids=5,4,3,2,1', '--ids=1..5'],
    }

    def solve(self, algorithm, exercise):
        return json.loads(call('solve', '-a', algorithm, '--format=json', *exercise.split()).stdout)['total']

    def read_table(self, algorithm):
        return find_section(SUMMARIES / f'{algorithm}.md', 'Message complexity')

    def test_cases(self):
        for algorithm, exercises in self.EXERCISES.items():
            with self.subTest(algorithm=algorithm):
                counts = re.findall(r'\| (\d+) \|$', self.read_table(algorithm), re.MULTILINE)
                self.assertEqual([int(count) for count in counts], [self.solve(algorithm, each) for each in exercises])

    def test_arrangements(self):
        best, worst = (self.solve('hirschberg-sinclair', ids) for ids in ('--ids=1..5', '--ids=1,4,2,5,3'))
        self.assertIn(f'| 5 | {best} | {worst} |', self.read_table('hirschberg-sinclair'))


if __name__ == '__main__':
    sys.exit(run_tests())
