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

	"teahouse/gateway/conn/access"
	"teahouse/gateway/conn/availability"
	"teahouse/gateway/conn/limit"
	"teahouse/gateway/front/cors"
	"teahouse/pkg/base/retry"
)

const (
	// maxRefusals limits the refused connections that are open for a response; see Door.refuse.
	maxRefusals = 256
	// acceptPause is the delay after a failed accept.
	acceptPause = 20 * time.Millisecond
)

// Config configures a Door. Listener, MaxConns and Serve are required.
type Config struct {
	Listener net.Listener
	// Serve serves a connection that begins with a frame, and closes it. It must then call Visit.Leave, which may be long
	// after Serve has returned.
	Serve func(net.Conn, *Visit)
	// HTTP is like Serve, for a connection that begins with an HTTP/1.1 request. The request is still unread.
	// Default: the client gets an error saying that HTTP is not served.
	HTTP func(net.Conn, *Visit)
	// TLS is used for clients that begin with a TLS handshake. The protocol inside is then detected in the same way.
	// Default: such clients get a TLS alert.
	TLS *tls.Config
	// TLSOnly refuses clear-text clients, and redirects browsers to HTTPS.
	TLSOnly bool
	// Authority returns the response to a CA's ACME HTTP-01 challenge, or nil for any other request. It lets challenges
	// succeed in clear text despite TLSOnly. Default: there are no challenges.
	Authority func(*http.Request) []byte
	// Availability returns the state that health checks report. They are answered even when all connection slots are taken, and
	// in clear text despite TLSOnly. Default: derived from Ready.
	Availability func() availability.State
	// Ready is a simpler form of Availability. Without either, the Door treats health checks like other requests.
	Ready func() bool
	// RoomElsewhere reports whether another gateway accepts clients. A full Door then asks clients to retry sooner. Default: never.
	RoomElsewhere func() bool
	// Pace is called before each connection is served. It may block briefly while the gateway is short of CPU, so that further clients
	// wait in the kernel's accept queue. Default: it returns at once.
	Pace func()
	// Proxies are the networks of proxies that begin each connection with a PROXY protocol header, version 1 or 2. Limits
	// and Trust apply to the address in the header. A header from any other peer is refused.
	Proxies []netip.Prefix
	// HTTPProxies are the networks of proxies that name the client of each HTTP request in a header. Limits, Trust and TLSOnly do not
	// apply to their HTTP connections: the HTTP handler must apply them to each request, see Visit.Assign.
	HTTPProxies []netip.Prefix
	// Origins are those whose pages may read the refusals of their HTTP requests.
	Origins cors.Origins
	// Handshake is the time limit for detecting a client's protocol, including any TLS handshake. Default 10 s.
	Handshake time.Duration
	// MaxConns limits the connections that are served at once.
	MaxConns int
	// Limits apply to each client address.
	Limits limit.Limits
	// Trust lists the networks to which only MaxConns and Memory apply, such as proxies and load generators.
	Trust []netip.Prefix
	// Memory limits the bytes held for incomplete frames, handshakes and requests of all clients together. Default 64 MiB.
	Memory int
	// Access records each connection once, when it is closed. May be nil.
	Access *access.Recorder
	// Now is the clock. Default: time.Now.
	Now func() time.Time
	// Logger receives messages for the operator. Default: no logging.
	Logger *slog.Logger
}

// Door accepts client connections and applies admission control.
type Door struct {
	// immutable
	cfg Config
	// cpuSlots limits concurrent TLS handshake work to half of the cores, so that games keep running.
	cpuSlots cpuSlots
	window   chan struct{}  // semaphore for TLS handshakes that started recently and are unfinished; see begin
	inside   sync.WaitGroup // counts open visits and the Door's goroutines

	backlog  backlog
	refusals refusals
	reserve  reserve

	mu           sync.Mutex
	addresses    *limit.Addresses
	trust        []netip.Prefix
	courtesy     limit.Bucket // rate limit on TLS handshakes with refused clients
	chosenLogins bool         // the operator has set Limits.Logins
	stats        Stats
	shared       sharedAddress
	watchedUntil time.Time // until when a proxy is assumed to poll /acceptz; see Watched
	proxyWarned  time.Time // time of the last warning about an unlisted proxy
}

// Stats counts accepted connections, and refusals by reason. An address is an IPv4 address or an IPv6 /64; see package limit.
type Stats struct {
	Conns     int // connections open now
	MaxConns  int
	Unread    int // bytes now held for incomplete messages
	Addresses int // client addresses tracked now: connected, or with rate limits still refilling

	Backlog    int    `help:"Connections in the kernel's accept queue."`
	MaxBacklog int    `help:"Capacity of the accept queue, which shrinks while connections wait in it for over 2 s."`
	Abandoned  uint64 `help:"Connections dropped because the client closed them while they waited to be accepted, or for a TLS handshake."`

	Accepted        uint64
	Taken           uint64 // connections inherited in a hot restart
	Full            uint64 // refused: no slot or file descriptor was free, or the address already held its share
	AddressFull     uint64 // refused: the address was at its connection limit
	AddressTooOften uint64 // refused: the address connected too often
	Untold          uint64 // refused connections that were closed without a response
	Silent          uint64 // refused: the protocol was not detected in time
	NotUnderstood   uint64 // refused: unsupported protocol, clear text despite TLSOnly, or too many TLS records without data
	ProxiesRefused  uint64 // refused: a PROXY header was missing, malformed, or from an unlisted peer

	Handshakes       uint64 // completed TLS handshakes
	HandshakesFailed uint64 // failed TLS handshakes, as with no common cipher or a rejected certificate
	HandshakesShed   uint64 `help:"TLS handshakes rejected before any work because the gateway could not finish them in time."`

	LoginsRefused   uint64 // logins over the rate limit of an address
	ResumesRefused  uint64 // resumes (logins by token) over the rate limit of an address
	RequestsRefused uint64 // HTTP requests over the rate limit of an address
	UnreadRefused   uint64 // times that memory for an incomplete message was refused
	Forgotten       uint64 // addresses evicted before their rate limits had refilled, because too many were tracked
}

// New returns a Door. It accepts connections once Run is called.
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
		cfg.Handshake = 10 * time.Second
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
	if cfg.Pace == nil {
		cfg.Pace = func() {}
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
		cfg: cfg, reserve: reserve{log: cfg.Logger}, cpuSlots: cpuSlots{free: max(1, runtime.GOMAXPROCS(0)/2)},
		backlog:   backlog{queue: kernelQueue{cfg.Listener}},
		window:    make(chan struct{}, max(minWindow, cfg.Memory/2/handshakeMemory)),
		addresses: limit.NewAddresses(cfg.Limits, cfg.MaxConns, cfg.Memory), trust: cfg.Trust, chosenLogins: chosen,
	}, nil
}

// SetLimits changes Config.Limits and Config.Trust. Existing connections stay open and keep their trust.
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

// Run accepts connections until ctx ends or the listener is closed, then waits until all of them have left.
func (d *Door) Run(ctx context.Context) {
	defer d.inside.Wait()
	accepting, stop := context.WithCancel(ctx)
	defer stop()
	d.inside.Go(func() { d.reserve.run(accepting) })
	d.inside.Go(func() { d.backlog.run(accepting) })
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
			for d.dropOldestRefusal() { // refused connections have had acceptPause to finish; free their descriptors for health checks
			}
			continue
		case err != nil:
			d.cfg.Logger.Error("accept failed", "err", err)
			if !retry.Sleep(ctx, acceptPause) { // avoid a busy loop
				return
			}
			continue
		case !d.backlog.accepted(conn):
			d.discard(conn)
			continue
		}
		d.cfg.Pace()
		visit, why := d.enter(conn.RemoteAddr())
		if why != limit.Welcome {
			d.dismiss(ctx, conn, conn, visit, why)
			continue
		}
		d.inside.Add(1) // Visit.Leave calls Done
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
	// The client's address is unknown until the PROXY header is read; see comesFrom.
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

// Stats returns the current counters. It may be called at any time.
func (d *Door) Stats() Stats {
	queued, capacity := d.backlog.queue.size()
	d.mu.Lock()
	defer d.mu.Unlock()
	s, u := d.stats, d.addresses.Usage()
	s.Conns, s.MaxConns, s.Unread, s.Addresses, s.Forgotten = u.Conns, d.cfg.MaxConns, u.Held, u.Known, u.Forgotten
	s.Backlog, s.MaxBacklog = queued, capacity
	return s
}

// Visit is one admitted connection, with its share of its address's limits. Its methods may be called from any goroutine.
type Visit struct {
	door  *Door
	visit *limit.Visit // guarded by Door.mu; nil = the connection was refused

	// These are set before other goroutines see the Visit.
	// On the connection of an HTTP proxy, Assign changes trusted and secure for each request.
	relay   netip.Addr // the peer, if it is one of Config.HTTPProxies
	client  netip.Addr // the client's address as a proxy has reported it; guarded by Door.mu
	trusted bool
	proxy   bool // the peer is one of Config.Proxies, and its header has not been read yet
	secure  bool

	refusing bool // Door.refuse, not Leave, writes the access record, because a refused connection stays open after Leave
	record   access.Conn
}

// enterLocked admits a client from addr, or returns the reason for refusing it.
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

// comesFrom applies the limits of the client's address to a connection with a PROXY header.
func (v *Visit) comesFrom(addr netip.Addr) limit.Refusal {
	now := v.door.cfg.Now()
	v.door.mu.Lock()
	defer v.door.mu.Unlock()
	v.client = addr
	if v.visit == nil {
		return limit.Welcome // the connection has no slot, and is already being refused
	}
	v.visit.Leave(now)
	return v.enterLocked(addr, now)
}

// Trusted reports whether the client is in Config.Trust, and so exempt from per-address and per-client limits.
func (v *Visit) Trusted() bool { return v.trusted }

// Login reports whether the address may log in now, and if so counts the login.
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

// Resume reports whether the address may try to resume a session now, and if so counts the attempt. Call it before verifying the token.
func (v *Visit) Resume() bool {
	v.noteLogin()
	return v.take((*limit.Visit).Resume, func(s *Stats) *uint64 { return &s.ResumesRefused })
}

// Request reports whether the address may make an HTTP request now, and if so counts it.
func (v *Visit) Request() bool {
	return v.take((*limit.Visit).Request, func(s *Stats) *uint64 { return &s.RequestsRefused })
}

// Known refunds what Request last charged to the address's rate limit. Call it for a request that is signed with a valid S3 key.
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

// Resumed records the outcome of verifying a resume's token. A valid token refunds the connection to the address's rate limit on
// new connections. An invalid one counts as a login.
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

// Hold reserves more bytes of Config.Memory, or releases some if bytes is negative. It returns false if they are not available.
func (v *Visit) Hold(bytes int) bool {
	v.door.mu.Lock()
	defer v.door.mu.Unlock()
	if v.visit == nil || v.visit.Hold(bytes) {
		return true
	}
	v.door.stats.UnreadRefused++
	return false
}

// Leave releases the connection's slot and memory. Call it once, when the connection is closed.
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
