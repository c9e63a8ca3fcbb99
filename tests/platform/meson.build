# These tests run on every system, so they use nothing from tests/meson.build.

platform_tests = {
  'platform-command-lines': files('test-command-lines.c', '../../src/platform/windows/command-line.c'),
  'platform-files': files('test-files.c'),
  'platform-processes': files('test-processes.c', 'roles.c'),
}

if is_linux
  platform_tests += {'platform-cgroup': files('test-cgroup.c')}
endif

# The test of processes with the files of macOS that are plain POSIX. They replace Linux's in the library.
if is_linux
  platform_tests += {
    'platform-processes-without-sandbox':
      platform_tests['platform-processes'] + files('../../src/platform/macos/limits.c', '../../src/platform/no-sandbox.c'),
  }
endif

# G_TEST_OPTION_ISOLATE_DIRS leaks on purpose. The tests of child processes and files look for leaks in these functions.
foreach name, sources : platform_tests
  test(name,
    executable('test-' + name, sources, program_resources['elector-cli'], dependencies: script_dep, c_args: test_args),
    env: {'G_DEBUG': 'fatal-warnings', 'LANGUAGE': '', 'LC_ALL': 'C.UTF-8', 'ASAN_OPTIONS': 'detect_leaks=0'},
    protocol: 'tap',
    suite: ['platform', 'quick', 'sanitized-ci'],
    timeout: test_timeout,
  )
endforeach

# meson compile check-macos: checks the syntax of src against the headers of macOS. It needs zig.
if is_linux
  run_target('check-macos',
    command: [files('../../build-aux/check-macos'), meson.project_build_root()],
    depends: get_option('gui') ? [elector_cli, elector] : elector_cli,
  )
endif
