package systest

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"teahouse/bench/load/swarm"
	"teahouse/bench/report"
	"teahouse/deploy/cluster"
	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// crowd is a swarm that plays while a test breaks things.
type crowd struct {
	*swarm.Swarm
	done chan struct{}
	sum  report.Summary
	err  error
}

func startCrowd(t *testing.T, state string) *crowd {
	t.Helper()
	return startSwarm(t, swarm.Config{State: state, Players: 40, Pace: 30 * time.Millisecond})
}

// rankedQueues returns the queue file of a cluster for startRanked.
func rankedQueues(t *testing.T) string {
	file := filepath.Join(t.TempDir(), "queues.json")
	must(t, os.WriteFile(file, []byte(`{"queues": [{"name": "ranked", "modes": [{"name": "gomoku", "game": "gomoku"}], "window": 10000}]}`), 0o600))
	return file
}

// patientQueues returns a queue file with limits that outlast a restart on a slow machine.
func patientQueues(t *testing.T) string {
	file := filepath.Join(t.TempDir(), "queues.json")
	must(t, os.WriteFile(file, []byte(`{"queues": [{"name": "bench", "hands": [1], "turn_limit": "10m", "reserve": "10m",
		"modes": [{"name": "xuezhan", "game": "mahjong", "rules": {"min_claim_ms": 0}}]}]}`), 0o600))
	return file
}

// startRanked starts a crowd that appears on the leaderboards.
func startRanked(t *testing.T, state string) *crowd {
	t.Helper()
	return startSwarm(t, swarm.Config{State: state, Players: 40, Pace: 10 * time.Millisecond, Queue: "ranked", Ranked: true})
}

// leisure is the think time for swarms in tests that mostly wait, where faster play would only waste CPU.
const leisure = 200 * time.Millisecond

func startLeisurely(t *testing.T, state string) *crowd {
	t.Helper()
	return startSwarm(t, swarm.Config{State: state, Players: 40, Pace: leisure})
}

// startSwarm starts a crowd that plays until it is audited.
func startSwarm(t *testing.T, cfg swarm.Config) *crowd {
	t.Helper()
	cfg.Duration, cfg.Logger, cfg.Hurry = time.Hour, warnings(t), true
	s, err := swarm.New(cfg)
	if err != nil {
		t.Fatal(err)
	}
	c := &crowd{Swarm: s, done: make(chan struct{})}
	go func() {
		defer close(c.done)
		c.sum, c.err = s.Run(t.Context())
	}()
	t.Cleanup(func() { <-c.done })
	select {
	case <-s.Playing():
	case <-c.done:
		t.Fatal(c.err)
	}
	return c
}

// plays waits until some more moves are answered.
func (c *crowd) plays(t *testing.T) {
	t.Helper()
	before := c.Moves()
	eventually(t, "the play to go on", func() bool { return c.Moves() >= before+40 })
}

// audited stops the swarm, lets the open hands finish, and checks the audit.
func (c *crowd) audited(t *testing.T) report.Summary {
	t.Helper()
	c.Stop()
	<-c.done
	if c.err != nil {
		t.Fatal(c.err)
	}
	if !c.sum.Audit.Clean() || c.sum.HandsFinished == 0 || c.sum.HandsUnfinished != 0 {
		t.Errorf("audit %v, %d hands, %d unfinished", c.sum.Audit, c.sum.HandsFinished, c.sum.HandsUnfinished)
	}
	if len(c.sum.LostBy) > 0 {
		t.Log("connections were lost by", c.sum.LostBy)
	}
	return c.sum
}

// TestEverythingKilled kills every process at once and starts the cluster again
// on its data.
func TestEverythingKilled(t *testing.T) {
	slowOrRace(t)
	t.Parallel()
	state := filepath.Join(t.TempDir(), "state.json")
	c := start(t, cluster.Config{Nodes: 3, Data: t.TempDir(), Sync: true, State: state, Queues: patientQueues(t)})
	goesOn(t, state, func() {
		if err := c.Kill(t.Context(), cluster.Everything, syscall.SIGKILL); err != nil {
			t.Fatal(err)
		}
	}, func() {
		if err := c.Start(t.Context(), cluster.Everything); err != nil {
			t.Fatal(err)
		}
	})
}

// TestEverythingKilledWithItsSupervisor also kills the supervisor, and starts a new one on the same data.
func TestEverythingKilledWithItsSupervisor(t *testing.T) {
	slow(t)
	t.Parallel()
	cfg := cluster.Config{
		Nodes: 3, Data: t.TempDir(), Sync: true, State: filepath.Join(t.TempDir(), "state.json"),
		Listen: "127.0.0.1:0", Queues: patientQueues(t),
	}
	first := supervisor(t, cfg)
	goesOn(t, cfg.State, func() {
		now, err := cluster.ReadState(cfg.State)
		if err != nil {
			t.Fatal(err)
		}
		for _, p := range now.Processes {
			if err := syscall.Kill(p.PID, syscall.SIGKILL); err != nil {
				t.Fatal(err)
			}
		}
		if err := first.Process.Kill(); err != nil {
			t.Fatal(err)
		}
		first.Wait()
		cfg.Listen = now.Address // the clients reconnect to the same address
	}, func() {
		supervisor(t, cfg)
	})
}

// goesOn plays through a crash and a restart of every process. One table waits at a prompt throughout: afterwards the
// prompt is still open, the outage has cost it no time, and the hand continues. The other tables are audited.
func goesOn(t *testing.T, state string, crash, restart func()) {
	before, err := cluster.ReadState(state)
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	var answers atomic.Int64
	players, tables := four(t, ctx, before.Address, &answers)
	results := make([][]int64, len(players))
	var wg sync.WaitGroup
	play := func(i int) {
		wg.Go(func() {
			scores, err := players[i].play(ctx, tables[i])
			if err != nil {
				t.Errorf("player %d: %v", i, err)
			}
			results[i] = scores
		})
	}
	for i := 1; i < len(players); i++ {
		play(i)
	}
	held, prompt := question(t, ctx, tables[0])
	asked := time.Now()

	crowd := startCrowd(t, state)
	crash()
	time.Sleep(outage)
	restart()
	eventually(t, "all to come back by themselves", func() bool {
		return !slices.ContainsFunc(players, func(p player) bool { return p.Stats().Resumes == 0 })
	})

	left := openPrompt(t, ctx, players[0], tables[0])
	used := time.Duration(int64(prompt.LimitMs)-int64(left.GetPrompt().GetLimitMs())) * time.Millisecond
	if passed := time.Since(asked); left.GetNumber() != held || used > passed-outage/2 {
		t.Errorf("prompt %d was open before the outage; now %d is, and has used %v of the %v since", held, left.GetNumber(), used, passed)
	}
	move, err := tables[0].View().Think(prompt.Game, game.Middle)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := tables[0].Move(ctx, held, move); err != nil {
		t.Errorf("the answer to the old question: %v", err)
	}
	play(0)
	crowd.plays(t)
	wg.Wait()
	for i, scores := range results {
		if !slices.Equal(scores, results[0]) || len(scores) != 4 || scores[0]+scores[1]+scores[2]+scores[3] != 0 {
			t.Errorf("player %d was told the scores %v, player 0 %v", i, scores, results[0])
		}
	}
	for i, p := range players {
		if err := p.hands(ctx, tables[i].ID(), results[0]); err != nil {
			t.Errorf("player %d: %v", i, err)
		}
	}
	crowd.audited(t)
}

// outage is the least time for which every process is down.
const outage = 1500 * time.Millisecond

// question reads the table's events up to the next prompt.
func question(t *testing.T, ctx context.Context, table *client.Table) (number uint64, p *wirepb.Prompt) {
	t.Helper()
	for {
		e, err := table.Receive(ctx)
		if err != nil {
			t.Fatal(err)
		}
		if p := e.Event.GetPrompt(); p != nil {
			return e.Number, p
		}
	}
}

// openPrompt requests a new snapshot of the table, and returns its open prompt.
func openPrompt(t *testing.T, ctx context.Context, p player, table *client.Table) *wirepb.OpenPrompt {
	t.Helper()
	req := &wirepb.AttachRequest{LastEvent: 1 << 40} // past the end of the stream, which forces a snapshot
	if err := p.Repeat(ctx, "table.attach", table.ID(), req, &wirepb.AttachReply{}); game.CodeOf(err, wirepb.Code_OK) != wirepb.Code_RESUME_INVALID {
		t.Fatalf("attach: %v", err)
	}
	for {
		e, err := table.Receive(ctx)
		if err != nil {
			t.Fatal(err)
		}
		if e.View != nil {
			return e.View.Prompt
		}
	}
}
