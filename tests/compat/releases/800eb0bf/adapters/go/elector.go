// SPDX-License-Identifier: GPL-3.0-or-later

// Elector's adapter for Go 1.18 and later. Put this file next to your algorithm, embed Node in a struct, and call Run.
//
//	go build -o bully bully.go elector.go
//	elector-cli run --algorithm=exec:./bully
//
// The fields of your struct, exported or not, are the node's state. A field named disk survives a crash. The method
// OnVote(sender int) or OnVote(sender int, ballot Ballot) handles the message "VOTE". Handlers and timers must be
// exported, because reflection cannot call other methods. What you print goes to the event log. A step must depend only
// on the fields and the event: use no clock, random numbers, goroutines or global variables, and do not let the order
// of a loop over a map decide the result.
//
// The method ClientRead(read int) gets the reads of clients, and ClientWrite(value int) gets their writes, at any node.
// Either may return a bool, where false forwards the operation to the leader. In a program with one of these methods,
// an integer field named value is the node's x, and the tag `elector:"leaderless"` on Node says that nobody is elected.
//
// With the setting Stateful, the nodes stay in this process, and their fields may hold anything.
//
// The unexported names in this file begin with "elector", so that they do not collide with yours.
package main

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"hash/fnv"
	"math"
	"os"
	"reflect"
	"regexp"
	"runtime"
	"runtime/debug"
	"sort"
	"strconv"
	"strings"
	"time"
	"unsafe"
)

// None is the value of Leader while a node follows nobody.
const None = -1

// Range is a time in seconds that Elector draws at random.
type Range struct{ Low, High float64 }

// TimerOption is an option of After.
type TimerOption int

// Routine marks a timer of the failure detector, which never fires in a textbook exercise.
const Routine TimerOption = 1

// Node is what Elector provides. Embed it in your struct.
type Node struct {
	ID             int
	Peers          []int // the other ids, ascending
	Ring           []int // all ids, in ring order
	Next, Previous int   // the neighbours in the ring

	Leader       int // whom this node follows; its own id means that it leads
	Candidate    bool
	PreCandidate bool

	program       *electorProgram
	sends         []electorObject
	timers        []electorObject
	neighborsOnly bool
}

// StepSeed returns a number from which a stateful program can seed a generator, like rand.NewSource(n.StepSeed()).
// Elector derives it from the seed of the run, and gives the node another one in later steps.
func (n *Node) StepSeed() int64 {
	if !n.program.isStateful {
		electorFail("StepSeed needs the setting Stateful(). Otherwise, pass a Range to After.")
	}
	n.program.usesSeed = true
	return n.program.seed
}

// Send sends a message. Its optional fields are a struct, or a map with string keys.
func (n *Node) Send(receiver int, name string, fields ...any) {
	if !n.electorHasID(receiver) {
		electorFail("There is no node %d. The ids are %v.", receiver, n.Ring)
	}
	n.electorSend([]int{receiver}, name, fields)
}

// Broadcast sends a message to all other nodes.
func (n *Node) Broadcast(name string, fields ...any) {
	n.electorSend(n.Peers, name, fields)
}

// After calls a method later. The time is a number of seconds, a time.Duration or a Range. A second call restarts that
// method's timer.
func (n *Node) After(seconds any, method func(), options ...TimerOption) {
	bounds := electorToRange(seconds)
	if !(0 <= bounds.Low && bounds.Low <= bounds.High && bounds.High <= 3600) {
		electorFail("The time must be between 0 and 3600 seconds, the shorter first, not %v.", seconds)
	}
	n.timers = append(n.timers, electorObject{
		"name": n.program.timerName(method), "seconds": []float64{bounds.Low, bounds.High}, "routine": len(options) > 0})
}

// Cancel stops a method's timer, if it runs.
func (n *Node) Cancel(method func()) {
	n.timers = append(n.timers, electorObject{"name": n.program.timerName(method), "seconds": nil})
}

// AnswerRead answers a read with a value. Any node may call it, in any step. Only the first response to a read counts.
func (n *Node) AnswerRead(read, value int) {
	if value < 0 {
		electorFail("A read returns 0 or the value of a write, not %d.", value)
	}
	n.program.respondToRead("AnswerRead", read, electorObject{"value": value})
}

// AnswerReadFromLog answers a read with the last write among the first index entries of this node's log.
func (n *Node) AnswerReadFromLog(read, index int) {
	if index < 0 {
		electorFail("An index is a number of entries, not %d.", index)
	}
	n.program.respondToRead("AnswerReadFromLog", read, electorObject{"index": index})
}

// RefuseRead tells the client that a read has failed.
func (n *Node) RefuseRead(read int) {
	n.program.respondToRead("RefuseRead", read, electorObject{})
}

// AcceptWrite tells the client that the write of a value has succeeded. Any node may call it, in any step.
func (n *Node) AcceptWrite(value int) {
	if !n.program.answersWrites {
		electorFail("AcceptWrite needs a method ClientWrite(value int), which returns a bool or nothing.")
	}
	if value < 1 {
		electorFail("A write is the value that ClientWrite gets, not %d.", value)
	}
	n.program.responses = append(n.program.responses, electorObject{"write": value, "accept": true})
}

// GetsReads returns false in the model checker, which sends no reads. A node can then leave out the state that only
// reads need. In a stateful program, it always returns true.
func (n *Node) GetsReads() bool { return !n.program.omitsReads }

// Setting is an option of Run.
type Setting func(*electorProgram)

// Parameter lets the user change a variable, which is a float64, time.Duration, Range or int, with --set.
func Parameter(name string, variable any, comment string) Setting {
	return func(p *electorProgram) {
		value := reflect.ValueOf(variable).Elem()
		p.parameters = append(p.parameters, electorParameter{name, comment, value, value.Interface()})
	}
}

// BasedOn declares the algorithm a variant of a built-in one, like "raft".
func BasedOn(algorithm string) Setting {
	return func(p *electorProgram) { p.basedOn = algorithm }
}

// RoutineMessages names further routine messages, besides HEARTBEAT.
func RoutineMessages(names ...string) Setting {
	return func(p *electorProgram) { p.routine = append(p.routine, names...) }
}

// Stateful keeps the nodes in this process instead of copying their fields in every step. Only disk and messages must
// then be plain data. The model checker needs all fields to be plain data, or a method Fingerprint() string that returns
// equal strings only for equal states.
func Stateful() Setting {
	return func(p *electorProgram) { p.isStateful = true }
}

// Run answers Elector's requests until it closes the pipe. The fields of initial are a node's values at boot and after
// a crash. Maps that are nil are made empty.
func Run(initial interface{ electorNode() *Node }, settings ...Setting) {
	debug.SetMaxStack(64 << 20)
	input, output := bufio.NewReaderSize(os.Stdin, 1<<16), bufio.NewWriterSize(electorPipe, 1<<16)
	replies := json.NewEncoder(output)
	var program *electorProgram
	instances := map[int]*electorInstance{}
	for input.Buffered() > 0 || output.Flush() == nil {
		var request electorRequest
		line, _ := input.ReadBytes('\n')
		decoder := json.NewDecoder(bytes.NewReader(line))
		decoder.UseNumber()
		if decoder.Decode(&request) != nil {
			_ = output.Flush()
			return
		}
		if request.Type == "open" {
			instances[request.Instance] = &electorInstance{opening: request}
			continue
		} else if request.Type == "close" {
			delete(instances, request.Instance)
			continue
		}
		reply := electorCatch(func() electorObject {
			if program == nil {
				program = electorInspect(reflect.ValueOf(initial), settings)
			}
			if request.Type == "hello" {
				return program.describe()
			} else if program.isStateful {
				return program.step(instances[request.Instance], &request)
			}
			return program.step(&electorInstance{opening: request}, &request)
		})
		if err := replies.Encode(reply); err != nil {
			panic(err)
		}
	}
}

// The rest of this file is the implementation.

type electorObject = map[string]any

type electorRequest struct {
	Type       string
	Instance   int
	Seed       int64
	Replay     bool
	ID         int
	Ring       []int
	Partial    bool `json:"neighbors_only"`
	OmitsReads bool `json:"omits_reads"`
	State      electorObject
	Disk       any
	Parameters electorObject
	Event      struct {
		Kind, Name string
		From, To   int
		Read       int
		Value      int
		Fields     electorObject
		Term       int
		LogTerms   [][2]int `json:"log_terms"`
	}
}

// An electorInstance is a node between a boot and a crash. Unless the program is stateful, it lasts for one step.
type electorInstance struct {
	opening electorRequest // has the id, the ring, the disk and the parameters
	value   reflect.Value  // a pointer to the user's struct, once it is made
	node    *Node
}

// Standard output is reserved for replies. Elector shows standard error as remarks.
var electorPipe = func() *os.File {
	pipe := os.Stdout
	os.Stdout = os.Stderr
	return pipe
}()

// An electorMistake is a wrong use of the API. Its text names the cure.
type electorMistake string

func electorFail(format string, values ...any) {
	panic(electorMistake(fmt.Sprintf(format, values...)))
}

// electorCatch turns a panic into an error reply with the line of the user's code.
func electorCatch(answer func() electorObject) (reply electorObject) {
	defer func() {
		cause := recover()
		if cause == nil {
			return
		}
		problem := electorObject{"text": fmt.Sprint(cause)}
		if _, isMistake := cause.(electorMistake); !isMistake {
			problem["text"] = fmt.Sprint("panic: ", cause)
		}
		_, adapter, _, _ := runtime.Caller(0)
		callers := make([]uintptr, 200)
		frames := runtime.CallersFrames(callers[:runtime.Callers(0, callers)])
		for more := true; more; {
			var frame runtime.Frame
			frame, more = frames.Next()
			if strings.HasPrefix(frame.Function, "main.") && frame.Function != "main.main" && frame.File != adapter {
				problem["line"] = frame.Line
				break
			}
		}
		reply = electorObject{"error": problem}
	}()
	return answer()
}

func (n *Node) electorNode() *Node { return n }

func (n *Node) electorHasID(id int) bool {
	for _, other := range n.Ring {
		if other == id {
			return true
		}
	}
	return n.neighborsOnly && id >= 0
}

func (n *Node) electorSend(receivers []int, name string, fields []any) {
	handler := n.program.findHandler(name)
	if len(fields) != handler.Type.NumIn()-2 || len(fields) == 1 && reflect.TypeOf(fields[0]) != handler.Type.In(2) {
		if handler.Type.NumIn() == 2 {
			electorFail("%s takes no fields. Give it a second parameter that is a struct.", handler.Name)
		}
		electorFail("%s takes a %v. Pass one after the name of the message.", handler.Name, handler.Type.In(2))
	}
	encoded := electorObject{}
	if len(fields) == 1 {
		object, isObject := electorEncode(reflect.ValueOf(fields[0]), 0).(electorObject)
		if !isObject {
			electorFail("The fields of a message have names. Use a struct, like `type Ballot struct{ Term int }`.")
		}
		encoded = object
	}
	for _, receiver := range receivers {
		n.sends = append(n.sends, electorObject{"to": receiver, "name": electorMessageName(handler), "fields": encoded})
	}
}

func electorToRange(seconds any) Range {
	switch value := seconds.(type) {
	case Range:
		return value
	case float64:
		return Range{value, value}
	case int:
		return Range{float64(value), float64(value)}
	case time.Duration:
		return Range{value.Seconds(), value.Seconds()}
	}
	electorFail("A time is a float64, an int, a time.Duration or a Range, not a %T.", seconds)
	return Range{}
}

type electorParameter struct {
	name, comment string
	variable      reflect.Value
	standard      any
}

func (p electorParameter) set(value any) {
	switch given := value.(type) {
	case nil:
		p.variable.Set(reflect.ValueOf(p.standard))
	case []any:
		p.variable.Set(reflect.ValueOf(Range{electorFloat(given[0]), electorFloat(given[1])}))
	default:
		switch p.standard.(type) {
		case time.Duration:
			p.variable.SetInt(int64(math.Round(electorFloat(given) * float64(time.Second))))
		case int:
			p.variable.SetInt(int64(electorFloat(given)))
		default:
			p.variable.SetFloat(electorFloat(given))
		}
	}
}

// An electorProgram is what reflection finds in the user's type.
type electorProgram struct {
	pointer    reflect.Type
	initial    any // the initial values, encoded so that no two steps share a slice or a map
	handlers   map[string]reflect.Method
	timers     []string
	parameters []electorParameter
	routine    []string
	basedOn    any
	isStateful bool

	hasReads, answersWrites, isLeaderless bool
	showsValue, persistsValue             bool

	// These belong to the current step.
	seed       int64
	usesSeed   bool
	omitsReads bool
	responses  []electorObject
}

var electorEventMethods = map[string]string{
	"start": "Start", "recover": "Recover", "election": "StartElection",
	"write": "ClientWrite", "transfer": "TransferLeadership", "shutdown": "Shutdown", "load": "LoadLog",
	"read": "ClientRead",
}

var electorWordBoundary = regexp.MustCompile(`([\p{Ll}\d])(\p{Lu})`)

// electorMessageName returns "REQUEST_VOTE" for OnRequestVote.
func electorMessageName(handler reflect.Method) string {
	return strings.ToUpper(electorWordBoundary.ReplaceAllString(handler.Name[2:], "${1}_${2}"))
}

func electorMessageKey(name string) string {
	return strings.ToLower(strings.ReplaceAll(strings.ReplaceAll(name, "_", ""), "-", ""))
}

func electorInspect(initial reflect.Value, settings []Setting) *electorProgram {
	p := &electorProgram{pointer: initial.Type(), handlers: map[string]reflect.Method{}, timers: []string{}}
	node := initial.Interface().(interface{ electorNode() *Node }).electorNode()
	if node == nil {
		electorFail("Embed Node, not *Node.")
	}
	node.Leader = None
	for i := 0; i < p.pointer.NumMethod(); i++ {
		method := p.pointer.Method(i)
		count := method.Type.NumIn() - 1
		if count == 0 && method.Type.NumOut() == 0 {
			p.timers = append(p.timers, method.Name)
		} else if strings.HasPrefix(method.Name, "On") && len(method.Name) > 2 && (count == 1 || count == 2) &&
			method.Type.In(1) == reflect.TypeOf(0) {
			p.handlers[electorMessageKey(method.Name[2:])] = method
		}
	}
	p.hasReads, p.answersWrites = p.takesOperation("read"), p.takesOperation("write")
	p.isLeaderless = electorIsLeaderless(p.pointer.Elem())
	if !p.handles("start") && !p.handles("election") && !p.servesClients() {
		electorFail("%s has no method Start(), which runs at boot. Its name begins with a capital.", p.pointer.Elem().Name())
	}
	for _, setting := range settings {
		setting(p)
	}
	state, others := p.encodeNode(initial)
	for name, field := range others {
		if !field.IsZero() {
			electorFail("All nodes would share the value of `%s`. Set it in Start.", name)
		}
	}
	p.initial = electorReparse(state)
	_, p.showsValue, p.persistsValue = p.findValue(state, state["disk"])
	return p
}

// encodeNode encodes the fields of a node. Those of a stateful program that are not plain data are returned separately.
func (p *electorProgram) encodeNode(node reflect.Value) (state electorObject, others map[string]reflect.Value) {
	state, others = electorObject{}, map[string]reflect.Value{}
	for name, field := range electorFields(node.Elem(), map[string]reflect.Value{}) {
		func() {
			defer func() {
				if p.isStateful && name != "disk" && recover() != nil {
					others[name] = field
				}
			}()
			state[name] = electorEncode(field, 1)
		}()
	}
	return state, others
}

func (p *electorProgram) handles(event string) bool {
	_, exists := p.pointer.MethodByName(electorEventMethods[event])
	return exists
}

// takesOperation returns whether the method for a read or a write takes an int, and returns a bool or nothing.
func (p *electorProgram) takesOperation(event string) bool {
	method := reflect.Zero(p.pointer).MethodByName(electorEventMethods[event])
	if !method.IsValid() {
		return false
	}
	return method.Type() == reflect.TypeOf(func(int) {}) || method.Type() == reflect.TypeOf(func(int) bool { return true })
}

func (p *electorProgram) servesClients() bool { return p.hasReads || p.answersWrites }

// electorIsLeaderless reads the tag on Node. A Setting would need an exported name, which a program may already use.
func electorIsLeaderless(program reflect.Type) bool {
	node, _ := program.FieldByName("Node")
	tag := node.Tag.Get("elector")
	if tag != "" && tag != "leaderless" {
		electorFail("The only tag for Node is `elector:\"leaderless\"`, not `elector:%q`.", tag)
	}
	return tag != ""
}

func (p *electorProgram) respondToRead(caller string, read int, response electorObject) {
	if !p.hasReads {
		electorFail("%s needs a method ClientRead(read int), which returns a bool or nothing.", caller)
	}
	if read < 1 {
		electorFail("A read is the number that ClientRead gets, not %d.", read)
	}
	response["read"] = read
	p.responses = append(p.responses, response)
}

// findValue returns the node's x from its encoded fields, and whether x is on the disk.
func (p *electorProgram) findValue(state electorObject, disk any) (value int64, exists, isOnDisk bool) {
	if !p.servesClients() {
		return 0, false, false
	}
	if value, exists = state["value"].(int64); exists {
		return value, true, false
	}
	stored, _ := disk.(electorObject)
	value, exists = stored["value"].(int64)
	return value, exists, exists
}

func (p *electorProgram) findHandler(name string) reflect.Method {
	handler, exists := p.handlers[electorMessageKey(name)]
	if !exists {
		known := []string{}
		for _, other := range p.handlers {
			known = append(known, other.Name)
		}
		sort.Strings(known)
		electorFail("No handler for %q. The handlers are %v; a handler is exported, and its first parameter is "+
			"`sender int`.", name, known)
	}
	return handler
}

// timerName relies on the symbol of a method value, which is like "main.(*Bully).Ask-fm".
func (p *electorProgram) timerName(method func()) string {
	symbol := runtime.FuncForPC(reflect.ValueOf(method).Pointer()).Name()
	if !strings.HasSuffix(symbol, "-fm") {
		electorFail("A timer must be a method of this node, like `n.Ask`, not a function literal. " +
			"Keep the values that it needs in fields.")
	}
	name := strings.TrimSuffix(symbol[strings.LastIndex(symbol, ".")+1:], "-fm")
	if _, exists := p.pointer.MethodByName(name); !exists {
		electorFail("A timer must be an exported method of this node. Begin `%s` with a capital.", name)
	}
	return name
}

func (p *electorProgram) describe() electorObject {
	messages, routine, events, shows, persists := []string{}, []string{}, []string{}, []string{}, []string{}
	for key, handler := range p.handlers {
		messages = append(messages, electorMessageName(handler))
		if key == "heartbeat" {
			routine = append(routine, electorMessageName(handler))
		}
	}
	sort.Strings(messages)
	for _, name := range p.routine {
		routine = append(routine, electorMessageName(p.findHandler(name)))
	}
	for _, event := range []string{"election", "write", "transfer", "shutdown"} {
		if p.handles(event) {
			events = append(events, event)
		}
	}
	if p.hasReads {
		events = append(events, "read")
	}

	state := p.initial.(electorObject)
	disk, _ := state["disk"].(electorObject)
	for _, pair := range [][2]string{{"term", "term"}, {"vote", "votedFor"}, {"votes", "votes"}, {"log", "log"}} {
		_, isInState := state[pair[1]]
		_, isOnDisk := disk[pair[1]]
		if isOnDisk && pair[0] != "votes" {
			persists = append(persists, pair[0])
		}
		if isInState || isOnDisk && pair[0] != "votes" {
			shows = append(shows, pair[0])
		}
	}
	if p.showsValue {
		shows = append(shows, "value")
	}
	if p.persistsValue {
		persists = append(persists, "value")
	}

	parameters := []electorObject{}
	for _, parameter := range p.parameters {
		bounds := electorToRange(parameter.standard)
		_, isRange := parameter.standard.(Range)
		_, isCount := parameter.standard.(int)
		parameters = append(parameters, electorObject{"name": parameter.name, "comment": parameter.comment,
			"value": []float64{bounds.Low, bounds.High}, "range": isRange, "duration": !isCount})
	}
	description := electorObject{"type": "hello", "version": 1, "name": p.pointer.Elem().Name(), "based_on": p.basedOn,
		"messages": messages, "routine_messages": routine, "events": events, "shows": shows, "persists": persists,
		"parameters": parameters}
	if p.isStateful {
		description["stateful"] = true
	}
	if p.answersWrites {
		description["answers_writes"] = true
	}
	if p.isLeaderless && p.servesClients() {
		description["leaderless"] = true
	}
	if p.handles("load") {
		description["loads"] = []string{"log"}
	}
	if len(p.timers) <= 60 {
		description["timers"] = p.timers
	}
	return description
}

func (p *electorProgram) restore(request *electorRequest) (reflect.Value, *Node) {
	instance := reflect.New(p.pointer.Elem())
	electorDecode(p.initial, instance.Elem())
	if request.State != nil {
		electorDecode(request.State, instance.Elem())
	}
	if request.Disk != nil {
		electorDecode(electorObject{"disk": request.Disk}, instance.Elem())
	}

	n := instance.Interface().(interface{ electorNode() *Node }).electorNode()
	n.program, n.ID, n.Ring, n.Peers = p, request.ID, request.Ring, []int{}
	n.neighborsOnly = request.Partial
	for i, id := range n.Ring {
		if id != n.ID {
			n.Peers = append(n.Peers, id)
		} else {
			n.Next, n.Previous = n.Ring[(i+1)%len(n.Ring)], n.Ring[(i+len(n.Ring)-1)%len(n.Ring)]
		}
	}
	sort.Ints(n.Peers)
	return instance, n
}

// dispatchOperation passes a read or a write to its method, which returns false to forward the operation.
func (p *electorProgram) dispatchOperation(instance reflect.Value, kind string, number int) {
	results := instance.MethodByName(electorEventMethods[kind]).Call([]reflect.Value{reflect.ValueOf(number)})
	if len(results) == 1 && !results[0].Bool() {
		p.responses = append(p.responses, electorObject{kind: number, "forward": true})
	}
}

// dispatch returns whether the event is a write that ClientWrite() accepts at once.
func (p *electorProgram) dispatch(instance reflect.Value, request *electorRequest) bool {
	event := request.Event
	name, arguments := electorEventMethods[event.Kind], []reflect.Value{}
	switch {
	case event.Kind == "read":
		p.dispatchOperation(instance, "read", event.Read)
		return false
	case event.Kind == "write" && p.answersWrites:
		p.dispatchOperation(instance, "write", event.Value)
		return false
	case event.Kind == "message":
		handler := p.findHandler(event.Name)
		name, arguments = handler.Name, append(arguments, reflect.ValueOf(event.From))
		if handler.Type.NumIn() == 3 {
			arguments = append(arguments, reflect.New(handler.Type.In(2)).Elem())
			electorDecode(event.Fields, arguments[1])
		}
	case event.Kind == "timer":
		name = event.Name
	case event.Kind == "transfer":
		arguments = append(arguments, reflect.ValueOf(event.To))
	case event.Kind == "load":
		terms := []int{}
		for _, run := range event.LogTerms {
			for i := 0; i < run[1]; i++ {
				terms = append(terms, run[0])
			}
		}
		arguments = append(arguments, reflect.ValueOf(event.Term), reflect.ValueOf(terms))
	case event.Kind == "recover" && !p.handles("recover"):
		name = "Start"
	}
	method := instance.MethodByName(name)
	if !method.IsValid() {
		return false
	}
	results := method.Call(arguments)
	return event.Kind == "write" && len(results) == 1 && results[0].Interface() == true
}

func (p *electorProgram) step(instance *electorInstance, request *electorRequest) electorObject {
	for _, parameter := range p.parameters {
		parameter.set(instance.opening.Parameters[parameter.name])
	}
	if instance.node == nil {
		instance.value, instance.node = p.restore(&instance.opening)
	}
	n := instance.node
	n.sends, n.timers = []electorObject{}, []electorObject{}
	p.seed, p.usesSeed = request.Seed, false
	p.omitsReads, p.responses = request.OmitsReads, nil
	accepts := p.dispatch(instance.value, request)
	if request.Replay && request.Event.Kind != "load" {
		return electorObject{}
	}

	// Sending in a loop over a map is common, and its order is random. The order for each receiver is kept.
	sort.SliceStable(n.sends, func(i, j int) bool { return n.sends[i]["to"].(int) < n.sends[j]["to"].(int) })

	state, others := p.encodeNode(instance.value)
	reply := electorObject{"state": state, "disk": state["disk"], "leader": nil, "candidate": n.Candidate,
		"send": n.sends, "timers": n.timers}
	delete(state, "disk")
	if n.Leader != None {
		if !n.electorHasID(n.Leader) {
			electorFail("Leader must be the id of a node or None, not %d.", n.Leader)
		}
		reply["leader"] = n.Leader
	}
	if accepts {
		reply["accept"] = true
	}
	if n.PreCandidate {
		reply["candidate"] = "pre"
	}
	if len(p.responses) > 0 {
		reply["responses"] = p.responses
	}
	if value, exists, _ := p.findValue(state, reply["disk"]); exists && value >= 0 {
		reply["value"] = value
	}
	n.electorAddShownValues(reply, state)
	if request.Event.Kind == "load" {
		reply["state"] = nil // The node has not booted, so it keeps only its disk.
		instance.node, instance.opening.Disk = nil, electorReparse(reply["disk"])
	}
	if p.isStateful {
		if own, exists := instance.value.Interface().(interface{ Fingerprint() string }); exists && instance.node != nil {
			reply["fingerprint"] = fmt.Sprint(n.Leader, n.Candidate, n.PreCandidate, " ", own.Fingerprint())
		} else if len(others) == 0 {
			reply["fingerprint"] = electorHash(reply["state"])
		}
		reply["seed_used"] = p.usesSeed
		delete(reply, "state")
	}
	return reply
}

func electorHash(encoded any) string {
	hash := fnv.New128a()
	if err := json.NewEncoder(hash).Encode(encoded); err != nil {
		panic(err)
	}
	return fmt.Sprintf("%x", hash.Sum(nil))
}

func electorCount(value any) (count int64, isCount bool) {
	count, isInteger := value.(int64)
	return count, isInteger && count >= 0
}

// electorAddLog describes a log whose entries are terms, or structs with a field named term.
func electorAddLog(reply electorObject, log []any) {
	runs, lastTerm, hasTerm, allHaveTerms := [][2]int64{}, int64(0), true, true
	for _, entry := range log {
		if fields, isStruct := entry.(electorObject); isStruct {
			entry = fields["term"]
		}
		lastTerm, hasTerm = electorCount(entry)
		allHaveTerms = allHaveTerms && hasTerm
		if len(runs) == 0 || runs[len(runs)-1][0] != lastTerm {
			runs = append(runs, [2]int64{lastTerm, 0})
		}
		runs[len(runs)-1][1]++
	}
	if hasTerm {
		reply["log_length"], reply["log_term"] = len(log), lastTerm
	}
	if allHaveTerms && len(runs) <= 500 {
		reply["log_terms"] = runs
	}
}

// electorNextIndexes takes the pairs of an encoded map from ids to indexes.
func (n *Node) electorNextIndexes(pairs []any) electorObject {
	indexes := electorObject{}
	for _, item := range pairs {
		if pair, _ := item.([]any); len(pair) == 2 {
			peer, isInteger := pair[0].(int64)
			if index, isCount := electorCount(pair[1]); isInteger && isCount && n.electorHasID(int(peer)) {
				indexes[strconv.FormatInt(peer, 10)] = index
			}
		}
	}
	return indexes
}

func (n *Node) electorAddShownValues(reply, state electorObject) {
	disk, _ := reply["disk"].(electorObject)
	find := func(name string) any {
		if value, exists := state[name]; exists {
			return value
		}
		return disk[name]
	}
	addCount := func(name string, value any) {
		if count, isCount := electorCount(value); isCount {
			reply[name] = count
		}
	}

	addCount("term", find("term"))
	addCount("commit", state["commitIndex"])
	if vote, isInteger := find("votedFor").(int64); isInteger && n.electorHasID(int(vote)) {
		reply["vote"] = vote
	}
	if log, isList := find("log").([]any); isList {
		electorAddLog(reply, log)
	}
	if pairs, isList := state["nextIndex"].([]any); isList && n.Leader == n.ID {
		reply["next_index"] = n.electorNextIndexes(pairs)
	}
	if votes, isList := state["votes"].([]any); isList {
		reply["votes"] = len(votes)
	} else {
		addCount("votes", state["votes"])
	}
}

// electorFields returns the fields of an addressable struct that are state, also the unexported ones. Their names begin
// in lower case, like those that Elector looks for. The fields of embedded structs count as the struct's own.
func electorFields(value reflect.Value, fields map[string]reflect.Value) map[string]reflect.Value {
	for i := 0; i < value.NumField(); i++ {
		info := value.Type().Field(i)
		field := reflect.NewAt(info.Type, unsafe.Pointer(value.Field(i).UnsafeAddr())).Elem()
		isProvided := value.Type() == reflect.TypeOf(Node{}) && info.Name != "Leader" && info.Type.Kind() != reflect.Bool
		if info.Anonymous && info.Type.Kind() == reflect.Struct {
			electorFields(field, fields)
		} else if !isProvided && info.Name != "_" {
			letters := []rune(info.Name)
			name := strings.ToLower(string(letters[0])) + string(letters[1:])
			if _, exists := fields[name]; exists {
				electorFail("There are two fields named `%s`, if case is ignored and Node's own count. Rename one.", name)
			}
			fields[name] = field
		}
	}
	return fields
}

// electorEncode returns a JSON value. A struct or a map with string keys is an object, and another map a sorted list of
// pairs. A number that JSON cannot hold is a string.
func electorEncode(value reflect.Value, depth int) any {
	if depth > 60 {
		electorFail("A value refers to itself, or is nested too deeply.")
	}
	switch kind := value.Kind(); {
	case kind == reflect.Bool:
		return value.Bool()
	case kind == reflect.String:
		return value.String()
	case value.CanInt() && value.Int() != math.MinInt64:
		return value.Int()
	case value.CanInt():
		return strconv.FormatInt(value.Int(), 10)
	case value.CanUint() && value.Uint() <= math.MaxInt64:
		return int64(value.Uint())
	case value.CanUint():
		return strconv.FormatUint(value.Uint(), 10)
	case value.CanFloat() && math.Abs(value.Float()) < 1e15:
		return json.Number(electorWithPoint(strconv.FormatFloat(value.Float(), 'f', -1, 64)))
	case value.CanFloat():
		return strconv.FormatFloat(value.Float(), 'g', -1, 64)
	case (kind == reflect.Pointer || kind == reflect.Interface) && value.IsNil():
		return nil
	case kind == reflect.Pointer:
		return electorEncode(value.Elem(), depth+1)
	case kind == reflect.Interface:
		switch value.Interface().(type) {
		case bool, int, float64, string:
			return electorEncode(value.Elem(), depth+1)
		}
		electorFail("An interface can hold only a bool, int, float64 or string here, not a %v. Use a struct with "+
			"fields of concrete types.", value.Elem().Type())
	case kind == reflect.Slice || kind == reflect.Array:
		items := make([]any, value.Len())
		for i := range items {
			items[i] = electorEncode(value.Index(i), depth+1)
		}
		return items
	case kind == reflect.Map:
		return electorEncodeMap(value, depth+1)
	case kind == reflect.Struct:
		addressable := reflect.New(value.Type()).Elem()
		addressable.Set(value)
		members := electorObject{}
		for name, field := range electorFields(addressable, map[string]reflect.Value{}) {
			members[name] = electorEncode(field, depth+1)
		}
		return members
	}
	electorFail("A %v is not plain data. Use numbers, booleans, strings, slices, maps and structs.", value.Type())
	return nil
}

func electorWithPoint(number string) string {
	if strings.Contains(number, ".") {
		return number
	}
	return number + ".0"
}

func electorEncodeMap(value reflect.Value, depth int) any {
	members, pairs := electorObject{}, []any{}
	for entries := value.MapRange(); entries.Next(); {
		key, item := electorEncode(entries.Key(), depth), electorEncode(entries.Value(), depth)
		if entries.Key().Kind() == reflect.String {
			members[key.(string)] = item
		} else {
			pairs = append(pairs, []any{key, item})
		}
	}
	if value.Type().Key().Kind() == reflect.String {
		return members
	}
	sort.Slice(pairs, func(i, j int) bool { return fmt.Sprintf("%#v", pairs[i]) < fmt.Sprintf("%#v", pairs[j]) })
	return pairs
}

// electorReparse gives an encoded value the types that it would have in a request.
func electorReparse(encoded any) (parsed any) {
	text, err := json.Marshal(encoded)
	if err == nil {
		decoder := json.NewDecoder(bytes.NewReader(text))
		decoder.UseNumber()
		err = decoder.Decode(&parsed)
	}
	if err != nil {
		panic(err)
	}
	return parsed
}

// Elector returns numbers as they were encoded, so parsing them cannot fail.
func electorFloat(encoded any) float64 {
	number, _ := strconv.ParseFloat(fmt.Sprint(encoded), 64)
	return number
}

// electorDecode reverses electorEncode. It leaves the fields of a struct alone that encoded lacks.
func electorDecode(encoded any, target reflect.Value) {
	switch kind := target.Kind(); {
	case encoded == nil:
		target.Set(reflect.Zero(target.Type()))
	case target.CanInt():
		number, _ := strconv.ParseInt(fmt.Sprint(encoded), 10, 64)
		target.SetInt(number)
	case target.CanUint():
		number, _ := strconv.ParseUint(fmt.Sprint(encoded), 10, 64)
		target.SetUint(number)
	case target.CanFloat():
		target.SetFloat(electorFloat(encoded))
	case kind == reflect.Pointer:
		target.Set(reflect.New(target.Type().Elem()))
		electorDecode(encoded, target.Elem())
	case kind == reflect.Slice || kind == reflect.Array:
		items := encoded.([]any)
		if kind == reflect.Slice {
			target.Set(reflect.Zero(target.Type()))
			target.Set(reflect.AppendSlice(target, reflect.MakeSlice(target.Type(), len(items), len(items))))
		}
		for i, item := range items {
			electorDecode(item, target.Index(i))
		}
	case kind == reflect.Map:
		electorDecodeMap(encoded, target)
	case kind == reflect.Struct:
		for name, field := range electorFields(target, map[string]reflect.Value{}) {
			if member, exists := encoded.(electorObject)[name]; exists {
				electorDecode(member, field)
			}
		}
	default:
		if number, isNumber := encoded.(json.Number); isNumber {
			encoded = electorFloat(number)
			if integer, err := strconv.Atoi(string(number)); err == nil {
				encoded = integer
			}
		}
		target.Set(reflect.ValueOf(encoded).Convert(target.Type()))
	}
}

func electorDecodeMap(encoded any, target reflect.Value) {
	target.Set(reflect.MakeMap(target.Type()))
	add := func(encodedKey, encodedItem any) {
		key, item := reflect.New(target.Type().Key()).Elem(), reflect.New(target.Type().Elem()).Elem()
		electorDecode(encodedKey, key)
		electorDecode(encodedItem, item)
		target.SetMapIndex(key, item)
	}
	if members, isObject := encoded.(electorObject); isObject {
		for key, item := range members {
			add(key, item)
		}
		return
	}
	for _, pair := range encoded.([]any) {
		add(pair.([]any)[0], pair.([]any)[1])
	}
}
