// Package edge assembles a gateway process: the listener for clients, the sessions, the links to
// the nodes.
//
//	cfg := edge.Config{Registry: reg, Transport: transport, Verifier: verifier}
//	err := edge.Run(ctx, cfg) // until ctx ends
//
// A gateway keeps no game state, so a client may reconnect through any other. Only gateway/main.go and deploy import this
// package.
package edge

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"maps"
	"net"
	"net/http"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"teahouse/gateway/certs"
	"teahouse/gateway/dashboard"
	"teahouse/gateway/engine"
	"teahouse/gateway/front"
	"teahouse/gateway/httpapi"
	"teahouse/gateway/internal/access"
	"teahouse/gateway/internal/acmeshare"
	"teahouse/gateway/internal/admission"
	"teahouse/gateway/internal/availability"
	"teahouse/gateway/internal/fleet"
	"teahouse/gateway/internal/load"
	"teahouse/gateway/session"
	"teahouse/gateway/upstream"
	"teahouse/gateway/web"
	"teahouse/gateway/websocket"
	"teahouse/pkg/admin"
	"teahouse/pkg/bundle"
	"teahouse/pkg/health"
	"teahouse/pkg/link"
	"teahouse/pkg/logging"
	"teahouse/pkg/operator"
	"teahouse/pkg/passage"
	"teahouse/pkg/peer"
	"teahouse/pkg/process"
	"teahouse/pkg/status"
	"teahouse/pkg/tracing"
	"teahouse/registry/signed"
)

// Edge is one gateway. Make it with New; Run it once.
type Edge struct {
	cfg       Config
	name      string // the gateway's name in its cluster certificate
	hub       *session.Hub
	sink      *sink
	loop      *engine.Loops // nil = each client has a goroutine
	api       *httpapi.Server
	door      *front.Door
	gate      *admission.Gate
	drain     *load.Drain
	rebalance *load.Rebalance
	up        *upstream.Upstream
	tracer    *tracing.Tracer // nil = off
	ln        net.Listener
	// asksFor is the configured address for which ln was opened; empty = the listener was supplied from outside.
	asksFor string
	page    *status.Page     // the status endpoint; nil = off
	ops     *admin.Server    // the admin API; nil = off
	board   *dashboard.Board // the dashboard, which ops serves
	links   *operator.Links  // the admin API's links to the nodes

	most   int                 // hard limit on connections, including those inherited in a hot restart
	asked  chan chan<- outcome // restart requests from the admin API
	ending chan struct{}       // closed when the gateway stops accepting clients

	access    *access.Recorder
	successor *successor // the new process after a hot restart; nil = none; owned by Run

	readiness readiness
	state     availability.Tracker // see conditions
	others    fleet.View
	monitor   *health.Monitor
	stopped   atomic.Bool // a graceful shutdown has begun
}

// Stats counts what a gateway does.
type Stats struct {
	Door    front.Stats
	Loops   engine.Stats // all zero = each client has a goroutine
	HTTP    httpapi.Stats
	Clients session.Stats
	Nodes   upstream.Stats

	Admission admission.Stats
	Access    access.Stats
}

// Status is what a gateway reports at /status. It holds no player data.
type Status struct {
	Gateway string         `json:"gateway"`
	Process status.Process `json:"process" metric:"-"`
	Page    status.Stats   `json:"page"`            // requests to the status endpoint
	Admin   *status.Stats  `json:"admin,omitempty"` // requests to the admin API
	Stats
	// Registry has the registry's health and counts its ignored entries.
	Registry signed.Stats   `json:"registry"`
	Traces   *tracing.Stats `json:"traces,omitempty"`
	Peers    []link.Contact `json:"peers"`          // the nodes that links are kept to
	TLS      *certs.Status  `json:"tls,omitempty"`  // the certificates that clients see
	Insecure bool           `json:"insecure_peers"` // peers are not authenticated (--insecure-peers)

	Upstream []upstream.NodeStats `json:"upstream"`
	Drained  bool                 `json:"drained" help:"1 while the gateway refuses new clients because an operator has drained it."`

	PublicCertificateUntil    time.Time `json:"public_certificate_until,omitzero" help:"When the first of the gateway's TLS certificates for clients expires, in Unix seconds."`
	PublicCertificatesMissing int       `json:"public_certificates_missing" help:"Domains of the gateway for which it has no TLS certificate."`
	CertificateUntil          time.Time `json:"certificate_until,omitzero"` // when its cluster certificate expires

	health.Status
}

// Run calls New and then Edge.Run.
func Run(ctx context.Context, cfg Config) error {
	e, err := New(ctx, cfg)
	if err != nil {
		cfg.Before.Failed(err)
		return err
	}
	return e.Run(ctx)
}

// New binds the address. Clients that connect before Run wait in the listener's backlog.
func New(ctx context.Context, cfg Config) (_ *Edge, err error) {
	cfg, err = cfg.withDefaults()
	if err != nil {
		return nil, err
	}
	page := web.Handler()
	if cfg.Web != "" {
		if page, err = web.Dir(cfg.Web); err != nil {
			return nil, fmt.Errorf("edge: --web: %w", err)
		}
	}
	e := &Edge{cfg: cfg, name: cfg.Transport.Self().Name, asked: make(chan chan<- outcome), ending: make(chan struct{})}
	if cfg.Before != nil {
		cfg.Transport.Succeed(cfg.Before.Run)
		defer cfg.Before.Close()
	}
	if err = e.openRecorder(); err != nil {
		return nil, err
	}
	defer func() {
		if err != nil {
			e.access.Close()
		}
	}()
	inherited := cfg.Before.Listener(forClients, cfg.Listen)
	if e.ln, e.asksFor = inherited.Listener, inherited.Asked; e.ln == nil {
		e.ln = cfg.Listener
	}
	if e.ln == nil {
		e.asksFor = cfg.Listen
		if e.ln, err = listen(ctx, cfg.Listen, cfg.ReusePort); err != nil {
			return nil, fmt.Errorf("edge: %w", err)
		}
	}
	defer func() {
		if err != nil {
			e.ln.Close()
			if e.page != nil {
				e.page.Close()
			}
		}
	}()
	if err = boundUnread(e.ln, cfg.Limits.Idle); err != nil {
		return nil, fmt.Errorf("edge: %w", err)
	}
	if cfg.TLS != nil {
		if err = cfg.TLS.Reached(e.ln.Addr()); err != nil {
			return nil, fmt.Errorf("edge: %w", err)
		}
	}
	cfg.Status.Logger = cfg.Logger
	cfg.Status.Listener = cfg.Before.Listener(forStatus, cfg.Status.Listen).Listener
	if e.page, err = status.Open(ctx, cfg.Status); err != nil {
		return nil, fmt.Errorf("edge: %w", err)
	}
	// Sessions call the upstream and the upstream pushes to sessions, so one side must be wired late. Neither runs before
	// both exist.
	late := &lateUpstream{}
	e.gate = admission.New(late)
	gated := gatedUpstream{late, e.gate}
	if e.loop, err = loops(cfg.Engine); err != nil {
		return nil, err
	}
	who := e.name // a hot-restart successor adds a suffix, because clients that get GoingAway look for a gateway with another name
	if cfg.Before != nil {
		who = fmt.Sprintf("%s/%x", e.name, cfg.Transport.Run())
	}
	cluster := cfg.Transport.Self().Cluster
	verifier := fleet.Verifier{Own: cfg.Verifier.For(cluster), Cluster: cluster, Others: &e.others}
	e.hub, err = session.NewHub(session.Config{
		Gateway: who, Verifier: verifier, Keys: cfg.Verifier.IDs, Limits: cfg.Limits,
		Calls: cfg.Calls, Frames: cfg.Frames, MaxOutbound: cfg.MaxOutbound, Loops: e.loop, Framer: websocket.Restore, Nodes: late, Logger: cfg.Logger,
		VerifyWorkers: max(1, runtime.GOMAXPROCS(0)/2), Drained: e.drained, Availability: &e.state,
	}, gated)
	if err != nil {
		return nil, err
	}
	build, _, _ := strings.Cut(process.Version(), "\n")
	e.api, err = httpapi.New(httpapi.Config{
		Upstream: gated, Logins: e.hub, Verifier: verifier, Origins: cfg.Origins,
		Proxies: cfg.TrustedProxies, ForwardedHeader: cfg.ForwardedHeader, TLSOnly: cfg.TLSOnly, IdleTimeout: cfg.HTTPIdleTimeout,
		Socket:  func(c net.Conn, from httpapi.Visitor, via session.Via) { e.serveClient(c, from, via) },
		Objects: passage.New(cfg.Transport, e.linkedAddresses),
		Page:    e.pages(page), Missing: e.missing, Drained: e.drained, Version: build, Logger: cfg.Logger,
	})
	if err != nil {
		return nil, err
	}
	room, err := front.Descriptors(cfg.MaxConns)
	if err != nil {
		return nil, err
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
		Limits: cfg.Addresses, Trust: cfg.Trust, Memory: cfg.MaxUnread, Logger: cfg.Logger,
	})
	if err != nil {
		return nil, err
	}
	cfg.Traces.Role, cfg.Traces.Name, cfg.Traces.Logger = peer.RoleGateway, e.name, cfg.Logger
	if e.tracer, err = tracing.Open(cfg.Traces); err != nil {
		return nil, fmt.Errorf("edge: --traces: %w", err)
	}
	nodes := upstream.Config{
		Link:     link.Config{Transport: cfg.Transport, FlushWindow: cfg.FlushWindow},
		Registry: cfg.Registry, MaxParked: cfg.MaxParked, Timeout: cfg.CallTimeout, Tracer: e.tracer, Request: e.answerNode, Logger: cfg.Logger,
	}
	if e.loop != nil {
		nodes.Filled, nodes.Drained = e.loop.Hold, e.loop.Flush
	}
	e.sink = newSink(e.hub)
	if e.up, err = upstream.New(nodes, e.sink); err != nil {
		return nil, err
	}
	late.Upstream = e.up
	e.drain, e.monitor = e.newDrain(), e.newMonitor()
	e.rebalance = e.newRebalance()
	if cfg.TLS != nil {
		cfg.TLS.Share(acmeshare.New(e.up, cfg.Logger))
	}
	if e.loop != nil {
		e.loop.Around(e.up.Hold, e.up.Flush)
	}
	if cfg.Admin.Listen != "" {
		links := &operator.Links{Transport: cfg.Admin.Transport, Addresses: e.up.Addresses, More: e.report, Name: e.name, Own: e.ownHealth, Log: logging.Of(cfg.Logger).Vary}
		e.links = links
		e.board = dashboard.New(dashboard.Config{
			Gateway: e.name, Own: e.own, Nodes: e.up, Audit: links.Audit, Note: e.note(links), Settings: e.settings, Play: cfg.Admin.Play, Demo: cfg.Admin.Demo,
		})
		e.ops, err = admin.New(ctx, admin.Config{
			Listen: cfg.Admin.Listen, Listener: cfg.Before.Listener(forOperators, cfg.Admin.Listen).Listener, TokenFile: cfg.Admin.TokenFile, Names: cfg.Admin.Names, Restart: e.auditedRestart(links),
			Cluster: links, Also: e.board.Routes, Page: web.Dashboard(), Logger: cfg.Logger,
		})
		if err != nil {
			return nil, err
		}
	}
	return e, nil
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

// firstLinkPatience is how long a client waits for the gateway's first link to a node. By then it has tried another gateway.
const firstLinkPatience = 5 * time.Second

// serveClient serves a client's session. A client can do nothing before the gateway has reached a node, so until then it gets no Welcome.
func (e *Edge) serveClient(c net.Conn, from session.Visitor, via session.Via) {
	if !closed(e.up.Begun()) {
		select {
		case <-e.up.Begun():
		case <-e.ending:
		case <-time.After(firstLinkPatience):
		}
	}
	e.hub.Serve(c, from, via)
}

type lateUpstream struct{ *upstream.Upstream }

// Addr returns the address on which the gateway listens for clients.
func (e *Edge) Addr() string { return e.ln.Addr().String() }

func (e *Edge) Stats() Stats {
	s := Stats{Door: e.door.Stats(), HTTP: e.api.Stats(), Clients: e.hub.Stats(), Nodes: e.up.Stats(), Admission: e.gate.Stats(), Access: e.access.Stats()}
	if e.loop != nil {
		s.Loops = e.loop.Stats()
	}
	return s
}

func (e *Edge) status() any {
	s := Status{Gateway: e.name, Process: status.Now(), Stats: e.Stats(), Peers: e.up.Contacts(), Traces: e.tracer.Stats(), Insecure: !e.cfg.Transport.Proven()}
	s.Upstream, s.Drained = e.up.NodeStats(), e.drained()
	s.Status, s.CertificateUntil = e.monitor.Status(), e.cfg.Transport.Standing().Until
	if e.cfg.TLS != nil {
		now := e.cfg.TLS.Status()
		s.TLS = &now
		s.PublicCertificateUntil, s.PublicCertificatesMissing = e.certificateExpiry(), len(now.Missing)
	}
	if e.ops != nil {
		now := e.ops.Stats()
		s.Admin = &now
	}
	if r, ok := e.cfg.Registry.(*signed.Registry); ok {
		s.Registry = r.Stats()
	}
	return s
}

// report returns the gateway's files for a support bundle.
func (e *Edge) report(context.Context) []bundle.File {
	return bundle.Process{
		Name: e.name, Version: process.Version(), Settings: e.cfg, Status: e.status(), LogFile: e.cfg.LogFile, KeyFiles: e.cfg.KeyFiles,
	}.Files()
}

// linkedAddresses returns the addresses of the nodes with a working link, so that no client's request waits for a dead member.
func (e *Edge) linkedAddresses() map[string]string {
	_, linked, _ := e.up.Homes()
	addresses := e.up.Addresses()
	maps.DeleteFunc(addresses, func(name, _ string) bool { return !slices.Contains(linked, name) })
	return addresses
}

// pages serves the web client's files and ACME HTTP-01 challenges.
func (e *Edge) pages(files http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if said := e.cfg.TLS.Answer(r); said != nil {
			w.Header().Set("Content-Type", "text/plain")
			w.Write(said)
			return
		}
		files.ServeHTTP(w, r)
	})
}

// adjust applies the limits from Config.Adjusted until ctx ends.
func (e *Edge) adjust(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case b := <-e.cfg.Adjusted:
			if err := errors.Join(e.door.SetLimits(b.Addresses, b.Trust), e.hub.SetRates(b.Calls, b.Frames)); err != nil {
				e.cfg.Logger.Error("cannot apply the new rate limits; correct the settings", "err", err)
			}
		}
	}
}
