package membership

import (
	"testing"
	"time"

	"teahouse/node/coordinator"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

func TestNewcomer(t *testing.T) {
	birth := store.Birth{Voters: []store.Server{{Name: "a", ID: "a-1"}}}
	for _, test := range []struct {
		server string
		used   bool
		want   bool
	}{
		{"a-1", false, false}, // is in the bootstrap record
		{"a-1", true, false},
		{"a-2", false, true},
		{"a-2", true, false}, // was accepted before; its vote may be needed
	} {
		if got := newcomer(birth, test.server, test.used); got != test.want {
			t.Errorf("%+v: %v", test, got)
		}
	}
}

// TestLost: a running server is not replaced, even if it is briefly unresponsive.
func TestLost(t *testing.T) {
	member := func(id raftgroup.ServerID) raftgroup.Member { return raftgroup.Member{ID: id, Voter: true} }
	st := raftgroup.Status{
		State:   raftgroup.State{Leading: true, Leader: "a-1"},
		Members: []raftgroup.Member{member("a-1"), member("b-1"), member("c-1"), member("d-1")},
		Matched: map[raftgroup.ServerID]uint64{"b-1": 7, "d-1": 7},
		Silent:  map[raftgroup.ServerID]time.Duration{"b-1": time.Millisecond, "c-1": lostAfter, "d-1": lostAfter / 2},
	}
	young, alone := st, st
	young.Silent = nil // no follower has answered in this term
	alone.Matched = nil
	for _, test := range []struct {
		name          string
		st            raftgroup.Status
		present, asks raftgroup.ServerID
		want          bool
	}{
		{"it is the present one", st, "b-1", "b-1", true},
		{"that answers, so two nodes go by one name", st, "b-1", "b-2", false},
		{"the leader itself", st, "a-1", "a-2", false},
		{"silent for long", st, "c-1", "c-2", true},
		{"silent for a moment", st, "d-1", "d-2", false},
		{"in a leader's first moment", young, "c-1", "c-2", false},
		{"while the others do not answer either", alone, "c-1", "c-2", false},
		{"no such member, as the log will say", st, "", "e-1", true},
		{"not in the group yet, so it has nothing to lose", st, "e-1", "e-2", true},
	} {
		if got := lost(test.st, test.present, test.asks); got != test.want {
			t.Errorf("%s: %v", test.name, got)
		}
	}
}

func TestDisplaced(t *testing.T) {
	s := snapshot("a", "b") // with the server ids a-disk and b-disk
	for _, test := range []struct {
		name   string
		server raftgroup.ServerID
		want   bool
	}{{"a", "a-disk", false}, {"a", "a-other", true}, {"c", "c-disk", false}} {
		if got := displaced(s, test.name, test.server); got != test.want {
			t.Errorf("%+v: %v", test, got)
		}
	}
}

// TestKeeps: a shard's leader adds this node's replica only once the node is no longer about to delete an earlier copy.
func TestKeeps(t *testing.T) {
	view := func(number uint64, nodes ...string) coordinator.View {
		return coordinator.View{Cluster: "c", Members: &linkpb.Members{Number: number}, Shards: []coordinator.Shard{{ID: 3, Replicas: nodes}}}
	}
	runs := map[game.GroupID]*Replica{3: {}}
	for name, c := range map[string]struct {
		view   coordinator.View
		shards map[game.GroupID]*Replica
		can    bool
	}{
		"an older list":               {view(6, "a"), runs, false},
		"not started yet":             {view(7, "a"), nil, false},
		"about to be deleted":         {view(8, "b"), runs, false},
		"wanted, and runs":            {view(7, "a"), runs, true},
		"still wanted by a newer one": {view(8, "b", "a"), runs, true},
	} {
		n := &Node{name: "a", view: c.view, shards: c.shards}
		if why := n.keeps(3, 7); (why == "") != c.can {
			t.Errorf("%s: %q", name, why)
		}
	}
}
