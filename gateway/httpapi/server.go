package httpapi

import (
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

	"teahouse/gateway/internal/access"
	"teahouse/gateway/session"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/token"
	"teahouse/pkg/wire/wirepb"
)

const (
	// connRoom is what an open connection costs about, in bytes.
	connRoom = 16 << 10
	// usualHeader is how much of a request's header connRoom covers. A connection takes the rest from its address when it needs it.
	usualHeader = 12 << 10
	// maxHeader and maxBody bound a request; net/http adds some to the former. nginx passes up to 32 KiB of headers by default, and
	// single sign-on cookies come close to that.
	maxHeader = 32 << 10
	maxBody   = 4 << 10
	// maxIDToken limits the body of auth.oidc. ID tokens that list groups or roles exceed maxBody.
	maxIDToken = 16 << 10
	// maxFile is that of a body with a recorded hand, and maxFiles how many of these are read and answered at once.
	maxFile  = 56 << 10
	maxFiles = 64
	// patience is how long a client may take to ask, or to read an answer of the API.
	patience = 5 * time.Second
	// download is how long it may take to read a file.
	download = time.Minute
	// idle is the default of Config.IdleTimeout.
	idle = 15 * time.Second
	// grace is how long answers under way may take when Run ends.
	grace = time.Second
)

// Config is what a Server needs. Upstream, Logins, Verifier and Socket are required.
type Config struct {
	Upstream Upstream
	Logins   Logins
	Verifier Verifier
	// Socket serves a WebSocket, closes it and calls Visitor.Leave, perhaps long after it has returned. Required.
	Socket func(net.Conn, Visitor, session.Via)
	// Objects asks the nodes for other projects' objects, and for clips. Default: nobody does.
	Objects http.RoundTripper
	// Page is the browser client, for every path that is not the API's. Default: there is none.
	Page http.Handler
	// Origins are pages elsewhere that may change something here and open sockets, such as https://play.example.
	Origins []string
	// Proxies are the networks of trusted HTTP proxies, the same as front.Config.HTTPProxies. Default: forwarding headers are ignored.
	Proxies []netip.Prefix
	// ForwardedHeader is the header that they write: HeaderXForwardedFor or HeaderForwarded. Default: the former if a request has it.
	ForwardedHeader string
	// TLSOnly rejects requests that reached one of Proxies in clear text, except health checks.
	TLSOnly bool
	// IdleTimeout is how long a connection may wait for its next request. Default: 15 s.
	IdleTimeout time.Duration
	// Missing says what keeps calls from being executed; nothing = ready. Default: always nothing.
	Missing func() []string
	// Drained reports whether the gateway is out of service, so that it keeps no connection alive. May be nil.
	Drained func() bool
	// Version says what this binary is.
	Version string
	// Now is the clock. Default: time.Now.
	Now func() time.Time
	// Logger gets what an operator should know. Default: no logging.
	Logger *slog.Logger
}

// Upstream brings calls to the nodes; gateway/upstream implements it.
type Upstream interface {
	Call(req *linkpb.Request, scope wirepb.Scope, done func(*linkpb.Response))
}

// Logins is what the gateway's sessions know of logins; *session.Hub is one.
type Logins interface {
	// Ended reports whether a login is known to have been ended before its time.
	Ended(player, family uint64) bool
	// Number is one that no session has, so that nodes can tell callers apart.
	Number() uint64
}

// Verifier tells whose a token is.
type Verifier interface {
	session.Verifier
	VerifyAccess(text string, now time.Time) (token.Claims, error)
}

// Visitor is where a client comes from, and what it shares with others there; *front.Visit is one.
type Visitor interface {
	session.Visitor
	// Secure reports whether the client speaks TLS.
	Secure() bool
	// Request reports whether the address may ask for something now, and takes that as done.
	Request() bool
	// Known gives back what the last Request has taken: it was that of somebody with a key.
	Known()
}

// Server answers requests on connections that others accept.
type Server struct {
	// immutable
	cfg     Config
	http    *http.Server
	conns   chan net.Conn
	closed  chan struct{}
	close   func() // closes closed, once
	foreign *http.CrossOriginProtection
	routes  map[string]route
	files   chan struct{} // has one for each file on its way
	checks  chan struct{} // has one for each token that is being verified

	warned  struct{ origin, proxy, header throttle }
	stats   counters
	parting atomic.Bool // see Part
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
			return nil, errors.New("httpapi: --origin must look like https://play.example, without a path: " + err.Error())
		}
	}
	s.close = sync.OnceFunc(func() { close(s.closed) })
	s.routes = s.newRoutes()
	s.http = &http.Server{
		Handler:           http.HandlerFunc(s.answer),
		ReadHeaderTimeout: patience, WriteTimeout: download, IdleTimeout: cmp.Or(cfg.IdleTimeout, idle),
		MaxHeaderBytes: maxHeader, // no ReadTimeout: it would end what waits for a node; bodies have their own
		ConnState:      noteState,
		ConnContext: func(ctx context.Context, c net.Conn) context.Context {
			return context.WithValue(ctx, clientKey{}, c)
		},
		// net/http reports here what clients do wrong; anybody could fill a log with it.
		ErrorLog: log.New(io.Discard, "", 0),
	}
	return s, nil
}

// Run answers until ctx ends. Then connections without a request are closed at once, and the others after a second.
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
	s.http.Serve(listener{s}) // ends only by the above
	<-quiet
}

// Part closes the connections that wait for their next request, and lets each other one end with its answer. So clients come anew, to
// whoever listens then, and none loses what is under way.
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
	record *access.Conn  // of from; nil = it keeps none
	secure bool          // over TLS
	id     uint64        // for the nodes
	over   chan struct{} // closed when net/http has done with it
	end    func()        // closes over, once

	answering atomic.Bool  // a request's header is complete and its answer is not
	header    atomic.Int64 // bytes read while not answering, since the last request
	grown     atomic.Bool  // longHeaderRoom is held
	outcome   outcome

	// Owned by the request that is being answered; one follows the other.
	resumed bool   // a good token has been counted
	then    func() // what goes on with the connection, once over
}

type clientKey struct{}

// longHeaderRoom is what a header beyond usualHeader costs in addition to connRoom.
const longHeaderRoom = maxHeader - usualHeader

// Read accounts for the memory of long headers.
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

// Close is called by net/http, unless the connection goes on as something else.
func (c *client) Close() error {
	defer c.end()
	return c.Conn.Close()
}

// CloseWrite lets net/http say its last word to somebody who still sends.
func (c *client) CloseWrite() error {
	if half, ok := c.Conn.(interface{ CloseWrite() error }); ok {
		return half.CloseWrite()
	}
	return errors.ErrUnsupported
}

// Serve answers the client until the connection ends, and calls from.Leave. If it becomes a socket, Config.Socket does that.
func (s *Server) Serve(conn net.Conn, from Visitor) {
	s.stats.accepted.Add(1)
	if !from.Hold(connRoom) {
		defer from.Leave()
		if health, ok := from.(checker); ok && health.AnswerCheck(conn) {
			return
		}
		s.stats.full.Add(1)
		access.Of(from).End(noMemory)
		sendAway(conn)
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
		c.then() // here, because this goroutine has not grown as that of net/http has
		return
	}
	c.record.End(s.cause(c))
	from.Leave()
}

// sendAway tells somebody without reading what he wants that there is no room.
func sendAway(conn net.Conn) {
	defer conn.Close()
	conn.SetDeadline(time.Now().Add(grace))
	if _, err := io.WriteString(conn, "HTTP/1.1 503 Service Unavailable\r\nRetry-After: 2\r\nContent-Length: 0\r\nConnection: close\r\n\r\n"); err != nil {
		return
	}
	if half, ok := conn.(interface{ CloseWrite() error }); ok && half.CloseWrite() == nil {
		io.CopyN(io.Discard, conn, 64<<10) // else what is unread would destroy the answer on its way
	}
}

type counters struct {
	conns                                      atomic.Int64
	accepted, full, requests, foreign, sockets atomic.Uint64
	answers                                    [600]atomic.Uint64
}

// Stats counts who came by HTTP, and what became of it.
type Stats struct {
	Conns    int    // now, without those that have become sockets
	Accepted uint64 // connections
	Full     uint64 // of these, sent away because there was no room
	Requests uint64
	Foreign  uint64         // refused because a page elsewhere had sent them
	Sockets  uint64         // that have become a socket
	Answers  map[int]uint64 `metric:"label=status"` // by status
}

// Stats may be called at any time.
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
