package membership

import (
	"strings"
	"testing"
	"time"

	"teahouse/node/membership/leadership"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
)

// TestLacking: a node may stop only if an up-to-date majority remains, including a replica that can lead.
func TestLacking(t *testing.T) {
	other := func(id raftgroup.ServerID, matched uint64, ready bool) target {
		t := target{Replica: leadership.Replica{Matched: matched, Ready: true}, server: id}
		if !ready {
			t.answer = offerLacksLink
		}
		return t
	}
	level, behind := uint64(1000), uint64(1000-maxLag-1)
	for name, c := range map[string]struct {
		voters  string
		others  []target
		without raftgroup.ServerID
		lacks   string
	}{
		"all are there":           {"abc", []target{other("b", level, true), other("c", level, true)}, "b", ""},
		"the leader":              {"abc", []target{other("b", level, true), other("c", level, false)}, "a", ""},
		"one has failed":          {"abc", []target{other("b", level, true)}, "b", "1 of 3"},
		"it is the one":           {"abc", []target{other("b", level, true)}, "c", ""},
		"one is behind":           {"abc", []target{other("b", level, true), other("c", behind, true)}, "b", "1 of 3"},
		"one is nearly there":     {"abc", []target{other("b", level, true), other("c", behind+1, true)}, "b", ""},
		"nobody else is ready":    {"abc", []target{other("b", level, false), other("c", level, false)}, "a", "no other node could take over"},
		"one is halted":           {"abc", []target{other("b", level, true), {server: "c", Replica: leadership.Replica{Matched: level}}}, "b", "1 of 3"},
		"end of a rollback":       {"abc", []target{other("b", level, false), {server: "c", Replica: leadership.Replica{Matched: level, Ready: true}, answer: offerLacksGame}}, "a", ""},
		"two":                     {"ab", []target{other("b", level, true)}, "b", "1 of 2"},
		"alone":                   {"a", nil, "a", "0 of 1"},
		"four of which one fails": {"abcd", []target{other("b", level, true), other("c", level, true)}, "b", "2 of 4"},
		"without a vote":          {"a", nil, "d", ""},
	} {
		st := raftgroup.Status{State: raftgroup.State{Leader: "a"}, LastIndex: level}
		for _, id := range c.voters {
			st.Members = append(st.Members, raftgroup.Member{ID: raftgroup.ServerID(id), Voter: true})
		}
		if got := lacking(st, c.others, c.without); (got == "") != (c.lacks == "") || !strings.Contains(got, c.lacks) {
			t.Errorf("%s: %q, want %q", name, got, c.lacks)
		}
	}
}

// TestUnanswered: a member counts as silent only after lostAfter without an answer. Until then it is only unheard.
func TestUnanswered(t *testing.T) {
	list := &linkpb.Members{}
	for _, name := range []string{"a", "b", "c", "d", "e"} {
		list.Members = append(list.Members, &linkpb.Member{Name: name, Server: name + "-1"})
	}
	silent, unheard := unanswered(raftgroup.Status{
		State:   raftgroup.State{Leader: "a-1"},
		Matched: map[raftgroup.ServerID]uint64{"b-1": 1},
		Silent:  map[raftgroup.ServerID]time.Duration{"b-1": 0, "c-1": lostAfter - 1, "d-1": lostAfter},
	}, list)
	if strings.Join(silent, "") != "d" || strings.Join(unheard, "") != "ce" { // e is not in the group yet
		t.Errorf("silent %v, unheard %v", silent, unheard)
	}
}

func TestReplaced(t *testing.T) {
	list := &linkpb.Members{Members: []*linkpb.Member{{Name: "node-1", Server: "node-1-b"}}, Retired: []string{"node-1-a", "node-2-a"}}
	for name, want := range map[string]bool{"node-1": false, "node-2": true, "node": false, "node-3": false, "": false} {
		if replaced(list, name) != want {
			t.Errorf("%q: %v", name, !want)
		}
	}
}
