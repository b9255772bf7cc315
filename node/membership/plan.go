package membership

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"time"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/placement"
	"teahouse/node/membership/discovery"
	"teahouse/node/membership/hosting"
	"teahouse/node/membership/survey"
	"teahouse/node/runtime/duty"
	"teahouse/node/runtime/remote"
	"teahouse/pkg/base/phase"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

const (
	// arrangeEvery is how often the coordinator's leader checks whether groups must be changed. While none is, and on other nodes,
	// the checks follow the surveys.
	arrangeEvery = 100 * time.Millisecond
	// alignTimeout bounds one step of a group.
	alignTimeout = 5 * time.Second
)

// planner moves replicas, evicts dead nodes and marks stalled shards while this node leads the coordinator. Package placement decides.
type planner struct {
	cluster      string
	giveUpAfter  time.Duration
	groups       *hosting.Groups
	raft         *raftgroup.Host
	peers        *remote.Peers
	coord        *coordinator.Coordinator
	attendance   *hosting.Attendance
	directory    *discovery.Directory
	aligner      *aligner
	health       *health
	load         Load
	keepsObjects func(ctx context.Context, node string) bool
	fence        func(ctx context.Context, cluster string, table game.TableID, correspondence bool) error
	log          *slog.Logger
}

// arrange reconfigures every group to the nodes that the coordinator's log assigns to it, and has the planner update the assignments
// after a node has joined, is draining, or has a new disk. The pending work is in that log, and the completed work is in the groups'
// own Raft configurations, so the next leader can continue.
func (p *planner) arrange(ctx context.Context) error {
	said := make(map[game.GroupID]string) // log each reason once: a node may be down for long
	busy := false
	step := func(ctx context.Context) error {
		v := p.coord.View()
		changing := v.Changing()
		for _, group := range changing {
			done, err := p.aligned(ctx, group.ID, v)
			if err != nil && said[group.ID] != err.Error() {
				said[group.ID] = err.Error()
				p.log.Info("a group has not reached its target membership yet", "group", group.ID, "reason", err)
			}
			if done {
				delete(said, group.ID)
				p.log.Info("a group reached its target membership", "group", group.ID)
				// The replies are ignored: the next view shows whether these commands took effect.
				if group.Replaced {
					p.coord.Replaced(v.Replacing.Server, group.ID, func(*linkpb.Response) {})
				}
				if group.Number != 0 {
					p.coord.Arranged(group.ID, group.Number, func(*linkpb.Response) {})
				}
			}
			if !done && group.ID == game.Coordinator && group.Replaced {
				break // the coordinator's quorum is repaired first
			}
		}
		atRest := p.plan(ctx, p.coord.View())
		busy = len(changing) > 0 || !atRest
		return nil
	}
	idle := func() {
		p.health.forget()
		busy = false
	}
	pause := func(int) time.Duration {
		if busy {
			return phase.Until(time.Now(), arrangeEvery)
		}
		return 0
	}
	return duty.Poll{Every: survey.Every, Pause: pause, Leads: p.groups.ServesCoordinator, Step: step, Idle: idle}.Run(ctx)
}

// stepped has a group's leader take one reconfiguration step, and returns its reply.
func (p *planner) stepped(ctx context.Context, group game.GroupID, v coordinator.View) (*linkpb.AlignReply, error) {
	ctx, cancel := context.WithTimeout(ctx, alignTimeout)
	defer cancel()
	if group == game.Coordinator {
		return p.aligner.align(ctx, group)
	}
	if p.peers.Leader(group) == "" { // waiting for one would hold up the repair of the other groups
		return nil, errors.New("the shard has no leader")
	}
	reply := new(linkpb.AlignReply)
	return reply, p.groups.Call(ctx, group, link.MethodAlign, 0, &linkpb.Align{Members: v.Members.GetNumber()}, reply)
}

// aligned makes a group's leader take one step, and reports whether none is left.
func (p *planner) aligned(ctx context.Context, group game.GroupID, v coordinator.View) (bool, error) {
	reply, err := p.stepped(ctx, group, v)
	if err == nil && reply.Waiting != "" {
		err = errors.New(reply.Waiting)
	}
	return err == nil && reply.Done, err
}

// plan asks the planner for one step and proposes it. It reports whether the planner has nothing to do or to wait for.
func (p *planner) plan(ctx context.Context, v coordinator.View) (atRest bool) {
	group, ok := p.raft.Group(raftgroup.Coordinator)
	if !ok {
		return true
	}
	cluster, number := p.coord.Planned()
	p.health.lookAtShards(&cluster, p.peers.Leader)
	lost, knows := p.health.lookAtMembers(&cluster, p.attendance.Status(group), v.Members, p.directory.Shows, p.giveUpAfter)
	switch {
	case v.Hold && !p.health.stopWaits(): // the stop would cost a quorum when its wait ends
		p.health.say("nothing: rebalancing is on hold")
		return true
	case !knows:
		p.health.say("the coordinator's new leader is checking the nodes' health")
		return false
	}
	if lost != "" && !v.Hold {
		evict := &coordpb.Tend{Node: lost, Drain: new(true), Evict: true}
		stopped := slices.ContainsFunc(v.Members.GetMembers(), func(m *linkpb.Member) bool { return m.Name == lost && m.Stopped })
		if stopped {
			evict.Members = v.Members.GetNumber() // it may be returning
		}
		p.coord.Tend(evict, func(r *linkpb.Response) {
			switch {
			case r.Code != wirepb.Code_OK:
			case stopped:
				p.log.Info("forgetting a node that has stopped gracefully", "node", lost)
			default:
				p.log.Warn("evicting a node that has been unreachable for too long", "node", lost, "after", p.giveUpAfter)
			}
		})
	}
	for i, s := range cluster.Shards {
		if s.Retiring && s.Tables == 0 && !p.isIdle(ctx, game.GroupID(s.ID), v) {
			cluster.Shards[i].Tables = 1
		}
	}
	p.load.MarkOverloads(cluster)
	step := placement.Next(cluster)
	if step.Empty() && !v.Hold { // a leadership may also move while the planner waits, as for a dead node
		if move := p.load.Relieve(ctx, cluster, number, step.Why == ""); !move.Empty() {
			p.health.planned(cluster, move, number)
			return false
		}
	}
	if p.keepsObjects(ctx, step.Dismiss) {
		step = placement.Step{Why: step.Dismiss + " is moving its objects to other nodes"}
	}
	step.Why = p.health.orTransfer(step.Why, cluster, p.peers.Leader)
	if news := p.health.planned(cluster, step, number); news != "" {
		p.log.Info("nodes and shards", "next", news, "step", step.Why)
	}
	if !step.Empty() {
		p.coord.Arrange(step, number, func(r *linkpb.Response) { // the outcome shows in the next view
			if r.Code == wirepb.Code_BAD_REQUEST {
				p.log.Error("the planner's step is invalid for the current cluster", "step", step.Why)
			}
		})
	}
	return step.Empty() && step.Why == ""
}

// planned returns the planner's input, and the number of the member list that it is based on.
func (p *planner) planned() (placement.Cluster, uint64) {
	cluster, number := p.coord.Planned()
	for i, m := range cluster.Members {
		cluster.Members[i].Fit, cluster.Members[i].Probation = p.health.isFit(m.Name), p.health.records.Cause(m.Name)
	}
	p.load.MarkOverloads(cluster)
	return cluster, number
}

func isDraining(members *linkpb.Members, name string) bool {
	return slices.ContainsFunc(members.GetMembers(), func(m *linkpb.Member) bool { return m.Name == name && m.Draining })
}

// isIdle reports whether a shard has no work left. The coordinator learns of a table's end before its players do, so its count of
// tables is not enough.
func (p *planner) isIdle(ctx context.Context, id game.GroupID, v coordinator.View) bool {
	reply, err := p.stepped(ctx, id, v)
	return err == nil && reply.Done && !reply.Busy
}
