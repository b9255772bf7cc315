package membership

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"teahouse/node/coordinator"
	"teahouse/node/membership/leadership"
	"teahouse/node/runtime/duty"
	"teahouse/node/runtime/service"
	"teahouse/pkg/base/panics"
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

// arrange reconfigures every group to the nodes that the coordinator's log assigns to it, and has the planner update the assignments
// after a node has joined, is draining, or has a new disk. The pending work is in that log, and the completed work is in the groups'
// own Raft configurations, so the next leader can continue.
func (n *Node) arrange(ctx context.Context) error {
	said := make(map[game.GroupID]string) // log each reason once: a node may be down for long
	busy := false
	step := func(ctx context.Context) error {
		v := n.coord.View()
		changing := v.Changing()
		for _, group := range changing {
			done, err := n.aligned(ctx, group.ID, v)
			if err != nil && said[group.ID] != err.Error() {
				said[group.ID] = err.Error()
				n.log.Info("a group has not reached its target membership yet", "group", group.ID, "reason", err)
			}
			if done {
				delete(said, group.ID)
				n.log.Info("a group reached its target membership", "group", group.ID)
				// The replies are ignored: the next view shows whether these commands took effect.
				if group.Replaced {
					n.coord.Replaced(v.Replacing.Server, group.ID, func(*linkpb.Response) {})
				}
				if group.Number != 0 {
					n.coord.Arranged(group.ID, group.Number, func(*linkpb.Response) {})
				}
			}
			if !done && group.ID == game.Coordinator && group.Replaced {
				break // the coordinator's quorum is repaired first
			}
		}
		atRest := n.plan(ctx, n.coord.View())
		busy = len(changing) > 0 || !atRest
		return nil
	}
	idle := func() {
		n.health.forget()
		busy = false
	}
	pause := func(int) time.Duration {
		if busy {
			return phase.Until(time.Now(), arrangeEvery)
		}
		return 0
	}
	return duty.Poll{Every: surveyEvery, Pause: pause, Leads: n.ServesCoordinator, Step: step, Idle: idle}.Run(ctx)
}

// ServesCoordinator reports whether this node leads the coordinator and its member list is current.
func (n *Node) ServesCoordinator() bool {
	group, ok := n.raft.Group(raftgroup.Coordinator)
	return ok && n.Serves(group)
}

// Serves reports whether this node leads a group and has applied all earlier entries.
func (n *Node) Serves(group *raftgroup.Group) bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.servingSince[game.GroupID(group.ID())] != 0 && group.State().Leading
}

// stepped has a group's leader take one reconfiguration step, and returns its reply.
func (n *Node) stepped(ctx context.Context, group game.GroupID, v coordinator.View) (*linkpb.AlignReply, error) {
	ctx, cancel := context.WithTimeout(ctx, alignTimeout)
	defer cancel()
	if group == game.Coordinator {
		return n.align(ctx, group)
	}
	if n.peers.Leader(group) == "" { // waiting for one would hold up the repair of the other groups
		return nil, errors.New("the shard has no leader")
	}
	reply := new(linkpb.AlignReply)
	return reply, n.Call(ctx, group, link.MethodAlign, 0, &linkpb.Align{Members: v.Members.GetNumber()}, reply)
}

// aligned makes a group's leader take one step, and reports whether none is left.
func (n *Node) aligned(ctx context.Context, group game.GroupID, v coordinator.View) (bool, error) {
	reply, err := n.stepped(ctx, group, v)
	if err == nil && reply.Waiting != "" {
		err = errors.New(reply.Waiting)
	}
	return err == nil && reply.Done, err
}

// align takes one step towards the wanted members in a group that this node leads.
func (n *Node) align(ctx context.Context, id game.GroupID) (*linkpb.AlignReply, error) {
	group, ok := n.raft.Group(raftgroup.GroupID(id))
	if !ok {
		return nil, raftgroup.ErrNotLeader
	}
	n.mu.Lock()
	r := n.shards[id] // nil for the coordinator's group, which needs no guard: only the arrange loop changes it
	n.mu.Unlock()
	if r != nil {
		// Only one call at a time may read the member list and take a step. A late step would undo the changes made for a newer list,
		// and no later check would notice.
		if !r.aligning.CompareAndSwap(false, true) {
			return nil, raftgroup.ErrBusy
		}
		defer r.aligning.Store(false)
	}
	term := group.State().Term
	v := n.roster.View()
	want := v.Wanted(id)
	if len(want) == 0 {
		return nil, fmt.Errorf("host: no node is assigned to group %d", id)
	}
	if why := n.awaited(ctx, group, want, v.Members); why != "" {
		return &linkpb.AlignReply{Waiting: why}, nil
	}
	if group.State().Term != term { // another node may have led it meanwhile
		return nil, raftgroup.ErrNotLeader
	}
	change, err := group.Align(ctx, want)
	if err != nil {
		return nil, err
	}
	if change.Changes() {
		n.log.Info("members changed", "group", id, "change", change)
	}
	if change.Kind == raftgroup.MoveLeader {
		return &linkpb.AlignReply{Waiting: n.transferToRemaining(ctx, group, want)}, nil
	}
	reply := &linkpb.AlignReply{Done: change.Kind == raftgroup.NoChange, Waiting: change.Why}
	if r != nil {
		st := r.Shard.Status()
		reply.Busy = st.Tables > 0 || st.Matches > 0 || st.Unsettled > 0 || st.Waiting > 0
	}
	return reply, nil
}

// transferToRemaining transfers the leadership of a group that this node is leaving to a replica that stays, and describes the outcome.
func (n *Node) transferToRemaining(ctx context.Context, group *raftgroup.Group, want []raftgroup.Member) string {
	leaves := func(t target) bool { return !slices.Contains(want, raftgroup.Member{ID: t.server, Voter: true}) }
	remaining := slices.DeleteFunc(n.targets(ctx, group, request{}), leaves)
	to, reason := n.decide(group, leadership.Removal, remaining, nil)
	if n.handOver(ctx, group, to, reason) {
		return "the leadership has moved to " + to.Name
	}
	return "no remaining replica can lead yet"
}

// alignShard handles cluster.align for a shard. It refuses to act on a member list that is older than the
// caller's.
func (n *Node) alignShard(c service.Call[linkpb.Align]) {
	m, reply := c.Body, c.Reply
	if n.roster.View().Members.GetNumber() < m.Members {
		reply(&linkpb.Response{Code: wirepb.Code_BUSY, Detail: "stale member list"})
		return
	}
	err := n.pool.Submit(func() {
		ctx, cancel := context.WithTimeout(context.Background(), alignTimeout)
		defer cancel()
		var out *linkpb.AlignReply
		err := panics.Try(func() (err error) {
			out, err = n.align(ctx, game.GroupID(c.Request.Group))
			return err
		})
		switch {
		case errors.Is(err, raftgroup.ErrNotLeader), errors.Is(err, raftgroup.ErrStopped):
			reply(&linkpb.Response{Code: wirepb.Code_NOT_LEADER})
		case err != nil:
			reply(&linkpb.Response{Code: wirepb.Code_UNAVAILABLE, Detail: err.Error()})
		default:
			reply(service.OK(out))
		}
	})
	if err != nil {
		reply(&linkpb.Response{Code: wirepb.Code_BUSY, Detail: err.Error()})
	}
}
