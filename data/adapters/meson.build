# Users copy these into their own projects; docs/pipe-protocol.md shows how.
install_data('go/bully.go', 'go/elector.go', install_dir: pkgdatadir / 'adapters' / 'go')
install_data('etcd/etcd-raft.go', install_dir: pkgdatadir / 'adapters' / 'etcd')
install_data('java/Bully.java', 'java/Node.java', install_dir: pkgdatadir / 'adapters' / 'java')
