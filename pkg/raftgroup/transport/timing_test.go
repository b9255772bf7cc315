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
	l, receiver := newLink(newConn(here, "b"), new(clock)), newConn(line(there), "a")
	l.version = controlVersion
	t.Cleanup(func() { l.close(); receiver.close() })
	go l.readLoop()
	go l.writeLoop(new(atomic.Uint64))
	go receiver.writeLoop(new(atomic.Uint64))
	return l, receiver
}

// silenceInTransfer returns the longest silence of a link that takes 40 s for one frame.
func silenceInTransfer(t *testing.T) (longest time.Duration) {
	synctest.Test(t, func(t *testing.T) {
		l, receiver := piped(t, func(c net.Conn) net.Conn { return trickle{c} })
		go func() {
			f, err := receiver.read()
			receiver.reply(f, emptyMsg{}, err)
		}()
		c, err := l.start(kindSnapshotChunk, 1, &chunkMsg{data: make([]byte, MaxEntry)}, emptyMsg{})
		if err != nil {
			t.Fatal(err)
		}
		for len(c.done) == 0 {
			time.Sleep(progressEvery)
			l.clock.tick(progressEvery, progressEvery)
			longest = max(longest, l.silence())
		}
		if err := <-c.done; err != nil {
			t.Error(err)
		}
	})
	return longest
}

func TestLongFrameIsNoSilence(t *testing.T) {
	if longest := silenceInTransfer(t); longest > 3*progressEvery {
		t.Errorf("silent for %v", longest)
	}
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
							p.paced(func(share int) (int, error) {
								mu.Lock()
								takes := max(0, time.Until(free)) + time.Duration(share)*time.Second/time.Duration(rate)
								if free = time.Now().Add(takes); time.Now().After(settled) {
									carried, longest = carried+share, max(longest, takes)
								}
								mu.Unlock()
								time.Sleep(takes + 2*time.Millisecond)
								return share, nil
							})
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
