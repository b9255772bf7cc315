package whole

import (
	"context"
	"encoding/json"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"teahouse/bench/chaos"
	"teahouse/bench/load/swarm"
	"teahouse/node/host"
	"teahouse/pkg/admin/health"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game/script"
)

// moveCost gives a node a capacity of 20 moves a second. A table asks for about one.
const moveCost = 50 * time.Millisecond

// costly is countdown on a single worker, with moves that take time.
type costly struct {
	*countdown
	cost   time.Duration
	length int // mean moves of a round
	turn   chan struct{}

	rounds, moves atomic.Int64
}

func (c *costly) Worked() (time.Duration, int) { return time.Duration(c.moves.Load()) * c.cost, 1 }

func (c *costly) Call(ctx context.Context, r *script.Request) (*script.Reply, error) {
	if r.Op == script.Move {
		select {
		case c.turn <- struct{}{}:
		case <-ctx.Done():
			return nil, script.ErrUnavailable
		}
		time.Sleep(c.cost)
		c.moves.Add(1)
		<-c.turn
	}
	own := *r
	if r.Op == script.Setup {
		own.Op = script.Move
		own.State, _ = json.Marshal(c.length/2 + int(c.rounds.Add(7))%c.length)
	}
	reply, err := c.countdown.Call(ctx, &own)
	if err == nil && r.Op == script.Move { // or a node would count setting a table up as dear as a move
		reply.Took = c.cost
	}
	return reply, err
}

// loaded is a cluster whose nodes have a known capacity.
type loaded struct {
	*world
	workers map[string]*costly
	stop    atomic.Bool // ends every round at its next move

	mu   sync.Mutex
	took []time.Duration // the moves of the measured players
}

func simulateLoad(t *testing.T, nodes, length int, tune func(name string, worker *costly, cfg *host.Config), play func(*loaded)) {
	queues := queuesFile(t, `{"queues": [{"name": "bench", "hands": [1], "turn_limit": "20s", "modes": [{"name": "countdown", "game": "countdown"}]}]}`)
	l := &loaded{workers: make(map[string]*costly)}
	simulate(t, 1, nodes, 1, func(cfg *host.Config) {
		name := filepath.Base(cfg.Data)
		worker := &costly{countdown: cfg.Machine.Worker.(*countdown), cost: moveCost, length: length, turn: make(chan struct{}, 1)}
		l.workers[name], cfg.Queues, cfg.Machine.Worker = worker, queues, ending{worker, &l.stop}
		if tune != nil {
			tune(name, worker, cfg)
		}
	}, func(w *world) {
		l.world, w.pace = w, time.Second
		l.stop.Store(false)
		play(l)
	})
}

// ending ends the long rounds when the test is over, so that the audit sees whole hands.
type ending struct {
	*costly
	stop *atomic.Bool
}

func (e ending) Call(ctx context.Context, r *script.Request) (*script.Reply, error) {
	if e.stop.Load() && r.Op == script.Move {
		last := *r
		last.State = []byte("0")
		return e.countdown.Call(ctx, &last)
	}
	return e.costly.Call(ctx, r)
}

// arrive starts a swarm. The result ends it, and demands a clean audit without a lost turn.
func (l *loaded) arrive(players int, perSecond float64) (end func()) {
	s, err := swarm.New(swarm.Config{
		Addr: l.front.addr, Dial: l.front.dialer(&l.front.moves), DB: l.database(), Players: players, ArrivalRate: perSecond, Pace: l.pace, Hurry: true,
		Duration: time.Hour, Seed: l.rand.Uint64(), Logger: l.logger(chaos.Clients),
		Answered: func(took time.Duration, _ bool) {
			l.mu.Lock()
			defer l.mu.Unlock()
			l.took = append(l.took, took)
		},
	})
	l.must(err)
	var playing sync.WaitGroup
	playing.Go(func() {
		sum, err := s.Run(l.t.Context())
		if err != nil || !sum.Audit.Clean() || sum.HandsUnfinished != 0 || len(sum.Errors) != 0 {
			l.t.Errorf("%v; %+v; %d hands are unfinished; errors %v", err, sum.Audit, sum.HandsUnfinished, sum.Errors)
		}
	})
	return func() {
		s.Stop()
		l.stop.Store(true)
		playing.Wait()
	}
}

// measure returns the p90 of a move, and the moves per second of each node and of all, over the next 15 s.
func (l *loaded) measure() (p90 time.Duration, rates map[string]float64, total float64) {
	const period = 15
	rates = make(map[string]float64)
	for name, w := range l.workers {
		rates[name] = -float64(w.moves.Load()) / period
	}
	l.mu.Lock()
	l.took = nil
	l.mu.Unlock()
	time.Sleep(period * time.Second)
	for name, w := range l.workers {
		rates[name] += float64(w.moves.Load()) / period
		total += rates[name]
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	slices.Sort(l.took)
	p90 = l.took[len(l.took)*9/10]
	l.t.Logf("p90 %v at %.0f moves a second", p90, total)
	return p90, rates, total
}

func (l *loaded) demand(p90 time.Duration, rate float64) {
	l.t.Helper()
	if took, _, served := l.measure(); took >= p90 || served <= rate {
		l.t.Errorf("p90 %v at %.1f moves a second, want under %v at over %v", took, served, p90, rate)
	}
}

func (l *loaded) tables() (byNode map[string]int, all int) {
	byNode = make(map[string]int)
	for _, n := range l.ask(nil).Nodes {
		byNode[n.Name] = n.Tables
		all += n.Tables
	}
	return byNode, all
}

func (l *loaded) demandProblem(runbook string) {
	l.t.Helper()
	problems := l.health("operator").Problems
	if len(problems) != 1 || problems[0].Runbook != runbook || fmt.Sprint(problems[0].Where) != "[cluster]" {
		l.t.Errorf("admin health finds %+v, want %s", problems, runbook)
	}
}

func TestSlowNodeGetsFewerTables(t *testing.T) {
	slow(t)
	slowFirst := func(name string, worker *costly, _ *host.Config) {
		if name == "node-1" {
			worker.cost *= 4
		}
	}
	simulateLoad(t, 3, 20, slowFirst, func(l *loaded) {
		defer l.arrive(56, 0)()
		time.Sleep(45 * time.Second)
		l.demand(500*time.Millisecond, 20)
	})
}

// At capacity newcomers wait, also across a change of the coordinator's leader, until nodes are added. Those take over running tables.
func TestFullClusterGrows(t *testing.T) {
	slow(t)
	simulateLoad(t, 3, 400, nil, func(l *loaded) {
		defer l.arrive(60, 0)()
		time.Sleep(15 * time.Second)
		defer l.arrive(200, 40)()
		time.Sleep(10 * time.Second)
		l.demand(500*time.Millisecond, 42)
		l.demandProblem(health.ClusterFull)
		l.demandWanted(9, 11) // 260 players fill about eight nodes
		drain := &linkpb.Nodes{Drain: "node-3", Shrink: true, DryRun: true}
		if _, err := l.operator.Nodes(l.t.Context(), drain); !strings.Contains(fmt.Sprint(err), "lack the capacity") {
			l.t.Errorf("a drain at capacity: %v", err)
		}
		drain.Force = true
		l.ask(drain)

		leader := l.ask(nil).Shards[0].Leader
		l.term(leader)
		l.start(leader)
		l.rest()
		l.demandWanted(9, 11)
		_, before := l.tables()
		if before > 66 {
			l.t.Errorf("%d tables after the restart of %s", before, leader)
		}

		added := []string{l.add(), l.add(), l.add()}
		time.Sleep(15 * time.Second)
		if _, now := l.tables(); now < before+20 {
			l.t.Errorf("%d tables 15 s after the cluster has doubled, and %d before", now, before)
		}
		p90, rates, total := l.measure()
		if share := (rates[added[0]] + rates[added[1]] + rates[added[2]]) / total; share < 0.3 || p90 >= 500*time.Millisecond || total < 84 {
			l.t.Errorf("the new nodes serve %.0f%% of %.0f moves a second, with a p90 of %v", 100*share, total, p90)
		}
		l.demandWanted(9, 11)
	})
}

func TestAddedNodesTakeOverRunningTables(t *testing.T) {
	slow(t)
	overcommit := func(_ string, _ *costly, cfg *host.Config) { cfg.Overcommit = true }
	simulateLoad(t, 3, 600, overcommit, func(l *loaded) {
		defer l.arrive(140, 10)()
		time.Sleep(17 * time.Second)
		if _, tables := l.tables(); tables != 70 {
			l.t.Errorf("%d tables, but no player should wait", tables)
		}
		added := []string{l.add(), l.add(), l.add()}
		time.Sleep(25 * time.Second)
		_, rates, total := l.measure()
		if share := (rates[added[0]] + rates[added[1]] + rates[added[2]]) / total; share < 0.3 {
			l.t.Errorf("the new nodes serve %.0f%% of the moves", 100*share)
		}
	})
}

func TestDeadNodesShardsSpread(t *testing.T) {
	slow(t)
	simulateLoad(t, 6, 600, nil, func(l *loaded) {
		defer l.arrive(180, 0)()
		time.Sleep(15 * time.Second)
		l.kill("node-2")
		time.Sleep(40 * time.Second)
		l.demand(400*time.Millisecond, 70)
	})
}

func TestWeightGivesADoubleShare(t *testing.T) {
	slow(t)
	simulateLoad(t, 4, 600, nil, func(l *loaded) {
		l.ask(&linkpb.Nodes{Weigh: "node-1", Weight: 2})
		l.rest()
		defer l.arrive(40, 0)()
		time.Sleep(3 * time.Second)
		if tables, _ := l.tables(); tables["node-1"] != 8 {
			l.t.Errorf("tables: %v", tables)
		}
		l.staysHealthy(0)
	})
}
