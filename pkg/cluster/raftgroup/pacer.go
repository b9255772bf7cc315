package raftgroup

import (
	"sync"
	"time"

	"teahouse/pkg/base/phase"
)

// DefaultCommitInterval and MaxCommitInterval are the recommended and the largest Config.CommitInterval.
const (
	DefaultCommitInterval = 20 * time.Millisecond
	MaxCommitInterval     = 100 * time.Millisecond
)

const (
	// loadWindow is the period over which a Pacer counts active sources.
	loadWindow = 250 * time.Millisecond
	// Batching starts at busySources active sources on the host, and stops below calmSources.
	busySources, calmSources = 16, 10
	// A batch is full at a third of its group's active sources, within these limits.
	minBatch, maxBatch = 8, 64
	// maxEarly is the number of entries for urgent commands that a group of a busy host may propose between ticks, per window.
	maxEarly = 4
)

// Pacer decides when the groups of one host batch their commands (group commit), and gives them a common tick.
//
// It measures load as the number of distinct sources, such as tables, that had a command in the last window. A command rate would
// mislead: a few clients that each wait for a reply can produce a high rate, and a delay would only slow them down.
//
// A nil Pacer never batches. Its methods are safe for concurrent use.
type Pacer struct {
	interval time.Duration
	convoy   convoy

	mu     sync.Mutex
	began  time.Time // start of the current window
	seen   map[source]struct{}
	active map[GroupID]int // number of distinct command sources in the previous window
	early  map[GroupID]int // calls of Hurry in the current window
	busy   bool
}

type source struct {
	group GroupID
	id    uint64
}

// NewPacer returns a Pacer that delays a command by at most interval, or nil if interval is not positive.
func NewPacer(interval time.Duration) *Pacer {
	if interval <= 0 {
		return nil
	}
	return &Pacer{interval: interval, seen: make(map[source]struct{}), active: make(map[GroupID]int), early: make(map[GroupID]int)}
}

// Note records that a group has proposed a command from a source.
func (p *Pacer) Note(group GroupID, id uint64, now time.Time) {
	if p == nil {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.advanceLocked(now)
	p.seen[source{group, id}] = struct{}{}
}

// Batch returns how many commands a group may collect before it proposes them ahead of the tick. It returns 0 if the group should
// propose each command at once: under light load, and just after it has got a new leader.
func (p *Pacer) Batch(group GroupID, now time.Time) int {
	if p == nil {
		return 0
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.advanceLocked(now)
	if !p.busy || p.active[group] == 0 {
		return 0
	}
	return min(max(p.active[group]/3, minBatch), maxBatch)
}

// Hurry reports whether a group may propose an entry for urgent commands ahead of the tick. A busy host allows only a few, so that a
// crowd's logins, joins and attaches share entries as moves do.
func (p *Pacer) Hurry(group GroupID, now time.Time) bool {
	if p == nil {
		return true
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.advanceLocked(now)
	p.early[group]++
	return !p.busy || p.early[group] <= maxEarly
}

// Tick returns the time of the first tick after now.
func (p *Pacer) Tick(now time.Time) time.Time { return now.Add(phase.Until(now, p.interval)) }

// Expect records that a group will next propose on a tick, or call Expect again then. The other groups' writes on that tick wait for it.
func (p *Pacer) Expect(group GroupID, tick time.Time) { p.convoy.expect(group, tick) }

func (p *Pacer) advanceLocked(now time.Time) {
	age := now.Sub(p.began)
	if age < loadWindow {
		return
	}
	if age >= 2*loadWindow { // the previous window was empty
		clear(p.seen)
	}
	clear(p.active)
	clear(p.early)
	for s := range p.seen {
		p.active[s.group]++
	}
	p.busy = len(p.seen) >= busySources || p.busy && len(p.seen) >= calmSources
	p.began = now
	clear(p.seen)
}
