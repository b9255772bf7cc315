package table

import (
	"slices"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/base/planted"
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
		return t.declineDraw(i)
	}
	return t.agreeToDraw(i, action == wirepb.TableAction_OFFER_DRAW)
}

// alone reports whether a move carries nothing but a resignation or a table action: no answer, ready signal, nonce or auto-play switch.
func alone(m *tablepb.Move) bool {
	return m.GetPrompt() == 0 && m.GetReady() == 0 && len(m.GetMove()) == 0 && len(m.GetNonce()) == 0 && m.GetAutoPlay() == wirepb.AutoPlay_AUTO_UNCHANGED
}

// drawSeats returns the seats that must all agree to a draw, or says why the open hand cannot be drawn.
func (t *Table) drawSeats() (seats []uint32, why string) {
	if !t.policy.DrawOffers || t.phase != tablepb.Phase_PLAYING {
		return nil, "this table has no hand that can be drawn"
	}
	for i, s := range t.seats {
		switch {
		case s.Finished == t.hand: // only the rules know how a finished seat ranks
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

// agreeToDraw accepts the open draw offer. If there is none and opens is set, it makes one. The last seat's agreement cuts the
// hand short.
func (t *Table) agreeToDraw(i int, opens bool) error {
	own, fresh := &t.seats[i].offers, len(t.offers.draw) == 0
	seats, why := t.drawSeats()
	switch {
	case len(seats) < 2 || !slices.Contains(seats, uint32(i)):
		return game.Errorf(wirepb.Code_NOT_OFFERED, "%s", why)
	case fresh && !opens:
		return game.Errorf(wirepb.Code_NOT_OFFERED, "no draw is offered")
	case slices.Contains(t.offers.draw, uint32(i)):
		return game.Errorf(wirepb.Code_NOT_OFFERED, "the seat has already agreed")
	case fresh && own.waiting, fresh && own.made >= maxOffers:
		return game.Errorf(wirepb.Code_NOT_OFFERED, "a seat may offer a draw once per move, and %d times per hand", maxOffers)
	case t.Waiting(): // a pending timeout may decide the hand
		return errStale
	case fresh:
		own.made, own.waiting = own.made+1, true
	}
	t.offers.draw = append(slices.Clip(t.offers.draw), uint32(i))
	t.tellOffer(nil)
	if len(t.offers.draw) < len(seats) {
		return nil
	}
	t.offers.draw, t.offers.drawn = nil, true
	t.cutHandShort(game.ByDraw)
	return nil
}

func (t *Table) declineDraw(i int) error {
	if len(t.offers.draw) == 0 || t.seats[i].Finished != 0 {
		return game.Errorf(wirepb.Code_NOT_OFFERED, "no draw is offered to this seat")
	}
	t.offers.draw = nil
	t.tellOffer(new(uint32(i)))
	return nil
}

// cancelOffer cancels the open draw offer, if there is one.
func (t *Table) cancelOffer() {
	if len(t.offers.draw) > 0 {
		t.offers.draw = nil
		t.tellOffer(nil)
	}
}

func (t *Table) tellOffer(declinedBy *uint32) {
	t.broadcast(&wirepb.TableEvent{Body: &wirepb.TableEvent_DrawOffer{DrawOffer: &wirepb.DrawOffer{Seats: t.offers.draw, DeclinedBy: declinedBy}}})
}

// playPast is called after a player answers a public prompt. That declines an offer that the seat has not agreed to. With
// policy.TracksPresence, an offer also survives only one move of the seat that made it.
func (t *Table) playPast(i int) {
	own, agreed := &t.seats[i].offers, slices.Index(t.offers.draw, uint32(i))
	secondMove := agreed == 0 && !own.waiting && t.policy.TracksPresence
	own.waiting = false
	if agreed < 0 || secondMove {
		t.cancelOffer()
	}
}

// outdateOffer cancels the draw offer after a public step that a timeout or auto-play has made.
func (t *Table) outdateOffer() {
	if t.policy.TracksPresence && !planted.Is(planted.OfferOutlasts) {
		t.cancelOffer()
	}
}

// resetOffers resets the draw offers when a hand ends. If another hand follows, no player can abort any more.
func (t *Table) resetOffers() {
	t.offers.draw = nil
	for i, s := range t.seats {
		s.offers.made, s.offers.waiting = 0, false
		if t.hand < t.finalHand() {
			t.forbidAbort(i)
		}
	}
}

// noteMoved is called for each move by or for a seat. It ends that seat's right to abort. Where hands change inventories, it ends
// every seat's, because an abort would undo what the move has cost.
func (t *Table) noteMoved(i int) {
	t.notePlay()
	for j := range t.seats {
		if j == i || t.policy.BindingChanges {
			t.forbidAbort(j)
		}
	}
}

func (t *Table) forbidAbort(i int) {
	if s := t.seats[i]; t.policy.Aborts && !s.offers.moved && !s.Bot {
		s.offers.moved = true
		t.tellStatus(i)
	}
}

// mayAbort reports whether no move has been made by or for a player's seat, and an abort would take no result from any seat.
func (t *Table) mayAbort(i int) bool {
	settled := func(s *seat) bool { return s.Resigned != 0 || s.Finished != 0 }
	s := t.seats[i]
	return t.policy.Aborts && !s.Bot && !s.offers.moved && !t.Over() && !t.concluding() && !slices.ContainsFunc(t.seats, settled)
}

// abort voids the round on behalf of the given seats, after informing the rules if a hand is open. The coordinator counts the abort
// against the player by, unless that is 0.
func (t *Table) abort(by game.PlayerID, reason string, seats ...int) {
	t.offers.aborted, t.offers.abortedBy, t.reason = true, by, reason
	if t.phase != tablepb.Phase_PLAYING {
		t.voidAborted()
		return
	}
	t.cutHandShort(game.ByAbort, seats...)
	t.endHand()
}

// voidAborted voids an aborted round.
func (t *Table) voidAborted() {
	t.keepFinalView()
	t.void("") // no fault, so there is nothing to report
}

// aborters returns the positions of the player that has aborted the round, or of those that never moved in it.
func (t *Table) aborters() (all []*linkpb.Position) {
	if !t.offers.aborted {
		return nil
	}
	dealer := t.dealer
	if t.hand == 0 {
		dealer = t.next
	}
	for i, s := range t.seats {
		unplayed := t.offers.abortedBy == 0 && !s.offers.moved
		if !s.Bot && (unplayed || s.player == t.offers.abortedBy) {
			all = append(all, &linkpb.Position{Player: uint64(s.player), Seat: uint32(i), AfterDealer: uint32((i + len(t.seats) - dealer) % len(t.seats))})
		}
	}
	return all
}

// show adds the offers to a view.
func (o *offers) show(v *wirepb.TableView) {
	v.Drawn, v.Aborted = o.drawn, o.aborted
	if len(o.draw) > 0 {
		v.DrawOffer = &wirepb.DrawOffer{Seats: o.draw}
	}
}
