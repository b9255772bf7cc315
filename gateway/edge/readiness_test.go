package edge

import (
	"testing"
	"time"

	"teahouse/gateway/upstream/route"
	"teahouse/pkg/cluster/link/linkpb"
)

// routesOf returns the routes of a cluster with three shards, in which only the groups listed in led have a known leader.
func routesOf(t *testing.T, led, stalled []uint32) *route.Snapshot {
	t.Helper()
	s, _, err := new(route.Snapshot).WithMembers(&linkpb.Members{
		Number: 1, Members: []*linkpb.Member{{Name: "node-1", Weight: 1}}, Shards: 3, Stalled: stalled,
	})
	if err != nil {
		t.Fatal(err)
	}
	for _, group := range led {
		s, _ = s.Announced("node-1", &linkpb.Announce{Group: group, Term: 1})
	}
	return s
}

func TestReadiness(t *testing.T) {
	type groups = []uint32
	type step struct {
		after        time.Duration
		led, stalled groups
		ready        bool
	}
	all := groups{0, 1, 2, 3}
	for name, steps := range map[string][]step{
		"a new cluster must be playable": {
			{}, {after: time.Hour, led: groups{0}, stalled: groups{1, 2, 3}}, {after: time.Hour, led: groups{1, 2, 3}},
			{after: time.Hour, led: groups{0, 1}}, {led: all, ready: true},
		},
		"start beside a stalled shard": {{led: groups{0, 1}, stalled: groups{3}}, {led: groups{0, 1, 2}, stalled: groups{3}, ready: true}},
		"start at a level that declares no stalls": {
			{led: groups{0, 1, 2}}, {after: startPatience - 1, led: groups{0, 1, 2}}, {after: 1, led: groups{0, 1, 2}, ready: true},
		},
		"partial failures": {
			{led: all, ready: true}, {led: groups{0, 1, 2}, ready: true}, {after: time.Hour, led: groups{1}, ready: true},
			{}, {led: groups{0}, ready: true},
		},
	} {
		var r readiness
		now := time.Now()
		for i, s := range steps {
			now = now.Add(s.after)
			if why := r.check(routesOf(t, s.led, s.stalled), now); (why == 0) != s.ready {
				t.Errorf("%s, step %d: %q, want ready: %v", name, i, why.Reasons(), s.ready)
			}
		}
	}
}

func TestSuccessorReachesWhatItsPredecessorDid(t *testing.T) {
	type groups = []uint32
	for name, c := range map[string]struct {
		before, led, stalled groups
		want                 bool
	}{
		"the same shards":         {before: groups{0, 1}, led: groups{0, 1}, want: true},
		"without the coordinator": {before: groups{1, 2}, led: groups{1, 2}, want: true},
		"one is missing":          {before: groups{0, 1, 2}, led: groups{0, 1, 3}},
		"one has stalled since":   {before: groups{0, 1, 2}, led: groups{0, 1}, stalled: groups{2}, want: true},
		"none was reached":        {led: groups{0, 1, 2}},
		"the same, with a stall":  {led: groups{0, 1, 2}, stalled: groups{3}, want: true},
	} {
		var r readiness
		if r.succeeds(c.before, new(route.Snapshot), time.Now()) {
			t.Errorf("%s: takes over without a member list", name)
		}
		routes := routesOf(t, c.led, c.stalled)
		if got := r.succeeds(c.before, routes, time.Now()); got != c.want || got != (r.check(routes, time.Now()) == 0) {
			t.Errorf("%s: takes over: %v, want %v; readiness: %q", name, got, c.want, r.check(routes, time.Now()).Reasons())
		}
	}
}
