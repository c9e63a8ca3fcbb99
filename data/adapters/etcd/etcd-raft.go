// SPDX-License-Identifier: GPL-3.0-or-later

// Runs etcd's Raft library, version 3.4, as a stateful program behind Elector's pipe. On Debian 12:
//
//	sudo apt install golang-go golang-etcd-server-dev
//	GO111MODULE=off GOPATH=/usr/share/gocode go build etcd-raft.go
//	elector-cli fuzz --algorithm='exec:./etcd-raft -pre-vote -check-quorum'
//
// Each instance is one RawNode with its storage in memory. The library is used unchanged. The adapter reaches behind its
// API in two places: it replaces the random number generator, and it reads private fields for the fingerprint.
package main

import (
	"bufio"
	"encoding/json"
	"flag"
	"fmt"
	"log"
	"math"
	"math/rand"
	"os"
	"reflect"
	"strconv"
	"sync"
	"unsafe"

	"go.etcd.io/etcd/raft"
	pb "go.etcd.io/etcd/raft/raftpb"
	"go.etcd.io/etcd/raft/tracker"
)

var (
	preVote     = flag.Bool("pre-vote", false, "ask for pre-votes before starting a term")
	checkQuorum = flag.Bool("check-quorum", false, "step down without a quorum, and ignore candidates while a leader is heard")
	oneEntry    = flag.Bool("one-entry", false, "send one entry per message, as if each filled the limit on its size")
)

// The names are those of Elector's own Raft, which lacks separate heartbeats.
var messageNames = map[pb.MessageType]string{
	pb.MsgPreVote: "PRE-VOTE", pb.MsgPreVoteResp: "PRE-VOTE-REPLY", pb.MsgVote: "VOTE", pb.MsgVoteResp: "VOTE-REPLY",
	pb.MsgApp: "APPEND", pb.MsgAppResp: "APPEND-REPLY", pb.MsgTimeoutNow: "TIMEOUT-NOW",
	pb.MsgHeartbeat: "HEARTBEAT", pb.MsgHeartbeatResp: "HEARTBEAT-REPLY",
}

// The defaults of an etcd server: a timeout of 10 to 19 ticks, of which the first has already begun.
var defaults = parameters{Heartbeat: 0.1, ElectionTimeout: [2]float64{0.9, 1.9}}

func describe() any {
	type object = map[string]any
	basedOn := "raft"
	if *preVote {
		basedOn += " pre-vote"
	}
	if *checkQuorum {
		basedOn += " check-quorum leader-stickiness"
	}
	return object{
		"type": "hello", "version": 1, "stateful": true, "name": "etcd-raft", "based_on": basedOn,
		"messages": []string{"PRE-VOTE", "PRE-VOTE-REPLY", "VOTE", "VOTE-REPLY", "APPEND", "APPEND-REPLY",
			"TIMEOUT-NOW", "HEARTBEAT", "HEARTBEAT-REPLY"},
		"meanings":         object{"HEARTBEAT-REPLY": "acknowledgment"},
		"routine_messages": []string{"HEARTBEAT-REPLY"},
		"timers":           []string{"tick"},
		"events":           []string{"election", "write", "transfer"},
		"shows":            []string{"term", "vote", "log"},
		"persists":         []string{"term", "vote", "log"},
		"loads":            []string{"log"},
		"parameters": []object{
			{"name": "heartbeat", "value": defaults.Heartbeat, "comment": "the length of a tick"},
			{"name": "election-timeout", "value": defaults.ElectionTimeout,
				"comment": "from n − 1 to 2n − 1 ticks, where n is the library's ElectionTick"},
		},
	}
}

// --- The pipe ---

type parameters struct {
	Heartbeat       float64
	ElectionTimeout [2]float64 `json:"election-timeout"`
}

// A disk has what an etcd server writes to its write-ahead log. Entries carry no data, so their terms describe them.
type disk struct {
	Term   uint64      `json:"term"`
	Vote   uint64      `json:"vote"`
	Commit uint64      `json:"commit"`
	Log    [][2]uint64 `json:"log"` // runs of [term, count]
}

type request struct {
	Type       string
	Instance   int
	ID         uint64
	Ring       []uint64
	Disk       disk
	Parameters parameters
	Seed       int64
	Replay     bool
	Event      struct {
		Kind     string
		To       uint64
		Payload  []byte
		Term     uint64
		LogTerms [][2]uint64 `json:"log_terms"`
	}
}

type send struct {
	To     uint64 `json:"to"`
	Name   string `json:"name"`
	Fields struct {
		Term    uint64 `json:"term"`
		Granted *bool  `json:"granted,omitempty"`
		Success *bool  `json:"success,omitempty"`
	} `json:"fields"`
	Payload []byte `json:"payload"`
}

type timer struct {
	Name    string     `json:"name"`
	Seconds [2]float64 `json:"seconds"`
}

type reply struct {
	Leader      *uint64           `json:"leader"`
	Candidate   any               `json:"candidate,omitempty"`
	Term        uint64            `json:"term"`
	Vote        *uint64           `json:"vote,omitempty"`
	LogTerms    [][2]uint64       `json:"log_terms"`
	Commit      uint64            `json:"commit"`
	NextIndex   map[uint64]uint64 `json:"next_index,omitempty"`
	Disk        *disk             `json:"disk,omitempty"`
	Send        []send            `json:"send,omitempty"`
	Timers      []timer           `json:"timers,omitempty"`
	SeedUsed    bool              `json:"seed_used"`
	Fingerprint string            `json:"fingerprint,omitempty"`
}

func main() {
	flag.Parse()
	(*lockedRandom)(libraryRandom).generator = rand.New(&seed)
	input, output := bufio.NewReaderSize(os.Stdin, 1<<16), bufio.NewWriterSize(os.Stdout, 1<<16)
	replies := json.NewEncoder(output)
	nodes := map[int]*node{}
	for {
		if input.Buffered() == 0 {
			check(output.Flush())
		}
		line, err := input.ReadBytes('\n')
		if err != nil {
			return
		}
		r := request{Parameters: defaults}
		check(json.Unmarshal(line, &r))
		switch r.Type {
		case "hello":
			check(replies.Encode(describe()))
		case "open":
			nodes[r.Instance] = &node{id: r.ID, ring: r.Ring, disk: r.Disk, parameters: r.Parameters}
		case "step":
			check(replies.Encode(nodes[r.Instance].answer(&r)))
		case "close":
			delete(nodes, r.Instance)
		}
	}
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

// --- Randomness ---

// The library draws its election timeouts from a private generator, which it seeds from the clock.
//
//go:linkname libraryRandom go.etcd.io/etcd/raft.globalRand
var libraryRandom unsafe.Pointer

// This is the layout of that generator.
type lockedRandom struct {
	mutex     sync.Mutex
	generator *rand.Rand
}

// A seedSource returns the seed of the step for every draw. Only the last timeout that a step draws has any effect.
type seedSource struct {
	value  int64
	isUsed bool
}

var seed seedSource

func (s *seedSource) Seed(value int64) { *s = seedSource{value: value} }

// Int63 stays in the lower half of its range, from which Intn never draws again.
func (s *seedSource) Int63() int64 {
	s.isUsed = true
	return s.value % (1 << 30) << 32
}

// --- A node ---

// Elector has a node 0, which to the library means no node.
func toLibrary(id uint64) uint64 { return id + 1 }

func fromLibrary(id uint64) *uint64 {
	if id == raft.None {
		return nil
	}
	id--
	return &id
}

// A storage starts with all nodes as voters, and needs no log entries for that.
type storage struct {
	*raft.MemoryStorage
	voters []uint64
}

func (s storage) InitialState() (pb.HardState, pb.ConfState, error) {
	state, _, err := s.MemoryStorage.InitialState()
	return state, pb.ConfState{Voters: s.voters}, err
}

// A quietLogger leaves only errors and panics to the library's logger.
type quietLogger struct{ raft.Logger }

func (quietLogger) Debug(...any)            {}
func (quietLogger) Debugf(string, ...any)   {}
func (quietLogger) Info(...any)             {}
func (quietLogger) Infof(string, ...any)    {}
func (quietLogger) Warning(...any)          {}
func (quietLogger) Warningf(string, ...any) {}
func (quietLogger) Panicf(format string, values ...any) {
	panic(fmt.Sprintf(format, values...))
}

var logger = quietLogger{&raft.DefaultLogger{Logger: log.New(os.Stderr, "", 0)}}

type node struct {
	id         uint64
	ring       []uint64
	disk       disk
	parameters parameters
	storage    storage
	raw        *raft.RawNode // nil before the node has started
}

func (n *node) start() {
	tick, timeout := n.parameters.Heartbeat, n.parameters.ElectionTimeout
	ticks := math.Round((timeout[1] - timeout[0]) / tick)
	if math.Abs(timeout[0]-(ticks-1)*tick) > 1e-6 || math.Abs(timeout[1]-(2*ticks-1)*tick) > 1e-6 {
		panic("election-timeout must range from n − 1 to 2n − 1 heartbeats, like 900ms..1900ms")
	}
	n.storage = storage{MemoryStorage: raft.NewMemoryStorage()}
	for _, id := range n.ring {
		n.storage.voters = append(n.storage.voters, toLibrary(id))
	}
	var entries []pb.Entry
	for _, run := range n.disk.Log {
		for i := uint64(0); i < run[1]; i++ {
			entries = append(entries, pb.Entry{Term: run[0], Index: uint64(len(entries) + 1)})
		}
	}
	check(n.storage.Append(entries))
	check(n.storage.SetHardState(pb.HardState{Term: n.disk.Term, Vote: n.disk.Vote, Commit: n.disk.Commit}))
	messageSize := uint64(1 << 20)
	if *oneEntry {
		messageSize = 0
	}

	// Without a limit on messages in flight, the fingerprint can leave out which ones are.
	raw, err := raft.NewRawNode(&raft.Config{
		ID: toLibrary(n.id), ElectionTick: int(ticks), HeartbeatTick: 1, Storage: n.storage, Logger: logger,
		MaxSizePerMsg: messageSize, MaxInflightMsgs: math.MaxInt32, PreVote: *preVote, CheckQuorum: *checkQuorum,
	})
	check(err)
	n.raw = raw
}

// answer turns a panic of the library into an error of this node.
func (n *node) answer(r *request) (result any) {
	defer func() {
		if cause := recover(); cause != nil {
			result = map[string]any{"error": map[string]string{"text": fmt.Sprint("panic: ", cause)}}
		}
	}()
	if r.Event.Kind == "load" {
		n.disk = disk{Term: r.Event.Term, Log: r.Event.LogTerms}
		return &reply{Term: n.disk.Term, LogTerms: n.disk.Log, Disk: &n.disk}
	}
	seed.Seed(r.Seed)
	answer := &reply{}
	n.handle(r, answer)
	messages := n.advance(answer)
	if r.Replay {
		return struct{}{}
	}
	n.report(messages, answer)
	return answer
}

// handle ignores the errors with which the library drops a proposal or a message.
func (n *node) handle(r *request, answer *reply) {
	tick := n.parameters.Heartbeat
	if n.raw == nil {
		n.start()
		answer.Timers = []timer{{"tick", [2]float64{0, tick}}} // The clocks of real servers are not in phase.
	}
	switch r.Event.Kind {
	case "timer":
		n.raw.Tick()
		answer.Timers = []timer{{"tick", [2]float64{tick, tick}}}
	case "message":
		var message pb.Message
		check(message.Unmarshal(r.Event.Payload))
		_ = n.raw.Step(message)
	case "election":
		_ = n.raw.Campaign()
	case "write":
		_ = n.raw.Propose(nil)
	case "transfer":
		n.raw.TransferLeader(toLibrary(r.Event.To))
	}
}

// advance persists what the library asks for, and returns the messages to send afterwards.
func (n *node) advance(answer *reply) (messages []pb.Message) {
	for n.raw.HasReady() {
		ready := n.raw.Ready()
		if state := ready.HardState; !raft.IsEmptyHardState(state) {
			n.disk.Term, n.disk.Vote, n.disk.Commit = state.Term, state.Vote, state.Commit
			answer.Disk = &n.disk
		}
		if len(ready.Entries) > 0 {
			check(n.storage.Append(ready.Entries))
			n.disk.Log = appendRuns(n.disk.Log, ready.Entries)
			answer.Disk = &n.disk
		}
		messages = append(messages, ready.Messages...)
		n.raw.Advance(ready)
	}
	return messages
}

// appendRuns cuts a log off before the first of the entries, and appends them.
func appendRuns(old [][2]uint64, entries []pb.Entry) (runs [][2]uint64) {
	for left, i := entries[0].Index-1, 0; left > 0; i++ {
		run := old[i]
		if run[1] > left {
			run[1] = left
		}
		runs, left = append(runs, run), left-run[1]
	}
	for _, entry := range entries {
		if len(runs) == 0 || runs[len(runs)-1][0] != entry.Term {
			runs = append(runs, [2]uint64{entry.Term, 0})
		}
		runs[len(runs)-1][1]++
	}
	return runs
}

func (n *node) report(messages []pb.Message, answer *reply) {
	status := n.raw.BasicStatus()
	answer.Leader, answer.Vote = fromLibrary(status.Lead), fromLibrary(status.Vote)
	answer.Term, answer.Commit, answer.SeedUsed = status.Term, status.Commit, seed.isUsed
	answer.LogTerms = append([][2]uint64{}, n.disk.Log...)
	switch status.RaftState {
	case raft.StateCandidate:
		answer.Candidate = true
	case raft.StatePreCandidate:
		answer.Candidate = "pre"
	case raft.StateLeader:
		answer.NextIndex = map[uint64]uint64{}
		for id, progress := range n.tracker().Progress {
			answer.NextIndex[*fromLibrary(id)] = progress.Next
		}
	}
	for _, message := range messages {
		payload, err := message.Marshal()
		check(err)
		item, agrees := send{To: *fromLibrary(message.To), Name: messageNames[message.Type], Payload: payload}, !message.Reject
		item.Fields.Term = message.Term
		switch message.Type {
		case pb.MsgVoteResp, pb.MsgPreVoteResp:
			item.Fields.Granted = &agrees
		case pb.MsgAppResp:
			item.Fields.Success = &agrees
		}
		answer.Send = append(answer.Send, item)
	}
	answer.Fingerprint = n.fingerprint(status)
}

// --- The fingerprint ---

// privateField returns a function that finds a field of the state machine behind a RawNode.
func privateField[T any](name string) func(*raft.RawNode) *T {
	machine, _ := reflect.TypeOf(raft.RawNode{}).FieldByName("raft")
	field, _ := machine.Type.Elem().FieldByName(name)
	if field.Type != reflect.TypeOf(new(T)).Elem() {
		panic("this version of the library has no field " + name)
	}
	return func(raw *raft.RawNode) *T {
		return (*T)(unsafe.Add(*(*unsafe.Pointer)(unsafe.Add(unsafe.Pointer(raw), machine.Offset)), field.Offset))
	}
}

var (
	progressTracker = privateField[tracker.ProgressTracker]("prs")
	elapsedTicks    = privateField[int]("electionElapsed")
	drawnTimeout    = privateField[int]("randomizedElectionTimeout")
)

func (n *node) tracker() *tracker.ProgressTracker { return progressTracker(n.raw) }

// fingerprint lists all that can influence the node's future besides its disk, which Elector compares itself.
func (n *node) fingerprint(status raft.BasicStatus) string {
	var text []byte
	add := func(values ...uint64) {
		for _, value := range values {
			text = append(strconv.AppendUint(text, value, 10), ' ')
		}
	}
	bit := func(value bool) uint64 {
		if value {
			return 1
		}
		return 0
	}

	leads := status.RaftState == raft.StateLeader
	add(uint64(status.RaftState), status.Lead, status.LeadTransferee)
	if !leads {
		add(uint64(*elapsedTicks(n.raw)), uint64(*drawnTimeout(n.raw)))
	} else if *checkQuorum || status.LeadTransferee != raft.None {
		add(uint64(*elapsedTicks(n.raw)))
	}
	for _, id := range n.storage.voters {
		if progress := n.tracker().Progress[id]; leads {
			add(progress.Match, progress.Next, uint64(progress.State), bit(progress.ProbeSent),
				bit(progress.RecentActive && *checkQuorum))
		} else if status.RaftState != raft.StateFollower {
			granted, hasAnswered := n.tracker().Votes[id]
			add(bit(hasAnswered), bit(granted))
		}
	}
	return string(text)
}
