// SPDX-License-Identifier: GPL-3.0-or-later

//go:build ignore

// Runs version 3.4 of etcd's Raft library behind Elector's pipe; v3.7.go does so for go.etcd.io/raft/v3. On Debian 12:
//
//	sudo apt install golang-go golang-etcd-server-dev
//	GO111MODULE=off GOPATH=/usr/share/gocode go build etcd-raft.go
//	elector-cli fuzz --algorithm='exec:./etcd-raft -pre-vote -check-quorum'
//
// This file is built only if the command line names it. It needs the folder "adapter" beside it.
package main

import (
	"fmt"
	"math/rand"
	"sync"
	"unsafe"

	"go.etcd.io/etcd/raft"
	pb "go.etcd.io/etcd/raft/raftpb"
	"go.etcd.io/etcd/raft/tracker"

	"./adapter"
)

func main() {
	replaceGenerator()
	adapter.Run(start)
}

// The library draws its election timeouts from a private generator, which it seeds from the clock.
//
//go:linkname libraryRandom go.etcd.io/etcd/raft.globalRand
var libraryRandom unsafe.Pointer

// This is the layout of that generator.
type lockedRandom struct {
	mutex     sync.Mutex
	generator *rand.Rand
}

type seedSource struct{}

func (seedSource) Seed(int64) {}

// Intn uses the upper half of this number.
func (seedSource) Int63() int64 { return adapter.Draw() << 32 }

func replaceGenerator() { (*lockedRandom)(libraryRandom).generator = rand.New(seedSource{}) }

// A storage starts with all nodes as voters, and needs no log entries for that.
type storage struct {
	*raft.MemoryStorage
	voters []uint64
}

func (s storage) InitialState() (pb.HardState, pb.ConfState, error) {
	state, _, err := s.MemoryStorage.InitialState()
	return state, pb.ConfState{Voters: s.voters}, err
}

func newStorage(voters []uint64, state adapter.HardState, entries []adapter.Entry) storage {
	s := storage{raft.NewMemoryStorage(), voters}
	var stored []pb.Entry
	for _, e := range entries {
		stored = append(stored, pb.Entry{Term: e.Term, Index: e.Index})
	}
	adapter.Check(s.Append(stored))
	adapter.Check(s.SetHardState(pb.HardState{Term: state.Term, Vote: state.Vote, Commit: state.Commit}))
	return s
}

func convertState(state pb.HardState) adapter.HardState {
	return adapter.HardState{Term: state.Term, Vote: state.Vote, Commit: state.Commit}
}

type node struct {
	*raft.RawNode
	storage storage
}

func start(c adapter.Config) adapter.RawNode {
	s := newStorage(c.Voters, c.State, c.Entries)
	raw, err := raft.NewRawNode(&raft.Config{
		ID: c.ID, ElectionTick: c.ElectionTick, HeartbeatTick: 1, Storage: s, Logger: adapter.QuietLogger{},
		MaxSizePerMsg: c.MaxSizePerMsg, MaxInflightMsgs: c.MaxInflightMsgs, PreVote: c.PreVote, CheckQuorum: c.CheckQuorum,
	})
	adapter.Check(err)
	return node{raw, s}
}

func (n node) Receive(payload []byte) error {
	var m pb.Message
	adapter.Check(m.Unmarshal(payload))
	return n.Step(m)
}

func (n node) TakeReady() (next adapter.Update) {
	ready := n.Ready()
	if !raft.IsEmptyHardState(ready.HardState) {
		state := convertState(ready.HardState)
		next.State = &state
	}
	adapter.Check(n.storage.Append(ready.Entries))
	for _, e := range ready.Entries {
		next.Entries = append(next.Entries, adapter.Entry{Term: e.Term, Index: e.Index})
	}
	for _, m := range ready.Messages {
		payload, err := m.Marshal()
		adapter.Check(err)
		next.Messages = append(next.Messages, adapter.Message{
			Kind: m.Type.String(), To: m.To, Term: m.Term, Index: m.Index, LogTerm: m.LogTerm,
			Commit: m.Commit, NEntries: len(m.Entries), Reject: m.Reject, Payload: payload,
		})
	}
	for _, state := range ready.ReadStates {
		next.Reads = append(next.Reads, adapter.ReadState{Index: state.Index, Context: state.RequestCtx})
	}
	n.Advance(ready)
	return next
}

// This is the layout of the reads for which a leader awaits a quorum.
type readOnly struct {
	option           raft.ReadOnlyOption
	pendingReadIndex map[string]*struct {
		req   pb.Message
		index uint64
		acks  map[uint64]bool
	}
	readIndexQueue []string
}

var (
	nodeTracker  = adapter.PrivateField[raft.RawNode, tracker.ProgressTracker]("prs")
	elapsedTicks = adapter.PrivateField[raft.RawNode, int]("electionElapsed")
	drawnTimeout = adapter.PrivateField[raft.RawNode, int]("randomizedElectionTimeout")
	heldReads    = adapter.PrivateField[raft.RawNode, *readOnly]("readOnly")
	earlyReads   = adapter.PrivateField[raft.RawNode, []pb.Message]("pendingReadIndexMessages")
)

func (n node) Inspect() adapter.Status {
	status := n.BasicStatus()
	return adapter.Status{
		HardState: convertState(status.HardState), Role: status.RaftState.String(),
		Lead: status.Lead, LeadTransferee: status.LeadTransferee,
		ElapsedTicks: *elapsedTicks(n.RawNode), DrawnTimeout: *drawnTimeout(n.RawNode),
		Votes: nodeTracker(n.RawNode).Votes, Progress: n.progress, Reads: n.describeReads(),
	}
}

// describeReads includes the reads that came before a leader's first commit, which the library keeps after a step-down.
func (n node) describeReads() (text string) {
	for _, m := range *earlyReads(n.RawNode) {
		text += fmt.Sprintf("early %s %d ", m.Entries[0].Data, m.From)
	}
	held := *heldReads(n.RawNode)
	for _, context := range held.readIndexQueue {
		read := held.pendingReadIndex[context]
		text += fmt.Sprintf("held %s %d %d %v ", context, read.req.From, read.index, read.acks)
	}
	return text
}

func (n node) progress(id uint64) adapter.Progress {
	p := nodeTracker(n.RawNode).Progress[id]
	return adapter.Progress{
		Match: p.Match, Next: p.Next, State: uint64(p.State), RecentActive: p.RecentActive,
		FlowControl: []uint64{adapter.Bit(p.ProbeSent)},
	}
}
