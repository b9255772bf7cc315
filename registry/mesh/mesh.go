// Package mesh is the registry of a cluster that has no registry server. Every process keeps a connection to every node, at the node's
// link port. Over it, the process sends its own entry, and the node sends all entries that it has received in this way, with its own.
// An entry lasts as long as its connection, and a process lists what any node reports. So one reachable node is enough to find the rest.
//
// Only packages that assemble a process import this one.
package mesh

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"time"

	"teahouse/pkg/cluster/peer"
	"teahouse/registry"
)

// Config describes a Registry.
type Config struct {
	Transport *peer.Transport
	// Seeds returns addresses at which nodes may be.
	Seeds func(context.Context) []string
	// Known returns the addresses of the nodes that are listed or may be members, by name.
	Known func() map[string]string
	// Logger may be nil.
	Logger *slog.Logger
}

// Registry implements registry.Registry. It connects to the nodes from the first call of Watch or Register on.
type Registry struct {
	cfg   Config
	ctx   context.Context // ends with Close
	close context.CancelFunc
	start sync.Once
	tasks sync.WaitGroup // added to under mu or by another task, and never once ctx has ended

	mu      sync.Mutex
	own     entries
	sources map[*source]struct{}
	list    entries       // what a node sends to all its accepted connections; nil after a change
	version uint64        // counts the changes of own and sources
	changed chan struct{} // closed and replaced at each change
}

var _ registry.Registry = (*Registry)(nil)

// entries are instances by their key.
type entries map[string]entry

type entry struct {
	Instance registry.Instance
	Written  int64 // when its process registered it, in Unix µs
}

// key keeps two disks of one name apart, so that a node sees if another one has taken its name.
func (e entry) key() string { return e.Instance.Role + "/" + e.Instance.ID + "/" + e.Instance.Server }

// add keeps the newer of two entries with one key. A change reaches a process through each node at a different time.
func (all entries) add(more entries) {
	for key, e := range more {
		if old, has := all[key]; !has || cmp.Or(cmp.Compare(e.Instance.Boot, old.Instance.Boot), cmp.Compare(e.Written, old.Written)) > 0 {
			all[key] = e
		}
	}
}

// source is a connection, with the entries that have arrived over it.
type source struct {
	peer     peer.Identity
	accepted bool    // the peer has connected to this node; otherwise it is a node to which this process has connected
	entries  entries // nil until the first list is complete; replaced, never changed
}

// New returns a Registry; nothing is sent yet.
func New(cfg Config) *Registry {
	ctx, cancel := context.WithCancel(context.Background())
	return &Registry{cfg: cfg, ctx: ctx, close: cancel, own: make(entries), sources: make(map[*source]struct{}), changed: make(chan struct{})}
}

// Close implements registry.Registry.
func (r *Registry) Close() error {
	r.mu.Lock()
	r.close()
	r.mu.Unlock()
	r.tasks.Wait()
	return nil
}

// spawn runs a task that must end with r.ctx, and that Close waits for.
func (r *Registry) spawn(task func()) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.ctx.Err() != nil {
		return registry.ErrClosed
	}
	r.start.Do(func() { r.tasks.Go(r.connect) })
	r.tasks.Go(task)
	return nil
}

// change edits the entries, and wakes those who follow them.
func (r *Registry) change(edit func()) {
	r.mu.Lock()
	defer r.mu.Unlock()
	edit()
	r.list = nil
	r.version++
	close(r.changed)
	r.changed = make(chan struct{})
}

// Register implements registry.Registry.
func (r *Registry) Register(_ context.Context, i registry.Instance) (registry.Registration, error) {
	if err := errors.Join(i.Validate(), r.spawn(func() {})); err != nil {
		return nil, err
	}
	e := entry{Instance: i}
	r.change(func() {
		e.Written = max(time.Now().UnixMicro(), r.own[e.key()].Written+1)
		r.own[e.key()] = e
	})
	return registration{r, e}, nil
}

type registration struct {
	registry *Registry
	entry    entry
}

// Close implements registry.Registration.
func (g registration) Close(context.Context) error {
	r, key := g.registry, g.entry.key()
	r.change(func() {
		if r.own[key].Written == g.entry.Written {
			delete(r.own, key)
		}
	})
	return nil
}

// Watch implements registry.Registry.
func (r *Registry) Watch(ctx context.Context, role string) (<-chan registry.Snapshot, error) {
	if !registry.ValidRole(role) {
		return nil, registry.ErrInvalidRole
	}
	out := make(chan registry.Snapshot, 1)
	return out, r.spawn(func() {
		defer close(out)
		var last []registry.Instance
		for {
			s, changed := r.snapshot(role)
			if s.Instances != nil && (last == nil || !slices.EqualFunc(last, s.Instances, registry.Instance.Equal)) {
				last = s.Instances
				select {
				case <-out: // not read in time, and superseded
				default:
				}
				out <- s
			}
			select {
			case <-changed:
			case <-ctx.Done():
				return
			case <-r.ctx.Done():
				return
			}
		}
	})
}

// snapshot returns the instances of a role, or nil ones while this process knows nothing about the cluster.
func (r *Registry) snapshot(role string) (s registry.Snapshot, changed <-chan struct{}) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !r.informedLocked() {
		return s, r.changed
	}
	all := r.collectLocked(func(*source) bool { return true })
	s = registry.Snapshot{Index: r.version, Instances: []registry.Instance{}}
	for _, key := range slices.Sorted(maps.Keys(all)) {
		if i := all[key].Instance; i.Role == role {
			s.Instances = append(s.Instances, i)
		}
	}
	slices.SortStableFunc(s.Instances, func(a, b registry.Instance) int { return cmp.Compare(a.ID, b.ID) })
	return s, r.changed
}

// collectLocked returns this process's own entries, and those of the chosen sources.
func (r *Registry) collectLocked(chosen func(*source) bool) entries {
	all := maps.Clone(r.own)
	for s := range r.sources {
		if chosen(s) {
			all.add(s.entries)
		}
	}
	return all
}

// informedLocked reports whether this process has a node's list. A registered node has its own.
func (r *Registry) informedLocked() bool {
	for s := range r.sources {
		if !s.accepted && s.entries != nil {
			return true
		}
	}
	return r.cfg.Transport.Self().Role == peer.RoleNode && len(r.own) > 0
}

// Problem returns "unreachable" while this process has no node's list, and otherwise "".
func (r *Registry) Problem() string {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.informedLocked() {
		return ""
	}
	return "unreachable"
}
