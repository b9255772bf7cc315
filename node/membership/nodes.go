package membership

import (
	"context"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"strings"
	"time"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/placement"
	"teahouse/node/coordinator/state"
	"teahouse/node/membership/admission"
	"teahouse/node/membership/hosting"
	"teahouse/node/membership/roster"
	"teahouse/node/runtime/remote"
	"teahouse/node/runtime/service"
	"teahouse/node/runtime/workers"
	"teahouse/node/storage/restore"
	problem "teahouse/pkg/admin/health"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// operations answers the operators' requests about nodes, shards and the level while this node leads the coordinator.
type operations struct {
	name, cluster string
	levels        versions.Range
	giveUpAfter   time.Duration
	groups        *hosting.Groups
	raft          *raftgroup.Host
	peers         *remote.Peers
	coord         *coordinator.Coordinator
	contacts      *link.Contacts
	attendance    *hosting.Attendance
	admitter      *admission.Admitter
	transport     *peer.Transport
	planner       *planner
	health        *health
	load          Load
	restorer      *restore.Restorer
	pool, lookup  *workers.Pool
	stores        func() *linkpb.Stores
	traffic       func() *linkpb.Traffic
	void          func(ctx context.Context, cluster string, table game.TableID) error
	log           *slog.Logger
}

// nodes reports the members and the placement of the shards, or logs an operator's change to them.
func (o *operations) nodes(c service.Call[linkpb.Nodes]) {
	m, reply := c.Body, c.Reply
	refuse := func(code wirepb.Code, detail string) { reply(&linkpb.Response{Code: code, Detail: detail}) }
	group, ok := o.raft.Group(raftgroup.Coordinator)
	if !ok || !o.groups.ServesCoordinator() {
		refuse(wirepb.Code_NOT_LEADER, "")
		return
	}
	v := o.coord.View()
	if link.NodesChange(m) == "" {
		o.answerNodes(group, reply)
		return
	}
	silent, _ := unanswered(o.attendance.Status(group), v.Members) // members that are only briefly unresponsive are ignored: they may have just joined
	code, why := o.refuseNodes(m, v.Members, silent)
	if code == wirepb.Code_OK {
		code, why = o.refuseOverride(m, v.Members)
	}
	if code != wirepb.Code_OK {
		refuse(code, why)
		return
	}
	if m.DryRun && m.Lost != 0 {
		o.previewLoss(game.GroupID(m.Lost), group, reply)
		return
	}
	done := m.Successor != "" && replaced(v.Members, m.Drain) && roster.Evicted(v.Members, m.Drain) == ""
	if m.DryRun || done {
		o.answerNodes(group, reply)
		return
	}
	o.log.Warn("operator changed the nodes", "change", m)
	o.change(m, func(r *linkpb.Response) {
		if r.Code != wirepb.Code_OK {
			reply(r)
			return
		}
		o.health.say("the requested change is being planned") // else it would look done until the planner has seen it
		o.answerNodes(group, reply)
	})
}

// change proposes an operator's change to the coordinator's log; done is called exactly once.
func (o *operations) change(m *linkpb.Nodes, done func(*linkpb.Response)) {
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
		o.admitter.Approve(m.Admit, done)
	case m.Move != nil:
		step, members := o.move(m.Move)
		o.coord.Arrange(step, members, done)
	case m.Lost != 0:
		o.startAbandon(game.GroupID(m.Lost), done)
	case m.Transfer != 0:
		step, members := o.lead(m)
		if step.Empty() { // the node is already the preferred leader
			done(&linkpb.Response{})
			return
		}
		o.coord.Arrange(step, members, done)
	case m.Successor != "" && roster.Evicted(o.coord.View().Members, m.Drain) == "":
		members := o.coord.View().Members.GetMembers()
		i := slices.IndexFunc(members, func(old *linkpb.Member) bool { return old.Name == m.Drain })
		if i < 0 { // it has just been removed
			done(&linkpb.Response{})
			return
		}
		o.coord.Tend(&coordpb.Tend{Node: m.Successor, Weight: max(1, members[i].Weight)}, func(r *linkpb.Response) {
			if r.Code != wirepb.Code_OK {
				done(r)
				return
			}
			o.coord.Tend(t, done)
		})
	default:
		o.coord.Tend(t, done)
	}
}

// lead returns the step that gives a shard the leader that an operator has chosen, and the number of the member list it is based on.
func (o *operations) lead(m *linkpb.Nodes) (placement.Step, uint64) {
	cluster, number := o.planner.planned()
	return placement.Lead(cluster, m.Transfer, m.Leader), number
}

// replaced reports whether a node was a member and has been removed.
func replaced(members *linkpb.Members, name string) bool {
	return roster.Servers(members)[name] == "" && slices.ContainsFunc(members.GetRetired(), func(server string) bool {
		i := strings.LastIndexByte(server, '-') // the disk's id follows
		return i > 0 && server[:i] == name
	})
}

// refuseNodes validates a change before it is proposed, because a rejection in the log carries no reason. silent are the unreachable
// members.
func (o *operations) refuseNodes(m *linkpb.Nodes, members *linkpb.Members, silent []string) (wirepb.Code, string) {
	set := slices.DeleteFunc([]string{m.Drain, m.Undrain, m.Weigh, m.Leader, m.Zone.GetNode()}, func(s string) bool { return s == "" })
	plan, _ := o.coord.Planned()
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
		gone := roster.Evicted(members, name) != "" || m.Successor != "" && replaced(members, name)
		removesAgain := name == m.Drain && gone
		if roster.Servers(members)[name] == "" && !removesAgain {
			detail := fmt.Sprintf("unknown node %q: want one of %s", name, strings.Join(slices.Sorted(maps.Keys(roster.Servers(members))), ", "))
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
		if step, _ := o.lead(m); step.Empty() && step.Why != "" {
			return wirepb.Code_UNAVAILABLE, step.Why
		}
	}
	if m.Lost != 0 {
		if plan.Last < m.Lost {
			return wirepb.Code_NOT_FOUND, fmt.Sprintf("shard %d has never existed", m.Lost)
		}
		if why := o.refuseLost(game.GroupID(m.Lost)); why != "" {
			return wirepb.Code_UNAVAILABLE, why
		}
	}
	switch {
	case m.Weigh != "" && (m.Weight < 1 || m.Weight > state.MaxWeight):
		return wirepb.Code_BAD_REQUEST, fmt.Sprintf("weight %d: want 1 to %d", m.Weight, state.MaxWeight)
	case m.Drain == "" || roster.Servers(members)[m.Drain] == "" || isDraining(members, m.Drain):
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
	why := refuseOverload(o.load, m.Drain, members, silent)
	if why != "" {
		return wirepb.Code_UNAVAILABLE, why
	}
	return wirepb.Code_OK, ""
}

func (o *operations) answerNodes(group *raftgroup.Group, reply func(*linkpb.Response)) {
	reply(service.OK(o.placed(group)))
}

// placed returns the placement and the members' health, as the coordinator's leader knows them.
func (o *operations) placed(group *raftgroup.Group) *linkpb.NodesReply {
	v := o.coord.View()
	plan, number := o.coord.Planned()
	out := &linkpb.NodesReply{
		Members: v.Members, Hold: v.Hold, Next: o.health.says(number), Voters: v.Votes, Manual: v.Manual, Applicants: o.admitter.Applicants.All(v.Members),
		Stores: o.stores(), Traffic: o.traffic(), Restoring: o.restorer.Status(),
	}
	out.Silent, out.Unheard = unanswered(o.attendance.Status(group), v.Members)
	out.Halted, out.Behind = o.health.ailing(plan)
	out.Stopping = o.health.stopping()
	out.Slow, out.Probation = o.health.troubled()
	out.DatabaseBehind, out.Impairments = o.health.problems()
	out.Shards = append(out.Shards, &linkpb.Placement{Replicas: plan.Voters, Leader: o.name, Moving: plan.Electing})
	for _, s := range plan.Shards {
		out.Shards = append(out.Shards, &linkpb.Placement{
			Group: s.ID, Replicas: s.Replicas, Leader: o.peers.Leader(game.GroupID(s.ID)), Filling: s.Filling,
			Moving: s.Moving, Retiring: s.Retiring, Tables: uint32(s.Tables),
		})
	}
	o.load.Describe(out)
	o.reportTransfers(out, plan)
	return out
}

// refuseOverride validates an operator's placement override against node/coordinator/placement.
func (o *operations) refuseOverride(m *linkpb.Nodes, members *linkpb.Members) (wirepb.Code, string) {
	if m.Move != nil {
		if step, _ := o.move(m.Move); step.Empty() {
			return wirepb.Code_UNAVAILABLE, step.Why
		}
	}
	if m.Voters == nil && m.Zone == nil && m.Retire == 0 && m.Manual == nil {
		if m.Admit != "" && !o.admitter.Applicants.Has(m.Admit) && roster.Servers(members)[m.Admit] == "" {
			return wirepb.Code_NOT_FOUND, m.Admit + " is not waiting to join; admin joins lists the nodes that are"
		}
		return wirepb.Code_OK, ""
	}
	plan, _ := o.coord.Planned()
	stay := 0
	for _, p := range plan.Members {
		if !p.Draining {
			stay++
		}
	}
	switch votes := int(m.GetVoters()); {
	case m.Voters != nil && votes != 0 && votes != 3 && votes != 5:
		return wirepb.Code_BAD_REQUEST, fmt.Sprintf("%d voters: want 3 or 5", votes)
	case votes > stay:
		return wirepb.Code_UNAVAILABLE, fmt.Sprintf("%d voters need as many nodes, but there are only %d", votes, stay)
	case m.Retire != 0 && !slices.ContainsFunc(plan.Shards, func(s placement.Shard) bool { return s.ID == m.Retire }):
		return wirepb.Code_NOT_FOUND, fmt.Sprintf("there is no shard %d", m.Retire)
	}
	return wirepb.Code_OK, ""
}

// move returns the step that moves a shard's replica from one node to another, and the number of the member list it is based on.
func (o *operations) move(m *linkpb.Nodes_Move) (placement.Step, uint64) {
	cluster, number := o.planner.planned()
	return placement.Move(cluster, m.Shard, m.From, m.To), number
}
