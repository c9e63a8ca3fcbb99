foreach name : [
  'export-safety',
  'hand-out',
  'paper',
  'sequence',
]
  test(name,
    executable('test-' + name, 'test-@0@.c'.format(name),
      dependencies: [export_dep, fixture_dep],
      link_with: run_fixture_lib,
    ),
    env: run_env,
    protocol: 'tap',
    suite: 'export',
    timeout: test_timeout,
  )
endforeach

test('alternatives', python,
  args: [files('test-alternatives.py'), elector_cli],
  env: run_env,
  protocol: 'tap',
  suite: 'export',
  timeout: test_timeout,
)

list_leaders = executable('list-leaders', 'list-leaders.c', dependencies: lessons_dep)

foreach name, entry : {
  'animation': [files('test-animation.py'), [], []],
  'pages': [files('test-pages.py'), ['Pages'], []],
  'course-pages': [files('test-pages.py'), ['Course'], ['unsanitized']],
  'browser': [files('test-browser.py'), [], ['unsanitized']],
}
  test(name, python,
    args: [entry[0], elector_cli, entry[1]],
    depends: list_leaders,
    env: run_env,
    protocol: 'tap',
    suite: ['export'] + entry[2],
    timeout: test_timeout,
  )
endforeach
