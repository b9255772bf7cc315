package swarm

import (
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/bench/audit"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// The audit counts every kind of stale push that a paused process could send when it resumes.
func TestStrays(t *testing.T) {
	here, gone := game.MakeTableID(1, 2), game.MakeTableID(1, 1)
	event := func(table game.TableID, kind wirepb.Push_Kind, number uint64) *wirepb.Push {
		return &wirepb.Push{Kind: kind, Table: uint64(table), Number: number}
	}
	matched := func(table game.TableID) *wirepb.Push {
		payload, err := proto.Marshal(&wirepb.Notice{Body: &wirepb.Notice_Matched{Matched: &wirepb.Matched{Ticket: 1, Table: uint64(table)}}})
		if err != nil {
			t.Fatal(err)
		}
		return &wirepb.Push{Kind: wirepb.Push_NOTICE, Payload: payload}
	}
	for name, c := range map[string]struct {
		push  *wirepb.Push
		stray bool
	}{
		"an event":                         {event(here, wirepb.Push_EVENT, 1), false},
		"a match":                          {matched(here), false},
		"an event of a table that is over": {event(gone, wirepb.Push_EVENT, 9), true},
		"a view of a table that is over":   {event(gone, wirepb.Push_SNAPSHOT, 9), true},
		"the match for it":                 {matched(gone), true},
		"a hint that is none":              {&wirepb.Push{Kind: wirepb.Push_NOTICE, Payload: []byte{0xff}}, true},
	} {
		t.Run(name, func(t *testing.T) {
			s := &Swarm{book: newBook(nil, 1)}
			p := newPlayer(s, 0)
			p.past.left(gone)
			seat := &seat{table: here, heard: s.hearing.at(here), Seat: audit.Seat{}}
			p.seat.Store(seat)
			p.received(&wirepb.Envelope{Body: &wirepb.Envelope_Push{Push: c.push}})
			if got := s.book.result.EventsWrong == 1; got != c.stray || (len(s.book.result.Notes) == 1) != c.stray {
				t.Errorf("%+v", s.book.result)
			}
		})
	}
	t.Run("an event to somebody who sits nowhere", func(t *testing.T) {
		s := &Swarm{book: newBook(nil, 1)}
		newPlayer(s, 0).received(&wirepb.Envelope{Body: &wirepb.Envelope_Push{Push: event(here, wirepb.Push_EVENT, 1)}})
		if s.book.result.EventsWrong != 1 {
			t.Errorf("%+v", s.book.result)
		}
	})
}

// An attach while events are in flight makes the gateway repeat them once.
func TestAttachWithEventsInFlight(t *testing.T) {
	const reply = 0
	for name, c := range map[string]struct {
		after []uint64 // what arrives after the attach from event 1
		wrong int
	}{
		"in flight":            {[]uint64{2, 3, reply, 2, 3, 4}, 0},
		"repeat before reply":  {[]uint64{2, 3, 2, reply, 3, 4}, 0},
		"repeated twice":       {[]uint64{2, reply, 2, 2, 3}, 1},
		"duplicate afterwards": {[]uint64{reply, 2, 2, 3}, 1},
		"not asked for":        {[]uint64{2, reply, 1, 2, 3}, 1},
	} {
		s := new(Swarm)
		p, table := newPlayer(s, 0), game.MakeTableID(1, 2)
		p.lane = new(lane)
		seat := p.sit(table).seat
		push := func(number uint64) {
			p.received(&wirepb.Envelope{Body: &wirepb.Envelope_Push{Push: &wirepb.Push{Kind: wirepb.Push_EVENT, Table: uint64(table), Number: number}}})
		}
		push(1)
		payload, _ := proto.Marshal(&wirepb.AttachRequest{LastEvent: 1})
		p.sent(&wirepb.Envelope{Body: &wirepb.Envelope_Call{Call: &wirepb.Call{Id: 7, Method: "table.attach", Table: uint64(table), Payload: payload}}})
		for _, number := range c.after {
			if number == reply {
				p.received(&wirepb.Envelope{Body: &wirepb.Envelope_Reply{Reply: &wirepb.Reply{Id: 7}}})
			} else {
				push(number)
			}
		}
		if r, err := audit.Check(audit.Table{ID: table, Seats: []*audit.Seat{&seat.Seat}}); err != nil || r.EventsWrong != c.wrong {
			t.Errorf("%s: %d events wrong, want %d: %q, %v", name, r.EventsWrong, c.wrong, r.Notes, err)
		}
	}
}

// A seat that the wind-down's time limit interrupted keeps recording pushes while others play. Pushes after the end of the run
// do not count as misdirected.
func TestBrokenOff(t *testing.T) {
	table := game.MakeTableID(1, 2)
	s := &Swarm{book: newBook(nil, 1), cfg: Config{Acknowledged: func(game.TableID, game.PlayerID, audit.Move) {}}}
	p := newPlayer(s, 0)
	p.lane = new(lane)
	taken := &seat{table: table, heard: s.hearing.at(table)}
	p.seat.Store(taken)
	p.cut = &sitting{player: p, seat: taken}
	push := func(number uint64) {
		p.received(&wirepb.Envelope{Body: &wirepb.Envelope_Push{Push: &wirepb.Push{Kind: wirepb.Push_EVENT, Table: uint64(table), Number: number}}})
	}
	push(1)
	s.deaf.Store(true)
	p.cutOff()
	push(2)
	if s.book.result.EventsWrong != 0 || taken.Stream.Size() == 0 || len(s.book.open[table].seats) != 1 || len(s.hearing.open) != 0 {
		t.Errorf("%+v, %q, %d tables are open", s.book.result.Audit, s.book.result.Notes, len(s.hearing.open))
	}
}
