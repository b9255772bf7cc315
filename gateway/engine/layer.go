package engine

import (
	"cmp"
	"errors"
	"io"
	"net"
	"os"
	"sync"
)

// Layered is a connection that makes its bytes of those of another one, as TLS does after its handshake. It has to bear a Read
// beneath it that fails with a timeout in the midst of a record; crypto/tls does.
type Layered interface {
	net.Conn
	CloseWrite() error
	// Beneath is the other connection.
	Beneath() net.Conn
	// Over puts something else in its place for good, which never blocks.
	Over(io.ReadWriter)
}

// Portable reports whether another process could go on with the connection's descriptor alone.
func Portable(c Conn) bool {
	_, layered := c.(*layer)
	return !layered
}

const (
	// maxRecord is how much is given to the layer at once, and so about what is kept of it if the socket is full.
	maxRecord = 16 << 10
	// maxRead bounds the work of one turn, also where none of it is for the client.
	maxRead = 4 << 10
	// maxUnsent ends a connection whose client has the layer itself say more and more, and reads none of it.
	maxUnsent = 2 * maxRecord
)

var errUnsent = errors.New("engine: the client is not reading")

// layer stands between a connection on a loop, whose Client it is, and the client of a Layered one, whose Conn it is.
type layer struct {
	Conn
	top    Layered
	client Client

	// owned by the loop
	mayRead bool  // the socket has not been read in this turn
	behind  bool  // the last turn may have left something in top
	failed  error // of top, which does not repeat all of them

	mu     sync.Mutex
	unsent []byte // what top has written, and the socket has not taken
	broken error  // of the first flush that failed; the kernel reports a socket's error only once
}

func (l *layer) Watch() error {
	err := l.Conn.Watch()
	if err == nil {
		l.Turn() // for what came with the handshake's end
	}
	return err
}

func (l *layer) Input(Conn) { l.client.Input(l) }

func (l *layer) Output(Conn) {
	if l.flush() {
		l.client.Output(l)
	}
}

// Read takes all that top has, since no event would tell of it. If that is more than fits, it asks for another turn, in which the
// socket is left alone: so who sends without an end gets no more than his share.
func (l *layer) Read(p []byte) (n int, err error) {
	l.mayRead, err = !l.behind, l.failed
	for n < len(p) && err == nil {
		var more int
		more, err = l.top.Read(p[n:])
		n += more
	}
	if l.behind = err != os.ErrDeadlineExceeded; !l.behind {
		err = ErrNothing
	} else {
		l.mu.Lock()
		err = cmp.Or(l.broken, err)
		l.mu.Unlock()
		l.failed = err
	}
	if n == 0 {
		return 0, err
	}
	if l.behind {
		l.Turn()
	}
	return n, nil
}

func (l *layer) Write(p []byte) (int, error) {
	if !l.flush() {
		return 0, nil
	}
	return l.top.Write(p[:min(len(p), maxRecord)])
}

// CloseWrite may have to be called again by the next Output, as a Write that was short.
func (l *layer) CloseWrite() {
	_ = l.top.CloseWrite() // if it cannot say so, the end of the socket does
	if l.flush() {
		l.Conn.CloseWrite()
	}
}

// flush reports whether nothing is unsent. Otherwise Output will be called, or the connection has ended.
func (l *layer) flush() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.unsent == nil {
		return true
	}
	n, err := l.Conn.Write(l.unsent)
	if err != nil {
		l.broken = cmp.Or(l.broken, err)
		l.Abort()
	}
	if l.unsent = l.unsent[n:]; len(l.unsent) == 0 {
		l.unsent = nil
	}
	return l.unsent == nil
}

// socket is what top reads and writes.
type socket layer

func (s *socket) Read(p []byte) (int, error) {
	if s.mayRead {
		s.mayRead = false
		if n, err := s.Conn.Read(p[:min(len(p), maxRead)]); err != ErrNothing {
			return n, err
		}
	}
	return 0, os.ErrDeadlineExceeded
}

// Write is never short: TLS cannot go on after that.
func (s *socket) Write(p []byte) (n int, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.unsent == nil {
		if n, err = s.Conn.Write(p); err != nil || n == len(p) {
			return n, err
		}
	}
	if len(s.unsent)+len(p) > maxUnsent {
		s.Conn.Abort()
		return n, errUnsent
	}
	s.unsent = append(s.unsent, p[n:]...)
	return len(p), nil
}
