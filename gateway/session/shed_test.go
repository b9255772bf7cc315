package session

import (
	"net"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/game"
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

func TestShedAsksClientsWithoutALiveTableFirst(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := newTestHub(t, nil)
		streams := []stream{{}, {table: table, released: true}, {table: table, correspondence: true}}
		idle := len(streams)
		streams = append(streams, slices.Repeat([]stream{{table: table}}, 20)...)
		var clients []*testClient
		for i, state := range streams {
			ours, theirs := net.Pipe()
			defer ours.Close()
			go d.hub.Serve(theirs, nil, Via{})
			clients = append(clients, d.over(ours).login(uint64(i+1), 4))
			synctest.Wait()
			s := d.hub.players[game.PlayerID(i+1)]
			s.mu.Lock()
			s.stream = state
			s.mu.Unlock()
		}
		if asked, moving := d.hub.ShedCounting(idle, 99, time.Minute); asked != idle || moving != idle {
			t.Fatalf("%d asked, %d moving", asked, moving)
		}
		for _, c := range clients[:idle] {
			if m := c.next(); m.GetGoingAway() == nil {
				t.Fatalf("got %v", m)
			}
			c.conn.Close()
		}
		synctest.Wait()
		d.hub.ShedCounting(1, 99, time.Minute)
		if asked, moving := d.hub.ShedCounting(2, 99, time.Minute); asked != 2 || moving != 3 {
			t.Errorf("of the seated clients, %d asked, %d moving", asked, moving)
		}
	})
}

// A gateway that is drained has connections at every stage before the login.
func TestShedWithClientsThatHaveMadeNoCall(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := newTestHub(t, nil)
		connect := func() *testClient {
			ours, theirs := net.Pipe()
			t.Cleanup(func() { ours.Close() })
			go d.hub.Serve(theirs, nil, Via{})
			return d.over(ours)
		}
		connect()
		greeted := connect()
		greeted.hello()
		synctest.Wait()
		if asked, _ := d.hub.ShedCounting(9, 9, time.Minute); asked != 1 {
			t.Fatalf("%d asked, want the greeted client", asked)
		}
		if m := greeted.next(); m.GetGoingAway() == nil {
			t.Fatalf("got %v", m)
		}
	})
}
