package mesh

import (
	"context"
	"errors"
	"maps"
	"sync"
	"time"

	"golang.org/x/time/rate"

	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/versions"
)

const (
	// dialEvery is how often a process dials the known nodes to which it has no connection.
	dialEvery = time.Second
	// seedEvery is how often a process that has a node's list still tries its seeds. That reunites a cluster whose addresses have all changed.
	seedEvery = 10 * time.Second
	// maxPerName limits the connections that a node accepts from processes of one name, and maxPerRole those from all of one role.
	maxPerName, maxPerRole = 32, 1024
	// changesAtOnce is how often a process may change its entry before a node takes only one change a second. Each goes to all processes.
	changesAtOnce = 20
)

var protocol = peer.Protocol{Name: "mesh", Versions: versions.Range{Min: 1, Max: 1}}

// Serve makes a node answer the other processes at its port, until the port or the Registry is closed.
func (r *Registry) Serve(port *peer.Port) error {
	l := port.Listen(protocol)
	context.AfterFunc(r.ctx, l.Close)
	return r.spawn(func() {
		for {
			conn, err := l.Accept()
			if err != nil {
				return
			}
			r.tasks.Go(func() { r.exchange(conn, &source{peer: conn.Peer.Identity, accepted: true}) })
		}
	})
}

// connect keeps one connection to each node, until the Registry is closed.
func (r *Registry) connect() {
	var busy sync.Map // has each address that is being dialed, or to which there is a connection
	visit := func(addr string, work func()) {
		if _, taken := busy.LoadOrStore(addr, nil); !taken {
			r.tasks.Go(func() {
				defer busy.Delete(addr)
				work()
			})
		}
	}
	r.tasks.Go(func() { r.trySeeds(visit) }) // DNS may be slow, and must not delay the known nodes
	for {
		for name, addr := range r.cfg.Known() {
			visit(addr, func() { r.dial(name, addr) }) // the link to a known node logs its failures
		}
		if !retry.Sleep(r.ctx, dialEvery) {
			return
		}
	}
}

// trySeeds finds out which nodes are at the seeds, and connects to them.
func (r *Registry) trySeeds(visit func(addr string, work func())) {
	for tried := (time.Time{}); ; {
		if r.Problem() != "" || time.Since(tried) >= seedEvery {
			tried = time.Now()
			for _, addr := range r.cfg.Seeds(r.ctx) {
				visit(addr, func() {
					found, _ := r.cfg.Transport.Probe(r.ctx, addr)
					if found.Role != peer.RoleNode {
						return
					}
					if err := r.dial(found.Name, addr); errors.Is(err, peer.ErrRefused) && r.cfg.Logger != nil {
						r.cfg.Logger.Warn("the node at an address of --join refuses this process", "addr", addr, "error", err)
					}
				})
			}
		}
		if !retry.Sleep(r.ctx, dialEvery) {
			return
		}
	}
}

// dial connects to a node, unless that is this process or has a connection, and returns when the connection ends. The error says
// why there was none.
func (r *Registry) dial(name, addr string) error {
	self := r.cfg.Transport.Self()
	node := peer.Identity{Cluster: self.Cluster, Role: peer.RoleNode, Name: name}
	if node == self || r.count(func(s *source) bool { return s.peer == node && !s.accepted }) > 0 {
		return nil
	}
	conn, err := r.cfg.Transport.Dial(r.ctx, protocol, addr, peer.Target{Role: node.Role, Name: name})
	if err == nil {
		r.exchange(conn, &source{peer: node})
	}
	return err
}

// count returns the number of connections that match.
func (r *Registry) count(matches func(*source) bool) (n int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for s := range r.sources {
		if matches(s) {
			n++
		}
	}
	return n
}

// exchange sends and receives entries until the connection fails.
func (r *Registry) exchange(conn *peer.Conn, s *source) {
	ctx, cancel := context.WithCancel(r.ctx)
	defer cancel()
	context.AfterFunc(ctx, func() { conn.Close() })
	sameName := r.count(func(other *source) bool { return other.accepted && other.peer == s.peer })
	sameRole := r.count(func(other *source) bool { return other.accepted && other.peer.Role == s.peer.Role })
	if s.accepted && (sameName >= maxPerName || sameRole >= maxPerRole) {
		return
	}
	r.change(func() { r.sources[s] = struct{}{} })
	defer r.change(func() { delete(r.sources, s) })
	r.tasks.Go(func() {
		defer cancel()
		send(ctx, conn, func() (entries, <-chan struct{}) { return r.offer(s) })
	})
	changes := rate.NewLimiter(1, changesAtOnce)
	receive(conn, s.mayReport, func(all entries) {
		if !s.accepted || changes.Wait(ctx) == nil {
			r.change(func() { s.entries = all })
		}
	})
}

// offer returns the entries to send over a connection. A node passes on only what it has first hand, so no entry outlives its process.
func (r *Registry) offer(to *source) (_ entries, changed <-chan struct{}) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !to.accepted {
		return maps.Clone(r.own), r.changed
	}
	if r.list == nil {
		r.list = r.collectLocked(func(s *source) bool { return s.accepted })
	}
	return r.list, r.changed
}

// maxListed limits the entries of a node's list.
const maxListed = 10_000

// mayReport reports whether the peer may add an entry to those that it has sent. A process may register only itself.
func (s *source) mayReport(e entry, sent int) bool {
	i := e.Instance
	if !s.accepted {
		return i.Validate() == nil && sent < maxListed
	}
	isOwn := i.Role == s.peer.Role && i.Name == s.peer.Name && i.ID == i.Name
	hasServer := i.Server != "" // it is part of the key, so a gateway could multiply its entries with it
	return i.Validate() == nil && isOwn && sent == 0 && (!hasServer || i.Role == peer.RoleNode)
}
