package engine

import (
	"cmp"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// queue is what the client knows about its place in a queue.
type queue struct {
	next   uint64           // number of the next queue command of this login
	table  game.TableID     // the table that the player is bound to, or 0
	newest game.TableID     // the last table that the player was bound to
	ticket uint64           // the player's ticket, or 0
	lost   bool             // the ticket has ended without a table
	why    wirepb.Code      // why the ticket has ended, such as WAS_AWAY or QUEUE_CLOSED; OK = it was matched, and its round is over
	news   *wirepb.Progress // progress of this ticket or an earlier one; nil = none yet
	lane   lane

	matched uint64       // the ticket of the last Matched
	early   game.TableID // the table that a room has named ahead of its Matched, or 0

	unseated *wirepb.Unseated // from the last login: why the player has lost a chair at an open table
}

// loggedIn restarts the command numbering for the new epoch, and adopts the cluster's state.
func (q *queue) loggedIn(l *wirepb.LoginReply) {
	q.next = 1
	q.table = game.TableID(l.Table)
	if q.ticket != 0 && l.Ticket != q.ticket && l.Table == 0 {
		q.lose(l.Unqueued)
	}
	q.ticket, q.unseated = l.Ticket, l.Unseated
	q.newest = cmp.Or(q.table, q.newest)
}

// Unseated returns the last login's report of why the player has lost a chair at an open table, or nil.
func (e *Engine) Unseated() *wirepb.Unseated { return e.queue.unseated }

// lose records that the ticket has ended. It takes the reason from m if m is about this ticket.
func (q *queue) lose(m *wirepb.Unqueued) {
	q.lost, q.why = true, wirepb.Code_OK
	if m.GetTicket() == q.ticket {
		q.why = m.GetCode()
	}
}

// Join asks for a place in a queue; see client.Client.Join. done gets the ticket.
func (e *Engine) Join(req *wirepb.JoinRequest, done func(ticket uint64, err error)) *Request {
	req = proto.CloneOf(req)
	reply := &wirepb.JoinReply{}
	before := e.queue.table
	e.queue.lost = false
	build := func(n uint64) proto.Message {
		req.Number = n
		return req
	}
	return e.queueCommand("queue.join", build, reply, func(doubt bool, err error) {
		code := game.CodeOf(err, wirepb.Code_OK)
		if err != nil && code == wirepb.Code_OK {
			e.later(func() { done(0, err) })
			return
		}
		switch code {
		case wirepb.Code_OK, wirepb.Code_ALREADY_QUEUED:
			// A queued player is bound to no table, unless Matched for this ticket has already arrived. That table may be the
			// open table that the player has just left.
			announced := e.queue.table != before || e.queue.matched == reply.Ticket
			if !announced || e.queue.table == 0 {
				e.queue.table = 0
				e.queue.ticket, e.queue.lost = reply.Ticket, false
			}
		case wirepb.Code_AT_TABLE:
			e.bound(game.TableID(reply.Table))
		}
		if doubt && (code == wirepb.Code_ALREADY_QUEUED || code == wirepb.Code_AT_TABLE) {
			err = nil
		}
		e.later(func() { done(reply.Ticket, err) })
	})
}

// CancelTicket cancels a ticket; see client.Client.Cancel. AT_TABLE means that it had already matched: see Bound.
func (e *Engine) CancelTicket(ticket uint64, done func(error)) *Request {
	reply := &wirepb.CancelReply{}
	var joins []*Request
	if ticket == 0 {
		joins = e.queue.lane.withdrawJoins()
	}
	var req *wirepb.CancelRequest
	build := func(n uint64) proto.Message {
		if req == nil { // a retry must name the same ticket
			req = &wirepb.CancelRequest{Ticket: cmp.Or(ticket, e.queue.ticket)}
		}
		req.Number = n
		return req
	}
	return e.queueCommand("queue.cancel", build, reply, func(doubt bool, err error) {
		code := game.CodeOf(err, wirepb.Code_OK)
		switch {
		case code == wirepb.Code_AT_TABLE:
			e.bound(game.TableID(reply.Table))
		case err == nil || code == wirepb.Code_NO_TICKET:
			e.queue.ticket = 0
		}
		stopped := doubt || slices.ContainsFunc(joins, func(r *Request) bool { return r.withdrawn })
		if stopped && code == wirepb.Code_NO_TICKET {
			err = nil
		}
		e.later(func() { done(err) })
	})
}

// queueCommand sends a numbered command until the answer is definite: under the same number within
// one login, and renumbered after a resume. doubt means that an attempt under an earlier login may have
// had an effect that this answer does not show.
//
// Only one command is in flight at a time. The cluster remembers only a player's last command, so one that
// was overtaken would be refused as outdated, whether or not it had been executed.
func (e *Engine) queueCommand(method string, build func(number uint64) proto.Message, reply proto.Message, done func(doubt bool, err error)) *Request {
	var gen, number uint64
	var doubt, open bool // open: an attempt under the current command number may have taken effect
	e.queue.early = 0    // a command can start another stay
	r := e.request(method, 0, nil, reply, nil, false)
	r.lane = &e.queue.lane
	r.payload = func() ([]byte, error) {
		if gen != e.gen {
			gen, number = e.gen, e.queue.next
			e.queue.next++
			doubt, open = doubt || open, false
		}
		return proto.Marshal(build(number))
	}
	r.open = func(err error) { open = open || wire.SendAgain(game.CodeOf(err, wirepb.Code_OK)) }
	r.done = func(err error) { done(doubt, err) }
	return e.start(r)
}

// notice handles a NOTICE push.
func (e *Engine) notice(p *wirepb.Push) {
	n := &wirepb.Notice{}
	if proto.Unmarshal(p.Payload, n) != nil {
		return
	}
	switch b := n.Body.(type) {
	case *wirepb.Notice_Matched:
		e.matched(b.Matched)
	case *wirepb.Notice_Progress:
		if e.queue.ticket != 0 && b.Progress.GetTicket() == e.queue.ticket {
			e.queue.news = b.Progress
			e.changed()
		}
	case *wirepb.Notice_Unqueued:
		if b.Unqueued.Ticket == e.queue.ticket && e.queue.table == 0 {
			e.queue.lose(b.Unqueued)
			e.queue.ticket = 0
			e.changed()
		}
	case *wirepb.Notice_Room:
		e.takeRoom(b.Room)
	case *wirepb.Notice_Renewed:
		if b.Renewed.GetToken() != "" {
			e.login.Token = b.Renewed.GetToken()
		}
	case *wirepb.Notice_Said, *wirepb.Notice_Missed, *wirepb.Notice_Friend, *wirepb.Notice_Invited, *wirepb.Notice_News, *wirepb.Notice_Watched,
		*wirepb.Notice_Removed, *wirepb.Notice_Moderated, *wirepb.Notice_RoundResult, *wirepb.Notice_RematchOffered,
		*wirepb.Notice_RematchDeclined, *wirepb.Notice_ChallengeChanged, *wirepb.Notice_MatchNews:
		e.out.Notices = append(e.out.Notices, n)
	case *wirepb.Notice_Waiting:
		if t := e.tables[game.TableID(b.Waiting.Table)]; t != nil && t.waiting == b.Waiting.Over {
			t.waiting = !b.Waiting.Over
			e.out.Notices = append(e.out.Notices, n)
		}
	case *wirepb.Notice_MatchChanged:
		e.matchChanged(b.MatchChanged)
		e.out.Notices = append(e.out.Notices, n)
	case *wirepb.Notice_Maintenance:
		e.out.Notices = append(e.out.Notices, n)
	case *wirepb.Notice_Moving:
		if e.tables[game.TableID(b.Moving.Table)] != nil {
			e.out.Notices = append(e.out.Notices, n)
		}
	case *wirepb.Notice_Detached:
		// Our own attach is in flight and will get its own answer.
		if t := e.tables[game.TableID(b.Detached.Table)]; t != nil && t.pending != e.gen {
			t.end(game.Errorf(b.Detached.Code, "the gateway could not attach to table %v again", t.id))
		}
	}
}

// bound records that the player sits at a table.
func (e *Engine) bound(table game.TableID) {
	e.queue.table, e.queue.newest, e.queue.ticket, e.queue.lost = table, table, 0, false
	e.changed()
}
