# SPDX-License-Identifier: GPL-3.0-or-later
"""The rows of "forecast --members", against a search of all subsets. preset-trials compares them with real servers."""

import csv
import itertools
import random
import re
import shlex
import sys

import size
from command import Case, call, main, parse_object

ROLES = {'mongodb': ('data', 'hidden', 'delayed', 'arbiter', 'non-voter'), 'etcd': ('voter', 'learner'),
         'kafka-partition': ('replica', 'combined', 'controller'), 'kubernetes': ('candidate', 'stacked', 'etcd')}
LEADERS = {'data', 'voter', 'replica', 'combined', 'candidate', 'stacked'}
VOTERS = {'data', 'hidden', 'delayed', 'arbiter', 'voter', 'combined', 'controller', 'stacked', 'etcd'}
HARM = {'unaffected': 0, 'recovers': 0, 'degraded': 1, 'down': 2}


def judge(product, members, left):
    """Returns the harm if only these members are left. A member is its site, its role and a number."""
    def count(roles, among=left):
        return sum(role in roles for _, role, _ in among)

    majority = count(VOTERS, members) // 2 + 1
    if product == 'kafka-partition' and count(LEADERS) == count(LEADERS, members):
        return 0  # A leader with all its replicas needs no controller.
    if count(VOTERS) < majority or count(LEADERS) == 0:
        return 2
    return int(count({'data', 'hidden'}) < min(majority, count({'data', 'hidden', 'delayed'}, members)))


def judge_any(product, members, n_lost):
    return max(judge(product, members, left) for left in itertools.combinations(members, len(members) - n_lost))


def spell(members):
    sites = dict.fromkeys(site for site, _, _ in members)
    return '|'.join(f'{name}: {", ".join(role for site, role, _ in members if site == name)}' for name in sites)


class Members(Case):
    def answer(self, product, members, *options):
        status, output, errors = call('forecast', product, '--runs=1', '--json', f'--members={members}', *options)
        self.assertEqual(status, 0, errors)
        return parse_object(output)[0]

    def check_layout(self, product, members):
        answer = self.answer(product, spell(members))
        claim = re.search(r'It survives the loss of any (\d+)', answer['headline'])
        n_voters = sum(role in VOTERS for _, role, _ in members)
        spare = max((n for n in range((n_voters + 1) // 2) if judge_any(product, members, n) == 0), default=0)
        self.assertEqual(int(claim[1]) if claim else 0, spare)
        for row in answer['failures']:
            inside = {member for member in members if member[0] == row.get('site')}
            sides = [set(members) - inside] + [inside] * (row['id'] == 'site-isolated')
            if 'count' in row:
                self.assertEqual(HARM[row['outcome']], judge_any(product, members, row['count']), row)
            elif inside:
                self.assertEqual(HARM[row['outcome']], min(judge(product, members, side) for side in sides), row)
        return {(row['id'], row['role'], row.get('count'), row.get('site')): row['outcome']
                for row in answer['failures']}

    def test_random_layouts(self):
        for seed in size.sample(range(60), 0):
            for product, roles in ROLES.items():
                generator = random.Random(seed)
                drawn = [generator.choice([role for role in roles if role in needed]) for needed in (LEADERS, VOTERS)]
                drawn += generator.choices(roles, k=generator.randint(0, 5))
                members = [(generator.choice('XYZ'), role, i) for i, role in enumerate(drawn)]
                with self.subTest(spell(members)):
                    self.assertEqual(self.check_layout(product, members), self.check_layout(product, members[::-1]))

    def test_spellings(self):
        for text in ('PSA', 'p-s-a', '1 Arbiter, 2 DATA', 'primary + secondary + arbiter', '2 data nodes and 1 arbiter',
                     'data 2, arbiter 1'):
            self.assertEqual(self.answer('mongodb', text, '-n', '3')['members'], '2 data, 1 arbiter', text)
        for text in '2+2+priority-0', '2 data + 2 data + hidden', '2 Data + 2 data + hidden':
            self.assertEqual(self.answer('mongodb', text)['members'],
                             'Site A: 2 data | Site B: 2 data | Site C: 1 hidden')
        self.assertEqual(self.answer('etcd', '5')['nodes'], 5)
        self.assertEqual(self.answer('kubernetes', '3 stacked', '--sites=A=2+B=1')['members'],
                         'A: 2 stacked | B: 1 stacked')

    def test_seven_votes(self):
        answer = parse_object(call('forecast', 'mongodb', '--sites=A=4+B=5', '--runs=1', '--json',
                                   '-f', 'pause leader for 2 s')[1])[0]
        self.assertEqual((answer['nodes'], answer['members']), (9, 'A: 3 data, 1 non-voter | B: 4 data, 1 non-voter'))
        self.assertRegex(answer['headline'], r'any 3 members\..* Without B it is down\. This holds if 7 of the 9 vote')
        self.assertEqual(self.answer('mongodb', '9 data', '--sites=A=4+B=5')['members'], answer['members'])

    def test_fault_on_an_eighth_site(self):
        self.assert_refused('forecast', 'mongodb', '--sites=1+1+1+1+1+1+1+1', '-f', 'crash Site H', words=['at most 7'])

    def test_repeated_option_adds_sites(self):
        answer = self.answer('mongodb', 'East: 2 data', '--members=West: 2 data', '--members', 'Cloud: arbiter')
        self.assertEqual(answer['members'], 'East: 2 data | West: 2 data | Cloud: 1 arbiter')

    def test_role_that_describes_a_site(self):
        text = 'data center 1: 2 data | Primary Rio: 1 data | Arbiter Cloud: 1 arbiter | arbiter site: 1 hidden'
        self.assertEqual(self.answer('mongodb', text)['members'], text)

    def test_operators_words(self):
        for text in '3 masters', '3 control-plane', '3 control plane nodes', '3 servers':
            self.assertEqual(self.answer('kubernetes', text)['members'], '3 stacked')
        for text, role in ('hidden non-voting', 'non-voter'), ('delayed non-voting', 'non-voter'), ('delayed',) * 2:
            self.assertEqual(self.answer('mongodb', f'2 data, 1 {text}')['members'], f'2 data, 1 {role}')

    def test_hidden_and_delayed_members(self):
        for text, outcome, words in (('PSH', 'unaffected', 'if the hidden member votes and is not delayed'),
                                     ('2 data, 1 hidden non-voting', 'down', 'a single member can bring it down'),
                                     ('2 data, 1 delayed', 'degraded', 'majority writes hang'),
                                     ('2 data, delayed, arbiter', 'degraded', 'even without a failure')):
            answer = self.answer('mongodb', text)
            self.assertEqual(answer['failures'][0]['outcome'], outcome, text)
            self.assertIn(words, answer['headline'])
        without_arbiter = self.answer('mongodb', '1 data, 1 delayed, 1 non-voter')['failures'][1]
        self.assertIn('so do default writes', without_arbiter['reason'])

    def test_pods_are_no_control_plane(self):
        for options in [], ['--members=3 nodes']:
            top = call('forecast', 'kubernetes', '--runs=1', *options)[1].decode().split('\n\n')[0]
            self.assertRegex(top, r'(?s)^This is about pods that share a lease.*kubernetes --members="3 stacked"')
        self.assertNotIn('pods', self.answer('kubernetes', '3 stacked')['headline'])

    def test_node_1_is_no_member(self):
        for fault, is_said in ('crash 1', True), ('cut leader-1', True), ('pause leader for 1s', False):
            headline = self.answer('kubernetes', '3 stacked', '-f', fault)['headline']
            self.assertEqual('node 1 stands for the majority of the etcd members' in headline, is_said, fault)

    def test_observers_are_still_up(self):
        rows = self.answer('zookeeper', 'A: 1 participant | B: 2 observers')['failures']
        self.assertEqual({row['reason'] for row in rows if row['outcome'] == 'down'}, {'No voter is up.'})

    def test_limits_of_mongodb(self):
        for option, words in (('--nodes=51', 'limit of 50'), ('--members=3 data, 57 non-voters', 'limit of 50'),
                              ('--members=PSSAA', 'second arbiter'), ('--members=PSA, 47 non-voters', None)):
            status, _, errors = call('forecast', 'mongodb', '--runs=1', option)
            self.assertEqual(status, 0)
            self.assertRegex(errors.decode(), f'^Warning: .*{words}' if words else '^$')

    def test_each_hint_can_be_followed(self):
        for product in *ROLES, 'kafka', 'zookeeper':
            members = re.search(r'--members="(.*?)"', call('forecast', product, '--runs=1', '-n', '1')[1].decode())[1]
            status, output, _ = call('forecast', product, '--runs=1', '--members', members)
            self.assertEqual((status, b'--members' in output), (0, False), product)

    def test_thirty_members(self):
        self.assertIn('any 9 members', self.answer('kubernetes', '10 stacked, 10 etcd, 10 candidates')['headline'])

    def test_servers_share_asked_faults(self):
        for product, role, fault, outcome in (('kafka-partition', 'combined', 'kill 2,3', 'down'),
                                              ('kubernetes', 'stacked', 'kill 2,3', 'recovers'),
                                              ('kubernetes', 'stacked', 'crash 2,3', 'down'),
                                              ('kubernetes', 'stacked', 'crash 2,3 for 30s', 'recovers')):
            self.assertEqual(self.answer(product, f'3 {role}', '-f', fault)['failures'][0]['outcome'], outcome, fault)

    def test_csv(self):
        row = next(csv.DictReader(call('forecast', 'mongodb', '--members=PSA', '--csv')[1].decode().splitlines()))
        self.assertEqual([row[key] for key in ('outcome', 'role', 'runs', 'p50_us', 'pause_survived_us')],
                         ['degraded', 'data', '0', '', ''])

    def test_refused(self):
        for line, words in (('etcd "2 voters, arbiter"', 'voter, learner'), ('mongodb "3 hidden"', 'be the leader'),
                            ('mongodb PSA -n 5', 'contradicts --nodes'), ('mongodb PS|A --sites=1+2', '--sites'),
                            ('mongodb PSA -f "crash leader"', 'only counted'), ('mongodb PAAAAAAA', 'at most 7'),
                            ('mongodb "arbiter East: 3 data"', 'names a role'),
                            ('etcd "A: 2 voters | B Learner: 1 voter"', 'names a role'),
                            ('mongodb "East: 2 | West: 2 | Arbiter DC: 1"', 'names a role'),
                            ('mongodb "data-1: 2 | arbiter-east: 1"', '“arbiter-east”'),
                            ('kafka "brokers: 6 | controllers: 3"', 'brokers: 6'),
                            ('mongodb "PSA East: 3 data"', 'names a role'),
                            ('mongodb "2 data" --members arbiter', 'could replace'),
                            ('etcd "A: 1,2 | B: 3"', 'numbers and roles'), ('raft "3 voters"', 'only products')):
            product, *rest = shlex.split(line)
            self.assert_refused('forecast', product, '--members', *rest, words=[words])


if __name__ == '__main__':
    sys.exit(main())
