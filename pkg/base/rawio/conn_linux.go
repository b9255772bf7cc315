package rawio

import (
	"cmp"
	"io"
	"net"
	"sync"
	"syscall"
)

// longest is the largest buffer for a raw system call, which cannot be preempted.
const longest = 64 << 10

// Conn wraps a TCP connection to use raw system calls. It returns any other connection unchanged.
func Conn(c net.Conn) net.Conn {
	tcp, is := c.(*net.TCPConn)
	if !is {
		return c
	}
	raw, err := tcp.SyscallConn()
	if err != nil {
		return c
	}
	return &conn{TCPConn: tcp, in: newHalf("read", Read, raw.Read), out: newHalf("write", Write, raw.Write)}
}

type conn struct {
	*net.TCPConn
	in, out *half
	spool   *Spool // takes the writes; nil = they block
}

func (c *conn) Read(p []byte) (int, error) {
	if len(p) == 0 || len(p) > longest {
		return c.TCPConn.Read(p)
	}
	c.in.mu.Lock()
	defer c.in.mu.Unlock()
	n, err := c.in.move(c, p)
	if n == 0 && err == nil {
		err = io.EOF
	}
	return n, err
}

func (c *conn) Write(p []byte) (n int, err error) {
	if c.spool != nil {
		return c.spool.write(p)
	}
	c.out.mu.Lock()
	defer c.out.mu.Unlock()
	if len(p) > longest {
		return c.TCPConn.Write(p)
	}
	for more := 0; n < len(p) && err == nil; n += more {
		more, err = c.out.move(c, p[n:])
	}
	return n, err
}

// half is one direction of a connection. It holds each call's arguments and results, to avoid allocating a closure per call.
type half struct {
	op   string
	wait func(try func(fd uintptr) bool) error
	try  func(fd uintptr) bool

	mu  sync.Mutex
	p   []byte
	n   int
	err error
}

func newHalf(op string, call func(int, []byte) (int, error), wait func(func(uintptr) bool) error) *half {
	h := &half{op: op, wait: wait}
	h.try = func(fd uintptr) bool {
		for {
			if h.n, h.err = call(int(fd), h.p); h.err != syscall.EINTR {
				return h.err != syscall.EAGAIN
			}
		}
	}
	return h
}

// transfer waits until some of p is read or written.
func (h *half) transfer(p []byte) (int, error) {
	h.p = p
	err := h.wait(h.try)
	h.p = nil
	if err = cmp.Or(err, h.err); err != nil {
		return 0, err
	}
	return h.n, nil
}

// move is transfer with the errors of package net; mu is held.
func (h *half) move(c net.Conn, p []byte) (int, error) {
	n, err := h.transfer(p)
	if failed, is := err.(*net.OpError); is {
		failed.Op = h.op // net/http uses Op to tell a disconnect from a malformed request
	} else if err != nil {
		err = &net.OpError{Op: h.op, Net: "tcp", Source: c.LocalAddr(), Addr: c.RemoteAddr(), Err: err}
	}
	return n, err
}
