// SPDX-License-Identifier: GPL-3.0-or-later

// Runs etcd's Raft library as a stateful program behind Elector's pipe. A second file has what depends on the library's
// version. In a copy of this folder, for go.etcd.io/raft/v3 as go.mod names it:
//
//	go build -o etcd-raft .
//	elector-cli fuzz --algorithm='exec:./etcd-raft -pre-vote -check-quorum'
//
// Or for the version of Debian 12:
//
//	sudo apt install golang-go golang-etcd-server-dev
//	GO111MODULE=off GOPATH=/usr/share/gocode go build etcd-raft.go v3.4.go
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
	"os"
	"reflect"
	"strconv"
	"unsafe"
)

var (
	preVote     = flag.Bool("pre-vote", false, "ask for pre-votes before starting a term")
	checkQuorum = flag.Bool("check-quorum", false, "step down without a quorum, and ignore candidates while a leader is heard")
	oneEntry    = flag.Bool("one-entry", false, "send one entry per message, as if each filled the limit on its size")
)

// The names are those of Elector's own Raft, which lacks separate heartbeats.
var messageNames = map[string]string{
	"MsgPreVote": "PRE-VOTE", "MsgPreVoteResp": "PRE-VOTE-REPLY", "MsgVote": "VOTE", "MsgVoteResp": "VOTE-REPLY",
	"MsgApp": "APPEND", "MsgAppResp": "APPEND-REPLY", "MsgTimeoutNow": "TIMEOUT-NOW",
	"MsgHeartbeat": "HEARTBEAT", "MsgHeartbeatResp": "HEARTBEAT-REPLY",
}

type object = map[string]any

// The defaults of an etcd server: a timeout of 10 to 19 ticks, of which the first has already begun.
var defaults = parameters{Heartbeat: 0.1, ElectionTimeout: [2]float64{0.9, 1.9}}

func describe() any {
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
	To      uint64 `json:"to"`
	Name    string `json:"name"`
	Fields  object `json:"fields"`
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
	replaceGenerator()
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

// --- The library's data, in a form that is the same for all versions ---

type hardState struct{ term, vote, commit uint64 }

type entry struct{ term, index uint64 }

type message struct {
	kind                             string
	to, term, index, logTerm, commit uint64
	nEntries                         int
	reject                           bool
	payload                          []byte
}

// An update is what a Ready asks for: to persist the state, if it is not nil, and the entries, and then to send.
type update struct {
	state    *hardState
	entries  []entry
	messages []message
}

// --- Randomness ---

// The library's only random number is the part of an election timeout that exceeds ElectionTick. Every draw in a step
// has the same result, because only the last one has any effect.
var seed struct {
	value  int64
	limit  int64 // ElectionTick
	isUsed bool
}

func draw() int64 {
	seed.isUsed = true
	return seed.value % (1 << 30) % seed.limit
}

// --- A node ---

// Elector has a node 0, which to the library means no node.
func toLibrary(id uint64) uint64 { return id + 1 }

func fromLibrary(id uint64) *uint64 {
	if id == 0 {
		return nil
	}
	id--
	return &id
}

// A quietLogger leaves only errors and panics to the library's logger.
type quietLogger struct{ *defaultLogger }

func (quietLogger) Debug(...any)            {}
func (quietLogger) Debugf(string, ...any)   {}
func (quietLogger) Info(...any)             {}
func (quietLogger) Infof(string, ...any)    {}
func (quietLogger) Warning(...any)          {}
func (quietLogger) Warningf(string, ...any) {}
func (quietLogger) Panicf(format string, values ...any) {
	panic(fmt.Sprintf(format, values...))
}

var logger = quietLogger{&defaultLogger{Logger: log.New(os.Stderr, "", 0)}}

type node struct {
	id         uint64
	ring       []uint64
	disk       disk
	parameters parameters
	storage    storage
	raw        *rawNode // nil before the node has started
}

func (n *node) electionTicks() int {
	tick, timeout := n.parameters.Heartbeat, n.parameters.ElectionTimeout
	ticks := math.Round((timeout[1] - timeout[0]) / tick)
	if math.Abs(timeout[0]-(ticks-1)*tick) > 1e-6 || math.Abs(timeout[1]-(2*ticks-1)*tick) > 1e-6 {
		panic("election-timeout must range from n − 1 to 2n − 1 heartbeats, like 900ms..1900ms")
	}
	return int(ticks)
}

func (n *node) start() {
	var voters []uint64
	for _, id := range n.ring {
		voters = append(voters, toLibrary(id))
	}
	var entries []entry
	for _, run := range n.disk.Log {
		for i := uint64(0); i < run[1]; i++ {
			entries = append(entries, entry{term: run[0], index: uint64(len(entries) + 1)})
		}
	}
	n.storage = newStorage(voters, hardState{n.disk.Term, n.disk.Vote, n.disk.Commit}, entries)
	messageSize := uint64(1 << 20)
	if *oneEntry {
		messageSize = 0
	}

	// Without a limit on messages in flight, the fingerprint can leave out which ones are.
	raw, err := newRawNode(&config{
		ID: toLibrary(n.id), ElectionTick: n.electionTicks(), HeartbeatTick: 1, Storage: n.storage, Logger: logger,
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
	seed.value, seed.limit, seed.isUsed = r.Seed, int64(n.electionTicks()), false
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
		_ = n.raw.Step(decode(r.Event.Payload))
	case "election":
		_ = n.raw.Campaign()
	case "write":
		_ = n.raw.Propose(nil)
	case "transfer":
		n.raw.TransferLeader(toLibrary(r.Event.To))
	}
}

// advance persists what the library asks for, and returns the messages to send afterwards.
func (n *node) advance(answer *reply) (messages []message) {
	for n.raw.HasReady() {
		next := takeReady(n.raw, n.storage)
		if next.state != nil {
			n.disk.Term, n.disk.Vote, n.disk.Commit = next.state.term, next.state.vote, next.state.commit
			answer.Disk = &n.disk
		}
		if len(next.entries) > 0 {
			n.disk.Log = appendRuns(n.disk.Log, next.entries)
			answer.Disk = &n.disk
		}
		messages = append(messages, next.messages...)
	}
	return messages
}

// appendRuns cuts a log off before the first of the entries, and appends them.
func appendRuns(old [][2]uint64, entries []entry) (runs [][2]uint64) {
	for left, i := entries[0].index-1, 0; left > 0; i++ {
		run := old[i]
		if run[1] > left {
			run[1] = left
		}
		runs, left = append(runs, run), left-run[1]
	}
	for _, entry := range entries {
		if len(runs) == 0 || runs[len(runs)-1][0] != entry.term {
			runs = append(runs, [2]uint64{entry.term, 0})
		}
		runs[len(runs)-1][1]++
	}
	return runs
}

// fields returns what Elector shows of a message.
func (m *message) fields() object {
	fields := object{"term": m.term}
	switch m.kind {
	case "MsgVote", "MsgPreVote":
		fields["last_index"], fields["last_term"] = m.index, m.logTerm
	case "MsgVoteResp", "MsgPreVoteResp":
		fields["granted"] = !m.reject
	case "MsgApp":
		fields["prev_index"], fields["prev_term"] = m.index, m.logTerm
		fields["entries"], fields["commit"] = m.nEntries, m.commit
	case "MsgAppResp":
		if fields["success"] = !m.reject; !m.reject {
			fields["index"] = m.index
		}
	case "MsgHeartbeat":
		fields["commit"] = m.commit
	}
	return fields
}

func (n *node) report(messages []message, answer *reply) {
	status := n.raw.BasicStatus()
	state := convertState(status.HardState)
	answer.Leader, answer.Vote = fromLibrary(status.Lead), fromLibrary(state.vote)
	answer.Term, answer.Commit, answer.SeedUsed = state.term, state.commit, seed.isUsed
	answer.LogTerms = append([][2]uint64{}, n.disk.Log...)
	switch status.RaftState.String() {
	case "StateCandidate":
		answer.Candidate = true
	case "StatePreCandidate":
		answer.Candidate = "pre"
	case "StateLeader":
		answer.NextIndex = map[uint64]uint64{}
		for id, progress := range n.tracker().Progress {
			answer.NextIndex[*fromLibrary(id)] = progress.Next
		}
	}
	for _, m := range messages {
		answer.Send = append(answer.Send, send{*fromLibrary(m.to), messageNames[m.kind], m.fields(), m.payload})
	}
	answer.Fingerprint = n.fingerprint(status)
}

// --- The fingerprint ---

// privateField returns a function that finds a field of the state machine behind a RawNode.
func privateField[T any](name string) func(*rawNode) *T {
	machine, _ := reflect.TypeOf(rawNode{}).FieldByName("raft")
	field, _ := machine.Type.Elem().FieldByName(name)
	if field.Type != reflect.TypeOf(new(T)).Elem() {
		panic("this version of the library has no field " + name)
	}
	return func(raw *rawNode) *T {
		return (*T)(unsafe.Add(*(*unsafe.Pointer)(unsafe.Add(unsafe.Pointer(raw), machine.Offset)), field.Offset))
	}
}

var (
	nodeTracker  = privateField[progressTracker](trackerField)
	elapsedTicks = privateField[int]("electionElapsed")
	drawnTimeout = privateField[int]("randomizedElectionTimeout")
)

func (n *node) tracker() *progressTracker { return nodeTracker(n.raw) }

func bit(value bool) uint64 {
	if value {
		return 1
	}
	return 0
}

// fingerprint lists all that can influence the node's future besides its disk, which Elector compares itself.
func (n *node) fingerprint(status basicStatus) string {
	var text []byte
	add := func(values ...uint64) {
		for _, value := range values {
			text = append(strconv.AppendUint(text, value, 10), ' ')
		}
	}

	leads := status.RaftState.String() == "StateLeader"
	add(uint64(status.RaftState), status.Lead, status.LeadTransferee)
	if !leads {
		add(uint64(*elapsedTicks(n.raw)), uint64(*drawnTimeout(n.raw)))
	} else if *checkQuorum || status.LeadTransferee != 0 {
		add(uint64(*elapsedTicks(n.raw)))
	}
	for _, id := range n.storage.voters {
		if progress := n.tracker().Progress[id]; leads {
			add(progress.Match, progress.Next, uint64(progress.State), bit(progress.RecentActive && *checkQuorum))
			add(flowControl(progress)...)
		} else if status.RaftState.String() != "StateFollower" {
			granted, hasAnswered := n.tracker().Votes[id]
			add(bit(hasAnswered), bit(granted))
		}
	}
	return string(text)
}
