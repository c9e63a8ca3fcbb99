# An algorithm allocates nothing.
protocols_env = test_env
protocols_env.set('LSAN_OPTIONS', 'detect_leaks=0')

protocols_tests = {
  'bully': ['quick', 'sanitized-ci'],
  'bully-counts': ['quick', 'sanitized-ci'],
  'bully-random': ['quick', 'sanitized-ci'],
  'bully-rules': ['quick', 'sanitized-ci'],
  'kraft': ['quick', 'sanitized-ci'],
  'lease': ['quick', 'sanitized-ci'],
  'raft': ['quick', 'sanitized-ci'],
  'raft-random': ['ci', 'sanitized-release'],
  'raft-reads': ['quick', 'sanitized-release'],
  'registry': ['quick', 'sanitized-ci'],
  'ring': ['quick', 'sanitized-ci'],
  'ring-counts': ['quick', 'sanitized-ci'],
  'ring-random': ['quick', 'sanitized-ci'],
}

node_fixture_lib = static_library('elector-node-fixture', 'node-fixture.c', dependencies: fixture_dep)

protocols_programs = {}
foreach name, tiers : protocols_tests
  program = executable('test-' + name, 'test-@0@.c'.format(name),
    dependencies: fixture_dep,
    link_with: name in ['bully', 'kraft', 'lease', 'raft', 'ring'] ? node_fixture_lib : [],
  )
  protocols_programs += {name: program}
  test(name, program,
    env: protocols_env,
    protocol: 'tap',
    suite: ['protocols', tiers],
    timeout: test_timeout,
  )
endforeach

recordings = meson.project_source_root() / 'tests/logs/diagnosis/recordings'
test('kraft-recordings',
  executable('test-kraft-recordings', 'test-kraft-recordings.c', dependencies: fixture_dep, link_with: node_fixture_lib),
  args: [recordings / 'kafka', recordings / 'kafka-3.9'],
  env: protocols_env,
  protocol: 'tap',
  suite: ['protocols', 'quick', 'sanitized-ci'],
  timeout: test_timeout,
)

kafka_partition = executable('test-kafka-partition', 'test-kafka-partition.c', dependencies: fixture_dep)

test('kafka-partition', kafka_partition,
  args: files('kafka-partition.jsonl'),
  env: protocols_env,
  protocol: 'tap',
  suite: ['protocols', 'quick', 'sanitized-ci'],
  timeout: test_timeout,
)

# meson compile kafka-10000: no acknowledged write is lost in 10,000 random runs.
run_target('kafka-10000', command: ['env', 'ELECTOR_TEST_RUNS=10000', kafka_partition, files('kafka-partition.jsonl')])

# An algorithm is one file and one line: with both, the program has one more.
example_sources = files('example.c', '../../src/protocols/registry.c')
example_args = '-DELECTOR_ALGORITHMS(X)=' + protocols_list + 'X(example)'

test('example', python,
  args: [
    files('test-example.py'),
    executable('elector-cli-example', example_sources,
      objects: elector_cli.extract_objects(cli_sources),
      include_directories: include_directories('../../src'),
      dependencies: cli_deps,
      c_args: example_args,
    ),
  ],
  env: protocols_env,
  protocol: 'tap',
  suite: ['protocols', 'ci', 'sanitized-release'],
  timeout: test_timeout,
)

# A large protocol that is registered at run time.
relay_lib = static_library('elector-relay', 'relay.c', dependencies: core_dep)

foreach name, dependencies : {'registration': [], 'relay': [checker_dep, export_dep]}
  test(name,
    executable('test-' + name, 'test-@0@.c'.format(name),
      dependencies: [fixture_dep, dependencies],
      link_with: relay_lib,
    ),
    env: protocols_env,
    protocol: 'tap',
    suite: ['protocols', 'quick', 'sanitized-ci'],
    timeout: test_timeout,
  )
endforeach

test('relay-cli', python,
  args: [
    files('test-relay-cli.py'),
    executable('elector-cli-relay', 'relay-register.c',
      objects: elector_cli.extract_all_objects(recursive: false),
      dependencies: cli_deps,
      link_with: relay_lib,
    ),
  ],
  env: protocols_env,
  protocol: 'tap',
  suite: ['protocols', 'ci', 'sanitized-release'],
  timeout: test_timeout,
)

# meson compile raft-100000: a hundred thousand random runs of Raft, instead of a sample.
run_target('raft-100000',
  command: ['env', 'ELECTOR_TEST_RUNS=100000', protocols_programs['raft-random'],
            '-p', '/raft-random/promises'],
)

raft_oracle = executable('test-raft-oracle', 'test-raft-oracle.c', 'raft-oracle.c', dependencies: fixture_dep)

test('raft-oracle', raft_oracle,
  env: protocols_env,
  protocol: 'tap',
  suite: ['protocols', 'quick', 'sanitized-ci'],
  timeout: test_timeout,
)

# meson compile raft-oracle-10000: the monitor against the oracle in 10,000 random runs with log-repair.
run_target('raft-oracle-10000', command: ['env', 'ELECTOR_TEST_RUNS=10000', raft_oracle])

lock_sample = [
  'Assumptions.test_behind_a_pipe',
  'Assumptions.test_the_search_prints_them',
  'Excuses.test_a_holder_gets_a_lease_duration_of_its_own_time',
  'Search.test_a_negative_margin_is_found',
]

test('locks', python,
  args: [files('test-locks.py'), elector_cli, '--except', lock_sample, 'Styles.test_campaign', 'WholeSearches'],
  priority: 1,
  protocol: 'tap',
  suite: ['locks', 'ci'],
  timeout: test_timeout,
)

test('locks-sample', python,
  args: [files('test-locks.py'), elector_cli, lock_sample],
  protocol: 'tap',
  suite: ['locks', 'quick', 'sanitized-release'],
  timeout: test_timeout,
)

# meson compile own-time-1000: the verdict on two holders against an oracle, in 1,000 random runs.
run_target('own-time-1000',
  command: ['env', 'ELECTOR_TEST_RUNS=1000', python, files('test-locks.py'), elector_cli,
            'OwnTime.test_verdicts_agree_with_the_oracle'],
)

# meson compile lock-searches: whole searches, mostly of correct locks.
run_target('lock-searches', command: [python, files('test-locks.py'), elector_cli, 'WholeSearches'])

# meson compile lock-styles: 24 generated locks pass fuzz, and fail it with each planted bug.
run_target('lock-styles', command: [python, files('test-locks.py'), elector_cli, 'Styles.test_campaign'])
