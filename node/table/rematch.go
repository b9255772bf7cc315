package table

import (
	"slices"

	"teahouse/pkg/cluster/link/linkpb"
)

// rematchSettings returns the encoded CreateTable settings for a rematch. It is nil if a backend has passed setup data, which players
// must not be able to reuse.
func (t *Table) rematchSettings() []byte {
	hasData := len(t.data) > 0 || slices.ContainsFunc(t.seats, func(s *seat) bool { return len(s.data) > 0 })
	if hasData && t.saving.state.GetOwner() != "" {
		return nil
	}
	clock := t.timing.GetClock()
	spec := &linkpb.CreateTable{
		Game: t.game.Name(), Rules: t.rules, Data: t.data, Dealer: uint32(t.next), Unrated: clock.GetUnrated(),
		WatchS: t.timing.GetWatchS(), Unwatched: t.timing.GetUnwatched(), RatingPool: t.timing.GetRounds().GetRatingPool(),
		Timers: &linkpb.Timers{Correspondence: true, NoTurnLimit: clock.GetNoTurnLimit()},
	}
	if len(t.mixes) > 0 { // use the first hand's dealer, or in a long round the oldest one still known
		spec.Dealer = t.mixes[0].GetDealer()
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
