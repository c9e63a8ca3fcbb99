test('real-server-scorer', python,
  args: ['-B', files('test-scorer.py')],
  env: test_env,
  suite: ['diagnosis', 'quick', 'sanitized-release'],
  timeout: test_timeout,
)

test('random-sequence-scorer', python,
  args: ['-B', files('test-mistakes.py')],
  env: test_env,
  suite: ['diagnosis', 'quick', 'sanitized-release'],
  timeout: test_timeout,
)

test('conformance-scorer', python,
  args: ['-B', files('test-conformance.py')],
  env: test_env,
  suite: ['diagnosis', 'quick', 'sanitized-release'],
  timeout: test_timeout,
)

test('partition-end-scorer', python,
  args: ['-B', files('test-endings.py')],
  env: test_env,
  suite: ['diagnosis', 'quick', 'sanitized-release'],
  timeout: test_timeout,
)

test('recorded-absences', python,
  args: ['-B', files('test-absences.py'), elector_cli],
  env: run_env,
  suite: ['diagnosis', 'quick', 'sanitized-release'],
  timeout: test_timeout,
)

# meson compile real-etcd, real-mongodb, ...: applies faults to a real cluster, and scores the diagnosis of its logs.
# These need root and the system's programs on PATH. The recordings stay in this folder of the build directory.
foreach system : ['etcd', 'mongodb', 'kubernetes', 'vault', 'zookeeper', 'sentinel', 'patroni', 'patroni-files',
                  'kafka']
  run_target('real-' + system,
    command: ['/usr/bin/python3', '-B', files('main.py'), 'campaign', elector_cli, system,
              '--output', meson.current_build_dir() / 'recordings'],
    env: cli_env,
  )
endforeach

# meson compile real-routine: routine operations on real etcd, ZooKeeper and Sentinel must raise no false alarm.
run_target('real-routine',
  command: ['/usr/bin/python3', '-B', files('main.py'), 'routine', elector_cli,
            '--output', meson.current_build_dir() / 'recordings'],
  env: cli_env,
)

# meson compile real-random: random sequences of actions on seven real systems must get no false report.
run_target('real-random',
  command: ['/usr/bin/python3', '-B', files('main.py'), 'random', elector_cli,
            '--output', meson.current_build_dir() / 'recordings'],
  env: cli_env,
)

# meson compile real-conformance: the same kills, stops and freezes on all eight systems must get no false report.
run_target('real-conformance',
  command: ['/usr/bin/python3', '-B', files('main.py'), 'conformance', elector_cli,
            '--output', meson.current_build_dir() / 'recordings'],
  env: cli_env,
)

# meson compile real-kafka-failovers: measures the failover times of Kafka, and compares the model with them.
run_target('real-kafka-failovers',
  command: ['/usr/bin/python3', '-B', files('main.py'), 'failovers', elector_cli,
            '--output', meson.current_build_dir() / 'recordings'],
  env: cli_env,
)

# meson compile real-etcd-stalls: stalls a real etcd for 15 minutes, and compares its leader changes with the model's.
run_target('real-etcd-stalls',
  command: ['/usr/bin/python3', '-B', files('stalls.py'), elector_cli],
  env: cli_env,
)

test('etcd-stalls', python,
  args: ['-B', files('stalls.py'), elector_cli, '--recorded'],
  env: run_env,
  suite: ['diagnosis', 'ci'],
  timeout: test_timeout,
)

# meson compile real-etcd-network: loses and delays the packets of a real etcd, and compares the forecast with it.
run_target('real-etcd-network',
  command: ['/usr/bin/python3', '-B', files('links.py'), elector_cli,
            '--output', meson.current_build_dir() / 'recordings'],
  env: cli_env,
)

test('etcd-network', python,
  args: ['-B', files('links.py'), elector_cli, '--recorded'],
  env: run_env,
  suite: ['diagnosis', 'quick', 'sanitized-release'],
  timeout: test_timeout,
)

# meson compile real-presets: compares the presets' predictions with real etcd, MongoDB, ZooKeeper, Kafka and client-go.
run_target('real-presets',
  command: ['/usr/bin/python3', '-B', files('presets.py'), elector_cli,
            '--output', meson.current_build_dir() / 'recordings'],
  env: cli_env,
)

test('preset-trials', python,
  args: ['-B', files('presets.py'), elector_cli, '--recorded'],
  env: run_env,
  suite: ['diagnosis', 'ci'],
  timeout: test_timeout,
)

test('cut-logs-oracle', python,
  args: ['-B', files('test-cut-logs.py')],
  env: test_env,
  suite: ['diagnosis', 'quick', 'sanitized-release'],
  timeout: test_timeout,
)

test('cut-logs-sample', python,
  args: ['-B', files('cut-logs.py'), elector_cli, '--count=140', '--min-right=30'],
  env: run_env,
  suite: ['diagnosis', 'ci'],
  timeout: test_timeout,
)

# meson compile cut-logs: diagnoses 5,000 excerpts of the recordings in tests/logs/diagnosis.
run_target('cut-logs',
  command: [python, '-B', files('cut-logs.py'), elector_cli],
  env: cli_env,
)
