package queue

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"syscall"
	"time"

	"teahouse/bench/harness/target"
	"teahouse/deploy/cluster"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/game"
)

// Kill is the effect of killing the coordinator's leader.
type Kill struct {
	Victim   string  `json:"victim"`
	LeaderMS float64 `json:"leader_ms"` // until another node led the coordinator
	GapMS    float64 `json:"gap_ms"`    // longest latency of a queue command in flight at the kill or sent in the following second
	at       int64   // time of the kill, from Bench.now
}

// leader is the process that leads the coordinator.
type leader struct {
	name string
	key  string        // identifies its process
	cpu  time.Duration // CPU time that the process has used so far
	at   int64         // start of its leadership, Unix microseconds
}

// leader polls the nodes until one reports that it leads the coordinator.
func (b *Bench) leader(ctx context.Context) (leader, error) {
	for {
		if l, ok := leads(b.target.Look(ctx)); ok {
			return l, nil
		}
		if !retry.Sleep(ctx, pollEvery) {
			return leader{}, fmt.Errorf("the coordinator has no leader: %w", ctx.Err())
		}
	}
}

// pollEvery is the interval between status requests during a wait.
const pollEvery = 10 * time.Millisecond

func leads(looks []target.Look) (leader, bool) {
	for _, p := range looks {
		for _, g := range p.Node.Replicas {
			if g.Group == uint32(game.Coordinator) && g.Serving {
				return leader{name: p.Name, key: p.Key, cpu: p.CPU, at: g.ServingSince}, true
			}
		}
	}
	return leader{}, false
}

// measure starts a measurement: stop gives the share of one core that the process used.
func (b *Bench) measure(ctx context.Context, l leader) (stop func() float64) {
	began := time.Now()
	return func() float64 {
		for _, p := range b.target.CPU(ctx) {
			if p.Key == l.key && p.CPU >= l.cpu {
				return (p.CPU - l.cpu).Seconds() / time.Since(began).Seconds()
			}
		}
		return 0 // the process has exited
	}
}

// kill kills the leader, waits for the next one, and starts the process again.
func (b *Bench) kill(ctx context.Context) (*Kill, error) {
	victim, err := b.leader(ctx)
	if err != nil {
		return nil, err
	}
	state, err := b.cluster.State(ctx)
	if err != nil {
		return nil, err
	}
	nodes := slices.DeleteFunc(state.Processes, func(p cluster.Process) bool { return p.Role != "node" || !p.Runs() })
	if len(nodes) < 3 {
		return nil, fmt.Errorf("the coordinator needs at least 3 nodes to survive a kill; %d are running", len(nodes))
	}
	k := &Kill{Victim: victim.name, at: b.now()}
	began := time.Now()
	if err := b.cluster.Kill(ctx, victim.name, syscall.SIGKILL); err != nil {
		return nil, err
	}
	next, err := b.leader(ctx)
	for err == nil && next.name == victim.name { // a stale answer from the dying leader
		if !retry.Sleep(ctx, pollEvery) {
			err = ctx.Err()
			break
		}
		next, err = b.leader(ctx)
	}
	k.LeaderMS = float64(max(0, next.at-began.UnixMicro())) / 1000
	retry.Sleep(ctx, calm)
	// Restart the victim even after an error.
	err = errors.Join(err, b.cluster.Start(context.WithoutCancel(ctx), victim.name))
	return k, errors.Join(err, b.cluster.AwaitHealthy(ctx))
}

// calm is how long the cluster runs without the victim.
const calm = time.Second
