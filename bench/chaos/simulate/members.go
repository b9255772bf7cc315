package simulate

import (
	"slices"
	"time"

	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
)

// configuration is a Raft group's membership.
type configuration struct {
	members []raftgroup.Member
	index   uint64 // index of the entry that set it
}

func (c *configuration) has(id raftgroup.ServerID) bool {
	return slices.ContainsFunc(c.members, func(m raftgroup.Member) bool { return m.ID == id })
}

func (c *configuration) votes(id raftgroup.ServerID) bool {
	return slices.Contains(c.members, raftgroup.Member{ID: id, Voter: true})
}

func (c *configuration) voters() (n int) {
	for _, m := range c.members {
		if m.Voter {
			n++
		}
	}
	return n
}

// position is where a log ends.
type position struct{ term, index uint64 }

// conf returns the replica's newest configuration, which is empty if its log is.
func (r *replica) conf() *configuration {
	if len(r.log) == 0 {
		return &configuration{}
	}
	return r.log[len(r.log)-1].conf
}

// elects is raftgroup's mayElect: whether the replica may vote and campaign.
func (r *replica) elects() bool {
	risen := r.lastTerm() > r.buried.term || r.lastTerm() == r.buried.term && r.last() >= r.buried.index
	return risen && len(r.log) > 0
}

// heartbeatTimeout is the heartbeat timeout after which a leader considers a member dead.
const heartbeatTimeout = 500 * time.Millisecond

// responsive reports whether a member has answered this leader within the heartbeat timeout.
func (r *replica) responsive(o *replica) bool {
	at, answered := r.heard[o]
	return answered && r.g.w.now-at <= heartbeatTimeout
}

// misses reports whether a member had the time to answer this leader, and has not.
func (r *replica) misses(o *replica) bool {
	return !r.responsive(o) && r.g.w.now-r.elected > heartbeatTimeout
}

// replica returns a server's replica, or nil.
func (g *group) replica(id raftgroup.ServerID) *replica {
	for _, r := range g.replicas {
		if r.n.server() == id {
			return r
		}
	}
	return nil
}

// group returns the group with this id, which may be a new one.
func (w *world) group(id game.GroupID) *group {
	for len(w.groups) <= int(id) {
		g := &group{w: w, id: game.GroupID(len(w.groups))}
		w.groups = append(w.groups, g)
		g.watch()
	}
	return w.groups[id]
}

// begin bootstraps the group on an empty disk, if this server is one of the initial members.
func (r *replica) begin(first []raftgroup.Member) {
	c := &configuration{first, 1}
	if r.term == 0 && c.has(r.n.server()) {
		r.term, r.log = 1, []logged{{term: 1, conf: c}}
	}
}

// forget models raftgroup's Host.Forget: it deletes the replica's log and snapshot, but remembers where the log ended.
func (r *replica) forget() {
	r.stepDown()
	if r.lastTerm() > r.buried.term || r.lastTerm() == r.buried.term && r.last() > r.buried.index {
		r.buried = position{r.lastTerm(), r.last()}
	}
	r.births++
	r.log, r.snapshot, r.snapped, r.runs = nil, nil, 0, false
	r.commit, r.applied = 0, 0
}

// status is raftgroup's Group.Status of a leader, as far as a change of members needs it.
func (r *replica) status() raftgroup.Status {
	c := r.conf()
	st := raftgroup.Status{
		State:  raftgroup.State{Leading: r.leading, Leader: r.n.server(), Term: r.term},
		Commit: r.commit, Applied: r.applied, LastIndex: r.last(), Members: c.members, Config: c.index,
		Matched: map[raftgroup.ServerID]uint64{}, Silent: map[raftgroup.ServerID]time.Duration{},
	}
	for _, o := range r.g.replicas {
		if o != r && c.has(o.n.server()) && r.responsive(o) {
			st.Matched[o.n.server()] = r.match[o]
		}
	}
	return st
}

// change is raftgroup's Group.Align: it takes the next step towards the wanted members.
func (r *replica) change(want []raftgroup.Member) (raftgroup.Change, error) {
	st := r.status()
	switch {
	case !st.Leading:
		return raftgroup.Change{}, raftgroup.ErrNotLeader
	case r.commit == 0 || st.Config > r.commit || r.log[r.commit-1].term != r.term: // the last change, or this leader's first entry, may still be lost
		return raftgroup.Change{}, raftgroup.ErrBusy
	}
	c := raftgroup.NextChange(r.n.server(), st, want)
	if !c.Changes() {
		return c, nil
	}
	members := slices.DeleteFunc(slices.Clone(st.Members), func(m raftgroup.Member) bool { return m.ID == c.Server })
	if c.Kind != raftgroup.DropMember {
		members = append(members, raftgroup.Member{ID: c.Server, Voter: c.Kind == raftgroup.PromoteMember})
	}
	o := r.g.replica(c.Server)
	if r.conf().votes(c.Server) && !r.responsive(o) && !r.misses(o) {
		return raftgroup.Change{}, raftgroup.ErrBusy // the leader is too new to know whether this voter is down
	}
	if c.Kind == raftgroup.AddMember {
		delete(r.match, o)
		delete(r.heard, o)
	}
	r.g.w.tracef("group %d: %s: %v", r.g.id, r.n.name, c)
	r.g.w.book.changed(r, st, c, members, want)
	r.g.w.reach("a replica gets its vote", c.Kind == raftgroup.PromoteMember)
	r.log, r.unsynced = append(r.log, logged{term: r.term, conf: &configuration{members, r.last() + 1}}), 0
	r.replicate()
	r.count()
	return c, nil
}
