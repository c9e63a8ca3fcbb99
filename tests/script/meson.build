subdir('host')

foreach name, tiers : {
  'script': ['release', 'sanitized-ci'],
  'script-captions': ['ci'],
  'script-logs': ['ci', 'sanitized-release'],
  'script-ordinary-code': ['ci'],
  'script-stateful': ['ci', 'sanitized-release'],
  'script-ticks': ['quick', 'sanitized-release'],
  'script-trials': ['ci', 'sanitized-release'],
}
  test(name, python,
    # Under the sanitizers, the search for a death takes minutes, and the other searches cover its code.
    args: [files('test-@0@.py'.format(name.replace('script-', ''))), elector_cli,
           name == 'script-stateful' and get_option('b_sanitize') != 'none'
           ? ['--except', 'Searches.test_a_death_is_found_and_shrunk'] : []],
    env: cli_env,
    protocol: 'tap',
    suite: ['script', tiers],
    timeout: test_timeout,
  )
endforeach

test('replies',
  executable('test-replies', 'test-replies.c', dependencies: [script_dep, test_dep]),
  env: test_env,
  protocol: 'tap',
  suite: ['script', 'quick', 'sanitized-ci'],
  timeout: test_timeout,
)

test('reply-mutations',
  executable('test-reply-mutations', 'test-reply-mutations.c', '../fuzz/fuzz-reply.c',
    dependencies: [run_dep, test_dep],
  ),
  env: test_env,
  protocol: 'tap',
  suite: ['script', 'quick', 'sanitized-ci'],
  timeout: test_timeout,
)

# meson compile compare-pythons: grades the corpus on Python 3.9 and the newest from conda-forge. It needs micromamba.
run_target('compare-pythons',
  command: [python, files('compare-pythons.py'), elector_cli, '--driver', child_driver],
)
