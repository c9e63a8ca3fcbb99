foreach name : [
  'goal',
  'lesson',
]
  test(name,
    executable('test-' + name, 'test-@0@.c'.format(name),
      dependencies: [lessons_dep, fixture_dep],
      link_with: run_fixture_lib,
    ),
    env: run_env,
    protocol: 'tap',
    suite: ['lessons', 'quick', name == 'lesson' ? 'sanitized-release' : 'sanitized-ci'],
    timeout: test_timeout,
  )
endforeach

test('lesson-pictures',
  executable('test-lesson-pictures', 'test-lesson-pictures.c', dependencies: [export_dep, test_dep]),
  env: run_env,
  protocol: 'tap',
  suite: ['lessons', 'quick', 'sanitized-ci'],
  timeout: test_timeout,
)

test('lesson-texts',
  executable('test-lesson-texts', 'test-lesson-texts.c', dependencies: [export_dep, test_dep]),
  env: run_env,
  protocol: 'tap',
  suite: ['lessons', 'quick', 'sanitized-ci'],
  timeout: test_timeout,
)

test('slides',
  executable('test-slides', 'test-slides.c', dependencies: [export_dep, fixture_dep], link_with: run_fixture_lib),
  env: run_env,
  protocol: 'tap',
  suite: ['lessons', 'quick', 'sanitized-ci'],
  timeout: test_timeout,
)
