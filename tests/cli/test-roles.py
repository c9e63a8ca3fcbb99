# SPDX-License-Identifier: GPL-3.0-or-later
"""Faults that name a role, isolate a node, or last for a time. The reference is the same run with plain faults."""

import shutil
import sys
import tempfile
from pathlib import Path

import size
from command import DATA, Case, call, main, nonempty, parse_object

SEEDS = range(1, 1 + 4 * size.scale(4))  # Four in turn cover the kinds of fault.


def find_roles(events, time, servers):
    """Returns the leader and its lowest follower just before a time, from the events alone."""
    terms, leading, follows = {}, set(), {}
    for event in events:
        if event['time_us'] >= time:
            break
        if event['kind'] == 'term':
            terms[event['node']] = event['term']
        elif event['kind'] == 'leader':
            follows[event['node']] = event.get('leader')
        elif event['kind'] == 'role':
            (leading.add if event['role'] == 'leader' else leading.discard)(event['node'])
    leader = max(leading, key=lambda node: (terms.get(node, 0), node))
    return leader, min(node for node in follows if follows[node] == leader and node not in {leader, *servers})


class RoleCase(Case):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def play(self, *faults, options=('raft',), until='12s'):
        status, output, errors = call('run', '--json', '--no-outlook', '-u', until, *options,
                                      *(f'--fault={fault}' for fault in faults))
        self.assertIn(status, (0, 1), errors)
        lines = [parse_object(line) for line in output.decode().splitlines()]
        self.summary = lines[-1]
        return lines[1:-1]

    def assert_same(self, faults, plain, **keys):
        self.assertEqual(self.play(*plain, **keys), self.play(*faults, **keys))


class Roles(RoleCase):
    def test_same_as_the_node(self):
        algorithms = parse_object(call('list', 'algorithms', '--json')[1])['algorithms']
        for algorithm in nonempty(each['id'] for each in algorithms if each['id'] != 'no-leader'):
            servers = [1] if algorithm in ('lease', 'kafka-partition') else []
            for seed in SEEDS:
                with self.subTest(algorithm=algorithm, seed=seed):
                    keys = {'options': ('-a', algorithm, '-s', str(seed)), 'until': '8s'}
                    leader, follower = find_roles(self.play(**keys), 4_000_000, servers)
                    faults, plain = [
                        (['4s crash leader for 2s'], [f'4s crash {leader}', f'6s recover {leader}']),
                        (['4s pause primary 2s'], [f'4s pause {leader}', f'6s resume {leader}']),
                        (['4s isolate follower for 2s'], [f'4s isolate {follower}', '6s heal']),
                        (['4s cut holder-follower for 2s'],
                         [f'4s cut {leader}-{follower}', f'6s restore {leader}-{follower}']),
                    ][seed % 4]
                    self.assert_same(faults, plain, **keys)

    def test_newest_of_two_leaders(self):
        events = self.play('3s isolate leader', '8s crash leader')
        elected = [event['node'] for event in events if event['kind'] == 'role' and event['role'] == 'leader']
        self.assertNotEqual(elected[0], elected[1])
        self.assertEqual([event['node'] for event in events if event['kind'] == 'crash'], [elected[1]])

    def test_waits_for_a_leader(self):
        events = self.play('0s crash leader for 1s')
        won = next(event for event in events if event['kind'] == 'role' and event['role'] == 'leader')
        self.assertEqual([(event['kind'], event['node'], event['time_us'] - won['time_us']) for event in events
                          if event['kind'] in ('crash', 'recover')],
                         [('crash', won['node'], 0), ('recover', won['node'], 1_000_000)])

    def test_never_has_a_leader(self):
        self.play('0s partition 1|2|3|4|5', '1s crash leader', '2s recover 1')
        self.assertEqual(self.summary['waiting_faults'], ['1s crash leader'])
        self.assertEqual(self.summary['idle_faults'], ['2s recover 1'])

    def test_timer_called_leader(self):
        self.assert_same(['3s fire follower leader'], ['3s fire 1 leader'], options=('bully',))

    def test_arrows_between_roles(self):
        for arrow in ' -> ', '→', '>':
            self.assert_same([f'3s Cut Leader{arrow}follower 2 s'], ['3s cut 5>1', '5s restore 5>1'],
                             options=('bully',))

    def test_refusals(self):
        for fault, words in (('3s recover leader', ['crash leader for']),
                             ('3s resume follower', ['pause follower for']),
                             ('3s loss 5% for 2s', ['“for”']), ('3s crash 1 for 0s', ['longer']),
                             ('3s crash 1 for ever', ['ever']), ('3s cut leader-9', ['no node 9']),
                             ('3s isolate 1|2', ['isolate 1,2'])):
            with self.subTest(fault=fault):
                self.assert_refused('run', 'raft', '-f', fault, words=words)
        path = self.folder / 'sites.elector'
        path.write_text('[elector]\nversion=1\n[run]\nsites=Leader: 1,2 | 3,4,5\n')
        self.assert_refused('run', str(path), '-f', '3s crash leader', words=['is a site'])

    def test_declared_leader_follows_the_seed(self):
        for seed in SEEDS:
            events = self.play(options=('kubernetes-lease', '-s', str(seed)), until='6s')
            self.assertEqual([event['node'] for event in events if event['kind'] == 'crash'],
                             [find_roles(events, 5_100_000, [1])[0]])


class Overlaps(RoleCase):
    def test_each_end_undoes_only_its_fault(self):
        for faults, plain in (
                (['3s crash 1 for 4s', '5s crash 1 for 4s'], ['3s crash 1', '9s recover 1']),
                (['3s crash 1 for 4s', '5s crash 1'], ['3s crash 1']),
                (['3s crash 1', '5s crash 1 for 1s'], ['3s crash 1']),
                (['3s crash 1 for 4s', '4s recover 1', '5s crash 1'], ['3s crash 1', '4s recover 1', '5s crash 1']),
                (['3s pause 1 for 4s', '4s crash 1'], ['3s pause 1', '4s crash 1']),
                (['3s shutdown 1 for 2s', '5s crash 1 for 1s'],
                 ['3s shutdown 1', '5s recover 1', '5s crash 1', '6s recover 1']),
                (['2s cut 1>2', '3s cut 1-2 for 2s'], ['2s cut 1>2', '3s cut 1-2', '5s restore 2>1']),
                (['3s cut 1-2 for 2s', '4s cut 2>1'], ['3s cut 1-2', '5s restore 1>2']),
                (['2s cut 1-2', '3s isolate 5 for 2s'],
                 ['2s cut 1-2', '3s partition 1,2,3,4|5', '5s partition 1,2,3,4,5']),
                (['3s isolate 1 for 2s', '4s isolate 5 for 2s'],
                 ['3s partition 1|2,3,4,5', '4s partition 1|2,3,4|5', '5s partition 1,2,3,4|5', '6s heal']),
                (['2s partition 1,2|3,4,5', '3s isolate 5 for 2s'],
                 ['2s partition 1,2|3,4,5', '3s partition 1,2|3,4|5', '5s partition 1,2|3,4,5']),
                (['3s partition 1|2,3,4,5 for 2s', '4s partition 1,2|3,4,5'],
                 ['3s partition 1|2,3,4,5', '4s partition 1,2|3,4,5']),
                (['3s isolate 1 for 3s', '4s heal', '5s partition 1,2|3,4,5'],
                 ['3s partition 1|2,3,4,5', '4s heal', '5s partition 1,2|3,4,5'])):
            with self.subTest(faults=faults):
                self.assert_same(faults, plain)

    def test_pause_during_a_stall_ends(self):
        events = self.play('0s stall 1 900ms every 1s', '3s pause 1 for 2s', '3s stall off')
        self.assertEqual([event['time_us'] for event in events if event['kind'] == 'resume'][-1], 5_000_000)


class Consumers(RoleCase):
    def succeed(self, *arguments, status=0):
        got, output, errors = call(*arguments, cwd=self.folder)
        self.assertEqual(got, status, errors)
        return output.decode()

    def test_saved_run(self):
        first = self.succeed('run', 'raft', '-s', '3', '-f', '0s pause leader 4s', '-o', 'any name')
        self.assertIn('pause leader for 4s', (self.folder / 'any name').read_text())
        self.assertEqual(self.succeed('run', 'any name'), first)

    def test_shrink(self):
        self.succeed('shrink', 'bully', '-f', '1s crash follower for 1s', '-f', '4s isolate leader for 5s', '-p',
                     'single-leader', '-o', 'small.elector')
        self.assertNotIn('crash', (self.folder / 'small.elector').read_text().partition('[faults]')[2])
        self.succeed('run', 'small.elector', '--fail-on', 'single-leader', status=1)

    def test_slides(self):
        self.succeed('draw', 'raft', '-f', '3s crash leader for 3s', '-u', '8s', '-o', 'slides.lesson')
        self.assertIn('crashes', self.succeed('lesson', 'slides.lesson'))

    def test_check_starts_without_later_ends(self):
        self.succeed('check', 'bully', '-n', '3', '-f', '2s crash follower for 2s', '-u', '3s', '-o', 'found.elector',
                     status=1)
        self.assertRegex((self.folder / 'found.elector').read_text(), r'=2s crash 1\n')

    def test_failover_time(self):
        events = self.play('3s isolate leader', '8s crash follower')
        won = [event['time_us'] for event in events if event['kind'] == 'role' and event['role'] == 'leader']
        self.assertEqual(self.summary['failovers_us'], [won[1] - 3_000_000])
        self.play('3s pause leader for 10ms', '5s transfer follower')
        self.assertNotIn('failovers_us', self.summary)

    def test_experiment_counts_replacements(self):
        fault, times = '3s pause leader for 700ms', []
        for seed in range(1, 13):
            events = self.play(fault, options=('raft', '-s', str(seed)))
            paused = next(event['node'] for event in events if event['kind'] == 'pause')
            times += [event['time_us'] - 3_000_000 for event in events
                      if event['kind'] == 'role' and event['role'] == 'leader' and event['time_us'] > 3_000_000
                      and event['node'] != paused][:1]
        row, = parse_object(self.succeed('experiment', 'raft', '-f', fault, '--runs', '12', '--json'))
        self.assertTrue(0 < len(times) < 12)
        self.assertEqual((row['replaced'], row['replaced_max_us']), (len(times), max(times)))

    def test_lesson_size_follows_the_leader(self):
        (self.folder / 'size.lesson').write_text(
            '[elector]\nversion=1\ntitle=Size\n[lesson]\n[step 1]\ntext=Who leads?\nscenario=kubernetes-lease\nsize=3\n'
            'until=after 5s\n[step 2]\ntext=The holder crashes.\nuntil=after 200ms\n')
        self.assertIn('5.200 s. Nobody is in charge.', self.succeed('lesson', 'size.lesson'))

    def test_listed_in_an_assignment(self):
        (self.folder / 'mine.py').write_text(self.succeed('grade', 'bully', '--starter'))
        shutil.copy(Path(DATA, 'assignments', 'bully-reference.py'), self.folder / 'reference.py')
        (self.folder / 'roles.assignment').write_text(
            '[elector]\nversion=1\ntitle=Roles\n[assignment]\ntask=Elect.\nstarter=mine.py\nreference=reference.py\n'
            '[check 1]\nname=Failover\nrequire=highest-leader\nnodes=3\nwithin=3s\n1=4s crash leader for 5s\n')
        self.succeed('grade', 'roles.assignment', 'reference.py')
        # The starter passes without a fault, and never notices a crash.
        self.assertIn('crash', self.succeed('grade', 'roles.assignment', 'mine.py', status=1))


if __name__ == '__main__':
    sys.exit(main())
