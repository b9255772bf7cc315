package transport

import (
	"context"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/versions"
)

// Config describes a Transport. All of it is required.
type Config struct {
	Peers    Peers
	Versions versions.Range // the supported versions of this package's protocol
	// Timeout is how long a nearby leader may be silent. The time between beats and the links' timeouts are derived from it.
	Timeout time.Duration
	Handler Handler
	Logger  *slog.Logger
}

// Handler receives incoming requests and connection failures. Its functions must not block.
type Handler struct {
	Request func(Request)
	Broken  func(ServerID) // a connection from or to a server ended

	Claims   func(to ServerID) []Claim              // returns the claims of the next beat
	Claimed  func(Claim) Progress                   // answers a claim of another server's beat
	Answered func(by ServerID, c Claim, p Progress) // receives the answer to a claim; p is zero if the beat has failed
}

// Transport holds a server's listeners and its outgoing and incoming connections. Its methods are safe for concurrent use.
type Transport struct {
	dialer    Peers
	protocol  peer.Protocol
	control   peer.Protocol       // the protocol of control links
	listeners map[string]Listener // by protocol
	timeout   time.Duration
	handler   Handler
	logger    *slog.Logger
	clock     clock
	streams   streams

	ctx    context.Context // canceled by Close
	cancel context.CancelFunc
	wg     sync.WaitGroup

	mu     sync.Mutex
	closed bool
	peers  map[ServerID]*Peer
	in     map[origin]*conn // the newest incoming connection of each origin
	swept  time.Duration    // when forgetUnused last looked at peers, by the clock

	counters struct{ appends, heartbeats, bytes, snapshots, silent atomic.Uint64 }
}

// Counters count since New, for all groups together.
type Counters struct {
	Appends     uint64 // append requests sent, without heartbeats
	Heartbeats  uint64 // beats with claims, and raft's heartbeats
	Snapshots   uint64
	SentBytes   uint64 // including frame heads and answers
	SilentLinks uint64 // closed because the peer stopped answering
	LateTicks   uint64 // ticks that came over a tenth of Config.Timeout late; see Tick
}

// Counters returns the transport's counters. It may be called at any time, also after Close.
func (n *Transport) Counters() Counters {
	c := &n.counters
	return Counters{c.appends.Load(), c.heartbeats.Load(), c.snapshots.Load(), c.bytes.Load(), c.silent.Load(), n.clock.late.Load()}
}

// The names of this package's protocols.
const raftProtocol, controlProtocol = "raft", "raft-control"

// origin identifies an incoming connection by its server and protocol.
type origin struct {
	server   ServerID
	protocol string
}

// New returns a Transport. It accepts connections after Start.
func New(cfg Config) *Transport {
	protocol := peer.Protocol{Name: raftProtocol, Versions: cfg.Versions}
	control := peer.Protocol{Name: controlProtocol, Versions: cfg.Versions}
	n := &Transport{
		dialer:    cfg.Peers,
		protocol:  protocol,
		control:   control,
		listeners: map[string]Listener{protocol.Name: cfg.Peers.Listen(protocol), control.Name: cfg.Peers.Listen(control)},
		timeout:   cfg.Timeout,
		handler:   cfg.Handler,
		logger:    cfg.Logger,
		clock:     clock{grace: cfg.Timeout / 10, ticked: time.Now(), every: BeatEvery(cfg.Timeout)},
		peers:     make(map[ServerID]*Peer),
		in:        make(map[origin]*conn),
	}
	n.ctx, n.cancel = context.WithCancel(context.Background())
	return n
}

// Start begins accepting connections.
func (n *Transport) Start() {
	for protocol := range n.listeners {
		n.Go(func() { n.acceptLoop(protocol) })
	}
}

// Self returns this server's id.
func (n *Transport) Self() ServerID { return n.dialer.Self() }

// Done is closed when Close begins.
func (n *Transport) Done() <-chan struct{} { return n.ctx.Done() }

// Now returns how long this process has run, excluding pauses. A peer's silence is measured by it.
func (n *Transport) Now() time.Duration { return n.clock.now() }

// Tick advances the clock, and closes the links that have been silent for too long. passed is the time since the last
// call, and the next one is due within every; the first within BeatEvery. A late call means that this process was paused, which does
// not count as a peer's silence.
func (n *Transport) Tick(passed, every time.Duration) {
	n.clock.tick(passed, every)
	n.closeSilent()
	n.forgetUnused()
}

// forgetEvery is the shortest time for which an unused Peer is kept. It is far longer than any call holds a Peer without dialing.
const forgetEvery = 10 * time.Minute

// forgetUnused drops the clients of servers that have left, which would otherwise accumulate while nodes come and go.
func (n *Transport) forgetUnused() {
	now := n.Now()
	n.mu.Lock()
	defer n.mu.Unlock()
	if now-n.swept < forgetEvery {
		return
	}
	n.swept = now
	maps.DeleteFunc(n.peers, func(_ ServerID, p *Peer) bool { return !p.used.Swap(false) })
}

// Go starts a goroutine that Close waits for. It returns false after Close.
func (n *Transport) Go(f func()) bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.closed {
		return false
	}
	n.wg.Go(f)
	return true
}

// Close ends the listeners, all connections and all goroutines.
func (n *Transport) Close() {
	n.mu.Lock()
	n.closed = true
	n.mu.Unlock()
	n.cancel()
	for _, l := range n.listeners {
		l.Close()
	}
	n.wg.Wait()
}

// serve runs a connection: a goroutine that writes, and one that calls read, which must return when the
// connection ends.
func (n *Transport) serve(c *conn, read func()) bool {
	stop := context.AfterFunc(n.ctx, c.close)
	if !n.Go(func() {
		defer stop()
		defer c.close()
		read()
	}) || !n.Go(func() { c.writeLoop(&n.counters.bytes) }) {
		c.close()
		return false
	}
	return true
}

// Peer returns the client for a server.
func (n *Transport) Peer(id ServerID) *Peer {
	n.mu.Lock()
	defer n.mu.Unlock()
	p := n.peers[id]
	if p == nil {
		p = &Peer{net: n, id: id, up: make(chan struct{})}
		n.peers[id] = p
	}
	p.used.Store(true)
	return p
}

// Cut closes the connections from and to a server, so that both sides must reconnect.
func (n *Transport) Cut(id ServerID) {
	for protocol := range n.listeners {
		n.mu.Lock()
		c := n.in[origin{id, protocol}]
		n.mu.Unlock()
		if c != nil {
			c.close()
		}
	}
	n.Peer(id).disconnect()
}

// closeSilent closes the links whose peers have owed an answer for four timeouts. By then TCP retransmits so rarely that a new
// connection recovers faster.
func (n *Transport) closeSilent() {
	n.mu.Lock()
	peers := slices.Collect(maps.Values(n.peers))
	n.mu.Unlock()
	for _, p := range peers {
		bulk, control := p.links()
		if bulk != nil {
			p.used.Store(true)
		}
		for _, l := range []*link{bulk, control} {
			if l != nil && l.silence() > p.stretched(4*n.timeout) {
				n.counters.silent.Add(1)
				l.close()
				break
			}
		}
	}
}

func (n *Transport) incoming(id ServerID) *conn {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.in[origin{id, n.protocol.Name}]
}

// broken reports the end of a connection, unless the host itself is closing.
func (n *Transport) broken(id ServerID) {
	if n.ctx.Err() == nil {
		n.handler.Broken(id)
	}
}

func (n *Transport) acceptLoop(protocol string) {
	for {
		nc, err := n.listeners[protocol].Accept()
		if err != nil {
			return // the transport or its port has been closed
		}
		n.accept(nc, protocol)
	}
}

func (n *Transport) accept(nc *peer.Conn, protocol string) {
	id := ServerID(nc.Peer.Server)
	if id == "" {
		n.logger.Warn("connection refused: the peer has no server id", "peer", nc.Peer.String())
		nc.Close()
		return
	}
	n.logger.Debug("accepted", "peer", id, "version", nc.Peer.Version)
	c, from := newConn(nc, id), origin{id, protocol}
	n.mu.Lock()
	old := n.in[from]
	n.in[from] = c
	n.mu.Unlock()
	if old != nil {
		old.close() // the peer has made a new connection, so it no longer uses this one
	}
	n.serve(c, func() { n.readRequests(c, from) })
	// Dial back at once, so that local leaders reach a server that has just started without waiting for their next attempt.
	n.Peer(id).Kick()
}

func (n *Transport) readRequests(c *conn, from origin) {
	var err error
	for err == nil {
		var f frame
		if f, err = c.read(); err == nil {
			err = n.onFrame(c, f)
		}
	}
	c.close()
	close(c.drained)
	n.mu.Lock()
	newest := n.in[from] == c
	if newest {
		delete(n.in, from)
	}
	n.mu.Unlock()
	n.logger.Debug("incoming connection ended", "peer", c.peer, "error", err)
	if newest {
		n.broken(c.peer)
	}
}
