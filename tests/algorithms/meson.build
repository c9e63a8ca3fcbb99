algorithm_programs = {}
foreach name, tiers : {
  'guarantees': ['quick'],
  'rings': ['quick', 'sanitized-ci'],
  'scenarios': ['quick', 'sanitized-ci'],
  'shipped': ['quick', 'sanitized-ci'],
}
  algorithm_programs += {
    name: executable('test-' + name, 'test-@0@.c'.format(name), dependencies: [checker_dep, fixture_dep]),
  }
  test('algorithms-' + name,
    algorithm_programs[name],
    env: run_env,
    protocol: 'tap',
    suite: ['algorithms', tiers],
    timeout: test_timeout,
  )
endforeach

test('algorithms-zookeeper', python,
  args: ['-B', files('test-zookeeper.py')],
  env: test_env,
  suite: ['algorithms', 'quick', 'sanitized-release'],
  timeout: test_timeout,
)

# meson compile shipped-2000: 2,000 random runs of each algorithm in data/algorithms, instead of a sample.
run_target('shipped-2000', command: algorithm_programs['guarantees'], env: {'ELECTOR_TEST_RUNS': '2000'})
