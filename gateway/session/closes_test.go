package session

import (
	"context"
	"testing"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func TestTheTableHearsOfClientsSentAway(t *testing.T) {
	for name, c := range map[string]struct {
		end      func(*testHub, *testClient)
		sentAway bool
	}{
		"the client leaves": {func(_ *testHub, c *testClient) { c.conn.Close() }, false},
		"it breaks the protocol": {func(_ *testHub, c *testClient) {
			c.send(&wirepb.Envelope{Body: &wirepb.Envelope_Hello{Hello: &wirepb.Hello{}}})
			c.next()
		}, false},
		"a diversion": {func(d *testHub, c *testClient) {
			d.hub.Divert([]game.GroupID{table.Shard()}, false)
			c.next()
		}, true},
		"a shutdown": {func(d *testHub, c *testClient) {
			go d.hub.Drain(context.Background())
			c.next()
		}, true},
		"it follows GoingAway": {func(d *testHub, c *testClient) {
			d.hub.Shed(1, 1, time.Hour)
			c.next()
		}, true},
		"it leaves after a cancelled drain": {func(d *testHub, c *testClient) {
			d.hub.Shed(1, 1, time.Hour)
			c.next()
			d.hub.StopShedding()
		}, false},
	} {
		t.Run(name, func(t *testing.T) {
			d := newTestHub(t, nil).listen()
			client := d.client().login(9, 4)
			client.attach(table, 0)
			c.end(d, client)
			client.conn.Close()
			if m := receive(t, d.up.closed); m.SentAway != c.sentAway {
				t.Errorf("told %v", m)
			}
			d.hub.Led(table.Shard() + 1)
			d.hub.Led(table.Shard())
			want := 1
			if c.sentAway {
				want = 0
			}
			if len(d.up.closed) != want {
				t.Errorf("new leaders got %d reports, want %d", len(d.up.closed), want)
			}
		})
	}
}

func TestClosesAreForgotten(t *testing.T) {
	var c closes
	start := time.Now()
	for session := range uint64(maxCloses + 1) {
		c.add(&linkpb.SessionClosed{Session: session, Table: uint64(table)}, start)
	}
	if kept := c.of(table.Shard(), start.Add(30*time.Second)); len(kept) != maxCloses || kept[0].Session != 1 {
		t.Errorf("%d reports are kept, want the newest %d", len(kept), maxCloses)
	}
	if kept := c.of(table.Shard(), start.Add(time.Minute)); len(kept) != 0 {
		t.Errorf("%d reports are kept for a minute", len(kept))
	}
}
