package systest

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"teahouse/bench/load/queue"
	"teahouse/deploy/cluster"
)

// TestQueuesUnderFaults repeats queue commands, cuts connections and kills the coordinator's leader. Every ticket must end in
// exactly one way, and some order of the commands must explain every answer.
func TestQueuesUnderFaults(t *testing.T) {
	t.Parallel()
	cfg := queue.Config{Players: 100, Cancel: 0.5, Duration: time.Second, Queues: 3, Kill: true, Faults: true, Seed: 1}
	if os.Getenv("TEAHOUSE_SLOW") != "" {
		cfg.Players, cfg.Duration, cfg.Queues = 1000, 5*time.Second, 16
	}
	cfg.State = filepath.Join(t.TempDir(), "state.json")
	start(t, cluster.Config{Nodes: 3, Gateways: 2, State: cfg.State})
	cfg.Logger = warnings(t)
	// Repeat until a run has both matches and cancellations: on a busy machine, players may be matched before they can cancel.
	var sum queue.Summary
	for r := sum.Tickets; r.Matched == 0 || r.Cancelled == 0 || r.Tables == 0; cfg.Duration *= 2 {
		b, err := queue.New(cfg)
		if err != nil {
			t.Fatal(err)
		}
		if sum, err = b.Run(t.Context()); err != nil {
			t.Fatal(err)
		}
		if r = sum.Tickets; !sum.Held() || r.Tickets != r.Matched+r.Cancelled+r.Queued {
			t.Fatalf("%d stuck, %+v", sum.Stuck, r)
		}
	}
	if sum.Kill == nil || sum.Kill.Victim == "" || sum.Faults.Cut == 0 || sum.Faults.Repeated == 0 || sum.Resumes == 0 {
		t.Errorf("nothing was broken: %+v %+v, %d resumes", sum.Kill, sum.Faults, sum.Resumes)
	}
}
