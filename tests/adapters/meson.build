# The adapters are not C, so a build with sanitizers would only repeat these tests.
if get_option('b_sanitize') == 'none'
  foreach language, compiler : {'Java': 'javac', 'Go': 'go'}
    if find_program(compiler, required: false).found()
      test('adapter-' + language.to_lower(), python,
        args: ['-B', files('test-adapters.py'), child_driver, language],
        env: {'ELECTOR_CLI': elector_cli.full_path(), 'ELECTOR_DATADIR': meson.project_source_root() / 'data',
              'LANGUAGE': '', 'LC_ALL': 'C.UTF-8'},
        depends: elector_cli,
        priority: 1,
        protocol: 'tap',
        suite: 'adapters',
        timeout: test_timeout,
      )
    endif
  endforeach

  # Debian 12 has version 3.4 of the library here.
  etcd_source = '/usr/share/gocode/src/go.etcd.io/etcd/raft/rawnode.go'
  if find_program('go', required: false).found() and import('fs').exists(etcd_source)
    test('adapter-etcd', python,
      args: ['-B', files('test-etcd.py'), elector_cli],
      priority: 1,
      protocol: 'tap',
      suite: 'adapters',
      timeout: test_timeout,
    )
  endif
endif
