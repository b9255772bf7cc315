package membership

import (
	"fmt"
	"slices"

	"teahouse/node/coordinator/placement"
	"teahouse/pkg/cluster/link/linkpb"
)

// reportTransfers adds the progress of moving correspondence matches to out, whose other fields must already be set.
func (o *operations) reportTransfers(out *linkpb.NodesReply, plan placement.Cluster) {
	healthy := len(out.Silent)+len(out.Halted)+len(out.Probation) == 0 // a slow disk alone does not stop the planner
	switch left := o.coord.TransfersLeft(); {
	case left > 0:
		out.Transfers = describeTransfers(left)
	case healthy && !out.Hold && hasSurplusMatches(plan):
		out.Transfers = "choosing the shards to retire"
	}
	if out.Next == "" {
		out.Next = out.Transfers
	}
}

// describeTransfers rounds the count up to two significant digits, so that a command which prints each change prints few lines.
func describeTransfers(left int) string {
	unit := 1
	for left > 100*unit {
		unit *= 10
	}
	return fmt.Sprintf("moving correspondence matches between shards (about %d left)", (left+unit-1)/unit*unit)
}

// hasSurplusMatches reports whether the planner is about to retire a shard, in a cluster that has correspondence matches.
func hasSurplusMatches(plan placement.Cluster) bool {
	open := slices.DeleteFunc(slices.Clone(plan.Shards), func(s placement.Shard) bool { return s.Retiring })
	return len(open) > plan.Led*len(plan.Members) && slices.ContainsFunc(open, func(s placement.Shard) bool { return s.Matches > 0 })
}
