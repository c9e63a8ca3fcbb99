cli_env = test_env
cli_env.set('ELECTOR_DATADIR', meson.project_source_root() / 'data')

# Under the sanitizers, these take millions of events or thousands of frames through code that other tests cover.
omitted = get_option('b_sanitize') == 'none' ? {} : {
  'input': ['--except', 'Limits.test_events_in_an_export', 'Limits.test_loops_without_delay'],
  'lesson': ['--except', 'Lesson.test_no_named_node_is_faded', 'Lesson.test_web_page'],
  'presets': ['--except', 'Advice', 'Forecast.test_formula'],
}

# Together, the sweeps of a release could exceed the timeout on a busy machine.
omitted += {'failures': ['--except', 'DownRows']}
foreach product : ['etcd', 'kafka', 'kafka-partition', 'kubernetes', 'mongodb', 'zookeeper']
  test('failures-' + product, python,
    args: [files('test-failures.py'), elector_cli, 'DownRows.test_' + product.underscorify()],
    env: cli_env,
    protocol: 'tap',
    suite: ['cli', 'ci', 'sanitized-release'],
    timeout: test_timeout,
  )
endforeach

foreach name, tiers : {
  'brokers': ['ci', 'sanitized-release'],
  'check': ['ci'],
  'completion': ['ci', 'sanitized-release'],
  'consent': ['quick', 'sanitized-release'],
  'cuts': ['ci'],
  'failures': ['ci', 'sanitized-release'],
  'guesses': ['ci'],
  'input': ['release', 'sanitized-ci'],
  'kafka-commands': ['ci', 'sanitized-release'],
  'members': ['ci', 'sanitized-release'],
  'lesson-elections': ['quick', 'sanitized-release'],
  'marks': ['ci'],
  'forecast-network': ['ci', 'sanitized-release'],
  'outages': ['ci'],
  'output': ['quick', 'sanitized-release'],
  'points': ['ci'],
  'presets': ['ci', 'sanitized-release'],
  'product-times': ['ci', 'sanitized-release'],
  'program-writes': ['quick', 'sanitized-release'],
  'reads': ['quick', 'sanitized-release'],
  'roles': ['ci'],
}
  test(name, python,
    args: [files('test-@0@.py'.format(name)), elector_cli, omitted.get(name, [])],
    env: cli_env,
    protocol: 'tap',
    suite: ['cli', tiers],
    timeout: test_timeout,
  )
endforeach

# The quick tests run the sample, and the full run adds the rest.
cli_sample = ['BuildFolder', 'Experiment', 'Golden', 'Import', 'Recipe', 'SavedRun', 'Usage']
foreach name, tiers : {
  'cli-sample': ['quick', 'sanitized-ci'],
  'cli': ['ci'],
}
  test(name, python,
    args: [files('test-cli.py'), elector_cli, name == 'cli' ? '--except' : [], cli_sample],
    env: cli_env,
    protocol: 'tap',
    suite: ['cli', tiers],
    timeout: test_timeout,
  )
endforeach

test('cli-lesson', python,
  args: [files('test-lesson.py'), elector_cli, omitted.get('lesson', [])],
  env: cli_env,
  protocol: 'tap',
  suite: ['cli', 'ci', 'sanitized-release'],
  timeout: test_timeout,
)

judge = files('judge.py')

foreach algorithm : ['bully', 'kraft', 'lease', 'raft', 'ring']
  test('judge-' + algorithm, python,
    args: [judge, elector_cli, '--algorithm=' + algorithm],
    env: cli_env,
    suite: ['cli', 'ci', 'sanitized-release'],
    timeout: test_timeout,
  )
endforeach

# meson compile judge-10000: ten thousand random runs of each algorithm, instead of a sample.
run_target('judge-10000',
  command: [python, judge, elector_cli, '--runs=10000'],
  env: cli_env,
)
