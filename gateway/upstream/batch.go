package upstream

import (
	"sync"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// All event loops and links contend for Upstream.mu. So it is taken once for all calls of a loop iteration, and once for all
// answers that a link has read in a row.

// inbox holds, in order, the calls that the Dispatcher has not seen yet: at most those of one iteration of each loop.
type inbox struct {
	mu      sync.Mutex // taken after Upstream.mu, and held for a few instructions
	holders int
	calls   []heldCall
	links   heldLinks  // those that have got signals
	spare   []heldCall // guarded by Upstream.mu
}

type heldCall struct {
	req   *linkpb.Request
	scope wirepb.Scope
	done  func(*linkpb.Response)
}

// add queues a call, and reports whether a pending Flush will dispatch it.
func (in *inbox) add(c heldCall) bool {
	in.mu.Lock()
	defer in.mu.Unlock()
	in.calls = append(in.calls, c)
	return in.holders > 0
}

// holdLink makes a pending Flush, if there is one, write what is sent on a link until then.
func (in *inbox) holdLink(conn *link.Conn) {
	in.mu.Lock()
	defer in.mu.Unlock()
	if in.holders > 0 {
		in.links.hold(conn)
	}
}

// Hold starts a batch of calls. The caller must call Flush without blocking in between. Several goroutines may hold at once.
func (u *Upstream) Hold() {
	u.inbox.mu.Lock()
	defer u.inbox.mu.Unlock()
	u.inbox.holders++
}

// Flush ends a Hold and sends all held calls, including those of other goroutines.
func (u *Upstream) Flush() {
	u.inbox.mu.Lock()
	u.inbox.holders--
	some := len(u.inbox.calls) > 0
	links := u.inbox.links
	u.inbox.links = heldLinks{}
	u.inbox.mu.Unlock()
	if some {
		u.dispatch()
	}
	links.flush()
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

// heldLinks are the links that got requests while Upstream.mu was held. Any further ones are left to their own writers.
type heldLinks [4]*link.Conn

func (h *heldLinks) hold(conn *link.Conn) {
	for i := range h {
		if h[i] == nil {
			h[i] = conn
			conn.Hold()
		}
		if h[i] == conn {
			return
		}
	}
}

func (h *heldLinks) flush() {
	for _, conn := range h {
		if conn != nil {
			conn.Flush()
		}
	}
}

type heldAnswer struct {
	response *linkpb.Response
	done     func(*linkpb.Response, error)
}

// answersOf returns a link's answers that the Dispatcher has not seen yet. Only the link's reader may use them.
func (u *Upstream) answersOf(conn *link.Conn) *[]heldAnswer {
	held, _ := u.answers.Load(conn)
	return held.(*[]heldAnswer)
}

// deliver passes a link's held answers to the Dispatcher. Call it before handling any later message of that link, to keep the order.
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
