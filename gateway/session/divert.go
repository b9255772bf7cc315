package session

import (
	"slices"

	"teahouse/gateway/conn/availability"
	"teahouse/pkg/game"
)

// Divert disconnects the clients that need one of these groups, so that they reconnect to a gateway that can reach it.
// A client needs the shard of the table that it has or is attaching to, or else the coordinator. One that does not play at its table
// also needs the coordinator while it waits for it. With newcomers, new clients are refused too, until the next call.
func (h *Hub) Divert(groups []game.GroupID, newcomers bool) {
	h.cfg.Availability.Set(availability.Surpassed, newcomers)
	if len(groups) == 0 {
		h.forgetDiverted()
		return
	}
	all := h.all()
	h.sent.Store(int64(len(all)))
	for _, s := range all {
		s.divert(groups)
	}
}

// forgetDiverted resets Hub.sent, so that a finished diversion does not lengthen the reconnect delay in later Byes. It keeps
// the count that Drain has set.
func (h *Hub) forgetDiverted() {
	h.mu.RLock()
	defer h.mu.RUnlock()
	if !h.stopping() {
		h.sent.Store(0)
	}
}

func (s *session) divert(groups []game.GroupID) {
	now := s.hub.cfg.Now()
	s.mu.Lock()
	defer s.mu.Unlock()
	stranded := slices.Contains(groups, game.Coordinator) && s.awaitsCoordinatorLocked()
	if stranded || slices.Contains(groups, s.neededGroupLocked()) {
		code, detail := availability.Surpassed.Refusal()
		s.byeLocked(code, detail, now)
	}
}

func (s *session) neededGroupLocked() game.GroupID {
	switch {
	case s.caller == nil:
		return game.Coordinator
	case s.stream.open > 0 && s.stream.opening != 0:
		return s.stream.opening.Shard()
	case s.stream.table != 0:
		return s.stream.table.Shard()
	}
	return game.Coordinator
}

// awaitsCoordinatorLocked reports whether a client that is at no live table has a call in flight, a ticket or a room.
func (s *session) awaitsCoordinatorLocked() bool {
	if s.caller == nil || s.stream.live() || s.stream.open > 0 {
		return false
	}
	return s.calls > 0 || s.holdsLocked().anything()
}
