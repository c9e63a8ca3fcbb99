foreach name : [
  'client-history',
  'entries',
  'fault',
  'judge',
  'network',
  'record',
  'safety',
  'state',
]
  test(name,
    executable('test-' + name, 'test-@0@.c'.format(name),
      dependencies: fixture_dep,
    ),
    env: test_env,
    protocol: 'tap',
    suite: ['core', 'quick', 'sanitized-ci'],
    timeout: test_timeout,
  )
endforeach

test('leadership',
  executable('test-leadership', 'test-leadership.c',
    dependencies: [session_dep, fixture_dep],
    link_with: run_fixture_lib,
  ),
  env: run_env,
  protocol: 'tap',
  suite: ['core', 'quick', 'sanitized-ci'],
  timeout: test_timeout,
)

test('harmless-faults', python,
  args: [
    files('test-harmless-faults.py'),
    elector_cli,
    executable('list-harmless-faults', 'list-harmless-faults.c', dependencies: fixture_dep),
  ],
  priority: 1,
  protocol: 'tap',
  suite: ['core', 'ci'],
  timeout: test_timeout,
)
