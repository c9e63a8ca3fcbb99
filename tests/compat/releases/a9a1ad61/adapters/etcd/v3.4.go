// SPDX-License-Identifier: GPL-3.0-or-later

//go:build ignore

// This file is empty. It exists because Elector 1.1.0 documented the command "go build etcd-raft.go v3.4.go".
package main
