package login

import (
	"context"
	"net"
	"sync"
	"sync/atomic"
	"time"
)

const (
	openingAtOnce = 16 // clients between their dial and their first write
	dialWithin    = 5 * time.Second
)

// dialer opens the connections of a storm as fast as this process can compute their first message, whatever the gateway does.
//
// Real clients have a CPU each. Here thousands share the Go scheduler's queue: if all of them generated TLS key shares at
// once, each reply of the gateway would wait behind that work until its handshake had timed out, and so would every retry.
type dialer struct {
	opening chan struct{}
	dials   atomic.Int64
}

func newDialer() *dialer { return &dialer{opening: make(chan struct{}, openingAtOnce)} }

func (d *dialer) dial(ctx context.Context, addr string) (net.Conn, error) {
	d.opening <- struct{}{} // Wait for a slot, behind at most one dial per client. The dial's timeout starts only afterwards.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), dialWithin)
	defer cancel()
	opened := sync.OnceFunc(func() { <-d.opening })
	d.dials.Add(1)
	conn, err := new(net.Dialer).DialContext(ctx, "tcp", addr)
	if err != nil {
		opened()
		return nil, err
	}
	return &openingConn{conn.(*net.TCPConn), opened}, nil
}

// openingConn calls opened at its first write, or when it is closed.
type openingConn struct {
	*net.TCPConn
	opened func()
}

func (c *openingConn) Write(p []byte) (int, error) {
	c.opened()
	return c.TCPConn.Write(p)
}

func (c *openingConn) Close() error {
	c.opened()
	return c.TCPConn.Close()
}
