package session

import (
	"time"

	"teahouse/pkg/link/linkpb"
)

// Most clients of a gateway do nothing for most of the time, and to look at each of them in each sweep took as long as all of their
// heartbeats. So one who holds nothing rests until his next timer. Whatever gives him something also tells him so, which ends the rest.

// restLocked begins a rest, if only timers are left to look after.
func (s *session) restLocked(now time.Time) {
	if s.state != open || s.calls > 0 || s.begun != 0 || s.family.asking || s.room.code != 0 || s.stream.table != 0 || s.doingLocked() != linkpb.Doing_IDLE {
		return
	}
	if s.hub.cfg.Nodes != nil && s.told != linkpb.Doing_IDLE {
		return
	}
	idle, ping := s.heard+moment(s.hub.cfg.Limits.Idle), s.out.said+moment(s.quiet())
	renewal := s.hub.moment(now) + moment(min(s.family.next.Sub(now), s.quiet()))
	s.rest.Store(int64(min(idle, ping, renewal)))
}

// rouseLocked has the next sweep look at the session.
func (s *session) rouseLocked() {
	if s.rest.Load() != 0 { // a store costs more, and busy sessions come here for each message
		s.rest.Store(0)
	}
}

// rests reports whether a sweep would find nothing to do.
func (s *session) rests(at moment) bool { return at < moment(s.rest.Load()) }
