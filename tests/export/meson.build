foreach name, tiers : {
  'export-safety': ['quick', 'sanitized-ci'],
  'hand-out': ['quick', 'sanitized-ci'],
  'paper': ['release', 'sanitized-ci'],
  'sequence': ['quick', 'sanitized-ci'],
}
  test(name,
    executable('test-' + name, 'test-@0@.c'.format(name),
      dependencies: [export_dep, fixture_dep],
      link_with: run_fixture_lib,
    ),
    env: run_env,
    protocol: 'tap',
    suite: ['export', tiers],
    timeout: test_timeout,
  )
endforeach

test('alternatives', python,
  args: [files('test-alternatives.py'), elector_cli],
  env: run_env,
  protocol: 'tap',
  suite: ['export', 'quick', 'sanitized-release'],
  timeout: test_timeout,
)

list_leaders = executable('list-leaders', 'list-leaders.c', dependencies: lessons_dep)

foreach name, tiers : {
  'animation': ['ci', 'sanitized-release'],
  'pages': ['quick', 'sanitized-release'],
  'course-pages': ['ci'],
  'browser': ['ci'],
}
  test(name, python,
    args: [files('test-@0@.py'.format(name.split('-')[-1])), elector_cli,
           {'pages': 'Pages', 'course-pages': 'Course'}.get(name, [])],
    depends: list_leaders,
    env: run_env,
    protocol: 'tap',
    suite: ['export', tiers],
    timeout: test_timeout,
  )
endforeach
