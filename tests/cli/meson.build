cli_env = test_env
cli_env.set('ELECTOR_DATADIR', meson.project_source_root() / 'data')

# Under the sanitizers, these take millions of events or thousands of frames through code that other tests cover.
omitted = get_option('b_sanitize') == 'none' ? {} : {
  'input': ['--except', 'Limits.test_events_in_an_export', 'Limits.test_loops_without_delay'],
  'lesson': ['--except', 'Lesson.test_no_named_node_is_faded', 'Lesson.test_web_page'],
  'presets': ['--except', 'Advice', 'Forecast.test_formula'],
}

foreach name : [
  'check', 'completion', 'consent', 'guesses', 'input', 'kafka-commands', 'lesson-elections', 'marks', 'points', 'presets',
  'roles',
]
  test(name, python,
    args: [files('test-@0@.py'.format(name)), elector_cli, omitted.get(name, [])],
    env: cli_env,
    protocol: 'tap',
    suite: name in ['check', 'guesses', 'marks', 'points', 'roles'] ? ['cli', 'unsanitized'] : 'cli',
    timeout: test_timeout,
  )
endforeach

# The quick tests run the sample, and the full run adds the rest.
cli_sample = ['BuildFolder', 'Experiment', 'Golden', 'Import', 'Recipe', 'SavedRun', 'Usage']
foreach name, selection : {'cli-sample': cli_sample, 'cli': ['--except'] + cli_sample}
  test(name, python,
    args: [files('test-cli.py'), elector_cli, selection],
    env: cli_env,
    protocol: 'tap',
    suite: name == 'cli' ? ['cli', 'unsanitized'] : 'cli',
    timeout: test_timeout,
  )
endforeach

test('cli-lesson', python,
  args: [files('test-lesson.py'), elector_cli, omitted.get('lesson', [])],
  env: cli_env,
  protocol: 'tap',
  suite: 'cli',
  timeout: test_timeout,
)

judge = files('judge.py')

foreach algorithm : ['bully', 'kraft', 'lease', 'raft', 'ring']
  test('judge-' + algorithm, python,
    args: [judge, elector_cli, '--algorithm=' + algorithm],
    env: cli_env,
    suite: 'cli',
    timeout: test_timeout,
  )
endforeach

# meson compile judge-10000: ten thousand random runs of each algorithm, instead of a sample.
run_target('judge-10000',
  command: [python, judge, elector_cli, '--runs=10000'],
  env: cli_env,
)
