// SPDX-License-Identifier: GPL-3.0-or-later

//go:build ignore

// Connects etcd-raft.go to version 3.4 of the library. This file is built only if the command line names it.
package main

import (
	"math/rand"
	"sync"
	"unsafe"

	"go.etcd.io/etcd/raft"
	pb "go.etcd.io/etcd/raft/raftpb"
	"go.etcd.io/etcd/raft/tracker"
)

type (
	basicStatus     = raft.BasicStatus
	config          = raft.Config
	defaultLogger   = raft.DefaultLogger
	progressTracker = tracker.ProgressTracker
	rawNode         = raft.RawNode
)

var newRawNode = raft.NewRawNode

const trackerField = "prs"

func flowControl(progress *tracker.Progress) []uint64 { return []uint64{bit(progress.ProbeSent)} }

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
func (seedSource) Int63() int64 { return draw() << 32 }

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

func newStorage(voters []uint64, state hardState, entries []entry) storage {
	s := storage{raft.NewMemoryStorage(), voters}
	var stored []pb.Entry
	for _, e := range entries {
		stored = append(stored, pb.Entry{Term: e.term, Index: e.index})
	}
	check(s.Append(stored))
	check(s.SetHardState(pb.HardState{Term: state.term, Vote: state.vote, Commit: state.commit}))
	return s
}

func convertState(state pb.HardState) hardState {
	return hardState{state.Term, state.Vote, state.Commit}
}

func decode(payload []byte) (m pb.Message) {
	check(m.Unmarshal(payload))
	return m
}

func takeReady(raw *rawNode, s storage) (next update) {
	ready := raw.Ready()
	if !raft.IsEmptyHardState(ready.HardState) {
		state := convertState(ready.HardState)
		next.state = &state
	}
	check(s.Append(ready.Entries))
	for _, e := range ready.Entries {
		next.entries = append(next.entries, entry{e.Term, e.Index})
	}
	for _, m := range ready.Messages {
		payload, err := m.Marshal()
		check(err)
		next.messages = append(next.messages,
			message{m.Type.String(), m.To, m.Term, m.Index, m.LogTerm, m.Commit, len(m.Entries), m.Reject, payload})
	}
	raw.Advance(ready)
	return next
}
