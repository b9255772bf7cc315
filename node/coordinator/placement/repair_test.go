package placement

import (
	"slices"
	"strings"
	"testing"
	"time"
)

// watched is a world whose health comes from reports, as on a node.
type watched struct {
	*world
	t        *testing.T
	health   Health
	progress Progress
	now      time.Time
	faults   map[string]func(*Sight)
	said     []string
	moves    int // replicas and votes given to another node
}

func watch(t *testing.T, nodes int, zones ...string) *watched {
	w := &watched{world: grown(t, nodes, zones...), t: t, now: time.Unix(1e9, 0), faults: map[string]func(*Sight){}}
	w.pass(5 * time.Second)
	w.said = nil
	return w
}

func dead(s *Sight) { s.Answers, s.Gone, s.Report = false, true, nil }

// pass advances the clock by d, with one planner step a second. Each move completes by the next step.
func (w *watched) pass(d time.Duration) {
	for range d / time.Second {
		w.now = w.now.Add(time.Second)
		var seen []Sight
		for _, m := range w.Members {
			s := Sight{Name: m.Name, Draining: m.Draining, Answers: true, Report: &Report{Replicas: map[uint32]Condition{}}}
			for id := range w.Last + 1 {
				s.Report.Replicas[id] = InSync
			}
			if fault := w.faults[m.Name]; fault != nil {
				fault(&s)
			}
			seen = append(seen, s)
		}
		for i := range w.Shards {
			w.Shards[i].Broken, w.Shards[i].Barred, w.Shards[i].Problem = nil, nil, ""
		}
		w.arrive()
		w.health.Look(w.now, seen)
		w.health.Assess(&w.Cluster, 10*time.Minute)
		if lost := w.health.Lost(w.now, 10*time.Minute); lost != "" {
			w.member(lost).Draining = true
		}
		step := Next(w.Cluster)
		w.said = slices.Compact(append(w.said, w.progress.Describe(w.Cluster, step)))
		for _, r := range step.Replicas {
			before := w.Voters
			if r.Group != 0 && r.Group <= w.Last {
				before = w.shard(r.Group).Replicas
			}
			for _, name := range r.Nodes {
				w.moves += truth(!slices.Contains(before, name))
			}
		}
		w.do(w.t, step)
	}
}

func (w *watched) hosts(name string) bool { return newPlanner(w.Cluster).hosts(name) }
func (w *watched) says() string           { return w.said[len(w.said)-1] }

// Whatever is wrong with a zone's nodes, their replicas are rebuilt after the grace period. Only dead nodes are evicted.
func TestRepair(t *testing.T) {
	for name, c := range map[string]struct {
		fault   func(*Sight)
		evicted int
	}{
		"dead":                       {dead, 2},
		"registered but unreachable": {func(s *Sight) { s.Answers, s.Report = false, nil }, 0},
		"halted":                     {func(s *Sight) { s.Report.Halted = true }, 0},
	} {
		w := watch(t, 6, "a", "b", "c")
		w.faults["node-1"], w.faults["node-4"] = c.fault, c.fault
		if w.pass(repairAfter - time.Second); len(w.said) != 1 || !strings.HasPrefix(w.says(), "node-1 ") {
			t.Errorf("%s, within the grace period: %q", name, w.said)
		}
		if w.pass(time.Minute); w.hosts("node-1") || w.hosts("node-4") || len(w.dismissed) > 0 || w.says() != "" {
			t.Errorf("%s, after it: %q, %+v", name, w.said, w.Cluster)
		}
		if w.pass(9 * time.Minute); len(w.dismissed) != c.evicted {
			t.Errorf("%s: evicted %v", name, w.dismissed)
		}
	}
}

// A dead node keeps its replicas until a spare exists, even if its disk was being replaced.
func TestRepairNeedsASpare(t *testing.T) {
	w := watch(t, 3)
	w.faults["node-1"], w.Replacing = dead, "node-1"
	if w.pass(11 * time.Minute); !slices.Equal(w.said, []string{"node-1 is unreachable: waiting for it to return, or for a new node"}) {
		t.Errorf("%q", w.said)
	}
	w.Members = append(w.Members, Member{Name: "node-4"})
	if w.pass(15 * time.Second); !slices.Equal(w.dismissed, []string{"node-1"}) {
		t.Errorf("%q", w.said)
	}
}

// A shard without a quorum keeps its nodes, which may return, and does not hold up the others.
func TestRepairBesideALostShard(t *testing.T) {
	w := watch(t, 5)
	before := w.Shards[0].Replicas
	w.faults[before[0]], w.Shards[0].Leaderless = dead, true
	w.pass(11 * time.Minute)
	if !slices.Equal(w.Shards[0].Replicas, before) || w.member(before[0]).Draining || newPlanner(w.Cluster).keeps[before[0]].count != 1 {
		t.Errorf("%q, %+v", w.said, w.Cluster)
	}
}

// One replica that cannot reach its leader is replaced, and not moved back. One that is catching up is given time.
func TestRepairOfOneReplica(t *testing.T) {
	for condition, stays := range map[Condition]bool{Detached: false, CatchingUp: true} {
		w := watch(t, 4)
		name := w.Shards[0].Replicas[1]
		w.faults[name] = func(s *Sight) { s.Report.Replicas[1] = condition }
		if w.pass(5 * time.Minute); keeps(w.Shards[0], name) != stays || (w.says() != "") != stays || !w.member(name).Fit {
			t.Errorf("condition %d: %q", condition, w.said)
		}
	}
}

func TestVotersSpreadOverZones(t *testing.T) {
	w := grown(t, 6, "a", "a", "b", "b", "c", "c")
	w.Voters = []string{"node-1", "node-2", "node-3"}
	if w.rest(t, 10); !slices.Equal(w.Voters, []string{"node-1", "node-3", "node-5"}) {
		t.Errorf("%v vote", w.Voters)
	}
	if step := Move(w.Cluster, 0, "node-5", "node-2"); !step.Empty() {
		t.Errorf("a move that would be undone: %+v", step)
	}
}

// For a drain right after a join, the operator sees only progress messages, and none that suggests a problem.
func TestProgress(t *testing.T) {
	w := watch(t, 3)
	w.Led, w.Shards = 1, w.Shards[:3]
	w.Members = append(w.Members, Member{Name: "node-4"})
	w.member("node-1").Draining = true
	w.pass(7 * time.Second)
	want := []string{
		"waiting for node-4 to catch up", "updating the coordinator's replicas", "moving shard 1 to node-4 (1 of 3)",
		"moving shard 2 to node-4 (2 of 3)", "moving shard 3 to node-4 (3 of 3)", "completing the removal of node-1",
	}
	if !slices.Equal(w.said, want) {
		t.Errorf("%q", w.said)
	}
}
