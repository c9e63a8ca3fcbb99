foreach name : [
  'description',
  'document',
  'player',
  'recording',
  'rerun',
  'showdown',
  'simulation',
  'simulation-undo',
  'stepping',
]
  test(name,
    executable('test-' + name, 'test-@0@.c'.format(name),
      dependencies: [export_dep, fixture_dep],
      link_with: run_fixture_lib,
    ),
    env: run_env,
    protocol: 'tap',
    suite: ['session', 'quick', 'sanitized-ci'],
    timeout: test_timeout,
  )
endforeach

editor_fixture = files('editor-fixture.c')

foreach name, tiers : {
  'attributes': ['quick', 'sanitized-ci'],
  'drafts': ['quick', 'sanitized-ci'],
  'editor': ['release', 'sanitized-ci'],
  'node-steps': ['quick', 'sanitized-ci'],
}
  test(name,
    executable('test-' + name, 'test-@0@.c'.format(name), editor_fixture, dependencies: [session_dep, test_dep]),
    env: run_env,
    protocol: 'tap',
    suite: ['session', tiers],
    timeout: test_timeout,
  )
endforeach
