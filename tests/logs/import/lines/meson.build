lines_fixture_lib = static_library('elector-lines-fixture', 'lines-fixture.c',
  dependencies: [log_lines_dep, test_dep],
)

foreach name : [
  'log-entry',
  'log-files',
  'log-limits',
  'log-packaging',
  'log-records',
  'log-time',
]
  test('lines-' + name,
    executable('test-' + name, 'test-@0@.c'.format(name),
      dependencies: [log_lines_dep, test_dep],
      link_with: lines_fixture_lib,
    ),
    env: test_env,
    protocol: 'tap',
    suite: ['import', 'quick', 'sanitized-ci'],
    timeout: test_timeout,
  )
endforeach
