test('lint', python,
  args: files('test-lint.py'),
  env: test_env,
  suite: 'lint',
  timeout: test_timeout,
)
