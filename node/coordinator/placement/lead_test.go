package placement

import (
	"fmt"
	"slices"
	"testing"

	"pgregory.net/rapid"
)

// TestLead: the chosen member becomes the shard's preferred leader, and the planner does not undo that.
func TestLead(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w := &world{Cluster: Cluster{Led: rapid.IntRange(1, 3).Draw(t, "led"), Replicas: rapid.IntRange(2, 4).Draw(t, "replicas")}}
		heaviest := rapid.SampledFrom([]int{1, 1, 4}).Draw(t, "heaviest")
		for i := range rapid.IntRange(1, 12).Draw(t, "nodes") {
			w.Members = append(w.Members, Member{Name: fmt.Sprint("n", i), Fit: true, Weight: rapid.IntRange(1, heaviest).Draw(t, "weight")})
			w.rest(t, 2000)
		}
		s := rapid.SampledFrom(w.Shards).Draw(t, "shard")
		name := rapid.SampledFrom(s.Replicas).Draw(t, "leader")
		step := Lead(w.Cluster, s.ID, name)
		if step.Empty() && step.Why != "" && heaviest > 1 { // refused because the member's weight is too low
			return
		}
		if step.Empty() != (name == s.Replicas[0]) {
			t.Fatalf("%s leads %+v by %+v", name, s, step)
		}
		w.do(t, step)
		if next := Next(w.Cluster); !next.Empty() {
			t.Fatalf("after %+v comes %+v", step, next)
		}
		if got := w.shard(s.ID).Replicas; got[0] != name || !slices.Equal(slices.Sorted(slices.Values(got)), slices.Sorted(slices.Values(s.Replicas))) {
			t.Fatalf("%s is to lead %v", name, got)
		}
	})
}

// TestMove: the replica moves between the named members, and the planner does not undo that.
func TestMove(t *testing.T) {
	refused, moved := 0, 0
	rapid.Check(t, func(t *rapid.T) {
		w := &world{Cluster: Cluster{Led: rapid.IntRange(1, 3).Draw(t, "led"), Replicas: rapid.IntRange(1, 4).Draw(t, "replicas")}}
		zones := rapid.SampledFrom([][]string{{""}, {"a", "b", "c"}}).Draw(t, "zones")
		heaviest := rapid.SampledFrom([]int{1, 1, 4}).Draw(t, "heaviest")
		for i := range rapid.IntRange(2, 12).Draw(t, "nodes") {
			w.Members = append(w.Members, Member{Name: fmt.Sprint("n", i), Zone: zones[i%len(zones)], Fit: true, Weight: rapid.IntRange(1, heaviest).Draw(t, "weight")})
			w.rest(t, 2000)
		}
		id := rapid.Uint32Range(0, w.Last).Draw(t, "shard")
		nodes := w.Voters
		if id != 0 {
			nodes = w.shard(id).Replicas
		}
		from, to := rapid.SampledFrom(nodes).Draw(t, "from"), rapid.SampledFrom(w.Members).Draw(t, "to").Name
		step := Move(w.Cluster, id, from, to)
		if step.Empty() {
			if step.Why == "" {
				t.Fatal("no reason")
			}
			refused += truth(!slices.Contains(nodes, to) && heaviest == 1 && zones[0] == "")
			return
		}
		moved++
		w.do(t, step)
		w.arrive()
		if next := Next(w.Cluster); !next.Empty() {
			t.Fatalf("after %+v comes %+v", step, next)
		}
		if nodes = w.Voters; id != 0 {
			nodes = w.shard(id).Replicas
		}
		if slices.Contains(nodes, from) || !slices.Contains(nodes, to) {
			t.Fatalf("%+v: shard %d is kept by %v", step, id, nodes)
		}
	})
	if moved == 0 || refused > moved/4 { // among equal nodes, refusals should be rare
		t.Errorf("%d moves, and %d that were refused without need", moved, refused)
	}
}
