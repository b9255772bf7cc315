package session

import (
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/gateway/session/imagepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

var second = game.MakeTableID(4, 1)

// called returns the next call to a node, which must be of this method and table.
func (d *testHub) called(method string, table game.TableID) upCall {
	d.t.Helper()
	c := receive(d.t, d.up.calls)
	if c.Method != method || game.TableID(c.Table) != table || c.Player != 9 || c.Epoch != 4 || c.Session == 0 {
		d.t.Fatalf("the call is %v, want %s of %v", c.Request, method, table)
	}
	return c
}

// follows pushes an event of both test tables, and checks that the client gets only that of want, and that no call is pending.
func (c *testClient) follows(want game.TableID, number uint64) {
	c.t.Helper()
	id := c.d.hub.all()[0].id
	c.d.hub.Push(event(id, 4, table, number))
	c.d.hub.Push(event(id, 4, second, number))
	c.d.hub.Push(notice(c.t.(*testing.T), id, &wirepb.Notice{Body: &wirepb.Notice_MatchChanged{MatchChanged: &wirepb.MatchChanged{Id: 5}}}))
	if want != 0 {
		if p := c.push(); game.TableID(p.Table) != want || p.Number != number {
			c.t.Fatalf("got %v, want event %d of %v", p, number, want)
		}
	}
	n := &wirepb.Notice{}
	if p := c.push(); p.Kind != wirepb.Push_NOTICE || proto.Unmarshal(p.Payload, n) != nil || n.GetMatchChanged().GetId() != 5 {
		c.t.Fatalf("got %v, want only the notice", p)
	}
	if len(c.d.up.calls) > 0 {
		c.t.Fatalf("another call: %v", (<-c.d.up.calls).Request)
	}
}

func TestSwitchingTellsThePreviousTable(t *testing.T) {
	d := newTestHub(t, nil).listen()
	c := d.client().login(9, 4)
	c.attach(table, 0)
	c.attach(table, 0)
	c.call(wirepb.MethodTableAttach, second, &wirepb.AttachRequest{})
	d.called(wirepb.MethodTableAttach, second).answer(wirepb.Code_NOT_SEATED, nil)
	c.reply(wirepb.Code_NOT_SEATED)
	c.follows(table, 1)
	c.attach(second, 0)
	d.called(wirepb.MethodTableDetach, table)
	c.follows(second, 1)
}

func TestDetachEndsTheStream(t *testing.T) {
	d := newTestHub(t, nil).listen()
	c := d.client().login(9, 4)
	c.attach(table, 0)
	c.call(wirepb.MethodTableDetach, second, &wirepb.DetachRequest{})
	c.reply(wirepb.Code_OK)
	c.follows(table, 1)
	c.call(wirepb.MethodTableDetach, table, &wirepb.DetachRequest{})
	c.reply(wirepb.Code_OK) // the reply does not wait for the table's leader
	d.called(wirepb.MethodTableDetach, table)
	d.hub.Led(table.Shard())
	c.follows(0, 2)
}

// Shards answer in any order. An attach that succeeds after a later attach or detach must be undone.
func TestAnOvertakenAttachIsUndone(t *testing.T) {
	for name, want := range map[string]game.TableID{wirepb.MethodTableAttach: second, wirepb.MethodTableDetach: 0} {
		t.Run(name, func(t *testing.T) {
			d := newTestHub(t, nil).listen()
			c := d.client().login(9, 4)
			c.call(wirepb.MethodTableAttach, table, &wirepb.AttachRequest{})
			slow := d.called(wirepb.MethodTableAttach, table)
			if want != 0 {
				c.attach(want, 0)
			} else {
				c.call(wirepb.MethodTableDetach, table, &wirepb.DetachRequest{})
				c.reply(wirepb.Code_OK)
			}
			slow.answer(wirepb.Code_OK, &wirepb.AttachReply{})
			c.next()
			d.called(wirepb.MethodTableDetach, table)
			c.follows(want, 1)
		})
	}
}

func TestAReattachThatOutlivesItsStreamIsUndone(t *testing.T) {
	d := newTestHub(t, nil).listen()
	c := d.client().login(9, 4)
	c.attach(table, 0)
	d.hub.Led(table.Shard())
	own := d.called(wirepb.MethodTableAttach, table)
	c.attach(second, 0)
	d.called(wirepb.MethodTableDetach, table)
	own.answer(wirepb.Code_OK, &wirepb.AttachReply{})
	d.called(wirepb.MethodTableDetach, table)
	c.follows(second, 1)
}

// When a client switches away from a leaderless table, a detach is sent only if the next leader has confirmed the attachment meanwhile.
func TestSwitchingAwayFromALeaderlessTable(t *testing.T) {
	d := newTestHub(t, nil).listen()
	d.up.bulk = make(chan upCall, 1)
	c := d.client().login(9, 4)
	c.attach(table, 0)
	d.hub.Waiting(table.Shard())
	c.waiting(table, false)
	d.hub.Led(table.Shard())
	c.attach(second, 0)
	c.follows(second, 1)
	receive(t, d.up.bulk).answer(wirepb.Code_OK, &linkpb.ReattachReply{NextEvents: []uint64{1}})
	d.called(wirepb.MethodTableDetach, table)
}

// A detach that reaches the table after the client has come back must not end the new attachment.
func TestALateDetachRenewsTheAttachment(t *testing.T) {
	d := newTestHub(t, nil).listen()
	c := d.client().login(9, 4)
	id := c.attach(table, 0)
	detached := func(table game.TableID) {
		p := notice(t, id, &wirepb.Notice{Body: &wirepb.Notice_Detached{Detached: &wirepb.Detached{Table: uint64(table)}}})
		p.Table = uint64(table)
		d.hub.Push(p)
	}
	detached(second)
	c.follows(table, 1)
	detached(table)
	d.called(wirepb.MethodTableAttach, table).answer(wirepb.Code_OK, &wirepb.AttachReply{})
	c.follows(table, 2)
}

func TestAMatchIsNotTheLiveBinding(t *testing.T) {
	d := newTestHub(t, nil).listen()
	c := d.client().login(9, 4)
	s := d.hub.all()[0]
	check := func(want linkpb.Doing, ticket uint64) {
		t.Helper()
		s.mu.Lock()
		defer s.mu.Unlock()
		now := time.Now()
		next, err := d.hub.adopted(nil, &imagepb.Session{Version: ImageVersion, Id: s.id, Caller: s.callerLocked(now)}, now)
		if err != nil {
			t.Fatal(err)
		}
		for _, one := range []*session{s, next} {
			if got := one.activityLocked().doing; got != want || one.holdsLocked().ticket != ticket {
				t.Errorf("%v with ticket %d, want %v with %d", got, one.holdsLocked().ticket, want, ticket)
			}
		}
	}
	answer := func(method string, table game.TableID, request, reply proto.Message) {
		t.Helper()
		c.call(method, table, request)
		d.called(method, table).answer(wirepb.Code_OK, reply)
		c.reply(wirepb.Code_OK)
	}
	answer(wirepb.MethodTableAttach, second, &wirepb.AttachRequest{}, &wirepb.AttachReply{Match: uint64(second)})
	c.follows(second, 1)
	answer("match.join", 0, &wirepb.MatchJoinRequest{Key: 1}, &wirepb.MatchJoinReply{Ticket: 6})
	answer("room.start", 0, &wirepb.RoomStartRequest{}, &wirepb.RoomReply{Room: &wirepb.Room{
		Code: 123456, Revision: 1, Ticket: 7, Play: &wirepb.RoomPlay{Correspondence: true},
	}})
	check(linkpb.Doing_IDLE, 0)
	answer(wirepb.MethodQueueJoin, 0, &wirepb.JoinRequest{}, &wirepb.JoinReply{Ticket: 8})
	check(linkpb.Doing_WAITING, 8)

	d.hub.Push(notice(t, s.id, &wirepb.Notice{Body: &wirepb.Notice_Matched{Matched: &wirepb.Matched{Ticket: 8, Table: uint64(table)}}}))
	c.push()
	c.attach(table, 0)
	check(linkpb.Doing_PLAYING, 0)
}

func TestMatchCallsAreRouted(t *testing.T) {
	d := newTestHub(t, nil).listen()
	c := d.client().login(9, 4)
	for method, scope := range map[string]wirepb.Scope{
		"match.list": wirepb.Scope_SESSION, "match.result": wirepb.Scope_SESSION, "match.seen": wirepb.Scope_SESSION,
		"match.join": wirepb.Scope_CLUSTER, "match.cancel": wirepb.Scope_CLUSTER,
	} {
		c.call(method, table, &wirepb.MatchListRequest{})
		call := d.called(method, 0)
		if call.scope != scope {
			t.Errorf("%s goes to %v", method, call.scope)
		}
		call.answer(wirepb.Code_OK, nil)
		c.reply(wirepb.Code_OK)
	}
}
