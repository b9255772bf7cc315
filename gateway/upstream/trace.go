package upstream

import (
	"teahouse/pkg/game"
	"teahouse/pkg/link"
	"teahouse/pkg/link/linkpb"
)

// traced begins the trace of a call, if it is one of those that are traced: from here until its answer is on its way to the client.
func (u *Upstream) traced(req *linkpb.Request, done func(*linkpb.Response)) func(*linkpb.Response) {
	span := u.cfg.Tracer.Begin(req.Method)
	if span == nil {
		return done
	}
	span.Number("teahouse.player", req.Player).Number("teahouse.session", req.Session)
	if req.Table != 0 {
		span.Text("teahouse.table", game.TableID(req.Table).String())
	}
	req.Trace = span.Context()
	return func(r *linkpb.Response) {
		done(r)
		span.End(r.Code.String())
	}
}

// attempt is one time that a call was sent.
type attempt struct {
	conn *link.Conn
	id   uint64
}

// trace sends a traced call. Each attempt is a step of its own, so one sees which node did not answer, and who did.
func (c locked) trace(req *linkpb.Request, done func(*linkpb.Response, error)) (id uint64, err error) {
	from := req.Trace
	span := c.u.cfg.Tracer.Ask(from, "send to "+c.Peer().Name)
	if span != nil {
		req.Trace = span.Context()
	}
	id, err = c.send(req, func(r *linkpb.Response, err error) {
		delete(c.u.attempts, attempt{c.Conn, id})
		if err != nil {
			span.Text("error", err.Error())
		}
		span.End(r.GetCode().String())
		done(r, err)
	})
	req.Trace = from // for the next attempt
	if err != nil {
		span.End("NOT_SENT")
		return id, err
	}
	c.u.attempts[attempt{c.Conn, id}] = span
	return id, nil
}

// Forget ends the attempt's step too.
func (c locked) Forget(id uint64) bool {
	if which := (attempt{c.Conn, id}); c.u.attempts[which] != nil {
		c.u.attempts[which].Text("error", "abandoned: the leader changed or the call timed out").End("")
		delete(c.u.attempts, which)
	}
	return c.Conn.Forget(id)
}
