package table

import (
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// A correspondence match keeps what its absent players have missed: the end of the last hand, and why a seat is out.

// maxPrevious bounds each of the summary and the view of the last hand, which a sleeping match keeps in memory.
const maxPrevious = 16 << 10

// keepPrevious stores the public end of a hand until each player has moved in the next one.
func (mt *match) keepPrevious(ended *wirepb.HandEnded, h game.Hand) {
	if !mt.policy.NoStandIn || mt.secret == nil {
		return
	}
	m := mt.state
	m.Previous, m.Behind = nil, 0
	for i, s := range mt.seats {
		if !s.Bot && !s.Gone() && mt.hand < mt.finalHand() {
			m.Behind |= 1 << i
		}
	}
	if m.Behind == 0 {
		return
	}
	m.Previous = &wirepb.PreviousHand{Ended: proto.CloneOf(ended)}
	if len(ended.Game) > maxPrevious {
		m.Previous.Ended.Game = nil
	}
	if view := h.View(game.Public); len(view) <= maxPrevious {
		m.Previous.View = slices.Clone(view) // copy, so that a script's view does not keep its whole frame in memory
	}
}

// moved is called when a player moves. The seat's views then no longer show the previous hand, nor say that the match was restored.
func (mt *match) moved(seat int) {
	if mt.state == nil {
		return
	}
	mt.state.Unaware &^= 1 << seat
	if mt.state.Behind == 1<<seat {
		mt.state.Previous = nil
	}
	mt.state.Behind &^= 1 << seat
}

// showPrevious adds the last hand to a seat's otherwise complete view.
func (mt *match) showPrevious(i int, v *wirepb.TableView) {
	p := mt.state.GetPrevious()
	if p == nil || mt.state.GetBehind()&(1<<i) == 0 || p.GetEnded().GetHand() == mt.hand || mt.Over() {
		return
	}
	v.Previous = p
	if proto.Size(v) > budget.View+budget.RawPrompt { // the view might not fit into a frame
		v.Previous = &wirepb.PreviousHand{Ended: proto.CloneOf(p.GetEnded())}
		v.Previous.Ended.Game = nil
	}
}

// noteResignation remembers why a seat has resigned.
func (mt *match) noteResignation(i int, why wirepb.AutoPlayChanged_Reason) {
	switch {
	case !mt.policy.NoStandIn:
	case why == wirepb.AutoPlayChanged_TIMEOUTS:
		mt.state.TimedOut |= 1 << i
	case why == wirepb.AutoPlayChanged_AWAY:
		mt.state.Expelled |= 1 << i
	}
}

// out returns why a seat's player is out of a match. A match from below cluster level 12 does not record why a seat has resigned.
func (mt *match) out(i int) wirepb.Out {
	switch s := mt.seats[i]; {
	case mt.state.GetTimedOut()&(1<<i) != 0:
		return wirepb.Out_OUT_TIMEOUT
	case s.Resigned != 0:
		return wirepb.Out_OUT_RESIGNED
	case s.Departed:
		return wirepb.Out_OUT_FINISHED
	}
	return wirepb.Out_OUT_UNSPECIFIED
}

// Exit describes how a player who has resigned or departed has left a correspondence match. It is nil at a live table.
func (t *Table) Exit(player game.PlayerID) *store.MatchExit {
	i, s, err := t.seatOf(uint64(player))
	if err != nil || !t.Correspondence() {
		return nil
	}
	e := &store.MatchExit{Seat: i, Out: t.match.out(i), StayEvent: store.StayEvent{
		Type: store.PlayerLeft, Table: t.MatchID(), Game: t.game.Name(), Queue: t.queue, BackendKey: t.key, Hand: t.hand, Player: player,
		Reason: game.LeftResigned, Stay: store.Stay{Number: uint64(i + 1), Score: s.total, Total: s.total},
	}}
	switch {
	case e.Out == wirepb.Out_OUT_TIMEOUT:
		e.Reason = game.LeftTimeout
	case e.Out == wirepb.Out_OUT_FINISHED:
		e.Reason = game.LeftFinished
	case t.match.state.GetExpelled()&(1<<i) != 0:
		e.Reason = game.LeftRemoved
	}
	return e
}

// MayMiss reports whether a player of a correspondence match could miss a deadline by the time until. If it is not the player's
// turn, it assumes that the others move at once. It calls no code of the game.
func (t *Table) MayMiss(player game.PlayerID, until time.Time, now Moment) bool {
	_, s, err := t.seatOf(uint64(player))
	if err != nil || s.Gone() || s.Finished != 0 || t.Over() {
		return false
	}
	if m := t.Listing(player, now); m.GetYourTurn() && m.GetDeadlineUnixMs() != 0 {
		return m.GetDeadlineUnixMs() <= until.UnixMilli()
	}
	turn := int64(t.clock.Limit(game.Prompt{})) + int64(s.Reserve)
	return now.Wall.UnixMilli()+turn <= until.UnixMilli()
}
