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
	"errors"
	"maps"
	"net"
	"net/http"
	"slices"
	"sync/atomic"
	"time"

	"teahouse/gateway/conn/access"
	"teahouse/gateway/conn/availability"
	"teahouse/gateway/conn/engine"
	"teahouse/gateway/dashboard"
	"teahouse/gateway/fleet"
	"teahouse/gateway/fleet/load"
	"teahouse/gateway/front"
	"teahouse/gateway/front/certs"
	"teahouse/gateway/front/httpapi"
	"teahouse/gateway/session"
	"teahouse/gateway/session/admission"
	"teahouse/gateway/upstream"
	"teahouse/pkg/admin"
	"teahouse/pkg/admin/health"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/process"
	"teahouse/pkg/process/bundle"
	"teahouse/pkg/process/status"
	"teahouse/pkg/process/tracing"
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

	signals   load.Rate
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
func New(ctx context.Context, cfg Config) (*Edge, error) {
	cfg, err := cfg.withDefaults()
	if err != nil {
		return nil, err
	}
	a := &assembly{Edge: &Edge{cfg: cfg, name: cfg.Transport.Self().Name, asked: make(chan chan<- outcome), ending: make(chan struct{})}}
	if cfg.Before != nil {
		cfg.Transport.Succeed(cfg.Before.Run)
		defer cfg.Before.Close()
	}
	steps := []func(context.Context) error{
		a.loadWebClient,
		a.openAccessLog,
		a.bindClientPort,
		a.bindStatusPort,
		a.makeSessions,
		a.makeHTTPAPI,
		a.makeFrontDoor,
		a.makeUpstream,
		a.openAdminAPI,
	}
	for _, step := range steps {
		if err := step(ctx); err != nil {
			a.abandon()
			return nil, err
		}
	}
	return a.Edge, nil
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
	s.Status, s.CertificateUntil = e.monitor.Status(), e.cfg.Transport.CertificateStatus().Until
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
			if err := errors.Join(e.door.SetLimits(b.Addresses, b.Trust), e.hub.SetRates(b.Calls, b.Frames, b.Signals)); err != nil {
				e.cfg.Logger.Error("cannot apply the new rate limits; correct the settings", "err", err)
			}
		}
	}
}
