// SPDX-License-Identifier: GPL-3.0-or-later

// Connects etcd-raft.go to version 3.7 of the library.
package main

import (
	"crypto/rand"
	"math/big"
	"reflect"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"
	"google.golang.org/protobuf/proto"
)

type (
	basicStatus     = raft.BasicStatus
	config          = raft.Config
	defaultLogger   = raft.DefaultLogger
	progressTracker = tracker.ProgressTracker
	rawNode         = raft.RawNode
)

var newRawNode = raft.NewRawNode

const trackerField = "trk"

func flowControl(progress *tracker.Progress) []uint64 {
	return []uint64{bit(progress.MsgAppFlowPaused), reflect.ValueOf(progress).Elem().FieldByName("sentCommit").Uint()}
}

// The library draws its election timeouts with rand.Int, which reads a big-endian number from rand.Reader.
type seedReader struct{}

func (seedReader) Read(bytes []byte) (int, error) {
	return len(big.NewInt(draw()).FillBytes(bytes)), nil
}

func replaceGenerator() { rand.Reader = seedReader{} }

// A storage starts with all nodes as voters, and needs no log entries for that.
type storage struct {
	*raft.MemoryStorage
	voters []uint64
}

func (s storage) InitialState() (*pb.HardState, *pb.ConfState, error) {
	state, _, err := s.MemoryStorage.InitialState()
	return state, &pb.ConfState{Voters: s.voters}, err
}

func newStorage(voters []uint64, state hardState, entries []entry) storage {
	s := storage{raft.NewMemoryStorage(), voters}
	var stored []*pb.Entry
	for _, e := range entries {
		stored = append(stored, &pb.Entry{Term: &e.term, Index: &e.index})
	}
	check(s.Append(stored))
	check(s.SetHardState(&pb.HardState{Term: &state.term, Vote: &state.vote, Commit: &state.commit}))
	return s
}

func convertState(state *pb.HardState) hardState {
	return hardState{state.GetTerm(), state.GetVote(), state.GetCommit()}
}

func decode(payload []byte) *pb.Message {
	m := &pb.Message{}
	check(proto.Unmarshal(payload, m))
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
		next.entries = append(next.entries, entry{e.GetTerm(), e.GetIndex()})
	}
	for _, m := range ready.Messages {
		payload, err := proto.Marshal(m)
		check(err)
		next.messages = append(next.messages, message{m.GetType().String(), m.GetTo(), m.GetTerm(), m.GetIndex(),
			m.GetLogTerm(), m.GetCommit(), len(m.GetEntries()), m.GetReject(), payload})
	}
	raw.Advance(ready)
	return next
}
