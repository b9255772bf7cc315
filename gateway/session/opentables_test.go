package session

import (
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

func TestReturnToAnOpenTable(t *testing.T) {
	d := newTestHub(t, nil).listen()
	c := d.client()
	c.send(&wirepb.Envelope{Body: &wirepb.Envelope_Hello{Hello: &wirepb.Hello{Version: wire.Version, OpenTables: new(true)}}})
	c.next()
	c.call("auth.guest", 0, &wirepb.GuestRequest{})
	login := receive(t, d.up.calls)
	if !login.OpenTables {
		t.Error("the login does not announce open tables")
	}
	login.answer(wirepb.Code_OK, &wirepb.LoginReply{Player: 9, Epoch: 4, Table: uint64(table)})
	c.reply(wirepb.Code_OK)
	matched := func(ticket uint64) {
		payload, _ := proto.Marshal(&wirepb.Notice{Body: &wirepb.Notice_Matched{Matched: &wirepb.Matched{Ticket: ticket, Table: uint64(table), Open: true}}})
		d.hub.Push(&linkpb.Push{Session: login.Session, Epoch: 4, Kind: wirepb.Push_NOTICE, Payload: payload})
	}
	for ticket := uint64(1); ticket <= 3; ticket++ { // a backend seats the player again and again
		matched(ticket)
		matched(ticket)
		matched(ticket - 1)
		if m := c.notice().GetMatched(); m.GetTicket() != ticket {
			t.Fatalf("told %v, want ticket %d", m, ticket)
		}
		c.attach(table, 0)
		released := event(login.Session, 4, table, 1)
		released.Payload, _ = proto.Marshal(&wirepb.TableEvent{Body: &wirepb.TableEvent_Released{Released: &wirepb.Released{}}})
		d.hub.Push(released)
		if p := c.push(); p.Kind != wirepb.Push_EVENT || p.Number != 1 {
			t.Fatalf("stay %d begins with %v", ticket, p)
		}
	}
}

// A client can learn its table from AT_TABLE, and resume there before the coordinator has confirmed it.
func TestLateMatchedKeepsTheStream(t *testing.T) {
	d := newTestHub(t, nil).listen()
	c := d.client()
	c.send(&wirepb.Envelope{Body: &wirepb.Envelope_Hello{Hello: &wirepb.Hello{Version: wire.Version}}})
	c.next()
	c.call("auth.guest", 0, &wirepb.GuestRequest{})
	login := receive(t, d.up.calls)
	login.answer(wirepb.Code_OK, &wirepb.LoginReply{Player: 9, Epoch: 4})
	c.reply(wirepb.Code_OK)
	c.attach(table, 2)
	payload, _ := proto.Marshal(&wirepb.Notice{Body: &wirepb.Notice_Matched{Matched: &wirepb.Matched{Ticket: 1, Table: uint64(table)}}})
	d.hub.Push(&linkpb.Push{Session: login.Session, Epoch: 4, Kind: wirepb.Push_NOTICE, Payload: payload})
	c.notice()
	d.hub.Push(event(login.Session, 4, table, 3))
	if p := c.push(); p.Number != 3 {
		t.Errorf("the stream continues with %v", p)
	}
}

func TestLostNoticeOfAReturnIsRepaired(t *testing.T) {
	var b binding
	b.holds(0, table, time.Time{})
	b.holds(7, 0, time.Time{})
	if !b.read(7, 0, table) || b.matched(7, table) {
		t.Error("the return is not announced exactly once")
	}
}

func TestHotRestartKeepsOpenTables(t *testing.T) {
	h, now := newTestHub(t, nil).hub, time.Now()
	s := newSession(h, nil, Via{}, nil)
	s.id, s.openTables = 1, true
	image, err := s.imageLocked(now)
	if err == nil {
		s, err = h.adopted(nil, image, now)
	}
	if err != nil || !s.openTables {
		t.Errorf("the next process has lost the capability: %v", err)
	}
}
