# A locale with a decimal comma. localedef warns of the categories that it lacks.
base_env = test_env
base_env.set('LOCPATH', meson.current_build_dir())
localedef = find_program('localedef', required: false)
if localedef.found()
  run_command(localedef, '-c', '-i', files('comma.locale'), meson.current_build_dir() / 'comma', check: false)
endif

foreach name : [
  'csv',
  'encoding',
  'formula',
  'json',
  'key-text',
  'rng',
  'task',
  'units',
]
  test(name,
    executable('test-' + name, 'test-@0@.c'.format(name),
      dependencies: [fixture_dep, lessons_dep],
    ),
    env: base_env,
    protocol: 'tap',
    suite: ['base', 'quick', 'sanitized-ci'],
    timeout: test_timeout,
  )
endforeach
