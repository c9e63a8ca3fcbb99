foreach name : ['client-view', 'log-grid', 'plot-scene', 'resource-scene', 'signs', 'stage-scene', 'stage-zones',
                'stage-values', 'timeline-client', 'timeline-scale', 'timeline-scene', 'timeline-story']
  test(name,
    executable('test-' + name, 'test-@0@.c'.format(name),
      dependencies: [fixture_dep, scene_dep],
      link_with: [run_fixture_lib, stage_fixture_lib],
    ),
    env: run_env,
    protocol: 'tap',
    suite: ['scene', 'quick', name == 'stage-zones' ? 'sanitized-release' : 'sanitized-ci'],
    timeout: test_timeout,
  )
endforeach

beliefs = executable('test-beliefs', 'test-beliefs.c',
  dependencies: [fixture_dep, scene_dep],
  link_with: [run_fixture_lib, stage_fixture_lib],
)
test('beliefs', beliefs, env: run_env, protocol: 'tap', suite: ['scene', 'quick'], timeout: test_timeout)

test('contrast',
  executable('test-contrast', 'test-contrast.c',
    dependencies: [fixture_dep, export_dep],
    link_with: run_fixture_lib,
  ),
  env: run_env,
  protocol: 'tap',
  suite: ['scene', 'quick', 'sanitized-ci'],
  timeout: test_timeout,
)

benchmark('timeline-scene',
  executable('bench-timeline-scene', 'bench-timeline-scene.c',
    dependencies: [fixture_dep, scene_dep],
    link_with: run_fixture_lib,
  ),
  env: run_env,
  suite: 'scene',
  timeout: 300,
)
