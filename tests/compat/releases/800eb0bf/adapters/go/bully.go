// SPDX-License-Identifier: GPL-3.0-or-later

// The bully algorithm: the highest live node leads. It needs elector.go in the same folder.
//
//	go build -o bully bully.go elector.go
//	elector-cli grade bully exec:./bully
package main

var (
	answer   = 0.2
	patience = 0.6
	beat     = 0.2
	silence  = Range{0.5, 0.7}
)

type Bully struct {
	Node
	electing bool
}

func main() {
	Run(&Bully{},
		Parameter("answer", &answer, "how long an OK may take"),
		Parameter("patience", &patience, "how long a VICTORY may take"),
		Parameter("beat", &beat, "time between heartbeats"),
		Parameter("silence", &silence, "how long a leader may pause"))
}

func (b *Bully) Start() {
	b.StartElection()
}

func (b *Bully) StartElection() {
	if b.electing {
		return
	}
	b.follow(None)
	b.electing, b.Candidate = true, true
	for _, peer := range b.Peers {
		if peer > b.ID {
			b.Send(peer, "ELECTION")
		}
	}
	b.After(answer, b.BecomeLeader)
}

func (b *Bully) OnElection(sender int) {
	b.Send(sender, "OK")
	if b.Leader == b.ID {
		b.Send(sender, "VICTORY")
	} else if b.Leader == None {
		// A follower need not start an election: the sender has asked its leader too, and it watches that leader.
		b.StartElection()
	}
}

func (b *Bully) OnOK(sender int) {
	if b.Candidate {
		b.Candidate = false
		b.Cancel(b.BecomeLeader)
		b.After(patience, b.TryAgain)
	}
}

func (b *Bully) TryAgain() {
	b.electing = false
	b.StartElection()
}

func (b *Bully) BecomeLeader() {
	b.follow(b.ID)
	b.Broadcast("VICTORY")
	b.After(beat, b.Beat, Routine)
}

func (b *Bully) Beat() {
	b.Broadcast("HEARTBEAT")
	b.After(beat, b.Beat, Routine)
}

func (b *Bully) OnVictory(sender int) {
	// A lower claimant gives way when it hears the heartbeat of a higher leader.
	if sender > b.ID && sender >= b.Leader {
		b.follow(sender)
		b.After(silence, b.StartElection, Routine)
	}
}

func (b *Bully) OnHeartbeat(sender int) {
	b.OnVictory(sender)
}

func (b *Bully) follow(node int) {
	b.Leader = node
	b.electing, b.Candidate = false, false
	b.Cancel(b.StartElection)
	b.Cancel(b.BecomeLeader)
	b.Cancel(b.TryAgain)
	b.Cancel(b.Beat)
}
