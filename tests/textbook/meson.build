foreach name, tiers : {
  'candidates': ['quick', 'sanitized-ci'],
  'counts': ['ci'],
  'diagrams': ['quick', 'sanitized-ci'],
  'reachability': ['ci'],
  'solution': ['release', 'sanitized-ci'],
}
  test('textbook-' + name,
    executable('test-' + name, 'test-@0@.c'.format(name), 'exercise-fixture.c', name == 'solution' ? 'reference-model.c' : [],
      dependencies: [name in ['candidates', 'diagrams'] ? scene_dep : textbook_dep, fixture_dep],
    ),
    env: run_env,
    protocol: 'tap',
    suite: ['textbook', tiers],
    timeout: test_timeout,
  )
endforeach

test('textbook-solve', python,
  args: [files('test-solve.py'), elector_cli],
  env: run_env,
  suite: ['textbook', 'ci', 'sanitized-release'],
  timeout: test_timeout,
)
