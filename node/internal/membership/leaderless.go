package membership

import (
	"context"
	"slices"
	"time"

	"teahouse/node/internal/service"
	"teahouse/pkg/game"
	"teahouse/pkg/link"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/peer"
	"teahouse/pkg/raftgroup"
)

// provenAfter is how long a link must hold after a break before a leadership moves for its sake.
const provenAfter = 15 * time.Second

// handleLeaderless handles a gateway's report of groups whose leader it cannot rely on. Usually an election is under way. But if a group has a
// leader that only this gateway cannot reach, its players would stall for as long as that lasts. So this node requests the leadership.
func (n *Node) handleLeaderless(c service.Call[linkpb.Unled]) {
	m, reply := c.Body, c.Reply
	reply(&linkpb.Response{})
	for _, id := range m.Groups {
		group, ok := n.raft.Group(raftgroup.GroupID(id))
		if !ok || n.leaving.Load() {
			continue
		}
		if st := group.Status(); st.Leading || st.Leader == "" || !n.catchUp.keepsUp(st) || !Votes(st, n.server) {
			continue
		}
		if !n.worthMoving(c.From, group.Status()) {
			continue
		}
		if _, asks := n.asking.LoadOrStore(id, true); asks {
			continue
		}
		err := n.pool.Submit(func() {
			defer n.asking.Delete(id)
			n.ask(context.Background(), game.GroupID(id))
		})
		if err != nil {
			n.asking.Delete(id) // the gateway will report it again
		}
	}
}

// worthMoving reports whether this node should take a group over for a gateway. A lossy or flapping link looks healthy whenever it
// has just returned, and the leadership would soon move back. So the link to that gateway must be proven and those to a quorum steady,
// unless no other gateway with a proven link could take the players.
func (n *Node) worthMoving(gateway string, st raftgroup.Status) bool {
	proven := func(name string) bool { return !n.contacts.Relinked(peer.RoleGateway, name, provenAfter) }
	isAlternative := func(other string) bool { return other != gateway && proven(other) }
	if !slices.ContainsFunc(n.in.Gateways(), isAlternative) {
		return true
	}
	return proven(gateway) && !n.quorumNeeds(st, n.contacts.Unsteady)
}

// flaps reports whether the links to a node keep breaking, and have not held since.
func (n *Node) flaps(node string) bool {
	return n.contacts.Unsteady(node) && n.contacts.Relinked(peer.RoleNode, node, provenAfter)
}

// quorumNeeds reports whether this node reaches a quorum of a group only with voters that are faulty.
func (n *Node) quorumNeeds(st raftgroup.Status, faulty func(node string) bool) bool {
	voters, sound, doubted := 0, 0, 0
	for name, server := range servers(n.View().Members) {
		if !Votes(st, server) {
			continue
		}
		voters++
		switch {
		case faulty(name):
			doubted++
		case name == n.name, n.peers.Linked(name):
			sound++
		}
	}
	return doubted > 0 && 2*sound <= voters
}

// ask requests a group's leadership from its leader, and reports whether the leader agreed. See handleTransferRequest.
func (n *Node) ask(ctx context.Context, group game.GroupID) bool {
	ctx, cancel := context.WithTimeout(ctx, n.transport.Stretch(yieldTimeout))
	defer cancel()
	own := n.describe(group)
	if own.Standing.LacksTables > 0 { // a leader of release 0.8.0 would agree, and this node would void those tables
		return false
	}
	err := n.Call(ctx, group, link.MethodYield, 0, own, new(linkpb.YieldReply))
	n.log.Debug("requested leadership", "group", group, "error", err)
	return err == nil
}
