# Makes child.h available to tests in Python.
child_driver = executable('child-driver', 'child-driver.c', dependencies: script_dep, c_args: test_args)

test('child',
  executable('test-child', 'test-child.c', dependencies: [script_dep, seccomp_dep], c_args: test_args),
  env: test_env,
  protocol: 'tap',
  suite: 'script',
  timeout: test_timeout,
)

foreach name : ['python-api', 'python-errors', 'python-logs', 'python-modules', 'python-state', 'sandbox']
  test(name, python,
    args: ['-B', files('test-@0@.py'.format(name)), child_driver],
    env: test_env,
    protocol: 'tap',
    suite: 'script',
    timeout: test_timeout,
  )
endforeach
