package peer

import (
	"context"
	"crypto/tls"
	"errors"
	"net"
	"slices"
)

// EnrollProtocol is the TLS application protocol (ALPN) of a process that asks a node for a certificate.
const EnrollProtocol = "teahouse-enroll/1"

// errServedAtEntrance ends the acceptor's side of such a connection. It is not a refusal.
var errServedAtEntrance = errors.New("peer: served at the entrance")

// Entrance serves the connections of EnrollProtocol, whose peers have no valid certificate yet.
type Entrance struct {
	// Credentials are what the Port presents to them.
	Credentials *Credentials
	// Serve gets a connection after the TLS handshake, which has proved only that the peer holds the key of its certificate. It must
	// set a deadline. Until it returns, the connection counts against the limits on unauthenticated ones.
	Serve func(context.Context, *tls.Conn)
}

// SetEntrance makes the Port accept EnrollProtocol. Call it before Run.
func (p *Port) SetEntrance(e Entrance) { p.entrance = &e }

// server is tls.Server, which also offers EnrollProtocol if the Port has an Entrance.
func (p *Port) server(nc net.Conn, usual *tls.Config) *tls.Conn {
	usual.GetConfigForClient = func(hello *tls.ClientHelloInfo) (*tls.Config, error) {
		if p.entrance == nil || !slices.Contains(hello.SupportedProtos, EnrollProtocol) {
			return nil, nil
		}
		cfg := usual.Clone()
		cfg.NextProtos = []string{EnrollProtocol}
		cfg.Certificates = []tls.Certificate{p.entrance.Credentials.current().cert}
		return cfg, nil
	}
	return tls.Server(nc, usual)
}

// serveAtEntrance serves a connection that has chosen EnrollProtocol, and reports whether it was one.
func (p *Port) serveAtEntrance(ctx context.Context, nc net.Conn) bool {
	c, isTLS := nc.(*tls.Conn)
	if !isTLS || c.ConnectionState().NegotiatedProtocol != EnrollProtocol {
		return false
	}
	defer context.AfterFunc(ctx, func() { c.NetConn().Close() })()
	p.entrance.Serve(ctx, c)
	return true
}
