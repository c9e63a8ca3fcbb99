test('lint', python,
  args: files('test-lint.py'),
  env: test_env,
  suite: ['lint', 'ci', 'sanitized-release'],
  timeout: test_timeout,
)
