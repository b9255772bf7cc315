package roster

import (
	"testing"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
)

func TestRoll(t *testing.T) {
	var (
		roll   Roll
		now    = time.Now()
		term   = uint64(2)
		linked = true
		list   = &linkpb.Members{Members: []*linkpb.Member{{Name: "a", Server: "a-1"}, {Name: "b", Server: "b-1"}}}
	)
	expect := func(when string, level bool, silent time.Duration) {
		t.Helper()
		st := roll.Complete(raftgroup.Status{
			State: raftgroup.State{Leading: true, Term: term}, LastIndex: 9, Members: []raftgroup.Member{{ID: "a-1", Voter: true}},
			Matched: map[raftgroup.ServerID]uint64{}, Silent: map[raftgroup.ServerID]time.Duration{},
		}, list, func(string) bool { return linked }, now)
		if len(st.Members) != 2 || st.Members[1].Voter || (st.Matched["b-1"] == 9) != level || st.Silent["b-1"] != silent {
			t.Fatalf("%s: %+v, want level %v and silent for %v", when, st, level, silent)
		}
	}
	fetch := func(follows, told uint64) {
		now = now.Add(fetchEvery)
		roll.Note(term, "b-1", follows, told, now)
	}
	expect("before its first call", false, 0)
	fetch(4, 5)
	expect("it has just been told", true, 0)
	roll.Note(term, "b-1", 4, 5, now)
	expect("it has had no time", true, 0)
	fetch(4, 5)
	expect("it does not follow", false, 0)
	fetch(5, 5)
	expect("it follows", true, 0)
	linked = false
	expect("it calls, and cannot be called", false, 0)
	linked, now = true, now.Add(answersFor)
	roll.Note(term-1, "b-1", 5, 5, now)
	expect("it is silent", false, answersFor)
	term++
	expect("towards a new leader", false, 0)
}
