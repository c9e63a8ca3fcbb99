#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Takes exported lessons in Chromium, and compares them with their transcripts: test-browser.py ELECTOR_CLI [TEST...]

At release size it takes the whole course."""

import configparser
import html
import os
import shutil
import sys
import tempfile
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent / 'cli'))

from command import DATA, Case, call, main, parse_object  # noqa: E402

PAGE_DOWN, PAGE_UP, ENTER = '\ue00f', '\ue00e', '\ue007'
MARKUP = '</script><img src=x onerror=alert(1)><!-- $& "'
OWN = f"""[elector]
version=1
title={MARKUP}
[run]
nodes=3
[lesson]
[step 1]
title={MARKUP}
text={MARKUP}
until=agreed
diagram=0s..1s
[step 2]
text=B
ask=Who wins? {MARKUP}
answer=node
wait=crash 3
task=Click node 3.
until=agreed 2
judge=winner
because={MARKUP}
[step 3]
text=C
ask=How many are down?
answer=number
until=after 60s
speed=1
judge=down
because=only node 3 crashed.
[step 4]
text=D
control={MARKUP}
values=<img> | <b>
do-1=recover 3
do-2=crash 2
until=after 100ms
judge=down
outcome=With {{value}}, {{answer}} <img> down
"""


class Pages(Case):
    @classmethod
    def setUpClass(cls):
        if shutil.which('chromedriver') is None:
            raise unittest.SkipTest('chromedriver is not installed')
        import browser
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.folder, cls.module, cls.browser = Path(folder.name), browser, browser.Browser()
        cls.addClassCleanup(cls.browser.driver.quit)
        cls.own = cls.folder / 'own.lesson'
        cls.own.write_text(OWN, encoding='utf-8')
        cls.exports = {}

    def tearDown(self):
        self.assertEqual(self.browser.list_problems(), [])

    def export(self, lesson, *options):
        if (lesson, options) not in self.exports:
            page = self.folder / f'{len(self.exports)}.html'
            status, output, errors = call('lesson', str(lesson), '--format=json', '-o', str(page), *options)
            self.assertEqual((status, errors), (0, b''))
            self.exports[lesson, options] = page, parse_object(output)['steps']
        self.page, steps = self.exports[lesson, options]
        return steps

    def assert_fits(self, width):
        self.assertEqual(self.browser.evaluate("""
            return [document.documentElement.scrollWidth > arguments[0],
                    ...[...document.querySelectorAll('button:not([hidden]), input')]
                      .filter((e) => Math.min(e.offsetWidth, e.offsetHeight) < 44).map((e) => e.id)]""",
                                               width), [False])

    def do_task(self, use):
        if self.browser.phase == 'waiting':
            use('.target' if use == self.browser.tap and self.browser.read('.target') else '#action')
        self.assertEqual(self.browser.phase, 'done')

    def answer(self, step, keys, use, is_right):
        browser = self.browser
        self.assertEqual((browser.phase, browser.read('#player .feedback, #player .code')), ('asking', []))
        if keys['answer'] == 'number':
            guess = str(step['value'] + (not is_right))
            browser.tap('#number') if use == browser.tap else browser.tab_to('#number')
            browser.type(guess + ENTER)
        else:
            name, guess = next(choice for choice in zip(browser.read('.answers *', 'id'), browser.read('.answers *'))
                               if (choice[1].lower() == step['answer'].lower()) == is_right)
            use(f'[data-node="{name[7:]}"]' if keys['answer'] == 'node' and use == browser.tap else f'#{name}')
        self.do_task(use)
        reason, _, remark = browser.read('#player .feedback')[0].rpartition('\n')
        self.assertEqual(reason, step['explanation'])
        self.assertIn('correctly' if is_right else guess.lower(), remark.lower())
        self.assertEqual([text.lower() for text in browser.read('button.right')], [step['answer'].lower()])
        self.assertEqual(browser.read('button.wrong'), [] if is_right else [guess])

    def try_values(self, step, keys, use):
        for value in range(len(keys['values'].split('|'))):
            use(f'#value-{value}')
            self.do_task(use)
        lines = self.browser.read('#player .feedback') + self.browser.evaluate("""
            return [...document.querySelectorAll('#player tr')].map(({cells, rowIndex}) =>
              (rowIndex > 0 ? cells[0].textContent + ': ' : '') + cells[1].textContent)""")
        self.assertEqual(lines, [line for line in step.get('explanation', '').splitlines() if 'first try' not in line])

    def take(self, path):
        """Each question gets a right and a wrong answer: one by touch on a phone, and one by keyboard on a slide."""
        browser, steps = self.browser, self.export(path)
        source = configparser.ConfigParser(interpolation=None)
        source.read(path, encoding='utf-8')
        for turn, (size, use) in enumerate([(self.module.PHONE, browser.tap), (self.module.PROJECTOR, browser.press)]):
            browser.open(self.page, size)
            answers = []
            for number, step in enumerate(steps, 1):
                with self.subTest(lesson=path.name, size=size, step=number):
                    self.assertTrue(browser.driver.current_url.endswith(f'#step-{number}'))
                    self.assertEqual(browser.read('#player h2, #player .text')[-1],
                                     source.get('challenge', 'think', fallback=step['text']))
                    self.assertEqual(browser.evaluate(self.module.MEASURE_STEP)['covered'], [])
                    if 'ask' in step:
                        answers.append(len(answers) % 2 == turn)
                        self.answer(step, source[f'step {number}'], use, answers[-1])
                    elif 'choices' in step:
                        self.try_values(step, source[f'step {number}'], use)
                    self.do_task(use)
                    self.assert_fits(size[0])
                    self.assertEqual(browser.read('img, b'), [])
                if number < len(steps):
                    use('#next')
            self.assertEqual(browser.read('.score'),
                             [f'{sum(answers)} of {len(answers)} correct on the first try'] if answers else [])
            self.assertEqual(browser.list_problems(), [])

    def test_course(self):
        name = '*' if os.environ.get('ELECTOR_TEST_SIZE') == 'release' else 'how-many-nodes'
        paths = sorted(Path(DATA).glob(f'lessons/{name}.lesson'))
        self.assertTrue(paths)
        for path in paths:
            self.take(path)

    def test_text_stays_text(self):
        self.take(self.own)
        self.assertEqual(self.browser.driver.title, MARKUP)

    def test_playback(self):
        """The test supplies the frames' clock."""
        browser = self.browser
        self.export(self.own)
        browser.open(self.page, self.module.PROJECTOR, step=3, motion=True)
        browser.evaluate("""
            let time = 0, pending = null;
            performance.now = () => time;
            window.requestAnimationFrame = (callback) => { pending = callback; return 1; };
            window.cancelAnimationFrame = () => { pending = null; };
            window.pass = (n) => {
              for (; n > 0 && pending; n--) pending(time += 230);
              return document.querySelector('#player figure').innerHTML;
            };""")
        browser.press('#action')
        self.assertNotEqual(browser.evaluate('return pass(1)'), browser.evaluate('return pass(1)'))
        browser.press('#action')
        self.assertEqual(browser.evaluate('return pass(1)'), browser.evaluate('return pass(1)'))
        browser.press('#action')
        browser.evaluate('pass(250)')
        self.assertEqual((browser.phase, browser.read('#player .feedback')), ('playing', []))
        end = browser.evaluate('return pass(20)')
        self.assertEqual((browser.phase, browser.read('#action')), ('done', ['Replay']))
        browser.press('#action')
        browser.type(PAGE_DOWN)
        self.assertEqual(browser.evaluate('return pass(1)'), end)
        browser.press('#action')
        browser.press('#next')
        self.assertEqual(browser.read('.position'), ['Step 4 of 4'])

    def test_clicker(self):
        self.export(self.own)
        self.browser.open(self.page, self.module.PROJECTOR)
        seen = []
        for key in [PAGE_DOWN] * 7 + [PAGE_UP] * 2:
            self.browser.type(key)
            seen.append(f'{self.browser.driver.current_url[-1]}:{len(self.browser.read("#player .feedback"))}')
        self.assertEqual(' '.join(seen), '2:0 2:1 3:0 3:1 4:1 4:2 4:2 3:1 3:0')

    def test_next_gives_the_feedback_first(self):
        self.export(self.own)
        self.browser.open(self.page, step=2)
        self.browser.tap('#answer-1')
        self.browser.tap('#next')
        self.assertEqual(self.browser.read('.position, button.wrong'), ['Step 2 of 4', 'Node 1'])

    def test_typed_answer(self):
        browser = self.browser
        self.export(self.own)
        browser.open(self.page, step=3)
        self.assertEqual(browser.evaluate('return arguments[0].map(parseWholeNumber)',
                                          [' 2 ', '2.', '2.00', '٢', '2,5', '2,000', '2 0', '-2', '']),
                         [2] * 4 + [None] * 5)
        for keys, marks in [('1,', ['1']), ('x', ['Enter a whole number.']), ('2,0', ['2', '1'])]:
            browser.tap('#number')
            browser.type(keys)
            browser.tap('#next')
            self.assertEqual(browser.read('.position, .problem, .answers *'), ['Step 3 of 4', *marks])
            browser.evaluate("document.querySelector('#number')?.select()") if keys == 'x' else browser.type(PAGE_UP)

    def test_slider_and_reload(self):
        browser = self.browser
        self.export(self.own)
        browser.open(self.page, step=2)
        self.assertEqual(browser.read('#slider', 'disabled'), [True])
        browser.tap('#answer-1')
        browser.tap('.target')
        browser.tap('#slider')
        self.assertEqual(browser.read('#action, figcaption'), ['Nobody is in charge', 'Play'])
        browser.driver.get(self.page.as_uri())
        browser.wait(lambda: browser.phase)
        self.assertEqual(browser.read('.position, button.wrong'), ['Step 2 of 4', 'Node 1'])
        self.assertEqual(browser.list_problems(), [])
        self.export(self.own, '--question-only')
        browser.driver.get(self.page.as_uri())
        browser.wait(lambda: browser.phase)
        self.assertEqual(browser.read('.position'), ['Step 1 of 4'])

    def test_switch(self):
        self.export(self.own)
        self.browser.open(self.page)
        views = []
        for other in 'Nodes', 'Diagram':
            self.assertEqual(self.browser.read('#switch:not([hidden])'), [other])
            views.append(self.browser.evaluate("return document.querySelector('#player svg svg').viewBox.baseVal.y"))
            self.browser.tap('#switch')
        self.assertEqual([top > 0 for top in views], [True, False])

    def test_frame(self):
        """The frame has no storage, and lies below the visible part of its host."""
        browser, host = self.browser, self.folder / 'host.html'
        self.export(self.own)
        host.write_text(f'<div style="height:900px"></div><iframe width=800 height=500 sandbox="allow-scripts" '
                        f'srcdoc="{html.escape(self.page.read_text("utf-8"))}"></iframe>', encoding='utf-8')
        browser.driver.get(host.as_uri())
        browser.driver.switch_to.frame(0)
        browser.wait(lambda: browser.phase)
        for button in '#next', '#answer-1', '#action', '#next':
            browser.evaluate('document.querySelector(arguments[0]).click()', button)
            self.assertEqual(browser.evaluate(self.module.MEASURE_STEP), {'excess': 0, 'covered': []})
        browser.driver.switch_to.default_content()
        self.assertEqual(browser.evaluate('return scrollY'), 0)

    def test_print(self):
        self.export(self.own)
        self.browser.open(self.page)
        self.browser.send('Emulation.setEmulatedMedia', media='print')
        self.assertIn('only node 3 crashed', self.browser.evaluate('return document.body.innerText'))

    def test_question_only(self):
        self.export(self.own, '--question-only')
        self.browser.open(self.page, step=2)
        self.assertEqual(self.browser.read('#player .question'), [f'Who wins? {MARKUP}'])
        self.browser.type(PAGE_DOWN * 4)
        self.assertEqual(self.browser.read('.position, .feedback, .score'), ['Step 4 of 4'])

    def test_run(self):
        self.page = self.folder / 'run.html'
        self.assertEqual(call('draw', 'split-brain', '-o', str(self.page))[0], 0)
        self.browser.open(self.page, dark=True)
        for sentence in self.browser.read('section .text'):
            self.assertEqual(self.browser.read('#player .text'), [sentence])
            self.assertGreaterEqual(min(size for _, size in self.browser.evaluate(self.module.LIST_TEXTS)), 11.99)
            self.browser.type(PAGE_DOWN)
        self.assertEqual(self.browser.evaluate('return getComputedStyle(document.body).color'), 'rgb(255, 255, 255)')


if __name__ == '__main__':
    sys.exit(main())
