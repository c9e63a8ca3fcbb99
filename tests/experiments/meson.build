foreach name : [
  'experiment-file',
  'experiment',
  'measure',
  'results',
  'systems',
]
  test(name,
    executable('test-' + name, 'test-@0@.c'.format(name),
      dependencies: [experiments_dep, fixture_dep],
      link_with: run_fixture_lib,
    ),
    env: run_env,
    protocol: 'tap',
    suite: 'experiments',
    timeout: test_timeout,
  )
endforeach

test('published-raft', python,
  args: [files('published-raft.py'), elector_cli],
  env: test_env,
  protocol: 'tap',
  suite: 'experiments',
  timeout: test_timeout,
)
