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
	n.Advance(ready)
	return next
}

var (
	nodeTracker  = adapter.PrivateField[raft.RawNode, tracker.ProgressTracker]("prs")
	elapsedTicks = adapter.PrivateField[raft.RawNode, int]("electionElapsed")
	drawnTimeout = adapter.PrivateField[raft.RawNode, int]("randomizedElectionTimeout")
)

func (n node) Inspect() adapter.Status {
	status := n.BasicStatus()
	return adapter.Status{
		HardState: convertState(status.HardState), Role: status.RaftState.String(),
		Lead: status.Lead, LeadTransferee: status.LeadTransferee,
		ElapsedTicks: *elapsedTicks(n.RawNode), DrawnTimeout: *drawnTimeout(n.RawNode),
		Votes: nodeTracker(n.RawNode).Votes, Progress: n.progress,
	}
}

func (n node) progress(id uint64) adapter.Progress {
	p := nodeTracker(n.RawNode).Progress[id]
	return adapter.Progress{
		Match: p.Match, Next: p.Next, State: uint64(p.State), RecentActive: p.RecentActive,
		FlowControl: []uint64{adapter.Bit(p.ProbeSent)},
	}
}
