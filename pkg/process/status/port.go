package status

import (
	"context"
	"io"
	"log"
	"net"
	"net/http"
	"sync"
	"time"
)

// maxConns limits a Port's open connections. It is far above what health probes and an operator's tools need.
const maxConns = 64

// clientTimeout is how long a client may take to send a request or read a response.
const clientTimeout = 5 * time.Second

// grace is how long responses in progress may take when Serve stops.
const grace = time.Second

// Port is an HTTP server for health probes, operators and their tools. The zero value is ready to use.
//
// It allows 64 connections. Beyond that, it closes the oldest connection of the address that has the
// most, so that one client cannot lock out the others.
type Port struct {
	mu               sync.Mutex
	open             map[net.Conn]*visitor
	dropped, refused uint64

	strangers pace
}

// Serve serves until ctx is done, closes the listener, and returns nil. It waits for responses in progress, because
// the caller is about to close the components that they report on. Call it once.
func (p *Port) Serve(ctx context.Context, l net.Listener, h http.Handler) error {
	server := &http.Server{
		Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.ContentLength != 0 {
				// Otherwise a client that announces a body and never sends it would hold the connection forever.
				http.NewResponseController(w).SetReadDeadline(time.Now().Add(clientTimeout))
			}
			h.ServeHTTP(w, r)
		}),
		ConnState: p.changed,
		// No ReadTimeout: it would cancel the context of a long profile. Bodies get their own deadline above.
		ReadHeaderTimeout: clientTimeout, WriteTimeout: clientTimeout, IdleTimeout: 2 * clientTimeout, MaxHeaderBytes: 8 << 10,
		// net/http logs client errors here, which would let any client flood the log.
		ErrorLog: log.New(io.Discard, "", 0),
	}
	quiet := make(chan struct{})
	stop := context.AfterFunc(ctx, func() {
		defer close(quiet)
		late, cancel := context.WithTimeout(context.WithoutCancel(ctx), grace)
		defer cancel()
		if server.Shutdown(late) != nil {
			server.Close() // the grace period is over, for example because a client sends nothing
		}
	})
	err := server.Serve(l)
	if stop() {
		return err
	}
	<-quiet
	return nil
}

// Stranger delays an unauthenticated request. All such requests share a rate of one every 5 ms.
func (p *Port) Stranger(ctx context.Context) { p.strangers.wait(ctx) }

type visitor struct {
	from  string // address without the port
	since time.Time
}

// changed is the server's ConnState.
func (p *Port) changed(conn net.Conn, state http.ConnState) {
	p.mu.Lock()
	defer p.mu.Unlock()
	switch state {
	case http.StateNew:
		if p.open == nil {
			p.open = make(map[net.Conn]*visitor)
		}
		from, _, _ := net.SplitHostPort(conn.RemoteAddr().String())
		p.open[conn] = &visitor{from: from, since: time.Now()}
		if len(p.open) > maxConns {
			p.dropLocked()
		}
	case http.StateClosed, http.StateHijacked:
		delete(p.open, conn)
	}
}

// dropLocked closes the oldest connection of the address that has the most.
func (p *Port) dropLocked() {
	held := make(map[string]int)
	for _, v := range p.open {
		held[v.from]++
	}
	var worst net.Conn
	var w *visitor
	for conn, v := range p.open {
		if w == nil || held[v.from] > held[w.from] || held[v.from] == held[w.from] && v.since.Before(w.since) {
			worst, w = conn, v
		}
	}
	delete(p.open, worst)
	p.dropped++
	worst.Close()
}

// Refused counts a request without the token, or with a disallowed Host.
func (p *Port) Refused() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.refused++
}

// Stats returns the counters.
func (p *Port) Stats() Stats {
	p.mu.Lock()
	defer p.mu.Unlock()
	return Stats{Conns: len(p.open), Dropped: p.dropped, Refused: p.refused}
}
