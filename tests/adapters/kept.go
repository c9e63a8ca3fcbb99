// SPDX-License-Identifier: GPL-3.0-or-later

// A stateful node for test-adapters.py. It raises its term at random times, and follows the node with the highest.
package main

import "math/rand"

type Claim struct{ Term int }

type Kept struct {
	Node
	disk     struct{ term, votedFor int }
	random   *rand.Rand
	onFollow func()
}

func main() {
	Run(&Kept{}, Stateful())
}

func (n *Kept) Start() {
	n.random = rand.New(rand.NewSource(n.StepSeed()))
	n.onFollow = func() { n.Cancel(n.Claim) }
	n.After(1+n.random.Float64(), n.Claim)
}

func (n *Kept) Claim() {
	n.disk.term++
	n.disk.votedFor, n.Leader = n.ID, n.ID
	n.Broadcast("CLAIM", Claim{n.disk.term})
}

func (n *Kept) OnClaim(sender int, claim Claim) {
	if claim.Term > n.disk.term {
		n.disk.term, n.disk.votedFor, n.Leader = claim.Term, sender, sender
		n.onFollow()
	}
}

func (n *Kept) Fingerprint() string { return "" }
