package front

import (
	"context"
	"crypto/tls"
	"io"
	"net"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"teahouse/gateway/conn/access"
	"teahouse/gateway/conn/limit"
	"teahouse/pkg/wire/wirepb"
)

// handshakeMemory is the memory reserved for an unfinished TLS handshake, including one record of maximum size.
const handshakeMemory = 32 << 10

// minWindow is the smallest capacity of Door.window.
const minWindow = 16

// secured is a TLS connection that closes without blocking. The caller of Close may hold a lock, and crypto/tls would wait
// five seconds for a client that does not read.
type secured struct {
	*tls.Conn
	below *below
	first []byte // bytes already read for protocol detection
}

func (s *secured) Read(p []byte) (int, error) {
	if len(s.first) == 0 {
		n, err := s.Conn.Read(p)
		s.below.records.idle -= min(n, 1)
		return n, err
	}
	n := copy(p, s.first)
	s.first = s.first[n:]
	return n, nil
}

// Beneath and Over let an event loop drive the connection; see engine.Layered.
func (s *secured) Beneath() net.Conn { return s.below.Conn }

func (s *secured) Over(loop io.ReadWriter) { s.below.loop = loop }

func (s *secured) CloseWrite() error {
	s.below.end()
	err := s.Conn.CloseWrite()
	closeWrite(s.below.Conn)
	return err
}

func (s *secured) Close() error {
	s.below.end()
	return s.Conn.Close()
}

// below is the connection under TLS.
type below struct {
	net.Conn
	loop   io.ReadWriter // the event loop's connection, used instead of Conn, which is then closed; nil = not on an event loop
	ending atomic.Bool

	records records // owned by the reader
	flooded func()  // counts a connection that sends too many TLS records

	// These belong to the handshake. It holds a CPU slot only while it computes, so a client that stalls delays
	// no other. places is nil once the handshake is over.
	places *cpuSlots
	stage  stage
	late   [fresh]<-chan struct{} // by stage: closed when the handshake can no longer finish in time
	placed bool
}

func (b *below) give() {
	if b.placed {
		b.placed = false
		b.places.give()
	}
}

// waiting runs I/O that may block on the client. It gives up the CPU slot meanwhile, and then takes one again.
func (b *below) waiting(do func([]byte) (int, error), p []byte) (int, error) {
	b.give()
	n, err := do(p)
	if b.placed = b.places.take(b.stage, b.late[b.stage]); !b.placed {
		return n, os.ErrDeadlineExceeded
	}
	return n, err
}

func (b *below) Read(p []byte) (n int, err error) {
	switch {
	case b.places != nil:
		n, err = b.waiting(b.Conn.Read, p)
	case b.records.check() != nil:
		b.flooded()
		return 0, errIdleRecords // crypto/tls keeps returning this error
	case b.loop != nil:
		n, err = b.loop.Read(p)
	default:
		n, err = b.Conn.Read(p)
	}
	b.records.arrived(p[:n])
	return n, err
}

// end interrupts blocked writes, and makes later ones non-blocking.
func (b *below) end() {
	b.ending.Store(true)
	b.Conn.SetWriteDeadline(time.Unix(1, 0))
}

func (b *below) Write(p []byte) (int, error) {
	switch {
	case b.loop != nil:
		return b.loop.Write(p)
	case b.ending.Load():
		return writeNow(b.Conn, p)
	case b.places != nil:
		b.stage = signed
		return b.waiting(b.Conn.Write, p)
	}
	return b.Conn.Write(p)
}

func (b *below) SetDeadline(t time.Time) error {
	if b.ending.Load() {
		return b.Conn.SetReadDeadline(t)
	}
	return b.Conn.SetDeadline(t)
}

func (b *below) SetWriteDeadline(t time.Time) error {
	if b.ending.Load() {
		return nil
	}
	return b.Conn.SetWriteDeadline(t)
}

// shake performs the server side of a TLS handshake. Until the handshake gets a CPU slot, the client's first bytes stay in the
// kernel and no buffer is allocated.
func (d *Door) shake(ctx context.Context, conn net.Conn, visit *Visit) (*secured, error) {
	if !d.mayShake(visit) {
		return nil, &refusal{bye: refused(limit.Full)}
	}
	// Give up if the server cannot sign the handshake within two fifths of the remaining time. It would cost CPU, and its client has
	// by then turned to another gateway. The rest of the time is for the round trip.
	deadline, _ := ctx.Deadline()
	signBy, cancel := context.WithTimeout(ctx, time.Until(deadline)/5*2)
	defer cancel()
	shed := func(s *Stats) *uint64 { return &s.HandshakesShed }
	end, ok := d.begin(signBy)
	if !ok {
		return nil, &refusal{bye: later(wirepb.Code_SERVER_FULL, "too many TLS handshakes at once", time.Second), counter: shed}
	}
	defer end()
	b := &below{Conn: conn, places: &d.cpuSlots, stage: greeting, placed: true}
	b.late[greeting], b.late[signed] = signBy.Done(), ctx.Done()
	defer b.give()
	if _, gone := d.backlog.check(conn); gone {
		return nil, &refusal{counter: func(s *Stats) *uint64 { return &s.Abandoned }, handshake: abandoned}
	}
	if !visit.Hold(handshakeMemory) {
		return nil, &refusal{bye: later(wirepb.Code_SERVER_FULL, "too much memory is held by incomplete messages", time.Second)}
	}
	defer visit.Hold(-handshakeMemory)
	s := &secured{Conn: tls.Server(b, d.cfg.TLS), below: b}
	if err := s.Handshake(); err != nil {
		if b.stage == greeting && !b.placed {
			return nil, &refusal{counter: shed, handshake: access.Cause{Reason: access.Full, Detail: "too many TLS handshakes at once"}}
		}
		// crypto/tls has sent the client an alert, unless the client itself aborted the handshake.
		return nil, &refusal{counter: func(s *Stats) *uint64 { return &s.HandshakesFailed }, handshake: handshakeCause(err)}
	}
	b.give()
	b.places, b.late, b.records.idle = nil, [fresh]<-chan struct{}{}, 0
	b.flooded = func() { d.count(func(s *Stats) *uint64 { return &s.NotUnderstood }) }
	d.count(func(s *Stats) *uint64 { return &s.Handshakes })
	return s, nil
}

// begin waits until a new handshake may start, and takes a CPU slot for it. It gives up when ctx is done. end must be called when
// the handshake is over.
//
// Door.window limits the unfinished handshakes, so that a burst of clients waits here instead of exhausting Config.Memory.
// A client that stalls its handshake stops counting against that limit after a tenth of Config.Handshake.
func (d *Door) begin(ctx context.Context) (end func(), ok bool) {
	select {
	case d.window <- struct{}{}:
	case <-ctx.Done():
		return nil, false
	}
	leave := sync.OnceFunc(func() { <-d.window })
	if !d.cpuSlots.take(fresh, ctx.Done()) {
		leave()
		return nil, false
	}
	stalled := time.AfterFunc(d.cfg.Handshake/10, leave)
	return func() {
		stalled.Stop()
		leave()
	}, true
}

// courtesy limits the TLS handshakes per second with refused clients. They get one because the reason can only be sent inside TLS.
const courtesy = 50

func (d *Door) mayShake(visit *Visit) bool {
	now := d.cfg.Now()
	d.mu.Lock()
	defer d.mu.Unlock()
	return visit.visit != nil || d.courtesy.Take(limit.Rate{PerSecond: courtesy, Burst: courtesy}, now)
}
