package admission

import (
	"context"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"time"

	"teahouse/node/membership/discovery"
	"teahouse/node/membership/internal/notes"
	"teahouse/node/runtime/remote"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/registry"
)

// A copy of a data directory has the server id of its original and a higher boot count, so it looks like a restart. Three
// checks tell the two apart, and none depends on a third process being responsive:
//
//   - Before it contacts a peer, the node probes the addresses at which its server ran before (AwaitSole).
//   - A peer probes the server's known address before it admits a new process (Boots.Admit, Occupied).
//   - The node registers only after a peer has admitted it, or when no peer is running (AwaitAdmission).

const (
	// firstSnapshotWait bounds the wait for the registry before the probes. The cached addresses arrive sooner.
	firstSnapshotWait = 500 * time.Millisecond
	// probeEvery is the pause between two rounds of probes.
	probeEvery = 250 * time.Millisecond
	// linkedEvery is how often AwaitAdmission looks for a link.
	linkedEvery = 2 * time.Millisecond
)

// CopyConfig describes the node that a CopyCheck guards.
type CopyConfig struct {
	Name      string
	Server    raftgroup.ServerID
	Data      notes.Dir
	Directory *discovery.Directory
	Transport *peer.Transport
	Peers     *remote.Peers
	Waits     func(what string) // reports what the start waits for
	Logger    *slog.Logger
}

// CopyCheck keeps a copy of a running node's data directory out of the cluster.
type CopyCheck struct{ cfg CopyConfig }

// NewCopyCheck returns the check for one process.
func NewCopyCheck(cfg CopyConfig) *CopyCheck { return &CopyCheck{cfg} }

// AwaitSole returns once no other process seems to run on this server's data. For a copy of a live node it returns only when
// ctx ends. It reads snapshots from nodes and returns the last one, or nil if there was none.
func (c *CopyCheck) AwaitSole(ctx context.Context, nodes <-chan registry.Snapshot, own string) (*registry.Snapshot, error) {
	if original, marked, err := c.cfg.Data.Read(notes.Copy); err != nil || marked {
		if err == nil {
			err = c.park(ctx, original)
		}
		return nil, err
	}
	last, _, err := c.cfg.Data.Read(notes.Address)
	if err != nil {
		return nil, err
	}
	var newest *registry.Snapshot
	addresses := map[string]bool{last: false} // true = the registry currently receives heartbeats for it
	for wait, warned := firstSnapshotWait, false; ; wait = probeEvery {
		select {
		case <-ctx.Done():
			return nil, ctx.Err()
		case <-time.After(wait):
		case s, open := <-nodes:
			if !open {
				return nil, context.Canceled
			}
			newest = &s
			for addr := range addresses {
				addresses[addr] = false
			}
			for _, i := range s.Instances {
				if i.Server == string(c.cfg.Server) {
					addresses[i.LinkAddr] = s.Index != 0 // cached addresses have no index
				}
			}
		}
		delete(addresses, "")
		delete(addresses, own)
		suspect := ""
		for addr, found := range c.probe(ctx, slices.Collect(maps.Keys(addresses))) {
			switch {
			case c.isOriginal(found):
				return nil, c.markCopy(ctx, addr)
			case found.presence == peer.Silent,
				found.presence == peer.Unreachable && addresses[addr]:
				suspect = addr
			}
		}
		if suspect == "" {
			return newest, ctx.Err()
		}
		if !warned && ctx.Err() == nil {
			warned = true
			c.cfg.Logger.Warn("not starting yet: this node may still be running at its previous address; stop that process, or this one if its data directory is a copy", "address", suspect)
			c.cfg.Waits("waiting for the process at this node's previous address, " + suspect + ", to stop")
		}
	}
}

// AwaitAdmission returns once a peer has accepted a link from this process, or no known peer is running, as after a restart of
// the whole cluster. For a copy of a live node it returns only when ctx ends.
func (c *CopyCheck) AwaitAdmission(ctx context.Context, own string) error {
	probing, cancel := context.WithCancel(ctx)
	var running sync.WaitGroup
	defer running.Wait()
	defer cancel()
	alone := make(chan struct{})
	running.Go(func() {
		for round := 1; probing.Err() == nil; round++ {
			if !c.othersRun(probing, own) && probing.Err() == nil {
				close(alone)
				return
			}
			if round == 8 {
				c.cfg.Logger.Warn("not registering yet: no running node accepts a link from this one; see the preceding link errors")
			}
			retry.Sleep(probing, probeEvery)
		}
	})
	tick := time.NewTicker(linkedEvery)
	defer tick.Stop()
	for began := time.Now(); ; {
		for name := range c.cfg.Directory.Addresses() {
			if c.cfg.Peers.Linked(name) {
				return nil
			}
		}
		if time.Since(began) > time.Second {
			tick.Reset(probeEvery)
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-alone:
			return nil
		case <-tick.C:
		}
	}
}

// othersRun reports whether a known peer answers at its address, or whether the node of which this one is a copy answers at own.
func (c *CopyCheck) othersRun(ctx context.Context, own string) bool {
	known := c.cfg.Directory.Addresses()
	known[c.cfg.Name] = own
	for addr, found := range c.probe(ctx, slices.Collect(maps.Values(known))) {
		if c.isOriginal(found) || found.presence == peer.Answered && found.Name != c.cfg.Name && known[found.Name] == addr {
			return true
		}
	}
	return false
}

// Occupied reports whether a process other than the given run answers for a server at its known address, or may be paused there.
func (c *CopyCheck) Occupied(server string, run uint64) bool {
	addr, known := c.cfg.Directory.Resolve(raftgroup.ServerID(server))
	if !known {
		return false
	}
	found, presence := c.cfg.Transport.Probe(context.Background(), addr) // bounded by the transport's timeouts
	return presence == peer.Silent || found.Server == server && found.Run != run
}

// probed is the result of peer.Transport.Probe.
type probed struct {
	peer.Peer
	presence peer.Presence
}

// probe probes addresses concurrently.
func (c *CopyCheck) probe(ctx context.Context, addresses []string) map[string]probed {
	var mu sync.Mutex
	var running sync.WaitGroup
	all := make(map[string]probed)
	for _, addr := range addresses {
		running.Go(func() {
			p, presence := c.cfg.Transport.Probe(ctx, addr)
			mu.Lock()
			defer mu.Unlock()
			all[addr] = probed{p, presence}
		})
	}
	running.Wait()
	return all
}

func (c *CopyCheck) isOriginal(p probed) bool {
	return p.Server == string(c.cfg.Server) && p.Run != c.cfg.Transport.Run()
}

// markCopy records that the original is alive, and parks. Without the record the copy would take over, with stale data, during
// the original's next restart.
func (c *CopyCheck) markCopy(ctx context.Context, original string) error {
	if err := c.cfg.Data.Write(notes.Copy, original); err != nil {
		return err
	}
	return c.park(ctx, original)
}

// park keeps a copy idle and not ready until ctx ends. Exiting would only make a supervisor restart it in a loop.
func (c *CopyCheck) park(ctx context.Context, original string) error {
	c.cfg.Logger.Error("ALARM: two processes run on copies of one data folder: this one is the copy and will not join; stop it, and give a new node its own certificate and an empty data directory",
		"original", original, "marker", c.cfg.Data.Path(notes.Copy))
	c.cfg.Waits("the data directory is a copy of the node that ran at " + original + "; this process will not join")
	<-ctx.Done()
	return ctx.Err()
}
