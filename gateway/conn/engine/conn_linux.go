package engine

import (
	"errors"
	"io"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sys/unix"

	"teahouse/pkg/base/rawio"
)

// Bits of conn.state.
const (
	isWoken uint32 = 1 << iota // a call of Output is due
	inTurn                     // Input is running, and a due Output will follow it
)

// conn must stay small, because it is all that an idle connection costs in this package.
type conn struct {
	// immutable
	loop   *loop
	client Client

	place, tag uint32 // index in loop.table, and the tag that marks its events; set by Watch; guarded by loop.mu
	state      atomic.Uint32

	mu   sync.Mutex // held only across non-blocking system calls
	fd   int32      // -1 = closed; only the loop closes it, so the loop may read it without mu
	full bool       // waiting for the socket to become writable
	seen bool       // registered with epoll
}

func (c *conn) Watch() error {
	l := c.loop
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.ended {
		return net.ErrClosed
	}
	place := uint32(len(l.table))
	if n := len(l.free); n > 0 {
		place = l.free[n-1]
	}
	l.tag++
	c.place, c.tag = place, l.tag
	if err := c.begin(); err != nil {
		return err
	}
	if n := len(l.free); n > 0 {
		l.free = l.free[:n-1]
		l.table[place] = c
	} else {
		l.table = append(l.table, c)
	}
	l.open++
	return nil
}

func (c *conn) begin() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if err := c.control(unix.EPOLL_CTL_ADD); err != nil {
		return err
	}
	c.seen = true
	return nil
}

// control registers the events to watch with epoll. The caller holds mu.
func (c *conn) control(op int) error {
	e := unix.EpollEvent{Events: unix.EPOLLIN, Fd: int32(c.place), Pad: int32(c.tag)}
	if c.full {
		e.Events |= unix.EPOLLOUT
	}
	return unix.EpollCtl(c.loop.fd, op, int(c.fd), &e)
}

// turn handles the epoll events of the connection.
func (c *conn) turn(events uint32) {
	if events&unix.EPOLLOUT != 0 {
		c.roomy()
		c.client.Output(c)
	}
	if events&^uint32(unix.EPOLLOUT) == 0 || c.fd < 0 { // the loop may have closed c earlier in this iteration
		return
	}
	c.state.Or(inTurn)
	c.client.Input(c)
	if c.state.Swap(0)&isWoken != 0 {
		c.client.Output(c)
	}
}

// roomy records that the socket is writable again.
func (c *conn) roomy() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.fd >= 0 && c.full {
		c.full = false
		c.control(unix.EPOLL_CTL_MOD) // cannot fail for a registered descriptor
	}
}

func (c *conn) Wake() {
	if c.state.Or(isWoken) != 0 {
		return // already woken, or Input is running
	}
	l := c.loop
	l.mu.Lock()
	defer l.mu.Unlock()
	l.woken = append(l.woken, c)
	if l.holders.Load() == 0 {
		l.signalLocked()
	}
}

func (c *conn) Read(p []byte) (int, error) {
	for {
		n, err := rawio.Read(int(c.fd), p)
		switch {
		case errors.Is(err, unix.EINTR):
		case errors.Is(err, unix.EAGAIN):
			return 0, ErrNothing
		case err != nil:
			return 0, err
		case n == 0 && len(p) > 0:
			return 0, io.EOF
		default:
			return n, nil
		}
	}
}

func (c *conn) Write(p []byte) (n int, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.fd < 0 {
		return 0, net.ErrClosed
	}
	if c.full {
		return 0, nil
	}
	for {
		if n, err = rawio.Write(int(c.fd), p); !errors.Is(err, unix.EINTR) {
			break
		}
	}
	if errors.Is(err, unix.EAGAIN) {
		n, err = 0, nil
	}
	if err != nil || n == len(p) {
		return max(n, 0), err
	}
	c.full = true
	if c.seen {
		err = c.control(unix.EPOLL_CTL_MOD)
	}
	return n, err
}

func (c *conn) CloseWrite() { c.shut(unix.SHUT_WR) }

func (c *conn) Abort() { c.shut(unix.SHUT_RDWR) }

func (c *conn) shut(how int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.fd >= 0 {
		unix.Shutdown(int(c.fd), how) // fails if the client closed first, which the loop sees anyway
	}
}

func (c *conn) Linger(d time.Duration) { time.AfterFunc(d, c.Abort) }

func (c *conn) Turn() {
	l := c.loop
	l.mu.Lock()
	defer l.mu.Unlock()
	l.turns = append(l.turns, c)
	if len(l.turns) == 1 && !l.done {
		l.epoll.SetReadDeadline(time.Unix(1, 0)) // wakes the loop, which clears the deadline
	}
}

func (c *conn) Close() {
	if fd := c.Release(); fd >= 0 {
		unix.Close(fd)
	}
}

func (c *conn) Release() int {
	l := c.loop
	l.mu.Lock()
	defer l.mu.Unlock()
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.fd < 0 {
		return -1
	}
	if c.seen {
		// Closing is not enough: epoll keeps reporting events while another process has the descriptor.
		unix.EpollCtl(l.fd, unix.EPOLL_CTL_DEL, int(c.fd), nil)
		l.table[c.place] = nil
		l.free = append(l.free, c.place)
		l.open--
	}
	fd := int(c.fd)
	c.fd = -1
	return fd
}
