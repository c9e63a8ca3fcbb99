#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests how ordered links are declared, searched and saved: test-ordered-links.py ELECTOR_CLI [TEST...]"""

import collections
import pathlib
import sys
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent / 'cli'))

from command import Case, call, main, parse, parse_object  # noqa: E402

# Each node numbers its messages in the field "term", and raises an error if one arrives twice or after a later one.
NUMBERING = '''
class Node:
    def __init__(self):
        self.term, self.voted_for, self.last = 0, None, {}

    def start(self):
        self.start_election()

    def start_election(self):
        for _ in range(2):
            self.disk.sent = getattr(self.disk, "sent", 0) + 1
            self.broadcast("NUMBER" if self.disk.sent % 3 else "OTHER", term=self.disk.sent)
        if self.disk.sent < 4:
            self.after(0.01, self.start_election)

    def on_number(self, sender, term):
        assert term > self.last.get(sender, 0), "out of order"
        self.last[sender] = term

    def on_other(self, sender, term):
        self.on_number(sender, term)
'''
DECLARATION = 'ORDERED_LINKS = True\n'
ON, OFF = '--set=ordered-links=true', '--set=ordered-links=false'


def keeps_order(records):
    """Whether what each link delivers is a subsequence of what was sent on it."""
    sent = collections.defaultdict(collections.deque)
    for record in records:
        message = record.get('message'), record.get('term')
        if record['kind'] == 'send':
            sent[record['node'], record['peer']].append(message)
        elif record['kind'] == 'deliver':
            link = sent[record['peer'], record['node']]
            if message not in link:
                return False
            while link.popleft() != message:
                pass
    return True


class OrderedLinks(Case):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def write(self, name, text):
        (self.folder / name).write_text(text)
        return str(self.folder / name)

    def program(self, declaration=''):
        return '--algorithm=' + self.write('numbering.py', declaration + NUMBERING)

    def is_in_order(self, *arguments):
        _, output, _ = call('run', '--format=json', '--until=2s', *arguments)
        records = parse(output)
        self.assertTrue(any(record['kind'] == 'deliver' for record in records))
        return keeps_order(records)

    def fuzz(self, *arguments):
        _, output, _ = call('fuzz', '--format=json', '--nodes=3', '--output', str(self.folder), *arguments)
        return parse_object(output)['failures']

    def test_a_setting_overrides_the_declaration(self):
        for declaration, options, expected in (('', [], False), ('', [ON], True), (DECLARATION, [], True),
                                               (DECLARATION, [OFF], False), ('ORDERED_LINKS = False\n', [], False)):
            self.assertEqual(self.is_in_order(self.program(declaration), '--set=duplicate=20%', *options), expected)

    def test_a_scenario_without_the_key_follows_the_program(self):
        scenario = self.write('a.elector', '[elector]\nversion=1\n')
        self.assertTrue(self.is_in_order(scenario, self.program(DECLARATION)))

    def test_no_stage_of_the_search_breaks_the_order(self):
        options = '--property=term-vote', '--runs=300'
        self.assertEqual(self.fuzz(self.program(DECLARATION), *options), [])
        (failure,) = self.fuzz(self.program(DECLARATION), OFF, *options)
        self.assertIn('out of order', failure['reason'])
        self.assertFalse(self.is_in_order(failure['file']))

    def test_the_failures_of_walks_replay_in_order(self):
        failures = self.fuzz('--algorithm=raft', '--rule=counts-stale-votes', ON, '--runs=4000')
        self.assertIn('walks', [failure['stage'] for failure in failures])
        for failure in failures:
            self.assertIn('ordered-links=true', pathlib.Path(failure['file']).read_text())
            records, _ = self.run_json(failure['file'], f'--fail-on={failure["property"]}', status=1)
            self.assertTrue(keeps_order(records))

    def test_a_submission_cannot_order_the_links_of_its_assignment(self):
        assignment = self.write('a.assignment', '[elector]\nversion=1\ntitle=Order\n[assignment]\ntask=Count.\n'
                                                '[check 1]\nname=Votes\nnodes=3\nrequire=term-vote\nfaults=none\n')
        status, output, _ = call('grade', assignment, self.write('numbering.py', DECLARATION + NUMBERING))
        self.assertEqual(status, 1)
        self.assertIn(b'out of order', output)

    def test_the_model_checker_says_that_it_keeps_no_order(self):
        _, output, errors = call('check', self.program(DECLARATION), '--nodes=2', '--property=term-vote')
        self.assertIn(b'declares ordered links', output + errors)
        self.assert_refused('check', '--algorithm=raft', ON, '--nodes=3', '--until=1s', words=['ordered-links=false'])

    def test_bad_values(self):
        self.assert_refused('run', '--set=ordered-links=tcp', words=['ordered-links', 'true or false'])
        self.assert_refused('run', self.write('a.elector', '[elector]\nversion=1\n[network]\nordered-links=2\n'),
                            words=['a.elector:4', 'true or false'])
        self.assert_refused('run', self.program('ORDERED_LINKS = "yes"\n'), words=['numbering.py:1', 'True or False'])


if __name__ == '__main__':
    sys.exit(main())
