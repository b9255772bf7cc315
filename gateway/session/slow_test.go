package session

import (
	"io"
	"net"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// piped returns a client of a running hub. Call it under fake time.
func piped(t *testing.T) *testClient {
	d := newTestHub(t, largeFrames)
	ours, theirs := net.Pipe()
	go d.hub.Run(t.Context())
	go d.hub.Serve(theirs, nil, Via{})
	t.Cleanup(func() {
		ours.Close()
		synctest.Wait()
	})
	return d.over(ours)
}

func TestSlowUpload(t *testing.T) {
	const size = 200_000 // as a call with a payload of 64 KiB can have in JSON
	for name, c := range map[string]struct {
		perSecond, stopsAfter int // bytes
		want                  wirepb.Code
		within                time.Duration
	}{
		"32 kbit/s":     {4000, 2 * size, wirepb.Code_UNKNOWN_METHOD, 51 * time.Second},
		"a trickle":     {100, 2 * size, wirepb.Code_IDLE_TIMEOUT, 12 * time.Second},
		"a sudden stop": {100_000, size / 2, wirepb.Code_IDLE_TIMEOUT, 12 * time.Second},
	} {
		synctest.Test(t, func(t *testing.T) {
			client := piped(t).login(9, 4)
			call, _ := wire.AppendEnvelope(nil, &wirepb.Envelope{Body: &wirepb.Envelope_Call{Call: &wirepb.Call{Id: 7, Method: "none", Payload: make([]byte, size)}}})
			go func() {
				for packet := range slices.Chunk(call[:min(len(call), c.stopsAfter)], c.perSecond/10) {
					select {
					case <-time.After(100 * time.Millisecond):
						client.conn.Write(packet)
					case <-t.Context().Done():
						return
					}
				}
			}()
			began, pings := time.Now(), 0
			e := client.any()
			for ; e.GetPing() != nil; e = client.any() {
				pings++
			}
			got, took := max(e.GetReply().GetCode(), e.GetBye().GetCode()), time.Since(began)
			if got != c.want || took > c.within {
				t.Errorf("%s: %v after %v", name, got, took)
			}
			if e.GetReply() != nil && (pings < 23 || pings > 25) {
				t.Errorf("%s: %d Pings in %v, want one every 2 s", name, pings, took)
			}
		})
	}
}

func TestSteadyReaderIsNotTooSlow(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := piped(t).login(1, 1)
		id := c.attach(table, 0)
		payload := c.d.pushView(id, 1)
		for n := uint64(2); n < 2*maxSkipped; n++ { // ten views a second
			time.Sleep(100 * time.Millisecond)
			p := event(id, 1, table, n)
			p.Payload = payload
			c.d.hub.Push(p)
			c.send(&wirepb.Envelope{Body: &wirepb.Envelope_Pong{Pong: &wirepb.Pong{}}})
			if _, err := io.CopyN(io.Discard, c.conn, 400); err != nil {
				t.Fatalf("after %d views: %v", n, err)
			}
		}
		if all := c.d.hub.all(); len(all) != 1 || all[0].isClosing() {
			t.Error("a client that reads 32 kbit/s was disconnected")
		}
	})
}

func TestClientThatReadsNoViewIsTooSlow(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := piped(t).login(1, 1)
		id := c.attach(table, 0)
		payload := c.d.pushView(id, 1)
		for n := uint64(2); n < 2*maxSkipped; n++ {
			p := event(id, 1, table, n)
			p.Payload = payload
			c.d.hub.Push(p)
		}
		c.bye(wirepb.Code_TOO_SLOW, true)
	})
}

func TestSlowUploadEarnsNothingBeforeLogin(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := piped(t)
		began := time.Now()
		time.Sleep(3 * time.Second)
		c.sendRaw(append([]byte{0, 0, 0x10, 0}, make([]byte, 4000)...))
		if e := c.any(); e.GetBye().GetCode() != wirepb.Code_HANDSHAKE_TIMEOUT || time.Since(began) > 11*time.Second {
			t.Errorf("got %v after %v", e, time.Since(began))
		}
	})
}
