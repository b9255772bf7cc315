package admission

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"math"
	"path/filepath"
	"sync"
	"time"

	"teahouse/pkg/base/durable"
	"teahouse/pkg/base/keyfile"
	"teahouse/pkg/cluster/peer"
)

const (
	bootsFile = "boots.json" // in the data directory
	// maxServers limits the remembered servers; each takes about 60 bytes of a file that is rewritten whole. At the limit, those
	// that are no longer members are forgotten.
	maxServers = 4096
)

// AliveWithin is how recent a process's last message must be for it to count as alive. It is longer than a node's ping interval.
const AliveWithin = 600 * time.Millisecond

// ErrOutdated stops a node whose data directory is an older copy.
var ErrOutdated = errors.New("host: the data directory is older than what peers have seen from this server; it is set aside and the node restarts on an empty one")

// Boots remembers the highest boot count of every server that this node has talked to, so that an older copy of a data directory is
// detected before it can vote or acknowledge anything. Servers that were replaced stay known, up to maxServers.
type Boots struct {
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

// OpenBoots reads the boot counts in a data directory. The functions are as the fields of Boots.
func OpenBoots(dir string, alive, occupied func(server string, run uint64) bool, member func(server string) bool) (*Boots, error) {
	b := &Boots{file: filepath.Join(dir, bootsFile), alive: alive, occupied: occupied, member: member}
	b.newest, b.runs = make(map[string]uint64), make(map[string]uint64)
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

// Admit implements peer.Config.Admit. It refuses a node whose boot count has fallen, a second process with a running server's id,
// and new server ids beyond maxServers.
func (b *Boots) Admit(p peer.Peer) error {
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
func (b *Boots) succeeds(p peer.Peer) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	newest := b.newest[p.Server]
	run, met := b.runs[p.Server]
	return newest > 0 && (p.Boot > newest || p.Boot == newest && met && run != p.Run)
}

// Outdate refuses the server from now on, however often it restarts: its disk has lost writes that it had acknowledged.
func (b *Boots) Outdate(server string) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.setLocked(server, math.MaxUint64)
}

func (b *Boots) setLocked(server string, boot uint64) error {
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
