package table

import (
	"slices"
	"time"

	"teahouse/pkg/base/planted"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// Moment relates a shard's log time to its leader's wall clock.
type Moment struct {
	LogMS uint64
	Wall  time.Time
}

func (m Moment) at(logMS uint64) time.Time {
	return m.Wall.Add(time.Duration(int64(logMS-m.LogMS)) * time.Millisecond)
}

// Listing returns a correspondence match as a player's list shows it. It returns nil if the player has no seat, or if the table is
// quarantined and not stalled. It reveals only the public Turn of other seats, and calls no code of the game.
func (t *Table) Listing(player game.PlayerID, now Moment) *wirepb.Match {
	i, _, err := t.seatOf(uint64(player))
	faulty := t.Quarantined() && !t.Stalled()
	if err != nil || !t.Correspondence() || faulty {
		return nil
	}
	m := t.listing()
	m.Table, m.State, m.Seat, m.RestoredUnixMs = uint64(t.id), wirepb.Match_OPEN, uint32(i), t.saving.restoredAt(i)
	m.Out = t.out(i)
	m.Reason = t.pauseReason()
	if m.Reason != "" {
		m.State = wirepb.Match_PAUSED
	}
	if t.Over() || t.Stalled() {
		return m
	}
	m.DrawOffered = t.drawAwaits(i) && !planted.Is(planted.OfferUnmarked)
	own, ends := t.awaited(i)
	if m.YourTurn, m.Turn = own != 0, append(m.Turn, t.clock.Turn.Seats...); own == 0 {
		ends = t.clock.Deadline(game.Public)
	}
	if !t.showsPause() && ends != 0 {
		m.DeadlineUnixMs = t.matchMoment(now).at(ends).UnixMilli()
	}
	return m
}

// drawAwaits reports whether an open draw offer needs the agreement of a seat.
func (t *Table) drawAwaits(i int) bool {
	if len(t.offers.draw) == 0 || slices.Contains(t.offers.draw, uint32(i)) {
		return false
	}
	seats, _ := t.drawSeats()
	return slices.Contains(seats, uint32(i))
}

// listing returns the fields of a match's list entry that all seats share, whether the match is running or finished.
func (t *Table) listing() *wirepb.Match {
	m := &wirepb.Match{
		Id: uint64(t.MatchID()), Game: t.opened.GetGame(), Title: t.opened.GetTitle(), Queue: t.queue, Seats: t.opened.GetSeats(),
		Hand: t.hand, Hands: t.hands, Rated: !t.policy.Unrated && !t.showsUnrated() && !t.voided && t.queue != store.LoadTestQueue,
	}
	m.Totals = t.totals()
	return m
}

// MatchResult returns the result of a correspondence match whose round has ended. It calls no code of the game.
func (t *Table) MatchResult(ended time.Time) store.MatchResult {
	m, v := t.listing(), t.Summary()
	t.conclude(v)
	m.State, m.Ending, m.Reason, m.EndedUnixMs = wirepb.Match_FINISHED, v.Ending, t.reason, ended.UnixMilli()
	m.Drawn, m.Aborted, m.LostOnTime, m.SeatResults = v.Drawn, v.Aborted, v.LostOnTime, v.SeatResults
	if !t.voided {
		m.Places = t.allPlaces()
	}
	v.Released, v.Places, v.Here, v.Ready = true, m.Places, nil, nil
	r := store.MatchResult{Match: t.MatchID(), Ended: ended, Players: t.Players(), Summary: encode(m), View: encode(v), Settings: t.rematchSettings()}
	for i := range t.seats {
		r.Outs = append(r.Outs, t.out(i))
	}
	return r
}
