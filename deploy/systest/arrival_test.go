package systest

import (
	"path/filepath"
	"sync"
	"testing"
	"time"

	"teahouse/bench/audit"
	"teahouse/bench/harness/target"
	"teahouse/bench/load/swarm"
	"teahouse/bench/report"
	"teahouse/deploy/cluster"
	"teahouse/pkg/game"
)

// Two swarms share tables. One plays on arrival and is stopped long before its last player; the merged result counts each hand once.
func TestArrivalsAndMerge(t *testing.T) {
	slow(t)
	t.Parallel()
	state := filepath.Join(t.TempDir(), "state.json")
	start(t, cluster.Config{Nodes: 1, State: state})
	var mu sync.Mutex
	tables := make(map[game.TableID]bool)
	cfg := swarm.Config{State: state, Players: 2, Pace: 20 * time.Millisecond, Acknowledged: func(table game.TableID, _ game.PlayerID, _ audit.Move) {
		mu.Lock()
		defer mu.Unlock()
		tables[table] = true
	}}
	waiting := startSwarm(t, cfg)
	cfg.Players, cfg.ArrivalRate = 2000, 5
	s, err := swarm.New(cfg)
	if err != nil {
		t.Fatal(err)
	}
	arriving := &crowd{Swarm: s, done: make(chan struct{})}
	go func() {
		defer close(arriving.done)
		arriving.sum, arriving.err = s.Run(t.Context())
	}()
	arriving.plays(t)
	waiting.Stop()
	a, b := arriving.audited(t), waiting.audited(t)
	if a.Players == cfg.Players || a.Phases.RampUp.Play.MovesAcked < 40 || a.Phases.RampUp.Play.MoveLatencyMS.Max == 0 {
		t.Errorf("%d players, %+v", a.Players, a.Phases.RampUp)
	}
	all, err := report.Merge(map[string]report.Summary{"a": a, "b": b})
	if err != nil {
		t.Fatal(err)
	}
	if all.HandsFinished != len(tables) || a.HandsFinished+b.HandsFinished <= len(tables) {
		t.Errorf("%d and %d hands merge into %d, at %d tables", a.HandsFinished, b.HandsFinished, all.HandsFinished, len(tables))
	}
	if all.MovesAcked != a.MovesAcked+b.MovesAcked || all.Outages.ByPlayerMS.Max != max(a.Outages.ByPlayerMS.Max, b.Outages.ByPlayerMS.Max) {
		t.Errorf("%d moves, outages %+v", all.MovesAcked, all.Outages)
	}
	t.Run("a day with two queues and phones", func(t *testing.T) { playDay(t, state) })
}

// playDay lets a swarm come and go twice. It has no database, so the audit downloads the records of players who have logged out.
func playDay(t *testing.T, stateFile string) {
	addr, _, err := target.Target{State: stateFile}.Find()
	must(t, err)
	day := startSwarm(t, swarm.Config{
		Addr: addr, Players: 6, Mix: []swarm.Share{{Queue: "bench", Weight: 2}, {Queue: "bench/gomoku", Weight: 1}},
		Pace: time.Millisecond, Drop: 0.5, DropEvery: 100 * time.Millisecond,
	})
	began := time.Now()
	for visit := range 2 {
		day.Resize(6)
		eventually(t, "all to log in", func() bool { return day.Measure().Players == 6 })
		day.plays(t)
		eventually(t, "a second of play, in which phones drop", func() bool { return visit == 0 || time.Since(began) > time.Second })
		day.Resize(0)
		eventually(t, "all to log out", func() bool { return day.Measure().Players == 0 })
	}
	sum := day.audited(t)
	if d := sum.Drops; d.Resumed == 0 || sum.Disconnects != 0 || sum.Players != 6 {
		t.Errorf("%d players, %d connections lost, %v", sum.Players, sum.Disconnects, d)
	}
	mahjong, gomoku := sum.Queues[0], sum.Queues[1]
	if mahjong.Players != 4 || gomoku.Players != 2 || mahjong.HandsFinished+gomoku.HandsFinished != sum.HandsFinished {
		t.Errorf("%d hands: %+v", sum.HandsFinished, sum.Queues)
	}
}
