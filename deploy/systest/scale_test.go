package systest

import (
	"path/filepath"
	"testing"
	"time"

	"teahouse/bench/load/scale"
	"teahouse/deploy/cluster"
)

// TestGrowAndShrink adds a node and drains one during play. During each change a node is killed and restarted. No player loses a
// connection, a move or a point.
func TestGrowAndShrink(t *testing.T) {
	slow(t)
	t.Parallel()
	state := filepath.Join(t.TempDir(), "state.json")
	start(t, cluster.Config{Nodes: 3, State: state})
	s, err := scale.New(scale.Config{
		State: state, Plan: []int{3, 4, 3}, Kill: scale.Any, Seed: uint64(time.Now().UnixNano()),
		Players: 40, Pace: 30 * time.Millisecond, Calm: -1,
		Report: func(s scale.Step) { t.Log(s) },
	})
	if err != nil {
		t.Fatal(err)
	}
	r, err := s.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if !r.Held() {
		t.Errorf("%d hands, %d disconnects, audit %v", r.Swarm.HandsFinished, r.Swarm.Disconnects, r.Swarm.Audit)
	}
	for _, step := range r.Steps[1:] {
		if step.Killed == "" {
			t.Errorf("nobody was killed from %d to %d nodes", step.From, step.To)
		}
	}
}
