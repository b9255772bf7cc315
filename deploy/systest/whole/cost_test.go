package whole

import (
	"context"
	"net"
	"runtime"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/node/host"
)

// A node spends most of its CPU time on waking up, on network writes and on syncs. These tests count them. Each limit is a little
// above today's count, so raise one only for a feature that is worth its cost.

// writes counts the network writes of all nodes.
type writes struct{ atomic.Int64 }

type countedConn struct {
	net.Conn
	writes *writes
}

func (c countedConn) Write(p []byte) (int, error) {
	c.writes.Add(1)
	return c.Conn.Write(p)
}

type countedListener struct {
	net.Listener
	writes *writes
}

func (l countedListener) Accept() (net.Conn, error) {
	c, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	return countedConn{c, l.writes}, nil
}

func (w *writes) count(cfg *host.Config) {
	listen, connect := cfg.Machine.Listen, cfg.Machine.Connect
	cfg.Machine.Listen = func(addr string) (net.Listener, error) {
		l, err := listen(addr)
		if err != nil {
			return nil, err
		}
		return countedListener{l, w}, nil
	}
	cfg.Machine.Connect = func(ctx context.Context, addr string) (net.Conn, error) {
		c, err := connect(ctx, addr)
		if err != nil {
			return nil, err
		}
		return countedConn{c, w}, nil
	}
}

// work is what all nodes have done with their logs.
type work struct{ syncs, appends, heartbeats float64 }

func (w *world) work() (all work) {
	for _, name := range w.nodes {
		s, err := w.status(name)
		w.must(err)
		all.syncs += float64(s.Raft.Syncs)
		all.appends += float64(s.Raft.Appends)
		all.heartbeats += float64(s.Raft.Heartbeats)
	}
	return all
}

// wakeups lets time pass. It counts how often a goroutine has stopped waiting for a channel or a lock, and the steps of 5 ms in
// which any has. A real process sleeps between those steps.
func wakeups(d time.Duration) (goroutines, steps float64) {
	runtime.SetBlockProfileRate(1)
	defer runtime.SetBlockProfileRate(0)
	records := make([]runtime.BlockProfileRecord, 4096)
	total := func() (sum int64) {
		n, _ := runtime.BlockProfile(records)
		for _, r := range records[:n] {
			sum += r.Count
		}
		return sum
	}
	time.Sleep(time.Second) // waits that began before the profile do not count
	before := total()
	for range d / (5 * time.Millisecond) {
		time.Sleep(5 * time.Millisecond)
		synctest.Wait()
		now := total()
		goroutines += float64(now - before)
		steps += float64(min(1, now-before))
		before = now
	}
	return goroutines, steps
}

func atMost(t *testing.T, what string, got, limit float64) {
	t.Helper()
	t.Logf("%s: %.2f", what, got)
	if got > limit {
		t.Errorf("%s: %.2f, want at most %v", what, got, limit)
	}
}

func TestCostOfAnIdleCluster(t *testing.T) {
	const nodes, seconds = 3, 4
	var written writes
	simulate(t, 1, nodes, 1, written.count, func(w *world) {
		time.Sleep(5 * time.Second)
		before, began, writesBefore := w.work(), time.Now(), written.Load()
		goroutines, steps := wakeups(seconds * time.Second)
		nodeSeconds := nodes * time.Since(began).Seconds()
		atMost(t, "network writes per node and second", float64(written.Load()-writesBefore)/nodeSeconds, 80)
		after := w.work()
		atMost(t, "heartbeats per node and second", (after.heartbeats-before.heartbeats)/nodeSeconds, 25)
		atMost(t, "appends per node and second", (after.appends-before.appends)/nodeSeconds, 0.5)
		atMost(t, "syncs per node and second", (after.syncs-before.syncs)/nodeSeconds, 0.5)
		atMost(t, "the cluster's goroutine wakeups per second", goroutines/seconds, 1900)
		atMost(t, "the cluster's steps with a wakeup per second", steps/seconds, 50)
	})
}

// Under group commit, a node's cost follows the ticks, and not its number of shards.
func TestCostOfACommitTick(t *testing.T) {
	const nodes, seconds = 3, 2
	var written writes
	tune := func(cfg *host.Config) {
		cfg.Commit.ShardsPerNode = 4
		written.count(cfg)
	}
	simulate(t, 1, nodes, 1, tune, func(w *world) {
		w.players, w.pace = 360, 200*time.Millisecond // well above the load at which a node begins to batch
		for _, name := range w.nodes {
			w.flawsOf(name).syncTakes.Store(int64(300 * time.Microsecond))
		}
		w.play(func() {
			time.Sleep(3 * time.Second)
			before, writesBefore := w.work(), written.Load()
			time.Sleep(seconds * time.Second)
			ticks := float64(nodes * seconds * time.Second / (20 * time.Millisecond))
			atMost(t, "network writes per node and tick", float64(written.Load()-writesBefore)/ticks, 6)
			atMost(t, "syncs per node and tick", (w.work().syncs-before.syncs)/ticks, 1.5)
		})
	})
}
