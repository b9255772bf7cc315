package membership

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"teahouse/pkg/base/durable"
	"teahouse/pkg/base/keyfile"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/registry"
)

// A copy of a data directory has the server id of its original and a higher boot count, so it looks like a restart. Three
// checks tell the two apart, and none depends on a third process being responsive:
//
//   - Before it contacts a peer, the node probes the addresses at which its server ran before (awaitSole).
//   - A peer probes the server's known address before it admits a new process (boots.admit, occupied).
//   - The node registers only after a peer has admitted it, or when no peer is running (awaitAdmission).

// Files in the data directory.
const (
	addressFile = "address"           // the link address at which this server was last admitted
	copyFile    = "copy-of-live-node" // marks this directory, permanently, as a copy of another running node's
)

const (
	// firstSnapshotWait bounds the wait for the registry before the probes. The cached addresses arrive sooner.
	firstSnapshotWait = 500 * time.Millisecond
	// probeEvery is the pause between two rounds of probes.
	probeEvery = 250 * time.Millisecond
	// linkedEvery is how often awaitAdmission looks for a link.
	linkedEvery = 2 * time.Millisecond
)

// awaitSole returns once no other process seems to run on this server's data. For a copy of a live node it returns only when
// ctx ends. It reads snapshots from nodes and returns the last one, or nil if there was none.
func (n *Node) awaitSole(ctx context.Context, nodes <-chan registry.Snapshot, own string) (*registry.Snapshot, error) {
	if original, marked, err := n.readNote(copyFile); err != nil || marked {
		if err == nil {
			err = n.park(ctx, original)
		}
		return nil, err
	}
	last, _, err := n.readNote(addressFile)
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
				if i.Server == string(n.server) {
					addresses[i.LinkAddr] = s.Index != 0 // cached addresses have no index
				}
			}
		}
		delete(addresses, "")
		delete(addresses, own)
		suspect := ""
		for addr, found := range n.probe(ctx, slices.Collect(maps.Keys(addresses))) {
			switch {
			case n.isOriginal(found):
				return nil, n.markCopy(ctx, addr)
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
			n.log.Warn("not starting yet: this node may still be running at its previous address; stop that process, or this one if its data directory is a copy", "address", suspect)
			n.cfg.Waits("waiting for the process at this node's previous address, " + suspect + ", to stop")
		}
	}
}

// awaitAdmission returns once a peer has accepted a link from this process, or no known peer is running, as after a restart of
// the whole cluster. For a copy of a live node it returns only when ctx ends.
func (n *Node) awaitAdmission(ctx context.Context, own string) error {
	probing, cancel := context.WithCancel(ctx)
	var running sync.WaitGroup
	defer running.Wait()
	defer cancel()
	alone := make(chan struct{})
	running.Go(func() {
		for round := 1; probing.Err() == nil; round++ {
			if !n.othersRun(probing, own) && probing.Err() == nil {
				close(alone)
				return
			}
			if round == 8 {
				n.log.Warn("not registering yet: no running node accepts a link from this one; see the preceding link errors")
			}
			retry.Sleep(probing, probeEvery)
		}
	})
	tick := time.NewTicker(linkedEvery)
	defer tick.Stop()
	for began := time.Now(); ; {
		for name := range n.directory.addresses() {
			if n.peers.Linked(name) {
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
func (n *Node) othersRun(ctx context.Context, own string) bool {
	known := n.directory.addresses()
	known[n.name] = own
	for addr, found := range n.probe(ctx, slices.Collect(maps.Values(known))) {
		if n.isOriginal(found) || found.presence == peer.Answered && found.Name != n.name && known[found.Name] == addr {
			return true
		}
	}
	return false
}

// occupied reports whether a process other than the given run answers for a server at its known address, or may be paused there.
func (n *Node) occupied(server string, run uint64) bool {
	addr, known := n.directory.raft(raftgroup.ServerID(server))
	if !known {
		return false
	}
	found, presence := n.transport.Probe(context.Background(), addr) // bounded by the transport's timeouts
	return presence == peer.Silent || found.Server == server && found.Run != run
}

// probed is the result of peer.Transport.Probe.
type probed struct {
	peer.Peer
	presence peer.Presence
}

// probe probes addresses concurrently.
func (n *Node) probe(ctx context.Context, addresses []string) map[string]probed {
	var mu sync.Mutex
	var running sync.WaitGroup
	all := make(map[string]probed)
	for _, addr := range addresses {
		running.Go(func() {
			p, presence := n.transport.Probe(ctx, addr)
			mu.Lock()
			defer mu.Unlock()
			all[addr] = probed{p, presence}
		})
	}
	running.Wait()
	return all
}

func (n *Node) isOriginal(p probed) bool {
	return p.Server == string(n.server) && p.Run != n.transport.Run()
}

// markCopy records that the original is alive, and parks. Without the record the copy would take over, with stale data, during
// the original's next restart.
func (n *Node) markCopy(ctx context.Context, original string) error {
	if err := n.writeNote(copyFile, original); err != nil {
		return err
	}
	return n.park(ctx, original)
}

// park keeps a copy idle and not ready until ctx ends. Exiting would only make a supervisor restart it in a loop.
func (n *Node) park(ctx context.Context, original string) error {
	n.log.Error("ALARM: two processes run on copies of one data folder: this one is the copy and will not join; stop it, and give a new node its own certificate and an empty data directory",
		"original", original, "marker", filepath.Join(n.cfg.Data, copyFile))
	n.cfg.Waits("the data directory is a copy of the node that ran at " + original + "; this process will not join")
	<-ctx.Done()
	return ctx.Err()
}

// Notes returns the names of the one-line files that a node keeps in its data directory.
func Notes() []string { return []string{addressFile, copyFile, evictedFile, seenFile, zoneFile} }

// readNote reads a one-line file of the data directory.
func (n *Node) readNote(name string) (line string, exists bool, err error) {
	text, err := keyfile.ReadPublic(filepath.Join(n.cfg.Data, name), 2*registry.MaxAddrLen)
	if errors.Is(err, fs.ErrNotExist) {
		return "", false, nil
	}
	if err != nil {
		return "", false, fmt.Errorf("host: %w", err)
	}
	return strings.TrimSpace(string(text)), true, nil
}

// writeNote writes a one-line file of the data directory, unless it has that content already.
func (n *Node) writeNote(name, line string) error {
	if old, _, err := n.readNote(name); err == nil && old == line {
		return nil
	}
	if err := durable.Replace(filepath.Join(n.cfg.Data, name), []byte(line+"\n"), 0o600); err != nil {
		return fmt.Errorf("host: %w", err)
	}
	return nil
}
