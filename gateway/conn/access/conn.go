// Package access records how client connections end: in a metric, in the access log, and in a bounded history per player.
//
//	conn.Open(address)    // gateway/front, which owns the Conn
//	conn.End(cause)       // any layer that ends the connection; the first cause counts
//	recorder.Record(conn) // gateway/front, once, when the connection is closed
//
// Nothing here blocks, and counting traffic does not allocate.
package access

import (
	"net/netip"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
)

// Transport is the protocol of a connection.
type Transport uint8

// Each clear-text transport is followed by its TLS variant.
const (
	Unknown Transport = iota
	TCP
	TLS
	HTTP
	HTTPS
	WS
	WSS
)

var transportNames = []string{"unknown", "tcp", "tls", "http", "https", "ws", "wss"}

func (t Transport) String() string { return transportNames[t] }

// Session is what a session adds to the record of its connection.
type Session struct {
	Player     uint64 // 0 = not logged in
	Name       string
	Silent     time.Duration // since the client's last message
	Idle       time.Duration // since the last message in either direction
	Unanswered time.Duration // since the first Ping after the client's last Pong; 0 = no Ping is unanswered
	Signals    *Signals      // nil = the client has had none
}

// Signals counts the signals of a session.
type Signals struct {
	Sent, Received uint64
	Dropped        map[string]uint64 // of those sent, by reason
}

// processStart is the origin of monotonic times, which are a third of the size of a time.Time.
var processStart = time.Now()

// Conn is the record of an open connection. It is safe for concurrent use. The methods that sessions and HTTP call accept nil.
type Conn struct {
	in, out, calls atomic.Uint64

	mu         sync.Mutex
	client     netip.AddrPort
	opened     time.Duration // when the connection was accepted, as a duration since processStart
	end        *ending       // why and when the connection ended; nil = still open
	transport  Transport
	partial    bool // the counters are incomplete, because an earlier process served the connection and kept none
	handedOver bool // another process has taken over the connection and will record it
}

type ending struct {
	Cause
	Session
	at time.Time
}

// Of returns the record that a visitor of gateway/front carries, and nil for any other visitor.
func Of(visitor any) *Conn {
	if v, ok := visitor.(interface{ Access() *Conn }); ok {
		return v.Access()
	}
	return nil
}

// Open starts the record of an accepted connection, before c is shared.
func (c *Conn) Open(client netip.AddrPort) { c.client, c.opened = client, time.Since(processStart) }

// Resume is Open for a connection that another process has described in a hot restart.
func (c *Conn) Resume(m *linkpb.ClientConnection) {
	e := entryOf(m)
	c.client, c.transport, c.partial = e.client, e.transport, e.partial
	c.opened = time.Since(processStart) - e.duration
	c.in.Store(e.in)
	c.out.Store(e.out)
	c.calls.Store(e.calls)
}

// HandOver leaves recording the connection to the process that has taken it over.
func (c *Conn) HandOver() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.handedOver = true
}

// SetClient sets the address that a trusted proxy reports. Port 0 = unknown.
func (c *Conn) SetClient(client netip.AddrPort) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.client = client
}

// SetTransport sets the transport to TCP, HTTP or WS, or to its TLS variant.
func (c *Conn) SetTransport(clearText Transport, secure bool) {
	if c == nil {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.transport = clearText
	if secure {
		c.transport++
	}
}

// Received counts bytes from the client.
func (c *Conn) Received(bytes int) {
	if c != nil {
		c.in.Add(uint64(bytes))
	}
}

// Sent counts bytes to the client.
func (c *Conn) Sent(bytes int) {
	if c != nil {
		c.out.Add(uint64(bytes))
	}
}

// Called counts a call or an HTTP request.
func (c *Conn) Called() {
	if c != nil {
		c.calls.Add(1)
	}
}

// End is EndSession for a connection without a session.
func (c *Conn) End(cause Cause) { c.EndSession(cause, Session{}) }

// EndSession records why the connection ends. The first cause counts, except that a timeout replaces "closed by the peer".
// The kernel reports a timeout to only one of the reader and the writer. The other sees a closed connection, and may call first.
func (c *Conn) EndSession(cause Cause, s Session) {
	if c == nil {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	timedOut := cause.Reason == NotReading || cause.Reason == Silent
	corrects := timedOut && c.end != nil && c.end.Cause == Cause{Reason: Closed, ByPeer: true}
	if c.end == nil || corrects {
		cause.Detail = shorten(cause.Detail)
		c.end = &ending{cause, s, time.Now()}
	}
}

// maxDetail limits Cause.Detail, in bytes.
const maxDetail = 96

// shorten returns valid UTF-8 of at most maxDetail bytes, which does not keep a longer string alive.
func shorten(detail string) string {
	if len(detail) > maxDetail {
		detail = detail[:maxDetail-len("...")] + "..."
	}
	return strings.ToValidUTF8(detail, "")
}

// Describe returns the present state of a connection that has not been recorded yet.
func (c *Conn) Describe(s Session) *linkpb.ClientConnection {
	e, _ := c.entry(s)
	return e.message()
}

// entry returns a copy of the record. Its Session is the argument or, if the connection has ended, the one given to EndSession.
func (c *Conn) entry(open Session) (e entry, handedOver bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	e = entry{
		Session: open, client: c.client, transport: c.transport, partial: c.partial,
		duration: time.Since(processStart) - c.opened, in: c.in.Load(), out: c.out.Load(), calls: c.calls.Load(),
	}
	if c.end != nil {
		e.Cause, e.Session = c.end.Cause, c.end.Session
		e.closed, e.duration = c.end.at.UnixNano(), c.end.at.Sub(processStart)-c.opened
	}
	return e, c.handedOver
}
