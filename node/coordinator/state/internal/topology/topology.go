// Package topology owns the shape of the cluster: its members, its level, its shards with their replicas, and the revoked
// certificates. It knows nothing of players or tables.
package topology

import (
	"fmt"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/placement"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Topology is the replicated description of the cluster. Views and snapshots share its messages and its lists of names, so those
// are replaced and never modified.
type Topology struct {
	cluster string // cluster id; empty until the bootstrap, and constant afterwards
	// The member list is sorted by name. Its number rises with every entry that changes the view, from level 9 on, and otherwise
	// with every change of the list itself.
	members *linkpb.Members
	shards  []*Shard // Shard i+1 is at index i. A closed shard keeps its place, so ids are never reused.

	replacing *coordpb.Replacement // the disk replacement in progress, at most one at a time; nil = none

	voters    []string // voters of the coordinator's group; empty = the first members by name
	arranging uint64   // number of the member list that the coordinator's group has yet to adopt; 0 = none

	// Operators set these.
	hold        bool   // the planner and the transfers are paused
	votes       uint32 // wanted number of voters, as in placement.Cluster
	manual      bool   // new nodes need an operator's approval
	matchClocks *linkpb.MatchClocks

	viewChanged, listChanged bool // whether the entry being applied has changed the view or the member list; reset by Commit
}

// Shard is the placement of one shard. coordpb.Shard describes the fields.
type Shard struct {
	id                       game.GroupID
	replicas, first, filling []string
	arranging                uint64
	state                    coordpb.Shard_State
	ending                   bool
}

func (sh *Shard) ID() game.GroupID           { return sh.id }
func (sh *Shard) State() coordpb.Shard_State { return sh.state }

// Moving reports whether the shard's Raft group has yet to adopt its replicas.
func (sh *Shard) Moving() bool { return sh.arranging != 0 }

// firstReplicas returns the servers that have bootstrapped the shard's group.
func (sh *Shard) firstReplicas() []string {
	if sh.first == nil {
		return sh.replicas
	}
	return sh.first
}

// New returns the topology before the bootstrap.
func New() *Topology { return &Topology{members: &linkpb.Members{}} }

func (t *Topology) Cluster() string          { return t.cluster }
func (t *Topology) Members() *linkpb.Members { return t.members }
func (t *Topology) Shards() []*Shard         { return t.shards }

// Held reports whether an operator has paused the planner and the transfers.
func (t *Topology) Held() bool { return t.hold }

// Shard returns the shard with this id, or nil.
func (t *Topology) Shard(id game.GroupID) *Shard {
	if id < 1 || int64(id) > int64(len(t.shards)) {
		return nil
	}
	return t.shards[id-1]
}

// Stalled reports whether a shard has been without a leader for a while.
func (t *Topology) Stalled(id game.GroupID) bool {
	return slices.Contains(t.members.GetStalled(), uint32(id))
}

// SetStalled records which shards have no leader, and reports whether the list has changed.
func (t *Topology) SetStalled(shards []uint32) (changed bool, code game.Code) {
	switch {
	case !t.allows(versions.Growth):
		return false, wirepb.Code_LEVEL_LOW
	case slices.ContainsFunc(shards, func(id uint32) bool { return t.Shard(game.GroupID(id)) == nil }):
		return false, wirepb.Code_BAD_REQUEST
	case slices.Equal(shards, t.members.GetStalled()):
		return false, wirepb.Code_OK
	}
	t.editMembers().Stalled = slices.Clone(shards)
	return true, wirepb.Code_OK
}

// SetMatchClocks replaces the operator's pauses and time extensions for correspondence matches. It returns BUSY unless m has the next
// revision.
func (t *Topology) SetMatchClocks(m *linkpb.MatchClocks) game.Code {
	if m.GetRevision() != t.matchClocks.GetRevision()+1 {
		return wirepb.Code_BUSY
	}
	t.matchClocks, t.viewChanged = m, true
	return wirepb.Code_OK
}

// editMembers installs a copy of the member list with the next number, which the caller may edit.
func (t *Topology) editMembers() *linkpb.Members {
	t.members = proto.CloneOf(t.members)
	t.members.Number++
	t.viewChanged, t.listChanged = true, true
	return t.members
}

// Commit ends a log entry, and reports whether the entry has changed the view.
func (t *Topology) Commit() bool {
	changed := t.viewChanged
	if changed && !t.listChanged && t.allows(versions.Voters) { // views are ordered by the list's number
		t.editMembers()
	}
	t.viewChanged, t.listChanged = false, false
	return changed
}

// voterNames returns the members that are to vote in the coordinator's group.
func (t *Topology) voterNames() (names []string) {
	if len(t.voters) > 0 {
		return t.voters
	}
	list := t.members.GetMembers()
	for _, m := range list[:placement.Voters(len(list), 0)] {
		names = append(names, m.GetName())
	}
	return names
}

// View says which nodes are members and where the shards are.
func (t *Topology) View() *coordpb.View {
	v := &coordpb.View{
		Cluster: t.cluster, Members: t.members, Replacement: t.replacing,
		Voters: t.voterNames(), Arranging: t.arranging, Hold: t.hold, MatchClocks: t.matchClocks, Votes: t.votes, Manual: t.manual,
	}
	for _, sh := range t.shards {
		if sh.state != coordpb.Shard_CLOSED {
			v.Shards = append(v.Shards, &coordpb.Shard{Id: uint32(sh.id), Replicas: sh.replicas, First: sh.firstReplicas(), Arranging: sh.arranging})
		}
	}
	return v
}

// Save writes the topology into a snapshot.
func (t *Topology) Save(out *coordpb.Snapshot) {
	out.Cluster, out.Members, out.Replacement, out.MatchClocks = t.cluster, t.members, t.replacing, t.matchClocks
	out.Voters, out.Arranging, out.Hold, out.Votes, out.Manual = t.voters, t.arranging, t.hold, t.votes, t.manual
	for _, sh := range t.shards {
		out.Shards = append(out.Shards, &coordpb.Shard{
			Id: uint32(sh.id), Replicas: sh.replicas, First: sh.first, Arranging: sh.arranging, Filling: sh.filling, State: sh.state, Ending: sh.ending,
		})
	}
}

// Load is the inverse of Save.
func (t *Topology) Load(in *coordpb.Snapshot) error {
	t.cluster, t.replacing, t.matchClocks = in.Cluster, in.Replacement, in.MatchClocks
	t.voters, t.arranging, t.hold, t.votes, t.manual = in.Voters, in.Arranging, in.Hold, in.Votes, in.Manual
	if in.Members != nil {
		t.members = in.Members
	}
	for i, m := range in.Shards {
		if int(m.Id) != i+1 {
			return fmt.Errorf("shard %d stands at position %d", m.Id, i+1)
		}
		t.shards = append(t.shards, &Shard{
			id: game.GroupID(m.Id), replicas: m.Replicas, first: m.First, arranging: m.Arranging, filling: m.Filling, state: m.State, ending: m.Ending,
		})
	}
	return nil
}
