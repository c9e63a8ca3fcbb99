// SPDX-License-Identifier: GPL-3.0-or-later

// Uses the whole API of the adapter for test-adapters.py. Probe.java does the same in Java.
package main

import (
	"fmt"
	"math"
)

type role string

type ballot struct {
	Term int
	path []int
}

type counters struct{ boots int }

type Probe struct {
	Node `elector:"leaderless"`
	counters
	disk struct {
		term, votedFor int
		log            []ballot
	}
	votes    map[int]bool
	role     role
	best     *ballot
	nobody   *ballot
	byName   map[string][]ballot
	byPair   map[[2]int]struct{}
	numbers  [4]float64
	large    uint64
	small    int64
	anything []any

	nextIndex map[int]int
	value     int
	responses []int
}

var (
	timeout = Range{0.5, 0.7}
	retries = 3
)

func main() {
	fmt.Println("This must not reach the pipe.")
	Run(&Probe{role: "follower"}, BasedOn("raft"), RoutineMessages("ping"),
		Parameter("timeout", &timeout, ""), Parameter("retries", &retries, ""))
}

func (p *Probe) Start() {
	p.boots++
	p.disk.term++
	p.disk.votedFor = p.Next
	p.disk.log = append(p.disk.log, ballot{Term: p.disk.term})
	p.votes[p.ID], p.votes[p.Previous] = true, true
	p.PreCandidate = true
	p.role += "é😀\"\\\t"
	p.best = &ballot{1, []int{2}}
	p.byName["a"] = []ballot{*p.best}
	p.byPair[[2]int{1, 2}] = struct{}{}
	p.numbers = [4]float64{1, 1e-9, 1e300, math.Inf(-1)}
	p.large, p.small = math.MaxUint64, math.MinInt64
	p.anything = []any{1, 2.0, "c", true, nil}
	p.Send(p.Previous, "request-vote", ballot{p.disk.term, p.Peers})
	p.After(timeout, p.Dump, Routine)
	p.Cancel(p.Start)
	p.Dump()
}

func (p *Probe) Dump() {
	fmt.Printf("[%d, %d, %#v %T]\n", p.boots, retries, []any{p.role, *p.best, p.nobody, p.byName, p.byPair, p.numbers,
		p.large, p.small, p.anything, p.votes}, p.anything[1])
}

func (p *Probe) OnRequestVote(sender int, fields ballot) {
	fmt.Println(sender, fields.Term, fields.path[2])
	p.Leader = sender
}

func (p *Probe) OnPing(sender int) {}

func (p *Probe) ClientWrite() bool {
	p.Leader = p.ID
	p.nextIndex = map[int]int{1: 2, 7: 1, 99: 1}
	return p.AcceptWrite(1)
}

// These names, and value and the tag, mean nothing in a program without the methods for operations.
func (p *Probe) AcceptWrite(count int) bool { return true }
func (p *Probe) ClientRead(key int) int     { return p.value }

func (p *Probe) LoadLog(term int, terms []int) {
	p.disk.term = term
	for _, entryTerm := range terms {
		p.disk.log = append(p.disk.log, ballot{Term: entryTerm})
	}
}

func (p *Probe) TransferLeadership(mistake int) {
	switch mistake {
	case 1:
		p.Send(1, "PONG") // mistake 1
	case 2:
		p.Send(2, "PING") // mistake 2
	case 3:
		p.Send(1, "REQUEST_VOTE") // mistake 3
	case 4:
		p.After(1, func() { p.Dump() }) // mistake 4
	case 5:
		p.Leader = p.Peers[9] // mistake 5
	case 6:
		p.Leader = 2
	case 7:
		p.anything = []any{p.Dump}
	case 8:
		p.After(1, p.unexported)
	case 9:
		p.RefuseRead(1) // mistake 9
	default:
		p.Node.AcceptWrite(1) // mistake 10
	}
}

func (p *Probe) unexported() {}
