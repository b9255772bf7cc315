package session

import (
	"context"
	"time"

	"teahouse/gateway/engine"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// maxUnverified limits the logins that wait for a worker; a session has at most one. Further ones get BUSY.
const maxUnverified = 1 << 14

// verification is an admitted login whose token has not been checked yet.
type verification struct {
	s     *session
	call  *wirepb.Call
	scope wirepb.Scope
	req   *linkpb.Request
}

// verifySoon checks the token on a worker, because a signature check would delay every other connection of the caller's loop.
func (h *Hub) verifySoon(v verification, now time.Time) {
	if h.unverified == nil {
		v.run(now)
		return
	}
	select {
	case h.unverified <- v:
	default:
		v.reject(refuse(wirepb.Code_BUSY, "too many logins are waiting: try again"), now)
	}
}

// verify runs one of the Config.VerifyWorkers goroutines, until ctx ends.
func (h *Hub) verify(ctx context.Context) {
	for {
		select {
		case v := <-h.unverified:
			if v.s.isClosing() {
				v.reject(refuse(wirepb.Code_NOT_SENT, "the connection is closed"), h.cfg.Now())
			} else {
				v.run(h.cfg.Now())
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
			s.from.Resumed(refusal == nil)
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
	s.hub.up.Call(v.req, v.scope, func(r *linkpb.Response) { s.answered(c, 0, r) })
}

func (v verification) reject(refusal *linkpb.Response, now time.Time) {
	s := v.s
	s.hub.stats.refused.Add(1)
	s.mu.Lock()
	defer s.unlock()
	s.calls--
	s.loginRefusedLocked(now)
	s.replyLocked(v.call.Id, refusal, now)
	if s.leaves && !s.busyLocked() {
		s.line.(engine.Conn).Turn()
	}
}
