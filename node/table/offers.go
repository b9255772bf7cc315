package table

import (
	"slices"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// The table handles draw offers and aborts itself, so they touch no prompt and no clock until they end the hand.

const (
	// maxOffers bounds a seat's draw offers in one hand. Between two of them, the seat must also move.
	maxOffers = 10
	// abortedReason is shown by older clients, which do not know RoundEnded.aborted.
	abortedReason = "A player aborted the round before moving."
)

// offers is what the players of a round have proposed or agreed.
type offers struct {
	facts
	events *events

	draw  []uint32 // the seats that have agreed to the open offer; replaced, never modified
	drawn bool     // the last hand has ended by agreement, and no other has been dealt

	aborted   bool
	abortedBy game.PlayerID // 0 = no player is to blame
}

// seatOffers is one seat's state for draw offers and aborts.
type seatOffers struct {
	made    uint32 // draw offers in this hand
	waiting bool   // the seat has not moved since its last draw offer
	moved   bool   // the seat can no longer abort; set only at a table that allows aborts
}

// act applies a wirepb.TableAction.
func (t *Table) act(i int, s *seat, m *tablepb.Move) error {
	if m.GetResign() || !alone(m) {
		return game.Errorf(wirepb.Code_MOVE_MALFORMED, "an action must be sent alone")
	}
	action := m.GetAction()
	switch {
	case t.Over():
		return game.Errorf(wirepb.Code_NOT_OFFERED, "the round is over")
	case action == wirepb.TableAction_SIT_OUT, action == wirepb.TableAction_SIT_IN:
		return t.sitOut(i, s, action == wirepb.TableAction_SIT_OUT)
	case action == wirepb.TableAction_MOVE_TABLE:
		return t.acceptMove(i, s)
	case i == noSeat:
		return game.Errorf(wirepb.Code_NOT_OFFERED, "the player has no seat in this hand")
	case action == wirepb.TableAction_ABORT && !t.mayAbort(i):
		return game.Errorf(wirepb.Code_NOT_OFFERED, "this seat cannot abort the round")
	case action == wirepb.TableAction_ABORT:
		t.abort(s.player, abortedReason, i)
		return nil
	case action == wirepb.TableAction_DECLINE_DRAW:
		return t.offers.declineDraw(i)
	}
	drawn, err := t.offers.agreeToDraw(i, action == wirepb.TableAction_OFFER_DRAW, t.Waiting())
	if drawn {
		t.cutHandShort(game.ByDraw)
	}
	return err
}

// alone reports whether a move carries nothing but a resignation or a table action: no answer, ready signal, nonce or auto-play switch.
func alone(m *tablepb.Move) bool {
	return m.GetPrompt() == 0 && m.GetReady() == 0 && len(m.GetMove()) == 0 && len(m.GetNonce()) == 0 && m.GetAutoPlay() == wirepb.AutoPlay_AUTO_UNCHANGED
}

// drawSeats returns the seats that must all agree to a draw, or says why the open hand cannot be drawn.
func (o *offers) drawSeats() (seats []uint32, why string) {
	if !o.policy.DrawOffers || o.phase != tablepb.Phase_PLAYING {
		return nil, "this table has no hand that can be drawn"
	}
	for i, s := range o.seats {
		switch {
		case s.Finished == o.hand: // only the rules know how a finished seat ranks
			return nil, "a seat has finished in this hand"
		case s.Gone() || s.Finished != 0:
		case s.Bot:
			return nil, "bots do not agree to draws"
		default:
			seats = append(seats, uint32(i))
		}
	}
	return seats, "a draw needs two seats that still play"
}

// agreeToDraw accepts the open draw offer. If there is none and opens is set, it makes one. drawn means that all seats have agreed.
// stale means that a script has yet to answer.
func (o *offers) agreeToDraw(i int, opens, stale bool) (drawn bool, err error) {
	own, fresh := &o.seats[i].offers, len(o.draw) == 0
	seats, why := o.drawSeats()
	switch {
	case len(seats) < 2 || !slices.Contains(seats, uint32(i)):
		return false, game.Errorf(wirepb.Code_NOT_OFFERED, "%s", why)
	case fresh && !opens:
		return false, game.Errorf(wirepb.Code_NOT_OFFERED, "no draw is offered")
	case slices.Contains(o.draw, uint32(i)):
		return false, game.Errorf(wirepb.Code_NOT_OFFERED, "the seat has already agreed")
	case fresh && own.waiting, fresh && own.made >= maxOffers:
		return false, game.Errorf(wirepb.Code_NOT_OFFERED, "a seat may offer a draw once per move, and %d times per hand", maxOffers)
	case stale: // a pending timeout may decide the hand
		return false, errStale
	case fresh:
		own.made, own.waiting = own.made+1, true
	}
	o.draw = append(slices.Clip(o.draw), uint32(i))
	o.tell(nil)
	if len(o.draw) < len(seats) {
		return false, nil
	}
	o.draw, o.drawn = nil, true
	return true, nil
}

func (o *offers) declineDraw(i int) error {
	if len(o.draw) == 0 || o.seats[i].Finished != 0 {
		return game.Errorf(wirepb.Code_NOT_OFFERED, "no draw is offered to this seat")
	}
	o.draw = nil
	o.tell(new(uint32(i)))
	return nil
}

// cancel cancels the open draw offer, if there is one.
func (o *offers) cancel() {
	if len(o.draw) > 0 {
		o.draw = nil
		o.tell(nil)
	}
}

func (o *offers) tell(declinedBy *uint32) {
	o.events.broadcast(&wirepb.TableEvent{Body: &wirepb.TableEvent_DrawOffer{DrawOffer: &wirepb.DrawOffer{Seats: o.draw, DeclinedBy: declinedBy}}})
}

// playPast is called after a player answers a public prompt. That declines an offer that the seat has not agreed to. With
// policy.TracksPresence, an offer also survives only one move of the seat that made it.
func (o *offers) playPast(i int) {
	own, agreed := &o.seats[i].offers, slices.Index(o.draw, uint32(i))
	secondMove := agreed == 0 && !own.waiting && o.policy.TracksPresence
	own.waiting = false
	if agreed < 0 || secondMove {
		o.cancel()
	}
}

// outdate cancels the draw offer after a public step that a timeout or auto-play has made.
func (o *offers) outdate() {
	if o.policy.TracksPresence {
		o.cancel()
	}
}

// reset resets the draw offers when a hand ends. If another hand follows, no player can abort any more.
func (o *offers) reset() {
	o.draw = nil
	for i, s := range o.seats {
		s.offers.made, s.offers.waiting = 0, false
		if o.hand < o.finalHand() {
			o.forbidAbort(i)
		}
	}
}

// noteMoved is called for each move by or for a seat. It ends that seat's right to abort. Where hands change inventories, it ends
// every seat's, because an abort would undo what the move has cost.
func (t *Table) noteMoved(i int) {
	t.results.notePlay()
	for j := range t.seats {
		if j == i || t.policy.BindingChanges {
			t.offers.forbidAbort(j)
		}
	}
}

func (o *offers) forbidAbort(i int) {
	if s := o.seats[i]; o.policy.Aborts && !s.offers.moved && !s.Bot {
		s.offers.moved = true
		o.events.tellStatus(i)
	}
}

// mayAbort reports whether no move has been made by or for a player's seat, and an abort would take no result from any seat.
func (t *Table) mayAbort(i int) bool {
	settled := func(s *seat) bool { return s.Resigned != 0 || s.Finished != 0 }
	concluding := t.Waiting() && t.handOver() // a scripted hand is over, and waits for its script's conclusion
	s := t.seats[i]
	return t.policy.Aborts && !s.Bot && !s.offers.moved && !t.Over() && !concluding && !slices.ContainsFunc(t.seats, settled)
}

// abort voids the round on behalf of the given seats, after informing the rules if a hand is open. The coordinator counts the abort
// against the player by, unless that is 0.
func (t *Table) abort(by game.PlayerID, reason string, seats ...int) {
	t.offers.aborted, t.offers.abortedBy, t.reason = true, by, reason
	if t.phase != tablepb.Phase_PLAYING {
		t.results.keepFinalView(t.play)
		t.void("") // no fault, so there is nothing to report
		return
	}
	t.cutHandShort(game.ByAbort, seats...)
	t.endHand()
}

// aborters returns the positions of the player that has aborted the round, or of those that never moved in it.
func (o *offers) aborters() (all []*linkpb.Position) {
	if !o.aborted {
		return nil
	}
	dealer := o.dealer
	if o.hand == 0 {
		dealer = o.next
	}
	for i, s := range o.seats {
		unplayed := o.abortedBy == 0 && !s.offers.moved
		if !s.Bot && (unplayed || s.player == o.abortedBy) {
			all = append(all, &linkpb.Position{Player: uint64(s.player), Seat: uint32(i), AfterDealer: uint32((i + len(o.seats) - dealer) % len(o.seats))})
		}
	}
	return all
}

// drawAwaits reports whether an open draw offer needs the agreement of a seat.
func (o *offers) drawAwaits(i int) bool {
	if len(o.draw) == 0 || slices.Contains(o.draw, uint32(i)) {
		return false
	}
	seats, _ := o.drawSeats()
	return slices.Contains(seats, uint32(i))
}
