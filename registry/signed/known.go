package signed

import (
	"bytes"
	"encoding/json"
	"errors"
	"io/fs"
	"log/slog"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"teahouse/pkg/base/durable"
	"teahouse/pkg/base/keyfile"
	"teahouse/registry"
)

const (
	// knownAfter is how long a starting process waits for the registry before it uses the cache.
	knownAfter = 300 * time.Millisecond
	// maxKnown limits the file, in bytes.
	maxKnown = 1 << 20
	// maxKnownNodes is about as many nodes as fit into the file.
	maxKnownNodes = 1000
)

// nodeCache keeps each node's last verified entry in a file, so that a restarted process finds the members while the registry is down
// or omits some. A stale address is safe, because the process that answers there must authenticate.
type nodeCache struct {
	file    string // "" = none
	log     *slog.Logger
	changed chan struct{} // asks the watch to save; capacity 1

	mu      sync.Mutex
	nodes   []cachedNode // the most recently listed first
	members []string     // empty until the process has a member list
}

type cachedNode struct {
	registry.Instance
	Unlisted bool `json:",omitempty"` // the registry's last list of nodes omitted it
}

func openNodeCache(file string, log *slog.Logger) *nodeCache {
	c := &nodeCache{file: file, log: log, changed: make(chan struct{}, 1)}
	if file == "" {
		return c
	}
	durable.Sweep(filepath.Dir(file), filepath.Base(file))
	var err error
	if c.nodes, err = readNodeCache(file); err != nil && !errors.Is(err, fs.ErrNotExist) {
		log.Warn("cannot read the cached node addresses; starting without them", "error", err)
	}
	return c
}

func readNodeCache(file string) (nodes []cachedNode, err error) {
	text, err := keyfile.ReadPrivate(file, maxKnown)
	if err == nil {
		err = json.Unmarshal(text, &nodes)
	}
	if err != nil {
		return nil, err
	}
	return nodes, nil
}

// CachedNodes returns the link addresses in a file of Config.Known, by name. A file that cannot be read has none.
func CachedNodes(file string) map[string]string {
	nodes, _ := readNodeCache(file)
	return addressesOf(nodes)
}

// KnownNodes returns the link addresses of the nodes that are listed or may be members, by name.
func (r *Registry) KnownNodes() map[string]string { return addressesOf(r.cache.current()) }

func addressesOf(nodes []cachedNode) map[string]string {
	addresses := make(map[string]string, len(nodes))
	for _, n := range nodes {
		addresses[n.Name] = n.LinkAddr
	}
	return addresses
}

// SetMembers names the cluster's members. An unlisted node that is not among them leaves the file of Config.Known.
// The call does not wait for the disk.
func (r *Registry) SetMembers(names []string) {
	c := r.cache
	c.mu.Lock()
	defer c.mu.Unlock()
	c.members = names
	select {
	case c.changed <- struct{}{}:
	default:
	}
}

// snapshot returns the cached nodes, without an index.
func (c *nodeCache) snapshot() (s registry.Snapshot) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, n := range c.nodes {
		if n.Unlisted {
			s.Unlisted = append(s.Unlisted, n.Instance)
		} else {
			s.Instances = append(s.Instances, n.Instance)
		}
	}
	return s
}

// update records the registry's list, and returns the cached nodes that it omits.
func (c *nodeCache) update(listed []registry.Instance) (unlisted []registry.Instance) {
	c.mu.Lock()
	defer c.mu.Unlock()
	var nodes []cachedNode
	names := make(map[string]bool)
	for _, i := range listed {
		names[i.Name] = true
		nodes = append(nodes, cachedNode{Instance: i})
	}
	for _, n := range c.nodes {
		if !names[n.Name] && len(nodes) < maxKnownNodes {
			nodes = append(nodes, cachedNode{Instance: n.Instance, Unlisted: true})
			unlisted = append(unlisted, n.Instance)
		}
	}
	if len(listed) > 0 { // an empty list may only mean that the registry has restarted
		c.nodes = nodes
	}
	return unlisted
}

// current returns the nodes that are listed or may be members. The others stay in memory, because a member list from a lagging
// node lacks the newest members.
func (c *nodeCache) current() []cachedNode {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(c.nodes), func(n cachedNode) bool {
		return n.Unlisted && len(c.members) > 0 && !slices.Contains(c.members, n.Name)
	})
}

// save writes the file if its content has changed.
func (c *nodeCache) save() {
	nodes := c.current()
	if c.file == "" || len(nodes) == 0 {
		return
	}
	text, err := json.Marshal(nodes)
	if err != nil {
		return // not possible with strings and numbers
	}
	if stored, err := keyfile.ReadPrivate(c.file, maxKnown); err == nil && bytes.Equal(stored, text) {
		return
	}
	if err := durable.Replace(c.file, text, 0o600); err != nil {
		c.log.Debug("cannot save the nodes' last known addresses", "error", err) // the directory may be read-only
	}
}
