package coordinator

import (
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
)

// View says which nodes are members and where the shards are. It is immutable.
type View struct {
	Cluster string          // "" = not born yet
	Members *linkpb.Members // sorted by name
	Shards  []Shard         // by id; those that have ended are not there

	Voters    []string // names of the nodes that vote in the coordinator's group
	Arranging uint64   // number of the member list whose nodes that group is to get; 0 = it has them
	Hold      bool     // nothing is to be moved
	Votes     uint32   // how many nodes an operator wants to vote in that group; 0 = as their number has it
	Manual    bool     // an operator has to let new nodes in

	Replacing *Replacement // nil = no disk is being replaced

	Message *coordpb.View // that it was read from
}

// ViewOf reads a view as the state makes it, and as it travels.
func ViewOf(m *coordpb.View) View {
	v := View{
		Cluster: m.GetCluster(), Members: m.GetMembers(), Message: m,
		Voters: m.GetVoters(), Arranging: m.GetArranging(), Hold: m.GetHold(), Votes: m.GetVotes(), Manual: m.GetManual(),
	}
	for _, s := range m.GetShards() {
		v.Shards = append(v.Shards, Shard{ID: game.GroupID(s.GetId()), Replicas: s.GetReplicas(), First: s.GetFirst(), Arranging: s.GetArranging()})
	}
	if r := m.GetReplacement(); r != nil {
		v.Replacing = &Replacement{Node: r.GetName(), Server: r.GetServer()}
		for _, id := range r.GetGroups() {
			v.Replacing.Groups = append(v.Replacing.Groups, game.GroupID(id))
		}
	}
	return v
}

// Replacement is a node that runs on a new disk, which is not yet a member of
// all groups that the old one was in.
type Replacement struct {
	Node   string
	Server string         // Raft server id on the new disk
	Groups []game.GroupID // that it is still to join, by id
}

// Shard is one group of tables.
type Shard struct {
	ID       game.GroupID
	Replicas []string // node names; the first leads by preference

	First     []string // who begins its group, as in coordpb.Shard, but never nobody
	Arranging uint64   // as View.Arranging
}

// Changing is a group that may not have the nodes that it is to have.
type Changing struct {
	ID       game.GroupID
	Number   uint64 // of the member list that wants them; 0 = only a disk was replaced
	Replaced bool   // one of its nodes has another disk
}

// Changing lists the groups that may have to change, the coordinator's first.
func (v View) Changing() (groups []Changing) {
	add := func(id game.GroupID, number uint64) {
		replaced := v.Replacing != nil && slices.Contains(v.Replacing.Groups, id)
		if number != 0 || replaced {
			groups = append(groups, Changing{id, number, replaced})
		}
	}
	add(game.Coordinator, v.Arranging)
	for _, s := range v.Shards {
		add(s.ID, s.Arranging)
	}
	return groups
}

// Wanted returns the members that a group should have; none of a shard that has ended.
func (v View) Wanted(id game.GroupID) (members []raftgroup.Member) {
	if id == game.Coordinator {
		for _, m := range v.Members.GetMembers() {
			if slices.Contains(v.Voters, m.Name) {
				members = append(members, raftgroup.Member{ID: raftgroup.ServerID(m.Server), Voter: true})
			}
		}
		return members
	}
	servers := make(map[string]raftgroup.ServerID)
	for _, m := range v.Members.GetMembers() {
		servers[m.Name] = raftgroup.ServerID(m.Server)
	}
	for _, s := range v.Shards {
		if s.ID != id {
			continue
		}
		for _, name := range s.Replicas {
			members = append(members, raftgroup.Member{ID: servers[name], Voter: true})
		}
	}
	return members
}

// KeptBy reports whether a node is to run a replica of the shard: it is given one, or has one on its disk that the others still need, because the
// group does not have its new nodes yet.
func (s Shard) KeptBy(node string, onDisk bool) bool {
	return slices.Contains(s.Replicas, node) || onDisk && s.Arranging != 0
}

// KeptBy is as Shard.KeptBy, for the coordinator's group.
func (v View) KeptBy(node string, onDisk bool) bool {
	return Shard{Replicas: v.Voters, Arranging: v.Arranging}.KeptBy(node, onDisk)
}

// Unused returns the members that no group needs: they have no replica, and no group is still changing its nodes.
func (v View) Unused() (names []string) {
	for _, m := range v.Members.GetMembers() {
		keeps := func(s Shard) bool { return s.KeptBy(m.Name, true) }
		if !v.KeptBy(m.Name, true) && !slices.ContainsFunc(v.Shards, keeps) {
			names = append(names, m.Name)
		}
	}
	return names
}

// Surplus returns those of the groups on a node's disk that it is to keep no longer.
func (v View) Surplus(groups []raftgroup.GroupID, node string) (ids []raftgroup.GroupID) {
	if v.Cluster == "" {
		return nil
	}
	for _, id := range groups {
		kept := id == raftgroup.Coordinator && v.KeptBy(node, true) || slices.ContainsFunc(v.Shards, func(s Shard) bool {
			return s.ID == game.GroupID(id) && s.KeptBy(node, true)
		})
		if !kept {
			ids = append(ids, id)
		}
	}
	return ids
}

// level returns the cluster level whose formats a request's command may use. The log reaches versions.BaseLevel before any request.
func (c *Coordinator) level() uint32 { return max(versions.BaseLevel, state.Level(c.View().Members)) }
