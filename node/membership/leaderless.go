package membership

import (
	"context"
	"time"

	"teahouse/node/membership/leadership"
	"teahouse/node/runtime/service"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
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
		if !ok {
			continue
		}
		if st := group.Status(); st.Leading || st.Leader == "" || !n.catchUp.keepsUp(st) || !Votes(st, n.server) {
			continue
		}
		if !n.asks(group, c.From) {
			continue
		}
		if _, pending := n.asking.LoadOrStore(id, true); pending {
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

// asks applies the policy to a group that this node follows. gateway is as in leadership.Asks.
func (n *Node) asks(group *raftgroup.Group, gateway string) bool {
	id, st := game.GroupID(group.ID()), group.Status()
	links := leadership.Links{
		Timely: group.Steady(), Pausing: n.keepsPausing(), Returning: n.contact.returning.Load(),
		Gateways: make(map[string]leadership.Link),
	}
	for _, name := range n.in.Gateways() {
		links.Gateways[name] = leadership.Link{Up: true, Proven: !n.contacts.Relinked(peer.RoleGateway, name, provenAfter)}
	}
	for name, server := range servers(n.View().Members) {
		if !Votes(st, server) {
			continue
		}
		links.Voters = append(links.Voters, leadership.Link{
			Up:      name == n.name || n.peers.Linked(name),
			Suspect: n.contacts.Unsteady(name),
			Proven:  !n.contacts.Relinked(peer.RoleNode, name, provenAfter),
		})
	}
	return !n.leaving.Load() && leadership.Asks(n.replica(id, n.name, n.describe(id)), links, gateway)
}

// keepsPausing reports whether this process has been paused repeatedly, and has not run steadily for calmAfter since.
func (n *Node) keepsPausing() bool {
	const calmAfter = 4 * time.Second
	pauses := n.transport.Pauses()
	return pauses.Slack() > 0 && pauses.Within(calmAfter) > 0
}

// ask requests a group's leadership from its leader, and reports whether the leader agreed. See handleTransferRequest.
func (n *Node) ask(ctx context.Context, group game.GroupID) bool {
	ctx, cancel := context.WithTimeout(ctx, n.transport.Stretch(yieldTimeout))
	defer cancel()
	err := n.Call(ctx, group, link.MethodYield, 0, n.describe(group), new(linkpb.YieldReply))
	n.log.Debug("requested leadership", "group", group, "error", err)
	return err == nil
}
