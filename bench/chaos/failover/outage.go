package failover

import (
	"context"
	"fmt"
	"time"

	"teahouse/pkg/base/retry"
)

// Outage describes the effect of a database outage.
type Outage struct {
	Moves     int     `json:"moves"`     // acknowledged during the outage
	Unsettled int     `json:"unsettled"` // finished hands awaiting settlement at the end of the outage
	Delayed   int     `json:"delayed"`   // shards that had stopped dealing because of their unsettled hands
	DrainMS   float64 `json:"drain_ms"`  // from the database's return until the backlog was gone
}

// outage reads the settlement backlog from the shard leaders.
func (f *Failover) outage(ctx context.Context, moves int) (*Outage, error) {
	state, err := f.client.State(ctx)
	if err != nil {
		return nil, err
	}
	o := &Outage{Moves: moves}
	for _, status := range state.Statuses(ctx) {
		for _, g := range status.Replicas {
			if !g.Serving {
				continue
			}
			o.Unsettled += g.Unsettled
			if g.Delayed {
				o.Delayed++
			}
		}
	}
	return o, nil
}

// drain waits until each shard's backlog has been zero at least once; play keeps adding to it, so they
// need not all be zero together. It returns the time that took.
func (f *Failover) drain(ctx context.Context) (ms float64, err error) {
	ctx, cancel := context.WithTimeout(ctx, f.cfg.Heal)
	defer cancel()
	began := time.Now()
	drained := make(map[uint32]bool)
	for {
		state, err := f.client.State(ctx)
		if err != nil {
			return 0, err
		}
		for _, status := range state.Statuses(ctx) {
			for _, g := range status.Replicas {
				if g.Serving {
					drained[g.Group] = drained[g.Group] || g.Unsettled == 0
				}
			}
		}
		left := 0
		for _, done := range drained {
			if !done {
				left++
			}
		}
		if left == 0 && len(drained) > 0 {
			return float64(time.Since(began).Microseconds()) / 1000, nil
		}
		if !retry.Sleep(ctx, pollEvery) {
			return 0, fmt.Errorf("%d shards have hands that are not in the database: %w", left, ctx.Err())
		}
	}
}
