package ingress

import (
	"cmp"
	"errors"
	"sync/atomic"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// request passes a request to its handler, or refuses it.
func (in *Ingress) request(c *link.Conn, req *linkpb.Request) {
	in.counts.requests.Add(1)
	handler, refusal := in.route(c.Peer(), req)
	answer := &answer{in: in, c: c, req: req}
	if handler == nil {
		in.counts.refused.Add(1)
		answer.send(refusal)
		return
	}
	if in.cfg.Guard != nil && c.Peer().Role == peer.RoleGateway && outsideSession(req) {
		handler = in.cfg.Guard(handler)
	}
	if c.Peer().Role == peer.RoleAdmin {
		req.Asker = cmp.Or(req.Asker, c.Peer().Addr)
	}
	from := c.Peer().Name
	if req.Method == link.MethodFollow { // each gateway process has its own players
		from = process(c.Peer())
	}
	if req.Trace != "" {
		in.traced(req, answer, func(reply func(*linkpb.Response)) { handler(from, req, reply) })
		return
	}
	handler(from, req, answer.send)
}

// outsideSession reports whether a gateway's request is not backed by an open session, or is a token renewal, which outlasts one.
func outsideSession(req *linkpb.Request) bool {
	return req.Epoch == 0 || req.Method == link.MethodRenew
}

// traced handles a request within a tracing span, which lasts until the reply is on the link.
func (in *Ingress) traced(req *linkpb.Request, answer *answer, handle func(reply func(*linkpb.Response))) {
	span := in.cfg.Tracer.Serve(req.Trace, req.Method)
	if span == nil {
		handle(answer.send)
		return
	}
	req.Trace = span.Context()
	handle(func(r *linkpb.Response) {
		answer.send(r)
		span.End(r.Code.String())
	})
}

// route returns the handler of a request, or else nil and the refusal to send.
func (in *Ingress) route(from peer.Peer, req *linkpb.Request) (Handler, *linkpb.Response) {
	if m, ok := link.LookupMethod(req.Method); ok {
		return in.routeCluster(from, m, req)
	}
	method, known := in.cfg.Methods.Lookup(req.Method)
	if !known {
		return refuse(wirepb.Code_UNKNOWN_METHOD, "")
	}
	if from.Role != peer.RoleGateway {
		return refuse(wirepb.Code_UNKNOWN_METHOD, "only a gateway may call it")
	}
	if req.Player == 0 && !method.Login && !method.HTTP.Anybody {
		return refuse(wirepb.Code_NOT_LOGGED_IN, "")
	}
	if req.Epoch == 0 && !method.Login {
		// The request has only a token and no session that a revocation would close, so check for a revocation here.
		if method.HTTP == (wire.Route{}) {
			return refuse(wirepb.Code_NOT_LOGGED_IN, "this method requires a session")
		}
		if req.Family != nil && in.cfg.GoesOn != nil {
			switch in.cfg.GoesOn(req.Player, req.Family.Number) {
			case wirepb.Code_LOGGED_OUT:
				return refuse(wirepb.Code_LOGGED_OUT, "this login has been revoked: log in again")
			case wirepb.Code_UNAVAILABLE:
				return refuse(wirepb.Code_BUSY, "this node has just started")
			}
		}
	}
	switch method.Scope {
	case wirepb.Scope_TABLE:
		return in.shard(game.TableID(req.Table).Shard())
	case wirepb.Scope_CLUSTER:
		return in.group(game.Coordinator)
	}
	if service := in.atHomes[method.Name]; service != nil {
		return service, nil
	}
	return in.service(method.Name)
}

// routeCluster is route for the cluster's internal methods, which players cannot call.
func (in *Ingress) routeCluster(from peer.Peer, m link.Method, req *linkpb.Request) (Handler, *linkpb.Response) {
	switch {
	case m.Caller != from.Role:
		return refuse(wirepb.Code_UNKNOWN_METHOD, "only a "+m.Caller+" may call it")
	case m.Target == link.ToCoordinator:
		return in.group(game.Coordinator)
	case m.Target == link.ToGroup:
		return in.group(game.GroupID(req.Group))
	case m.Target == link.ToShard && req.Table == 0:
		return in.shard(game.GroupID(req.Group))
	case m.Target == link.ToShard:
		return in.shard(game.TableID(req.Table).Shard())
	}
	return in.service(m.Name)
}

func (in *Ingress) service(method string) (Handler, *linkpb.Response) {
	if service := in.cfg.Services[method]; service != nil {
		return service, nil
	}
	return refuse(wirepb.Code_UNKNOWN_METHOD, "no such service on this node")
}

// shard returns the handler of a shard's group. Unlike group, it refuses the coordinator's id.
func (in *Ingress) shard(id game.GroupID) (Handler, *linkpb.Response) {
	if id == game.Coordinator {
		return refuse(wirepb.Code_BAD_REQUEST, "no table")
	}
	return in.group(id)
}

func (in *Ingress) group(id game.GroupID) (Handler, *linkpb.Response) {
	if g := (*in.groups.Load())[id]; g != nil {
		return g.Request, nil
	}
	return refuse(wirepb.Code_NOT_LEADER, "no such group on this node")
}

func refuse(code wirepb.Code, detail string) (Handler, *linkpb.Response) {
	return nil, &linkpb.Response{Code: code, Detail: detail}
}

// sessionClosed passes a gateway's hint to the table's group, if that runs on this node.
func (in *Ingress) sessionClosed(c *link.Conn, m *linkpb.SessionClosed) {
	if c.Peer().Role != peer.RoleGateway {
		return
	}
	in.counts.sessionsClosed.Add(1)
	shard := game.TableID(m.Table).Shard()
	if g := (*in.groups.Load())[shard]; g != nil && shard != game.Coordinator {
		g.SessionClosed(c.Peer().Name, m)
	}
}

// answer sends at most one response to a request, on the link that it arrived on.
type answer struct {
	in   *Ingress
	c    *link.Conn
	req  *linkpb.Request
	used atomic.Bool
}

// fault logs a bug, with the fields that identify the request.
func (a *answer) fault(what string, more ...any) {
	a.in.log.Error("ingress: "+what, append([]any{
		"peer", a.c.Peer().Name, "request", a.req.Id, "method", a.req.Method, "session", a.req.Session, "player", a.req.Player, "table", game.TableID(a.req.Table).String(),
	}, more...)...)
}

func (a *answer) send(m *linkpb.Response) {
	if a.used.Swap(true) {
		a.in.counts.answeredTwice.Add(1)
		a.fault("a request was answered twice", "code", m.Code.String())
		return
	}
	err := a.c.Respond(a.req.Id, m)
	if errors.Is(err, link.ErrTooLong) {
		// Breaking the link would not help: the call would come again and break the next one.
		a.fault("a reply exceeds the link's frame limit", "error", err)
		err = a.c.Respond(a.req.Id, &linkpb.Response{Code: wirepb.Code_INTERNAL, Detail: "the reply is too long"})
	}
	a.in.sent(a.c, err)
}
