// SPDX-License-Identifier: GPL-3.0-or-later

// Runs version 3.7 of etcd's Raft library behind Elector's pipe. In a copy of this folder:
//
//	go build -o etcd-raft .
//	elector-cli fuzz --algorithm='exec:./etcd-raft -pre-vote -check-quorum'
package main

import (
	"crypto/rand"
	"fmt"
	"math"
	"math/big"
	"reflect"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"
	"google.golang.org/protobuf/proto"

	"etcd-raft/adapter"
)

func main() {
	replaceGenerator()
	adapter.Run(start)
}

// The library draws its election timeouts with rand.Int, which reads a big-endian number from rand.Reader.
type seedReader struct{}

func (seedReader) Read(bytes []byte) (int, error) {
	return len(big.NewInt(adapter.Draw()).FillBytes(bytes)), nil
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

func newStorage(voters []uint64, state adapter.HardState, entries []adapter.Entry) storage {
	s := storage{raft.NewMemoryStorage(), voters}
	var stored []*pb.Entry
	for _, e := range entries {
		stored = append(stored, &pb.Entry{Term: &e.Term, Index: &e.Index})
	}
	adapter.Check(s.Append(stored))
	adapter.Check(s.SetHardState(&pb.HardState{Term: &state.Term, Vote: &state.Vote, Commit: &state.Commit}))
	return s
}

func convertState(state *pb.HardState) adapter.HardState {
	return adapter.HardState{Term: state.GetTerm(), Vote: state.GetVote(), Commit: state.GetCommit()}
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

		// The default is MaxSizePerMsg, and the library panics if that is 0.
		MaxCommittedSizePerReady: math.MaxUint64,
	})
	adapter.Check(err)
	return node{raw, s}
}

func (n node) Receive(payload []byte) error {
	var m pb.Message
	adapter.Check(proto.Unmarshal(payload, &m))
	return n.Step(&m)
}

func (n node) TakeReady() (next adapter.Update) {
	ready := n.Ready()
	if !raft.IsEmptyHardState(ready.HardState) {
		state := convertState(ready.HardState)
		next.State = &state
	}
	adapter.Check(n.storage.Append(ready.Entries))
	for _, e := range ready.Entries {
		next.Entries = append(next.Entries, adapter.Entry{Term: e.GetTerm(), Index: e.GetIndex()})
	}
	for _, m := range ready.Messages {
		payload, err := proto.Marshal(m)
		adapter.Check(err)
		next.Messages = append(next.Messages, adapter.Message{
			Kind: m.GetType().String(), To: m.GetTo(), Term: m.GetTerm(), Index: m.GetIndex(), LogTerm: m.GetLogTerm(),
			Commit: m.GetCommit(), NEntries: len(m.GetEntries()), Reject: m.GetReject(), Payload: payload,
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
	acks             map[uint64]uint64
	unconfirmedReads []*struct {
		req   *pb.Message
		index uint64
	}
	confirmedReads uint64
}

var (
	nodeTracker  = adapter.PrivateField[raft.RawNode, tracker.ProgressTracker]("trk")
	elapsedTicks = adapter.PrivateField[raft.RawNode, int]("electionElapsed")
	drawnTimeout = adapter.PrivateField[raft.RawNode, int]("randomizedElectionTimeout")
	heldReads    = adapter.PrivateField[raft.RawNode, *readOnly]("readOnly")
	earlyReads   = adapter.PrivateField[raft.RawNode, []*pb.Message]("pendingReadIndexMessages")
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
		text += fmt.Sprintf("early %s %d ", m.GetEntries()[0].GetData(), m.GetFrom())
	}
	held := *heldReads(n.RawNode)
	for _, read := range held.unconfirmedReads {
		text += fmt.Sprintf("held %s %d %d ", read.req.GetEntries()[0].GetData(), read.req.GetFrom(), read.index)
	}
	if len(held.acks) > 0 || held.confirmedReads > 0 {
		text += fmt.Sprintf("confirmed %d %v ", held.confirmedReads, held.acks)
	}
	return text
}

func (n node) progress(id uint64) adapter.Progress {
	p := nodeTracker(n.RawNode).Progress[id]
	return adapter.Progress{
		Match: p.Match, Next: p.Next, State: uint64(p.State), RecentActive: p.RecentActive,
		FlowControl: []uint64{adapter.Bit(p.MsgAppFlowPaused), reflect.ValueOf(p).Elem().FieldByName("sentCommit").Uint()},
	}
}
