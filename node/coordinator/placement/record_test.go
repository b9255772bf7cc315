package placement

import (
	"slices"
	"strings"
	"testing"
	"time"
)

func slow(s *Sight) { s.Report.Slow = true }

// restart stops a node for down, and lets its next process run for up.
func (w *watched) restart(name string, down, up time.Duration, graceful bool) {
	w.faults[name] = dead
	w.pass(down)
	run := uint64(w.now.Unix())
	w.faults[name] = func(s *Sight) { s.Report.Run, s.Report.Graceful = run, graceful }
	w.pass(up)
}

func (w *watched) onProbation(name string) bool { return w.member(name).Probation != "" }

// replicas counts a node's replicas, with its vote.
func (w *watched) replicas(name string) int {
	return newPlanner(w.Cluster).keeps[name].count + truth(slices.Contains(w.Voters, name))
}

// probationLeft advances the clock until a node's probation ends, and returns the time that took.
func (w *watched) probationLeft(name string) time.Duration {
	began := w.now
	for w.onProbation(name) {
		if w.pass(time.Second); w.now.Sub(began) > longestProbation+5*time.Second {
			w.t.Fatalf("%s stays on probation: %+v", name, w.health.Records())
		}
	}
	return w.now.Sub(began)
}

// A flapping node loses each replica once, and gets its share again when it has recovered.
func TestFlappingNodeIsRepaired(t *testing.T) {
	for _, c := range []struct {
		down, up time.Duration // in seconds
		graceful bool
		within   int // number of outages after which the node must be on probation
	}{{15, 6, false, 2}, {20, 6, false, 2}, {15, 6, true, 2}, {0, 6, false, 5}, {3, 20, false, 4}, {40, 10, false, 2}, {15, 30, true, 12}} {
		w := watch(t, 4)
		had := w.replicas("node-2")
		for i := 1; i <= c.within+4; i++ {
			w.restart("node-2", c.down*time.Second, c.up*time.Second, c.graceful)
			if i >= c.within && !w.onProbation("node-2") {
				t.Fatalf("%+v: no probation after %d outages: %+v", c, i, w.health.Records())
			}
			if i == c.within+2 {
				w.moves = 0
			}
			if i >= c.within+2 && (w.hosts("node-2") || w.moves > 0) {
				t.Fatalf("%+v: after %d outages: %d more moves, %q", c, i, w.moves, w.said)
			}
		}
		w.probationLeft("node-2")
		if w.pass(time.Minute); w.replicas("node-2") < had-1 || w.says() != "" { // its vote stays elsewhere
			t.Errorf("%+v: %d of %d replicas after the probation, %q", c, w.replicas("node-2"), had, w.says())
		}
	}
}

func TestProbationGrows(t *testing.T) {
	w := watch(t, 4)
	var lengths []time.Duration
	for range 7 {
		for w.faults["node-1"] = slow; !w.onProbation("node-1"); {
			w.pass(time.Second)
		}
		delete(w.faults, "node-1")
		lengths = append(lengths, w.probationLeft("node-1"))
	}
	for i, want := range []time.Duration{30, 60, 120, 240, 480, 600, 600} {
		if want *= time.Second; lengths[i] > want || lengths[i] < want*9/10 {
			t.Fatalf("probations of %v", lengths)
		}
	}
}

// Neither one crash nor several rolling restarts in a row delay a node or move a replica.
func TestOrdinaryRestartsCostNothing(t *testing.T) {
	for _, c := range []struct {
		nodes, rounds int
		down          time.Duration
		graceful      bool
	}{{3, 3, 1, true}, {3, 3, 10, true}, {3, 3, 20, true}, {5, 5, 25, true}, {5, 1, 29, false}, {3, 2, 90, true}} {
		w := watch(t, c.nodes)
		for range c.rounds {
			for _, m := range w.Members {
				w.restart(m.Name, c.down*time.Second, fitAfter+time.Second, c.graceful)
				if !newPlanner(w.Cluster).fit(m.Name) || w.moves > 0 {
					t.Fatalf("%+v: %d moves, %+v", c, w.moves, w.health.Records())
				}
			}
		}
	}
}

func TestSlowDisks(t *testing.T) {
	w := watch(t, 4)
	w.faults["node-1"] = slow
	w.pass(5 * time.Second)
	delete(w.faults, "node-1")
	if w.pass(time.Minute); w.moves > 0 {
		t.Errorf("one stall moves %d replicas", w.moves)
	}
	had := w.replicas("node-1")
	w.faults["node-1"] = slow
	if w.pass(5 * time.Minute); w.hosts("node-1") || w.moves != had || w.member("node-1").Probation != slowDisk {
		t.Errorf("%d moves for %d replicas: %+v", w.moves, had, w.Cluster)
	}

	w = watch(t, 4)
	w.faults["node-1"], w.faults["node-2"], w.faults["node-3"] = slow, slow, slow
	if w.pass(2 * time.Minute); w.moves > 0 || len(w.health.Records()) > 0 {
		t.Errorf("shared storage: %d moves, %+v", w.moves, w.health.Records())
	}
}

// A node on probation is no target for a drain or an operator's move, but is better than a dead node.
func TestProbationIsALastResort(t *testing.T) {
	w := watch(t, 4)
	w.faults["node-1"] = slow
	w.pass(time.Minute)
	if step := Move(w.Cluster, 1, "node-2", "node-1"); !step.Empty() {
		t.Errorf("%+v", step)
	}
	w.member("node-2").Draining = true
	if w.pass(time.Minute); w.hosts("node-1") || !strings.Contains(w.says(), "node-1 is on probation") {
		t.Errorf("a drain: %q", w.said)
	}
	w.member("node-2").Draining, w.faults["node-2"] = false, dead
	if w.pass(repairAfter - time.Second); w.hosts("node-1") {
		t.Errorf("within the grace period: %q", w.said)
	}
	if w.pass(time.Minute); w.hosts("node-2") || w.says() != "" {
		t.Errorf("a dead node: %q", w.said)
	}
}

// In a cluster without a spare, a probation blocks nothing: a retired shard is still replaced.
func TestProbationWithoutASpare(t *testing.T) {
	w := watch(t, 3)
	w.faults["node-1"] = slow
	if w.pass(time.Minute); w.moves > 0 || w.says() != "" {
		t.Errorf("%d moves, %q", w.moves, w.said)
	}
	for i := range w.Shards {
		w.Shards[i].Retiring, w.Shards[i].Ending = true, true
	}
	w.pass(time.Minute)
	if len(w.Shards) != 4 || slices.ContainsFunc(w.Shards, func(s Shard) bool { return s.Ending || leads(s, "node-1") || len(s.Replicas) != 3 }) {
		t.Errorf("%+v", w.Shards)
	}
}

func TestRecordsOutliveTheLeader(t *testing.T) {
	w := watch(t, 4)
	for range 4 {
		w.restart("node-2", 15*time.Second, 6*time.Second, false)
		w.health = Health{Inherited: w.health.Records()}
	}
	if w.pass(20 * time.Second); w.hosts("node-2") {
		t.Errorf("%+v", w.health.Records())
	}
}

func TestRejoinedNodeIsOnProbationOnce(t *testing.T) {
	w := watch(t, 3)
	w.Members = append(w.Members, Member{Name: "node-4"})
	w.faults["node-4"] = func(s *Sight) { s.Report.Rejoined = true }
	if w.pass(firstProbation); w.hosts("node-4") || w.member("node-4").Probation != rejoined {
		t.Errorf("%+v", w.Cluster)
	}
	if w.pass(20 * time.Second); !w.hosts("node-4") || w.onProbation("node-4") {
		t.Errorf("%+v", w.Cluster)
	}
}

// The downtime of one replica accumulates too, but not the moments that elections take.
func TestFlappingReplica(t *testing.T) {
	for down, stays := range map[time.Duration]bool{15 * time.Second: false, 2 * time.Second: true} {
		w := watch(t, 4)
		name := w.Shards[0].Replicas[1]
		for range 25 {
			w.faults[name] = func(s *Sight) { s.Report.Replicas[1] = Detached }
			w.pass(down)
			delete(w.faults, name)
			w.pass(6 * time.Second)
		}
		if keeps(w.Shards[0], name) != stays || w.moves > 2 {
			t.Errorf("down for %v: %d moves, %q", down, w.moves, w.said)
		}
	}
}

// Two nodes of five fail or stall in a rhythm. Probations double until they outlast the healthy phase, and then nothing moves.
func TestMovesAreBounded(t *testing.T) {
	for _, c := range []struct{ bad, good int }{{3, 5}, {35, 20}, {40, 45}, {25, 70}} { // seconds
		w := watch(t, 5)
		share, early := w.replicas("node-1")+w.replicas("node-2"), 0
		for second := range 900 {
			clear(w.faults)
			if second%(c.bad+c.good) < c.bad {
				w.faults["node-1"] = dead
			}
			if (second+17)%(c.bad+c.good) < c.bad {
				w.faults["node-2"] = slow
			}
			if w.pass(time.Second); second < 600 {
				early = w.moves
			}
		}
		if w.moves > 5*share || w.moves > early || w.hosts("node-1") || w.hosts("node-2") {
			t.Errorf("%+v: %d moves for %d replicas, %d in the first 10 minutes", c, w.moves, share, early)
		}
	}
}

func TestRecordIsForgotten(t *testing.T) {
	r := Record{Name: "a", Probation: flapping, Trouble: 2 * troubleLimit, Term: longestProbation}
	for range 180 {
		r.heal(time.Minute, 0)
	}
	if !r.clean() {
		t.Errorf("%+v", r)
	}
}

func TestCrashLoopIsNoSlowDisk(t *testing.T) {
	var h Health
	for second := range 60 {
		report := &Report{Run: uint64(1 + second/6), Slow: second%6 < 4}
		h.Look(time.Unix(int64(second), 0), []Sight{{Name: "a", Answers: true, Report: report}, {Name: "b", Answers: true, Report: new(Report)}})
	}
	if records := h.Records(); len(records) != 1 || records[0].Probation != flapping {
		t.Errorf("%+v", records)
	}
}
