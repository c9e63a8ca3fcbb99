// SPDX-License-Identifier: GPL-3.0-or-later

// Package adapter runs etcd's Raft library as a stateful program behind Elector's pipe. It works with any version of the
// library: the programs in the parent folder connect it to one, and say how to build and run them.
//
// Each instance is one RawNode with its storage in memory. The library is used unchanged. The adapter reaches behind its
// API in two places: it replaces the random number generator, and it reads private fields for the fingerprint.
package adapter

import (
	"bufio"
	"encoding/json"
	"flag"
	"fmt"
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

// The names are those of Elector's own Raft, which lacks separate heartbeats. Its READ-INDEX asks followers to confirm the
// leader, whereas the library's MsgReadIndex asks the leader for an index, and so gets another name.
var messageNames = map[string]string{
	"MsgPreVote": "PRE-VOTE", "MsgPreVoteResp": "PRE-VOTE-REPLY", "MsgVote": "VOTE", "MsgVoteResp": "VOTE-REPLY",
	"MsgApp": "APPEND", "MsgAppResp": "APPEND-REPLY", "MsgTimeoutNow": "TIMEOUT-NOW",
	"MsgHeartbeat": "HEARTBEAT", "MsgHeartbeatResp": "HEARTBEAT-REPLY",
	"MsgReadIndex": "GET-READ-INDEX", "MsgReadIndexResp": "GET-READ-INDEX-REPLY",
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
			"TIMEOUT-NOW", "HEARTBEAT", "HEARTBEAT-REPLY", "GET-READ-INDEX", "GET-READ-INDEX-REPLY"},
		"meanings":         object{"HEARTBEAT-REPLY": "acknowledgment"},
		"routine_messages": []string{"HEARTBEAT-REPLY", "GET-READ-INDEX", "GET-READ-INDEX-REPLY"},
		"timers":           []string{"tick"},
		"events":           []string{"election", "write", "read", "transfer"},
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
		Read     uint64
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

type response struct {
	Read  uint64 `json:"read"`
	Index uint64 `json:"index"`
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
	Responses   []response        `json:"responses,omitempty"`
	SeedUsed    bool              `json:"seed_used"`
	Fingerprint string            `json:"fingerprint,omitempty"`
}

// Run answers requests until the input ends. It calls start whenever a node boots or recovers.
func Run(start func(Config) RawNode) {
	flag.Parse()
	input, output := bufio.NewReaderSize(os.Stdin, 1<<16), bufio.NewWriterSize(os.Stdout, 1<<16)
	replies := json.NewEncoder(output)
	nodes := map[int]*node{}
	for {
		if input.Buffered() == 0 {
			Check(output.Flush())
		}
		line, err := input.ReadBytes('\n')
		if err != nil {
			return
		}
		r := request{Parameters: defaults}
		Check(json.Unmarshal(line, &r))
		switch r.Type {
		case "hello":
			Check(replies.Encode(describe()))
		case "open":
			nodes[r.Instance] = &node{id: r.ID, ring: r.Ring, disk: r.Disk, parameters: r.Parameters, newRawNode: start}
		case "step":
			Check(replies.Encode(nodes[r.Instance].answer(&r)))
		case "close":
			delete(nodes, r.Instance)
		}
	}
}

// Check panics if there is an error.
func Check(err error) {
	if err != nil {
		panic(err)
	}
}

// --- The library, in a form that is the same for all versions ---

// A RawNode is the library's type of that name, together with its storage.
type RawNode interface {
	Tick()
	Campaign() error
	Propose(data []byte) error
	ReadIndex(context []byte)
	TransferLeader(to uint64)
	HasReady() bool

	// Receive decodes a message, and passes it to Step.
	Receive(payload []byte) error
	// TakeReady stores the entries of the next Ready, and advances past it.
	TakeReady() Update
	Inspect() Status
}

// A Config has the settings of a node, and what its storage begins with.
type Config struct {
	ID, MaxSizePerMsg             uint64
	ElectionTick, MaxInflightMsgs int
	PreVote, CheckQuorum          bool
	Voters                        []uint64
	State                         HardState
	Entries                       []Entry
}

type HardState struct{ Term, Vote, Commit uint64 }

type Entry struct{ Term, Index uint64 }

type Message struct {
	Kind                             string
	To, Term, Index, LogTerm, Commit uint64
	NEntries                         int
	Reject                           bool
	Payload                          []byte
}

// A ReadState allows the read with that context to be answered from the first Index entries.
type ReadState struct {
	Index   uint64
	Context []byte
}

// An Update is what a Ready asks for: to persist the state, if it is not nil, and the entries, and then to send.
type Update struct {
	State    *HardState
	Entries  []Entry
	Messages []Message
	Reads    []ReadState
}

// A Progress is what a leader knows about a follower.
type Progress struct {
	Match, Next, State uint64
	RecentActive       bool
	FlowControl        []uint64
}

// A Status is the state of a node, apart from its log.
type Status struct {
	HardState
	Role                       string
	Lead, LeadTransferee       uint64
	ElapsedTicks, DrawnTimeout int
	Votes                      map[uint64]bool
	Progress                   func(id uint64) Progress
	Reads                      string // all that the library keeps about reads; empty if there has been none
}

// --- Randomness ---

// The library's only random number is the part of an election timeout that exceeds ElectionTick. Every draw in a step
// has the same result, because only the last one has any effect.
var seed struct {
	value  int64
	limit  int64 // ElectionTick
	isUsed bool
}

// Draw returns that number for the current step.
func Draw() int64 {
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

// A QuietLogger implements the library's Logger, and prints only errors.
type QuietLogger struct{}

func (QuietLogger) Debug(...any)            {}
func (QuietLogger) Debugf(string, ...any)   {}
func (QuietLogger) Info(...any)             {}
func (QuietLogger) Infof(string, ...any)    {}
func (QuietLogger) Warning(...any)          {}
func (QuietLogger) Warningf(string, ...any) {}
func (QuietLogger) Error(values ...any)     { fmt.Fprintln(os.Stderr, values...) }
func (QuietLogger) Errorf(format string, values ...any) {
	fmt.Fprintf(os.Stderr, format+"\n", values...)
}
func (QuietLogger) Fatal(values ...any)                 { panic(fmt.Sprint(values...)) }
func (QuietLogger) Fatalf(format string, values ...any) { panic(fmt.Sprintf(format, values...)) }
func (QuietLogger) Panic(values ...any)                 { panic(fmt.Sprint(values...)) }
func (QuietLogger) Panicf(format string, values ...any) { panic(fmt.Sprintf(format, values...)) }

type node struct {
	id         uint64
	ring       []uint64
	disk       disk
	parameters parameters
	newRawNode func(Config) RawNode
	raw        RawNode    // nil before the node has started
	waiting    []response // the reads whose index this node has not committed yet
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
	var entries []Entry
	for _, run := range n.disk.Log {
		for i := uint64(0); i < run[1]; i++ {
			entries = append(entries, Entry{Term: run[0], Index: uint64(len(entries) + 1)})
		}
	}
	messageSize := uint64(1 << 20)
	if *oneEntry {
		messageSize = 0
	}

	// Without a limit on messages in flight, the fingerprint can leave out which ones are.
	n.raw = n.newRawNode(Config{
		ID: toLibrary(n.id), ElectionTick: n.electionTicks(), MaxSizePerMsg: messageSize, MaxInflightMsgs: math.MaxInt32,
		PreVote: *preVote, CheckQuorum: *checkQuorum,
		Voters: voters, State: HardState{n.disk.Term, n.disk.Vote, n.disk.Commit}, Entries: entries,
	})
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
	n.answerReads(answer)
	if r.Replay {
		return struct{}{}
	}
	n.report(messages, answer)
	return answer
}

// handle ignores the errors with which the library drops a proposal or a message. A read that the library drops stays
// unanswered, as it does in an etcd server until the client's timeout.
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
		_ = n.raw.Receive(r.Event.Payload)
	case "election":
		_ = n.raw.Campaign()
	case "write":
		_ = n.raw.Propose(nil)
	case "read":
		n.raw.ReadIndex(strconv.AppendUint(nil, r.Event.Read, 10))
	case "transfer":
		n.raw.TransferLeader(toLibrary(r.Event.To))
	}
}

// advance persists what the library asks for, and returns the messages to send afterwards.
func (n *node) advance(answer *reply) (messages []Message) {
	for n.raw.HasReady() {
		next := n.raw.TakeReady()
		if next.State != nil {
			n.disk.Term, n.disk.Vote, n.disk.Commit = next.State.Term, next.State.Vote, next.State.Commit
			answer.Disk = &n.disk
		}
		if len(next.Entries) > 0 {
			n.disk.Log = appendRuns(n.disk.Log, next.Entries)
			answer.Disk = &n.disk
		}
		messages = append(messages, next.Messages...)
		for _, state := range next.Reads {
			read, err := strconv.ParseUint(string(state.Context), 10, 64)
			Check(err)
			n.waiting = append(n.waiting, response{read, state.Index})
		}
	}
	return messages
}

// answerReads answers the reads whose index is committed here. A follower can learn a read's index before it has the
// entries up to that index. The answer comes from exactly that index, which is the oldest state that the library allows.
func (n *node) answerReads(answer *reply) {
	var waiting []response
	for _, read := range n.waiting {
		if read.Index <= n.disk.Commit {
			answer.Responses = append(answer.Responses, read)
		} else {
			waiting = append(waiting, read)
		}
	}
	n.waiting = waiting
}

// appendRuns cuts a log off before the first of the entries, and appends them.
func appendRuns(old [][2]uint64, entries []Entry) (runs [][2]uint64) {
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

// fields returns what Elector shows of a message.
func (m *Message) fields() object {
	fields := object{"term": m.Term}
	switch m.Kind {
	case "MsgVote", "MsgPreVote":
		fields["last_index"], fields["last_term"] = m.Index, m.LogTerm
	case "MsgVoteResp", "MsgPreVoteResp":
		fields["granted"] = !m.Reject
	case "MsgApp":
		fields["prev_index"], fields["prev_term"] = m.Index, m.LogTerm
		fields["entries"], fields["commit"] = m.NEntries, m.Commit
	case "MsgAppResp":
		if fields["success"] = !m.Reject; !m.Reject {
			fields["index"] = m.Index
		}
	case "MsgHeartbeat":
		fields["commit"] = m.Commit
	case "MsgReadIndex":
		delete(fields, "term") // The library sends this message without a term.
	case "MsgReadIndexResp":
		fields["index"] = m.Index
	}
	return fields
}

func (n *node) report(messages []Message, answer *reply) {
	status := n.raw.Inspect()
	answer.Leader, answer.Vote = fromLibrary(status.Lead), fromLibrary(status.Vote)
	answer.Term, answer.Commit, answer.SeedUsed = status.Term, status.Commit, seed.isUsed
	answer.LogTerms = append([][2]uint64{}, n.disk.Log...)
	switch status.Role {
	case "StateCandidate":
		answer.Candidate = true
	case "StatePreCandidate":
		answer.Candidate = "pre"
	case "StateLeader":
		answer.NextIndex = map[uint64]uint64{}
		for _, id := range n.ring {
			answer.NextIndex[id] = status.Progress(toLibrary(id)).Next
		}
	}
	for _, m := range messages {
		answer.Send = append(answer.Send, send{*fromLibrary(m.To), messageNames[m.Kind], m.fields(), m.Payload})
	}
	answer.Fingerprint = n.fingerprint(status)
}

// --- The fingerprint ---

// hasLayout returns whether a type is wanted itself, or has the same structure, down to the names of the fields.
func hasLayout(actual, wanted reflect.Type) bool {
	if actual == wanted {
		return true
	}
	if actual.Kind() != wanted.Kind() {
		return false
	}
	switch wanted.Kind() {
	case reflect.Pointer, reflect.Slice:
		return hasLayout(actual.Elem(), wanted.Elem())
	case reflect.Map:
		return actual.Key() == wanted.Key() && hasLayout(actual.Elem(), wanted.Elem())
	case reflect.Struct:
		isSame := actual.NumField() == wanted.NumField()
		for i := 0; isSame && i < wanted.NumField(); i++ {
			isSame = actual.Field(i).Name == wanted.Field(i).Name && hasLayout(actual.Field(i).Type, wanted.Field(i).Type)
		}
		return isSame
	}
	return false
}

// PrivateField returns a function that finds a field of the state machine behind Raw, the library's RawNode. If the
// field's type is private too, T is a copy of that type's declaration.
func PrivateField[Raw, T any](name string) func(*Raw) *T {
	machine, _ := reflect.TypeOf(new(Raw)).Elem().FieldByName("raft")
	field, exists := machine.Type.Elem().FieldByName(name)
	if !exists || !hasLayout(field.Type, reflect.TypeOf(new(T)).Elem()) {
		panic("this version of the library has no field " + name)
	}
	return func(raw *Raw) *T {
		return (*T)(unsafe.Add(*(*unsafe.Pointer)(unsafe.Add(unsafe.Pointer(raw), machine.Offset)), field.Offset))
	}
}

// Bit returns 1 for true, and 0 for false.
func Bit(value bool) uint64 {
	if value {
		return 1
	}
	return 0
}

// fingerprint lists all that can influence the node's future besides its disk, which Elector compares itself.
func (n *node) fingerprint(status Status) string {
	var text []byte
	add := func(values ...uint64) {
		for _, value := range values {
			text = append(strconv.AppendUint(text, value, 10), ' ')
		}
	}

	leads := status.Role == "StateLeader"
	text = append(append(text, status.Role...), ' ')
	add(status.Lead, status.LeadTransferee)
	if !leads {
		add(uint64(status.ElapsedTicks), uint64(status.DrawnTimeout))
	} else if *checkQuorum || status.LeadTransferee != 0 {
		add(uint64(status.ElapsedTicks))
	}
	for _, id := range n.ring {
		if leads {
			progress := status.Progress(toLibrary(id))
			add(progress.Match, progress.Next, progress.State, Bit(progress.RecentActive && *checkQuorum))
			add(progress.FlowControl...)
		} else if status.Role != "StateFollower" {
			granted, hasAnswered := status.Votes[toLibrary(id)]
			add(Bit(hasAnswered), Bit(granted))
		}
	}
	for _, read := range n.waiting {
		text = append(text, "waiting "...)
		add(read.Read, read.Index)
	}
	return string(text) + status.Reads
}
