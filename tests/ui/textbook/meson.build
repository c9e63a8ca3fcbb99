test('exercise-page', xrun,
  args: [
    '-b', '-g', '1366x768',
    executable('test-exercise-page', 'test-exercise-page.c',
      dependencies: [ui_dep, fixture_dep],
      link_with: [ui_fixture_lib, run_fixture_lib],
    ),
    '--tap',
  ],
  env: ui_test_env,
  protocol: 'tap',
  suite: 'ui',
  timeout: test_timeout,
)
