package edge

import (
	"context"
	"errors"
	"net"
	"syscall"
	"time"
)

// listen binds the address, shared with other processes if asked.
func listen(ctx context.Context, addr string, reusePort bool) (net.Listener, error) {
	var lc net.ListenConfig
	lc.SetMultipathTCP(false) // multipath TCP lacks the socket option that boundUnread sets
	if reusePort {
		lc.Control = func(_, _ string, c syscall.RawConn) error { return control(c, sharePort) }
	}
	return lc.Listen(ctx, "tcp", addr)
}

// boundUnread makes the kernel close connections whose client has accepted no data for the given time, even if it still
// sends. It also applies to listeners inherited from systemd or from an earlier process.
func boundUnread(ln net.Listener, unread time.Duration) error {
	tcp, ok := ln.(*net.TCPListener)
	if !ok {
		return nil
	}
	c, err := tcp.SyscallConn()
	if err != nil {
		return err
	}
	err = control(c, func(fd int) error { return cutUnread(fd, unread) })
	if errors.Is(err, syscall.ENOPROTOOPT) || errors.Is(err, errors.ErrUnsupported) {
		return nil // multipath TCP lacks the option, so only the limit on a session's output applies
	}
	return err
}

func control(c syscall.RawConn, set func(fd int) error) (err error) {
	failed := c.Control(func(fd uintptr) { err = set(int(fd)) })
	return errors.Join(failed, err)
}
