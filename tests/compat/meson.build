compat_env = run_env
compat_env.set('PYTHONPATH', meson.current_source_dir() / '../cli', meson.current_source_dir())
compat_env.set('PYTHONDONTWRITEBYTECODE', '1')

test('compat-cli', python,
  args: [files('test-cli.py'), elector_cli, '--except', 'Sample'],
  env: compat_env,
  priority: 1,
  protocol: 'tap',
  suite: ['compat', 'ci'],
  timeout: test_timeout,
)

# The quick tests run the sample, and the full run adds the rest.
test('compat-sample', python,
  args: [files('test-cli.py'), elector_cli, 'Sample'],
  env: compat_env,
  protocol: 'tap',
  suite: ['compat', 'quick'],
  timeout: test_timeout,
)

test('compat-models', python,
  args: [files('test-models.py'), elector_cli],
  env: compat_env,
  protocol: 'tap',
  suite: ['compat', 'quick', 'sanitized-release'],
  timeout: test_timeout,
)

test('compat-findings', python,
  args: [files('test-findings.py'), elector_cli],
  env: compat_env,
  protocol: 'tap',
  suite: ['compat', 'quick'],
  timeout: test_timeout,
)

# meson compile lost-findings: what the build that ELECTOR_OLD_CLI names finds, and this one does not.
run_target('lost-findings',
  command: [python, files('lost-findings.py'), elector_cli, '--cache', meson.current_build_dir() / 'findings'],
)

compat_deps = [lessons_dep, experiments_dep, export_dep, grading_dep, fixture_dep]

# Fixtures change only when a release is added.
unpacked_releases = custom_target('unpacked-releases',
  output: 'unpacked',
  build_by_default: true,
  command: [python, files('fixtures.py'), '@OUTPUT@'],
  depend_files: 'releases/order.txt',
)

test('compat-files', executable('test-files', 'test-files.c', 'lesson-walk.c', dependencies: compat_deps),
  depends: unpacked_releases,
  env: run_env,
  protocol: 'tap',
  suite: ['compat', 'quick', 'sanitized-release'],
  timeout: test_timeout,
)

last_release = import('fs').read('releases/order.txt').split()[-1]

test('compat-algorithm',
  executable('test-algorithm', 'test-algorithm.c', 'releases' / last_release / 'example.c',
    dependencies: [run_dep, fixture_dep],
  ),
  env: run_env,
  protocol: 'tap',
  suite: ['compat', 'quick', 'sanitized-ci'],
  timeout: test_timeout,
)

# record.py runs this program when a release is added.
executable('write-files', 'write-files.c', 'lesson-walk.c', dependencies: compat_deps)

# The Windows installer is tested outside CI, with cases that depend on these fixtures.
test('windows-cases', python,
  args: [files('../windows/test-cases.py'), elector_cli],
  env: compat_env,
  protocol: 'tap',
  suite: ['compat', 'ci'],
  timeout: test_timeout,
)
