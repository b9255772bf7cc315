package peer

import (
	"io"
	"maps"
	"net"
	"net/netip"
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

// Limits on unauthenticated connections. A normal handshake takes a few milliseconds.
const (
	maxUnproven = 128 // connections that may be in their handshake at once
	// New connections per second from one address from which no peer has authenticated, and from all such addresses
	// together. Each handshake costs a signature.
	maxFromStranger, maxFromStrangers = 20, 100
	maxProven                         = 4096 // remembered addresses of authenticated peers
)

// pendingHandshakes limits the connections that are in their handshake, so that neither idle connections nor floods lock peers out. When it
// is full, it closes the oldest connection from the address that has the most.
type pendingHandshakes struct {
	crowded *atomic.Uint64 // connections that were evicted or rate-limited

	mu       sync.Mutex
	waiting  []*visitor // oldest first
	proven   map[netip.Addr]time.Time
	second   time.Time          // start of the one-second window for fresh and freshAll
	fresh    map[netip.Addr]int // new connections from unknown addresses
	freshAll int
}

type visitor struct {
	addr netip.Addr
	conn io.Closer
}

func newPendingHandshakes() pendingHandshakes {
	return pendingHandshakes{crowded: new(atomic.Uint64), proven: make(map[netip.Addr]time.Time), fresh: make(map[netip.Addr]int)}
}

// enter admits a new connection, or returns false if the caller must close it. After a success, call leave once.
func (l *pendingHandshakes) enter(nc net.Conn, now time.Time) (leave func(proven bool), welcome bool) {
	v := &visitor{addr: origin(nc.RemoteAddr()), conn: nc}
	l.mu.Lock()
	defer l.mu.Unlock()
	if _, known := l.proven[v.addr]; !known && !l.freshLocked(v.addr, now) {
		l.crowded.Add(1)
		return nil, false
	}
	if len(l.waiting) >= maxUnproven {
		l.crowded.Add(1)
		l.removeLocked(l.busiestLocked()).conn.Close()
	}
	l.waiting = append(l.waiting, v)
	return func(proven bool) { l.leave(v, proven, now) }, true
}

// origin returns the IPv4 address or the IPv6 /64 of a. Everything that is not an IP address maps to the zero Addr.
func origin(a net.Addr) netip.Addr {
	from, _ := netip.ParseAddrPort(a.String())
	addr := from.Addr().Unmap()
	if addr.Is6() {
		network, _ := addr.Prefix(64) // never fails
		return network.Addr()
	}
	return addr
}

// freshLocked counts a connection from an unknown address, or returns false if there were too many in this second.
func (l *pendingHandshakes) freshLocked(addr netip.Addr, now time.Time) bool {
	if now.Sub(l.second) >= time.Second {
		l.second, l.freshAll = now, 0
		clear(l.fresh)
	}
	if l.freshAll >= maxFromStrangers || l.fresh[addr] >= maxFromStranger {
		return false
	}
	l.freshAll++
	l.fresh[addr]++
	return true
}

// busiestLocked is the index of the oldest connection from the address with the most of them.
func (l *pendingHandshakes) busiestLocked() int {
	count := make(map[netip.Addr]int)
	most := 0
	for _, v := range l.waiting {
		count[v.addr]++
		most = max(most, count[v.addr])
	}
	for i, v := range l.waiting {
		if count[v.addr] == most {
			return i
		}
	}
	return 0
}

func (l *pendingHandshakes) removeLocked(i int) *visitor {
	v := l.waiting[i]
	l.waiting = append(l.waiting[:i], l.waiting[i+1:]...)
	return v
}

func (l *pendingHandshakes) leave(v *visitor, proven bool, now time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for i, w := range l.waiting {
		if w == v {
			l.removeLocked(i)
			break
		}
	}
	if !proven {
		return
	}
	if _, known := l.proven[v.addr]; !known && len(l.proven) >= maxProven {
		delete(l.proven, slices.MinFunc(slices.Collect(maps.Keys(l.proven)), func(a, b netip.Addr) int {
			return l.proven[a].Compare(l.proven[b])
		}))
	}
	l.proven[v.addr] = now
}
