package engine

import (
	"fmt"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// Request tracks one call, with its retries, until its answer is definite.
type Request struct {
	e       *Engine
	method  string
	table   game.TableID
	payload func() ([]byte, error) // builds the payload of the next attempt
	ready   func() (bool, error)   // whether to send now; an error ends the request
	resp    proto.Message          // receives the reply; nil = discard it
	once    bool                   // no retries: the first answer counts, even if it is not definite
	lane    *lane                  // nil = it waits for no other request
	moves   *moves                 // the seat's move state, for a move or a leave; otherwise nil
	open    func(error)            // gets each answer that is not definite; may be nil
	doubt   func()                 // called if the request is canceled after an attempt; may be nil
	done    func(error)            // called within the Engine, once, with the answer

	id      uint64 // call id of the unanswered attempt
	flying  bool
	pausing bool
	ended   bool
	replied bool // it has got a reply that could be decoded
	unknown bool // an attempt may have taken effect
	sent    bool // it has been sent at least once
	try     int

	withdrawing bool
	withdrawn   bool // withdrawJoins has ended it, and it had no effect
}

// rateLimitPause is the minimum pause after the code TOO_OFTEN.
const rateLimitPause = 250 * time.Millisecond

// lane is a queue of requests, of which only the first may be in flight.
type lane struct{ queue []*Request }

func (e *Engine) start(r *Request) *Request {
	r.e = e
	e.open = append(e.open, r)
	if r.lane != nil {
		r.lane.queue = append(r.lane.queue, r)
	}
	r.advance()
	return r
}

// advance sends the request if it is time to.
func (r *Request) advance() {
	if r.ended || r.flying || r.pausing || r.lane != nil && r.lane.queue[0] != r {
		return
	}
	ok, err := r.ready()
	if err == nil {
		err = r.e.err
	}
	if err != nil && r.unknown {
		err = r.abandoned(err)
	}
	if err != nil {
		r.end(err)
		return
	}
	if !ok || r.e.held && !r.sent {
		return
	}
	payload, err := r.payload()
	if err != nil {
		r.end(err)
		return
	}
	e := r.e
	e.nextID++
	r.id, r.flying, r.sent = e.nextID, true, true
	e.calls[r.id] = r
	e.out.Calls = append(e.out.Calls, &wirepb.Call{Id: r.id, Method: r.method, Table: uint64(r.table), Payload: payload})
}

// abandoned returns the error for a request with an unknown outcome. Its code is OUTCOME_UNKNOWN, whatever code why has.
func (r *Request) abandoned(why error) error {
	return fmt.Errorf("%w: %w", game.Errorf(wirepb.Code_OUTCOME_UNKNOWN, "%s was abandoned", r.method), why)
}

// answered handles the outcome of one attempt: an answer, or a broken connection.
func (r *Request) answered(reply *wirepb.Reply, err error) {
	r.flying = false
	if err == nil {
		err = decode(r.method, reply, r.resp)
	}
	if r.once || !again(err) {
		r.replied = reply != nil && (err == nil || game.CodeOf(err, wirepb.Code_OK) != wirepb.Code_OK)
		if r.unknown && wire.KeepsDoubt(r.method, game.CodeOf(err, wirepb.Code_OK)) {
			err = r.abandoned(err)
		}
		r.end(err)
		return
	}
	r.unknown = r.unknown || wire.SendAgain(game.CodeOf(err, wirepb.Code_OK))
	if r.open != nil {
		r.open(err)
	}
	if r.endIfWithdrawn() {
		return
	}
	r.e.stats.Resends++
	pause := min(5*time.Millisecond<<min(r.try, 10), 500*time.Millisecond)
	r.try++
	if game.CodeOf(err, wirepb.Code_OK) == wirepb.Code_TOO_OFTEN {
		pause = max(pause, rateLimitPause) // an immediate retry would be refused again
	} else if r.try == 1 {
		r.advance() // at once: the broken connection has already cost time
		return
	}
	r.pausing = true
	r.e.out.Timers = append(r.e.out.Timers, Timer{pause, func() {
		r.pausing = false
		r.advance()
	}})
}

func (r *Request) end(err error) {
	if r.ended {
		return
	}
	r.leave()
	r.done(err)
	r.pass()
}

// withdrawJoins ends the lane's queue.join and room.start requests with NO_TICKET as soon as each is known to have had no effect, and
// returns them. For one in flight it sends queue.withdraw, so that the gateway answers it if it still waits for admission.
func (l *lane) withdrawJoins() (joins []*Request) {
	for _, r := range slices.Backward(slices.Clone(l.queue)) { // go backwards, because ending one join would send the next
		if r.method != wirepb.MethodQueueJoin && r.method != wirepb.MethodRoomStart {
			continue
		}
		joins, r.withdrawing = append(joins, r), true
		if r.flying {
			r.e.Call(wirepb.MethodQueueWithdraw, 0, nil, nil, func(error) {})
		}
		r.endIfWithdrawn()
	}
	return joins
}

func (r *Request) endIfWithdrawn() bool {
	r.withdrawn = r.withdrawing && !r.flying && !r.unknown
	if r.withdrawn {
		r.end(game.Errorf(wirepb.Code_NO_TICKET, "%s was canceled before it had a ticket", r.method))
	}
	return r.withdrawn
}

// Cancel abandons the request, unless it has already ended. It may still take effect, and the caller will
// not be notified.
func (r *Request) Cancel() {
	if r.ended {
		return
	}
	r.leave()
	if r.sent && r.doubt != nil {
		r.doubt()
	}
	r.pass()
}

func (r *Request) leave() {
	r.ended = true
	if r.flying {
		delete(r.e.calls, r.id)
		r.flying = false
	}
	if i := slices.Index(r.e.open, r); i >= 0 {
		r.e.open = slices.Delete(r.e.open, i, i+1)
	}
	if r.e.held {
		r.e.out.Changed = true // Engine.Quiet may have become true, so wake the owner that waits for it
	}
	if r.lane != nil {
		if i := slices.Index(r.lane.queue, r); i >= 0 {
			r.lane.queue = slices.Delete(r.lane.queue, i, i+1)
		}
	}
}

// pass starts the lane's next request.
func (r *Request) pass() {
	if r.lane != nil && len(r.lane.queue) > 0 {
		r.lane.queue[0].advance()
	}
}

// Call sends one request, once, as soon as there is a connection. done gets the reply's error, if any.
// OUTCOME_UNKNOWN means that the connection broke before the reply.
func (e *Engine) Call(method string, table game.TableID, payload []byte, resp proto.Message, done func(error)) *Request {
	return e.start(e.request(method, table, payload, resp, done, true))
}

// Repeat is Call for idempotent requests: it resends until the answer is definite.
func (e *Engine) Repeat(method string, table game.TableID, payload []byte, resp proto.Message, done func(error)) *Request {
	return e.start(e.request(method, table, payload, resp, done, false))
}

func (e *Engine) request(method string, table game.TableID, payload []byte, resp proto.Message, done func(error), once bool) *Request {
	return &Request{
		method: method, table: table, resp: resp, once: once,
		payload: func() ([]byte, error) { return payload, nil },
		ready:   func() (bool, error) { return e.up, nil },
		done:    func(err error) { e.later(func() { done(err) }) },
	}
}
