package engine

import (
	"cmp"
	"errors"
	"io"
	"net"
	"os"
	"sync"
)

// Layered is a connection that runs on top of another, as TLS does after its handshake. It must tolerate a Read of the
// underlying connection that times out in the middle of a record, as crypto/tls does.
type Layered interface {
	net.Conn
	CloseWrite() error
	// Beneath returns the underlying connection.
	Beneath() net.Conn
	// Over permanently replaces the underlying connection with one that never blocks.
	Over(io.ReadWriter)
}

// Portable reports whether another process could continue the connection from its descriptor alone.
func Portable(c Conn) bool {
	_, layered := c.(*layer)
	return !layered
}

const (
	// maxRecord limits one write to the Layered connection, and so roughly what is buffered when the socket is full.
	maxRecord = 16 << 10
	// maxRead limits the bytes read from the socket per turn, including records that carry no application data.
	maxRead = 4 << 10
	// maxUnsent limits the buffered output. It closes a connection whose client provokes TLS responses and never reads them.
	maxUnsent = 2 * maxRecord
)

var errUnsent = errors.New("engine: the client is not reading")

// layer adapts a Layered connection to a loop. It is the Client of the raw connection, and the Conn that the real Client sees.
type layer struct {
	Conn
	top    Layered
	client Client

	// owned by the loop
	mayRead bool  // the socket has not been read in this turn
	behind  bool  // the TLS layer (top) may still have input buffered from the last Read
	failed  error // read error of the TLS layer (top), kept because that does not repeat every error

	mu     sync.Mutex
	unsent []byte // output of the TLS layer (top) that the socket has not accepted yet
	broken error  // the error of the first failed flush; the kernel reports a socket's error only once
}

func (l *layer) Watch() error {
	err := l.Conn.Watch()
	if err == nil {
		l.Turn() // TLS may have read ahead past the handshake, and epoll would not report that input
	}
	return err
}

func (l *layer) Input(Conn) { l.client.Input(l) }

func (l *layer) Output(Conn) {
	if l.flush() {
		l.client.Output(l)
	}
}

// Read drains the TLS layer (top), because epoll does not report input that is buffered there. If p is too small, it schedules another
// call of Input, which does not read the socket. So a client that sends continuously cannot starve the others.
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

// CloseWrite sends the TLS close_notify, and closes the socket's sending side if all output has been written. Otherwise, as after
// a short Write, the client's next Output must call it again.
func (l *layer) CloseWrite() {
	_ = l.top.CloseWrite() // if close_notify cannot be sent, the client still sees the socket's EOF
	if l.flush() {
		l.Conn.CloseWrite()
	}
}

// flush writes the unsent data, and reports whether none remains. If some does, Output will be called or the connection has ended.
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

// socket is the non-blocking connection that the Layered connection (top) reads and writes.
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

// Write is never short, because TLS cannot continue after a short write. It buffers the rest.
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
