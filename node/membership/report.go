package membership

import (
	"time"

	"teahouse/node/coordinator/placement"
	"teahouse/node/membership/admission"
	"teahouse/node/membership/handover"
	"teahouse/node/membership/hosting"
	"teahouse/node/membership/leadership"
	"teahouse/node/membership/roster"
	"teahouse/node/membership/stopping"
	"teahouse/node/membership/survey"
	"teahouse/node/runtime/remote"
	"teahouse/node/runtime/service"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/cluster/raftgroup/raftstore"
	"teahouse/pkg/game"
)

// stalledReplica is how long a write of the log may take before the node's replicas count as detached.
const stalledReplica = time.Second

// reporter answers surveys with what the parts of this node say.
type reporter struct {
	server      raftgroup.ServerID
	disk        *raftstore.Disk
	groups      *hosting.Groups
	raft        *raftgroup.Host
	peers       *remote.Peers
	roster      *roster.Roster
	transport   *peer.Transport
	keeper      *hosting.Keeper
	diskWatch   *hosting.DiskWatch
	joiner      *admission.Joiner
	leaderships *handover.Leaderships
	stop        *stopping.Procedure
	contact     *survey.Contact
	gate        *survey.Gate
	health      *health
	load        Load
	copies      func(members uint64) bool
	stores      func() *linkpb.Stores
	usage       func() *linkpb.Usage
	described   func() *linkpb.Yield
}

// news returns what this node's surveys tell the members, which take it only from the coordinator's leader.
func (r *reporter) news() *linkpb.Records {
	return &linkpb.Records{Records: r.health.records.Message().GetRecords(), Wanted: r.load.Wanted()}
}

// surveyed handles cluster.replicas.
func (r *reporter) surveyed(c service.Call[linkpb.Records]) {
	if c.From == r.peers.Leader(game.Coordinator) {
		r.health.records.Receive(c.Body)
		r.load.Told(c.Body.Wanted)
	}
	c.Reply(service.OK(r.report(c.From)))
}

// report is this node's report on itself.
func (r *reporter) report(caller string) *linkpb.ReplicasReply {
	if caller == r.peers.Leader(game.Coordinator) {
		r.contact.SurveyedBy(caller)
	}
	v := r.roster.View()
	out := &linkpb.ReplicasReply{
		Server: string(r.server), Members: v.Members.GetNumber(), Halted: r.keeper.HasHalted(), InContact: r.contact.Recent(),
		Joining: r.gate.Joining(), CopyingObjects: r.copies(v.Members.GetNumber()),
		Slow: r.diskWatch.Slow(), Run: r.transport.Run(), Graceful: r.disk.ClosedCleanly(), Rejoined: r.joiner.JustRejoined(), NowUnixMs: time.Now().UnixMilli(),
		DatabaseBehind: r.stores().GetDatabaseBehind(), Impairment: leadership.Failure(r.described()), Usage: r.usage(),
	}
	out.Waits, out.Going = r.stop.Waits(), r.stop.Going()
	var groups []*raftgroup.Group
	if group, ok := r.raft.Group(raftgroup.Coordinator); ok {
		if groups = append(groups, group); group.State().Leading {
			out.Rebalancing = r.health.rebalancing(v, caller)
		}
	}
	for _, replica := range r.groups.Replicas() {
		groups = append(groups, replica.Group)
	}
	usable := !r.leaderships.Leaving() && r.diskWatch.StalledFor() < stalledReplica
	for _, group := range groups {
		st := group.Status()
		out.Halted = out.Halted || st.Halted != ""
		switch c := survey.Condition(st, r.server); {
		case usable && c == placement.InSync:
			out.InSync = append(out.InSync, uint32(st.ID))
		case usable && c == placement.CatchingUp:
			out.CatchingUp = append(out.CatchingUp, uint32(st.ID))
		}
	}
	return out
}
