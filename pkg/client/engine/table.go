package engine

import (
	"cmp"
	"errors"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// ErrLeft is the error of a Table after Leave, and of the Table of an earlier stay once the player has returned to that open table.
var ErrLeft = errors.New("client: table left")

// retryAttach is the pause before an attach that the gateway could not deliver is repeated.
const retryAttach = 100 * time.Millisecond

// Table is a seat at a table.
type Table struct {
	// immutable
	e     *Engine
	id    game.TableID
	owner Owner
	moves *moves

	order    uint64         // sequence number of the latest Use; see Engine.current
	users    int            // number of Use calls that GiveUp has not undone
	last     uint64         // number of the newest event that is in events or was received
	events   []*wirepb.Push // buffered for Receive
	behind   bool           // events were dropped: attach again once the buffer is empty
	attached uint64         // Engine.gen of the connection on which it is attached
	pending  uint64         // Engine.gen of the connection on which an attach is in flight
	doubtful bool           // the reply to the attach in flight may have an outdated move number
	match    game.TableID   // id of the table's correspondence match; 0 = a live table, or not known yet
	waiting  bool           // the gateway has reported that the table has no leader
	err      error          // why the stream has ended

	seat       int  // the player's seat, as of the events that Receive has returned
	newestSeat int  // the player's seat as of the newest event, which may still be buffered
	reseats    bool // a Seating has arrived, so events rather than attach replies determine the seat

	heard    *heard // nil without Config.Signals
	buffered uint64 // counts the pushes that were added to events
	read     uint64 // number of the newest event that the owner has
	deaf     bool   // an event or a kept signal was dropped, so signals are ignored until the next attach is answered
	lacks    bool   // a kept signal was dropped: attach again once the others have been received
}

// Owner is woken when there is something to receive.
type Owner interface{ WakeUp() }

// consumer is an Owner that takes some events on arrival. Those are not kept for Receive.
type consumer interface {
	Consume(seat int, p *wirepb.Push) bool
}

// Use subscribes to the seat's stream, starting with the first event. If the table is already in use, it returns that
// Table and ignores owner. Once it is attached, other tables end with ErrDetached.
func (e *Engine) Use(id game.TableID, owner Owner) *Table {
	t := e.tables[id]
	if t == nil {
		t = &Table{e: e, id: id, owner: owner, moves: e.movesAt(id)}
		if e.cfg.Signals {
			t.heard = &heard{}
		}
	}
	switches := e.current() != t
	e.nextID++
	e.tables[id], t.order = t, e.nextID
	t.users++
	if switches {
		t.doubt()
	} else {
		t.attach()
	}
	return t
}

// GiveUp undoes a Use whose caller has stopped waiting.
func (t *Table) GiveUp() {
	if t.users--; t.users == 0 {
		t.forget()
	}
}

func (t *Table) ID() game.TableID { return t.id }

// Owner returns the owner that was passed to the table's first Use.
func (t *Table) Owner() Owner { return t.owner }

// Seat is the player's seat, from 0. At an open table it follows the events that were received, and is game.Public while the player watches.
func (t *Table) Seat() int { return t.seat }

// Ready reports whether the table is attached on the current connection.
func (t *Table) Ready() (bool, error) { return t.e.up && t.attached == t.e.gen, t.err }

// attach asks for the stream after the last event, unless that is in flight or done on the current
// connection.
func (t *Table) attach() {
	e := t.e
	complete := t.attached == e.gen && !t.behind && !t.lacks
	if !e.up || e.held || t.pending == e.gen || complete || e.current() != t {
		return // not needed or not possible now; Up attaches on the next connection
	}
	gen := e.gen
	payload, err := proto.Marshal(&wirepb.AttachRequest{LastEvent: t.last})
	if err != nil {
		t.end(err)
		return
	}
	t.pending, t.behind, t.lacks, t.doubtful = gen, false, false, false
	reply := &wirepb.AttachReply{}
	r := e.request("table.attach", t.id, payload, reply, nil, true)
	r.done = func(err error) { t.answered(gen, reply, err) }
	e.start(r)
}

// answered handles the outcome of an attach: an answer, or a broken connection.
func (t *Table) answered(gen uint64, reply *wirepb.AttachReply, err error) {
	e := t.e
	if t.pending == gen {
		t.pending = 0
	}
	switch {
	case gen != e.gen || !e.up:
		// The connection is gone; Up attaches on the next one.
	case e.tables[t.id] != t:
		// The table has been forgotten.
	case err == nil || game.CodeOf(err, wirepb.Code_OK) == wirepb.Code_RESUME_INVALID:
		// RESUME_INVALID attaches too; a snapshot will correct the last number.
		t.attachedAs(reply)
		e.listener, t.deaf, t.lacks = t, t.behind, false // the gateway sends the kept signals again
		t.moves.spent = 0                                // the stream may have been replaced
		t.match = game.TableID(reply.Match)
		if t.waiting { // end the wait for a leader here, because a new gateway does not know of it
			t.waiting = false
			e.out.Notices = append(e.out.Notices, &wirepb.Notice{Body: &wirepb.Notice_Waiting{
				Waiting: &wirepb.Waiting{Table: uint64(t.id), Over: true},
			}})
		}
		t.moves.next = max(t.moves.next, reply.NextNumber)
		if t.doubtful {
			t.attach()
			return
		}
		t.attached = gen
		if e.current() == t {
			t.detachOthers()
		}
		if t.behind {
			t.wakeUp() // dropped events are fetched once the buffered ones are read
		}
		e.changed()
	case again(err):
		// A retryable error is rare here, because the gateway itself waits for a leader.
		t.behind = t.behind || t.attached == gen // dropped events are still to be fetched
		if t.match != 0 && game.CodeOf(err, wirepb.Code_OK) == wirepb.Code_TABLE_UNAVAILABLE {
			t.findMatch()
			return
		}
		e.out.Timers = append(e.out.Timers, Timer{retryAttach, t.attach})
	default:
		t.end(err)
	}
}

// push accepts exactly the next event, or a snapshot.
func (t *Table) push(p *wirepb.Push) {
	e := t.e
	switch {
	case t.behind:
		return // the attach will deliver it again
	case p.Kind == wirepb.Push_EVENT && p.Number <= t.last:
		e.stats.Duplicates++
		return
	case p.Kind == wirepb.Push_EVENT && p.Number > t.last+1 && t.pending == e.gen:
		return // the event belongs to the old stream, which the attach in flight replaces
	case p.Kind == wirepb.Push_EVENT && p.Number > t.last+1:
		e.stats.Gaps++
		t.behind, t.deaf = true, true
	case p.Kind != wirepb.Push_EVENT && p.Kind != wirepb.Push_SNAPSHOT:
		return
	case len(t.events) >= e.cfg.MaxEvents:
		e.stats.Overflows++
		t.behind, t.deaf = true, true
	default:
		if !t.accept(p) {
			return
		}
	}
	t.wakeUp()
}

// Receive removes the oldest event; nil if there is none now.
func (t *Table) Receive() (*wirepb.Push, error) {
	if len(t.events) > 0 {
		p := t.events[0]
		t.events[0] = nil
		t.events = t.events[1:]
		if len(t.events) == 0 {
			t.events = nil
		}
		t.read = p.Number
		t.received(p)
		return p, nil
	}
	switch {
	case t.err != nil:
		return nil, t.err
	case t.e.err != nil:
		return nil, t.e.err
	case t.behind:
		t.attach()
	}
	return nil, nil
}

// Move sends a move, or a switch of auto-play, under the seat's next number until its answer is
// definite, also after the table is detached. Moves of one seat wait for each other, and one that is outdated by then fails with
// PROMPT_GONE without being sent. done gets the number it was sent under, 0 if it
// never was, and whether the error is an answer of the cluster.
func (t *Table) Move(req *wirepb.MoveRequest, done func(number uint64, answered bool, err error)) *Request {
	e := t.e
	req = proto.CloneOf(req)
	t.moves.asked = cmp.Or(req.Prompt, t.moves.asked)
	var payload []byte
	r := e.request("table.move", t.id, nil, &wirepb.MoveReply{}, nil, false)
	r.lane, r.moves = &t.moves.lane, t.moves
	r.ready = func() (bool, error) {
		if t.moves.over {
			return false, ErrDetached
		}
		if !r.sent && t.moves.outdated(req.Prompt) {
			return false, game.Errorf(wirepb.Code_PROMPT_GONE, "table.move: prompt %d is closed", req.Prompt)
		}
		if r.sent && errors.Is(t.err, ErrDetached) {
			return e.up, nil // a resent move need not wait for an attach: the table recognizes it by its number
		}
		return t.Ready()
	}
	r.payload = func() (_ []byte, err error) {
		if payload == nil {
			req.Number = t.moves.next
			payload, err = proto.Marshal(req)
		}
		return payload, err
	}
	r.doubt = func() {
		if now := e.tables[t.id]; now != nil && !t.moves.over { // now is t, or a newer Table with the same id
			now.doubt()
		}
	}
	r.done = func(err error) {
		code := game.CodeOf(err, wirepb.Code_OK)
		if closed := err == nil || code == wirepb.Code_PROMPT_GONE; closed && r.replied {
			t.moves.spent = cmp.Or(req.Prompt, t.moves.spent)
		}
		switch {
		case err == nil:
			t.moves.next = max(t.moves.next, req.Number+1)
		case r.replied && numberIsWrong(code), r.sent && !r.replied && t.err == nil && e.err == nil:
			r.doubt()
		case wire.SendAgain(code): // the reply was not about this move
			r.replied = false
		}
		e.later(func() { done(req.Number, r.replied, err) })
	}
	return e.start(r)
}

// numberIsWrong reports whether a refusal means that this client's count of its moves differs from
// the table's.
func numberIsWrong(code wirepb.Code) bool {
	return code == wirepb.Code_NUMBER_REUSED || code == wirepb.Code_ALREADY_DECIDED || code == wirepb.Code_NUMBER_GAP
}

// doubt attaches again when it is unknown whether a move counts, or which stream the gateway has. Moves wait for the reply.
func (t *Table) doubt() {
	t.attached = 0
	t.doubtful = t.pending == t.e.gen // an attach already in flight may have been answered before the move reached the table
	t.attach()
}

// Leave gives up a finished seat or an open table, or confirms that an ended table is no longer needed. It forgets the table.
func (t *Table) Leave(done func(error)) *Request {
	r := t.e.request("table.leave", t.id, nil, &wirepb.LeaveReply{}, nil, false)
	r.moves = t.moves
	r.ready = func() (bool, error) {
		if t.moves.over {
			return false, ErrLeft // the player has returned to the table, and the call would end that new stay
		}
		return t.e.up, nil
	}
	r.done = func(err error) {
		t.end(ErrLeft)
		if t.moves.over || game.CodeOf(err, wirepb.Code_OK) == wirepb.Code_TABLE_GONE {
			err = nil // the player is already gone from the table, as requested
		}
		t.e.later(func() { done(err) })
	}
	return t.e.start(r)
}

// End forgets the table; its remaining users get err.
func (t *Table) End(err error) { t.end(err) }

// end closes the stream and forgets the table. It also clears the player's binding to it, unless the player has since returned.
func (t *Table) end(err error) {
	if t.e.queue.table == t.id && !t.moves.over {
		t.e.queue.table = 0
	}
	t.close(err)
}

// close closes the stream and forgets the table like end, but keeps the record that the player is assigned to it (Engine.Bound).
func (t *Table) close(err error) {
	if t.err == nil {
		t.err = err
	}
	t.forget()
	t.wakeUp()
	t.e.changed()
}

// forget lets the next Use start afresh. If the table was the current one, the previous one takes its place.
func (t *Table) forget() {
	e := t.e
	if e.tables[t.id] != t {
		return
	}
	was := e.current()
	delete(e.tables, t.id)
	if now := e.current(); was == t && now != nil {
		now.doubt()
	}
}

// wakeUp wakes the receiver.
func (t *Table) wakeUp() { t.e.later(t.owner.WakeUp) }
