package archive

import (
	"context"
	"slices"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// seatArchives is a Results that returns a record and its reader's seat while the round runs.
type seatArchives interface {
	SeatArchive(ctx context.Context, key game.HandKey, player game.PlayerID) (data []byte, seat int, err error)
}

// partial reports whether a request is answered with the events of one seat. A daily hand has no round, and is shown whole or not at all.
func (s *Service) partial(want *wirepb.EventsRequest) bool {
	_, can := s.results.(seatArchives)
	_, daily := game.DailyOf(game.TableID(want.GetTable()))
	daily = daily && s.daily != nil
	return want.GetOwnSeat() && can && !daily
}

// source returns the record of a variant, and for a partial one the filter of its events.
func (s *Service) source(ctx context.Context, of variant) ([]byte, *seatFilter, error) {
	if !of.partial {
		data, err := s.record(ctx, of.key, of.reader)
		return data, nil, err
	}
	data, seat, err := s.results.(seatArchives).SeatArchive(ctx, of.key, of.reader)
	return data, &seatFilter{seat: uint32(seat)}, refused(err)
}

// seatFilter reduces a replay to the events of one seat. It also hides which seats received the same payload, and how many steps
// had no event for the seat, because either may reveal a secret prompt.
type seatFilter struct {
	seat     uint32
	original uint32 // the original step number of the last event that the filter has kept
	step     uint32 // that event's step as the seat counts it
}

// keep filters the next events of a replay.
func (f *seatFilter) keep(events []*wirepb.HandEvent) (own []*wirepb.HandEvent) {
	for _, e := range events {
		kept := &wirepb.HandEvent{AtMs: e.AtMs, AutoPlay: e.AutoPlay}
		for _, t := range e.Told {
			if len(t.Seats) == 0 || slices.Contains(t.Seats, f.seat) {
				kept.Told = []*wirepb.SeatsTold{{Seats: []uint32{f.seat}, Game: t.Game}}
			}
		}
		if kept.Told == nil && kept.AutoPlay == nil {
			continue
		}
		if e.Step != f.original {
			f.original = e.Step
			f.step++
		}
		kept.Step = f.step
		own = append(own, kept)
	}
	return own
}
