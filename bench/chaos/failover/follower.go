package failover

import (
	"context"
	"fmt"
	"syscall"

	"teahouse/node/host"
	"teahouse/pkg/base/retry"
)

// follower reports whether a node leads nothing, but replicates tables in play.
func follower(status host.Status) bool {
	tables := 0
	for _, g := range status.Replicas {
		if g.Leading || g.Serving {
			return false
		}
		tables += g.Tables
	}
	return tables > 0
}

// demote restarts a node to obtain a pure follower. Every node is the preferred leader of some shards,
// but leads none for a short time after it starts.
func (f *Failover) demote(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, f.cfg.Heal)
	defer cancel()
	for {
		state, err := f.client.State(ctx)
		if err != nil {
			return err
		}
		if len(f.eligible(state, state.Statuses(ctx))) > 0 {
			return nil
		}
		nodes := running(state, roleNode)
		if len(nodes) < minNodes {
			return fmt.Errorf("%d nodes are running, but creating a follower requires %d", len(nodes), minNodes)
		}
		name := nodes[f.rand.IntN(len(nodes))]
		if err := f.client.Kill(ctx, name, syscall.SIGKILL); err != nil {
			return err
		}
		if !retry.Sleep(ctx, f.cfg.Calm) { // let the other nodes take over its leaderships
			return fmt.Errorf("every node still leads a group, so there is no pure follower: %w", ctx.Err())
		}
		if err := f.start(ctx, name); err != nil {
			return err
		}
		if err := f.client.AwaitHealthy(ctx); err != nil {
			return err
		}
	}
}
