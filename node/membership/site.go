package membership

import (
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// Site implements shard.Config.Site. The cluster counts as reachable if a gateway is linked and the coordinator, which logins need, has a
// leader. Replies and latency are ignored, so rate limits and load never stop the clocks of matches.
func (n *Node) Site() (reachable bool, orders *linkpb.MatchClocks) {
	reachable = n.peers.Leader(game.Coordinator) != "" && len(n.in.Gateways()) > 0
	return reachable, n.View().Message.GetMatchClocks()
}
