package raftgroup

import (
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"teahouse/pkg/cluster/raftgroup/transport"
)

// On a commit tick, a host writes entries for the groups that it leads, and for those that it follows. A convoy makes the first
// of these writes wait for the others, so that one sync serves them all, and one network write all early appends to a peer. It only
// delays: every write is synced before raft hears of it.
const (
	// gatherWithin limits each wait of a write. A follower needs about as long to answer its leader.
	gatherWithin = time.Millisecond
	// A group that is later than lateAfter is no longer waited for.
	lateAfter = 3 * gatherWithin
)

// convoyLog is the log as raft writes to it.
type convoyLog struct{ *trailingLog }

func (l convoyLog) StoreLogs(entries []*raft.Log) error {
	g, c := l.g, l.g.host.convoy
	<-g.started
	var ahead []*transport.Sending
	if len(entries) > 0 && g.raft.State() == raft.Leader {
		ahead = g.sendAhead(entries)
		g.noteWriting(entries)
	}
	flush := func() {
		for _, request := range ahead {
			request.Flush()
		}
	}
	switch {
	case len(ahead) > 0 && g.batching():
		return l.StoreLogsAfter(entries, func(synced <-chan struct{}) {
			c.gather(g.id)
			flush()
			if c.awaitsLeaders(g.host.cfg.CommitInterval) {
				awaitBriefly(synced)
			}
		})
	case len(ahead) == 0 && g.following.Load():
		return l.StoreLogsAfter(entries, func(<-chan struct{}) { c.follow(g.id) })
	}
	c.excuse(g.id)
	flush()
	return l.trailingLog.StoreLogs(entries)
}

// convoy knows which groups are about to write. The zero value is ready.
type convoy struct {
	mu       sync.Mutex
	due      map[GroupID]time.Time // from when each group's write is expected
	complete chan struct{}         // closed once no write is expected now; nil = no write waits for that
	followed time.Time             // when this host last wrote as a follower
}

// expect records that a group will write at a time, in place of any earlier record.
func (c *convoy) expect(group GroupID, at time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.due == nil {
		c.due = make(map[GroupID]time.Time)
	}
	c.due[group] = at
	c.releaseLocked()
}

// excuse records that a group has written, or will not.
func (c *convoy) excuse(group GroupID) {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.due, group)
	c.releaseLocked()
}

func (c *convoy) releaseLocked() {
	if c.complete != nil && !c.expectsLocked() {
		close(c.complete)
		c.complete = nil
	}
}

func (c *convoy) expectsLocked() bool {
	now := time.Now()
	for group, at := range c.due {
		switch late := now.Sub(at); {
		case late >= lateAfter:
			delete(c.due, group)
		case late >= 0:
			return true
		}
	}
	return false
}

// gather records that a group has written, and waits for the other groups that are expected now.
func (c *convoy) gather(group GroupID) {
	c.excuse(group)
	c.mu.Lock()
	if c.complete == nil && c.expectsLocked() {
		c.complete = make(chan struct{})
	}
	complete := c.complete
	c.mu.Unlock()
	if complete != nil {
		awaitBriefly(complete)
	}
}

// follow is gather for a follower's write.
func (c *convoy) follow(group GroupID) {
	c.mu.Lock()
	c.followed = time.Now()
	c.mu.Unlock()
	c.gather(group)
}

// awaitsLeaders reports whether other leaders are likely to send entries now: some came on the previous tick, and none on this one.
func (c *convoy) awaitsLeaders(interval time.Duration) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	since := time.Since(c.followed)
	return interval/4 < since && since < interval*3/2
}

// awaitBriefly waits until done is closed, at most for gatherWithin.
func awaitBriefly(done <-chan struct{}) {
	timer := time.NewTimer(gatherWithin)
	defer timer.Stop()
	select {
	case <-done:
	case <-timer.C:
	}
}
