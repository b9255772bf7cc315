package session

import (
	"cmp"
	"slices"
	"sync"
	"time"
)

const (
	// bucketWidth is the span of deadlines that share a bucket.
	bucketWidth = moment(125 * time.Millisecond)
	// atOnce is a deadline that has always passed.
	atOnce moment = 1
)

// schedule keeps each session in the bucket of its next deadline, so that a sweep visits only the sessions that have something to do.
//
// Traffic postpones deadlines without touching the schedule: the sweep finds nothing due and files the session again. Any change that
// may bring a deadline forward must end with session.unlock.
type schedule struct {
	mu      sync.Mutex            // nothing else is locked under it
	buckets map[moment][]*session // keyed by start time; an entry is stale unless session.bucket equals its key
}

// bucketOf returns the start of a deadline's bucket, which is never 0.
func bucketOf(due moment) moment { return atOnce + max(0, due-atOnce)/bucketWidth*bucketWidth }

func (c *schedule) add(bucket moment, s *session) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.buckets == nil {
		c.buckets = make(map[moment][]*session)
	}
	c.buckets[bucket] = append(c.buckets[bucket], s)
}

// take empties the buckets that have started and returns their sessions, in the order of their ids. Each must then be swept.
func (c *schedule) take(now moment) (due []*session) {
	c.mu.Lock()
	for bucket, sessions := range c.buckets {
		if bucket > now {
			continue
		}
		for _, s := range sessions {
			if s.bucket.CompareAndSwap(int64(bucket), 0) {
				due = append(due, s)
			}
		}
		delete(c.buckets, bucket)
	}
	c.mu.Unlock()
	slices.SortFunc(due, func(a, b *session) int { return cmp.Compare(a.id, b.id) })
	return due
}

// unlock schedules the session's next sweep and releases its lock.
func (s *session) unlock() {
	defer s.mu.Unlock()
	if s.out.closing || s.id == 0 {
		return
	}
	bucket, filed := bucketOf(s.dueLocked()), moment(s.bucket.Load())
	if filed == 0 || bucket < filed {
		s.bucket.Store(int64(bucket))
		s.hub.schedule.add(bucket, s)
	}
}

// dueLocked returns the earliest moment at which session.sweep or Hub.tellNodes has something to do for this session.
func (s *session) dueLocked() moment {
	h := s.hub
	limits := &h.cfg.Limits
	due := s.heard + moment(limits.Idle)
	if s.begun != 0 {
		due = min(due, s.begun+moment(limits.Frame))
	}
	if s.state == fresh {
		return min(due, s.heard+moment(limits.Handshake))
	}
	due = min(due, s.out.said+moment(s.quiet()))
	if s.state == greeted {
		return min(due, s.came+moment(limits.Login))
	}
	if s.state == loggingIn {
		return due
	}
	unreported := h.cfg.Nodes != nil && s.told != s.activityLocked()
	if unreported || s.stream.due() {
		return atOnce
	}
	if s.holdsLocked().anything() && !s.binding.asking {
		due = min(due, h.deadline(s.binding.next))
	}
	if s.signals != nil {
		if at, some := s.signals.Due(); some {
			due = min(due, h.deadline(at))
		}
	}
	if s.deferred != nil {
		due = min(due, h.deadline(s.deferred.check))
	}
	if !s.family.asking {
		due = min(due, h.deadline(s.family.next))
	}
	return due
}

// deadline is Hub.moment for a time that may be zero or long past.
func (h *Hub) deadline(t time.Time) moment { return atOnce + moment(max(0, t.Sub(h.made))) }
