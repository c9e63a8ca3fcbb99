foreach name : ['node-ids', 'stage-ids']
  test(name,
    executable('test-' + name, 'test-@0@.c'.format(name),
      dependencies: [fixture_dep, scene_dep],
      link_with: run_fixture_lib,
    ),
    env: run_env,
    protocol: 'tap',
    suite: ['ids', 'quick', 'sanitized-ci'],
    timeout: test_timeout,
  )
endforeach

test('relabel', python,
  args: [files('test-relabel.py'), elector_cli],
  env: cli_env,
  protocol: 'tap',
  suite: ['ids', 'ci'],
  timeout: test_timeout,
)
