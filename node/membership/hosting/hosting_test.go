package hosting

import (
	"testing"
	"testing/synctest"
	"time"

	"teahouse/node/coordinator"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
)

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
		g := &Groups{name: "a", view: c.view, shards: c.shards}
		if why := g.Unprepared(3, 7); (why == "") != c.can {
			t.Errorf("%s: %q", name, why)
		}
	}
}

func TestLevel(t *testing.T) {
	for _, test := range []struct {
		name                  string
		commit, applied, last uint64
		want                  bool
	}{
		{"just started: the whole log, nothing known to be committed", 0, 0, 5000, false},
		{"replaying", 5000, 100, 5000, false},
		{"level", 5000, 4990, 5010, true},
		{"far ahead of what is committed", 100, 100, 5000, false},
	} {
		st := raftgroup.Status{Commit: test.commit, Applied: test.applied, LastIndex: test.last}
		if got := UpToDate(st); got != test.want {
			t.Errorf("%s: %v", test.name, got)
		}
	}
}

func TestStallIsReportedForAWhile(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var w DiskWatch
		if w.NoteStall(); !w.Slow() {
			t.Error("the stall is not reported")
		}
		if time.Sleep(slowFor); w.recent() {
			t.Error("the stall is reported forever")
		}
	})
}
