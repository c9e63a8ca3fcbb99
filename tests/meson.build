# One program per module; the folders mirror src. Each test lists its suites in this order:
#
# 1. its subject, which is usually the folder;
# 2. the first tier that runs it: "quick" (up to about three seconds, and no further packages), "ci" or "release";
# 3. if it runs under the sanitizers, the first tier that does so: "sanitized-ci" or "sanitized-release".
#
# CI runs a slow test only once, so one that is "sanitized-ci" is "release", unless it leaves out cases under the
# sanitizers. Of the tests that drive elector-cli, only those of bad input are "sanitized-ci".
#
# A failing random test prints its seed and the one command that repeats it.
test_inc = include_directories('.')

# Nearly 200 programs link the same libraries, and gold does that in half the time.
linker_dep = declare_dependency(link_args: cc.get_supported_link_arguments('-fuse-ld=gold'))
test_dep = declare_dependency(dependencies: [pch['test'], linker_dep], include_directories: test_inc)

test_env = environment({
  'G_DEBUG': 'gc-friendly,fatal-warnings',
  'G_TEST_SRCDIR': meson.current_source_dir(),
  'G_TEST_BUILDDIR': meson.current_build_dir(),
  'ELECTOR_TEST_SOURCE_ROOT': meson.project_source_root(),
  'ELECTOR_GRADES_DIR': '',
  'GSETTINGS_BACKEND': 'memory',
  'LANGUAGE': '',
  'LC_ALL': 'C.UTF-8',
  'MALLOC_CHECK_': '2',
  # No test may write into the user's state folder. A test of that folder names one of its own.
  'XDG_STATE_HOME': '/dev/null',
})

# What tests of more than one module do.
fixture_lib = static_library('elector-fixture', 'fixture.c',
  dependencies: [protocols_dep, sim_dep, test_dep],
)

fixture_dep = declare_dependency(link_with: fixture_lib, dependencies: [protocols_dep, sim_dep, test_dep])

run_env = test_env
run_env.set('ELECTOR_DATADIR', meson.project_source_root() / 'data')

# Scenarios to run, and runs to compare.
run_fixture_lib = static_library('elector-run-fixture', 'run-fixture.c',
  dependencies: [session_dep, fixture_dep],
)

# The rule that every laid-out stage keeps.
stage_fixture_lib = static_library('elector-stage-fixture', 'stage-fixture.c',
  dependencies: [scene_dep, fixture_dep],
)

# The system's Python, which install-deps provides, rather than one of a version manager that comes first in PATH.
python = host_python

subdir('platform')
subdir('base')
subdir('core')
subdir('sim')
subdir('protocols')
subdir('outlook')
subdir('trace')
subdir('run')
subdir('session')
subdir('lessons')
subdir('checker')
subdir('search')
subdir('experiments')
subdir('scene')
subdir('export')
subdir('cli')
subdir('ids')
subdir('script')
subdir('listings')
subdir('algorithms')
subdir('adapters')
subdir('mutation')
subdir('textbook')
subdir('grading')
subdir('captions')
subdir('compat')
subdir('benchmark')
subdir('fuzz')
subdir('docs')
subdir('lint')
subdir('archive')
subdir('logs')
if get_option('gui')
  subdir('ui')
endif

test('style', python,
  args: [files('check-style.py'), meson.project_source_root()],
  env: test_env,
  suite: ['style', 'quick'],
  timeout: test_timeout,
)

test('tiers', python,
  args: [files('test-tiers.py'), meson.project_build_root()],
  suite: ['style', 'quick'],
  timeout: test_timeout,
)

test('check-style', python,
  args: files('test-check-style.py'),
  env: test_env,
  suite: ['style', 'ci'],
  timeout: test_timeout,
)
