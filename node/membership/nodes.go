package membership

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/placement"
	"teahouse/node/coordinator/state"
	"teahouse/node/runtime/service"
	problem "teahouse/pkg/admin/health"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// nodes reports the members and the placement of the shards, or logs an operator's change to them.
func (n *Node) nodes(c service.Call[linkpb.Nodes]) {
	m, reply := c.Body, c.Reply
	refuse := func(code wirepb.Code, detail string) { reply(&linkpb.Response{Code: code, Detail: detail}) }
	group, ok := n.raft.Group(raftgroup.Coordinator)
	if !ok || !n.ServesCoordinator() {
		refuse(wirepb.Code_NOT_LEADER, "")
		return
	}
	v := n.coord.View()
	if link.NodesChange(m) == "" {
		n.answerNodes(group, reply)
		return
	}
	silent, _ := unanswered(n.answering(group), v.Members) // members that are only briefly unresponsive are ignored: they may have just joined
	code, why := n.refuseNodes(m, v.Members, silent)
	if code == wirepb.Code_OK {
		code, why = n.refuseOverride(m, v.Members)
	}
	if code != wirepb.Code_OK {
		refuse(code, why)
		return
	}
	if m.DryRun && m.Lost != 0 {
		n.previewLoss(game.GroupID(m.Lost), group, reply)
		return
	}
	done := m.Successor != "" && replaced(v.Members, m.Drain) && evicted(v.Members, m.Drain) == ""
	if m.DryRun || done {
		n.answerNodes(group, reply)
		return
	}
	n.log.Warn("operator changed the nodes", "change", m)
	n.change(m, func(r *linkpb.Response) {
		if r.Code != wirepb.Code_OK {
			reply(r)
			return
		}
		n.health.say("the requested change is being planned") // else it would look done until the planner has seen it
		n.answerNodes(group, reply)
	})
}

// change proposes an operator's change to the coordinator's log; done is called exactly once.
func (n *Node) change(m *linkpb.Nodes, done func(*linkpb.Response)) {
	t := &coordpb.Tend{
		Node: m.Drain + m.Undrain + m.Weigh + m.Zone.GetNode(), Shrink: m.Shrink, Weight: m.Weight, Hold: m.Hold,
		Votes: m.Voters, Manual: m.Manual, Retire: m.Retire,
	}
	if m.Drain+m.Undrain != "" {
		t.Drain = new(m.Drain != "")
	}
	if m.Zone != nil {
		t.Zone = &m.Zone.Name
	}
	switch {
	case m.Admit != "":
		n.admit(m.Admit, done)
	case m.Move != nil:
		step, members := n.move(m.Move)
		n.coord.Arrange(step, members, done)
	case m.Lost != 0:
		n.startAbandon(game.GroupID(m.Lost), done)
	case m.Transfer != 0:
		step, members := n.lead(m)
		if step.Empty() { // the node is already the preferred leader
			done(&linkpb.Response{})
			return
		}
		n.coord.Arrange(step, members, done)
	case m.Successor != "" && evicted(n.coord.View().Members, m.Drain) == "":
		members := n.coord.View().Members.GetMembers()
		i := slices.IndexFunc(members, func(old *linkpb.Member) bool { return old.Name == m.Drain })
		if i < 0 { // it has just been removed
			done(&linkpb.Response{})
			return
		}
		n.coord.Tend(&coordpb.Tend{Node: m.Successor, Weight: max(1, members[i].Weight)}, func(r *linkpb.Response) {
			if r.Code != wirepb.Code_OK {
				done(r)
				return
			}
			n.coord.Tend(t, done)
		})
	default:
		n.coord.Tend(t, done)
	}
}

// lead returns the step that gives a shard the leader that an operator has chosen, and the number of the member list it is based on.
func (n *Node) lead(m *linkpb.Nodes) (placement.Step, uint64) {
	cluster, number := n.planned()
	return placement.Lead(cluster, m.Transfer, m.Leader), number
}

// replaced reports whether a node was a member and has been removed.
func replaced(members *linkpb.Members, name string) bool {
	return servers(members)[name] == "" && slices.ContainsFunc(members.GetRetired(), func(server string) bool {
		i := strings.LastIndexByte(server, '-') // the disk's id follows
		return i > 0 && server[:i] == name
	})
}

// refuseNodes validates a change before it is proposed, because a rejection in the log carries no reason. silent are the unreachable
// members.
func (n *Node) refuseNodes(m *linkpb.Nodes, members *linkpb.Members, silent []string) (wirepb.Code, string) {
	set := slices.DeleteFunc([]string{m.Drain, m.Undrain, m.Weigh, m.Leader, m.Zone.GetNode()}, func(s string) bool { return s == "" })
	plan, _ := n.coord.Planned()
	stay := 0
	for _, p := range plan.Members {
		hosts := slices.ContainsFunc(plan.Shards, func(s placement.Shard) bool { return slices.Contains(s.Replicas, p.Name) })
		awaitsEviction := !hosts && slices.Contains(silent, p.Name) && p.Name != m.Drain
		if !p.Draining && !awaitsEviction {
			stay++
		}
	}
	switch {
	case len(set) > 1:
		return wirepb.Code_BAD_REQUEST, "one change at a time"
	case m.Successor != "":
		set = append(set, m.Successor)
	case m.Move != nil:
		set = append(set, m.Move.From, m.Move.To)
	}
	for _, name := range set {
		gone := evicted(members, name) != "" || m.Successor != "" && replaced(members, name)
		removesAgain := name == m.Drain && gone
		if servers(members)[name] == "" && !removesAgain {
			detail := fmt.Sprintf("unknown node %q: want one of %s", name, strings.Join(slices.Sorted(maps.Keys(servers(members))), ", "))
			if name == m.Drain || name == m.Undrain {
				detail += "; for a gateway, use admin gateway drain or undrain"
			}
			return wirepb.Code_NOT_FOUND, detail
		}
	}
	if m.Successor != "" && (m.Successor == m.Drain || isDraining(members, m.Successor) || slices.Contains(silent, m.Successor)) {
		return wirepb.Code_UNAVAILABLE, m.Successor + " cannot be the replacement: it is unreachable or draining"
	}
	if m.Transfer != 0 {
		if step, _ := n.lead(m); step.Empty() && step.Why != "" {
			return wirepb.Code_UNAVAILABLE, step.Why
		}
	}
	if m.Lost != 0 {
		if plan.Last < m.Lost {
			return wirepb.Code_NOT_FOUND, fmt.Sprintf("shard %d has never existed", m.Lost)
		}
		if why := n.refuseLost(game.GroupID(m.Lost)); why != "" {
			return wirepb.Code_UNAVAILABLE, why
		}
	}
	switch {
	case m.Weigh != "" && (m.Weight < 1 || m.Weight > state.MaxWeight):
		return wirepb.Code_BAD_REQUEST, fmt.Sprintf("weight %d: want 1 to %d", m.Weight, state.MaxWeight)
	case m.Drain == "" || servers(members)[m.Drain] == "" || isDraining(members, m.Drain):
		return wirepb.Code_OK, ""
	case stay == 1:
		return wirepb.Code_UNAVAILABLE, m.Drain + " is the last node"
	case stay <= plan.Replicas && !m.Shrink:
		return wirepb.Code_UNAVAILABLE, fmt.Sprintf("%d nodes would remain, leaving tables with %d replicas instead of %d: add a node first, or use --shrink", stay-1, stay-1, min(stay, plan.Replicas))
	case slices.Contains(silent, m.Drain) && !m.Dead && m.Successor == "":
		return wirepb.Code_UNAVAILABLE, m.Drain + " is unreachable: start it first, or use --dead if it will not come back"
	case m.Force:
		return wirepb.Code_OK, ""
	}
	risk := problem.ZoneRisk(members, m.Drain)
	if risk != "" && !m.Shrink && !slices.Contains(silent, m.Drain) {
		return wirepb.Code_UNAVAILABLE, risk + "; add a node to that zone first, or use admin drain --force"
	}
	if m.Successor != "" {
		return wirepb.Code_OK, ""
	}
	why := refuseOverload(n.load, m.Drain, members, silent)
	if why != "" {
		return wirepb.Code_UNAVAILABLE, why
	}
	return wirepb.Code_OK, ""
}

func (n *Node) answerNodes(group *raftgroup.Group, reply func(*linkpb.Response)) {
	reply(service.OK(n.Placed(group)))
}

// Placed returns the placement and the members' health, as the coordinator's leader knows them.
func (n *Node) Placed(group *raftgroup.Group) *linkpb.NodesReply {
	v := n.coord.View()
	plan, number := n.coord.Planned()
	out := &linkpb.NodesReply{
		Members: v.Members, Hold: v.Hold, Next: n.health.says(number), Voters: v.Votes, Manual: v.Manual, Applicants: n.applicants.all(v.Members),
		Stores: n.cfg.Stores(), Traffic: n.cfg.Traffic(), Restoring: n.restorer.Status(),
	}
	out.Silent, out.Unheard = unanswered(n.answering(group), v.Members)
	out.Halted, out.Behind = n.health.ailing(plan)
	out.Stopping = n.health.stopping()
	out.Slow, out.Probation = n.health.troubled()
	out.DatabaseBehind, out.Impairments = n.health.problems()
	out.Shards = append(out.Shards, &linkpb.Placement{Replicas: plan.Voters, Leader: n.name, Moving: plan.Electing})
	for _, s := range plan.Shards {
		out.Shards = append(out.Shards, &linkpb.Placement{
			Group: s.ID, Replicas: s.Replicas, Leader: n.peers.Leader(game.GroupID(s.ID)), Filling: s.Filling,
			Moving: s.Moving, Retiring: s.Retiring, Tables: uint32(s.Tables),
		})
	}
	n.load.Describe(out)
	n.reportTransfers(out, plan)
	return out
}
