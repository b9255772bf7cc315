package membership

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"math"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"teahouse/pkg/base/durable"
	"teahouse/pkg/base/keyfile"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/raftgroup"
)

const (
	bootsFile = "boots.json" // in the data directory
	// maxServers limits the remembered servers; each takes about 60 bytes of a file that is rewritten whole. At the limit, those
	// that are no longer members are forgotten.
	maxServers = 4096
)

// aliveWithin is how recent a process's last message must be for it to count as alive. It is longer than a node's ping interval.
const aliveWithin = 600 * time.Millisecond

// ErrOutdated stops a node whose data directory is an older copy.
var ErrOutdated = errors.New("host: the data directory is older than what peers have seen from this server; it is set aside and the node restarts on an empty one")

// boots remembers the highest boot count of every server that this node has talked to, so that an older copy of a data directory is
// detected before it can vote or acknowledge anything. Servers that were replaced stay known, up to maxServers.
type boots struct {
	file string
	// alive reports whether a process other than run (peer.Peer.Run) has recently sent a message as this server.
	alive func(server string, run uint64) bool
	// occupied checks the same by probing the server's known address, which may take a while. Unlike alive, it is correct even if
	// this node was paused and has received nothing lately. May be nil.
	occupied func(server string, run uint64) bool

	// member reports whether a server may be in the member list.
	member func(server string) bool

	mu     sync.Mutex
	newest map[string]uint64 // boot counts by server id; written to disk before they are relied on
	runs   map[string]uint64 // by server id: the process that was admitted last
}

func openBoots(dir string, alive func(string, uint64) bool) (*boots, error) {
	b := &boots{file: filepath.Join(dir, bootsFile), alive: alive, newest: make(map[string]uint64), runs: make(map[string]uint64)}
	b.member = func(string) bool { return true }
	text, err := keyfile.ReadPublic(b.file, 256*maxServers)
	if errors.Is(err, fs.ErrNotExist) {
		return b, nil
	}
	if err == nil {
		err = json.Unmarshal(text, &b.newest)
	}
	if err != nil {
		return nil, fmt.Errorf("host: %s: %w", b.file, err)
	}
	return b, nil
}

// admit implements peer.Config.Admit. It refuses a node whose boot count has fallen, a second process with a running server's id,
// and new server ids beyond maxServers.
func (b *boots) admit(p peer.Peer) error {
	if p.Server == "" {
		return nil
	}
	occupied := b.occupied != nil && b.succeeds(p) && b.occupied(p.Server, p.Run)
	b.mu.Lock()
	defer b.mu.Unlock()
	newest := b.newest[p.Server]
	if newest == 0 && len(b.newest) >= maxServers {
		former := func(server string, _ uint64) bool { return !b.member(server) }
		maps.DeleteFunc(b.newest, former)
		maps.DeleteFunc(b.runs, former)
	}
	switch {
	case p.Boot < newest:
		return peer.ErrOutdated
	case occupied || b.alive(p.Server, p.Run):
		return fmt.Errorf("%w: ALARM: two processes run on copies of one data folder: the later one on %s is refused while the first one is running", peer.ErrRefused, p.Server)
	case p.Boot == newest && newest > 0:
		b.runs[p.Server] = p.Run
		return nil
	case newest == 0 && len(b.newest) >= maxServers:
		return fmt.Errorf("%w: %d servers are known, and no more can be", peer.ErrRefused, maxServers)
	}
	if err := b.setLocked(p.Server, p.Boot); err != nil {
		return err
	}
	b.runs[p.Server] = p.Run
	return nil
}

// succeeds reports whether admitting p would put it in the place of another process.
func (b *boots) succeeds(p peer.Peer) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	newest := b.newest[p.Server]
	run, met := b.runs[p.Server]
	return newest > 0 && (p.Boot > newest || p.Boot == newest && met && run != p.Run)
}

// outdate refuses the server from now on, however often it restarts: its disk has lost writes that it had acknowledged.
func (b *boots) outdate(server string) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.setLocked(server, math.MaxUint64)
}

func (b *boots) setLocked(server string, boot uint64) error {
	before, known := b.newest[server]
	b.newest[server] = boot
	text, err := json.MarshalIndent(b.newest, "", "  ")
	if err == nil {
		err = durable.Replace(b.file, text, 0o600)
	}
	if err != nil { // roll back: only values on the disk may be relied on
		if b.newest[server] = before; !known {
			delete(b.newest, server)
		}
		return fmt.Errorf("host: %w", err)
	}
	return nil
}

// IsOutdated stops the node, because an authenticated peer has reported that its data directory is an older copy.
func (n *Node) IsOutdated(by peer.Peer) {
	n.log.Error("ALARM: the data directory is an older copy of this node's data; the node will set it aside and rejoin empty", "says", by.String(), "folder", n.cfg.Data)
	select {
	case n.replaced <- ErrOutdated:
	default: // a reason to stop is already pending
	}
}

// Rewound refuses a server that has lost acknowledged writes, until it returns with another disk.
func (n *Node) Rewound(id raftgroup.ServerID) {
	if err := n.boots.outdate(string(id)); err != nil {
		n.log.Error("cannot record that a server has lost data; check this node's disk, and restart that server on an empty data directory", "server", id, "error", err)
	}
}

// OpenBoots reads the peers' boot counts. Call it before AdmitPeer and Rewound.
func (n *Node) OpenBoots(contacts *link.Contacts) (err error) {
	n.contacts = contacts
	n.boots, err = openBoots(n.cfg.Data, func(server string, run uint64) bool { return contacts.Another(server, run, aliveWithin) })
	if err == nil {
		n.boots.occupied, n.boots.member = n.occupied, n.mayBeMember
	}
	return err
}

func (n *Node) mayBeMember(server string) bool {
	members := n.View().Members.GetMembers()
	return len(members) == 0 || slices.ContainsFunc(members, func(m *linkpb.Member) bool { return m.Server == server })
}

// AdmitPeer implements peer.Config.Admit: it refuses a node that runs on an outdated or duplicated data directory.
func (n *Node) AdmitPeer(p peer.Peer) error {
	return n.boots.admit(p)
}
