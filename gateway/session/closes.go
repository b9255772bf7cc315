package session

import (
	"slices"
	"sync"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

const (
	// keepCloses exceeds the time after which a leader has detached the seat of a closed session.
	keepCloses = 35 * time.Second
	// maxCloses bounds the remembered reports, to about 4 MiB. Beyond it the oldest are forgotten.
	maxCloses = 1 << 15
)

// closes remembers the reports of sessions that their clients have ended. Only the leader that got a report knows it, and the next one
// would give the seat a time credit, as if it had been lost with a gateway.
type closes struct {
	mu     sync.Mutex
	recent []closeReport // oldest first
}

type closeReport struct {
	at time.Time
	*linkpb.SessionClosed
}

func (c *closes) add(m *linkpb.SessionClosed, now time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.recent = append(c.recent, closeReport{now, m})
	c.expireLocked(now)
}

// of returns the recent reports for a shard's tables.
func (c *closes) of(group game.GroupID, now time.Time) []closeReport {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.expireLocked(now)
	elsewhere := func(r closeReport) bool { return game.TableID(r.Table).Shard() != group }
	return slices.DeleteFunc(slices.Clone(c.recent), elsewhere)
}

func (c *closes) expireLocked(now time.Time) {
	c.recent = c.recent[max(len(c.recent)-maxCloses, 0):]
	for len(c.recent) > 0 && now.Sub(c.recent[0].at) > keepCloses {
		c.recent = c.recent[1:]
	}
}

// tellGone tells a table's leader that this session's client is gone; 0 = it followed no table.
func (s *session) tellGone(table game.TableID) {
	if table == 0 {
		return
	}
	s.mu.Lock()
	m := &linkpb.SessionClosed{Session: s.id, Player: uint64(s.player), Epoch: s.epoch.Load(), Table: uint64(table), SentAway: s.sentAway}
	s.mu.Unlock()
	if !m.SentAway {
		s.hub.closes.add(m, s.hub.cfg.Now())
	}
	s.hub.up.SessionClosed(m)
}
