foreach name, sources : {
  'candidates': [],
  'counts': [],
  'diagrams': [],
  'reachability': [],
  'solution': ['reference-model.c'],
}
  test('textbook-' + name,
    executable('test-' + name, 'test-@0@.c'.format(name), 'exercise-fixture.c', sources,
      dependencies: [name == 'diagrams' ? scene_dep : textbook_dep, fixture_dep],
    ),
    env: run_env,
    protocol: 'tap',
    suite: name in ['counts', 'reachability'] ? ['textbook', 'unsanitized'] : 'textbook',
    timeout: test_timeout,
  )
endforeach

test('textbook-solve', python,
  args: [files('test-solve.py'), elector_cli],
  env: run_env,
  suite: 'textbook',
  timeout: test_timeout,
)
