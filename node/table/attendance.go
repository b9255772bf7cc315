package table

import (
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table/policy"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// A queue's open table reports to the coordinator which of its players can play (its attendance). If the table is stranded with too
// few players, the coordinator may answer with a Regroup, which returns players to the queue or offers to do so.

// strandedAfter is how long, in ms, a table waits with too few players and no arrival before its players may move to another table.
const strandedAfter = 5000

// updateAttendance recomputes the attendance. Call it after the other changes to the roster.
func (r *roster) updateAttendance() {
	state := r.state
	if !r.policy.TracksPresence || r.queue == privateQueue {
		return
	}
	r.cmd.runWhile(state.TooFew, &state.StrandedDueMs, strandedAfter)
	last := state.GetAttendance()
	next := &linkpb.Attendance{Revision: last.GetRevision(), Stranded: r.cmd.passed(state.StrandedDueMs)}
	next.Offered = next.Stranded && last.GetOffered()
	for _, s := range r.members {
		switch {
		case s.Bot, s.released != 0, s.stay.ExpectedDueMs != 0:
		case !r.dealsIn(s):
			next.Idle = append(next.Idle, s.stay.Ticket)
		case next.Stranded && r.losesNothing(s):
			next.Movable = append(next.Movable, s.stay.Ticket)
		}
	}
	if last == nil {
		last = &linkpb.Attendance{}
	}
	if !proto.Equal(next, last) {
		next.Revision++
		state.Attendance = next
	}
}

// losesNothing reports whether a player can change tables without losing a total, a buy-in or a share of the value carried between hands.
func (r *roster) losesNothing(s *seat) bool {
	carries := s.stay.Played && len(r.carryover.carried) > 0
	return s.total == 0 && len(s.data) == 0 && !carries && !s.stay.Heir
}

// offersMove reports whether the players may move to another table.
func (r *roster) offersMove() bool { return r.state.GetAttendance().GetOffered() }

// regroup applies the coordinator's answer to the current attendance.
func (t *Table) regroup(m *linkpb.Regroup) {
	if t.roster == nil || t.Over() {
		return
	}
	now := t.roster.state.GetAttendance()
	if !now.GetStranded() || now.GetRevision() != m.GetRevision() {
		return
	}
	for i, s := range t.members {
		if slices.Contains(m.GetMoves(), s.stay.Ticket) && slices.Contains(now.Movable, s.stay.Ticket) {
			t.depart(i, s, game.LeftMoved)
		}
	}
	if now.Offered != m.GetOffers() {
		now.Offered = m.GetOffers()
		now.Revision++
		t.events.tellSeating(false)
	}
}

// acceptMove makes a player depart who has accepted the offer to move to another table.
func (t *Table) acceptMove(i int, s *seat) error {
	if t.roster == nil || !t.roster.offersMove() {
		return game.Errorf(wirepb.Code_NOT_OFFERED, "no other table is offered")
	}
	t.depart(i, s, game.LeftMoved)
	return nil
}

// Attendance returns the attendance report that has yet to be sent to the coordinator, or nil.
func (t *Table) Attendance() *linkpb.TableEnded {
	if t.roster == nil || t.Over() {
		return nil
	}
	state := t.roster.state
	if state.GetAttendance().GetRevision() == state.AttendanceReported {
		return nil
	}
	return &linkpb.TableEnded{Table: uint64(t.id), Continues: true, Attendance: proto.CloneOf(state.Attendance)}
}

// whyReleased says why a player has lost the chair at an open table. It is nil at other tables, and without policy.TracksPresence.
func (s *seat) whyReleased(p *policy.Behaviour) *wirepb.Released {
	if s.stay == nil || !p.TracksPresence {
		return nil
	}
	m := &wirepb.Released{Reason: s.stay.Reason}
	if m.Reason == game.LeftMoved {
		m.Ticket = s.stay.Ticket // the coordinator queues the player again under the stay's ticket id
	}
	return m
}

// emitReleased sends Released, the last event of a player's stream, and returns its number.
func (ev *events) emitReleased(i int, s *seat) uint64 {
	return ev.emitTo(i, s, encodeReleased(s.whyReleased(ev.policy)))
}

func encodeReleased(m *wirepb.Released) []byte {
	return encode(&wirepb.TableEvent{Body: &wirepb.TableEvent_Released{Released: &wirepb.Released{Reason: m.GetReason(), Ticket: m.GetTicket()}}})
}
