// Package simnet is an in-memory network whose links can be slow, lossy, one-way or broken. It waits only on timers and
// channels, so under testing/synctest a simulated minute takes no real time.
//
//	n := simnet.New(seed)
//	a, b := n.Start("a"), n.Start("b") // processes, each on the host of that name
//	l, err := b.Listen(b.Addr(7000))
//	conn, err := a.Dial(ctx, b.Addr(7000))
//	n.Set("a", "b", simnet.Line{Loss: 0.35})
//
// It models TCP's behaviour rather than packets: bytes arrive intact and in order or not at all, and lost data is retransmitted
// with exponential backoff. deploy/systest/netlab uses the kernel's TCP, in real time. Only tests may import this package.
package simnet

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net"
	"net/netip"
	"os"
	"sync"
	"syscall"
	"time"
)

// Line describes the one-way link between two hosts. The zero value has no faults.
type Line struct {
	Delay, Jitter time.Duration // a packet takes Delay, and up to Jitter more or less
	Loss          float64       // fraction of packets lost, below 1
	Rate          int           // bytes per second; 0 = unlimited
	Break         Break
}

// Break is the way in which a broken link fails.
type Break int

// The ways in which a broken link can fail.
const (
	Vanish Break = iota + 1 // data is dropped silently
	Reject                  // new connections are refused
	Reset                   // like Reject, and open connections are reset on their next write
)

const (
	near       = 50 * time.Microsecond  // minimum latency
	resend     = 200 * time.Millisecond // first retransmission timeout for data
	resendDial = time.Second            // first retransmission timeout for a dial
)

// Net is the network. It, and all values obtained from it, are safe for concurrent use.
type Net struct {
	mu        sync.Mutex
	rand      *rand.Rand
	hosts     map[string]netip.Addr
	lines     map[route]*line
	listeners map[netip.AddrPort]*listener
	port      uint16 // the last one assigned
}

type route struct{ from, to netip.Addr }

type line struct {
	Line
	free    time.Time        // when its send queue will be empty
	streams map[*stream]bool // streams waiting for it to be repaired
}

// New creates a network without faults. The seed decides which packets a lossy link drops.
func New(seed uint64) *Net {
	return &Net{
		rand: rand.New(rand.NewPCG(seed, 0)), hosts: make(map[string]netip.Addr), lines: make(map[route]*line), listeners: make(map[netip.AddrPort]*listener),
	}
}

// hostLocked assigns each name a loopback address, because peers without certificates are allowed only on loopback.
func (n *Net) hostLocked(name string) netip.Addr {
	if _, known := n.hosts[name]; !known {
		n.hosts[name] = netip.AddrFrom4([4]byte{127, 77, byte(len(n.hosts) / 250), byte(1 + len(n.hosts)%250)})
	}
	return n.hosts[name]
}

func (n *Net) lineLocked(r route) *line {
	if n.lines[r] == nil {
		n.lines[r] = &line{streams: make(map[*stream]bool)}
	}
	return n.lines[r]
}

// Set configures the link from one host to another.
func (n *Net) Set(from, to string, l Line) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.setLocked(n.lineLocked(route{n.hostLocked(from), n.hostLocked(to)}), l)
}

// Between configures both directions between two hosts.
func (n *Net) Between(a, b string, l Line) {
	n.Set(a, b, l)
	n.Set(b, a, l)
}

// Mend removes all faults.
func (n *Net) Mend() {
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, l := range n.lines {
		n.setLocked(l, Line{})
	}
}

func (n *Net) setLocked(l *line, to Line) {
	if l.Line = to; to.Break != 0 {
		return
	}
	for s := range l.streams {
		s.resendLocked()
	}
	clear(l.streams)
}

// travelLocked returns the arrival time of a packet sent at sent. again is its first retransmission timeout.
func (n *Net) travelLocked(l *line, sent time.Time, size int, again time.Duration) time.Time {
	if l.Rate > 0 {
		if l.free.After(sent) {
			sent = l.free
		}
		sent = sent.Add(time.Duration(size) * time.Second / time.Duration(l.Rate))
		l.free = sent
	}
	for ; l.Loss > 0 && n.rand.Float64() < l.Loss; again = min(2*again, 2*time.Minute) {
		sent = sent.Add(again)
	}
	takes := l.Delay
	if l.Jitter > 0 {
		takes += time.Duration(n.rand.Int64N(int64(2*l.Jitter))) - l.Jitter
	}
	return sent.Add(max(takes, near))
}

// Process is one run of a program on a host.
type Process struct {
	net  *Net
	host netip.Addr

	// guarded by net.mu
	dead bool
	open map[interface{ closeLocked() }]bool
}

// Start starts a process on the named host, creating the host if needed.
func (n *Net) Start(host string) *Process {
	n.mu.Lock()
	defer n.mu.Unlock()
	return &Process{net: n, host: n.hostLocked(host), open: make(map[interface{ closeLocked() }]bool)}
}

// Addr returns the address of a port on the process's host.
func (p *Process) Addr(port uint16) string { return netip.AddrPortFrom(p.host, port).String() }

// Kill closes the process's connections and listeners, as the kernel would, and prevents new ones.
func (p *Process) Kill() {
	p.net.mu.Lock()
	defer p.net.mu.Unlock()
	p.dead = true
	for open := range p.open {
		open.closeLocked()
	}
}

func (n *Net) portLocked() uint16 {
	n.port++
	return 20_000 + n.port%40_000
}

// Listen opens a port of the process's host, whichever host addr names; 0 is any port.
func (p *Process) Listen(addr string) (net.Listener, error) {
	at, err := netip.ParseAddrPort(addr)
	if err != nil {
		return nil, err
	}
	n := p.net
	n.mu.Lock()
	defer n.mu.Unlock()
	if at = netip.AddrPortFrom(p.host, at.Port()); at.Port() == 0 {
		at = netip.AddrPortFrom(p.host, n.portLocked())
	}
	if p.dead || n.listeners[at] != nil {
		return nil, failure("listen", syscall.EADDRINUSE)
	}
	l := &listener{process: p, addr: at, waiting: make(chan *conn, 128), closed: make(chan struct{})}
	n.listeners[at], p.open[l] = l, true
	return l, nil
}

// Dial connects to a listener. If its attempts are lost, it retries until ctx is done.
func (p *Process) Dial(ctx context.Context, addr string) (net.Conn, error) {
	to, err := netip.ParseAddrPort(addr)
	if err != nil {
		return nil, err
	}
	for again := resendDial; ; again *= 2 {
		answered, refused := p.roundTrip(to.Addr())
		if refused {
			return nil, failure("dial", syscall.ECONNREFUSED)
		}
		wait := again
		if !answered.IsZero() {
			wait = time.Until(answered)
		}
		select {
		case <-ctx.Done():
			return nil, failure("dial", fmt.Errorf("%w: %w", os.ErrDeadlineExceeded, ctx.Err()))
		case <-time.After(wait):
		}
		if !answered.IsZero() {
			return p.connect(to)
		}
	}
}

// roundTrip returns when the host's answer to a dial arrives; zero = never.
func (p *Process) roundTrip(to netip.Addr) (answered time.Time, refused bool) {
	n := p.net
	n.mu.Lock()
	defer n.mu.Unlock()
	forth, back := n.lineLocked(route{p.host, to}), n.lineLocked(route{to, p.host})
	if forth.Break != 0 || back.Break != 0 {
		return time.Time{}, forth.Break > Vanish
	}
	return n.travelLocked(back, n.travelLocked(forth, time.Now(), 0, resendDial), 0, resendDial), false
}

func (p *Process) connect(to netip.AddrPort) (net.Conn, error) {
	n := p.net
	n.mu.Lock()
	defer n.mu.Unlock()
	l := n.listeners[to]
	if l == nil || p.dead || len(l.waiting) == cap(l.waiting) {
		return nil, failure("dial", syscall.ECONNREFUSED)
	}
	from := netip.AddrPortFrom(p.host, n.portLocked())
	forth, back := n.newStreamLocked(from.Addr(), to.Addr()), n.newStreamLocked(to.Addr(), from.Addr())
	l.waiting <- l.process.newConnLocked(to, from, forth, back)
	return p.newConnLocked(from, to, back, forth), nil
}

func failure(op string, err error) error { return &net.OpError{Op: op, Net: "tcp", Err: err} }

type listener struct {
	process *Process
	addr    netip.AddrPort
	waiting chan *conn
	closed  chan struct{}
}

func (l *listener) Addr() net.Addr { return net.TCPAddrFromAddrPort(l.addr) }

func (l *listener) Accept() (net.Conn, error) {
	select {
	case c := <-l.waiting:
		return c, nil
	case <-l.closed:
		return nil, failure("accept", net.ErrClosed)
	}
}

func (l *listener) Close() error {
	l.process.net.mu.Lock()
	defer l.process.net.mu.Unlock()
	l.closeLocked()
	return nil
}

func (l *listener) closeLocked() {
	if !l.process.open[l] {
		return
	}
	delete(l.process.open, l)
	delete(l.process.net.listeners, l.addr)
	close(l.closed)
	for {
		select {
		case c := <-l.waiting:
			c.closeLocked()
		default:
			return
		}
	}
}
