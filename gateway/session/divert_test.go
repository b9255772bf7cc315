package session

import (
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// Divert disconnects only the clients that need an unreachable group.
func TestDivert(t *testing.T) {
	d := newTestHub(t, nil).listen()
	cut, other, idle := d.client().login(9, 4), d.client().login(8, 5), d.client().login(7, 6)
	cut.attach(table, 0)
	other.attach(game.MakeTableID(table.Shard()+1, 1), 0)
	sentAway := func(c *testClient, inAll uint64) {
		t.Helper()
		c.bye(wirepb.Code_UNAVAILABLE, true)
		if n := d.hub.Stats().Byes[wirepb.Code_UNAVAILABLE]; n != inAll {
			t.Errorf("%d were sent away, want %d", n, inAll)
		}
	}
	d.hub.Divert([]game.GroupID{table.Shard()}, false)
	sentAway(cut, 1)
	d.hub.Divert([]game.GroupID{game.Coordinator}, true)
	sentAway(idle, 2)
	newcomer := d.client()
	newcomer.send(&wirepb.Envelope{Body: &wirepb.Envelope_Hello{Hello: &wirepb.Hello{Version: wire.Version}}})
	sentAway(newcomer, 3)
	d.hub.Divert(nil, false)
	d.client().hello()
}

func TestFinishedDiversionDoesNotDelayRefusedClients(t *testing.T) {
	d := newTestHub(t, func(c *Config) { c.Drained = func() bool { return true } }).listen()
	d.hub.sent.Store(1e9)
	d.hub.Divert(nil, false)
	c := d.client()
	c.send(&wirepb.Envelope{Body: &wirepb.Envelope_Hello{Hello: &wirepb.Hello{Version: wire.Version}}})
	if bye := c.next().GetBye(); bye.GetCode() != wirepb.Code_SHUTTING_DOWN || bye.GetAfterMs() > 500 {
		t.Errorf("got %v", bye)
	}
}

// A client that was just matched waits for its table's shard, although it is attached to none yet.
func TestDivertDuringAttach(t *testing.T) {
	d := newTestHub(t, nil).listen()
	c := d.client().login(9, 4)
	c.call(wirepb.MethodTableAttach, table, &wirepb.AttachRequest{})
	receive(t, d.up.calls)
	d.hub.Divert([]game.GroupID{table.Shard()}, false)
	c.bye(wirepb.Code_UNAVAILABLE, true)
}

// A client that still shows a finished table, or a correspondence match, needs the coordinator as soon as it queues.
func TestDivertAfterTheTable(t *testing.T) {
	joins := func(d *testHub, c *testClient) upCall {
		c.call(wirepb.MethodQueueJoin, 0, &wirepb.JoinRequest{})
		return receive(t, d.up.calls)
	}
	queued := func(d *testHub, c *testClient) {
		joins(d, c).answer(wirepb.Code_OK, &wirepb.JoinReply{Ticket: 3})
		c.reply(wirepb.Code_OK)
	}
	for name, want := range map[string]struct {
		released bool
		act      func(*testHub, *testClient)
		byes     uint64
	}{
		"looks at the result":     {true, func(*testHub, *testClient) {}, 0},
		"waits for a reply":       {true, func(d *testHub, c *testClient) { joins(d, c) }, 1},
		"waits for a table":       {true, queued, 1},
		"calls from a live table": {false, func(d *testHub, c *testClient) { joins(d, c) }, 0},
	} {
		d := newTestHub(t, nil).listen()
		c := d.client().login(9, 4)
		session := c.attach(table, 0)
		if want.released {
			release := event(session, 4, table, 1)
			release.Payload, _ = proto.Marshal(&wirepb.TableEvent{Body: &wirepb.TableEvent_Released{Released: &wirepb.Released{}}})
			d.hub.Push(release)
			c.push()
		}
		want.act(d, c)
		d.hub.Divert([]game.GroupID{game.Coordinator}, false)
		if byes := d.hub.Stats().Byes[wirepb.Code_UNAVAILABLE]; byes != want.byes {
			t.Errorf("%s: %d clients were diverted, want %d", name, byes, want.byes)
		}
	}
}
