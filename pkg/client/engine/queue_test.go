package engine_test

import (
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/client/engine"
	"teahouse/pkg/wire/wirepb"
)

// Progress for any ticket but the current one is ignored, whenever it arrives.
func TestProgressOfAnotherTicket(t *testing.T) {
	e := engine.New(engine.Config{})
	e.Up(&wirepb.LoginReply{Player: 7, Token: "t", Epoch: 1, Ticket: 3})
	tell := func(ticket uint64, people uint32) (changed bool) {
		payload, err := proto.Marshal(&wirepb.Notice{Body: &wirepb.Notice_Progress{Progress: &wirepb.Progress{Ticket: ticket, People: people}}})
		if err != nil {
			t.Fatal(err)
		}
		e.Take()
		e.Push(&wirepb.Push{Kind: wirepb.Push_NOTICE, Payload: payload})
		return e.Take().Changed
	}
	if tell(2, 1) || e.Progress() != nil {
		t.Errorf("of an old ticket: %v", e.Progress())
	}
	if !tell(3, 2) || e.Progress().GetPeople() != 2 {
		t.Errorf("of the ticket: %v", e.Progress())
	}
	if tell(4, 3) || e.Progress().GetPeople() != 2 {
		t.Errorf("of another ticket: %v", e.Progress())
	}
	e.Up(&wirepb.LoginReply{Player: 7, Token: "t", Epoch: 2})
	if tell(0, 1) || e.Progress() != nil {
		t.Errorf("without a ticket: %v", e.Progress())
	}
}

// A client that finds its ticket gone after a reconnect learns why, if the login reply's Unqueued names that ticket.
func TestWhyATicketIsGone(t *testing.T) {
	for name, c := range map[string]struct {
		said *wirepb.Unqueued
		gone bool
		want wirepb.Code
	}{
		"away":              {&wirepb.Unqueued{Ticket: 3, Code: wirepb.Code_WAS_AWAY}, true, wirepb.Code_WAS_AWAY},
		"an earlier ticket": {&wirepb.Unqueued{Ticket: 2, Code: wirepb.Code_WAS_AWAY}, true, wirepb.Code_OK},
		"nothing is said":   {nil, true, wirepb.Code_OK},
	} {
		e := engine.New(engine.Config{})
		e.Up(&wirepb.LoginReply{Player: 7, Token: "t", Epoch: 1, Ticket: 3, Unqueued: c.said})
		if e.Unqueued() {
			t.Errorf("%s: gone while it is held", name)
		}
		e.Up(&wirepb.LoginReply{Player: 7, Token: "t", Epoch: 2, Unqueued: c.said})
		if e.Unqueued() != c.gone || e.WhyUnqueued() != c.want {
			t.Errorf("%s: gone %v, %v", name, e.Unqueued(), e.WhyUnqueued())
		}
	}
}

// A room's ticket, which the client knows only from the room, has a Progress too.
func TestProgressOfARoomsTicket(t *testing.T) {
	e := engine.New(engine.Config{})
	e.Up(&wirepb.LoginReply{Player: 7, Token: "t", Epoch: 1})
	want := &wirepb.Progress{Ticket: 77, Full: true, Place: 3}
	for _, n := range []*wirepb.Notice{
		{Body: &wirepb.Notice_Room{Room: &wirepb.Room{Code: 42, Revision: 2, Ticket: 77}}},
		{Body: &wirepb.Notice_Progress{Progress: want}},
	} {
		payload, err := proto.Marshal(n)
		if err != nil {
			t.Fatal(err)
		}
		e.Push(&wirepb.Push{Kind: wirepb.Push_NOTICE, Payload: payload})
	}
	if got := e.Progress(); !proto.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
