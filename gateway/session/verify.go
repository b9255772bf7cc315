package session

import (
	"container/list"
	"context"
	"sync"
	"time"

	"teahouse/gateway/conn/engine"
	"teahouse/pkg/base/latency"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

const (
	// maxUnverified limits the logins that wait for a worker; a session has at most one. Further ones get BUSY.
	maxUnverified = 1 << 14
	// newestFirstAfter is the wait beyond which the newest login is verified first. Clients abandon a login after 20 s, and it may still
	// have to wait for admission. In strict order, a long queue would serve only clients that are about to leave.
	newestFirstAfter = 5 * time.Second
)

// verification is an admitted login whose token has not been checked yet.
type verification struct {
	s     *session
	call  *wirepb.Call
	scope wirepb.Scope
	req   *linkpb.Request
}

// queuedLogin is a verification with the time at which it began to wait.
type queuedLogin struct {
	verification
	since time.Time
}

// loginQueue holds the logins that wait for a token check.
type loginQueue struct {
	ready  chan struct{} // has an element for each login that no worker has claimed; nil = Config.VerifyWorkers is 0
	waited latency.Histogram

	mu      sync.Mutex // taken before a session's lock
	waiting list.List  // of queuedLogin, oldest first
}

// add appends a login, and reports false if the queue is full.
func (q *loginQueue) add(v queuedLogin) bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	select {
	case q.ready <- struct{}{}:
		q.waiting.PushBack(v)
		return true
	default:
		return false
	}
}

// take removes the next login. The caller has received from ready.
func (q *loginQueue) take(now time.Time) verification {
	q.mu.Lock()
	defer q.mu.Unlock()
	next := q.waiting.Front()
	if oldest := next.Value.(queuedLogin); now.Sub(oldest.since) > newestFirstAfter && !oldest.s.isClosing() {
		next = q.waiting.Back()
	}
	v := q.waiting.Remove(next).(queuedLogin)
	q.waited.Observe(now.Sub(v.since))
	return v.verification
}

// verifySoon checks the token on a worker, because a signature check would delay every other connection of the caller's loop.
func (h *Hub) verifySoon(v verification, now time.Time) {
	switch {
	case h.unverified.ready == nil:
		v.run(now)
	case !h.unverified.add(queuedLogin{v, now}):
		v.reject(refuse(wirepb.Code_BUSY, "too many logins are waiting: try again"), now)
	}
}

// verify runs one of the Config.VerifyWorkers goroutines, until ctx ends.
func (h *Hub) verify(ctx context.Context) {
	for {
		select {
		case <-h.unverified.ready:
			now := h.cfg.Now()
			if v := h.unverified.take(now); v.s.isClosing() {
				v.reject(refuse(wirepb.Code_NOT_SENT, "the connection is closed"), now)
			} else {
				v.run(now)
			}
		case <-ctx.Done():
			return
		}
	}
}

// run checks the token and passes the login on to the nodes.
func (v verification) run(now time.Time) {
	s := v.s
	var refusal *linkpb.Response
	if byToken(v.call.Method) {
		refusal = s.resume(v.req, now)
		s.mu.Lock()
		if !s.out.closing { // a closing session may already have called Visitor.Leave
			s.visitor.Resumed(refusal == nil)
		}
		s.mu.Unlock()
	} else {
		refusal = s.register(v.req, now)
	}
	if refusal != nil {
		v.reject(refusal, now)
		return
	}
	s.hub.stats.calls.Add(1)
	c := v.call
	s.hub.up.Call(v.req, v.scope, func(r *linkpb.Response) { s.finishCall(c, 0, r) })
}

func (v verification) reject(refusal *linkpb.Response, now time.Time) {
	s := v.s
	s.hub.stats.refused.Add(1)
	s.mu.Lock()
	defer s.unlock()
	s.calls--
	s.loginRefusedLocked(refusal.Code, now)
	s.replyLocked(v.call.Id, refusal, now)
	if s.leaves && !s.busyLocked() {
		s.line.(engine.Conn).Turn()
	}
}
