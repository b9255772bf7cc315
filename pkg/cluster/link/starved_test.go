package link

import (
	"context"
	"errors"
	"net"
	"runtime"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/base/rawio"
	"teahouse/pkg/cluster/link/linkpb"
)

func TestNodeWaitsForAStarvedGateway(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		dialed, accepted := net.Pipe()
		gateway, node := gatewayConfig(), nodeConfig()
		node.DeadAfter = 0 // the default
		stopped := make(chan struct{})
		g, n := ends(gateway, node, &stall{dialed, stopped, make(chan struct{})}, accepted, Handler{}, Handler{})
		g.start()
		n.start()
		time.Sleep(time.Second)
		if n.Overdue() {
			t.Error("a gateway that pings is overdue")
		}
		close(stopped)
		time.Sleep(2 * time.Second)
		if n.Err() != nil || !n.Overdue() {
			t.Errorf("after 2 s of silence: %v, overdue %v", n.Err(), n.Overdue())
		}
		time.Sleep(2 * time.Second)
		if !errors.Is(n.Err(), ErrSilent) {
			t.Errorf("after 4 s of silence: %v", n.Err())
		}
		g.Close()
		<-g.Done()
		<-n.Done()
	})
}

// starve gives a process three pauses of a second.
func starve(t *testing.T, cfg Config) {
	ctx, cancel := context.WithCancel(t.Context())
	ticks := 0
	cfg.Transport.Pauses().Run(ctx, func() time.Duration {
		ticks++
		if ticks > 3 {
			cancel()
		} else {
			time.Sleep(900 * time.Millisecond) // the next tick comes 100 ms later
		}
		return 0
	})
}

func TestGatewayWaitsLongerOnlyWhileMostNodesAreStarved(t *testing.T) {
	for name, c := range map[string]struct {
		healthy      []string // the other nodes
		after, waits time.Duration
	}{
		"as soon as it is linked": {nil, time.Millisecond, 4 * time.Second},
		"for a while":             {nil, 3 * time.Second, 4 * time.Second},
		"until that has ended":    {nil, 9 * time.Second, 0},
		"not for one of three":    {[]string{"b", "c"}, time.Second, 0},
	} {
		synctest.Test(t, func(t *testing.T) {
			dialed, accepted := net.Pipe()
			gateway, node := gatewayConfig(), nodeConfig()
			gateway.DeadAfter = 0 // the default
			starve(t, node)
			for _, server := range c.healthy {
				gateway.Transport.Hear(server, 0)
			}
			stopped := make(chan struct{})
			g, n := ends(gateway, node, dialed, &stall{accepted, stopped, make(chan struct{})}, Handler{}, Handler{})
			g.peer.Server = "a"
			g.start()
			n.start()
			time.Sleep(c.after)
			close(stopped)
			began := time.Now()
			<-g.Done()
			if longer := time.Since(began) - 300*time.Millisecond; (longer - c.waits).Abs() > 100*time.Millisecond {
				t.Errorf("%s: the gateway has waited %v longer, want %v", name, longer, c.waits)
			}
			n.Close()
			<-n.Done()
		})
	}
}

func TestUnreadInputIsNotSilence(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("unread input is only detected on Linux")
	}
	dialed, accepted := tcpPair(t)
	defer accepted.Close()
	gateway := gatewayConfig()
	gateway.PingEvery, gateway.DeadAfter = time.Millisecond, 5*time.Millisecond
	starved := make(chan struct{})
	g, n := ends(gateway, nodeConfig(), dialed, accepted, Handler{Up: func(*Conn) { <-starved }}, Handler{})
	n.start()
	if err := n.SendPush(&linkpb.Push{}); err != nil {
		t.Fatal(err)
	}
	for deadline := time.Now().Add(time.Minute); !rawio.Readable(dialed) && time.Now().Before(deadline); {
		time.Sleep(time.Millisecond)
	}
	g.start()
	for g.Err() == nil && g.Stats().Out.Frames < 20 { // pings, at most one for each check
		time.Sleep(time.Millisecond)
	}
	if err := g.Err(); err != nil {
		t.Errorf("the link of a reader that does not run ended: %v", err)
	}
	close(starved)
	g.Close()
	<-g.Done()
	<-n.Done()
}
