package table

import (
	"slices"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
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
	m := t.results.listing()
	m.Table, m.State, m.Seat, m.RestoredUnixMs = uint64(t.id), wirepb.Match_OPEN, uint32(i), t.match.restoredAt(i)
	m.Out = t.match.out(i)
	m.Reason = t.pauseReason()
	if m.Reason != "" {
		m.State = wirepb.Match_PAUSED
	}
	if t.Over() || t.Stalled() {
		return m
	}
	m.DrawOffered = t.offers.drawAwaits(i)
	own, ends := t.clock.awaited(i)
	if m.YourTurn, m.Turn = own != 0, append(m.Turn, t.clock.Turn.Seats...); own == 0 {
		ends = t.clock.Deadline(game.Public)
	}
	if !t.match.showsPause() && ends != 0 {
		m.DeadlineUnixMs = t.match.moment(now).at(ends).UnixMilli()
	}
	return m
}

// listing returns the fields of a match's list entry that all seats share, whether the match is running or finished.
func (rs *results) listing() *wirepb.Match {
	return &wirepb.Match{
		Id: uint64(rs.MatchID()), Game: rs.opened.GetGame(), Title: rs.opened.GetTitle(), Queue: rs.queue, Seats: rs.opened.GetSeats(),
		Hand: rs.hand, Hands: rs.hands, Rated: !rs.policy.Unrated && !rs.showsUnrated() && !rs.voided && rs.queue != store.LoadTestQueue,
		Totals: rs.seats.totals(),
	}
}

// MatchResult returns the result of a correspondence match whose round has ended. It calls no code of the game.
func (t *Table) MatchResult(ended time.Time) store.MatchResult {
	m, v := t.results.listing(), t.Summary()
	t.results.conclude(v)
	m.State, m.Ending, m.Reason, m.EndedUnixMs = wirepb.Match_FINISHED, v.Ending, t.reason, ended.UnixMilli()
	m.Drawn, m.Aborted, m.LostOnTime, m.SeatResults = v.Drawn, v.Aborted, v.LostOnTime, v.SeatResults
	if !t.voided {
		m.Places = t.results.allPlaces()
	}
	v.Released, v.Places, v.Here, v.Ready = true, m.Places, nil, nil
	r := store.MatchResult{Match: t.MatchID(), Ended: ended, Players: t.Players(), Summary: encode(m), View: encode(v), Settings: t.match.rematchSettings(t.seeds.mixes)}
	for i := range t.seats {
		r.Outs = append(r.Outs, t.match.out(i))
	}
	return r
}

// rematchSettings returns the encoded CreateTable settings for a rematch. It is nil if a backend has passed setup data, which players
// must not be able to reuse.
func (mt *match) rematchSettings(mixes []*wirepb.Revealed) []byte {
	hasData := len(mt.data) > 0 || slices.ContainsFunc(mt.seats, func(s *seat) bool { return len(s.data) > 0 })
	if hasData && mt.state.GetOwner() != "" {
		return nil
	}
	clock := mt.timing.GetClock()
	spec := &linkpb.CreateTable{
		Game: mt.game.Name(), Rules: mt.rules, Data: mt.data, Dealer: uint32(mt.next), Unrated: clock.GetUnrated(),
		WatchS: mt.timing.GetWatchS(), Unwatched: mt.timing.GetUnwatched(), RatingPool: mt.timing.GetRounds().GetRatingPool(),
		Timers: &linkpb.Timers{Correspondence: true, NoTurnLimit: clock.GetNoTurnLimit()},
	}
	if len(mixes) > 0 { // use the first hand's dealer, or in a long round the oldest one still known
		spec.Dealer = mixes[0].GetDealer()
	}
	if !spec.Unwatched {
		spec.Timers.Spectators = new(true)
	}
	if !clock.GetNoTurnLimit() {
		spec.Timers.TurnMs = clock.GetTurnMs()
	}
	if ms := clock.GetReserveMs(); ms != 0 {
		spec.Timers.ReserveMs = &ms
	}
	if ms := clock.GetIncrementMs(); ms != 0 {
		spec.Timers.IncrementMs = &ms
	}
	return encode(spec)
}
