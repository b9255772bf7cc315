package session

import (
	"bytes"
	"time"

	"google.golang.org/protobuf/encoding/protowire"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// To move a player to another table, an open table first sends Released. A client without Hello.table_moves may mistake that
// for the end of the round, so the gateway holds the Released back until after Matched. If the client then attaches to the new
// table, the Released is dropped. If it keeps reading the old table, as the Go client does, the Released is sent.

const (
	// followWithin is the least time that a client gets to attach after Matched.
	followWithin = time.Second
	// maxDeferral bounds the wait for Matched.
	maxDeferral = time.Minute
)

// deferral is a Released push that is held back. The stream has already counted it as forwarded.
type deferral struct {
	push   wire.Push
	check  time.Time // when to look at the ticket again
	limit  time.Time
	queued bool // the client had a ticket at the last check
}

// of reports whether d, which may be nil, belongs to a table's stream.
func (d *deferral) of(table game.TableID) bool { return d != nil && d.push.Table == uint64(table) }

// over reports whether to send the deferred push now: the client had no ticket at this check or the previous one, or the time
// limit has passed. It returns false until a check is due. queued means that the client has a ticket now.
func (d *deferral) over(queued bool, now time.Time) bool {
	if now.Before(d.check) {
		return false
	}
	waits := queued || d.queued
	d.queued, d.check = queued, now.Add(followWithin)
	return !waits || !now.Before(d.limit)
}

// forwardOrDeferLocked sends a node's push, unless it is a Released that has to wait.
func (s *session) forwardOrDeferLocked(p wire.Push, now time.Time) {
	if !s.stream.released || s.tableMoves || releaseIn(p.Kind, p.Payload).GetReason() != game.LeftMoved {
		s.forwardLocked(p, now)
		return
	}
	p.Payload = bytes.Clone(p.Payload)
	s.deferred = &deferral{push: p, check: now.Add(followWithin), limit: now.Add(maxDeferral), queued: true}
}

// sendDeferredLocked ends a deferral, if there is one.
func (s *session) sendDeferredLocked(now time.Time) {
	if s.deferred != nil {
		s.pushLocked(s.deferred.push, now)
		s.deferred = nil
	}
}

// sweepDeferralLocked ends a deferral whose time is up.
func (s *session) sweepDeferralLocked(now time.Time) {
	switch {
	case s.state != open:
	case !s.deferred.of(s.stream.table):
		s.deferred = nil
	case s.deferred.over(s.binding.ticket != 0, now):
		s.sendDeferredLocked(now)
	}
}

// updateDeferralLocked ends a deferral if an admitted call requires it. The answer to a call about the seat or the ticket makes no
// sense without the Released.
func (s *session) updateDeferralLocked(req *linkpb.Request, now time.Time) {
	switch req.Method {
	case wirepb.MethodTableAttach:
		s.deferred = nil
	case wirepb.MethodTableMove:
		if s.openTables && !s.tableMoves {
			s.tableMoves = asksForTable(req.Payload)
		}
		s.sendDeferredLocked(now)
	case wirepb.MethodTableLeave, wirepb.MethodQueueJoin, wirepb.MethodQueueCancel:
		s.sendDeferredLocked(now)
	}
}

// asksForTable reports whether a MoveRequest has the action MOVE_TABLE. It runs for every move, so it allocates nothing.
func asksForTable(payload []byte) bool {
	const fieldAction = 9
	action, _ := protowire.ConsumeVarint(findField(payload, fieldAction))
	return action == uint64(wirepb.TableAction_MOVE_TABLE)
}
