ui_test_env = test_env
ui_test_env.set('GTK_A11Y', 'test')
ui_test_env.set('LSAN_OPTIONS', 'detect_leaks=0') # GTK has leaks of its own.
ui_test_env.set('GSETTINGS_SCHEMA_DIR', meson.project_build_root() / 'data')
ui_test_env.set('ELECTOR_DATADIR', meson.project_source_root() / 'data')

ui_fixture_lib = static_library('elector-ui-fixture', 'ui-fixture.c', 'real-input.c', 'window-pixels.c',
  dependencies: [ui_deps, pch['window-test']],
  include_directories: test_inc,
  link_with: [run_fixture_lib, stage_fixture_lib],
  pic: false,
)

ui_test_dep = declare_dependency(
  dependencies: [ui_dep, pch['window-test'], linker_dep],
  include_directories: test_inc,
  link_with: [ui_fixture_lib, run_fixture_lib, fixture_lib],
)

# Each has a display of its own, and code-view also a bus.
# Without a bus GTK's test backend stands for the accessibility bus.
large_screen = ['-b', '-g', '2800x1600']
ui_programs = {}
foreach name, tiers : {
  'clicks': ['ci'],
  'code-view': ['ci'],
  'export': ['quick', 'sanitized-ci'],
  'files': ['ci'],
  'fold': ['quick'],
  'headline': ['ci'],
  'icons': ['quick'],
  'inspector': ['quick'],
  'job-bar': ['quick'],
  'journey': ['ci'],
  'lab-page': ['ci'],
  'learn-page': ['ci'],
  'lesson': ['ci'],
  'library-popover': ['quick'],
  'log-view': ['ci'],
  'logs': ['ci'],
  'main-menu': ['ci'],
  'moved-focus': ['ci'],
  'moves': ['ci'],
  'one-story': ['ci'],
  'preset-settings': ['quick', 'sanitized-release'],
  'question-view': ['release', 'sanitized-ci'],
  'setup': ['ci'],
  'setup-panel': ['ci', 'sanitized-release'],
  'showdown-numbers': ['ci'],
  'showdown-page': ['ci'],
  'slides-dialog': ['quick', 'sanitized-ci'],
  'stage': ['quick'],
  'stage-tools': ['quick'],
  'steady-stage': ['ci'],
  'this-step': ['ci'],
  'timeline': ['quick'],
  'window': ['quick'],
}
  program = executable('test-' + name, 'test-' + name + '.c', dependencies: ui_test_dep)
  ui_programs += {name: program}
  test(name == 'lesson' ? 'lesson-window' : name, xrun,
    args: [{'code-view': [], 'one-story': large_screen, 'showdown-page': large_screen}.get(name, '-b'), program, '--tap'],
    priority: name in ['learn-page', 'question-view', 'window'] ? 1 : 0,
    env: ui_test_env,
    protocol: 'tap',
    suite: ['ui', tiers],
    timeout: test_timeout,
  )
endforeach

# This case leaves out a whole search at the size of the sanitizers.
test('question-view-fuzz', xrun,
  args: ['-b', ui_programs['question-view'], '--tap', '-p', '/question-view/fuzz'],
  env: ui_test_env,
  protocol: 'tap',
  suite: ['ui', 'ci'],
  timeout: test_timeout,
)

# meson compile clicks-500: best while every processor is busy.
clicks_env = ui_test_env
clicks_env.set('ELECTOR_TEST_ACTIONS', '500')
run_target('clicks-500',
  command: [xrun, '-b', ui_programs['clicks'], '-p', '/clicks/tour'],
  env: clicks_env,
)

test('presentation', xrun,
  args: [
    '-b', '-g', '2800x1600', # The pointer, which starts at the center, is outside the window.
    executable('test-presentation', 'test-presentation.c', dependencies: ui_test_dep),
    '--tap',
  ],
  env: ui_test_env,
  protocol: 'tap',
  suite: ['ui', 'ci'],
  timeout: test_timeout,
)

narrow = executable('test-narrow', 'test-narrow.c', dependencies: ui_test_dep)

# Newer C libraries translate nothing in C.UTF-8, and no other locale need be installed. The same one by another name does.
locales = meson.current_build_dir() / 'locales'
run_command('sh', '-c', 'mkdir -p "$0" && ln -sfn /usr/lib/locale/C.utf8 "$0/en_US.utf8"', locales, check: true)

random_user = executable('test-random-user', 'test-random-user.c',
  dependencies: [ui_test_dep, dependency('x11')],
)

# In a build with -Db_sanitize=address,undefined these find what is wrong with memory. They pass over leaks, since GTK 4.8
# has some in its file chooser, its clipboard and its list of recent files.
random_user_env = ui_test_env
random_user_env.set('ASAN_OPTIONS', 'detect_leaks=0:handle_sigtrap=1')
random_user_env.set('UBSAN_OPTIONS', 'halt_on_error=1:print_stacktrace=1')
random_user_env.set('G_SLICE', 'always-malloc')
random_user_env.set('GDK_DEBUG', 'gl-disable')

# The screen has room for the largest window, and not for what is scrolled out of it.
random_user_args = ['-b', '-g', '1600x1200', random_user, '--tap']

test('random-user', xrun,
  args: random_user_args,
  env: random_user_env,
  priority: 2, # long tests start first, so that no core is idle at the end
  protocol: 'tap',
  suite: ['ui', 'release', 'sanitized-ci'],
  timeout: test_timeout,
)

# meson compile random-user: 100,000 actions by four users, as many at once as there are cores; best in a build with
# -Db_sanitize=address,undefined. It needs GNU parallel. Each line begins with the number of its user.
long_user_env = random_user_env
long_user_env.set('ELECTOR_TEST_ACTIONS', '25000')
run_target('random-user',
  command: ['env', 'parallel', '--line-buffer', '--tagstring', '{#}', '--quote', '-N0', xrun, random_user_args,
            ':::', '1', '2', '3', '4'],
  env: long_user_env,
)

test('random-work', xrun,
  args: [
    '-b',
    executable('test-random-work', 'test-random-work.c', 'work-model.c', 'work-observation.c',
      dependencies: ui_test_dep,
    ),
    '--tap',
  ],
  env: ui_test_env,
  priority: 1,
  protocol: 'tap',
  suite: ['ui', 'ci'],
  timeout: test_timeout,
)

menu_keys = executable('test-menu-keys', 'test-menu-keys.c', dependencies: ui_test_dep)
explanations_fit = executable('test-explanations-fit', 'test-explanations-fit.c', dependencies: ui_test_dep)

# Other languages have longer words, and other mnemonics.
foreach language : ['', 'de']
  narrow_env = ui_test_env
  narrow_env.set('LANGUAGE', language)
  narrow_env.set('LOCPATH', locales)
  narrow_env.set('LC_ALL', 'en_US.UTF-8')
  narrow_env.set('ELECTOR_TEST_LOCALEDIR', meson.project_build_root() / 'po')
  test('-'.join(['narrow', language]).strip('-'), xrun,
    args: ['-b', narrow, '--tap'],
    env: narrow_env,
    priority: 1,
    protocol: 'tap',
    suite: ['ui', 'ci'],
    timeout: test_timeout,
  )
  if language != ''
    test('beliefs-' + language, beliefs, env: narrow_env, protocol: 'tap', suite: ['scene', 'ci'], timeout: test_timeout)
  endif
  test('-'.join(['explanations-fit', language]).strip('-'), xrun,
    args: ['-b', '-g', '1920x1080', explanations_fit, '--tap'],
    env: narrow_env,
    priority: 1,
    protocol: 'tap',
    suite: ['ui', language == 'de' ? 'ci' : 'release'],
    timeout: test_timeout,
  )
  test('-'.join(['menu-keys', language]).strip('-'), xrun,
    args: ['-b', menu_keys, '--tap'],
    env: narrow_env,
    protocol: 'tap',
    suite: ['ui', 'ci'],
    timeout: test_timeout,
  )
endforeach

# The layout with GNOME's default font, whose lines are taller than DejaVu's. It is skipped without that font. It does
# not use TAP, because GLib prints a plan for each -p.
cantarell_env = ui_test_env
cantarell_env.set('XRUN_FONT', 'Cantarell 11')
needs_cantarell = 'fc-list -q Cantarell || exit 77; exec "$@"'
test('window-cantarell', xrun,
  args: [
    '-b', 'sh', '-c', needs_cantarell, 'sh', ui_programs['window'],
    '-p', '/window/diagram-height',
    '-p', '/window/hall',
    '-p', '/window/layout',
    '-p', '/window/panel',
  ],
  env: cantarell_env,
  suite: ['ui', 'ci'],
  timeout: test_timeout,
)

# The window with an algorithm more.
test('example-window', xrun,
  args: [
    '-b',
    executable('test-example', 'test-example.c', example_sources,
      dependencies: ui_test_dep,
      include_directories: include_directories('../../src'),
      c_args: example_args,
    ),
    '--tap',
  ],
  env: ui_test_env,
  protocol: 'tap',
  suite: ['ui', 'ci'],
  timeout: test_timeout,
)

# The window with a large algorithm that is registered at run time, and whose steps can fail.
test('relay-window', xrun,
  args: [
    '-b',
    executable('test-relay-window', 'test-relay-window.c', '../protocols/relay-register.c',
      dependencies: ui_test_dep,
      link_with: relay_lib,
    ),
    '--tap',
  ],
  env: ui_test_env,
  protocol: 'tap',
  suite: ['ui', 'ci'],
  timeout: test_timeout,
)

# The real program on a real bus.
end_to_end_env = test_env
end_to_end_env.set('GSETTINGS_SCHEMA_DIR', meson.project_build_root() / 'data')
end_to_end_env.set('ELECTOR_DATADIR', meson.project_source_root() / 'data')
end_to_end_env.set('G_DEBUG', 'gc-friendly') # not fatal: GTK 4.8 warns of screen coordinates while somebody asks over the bus

foreach name : ['end-to-end', 'without-sight']
  test(name, xrun,
    args: ['-w', '/usr/bin/python3', '-B', files('test-@0@.py'.format(name)), elector],
    env: end_to_end_env,
    priority: 2,
    suite: ['ui', 'ci'],
    timeout: test_timeout,
  )
endforeach

# The quick tests' share of end-to-end: a click of the real pointer on the leader, and the election that follows.
test('click', xrun,
  args: ['-w', '/usr/bin/python3', '-B', files('test-end-to-end.py'), elector, 'Keyboard.test_space'],
  env: end_to_end_env,
  priority: 1,
  suite: ['ui', 'quick'],
  timeout: test_timeout,
)

# Under Wayland, on a small screen.
wayland_args = ['-W', '-b', '-g', '1366x768']
wayland_start = ['/usr/bin/python3', files('test-wayland.py'), elector]

test('wayland-start', xrun,
  args: wayland_args + wayland_start,
  env: end_to_end_env,
  suite: ['ui', 'ci'],
  timeout: test_timeout,
)

test('wayland-layout', xrun,
  args: wayland_args + [ui_programs['window'], '-p', '/window/crash', '-p', '/window/rewrapped-code'],
  env: ui_test_env,
  suite: ['ui', 'ci'],
  timeout: test_timeout,
)

# meson compile wayland-starts: 50 starts while every processor is busy.
run_target('wayland-starts',
  command: [xrun, wayland_args, wayland_start, '50', '--load'],
  env: end_to_end_env,
)

foreach name : ['showdown', 'stage', 'this-step', 'timeline', 'visits']
  benchmark(name, xrun,
    args: ['-b',
      executable('bench-' + name, 'bench-' + name + '.c', dependencies: ui_test_dep),
    ],
    env: ui_test_env,
    suite: 'ui',
    timeout: 600,
  )
endforeach

benchmark('idle', xrun,
  args: ['-b', '-w', '-g', '1366x768', '/usr/bin/python3', files('bench-idle.py'), elector],
  env: ui_test_env,
  suite: 'ui',
  timeout: 600,
)

# meson compile kill-test: some minutes of killing the program. It is no test: chance has no place in the suite.
run_target('kill-test',
  command: [xrun, '-w', '/usr/bin/python3', files('kill-test.py'), elector, elector_cli,
            files('../run/golden/bully.elector')],
  env: end_to_end_env,
)

test('kill-visits', xrun,
  args: ['-w', '/usr/bin/python3', '-B', files('kill-visits.py'), elector],
  env: end_to_end_env,
  priority: 2,
  suite: ['ui', 'release'],
  timeout: test_timeout,
)

subdir('assignment')
subdir('editor')
subdir('help')
subdir('screenshots')
subdir('textbook')
