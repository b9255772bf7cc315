// Package discovery is a node's side of the registry: its own Entry, and the Directory of the other nodes' addresses.
package discovery

import (
	"context"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"teahouse/node/membership/roster"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/registry"
)

// keptRetired is how many of the latest retired servers keep their Raft address, because a group may not have removed them yet.
const keptRetired = 64

// Directory remembers the nodes' last known addresses. An instance that disappears from the registry stays
// known, because it may still run while the registry is wrong or empty.
type Directory struct {
	name      string
	server    raftgroup.ServerID
	dial      func(map[string]string)
	displaced atomic.Bool

	dialing sync.Mutex // held while the directory changes and the links follow it
	mu      sync.Mutex
	links   map[string]string             // node name → link address
	rafts   map[raftgroup.ServerID]string // Raft server id → link address
	shown   map[string]bool               // nodes in the newest snapshot

	unlisted []registry.Instance           // Snapshot.Unlisted of the newest registry snapshot
	members  map[string]raftgroup.ServerID // empty until there is a member list
}

// NewDirectory returns the empty directory of a node. It calls dial with all link addresses, by name, after each change.
func NewDirectory(name string, server raftgroup.ServerID, dial func(map[string]string)) *Directory {
	return &Directory{name: name, server: server, dial: dial, links: make(map[string]string), rafts: make(map[raftgroup.ServerID]string)}
}

// Displaced reports whether the registry shows another server under this node's name.
func (d *Directory) Displaced() bool { return d.displaced.Load() }

// Watch follows the registry. The registry only provides the nodes' addresses; the member list decides which
// nodes are members.
func (d *Directory) Watch(ctx context.Context, nodes <-chan registry.Snapshot) error {
	for {
		select {
		case <-ctx.Done():
			return nil
		case s, open := <-nodes:
			if !open {
				return nil
			}
			d.Learn(s)
		}
	}
}

// Learn adds the addresses in a snapshot.
func (d *Directory) Learn(s registry.Snapshot) {
	d.change(func() {
		d.shown, d.unlisted = make(map[string]bool), s.Unlisted
		for _, i := range s.Instances {
			d.shown[i.Name] = true
			d.addLocked(i)
		}
	})
	d.displaced.Store(displaced(s, d.name, d.server))
}

// change applies an edit, and updates the nodes that this one connects to.
func (d *Directory) change(editLocked func()) {
	d.dialing.Lock()
	defer d.dialing.Unlock()
	d.mu.Lock()
	editLocked()
	d.addUnlistedLocked()
	d.mu.Unlock()
	d.dial(d.Addresses())
}

func (d *Directory) addLocked(i registry.Instance) {
	d.links[i.Name] = i.LinkAddr
	d.rafts[raftgroup.ServerID(i.Server)] = i.LinkAddr
}

// addUnlistedLocked adds the last known addresses of the nodes that the registry no longer lists, if they may be members.
func (d *Directory) addUnlistedLocked() {
	for _, i := range d.unlisted {
		if len(d.members) == 0 || d.members[i.Name] != "" {
			d.addLocked(i)
		}
	}
}

// Keep applies a member list. It forgets every other node, unless the registry lists it: such a node may be about to join.
func (d *Directory) Keep(members *linkpb.Members) {
	d.change(func() {
		d.members = roster.Servers(members)
		maps.DeleteFunc(d.links, func(name, _ string) bool { return d.members[name] == "" && !d.shown[name] })
		retired := members.GetRetired()
		for _, server := range retired[:max(0, len(retired)-keptRetired)] {
			delete(d.rafts, raftgroup.ServerID(server))
		}
	})
}

// Addresses returns the link addresses of all nodes, by name.
func (d *Directory) Addresses() map[string]string {
	d.mu.Lock()
	defer d.mu.Unlock()
	return maps.Clone(d.links)
}

// Shows reports whether the registry lists a node. An empty registry proves nothing, so it counts as listing all.
func (d *Directory) Shows(name string) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.shown[name] || len(d.shown) == 0
}

// Resolve returns a server's last known address.
func (d *Directory) Resolve(id raftgroup.ServerID) (addr string, ok bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	addr, ok = d.rafts[id]
	return addr, ok
}

// displaced reports whether the registry shows another server under a node's name.
func displaced(s registry.Snapshot, name string, server raftgroup.ServerID) bool {
	return slices.ContainsFunc(s.Instances, func(i registry.Instance) bool {
		return i.Name == name && i.Server != string(server)
	})
}

// deregisterTimeout bounds the deregistration.
const deregisterTimeout = 500 * time.Millisecond

// Entry is this node's entry in the registry, which the node removes when it leaves.
type Entry struct {
	entry atomic.Pointer[registry.Registration]
	ended atomic.Bool
}

// Register registers the node, or registers it again; after Deregister it has no effect.
func (e *Entry) Register(ctx context.Context, reg registry.Registry, self registry.Instance) error {
	if e.ended.Load() {
		return nil
	}
	entry, err := reg.Register(ctx, self)
	if err != nil {
		return err
	}
	if e.entry.Store(&entry); e.ended.Load() { // Deregister was called meanwhile
		e.Deregister()
	}
	return nil
}

// Deregister deregisters the node, for good. If the registry is down, the entry will expire by itself.
func (e *Entry) Deregister() {
	ctx, cancel := context.WithTimeout(context.Background(), deregisterTimeout)
	defer cancel()
	e.ended.Store(true)
	if entry := e.entry.Load(); entry != nil {
		_ = (*entry).Close(ctx)
	}
}
