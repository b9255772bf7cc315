package transport

import (
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"teahouse/pkg/cluster/peer"
)

const (
	dialTimeout = time.Second

	// breakWithin is the time within which all connections of a dead server break, once the first has.
	breakWithin = 20 * time.Millisecond
	// knocks is how often Gone probes a server whose connections broke. A dying process may still accept for a moment.
	knocks = 3

	// redialPause is how long calls fail at once after a failed dial; then the next one dials again.
	// It is short so that a restarted peer is used soon.
	redialPause = 10 * time.Millisecond

	// refusedPause is redialPause for a peer that refuses the handshake. Such a peer is misconfigured rather than
	// restarting.
	refusedPause = time.Second
)

// ErrTimeout means that a call got no answer in the time allowed.
var ErrTimeout = errors.New("raftgroup: peer timed out")

var errCanceled = errors.New("raftgroup: call was canceled")

// Peer is this host's client for another server. It keeps at most one bulk link, which is dialed when a call needs it, and a
// control link for requests that must not wait behind entries and snapshots. The two links close together.
type Peer struct {
	net        *Transport
	id         ServerID
	roundTrips roundTrips
	window     window
	used       atomic.Bool // it was looked up, dialed or connected since Transport.forgetUnused last looked

	mu      sync.Mutex
	link    *link         // live connection or nil
	control *link         // nil until it is connected
	dialing chan struct{} // closed when the current dial ends; nil without one
	retryAt time.Time     // calls fail with lastErr until then
	lastErr error
	up      chan struct{} // closed at the next connect
}

// call sends a small request and waits for the answer, which is decoded into reply.
func (p *Peer) call(kind byte, group uint32, req, reply message, timeout time.Duration, cancel <-chan struct{}) error {
	expired := time.NewTimer(timeout)
	defer expired.Stop()
	l, err := p.connect(expired.C, cancel)
	if err != nil {
		return err
	}
	return p.quickest(l).call(kind, group, req, reply, expired.C, cancel)
}

func (p *Peer) links() (bulk, control *link) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.link, p.control
}

// quickest returns the link for a small request: the control link if there is one, unless the bulk link has gone silent. Sending
// the request on a silent bulk link tests that link. If only the peer's disk is slow, the request is still answered. If the link is
// stuck, heartbeats fail too, so a leader whose entries cannot arrive is replaced.
func (p *Peer) quickest(bulk *link) *link {
	if _, control := p.links(); control != nil && bulk.silence() < p.stretched(p.net.timeout/2) {
		return control
	}
	return bulk
}

// stretched scales a duration by the round-trip time to the server; see Stretch.
func (p *Peer) stretched(d time.Duration) time.Duration {
	shortest, _ := p.roundTrips.extremes()
	return d * Stretch(p.net.timeout, shortest)
}

// Steady reports whether the peer is connected and recent pings show no packet loss: none took longer than the fastest by about
// a TCP retransmission timeout.
func (p *Peer) Steady() bool {
	shortest, longest := p.roundTrips.extremes()
	bulk, _ := p.links()
	return bulk != nil && max(longest, p.quickest(bulk).silence())-shortest < p.stretched(p.net.timeout*2/5)
}

// dialControl opens the control link for a bulk link, and closes each of them when the other ends.
func (p *Peer) dialControl(bulk *link) {
	c, err := p.net.dial(p.id, p.net.control)
	for ; err != nil; c, err = p.net.dial(p.id, p.net.control) {
		select {
		case <-time.After(refusedPause):
		case <-bulk.done:
			return
		}
	}
	defer c.close()
	control := newLink(c, &p.net.clock)
	if !p.net.serve(c, func() { defer bulk.close(); _ = control.readLoop() }) { // the bulk link reports the break
		return
	}
	p.mu.Lock()
	if p.link == bulk {
		p.control = control
	}
	p.mu.Unlock()
	<-bulk.done
}

// connect returns the live link; it dials if there is none.
func (p *Peer) connect(expired <-chan time.Time, cancel <-chan struct{}) (*link, error) {
	for {
		p.mu.Lock()
		if p.link != nil {
			l := p.link
			p.mu.Unlock()
			return l, nil
		}
		if p.dialing == nil && !time.Now().Before(p.retryAt) {
			p.dialLocked()
		}
		dialing, err := p.dialing, p.lastErr
		p.mu.Unlock()
		if dialing == nil { // it is too early for another dial, or the transport is closed
			return nil, err
		}
		select {
		case <-dialing:
		case <-expired:
			return nil, ErrTimeout
		case <-cancel:
			return nil, errCanceled
		}
	}
}

// Kick starts a dial unless the peer is connected or being dialed.
func (p *Peer) Kick() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.link == nil && p.dialing == nil {
		p.dialLocked()
	}
}

// Keep reports whether the peer is connected. If not, it dials, at most once per refusedPause.
func (p *Peer) Keep() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.link == nil && p.dialing == nil && time.Since(p.retryAt) > refusedPause {
		p.dialLocked()
	}
	return p.link != nil
}

func (p *Peer) disconnect() {
	p.mu.Lock()
	l := p.link
	p.mu.Unlock()
	if l != nil {
		l.close()
	}
}

// Connected reports whether this server has a live link to the peer.
func (p *Peer) Connected() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.link != nil
}

// Ready reports whether the peer is connected, and returns a channel that is closed at the next
// connect.
func (p *Peer) Ready() (now bool, next <-chan struct{}) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.link != nil, p.up
}

// dialLocked starts one dial; p.mu is held.
func (p *Peer) dialLocked() {
	done := make(chan struct{})
	p.dialing = done
	p.used.Store(true)
	if !p.net.Go(func() { p.dial(done) }) {
		p.dialing, p.retryAt, p.lastErr = nil, time.Now().Add(redialPause), errConnClosed
		close(done)
	}
}

func (p *Peer) dial(done chan struct{}) {
	c, err := p.net.dial(p.id, p.net.protocol)
	p.mu.Lock()
	p.dialing = nil
	defer close(done)
	if err != nil {
		pause := redialPause
		if errors.Is(err, peer.ErrRefused) || errors.Is(err, peer.ErrStranger) {
			pause = refusedPause
			p.net.logger.Error("peer refused", "peer", p.id, "error", err)
		}
		p.retryAt, p.lastErr = time.Now().Add(pause), err
		p.mu.Unlock()
		return
	}
	l := newLink(c, &p.net.clock)
	p.link = l
	close(p.up)
	p.up = make(chan struct{})
	p.mu.Unlock()
	started := p.net.serve(c, func() {
		err := l.readLoop()
		p.mu.Lock()
		p.link, p.control = nil, nil
		p.mu.Unlock()
		p.net.logger.Debug("link is broken", "peer", p.id, "error", err)
		p.net.broken(p.id)
	})
	if !started {
		p.mu.Lock()
		p.link = nil
		p.mu.Unlock()
		return
	}
	p.net.Go(func() { p.dialControl(l) })
	p.net.Go(func() { p.beat(l) })
}

// dial opens an authenticated connection to a server.
func (n *Transport) dial(id ServerID, protocol peer.Protocol) (*conn, error) {
	nc, err := n.dialer.Dial(n.ctx, id, protocol)
	if err != nil {
		return nil, fmt.Errorf("raftgroup: connect to %s: %w", id, err)
	}
	n.logger.Debug("connected", "peer", id, "version", nc.Peer.Version)
	return newConn(nc, id), nil
}

// Reachable reports whether there is a live connection from or to the peer.
func (p *Peer) Reachable() bool { return p.net.incoming(p.id) != nil || p.Connected() }

// RoundTrip returns the shortest recent round-trip time to the peer; 0 = unknown.
func (p *Peer) RoundTrip() time.Duration {
	shortest, _ := p.roundTrips.extremes()
	return shortest
}

// Gone reports whether the link to the peer is broken, or breaks within breakWithin, and its address refuses connections.
func (p *Peer) Gone() bool {
	if l, _ := p.links(); l != nil {
		select {
		case <-l.done:
		case <-time.After(breakWithin):
			return false
		}
	}
	for range knocks {
		if p.net.dialer.Refuses(p.net.ctx, p.id) {
			return true
		}
	}
	return false
}

// Drain waits until the last request of a dead peer has been passed to the Handler. After bound it closes the connection instead.
func (p *Peer) Drain(bound time.Duration) {
	c := p.net.incoming(p.id)
	if c == nil || p.Connected() {
		return
	}
	select {
	case <-c.drained:
	case <-time.After(bound):
		c.close()
	}
}
