package session

import (
	"context"
	"net"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// Every client gets GoingAway once, whether it sent Hello before or after Warn, and is served until Drain. Drain also waits for a client
// that connected after an empty gateway was warned.
func TestGoAway(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := newTestHub(t, nil)
		client := func() *testClient {
			ours, theirs := net.Pipe()
			go d.hub.Serve(theirs, nil, Via{})
			synctest.Wait()
			return d.over(ours)
		}
		told := func(c *testClient, want uint32) {
			t.Helper()
			if g := c.next().GetGoingAway(); g == nil || g.InMs != want {
				t.Errorf("told %v, want %d ms", g, want)
			}
		}
		played, silent, early := client().login(9, 4), client(), client().hello()
		d.hub.Warn(8 * time.Second)
		told(played, 8000)
		told(early, 8000)
		time.Sleep(1500 * time.Millisecond)
		silent.send(&wirepb.Envelope{Body: &wirepb.Envelope_Hello{Hello: &wirepb.Hello{Version: wire.Version}}})
		if silent.next().GetWelcome() == nil {
			t.Error("no Welcome")
		}
		told(silent, 6500)
		late := client().hello()
		told(late, 6500)
		// Clients are still served after GoingAway.
		played.attach(table, 0)
		d.hub.Push(event(d.hub.players[9].id, 4, table, 1))
		if played.push().Number != 1 {
			t.Error("no event")
		}
		for _, c := range []*testClient{early, silent, late, played} {
			c.conn.Close()
		}
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		d.hub.Drain(ctx)
	})
	synctest.Test(t, func(t *testing.T) {
		d := newTestHub(t, nil)
		began := time.Now()
		d.hub.Warn(time.Hour) // no client is connected yet
		ours, theirs := net.Pipe()
		go d.hub.Serve(theirs, nil, Via{})
		c := d.over(ours).hello()
		if g := c.next().GetGoingAway(); g.GetInMs() != 3_600_000 || time.Since(began) != 0 {
			t.Errorf("told %v", g)
		}
		drained := make(chan bool, 1)
		go func() {
			ctx, cancel := context.WithTimeout(t.Context(), time.Second)
			defer cancel()
			d.hub.Drain(ctx)
			drained <- true
		}()
		synctest.Wait()
		if len(drained) > 0 {
			t.Error("nobody waits until he has heard the Bye")
		}
		c.bye(wirepb.Code_SHUTTING_DOWN, true)
		ours.Close()
		<-drained
	})
}
