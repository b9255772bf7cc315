package operator

import (
	"context"
	"sync"
	"time"

	"teahouse/pkg/cluster/link"
)

// shareFor is how long a link takes new calls. Its replacement verifies both certificates again, and no link stays open
// to a node that is no longer called.
const shareFor = time.Minute

// Share makes calls to a node use one link instead of a link each, until stop is called. It is for long-running processes.
// After stop, calls in flight finish before their link closes.
func (l *Links) Share() (stop func()) {
	s := &l.shared
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.byAddr == nil {
		s.byAddr = make(map[string]*sharedLink)
	}
	return func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		for _, one := range s.byAddr {
			s.retireLocked(one)
		}
		s.byAddr = nil
	}
}

// sharedLinks holds the links that take new calls.
type sharedLinks struct {
	mu     sync.Mutex
	byAddr map[string]*sharedLink // nil = each call has its own link
}

type sharedLink struct {
	addr   string
	dialed chan struct{} // closed once conn or err is set

	// guarded by sharedLinks.mu
	conn   *link.Conn
	err    error
	calls  int
	cancel context.CancelFunc // ends the dial
	expiry *time.Timer
}

// suspect reports whether the link has ended or its node has gone silent. A change sent on it would have an unknown outcome,
// whereas one whose dial fails has certainly not been made.
func (l *sharedLink) suspect() bool {
	return l.conn != nil && (l.conn.Err() != nil || l.conn.Overdue())
}

type dialer func(ctx context.Context, addr string) (*link.Conn, error)

// get returns a link for one call. The caller must call release when that call is over.
func (s *sharedLinks) get(ctx context.Context, addr string, dial dialer) (c *link.Conn, release func(), err error) {
	if err := ctx.Err(); err != nil {
		return nil, nil, err
	}
	l := s.join(addr, dial)
	release = func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		l.calls--
		s.closeUnusedLocked(l)
	}
	select {
	case <-l.dialed:
		err = l.err
	case <-ctx.Done():
		err = ctx.Err()
	}
	if err != nil {
		release()
		return nil, nil, err
	}
	return l.conn, release, nil
}

// join counts a call on the link to addr, and begins to dial if there is no usable one.
func (s *sharedLinks) join(addr string, dial dialer) *sharedLink {
	s.mu.Lock()
	defer s.mu.Unlock()
	if l := s.byAddr[addr]; l != nil {
		if !l.suspect() {
			l.calls++
			return l
		}
		s.retireLocked(l)
	}
	// The dial belongs to all calls that wait for it, so it does not end with the first one's context.
	ctx, cancel := context.WithTimeout(context.Background(), Timeout)
	l := &sharedLink{addr: addr, dialed: make(chan struct{}), calls: 1, cancel: cancel}
	l.expiry = time.AfterFunc(shareFor, func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.retireLocked(l)
	})
	if s.byAddr != nil {
		s.byAddr[addr] = l
	}
	go func() { // ends with ctx
		defer cancel()
		conn, err := dial(ctx, addr)
		s.mu.Lock()
		defer s.mu.Unlock()
		l.conn, l.err = conn, err
		close(l.dialed)
		if err != nil {
			s.retireLocked(l)
		}
		s.closeUnusedLocked(l)
	}()
	return l
}

// retireLocked keeps new calls off l. The caller holds mu.
func (s *sharedLinks) retireLocked(l *sharedLink) {
	if s.byAddr[l.addr] == l {
		delete(s.byAddr, l.addr)
	}
	s.closeUnusedLocked(l)
}

// closeUnusedLocked closes l if it has no calls and takes no new ones. The caller holds mu.
func (s *sharedLinks) closeUnusedLocked(l *sharedLink) {
	if l.calls > 0 || s.byAddr[l.addr] == l {
		return
	}
	l.expiry.Stop()
	l.cancel()
	if l.conn != nil {
		l.conn.Close()
	}
}
