package session

import (
	"math"
	"time"

	"teahouse/pkg/wire/wirepb"
)

// maintain sets the time from which the cluster creates no new tables (Unix ms; 0 = no maintenance is planned). If the time
// has changed, it notifies all logged-in clients.
func (h *Hub) maintain(from int64) {
	if h.maintenance.Swap(from) == from {
		return
	}
	now := h.cfg.Now()
	for _, s := range h.all() {
		s.mu.Lock()
		if s.state == open {
			s.maintenanceLocked(from, now)
		}
		s.mu.Unlock()
	}
}

// Maintenance returns the start of maintenance as announced to clients, in Unix ms, or 0 if none is planned.
func (h *Hub) Maintenance() int64 { return h.maintenance.Load() }

// Maintained sets the maintenance time without notifying clients. A hot restart calls it, because the old process has already
// notified them.
func (h *Hub) Maintained(from int64) { h.maintenance.Store(from) }

func (s *session) maintenanceLocked(from int64, now time.Time) {
	m := &wirepb.Maintenance{Over: from == 0}
	if !m.Over {
		m.InMs = uint32(min(max(0, from-now.UnixMilli()), math.MaxUint32))
	}
	s.noteLocked(&wirepb.Notice{Body: &wirepb.Notice_Maintenance{Maintenance: m}}, now)
}
