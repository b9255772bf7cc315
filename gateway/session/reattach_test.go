package session

import (
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// bulkHub returns a hub whose nodes know the bulk reattach.
func bulkHub(t *testing.T) *testHub {
	d := newTestHub(t, nil)
	d.up.bulk = make(chan upCall, 8)
	return d.listen()
}

// answerBulk answers the next bulk reattach with the next event of each player.
func (d *testHub) answerBulk(next map[uint64]uint64) {
	d.t.Helper()
	call := receive(d.t, d.up.bulk)
	m, reply := new(linkpb.Reattach), new(linkpb.ReattachReply)
	if err := proto.Unmarshal(call.Payload, m); err != nil || len(m.Sessions) != len(next) {
		d.t.Fatalf("%v, %v", m, err)
	}
	for _, s := range m.Sessions {
		reply.NextEvents = append(reply.NextEvents, next[s.Player])
	}
	call.answer(wirepb.Code_OK, reply)
}

func TestOnlySessionsThatMissedSomethingAttachAgain(t *testing.T) {
	d := bulkHub(t)
	ids := make(map[uint64]uint64)
	for player := uint64(1); player <= 4; player++ {
		ids[player] = d.client().login(player, 4).attach(table, 5)
	}
	d.hub.Led(table.Shard())
	d.hub.Push(event(ids[2], 4, table, 6)) // the new leader pushes before it answers
	d.answerBulk(map[uint64]uint64{1: 6, 2: 7, 3: 7, 4: 0})
	if len(d.up.calls) != 2 {
		t.Fatalf("%d attaches, want 2", len(d.up.calls))
	}
	for range 2 {
		call, m := receive(t, d.up.calls), new(wirepb.AttachRequest)
		if err := proto.Unmarshal(call.Payload, m); err != nil || call.Player < 3 || m.LastEvent != 5 {
			t.Errorf("player %d attaches after event %d: %v", call.Player, m.LastEvent, err)
		}
	}
}

func TestABulkReattachEndsWaiting(t *testing.T) {
	d := bulkHub(t)
	c := d.client().login(9, 4)
	c.attach(table, 5)
	d.hub.Waiting(table.Shard())
	c.waiting(table, false)
	d.hub.Led(table.Shard())
	d.answerBulk(map[uint64]uint64{9: 6})
	c.waiting(table, true)
}

func TestASessionThatClosesDuringABulkReattachIsReported(t *testing.T) {
	d := bulkHub(t)
	c := d.client().login(9, 4)
	c.attach(table, 5)
	d.hub.Led(table.Shard())
	c.conn.Close()
	receive(t, d.up.closed) // this first SessionClosed may not reach the new leader, so it must be repeated
	d.answerBulk(map[uint64]uint64{9: 6})
	if m := receive(t, d.up.closed); m.Player != 9 {
		t.Errorf("told %v", m)
	}
}

func TestADelayedMovingNoticeComesWithTheNextMessage(t *testing.T) {
	d := newTestHub(t, nil).listen()
	c := d.client().login(9, 4)
	id := c.attach(table, 0)
	d.hub.all()[0].moves(table.Shard(), true, d.hub.cfg.Now())
	d.hub.Push(event(id, 4, table, 1))
	if n := c.notice(); n.GetMoving() == nil {
		t.Errorf("told %v", n)
	}
	if p := c.push(); p.Number != 1 {
		t.Errorf("then %v", p)
	}
}
