package systest

import (
	"os"
	"path/filepath"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"teahouse/bench/audit"
	"teahouse/bench/load/swarm"
	"teahouse/deploy/cluster"
	"teahouse/pkg/game"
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

// Players who vanish keep their chairs, return as the same players and leave. None of that counts as a lost connection.
func TestSwarmPlayersVanish(t *testing.T) {
	slow(t)
	t.Parallel()
	queues, state := filepath.Join(t.TempDir(), "queues.json"), filepath.Join(t.TempDir(), "state.json")
	must(t, os.WriteFile(queues, []byte(`{"queues": [{"name": "bench", "open_seats": true, "modes": [{"name": "gomoku", "game": "gomoku"}]}]}`), 0o600))
	ready(t, start(t, cluster.Config{Nodes: 1, Queues: queues, State: state}))
	var departed atomic.Bool
	crowd := startSwarm(t, swarm.Config{
		State: state, Players: 4, Stay: 1, Vanish: 1, Acknowledged: func(game.TableID, game.PlayerID, audit.Move) { departed.Store(true) },
	})
	eventually(t, "a departure", departed.Load)
	sum := crowd.audited(t)
	if sum.Vanished == 0 || sum.Disconnects != 0 || len(sum.Errors) > 0 {
		t.Errorf("vanished %d times, with %d disconnects and the errors %v", sum.Vanished, sum.Disconnects, sum.Errors)
	}
	waits := int64(0)
	for _, n := range sum.Histograms["hand_wait_ms"] {
		waits += n
	}
	if waits < 4 || sum.HandWaitMS.Max <= 0 {
		t.Errorf("4 players have waited for %d hands: %v", waits, sum.HandWaitMS)
	}
}
