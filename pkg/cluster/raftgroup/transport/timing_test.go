package transport

import (
	"net"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

// trickle is a connection that is read at 100 kB/s.
type trickle struct{ net.Conn }

func (c trickle) Read(b []byte) (int, error) {
	time.Sleep(10 * time.Millisecond)
	return c.Conn.Read(b[:min(len(b), 1000)])
}

// piped makes a link in memory, and its other end.
func piped(t *testing.T, line func(net.Conn) net.Conn) (*link, *conn) {
	here, there := net.Pipe()
	l, receiver := newLink(newConn(here, "b"), &clock{grace: progressEvery, ticked: time.Now()}), newConn(line(there), "a")
	t.Cleanup(func() { l.close(); receiver.close() })
	go l.readLoop()
	go l.writeLoop(new(atomic.Uint64))
	go receiver.writeLoop(new(atomic.Uint64))
	return l, receiver
}

// A link that takes 40 s for one frame is not silent meanwhile.
func TestLongFrameIsNoSilence(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, receiver := piped(t, func(c net.Conn) net.Conn { return trickle{c} })
		go func() {
			f, err := receiver.read()
			receiver.reply(f, emptyMsg{}, err)
		}()
		c, err := l.start(kindSnapshotChunk, 1, &chunkMsg{data: make([]byte, maxAppendBytes)}, emptyMsg{})
		if err != nil {
			t.Fatal(err)
		}
		var longest time.Duration
		for len(c.done) == 0 {
			time.Sleep(progressEvery)
			l.clock.tick(progressEvery, progressEvery)
			longest = max(longest, l.silence())
		}
		if err := <-c.done; err != nil {
			t.Error(err)
		}
		if longest > 3*progressEvery {
			t.Errorf("silent for %v", longest)
		}
	})
}

// The window keeps the network busy with little queueing, as the bandwidth changes and for any number of groups catching up.
func TestWindow(t *testing.T) {
	for _, groups := range []int{1, 2, 5} {
		synctest.Test(t, func(t *testing.T) {
			p := Peer{net: new(Transport)}
			for _, rate := range []int{125_000, 100_000_000, 1_000_000, 125_000} {
				var mu sync.Mutex
				var wg sync.WaitGroup
				var longest time.Duration
				carried, free := 0, time.Now()
				settled := free.Add(time.Minute)
				for range groups {
					wg.Go(func() {
						for time.Since(settled) < 10*time.Second {
							slot := p.window.open()
							mu.Lock()
							takes := max(0, time.Until(free)) + time.Duration(slot.share)*time.Second/time.Duration(rate)
							if free = time.Now().Add(takes); time.Now().After(settled) {
								carried, longest = carried+slot.share, max(longest, takes)
							}
							mu.Unlock()
							time.Sleep(takes + 2*time.Millisecond)
							p.window.close(slot, slot.share, 0)
						}
					})
				}
				wg.Wait()
				if carried < 9*rate || longest > windowTime*5/4 {
					t.Errorf("%d groups at %d bytes a second: %d bytes in 10 s, a request took %v", groups, rate, carried, longest)
				}
			}
		})
	}
}

// A follower's slow disk must not be mistaken for a slow network: its send window still grows.
func TestSlowDiskIsNoSlowLine(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, receiver := piped(t, func(c net.Conn) net.Conn { return c })
		go func() {
			for f, err := receiver.read(); err == nil; f, err = receiver.read() {
				takes := map[byte]time.Duration{kindPing: time.Millisecond, kindAppend: 2 * windowTime}[f.kind]
				time.AfterFunc(takes, func() { receiver.reply(f, emptyMsg{}, nil) })
			}
		}()
		p := Peer{net: new(Transport)}
		for range 6 {
			p.bulk(l, kindAppend, 1, func(share int) (message, int, error) { return emptyMsg{}, share, nil }, emptyMsg{}, nil)
		}
		if p.window.bytes != maxAppendBytes {
			t.Errorf("a window of %d bytes", p.window.bytes)
		}
	})
}

// A prompt answer measures a transfer by itself. After a slow one, a ping follows the request at once.
func TestPingsOnlyForSlowAnswers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, receiver := piped(t, func(c net.Conn) net.Conn { return c })
		var delay, pings atomic.Int64
		go func() {
			for f, err := receiver.read(); err == nil; f, err = receiver.read() {
				if f.kind == kindPing {
					pings.Add(1)
				}
				time.AfterFunc(time.Duration(delay.Load()), func() { receiver.reply(f, emptyMsg{}, nil) })
			}
		}()
		p := Peer{net: new(Transport)}
		send := func(takes time.Duration) time.Duration {
			delay.Store(int64(takes))
			p.bulk(l, kindAppend, 1, func(share int) (message, int, error) { return emptyMsg{}, share, nil }, emptyMsg{}, nil)
			return p.window.took
		}
		if send(time.Millisecond); pings.Load() != 0 || p.window.bytes != windowGrowth*minShare {
			t.Errorf("a prompt answer: %d pings, a window of %d bytes", pings.Load(), p.window.bytes)
		}
		if first, second := send(windowTime), send(windowTime); first != windowTime+promptly || second != windowTime {
			t.Errorf("slow transfers seem to take %v and %v", first, second)
		}
	})
}

// The clock runs between ticks, but no further than to the next one that is due, and a late tick counts as a pause.
func TestClock(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const ms = time.Millisecond
		c := clock{grace: 50 * ms, ticked: time.Now(), every: 100 * ms}
		for _, step := range []struct {
			passed, before, after time.Duration
			late                  uint64
		}{{30 * ms, 30 * ms, 30 * ms, 0}, {150 * ms, 130 * ms, 180 * ms, 0}, {151 * ms, 280 * ms, 230 * ms, 1}} {
			time.Sleep(step.passed)
			before := c.now()
			c.tick(step.passed, 100*ms)
			if before != step.before || c.now() != step.after || c.late.Load() != step.late {
				t.Errorf("%+v: %v before the tick, %v after it, %d late", step, before, c.now(), c.late.Load())
			}
		}
	})
}

// A pause of this process is not a slow round trip.
func TestPauseIsNoRoundTrip(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := Peer{net: new(Transport)}
		for _, took := range []time.Duration{time.Millisecond, time.Second} {
			p.measure(func() error {
				if time.Sleep(took); took == time.Second {
					p.net.clock.tick(took, 0)
				}
				return nil
			})
		}
		if _, longest := p.roundTrips.extremes(); longest != time.Millisecond {
			t.Errorf("a round trip of %v", longest)
		}
	})
}
