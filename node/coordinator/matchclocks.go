package coordinator

import (
	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/link/linkpb"
)

// OrderClocks logs an operator's change to the clocks of all correspondence matches (pause, or added time). It calls done once, with
// BUSY if another change has already used that revision.
func (c *Coordinator) OrderClocks(orders *linkpb.MatchClocks, done func(*linkpb.Response)) {
	c.command(&coordpb.Command{Body: &coordpb.Command_MatchClocks{MatchClocks: orders}}, done)
}
