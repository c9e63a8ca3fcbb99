# SPDX-License-Identifier: GPL-3.0-or-later
"""Drives headless Chromium on an exported page."""

import json
import shutil

from selenium import webdriver
from selenium.webdriver.chrome.service import Service
from selenium.webdriver.support.wait import WebDriverWait

PHONE = (390, 664)
SIDEWAYS = (844, 390)
FRAME = (800, 500)
PROJECTOR = (1366, 768)

# The texts in the picture, each with its size on the screen.
LIST_TEXTS = """
return [...document.querySelectorAll('#player use')].flatMap((use) => {
  const text = document.querySelector(use.getAttribute('href')).querySelector('[data-text]');
  return text ? [[text.dataset.text, text.getAttribute('font-size') * use.parentNode.getScreenCTM().a]] : [];
});
"""

# Whether the step's title, picture, text and answers are in view, and which of the player's parts overlap.
MEASURE_STEP = """
const box = (selector) => document.querySelector(selector).getBoundingClientRect();
const parts = ['header', '#player h2', '#switch', 'figcaption', '#player figure > svg', '#player .panel', 'nav'];
const overlap = (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1
  && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1;
return {
  excess: Math.round(Math.max(0,
    ...['#player .text', '.input'].map((part) => box(part).bottom - box('#player .panel').bottom),
    ...parts.flatMap((part) => [box(part).bottom - innerHeight, box(part).right - innerWidth]))),
  covered: parts.flatMap((a, i) => parts.slice(0, i).filter((b) => overlap(box(a), box(b))).map((b) => `${a}, ${b}`)),
};
"""

# Shows every frame of the page in one form. Returns the milliseconds of each, with style and layout.
TIME_FRAMES = """
const [form, done] = arguments;
unpack().then(({shapes, steps}) => {
  const picture = new Picture(shapes), times = [];
  document.querySelector('#player figure > svg').replaceWith(picture.svg);
  for (const run of steps.flatMap((step) => step.runs))
    for (let frame = 0; frame < run.length; frame++) {
      const start = performance.now();
      picture.setPane(run.tracks[form].width, run.tracks[form].panes[0]);
      picture.show(run.tracks[form], frame);
      picture.svg.getBBox();
      times.push(performance.now() - start);
    }
  done(times);
});
"""


class Browser:
    def __init__(self):
        options = webdriver.ChromeOptions()
        # Chromium's sandbox refuses to run as root, as CI does. The browser resolves no host name.
        for argument in ('--headless=new', '--no-sandbox', '--disable-gpu', '--disable-dev-shm-usage',
                         '--disable-background-networking', '--no-proxy-server',
                         '--host-resolver-rules=MAP * ~NOTFOUND'):
            options.add_argument(argument)
        options.set_capability('goog:loggingPrefs', {'browser': 'ALL', 'performance': 'ALL'})
        self.driver = webdriver.Chrome(service=Service(shutil.which('chromedriver')), options=options)
        self.driver.set_script_timeout(600)
        self.evaluate = self.driver.execute_script

    def send(self, command, **parameters):
        return self.driver.execute_cdp_cmd(command, parameters)

    def open(self, path, size=PHONE, step=None, motion=False, dark=False):
        """Opens a page without stored progress."""
        self.evaluate("Storage.prototype.setItem = () => {}; if (location.protocol === 'file:') localStorage.clear();")
        self.driver.get('about:blank')
        self.list_problems()
        self.send('Emulation.setDeviceMetricsOverride', width=size[0], height=size[1], deviceScaleFactor=1,
                  mobile=size in (PHONE, SIDEWAYS))
        self.send('Emulation.setTouchEmulationEnabled', enabled=size in (PHONE, SIDEWAYS))
        self.send('Emulation.setEmulatedMedia', media='', features=[
            {'name': 'prefers-reduced-motion', 'value': 'no-preference' if motion else 'reduce'},
            {'name': 'prefers-color-scheme', 'value': 'dark' if dark else 'light'}])
        self.driver.get(path.as_uri() + (f'#step-{step}' if step else ''))
        self.wait(lambda: self.phase)

    def wait(self, condition):
        WebDriverWait(self.driver, 300, 0.02).until(lambda _: condition())

    @property
    def phase(self):
        return self.evaluate('return document.body.dataset.phase')

    def read(self, selector, name='textContent'):
        return self.evaluate('return [...document.querySelectorAll(arguments[0])].map((e) => e[arguments[1]])',
                             selector, name)

    def tap(self, selector):
        point = self.evaluate("""
            const element = document.querySelector(arguments[0]);
            element.scrollIntoView({block: 'nearest'});
            window.wasTapped = false;
            addEventListener(element.type === 'range' ? 'touchend' : 'click',
                             () => { window.wasTapped = true; }, {once: true, capture: true});
            const box = element.getBoundingClientRect();
            return {x: box.x + box.width / 2, y: box.y + box.height / 2};""", selector)
        self.send('Input.dispatchTouchEvent', type='touchStart', touchPoints=[point])
        self.send('Input.dispatchTouchEvent', type='touchEnd', touchPoints=[])
        self.wait(lambda: self.evaluate('return window.wasTapped !== false'))

    def type(self, keys):
        webdriver.ActionChains(self.driver).send_keys(keys).perform()

    def tab_to(self, selector):
        for _ in range(40):
            if self.evaluate('return document.activeElement.matches(arguments[0])', selector):
                return
            self.type(webdriver.Keys.TAB)
        raise AssertionError(f'Tab does not reach {selector}')

    def press(self, selector):
        self.tab_to(selector)
        self.type(webdriver.Keys.ENTER)

    def list_problems(self):
        """Returns the errors, and the requests for anything but the page, since the last call."""
        events = [json.loads(entry['message'])['message'] for entry in self.driver.get_log('performance')]
        addresses = [event['params']['request']['url'] for event in events
                     if event['method'] == 'Network.requestWillBeSent']
        return ([entry['message'] for entry in self.driver.get_log('browser') if entry['level'] == 'SEVERE']
                + [url for url in addresses if url not in (self.driver.current_url.split('#')[0], 'data:,')])
