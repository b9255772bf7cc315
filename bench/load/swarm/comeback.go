package swarm

import (
	"strings"
	"sync"
	"time"

	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// leg is a part of a seated player's return after a lost connection; see report.Returns.
type leg int

const (
	connecting leg = iota
	resuming
	attaching
	legs
)

// comeback times the stages (legs) of a reconnection, if the player is seated or has dropped the connection on purpose.
// A leg may be repeated. The zero value is idle.
type comeback struct {
	mu    sync.Mutex
	since time.Time // start of the current leg; zero = not reconnecting
	leg   leg
	call  uint64 // id of the call whose reply ends the current leg
	spent [legs]time.Duration

	seated, dropped bool
}

func (c *comeback) enterLocked(next leg, now time.Time) {
	if !c.since.IsZero() {
		c.spent[c.leg] += now.Sub(c.since)
	}
	c.since, c.leg, c.call = now, next, 0
}

// lost starts timing a reconnection, or returns the current one to the connecting leg.
func (c *comeback) lost(now time.Time, seated, dropped bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.seated, c.dropped = c.seated || seated, c.dropped || dropped
	if c.seated || c.dropped {
		c.enterLocked(connecting, now)
	}
}

func (c *comeback) underWay() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return !c.since.IsZero()
}

func (c *comeback) sent(e *wirepb.Envelope, now time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	switch call := e.GetCall(); {
	case c.since.IsZero():
	case e.GetHello() != nil && c.leg == resuming: // a new Hello: the previous connection broke before its login was answered
		c.enterLocked(connecting, now)
	case strings.HasPrefix(call.GetMethod(), "auth.") && c.leg == connecting:
		c.enterLocked(resuming, now)
		c.call = call.Id
	case call.GetMethod() == wirepb.MethodTableAttach && c.leg == attaching:
		c.call = call.Id
	}
}

// received reports whether the message completes the reconnection.
func (c *comeback) received(e *wirepb.Envelope, now time.Time) (back bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	reply := e.GetReply()
	answered := reply != nil && reply.Id == c.call
	switch {
	case c.since.IsZero():
	case c.leg == attaching:
		return answered && wire.Definite(reply.Code)
	case c.leg == resuming && answered && reply.Code == wirepb.Code_OK:
		c.enterLocked(attaching, now)
		return !c.seated
	case answered || e.GetBye() != nil:
		c.enterLocked(connecting, now)
	}
	return false
}

// end records the reconnection in progress, if any.
func (c *comeback) end(m *meter, now time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.since.IsZero() {
		return
	}
	c.enterLocked(connecting, now)
	if c.seated {
		m.returned(c.spent)
	}
	if c.dropped {
		m.redialed(c.spent[connecting] + c.spent[resuming] + c.spent[attaching])
	}
	c.seated, c.dropped = false, false
	c.since, c.spent = time.Time{}, [legs]time.Duration{}
}
