# Makes child.h available to tests in Python.
child_driver = executable('child-driver', 'child-driver.c', dependencies: [script_dep, test_dep])

test('child',
  executable('test-child', 'test-child.c', dependencies: [script_dep, seccomp_dep, test_dep]),
  env: test_env,
  protocol: 'tap',
  suite: ['script', 'quick', 'sanitized-ci'],
  timeout: test_timeout,
)

foreach name, tiers : {
  'python-api': ['quick', 'sanitized-ci'],
  'python-errors': ['quick', 'sanitized-ci'],
  'python-logs': ['quick', 'sanitized-ci'],
  'python-modules': ['ci', 'sanitized-release'],
  'python-probes': ['ci'],
  'python-state': ['quick', 'sanitized-ci'],
}
  test(name, python,
    args: ['-B', files('test-@0@.py'.format(name)), child_driver],
    env: test_env,
    protocol: 'tap',
    suite: ['script', tiers],
    timeout: test_timeout,
  )
endforeach

# The quick tests run the sample, and the full run adds the rest.
sandbox_sample = [
  'Bubblewrap.test_files',
  'Bubblewrap.test_processes',
  'Bubblewrap.test_sockets',
  'Python.test_a_flood_is_ended',
  'Python.test_the_kernel_refuses',
  'Python.test_the_source_is_loaded_inside_the_sandbox',
]
foreach name, tiers : {
  'sandbox-sample': ['quick', 'sanitized-ci'],
  'sandbox': ['ci', 'sanitized-release'],
}
  test(name, python,
    args: ['-B', files('test-sandbox.py'), child_driver, name == 'sandbox' ? '--except' : [], sandbox_sample],
    env: test_env,
    protocol: 'tap',
    suite: ['script', tiers],
    timeout: test_timeout,
  )
endforeach
