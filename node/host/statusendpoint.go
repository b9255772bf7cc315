package host

import (
	"context"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"

	"teahouse/node/settings"
	"teahouse/pkg/process"
	"teahouse/pkg/process/bundle"
	"teahouse/pkg/process/status"
)

// statusEndpoint is the node's status endpoint. It answers as soon as its port is open: a node may wait a long time for its database or for
// other nodes, and an unanswered liveness probe would get it killed.
type statusEndpoint struct {
	*status.Page
	waitsFor atomic.Value // a string that says what the startup waits for; "" = the node has started
	failed   chan error   // receives the result of Serve; capacity 1
	end      context.CancelFunc
}

// serve serves requests until stop is called. stop waits for the requests in progress.
func (p *statusEndpoint) serve(ctx context.Context, s status.Source, explain func(...string) []string) (stop func()) {
	p.failed = make(chan error, 1)
	p.waits("opening its stores")
	s.Starting = func() string { return strings.Join(explain(p.waitsFor.Load().(string)), "; ") }
	ctx, p.end = context.WithCancel(context.WithoutCancel(ctx)) // keep serving during a graceful shutdown
	var running sync.WaitGroup
	running.Go(func() { p.failed <- p.Serve(ctx, s) })
	return func() {
		p.end()
		running.Wait()
	}
}

// waits sets what the endpoint reports the startup to be waiting for.
func (p *statusEndpoint) waits(what string) { p.waitsFor.Store(what) }

// started makes the endpoint serve the full status.
func (p *statusEndpoint) started() { p.waits("") }

// watch returns the listener's error, or nil when ctx ends. It then stops the endpoint, in parallel with the node's other parts.
func (p *statusEndpoint) watch(ctx context.Context) error {
	defer p.end()
	select {
	case <-ctx.Done():
		return nil
	case err := <-p.failed:
		return err
	}
}

// source returns the content of this node's status endpoint.
func (n *node) source() status.Source {
	return status.Source{Status: func() any { return n.status() }, Missing: n.missing, More: n.faults()}
}

func (n *node) report() bundle.Process {
	shown, flags := n.cfg.bind()
	secrets := settings.Redact(flags)
	return bundle.Process{
		Name: n.name, Version: process.Version(), Settings: *shown, Status: n.status(), LogFile: n.cfg.LogFile,
		KeyFiles: append(secrets, n.cfg.TokenKeyFile, n.cfg.Status.TokenFile, filepath.Join(n.cfg.Certs, "tls.key")),
	}
}
