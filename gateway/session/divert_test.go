package session

import (
	"testing"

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
