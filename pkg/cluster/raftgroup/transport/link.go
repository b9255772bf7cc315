package transport

import (
	"sync"
	"time"
)

// link is a connection with the calls that wait for answers on it.
type link struct {
	*conn
	clock *clock

	mu      sync.Mutex
	waiting map[uint64]*call // nil once the link is broken
	nextID  uint64
	owed    bool          // a request is unanswered; one whose caller has given up counts until the next frame arrives
	since   time.Duration // on clock: when owed became true or the last frame was received, whichever is later
}

func newLink(c *conn, clock *clock) *link {
	return &link{conn: c, clock: clock, waiting: make(map[uint64]*call)}
}

// silence is how long the peer has sent nothing although it owes an answer.
func (l *link) silence() time.Duration {
	l.mu.Lock()
	defer l.mu.Unlock()
	if !l.owed {
		return 0
	}
	return l.clock.now() - l.since
}

// idle reports whether the peer owes no answer.
func (l *link) idle() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return !l.owed
}

// call is one request that waits for its answer. The goroutine that removes it from the link's map must
// finish it.
type call struct {
	id    uint64
	reply message
	done  chan error // capacity 1
}

// call sends a request and waits for the answer, which is decoded into reply.
func (l *link) call(kind byte, group uint32, req, reply message, expired <-chan time.Time, cancel <-chan struct{}) error {
	c, err := l.start(kind, group, req, reply)
	if err != nil {
		return err
	}
	return l.wait(c, expired, cancel)
}

// start sends a request.
func (l *link) start(kind byte, group uint32, req, reply message) (*call, error) {
	defer l.flush()
	return l.queue(kind, group, req, reply)
}

// queue queues a request, which leaves with the next flush.
func (l *link) queue(kind byte, group uint32, req, reply message) (*call, error) {
	c := &call{reply: reply, done: make(chan error, 1)}
	l.mu.Lock()
	if l.waiting == nil {
		l.mu.Unlock()
		return nil, errConnClosed
	}
	if !l.owed {
		l.owed, l.since = true, l.clock.now()
	}
	l.nextID++
	c.id = l.nextID
	l.waiting[c.id] = c
	l.mu.Unlock()
	if err := l.enqueue(kind, group, c.id, nil, req); err != nil {
		l.take(c.id)
		return nil, err
	}
	return c, nil
}

func (l *link) wait(c *call, expired <-chan time.Time, cancel <-chan struct{}) error {
	var err error
	select {
	case err := <-c.done:
		return err
	case <-expired:
		err = ErrTimeout
	case <-cancel:
		err = errCanceled
	}
	if l.take(c.id) == nil {
		return <-c.done // readLoop was faster and is decoding the reply
	}
	return err
}

// take removes a call and returns it; nil means that another goroutine has removed it.
func (l *link) take(id uint64) *call {
	l.mu.Lock()
	defer l.mu.Unlock()
	c := l.waiting[id]
	delete(l.waiting, id)
	return c
}

// answered is like take, for a received frame. It also resets the link's silence.
func (l *link) answered(id uint64) *call {
	l.mu.Lock()
	defer l.mu.Unlock()
	c := l.waiting[id]
	delete(l.waiting, id)
	l.owed, l.since = len(l.waiting) > 0, l.clock.now()
	return c
}

// readLoop passes answers to their calls until the link breaks.
func (l *link) readLoop() error {
	defer func() {
		l.close()
		l.mu.Lock()
		waiting := l.waiting
		l.waiting = nil
		l.mu.Unlock()
		for _, c := range waiting {
			c.done <- errConnClosed
		}
	}()
	for {
		f, err := l.read()
		if err != nil {
			return err
		}
		if f.kind&responseBit == 0 || len(f.body) == 0 {
			return errFrame
		}
		c := l.answered(f.id)
		if c == nil {
			continue // the call has given up, or this is kindProgress
		}
		switch f.body[0] {
		case statusOK:
			c.done <- decodeBody(f.body[1:], c.reply)
		case statusFinal:
			c.done <- Final(f.body[1:])
		default:
			c.done <- remoteError(f.body[1:])
		}
	}
}
