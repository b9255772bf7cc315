package simulation

import (
	"maps"
	"math"
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/placement"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/cluster/ring"
	"teahouse/pkg/game"
)

// group is a Raft group without a log.
type group struct {
	members []raftgroup.Member
	leader  raftgroup.ServerID         // "" = none
	behind  map[raftgroup.ServerID]int // seconds until a member has caught up
}

func newGroup(members []raftgroup.Member) *group {
	return &group{members: members, behind: make(map[raftgroup.ServerID]int)}
}

func (g *group) has(id raftgroup.ServerID) bool {
	return slices.ContainsFunc(g.members, func(m raftgroup.Member) bool { return m.ID == id })
}

func (g *group) voters() (ids []raftgroup.ServerID) {
	for _, m := range g.members {
		if m.Voter {
			ids = append(ids, m.ID)
		}
	}
	return ids
}

func (g *group) condition(m raftgroup.Member) placement.Condition {
	if m.Voter && g.behind[m.ID] == 0 {
		return placement.InSync
	}
	return placement.CatchingUp
}

func (w *world) groupIDs() []game.GroupID { return slices.Sorted(maps.Keys(w.groups)) }

// runningVoters returns the voters that run, or none if they are no quorum.
func (w *world) runningVoters(g *group) []raftgroup.ServerID {
	voters := g.voters()
	quorum := len(voters)/2 + 1
	voters = slices.DeleteFunc(voters, func(id raftgroup.ServerID) bool { return !w.up(id) })
	if len(voters) < quorum {
		return nil
	}
	return voters
}

func (w *world) quorateGroups() []game.GroupID {
	return slices.DeleteFunc(w.groupIDs(), func(id game.GroupID) bool { return w.runningVoters(w.groups[id]) == nil })
}

func (w *world) runGroups() {
	w.elect(w.groups[game.Coordinator], "")
	for _, s := range w.view.Shards {
		if w.groups[s.ID] == nil {
			w.groups[s.ID] = newGroup(w.view.Wanted(s.ID))
		}
		w.elect(w.groups[s.ID], raftgroup.ServerID(w.member(s.Replicas[0]).Server))
	}
	for _, g := range w.groups {
		for id, seconds := range g.behind {
			if g.leader != "" && w.up(id) {
				g.behind[id] = seconds - 1
			}
		}
		maps.DeleteFunc(g.behind, func(_ raftgroup.ServerID, seconds int) bool { return seconds == 0 })
	}
}

// elect gives a group with a quorum a leader: the preferred one if it can lead, or else the present one, or else any.
func (w *world) elect(g *group, preferred raftgroup.ServerID) {
	voters := w.runningVoters(g)
	switch {
	case voters == nil:
		g.leader = ""
	case slices.Contains(voters, preferred) && g.behind[preferred] == 0:
		g.leader = preferred
	case !slices.Contains(voters, g.leader):
		w.rng.Shuffle(len(voters), func(i, j int) { voters[i], voters[j] = voters[j], voters[i] })
		g.leader = slices.MinFunc(voters, func(a, b raftgroup.ServerID) int { return g.behind[a] - g.behind[b] })
	}
}

// align takes the steps toward a group's wanted members that are possible now, and reports whether it has them.
func (w *world) align(id game.GroupID) bool {
	const end = 1000 // of the log
	g := w.groups[id]
	for g != nil && g.leader != "" {
		st := raftgroup.Status{
			State: raftgroup.State{Leading: true, Leader: g.leader}, Members: g.members, LastIndex: end, Matched: make(map[raftgroup.ServerID]uint64),
		}
		for _, m := range g.members {
			switch {
			case !w.up(m.ID):
			case g.behind[m.ID] > 0:
				st.Matched[m.ID] = 0
			default:
				st.Matched[m.ID] = end
			}
		}
		c := raftgroup.NextChange(g.leader, st, w.view.Wanted(id))
		i := slices.IndexFunc(g.members, func(m raftgroup.Member) bool { return m.ID == c.Server })
		switch c.Kind {
		case raftgroup.AddMember:
			g.members = append(g.members, raftgroup.Member{ID: c.Server})
			g.behind[c.Server] = w.between(1, 3) + len(w.state.Tables(id))/8
		case raftgroup.PromoteMember, raftgroup.DemoteMember:
			g.members[i].Voter = c.Kind == raftgroup.PromoteMember
		case raftgroup.DropMember:
			g.members = slices.Delete(g.members, i, i+1)
			delete(g.behind, c.Server)
		case raftgroup.MoveLeader:
			g.leader = c.Server
		default:
			return c.Kind == raftgroup.NoChange
		}
	}
	return false
}

// arrange reconfigures the groups that the coordinator has assigned to other nodes.
func (w *world) arrange() {
	for _, c := range w.view.Changing() {
		if !w.align(c.ID) {
			continue
		}
		if c.Replaced {
			w.must(&coordpb.Command{Body: &coordpb.Command_Replaced{Replaced: &coordpb.Replaced{Server: w.view.Replacing.Server, Group: uint32(c.ID)}}})
		}
		if c.Number != 0 {
			w.must(&coordpb.Command{Body: &coordpb.Command_Arranged{Arranged: &coordpb.Arranged{Group: uint32(c.ID), Members: c.Number}}})
		}
	}
}

// The objects are in 64 parts, of which a node copies one per second.
const allObjects = math.MaxUint64

// shares returns the parts that each node should hold. The next nodes on the ring stand in for an absent one that hosts no shard.
func (w *world) shares() map[*machine]uint64 {
	var members []ring.Member
	for _, m := range w.view.Members.Members {
		if !m.Draining && (w.up(raftgroup.ServerID(m.Server)) || w.hosts(m.Name)) {
			members = append(members, ring.Member{Name: m.Name, Weight: 1})
		}
	}
	if slices.Equal(members, w.onRing) {
		return w.objectShares
	}
	r, err := ring.New(members)
	if err != nil {
		w.t.Fatal(err)
	}
	w.onRing, w.objectShares = members, make(map[*machine]uint64)
	for part := range uint64(64) {
		for _, name := range r.Successors(part<<58, 3) {
			w.objectShares[w.servers[raftgroup.ServerID(w.member(name).Server)]] |= 1 << part
		}
	}
	return w.objectShares
}

func (w *world) hosts(name string) bool {
	for _, s := range w.view.Shards {
		if slices.Contains(s.Replicas, name) {
			return true
		}
	}
	return false
}

func (w *world) readableObjects() (parts uint64) {
	for _, m := range w.machines {
		if m.phase == running {
			parts |= m.objects
		}
	}
	return parts
}

// thinObjects returns the parts that one of their holders lacks, cannot serve, or is about to take away.
func (w *world) thinObjects() (parts uint64) {
	for m, share := range w.shares() {
		if m.phase == running && !m.going {
			share &^= m.objects
		}
		parts |= share
	}
	return parts
}

// repairObjects lets each node fetch a part that it should hold, and drop the others once their holders have them.
func (w *world) repairObjects() {
	shares, readable, thin := w.shares(), w.readableObjects(), w.thinObjects()
	for _, m := range w.machines {
		if m.phase == running {
			missing := shares[m] & readable &^ m.objects
			m.objects |= missing & -missing
			m.objects &= shares[m] | thin
		}
	}
}

// replicated reports whether every group and every object has at least three copies on running nodes, and none is changing.
func (w *world) replicated() bool {
	for _, g := range w.groups {
		if len(g.behind) > 0 || len(w.runningVoters(g)) < max(3, len(g.members)) {
			return false
		}
	}
	return w.thinObjects() == 0 && len(w.view.Changing()) == 0
}
