foreach name : [
  'deployment-text',
  'experiment-file',
  'experiment',
  'forecast',
  'measure',
  'results',
  'systems',
  'trade-off',
]
  test(name,
    executable('test-' + name, 'test-@0@.c'.format(name),
      dependencies: [experiments_dep, fixture_dep],
      link_with: run_fixture_lib,
    ),
    env: run_env,
    protocol: 'tap',
    # In CI, "experiment" and "random-user" take measurements under the sanitizers.
    suite: ['experiments', 'quick', name in ['forecast', 'results', 'trade-off'] ? 'sanitized-release' : 'sanitized-ci'],
    timeout: test_timeout,
  )
endforeach

test('published-raft', python,
  args: [files('published-raft.py'), elector_cli],
  env: test_env,
  protocol: 'tap',
  suite: ['experiments', 'quick', 'sanitized-release'],
  timeout: test_timeout,
)

shards_env = run_env
shards_env.set('PYTHONPATH', meson.current_source_dir() / '../cli')
shards_env.set('PYTHONDONTWRITEBYTECODE', '1')

test('shards', python,
  args: [files('test-shards.py'), elector_cli],
  env: shards_env,
  protocol: 'tap',
  suite: ['experiments', 'release', 'sanitized-ci'],
  timeout: test_timeout,
)

benchmark('trade-off',
  executable('bench-trade-off', 'bench-trade-off.c', dependencies: experiments_dep),
  env: test_env,
  timeout: 1200,
)
