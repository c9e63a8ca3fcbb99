foreach name : [
  'branches',
  'code-runs',
  'code-lights',
  'given',
  'library',
  'listing',
  'log-scenarios',
  'run',
  'run-file',
  'scenario',
  'vocabulary',
]
  test(name,
    executable('test-' + name, 'test-@0@.c'.format(name),
      dependencies: [session_dep, fixture_dep],
      link_with: run_fixture_lib,
    ),
    env: run_env,
    protocol: 'tap',
    suite: 'run',
    timeout: test_timeout,
  )
endforeach
