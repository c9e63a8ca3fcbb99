situations_lib = static_library('elector-situations', 'situations.c', dependencies: [run_dep, test_dep])

outlook_programs = {}
foreach name, tiers : {
  'playback': ['quick', 'sanitized-ci'],
  'sweep': ['ci'],
}
  program = executable('test-' + name, 'test-@0@.c'.format(name),
    dependencies: [session_dep, fixture_dep],
    link_with: [situations_lib, run_fixture_lib],
  )
  outlook_programs += {name: program}
  test('outlook-' + name, program,
    env: run_env,
    protocol: 'tap',
    suite: ['outlook', tiers],
    timeout: test_timeout,
  )
endforeach

test('outlook-sweep-sample', outlook_programs['sweep'],
  args: ['-p', '/sample'],
  env: run_env,
  protocol: 'tap',
  suite: ['outlook', 'quick', 'sanitized-ci'],
  timeout: test_timeout,
)

# meson compile sweep: judges the outlook after every sequence of up to three actions, instead of a sample.
run_target('sweep', command: [outlook_programs['sweep'], '-m', 'thorough', '--keep-going'])

test('outlook-summary', python,
  args: ['-B', files('test-summary.py'), elector_cli],
  env: run_env,
  protocol: 'tap',
  suite: ['outlook', 'ci'],
  timeout: test_timeout,
)

test('outlook-stalls', python,
  args: ['-B', files('test-stalls.py'), elector_cli],
  env: run_env,
  protocol: 'tap',
  suite: ['outlook', 'ci'],
  timeout: test_timeout,
)

test('outlook-replicas', python,
  args: ['-B', files('test-replicas.py'), elector_cli],
  env: run_env,
  protocol: 'tap',
  suite: ['outlook', 'quick', 'sanitized-release'],
  timeout: test_timeout,
)

benchmark('outlook',
  executable('bench-outlook', 'bench-outlook.c', dependencies: run_dep, link_with: situations_lib, build_by_default: false),
  env: run_env,
  timeout: test_timeout,
)

test('outlook-programs', executable('test-programs', 'test-programs.c', dependencies: [run_dep, test_dep]),
  args: [python.full_path(), files('../script/trial-program.py')],
  env: run_env,
  protocol: 'tap',
  suite: ['outlook', 'release', 'sanitized-ci'],
  timeout: test_timeout,
)
