package echo

import (
	"context"
	"errors"
	"io"
	"net"
	"sync"
	"time"

	"teahouse/bench/harness/poll"
)

// Serve echoes all input until ctx is done, and closes ln. It is the backend of proxy benchmarks and must be cheap,
// so one goroutine serves all connections.
func Serve(ctx context.Context, ln net.Listener) error {
	defer ln.Close()
	poller, err := poll.New()
	if err != nil {
		return err
	}
	defer poller.Close()
	buf := make([]byte, 64<<10) // used only by the goroutine that calls poller.Wait
	var accepting sync.WaitGroup
	defer accepting.Wait()
	defer ln.Close()
	failed := make(chan error, 1)
	accepting.Go(func() {
		failed <- accept(ln, func(conn net.Conn) error {
			c := &poll.Conn{Conn: conn}
			return poller.Take(c, func() { sendBack(c, buf) })
		})
	})
	for ctx.Err() == nil {
		if err := poller.Wait(time.Now().Add(glance)); err != nil {
			return err
		}
		select {
		case err := <-failed:
			return err
		default:
		}
	}
	return nil
}

func sendBack(c *poll.Conn, buf []byte) {
	for {
		n, err := c.Read(buf)
		if err == nil {
			_, err = c.Write(buf[:n])
		}
		if errors.Is(err, poll.ErrNothing) {
			return
		}
		if err != nil {
			c.Close()
			return
		}
	}
}

func accept(ln net.Listener, serve func(net.Conn) error) error {
	for {
		conn, err := ln.Accept()
		if err != nil {
			return err
		}
		if err := serve(conn); err != nil {
			return err
		}
	}
}

// Relay is a minimal TCP proxy with two io.Copy goroutines per connection. When ctx is done, it closes ln and returns.
func Relay(ctx context.Context, ln net.Listener, to string) error {
	defer context.AfterFunc(ctx, func() { ln.Close() })()
	var running sync.WaitGroup
	defer running.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	err := accept(ln, func(conn net.Conn) error {
		running.Go(func() {
			defer conn.Close()
			onward, err := new(net.Dialer).DialContext(ctx, "tcp", to)
			if err != nil {
				return
			}
			defer onward.Close()
			defer context.AfterFunc(ctx, func() { conn.Close(); onward.Close() })()
			back := make(chan struct{})
			go func() { // ends with either connection
				defer close(back)
				io.Copy(conn, onward)
				conn.Close()
			}()
			io.Copy(onward, conn)
			onward.Close()
			<-back
		})
		return nil
	})
	if ctx.Err() != nil {
		return nil
	}
	return err
}
