package table

import (
	"teahouse/node/table/policy"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// maxComings bounds the SeatChanged events for one seat in one hand.
const maxComings = 20

// tellHere broadcasts a change in whether a seat's player is attached.
func (ev *events) tellHere(i int) {
	s := ev.seats[i]
	if !ev.policy.ShowsPresence || s.Bot || s.here == s.Attached || s.comings >= maxComings {
		return
	}
	s.here = s.Attached
	s.comings++
	ev.broadcast(&wirepb.TableEvent{Body: &wirepb.TableEvent_SeatChanged{
		SeatChanged: &wirepb.SeatChanged{Seat: uint32(i), Here: s.here},
	}})
}

// beReady records a seat's request to skip the pause before the next hand.
func (c *clocks) beReady(i int, s *seat, m *tablepb.Move) error {
	switch {
	case len(m.GetMove()) != 0 || len(m.GetNonce()) != 0 || m.GetAutoPlay() != wirepb.AutoPlay_AUTO_UNCHANGED:
		return game.Errorf(wirepb.Code_MOVE_MALFORMED, "ready comes alone")
	case !c.policy.Announces || c.phase != tablepb.Phase_BETWEEN || c.hand == 0 || m.GetReady() != c.hand+1:
		return game.Errorf(wirepb.Code_NOT_OFFERED, "there is no pause before hand %d", m.GetReady())
	case s.ready:
		return game.Errorf(wirepb.Code_NOT_OFFERED, "the seat is ready for hand %d already", m.GetReady())
	}
	s.ready = true
	if i != noSeat {
		c.events.broadcast(&wirepb.TableEvent{Body: &wirepb.TableEvent_Ready{Ready: &wirepb.Ready{Seat: uint32(i), Hand: c.hand + 1}}})
	}
	return nil
}

// freshHand resets the seats' time banks and presence for a new hand.
func (c *clocks) freshHand() {
	for i, s := range c.seats {
		s.Reserve, s.ready, s.comings = c.FullReserve(), false, 0
		c.events.tellHere(i)
	}
}

// switchTo switches a seat's auto-play for a reason that all seats may know.
func (c *clocks) switchTo(i int, on bool, why wirepb.AutoPlayChanged_Reason) {
	if c.lacksTimeout() { // auto-play would have no move to make
		return
	}
	c.setAuto(i, on, why)
	c.broadcastAuto(i, on, why)
}

// setAuto switches a seat's auto-play, and tells only that seat.
func (c *clocks) setAuto(i int, on bool, why wirepb.AutoPlayChanged_Reason) {
	if c.SetAuto(i, on, c.cmd.now) {
		c.events.emit(i, c.autoPlay(i, on, why))
	}
}

// broadcastAuto tells the other seats about a seat's auto-play. The cause must not be a secret prompt.
func (c *clocks) broadcastAuto(i int, on bool, why wirepb.AutoPlayChanged_Reason) {
	if !c.ShowAuto(i, on) {
		return
	}
	if c.events.onAuto != nil {
		c.events.onAuto(&wirepb.AutoPlayChanged{Seat: uint32(i), On: on, Reason: why})
	}
	payload := c.autoPlay(i, on, why)
	for j := range c.seats {
		if j != i {
			c.events.emit(j, payload)
		}
	}
	c.events.publish(payload)
}

func (c *clocks) autoPlay(i int, on bool, why wirepb.AutoPlayChanged_Reason) []byte {
	if !c.policy.Announces {
		why = wirepb.AutoPlayChanged_REASON_UNSPECIFIED
	}
	return encode(&wirepb.TableEvent{Body: &wirepb.TableEvent_AutoPlay{
		AutoPlay: &wirepb.AutoPlayChanged{Seat: uint32(i), On: on, Reason: why},
	}})
}

// switchAuto turns auto-play on or off.
func (c *clocks) switchAuto(i int, m *tablepb.Move) error {
	on := m.GetAutoPlay() == wirepb.AutoPlay_AUTO_ON
	switch {
	case len(m.GetMove()) != 0, !on && m.GetAutoPlay() != wirepb.AutoPlay_AUTO_OFF:
		return game.Errorf(wirepb.Code_MOVE_MALFORMED, "prompt 0 only switches auto-play or brings a nonce")
	case c.phase >= tablepb.Phase_SETTLING:
		return game.Errorf(wirepb.Code_PROMPT_GONE, "the round is over")
	case on && c.policy.AutoPlay == policy.Never:
		return game.Errorf(wirepb.Code_NOT_OFFERED, "a correspondence match has no auto-play")
	}
	// Every request goes into the hand's record, even one without effect, so their number is bounded.
	s := c.seats[i]
	if s.switches >= maxSwitches {
		return game.Errorf(wirepb.Code_NOT_OFFERED, "auto-play was switched %d times in this hand", s.switches)
	}
	s.switches++
	s.attend()
	c.switchTo(i, on, wirepb.AutoPlayChanged_ASKED)
	s.AutoChosen = on && c.policy.TracksPresence
	return nil
}

// returnSeat turns off auto-play that was started by the player's absence.
func (c *clocks) returnSeat(i int, s *seat) {
	if !c.policy.TracksPresence || !s.Auto || s.AutoChosen || s.Gone() || c.Over() {
		return
	}
	c.cmd.out.changed = true
	s.attend()
	c.switchTo(i, false, wirepb.AutoPlayChanged_AWAY)
}

// visitByAttach restarts the countdown to desertion. An attach that interrupts a desertion is recorded even if the seat was attached
// already, as that of a player who has resigned may be.
func (c *clocks) visitByAttach() {
	deserted := c.Deserted
	c.Visit(c.cmd.now)
	if c.policy.RecordsReattach && deserted != c.Deserted {
		c.cmd.out.changed = true
	}
}

// allReady reports whether all attached players of the next hand, and at least one player, are ready.
func (c *clocks) allReady() bool {
	ready := false
	for _, s := range c.members {
		if s.plays() && !s.ready && s.Resigned == 0 && s.Finished == 0 {
			return false
		}
		ready = ready || s.ready
	}
	return ready
}
