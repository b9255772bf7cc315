package endpoint

import (
	"context"
	"errors"
	"io"
	"net"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gobwas/ws"
)

// counted is a connection that counts itself while it is open.
type counted struct {
	net.Conn
	open   *atomic.Int32
	closed atomic.Bool
}

func (c *counted) Close() error {
	if !c.closed.Swap(true) {
		c.open.Add(-1)
	}
	return c.Conn.Close()
}

func TestConnectLeavesDeadGatewaysAndWaitsForDistantOnes(t *testing.T) {
	const near, far, frozen, hole, refuses, portal = "ws://192.0.2.1,", "ws://192.0.2.2,", "ws://192.0.2.3,", "ws://192.0.2.4,", "ws://192.0.2.5,", "ws://192.0.2.6,"
	is := func(addr, url string) bool { return "ws://"+addr[:len(addr)-len(":80")]+"," == url }
	for addrs, seconds := range map[string]time.Duration{
		far: 24, far + refuses: 24, frozen + far: 29, frozen + near: 5, hole + near: 4, frozen + refuses + portal + near: 5,
		frozen + frozen + frozen + frozen + frozen + frozen + near: 30,
	} {
		synctest.Test(t, func(t *testing.T) {
			defer time.Sleep(time.Minute) // for the gateways of the attempts that have lost
			var open atomic.Int32
			d, err := New(addrs[:len(addrs)-1], Config{TCP: func(ctx context.Context, addr string) (net.Conn, error) {
				var trip time.Duration
				switch {
				case is(addr, refuses):
					return nil, errors.New("refused")
				case is(addr, hole):
					trip = time.Hour
				case is(addr, far):
					trip = 8 * time.Second
				}
				select {
				case <-time.After(trip):
				case <-ctx.Done():
					return nil, ctx.Err()
				}
				ours, theirs := net.Pipe()
				go func() {
					time.Sleep(trip)
					switch {
					case is(addr, portal):
						go io.WriteString(theirs, "HTTP/1.1 200 OK\r\n\r\n<h1>Sign in</h1>")
					case !is(addr, frozen):
						ws.Upgrader{Protocol: func([]byte) bool { return true }}.Upgrade(theirs)
						time.Sleep(trip)
						ws.WriteFrame(theirs, ws.NewBinaryFrame([]byte("!")))
					}
					io.Copy(io.Discard, theirs)
				}()
				open.Add(1)
				return &counted{Conn: ours, open: &open}, nil
			}})
			if err != nil {
				t.Fatal(err)
			}
			began := time.Now()
			greet := func(conn net.Conn) (int, error) { return conn.Read(make([]byte, 16)) }
			conn, _, err := Connect(t.Context(), d, greet, func(error) bool { return true })
			if err != nil {
				t.Fatalf("%s: %v", addrs, err)
			}
			defer conn.Close()
			synctest.Wait()
			if took := time.Since(began).Truncate(time.Second); took != seconds*time.Second || open.Load() != 1 {
				t.Errorf("%s: %d connections after %v, want one after %d s", addrs, open.Load(), took, seconds)
			}
		})
	}
}
