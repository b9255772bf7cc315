package host

import (
	"context"

	"teahouse/node/storage/retention"
	"teahouse/pkg/game"
)

// makeRetention makes the services that decide what the cluster keeps, and delete the rest.
func (n *node) makeRetention() (err error) {
	n.keep, err = retention.NewPolicy(retention.PolicyConfig{
		Store: n.store.Marks, Node: n.name, Members: n.memberNames, Leads: n.member.ServesCoordinator, StoreEvents: n.store.Webhooks.StoreEvents, Logger: n.log,
		Settings: retention.Settings{Keep: n.cfg.Keep, WebhookBacklog: n.cfg.Backend.WebhookBacklog, Webhooks: n.cfg.Backend.WebhookURL != ""},
	})
	if err != nil {
		return err
	}
	n.old, err = retention.New(retention.Config{
		Store: n.store.Retention, Leads: n.member.LeadsCoordinator, Limits: n.keep.InForce, Logger: n.log,
		Known: func(player game.PlayerID) bool { return n.coord.Searching() || n.coord.Who(player).Name != "" }, // n.coord is set before any group has a leader
	})
	return err
}

func (n *node) loadRetention(ctx context.Context) error {
	_, err := awaitDatabase(ctx, n.log, func() (struct{}, error) { return struct{}{}, n.keep.Load(ctx) })
	return err
}

func (n *node) memberNames() (names []string) {
	for _, m := range n.member.View().Members.GetMembers() {
		names = append(names, m.Name)
	}
	return names
}

func (n *node) webhookBacklog(ctx context.Context) (int, error) {
	limits, err := n.keep.InForce(ctx)
	return limits.WebhookBacklog, err
}
