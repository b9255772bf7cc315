package link

import (
	"net"
	"runtime"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
)

// memoryPair is startPair in memory.
func memoryPair(t *testing.T, gateway, node Config, gatewayH, nodeH Handler) (g, n *Conn) {
	return loadedPair(t, gateway, node, gatewayH, nodeH, 0)
}

// loadedPair is memoryPair in processes that use this share of their cores.
func loadedPair(t *testing.T, gateway, node Config, gatewayH, nodeH Handler, cpuShare float64) (g, n *Conn) {
	dialed, accepted := net.Pipe()
	g, n = ends(gateway, node, dialed, accepted, gatewayH, nodeH)
	for _, c := range []*Conn{g, n} {
		c.cpu = func() time.Duration {
			return time.Duration(cpuShare * float64(runtime.GOMAXPROCS(0)) * float64(time.Since(c.born)))
		}
	}
	g.start()
	n.start()
	t.Cleanup(g.Close)
	return g, n
}

func TestFlushWindow(t *testing.T) {
	const calls = 5000
	for name, load := range map[string]struct {
		window, every time.Duration
		serial, idle  bool
		writes, late  [2]uint64 // at least, at most
	}{
		"busy":                {every: 50 * time.Microsecond, writes: [2]uint64{1, calls / 3}, late: [2]uint64{calls / 2, calls}},
		"busy, window off":    {window: -1, every: 50 * time.Microsecond, writes: [2]uint64{calls, calls + 1}},
		"busy, CPU to spare":  {every: 50 * time.Microsecond, idle: true, writes: [2]uint64{calls, calls}},
		"calm":                {every: time.Millisecond, writes: [2]uint64{calls, calls}},
		"one after the other": {every: 50 * time.Microsecond, serial: true, writes: [2]uint64{calls, calls}, late: [2]uint64{0, calls / 25}},
	} {
		synctest.Test(t, func(t *testing.T) {
			gateway, node := gatewayConfig(), nodeConfig()
			gateway.FlushWindow = load.window                             // the node has to adopt it
			gateway.PingEvery, gateway.DeadAfter = time.Hour, 2*time.Hour // pings would count as writes
			cpuShare := 0.9
			if load.idle {
				cpuShare = 0.5
			}
			g, _ := loadedPair(t, gateway, node, Handler{}, Handler{Request: echo}, cpuShare)
			var open sync.WaitGroup
			var late atomic.Uint64
			for range calls {
				time.Sleep(load.every)
				open.Go(func() {
					began := time.Now()
					if _, err := g.Call(t.Context(), &linkpb.Request{}); err != nil || time.Since(began) > time.Millisecond {
						t.Errorf("%s: %v after %v", name, err, time.Since(began))
					} else if time.Since(began) > 0 {
						late.Add(1)
					}
				})
				if load.serial {
					open.Wait()
				}
			}
			open.Wait()
			if w, l := g.Stats().Out.Writes, late.Load(); w < load.writes[0] || w > load.writes[1] || l < load.late[0] || l > load.late[1] {
				t.Errorf("%s: %d writes, want %v; %d calls waited, want %v", name, w, load.writes, l, load.late)
			}
		})
	}
}

// A node stops reading requests from a peer that does not read its responses. The stall may outlast DeadAfter, and no call is lost.
func TestUnreadAnswersStopRequests(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const calls = 1000
		node := nodeConfig()
		node.QueueFrames, node.DeadAfter = 20, time.Second
		g, n := memoryPair(t, gatewayConfig(), node, Handler{}, Handler{Request: echo})
		answers := make(chan error)
		for range calls {
			if _, err := g.Go(&linkpb.Request{}, func(_ *linkpb.Response, err error) { answers <- err }); err != nil {
				t.Fatal(err)
			}
		}
		time.Sleep(3 * node.DeadAfter)
		if s := n.Stats(); s.Out.Full > 0 || s.Out.Stalls == 0 {
			t.Errorf("%+v", s)
			g.Close()
		}
		for range calls {
			if err := <-answers; err != nil && !t.Failed() {
				t.Error(err)
			}
		}
	})
}
