package link

import (
	"sync/atomic"
	"time"
)

// ownFaultFor is how long after this process was late the peer's reports of silence are put down to that.
const ownFaultFor = 3 * time.Second

// lapses counts the times that the network has held this end's frames back. A node waits long for a silent gateway, so a link that
// loses packets only in that direction never breaks, and the gateway cannot see it by itself.
type lapses struct {
	byPeer atomic.Uint32 // the last Ping.Lapses
	losses atomic.Uint64

	// owned by keepAlive
	seen uint32
	late time.Time // when this process last missed a tick
}

func (l *lapses) reported(count uint32) {
	if count != 0 { // a Ping with other news has none
		l.byPeer.Store(count)
	}
}

func (l *lapses) tick(now time.Time, late bool) {
	if late {
		l.late = now
	}
	count := l.byPeer.Load()
	if count != l.seen && now.Sub(l.late) > ownFaultFor {
		l.losses.Add(1)
	}
	l.seen = count
}

// Losses counts the times that a node has found this gateway overdue, although its pings left on time.
func (c *Conn) Losses() uint64 { return c.lapses.losses.Load() }
