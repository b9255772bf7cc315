package table

import (
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// maxComings bounds the SeatChanged events for one seat in one hand.
const maxComings = 20

// tellHere broadcasts a change in whether a seat's player is attached.
func (t *Table) tellHere(i int) {
	s := t.seats[i]
	if !t.policy.ShowsPresence || s.Bot || s.here == s.Attached || s.comings >= maxComings {
		return
	}
	s.here = s.Attached
	s.comings++
	t.broadcast(&wirepb.TableEvent{Body: &wirepb.TableEvent_SeatChanged{
		SeatChanged: &wirepb.SeatChanged{Seat: uint32(i), Here: s.here},
	}})
}

// beReady records a seat's request to skip the pause before the next hand.
func (t *Table) beReady(i int, s *seat, m *tablepb.Move) error {
	switch {
	case len(m.GetMove()) != 0 || len(m.GetNonce()) != 0 || m.GetAutoPlay() != wirepb.AutoPlay_AUTO_UNCHANGED:
		return game.Errorf(wirepb.Code_MOVE_MALFORMED, "ready comes alone")
	case !t.policy.Announces || t.phase != tablepb.Phase_BETWEEN || t.hand == 0 || m.GetReady() != t.hand+1:
		return game.Errorf(wirepb.Code_NOT_OFFERED, "there is no pause before hand %d", m.GetReady())
	case s.ready:
		return game.Errorf(wirepb.Code_NOT_OFFERED, "the seat is ready for hand %d already", m.GetReady())
	}
	s.ready = true
	if i != noSeat {
		t.broadcast(&wirepb.TableEvent{Body: &wirepb.TableEvent_Ready{Ready: &wirepb.Ready{Seat: uint32(i), Hand: t.hand + 1}}})
	}
	return nil
}

// freshHand resets the seats' time banks and presence for a new hand.
func (t *Table) freshHand() {
	for i, s := range t.seats {
		s.Reserve, s.ready, s.comings = t.clock.FullReserve(), false, 0
		t.tellHere(i)
	}
}

// switchTo switches a seat's auto-play for a reason that all seats may know.
func (t *Table) switchTo(i int, on bool, why wirepb.AutoPlayChanged_Reason) {
	if t.lacksTimeout() { // auto-play would have no move to make
		return
	}
	t.setAuto(i, on, why)
	t.broadcastAuto(i, on, why)
}

// setAuto switches a seat's auto-play, and tells only that seat.
func (t *Table) setAuto(i int, on bool, why wirepb.AutoPlayChanged_Reason) {
	if t.clock.SetAuto(i, on, t.cmd.now) {
		t.emit(i, t.autoPlay(i, on, why))
	}
}

// broadcastAuto tells the other seats about a seat's auto-play. The cause must not be a secret prompt.
func (t *Table) broadcastAuto(i int, on bool, why wirepb.AutoPlayChanged_Reason) {
	if !t.clock.ShowAuto(i, on) {
		return
	}
	t.witness.switched(t, i, on, why)
	payload := t.autoPlay(i, on, why)
	for j := range t.seats {
		if j != i {
			t.emit(j, payload)
		}
	}
	t.publish(payload)
}

func (t *Table) autoPlay(i int, on bool, why wirepb.AutoPlayChanged_Reason) []byte {
	if !t.policy.Announces {
		why = wirepb.AutoPlayChanged_REASON_UNSPECIFIED
	}
	return encode(&wirepb.TableEvent{Body: &wirepb.TableEvent_AutoPlay{
		AutoPlay: &wirepb.AutoPlayChanged{Seat: uint32(i), On: on, Reason: why},
	}})
}
