package shard

import (
	"context"

	"teahouse/node/runtime/leader"
)

// OnState records that this replica now leads in term, or (leading false) that it does not.
func (s *Shard) OnState(leading bool, term uint64) {
	if !leading {
		term = 0
		s.signals.replace(nil) // at once, even if a game holds up the leader's loop
	}
	s.runtime.Lead(term)
}

// Run does the leader's work whenever this replica leads, and checks its scripted matches, until ctx ends. Call it at most once,
// and do not combine it with Steps.
func (s *Shard) Run(ctx context.Context, propose leader.Propose) error {
	s.workers.Go(func() { s.checkScripts(ctx) })
	s.runtime.Run(ctx, propose)
	s.workers.Wait()
	return ctx.Err()
}

// Steps replaces Run in simulations. Config.Pool decides when jobs run, and Config.Now supplies the time. The caller must also run a
// step after each job.
func (s *Shard) Steps(propose leader.Propose) leader.Step { return s.runtime.Steps(propose) }
