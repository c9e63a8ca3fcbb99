# build-aux/screenshots runs this program.
executable('take-screenshots', 'take-screenshots.c', 'scenes.c', dependencies: ui_test_dep)

legibility = executable('test-legibility', 'test-legibility.c', 'scenes.c', dependencies: ui_test_dep)

# A program cannot turn high contrast on for itself.
foreach name, high_contrast : {'legibility': '0', 'legibility-high-contrast': '1'}
  test(name, xrun,
    args: ['-b', '-g', '2000x1200', 'env', 'ADW_DEBUG_HIGH_CONTRAST=' + high_contrast, legibility, '--tap'],
    env: ui_test_env,
    protocol: 'tap',
    suite: ['ui', 'ci'],
    timeout: test_timeout,
    workdir: meson.project_source_root(),
  )
endforeach

dialogs = executable('test-dialogs', 'test-dialogs.c', 'scenes.c', dependencies: ui_test_dep)

foreach screen, language : {'1024x600': 'de', '1366x768': ''}
  test('dialogs-' + screen, xrun,
    args: ['-b', '-g', screen, 'env', 'LANGUAGE=' + language, dialogs, '--tap'],
    env: narrow_env,
    priority: 1,
    protocol: 'tap',
    suite: ['ui', 'ci'],
    timeout: test_timeout,
    workdir: meson.project_source_root(),
  )
endforeach
