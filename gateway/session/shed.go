package session

import (
	"time"

	"teahouse/gateway/conn/availability"
)

// Shed is one step of a reversible drain. It disconnects the clients whose grace period is over, and sends GoingAway to others, first
// to those without a live table. more limits the clients that are newly asked, and room those moving at a time. Calls of Shed,
// ShedCounting and StopShedding must not overlap.
func (h *Hub) Shed(more, room int, grace time.Duration) { h.ShedCounting(more, room, grace) }

// ShedCounting is Shed. It returns how many clients it has newly asked, and how many are moving, including those.
func (h *Hub) ShedCounting(more, room int, grace time.Duration) (asked, moving int) {
	now := h.cfg.Now()
	deadlines := make(map[*session]time.Time)
	var idle, seated []*session
	for _, s := range h.all() {
		deadline, isMoving := h.moving[s]
		switch {
		case isMoving:
			deadlines[s] = deadline
			if !now.Before(deadline) {
				s.bye(availability.Drained.Refusal())
			}
		case s.atLiveTable():
			seated = append(seated, s)
		default:
			idle = append(idle, s)
		}
	}
	more = min(more, room-len(deadlines))
	h.setMoving(deadlines)
	for _, s := range append(idle, seated...) {
		if asked < more && s.askToMove(now.Add(grace), now) {
			deadlines[s] = now.Add(grace)
			asked++
		}
	}
	return asked, len(deadlines)
}

// StopShedding ends a drain. A client that has received GoingAway may still move, but is not disconnected.
func (h *Hub) StopShedding() {
	for s := range h.moving {
		s.mu.Lock()
		s.warned = false
		s.mu.Unlock()
	}
	h.setMoving(nil)
}

func (h *Hub) setMoving(moving map[*session]time.Time) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.moving = moving
}

// askToMove sends GoingAway. It reports false if the client has not been welcomed yet.
func (s *session) askToMove(deadline, now time.Time) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.warnLocked(deadline, now)
	return s.warned
}

func (s *session) atLiveTable() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.caller != nil && s.stream.live()
}
