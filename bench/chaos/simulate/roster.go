package simulate

import (
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// This file models node/membership/roster without its goroutine. Only voters replicate the coordinator; the other nodes fetch
// its view.

// viewed receives the coordinator's view of the cluster and schedules node.follow to act on it, unless the node has a newer one.
func (n *node) viewed(v coordinator.View) {
	if v.Cluster == "" || v.Members.GetNumber() <= n.newest.Members.GetNumber() {
		return
	}
	for _, g := range n.w.gateways {
		if l := n.linkTo(g.name); l != nil {
			l.members(v.Members)
		}
	}
	if n.newest = v; n.behind {
		return
	}
	n.behind = true
	n.after(n.w.between(0, 2*time.Millisecond), func() {
		n.behind, n.kept = false, n.newest
		n.follow(n.newest)
	})
}

// fetch polls the coordinator's leader for its view.
func (n *node) fetch() {
	answer := new(coordpb.FetchReply)
	n.ask(game.Coordinator, link.MethodFetch, &coordpb.Fetch{Server: string(n.server()), Members: n.view.Members.GetNumber()}, answer, func(err error) {
		if err == nil && answer.View != nil {
			n.w.reach("a node without a replica of the coordinator learns of a change", !n.replicas[0].runs)
			n.viewed(coordinator.ViewOf(answer.View))
		}
		n.after(n.w.poll(n.w.between(150*time.Millisecond, 300*time.Millisecond)+n.w.tendDelay), n.fetch)
	})
}

// fetched answers another node's request for the coordinator's view of the cluster.
func (n *node) fetched(req *linkpb.Request) *linkpb.Response {
	m, list := new(coordpb.Fetch), n.coord.View().Members
	if proto.Unmarshal(req.Payload, m) != nil || n.announced[0] == nil {
		return notLeader()
	}
	if !slices.ContainsFunc(list.GetMembers(), func(one *linkpb.Member) bool { return one.Server == m.Server }) {
		return &linkpb.Response{Code: wirepb.Code_NOT_FOUND}
	}
	n.roll.Note(n.replicas[0].term, raftgroup.ServerID(m.Server), m.Members, list.GetNumber(), n.w.clock())
	return n.coord.Fetch(m)
}

// answering returns the Raft status of the coordinator's leader, extended to all cluster members.
func (n *node) answering() raftgroup.Status {
	linked := func(name string) bool {
		return !n.w.isCut(n.name, name) && slices.ContainsFunc(n.w.nodes, func(o *node) bool { return o.name == name && o.up })
	}
	return n.roll.Complete(n.replicas[0].status(), n.coord.View().Members, linked, n.w.clock())
}
