package client

import (
	"context"
	"net"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/wire/wirepb"
)

// TestHeartbeatsAndASilentGateway runs on fake time: the client pings a silent gateway, and leaves
// it when that has lasted too long.
func TestHeartbeatsAndASilentGateway(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := &gateway{t: t, deaf: true, conns: make(chan *peer, 4), calls: make(chan call, 4)}
		lost := make(chan error, 4)
		var pings atomic.Uint64
		c, err := Dial(t.Context(), Config{
			Addr: "192.0.2.1:1",
			Dial: func(context.Context, string) (net.Conn, error) {
				ours, theirs := net.Pipe()
				go g.serve(&peer{t: t, conn: theirs, pings: &pings})
				return ours, nil
			},
			Hooks: Hooks{Disconnected: func(err error) { lost <- err }},
		})
		if err != nil {
			t.Fatal(err)
		}
		first, began := <-g.conns, time.Now()
		if err := <-lost; err != errDead {
			t.Errorf("lost by %v", err)
		}
		if took := time.Since(began); took < doubtAfter+busyWithin || took > 25*time.Second {
			t.Errorf("lost after %v", took)
		}
		if pings.Load() < 2 {
			t.Errorf("%d pings", pings.Load())
		}
		second := <-g.conns
		if first == second || second.login.Method != "auth.resume" {
			t.Error("the session did not go on")
		}
		for range 20 { // a gateway that sends something is kept
			time.Sleep(4 * time.Second)
			second.send(&wirepb.Envelope{Body: &wirepb.Envelope_Ping{Ping: &wirepb.Ping{}}})
		}
		if len(lost) != 0 {
			t.Error("the connection was closed")
		}
		c.Close()
	})
}

// Other traffic reduces the Pings, yet the client still detects a dead connection within half a heartbeat + doubtAfter + busyWithin.
func TestHeartbeatsFollowTraffic(t *testing.T) {
	for _, c := range []struct {
		name      string
		every     time.Duration // between two messages of the gateway
		message   *wirepb.Envelope
		min, most uint64 // Pings in two minutes
	}{
		{"silence", 2 * time.Minute, &wirepb.Envelope{Body: &wirepb.Envelope_Pong{Pong: &wirepb.Pong{}}}, 17, 17},
		{"messages that need no answer", 6 * time.Second, &wirepb.Envelope{Body: &wirepb.Envelope_Pong{Pong: &wirepb.Pong{}}}, 11, 12},
		{"messages that are answered", 6 * time.Second, &wirepb.Envelope{Body: &wirepb.Envelope_Ping{Ping: &wirepb.Ping{}}}, 3, 4},
	} {
		t.Run(c.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				g := &gateway{t: t, conns: make(chan *peer, 4), calls: make(chan call, 4)}
				lost := make(chan error, 4)
				var pings atomic.Uint64
				client, err := Dial(t.Context(), Config{
					Addr: "192.0.2.1:1",
					Dial: func(context.Context, string) (net.Conn, error) {
						ours, theirs := net.Pipe()
						go g.serve(&peer{t: t, conn: theirs, pings: &pings})
						return ours, nil
					},
					Hooks: Hooks{Disconnected: func(err error) { lost <- err }},
				})
				if err != nil {
					t.Fatal(err)
				}
				defer client.Close()
				conn := <-g.conns
				synctest.Wait()
				before := pings.Load()
				for range 2 * time.Minute / c.every {
					time.Sleep(c.every)
					conn.send(c.message)
				}
				synctest.Wait()
				if n := pings.Load() - before; n < c.min || n > c.most || len(lost) > 0 {
					t.Errorf("%d Pings, want %d to %d; %d connections lost", n, c.min, c.most, len(lost))
				}
				g.mu.Lock()
				g.deaf = true
				g.mu.Unlock()
				died := time.Now()
				if err := <-lost; err != errDead || time.Since(died) > 5*time.Second+doubtAfter+busyWithin {
					t.Errorf("left after %v by %v", time.Since(died), err)
				}
			})
		})
	}
}

// A client that receives nothing after it has sent a call reconnects. If it receives anything, it keeps the connection.
func TestDeadLine(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := &gateway{t: t, conns: make(chan *peer, 4), calls: make(chan call, 4)}
		lost := make(chan error, 4)
		c, err := Dial(t.Context(), Config{
			Addr: "192.0.2.1:1",
			Dial: func(context.Context, string) (net.Conn, error) {
				ours, theirs := net.Pipe()
				go g.serve(&peer{t: t, conn: theirs})
				return ours, nil
			},
			Hooks: Hooks{Disconnected: func(err error) { lost <- err }},
		})
		if err != nil {
			t.Fatal(err)
		}
		defer c.Close()
		<-g.conns
		go c.Call(t.Context(), "queue.list", 0, &wirepb.ListRequest{}, &wirepb.ListReply{})
		<-g.calls // the gateway leaves the call unanswered, but answers pings
		time.Sleep(time.Minute)
		if len(lost) != 0 {
			t.Errorf("a gateway that is slow to answer a call was left: %v", <-lost)
		}
		g.mu.Lock()
		g.deaf = true // from now on pings go unanswered too
		g.mu.Unlock()
		began := time.Now()
		go c.Call(t.Context(), "queue.list", 0, &wirepb.ListRequest{}, &wirepb.ListReply{})
		if err := <-lost; err != errDead || time.Since(began) > doubtAfter+busyWithin+time.Second {
			t.Errorf("left after %v by %v", time.Since(began), err)
		}
	})
}

// A client that sends continuously keeps its connection.
func TestBusyLine(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := &gateway{t: t, conns: make(chan *peer, 4), calls: make(chan call, 4)}
		lost := make(chan error, 4)
		c, err := Dial(t.Context(), Config{
			Addr: "192.0.2.1:1",
			Dial: func(context.Context, string) (net.Conn, error) {
				ours, theirs := net.Pipe()
				go g.serve(&peer{t: t, conn: theirs})
				return ours, nil
			},
			Hooks: Hooks{Disconnected: func(err error) { lost <- err }},
		})
		if err != nil {
			t.Fatal(err)
		}
		defer c.Close()
		for range 120 {
			go func() {
				asked := <-g.calls
				asked.from.send(&wirepb.Envelope{Body: &wirepb.Envelope_Reply{Reply: &wirepb.Reply{Id: asked.Id}}})
			}()
			if err := c.Call(t.Context(), "queue.list", 0, &wirepb.ListRequest{}, &wirepb.ListReply{}); err != nil {
				t.Fatal(err)
			}
			time.Sleep(time.Second)
		}
		if len(lost) != 0 {
			t.Errorf("lost by %v", <-lost)
		}
	})
}

// TestTimesAreTold runs on fake time, with skewed gateway clocks and a high-latency link. An old event is
// reported with its true age, also after a resume through another gateway.
func TestTimesAreTold(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const there, back = 30 * time.Millisecond, 50 * time.Millisecond
		offsets := []time.Duration{time.Hour, -7 * time.Minute}
		gateways := []*gateway{}
		for _, off := range offsets {
			gateways = append(gateways, &gateway{t: t, conns: make(chan *peer, 4), calls: make(chan call, 4), clock: func() time.Time {
				time.Sleep(there) // latency from the client to the gateway
				now := time.Now().Add(off)
				time.Sleep(back)
				return now
			}})
		}
		var pings atomic.Uint64
		dials := 0
		c, err := Dial(t.Context(), Config{
			Addr: "192.0.2.1:1",
			Dial: func(context.Context, string) (net.Conn, error) {
				ours, theirs := net.Pipe()
				g := gateways[dials%2]
				dials++
				go g.serve(&peer{t: t, conn: theirs, pings: &pings})
				return ours, nil
			},
		})
		if err != nil {
			t.Fatal(err)
		}
		defer c.Close()
		var tab *Table
		tell := func(i int, p *peer, number uint64, ago, want time.Duration) {
			t.Helper()
			when := time.Now().Add(-ago)
			p.send(&wirepb.Envelope{Body: &wirepb.Envelope_Push{Push: &wirepb.Push{
				Kind: wirepb.Push_EVENT, Table: uint64(table), Number: number, TimeMs: uint64(when.Add(offsets[i]).UnixMilli()),
			}}})
			e, err := tab.Receive(t.Context())
			if err != nil || e.Number != number {
				t.Fatal(e, err)
			}
			if off := e.At.Sub(time.Now().Add(-want)).Abs(); off > (there+back)/2+time.Millisecond {
				t.Errorf("event %d is told as %v ago, want %v", number, time.Since(e.At), want)
			}
		}
		first := <-gateways[0].conns
		tab = sit(t, gateways[0], c, 1)
		tell(0, first, 1, 0, 0)
		tell(0, first, 2, 3*time.Second, 3*time.Second)
		tell(0, first, 3, -time.Minute, 0) // never later than now
		before := pings.Load()
		for range 30 { // replies carry no time, so a busy connection still needs some pings
			time.Sleep(3 * time.Second)
			go c.Call(t.Context(), "queue.list", 0, &wirepb.ListRequest{}, nil)
			(<-gateways[0].calls).answer(wirepb.Code_OK, nil)
		}
		if n := pings.Load() - before; n < 2 || n > 4 {
			t.Errorf("%d pings in 90 s", n)
		}
		first.conn.Close()
		second := <-gateways[1].conns
		(<-gateways[1].calls).answer(wirepb.Code_OK, &wirepb.AttachReply{Seat: 2, NextNumber: 1})
		tell(1, second, 4, 20*time.Second, 20*time.Second)
	})
}

// While the gateway's clock is unknown, events are stamped with the client's current time.
func TestWithoutTheGatewaysClockItIsNow(t *testing.T) {
	g := startGateway(t)
	now := time.Unix(1_800_000_000, 0)
	c, p := g.dial(func(cfg *Config) { cfg.Now = func() time.Time { return now } })
	tab := sit(t, g, c, 1)
	p.send(&wirepb.Envelope{Body: &wirepb.Envelope_Push{Push: &wirepb.Push{
		Kind: wirepb.Push_EVENT, Table: uint64(table), Number: 1, TimeMs: 1_700_000_000_000,
	}}})
	if e, err := tab.Receive(testContext(t)); err != nil || !e.At.Equal(now) {
		t.Errorf("told of %v, %v", e.At, err)
	}
}
