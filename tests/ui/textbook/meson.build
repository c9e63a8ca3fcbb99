test('exercise-page', xrun,
  args: [
    '-b', '-g', '1366x768',
    executable('test-exercise-page', 'test-exercise-page.c', dependencies: ui_test_dep),
    '--tap',
  ],
  env: ui_test_env,
  protocol: 'tap',
  suite: ['ui', 'ci'],
  timeout: test_timeout,
)
