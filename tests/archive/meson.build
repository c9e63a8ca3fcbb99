# The archives themselves are tested by build-aux/archive/test, which is not part of the suite.
foreach name, tiers : {
  'elf': ['ci'],
  'run': ['quick'],
  'summary': ['ci'],
}
  test('archive-' + name, python,
    args: [files('test-' + name + '.py'), meson.project_source_root()],
    env: test_env,
    suite: ['archive', tiers],
    timeout: test_timeout,
  )
endforeach

# meson compile newest-gtk: every page and dialog on conda-forge's GTK, which is built in _build-archive.
run_target('newest-gtk', command: [files('../../build-aux/archive/newest-gtk'), '--test'])
