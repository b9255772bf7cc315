package poll

import (
	"errors"
	"io"
	"net"
	"os"
	"sync"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"
)

// Poller is one epoll instance. Take may be called from any goroutine, Wait from one at a time.
type Poller struct {
	fd     int
	events [Batch]unix.EpollEvent // for Wait

	mu     sync.Mutex
	closed bool
	conns  map[int32]*Conn // by descriptor
}

// New makes a Poller without connections.
func New() (*Poller, error) {
	fd, err := unix.EpollCreate1(unix.EPOLL_CLOEXEC)
	if err != nil {
		return nil, os.NewSyscallError("epoll_create1", err)
	}
	return &Poller{fd: fd, conns: make(map[int32]*Conn)}, nil
}

// Conn is a TCP connection that blocks like any other until a Poller takes it. From then on Read fails with ErrNothing
// where it would wait, and only the goroutine that calls Wait may use it.
type Conn struct {
	net.Conn // used for I/O until Poller.Take, which closes it

	poller  *Poller // nil = not taken
	fd      int
	ready   func()
	drained bool // there was nothing more to read
}

// Take moves c from Go's network poller to p. Wait calls ready whenever c is readable or closed.
func (p *Poller) Take(c *Conn, ready func()) error {
	raw, err := c.Conn.(*net.TCPConn).SyscallConn()
	if err != nil {
		return err
	}
	failed := raw.Control(func(fd uintptr) { c.fd, err = unix.FcntlInt(fd, unix.F_DUPFD_CLOEXEC, 0) })
	if err = errors.Join(failed, err); err != nil {
		return os.NewSyscallError("fcntl", err)
	}
	// The duplicate descriptor keeps the socket open; this only removes it from Go's poller.
	c.Conn.Close()
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.closed {
		unix.Close(c.fd)
		return net.ErrClosed
	}
	c.poller, c.ready = p, ready
	p.conns[int32(c.fd)] = c
	event := unix.EpollEvent{Events: unix.EPOLLIN, Fd: int32(c.fd)}
	return os.NewSyscallError("epoll_ctl", unix.EpollCtl(p.fd, unix.EPOLL_CTL_ADD, c.fd, &event))
}

// Wait blocks until connections are ready or until the given time, and calls their ready functions. With the zero
// time, it does not block.
func (p *Poller) Wait(until time.Time) error {
	left := unix.NsecToTimespec(int64(max(0, time.Until(until))))
	// A raw syscall, because Go's scheduler would look for other work in each of these many short waits, which costs several times
	// the CPU time of a message. If the runtime needs this thread, it interrupts the wait.
	n, _, errno := unix.RawSyscall6(unix.SYS_EPOLL_PWAIT2, uintptr(p.fd), uintptr(unsafe.Pointer(&p.events[0])), uintptr(len(p.events)), uintptr(unsafe.Pointer(&left)), 0, 0)
	if errno == unix.EINTR {
		return nil
	}
	if errno != 0 {
		return os.NewSyscallError("epoll_pwait2", errno)
	}
	for _, event := range p.events[:n] {
		p.mu.Lock()
		c := p.conns[event.Fd]
		p.mu.Unlock()
		if c != nil { // nil if an earlier callback closed it
			c.drained = false
			c.ready()
		}
	}
	return nil
}

// Close closes the Poller and all connections that it has taken.
func (p *Poller) Close() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.closed = true
	for fd := range p.conns {
		unix.Close(int(fd))
	}
	clear(p.conns)
	unix.Close(p.fd)
}

func (c *Conn) Read(b []byte) (int, error) {
	if c.poller == nil {
		return c.Conn.Read(b)
	}
	if c.drained {
		return 0, ErrNothing
	}
	n, err := unix.Read(c.fd, b)
	switch {
	case err == unix.EAGAIN || err == unix.EINTR:
		return 0, ErrNothing
	case err != nil:
		return 0, os.NewSyscallError("read", err)
	case n == 0 && len(b) > 0:
		return 0, io.EOF
	}
	c.drained = n < len(b) // avoids a read that would return EAGAIN
	return n, nil
}

// Write blocks while the peer is not reading, and fails after a stall of patience.
func (c *Conn) Write(b []byte) (n int, err error) {
	if c.poller == nil {
		return c.Conn.Write(b)
	}
	for n < len(b) {
		wrote, err := unix.Write(c.fd, b[n:])
		switch {
		case err == nil:
			n += wrote
		case err == unix.EAGAIN:
			room, err := unix.Poll([]unix.PollFd{{Fd: int32(c.fd), Events: unix.POLLOUT}}, int(patience.Milliseconds()))
			if room == 0 && err == nil {
				return n, os.ErrDeadlineExceeded
			}
		case err != unix.EINTR:
			return n, os.NewSyscallError("write", err)
		}
	}
	return n, nil
}

func (c *Conn) Close() error {
	if c.poller == nil {
		return c.Conn.Close()
	}
	c.poller.mu.Lock()
	defer c.poller.mu.Unlock()
	if c.poller.conns[int32(c.fd)] != c {
		return net.ErrClosed
	}
	delete(c.poller.conns, int32(c.fd))
	return unix.Close(c.fd) // closing the last descriptor also removes it from epoll
}

// Punctual minimizes the calling thread's timer slack, which by default delays wake-ups by up to 50 µs. The
// caller must have called runtime.LockOSThread.
func Punctual() error {
	return os.NewSyscallError("prctl", unix.Prctl(unix.PR_SET_TIMERSLACK, 1, 0, 0, 0))
}
