test('assignment', xrun,
  args: [
    '-b', '-g', '1400x800',
    executable('test-assignment', 'test-assignment.c', dependencies: ui_test_dep),
    '--tap',
  ],
  env: ui_test_env,
  priority: 1,
  protocol: 'tap',
  suite: ['ui', 'ci'],
  timeout: test_timeout,
)
