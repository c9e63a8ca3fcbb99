cli_env = test_env
cli_env.set('ELECTOR_DATADIR', meson.project_source_root() / 'data')

foreach name : ['check', 'completion', 'consent', 'input', 'kafka-commands', 'lesson-elections', 'marks', 'points']
  test(name, python,
    args: [files('test-@0@.py'.format(name)), elector_cli],
    env: cli_env,
    protocol: 'tap',
    suite: name in ['check', 'marks', 'points'] ? ['cli', 'unsanitized'] : 'cli',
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
  args: [files('test-lesson.py'), elector_cli],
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
