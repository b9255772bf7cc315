package systest

import (
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"teahouse/bench/swarm"
	"teahouse/deploy/cluster"
)

// Two swarms churn the seats of open tables while a node is killed. At the mahjong tables, players watch hands with hidden tiles.
func TestSwarmChurnsOpenTables(t *testing.T) {
	slow(t)
	t.Parallel()
	queues, state := filepath.Join(t.TempDir(), "queues.json"), filepath.Join(t.TempDir(), "state.json")
	must(t, os.WriteFile(queues, []byte(`{"queues": [{"name": "bench", "open_seats": true, "conceal": false, "modes": [
		{"name": "mahjong", "game": "mahjong", "rules": {"min_claim_ms": 0}}, {"name": "gomoku", "game": "gomoku"}]}]}`), 0o600))
	c := start(t, cluster.Config{Nodes: 3, Queues: queues, State: state})
	ready(t, c)
	var crowds []*crowd
	for mode, players := range map[string]int{"mahjong": 9, "gomoku": 5} {
		crowds = append(crowds, startSwarm(t, swarm.Config{State: state, Mode: mode, Players: players, Stay: 1, Pace: 10 * time.Millisecond}))
	}
	play := func() {
		for _, crowd := range crowds {
			before := crowd.Moves()
			eventually(t, "several hands", func() bool { return crowd.Moves() >= before+200 })
		}
	}
	play()
	must(t, c.Kill(t.Context(), "node-1", syscall.SIGKILL))
	play()
	for _, crowd := range crowds {
		t.Log(crowd.audited(t).HandsFinished, "hands")
	}
}
