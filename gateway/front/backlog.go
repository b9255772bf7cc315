package front

import (
	"context"
	"net"
	"sync"
	"time"

	"teahouse/gateway/conn/access"
	"teahouse/pkg/base/phase"
)

const (
	// A connection that has waited for staleAfter is dropped if its client has closed it. A younger one is served, because some clients
	// close their sending side and then wait for the response.
	staleAfter = time.Second
	// The accept queue shrinks after a wait of longWait, and grows while all waits are below shortWait. Clients allow 5 s for Welcome.
	shortWait, longWait = 500 * time.Millisecond, 2 * time.Second
	// resizeEvery is the time between two changes of the accept queue's capacity.
	resizeEvery = time.Second
	// The range of that capacity, unless the listener came with a larger one.
	minBacklog, fullBacklog = 32, 4096
)

// acceptQueue is the kernel's queue of connections that are established but not accepted yet.
type acceptQueue interface {
	// size returns the number of queued connections and the queue's capacity, or zeros if they are unknown.
	size() (length, capacity int)
	// resize sets the capacity. Connections that are already queued stay.
	resize(capacity int)
	// inspect returns the age of an accepted connection to which nothing has been sent, and whether the client has closed it.
	inspect(net.Conn) (age time.Duration, closed bool)
}

// backlog keeps the wait in the accept queue below the clients' timeout. The kernel hands out the oldest connection first, so with a
// longer wait the gateway would work only for clients that have left. Beyond the queue's capacity the kernel ignores connection
// requests, which costs the gateway nothing, and the clients repeat them.
type backlog struct {
	queue acceptQueue

	mu      sync.Mutex
	live    int           // connections accepted since the last resize whose clients were still there
	longest time.Duration // longest wait of a connection accepted since then
}

// abandoned is the close reason of a connection whose client did not wait for its turn.
var abandoned = access.Cause{Reason: access.Closed, ByPeer: true, Detail: "while it waited for the gateway"}

// check returns the age of a connection to which nothing has been sent, and whether its client has given up.
func (b *backlog) check(conn net.Conn) (age time.Duration, gone bool) {
	age, closed := b.queue.inspect(conn)
	return age, closed && age >= staleAfter
}

// accepted records a connection's wait in the queue, and reports whether to serve it.
func (b *backlog) accepted(conn net.Conn) bool {
	waited, gone := b.check(conn)
	b.mu.Lock()
	defer b.mu.Unlock()
	b.longest = max(b.longest, waited)
	if !gone {
		b.live++
	}
	return !gone
}

// run resizes the queue until ctx ends. It reads the capacity from the kernel, because the listener may come from a process that has
// left it small.
func (b *backlog) run(ctx context.Context) {
	_, full := b.queue.size()
	if full == 0 {
		return
	}
	full = max(full, fullBacklog)
	for {
		select {
		case <-phase.Next(resizeEvery):
		case <-ctx.Done():
			return
		}
		length, capacity := b.queue.size()
		if next := min(b.nextCapacity(length, capacity), full); next != capacity {
			b.queue.resize(next)
		}
	}
}

// nextCapacity ends a period. After a long wait, the queue may hold as many connections as the gateway has served in that period.
func (b *backlog) nextCapacity(length, capacity int) int {
	b.mu.Lock()
	defer b.mu.Unlock()
	stalled := b.live == 0 && length > 0 // the waits of such a period are not known yet
	switch {
	case b.longest >= longWait:
		capacity = min(capacity, max(b.live, minBacklog))
	case b.longest < shortWait && !stalled:
		capacity *= 2
	}
	b.live, b.longest = 0, 0
	return capacity
}

// discard closes a connection that its client has abandoned in the accept queue.
func (d *Door) discard(conn net.Conn) {
	var record access.Conn
	record.Open(endpointOf(conn.RemoteAddr()))
	record.End(abandoned)
	conn.Close()
	d.cfg.Access.Record(&record)
	d.count(func(s *Stats) *uint64 { return &s.Abandoned })
}
