test('replay',
  executable('test-replay', 'test-replay.c',
    dependencies: [replay_dep, export_dep, session_dep, fixture_dep],
    link_with: run_fixture_lib,
  ),
  env: run_env,
  protocol: 'tap',
  suite: ['diagnosis', 'quick', 'sanitized-ci'],
  timeout: test_timeout,
)

test('diagnosis-replay', python,
  args: ['-B', files('test-replay.py'), elector_cli],
  env: run_env,
  suite: ['diagnosis', 'quick', 'sanitized-release'],
  timeout: test_timeout,
)
