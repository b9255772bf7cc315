package membership

import (
	"context"
	"errors"

	"teahouse/node/shard"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
)

// OtherVoters returns the voters of a group apart from this node. A voter that has left the member list counts, and never answers.
func (n *Node) OtherVoters(id game.GroupID) (voters []shard.Voter) {
	unreachable := func(context.Context, *linkpb.Request) (*linkpb.Response, error) {
		return nil, errors.New("the voter is not a member of the cluster")
	}
	group, ok := n.raft.Group(raftgroup.GroupID(id))
	if !ok { // the replica is stopping, and must not count as a majority by itself
		return []shard.Voter{unreachable}
	}
	names := make(map[raftgroup.ServerID]string)
	for name, server := range servers(n.View().Members) {
		names[server] = name
	}
	for _, m := range group.Status().Members {
		switch name, listed := names[m.ID]; {
		case !m.Voter || m.ID == n.server:
		case !listed:
			voters = append(voters, unreachable)
		default:
			voters = append(voters, func(ctx context.Context, req *linkpb.Request) (*linkpb.Response, error) {
				return n.peers.Ask(ctx, name, req)
			})
		}
	}
	return voters
}
