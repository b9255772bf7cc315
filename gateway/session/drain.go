package session

import (
	"context"
	"time"

	"teahouse/gateway/conn/availability"
	"teahouse/pkg/wire/wirepb"
)

// Warn sends GoingAway to all current and future clients, announcing a disconnect after the given time. They are served until Drain.
func (h *Hub) Warn(in time.Duration) {
	h.mu.Lock()
	h.leaving = h.cfg.Now().Add(in)
	h.mu.Unlock()
	for _, s := range h.all() {
		s.goAway()
	}
}

// leavesAt returns the disconnect time that Warn has announced, or the zero time.
func (h *Hub) leavesAt() time.Time {
	h.mu.RLock()
	defer h.mu.RUnlock()
	return h.leaving
}

// Drain sends every client a Bye, with reconnect delays spread out, and waits until they are gone
// or ctx ends; then it closes the rest. New clients are refused from now on.
func (h *Hub) Drain(ctx context.Context) {
	h.mu.Lock()
	h.cfg.Availability.Set(availability.Stopping, true)
	h.signalEmptyLocked()
	h.mu.Unlock()
	all := h.all()
	h.sent.Store(int64(len(all)))
	for _, s := range all {
		s.bye(wirepb.Code_SHUTTING_DOWN, "this gateway is shutting down")
	}
	select {
	case <-h.empty:
	case <-ctx.Done():
		for _, s := range h.all() {
			s.mu.Lock()
			s.line.Abort()
			s.mu.Unlock()
		}
		<-h.empty
	}
}

// stopping reports whether Drain has begun. The result stays valid while the caller holds mu.
func (h *Hub) stopping() bool { return h.cfg.Availability.Load().Has(availability.Stopping) }

// refusal returns the Bye for a new client; OK = it is welcome.
func (h *Hub) refusal() (code wirepb.Code, detail string) {
	state := h.cfg.Availability.Load()
	if h.cfg.Drained != nil && h.cfg.Drained() {
		state |= availability.Drained
	}
	return state.Refusal()
}

// signalEmptyLocked wakes Drain if no session is left.
func (h *Hub) signalEmptyLocked() {
	if !h.stopping() || len(h.sessions) > 0 {
		return
	}
	select {
	case <-h.empty:
	default:
		close(h.empty)
	}
}
