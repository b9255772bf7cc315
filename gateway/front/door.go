package front

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"net/netip"
	"runtime"
	"slices"
	"sync"
	"time"

	"teahouse/gateway/internal/access"
	"teahouse/gateway/internal/availability"
	"teahouse/gateway/limit"
	"teahouse/pkg/retry"
)

const (
	// maxTold limits the refused connections that are open for a response; see Door.refuse.
	maxTold = 256
	// acceptPause is the pause after an error of accept.
	acceptPause = 20 * time.Millisecond
)

// Config configures a Door. Listener, MaxConns and Serve are required.
type Config struct {
	Listener net.Listener
	// Serve serves a connection that begins with a frame, and closes it. Then Visit.Leave is to be called, perhaps long after
	// Serve has returned.
	Serve func(net.Conn, *Visit)
	// HTTP is the same for one that begins with a request of HTTP/1.1, of which nothing is taken. Default:
	// the client is told that nobody speaks HTTP here.
	HTTP func(net.Conn, *Visit)
	// TLS is what clients get who begin with that; what they speak inside is found out in the same way. Default: they
	// get an alert.
	TLS *tls.Config
	// TLSOnly refuses clients who speak in the clear, and sends browsers to https.
	TLSOnly bool
	// Authority returns what an authority is to read that asks in the clear whether a domain leads here, also with TLSOnly. nil = the request is
	// of somebody else. Default: there are none.
	Authority func(*http.Request) []byte
	// Availability is the basis of health checks, which need no slot, and no TLS even with TLSOnly. Default: derived from Ready.
	Availability func() availability.State
	// Ready is a simpler form of Availability. Without either, the Door treats health checks like other requests.
	Ready func() bool
	// RoomElsewhere reports whether another gateway accepts clients. A full Door then asks clients to retry sooner. Default: never.
	RoomElsewhere func() bool
	// Proxies are the networks of proxies that begin each connection with a header of the PROXY protocol, version 1 or 2. The
	// address in it is the one that counts for Limits and Trust. Nobody else may send one.
	Proxies []netip.Prefix
	// HTTPProxies are the networks of proxies that name the client of each HTTP request in a header. Limits, Trust and TLSOnly do not
	// apply to their HTTP connections: HTTP must apply them to each request, see Visit.Assign.
	HTTPProxies []netip.Prefix
	// Handshake is how long a client may take until it is known what he speaks. Default 5 s.
	Handshake time.Duration
	// MaxConns bounds the connections that are served.
	MaxConns int
	// Limits bound each address.
	Limits limit.Limits
	// Trust are the addresses that have no limits but MaxConns and Memory: proxies, benches.
	Trust []netip.Prefix
	// Memory is for how many bytes all may keep together of what they have not finished. Default 64 MiB.
	Memory int
	// Access gets every connection once, when it is closed. May be nil.
	Access *access.Recorder
	// Now is the clock. Default: time.Now.
	Now func() time.Time
	// Logger gets what an operator should know. Default: no logging.
	Logger *slog.Logger
}

// Door lets clients in.
type Door struct {
	// immutable
	cfg Config
	// places are for those who compute a TLS handshake: half of the processors, so that play goes on.
	places places
	window chan struct{}  // a token for each handshake that started a moment ago and is unfinished, see begin
	inside sync.WaitGroup // visits, and goroutines

	refusals refusals
	reserve  reserve

	mu           sync.Mutex
	addresses    *limit.Addresses
	trust        []netip.Prefix
	courtesy     limit.Bucket // handshakes with those who are refused
	chosenLogins bool         // the operator has set Limits.Logins
	stats        Stats
	shared       sharedAddress
	watchedUntil time.Time // see Watched
	proxyWarned  time.Time // see noteUnlistedProxy
}

// Stats counts who came, and why who was refused. An address is that of one home, see package limit.
type Stats struct {
	Conns     int // now
	MaxConns  int
	Unread    int // bytes, now: of messages that have begun and not ended
	Addresses int // now known: connected, or not yet at rest

	Accepted        uint64
	Taken           uint64 // from a process whose place this one has taken
	Full            uint64 // refused: no seat was left, or the address had as many as were left
	AddressFull     uint64 // refused: the address had as many connections as one may have
	AddressTooOften uint64 // refused: the address connected too often
	Untold          uint64 // of all refused, those who were not told why
	Silent          uint64 // refused: it was not clear in time what they speak
	NotUnderstood   uint64 // refused: they speak what nobody here does
	ProxiesRefused  uint64 // refused: a header of the PROXY protocol from who may not send one, or none from who must

	Handshakes       uint64 // of TLS
	HandshakesFailed uint64 // the same, but the client did not know enough or did not like the certificate
	HandshakesShed   uint64 `help:"TLS handshakes rejected before any work because the gateway could not finish them in time."`

	LoginsRefused   uint64 // log-ins beyond the rate of an address
	ResumesRefused  uint64 // the same for log-ins by token
	RequestsRefused uint64 // requests of HTTP beyond the rate of an address
	UnreadRefused   uint64 // connections that ended because there was no room for the rest of a message
	Forgotten       uint64 // addresses forgotten before they were at rest, because there were too many
}

// New makes a Door that is still closed.
func New(cfg Config) (*Door, error) {
	chosen := cfg.Limits.Logins != (limit.Rate{})
	var err error
	if cfg.Limits, err = cfg.Limits.WithDefaults(); err != nil {
		return nil, fmt.Errorf("front: %w", err)
	}
	if cfg.Memory == 0 {
		cfg.Memory = 64 << 20
	}
	if cfg.Handshake == 0 {
		cfg.Handshake = 5 * time.Second
	}
	if cfg.Authority == nil {
		cfg.Authority = func(*http.Request) []byte { return nil }
	}
	if cfg.Availability == nil && cfg.Ready != nil {
		cfg.Availability = readyOnly(cfg.Ready)
	}
	if cfg.RoomElsewhere == nil {
		cfg.RoomElsewhere = func() bool { return false }
	}
	if cfg.Now == nil {
		cfg.Now = time.Now
	}
	if cfg.Logger == nil {
		cfg.Logger = slog.New(slog.DiscardHandler)
	}
	if cfg.Listener == nil || cfg.Serve == nil || cfg.MaxConns < 1 || cfg.Memory < 0 || cfg.Handshake < 0 {
		return nil, errors.New("front: Listener, Serve and MaxConns are required, and no limit may be negative")
	}
	return &Door{
		cfg: cfg, reserve: reserve{log: cfg.Logger}, places: places{free: max(1, runtime.GOMAXPROCS(0)/2)},
		window:    make(chan struct{}, max(minWindow, cfg.Memory/2/handshakeMemory)),
		addresses: limit.NewAddresses(cfg.Limits, cfg.MaxConns, cfg.Memory), trust: cfg.Trust, chosenLogins: chosen,
	}, nil
}

// SetLimits changes Config.Limits and Config.Trust for who comes from now on.
func (d *Door) SetLimits(l limit.Limits, trust []netip.Prefix) error {
	chosen := l.Logins != (limit.Rate{})
	l, err := l.WithDefaults()
	if err != nil {
		return fmt.Errorf("front: %w", err)
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	d.addresses.SetLimits(l)
	d.trust, d.chosenLogins = trust, chosen
	return nil
}

// Run accepts until ctx ends or the listener is closed, and waits until all connections are served.
func (d *Door) Run(ctx context.Context) {
	defer d.inside.Wait()
	accepting, stop := context.WithCancel(ctx)
	defer stop()
	d.inside.Go(func() { d.reserve.run(accepting) })
	for {
		conn, err := d.cfg.Listener.Accept()
		switch {
		case errors.Is(err, net.ErrClosed):
			return
		case outOfDescriptors(err):
			d.reserve.spend(err)
			if !retry.Sleep(ctx, acceptPause) {
				return
			}
			for d.dropOldestRefusal() { // these have had the pause to finish, and a health check may be waiting
			}
			continue
		case err != nil:
			d.cfg.Logger.Error("accept failed", "err", err)
			if !retry.Sleep(ctx, acceptPause) { // so as not to spin
				return
			}
			continue
		}
		visit, why := d.enter(conn.RemoteAddr())
		if why != limit.Welcome {
			d.dismiss(ctx, conn, conn, visit, why)
			continue
		}
		d.inside.Add(1) // until Leave
		d.inside.Go(func() { d.receive(ctx, conn, visit) })
	}
}

func addressOf(from net.Addr) (addr netip.Addr) {
	if tcp, ok := from.(*net.TCPAddr); ok {
		addr = tcp.AddrPort().Addr().Unmap().WithZone("")
	}
	return addr
}

func (d *Door) enter(from net.Addr) (*Visit, limit.Refusal) {
	addr := addressOf(from)
	v := &Visit{door: d, proxy: among(d.cfg.Proxies, addr)}
	v.record.Open(endpointOf(from))
	now := d.cfg.Now()
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.reserve.spent.Load() {
		d.stats.Full++
		return v, limit.Full
	}
	if !v.proxy {
		return v, v.enterLocked(addr, now)
	}
	// It is not known yet for whom it comes, see comesFrom.
	var why limit.Refusal
	if v.visit, why = d.addresses.EnterTrusted(); why != limit.Welcome {
		d.stats.Full++
	}
	return v, why
}

func among(networks []netip.Prefix, addr netip.Addr) bool {
	return slices.ContainsFunc(networks, func(p netip.Prefix) bool { return p.Contains(addr) })
}

func (d *Door) count(what func(*Stats) *uint64) {
	d.mu.Lock()
	defer d.mu.Unlock()
	*what(&d.stats)++
}

// Stats may be called at any time.
func (d *Door) Stats() Stats {
	d.mu.Lock()
	defer d.mu.Unlock()
	s, u := d.stats, d.addresses.Usage()
	s.Conns, s.MaxConns, s.Unread, s.Addresses, s.Forgotten = u.Conns, d.cfg.MaxConns, u.Held, u.Known, u.Forgotten
	return s
}

// Visit is one connection that was let in, and what it may take of what its address shares. Its methods may be
// called from any goroutine.
type Visit struct {
	door  *Door
	visit *limit.Visit // guarded by Door.mu; nil = he is not let in, or has left

	// Set before anybody else gets to see the Visit.
	// On the connection of an HTTP proxy, Assign changes trusted and secure for each request.
	relay   netip.Addr // the peer, if it is one of Config.HTTPProxies
	client  netip.Addr // as a proxy has reported it; guarded by Door.mu
	trusted bool
	proxy   bool // the connection comes from one of Config.Proxies, and has not told for whom yet
	secure  bool

	refusing bool // Door.refuse records the connection, which outlives Leave
	record   access.Conn
}

// enterLocked lets a client of this address in, unless there is a reason against it.
func (v *Visit) enterLocked(addr netip.Addr, now time.Time) (why limit.Refusal) {
	d := v.door
	if among(d.cfg.HTTPProxies, addr) {
		v.relay = addr
	}
	if v.trusted = among(d.trust, addr); v.trusted || v.relay.IsValid() {
		v.visit, why = d.addresses.EnterTrusted()
	} else {
		v.visit, why = d.addresses.Enter(addr, now)
	}
	if why == limit.Welcome {
		d.stats.Accepted++
	}
	d.countRefusalLocked(why)
	return why
}

func (d *Door) countRefusalLocked(why limit.Refusal) {
	switch why {
	case limit.Full:
		d.stats.Full++
	case limit.TooMany:
		d.stats.AddressFull++
	case limit.TooOften:
		d.stats.AddressTooOften++
	}
}

// comesFrom counts a proxy's connection for the client's address.
func (v *Visit) comesFrom(addr netip.Addr) limit.Refusal {
	now := v.door.cfg.Now()
	v.door.mu.Lock()
	defer v.door.mu.Unlock()
	v.client = addr
	if v.visit == nil {
		return limit.Welcome // it is being refused already
	}
	v.visit.Leave(now)
	return v.enterLocked(addr, now)
}

// Trusted reports whether the client has no limits of its own.
func (v *Visit) Trusted() bool { return v.trusted }

// Login reports whether the address may log in now, and takes that as done.
func (v *Visit) Login() bool {
	v.noteLogin()
	return v.take((*limit.Visit).Login, func(s *Stats) *uint64 { return &s.LoginsRefused })
}

// LoginsChosen reports whether the operator has set the login rate, which then also governs registrations and password logins.
func (v *Visit) LoginsChosen() bool {
	v.door.mu.Lock()
	defer v.door.mu.Unlock()
	return v.door.chosenLogins
}

// Resume is Login for a token that nobody has looked at yet.
func (v *Visit) Resume() bool {
	v.noteLogin()
	return v.take((*limit.Visit).Resume, func(s *Stats) *uint64 { return &s.ResumesRefused })
}

// Request is Login for a request of HTTP, whatever it asks for.
func (v *Visit) Request() bool {
	return v.take((*limit.Visit).Request, func(s *Stats) *uint64 { return &s.RequestsRefused })
}

// Known tells that the last Request was that of somebody with a key, and costs nothing.
func (v *Visit) Known() {
	v.door.mu.Lock()
	defer v.door.mu.Unlock()
	if v.visit != nil {
		v.visit.Known()
	}
}

func (v *Visit) take(from func(*limit.Visit, time.Time) bool, refused func(*Stats) *uint64) bool {
	now := v.door.cfg.Now()
	v.door.mu.Lock()
	defer v.door.mu.Unlock()
	if from(v.visit, now) {
		return true
	}
	*refused(&v.door.stats)++
	return false
}

// Resumed tells what the token was: a good one makes room for another new connection, a bad one counts as a
// log-in.
func (v *Visit) Resumed(good bool) {
	now := v.door.cfg.Now()
	v.door.mu.Lock()
	defer v.door.mu.Unlock()
	if good {
		v.visit.Resumed()
	} else {
		v.visit.Login(now)
	}
}

// Hold takes memory for so many bytes more, or gives them back. False = there is none.
func (v *Visit) Hold(bytes int) bool {
	v.door.mu.Lock()
	defer v.door.mu.Unlock()
	if v.visit == nil || v.visit.Hold(bytes) {
		return true
	}
	v.door.stats.UnreadRefused++
	return false
}

// Leave ends the visit. It is called once, when the connection is closed.
func (v *Visit) Leave() {
	defer v.door.inside.Done()
	if !v.refusing {
		v.door.cfg.Access.Record(&v.record)
	}
	now := v.door.cfg.Now()
	v.door.mu.Lock()
	defer v.door.mu.Unlock()
	if v.visit != nil {
		v.visit.Leave(now)
	}
}
