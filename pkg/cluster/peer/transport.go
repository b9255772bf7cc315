package peer

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"net"
	"net/netip"
	"os"
	"sync/atomic"
	"syscall"
	"time"

	"teahouse/pkg/base/rawio"
	"teahouse/pkg/cluster/pause"
	"teahouse/pkg/cluster/versions"
)

// Protocol is what two processes use after the handshake.
type Protocol struct {
	Name     string
	Versions versions.Range // those that this end supports; the highest common one is chosen
}

// Peer is the process at the other end, as authenticated by the handshake.
type Peer struct {
	Identity
	Server string // Raft server id of a node, "" = it has none
	Boot   uint64 // how many times Server has started
	Run    uint64 // random id of the process; two may run on copies of one data directory
	After  uint64 // the Run of the process that it replaces in a hot restart; 0 = none
	Serial string // the number under which its certificate is revoked, hexadecimal; see Revocation
	issuer string // the same for its Issuer; "" = it has none
	Addr   string // remote address of this connection, for logs

	Protocol string // name of the connection's protocol
	Version  uint32 // its negotiated version
}

// Target is the peer that a dialer expects. Empty fields match any peer.
type Target struct{ Role, Name, Server string }

// Conn is a connection to an authenticated peer.
type Conn struct {
	net.Conn
	Peer Peer

	transport *Transport // nil in tests that make a Conn by hand
}

// Close ends the connection.
func (c *Conn) Close() error {
	if c.transport != nil {
		c.transport.live.remove(c)
	}
	return c.Conn.Close()
}

// Config describes this end of all connections. A zero timeout selects its default.
type Config struct {
	// Credentials authenticate this process. Without them, Claim is its identity and the Transport behaves as with Insecure.
	Credentials *Credentials
	Claim       Identity
	// Insecure sends this process's identity in clear text, and trusts the identities that peers claim. Both ends must use
	// it, and be on the same machine. It exists to measure performance without TLS.
	Insecure bool

	// Server is a node's Raft server id: its name, a dash and the disk's id. Boot is how often that server has started.
	Server string
	Boot   uint64
	// Admit may refuse an authenticated peer for the caller's own reasons. It is called during handshakes, from many
	// goroutines. The peer receives the error's text, and can recognize ErrOutdated. May be nil.
	Admit func(Peer) error

	// Outdated is called when a peer refuses this process because the peer has seen Server with a higher boot count. May be nil.
	Outdated func(by Peer)

	// Connect opens a connection, for simulations. Default: TCP.
	Connect func(ctx context.Context, addr string) (net.Conn, error)

	// DialTimeout limits connecting, and HandshakeTimeout the handshake after it. Defaults 1 s and 2 s.
	DialTimeout, HandshakeTimeout time.Duration
	// TimeoutMultiplier lengthens those two and the timeouts that detect a failed peer, for slow hosts. Default 1.
	TimeoutMultiplier Multiplier

	// Logger receives messages for the operator. Default: no logging.
	Logger *slog.Logger
}

// Transport makes connections to the other processes of the cluster, and accepts theirs (see Port). Its methods may be
// called from any goroutine.
type Transport struct {
	cfg   Config
	run   uint64        // random id of this process
	after atomic.Uint64 // run id of the process that this one replaces in a hot restart; 0 = none

	live   *live
	pauses pause.Detector
	nodes  pause.Nodes
}

// New checks the configuration and returns a Transport.
func New(cfg Config) (*Transport, error) {
	if cfg.DialTimeout == 0 {
		cfg.DialTimeout = time.Second
	}
	if cfg.HandshakeTimeout == 0 {
		cfg.HandshakeTimeout = 2 * time.Second
	}
	if cfg.Logger == nil {
		cfg.Logger = slog.New(slog.DiscardHandler)
	}
	t := &Transport{cfg: cfg, run: rand.Uint64(), live: new(live)}
	if cfg.Credentials != nil {
		t.live = &cfg.Credentials.live
	}
	switch {
	case cfg.DialTimeout < 0 || cfg.HandshakeTimeout < 0:
		return nil, errors.New("peer: times must be positive")
	case cfg.Credentials != nil && cfg.Claim != Identity{}:
		return nil, errors.New("peer: set either credentials or a claim, not both")
	case len(cfg.Server) > 2*MaxName:
		return nil, errors.New("peer: Server is too long")
	}
	if cfg.Insecure {
		cfg.Logger.Warn("INSECURE: cluster traffic is not encrypted and peers are not authenticated")
	}
	return t, t.Self().Validate()
}

// Self returns this process's identity.
func (t *Transport) Self() Identity {
	if t.cfg.Credentials != nil {
		return t.cfg.Credentials.Self()
	}
	return t.cfg.Claim
}

// Server is the Raft server id of this process, "" = it has none.
func (t *Transport) Server() string { return t.cfg.Server }

// Run returns a random id that distinguishes this process from others with the same name.
func (t *Transport) Run() uint64 { return t.run }

// Succeed declares that this process replaces the one with the same name and this Run, in a hot restart. Peers then keep their
// connections to both; otherwise the newer connection would replace the older. Call it before the first connection.
func (t *Transport) Succeed(run uint64) { t.after.Store(run) }

// Twins reports whether two processes with one name may be connected at the same time, because one is replacing the other.
func Twins(a, b Peer) bool {
	return a.Identity == b.Identity && a.Run != b.Run && (a.After == b.Run && b.Run != 0 || b.After == a.Run && a.Run != 0)
}

// Proven reports whether peers are authenticated by mutual TLS.
func (t *Transport) Proven() bool { return t.cfg.Credentials != nil && !t.cfg.Insecure }

// Dial connects to addr, and fails unless the expected process answers. ctx limits the dial, and does not close the connection
// later. The error wraps ErrStranger or ErrRefused if a process answered but one side refused the other.
func (t *Transport) Dial(ctx context.Context, p Protocol, addr string, want Target) (*Conn, error) {
	nc, err := t.connect(ctx, addr)
	if err != nil {
		return nil, err
	}
	return t.shake(ctx, rawio.Conn(nc), func(nc net.Conn) (*Conn, error) {
		secured, who, err := t.secure(ctx, nc, tls.Client)
		if err != nil {
			return nil, err
		}
		return t.greet(secured, who, p, want)
	})
}

func (t *Transport) connect(ctx context.Context, addr string) (net.Conn, error) {
	ctx, cancel := context.WithTimeout(ctx, t.Stretch(t.cfg.DialTimeout))
	defer cancel()
	if t.cfg.Connect != nil {
		return t.cfg.Connect(ctx, addr)
	}
	return new(net.Dialer).DialContext(ctx, "tcp", addr)
}

// shake runs a handshake within HandshakeTimeout, and closes the connection if it fails.
func (t *Transport) shake(ctx context.Context, nc net.Conn, run func(net.Conn) (*Conn, error)) (*Conn, error) {
	err := nc.SetDeadline(time.Now().Add(t.Stretch(t.cfg.HandshakeTimeout)))
	if err != nil {
		return nil, errors.Join(err, nc.Close())
	}
	stop := context.AfterFunc(ctx, func() { nc.SetDeadline(time.Unix(1, 0)) })
	c, err := run(nc)
	if !stop() {
		err = errors.Join(ctx.Err(), err)
	}
	if err == nil {
		err = nc.SetDeadline(time.Time{})
	}
	if err != nil {
		nc.Close()
		return nil, err
	}
	return c, nil
}

// secure performs the TLS handshake, if TLS is used, and returns the identity in the peer's certificate.
func (t *Transport) secure(ctx context.Context, nc net.Conn, side func(net.Conn, *tls.Config) *tls.Conn) (net.Conn, Peer, error) {
	if !t.Proven() {
		if remote, err := netip.ParseAddrPort(nc.RemoteAddr().String()); err != nil || !remote.Addr().Unmap().IsLoopback() {
			return nil, Peer{}, fmt.Errorf("%w: %s is not a local address, and this process has no certificates", ErrStranger, nc.RemoteAddr())
		}
		return nc, Peer{}, nil // the identity comes from its Hello
	}
	m := t.cfg.Credentials.current()
	c := side(nc, &tls.Config{
		MinVersion:   tls.VersionTLS13,
		Certificates: []tls.Certificate{m.cert},
		ClientAuth:   tls.RequireAnyClientCert,
		// Identities are URIs, and a refusal should name both sides. So each side verifies the other's certificate itself,
		// right after the handshake, which has proved that the peer holds the key.
		InsecureSkipVerify:     true,
		SessionTicketsDisabled: true,
		// With dynamic sizing, the first megabytes would go out in records of 1 KB, each with its own system call.
		DynamicRecordSizingDisabled: true,
	})
	if err := c.HandshakeContext(ctx); err != nil {
		return nil, Peer{}, err
	}
	who, err := m.verify(c.ConnectionState().PeerCertificates)
	return c, who, err
}

const (
	knocks     = 5
	knockPause = 2 * time.Millisecond
)

// Refuses reports whether addr refuses connections, which means that the process is gone. It connects without a handshake, which
// could replace a connection that is in use. A live process waits for the first message, and a dying one closes the connection.
func (t *Transport) Refuses(ctx context.Context, addr string) bool {
	for knock := range time.Duration(knocks) {
		nc, err := t.connect(ctx, addr)
		if err == nil {
			nc.SetReadDeadline(time.Now().Add(knockPause))
			_, err = nc.Read(make([]byte, 1))
			nc.Close()
			if errors.Is(err, os.ErrDeadlineExceeded) {
				return false
			}
		} else if !errors.Is(err, syscall.ECONNRESET) { // a reset means that a dying process closed the connection during the dial, so try again
			return errors.Is(err, syscall.ECONNREFUSED)
		}
		select {
		case <-time.After(knock * knockPause / 2): // usually the listener has just closed, so the first retry is immediate
		case <-ctx.Done():
			return false
		}
	}
	return false
}
