test_fuzzer = executable('test-fuzzer', 'test-fuzzer.c', dependencies: [search_dep, fixture_dep])

test('fuzzer', test_fuzzer,
  env: run_env,
  protocol: 'tap',
  suite: ['search', 'ci', 'sanitized-release'],
  timeout: test_timeout,
)

test('fuzz', python,
  args: [files('test-fuzz.py'), elector_cli],
  env: run_env,
  priority: 1,
  protocol: 'tap',
  suite: ['search', 'ci'],
  timeout: test_timeout,
)

test('fuzz-reports', python,
  args: [files('test-fuzz-reports.py'), elector_cli],
  env: run_env,
  protocol: 'tap',
  suite: ['search', 'ci'],
  timeout: test_timeout,
)

find_bugs = executable('find-bugs', 'find-bugs.c', dependencies: [search_dep, pch['library']])

test('find-bugs', python,
  args: [files('test-find-bugs.py'), elector_cli, get_option('b_sanitize') == 'none' ? [] : 'Conditions.test_findings'],
  depends: find_bugs,
  env: run_env,
  protocol: 'tap',
  suite: ['search', 'ci', 'sanitized-ci'],
  timeout: test_timeout,
)

test('fuzz-steps', python,
  args: [files('test-fuzz-steps.py'), elector_cli],
  depends: find_bugs,
  env: run_env,
  protocol: 'tap',
  suite: ['search', 'ci'],
  timeout: test_timeout,
)

test('tolerates', python,
  args: [files('test-tolerates.py'), elector_cli, get_option('b_sanitize') == 'none' ? [] : 'Edits.test_a_declaration_keeps_the_run'],
  depends: find_bugs,
  env: run_env,
  protocol: 'tap',
  suite: ['search', 'ci', 'sanitized-ci'],
  timeout: test_timeout,
)

read_searches = [files('test-read-searches.py'), elector_cli]

test('read-searches', python,
  args: [read_searches, get_option('b_sanitize') == 'none' ? [] : 'Claims'],
  depends: find_bugs,
  env: run_env,
  protocol: 'tap',
  suite: ['search', 'ci', 'sanitized-ci'],
  timeout: test_timeout,
)

# meson compile fuzz-reads: the same test with the whole default search, which takes minutes.
run_target('fuzz-reads', command: [python, read_searches, 'Programs'], env: {'ELECTOR_TEST_ALL': '1'})

test('scouts', executable('test-scouts', 'test-scouts.c', dependencies: search_dep),
  env: run_env,
  protocol: 'tap',
  suite: ['search', 'ci', 'sanitized-ci'],
  timeout: test_timeout,
)

scouted_searches = [files('test-scouted-searches.py'), elector_cli]

test('scouted-searches', python,
  args: [scouted_searches, 'Outputs', 'Threads'],
  env: run_env,
  protocol: 'tap',
  suite: ['search', 'ci'],
  timeout: test_timeout,
)

# meson compile fuzz-scouts: the same for every program of the tests. See tsan-glib.c for ThreadSanitizer.
run_target('fuzz-scouts', command: [python, scouted_searches], env: {'ELECTOR_TEST_ALL': '1'})

rare_mistakes = [files('test-rare-mistakes.py'), elector_cli]

test('rare-mistakes', python,
  args: rare_mistakes,
  env: run_env,
  priority: 1,
  protocol: 'tap',
  suite: ['search', 'ci'],
  timeout: test_timeout,
)

# meson compile fuzz-rare-mistakes: the same test for every rare mistake of the corpus, with both grade and fuzz.
run_target('fuzz-rare-mistakes', command: [python, rare_mistakes], env: {'ELECTOR_TEST_ALL': '1'})

# meson compile fuzz-bugs: how soon the default search finds each shipped safety bug, with ten seeds.
run_target('fuzz-bugs', command: [python, files('campaign.py'), elector_cli, 'bugs'], env: run_env)

# meson compile fuzz-algorithms: ten minutes of CPU time on each shipped algorithm.
run_target('fuzz-algorithms', command: [python, files('campaign.py'), elector_cli, 'algorithms'], env: run_env)
