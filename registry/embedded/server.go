// Package embedded is a registry server for clusters without Consul: it speaks the part of Consul's
// HTTP API that the client in package consul uses, so that the same client code runs on both.
//
//	server, err := embedded.New(embedded.Config{Transport: t, Token: token, Addr: "127.0.0.1:7799"})
//	go server.Run(ctx)
//
// HTTP begins after the handshake of package peer, so only processes of the cluster get there, over TLS and with a token. Each of
// them can write entries of its own name and role, a few of them, and read all. Package connect has the other end.
//
// It keeps nothing on disk: after a restart it knows no instance, says so to each heartbeat, and
// the instances register themselves again within a third of their time to live. It is one process
// without replicas; the cluster keeps working while it is away.
//
// Only packages that assemble a process import this one.
package embedded

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"sync"
	"time"

	"teahouse/pkg/cluster/peer"
)

// Server is the registry server.
type Server struct {
	// immutable
	transport *peer.Transport
	listener  net.Listener
	port      *peer.Port
	http      *http.Server
	book      *book

	closing chan struct{} // closed by the first Close
	done    chan struct{} // closed when Run has ended

	conns crowd // open connections of proven processes

	mu              sync.Mutex
	started, closed bool // guarded by mu
}

// New listens; requests are answered once Run is called. It returns an error if the config is wrong
// or the address is taken.
func New(cfg Config) (*Server, error) {
	cfg, err := cfg.withDefaults()
	if err != nil {
		return nil, err
	}
	listener := cfg.Listener
	if listener == nil {
		if listener, err = net.Listen("tcp", cfg.Addr); err != nil {
			return nil, fmt.Errorf("embedded: %w", err)
		}
	}
	s := &Server{
		listener: listener, port: cfg.Transport.Port(listener), book: newBook(cfg), conns: newCrowd(cfg.MaxConns, maxOwnedConns),
		transport: cfg.Transport, closing: make(chan struct{}), done: make(chan struct{}),
	}
	s.http = &http.Server{
		Handler:     s.book.handler(),
		ConnContext: withProcess,
		// No ReadTimeout: it would end the context of a blocking query. Bodies have their own.
		ReadHeaderTimeout: 5 * time.Second,
		WriteTimeout:      maxWait + 10*time.Second,
		IdleTimeout:       2 * time.Minute,
		MaxHeaderBytes:    8 << 10,
		// net/http reports here what clients do wrong; logging that is up to them.
		ErrorLog: log.New(io.Discard, "", 0),
	}
	return s, nil
}

// Addr is the address that the server listens on, host:port.
func (s *Server) Addr() string { return s.listener.Addr().String() }

// drainTime is how long open requests may take to notice that the server is ending. They all wait
// on Run's context, so only a connection that has sent nothing yet can use it up.
const drainTime = 250 * time.Millisecond

// Run serves until ctx ends or Close is called, then returns nil with no request open and no
// goroutine left. Any other error is the listener's. Call it once; after Close it does nothing.
func (s *Server) Run(ctx context.Context) error {
	s.mu.Lock()
	started, closed := s.started, s.closed
	s.started = started || !closed
	s.mu.Unlock()
	switch {
	case started:
		return errors.New("embedded: Run called twice")
	case closed:
		return nil
	}
	defer close(s.done)

	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	s.http.BaseContext = func(net.Listener) context.Context { return ctx }
	var tasks sync.WaitGroup
	tasks.Go(func() { s.book.expire(ctx) })
	proven := &listener{Listener: s.port.Listen(protocol()), addr: s.port.Addr(), conns: &s.conns}
	tasks.Go(func() { s.http.Serve(proven) }) // ends with Shutdown, or with the port
	var portErr error
	tasks.Go(func() {
		defer cancel() // if the listener fails, end everything else
		if err := s.port.Run(ctx); err != nil {
			portErr = fmt.Errorf("embedded: %w", err)
		}
	})

	select {
	case <-ctx.Done():
	case <-s.closing:
		cancel()
	}
	drain, stop := context.WithTimeout(context.Background(), drainTime)
	defer stop()
	if s.http.Shutdown(drain) != nil {
		_ = s.http.Close() // cuts off remaining connections
	}
	tasks.Wait()
	return portErr
}

// Close ends Run and waits for it. Watches are answered with status 503. It may be called more than
// once, and without Run.
func (s *Server) Close() error {
	s.mu.Lock()
	started, closed := s.started, s.closed
	s.closed = true
	s.mu.Unlock()
	if !closed {
		close(s.closing)
	}
	if started {
		<-s.done
		return nil
	}
	if err := s.listener.Close(); err != nil && !errors.Is(err, net.ErrClosed) {
		return fmt.Errorf("embedded: %w", err)
	}
	return nil
}

// Stats is a snapshot of the server's counters.
type Stats struct {
	Instances int // registered, healthy or not
	Watches   int // waiting blocking queries
	Conns     int // open connections of processes of the cluster

	RefusedInstances uint64 // registrations over a bound
	RefusedWatches   uint64 // blocking queries over a bound
	RefusedConns     uint64 // connections over a bound
	RefusedBodies    uint64 // requests over MaxBody, or unreadable
	RefusedRequests  uint64 // without the token, for somebody else, or by a web page

	Strangers peer.PortStats // who came before the handshake
}

func (s *Server) Stats() Stats {
	stats := s.book.stats()
	stats.Conns, stats.RefusedConns = s.conns.count()
	stats.Strangers = s.port.Stats()
	return stats
}

// CertificateStatus describes the server's certificate.
func (s *Server) CertificateStatus() peer.CertificateStatus { return s.transport.CertificateStatus() }
