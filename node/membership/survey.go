package membership

import (
	"context"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"
	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/placement"
	"teahouse/node/membership/leadership"
	"teahouse/node/runtime/service"
	"teahouse/pkg/base/phase"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

const (
	// surveyEvery is the period of surveys, in which a node asks all members for the state of their replicas.
	surveyEvery = 300 * time.Millisecond
	// surveyTimeout limits the wait for one node's report.
	surveyTimeout = 1500 * time.Millisecond
	// surveyAtOnce limits the concurrent calls of a survey.
	surveyAtOnce = 128
	// stalledReplica is how long a write of the log may take before the node's replicas count as detached.
	stalledReplica = time.Second
)

// surveys collects the members' reports while this node leads the coordinator or waits at the startup gate.
func (n *Node) surveys(ctx context.Context) error {
	for {
		if v := n.View(); n.ServesCoordinator() || n.gate.closed() != "" {
			replies := n.survey(ctx, v, v.Members.GetMembers())
			n.health.reported(reportsOf(replies))
			n.health.noteProblems(replies)
			n.load.Surveyed(n.health.forLoad(v.Members, replies))
			n.gate.update(v, replies)
		}
		if !retry.Sleep(ctx, phase.Until(time.Now(), surveyEvery)) {
			return nil
		}
	}
}

// survey asks members of v for their reports. The result lacks those that do not respond from the disk in the member list.
func (n *Node) survey(ctx context.Context, v coordinator.View, members []*linkpb.Member) map[string]*linkpb.ReplicasReply {
	var mu sync.Mutex
	replies := make(map[string]*linkpb.ReplicasReply)
	var asking errgroup.Group
	asking.SetLimit(surveyAtOnce)
	for _, m := range members {
		asking.Go(func() error {
			if reply := n.askReport(ctx, m); reply.GetServer() == m.Server {
				mu.Lock()
				defer mu.Unlock()
				replies[m.Name] = reply
			}
			return nil
		})
	}
	_ = asking.Wait() // no call returns an error
	return replies
}

// askReport returns one member's report, or nil.
func (n *Node) askReport(ctx context.Context, m *linkpb.Member) *linkpb.ReplicasReply {
	if m.Name == n.name {
		return n.report(n.name)
	}
	ctx, cancel := context.WithTimeout(ctx, n.transport.Stretch(surveyTimeout))
	defer cancel()
	reply := new(linkpb.ReplicasReply)
	payload, err := proto.Marshal(&linkpb.Records{Records: n.health.records.message().GetRecords(), Wanted: n.load.Wanted()})
	if err != nil {
		return nil
	}
	r, err := n.peers.Ask(ctx, m.Name, &linkpb.Request{Method: link.MethodReplicas, Payload: payload})
	if err != nil || r.Code != wirepb.Code_OK || proto.Unmarshal(r.Payload, reply) != nil {
		return nil
	}
	n.clocks.note(m.Name, reply.NowUnixMs, time.Now())
	return reply
}

// surveyed handles cluster.replicas.
func (n *Node) surveyed(c service.Call[linkpb.Records]) {
	if c.From == n.peers.Leader(game.Coordinator) {
		n.health.records.receive(c.Body)
		n.load.Told(c.Body.Wanted)
	}
	c.Reply(service.OK(n.report(c.From)))
}

// report is this node's report on itself.
func (n *Node) report(caller string) *linkpb.ReplicasReply {
	if caller == n.peers.Leader(game.Coordinator) {
		n.contact.surveyedBy(caller)
	}
	v := n.roster.View()
	out := &linkpb.ReplicasReply{
		Server: string(n.server), Members: v.Members.GetNumber(), Halted: n.hasHalted.Load(), InContact: n.contact.recent(),
		Joining: n.gate.newDisk && n.gate.closed() != "", CopyingObjects: n.copies(v.Members.GetNumber()),
		Slow: n.slow(), Run: n.transport.Run(), Graceful: n.disk.ClosedCleanly(), Rejoined: n.justRejoined(), NowUnixMs: time.Now().UnixMilli(),
		DatabaseBehind: n.cfg.Stores().GetDatabaseBehind(), Impairment: leadership.Failure(n.described()), Usage: n.cfg.Usage(),
	}
	out.Waits, out.Going = n.stop.waits.Load(), n.stop.going.Load()
	var groups []*raftgroup.Group
	if group, ok := n.raft.Group(raftgroup.Coordinator); ok {
		if groups = append(groups, group); group.State().Leading {
			out.Rebalancing = n.health.rebalancing(v, caller)
		}
	}
	for _, r := range n.Replicas() {
		groups = append(groups, r.Group)
	}
	usable := !n.leaving.Load() && n.stalledFor() < stalledReplica
	for _, group := range groups {
		st := group.Status()
		out.Halted = out.Halted || st.Halted != ""
		switch c := condition(st, n.server); {
		case usable && c == placement.InSync:
			out.InSync = append(out.InSync, uint32(st.ID))
		case usable && c == placement.CatchingUp:
			out.CatchingUp = append(out.CatchingUp, uint32(st.ID))
		}
	}
	return out
}

// condition judges a replica by its leader's commit index, because after a restart its own log does not show how far behind it is.
func condition(st raftgroup.Status, self raftgroup.ServerID) placement.Condition {
	switch {
	case st.Halted != "", st.Leader == "":
		return placement.Detached
	case !CaughtUp(st), !Votes(st, self):
		return placement.CatchingUp
	}
	return placement.InSync
}

func reportsOf(replies map[string]*linkpb.ReplicasReply) map[string]*placement.Report {
	reports := make(map[string]*placement.Report, len(replies))
	for name, r := range replies {
		replicas := make(map[uint32]placement.Condition)
		for _, id := range r.CatchingUp {
			replicas[id] = placement.CatchingUp
		}
		for _, id := range r.InSync {
			replicas[id] = placement.InSync
		}
		reports[name] = &placement.Report{
			Replicas: replicas, Halted: r.Halted, Joining: r.Joining, Slow: r.Slow, Run: r.Run, Graceful: r.Graceful, Rejoined: r.Rejoined,
			Waits: r.Waits, Going: r.Going,
		}
	}
	return reports
}
