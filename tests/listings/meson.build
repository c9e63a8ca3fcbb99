twin_lib = static_library('elector-twin', 'scenarios.c', 'twin.c',
  dependencies: [run_dep, test_dep],
)

listing_programs = {}
foreach name, tiers : {
  'log-bugs': ['quick'],
  'reasons': ['ci'],
  'runs': ['ci'],
  'searches': ['ci'],
  'steps': ['ci'],
  'texts': ['quick'],
}
  program = executable('test-' + name, 'test-@0@.c'.format(name),
    dependencies: [session_dep, checker_dep, test_dep],
    link_with: twin_lib,
  )
  listing_programs += {name: program}
  test('listing-' + name, program,
    env: run_env,
    priority: 1,
    protocol: 'tap',
    suite: ['listing', tiers],
    timeout: test_timeout,
  )
endforeach

# meson compile listings-1000: 1,000 random runs of each listing against its C twin, instead of a sample.
run_target('listings-1000',
  command: ['env', 'ELECTOR_TEST_RUNS=1000', listing_programs['runs'], '-p', '/listing-runs/random'],
)

# meson compile listings-searches: the model checker's verdicts for every option, instead of a sample.
run_target('listings-searches', command: [listing_programs['searches'], '-m', 'slow'])
