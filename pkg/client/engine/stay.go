package engine

import (
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// A stay is a player's time at an open table, from the arrival to the departure. A player can return to the same table, and nothing
// of one stay carries over to the next.

// Field numbers of TableEvent and TableView.
const (
	eventSeating, viewSeating  protowire.Number = 19, 27
	eventReleased, viewRelease protowire.Number = 9, 33
)

// fieldOf returns an encoded message from an event or a snapshot. It runs for every push, so it only scans the top-level tags.
func fieldOf(p *wirepb.Push, inEvent, inView protowire.Number) (body []byte, found bool) {
	wanted := inEvent
	if p.Kind == wirepb.Push_SNAPSHOT {
		wanted = inView
	}
	for rest := p.Payload; len(rest) > 0; {
		number, kind, size := protowire.ConsumeField(rest)
		if size < 0 {
			break
		}
		if number == wanted && kind == protowire.BytesType {
			body, _ = protowire.ConsumeBytes(rest[protowire.SizeTag(number):size])
			return body, true
		}
		rest = rest[size:]
	}
	return nil, false
}

// seatIn returns the seat that an event or a snapshot of an open table assigns.
func seatIn(p *wirepb.Push) (seat int, assigned bool) {
	body, found := fieldOf(p, eventSeating, viewSeating)
	if !found {
		return 0, false
	}
	seating := &wirepb.Seating{}
	err := proto.Unmarshal(body, seating)
	return seatOf(seating), err == nil
}

// followMove handles a Released event by which an open table sends the player back to the queue for another table: the client drops
// the table and adopts the event's ticket. It does nothing if a login or a Matched notice has already changed the player's table.
func (t *Table) followMove(p *wirepb.Push) {
	q := &t.e.queue
	body, found := fieldOf(p, eventReleased, viewRelease)
	if !found || q.table != t.id {
		return
	}
	released := &wirepb.Released{}
	if proto.Unmarshal(body, released) == nil && released.Ticket != 0 {
		q.table, q.ticket = 0, released.Ticket
		t.e.changed()
	}
}

func seatOf(s *wirepb.Seating) int {
	if s.Seat == nil {
		return game.Public
	}
	return int(*s.Seat)
}

// attachedAs takes the seat from the reply to an attach. Once a Seating has arrived, the stream alone decides.
func (t *Table) attachedAs(reply *wirepb.AttachReply) {
	if t.reseats {
		return
	}
	t.seat = int(reply.Seat)
	if reply.Watching {
		t.seat = game.Public
	}
	t.newestSeat = t.seat
}

// accept advances the stream to a push, and buffers the push for Receive unless the owner consumes it.
func (t *Table) accept(p *wirepb.Push) (kept bool) {
	t.last = p.Number
	seat, assigned := seatIn(p)
	if assigned {
		t.newestSeat = seat
		if !t.reseats {
			t.seat = seat
		}
		t.reseats, t.moves.open = true, true
	}
	t.followMove(p)
	if t.heard != nil {
		t.heard.followHand(p)
	}
	if c, ok := t.owner.(consumer); ok && c.Consume(t.newestSeat, p) {
		if assigned {
			t.seat = seat
		}
		t.read = p.Number
		return false
	}
	t.events = append(t.events, p)
	t.buffered++
	return true
}

// received updates Seat from the event that Receive is about to return.
func (t *Table) received(p *wirepb.Push) {
	if !t.reseats {
		return
	}
	if seat, assigned := seatIn(p); assigned {
		t.seat = seat
	}
}

// matched binds the player to a table. At an open table that the client knows, a new ticket starts a new stay.
func (e *Engine) matched(m *wirepb.Matched) {
	id := game.TableID(m.Table)
	if m.Ticket != e.queue.matched && id != e.queue.early {
		e.endStay(id)
	}
	e.queue.matched, e.queue.early = m.Ticket, 0
	e.bound(id)
}

// endStay forgets an open table. Its calls that are in flight may still be answered, but none is sent again.
func (e *Engine) endStay(id game.TableID) {
	for _, r := range e.open {
		if r.moves != nil && r.table == id && r.moves.open {
			r.moves.over = true
		}
	}
	if t := e.tables[id]; t != nil && t.moves.open {
		t.moves.over = true
		t.close(ErrLeft)
	}
}
