package shard

import (
	"context"

	"teahouse/node/leader"
)

// OnState records that this replica now leads in term, or (leading false) that it does not.
func (s *Shard) OnState(leading bool, term uint64) {
	if !leading {
		term = 0
	}
	s.runtime.Lead(term)
}

// Run does the leader's work whenever this replica leads, and checks its scripted matches, until ctx ends. It
// may be called once, and not beside Steps.
func (s *Shard) Run(ctx context.Context, propose leader.Propose) error {
	s.workers.Go(func() { s.checkScripts(ctx) })
	s.runtime.Run(ctx, propose)
	s.workers.Wait()
	return ctx.Err()
}

// Steps does the leader's work instead of Run, for simulations. Config.Pool decides when jobs run, Config.Now what time it is; a step is
// also due after each job.
func (s *Shard) Steps(propose leader.Propose) leader.Step { return s.runtime.Steps(propose) }
