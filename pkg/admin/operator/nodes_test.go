package operator

import (
	"slices"
	"testing"

	"teahouse/pkg/cluster/link/linkpb"
)

func members(names ...string) *linkpb.NodesReply {
	r := &linkpb.NodesReply{Members: new(linkpb.Members)}
	for _, name := range names {
		r.Members.Members = append(r.Members.Members, &linkpb.Member{Name: name, Weight: 1})
	}
	return r
}

// newNodes counts the shards that each node hosts and leads.
func TestNodesOfReply(t *testing.T) {
	r := members("node-10", "node-9")
	r.Silent, r.Halted, r.Next = []string{"node-9"}, []string{"node-10"}, "a move"
	r.Shards = []*linkpb.Placement{
		{Group: 0, Replicas: []string{"node-9"}, Tables: 77},
		{Group: 1, Replicas: []string{"node-9", "node-10"}, Leader: "node-10", Tables: 4},
		{Group: 2, Replicas: []string{"node-10", "node-9", "node-3"}, Leader: "node-9", Tables: 5, Moving: true},
		{Group: 3, Replicas: []string{"node-10"}, Leader: "node-10", Tables: 6},
	}
	n := newNodes(r)
	want := []Node{
		{Name: "node-9", Weight: 1, Silent: true, Votes: true, Keeps: 2}, // a silent node counts as leading no shard
		{Name: "node-10", Weight: 1, Halted: true, Leads: 2, Keeps: 3, Tables: 10},
	}
	if !slices.Equal(n.Nodes, want) {
		t.Errorf("%+v, want %+v", n.Nodes, want)
	}
	for _, rest := range []struct {
		next   string
		moving bool
		is     bool
	}{{"a move", true, false}, {"a move", false, false}, {"", true, false}, {"", false, true}} {
		n.Next, n.Shards[2].Moving = rest.next, rest.moving
		if n.AtRest() != rest.is {
			t.Errorf("at rest with %+v", rest)
		}
	}
}

func TestLostWaitsForTheRestoreUnlessItIsBlocked(t *testing.T) {
	led, leaderless := &linkpb.Placement{Group: 2, Leader: "a"}, &linkpb.Placement{Group: 3}
	for name, c := range map[string]struct {
		failed uint32
		shards []*linkpb.Placement
		waits  bool
	}{
		"one lost shard":          {0, []*linkpb.Placement{led}, true},
		"two lost shards":         {1, []*linkpb.Placement{led, leaderless}, true},
		"no working shard":        {0, []*linkpb.Placement{leaderless}, false},
		"only a retiring shard":   {0, []*linkpb.Placement{{Group: 2, Leader: "a", Retiring: true}, leaderless}, false},
		"all matches have failed": {2, []*linkpb.Placement{led}, false},
	} {
		r := members("a")
		r.Restoring = &linkpb.Restoring{Waiting: 2, Failed: c.failed}
		r.Shards = append(c.shards, &linkpb.Placement{Leader: "a"})
		if missing, err := newNodes(r).Undone(&linkpb.Nodes{Lost: 1}); (missing != "") != c.waits || err != nil {
			t.Errorf("%s: waits for %q, %v", name, missing, err)
		}
	}
}
