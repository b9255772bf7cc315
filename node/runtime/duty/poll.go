// Package duty has the two ways in which a leader does its background work.
//
// Work that reads or writes replicated state runs on the group's loop (node/runtime/leader), never blocks, and makes its calls through a Sender.
// Work that may block, such as a database's upkeep, has a goroutine of its own and is a Poll.
//
// A Ledger collects the outcomes of each Job for admin health.
//
// The package knows no command and no state.
package duty

import (
	"context"
	"time"

	"teahouse/pkg/base/phase"
)

// Poll is periodic work. Only Every and Step are required.
type Poll struct {
	// Job gets each step's outcome.
	Job Job
	// Every is the period. Steps are aligned to its multiples, so that unrelated work shares wake-ups.
	Every time.Duration
	// Pause replaces the wait for the next period if it returns more than 0. failures counts the latest steps that have failed in a row.
	Pause func(failures int) time.Duration
	// Wake starts a step early, whether or not this node leads.
	Wake <-chan struct{}

	// Leads reports whether this node is to do the work now. Default: always.
	Leads func() bool
	Step  func(context.Context) error
	// Idle runs instead of Step while this node does not lead.
	Idle func()

	// Failed gets the first error of a series, and Recovered runs at the success that ends the series. So an outage is logged once.
	Failed    func(error)
	Recovered func(failures int)
}

// Run works until ctx ends, and returns nil.
func (p Poll) Run(ctx context.Context) error {
	for failures := 0; ; {
		woken := false
		select {
		case <-ctx.Done():
			return nil
		case <-p.Wake:
			woken = true
		case <-time.After(p.pause(failures)):
		}
		if woken || p.Leads == nil || p.Leads() {
			failures = p.step(ctx, failures)
			continue
		}
		failures = 0
		p.Job.Forget(ctx)
		if p.Idle != nil {
			p.Idle()
		}
	}
}

func (p Poll) pause(failures int) time.Duration {
	if p.Pause != nil {
		if pause := p.Pause(failures); pause > 0 {
			return pause
		}
	}
	return phase.Until(time.Now(), p.Every)
}

// step takes one step, and returns the new number of failures in a row.
func (p Poll) step(ctx context.Context, failures int) int {
	err := p.Job.Do(ctx, p.Step)
	switch {
	case ctx.Err() != nil: // an error during shutdown is not reported
	case err != nil && failures == 0 && p.Failed != nil:
		p.Failed(err)
	case err == nil && failures > 0 && p.Recovered != nil:
		p.Recovered(failures)
	}
	if err != nil {
		return failures + 1
	}
	return 0
}
