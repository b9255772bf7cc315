package coordinator

import (
	"cmp"
	"context"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/pkg/cluster/link/linkpb"
)

// Carryover captures the part of the state that a restore keeps.
func (c *Coordinator) Carryover() state.Carryover {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.state.Carryover(c.unixMs())
}

// SettingsChanged receives a value after an entry that may have changed an operator's setting.
func (c *Coordinator) SettingsChanged() <-chan struct{} { return c.settingsChanged }

func (c *Coordinator) noteSettings(batch *coordpb.Batch, done *state.Effects) {
	sets := func(command *coordpb.Command) bool {
		return command.GetQueues() != nil || command.GetMaintenance() != nil || command.GetSpending() != nil
	}
	if done.Viewed || slices.ContainsFunc(batch.GetCommands(), sets) {
		select {
		case c.settingsChanged <- struct{}{}:
		default:
		}
	}
}

// Carry puts records of the carryover into a restored cluster's log, and waits for the outcome. Leader only.
func (c *Coordinator) Carry(ctx context.Context, m *coordpb.Carry) error {
	m.UnixMs = c.unixMs()
	return c.await(ctx, &coordpb.Command{Body: &coordpb.Command_Carry{Carry: m}})
}

// With returns the start of a restored cluster that has the saved settings of its predecessor. A node gets the weight of the former
// node with its name, and also the zone unless it names one itself: the cluster may have moved.
func (b Birth) With(saved *coordpb.CarriedSettings) Birth {
	b.Members = slices.Clone(b.Members)
	for i, m := range b.Members {
		at := slices.IndexFunc(saved.GetNodes(), func(former *linkpb.Member) bool { return former.Name == m.Name })
		if at >= 0 {
			b.Members[i] = proto.CloneOf(m)
			b.Members[i].Weight, b.Members[i].Zone = saved.Nodes[at].Weight, cmp.Or(m.Zone, saved.Nodes[at].Zone)
		}
	}
	var commands []*coordpb.Command
	for i, g := range saved.GetDrainedGateways() { // first, because each needs the number of the member list, and raises it
		drain := &coordpb.GatewayDrain{Name: g.Name, Forced: g.Forced, Members: max(1, b.Log) + uint64(i)}
		commands = append(commands, &coordpb.Command{Body: &coordpb.Command_GatewayDrain{GatewayDrain: drain}})
	}
	if len(saved.GetQueues()) > 0 {
		commands = append(commands, &coordpb.Command{Body: &coordpb.Command_Queues{Queues: &coordpb.Queues{Queues: saved.Queues}}})
	}
	if saved.GetMaintenance() != nil {
		commands = append(commands, &coordpb.Command{Body: &coordpb.Command_Maintenance{Maintenance: saved.Maintenance}})
	}
	if saved.GetHold() {
		commands = append(commands, &coordpb.Command{Body: &coordpb.Command_Tend{Tend: &coordpb.Tend{Hold: new(true)}}})
	}
	if saved.GetVotes() != 0 {
		commands = append(commands, &coordpb.Command{Body: &coordpb.Command_Tend{Tend: &coordpb.Tend{Votes: new(saved.Votes)}}})
	}
	if saved.GetMatchesPaused() { // time that was added is not carried, because a restore restarts every turn
		commands = append(commands, &coordpb.Command{Body: &coordpb.Command_MatchClocks{MatchClocks: &linkpb.MatchClocks{Revision: 1, Paused: true}}})
	}
	for _, m := range saved.GetSpending() { // so that the restored matches of these games hold their inventories
		commands = append(commands, &coordpb.Command{Body: &coordpb.Command_Spending{Spending: m}})
	}
	b.Commands = append(commands, b.Commands...)
	return b
}
