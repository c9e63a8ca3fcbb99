test('help', xrun,
  args: [
    '-b',
    executable('test-help', 'test-help.c', dependencies: ui_test_dep),
    '--tap',
  ],
  env: ui_test_env,
  protocol: 'tap',
  suite: ['ui', 'ci'],
  timeout: test_timeout,
)

help_search = executable('test-help-search', 'test-help-search.c', dependencies: ui_test_dep)

foreach language : ['', 'de']
  search_env = ui_test_env
  search_env.set('LANGUAGE', language)
  search_env.set('LOCPATH', locales)
  search_env.set('LC_ALL', 'en_US.UTF-8')
  search_env.set('ELECTOR_TEST_LOCALEDIR', meson.project_build_root() / 'po')
  test('-'.join(['help-search', language]).strip('-'), help_search,
    args: '--tap',
    env: search_env,
    protocol: 'tap',
    suite: ['ui', 'quick'],
    timeout: test_timeout,
  )
endforeach
