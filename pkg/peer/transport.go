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

	"teahouse/pkg/rawio"
	"teahouse/pkg/versions"
)

// Protocol is what two processes speak after the handshake.
type Protocol struct {
	Name     string
	Versions versions.Range // that this end speaks; the highest one that both ends speak is chosen
}

// Peer is the process at the other end, as proved by the handshake.
type Peer struct {
	Identity
	Server  string // Raft server id of a node, "" = it has none
	Boot    uint64 // how often that server has started
	Run     uint64 // random, of the process: two of them may run on copies of one folder
	After   uint64 // the Run of the process whose place this one takes; 0 = there is none
	Serial  string // of its certificate, hexadecimal
	Addr    string // of this connection, for logs
	Version uint32 // of the protocol
}

// Target is whom a dialer wants to reach; what is empty does not matter.
type Target struct{ Role, Name, Server string }

// Conn is a connection to a proven peer.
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

// Config describes this end of all connections. A zero time means its default.
type Config struct {
	// Credentials prove who this process is. Without them Claim says it, as in Insecure.
	Credentials *Credentials
	Claim       Identity
	// Insecure says who this process is in clear text, and believes what the others say. Both ends must do so, and be on
	// this machine. For measurements of what the rest costs.
	Insecure bool

	// Server is the Raft server id of a node, its name, a dash and the disk's id, and Boot how often it has started.
	Server string
	Boot   uint64
	// Admit refuses proven peers for reasons that this package does not know. It is called during handshakes, from many
	// goroutines. The error's text is told to the peer; ErrOutdated is told as such. May be nil.
	Admit func(Peer) error

	// Outdated is called when a peer refuses this process because it has seen a later start of its server. May be nil.
	Outdated func(by Peer)

	// Connect makes a connection, for a simulation; default: by TCP.
	Connect func(ctx context.Context, addr string) (net.Conn, error)

	// DialTimeout bounds connecting, HandshakeTimeout what follows. Defaults 1 s and 2 s.
	DialTimeout, HandshakeTimeout time.Duration

	// Logger gets what an operator should know. Default: no logging.
	Logger *slog.Logger
}

// Transport makes connections to the other processes of the cluster, and accepts theirs (see Port). Its methods may be
// called from any goroutine.
type Transport struct {
	cfg   Config
	run   uint64        // see Peer.Run
	after atomic.Uint64 // see Peer.After

	live live
}

// New checks the configuration.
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
	t := &Transport{cfg: cfg, run: rand.Uint64()}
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

// Self is who this process is.
func (t *Transport) Self() Identity {
	if t.cfg.Credentials != nil {
		return t.cfg.Credentials.Self()
	}
	return t.cfg.Claim
}

// Server is the Raft server id of this process, "" = it has none.
func (t *Transport) Server() string { return t.cfg.Server }

// Run tells this process from others with its name.
func (t *Transport) Run() uint64 { return t.run }

// Succeed says that this process is about to take the place of another one with its name, whose Run that is. Then peers keep their connections
// to both; else the newer one ends the older. Call it before the first connection.
func (t *Transport) Succeed(run uint64) { t.after.Store(run) }

// Twins reports whether two processes of one name may be connected at the same time: one takes the other's place.
func Twins(a, b Peer) bool {
	return a.Identity == b.Identity && a.Run != b.Run && (a.After == b.Run && b.Run != 0 || b.After == a.Run && a.Run != 0)
}

// Proven reports whether peers prove who they are.
func (t *Transport) Proven() bool { return t.cfg.Credentials != nil && !t.cfg.Insecure }

// Dial connects to addr, and fails unless the wanted process answers. ctx bounds it, and does not close the connection later.
// The error wraps ErrStranger or ErrRefused if somebody answered who is no use.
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
	ctx, cancel := context.WithTimeout(ctx, t.cfg.DialTimeout)
	defer cancel()
	if t.cfg.Connect != nil {
		return t.cfg.Connect(ctx, addr)
	}
	return new(net.Dialer).DialContext(ctx, "tcp", addr)
}

// shake runs a handshake within the time that it has, and closes the connection if that fails.
func (t *Transport) shake(ctx context.Context, nc net.Conn, run func(net.Conn) (*Conn, error)) (*Conn, error) {
	err := nc.SetDeadline(time.Now().Add(t.cfg.HandshakeTimeout))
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

// secure does the TLS part, if there is one, and returns what the peer's certificate says.
func (t *Transport) secure(ctx context.Context, nc net.Conn, side func(net.Conn, *tls.Config) *tls.Conn) (net.Conn, Peer, error) {
	if !t.Proven() {
		if remote, err := netip.ParseAddrPort(nc.RemoteAddr().String()); err != nil || !remote.Addr().Unmap().IsLoopback() {
			return nil, Peer{}, fmt.Errorf("%w: %s is not a local address, and this process has no certificates", ErrStranger, nc.RemoteAddr())
		}
		return nc, Peer{}, nil // known by its Hello
	}
	m := t.cfg.Credentials.current()
	c := side(nc, &tls.Config{
		MinVersion:   tls.VersionTLS13,
		Certificates: []tls.Certificate{m.cert},
		ClientAuth:   tls.RequireAnyClientCert,
		// The names are URIs, and a refusal is to name both sides: so each looks at the other's certificate itself,
		// right after the handshake, which has shown that the other has the key.
		InsecureSkipVerify:     true,
		SessionTicketsDisabled: true,
		// Otherwise the first megabytes go out in packets of 1 KB, each with a system call of its own.
		DynamicRecordSizingDisabled: true,
	})
	if err := c.HandshakeContext(ctx); err != nil {
		return nil, Peer{}, err
	}
	chain := c.ConnectionState().PeerCertificates
	who, err := m.verify(chain, m.self.Cluster)
	return c, Peer{Identity: who, Serial: chain[0].SerialNumber.Text(16)}, err
}

const (
	knocks     = 5
	knockPause = 2 * time.Millisecond
)

// Refuses reports whether nobody listens at addr any more: the process is gone. It connects without a handshake, which could
// replace a connection that is in use. A living process waits for the first message; a dying one hangs up.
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
		} else if !errors.Is(err, syscall.ECONNRESET) { // that is a hang-up before the dial has returned
			return errors.Is(err, syscall.ECONNREFUSED)
		}
		select {
		case <-time.After(knock * knockPause / 2): // mostly it was the listener itself that closed, and no pause is needed
		case <-ctx.Done():
			return false
		}
	}
	return false
}
