package peer

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"teahouse/pkg/base/rawio"
)

// acceptPause is the delay after a failed accept, as when the process is out of file descriptors.
const acceptPause = 50 * time.Millisecond

// Port accepts the connections of other processes for all protocols at one address:
//
//	port := transport.Port(ln)
//	links := port.Listen(protocol)
//	go port.Run(ctx)
//	conn, err := links.Accept()
type Port struct {
	// immutable
	transport *Transport
	ln        net.Listener
	ended     chan struct{} // closed when Run ends
	entrance  *Entrance     // nil = EnrollProtocol is not offered

	mu        sync.Mutex
	listeners map[string]*Listener // by protocol
	added     chan struct{}        // closed and replaced whenever a listener is added

	strangers         pendingHandshakes
	accepted, refused atomic.Uint64
}

// PortStats counts the connections that came in.
type PortStats struct {
	Accepted uint64 `json:"accepted"` // authenticated and admitted
	Refused  uint64 `json:"refused"`  // failed the handshake, or were not admitted
	Crowded  uint64 `json:"crowded"`  // closed by the limits on unauthenticated connections
}

// Port returns the Port on ln, which Run closes.
func (t *Transport) Port(ln net.Listener) *Port {
	return &Port{transport: t, ln: ln, ended: make(chan struct{}), listeners: make(map[string]*Listener), added: make(chan struct{}), strangers: newPendingHandshakes()}
}

// Addr is the address that the Port listens on.
func (p *Port) Addr() net.Addr { return p.ln.Addr() }

// Stats returns the counters.
func (p *Port) Stats() PortStats {
	return PortStats{Accepted: p.accepted.Load(), Refused: p.refused.Load(), Crowded: p.strangers.crowded.Load()}
}

// Listen returns the Listener for a protocol, replacing any earlier one. A peer that connects before that waits for up to half
// the handshake timeout, because a starting process does not open all protocols at once.
func (p *Port) Listen(proto Protocol) *Listener {
	l := &Listener{port: p, protocol: proto, conns: make(chan *Conn), closed: make(chan struct{})}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.listeners[proto.Name] = l
	close(p.added)
	p.added = make(chan struct{})
	return l
}

// listener waits for the Listener of a protocol; nil = there was none in time.
func (p *Port) listener(ctx context.Context, name string) *Listener {
	timer := time.NewTimer(p.transport.Stretch(p.transport.cfg.HandshakeTimeout) / 2) // the other half is for sending the refusal
	defer timer.Stop()
	for {
		p.mu.Lock()
		l, added := p.listeners[name], p.added
		p.mu.Unlock()
		if l != nil {
			return l
		}
		select {
		case <-added:
		case <-timer.C:
			return nil
		case <-ctx.Done():
			return nil
		}
	}
}

// Run accepts until ctx ends or the listener fails, closes it, and waits for the handshakes. The error is nil if ctx ended it.
func (p *Port) Run(ctx context.Context) error {
	ctx, cancel := context.WithCancel(ctx)
	var running sync.WaitGroup
	defer running.Wait()
	defer close(p.ended)
	defer p.ln.Close()
	defer cancel()
	stop := context.AfterFunc(ctx, func() { p.ln.Close() })
	defer stop()
	for {
		nc, err := p.ln.Accept()
		switch {
		case ctx.Err() != nil:
			if err == nil {
				nc.Close()
			}
			return nil
		case errors.Is(err, net.ErrClosed):
			return fmt.Errorf("peer: listener: %w", err)
		case err != nil:
			p.transport.cfg.Logger.Error("peer: accept failed", "error", err)
			select {
			case <-time.After(acceptPause):
			case <-ctx.Done():
			}
			continue
		}
		leave, welcome := p.strangers.enter(nc, time.Now())
		if !welcome {
			nc.Close()
			continue
		}
		running.Go(func() { p.accept(ctx, nc, leave) })
	}
}

// accept runs one handshake and hands the connection over.
func (p *Port) accept(ctx context.Context, nc net.Conn, leave func(proven bool)) {
	var l *Listener
	heard := &hearing{Conn: rawio.Conn(nc)}
	c, err := p.transport.shake(ctx, heard, func(nc net.Conn) (*Conn, error) {
		secured, who, err := p.transport.secure(ctx, nc, p.server)
		if p.serveAtEntrance(ctx, secured) {
			return nil, errServedAtEntrance
		}
		if err != nil {
			if secured != nil { // TLS succeeded, but the certificate is not acceptable
				err = refuse(secured, err)
			}
			return nil, err
		}
		return p.transport.answer(secured, who, func(name string) (Protocol, bool) {
			if l = p.listener(ctx, name); l == nil {
				return Protocol{}, false
			}
			return l.protocol, true
		})
	})
	if errors.Is(err, errProbed) || errors.Is(err, errServedAtEntrance) {
		leave(errors.Is(err, errProbed))
		return
	}
	leave(err == nil)
	if err != nil {
		// A peer that closes without sending anything was only checking for a listener. An evicted one is already counted.
		probe, evicted := errors.Is(err, io.EOF) && !heard.any.Load(), errors.Is(err, net.ErrClosed)
		if ctx.Err() == nil && !probe && !evicted {
			p.refused.Add(1)
			p.transport.cfg.Logger.Warn("peer: connection refused", "from", nc.RemoteAddr().String(), "error", err)
		}
		return
	}
	p.accepted.Add(1)
	l.give(ctx, c)
}

// hearing notes whether anything was received.
type hearing struct {
	net.Conn
	any atomic.Bool
}

// NetConn lets rawio.Readable reach the socket.
func (h *hearing) NetConn() net.Conn { return h.Conn }

func (h *hearing) Read(b []byte) (int, error) {
	n, err := h.Conn.Read(b)
	if n > 0 && !h.any.Load() {
		h.any.Store(true)
	}
	return n, err
}

// Listener takes the connections for one protocol.
type Listener struct {
	port     *Port
	protocol Protocol
	conns    chan *Conn
	closing  sync.Once
	closed   chan struct{}
}

// Accept waits for the next authenticated peer. The error wraps net.ErrClosed once the Listener or its Port is closed.
func (l *Listener) Accept() (*Conn, error) {
	select {
	case c := <-l.conns:
		return c, nil
	case <-l.closed:
	case <-l.port.ended:
	}
	return nil, fmt.Errorf("peer: %s: %w", l.protocol.Name, net.ErrClosed)
}

// Close makes Accept fail. The Port keeps running.
func (l *Listener) Close() {
	l.closing.Do(func() {
		l.port.mu.Lock()
		if l.port.listeners[l.protocol.Name] == l {
			delete(l.port.listeners, l.protocol.Name)
		}
		l.port.mu.Unlock()
		close(l.closed)
	})
}

// give waits for a call of Accept, which may take a moment while a process starts. It closes the connection if none comes in time.
func (l *Listener) give(ctx context.Context, c *Conn) {
	timer := time.NewTimer(l.port.transport.Stretch(l.port.transport.cfg.HandshakeTimeout))
	defer timer.Stop()
	select {
	case l.conns <- c:
		return
	case <-l.closed:
	case <-timer.C:
	case <-ctx.Done():
	}
	c.Close()
}
