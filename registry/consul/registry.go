// Package consul is the registry on a Consul agent, or on anything that speaks the same part of its
// HTTP API, such as package embedded.
//
//	reg, err := consul.New(consul.Config{Addr: "127.0.0.1:8500", Logger: logger})
//	defer reg.Close()
//
// An instance is a service "<cluster>-<role>" with the ID "<cluster>.<id>" and a TTL check, kept
// passing by a heartbeat and registered again whenever the agent does not know it. A watch is a
// chain of blocking queries for the passing instances; while the agent is unreachable the watch
// stays silent and retries with growing pauses, and the last snapshot stays in force.
//
// The agent is trusted: its answers are bounded in size, not authenticated; package signed does that.
// Only packages that assemble a process import this one.
package consul

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"sync"
	"time"

	"github.com/hashicorp/consul/api"

	"teahouse/registry"
)

// maxAnswer bounds the body of one answer of the agent, in bytes: room for several thousand
// instances.
const maxAnswer = 16 << 20

// Registry is a registry.Registry.
type Registry struct {
	// immutable
	cfg       Config
	client    *api.Client
	transport http.RoundTripper
	log       *slog.Logger

	tasks sync.WaitGroup // grows under mu, and not once closed is set

	mu      sync.Mutex
	closed  bool                          // guarded by mu
	cancels map[uint64]context.CancelFunc // guarded by mu; by number of the running task
	started uint64                        // guarded by mu; the number of the newest task
	kept    map[string]*registration      // guarded by mu; by instance ID, those with a heartbeat
}

var _ registry.Registry = (*Registry)(nil)

// New returns a Registry; nothing is sent yet. The error names the invalid field of cfg.
func New(cfg Config) (*Registry, error) {
	cfg, err := cfg.withDefaults()
	if err != nil {
		return nil, err
	}
	transport := cfg.Transport
	if transport == nil {
		own := http.DefaultTransport.(*http.Transport).Clone()
		own.Proxy = nil // an agent is nearby; a proxy would cut off blocking queries
		own.MaxIdleConnsPerHost = 4
		// The client applies the variables for TLS only to a transport of its own.
		if own.TLSClientConfig, err = api.SetupTLSConfig(&api.DefaultConfig().TLSConfig); err != nil {
			return nil, fmt.Errorf("consul: CONSUL_ variables for TLS: %w", err)
		}
		transport = own
	}
	access := &api.Config{
		Address:    cfg.Addr,
		Token:      cfg.Token,
		HttpClient: &http.Client{Transport: boundedTransport{transport}},
	}
	if cfg.Transport != nil {
		access.Scheme = "http" // CONSUL_HTTP_SSL means other servers
	}
	client, err := api.NewClient(access)
	if err != nil {
		return nil, fmt.Errorf("consul: %w", err)
	}
	return &Registry{
		cfg: cfg, client: client, transport: transport, log: cfg.Logger,
		cancels: map[uint64]context.CancelFunc{}, kept: map[string]*registration{},
	}, nil
}

// Close implements registry.Registry.
func (r *Registry) Close() error {
	r.mu.Lock()
	r.closed = true
	for _, cancel := range r.cancels {
		cancel()
	}
	r.mu.Unlock()
	r.tasks.Wait()
	(&http.Client{Transport: r.transport}).CloseIdleConnections()
	return nil
}

func (r *Registry) isClosed() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.closed
}

// spawn runs a task that Close waits for. The task must end when its context does, which is when
// ctx ends or the Registry is closed.
func (r *Registry) spawn(ctx context.Context, task func(context.Context)) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.closed {
		return registry.ErrClosed
	}
	ctx, cancel := context.WithCancel(ctx)
	r.started++
	number := r.started
	r.cancels[number] = cancel
	r.tasks.Go(func() {
		task(ctx)
		cancel()
		r.mu.Lock()
		delete(r.cancels, number)
		r.mu.Unlock()
	})
	return nil
}

func (r *Registry) service(role string) string { return r.cfg.Cluster + "-" + role }

// boundedTransport cuts off answers that are longer than maxAnswer.
type boundedTransport struct{ next http.RoundTripper }

func (t boundedTransport) RoundTrip(req *http.Request) (*http.Response, error) {
	resp, err := t.next.RoundTrip(req)
	if err != nil {
		return nil, err
	}
	resp.Body = http.MaxBytesReader(nil, resp.Body, maxAnswer)
	return resp, nil
}

// outage logs the first of consecutive failures and their end, so that a registry that is away for
// an hour does not fill the log.
type outage struct {
	log      *slog.Logger
	addr     string // of the registry
	what     string
	since    time.Time
	failures int
	denied   bool // the last failure was a 403
}

func (o *outage) failed(err error) {
	o.failures++
	if o.failures == 1 {
		o.since = time.Now()
	} else if o.denied == isDenied(err) {
		return
	}
	if o.denied = isDenied(err); o.denied {
		o.log.Error("registry denied permission (403), retrying; check --registry-token-file, and on Consul that the token has service:write for the cluster's services and node:read", "addr", o.addr, "what", o.what, "err", err)
		return
	}
	o.log.Warn("registry unreachable, retrying; check that it is running and that --registry is correct (teahouse://HOST:PORT for the embedded registry, HOST:PORT for a Consul agent)", "addr", o.addr, "what", o.what, "err", err)
}

func (o *outage) recovered() {
	if o.failures > 0 {
		o.log.Info("registry back", "what", o.what, "after", time.Since(o.since), "failures", o.failures)
	}
	o.failures = 0
}

// isRefusal reports whether the agent answered with a refusal.
func isRefusal(err error) bool {
	_, ok := errors.AsType[api.StatusError](err)
	return ok
}

// isDenied reports whether the agent rejected the token, or the token lacks a permission.
func isDenied(err error) bool {
	status, ok := errors.AsType[api.StatusError](err)
	return ok && status.Code == http.StatusForbidden
}

// isUnknown reports whether the agent does not know what it was asked about.
func isUnknown(err error) bool {
	status, ok := errors.AsType[api.StatusError](err)
	return ok && status.Code == http.StatusNotFound
}
