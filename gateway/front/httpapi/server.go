package httpapi

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"io"
	"log"
	"log/slog"
	"net"
	"net/http"
	"net/netip"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"teahouse/gateway/conn/access"
	"teahouse/gateway/conn/availability"
	"teahouse/gateway/front/cors"
	"teahouse/gateway/session"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/wire/wirepb"
)

const (
	// connRoom is the approximate memory of an open connection, in bytes.
	connRoom = 16 << 10
	// usualHeader is how much of a request's header connRoom covers. A longer header reserves more from the address's quota.
	usualHeader = 12 << 10
	// maxHeader and maxBody limit a request; net/http adds some slack to the former. nginx passes up to 32 KiB of headers by
	// default, and single sign-on cookies come close to that.
	maxHeader = 32 << 10
	maxBody   = 4 << 10
	// maxIDToken limits the body of auth.oidc and auth.exchange. ID tokens that list groups or roles exceed maxBody.
	maxIDToken = 16 << 10
	// maxFile limits a body with a recorded hand. maxFiles limits how many large requests are in progress at once.
	maxFile  = 56 << 10
	maxFiles = 64
	// patience is how long a client may take to send a header or a body, or to read an API response. Large ones get more (slow.go).
	patience = 5 * time.Second
	// download is how long a client may take to read a file.
	download = time.Minute
	// idle is the default of Config.IdleTimeout.
	idle = 15 * time.Second
	// grace is how long responses in progress may take when Run ends, and how long a refused client's input is drained.
	grace = time.Second
)

// Config is what a Server needs. Upstream, Logins, Verifier and Socket are required.
type Config struct {
	Upstream Upstream
	Logins   Logins
	Verifier Verifier
	// Socket serves a WebSocket and closes it. It must then call Visitor.Leave, which may be long after it has returned. Required.
	Socket func(net.Conn, Visitor, session.Via)
	// Objects forwards requests for S3 objects and clips to the nodes. Default: such requests are refused.
	Objects http.RoundTripper
	// Page serves the web client, on every path outside the API. Default: no web client.
	Page http.Handler
	// Origins lists other web origins, such as https://play.example, whose pages may make changes and open WebSockets.
	Origins cors.Origins
	// Proxies are the networks of trusted HTTP proxies, the same as front.Config.HTTPProxies. Default: forwarding headers are ignored.
	Proxies []netip.Prefix
	// ForwardedHeader is the header that Proxies write: HeaderXForwardedFor or HeaderForwarded. Default: the former if a request has it.
	ForwardedHeader string
	// TLSOnly rejects requests that reached one of Proxies in clear text, except health checks.
	TLSOnly bool
	// IdleTimeout is how long a connection may wait for its next request. Default: 15 s.
	IdleTimeout time.Duration
	// Missing lists the reasons why the gateway is not ready; empty = ready. Default: always ready.
	Missing func() []string
	// Drained reports whether the gateway is out of service, so that it keeps no connection alive. May be nil.
	Drained func() bool
	// Version is the build that /version reports.
	Version string
	// Now is the clock. Default: time.Now.
	Now func() time.Time
	// Logger receives messages for the operator. Default: no logging.
	Logger *slog.Logger
}

// Upstream sends calls to the nodes; gateway/upstream implements it.
type Upstream interface {
	Call(req *linkpb.Request, scope wirepb.Scope, done func(*linkpb.Response))
}

// Logins provides the gateway's revocation list and session ids; *session.Hub implements it.
type Logins interface {
	// RevocationReason returns why a login was revoked, or "" if this gateway knows of no revocation.
	RevocationReason(player, family uint64) string
	// Number returns an unused session id, so that nodes can distinguish callers.
	Number() uint64
}

// Verifier checks session tokens and access tokens.
type Verifier interface {
	session.Verifier
	VerifyAccess(text string, now time.Time) (token.Claims, error)
}

// Visitor holds the limits that a client shares with others from the same address; *front.Visit implements it.
type Visitor interface {
	session.Visitor
	// Request reports whether the address may make a request now, and if so counts it.
	Request() bool
	// Known refunds the last Request, because it was signed with a valid S3 key.
	Known()

	// Check returns the response to a health check.
	Check(availability.Check) (status int, body string)
	// AnswerCheck answers the request on conn if it is a health check, and reports whether it was. It copies what it reads to read.
	AnswerCheck(conn net.Conn, read io.Writer) bool

	// Proxy returns the peer's address, and whether it is a trusted HTTP proxy.
	Proxy() (netip.Addr, bool)
	// Assign applies a client's limits to a proxy's connection, until Release.
	Assign(client netip.Addr, secure, dedicated bool) (refusal *wirepb.Bye)
	Release()
}

// Server serves HTTP on the connections that are passed to Serve.
type Server struct {
	// immutable
	cfg     Config
	http    *http.Server
	conns   chan net.Conn
	closed  chan struct{}
	close   func() // closes the channel closed; safe to call repeatedly
	foreign *http.CrossOriginProtection
	routes  map[string]route
	files   chan struct{} // semaphore for large requests in progress
	checks  chan struct{} // semaphore for token verifications

	warned  struct{ origin, proxy, header throttle }
	stats   counters
	parting atomic.Bool // Part was called: the gateway is shutting down
}

// New makes a Server. Until Run, connections wait.
func New(cfg Config) (*Server, error) {
	if cfg.Upstream == nil || cfg.Logins == nil || cfg.Verifier == nil || cfg.Socket == nil {
		return nil, errors.New("httpapi: Upstream, Logins, Verifier and Socket are required")
	}
	if cfg.IdleTimeout < 0 {
		return nil, errors.New("httpapi: --http-idle-timeout must not be negative")
	}
	if cfg.Missing == nil {
		cfg.Missing = func() []string { return nil }
	}
	if cfg.Now == nil {
		cfg.Now = time.Now
	}
	if cfg.Logger == nil {
		cfg.Logger = slog.New(slog.DiscardHandler)
	}
	s := &Server{cfg: cfg, conns: make(chan net.Conn), closed: make(chan struct{}), files: make(chan struct{}, maxFiles), foreign: http.NewCrossOriginProtection()}
	s.checks = make(chan struct{}, max(1, runtime.GOMAXPROCS(0)/2))
	for _, origin := range cfg.Origins {
		if err := s.foreign.AddTrustedOrigin(origin); err != nil {
			return nil, err
		}
	}
	s.close = sync.OnceFunc(func() { close(s.closed) })
	s.routes = s.newRoutes()
	s.http = &http.Server{
		Handler:           http.HandlerFunc(s.answer),
		ReadHeaderTimeout: patience, WriteTimeout: download, IdleTimeout: cmp.Or(cfg.IdleTimeout, idle),
		MaxHeaderBytes: maxHeader, // no ReadTimeout, which would cancel calls that wait for a node; bodies get their own deadline
		ConnState:      noteState,
		ConnContext: func(ctx context.Context, c net.Conn) context.Context {
			return context.WithValue(ctx, clientKey{}, c)
		},
		// net/http logs client errors here, so any client could flood the log.
		ErrorLog: log.New(io.Discard, "", 0),
	}
	return s, nil
}

// Run serves until ctx ends. It then closes idle connections at once, and the others within a second.
func (s *Server) Run(ctx context.Context) {
	quiet := make(chan struct{})
	context.AfterFunc(ctx, func() {
		defer close(quiet)
		late, cancel := context.WithTimeout(context.WithoutCancel(ctx), grace)
		defer cancel()
		if s.http.Shutdown(late) != nil {
			s.http.Close()
		}
	})
	s.http.Serve(listener{s}) // returns only after the Shutdown above
	<-quiet
}

// Part closes idle connections, and makes each other one close after its response. Clients thus reconnect to whichever
// process listens by then, and no request in progress is lost.
func (s *Server) Part() {
	s.parting.Store(true)
	s.http.SetKeepAlivesEnabled(false)
}

// listener hands the connections to net/http.
type listener struct{ s *Server }

func (l listener) Accept() (net.Conn, error) {
	select {
	case c := <-l.s.conns:
		return c, nil
	case <-l.s.closed:
		return nil, net.ErrClosed
	}
}

func (l listener) Close() error   { l.s.close(); return nil }
func (l listener) Addr() net.Addr { return &net.TCPAddr{} }

// client is one connection.
type client struct {
	net.Conn
	from   Visitor
	record *access.Conn  // the connection's access log record; nil = the Visitor has none
	secure bool          // over TLS
	id     uint64        // the session id that nodes see
	over   chan struct{} // closed when net/http is done with the connection
	end    func()        // closes the channel over; safe to call repeatedly

	answering atomic.Bool  // a request's header has been read, and its response is not complete
	header    atomic.Int64 // bytes read while not answering, since the last request
	grown     atomic.Bool  // the connection has reserved longHeaderRoom
	outcome   outcome

	// Owned by the current request. Requests on a connection run one at a time.
	resumed bool   // a resume refunds nothing to the rate limit on connections: one already has, or the peer is a proxy
	then    func() // set by an upgrade: serves the WebSocket once net/http is done with the connection
}

type clientKey struct{}

// longHeaderRoom is what a header beyond usualHeader costs in addition to connRoom.
const longHeaderRoom = maxHeader - usualHeader

// Read reserves more memory once a request's header exceeds usualHeader, and fails if none is available.
func (c *client) Read(p []byte) (int, error) {
	if !c.answering.Load() && c.header.Load() > usualHeader && !c.grown.Load() {
		if !c.from.Hold(longHeaderRoom) {
			c.record.End(noMemory)
			return 0, errors.New("httpapi: no memory for a long header")
		}
		c.grown.Store(true)
	}
	n, err := c.Conn.Read(p)
	c.record.Received(n)
	c.outcome.failed(err, true)
	if !c.answering.Load() {
		c.header.Add(int64(n))
	}
	return n, err
}

// Close is called by net/http, unless the connection is hijacked.
func (c *client) Close() error {
	defer c.end()
	return c.Conn.Close()
}

// CloseWrite lets net/http deliver its last response to a client that is still sending.
func (c *client) CloseWrite() error {
	if half, ok := c.Conn.(interface{ CloseWrite() error }); ok {
		return half.CloseWrite()
	}
	return errors.ErrUnsupported
}

// Serve serves HTTP until the connection ends, and then calls from.Leave. After an upgrade, Config.Socket takes over both duties.
func (s *Server) Serve(conn net.Conn, from Visitor) {
	s.stats.accepted.Add(1)
	if !from.Hold(connRoom) {
		defer from.Leave()
		var start bytes.Buffer
		if from.AnswerCheck(conn, &start) {
			return
		}
		s.stats.full.Add(1)
		access.Of(from).End(noMemory)
		s.sendAway(conn, io.MultiReader(&start, conn))
		return
	}
	c := &client{Conn: conn, from: from, record: access.Of(from), secure: from.Secure(), id: s.cfg.Logins.Number(), over: make(chan struct{})}
	c.end = sync.OnceFunc(func() { close(c.over) })
	s.stats.conns.Add(1)
	select {
	case s.conns <- c:
		<-c.over
	case <-s.closed:
		conn.Close()
	}
	s.stats.conns.Add(-1)
	from.Hold(-connRoom)
	if c.grown.Load() {
		from.Hold(-longHeaderRoom)
	}
	if c.then != nil {
		c.then() // serve the WebSocket on this goroutine, whose stack is smaller than that of net/http's
		return
	}
	c.record.End(s.cause(c))
	from.Leave()
}

// sendAway responds to a request with 503, and closes the connection.
func (s *Server) sendAway(conn net.Conn, request io.Reader) {
	defer conn.Close()
	conn.SetDeadline(time.Now().Add(grace))
	refusal := s.cfg.Origins.Adapt(request, []byte("HTTP/1.1 503 Service Unavailable\r\nRetry-After: 2\r\nContent-Length: 0\r\nConnection: close\r\n\r\n"))
	conn.SetDeadline(time.Now().Add(grace))
	if _, err := conn.Write(refusal); err != nil {
		return
	}
	if half, ok := conn.(interface{ CloseWrite() error }); ok && half.CloseWrite() == nil {
		io.CopyN(io.Discard, conn, 64<<10) // closing with unread input would destroy the response in transit
	}
}

type counters struct {
	conns                                      atomic.Int64
	accepted, full, requests, foreign, sockets atomic.Uint64
	answers                                    [600]atomic.Uint64
}

// Stats counts HTTP connections, requests and responses.
type Stats struct {
	Conns    int    // connections open now, without WebSockets
	Accepted uint64 // connections received in total
	Full     uint64 // connections refused for lack of memory; Accepted includes them
	Requests uint64
	Foreign  uint64         // cross-origin requests refused
	Sockets  uint64         // upgrades to WebSocket
	Answers  map[int]uint64 `metric:"label=status"` // responses by HTTP status
}

// Stats returns the current counters. It may be called at any time.
func (s *Server) Stats() Stats {
	c := &s.stats
	out := Stats{
		Conns: int(c.conns.Load()), Accepted: c.accepted.Load(), Full: c.full.Load(), Requests: c.requests.Load(),
		Foreign: c.foreign.Load(), Sockets: c.sockets.Load(), Answers: map[int]uint64{},
	}
	for status := range c.answers {
		if n := c.answers[status].Load(); n > 0 {
			out.Answers[status] = n
		}
	}
	return out
}
