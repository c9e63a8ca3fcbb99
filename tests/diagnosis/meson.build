foreach name : [
  'cluster-log',
  'losses',
]
  test(name,
    executable('test-' + name, 'test-@0@.c'.format(name),
      dependencies: [diagnosis_dep, session_dep, fixture_dep],
      link_with: run_fixture_lib,
    ),
    env: run_env,
    protocol: 'tap',
    suite: 'diagnosis',
    timeout: test_timeout,
  )
endforeach
