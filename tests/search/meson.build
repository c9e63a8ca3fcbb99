test_fuzzer = executable('test-fuzzer', 'test-fuzzer.c', dependencies: [search_dep, fixture_dep])

test('fuzzer', test_fuzzer,
  env: run_env,
  protocol: 'tap',
  suite: 'search',
  timeout: test_timeout,
)

test('fuzz', python,
  args: [files('test-fuzz.py'), elector_cli],
  env: run_env,
  priority: 1,
  protocol: 'tap',
  suite: ['search', 'unsanitized'],
  timeout: test_timeout,
)

# meson compile fuzz-bugs: how soon the default search finds each shipped safety bug, with ten seeds.
run_target('fuzz-bugs', command: [python, files('campaign.py'), elector_cli, 'bugs'], env: run_env)

# meson compile fuzz-algorithms: ten minutes of CPU time on each shipped algorithm.
run_target('fuzz-algorithms', command: [python, files('campaign.py'), elector_cli, 'algorithms'], env: run_env)
