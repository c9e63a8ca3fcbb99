test('editor-window', xrun,
  args: [
    '-b',
    executable('test-editor-window', 'test-editor-window.c', editor_fixture, dependencies: ui_test_dep),
    '--tap',
  ],
  env: ui_test_env,
  priority: 1,
  protocol: 'tap',
  suite: ['ui', 'ci'],
  timeout: test_timeout,
)

test('workbench', xrun,
  args: [
    '-b', '-g', '1400x900',
    executable('test-workbench', 'test-workbench.c', editor_fixture, dependencies: ui_test_dep),
    '--tap',
  ],
  env: ui_test_env,
  priority: 1,
  protocol: 'tap',
  suite: ['ui', 'ci', 'sanitized-release'],
  timeout: test_timeout,
)

test('visits', xrun,
  args: [
    '-b',
    executable('test-visits', 'test-visits.c', editor_fixture, dependencies: ui_test_dep),
    '--tap',
  ],
  env: ui_test_env,
  protocol: 'tap',
  suite: ['ui', 'ci', 'sanitized-release'],
  timeout: test_timeout,
)

test('keeping-files', xrun,
  args: [
    '-b',
    executable('test-keeping-files', 'test-keeping-files.c', editor_fixture, dependencies: ui_test_dep),
    '--tap',
  ],
  env: ui_test_env,
  protocol: 'tap',
  suite: ['ui', 'ci', 'sanitized-release'],
  timeout: test_timeout,
)

test('consent-window', xrun,
  args: [
    '-b',
    executable('test-consent', 'test-consent.c', editor_fixture, dependencies: ui_test_dep),
    '--tap',
  ],
  env: ui_test_env,
  protocol: 'tap',
  suite: ['ui', 'ci'],
  timeout: test_timeout,
)

benchmark('editor', xrun,
  args: [
    '-b',
    executable('bench-editor', 'bench-editor.c', dependencies: ui_test_dep),
  ],
  env: ui_test_env,
  suite: 'ui',
  timeout: 600,
)
