// Package passage is the cluster's internal HTTP transport, for bodies that are too large for links. Each request has its own
// connection, so TCP provides backpressure, each end needs only one buffer, and a large transfer never delays a game move.
//
//	http.Serve(passage.Listen(port), handler)  // a node; passage.From(r.Context()) is the caller
//	nodes := passage.New(transport, addresses) // a gateway, or an operator
//	resp, err := nodes.RoundTrip(req)          // the host in req's URL is ignored
//
// The TLS handshake authenticates both ends. On loopback, the rest is unencrypted: it cannot be intercepted, and transfers
// are twice as fast.
//
// Any node can answer. An unreachable node is skipped, provided that none of the request's body has been read. If a node dies
// during a download, another one resumes it transparently.
//
// The package does not interpret the requests.
package passage

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"net"
	"net/http"
	"slices"
	"strconv"
	"sync/atomic"
	"time"

	"teahouse/pkg/cluster/httpcall"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/versions"
)

// protocol is HTTP/1.1 after the handshake of package peer.
func protocol() peer.Protocol { return peer.Protocol{Name: "passage", Versions: versions.Passage()} }

// Skip is the header that resumes a broken response. Its value is the number of body bytes already received.
const Skip = "X-Teahouse-Skip"

// Asker is the header that names the user on whose behalf a process makes a request.
const Asker = "X-Teahouse-Asker"

// Listen accepts this protocol's connections on a shared port.
func Listen(port *peer.Port) net.Listener { return listener{port.Listen(protocol()), port.Addr()} }

type listener struct {
	*peer.Listener
	addr net.Addr
}

func (l listener) Addr() net.Addr { return l.addr }

func (l listener) Close() error {
	l.Listener.Close()
	return nil
}

func (l listener) Accept() (net.Conn, error) {
	for {
		c, err := l.Listener.Accept()
		if err != nil {
			return nil, err
		}
		c.SetWriteDeadline(time.Now().Add(handshake))
		word := []byte{secured}
		if local(c) {
			word[0] = clear
		}
		if _, err := c.Write(word); err != nil {
			c.Close()
			continue
		}
		c.SetWriteDeadline(time.Time{})
		return &conn{Conn: c, raw: raw(c, word[0])}, nil
	}
}

// The first byte that a node sends says whether the rest of the connection is encrypted.
const (
	secured = 's'
	clear   = 'c'

	handshake = 2 * time.Second
)

// conn is a connection after the handshake.
type conn struct {
	*peer.Conn
	raw net.Conn // used for reads and writes: Conn itself, or the plain connection beneath its TLS
}

func (c *conn) Read(p []byte) (int, error)  { return c.raw.Read(p) }
func (c *conn) Write(p []byte) (int, error) { return c.raw.Write(p) }

// Close closes an unencrypted connection first, so that TLS cannot send a close_notify that the peer would not understand.
func (c *conn) Close() error {
	if c.raw != net.Conn(c.Conn) {
		c.raw.Close()
	}
	return c.Conn.Close()
}

// raw returns the connection beneath TLS if word, the node's first byte, selects plaintext. TLS cannot have buffered any plaintext:
// the node sends more only after a request, and the client sends that only after reading word.
func raw(c *peer.Conn, word byte) net.Conn {
	if t, ok := c.Conn.(*tls.Conn); ok && word == clear {
		return t.NetConn()
	}
	return c
}

// local reports whether both ends are on this machine.
func local(c net.Conn) bool {
	for _, end := range []net.Addr{c.LocalAddr(), c.RemoteAddr()} {
		if tcp, ok := end.(*net.TCPAddr); !ok || !tcp.IP.IsLoopback() {
			return false
		}
	}
	return true
}

// join is the client side of Accept.
func join(c *peer.Conn) (net.Conn, error) {
	word := make([]byte, 1)
	c.SetReadDeadline(time.Now().Add(handshake))
	_, err := io.ReadFull(c, word)
	if err == nil && word[0] != secured && (word[0] != clear || !local(c)) {
		err = errors.New("passage: the node offered an unencrypted connection, which is allowed only on loopback")
	}
	if err == nil {
		err = c.SetReadDeadline(time.Time{})
	}
	if err != nil {
		c.Close()
		return nil, err
	}
	return &conn{Conn: c, raw: raw(c, word[0])}, nil
}

type from struct{}

// Context adds the connection's authenticated peer to ctx, for From to return. Use it as http.Server.ConnContext.
func Context(ctx context.Context, c net.Conn) context.Context {
	return context.WithValue(ctx, from{}, c.(*conn).Peer)
}

// From returns the authenticated sender of a request.
func From(ctx context.Context) peer.Peer {
	who, _ := ctx.Value(from{}).(peer.Peer)
	return who
}

// Nodes is an http.RoundTripper that sends each request to any reachable node.
type Nodes struct {
	addresses func() map[string]string
	http      *http.Transport
	resumed   atomic.Uint64
}

// errUnreached means that the request was never sent to the node.
var errUnreached = errors.New("passage: node unreachable")

// New returns a Nodes that dials the nodes in addresses, which maps names to addresses.
func New(transport *peer.Transport, addresses func() map[string]string) *Nodes {
	return &Nodes{addresses: addresses, http: &http.Transport{
		DialContext: func(ctx context.Context, _, host string) (net.Conn, error) {
			name, _, err := net.SplitHostPort(host)
			if err != nil {
				return nil, err
			}
			c, err := transport.Dial(ctx, protocol(), addresses()[name], peer.Target{Role: peer.RoleNode, Name: name})
			var joined net.Conn
			if err == nil {
				joined, err = join(c)
			}
			if err != nil {
				return nil, fmt.Errorf("%w: %s: %w", errUnreached, name, err)
			}
			return joined, nil
		},
		MaxIdleConnsPerHost: 32, IdleConnTimeout: 30 * time.Second, ExpectContinueTimeout: 5 * time.Second,
		DisableCompression: true, ReadBufferSize: 64 << 10, WriteBufferSize: 64 << 10,
	}}
}

// Resumed counts the responses that were resumed after a failure.
func (n *Nodes) Resumed() uint64 { return n.resumed.Load() }

// Close closes idle connections.
func (n *Nodes) Close() { n.http.CloseIdleConnections() }

// RoundTrip implements http.RoundTripper. Its error wraps game.ErrOutcomeUnknown if a node may have received a change.
func (n *Nodes) RoundTrip(r *http.Request) (*http.Response, error) {
	resp, err := n.ask(r, 0, "")
	if err == nil && r.Method == http.MethodGet && resp.ContentLength > 0 && resp.StatusCode < 300 {
		resp.Body = &resumingBody{n: n, r: r, first: resp, body: resp.Body}
	}
	return resp, err
}

// ask tries the nodes in random order, except that it tries the node named by without last.
func (n *Nodes) ask(r *http.Request, skip int64, without string) (*http.Response, error) {
	names := slices.Sorted(maps.Keys(n.addresses()))
	rand.Shuffle(len(names), func(i, j int) { names[i], names[j] = names[j], names[i] })
	slices.SortStableFunc(names, func(a, b string) int { return cmp.Compare(same(a, without), same(b, without)) })
	body := &reusableBody{ReadCloser: r.Body}
	if r.Body == nil || r.Body == http.NoBody { // wrapped, an empty body would be sent chunked, without a length
		body = nil
	} else {
		defer func() { body.finish() }()
	}
	err := errors.New("passage: no nodes are known")
	for _, name := range names {
		out := r.Clone(r.Context())
		out.URL.Scheme, out.URL.Host = "http", name
		out.Host = cmp.Or(r.Host, r.URL.Host, "teahouse")
		if body != nil {
			out.Body = body
		}
		if skip > 0 {
			out.Header.Set(Skip, strconv.FormatInt(skip, 10))
		} else {
			out.Header.Del(Skip)
		}
		var resp *http.Response
		if resp, err = n.http.RoundTrip(out); err == nil {
			if body != nil {
				body.keep = true // the transport may still be sending it
			}
			return resp, nil
		}
		if r.Method != http.MethodGet && r.Method != http.MethodHead && !errors.Is(err, errUnreached) {
			return nil, httpcall.Lost(err)
		}
		if r.Context().Err() != nil || body != nil && body.used.Load() {
			break
		}
	}
	return nil, err
}

func same(a, b string) int {
	if a == b {
		return 1
	}
	return 0
}

// reusableBody wraps a request body so that it survives attempts on several nodes. finish closes it unless a node has taken it.
type reusableBody struct {
	io.ReadCloser
	used atomic.Bool
	keep bool
}

func (b *reusableBody) Read(p []byte) (int, error) {
	b.used.Store(true)
	return b.ReadCloser.Read(p)
}

func (b *reusableBody) Close() error { return nil }

func (b *reusableBody) finish() {
	if !b.keep {
		b.ReadCloser.Close()
	}
}

// resumingBody is a response body that resumes on another node if its node dies.
type resumingBody struct {
	n     *Nodes
	r     *http.Request
	first *http.Response
	body  io.ReadCloser
	read  int64
	tries int
}

// mostTries limits how often one response is resumed.
const mostTries = 5

func (a *resumingBody) Read(p []byte) (int, error) {
	for {
		got, err := a.body.Read(p)
		a.read += int64(got)
		if err == nil || a.read == a.first.ContentLength || a.r.Context().Err() != nil {
			return got, err
		}
		if got > 0 {
			return got, nil
		}
		if a.tries++; a.tries > mostTries || !a.resume() {
			return 0, err
		}
	}
}

// resume requests the rest of the body, and reports whether it got it with the content unchanged.
func (a *resumingBody) resume() bool {
	resp, err := a.n.ask(a.r, a.read, a.first.Request.URL.Host)
	if err != nil {
		return false
	}
	for _, name := range []string{"ETag", "Last-Modified", "Content-Range", "Content-Type"} {
		if resp.Header.Get(name) != a.first.Header.Get(name) {
			resp.Body.Close()
			return false
		}
	}
	if resp.StatusCode != a.first.StatusCode || resp.ContentLength != a.first.ContentLength-a.read {
		resp.Body.Close()
		return false
	}
	a.body.Close()
	a.body = resp.Body
	a.first.Request = resp.Request
	a.n.resumed.Add(1)
	return true
}

func (a *resumingBody) Close() error { return a.body.Close() }
