# Users copy these into their own projects; README.md shows how.
install_data('README.md', install_dir: pkgdatadir / 'adapters')
install_data('go/bully.go', 'go/elector.go', install_dir: pkgdatadir / 'adapters' / 'go')
install_data('etcd/etcd-raft.go', 'etcd/v3.7.go', 'etcd/go.mod', 'etcd/go.sum',
  install_dir: pkgdatadir / 'adapters' / 'etcd',
)
install_data('etcd/adapter/adapter.go', install_dir: pkgdatadir / 'adapters' / 'etcd' / 'adapter')
install_data('java/Bully.java', 'java/Node.java', install_dir: pkgdatadir / 'adapters' / 'java')
install_data('pysyncobj/pysyncobj-raft.py', install_dir: pkgdatadir / 'adapters' / 'pysyncobj')
