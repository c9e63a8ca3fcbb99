subdir('lines')

foreach name : [
  'log-names',
  'log-system',
]
  test(name,
    executable('test-' + name, 'test-@0@.c'.format(name),
      dependencies: [import_dep, session_dep, fixture_dep],
      link_with: run_fixture_lib,
    ),
    env: run_env,
    protocol: 'tap',
    suite: ['import', 'quick', 'sanitized-ci'],
    timeout: test_timeout,
  )
endforeach

test('patterns', python,
  args: ['-B', files('test-patterns.py'), executable('read-lines', 'read-lines.c', dependencies: import_dep)],
  env: run_env,
  suite: ['import', 'quick', 'sanitized-ci'],
  timeout: test_timeout,
)

foreach name, tiers : {
  'pastes': ['ci'],
  'report': ['quick'],
}
  test('import-' + name, python,
    args: ['-B', files('test-@0@.py'.format(name)), elector_cli],
    env: run_env,
    suite: ['import', tiers],
    timeout: test_timeout,
  )
endforeach
