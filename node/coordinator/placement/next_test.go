package placement

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"testing"

	"pgregory.net/rapid"
)

// world stands in for the coordinator: it applies the planner's steps.
type world struct {
	Cluster
	dismissed []string
}

func (w *world) member(name string) *Member {
	i := slices.IndexFunc(w.Members, func(m Member) bool { return m.Name == name })
	return &w.Members[i]
}

func (w *world) shard(id uint32) *Shard {
	i := slices.IndexFunc(w.Shards, func(s Shard) bool { return s.ID == id })
	return &w.Shards[i]
}

// do applies a step. Its moves stay in progress until arrive is called.
func (w *world) do(t rapid.TB, s Step) {
	for _, r := range s.Replicas {
		for _, name := range r.Nodes {
			if !slices.ContainsFunc(w.Members, func(m Member) bool { return m.Name == name }) {
				t.Fatalf("%+v: %s is no member", s, name)
			}
		}
		if r.Group == 0 {
			w.Voters, w.Electing = r.Nodes, true
			continue
		}
		if r.Group == w.Last+1 {
			w.Last++
			w.Shards = append(w.Shards, Shard{ID: r.Group, Replicas: r.Nodes, Moving: true})
			continue
		}
		sh := w.shard(r.Group)
		if sh.Moving && !slices.ContainsFunc(sh.Filling, func(n string) bool { return !w.member(n).Fit || w.member(n).Draining }) {
			t.Fatalf("%+v changes shard %d, which is moving", s, r.Group)
		}
		var filling []string
		for _, n := range r.Nodes {
			if !slices.Contains(sh.Replicas, n) {
				if slices.ContainsFunc(w.Shards, func(o Shard) bool { return slices.Contains(o.Filling, n) }) {
					t.Fatalf("%+v: %s is being filled already", s, n)
				}
				filling = append(filling, n)
			} else if slices.Contains(sh.Filling, n) {
				filling = append(filling, n)
			}
		}
		sh.Moving = sh.Moving || len(filling) > 0 || len(r.Nodes) != len(sh.Replicas)
		sh.Replicas, sh.Filling = r.Nodes, filling
	}
	if s.Retire != 0 {
		w.shard(s.Retire).Retiring = true
	}
	if s.Restore != 0 {
		w.shard(s.Restore).Retiring = false
	}
	if s.Close != 0 {
		if sh := w.shard(s.Close); !sh.Retiring || sh.Tables > 0 {
			t.Fatalf("%+v ends a shard that is needed", s)
		}
		w.Shards = slices.DeleteFunc(w.Shards, func(sh Shard) bool { return sh.ID == s.Close })
	}
	if s.Dismiss != "" {
		if !w.member(s.Dismiss).Draining || slices.Contains(w.Voters, s.Dismiss) {
			t.Fatalf("%+v lets a node go that is needed", s)
		}
		w.Members = slices.DeleteFunc(w.Members, func(m Member) bool { return m.Name == s.Dismiss })
		w.dismissed = append(w.dismissed, s.Dismiss)
	}
}

// arrive completes the moves in progress, except those to unresponsive nodes.
func (w *world) arrive() {
	w.Electing = false
	for i := range w.Shards {
		s := &w.Shards[i]
		if !slices.ContainsFunc(s.Filling, func(n string) bool { return !w.member(n).Fit }) {
			s.Moving, s.Filling = false, nil
		}
	}
}

// rest applies steps until the planner has none left, and returns their number.
func (w *world) rest(t rapid.TB, most int) int {
	for n := 0; ; {
		s := Next(w.Cluster)
		if again := Next(w.Cluster); !reflect.DeepEqual(s, again) {
			t.Fatalf("%+v, then %+v", s, again)
		}
		if s.Empty() {
			if s.Why == "" {
				return n
			}
			before := fmt.Sprint(w.Cluster)
			w.arrive()
			if fmt.Sprint(w.Cluster) == before {
				t.Fatalf("it waits for ever: %s\n%+v", s.Why, w.Cluster)
			}
			continue
		}
		if n++; n > most {
			t.Fatalf("no rest after %d steps; the last is %+v\n%+v", most, s, w.Cluster)
		}
		w.do(t, s)
	}
}

// spread returns the minimum and maximum, over the members, of the number of shards for which count is true.
func (w *world) spread(count func(Shard, string) bool) (least, most int) {
	least = 1 << 30
	for _, m := range w.Members {
		n := 0
		for _, s := range w.Shards {
			if count(s, m.Name) {
				n++
			}
		}
		least, most = min(least, n), max(most, n)
	}
	return least, most
}

func keeps(s Shard, name string) bool { return slices.Contains(s.Replicas, name) }
func leads(s Shard, name string) bool { return s.Replicas[0] == name }

func grown(t testing.TB, nodes int, zones ...string) *world {
	w := &world{Cluster: Cluster{Led: 2, Replicas: 3}}
	for i := range nodes {
		m := Member{Name: fmt.Sprintf("node-%d", i+1), Fit: true}
		if len(zones) > 0 {
			m.Zone = zones[i%len(zones)]
		}
		w.Members = append(w.Members, m)
	}
	w.rest(t, 1000)
	return w
}

// A cluster that grows and shrinks one node at a time is balanced after each change, and the cost of a change does not grow with the
// cluster.
func TestGrowAndShrink(t *testing.T) {
	w := grown(t, 1)
	check := func(steps int) {
		t.Helper()
		n := len(w.Members)
		if got := len(w.Voters); n < 6 && got != min(3, n) || n >= 7 && got != 5 {
			t.Errorf("%d voters of %d nodes", got, n)
		}
		if len(w.Shards) != 2*n {
			t.Errorf("%d shards on %d nodes", len(w.Shards), n)
		}
		for _, count := range []func(Shard, string) bool{keeps, leads} {
			if least, most := w.spread(count); most-least > 1 {
				t.Errorf("%d nodes: %d to %d", n, least, most)
			}
		}
		for _, s := range w.Shards {
			if len(s.Replicas) != min(3, n) {
				t.Errorf("%d nodes: %v", n, s.Replicas)
			}
		}
		if steps > 20 {
			t.Errorf("%d nodes: %d steps", n, steps)
		}
	}
	for n := 2; n <= 30; n++ {
		w.Members = append(w.Members, Member{Name: fmt.Sprintf("node-%d", n), Fit: true})
		check(w.rest(t, 1000))
	}
	for len(w.Members) > 1 {
		w.Members[len(w.Members)/2].Draining = true
		check(w.rest(t, 1000))
	}
}

// Whatever happens to a cluster, once all members respond the planner converges, and loads are even.
func TestNextComesToRest(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		zones := rapid.SampledFrom([][]string{{""}, {"a", "b", "c"}, {"a", "b", "c", "d"}, {"a", "b"}}).Draw(t, "zones")
		w := &world{Cluster: Cluster{Led: rapid.IntRange(1, 3).Draw(t, "led"), Replicas: rapid.IntRange(1, 5).Draw(t, "replicas")}}
		heaviest := rapid.SampledFrom([]int{1, 1, 4}).Draw(t, "heaviest")
		join := func() {
			w.Members = append(w.Members, Member{
				Name: fmt.Sprintf("n%d", len(w.Members)+len(w.dismissed)), Zone: zones[len(w.Members)%len(zones)], Fit: true,
				Weight: rapid.IntRange(1, heaviest).Draw(t, "weight"),
			})
		}
		for range rapid.IntRange(1, 12).Draw(t, "nodes") {
			join()
		}
		w.rest(t, 2000)
		for range rapid.IntRange(1, 30).Draw(t, "events") {
			some := &w.Members[rapid.IntRange(0, len(w.Members)-1).Draw(t, "node")]
			stay := 0
			for _, m := range w.Members {
				stay += 1 - truth(m.Draining)
			}
			switch rapid.SampledFrom([]string{"join", "drain", "undrain", "die", "return", "step", "arrive", "table", "retire", "votes"}).Draw(t, "event") {
			case "join":
				join()
			case "drain":
				some.Draining = some.Draining || stay > 1
			case "undrain":
				some.Draining = false
			case "die":
				some.Fit = false
			case "return":
				some.Fit = true
			case "step":
				w.do(t, Next(w.Cluster))
			case "arrive":
				w.arrive()
			case "table":
				s := &w.Shards[rapid.IntRange(0, len(w.Shards)-1).Draw(t, "shard")]
				if !s.Retiring {
					s.Tables = rapid.IntRange(0, 3).Draw(t, "tables")
				}
			case "retire":
				s := &w.Shards[rapid.IntRange(0, len(w.Shards)-1).Draw(t, "shard")]
				s.Retiring, s.Ending = true, true
			case "votes":
				w.Votes = rapid.SampledFrom([]int{0, 3, 5}).Draw(t, "votes")
			}
		}
		for i := range w.Members {
			w.Members[i].Fit = true
		}
		for i := range w.Shards { // all tables end eventually
			w.Shards[i].Tables = 0
		}
		replicas := 0
		for _, s := range w.Shards {
			replicas += len(s.Replicas)
		}
		w.rest(t, 3*replicas+10*len(w.Shards)+10*len(w.Members)+20)
		for _, s := range w.Shards {
			if len(s.Replicas) != min(w.Replicas, len(w.Members)) || len(slices.Compact(slices.Sorted(slices.Values(s.Replicas)))) != len(s.Replicas) {
				t.Fatalf("replicas %v of %d nodes", s.Replicas, len(w.Members))
			}
			if p := newPlanner(w.Cluster); p.clashes(s.Replicas) > fewestClashes(w.Members, len(s.Replicas)) {
				t.Fatalf("shard %d on %v shares zones: %+v", s.ID, s.Replicas, w.Members)
			}
		}
		if len(w.Shards) != w.Led*len(w.Members) || slices.ContainsFunc(w.Shards, func(s Shard) bool { return s.Ending }) {
			t.Fatalf("%d shards: %+v", len(w.Shards), w.Shards)
		}
		if w.Votes != 0 && w.Votes <= len(w.Members) && len(w.Voters) != w.Votes {
			t.Fatalf("%v vote instead of %d", w.Voters, w.Votes)
		}
		if zones[0] == "" && heaviest == 1 {
			if least, most := w.spread(keeps); most-least > 1 {
				t.Fatalf("replicas: %d to %d", least, most)
			}
			if least, most := w.spread(leads); most-least > 1 && w.Replicas > 1 {
				t.Fatalf("leaders: %d to %d: %+v", least, most, w.Shards)
			}
		}
		if s := Next(w.Cluster); !s.Empty() || s.Why != "" {
			t.Fatalf("rest, and then %+v", s)
		}
	})
}

// TestVoterDiesBeforeItVotes: a dead voter is replaced even while the coordinator's group is still waiting to add it.
func TestVoterDiesBeforeItVotes(t *testing.T) {
	c := Cluster{Led: 1, Replicas: 3, Voters: []string{"a", "b", "d"}, Electing: true, Members: []Member{
		{Name: "a", Fit: true}, {Name: "b", Fit: true}, {Name: "c", Fit: true, Draining: true}, {Name: "d"}, {Name: "e", Fit: true},
	}}
	if s := Next(c); !s.Empty() {
		t.Errorf("it may come back, and %+v", s)
	}
	c.Members[3].Draining = true // d is evicted
	if s := Next(c); len(s.Replicas) != 1 || !slices.Equal(s.Replicas[0].Nodes, []string{"a", "b", "e"}) {
		t.Errorf("it is given up, and %+v", s)
	}
}

// fewestClashes is how many pairs of n different members must share a zone.
func fewestClashes(members []Member, n int) (pairs int) {
	room := make(map[string]int)
	for _, m := range members {
		room[m.Zone]++
	}
	taken := make(map[string]int)
	for range n {
		best := ""
		for _, zone := range slices.Sorted(maps.Keys(room)) {
			if taken[zone] < room[zone] && (best == "" || taken[zone] < taken[best]) {
				best = zone
			}
		}
		if best != "" {
			pairs += taken[best]
			taken[best]++
		}
	}
	return pairs
}

// A retiring shard may keep its correspondence matches for weeks. Drains must not wait for it, and the open shards must be led evenly.
func TestShrinkWithSleepingMatches(t *testing.T) {
	for nodes := 4; nodes <= 9; nodes++ {
		w := grown(t, nodes)
		for i := range w.Shards {
			w.Shards[i].Tables, w.Shards[i].Matches = 1000+i*7%5, 1000+i*7%5
		}
		for len(w.Members) > 3 {
			left := len(w.Members) - 1
			w.Members[left/2].Draining = true
			if w.rest(t, 1000); len(w.Members) != left || len(w.Shards) != 2*nodes {
				t.Fatalf("%d members and %d shards after a drain, want %d and %d", len(w.Members), len(w.Shards), left, 2*nodes)
			}
			if least, most := w.spread(func(s Shard, name string) bool { return !s.Retiring && leads(s, name) }); least != 2 || most != 2 {
				t.Errorf("%d of %d nodes are left, and lead %d to %d open shards", left, nodes, least, most)
			}
		}
	}
}
