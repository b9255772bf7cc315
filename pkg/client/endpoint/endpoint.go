// Package endpoint connects to a gateway over the transport that its URL names.
//
//	d, err := endpoint.New("tls://a.example:7700,wss://b.example", endpoint.Config{})
//	conn, err := d.Dial(ctx) // each call uses the next address
//
// The schemes tls and wss trust the system's CAs, or those in a file: tls://127.0.0.1:7700?ca=ca.pem.
//
// On every transport, the connection carries the length-prefixed frames of pkg/wire. Package client uses it, and so do
// tools that speak the protocol directly.
package endpoint

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"net/url"
	"strings"
	"sync/atomic"
	"time"

	"teahouse/pkg/base/textfile"
	"teahouse/pkg/wire"
)

// Config configures a Dialer. The zero value is usable.
type Config struct {
	// TCP opens the underlying TCP connection. Default: a net.Dialer.
	TCP func(ctx context.Context, addr string) (net.Conn, error)
	// First is the index of the address to dial first. The others follow in order.
	First uint32
	// StepTimeout limits each step of an attempt: the TCP connection, TLS with the WebSocket upgrade, and the greeting. Default: 20 s.
	StepTimeout time.Duration
}

// Dialer rotates through its addresses, and through the IP addresses of each host name. It is safe for concurrent use.
type Dialer struct {
	// immutable
	tcp         func(ctx context.Context, addr string) (net.Conn, error)
	lookup      func(ctx context.Context, host string) ([]string, error)
	addresses   []address
	stepTimeout time.Duration

	next atomic.Uint32
}

type address struct {
	*url.URL
	tls *tls.Config // nil = no TLS
	ips *rotation
}

// ports holds the default port of each scheme.
var ports = map[string]string{"tcp": "7700", "tls": "7700", "ws": "80", "wss": "443"}

// New parses a comma-separated list of addresses: host:port, or URLs with the scheme tcp, tls, ws or wss. A site's http or https URL
// stands for its WebSocket endpoint.
func New(addrs string, cfg Config) (*Dialer, error) {
	d := &Dialer{tcp: cfg.TCP, lookup: net.DefaultResolver.LookupHost, stepTimeout: cmp.Or(cfg.StepTimeout, 20*time.Second)}
	for text := range strings.SplitSeq(addrs, ",") {
		a, err := parse(strings.TrimSpace(text))
		if err != nil {
			return nil, err
		}
		a.ips = new(rotation)
		d.addresses = append(d.addresses, a)
	}
	if d.tcp == nil {
		var plain net.Dialer
		d.tcp = func(ctx context.Context, addr string) (net.Conn, error) { return plain.DialContext(ctx, "tcp", addr) }
	}
	d.next.Store(cfg.First % uint32(len(d.addresses)))
	return d, nil
}

func parse(text string) (a address, err error) {
	if !strings.Contains(text, "://") {
		if _, _, err := net.SplitHostPort(text); err != nil {
			return a, fmt.Errorf("address %q: expected host:port, or a URL such as wss://play.example", text)
		}
		return address{URL: &url.URL{Scheme: "tcp", Host: text}}, nil
	}
	u, err := url.Parse(text)
	if err != nil {
		return a, fmt.Errorf("address %q is not a valid URL", text)
	}
	if u.Scheme == "http" || u.Scheme == "https" {
		u.Scheme, u.Fragment = strings.Replace(u.Scheme, "http", "ws", 1), ""
	}
	port, known := ports[u.Scheme]
	web, secure := u.Scheme == "ws" || u.Scheme == "wss", u.Scheme == "tls" || u.Scheme == "wss"
	query := u.Query()
	if secure {
		// The session cache lets a reconnect resume the TLS session without a full handshake.
		a.tls = &tls.Config{ServerName: u.Hostname(), ClientSessionCache: tls.NewLRUClientSessionCache(1), MinVersion: tls.VersionTLS12}
		a.tls.NextProtos = []string{wire.ALPN}
		if web {
			a.tls.NextProtos = []string{"http/1.1"}
		}
		if file := query.Get("ca"); file != "" {
			if a.tls.RootCAs, err = roots(file); err != nil {
				return a, err
			}
		}
		query.Del("ca")
		u.RawQuery = query.Encode()
	}
	switch {
	case !known:
		return a, fmt.Errorf("address %q: the scheme is one of tcp, tls, ws, wss, http and https", u.Redacted())
	case u.Hostname() == "" || u.User != nil || u.Fragment != "" || !web && (len(query) > 0 || strings.Trim(u.Path, "/") != ""):
		return a, fmt.Errorf("address %q: expected %s://host:port", u.Redacted(), u.Scheme)
	}
	if u.Port() == "" {
		u.Host = net.JoinHostPort(u.Hostname(), port)
	}
	if web && strings.Trim(u.Path, "/") == "" {
		u.Path = "/ws"
	}
	a.URL = u
	return a, nil
}

// open starts the address's transport on a TCP connection.
func (a address) open(ctx context.Context, conn net.Conn) (net.Conn, error) {
	if a.tls != nil {
		secure, err := handshake(ctx, conn, a.tls)
		if err != nil {
			return nil, err
		}
		conn = secure
	}
	if a.Scheme == "ws" || a.Scheme == "wss" {
		return upgrade(conn, a.URL)
	}
	return conn, nil
}

// handshake keeps the session ticket if the connection merely broke. Package tls drops it after any failure, so that a client which
// an overloaded gateway has shed would come back with a more expensive, full handshake.
func handshake(ctx context.Context, conn net.Conn, cfg *tls.Config) (*tls.Conn, error) {
	ticket, _ := cfg.ClientSessionCache.Get(cfg.ServerName)
	secure := tls.Client(conn, cfg)
	err := secure.HandshakeContext(ctx)
	var op *net.OpError // a TLS alert is an OpError too, but its Op is neither "read" nor "write"
	broke := errors.Is(err, io.EOF) || errors.As(err, &op) && (op.Op == "read" || op.Op == "write")
	if ticket != nil && (broke || err != nil && ctx.Err() != nil) {
		cfg.ClientSessionCache.Put(cfg.ServerName, ticket)
	}
	return secure, err
}

// roots reads the CA certificates in a PEM file.
func roots(file string) (*x509.CertPool, error) {
	text, err := textfile.ReadPEM(file)
	if err != nil {
		return nil, err
	}
	pool := x509.NewCertPool()
	if !pool.AppendCertsFromPEM(text) {
		return nil, fmt.Errorf("%s: the file contains no PEM certificate", file)
	}
	return pool, nil
}
