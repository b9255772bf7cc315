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

// maxConns is far above what probes, one operator and his tools hold.
const maxConns = 64

// patience is how long one client may take to ask or to read.
const patience = 5 * time.Second

// grace is how long answers under way may take when Serve ends.
const grace = time.Second

// Port is a port for probes, operators and their tools, whatever is served there. The zero value is ready.
//
// No more than 64 connections are open. Of too many the oldest is closed, of the address that has the
// most, so whoever holds them all keeps nobody else out.
type Port struct {
	mu               sync.Mutex
	open             map[net.Conn]*visitor
	dropped, refused uint64

	strangers pace
}

// Serve answers until ctx ends, and closes the listener. Answers under way are finished before it returns:
// what they speak of is about to be closed. The error is nil when ctx ended it. Call it once.
func (p *Port) Serve(ctx context.Context, l net.Listener, h http.Handler) error {
	server := &http.Server{
		Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.ContentLength != 0 {
				// Else who announces a body and sends none of it holds the connection for ever.
				http.NewResponseController(w).SetReadDeadline(time.Now().Add(patience))
			}
			h.ServeHTTP(w, r)
		}),
		ConnState: p.changed,
		// No ReadTimeout: it would end the context of a profile. Bodies have their own.
		ReadHeaderTimeout: patience, WriteTimeout: patience, IdleTimeout: 2 * patience, MaxHeaderBytes: 8 << 10,
		// net/http reports here what clients do wrong; anybody could fill a log with it.
		ErrorLog: log.New(io.Discard, "", 0),
	}
	quiet := make(chan struct{})
	stop := context.AfterFunc(ctx, func() {
		defer close(quiet)
		late, cancel := context.WithTimeout(context.WithoutCancel(ctx), grace)
		defer cancel()
		if server.Shutdown(late) != nil {
			server.Close() // a client that sends nothing
		}
	})
	err := server.Serve(l)
	if stop() {
		return err
	}
	<-quiet
	return nil
}

// Stranger makes somebody who has no token wait: all of them together get an answer every 5 ms.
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

// Refused counts a request without the token, or under a name that is not this machine's.
func (p *Port) Refused() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.refused++
}

// Stats counts who came.
func (p *Port) Stats() Stats {
	p.mu.Lock()
	defer p.mu.Unlock()
	return Stats{Conns: len(p.open), Dropped: p.dropped, Refused: p.refused}
}
