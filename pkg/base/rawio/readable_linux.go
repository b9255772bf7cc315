package rawio

import (
	"net"
	"syscall"

	"golang.org/x/sys/unix"
)

// Readable reports whether the kernel holds unread input for a TCP connection, which may be wrapped in TLS. It does not wait for a
// Read in progress. It reports false for any other connection.
func Readable(c net.Conn) bool {
	if layer, ok := c.(interface{ NetConn() net.Conn }); ok {
		return Readable(layer.NetConn())
	}
	socket, ok := c.(syscall.Conn)
	if !ok {
		return false
	}
	raw, err := socket.SyscallConn()
	if err != nil {
		return false
	}
	unread := 0
	raw.Control(func(fd uintptr) { unread, _ = unix.IoctlGetInt(int(fd), unix.SIOCINQ) }) // stays 0 on an error
	return unread > 0
}
