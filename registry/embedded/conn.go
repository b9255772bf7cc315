package embedded

import (
	"context"
	"net"
	"net/http"
	"sync"

	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/versions"
)

// protocol is HTTP/1.1 after the handshake of package peer.
func protocol() peer.Protocol {
	return peer.Protocol{Name: "registry", Versions: versions.Range{Min: 1, Max: 1}}
}

// hostName is the Host header of all requests, whatever the server's address. No web page has such a host, so a browser
// cannot send it.
const hostName = "teahouse-registry"

// Transport carries the requests of package consul to the server at addr:
//
//	consul.New(consul.Config{Addr: addr, Token: token, Transport: embedded.Transport(t, addr)})
func Transport(t *peer.Transport, addr string) http.RoundTripper {
	return &transport{http.Transport{
		DialContext: func(ctx context.Context, _, _ string) (net.Conn, error) {
			return t.Dial(ctx, protocol(), addr, peer.Target{Role: peer.RoleRegistry})
		},
		MaxIdleConnsPerHost: 4,
		DisableCompression:  true,
	}}
}

type transport struct{ http.Transport }

func (t *transport) RoundTrip(req *http.Request) (*http.Response, error) {
	req = req.Clone(req.Context())
	req.Host = hostName
	return t.Transport.RoundTrip(req)
}

// listener accepts the connections of authenticated processes, up to a limit per process and in total.
type listener struct {
	*peer.Listener
	addr  net.Addr
	conns *crowd
}

func (l *listener) Addr() net.Addr { return l.addr }

func (l *listener) Close() error {
	l.Listener.Close()
	return nil
}

func (l *listener) Accept() (net.Conn, error) {
	for {
		c, err := l.Listener.Accept()
		if err != nil {
			return nil, err
		}
		if l.conns.enter(c.Peer.Identity.String()) {
			return &conn{Conn: c, left: l.conns.leave}, nil
		}
		c.Close()
	}
}

// conn is a connection that counts toward the listener's limits until it is closed.
type conn struct {
	*peer.Conn
	once sync.Once
	left func(owner string)
}

func (c *conn) Close() error {
	c.once.Do(func() { c.left(c.Peer.Identity.String()) })
	return c.Conn.Close()
}

// process is the context key for the peer.Identity that sent a request.
type process struct{}

func withProcess(ctx context.Context, c net.Conn) context.Context {
	return context.WithValue(ctx, process{}, c.(*conn).Peer.Identity)
}

func processOf(r *http.Request) peer.Identity {
	who, _ := r.Context().Value(process{}).(peer.Identity)
	return who
}
