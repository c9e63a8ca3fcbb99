foreach name : [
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
    suite: 'core',
    timeout: test_timeout,
  )
endforeach
