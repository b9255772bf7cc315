package membership

import (
	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
)

// Site implements shard.Config.Site. Players need a gateway, and the coordinator to log in. It looks only at links and leadership,
// not at replies or latency, so rate limits and load stop no clock.
func (n *Node) Site() (reachable bool, orders *linkpb.MatchClocks) {
	reachable = n.peers.Leader(game.Coordinator) != "" && len(n.in.Gateways()) > 0
	return reachable, n.View().Message.GetMatchClocks()
}
