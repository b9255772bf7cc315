//go:build unix

package front

import (
	"errors"
	"io"
	"net"
	"syscall"
)

// peek waits for input and copies its first bytes without consuming them. n = 0 without an error means EOF.
func peek(conn net.Conn, into []byte) (n int, err error) {
	c, ok := conn.(syscall.Conn)
	if !ok {
		return 0, errors.ErrUnsupported
	}
	raw, err := c.SyscallConn()
	if err != nil {
		return 0, errors.ErrUnsupported
	}
	var failed error
	err = raw.Read(func(fd uintptr) bool {
		for {
			if n, _, failed = syscall.Recvfrom(int(fd), into, syscall.MSG_PEEK); !errors.Is(failed, syscall.EINTR) {
				return !errors.Is(failed, syscall.EAGAIN)
			}
		}
	})
	if err == nil {
		err = failed
	}
	return max(n, 0), err
}

// writeNow writes as much as the socket accepts without blocking. It ignores the write deadline.
func writeNow(conn net.Conn, p []byte) (n int, err error) {
	c, ok := conn.(syscall.Conn)
	if !ok {
		return 0, io.ErrShortWrite
	}
	raw, err := c.SyscallConn()
	if err != nil {
		return 0, err
	}
	var failed error
	err = raw.Control(func(fd uintptr) { n, failed = syscall.Write(int(fd), p) })
	if err == nil {
		err = failed
	}
	if n = max(n, 0); err == nil && n < len(p) {
		err = io.ErrShortWrite
	}
	return n, err
}
