foreach name : [
  'beats',
  'causes',
  'focus',
  'history',
  'inspection',
  'landmark',
  'log',
  'pace',
  'trace',
  'warning',
  'operations',
]
  test(name,
    executable('test-' + name, 'test-@0@.c'.format(name),
      dependencies: [session_dep, fixture_dep],
      link_with: run_fixture_lib,
    ),
    env: run_env,
    protocol: 'tap',
    suite: ['trace', 'quick', 'sanitized-ci'],
    timeout: test_timeout,
  )
endforeach

test('account', executable('test-account', 'test-account.c', dependencies: [search_dep, fixture_dep]),
  env: run_env,
  protocol: 'tap',
  suite: ['trace', 'release', 'sanitized-ci'],
  timeout: test_timeout,
)
