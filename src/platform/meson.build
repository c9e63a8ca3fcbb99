platform_common = files('files.c', 'installation.c')
platform_posix = files('posix/files.c', 'posix/process.c', 'posix/spawn.c', 'posix/system.c')
platform_deps = [gio_dep]
platform_args = []

if host_machine.system() == 'linux'
  seccomp_dep = dependency('libseccomp', version: '>= 2.5')
  platform_deps += [dependency('gio-unix-2.0'), seccomp_dep]
  platform_sources = platform_posix + files(
    'linux/bubblewrap.c',
    'linux/cgroup.c',
    'linux/command-files.c',
    'linux/limits.c',
    'linux/sandbox-view.c',
    'linux/sandbox.c',
    'linux/syscall-filter.c',
    'linux/system.c',
    'linux/usage.c',
  )
elif host_machine.system() == 'darwin'
  platform_deps += dependency('gio-unix-2.0')
  platform_sources = platform_posix + files('macos/limits.c', 'macos/system.c', 'macos/usage.c', 'no-sandbox.c')
elif host_machine.system() == 'windows'
  platform_deps += dependency('gio-windows-2.0')
  platform_args += ['-D_WIN32_WINNT=0x0a00', '-DWIN32_LEAN_AND_MEAN']
  platform_sources = files(
    'no-sandbox.c',
    'windows/command-line.c',
    'windows/files.c',
    'windows/job.c',
    'windows/pipe.c',
    'windows/process.c',
    'windows/programs.c',
    'windows/stop-handlers.c',
    'windows/system.c',
    'windows/wildcards.c',
  )
else
  error('Elector runs on Linux, macOS and Windows.')
endif

platform_lib = static_library('elector-platform', platform_common, platform_sources,
  c_args: platform_args,
  dependencies: platform_deps,
  include_directories: src_inc,
)
