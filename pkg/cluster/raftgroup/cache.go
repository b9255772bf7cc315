package raftgroup

import (
	"slices"
	"sync"

	"github.com/hashicorp/raft"

	"teahouse/pkg/cluster/raftgroup/raftstore"
)

// The limits of one group's cache. It has room for the entries that a deferred follower (see deferred.go) has not been sent yet.
const (
	cacheEntries = 512
	cacheBytes   = 2 * maxDeferredBytes
)

// cachedLog keeps the newest entries of a log in memory. Unlike raft.LogCache, it is limited in bytes. The last entry stays
// whatever its size, because Raft reads it for every append request.
type cachedLog struct {
	raft.LogStore

	mu      sync.RWMutex
	entries []raft.Log // consecutive; copies, because Raft's own would keep their futures and results alive
	bytes   int
}

// IsMonotonic implements raft.MonotonicLogStore, as raftstore.Log does.
func (c *cachedLog) IsMonotonic() bool { return true }

func (c *cachedLog) GetLog(index uint64, out *raft.Log) error {
	c.mu.RLock()
	if n := len(c.entries); n > 0 && c.entries[0].Index <= index && index <= c.entries[n-1].Index {
		defer c.mu.RUnlock()
		*out = c.entries[index-c.entries[0].Index]
		return nil
	}
	c.mu.RUnlock()
	return c.LogStore.GetLog(index, out)
}

func (c *cachedLog) StoreLog(e *raft.Log) error { return c.StoreLogs([]*raft.Log{e}) }

func (c *cachedLog) StoreLogs(entries []*raft.Log) error {
	if err := c.LogStore.StoreLogs(entries); err != nil {
		return err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, e := range entries {
		c.entries, c.bytes = append(c.entries, *e), c.bytes+raftstore.Size(e)
	}
	for len(c.entries) > cacheEntries || c.bytes > cacheBytes && len(c.entries) > 1 {
		c.bytes -= raftstore.Size(&c.entries[0])
		c.entries[0] = raft.Log{}
		c.entries = c.entries[1:]
	}
	return nil
}

// DeleteRange deletes a prefix or a suffix of the log.
func (c *cachedLog) DeleteRange(first, last uint64) error {
	c.mu.Lock()
	c.entries = slices.DeleteFunc(c.entries, func(e raft.Log) bool { return first <= e.Index && e.Index <= last })
	c.bytes = 0
	for i := range c.entries {
		c.bytes += raftstore.Size(&c.entries[i])
	}
	c.mu.Unlock()
	return c.LogStore.DeleteRange(first, last)
}
