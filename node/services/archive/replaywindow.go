package archive

import (
	"context"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/game/delta"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// windowBytes bounds the events of one hand in memory, apart from the last step. All views of a hand may take gigabytes.
const windowBytes = budget.Record

var errReplaying = game.Errorf(wirepb.Code_BUSY, "the hand is being replayed; retry in a second")

// replayWindow is the replay of a hand in bounded memory. A first pass finds the result and counts the events. If they do
// not all fit the window, a second pass follows the reader. Either continues where an earlier call ran out of time.
type replayWindow struct {
	open   func() (*table.Teller, error) // nil once the window holds the whole hand
	deltas bool
	filter *seatFilter   // nil = all seats
	turn   chan struct{} // a lock that can time out; guards the rest

	hand  *table.Told // without events; nil during the first pass
	total int         // number of events in the whole hand

	teller *table.Teller         // nil = no pass is under way
	told   int                   // number of events that teller has produced
	views  [game.MaxSeats][]byte // with deltas: each seat's last payload
	first  int                   // index of window[0] in the hand
	window []*wirepb.HandEvent
	size   int // size of window, in bytes
}

// read returns the hand, the number of its events, and some of them from an index on.
func (r *replayWindow) read(ctx context.Context, from int) (hand *table.Told, total int, err error) {
	select {
	case r.turn <- struct{}{}:
		defer func() { <-r.turn }()
	case <-ctx.Done():
		return nil, 0, errReplaying
	}
	for r.hand == nil {
		if err := r.step(ctx); err != nil {
			return nil, 0, err
		}
	}
	hand = &table.Told{Info: r.hand.Info, Players: r.hand.Players}
	if from >= r.total {
		return hand, r.total, nil
	}
	if from < r.first || from >= r.first+len(r.window) {
		if from < r.told {
			r.teller = nil
		}
		r.first, r.window, r.size = from, nil, 0
		for r.size < wire.PageBytes && r.first+len(r.window) < r.total {
			if err := r.step(ctx); err != nil {
				return nil, 0, err
			}
		}
	}
	hand.Events = slices.Clip(r.window[from-r.first:])
	return hand, r.total, nil
}

// step replays one entry, and adds its events to the window if they belong there.
func (r *replayWindow) step(ctx context.Context) (err error) {
	if ctx.Err() != nil {
		return errReplaying
	}
	teller := r.teller
	if r.teller = nil; teller == nil { // after an error or a panic, the next call starts again
		if teller, err = r.open(); err != nil {
			return err
		}
		r.told, r.views = 0, [game.MaxSeats][]byte{}
		if r.filter != nil {
			r.filter = &seatFilter{seat: r.filter.seat}
		}
	}
	events, hand, err := teller.Next()
	if err != nil {
		return err
	}
	if r.filter != nil {
		events = r.filter.keep(events)
	}
	room := r.size < windowBytes
	if r.told == 0 && len(events) > 0 && proto.Size(split(events[0])[0]) > wire.PageBytes {
		// The first event is too large to share the first page with the summary, which may be another whole view. Put an empty event
		// before it, because clients stop at a page without events.
		events = slices.Insert(events, 0, new(wirepb.HandEvent))
	}
	for _, e := range events {
		if r.deltas {
			r.compress(e)
		}
		for _, part := range split(e) {
			if room && r.told == r.first+len(r.window) {
				r.window, r.size = append(r.window, part), r.size+eventBytes+proto.Size(part)
			}
			r.told++
		}
	}
	if hand == nil {
		r.teller = teller
		return nil
	}
	if r.filter != nil {
		hand.Info.Partial, hand.Info.Seat = true, r.filter.seat+1
	}
	r.hand, r.total, r.views = hand, r.told, [game.MaxSeats][]byte{}
	if len(r.window) == r.total {
		r.open = nil
	}
	return nil
}

// compress replaces large payloads with deltas, as SeatsTold.delta describes.
func (r *replayWindow) compress(e *wirepb.HandEvent) {
	const worthwhile = 1 << 10 // only payloads above this size, in bytes, become deltas
	for _, t := range e.Told {
		base := r.views[0]
		if len(t.Seats) > 0 {
			base = r.views[t.Seats[0]]
		}
		for seat := range r.views {
			if len(t.Seats) == 0 || slices.Contains(t.Seats, uint32(seat)) {
				r.views[seat] = t.Game
			}
		}
		if len(t.Game) > worthwhile {
			t.Game, t.Delta = nil, delta.Diff(base, t.Game)
		}
	}
}

// split spreads the seats' versions of an event that is larger than a page over several events of the same step.
func split(e *wirepb.HandEvent) (parts []*wirepb.HandEvent) {
	if proto.Size(e) <= wire.PageBytes {
		return []*wirepb.HandEvent{e}
	}
	for _, t := range e.Told {
		parts = append(parts, &wirepb.HandEvent{AtMs: e.AtMs, Step: e.Step, Told: []*wirepb.SeatsTold{t}})
	}
	return parts
}
