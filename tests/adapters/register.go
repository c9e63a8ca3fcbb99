// SPDX-License-Identifier: GPL-3.0-or-later

// Programs with reads and writes for test-adapters.py, which an argument selects. Register.java has the same in Java.
package main

import "os"

type Copy struct{ Value int }

// In a Register, the lowest id leads for good and serves all operations. With the bug, a follower answers reads.
type Register struct {
	Node
	disk   struct{ value int }
	hasBug bool
}

func (n *Register) Start() {
	n.Leader = n.ID
	if n.Peers[0] < n.ID {
		n.Leader = n.Peers[0]
	}
}

func (n *Register) ClientWrite(value int) bool {
	if n.ID != n.Leader {
		return false
	}
	n.disk.value = value
	n.Broadcast("COPY", Copy{value})
	n.AcceptWrite(value)
	return true
}

func (n *Register) OnCopy(sender int, message Copy) { n.disk.value = message.Value }

func (n *Register) ClientRead(read int) bool {
	if n.ID != n.Leader && !n.hasBug {
		return false
	}
	n.AnswerRead(read, n.disk.value)
	return true
}

// Rest uses the rest of the API.
type Rest struct {
	Node  `elector:"leaderless"`
	value int
}

func (n *Rest) ClientWrite(value int) { n.value = value }

func (n *Rest) ClientRead(read int) { n.RefuseRead(read) }

func (n *Rest) TransferLeadership(number int) {
	if n.GetsReads() {
		n.AnswerReadFromLog(number, 5)
	} else {
		n.AcceptWrite(number)
	}
}

func main() {
	switch os.Args[1] {
	case "rest":
		Run(&Rest{})
	case "stateful":
		Run(&Register{}, Stateful())
	default:
		Run(&Register{hasBug: os.Args[1] == "stale"})
	}
}
