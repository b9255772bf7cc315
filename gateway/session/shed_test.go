package session

import (
	"net"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/wire/wirepb"
)

func TestShed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := newTestHub(t, nil)
		var clients []*testClient
		for player := range uint64(4) {
			ours, theirs := net.Pipe()
			defer ours.Close()
			go d.hub.Serve(theirs, nil, Via{})
			clients = append(clients, d.over(ours).login(player+1, 4))
		}
		allWarned := func() {
			t.Helper()
			for _, c := range clients {
				if m := c.next(); m.GetGoingAway().GetInMs() != 1000 {
					t.Fatalf("got %v", m)
				}
			}
		}
		for _, step := range []struct{ more, room, moving int }{{-1, 9, 0}, {1, 9, 1}, {9, 3, 3}, {9, 2, 3}, {9, 9, 4}} {
			d.hub.Shed(step.more, step.room, time.Second)
			if len(d.hub.moving) != step.moving || !d.hub.ending() {
				t.Fatalf("%+v: %d are moving", step, len(d.hub.moving))
			}
		}
		allWarned()

		// The deadlines of a cancelled drain do not apply to the next.
		d.hub.StopShedding()
		time.Sleep(time.Second)
		d.hub.Shed(9, 9, time.Second)
		allWarned()
		time.Sleep(time.Second)
		d.hub.Shed(0, 9, time.Second)
		for _, c := range clients {
			c.bye(wirepb.Code_SHUTTING_DOWN, true)
		}
	})
}
