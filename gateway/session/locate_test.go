package session

import (
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// locating is a fakeUpstream that passes Locate to the test.
type locating struct{ *fakeUpstream }

func (u locating) Locate(table game.TableID, done func(*linkpb.Response)) {
	u.calls <- upCall{&linkpb.Request{Method: link.MethodLocate, Table: uint64(table)}, wirepb.Scope_CLUSTER, done}
}

func newLocatingHub(t *testing.T) *testHub {
	d := newTestHub(t, nil)
	d.hub.up = locating{d.up}
	return d.listen()
}

// located returns the next call, which must be a Locate for the match.
func (d *testHub) located(match game.TableID) upCall {
	d.t.Helper()
	c := receive(d.t, d.up.calls)
	if c.Method != link.MethodLocate || c.Table != uint64(match) {
		d.t.Fatalf("the call is %v, want the search for %v", c.Request, match)
	}
	return c
}

func (d *testHub) movedTo(match, now game.TableID) {
	d.t.Helper()
	d.located(match).answer(wirepb.Code_OK, &linkpb.LocateReply{Table: uint64(now)})
}

func TestAMatchIsPlayedUnderItsID(t *testing.T) {
	d := newLocatingHub(t)
	c := d.client().login(9, 4)
	c.call(wirepb.MethodTableAttach, table, &wirepb.AttachRequest{})
	d.called(wirepb.MethodTableAttach, table).answer(wirepb.Code_TABLE_UNAVAILABLE, nil)
	d.movedTo(table, second)
	attach := d.called(wirepb.MethodTableAttach, second)
	attach.answer(wirepb.Code_OK, &wirepb.AttachReply{Match: uint64(table)})
	c.reply(wirepb.Code_OK)

	d.hub.Push(event(attach.Session, 4, second, 1))
	if p := c.push(); p.Table != uint64(table) || p.Number != 1 {
		t.Errorf("the event is %v, want one of the match", p)
	}
	d.hub.Push(notice(t, attach.Session, &wirepb.Notice{Body: &wirepb.Notice_Said{Said: &wirepb.Said{Place: &wirepb.Said_Table{Table: uint64(second)}}}}))
	if n := c.notice(); n.GetSaid().GetTable() != uint64(table) {
		t.Errorf("the chat is %v, want that of the match", n)
	}
	c.call(wirepb.MethodTableMove, table, &wirepb.MoveRequest{})
	d.called(wirepb.MethodTableMove, second).answer(wirepb.Code_OK, nil)
	c.reply(wirepb.Code_OK)

	s := d.hub.all()[0]
	s.mu.Lock()
	image := s.callerLocked(time.Now())
	s.mu.Unlock()
	next := &session{hub: d.hub}
	if next.adoptCaller(image, time.Now()); next.tableOf(table) != second {
		t.Error("a hot restart loses the alias")
	}

	c.attach(second, 1) // attach by the table's own id instead of the match id
	d.hub.Push(event(attach.Session, 4, second, 2))
	if p := c.push(); p.Table != uint64(second) {
		t.Errorf("the event is %v, want one of the table", p)
	}
}

func TestAttachToAMissingTable(t *testing.T) {
	for name, c := range map[string]struct {
		located wirepb.Code
		at      *linkpb.LocateReply
		want    wirepb.Code
	}{
		"restored":       {wirepb.Code_OK, &linkpb.LocateReply{Table: uint64(second)}, wirepb.Code_TABLE_GONE},
		"resumable":      {wirepb.Code_OK, &linkpb.LocateReply{Table: uint64(second), Resumable: true}, wirepb.Code_OK},
		"being restored": {wirepb.Code_OK, &linkpb.LocateReply{}, wirepb.Code_TABLE_UNAVAILABLE},
		"lost":           {wirepb.Code_TABLE_GONE, nil, wirepb.Code_TABLE_GONE},
		"unknown":        {wirepb.Code_NOT_FOUND, nil, wirepb.Code_TABLE_UNAVAILABLE},
		"other refusal":  {wirepb.Code_UNKNOWN_METHOD, nil, wirepb.Code_TABLE_UNAVAILABLE},
	} {
		t.Run(name, func(t *testing.T) {
			d := newLocatingHub(t)
			client := d.client().login(9, 4)
			client.call(wirepb.MethodTableAttach, table, &wirepb.AttachRequest{LastEvent: 7})
			d.called(wirepb.MethodTableAttach, table).answer(wirepb.Code_TABLE_UNAVAILABLE, nil)
			d.located(table).answer(c.located, c.at)
			if c.want == wirepb.Code_OK {
				d.called(wirepb.MethodTableAttach, second).answer(wirepb.Code_OK, &wirepb.AttachReply{})
			}
			client.reply(c.want)
		})
	}
}

func TestAStreamEndsWithARestore(t *testing.T) {
	d := newLocatingHub(t)
	c := d.client().login(9, 4)
	c.attach(table, 0)
	d.hub.Led(table.Shard())
	d.called(wirepb.MethodTableAttach, table).answer(wirepb.Code_TABLE_UNAVAILABLE, nil)
	d.located(table).answer(wirepb.Code_TABLE_GONE, nil)
	if n := c.notice().GetDetached(); n.GetTable() != uint64(table) || n.GetCode() != wirepb.Code_TABLE_GONE {
		t.Errorf("the client gets %v", n)
	}
}

func TestSpectatorsFollowAMatch(t *testing.T) {
	d := newTestHub(t, nil)
	d.hub.up = locating{d.up}
	done := make(chan struct{})
	go func() { defer close(done); d.hub.show(t.Context()) }()
	t.Cleanup(func() { <-done })
	c := d.listen().client().login(9, 4)
	c.call(wirepb.MethodTableWatch, table, &wirepb.WatchRequest{})
	d.asked(table, 0, 0).answer(wirepb.Code_OK, seen(1, 0, 3))
	c.watched(wirepb.Code_OK)

	d.asked(table, 1, 3).answer(wirepb.Code_TABLE_GONE, nil)
	d.movedTo(table, second)
	restored := seen(1, 0, 2)
	restored.Watched.Table = uint64(second)
	d.asked(second, 0, 0).answer(wirepb.Code_OK, restored)
	for _, want := range []*wirepb.Watched{{Table: uint64(table)}, seen(1, 0, 2).Watched} {
		if got := c.notice().GetWatched(); !proto.Equal(got, want) {
			t.Errorf("the spectator gets %v, want %v", got, want)
		}
	}
}

// A match is transferred twice while its client stays connected. The gateway finds it first by reattaching, then for a repeated move.
func TestFollowingATransferredMatch(t *testing.T) {
	d, third := newLocatingHub(t), game.MakeTableID(second.Shard()+1, 9)
	transferredTo := func(now game.TableID) {
		d.located(table).answer(wirepb.Code_OK, &linkpb.LocateReply{Table: uint64(now), Resumable: true})
	}
	c := d.client().login(9, 4)
	c.call(wirepb.MethodTableAttach, table, &wirepb.AttachRequest{})
	attach := d.called(wirepb.MethodTableAttach, table)
	attach.answer(wirepb.Code_OK, &wirepb.AttachReply{Match: uint64(table)})
	c.reply(wirepb.Code_OK)

	d.hub.Push(event(attach.Session, 4, table, 2)) // a gap in the events makes the gateway reattach
	d.called(wirepb.MethodTableAttach, table).answer(wirepb.Code_TABLE_GONE, nil)
	transferredTo(second)
	d.called(wirepb.MethodTableAttach, second).answer(wirepb.Code_OK, &wirepb.AttachReply{Match: uint64(table)})
	d.hub.Push(event(attach.Session, 4, second, 1))
	if p := c.push(); p.Table != uint64(table) || p.Number != 1 {
		t.Errorf("the next push is %v, want the match's first event", p)
	}

	c.call(wirepb.MethodTableMove, table, &wirepb.MoveRequest{})
	d.called(wirepb.MethodTableMove, second).answer(wirepb.Code_TABLE_GONE, nil)
	d.located(table).answer(wirepb.Code_NOT_SENT, nil)
	c.reply(wirepb.Code_OUTCOME_UNKNOWN)
	c.call(wirepb.MethodTableMove, table, &wirepb.MoveRequest{})
	d.called(wirepb.MethodTableMove, second).answer(wirepb.Code_TABLE_GONE, nil)
	transferredTo(third)
	d.called(wirepb.MethodTableMove, third).answer(wirepb.Code_OK, nil)
	c.reply(wirepb.Code_OK)
}
