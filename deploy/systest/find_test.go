package systest

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	"teahouse/bench/load/find"
	"teahouse/bench/load/plan"
	"teahouse/bench/load/swarm"
	"teahouse/bench/report"
	"teahouse/deploy/cluster"
)

// A search finds the players of a cluster that may have two tables, names that limit, and gives bench plan its costs.
func TestFindCapacity(t *testing.T) {
	slow(t)
	t.Parallel()
	dir := t.TempDir()
	state, saved := filepath.Join(dir, "state.json"), filepath.Join(dir, "capacity.json")
	start(t, cluster.Config{Nodes: 1, State: state, MaxTables: 2})
	gate, _ := report.ParseThresholds([]string{"p50<60s"}, false)
	r, err := find.Run(t.Context(), find.Config{
		Swarm: swarm.Config{State: state, Pace: 2 * time.Second}, Gate: gate, Most: 12, Confirm: time.Second, Finish: time.Millisecond,
	})
	var text strings.Builder
	r.PrintSteps(&text)
	r.Print(&text)
	if err != nil || r.Players != 8 || r.LowerBound || !r.Held.Confirms || !strings.Contains(r.Limit.Evidence, "--max-tables") {
		t.Fatalf("%v\n%s", err, &text)
	}
	if err := report.WriteJSON(saved, r); err != nil {
		t.Fatal(err)
	}
	costs, err := plan.Read(saved, 0)
	if err != nil {
		t.Fatal(err)
	}
	p, err := plan.Make(costs, plan.Load{Players: 8, Pace: costs.FoundPace(), Cores: 4, Use: 0.5})
	if err != nil || p.Nodes != 4 || p.Tables != 2 { // three for the replicas that the one node lacked, and one spare
		t.Errorf("%d nodes, %d tables: %v", p.Nodes, p.Tables, err)
	}
}
