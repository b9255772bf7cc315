package edge

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"net/http"
	"runtime"
	"slices"
	"strings"

	"teahouse/gateway/conn/engine"
	"teahouse/gateway/conn/websocket"
	"teahouse/gateway/dashboard"
	"teahouse/gateway/fleet"
	"teahouse/gateway/front"
	"teahouse/gateway/front/acmeshare"
	"teahouse/gateway/front/cors"
	"teahouse/gateway/front/httpapi"
	"teahouse/gateway/session"
	"teahouse/gateway/session/admission"
	"teahouse/gateway/upstream"
	"teahouse/gateway/web"
	"teahouse/pkg/admin"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/passage"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/process"
	"teahouse/pkg/process/logging"
	"teahouse/pkg/process/status"
	"teahouse/pkg/process/tracing"
)

// assembly is a gateway while New builds it. Its methods are the steps of New, in their order.
type assembly struct {
	*Edge
	webClient http.Handler
	verifier  fleet.Verifier

	// Sessions call the upstream and the upstream pushes to sessions, so one side must be wired late. Neither runs before
	// both exist.
	late  *lateUpstream
	gated gatedUpstream

	closers []func() // in the order of opening
}

// abandon closes what the steps have opened, after one has failed.
func (a *assembly) abandon() {
	for _, closer := range slices.Backward(a.closers) {
		closer()
	}
}

func (a *assembly) loadWebClient(context.Context) (err error) {
	if a.cfg.Web == "" {
		a.webClient = web.Handler()
		return nil
	}
	a.webClient, err = web.Dir(a.cfg.Web)
	if err != nil {
		return fmt.Errorf("edge: --web: %w", err)
	}
	return nil
}

func (a *assembly) openAccessLog(context.Context) error {
	if err := a.openRecorder(); err != nil {
		return err
	}
	a.closers = append(a.closers, func() { a.access.Close() })
	return nil
}

// bindClientPort takes the previous process's listener, or else the supplied one, or else opens one.
func (a *assembly) bindClientPort(ctx context.Context) (err error) {
	cfg := &a.cfg
	inherited := cfg.Before.Listener(forClients, cfg.Listen)
	a.ln, a.asksFor = inherited.Listener, inherited.Asked
	if a.ln == nil {
		a.ln = cfg.Listener
	}
	if a.ln == nil {
		a.asksFor = cfg.Listen
		a.ln, err = listen(ctx, cfg.Listen, cfg.ReusePort)
		if err != nil {
			return fmt.Errorf("edge: %w", err)
		}
	}
	a.closers = append(a.closers, func() { a.ln.Close() })
	err = boundUnread(a.ln, cfg.Limits.Idle)
	if err == nil && cfg.TLS != nil {
		err = cfg.TLS.Reached(a.ln.Addr())
	}
	if err != nil {
		return fmt.Errorf("edge: %w", err)
	}
	return nil
}

func (a *assembly) bindStatusPort(ctx context.Context) (err error) {
	cfg := a.cfg.Status
	cfg.Logger = a.cfg.Logger
	cfg.Listener = a.cfg.Before.Listener(forStatus, cfg.Listen).Listener
	a.page, err = status.Open(ctx, cfg)
	if err != nil {
		return fmt.Errorf("edge: %w", err)
	}
	if a.page != nil {
		a.closers = append(a.closers, func() { a.page.Close() })
	}
	return nil
}

func (a *assembly) makeSessions(context.Context) (err error) {
	e, cfg := a.Edge, &a.cfg
	a.late = &lateUpstream{}
	e.gate = admission.New(a.late)
	a.gated = gatedUpstream{a.late, e.gate}
	e.loop, err = loops(cfg.Engine)
	if err != nil {
		return err
	}
	name := e.name // a hot-restart successor adds a suffix, because clients that get GoingAway look for a gateway with another name
	if cfg.Before != nil {
		name = fmt.Sprintf("%s/%x", e.name, cfg.Transport.Run())
	}
	cluster := cfg.Transport.Self().Cluster
	a.verifier = fleet.Verifier{Own: cfg.Verifier.For(cluster), Cluster: cluster, Others: &e.others}
	e.hub, err = session.NewHub(session.Config{
		Gateway: name, Verifier: a.verifier, Keys: cfg.Verifier.IDs, Limits: cfg.Limits,
		Calls: cfg.Calls, Frames: cfg.Frames, MaxOutbound: cfg.MaxOutbound, Loops: e.loop, Framer: websocket.Restore, Nodes: a.late, Logger: cfg.Logger,
		VerifyWorkers: max(1, runtime.GOMAXPROCS(0)/2), Drained: e.drained, Availability: &e.state, Signals: cfg.Signals, Leaders: a.late,
	}, a.gated)
	return err
}

func (a *assembly) makeHTTPAPI(context.Context) (err error) {
	e, cfg := a.Edge, &a.cfg
	cfg.Origins, err = cors.Parse(cfg.Origins)
	if err != nil {
		return err
	}
	build, _, _ := strings.Cut(process.Version(), "\n")
	e.api, err = httpapi.New(httpapi.Config{
		Upstream: a.gated, Logins: e.hub, Verifier: a.verifier, Origins: cfg.Origins,
		Proxies: cfg.TrustedProxies, ForwardedHeader: cfg.ForwardedHeader, TLSOnly: cfg.TLSOnly, IdleTimeout: cfg.HTTPIdleTimeout,
		Socket:  func(c net.Conn, from httpapi.Visitor, via session.Via) { e.serveClient(c, from, via) },
		Objects: passage.New(cfg.Transport, e.linkedAddresses),
		Page:    e.pages(a.webClient), Missing: e.missing, Drained: e.drained, Version: build, Logger: cfg.Logger,
	})
	return err
}

func (a *assembly) makeFrontDoor(context.Context) error {
	e, cfg := a.Edge, &a.cfg
	room, err := front.Descriptors(cfg.MaxConns)
	if err != nil {
		return err
	}
	e.most = room.Most()
	cfg.Logger.Info("connection limit", "clients", room.Clients, "open files", room.Descriptors)
	var secured *tls.Config
	if cfg.TLS != nil {
		secured = cfg.TLS.TLS()
	}
	var pace func()
	if e.loop != nil {
		pace = e.loop.Pace
	}
	e.door, err = front.New(front.Config{
		Listener: e.ln, MaxConns: room.Clients, Access: e.access, Pace: pace,
		Serve: func(c net.Conn, from *front.Visit) { e.serveClient(c, from, session.Via{}) },
		HTTP:  func(c net.Conn, from *front.Visit) { e.api.Serve(c, from) },
		TLS:   secured, TLSOnly: cfg.TLSOnly, Authority: cfg.TLS.Answer, Proxies: cfg.Proxies, HTTPProxies: cfg.TrustedProxies, Handshake: cfg.Limits.Handshake,
		Availability: e.conditions, RoomElsewhere: func() bool { return e.others.Room() > 0 },
		Origins: cfg.Origins, Limits: cfg.Addresses, Trust: cfg.Trust, Memory: cfg.MaxUnread, Logger: cfg.Logger,
	})
	return err
}

// makeUpstream makes the links to the nodes, and the parts that depend on them.
func (a *assembly) makeUpstream(context.Context) (err error) {
	e, cfg := a.Edge, &a.cfg
	traces := cfg.Traces
	traces.Role, traces.Name, traces.Logger = peer.RoleGateway, e.name, cfg.Logger
	e.tracer, err = tracing.Open(traces)
	if err != nil {
		return fmt.Errorf("edge: --traces: %w", err)
	}
	nodes := upstream.Config{
		Link:     link.Config{Transport: cfg.Transport, FlushWindow: cfg.FlushWindow},
		Registry: cfg.Registry, MaxParked: cfg.MaxParked, Timeout: cfg.CallTimeout, Tracer: e.tracer, Request: e.answerNode, Logger: cfg.Logger,
		Signals: e.hub,
	}
	if e.loop != nil {
		nodes.Filled, nodes.Drained = e.loop.Hold, e.loop.Flush
	}
	e.sink = newSink(e.hub)
	e.up, err = upstream.New(nodes, e.sink)
	if err != nil {
		return err
	}
	a.late.Upstream = e.up
	e.drain, e.monitor = e.newDrain(), e.newMonitor()
	e.rebalance = e.newRebalance()
	if cfg.TLS != nil {
		cfg.TLS.Share(acmeshare.New(e.up, cfg.Logger))
	}
	if e.loop != nil {
		e.loop.Around(e.up.Hold, e.up.Flush)
	}
	return nil
}

// openAdminAPI opens the admin API and its dashboard, if they are on.
func (a *assembly) openAdminAPI(ctx context.Context) (err error) {
	e, cfg := a.Edge, &a.cfg
	if cfg.Admin.Listen == "" {
		return nil
	}
	e.links = &operator.Links{Transport: cfg.Admin.Transport, Addresses: e.up.Addresses, More: e.report, Name: e.name, Own: e.ownHealth, Log: logging.Of(cfg.Logger).Vary}
	e.board = dashboard.New(dashboard.Config{
		Gateway: e.name, Own: e.own, Nodes: e.up, Audit: e.links.Audit, Note: e.note(e.links), Settings: e.settings, Play: cfg.Admin.Play, Demo: cfg.Admin.Demo,
	})
	e.ops, err = admin.New(ctx, admin.Config{
		Listen: cfg.Admin.Listen, Listener: cfg.Before.Listener(forOperators, cfg.Admin.Listen).Listener, TokenFile: cfg.Admin.TokenFile, Names: cfg.Admin.Names,
		Restart: e.auditedRestart(e.links), Cluster: e.links, Also: e.board.Routes, Page: web.Dashboard(), Logger: cfg.Logger,
	})
	return err
}

// loops returns the event loops for an engine kind, or nil if each client gets a goroutine.
func loops(kind string) (*engine.Loops, error) {
	if kind == EngineStd {
		return nil, nil
	}
	l, err := engine.New(0)
	if errors.Is(err, errors.ErrUnsupported) && kind == "" {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("edge: engine %s: %w", EngineEpoll, err)
	}
	return l, nil
}
