package survey

import (
	"slices"
	"strings"
	"testing"
	"time"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/placement"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
)

// Each reason alone keeps the gate closed, and none closes it again.
func TestGate(t *testing.T) {
	type replies = map[string]*linkpb.ReplicasReply
	healthy := func() (coordinator.View, replies) { // c is dead, and hosts nothing
		return coordinator.View{
			Cluster: "x", Voters: []string{"a"}, Shards: []coordinator.Shard{{ID: 1, Replicas: []string{"a", "b"}}},
			Members: &linkpb.Members{Number: 7, Members: []*linkpb.Member{{Name: "a"}, {Name: "b"}, {Name: "c"}}},
		}, replies{"a": {Members: 7, InSync: []uint32{0, 1}}, "b": {Members: 6, InSync: []uint32{1}}}
	}
	for want, spoil := range map[string]func(*coordinator.View, replies){
		"not known yet":                  func(v *coordinator.View, _ replies) { *v = coordinator.View{} },
		"group 1 are changing":           func(v *coordinator.View, _ replies) { v.Shards[0].Arranging = 7 },
		"b has a new disk":               func(v *coordinator.View, _ replies) { v.Replacing = &coordinator.Replacement{Node: "b"} },
		"on b, which is unreachable":     func(_ *coordinator.View, r replies) { delete(r, "b") },
		"shard 1 is halted on b":         func(_ *coordinator.View, r replies) { r["b"].InSync, r["b"].Halted = nil, true },
		"shard 1 is catching up on b":    func(_ *coordinator.View, r replies) { r["b"].InSync, r["b"].CatchingUp = nil, []uint32{1} },
		"the coordinator has no contact": func(_ *coordinator.View, r replies) { r["a"].InSync = []uint32{1} },
		"b has a newer member list":      func(_ *coordinator.View, r replies) { r["b"].Members = 8 },
		"b is copying objects":           func(_ *coordinator.View, r replies) { r["b"].CopyingObjects = true },
		"opening shard 2":                func(_ *coordinator.View, r replies) { r["a"].Rebalancing = "opening shard 2" },
	} {
		g := Gate{newDisk: true}
		if g.Closed() == "" {
			t.Fatal("open before the first survey")
		}
		v, r := healthy()
		spoil(&v, r)
		if g.Update(v, r); !strings.Contains(g.Closed(), want) {
			t.Errorf("%q, want %q", g.Closed(), want)
		}
		g.Update(healthy())
		if g.Update(v, r); g.Closed() != "" {
			t.Errorf("closed again: %s", g.Closed())
		}
	}
}

func TestCondition(t *testing.T) {
	for name, c := range map[string]struct {
		spoil func(*raftgroup.Status)
		want  placement.Condition
	}{
		"healthy":        {func(*raftgroup.Status) {}, placement.InSync},
		"halted":         {func(st *raftgroup.Status) { st.Halted = "entry 101" }, placement.Detached},
		"no leader":      {func(st *raftgroup.Status) { st.Leader = "" }, placement.Detached},
		"just restarted": {func(st *raftgroup.Status) { st.LeaderCommit = 0 }, placement.CatchingUp},
		"replaying":      {func(st *raftgroup.Status) { st.Replaying = true }, placement.CatchingUp},
		"behind":         {func(st *raftgroup.Status) { st.LeaderCommit = 1000 }, placement.CatchingUp},
		"not promoted":   {func(st *raftgroup.Status) { st.Members[0].Voter = false }, placement.CatchingUp},
	} {
		st := raftgroup.Status{State: raftgroup.State{Leader: "b"}, Applied: 100, LeaderCommit: 100, Members: []raftgroup.Member{{ID: "a", Voter: true}}}
		if c.spoil(&st); Condition(st, "a") != c.want {
			t.Errorf("%s: %d, want %d", name, Condition(st, "a"), c.want)
		}
	}
}

func TestClockProblem(t *testing.T) {
	now := time.Unix(1e9, 0)
	for want, others := range map[string][]time.Duration{
		"":                  {0, time.Hour}, // one peer of two differs, so this node's clock is not blamed
		"is 6m0s ahead":     {-6 * time.Minute, -7 * time.Minute, 0},
		"is 2h0m0s behind":  {2 * time.Hour},
		"differs from thos": {time.Hour, -time.Hour},
	} {
		var c Clocks
		for i, d := range others {
			c.Note(string(rune('a'+i)), now.Add(d).UnixMilli(), now)
		}
		c.Note("an old release", 0, now)
		if got := c.Problem(now); !strings.Contains(got, want) || (got == "") != (want == "") {
			t.Errorf("%v: %q, want %q", others, got, want)
		}
		if got := c.Problem(now.Add(offsetFor + time.Second)); got != "" {
			t.Errorf("%v, later: %q", others, got)
		}
	}
}

func TestContactIsNotSteadyWhileItsLinkKeepsBreaking(t *testing.T) {
	var c Contact
	var got []bool
	for _, step := range [][2]string{{"a", "b"}, {"a", "a"}, {"a", "a"}, {"a", "a"}, {"a", "b"}, {"b", "b"}} {
		c.SurveyedBy(step[0])
		c.LinkBroke(step[1])
		got = append(got, c.Fault().IsZero())
	}
	if want := []bool{true, true, true, false, false, true}; !slices.Equal(got, want) {
		t.Errorf("%v, want %v", got, want)
	}
}
