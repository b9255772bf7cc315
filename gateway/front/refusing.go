package front

import (
	"bytes"
	"container/list"
	"context"
	"io"
	"net"
	"sync"
	"time"

	"teahouse/gateway/conn/access"
	"teahouse/gateway/conn/limit"
	"teahouse/pkg/wire/wirepb"
)

// refusals holds the refused connections that stay open only to receive a response. There are at most maxRefusals.
type refusals struct {
	mu   sync.Mutex
	open list.List // of *pendingRefusal, oldest first
}

type pendingRefusal struct {
	conn   net.Conn
	cancel context.CancelFunc
	done   chan struct{}
}

// add appends a refused connection, or returns nil if maxRefusals are already open.
func (r *refusals) add(p *pendingRefusal) *list.Element {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.open.Len() >= maxRefusals {
		return nil
	}
	return r.open.PushBack(p)
}

func (r *refusals) remove(e *list.Element) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.open.Remove(e)
}

// takeOldest removes and returns the oldest refused connection, or nil if there is none.
func (r *refusals) takeOldest() *pendingRefusal {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.open.Len() == 0 {
		return nil
	}
	return r.open.Remove(r.open.Front()).(*pendingRefusal)
}

// refuse runs respond, which closes the connection, on a new goroutine. If too many refusals are pending, a client that has exceeded
// its own limits gets no response. On a full gateway the oldest refusal is dropped instead, because the newest may be a health check.
func (d *Door) refuse(ctx context.Context, raw net.Conn, visit *Visit, cause access.Cause, respond func(context.Context)) {
	visit.refusing = true
	record := func() {
		visit.record.End(cause) // has no effect if a health check has already set the cause
		d.cfg.Access.Record(&visit.record)
	}
	ctx, cancel := context.WithCancel(ctx)
	pending := &pendingRefusal{conn: raw, cancel: cancel, done: make(chan struct{})}
	place := d.refusals.add(pending)
	for place == nil && cause.Reason == access.Full {
		d.dropOldestRefusal()
		place = d.refusals.add(pending)
	}
	if place == nil {
		d.drop(pending)
		record()
		return
	}
	d.inside.Go(func() {
		defer close(pending.done)
		defer cancel()
		defer d.refusals.remove(place)
		respond(ctx)
		record()
	})
}

// dropOldestRefusal resets the oldest refused connection, and reports whether there was one. It waits briefly for that
// connection's goroutine to end, so that the accept loop cannot outrun the responses.
func (d *Door) dropOldestRefusal() bool {
	oldest := d.refusals.takeOldest()
	if oldest == nil {
		return false
	}
	d.drop(oldest)
	select {
	case <-oldest.done:
	case <-time.After(acceptPause):
	}
	return true
}

// drop resets a connection, so that the kernel keeps no state for it either.
func (d *Door) drop(p *pendingRefusal) {
	d.count(func(s *Stats) *uint64 { return &s.Untold })
	if tcp, ok := p.conn.(*net.TCPConn); ok {
		tcp.SetLinger(0)
	}
	p.conn.Close()
	p.cancel()
}

// dismiss responds to a connection that got no slot. A health check gets its usual answer, and a client gets an error in its
// protocol. conn is raw itself, or its wrapper after a PROXY header has been read.
func (d *Door) dismiss(ctx context.Context, raw, conn net.Conn, visit *Visit, why limit.Refusal) {
	d.refuse(ctx, raw, visit, d.limitCause(why), func(ctx context.Context) {
		speaks, conn, _ := d.detectWithin(ctx, conn, visit, refusalTimeout)
		bye := refused(why)
		if why == limit.Full && d.cfg.RoomElsewhere() {
			bye = later(wirepb.Code_SERVER_FULL, "try another gateway", retryElsewhere)
		}
		if speaks == isHTTP {
			d.dismissHTTP(conn, visit, bye)
		} else {
			sendBye(conn, speaks, bye)
		}
	})
}

// dismissHTTP answers a health check, or else sends the Bye so that a page on an allowed origin can read it.
func (d *Door) dismissHTTP(conn net.Conn, visit *Visit, bye *wirepb.Bye) {
	var start bytes.Buffer
	conn.SetDeadline(time.Now().Add(refusalTimeout))
	if !visit.AnswerCheck(conn, &start) {
		d.sendHTTPBye(conn, io.MultiReader(&start, conn), bye)
	}
}

// retryElsewhere is the shortest wait for a refused client whose next attempt may reach a gateway with room, as on a shared port.
const retryElsewhere = 50 * time.Millisecond
