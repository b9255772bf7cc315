package session

import (
	"time"

	"google.golang.org/protobuf/encoding/protowire"

	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/game/delta"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

const (
	// largeView is the payload size in bytes above which a table's push may be skipped or sent as a delta.
	largeView = 1 << 10
	// viewsBehind is how many large views may be pending for a client: one move of every seat, and the end of the hand.
	viewsBehind = game.MaxSeats + 2
	// maxSkipped is how many views in a row a client may miss without reading anything.
	maxSkipped = 250
	// smallView is the payload size in bytes from which a JSON view may be sent as a delta.
	smallView = 96
	// codingSize is the size of the field Push.coding in bytes.
	codingSize = 2
	// The numbers of TableEvent.game and TableEvent.prompt.
	fieldGame, fieldPrompt = 3, 4
)

// skipsLocked reports whether the client is too far behind for a table's next push. The stream then waits until the
// client has caught up, and continues with a snapshot.
func (s *session) skipsLocked(payload []byte, now time.Time) bool {
	if len(payload) <= largeView {
		return false
	}
	s.out.widen(viewsBehind * min(len(payload), budget.View))
	if !s.congestedLocked() || !s.stream.wanted && s.out.size() <= int(s.out.extra) {
		return false
	}
	if s.out.skipped++; s.out.skipped > maxSkipped {
		s.byeLocked(wirepb.Code_TOO_SLOW, "the client reads too slowly", now)
	}
	return true
}

// congestedLocked reports whether the client has yet to read a backlog of large messages.
func (s *session) congestedLocked() bool {
	return s.out.extra > 0 && s.out.size() > s.hub.cfg.MaxOutbound/2
}

// forwardLocked sends a node's push, as a delta if the client has asked for that and it is shorter.
func (s *session) forwardLocked(p wire.Push, now time.Time) {
	switch {
	case !s.deltas || !isView(p):
	case s.viewsLocked() != &s.views:
		p.Coding = wirepb.Push_BASE // the framer makes the delta
	case !s.views.Rests():
		p.Coding = wirepb.Push_BASE
		if d := s.views.Next(p.Payload, len(p.Payload)-codingSize-1); d != nil {
			p.Payload, p.Coding = d, wirepb.Push_DELTA
		}
	}
	s.pushLocked(p, now)
}

// viewsLocked returns the connection's stream of deltas, which the framer of the JSON subprotocol holds itself.
func (s *session) viewsLocked() *delta.Stream {
	if f, ok := s.framer.(interface{ Views() *delta.Stream }); ok && f.Views() != nil {
		return f.Views()
	}
	return &s.views
}

// isView reports whether a push is likely to resemble the last one of which that was true. A connection has one base, so a prompt is
// never such a push: the next view would have to be sent whole. The events of a protobuf game are changes already.
func isView(p wire.Push) bool {
	if p.Kind == wirepb.Push_NOTICE || len(p.Payload) < smallView {
		return false
	}
	field, _, n := protowire.ConsumeTag(p.Payload)
	switch {
	case p.Kind == wirepb.Push_EVENT && field == fieldPrompt:
		return false
	case p.Kind == wirepb.Push_EVENT && field == fieldGame:
		view, _ := protowire.ConsumeBytes(p.Payload[n:])
		if isJSON := len(view) > 0 && (view[0] == '{' || view[0] == '['); isJSON {
			return true
		}
	}
	return len(p.Payload) > largeView
}
