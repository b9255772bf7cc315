package upstream

import (
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// traced starts a trace if the call is sampled, and returns a done that ends the span once the answer is queued for the client.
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

// attempt identifies one transmission of a call.
type attempt struct {
	conn *link.Conn
	id   uint64
}

// trace sends a traced call. Each attempt gets its own span, so the trace shows which nodes failed and which one answered.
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
	req.Trace = from // restore the parent span for the next attempt
	if err != nil {
		span.End("NOT_SENT")
		return id, err
	}
	c.u.attempts[attempt{c.Conn, id}] = span
	return id, nil
}

// Forget abandons the request and ends the attempt's span.
func (c locked) Forget(id uint64) bool {
	if which := (attempt{c.Conn, id}); c.u.attempts[which] != nil {
		c.u.attempts[which].Text("error", "abandoned: the leader changed or the call timed out").End("")
		delete(c.u.attempts, which)
	}
	return c.Conn.Forget(id)
}
