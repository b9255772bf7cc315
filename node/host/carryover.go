package host

import (
	"context"
	"time"

	"teahouse/node/coordinator"
	"teahouse/node/runtime/duty"
	"teahouse/node/storage/carryover"
)

// saveCarryover has the coordinator's leader copy to the database what a restore must keep. In a restored cluster, it first ends the
// stays and challenges that were lost. It returns when ctx ends.
func (n *node) saveCarryover(ctx context.Context) error {
	saver := &carryover.Saver{Store: n.store.Carryover, Coordinator: n.coord, Leads: n.member.ServesCoordinator}
	interrupted := n.birth.Log > 0
	return duty.Poll{
		Job: duty.Carryover, Every: storeEvery, Wake: n.coord.SettingsChanged(), Leads: n.member.ServesCoordinator, Idle: saver.Forget,
		Step: func(ctx context.Context) error {
			if interrupted {
				if err := n.carryoverRestorer().EndInterrupted(ctx, n.birth.Cluster); err != nil {
					return err
				}
				interrupted = false
			}
			return saver.Step(ctx)
		},
		Failed: func(err error) {
			n.log.Warn("cannot save settings, challenges and tickets to the database; retrying", "error", err)
		},
	}.Run(ctx)
}

func (n *node) carryoverRestorer() carryover.Restorer {
	return carryover.Restorer{Store: n.store.Carryover, Accounts: n.store.Accounts, Outbox: n.store.Webhooks, Coordinator: n.coord, Logger: n.log}
}

// loadCarryover prepares the bootstrap: the first members, and the settings that a restore carries over.
func (n *node) loadCarryover(ctx context.Context) error {
	saved, err := awaitDatabase(ctx, n.log, func() (carryover.Saved, error) { return carryover.Load(ctx, n.store.Carryover, n.log) })
	if err != nil {
		return err
	}
	n.firstState = saved.Apply(n.member.FirstMembers(), time.Now())
	restores := n.birth.Log > 0 && n.disk.Boots() == 1
	switch {
	case restores && saved.HasQueues() && n.cfg.Queues != "":
		n.log.Info("a restored cluster has the queues of its backup, not those of --queues; change them with admin queues set")
	case restores && !saved.HasQueues() && n.cfg.Queues == "":
		n.log.Warn("the backup has no queues, so the restored cluster has the default ones; change them with admin queues set")
	}
	return nil
}

// bootstrap is coordinator.Config.Birth.
func (n *node) bootstrap() coordinator.Birth { return n.firstState }
