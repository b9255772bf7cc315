// Package hosting runs a node's replicas. Groups finds and calls them, the Keeper starts and deletes them as the placement says, and
// the DiskWatch notices when their log stalls.
package hosting

import (
	"maps"
	"slices"
	"sync"
	"time"

	"teahouse/node/coordinator"
	"teahouse/node/runtime/ingress"
	"teahouse/node/runtime/remote"
	"teahouse/node/runtime/service"
	"teahouse/node/shard"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
)

// Replica is this node's replica of one shard.
type Replica struct {
	Shard *shard.Shard
	Group *raftgroup.Group
	stop  func() // stops the shard's goroutine, and waits for it
}

// Groups knows the cluster's Raft groups: where they are, which of them run on this node, and how to call their leaders.
type Groups struct {
	// Immutable after Connect.
	name     string
	server   raftgroup.ServerID
	raft     *raftgroup.Host
	in       *ingress.Ingress
	peers    *remote.Peers
	coord    *coordinator.Coordinator
	handlers service.Methods

	mu           sync.Mutex
	view         coordinator.View
	shards       map[game.GroupID]*Replica
	servingSince map[game.GroupID]int64 // when this node started to serve a group as leader, Unix µs
}

// NewGroups returns the groups of a node that runs none yet.
func NewGroups(name string, server raftgroup.ServerID) *Groups {
	return &Groups{name: name, server: server, shards: make(map[game.GroupID]*Replica), servingSince: make(map[game.GroupID]int64)}
}

// Connect supplies the dependencies that are built after NewGroups, because they call the Groups. handlers take precedence over those of
// the coordinator and the shards.
func (g *Groups) Connect(raft *raftgroup.Host, in *ingress.Ingress, peers *remote.Peers, coord *coordinator.Coordinator, handlers service.Methods) {
	g.raft, g.in, g.peers, g.coord, g.handlers = raft, in, peers, coord, handlers
}

// View returns the view on which this node acts.
func (g *Groups) View() coordinator.View {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.view
}

// Replicas returns this node's replicas of shards, by id.
func (g *Groups) Replicas() []*Replica {
	g.mu.Lock()
	defer g.mu.Unlock()
	var all []*Replica
	for _, id := range slices.Sorted(maps.Keys(g.shards)) {
		all = append(all, g.shards[id])
	}
	return all
}

// Shard returns this node's replica of a shard, or nil.
func (g *Groups) Shard(id game.GroupID) *shard.Shard {
	g.mu.Lock()
	defer g.mu.Unlock()
	if r := g.shards[id]; r != nil {
		return r.Shard
	}
	return nil
}

// Preferred returns the name of a shard's preferred leader, or "".
func (g *Groups) Preferred(id game.GroupID) string {
	for _, s := range g.View().Shards {
		if s.ID == id {
			return s.Replicas[0]
		}
	}
	return ""
}

// Incompatible reports whether this node's build has failed to continue a table of any shard.
func (g *Groups) Incompatible() bool {
	return slices.ContainsFunc(g.Replicas(), func(r *Replica) bool { return r.Shard.Incompatible() > 0 })
}

// Unprepared returns why this node cannot yet receive a replica that the member list with this number assigns to it, or "". The node must
// have read that list, and must not be about to delete its earlier copy of the shard. Otherwise the shard's leader would rely on
// entries that are about to be deleted.
func (g *Groups) Unprepared(id game.GroupID, members uint64) string {
	g.mu.Lock()
	defer g.mu.Unlock()
	runs := g.shards[id] != nil
	if id == game.Coordinator {
		_, runs = g.raft.Group(raftgroup.Coordinator)
	}
	switch {
	case g.view.Members.GetNumber() < members:
		return "it has not read that list yet"
	case !runs || len(g.view.Surplus([]raftgroup.GroupID{raftgroup.GroupID(id)}, g.name)) > 0:
		return "it does not run the group"
	}
	return ""
}

// Announce tells all peers, and this node's own callers, whether this node leads a group.
func (g *Groups) Announce(group game.GroupID, term uint64, leading bool) {
	a := &linkpb.Announce{Group: uint32(group), Term: term, Withdrawn: !leading}
	g.serving(group, leading)
	g.peers.Announce(a)
	g.in.Announce(a)
}

// serving records that this node has started, or stopped, to serve a group as its leader.
func (g *Groups) serving(group game.GroupID, leading bool) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if leading {
		g.servingSince[group] = time.Now().UnixMicro()
	} else {
		delete(g.servingSince, group)
	}
}

// ServingSince is when this node started to serve a group as its leader, in Unix microseconds; 0 = it does not.
func (g *Groups) ServingSince(id game.GroupID) int64 {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.servingSince[id]
}

// Serves reports whether this node leads a group and has applied all earlier entries.
func (g *Groups) Serves(group *raftgroup.Group) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.servingSince[game.GroupID(group.ID())] != 0 && group.State().Leading
}

// ServesCoordinator reports whether this node leads the coordinator and its member list is current.
func (g *Groups) ServesCoordinator() bool {
	group, ok := g.raft.Group(raftgroup.Coordinator)
	return ok && g.Serves(group)
}

// LeadsCoordinator reports whether this node leads the coordinator, and in which term.
func (g *Groups) LeadsCoordinator() (term uint64, leading bool) {
	group, ok := g.raft.Group(raftgroup.Coordinator)
	if !ok || !g.Serves(group) {
		return 0, false
	}
	return group.Status().Term, true
}

// PeerDied tells Raft that a node's process is dead, so that the groups it led need not wait for their timeouts.
func (g *Groups) PeerDied(name string) {
	for _, m := range g.View().Members.GetMembers() {
		if m.Name == name {
			g.raft.PeerLost(raftgroup.ServerID(m.Server))
		}
	}
}

// Site implements shard.Config.Site. The cluster counts as reachable if a gateway is linked and the coordinator, which logins need, has a
// leader. Replies and latency are ignored, so rate limits and load never stop the clocks of matches.
func (g *Groups) Site() (reachable bool, orders *linkpb.MatchClocks) {
	reachable = g.peers.Leader(game.Coordinator) != "" && len(g.in.Gateways()) > 0
	return reachable, g.View().Message.GetMatchClocks()
}

// MaxLag is how many entries a replica may be behind and still count as up to date.
const MaxLag = 64

// UpToDate reports whether a replica is up to date: it has applied nearly all entries.
func UpToDate(st raftgroup.Status) bool {
	return st.Commit > 0 && st.Commit+MaxLag >= st.LastIndex && st.Applied+MaxLag >= st.Commit
}

// CaughtUp reports whether a replica is running and has applied nearly all that its leader has committed.
func CaughtUp(st raftgroup.Status) bool {
	return st.Halted == "" && st.LeaderCommit != 0 && !st.Replaying && st.Applied+MaxLag >= st.LeaderCommit
}

// Votes reports whether a server is a voter, and so may lead.
func Votes(st raftgroup.Status, server raftgroup.ServerID) bool {
	return slices.Contains(st.Members, raftgroup.Member{ID: server, Voter: true})
}
