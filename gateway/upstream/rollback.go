package upstream

import (
	"maps"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// rollbackAfter is how long a leader must stand by an outdated term or member list before the gateway believes it. A deposed leader
// withdraws sooner, and a new one sends its current list sooner.
const rollbackAfter = 3 * time.Second

// rollback notices that the whole cluster was put back to an older copy of its data. Its terms and the number of its member list are
// then below those that the gateway has seen, and would be ignored for good.
type rollback struct {
	inForce *linkpb.Members
	leaders map[claim]ignored[*linkpb.Announce]
	lists   map[string]ignored[*linkpb.Members] // by node
}

// claim says that a node leads a group.
type claim struct {
	node  string
	group game.GroupID
}

// ignored is an outdated message that its sender has not replaced.
type ignored[M any] struct {
	message M
	since   time.Time
}

func newRollback() *rollback {
	return &rollback{leaders: make(map[claim]ignored[*linkpb.Announce]), lists: make(map[string]ignored[*linkpb.Members])}
}

// announced records an announcement. term is the highest one that the gateway knows for the group.
func (r *rollback) announced(now time.Time, node string, a *linkpb.Announce, term uint64) {
	c := claim{node, game.GroupID(a.Group)}
	news := r.leaders[c].message != a // recoverLocked applies a message a second time
	delete(r.leaders, c)
	if a.Term < term && !a.Withdrawn {
		r.leaders[c] = ignored[*linkpb.Announce]{a, now}
	}
	if list, outdated := r.lists[node]; outdated && news && c.group == game.Coordinator {
		r.lists[node] = ignored[*linkpb.Members]{list.message, now}
	}
}

// listed records a member list, and whether it has come into force.
func (r *rollback) listed(now time.Time, node string, list *linkpb.Members, inForce bool) {
	if inForce {
		r.inForce = list
	}
	delete(r.lists, node)
	if len(list.Members) > 0 && !proto.Equal(list, r.inForce) {
		r.lists[node] = ignored[*linkpb.Members]{list, now}
	}
}

func (r *rollback) linkDown(node string) {
	maps.DeleteFunc(r.leaders, func(c claim, _ ignored[*linkpb.Announce]) bool { return c.node == node })
	delete(r.lists, node)
}

// recoverLocked accepts the outdated leader of each group that has no other, and the outdated member list of the coordinator's leader.
// It returns the notifications for the Sink. The caller holds mu.
func (u *Upstream) recoverLocked(now time.Time) (notify []func()) {
	d := u.dispatcher
	for c, a := range u.rollback.leaders {
		if now.Sub(a.since) < rollbackAfter || d.snapshot.Leader(c.group).Node != "" {
			continue
		}
		u.cfg.Logger.Warn("following a leader with an earlier term; the cluster seems to run on an older copy of its data", "group", c.group, "node", c.node)
		d.snapshot = d.snapshot.WithoutTerm(c.group)
		notify = append(notify, u.announcedLocked(c.node, a.message))
	}
	leader := d.snapshot.Leader(game.Coordinator).Node
	if list, outdated := u.rollback.lists[leader]; outdated && now.Sub(list.since) >= rollbackAfter {
		u.cfg.Logger.Warn("following an earlier member list; the cluster seems to run on an older copy of its data", "node", leader)
		d.snapshot = d.snapshot.WithoutNumber()
		notify = append(notify, u.memberListLocked(leader, list.message))
	}
	if len(notify) > 0 {
		notify = append(notify, u.sink.RolledBack)
	}
	return notify
}
