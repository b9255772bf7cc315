package session

import (
	"time"

	"teahouse/gateway/conn/access"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Connection describes the player's newest connection to this process, or returns nil if there is none.
func (h *Hub) Connection(player game.PlayerID) *linkpb.ClientConnection {
	h.mu.RLock()
	s := h.players[player]
	h.mu.RUnlock()
	if s == nil || s.record == nil {
		return nil
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.record.Describe(s.describeLocked(h.cfg.Now()))
}

func (s *session) describeLocked(now time.Time) access.Session {
	at := s.hub.moment(now)
	d := access.Session{Player: uint64(s.player), Silent: max(0, s.heard.since(at)), Idle: max(0, max(s.heard, s.out.said).since(at))}
	if s.state == open {
		d.Name = s.family.known.GetName()
	}
	if s.pinged != 0 {
		d.Unanswered = max(0, s.pinged.since(at))
	}
	if s.caller != nil && s.signals != nil {
		d.Signals = s.signals.Counts()
	}
	return d
}

// pingLocked sends a Ping, and records the time unless an earlier Ping is still unanswered.
func (s *session) pingLocked(nonce uint64, now time.Time) {
	if s.pinged == 0 {
		s.pinged = s.hub.moment(now)
	}
	s.sendLocked(&wirepb.Envelope{Body: &wirepb.Envelope_Ping{Ping: &wirepb.Ping{Nonce: nonce}}}, now)
}

// recordEndLocked records why the connection ends. The first cause counts.
func (s *session) recordEndLocked(cause access.Cause, now time.Time) {
	if s.left { // a hot restart has taken the connection, which stays open
		return
	}
	moved := cause.ByPeer || cause.Reason == access.Superseded
	if s.warned && moved {
		cause.Reason, cause.Detail = access.Drained, "the client left after GoingAway"
	}
	gaveUp := cause.Reason == access.Closed || cause.Reason == access.Reset || cause.Reason == access.HandshakeTimeout
	if gaveUp && s.caller != nil && s.refusal != wirepb.Code_OK {
		cause.Reason, cause.Detail = access.LoginRefused, s.refusal.String()
	}
	s.sentAway = s.sentAway || cause.Reason == access.Drained || cause.Reason == access.Diverted
	s.record.EndSession(cause, s.describeLocked(now))
}

// recordErrorLocked is recordEndLocked for a read or write that has failed.
func (s *session) recordErrorLocked(err error) {
	now, cause := s.hub.cfg.Now(), access.OfError(err)
	// A client that has vanished also causes a write timeout, which may come just before the sweep finds its heartbeat missing.
	if cause.Reason == access.NotReading && s.heard.since(s.hub.moment(now)) > s.hub.cfg.Limits.Idle/3*2 {
		cause.Reason = access.Silent
	}
	s.recordEndLocked(cause, now)
}

// received records that n bytes have been read into the input buffer.
func (s *session) received(n int) {
	s.in.read(n)
	s.record.Received(n)
	if n > 0 && s.in.w-s.in.r > readBuffer {
		s.progressed(n)
	}
}
