package archive

import (
	"context"
	"slices"

	"teahouse/node/table"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// scope says which seats a reader asks for.
type scope uint8

const (
	permitted scope = iota // all seats if the hand's replay is open, and otherwise the reader's
	ownSeat                // the reader's, also while the round runs
	allSeats               // for an operator
)

// scopeOf returns the scope of a player's request. A daily hand has no round, and is shown whole or not at all.
func (s *Service) scopeOf(want *wirepb.EventsRequest) scope {
	_, daily := store.DailyOf(game.TableID(want.GetTable()))
	daily = daily && s.daily != nil
	if want.GetOwnSeat() && !daily {
		return ownSeat
	}
	return permitted
}

// source returns the record of a variant, and the filter of its events; nil = the reader gets all seats.
func (s *Service) source(ctx context.Context, of variant) ([]byte, *seatFilter, error) {
	if of.scope == ownSeat {
		data, seat, err := s.results.SeatArchive(ctx, of.key, of.reader)
		return data, &seatFilter{seat: uint32(seat)}, refused(err)
	}
	data, err := s.record(ctx, of.key, of.reader)
	if err != nil || of.scope == allSeats {
		return data, nil, err
	}
	private, err := table.Private(data, s.games)
	if err != nil || !private {
		return data, nil, s.unplayable(of, err)
	}
	seat, err := table.SeatOf(data, of.reader)
	return data, &seatFilter{seat: uint32(seat)}, refused(err)
}

// seatFilter reduces a replay to the events of one seat. It also hides which seats received the same payload, and how many steps
// had no event for the seat, because either may reveal a secret prompt.
type seatFilter struct {
	seat     uint32
	original uint32 // the original step number of the last event that the filter has kept
	step     uint32 // that event's step as the seat counts it
}

// renumber gives a seat's judgements the step numbers of its replay. An answer that had no event for the seat counts toward the next step.
func (f *seatFilter) renumber(record []byte, games func(string) (game.Game, bool), judgements []*wirepb.Judgement) error {
	teller, err := table.NewTeller(record, games)
	if err != nil {
		return err
	}
	for len(judgements) > 0 {
		events, end, err := teller.Next()
		if err != nil {
			return err
		}
		for _, e := range events {
			for ; len(judgements) > 0 && judgements[0].Step <= e.Step; judgements = judgements[1:] {
				judgements[0].Step = f.step + 1
			}
			f.keep([]*wirepb.HandEvent{e})
		}
		if end != nil {
			break
		}
	}
	for _, j := range judgements {
		j.Step = f.step + 1
	}
	return nil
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
