package membership

import (
	"maps"
	"sync"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/registry"
)

// Keys in the registry.Instance.Meta of nodes.
const (
	metaZone  = "zone"  // failure domain
	metaLevel = "level" // the highest cluster level that the binary supports
	// metaBootstrapping is set only by nodes that are waiting to bootstrap the cluster.
	metaBootstrapping = "unborn"
)

// keptRetired is how many of the latest retired servers keep their Raft address, because a group may not have removed them yet.
const keptRetired = 64

// directory remembers the nodes' last known addresses. An instance that disappears from the registry stays
// known, because it may still run while the registry is wrong or empty.
type directory struct {
	mu    sync.Mutex
	links map[string]string             // node name → link address
	rafts map[raftgroup.ServerID]string // Raft server id → link address
	shown map[string]bool               // nodes in the newest snapshot

	unlisted []registry.Instance           // Snapshot.Unlisted of the newest registry snapshot
	members  map[string]raftgroup.ServerID // empty until there is a member list
}

func newDirectory() *directory {
	return &directory{
		links: make(map[string]string),
		rafts: make(map[raftgroup.ServerID]string),
	}
}

// learn adds the addresses in a snapshot.
func (d *directory) learn(s registry.Snapshot) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.shown = make(map[string]bool)
	for _, i := range s.Instances {
		d.shown[i.Name] = true
		d.addLocked(i)
	}
	d.unlisted = s.Unlisted
	d.addUnlistedLocked()
}

func (d *directory) addLocked(i registry.Instance) {
	d.links[i.Name] = i.LinkAddr
	d.rafts[raftgroup.ServerID(i.Server)] = i.LinkAddr
}

// addUnlistedLocked adds the last known addresses of the nodes that the registry no longer lists, if they may be members.
func (d *directory) addUnlistedLocked() {
	for _, i := range d.unlisted {
		if len(d.members) == 0 || d.members[i.Name] != "" {
			d.addLocked(i)
		}
	}
}

// keep applies a member list. It forgets every other node, unless the registry lists it: such a node may be about to join.
func (d *directory) keep(members *linkpb.Members) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.members = servers(members)
	for name := range d.links {
		if d.members[name] == "" && !d.shown[name] {
			delete(d.links, name)
		}
	}
	retired := members.GetRetired()
	for _, server := range retired[:max(0, len(retired)-keptRetired)] {
		delete(d.rafts, raftgroup.ServerID(server))
	}
	d.addUnlistedLocked()
}

// addresses returns the link addresses of all nodes, by name.
func (d *directory) addresses() map[string]string {
	d.mu.Lock()
	defer d.mu.Unlock()
	return maps.Clone(d.links)
}

// shows reports whether the registry lists a node. An empty registry proves nothing, so it counts as listing all.
func (d *directory) shows(name string) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.shown[name] || len(d.shown) == 0
}

func (d *directory) raft(id raftgroup.ServerID) (addr string, ok bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	addr, ok = d.rafts[id]
	return addr, ok
}
