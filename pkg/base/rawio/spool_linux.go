package rawio

import (
	"errors"
	"net"
	"sync"
	"syscall"
)

// maxSpooled limits the bytes in a Spool. Its user drains it between writes, so only the replies of TLS itself can add up.
const maxSpooled = 1 << 20

var errSpoolFull = errors.New("rawio: the peer is not reading")

// Spool keeps the output that a full socket has not taken, so that writes never block. It lies beneath TLS, which cannot continue
// a write that has failed.
type Spool struct {
	conn *conn
	raw  syscall.RawConn
	send func(fd uintptr) // sendLocked, bound once to avoid an allocation per write

	mu   sync.Mutex // held only across non-blocking system calls
	rest []byte     // output that the socket has not taken; during Write, the caller's buffer
	err  error      // the first failure
}

// NewSpool makes the writes to c non-blocking, and free of deadlines. c must come from Conn, perhaps wrapped in TLS, and must not be
// in use. For any other connection NewSpool returns nil.
func NewSpool(c net.Conn) *Spool {
	switch c := c.(type) {
	case *conn:
		raw, err := c.SyscallConn()
		if err != nil {
			return nil
		}
		c.spool = &Spool{conn: c, raw: raw}
		c.spool.send = c.spool.sendLocked
		return c.spool
	case interface{ NetConn() net.Conn }:
		return NewSpool(c.NetConn())
	}
	return nil
}

func (s *Spool) write(p []byte) (int, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case s.err != nil:
	case len(s.rest) > maxSpooled:
		s.err = errSpoolFull
	case len(s.rest) > 0:
		s.rest = append(s.rest, p...)
	default:
		s.rest = p
		if err := s.raw.Control(s.send); err != nil {
			s.err = err
		}
		s.rest = append([]byte(nil), s.rest...)
	}
	if s.err != nil {
		return 0, s.err
	}
	return len(p), nil
}

// sendLocked writes as much of rest as the socket takes.
func (s *Spool) sendLocked(fd uintptr) {
	for len(s.rest) > 0 && s.err == nil {
		switch n, err := Write(int(fd), s.rest[:min(len(s.rest), longest)]); err {
		case nil:
			s.rest = s.rest[n:]
		case syscall.EINTR:
		case syscall.EAGAIN:
			return
		default:
			s.err = &net.OpError{Op: "write", Net: "tcp", Source: s.conn.LocalAddr(), Addr: s.conn.RemoteAddr(), Err: err}
		}
	}
}

// Empty reports whether the socket has taken all output.
func (s *Spool) Empty() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return len(s.rest) == 0
}

// Drain waits until the socket has taken all output, or the connection fails or is closed.
func (s *Spool) Drain() error {
	if s.Empty() {
		return nil
	}
	var failed error
	err := s.raw.Write(func(fd uintptr) bool {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.sendLocked(fd)
		failed = s.err
		return len(s.rest) == 0 || failed != nil
	})
	return errors.Join(err, failed)
}
