# SPDX-License-Identifier: GPL-3.0-or-later
"""Presets: the products' own settings, their forecasts, and the commands that repeat the advice of a diagnosis."""

import csv
import math
import re
import shlex
import sys
import tempfile
from pathlib import Path

import command
from command import Case, call, main, nonempty, parse, parse_object

RECORDINGS = Path(command.HERE, '..', 'logs', 'diagnosis', 'recordings')
SECOND = 1_000_000

# What is run, its settings, and what they must become.
RESOLVED = [
    ('--preset=etcd', '', 'heartbeat=100ms election-timeout=900ms..1.9s'),
    ('-a etcd', 'heartbeat-interval=500 election-timeout=5000', 'heartbeat=500ms election-timeout=4.5s..9.5s'),
    ('--preset=ETCD', 'ETCD_ELECTION_TIMEOUT=1250', 'election-timeout=1.1s..2.3s'),
    ('--preset=etcd', 'election-timeout=500', 'election-timeout=400ms..900ms'),
    ('--preset=etcd', 'election-timeout=50s', 'election-timeout=49.9s..99.9s'),
    ('--preset=etcd', 'election-timeout=3s..4s heartbeat-interval=500', 'heartbeat=500ms election-timeout=3s..4s'),
    ('--preset=mongodb', 'settings.electiontimeoutmillis=5000', 'heartbeat=2s election-timeout=5s..5.75s'),
    ('--preset=mongodb', 'election-timeout=5s', 'election-timeout=5s..5.75s'),
    ('--preset=zookeeper', 'tickTime=500 syncLimit=4', 'heartbeat=250ms leader-timeout=2s'),
    ('--preset=kafka', 'controller.quorum.fetch.timeout.ms=3000 controller.quorum.election.timeout.ms=1500',
     'fetch-timeout=3s election-timeout=1.5s..3s'),
    ('kubernetes', 'LeaseDuration=1m30.9s leader-elect-retry-period=5s', 'lease-duration=90s retry-period=5s..11s'),
    ('kafka-partition', 'min.insync.replicas=2 leader.imbalance.check.interval.seconds=60',
     'min-insync-replicas=2 rebalance-interval=60s'),
    ('scenarios/etcd', 'election-timeout=5000', 'election-timeout=4.9s..9.9s'),
    ('etcd-healed', 'election-timeout=5s..5s', 'election-timeout=5s'),
    ('scenarios/etcd', 'heartbeat=500ms', 'election-timeout=900ms..1.9s'),
    ('scenarios/etcd', 'heartbeat=500ms election-timeout=5000', 'election-timeout=4.5s..9.5s'),
    ('kubernetes-lease', 'lease-duration=2.9s retry-period=1s', 'lease-duration=2.9s retry-period=1s'),
]

REFUSED = [
    ('etcd', 'election-timeout=499', 'etcd would refuse'),
    ('etcd', 'election-timeout=50001', 'at most 50000'),
    ('etcd', 'heartbeat-interval=0', 'etcd would refuse'),
    ('etcd', 'election-timeout=', 'whole number of ms'),
    ('etcd', 'tickTime=5', '--preset=zookeeper'),
    ('etcd', 'weather=5', 'heartbeat-interval'),
    ('mongodb', 'electionTimeoutMillis=-5', 'MongoDB would refuse'),
    ('mongodb', 'electionTimeoutMillis=9000000000000000000', 'cannot simulate'),
    ('zookeeper', 'syncLimit=0', 'ZooKeeper would refuse'),
    ('zookeeper', 'syncLimit=5s', 'whole number'),
    ('kafka', 'controller.quorum.fetch.timeout.ms=-1', 'would refuse'),
    ('kafka', 'controller.quorum.fetch.timeout.ms=0', 'cannot simulate'),
    ('kafka-partition', 'acks=0', 'the model takes'),
    ('kafka-partition', 'replica.lag.time.max.ms=499', 'would refuse'),
    ('kubernetes', 'leader-elect-lease-duration=10s', 'must exceed the renew deadline'),
    ('kubernetes', 'RenewDeadline=2.4s', '1.2 times'),
    ('kubernetes', 'leader-elect=false', 'its default, true'),
    ('kafka-partition', 'controlled.shutdown.enable=false', 'not modeled'),
    ('mongodb', 'heartbeatTimeoutSecs=3', 'its default, 10s'),
    ('mongodb', 'priority=2', '--members'),
]


class Presets(Case):
    def output(self, line):
        status, output, errors = call(*shlex.split(line))
        self.assertEqual(status, 0, (line, errors))
        return output

    def recipe(self, line):
        return parse(self.output(f'run --json --no-outlook -u 1ms {line}'))[0]

    def forecast(self, line):
        return parse_object(self.output(f'experiment --json {line}'))

    def write(self, text):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        path = Path(folder.name, 'cluster.elector')
        path.write_text(f'[elector]\nversion=1\n[run]\n{text}')
        return path


class Settings(Presets):
    def test_resolved(self):
        for start, settings, expected in RESOLVED:
            with self.subTest(start=start, settings=settings):
                recipe = self.recipe(' --set '.join([start, *settings.split()]))
                self.assertLessEqual(set(expected.split()), set(map('='.join, recipe['parameters'].items())))

    def test_refused(self):
        for preset, setting, words in REFUSED:
            self.assert_refused('run', '--preset', preset, '--set', setting, words=[words])
        self.assert_refused('run', 'etcd-healed', '--set', 'election-timeout=5s', words=['write election-timeout=5000'])
        self.assert_refused('run', '--preset=etcd', '-a', 'bully', words=['own algorithm'])
        self.assert_refused('run', '--preset=etcd', 'leader-crash', words=['place of a scenario'])

    def test_listed_defaults_change_nothing(self):
        for preset in nonempty(parse_object(self.output('list presets --json'))['presets']):
            settings = ''.join(f' --set {each["id"]}={each["default"]}' for each in preset['settings'])
            self.assertEqual(self.recipe(f'--preset={preset["id"]}{settings}'), self.recipe(f'--preset={preset["id"]}'))

    def test_defaults_that_are_not_modeled(self):
        for preset in nonempty(sorted(Path(command.DATA, 'presets').glob('*.preset'))):
            defaults = re.search(r'(?s)\[only-default]\n(.*?)\n\n', preset.read_text())[1]
            bare = re.sub(r'(?m)(?<=\d)m?s$', '', defaults).upper()
            status, _, errors = call('run', '-u', '1ms', '--no-outlook', f'--preset={preset.stem}', '--set', bare)
            self.assertEqual((status, errors), (0, b''))

    def test_file_with_a_value_that_is_not_modeled(self):
        path = self.write('preset=mongodb\n[settings]\nheartbeatTimeoutSecs=3\n')
        self.assertEqual(self.recipe(path), self.recipe('--preset=mongodb'))
        saved = str(path.with_name('saved.elector'))
        self.assertEqual(call('run', str(path), '-u', '1ms', '--no-outlook', '-o', saved)[0], 0)
        for name, file in ('forecast', path), ('experiment', path), ('forecast', saved):
            status, output, errors = call(name, str(file))
            self.assertEqual((status, output), (2, b''))
            self.assertIn(b'elector-cli: heartbeatTimeoutSecs is not modeled', errors)

    def test_sites_that_may_be_sizes(self):
        path = self.write('preset=etcd\nnodes=5\nsites=East: 3 | West: 2\n')
        self.assert_refused('forecast', str(path), words=['in no site'])
        self.assertEqual(call('run', str(path), '-u', '1ms', '--no-outlook')[0], 0)
        self.assert_refused('experiment', 'etcd', '-n', '5', '--sites=East: 3 | West: 2', words=['looks like sizes'])
        self.assertEqual(call('run', 'etcd', '-n', '5', '--sites=East: 1 | West: 2', '-u', '1ms', '--no-outlook')[0], 0)

    def test_size_counts_members(self):
        for start, nodes in (('kubernetes -n 2', 3), (self.write('preset=kubernetes\nnodes=2'), 3), ('lease -n 2', 2),
                             (self.write('preset=kubernetes'), 4), ('kubernetes-lease -n 3', 3), ('-a etcd -n 2', 2)):
            self.assertEqual(self.recipe(start)['nodes'], nodes, start)

    def test_switches(self):
        self.assertNotIn('pre-vote', self.recipe('--preset=etcd --set pre-vote=false')['rules'])
        self.assertEqual(self.recipe('--preset=kafka-partition --set acks=1')['rules'], ['acks-one'])
        self.assertEqual(self.recipe('kafka-acks-one --set acks=-1')['rules'], [])

    def test_warnings(self):
        for line, words in (('--preset=etcd --set snapshot-count=3', b'ignores snapshot-count'),
                            ('scenarios/etcd --set election-timeout=5s..5s', b'write election-timeout=5000')):
            self.assertIn(words, call('run', '-u', '1ms', '--no-outlook', *line.split())[2])

    def test_run_outlasts_its_failover(self):
        text = self.output('run kubernetes --set LeaseDuration=60s -f "30s crash leader" --beats').decode()
        self.assertIn('lease-duration=60s', text)
        self.assertRegex(text, r'(?m)^1:[23]\d\.\d+ .*Node')

    def test_scenario_keeps_its_run(self):
        self.assertEqual(self.run_json('scenarios/etcd', '--set=election-timeout=1000'),
                         self.run_json('scenarios/etcd'))
        self.assertIn(b'leads term 2', self.output('run scenarios/etcd --set election-timeout=5000 --beats'))

    def test_program_with_the_name_of_a_preset(self):
        path = self.write('algorithm=etcd\n')
        program = path.with_name('etcd.py')
        program.write_text('class Node:\n    def start(self):\n        self.leader = 1\n')
        self.assertEqual(self.recipe(f'{path} -a {program}'), self.recipe(program))
        saved = self.recipe(f'{program} -o {path}.saved')
        self.assertEqual(self.recipe(f'{path}.saved -a etcd'), saved)

    def test_files(self):
        expected = self.recipe('--preset=etcd -n 5 --set election-timeout=5000 --set heartbeat-interval=500')
        for group in 'settings', 'etcd', 'raft':
            path = self.write(f'preset=etcd\nnodes=5\n[{group}]\nHeartbeat-Interval=500\nelection-timeout=5s\n')
            self.assertEqual(self.recipe(f'{path} -o {path}.saved'), expected)
        self.assertIn('election-timeout=4.5s..9.5s', Path(f'{path}.saved').read_text())
        self.assertEqual(self.recipe(f'{path}.saved'), expected)
        path = self.write('preset=etcd\n[settings]\npre-vote=false\nelection-timeout=300\n')
        self.assert_refused('run', str(path), words=['cluster.elector:7:', 'etcd would refuse'])

    def test_sweep_in_a_file(self):
        path = self.write('preset=mongodb\n[experiment]\nmeasure=elected\ncrash=5s\nruns=5\n'
                          'sweep=electionTimeoutMillis\nvalues=2000,30000\n')
        for row, timeout in zip(self.forecast(path), (2 * SECOND, 30 * SECOND), strict=True):
            self.assertAlmostEqual(row['p50_us'], 1.05 * timeout, delta=0.1 * timeout)
        unclear = self.write(path.read_text().partition('[run]\n')[2].replace('2000,30000', '12,500'))
        self.assert_refused('experiment', str(unclear), words=['cluster.elector:10:', 'one number or a list'])
        path.write_text(path.read_text() + 'keep-ratio=true\n')
        self.assert_refused('experiment', str(path), words=['keep-ratio'])

    def test_stored_sweeps_still_open(self):
        head = '[experiment]\nmeasure=elected\ncrash=5s\nruns=1\n'
        nodes = self.write(f'algorithm=raft\n{head}sweep=nodes\nvalues=5,100\n')
        self.assertEqual(call('experiment', str(nodes))[::2], (0, b''))
        unmodeled = self.write(f'preset=zookeeper\n{head}sweep=initLimit\nvalues=5,10\n')
        self.assert_refused('experiment', str(unmodeled), words=['initLimit is not modeled'])
        fixed = self.write(f'preset=zookeeper\n[settings]\ninitLimit=5\n{head}')
        self.assert_refused('experiment', str(fixed), words=['initLimit is not modeled'])
        fixed.write_text(fixed.read_text().replace('initLimit=5', 'initLimit=10'))
        shard = call('experiment', str(fixed), '--shard=1/1')[1]
        self.assertIn(b'initLimit=10', shard)
        fixed.write_bytes(shard.replace(b'initLimit=10', b'initLimit=5'))
        self.assertEqual(call('merge', str(fixed))[0], 0)

        # Earlier releases made shards of a list that is now refused as unclear.
        ticks = self.write(f'preset=zookeeper\n{head}sweep=tickTime\nvalues=250, 500\n')
        shard = call('experiment', str(ticks), '--shard=1/1')[1]
        self.assertIn(b'250, 500', shard)
        ticks.write_bytes(shard.replace(b'250, 500', b'250,500'))
        self.assertEqual(call('merge', str(ticks))[::2], (0, b''))


class Stops(Presets):
    def test_failover(self):
        for system, fault, low, high in (
                ('etcd', 'shutdown leader', 0.006, 0.012),  # TimeoutNow, RequestVote and Vote take 2 to 4 ms each.
                ('etcd', 'kill leader', 0.8, 2),
                ('etcd -n 5 -f "1s kill 5"', 'shutdown leader', 0.006, 0.012),
                ('mongodb', 'shutdown leader', 0.006, 0.012),
                ('zookeeper', 'kill leader', 0.2, 0.22),  # finalizeWait
                ('kubernetes', 'shutdown leader', 13, 24),
                ('kubernetes --set ReleaseOnCancel=true', 'shutdown leader', 0, 4.5),
                ('kafka', 'kill leader for 500ms', 0.52, 0.72)):
            with self.subTest(system=system, fault=fault):
                line = f'run --json --no-outlook --preset={system} -f "3s {fault}" -u {3.1 + high:.3f}s'
                failover, = parse(self.output(line))[-1]['failovers_us']
                self.assertTrue(low <= failover / SECOND <= high, failover)

    def test_saved_kill(self):
        path = self.write('preset=zookeeper\nsites=kill: 3 | rest: 1,2\nuntil=3s\n[faults]\n1=1s kill kill for 1s\n')
        saved = path.with_name('saved.elector')
        self.output(f'run {path} --no-outlook -o {saved}')
        self.assertIn(b'Node 3, the leader, is killed.', self.output(f'run {saved} --no-outlook --beats'))
        self.assertRegex(self.output(f'run {saved} --no-outlook --beats -a kraft'), rb'Node 3.* crashes')

    def test_saved_run_remembers_its_preset(self):
        for preset, first, second in (('etcd', 'election-timeout=2000', 'heartbeat-interval=200'),
                                      ('zookeeper', 'tickTime=500', 'syncLimit=3'),
                                      ('kubernetes', 'LeaseDuration=60s', 'RenewDeadline=40s')):
            saved, line = self.write(''), f'--preset={preset} --set {first}'
            self.output(f'run {line} --no-outlook -u 1ms -o {saved}')
            self.assertIn(f'\nproduct={preset}\n', saved.read_text())
            for more in '', f'--set {second}':
                self.assertEqual(self.recipe(f'{saved} {more}'), self.recipe(f'{line} {more}'))


class Forecast(Presets):
    def test_formula(self):
        """The first of two followers times out. Each has drawn from 4.9 to 9.9 s, on average 50 ms before the fault."""
        row, defaults = self.forecast('etcd --set election-timeout=5000 -f "pause leader for 6s"')
        self.assertAlmostEqual(row['failover_p50_us'] / SECOND, 4.85 + 5 * (1 - math.sqrt(0.5)), delta=0.17)
        self.assertAlmostEqual(row['failover_p99_us'] / SECOND, 4.85 + 5 * 0.9, delta=0.4)
        self.assertAlmostEqual(row['pause_survived_us'] / SECOND, 4.8, delta=0.11)
        self.assertAlmostEqual(row['pause_deposed_us'] / SECOND, 9.7, delta=0.31)
        self.assertEqual(row['pause_step_us'], 100_000)
        for pause in nonempty(row['pauses']):
            waiting = min(max((9.85 - pause['length_us'] / SECOND) / 5, 0), 1)
            self.assertAlmostEqual(pause['deposed'] / 1000, 1 - waiting ** 2, delta=0.05)
        self.assertIn({'length_us': 6 * SECOND, 'deposed': row['fault_deposed']}, row['pauses'])
        self.assertEqual((defaults['name'], defaults['fault_deposed']), ('defaults', 1000))

    def test_moment_is_drawn(self):
        """Nothing but the time since the last heartbeat is random: it shortens the session of 9 s by up to 2 s."""
        row, = self.forecast('--preset=kafka-partition --runs=40')
        self.assertAlmostEqual(row['pause_survived_us'] / SECOND, 7, delta=0.21)
        self.assertAlmostEqual(row['pause_deposed_us'] / SECOND, 9, delta=0.21)

    def test_formats_and_threads_agree(self):
        line = '--preset=mongodb --set electionTimeoutMillis=5000 --runs=10'
        rows = self.forecast(f'{line} -j 1')
        self.assertEqual(self.forecast(f'{line} -j 3'), rows)
        text = self.output(f'experiment {line}').decode()
        table = csv.DictReader(self.output(f'experiment {line} --csv').decode().splitlines())
        for row, cells in zip(rows, table, strict=True):
            for key in 'failover_p50_us', 'failover_p99_us', 'pause_survived_us', 'pause_deposed_us':
                self.assertEqual(int(cells[key]), row[key])
                self.assertRegex(text, rf' {row[key] / SECOND:.3g}(\.?0+)? s')
        self.assertIn('heartbeatTimeoutSecs', text)

    def test_unsafe_lease(self):
        for duration, is_unsafe in ('11s', True), ('15s', False):
            text = self.output(f'experiment kubernetes --set LeaseDuration={duration} --runs=1')
            self.assertEqual(b'margin is negative' in text, is_unsafe)

    def test_no_answer(self):
        row, = self.forecast('--preset=etcd -n 2 --runs=2')
        self.assertEqual((row['late'], row['failover_p50_us'], row['pause_deposed_us']), (2, None, None))
        self.assert_refused('experiment', '--preset=etcd', '--set', 'delay=3s', words=['no lasting leader'])
        self.assert_refused('experiment', 'kubernetes', '--set', 'LeaseDuration=11m', words=['10 minutes'])
        self.assert_refused('experiment', '--preset=etcd', '-f', 'recover 2', words=['no effect'])

    def test_limit_follows_the_timeouts(self):
        row, = self.forecast('lease --set lease-duration=30s --runs=5')
        self.assertEqual(row['late'], 0)
        self.assertGreater(row['min_us'], 28 * SECOND)

    def test_fault_that_finds_no_leader(self):
        line = 'raft -f "0s partition 1|2|3|4|5" -f "3s crash leader" --runs=3'
        self.assertEqual(self.forecast(line)[0]['no_leader'], 3)
        self.assertNotIn(b'0.0', self.output(f'experiment {line}'))
        self.assertEqual(self.forecast('raft -f "3s pause leader for 1ms" --runs=3')[0]['no_leader'], 0)


class Advice(Presets):
    def assert_states(self, text, pattern, *times):
        """The figures in a sentence are these times, to the last digit that they have."""
        for figure, time in zip(re.search(pattern.replace('#', r'([\d.]+) s'), text).groups(), times, strict=True):
            digit = 0.1 if '.' in figure else 1
            self.assertAlmostEqual(time / SECOND, float(figure), delta=digit if 'at least' in pattern else digit / 2)

    def check_workaround(self, advice):
        text = advice['text']
        rows = [row for line in advice['commands'] for row in self.forecast(line.split('experiment')[1])
                if row['name'] != 'defaults']
        before, after = (row['failures'][0]['p50_us'] or 0 for row in rows)
        self.assertIn(f'against {rows[0]["n"] - rows[0]["fault_deposed"]} times', text)
        self.assertEqual(rows[1]['fault_deposed'], 0)
        self.assert_states(text, 'takes about #', rows[1]['failover_p50_us'])
        self.assertEqual(advice['outage_before_ms'], before // 1000)
        self.assertEqual(advice['outage_after_ms'], None if 'store outage' in text else after // 1000)
        self.assertEqual('Set ' in text, after <= before)
        if after > before:
            self.assert_states(text, '^This fault would stop writes for # instead of #', after, before)
        elif 'store outage' in text:
            self.assert_states(text, 'can do little.*no leader for at least #', before)
        else:
            self.assertEqual(after, 0)
            self.assert_states(text, 'does not stop writes; without the change, it does for #', before)
        return after > before

    def check(self, arguments):
        text = call('diagnose', '--all', *arguments)[1].decode()
        incidents = parse_object(call('diagnose', '--json', *arguments)[1])['incidents']
        workarounds = {advice['text']: advice for incident in incidents for advice in incident['advice']
                       if advice['kind'] == 'workaround'}
        for sentence, advice in workarounds.items():
            with self.subTest(advice=sentence):
                is_trade_off = self.check_workaround(advice)
                self.assertIn(f'{"Trade-off" if is_trade_off else "Workaround"}: {sentence}', text)
                if is_trade_off:
                    self.assertNotIn(advice['settings'][0], text.partition('\n\n')[0])
        return text

    def test_commands_repeat_it(self):
        folders = sorted(RECORDINGS.glob('*/')) if command.size.NAME == 'release' else []
        for name in {'etcd', 'kubernetes', *(folder.name for folder in folders if folder.is_dir())}:
            text = self.check([RECORDINGS / name])
            if name in ('etcd', 'kubernetes'):
                self.assertIn(f'--preset={name}', text)

    def test_reason_follows_the_return_of_its_peer(self):
        """n2 refused a connection at 03:04:37, was back at :40, and froze at :43."""
        text = call('diagnose', '--all', RECORDINGS / 'etcd')[1].decode()
        incidents = {part[:8]: part for part in text.split('\n\n')}
        self.assertNotRegex(incidents['03:04:44'], 'Reason|03:04:37')
        self.assertRegex(incidents['03:04:51'], r'Reason: n3, about n2: .* \(03:04:51, .*n3.log:90\)')

    def test_format_without_a_preset(self):
        path = self.write('').with_suffix('.format')
        path.write_text(Path(command.DATA, 'systems', 'etcd.format').read_text().replace(
            'Preset=etcd', 'Settings=heartbeat=100ms;election-timeout=1s..2s'))
        self.assertIn('election-timeout=1s..2s,4s..8s', self.check([RECORDINGS / 'etcd', f'--format-file={path}']))


if __name__ == '__main__':
    sys.exit(main())
