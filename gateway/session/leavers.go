package session

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"teahouse/gateway/conn/engine"
	"teahouse/gateway/session/imagepb"
	"teahouse/pkg/game"
)

// staysFor is how long a handover waits for a busy session. After that the session is served normally and retried later.
const staysFor = 500 * time.Millisecond

// gather is how long released sessions wait for others, so that they are handed over in one batch.
const gather = 2 * time.Millisecond

// Departure is a session that has been removed from its Hub. Its owner must either close FD and call From.Leave, or call Hub.Adopt.
type Departure struct {
	FD    int
	Image *imagepb.Session
	From  Visitor
}

// Leavers removes sessions from a Hub for a hot restart, each at a moment when its client has no call in flight. Only
// sessions on Config.Loops and without TLS can be handed over.
type Leavers struct {
	hub   *Hub
	queue []*session // not yet asked to leave; owned by the caller of Next
	tried []*session // sessions that were busy and will be retried; owned by the caller of Next
	again time.Time  // when to retry the sessions in tried; they are served until then

	mu    sync.Mutex             // nothing else is locked under it
	asked map[*session]time.Time // when each was asked to leave
	left  []Departure
	more  chan struct{}
}

// Leavers starts removing the current sessions. Those with a ticket or in a room go first, because the next process must
// report their presence soon. Only one Leavers may be active at a time; call Stop when done.
func (h *Hub) Leavers() *Leavers {
	l := &Leavers{hub: h, asked: make(map[*session]time.Time), more: make(chan struct{}, 1)}
	waiting := make(map[*session]bool)
	for _, s := range h.all() {
		if c, ok := s.line.(engine.Conn); !ok || !engine.Portable(c) {
			continue
		}
		s.mu.Lock()
		waiting[s] = s.caller != nil && s.holdsLocked().anything()
		s.mu.Unlock()
		l.queue = append(l.queue, s)
	}
	rank := func(s *session) int {
		if waiting[s] {
			return 0
		}
		return 1
	}
	slices.SortStableFunc(l.queue, func(a, b *session) int { return cmp.Compare(rank(a), rank(b)) })
	h.leavers.Store(l)
	return l
}

// Next waits for sessions to leave and returns up to most of them. It returns none when no eligible session remains or ctx
// has ended. A session with a long call in flight is retried after all others.
func (l *Leavers) Next(ctx context.Context, most int) []Departure {
	tick := time.NewTicker(staysFor / 10)
	defer tick.Stop()
	l.ask(most)
	var enough <-chan time.Time // nil = no session has left yet
	for over := false; ctx.Err() == nil; {
		waits, left := l.take(most, over)
		switch {
		case len(left) > 0:
			return left
		case waits > 0:
		case len(l.queue) > 0: // no session that was asked to leave is still awaited, so ask more
			l.ask(most)
			continue
		case len(l.tried) == 0:
			return nil
		case time.Since(l.again) >= 0:
			l.queue, l.tried = l.tried, nil
			continue
		}
		if enough == nil && l.some() {
			enough = time.After(gather)
		}
		select {
		case <-l.more:
		case <-enough:
			over = true
		case now := <-tick.C:
			l.impatient(now)
		case <-ctx.Done():
		}
	}
	return nil
}

// take returns the number of sessions still awaited. If that is 0, or over is set, it also returns up to most that have left.
func (l *Leavers) take(most int, over bool) (waits int, left []Departure) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if waits = len(l.asked); waits == 0 || over {
		left = l.left[:min(most, len(l.left))]
		l.left = l.left[len(left):]
	}
	return waits, left
}

func (l *Leavers) some() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return len(l.left) > 0
}

// ask asks queued sessions to leave, until most are leaving or have left.
func (l *Leavers) ask(most int) {
	l.mu.Lock()
	room := most - len(l.asked) - len(l.left)
	l.mu.Unlock()
	for ; room > 0 && len(l.queue) > 0; room-- {
		s := l.queue[0]
		l.queue = l.queue[1:]
		l.mu.Lock()
		l.asked[s] = time.Now()
		l.mu.Unlock()
		if !s.setLeaves(true) {
			l.forget(s)
		}
		l.hub.withdraw(s) // reject any call that waits for admission; the client repeats it to the next process
	}
}

// impatient resumes normal service for sessions that have been busy for staysFor, and queues them for a retry.
func (l *Leavers) impatient(now time.Time) {
	l.mu.Lock()
	var late []*session
	for s, since := range l.asked {
		if now.Sub(since) >= staysFor {
			late = append(late, s)
		}
	}
	l.mu.Unlock()
	for _, s := range late {
		if s.setLeaves(false) { // false means that the session is leaving or closing right now
			l.forget(s)
			l.tried, l.again = append(l.tried, s), now.Add(staysFor)
		}
	}
}

// Stop cancels the handover of the remaining sessions, and returns the departures that Next has not returned.
func (l *Leavers) Stop() []Departure {
	l.mu.Lock()
	asked := slices.Collect(maps.Keys(l.asked))
	l.mu.Unlock()
	for _, s := range asked {
		if !s.setLeaves(false) && s.hasLeft() {
			for l.awaits(s) { // wait until departs has added the session to l.left
				<-l.more
			}
		}
	}
	l.hub.leavers.Store(nil)
	l.mu.Lock()
	defer l.mu.Unlock()
	left := l.left
	l.left = nil
	return left
}

func (l *Leavers) forget(s *session) {
	l.mu.Lock()
	delete(l.asked, s)
	l.mu.Unlock()
	l.wake()
}

func (l *Leavers) awaits(s *session) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	_, asked := l.asked[s]
	return asked
}

func (l *Leavers) wake() {
	select {
	case l.more <- struct{}{}:
	default:
	}
}

// setLeaves asks the session to leave, or to stay. It returns false if the session has already left or is closing.
func (s *session) setLeaves(leaves bool) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.out.closing {
		return false
	}
	s.leaves = leaves
	s.line.(engine.Conn).Turn()
	return true
}

func (s *session) hasLeft() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.left
}

// departs removes the session from its Hub if it has been asked to leave and is not busy. It runs instead of a read, so new
// input stays in the socket for the next process.
func (s *session) departs(c engine.Conn) bool {
	if s.hub.leavers.Load() == nil {
		return false
	}
	watching := s.hub.watching(s)
	s.mu.Lock()
	l := s.hub.leavers.Load() // not nil while s.leaves is set: Stop cancels its requests first
	if !s.leaves || s.out.closing || s.busyLocked() {
		s.mu.Unlock()
		return false
	}
	image, err := s.imageLocked(s.hub.cfg.Now())
	if image.GetCaller() != nil {
		image.Caller.Watching = watching
	}
	if err != nil {
		s.leaves = false
		s.mu.Unlock()
		s.hub.cfg.Logger.Error("cannot hand over a session in a hot restart; the client must reconnect", "session", s.id, "err", err)
		l.forget(s)
		return false
	}
	fd := c.Release() // under the lock: otherwise a writer could see closing and shut down the socket
	s.dropLocked()
	s.out.closing, s.left = true, true
	player := s.player
	s.mu.Unlock()
	s.emptied()
	s.hub.departed(s, player)
	l.mu.Lock()
	delete(l.asked, s)
	l.left = append(l.left, Departure{fd, image, s.visitor})
	l.mu.Unlock()
	l.wake()
	return true
}

// departed removes a session without notifying the nodes, because its client is still connected.
func (h *Hub) departed(s *session, player game.PlayerID) {
	if h.cfg.Nodes != nil && player != 0 {
		h.topics.mu.Lock()
		h.topics.book.Forsake(player, s.epoch.Load())
		h.topics.mu.Unlock()
	}
	h.noWatcher(s)
	h.mu.Lock()
	defer h.mu.Unlock()
	h.stats.departed.Add(1)
	h.removeLocked(s, player)
}
