package upstream

import (
	"sync"

	"teahouse/pkg/link"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// All loops and all links meet at Upstream.mu. So it is taken once for the calls of a loop's turn, and once for the answers that a
// link has read in a row.

// inbox has the calls that the Dispatcher has not seen yet, in their order. They are no more than one turn of each loop reads.
type inbox struct {
	mu      sync.Mutex // taken after Upstream.mu, and held for a few instructions
	holders int
	calls   []heldCall
	spare   []heldCall // guarded by Upstream.mu
}

type heldCall struct {
	req   *linkpb.Request
	scope wirepb.Scope
	done  func(*linkpb.Response)
}

// add reports whether a Flush will come for the call.
func (in *inbox) add(c heldCall) bool {
	in.mu.Lock()
	defer in.mu.Unlock()
	in.calls = append(in.calls, c)
	return in.holders > 0
}

// Hold means that several calls may come now, and that Flush follows without any wait between. Several may hold at once.
func (u *Upstream) Hold() {
	u.inbox.mu.Lock()
	defer u.inbox.mu.Unlock()
	u.inbox.holders++
}

// Flush sends all calls that were held, also those of others.
func (u *Upstream) Flush() {
	u.inbox.mu.Lock()
	u.inbox.holders--
	some := len(u.inbox.calls) > 0
	u.inbox.mu.Unlock()
	if some {
		u.dispatch()
	}
}

func (u *Upstream) dispatch() {
	u.lock()
	defer u.unlock()
	in := &u.inbox
	in.mu.Lock()
	in.calls, in.spare = in.spare[:0], in.calls
	in.mu.Unlock()
	for _, c := range in.spare {
		u.dispatcher.Call(u.dispatcher.now, c.req, c.scope, c.done)
	}
	clear(in.spare)
}

type heldAnswer struct {
	response *linkpb.Response
	done     func(*linkpb.Response, error)
}

// answersOf returns those of a link that the Dispatcher has not seen yet. They belong to the link's reader.
func (u *Upstream) answersOf(conn *link.Conn) *[]heldAnswer {
	held, _ := u.answers.Load(conn)
	return held.(*[]heldAnswer)
}

// deliver passes a link's answers on. It comes before whatever else the link has read behind them.
func (u *Upstream) deliver(conn *link.Conn) {
	held := u.answersOf(conn)
	if len(*held) == 0 {
		return
	}
	u.lock()
	defer u.unlock()
	for _, a := range *held {
		a.done(a.response, nil)
	}
	clear(*held)
	*held = (*held)[:0]
}
