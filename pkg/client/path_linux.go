package client

import (
	"net"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// pathDead reports whether sent data is unacknowledged and no TCP ACK has arrived for at least after. The kernel of a gateway that is
// merely busy still acknowledges. It returns false if the system cannot tell.
func pathDead(nc net.Conn, after time.Duration) (dead bool) {
	for {
		inner, wrapped := nc.(interface{ NetConn() net.Conn })
		if !wrapped {
			break
		}
		nc = inner.NetConn()
	}
	socket, ok := nc.(syscall.Conn)
	if !ok {
		return false
	}
	raw, err := socket.SyscallConn()
	if err != nil {
		return false
	}
	_ = raw.Control(func(fd uintptr) {
		info, err := unix.GetsockoptTCPInfo(int(fd), unix.IPPROTO_TCP, unix.TCP_INFO)
		dead = err == nil && info.Unacked > 0 && time.Duration(info.Last_ack_recv)*time.Millisecond >= after
	})
	return dead
}
