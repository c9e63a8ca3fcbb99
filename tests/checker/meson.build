check_tests = {
  'async': ['ci'],
  'commits': ['ci'],
  'counterexample': ['quick', 'sanitized-ci'],
  'explorer': ['ci'],
  'explorer-ring': ['quick', 'sanitized-ci'],
  'explorer-start': ['release', 'sanitized-ci'],
  'explorer-way': ['quick', 'sanitized-ci'],
  'log-properties': ['ci'],
  'stored-verdicts': ['quick', 'sanitized-ci'],
  'verdicts': ['quick', 'sanitized-ci'],
}

explorer_fixture_lib = static_library('elector-explorer-fixture', 'explorer-fixture.c',
  dependencies: checker_dep,
)

check_programs = {}
foreach name, tiers : check_tests
  program = executable('test-' + name, 'test-@0@.c'.format(name),
    dependencies: [checker_dep, fixture_dep],
    link_with: [run_fixture_lib, explorer_fixture_lib],
  )
  check_programs += {name: program}
  if name == 'verdicts'
    # meson compile verdicts: searches anew for all that the Lab knows, which takes minutes. With
    # ELECTOR_VERDICTS=REGEX, only for the verdicts whose key matches.
    run_target('verdicts', command: [program, meson.project_source_root() / 'data/searches.verdicts'])
  endif
  test(name,
    program,
    env: run_env,
    protocol: 'tap',
    suite: ['checker', tiers],
    timeout: test_timeout,
  )
endforeach

# meson compile reductions: all pairs of rule switches with up to 5 nodes, instead of a sample with 3.
run_target('reductions', command: [check_programs['async'], '-m', 'slow'])

# meson compile verdict-simulations: 100 random simulations for each stored "No", instead of a sample.
run_target('verdict-simulations', command: [check_programs['stored-verdicts'], '-m', 'slow'])

test('brute-force', python,
  args: ['-B', files('brute-force.py'), elector_cli],
  env: test_env,
  priority: 1,
  protocol: 'tap',
  suite: ['listing', 'ci'],
  timeout: test_timeout,
)

benchmark('explorer', python,
  args: [files('bench-explorer.py'), elector_cli],
  env: test_env,
  suite: 'checker',
  timeout: 600,
)
