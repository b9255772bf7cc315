//go:build unix

package session

import (
	"errors"
	"net"
	"syscall"

	"teahouse/gateway/conn/engine"
)

const canReadRaw = true

// readRaw reads without blocking. It returns EAGAIN if no input is available.
func readRaw(fd uintptr, buf []byte) (n int, err error) {
	for {
		n, err = syscall.Read(int(fd), buf)
		if !errors.Is(err, syscall.EINTR) {
			return max(n, 0), err
		}
	}
}

// socketBuffer is the kernel's send buffer for a client, in addition to Config.MaxOutbound. By default that buffer grows to
// megabytes for a client that does not read.
const socketBuffer = 64 << 10

// boundSocket applies socketBuffer if conn is a socket. It is not set on the listener, because HTTP downloads need more.
func boundSocket(conn net.Conn) {
	if layered, is := conn.(engine.Layered); is {
		conn = layered.Beneath()
	}
	if c, is := conn.(syscall.Conn); is {
		if raw, err := c.SyscallConn(); err == nil {
			raw.Control(func(fd uintptr) { syscall.SetsockoptInt(int(fd), syscall.SOL_SOCKET, syscall.SO_SNDBUF, socketBuffer) })
		}
	}
}
