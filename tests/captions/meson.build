caption_runs = files('runs.py')

test('captions', python,
  args: ['-B', files('test-captions.py'), elector_cli],
  env: run_env,
  suite: ['captions', 'ci'],
  timeout: test_timeout,
)

test('captions-random', python,
  args: ['-B', caption_runs, elector_cli],
  env: run_env,
  priority: 1,
  suite: ['captions', 'ci', 'sanitized-release'],
  timeout: test_timeout,
)

# meson compile captions-200: 200 random faulty runs of each algorithm with each option.
run_target('captions-200',
  command: [python, '-B', caption_runs, elector_cli, '--runs=200'],
  env: run_env,
)
