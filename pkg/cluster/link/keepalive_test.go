package link

import (
	"errors"
	"net"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
)

// pipePair makes a link over a pipe, for tests with fake time; the caller ends it. The node's
// writes go through wrap.
func pipePair(t *testing.T, wrap func(net.Conn) net.Conn, nodeH Handler) (g, n *Conn) {
	t.Helper()
	dialed, accepted := net.Pipe()
	gateway, node := gatewayConfig(), nodeConfig()
	gateway.DeadAfter, node.DeadAfter = 0, 0 // the default
	g, n = ends(gateway, node, dialed, wrap(accepted), Handler{}, nodeH)
	g.start()
	n.start()
	return g, n
}

func plain(nc net.Conn) net.Conn { return nc }

func TestIdleLinkLives(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, n := pipePair(t, plain, Handler{})
		time.Sleep(10 * time.Second) // fake time: 100 pings each way
		if g.Err() != nil || n.Err() != nil {
			t.Errorf("the idle link ended: %v, %v", g.Err(), n.Err())
		}
		if frames := g.Stats().Out.Frames; frames < 95 || frames > 101 {
			t.Errorf("%d pings in 10 s", frames)
		}
		g.Close()
		<-g.Done()
		<-n.Done()
	})
}

func TestNodesPingEachOtherSlowly(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		dialed, accepted := net.Pipe()
		a, b := testConfig("another", peer.RoleNode), nodeConfig()
		a.DeadAfter, b.DeadAfter = 0, 0
		stopped := make(chan struct{})
		one, two := ends(a, b, dialed, &stall{accepted, stopped, make(chan struct{})}, Handler{}, Handler{})
		one.start()
		two.start()
		time.Sleep(10 * time.Second)
		if frames := one.Stats().Out.Frames; frames < 23 || frames > 26 || one.Err() != nil {
			t.Errorf("%d pings in 10 s, ended: %v", frames, one.Err())
		}
		close(stopped)
		quiet := time.Now()
		<-one.Done()
		// The 1200 ms count from the last ping, which may be 400 ms old when the writer stalls.
		if took := time.Since(quiet); took < 800*time.Millisecond || took > 1600*time.Millisecond || !errors.Is(one.Err(), ErrSilent) {
			t.Errorf("silence ended the link after %v: %v", took, one.Err())
		}
		two.Close()
		<-two.Done()
	})
}

// An operator's link has a longer heartbeat timeout, at both ends.
func TestAnOperatorsLinkIsPatient(t *testing.T) {
	for _, roles := range [][2]string{{peer.RoleAdmin, peer.RoleNode}, {peer.RoleNode, peer.RoleAdmin}} {
		synctest.Test(t, func(t *testing.T) {
			dialed, accepted := net.Pipe()
			a, b := testConfig("hears", roles[0]), testConfig("stalls", roles[1])
			a.DeadAfter, b.DeadAfter = 0, 0
			stopped := make(chan struct{})
			close(stopped)
			hears, stalls := ends(a, b, dialed, &stall{accepted, stopped, make(chan struct{})}, Handler{}, Handler{})
			began := time.Now()
			hears.start()
			stalls.start()
			<-hears.Done()
			if took := time.Since(began); took != 3*time.Second || !errors.Is(hears.Err(), ErrSilent) {
				t.Errorf("%v: silence ended the link after %v: %v", roles, took, hears.Err())
			}
			stalls.Close()
			<-stalls.Done()
		})
	}
}

// An idle link must ping at least every third of DeadAfter, which leaves two thirds for delays.
func TestLongestSilence(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, n := pipePair(t, plain, Handler{})
		for range 50 {
			time.Sleep(7 * time.Millisecond)
			if err := g.SendPush(&linkpb.Push{}); err != nil {
				t.Fatal(err)
			}
			before := g.Stats().Out.Frames
			time.Sleep(100 * time.Millisecond)
			synctest.Wait()
			if g.Stats().Out.Frames == before {
				t.Error("no ping within 100 ms of a push")
			}
		}
		g.Close()
		<-g.Done()
		<-n.Done()
	})
}

// stall blocks the writer of one end, as in a paused process.
type stall struct {
	net.Conn
	from <-chan struct{} // writes block once this is closed
	over chan struct{}
}

func (s *stall) Write(p []byte) (int, error) {
	select {
	case <-s.from:
		<-s.over
		return 0, net.ErrClosed
	default:
		return s.Conn.Write(p)
	}
}

func (s *stall) Close() error {
	select {
	case <-s.over:
	default:
		close(s.over)
	}
	return s.Conn.Close()
}

func TestSilentPeerIsDead(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		stopped := make(chan struct{})
		g, n := pipePair(t, func(nc net.Conn) net.Conn { return &stall{nc, stopped, make(chan struct{})} },
			Handler{Request: func(*Conn, *linkpb.Request) {}})
		failed := make(chan error, 1)
		if _, err := g.Go(&linkpb.Request{}, func(_ *linkpb.Response, err error) { failed <- err }); err != nil {
			t.Fatal(err)
		}
		time.Sleep(time.Second)
		close(stopped)
		begin := time.Now()
		if err := <-failed; !errors.Is(err, ErrBroken) || !strings.Contains(err.Error(), ErrSilent.Error()) {
			t.Errorf("open call: %v", err)
		}
		// The 300 ms count from the last ping, which may be 100 ms old when the writer stalls.
		if took := time.Since(begin); took < 200*time.Millisecond || took > 400*time.Millisecond {
			t.Errorf("the dead peer was noticed after %v", took)
		}
		<-g.Done()
		if !errors.Is(g.Err(), ErrSilent) {
			t.Errorf("end: %v", g.Err())
		}
		<-n.Done()
	})
}

// A pause of this process must not time the peer out: a late tick counts as at most two tick intervals of silence.
func TestOwnPauseIsNotThePeersSilence(t *testing.T) {
	const every, deadAfter = 50 * time.Millisecond, 300 * time.Millisecond
	for name, c := range map[string]struct {
		ticks []time.Duration // time since the previous tick; negative = data arrived in that time
		dead  int             // the tick at which the peer times out; -1 = never
	}{
		"silent from the start":             {[]time.Duration{50e6, 50e6, 50e6, 50e6, 50e6, 50e6}, 5},
		"never silent":                      {[]time.Duration{-50e6, -50e6, -50e6, -50e6, -50e6, -50e6, -50e6, -50e6}, -1},
		"a word is enough":                  {[]time.Duration{50e6, 50e6, 50e6, 50e6, 50e6, -50e6, 50e6, 50e6, 50e6, 50e6, 50e6}, -1},
		"and it begins anew":                {[]time.Duration{50e6, 50e6, -50e6, 50e6, 50e6, 50e6, 50e6, 50e6, 50e6}, 8},
		"a long pause of this process":      {[]time.Duration{-50e6, 60e9, -1e6}, -1},
		"a pause and a peer that is dead":   {[]time.Duration{-50e6, 60e9, 50e6, 50e6, 50e6, 50e6}, 5},
		"a peer that was silent before":     {[]time.Duration{50e6, 50e6, 50e6, 60e9, -1e6}, -1},
		"one pause behind the other":        {[]time.Duration{-50e6, 60e9, 60e9, -50e6, 60e9, 60e9, -50e6}, -1},
		"ticks that are a little late":      {[]time.Duration{90e6, 90e6, 90e6, 90e6}, 3},
		"ticks that come together":          {[]time.Duration{0, 0, 0, 0, 0, 0, 0, 0, 0, 0}, -1},
		"exactly the time and not one less": {[]time.Duration{99e6, 99e6, 99e6, 3e6}, 3},
	} {
		now := time.Unix(1000, 0)
		w := quiet{every: every, deadAfter: deadAfter, last: now}
		dead, received := -1, uint64(0)
		for i, d := range c.ticks {
			if d < 0 {
				d = -d
				received++
			}
			if now = now.Add(d); w.silent(now, received, now) {
				dead = i
				break
			}
		}
		if dead != c.dead {
			t.Errorf("%s: called dead at tick %d, want %d", name, dead, c.dead)
		}
	}
}

// A peer that does not read fills the queue up to its bounds, and no further.
func TestQueueBounds(t *testing.T) {
	cfg, err := nodeConfig().WithDefaults()
	if err != nil {
		t.Fatal(err)
	}
	cfg.QueueFrames, cfg.QueueBytes = 10, 1000
	push := func(n int) *linkpb.Push { return &linkpb.Push{Payload: make([]byte, n)} }

	q := newQueue(cfg)
	for i := range 10 {
		if err := q.add(kindPush, push(1), 0); err != nil {
			t.Fatalf("frame %d: %v", i, err)
		}
	}
	if err := q.add(kindPush, push(1), 0); !errors.Is(err, ErrFull) {
		t.Fatalf("frame 11: %v", err)
	}
	before := len(q.take(nil))
	if err := q.add(kindPush, push(1), 0); err != nil || len(q.take(nil)) != before/10 {
		t.Fatalf("after it was emptied: %v", err)
	}

	if err := errors.Join(q.add(kindPush, push(400), 0), q.add(kindPush, push(400), 0)); err != nil {
		t.Fatal(err)
	}
	if err := q.add(kindPush, push(400), 0); !errors.Is(err, ErrFull) {
		t.Fatalf("beyond the bytes: %v", err)
	}
	q.take(nil)
	if err := q.add(kindPush, push(5000), 0); err != nil {
		t.Fatalf("one long frame into an empty queue: %v", err)
	}
	q.take(nil)
	if err := q.add(kindPush, push(5<<20), 0); !errors.Is(err, ErrTooLong) {
		t.Fatalf("beyond MaxFrame: %v", err)
	}
	if q.take(nil) != nil {
		t.Fatal("a refused frame is in the queue")
	}
	if s := q.stats(); s.Full != 2 || s.Frames != 14 || s.Writes != 4 {
		t.Fatalf("%+v", s)
	}
	q.close()
	if err := q.add(kindPush, push(1), 0); !errors.Is(err, ErrClosed) {
		t.Fatalf("closed: %v", err)
	}
}

func TestTimeoutMultiplier(t *testing.T) {
	var multiplier peer.Multiplier
	for _, text := range []string{"5", "0", "11", "1.5", ""} {
		if err := multiplier.Set(text); (err == nil) != (text == "5") {
			t.Errorf("%q: %v", text, err)
		}
	}
	synctest.Test(t, func(t *testing.T) {
		slow, err := peer.New(peer.Config{Claim: gatewayConfig().Transport.Self(), TimeoutMultiplier: multiplier})
		if err != nil {
			t.Fatal(err)
		}
		silent := make(chan struct{})
		close(silent)
		began := time.Now()
		node, gateway := meet(t, nodeConfig(), Config{Transport: slow}, silent)
		<-gateway.Done()
		if took := time.Since(began); took != 1500*time.Millisecond {
			t.Errorf("the gateway has waited %v for a silent node", took)
		}
		<-node.Done()
	})
}

// slowReader is a connection that is read at 100 kB/s.
type slowReader struct{ net.Conn }

func (c slowReader) Read(b []byte) (int, error) {
	time.Sleep(10 * time.Millisecond)
	return c.Conn.Read(b[:min(len(b), 1000)])
}

// A node that has stopped reading requests hears no pings. A peer that keeps taking its answers is alive all the same.
func TestPeerThatReadsSlowlyIsNotSilent(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		dialed, accepted := net.Pipe()
		node := nodeConfig()
		node.PingEvery, node.DeadAfter, node.QueueBytes = 10*time.Millisecond, 30*time.Millisecond, 3<<19
		g, n := ends(gatewayConfig(), node, slowReader{dialed}, accepted, Handler{}, Handler{Request: echo})
		g.start()
		n.start()
		answers := make(chan error, 4)
		for range cap(answers) {
			g.Go(&linkpb.Request{Payload: make([]byte, 1<<20)}, func(_ *linkpb.Response, err error) { answers <- err })
		}
		for range cap(answers) {
			if err := <-answers; err != nil {
				t.Error(err)
			}
		}
		if n.Stats().Out.Stalls == 0 {
			t.Error("the node has never stopped reading")
		}
		g.Close()
		<-g.Done()
		<-n.Done()
	})
}
