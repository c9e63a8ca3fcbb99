test('ordered-links', python,
  args: ['-B', files('test-ordered-links.py'), elector_cli],
  protocol: 'tap',
  suite: ['adapters', 'ci'],
  timeout: test_timeout,
)

# Each of these skips itself if its compiler is missing, so that one installed after "meson setup" is used.
foreach language : ['Java', 'Go']
  test('adapter-' + language.to_lower(), python,
    args: ['-B', files('test-adapters.py'), child_driver, language],
    env: {'ELECTOR_CLI': elector_cli.full_path(), 'ELECTOR_DATADIR': meson.project_source_root() / 'data',
          'LANGUAGE': '', 'LC_ALL': 'C.UTF-8'},
    depends: elector_cli,
    priority: 1,
    protocol: 'tap',
    suite: ['adapters', 'ci'],
    timeout: test_timeout,
  )
endforeach

test('adapter-pysyncobj', python,
  args: ['-B', files('test-pysyncobj.py'), elector_cli],
  protocol: 'tap',
  suite: ['adapters', 'ci'],
  timeout: test_timeout,
)

test('adapter-etcd', python,
  args: ['-B', files('test-etcd.py'), elector_cli],
  priority: 1,
  protocol: 'tap',
  suite: ['adapters', 'ci'],
  timeout: test_timeout,
)

# meson compile etcd-current: the tests of etcd's library with go.etcd.io/raft/v3, which Go downloads.
run_target('etcd-current',
  command: [python, '-B', files('test-etcd.py'), elector_cli],
  env: {'ELECTOR_TEST_ETCD': '3.7'},
)

# meson compile etcd-planted: fuzz must find each bug that is planted in a copy of etcd's library.
run_target('etcd-planted', command: [python, '-B', files('etcd_planted.py'), elector_cli])

# meson compile client-go-lease: compares the lease with the library of Kubernetes. It downloads that.
run_target('client-go-lease', command: [python, '-B', files('client_go_lease.py'), elector_cli])
