test('docs', python,
  args: ['-B', files('test-docs.py'), meson.project_source_root(), elector_cli],
  env: run_env,
  suite: ['docs', 'ci'],
  timeout: test_timeout,
)

test('tutorial', python,
  args: [files('test-tutorial.py'), meson.project_source_root(), elector_cli],
  env: run_env,
  suite: ['docs', 'ci'],
  timeout: test_timeout,
)

test('translations', python,
  args: [files('test-translations.py'), meson.project_source_root()],
  suite: ['docs', 'ci'],
  timeout: test_timeout,
)
