package client

import (
	"testing"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// The client does not keep waiting on a ticket whose round was over before the client learned of its table.
func TestATicketThatIsGone(t *testing.T) {
	g := startGateway(t)
	c, conn := g.dial(nil)
	join := func(ticket uint64) {
		t.Helper()
		joining := async(func() (uint64, error) { return c.Join(testContext(t), &wirepb.JoinRequest{}) })
		g.next("queue.join", &wirepb.JoinRequest{}).answer(wirepb.Code_OK, &wirepb.JoinReply{Ticket: ticket})
		if r := receive(t, joining); r.err != nil || r.value != ticket {
			t.Fatal(r)
		}
	}
	gone := func(why wirepb.Code) {
		t.Helper()
		if _, err := c.WaitMatched(testContext(t)); game.CodeOf(err, 0) != why {
			t.Fatal(err)
		}
	}
	join(3)
	for _, ticket := range []uint64{2, 3} { // a notice about another ticket changes nothing
		conn.push(wirepb.Push_NOTICE, 0, &wirepb.Notice{Body: &wirepb.Notice_Unqueued{Unqueued: &wirepb.Unqueued{Ticket: ticket}}})
	}
	gone(wirepb.Code_NO_TICKET)
	join(4)
	conn.conn.Close() // the next login reports no ticket
	conn = receive(t, g.conns)
	gone(wirepb.Code_NO_TICKET)
	join(5)
	for _, ticket := range []uint64{4, 5} {
		conn.push(wirepb.Push_NOTICE, 0, &wirepb.Notice{Body: &wirepb.Notice_Unqueued{
			Unqueued: &wirepb.Unqueued{Ticket: ticket, Code: wirepb.Code_QUEUE_CLOSED},
		}})
	}
	gone(wirepb.Code_QUEUE_CLOSED)
	join(6)
	tellMatched(t, c, conn, table)
}

// A waiting caller receives its ticket's progress reports until it is matched to a table.
func TestWaitProgress(t *testing.T) {
	g := startGateway(t)
	c, conn := g.dial(nil)
	if p, err := c.WaitProgress(testContext(t), nil); p != nil || err != nil {
		t.Fatalf("without a ticket: %v, %v", p, err)
	}
	joining := async(func() (uint64, error) { return c.Join(testContext(t), &wirepb.JoinRequest{}) })
	g.next("queue.join", &wirepb.JoinRequest{}).answer(wirepb.Code_OK, &wirepb.JoinReply{Ticket: 3})
	if r := receive(t, joining); r.err != nil {
		t.Fatal(r)
	}
	tell := func(ticket uint64, people uint32) {
		conn.push(wirepb.Push_NOTICE, 0, &wirepb.Notice{Body: &wirepb.Notice_Progress{
			Progress: &wirepb.Progress{Ticket: ticket, People: people},
		}})
	}
	var seen *wirepb.Progress
	for people := uint32(1); people <= 3; people++ {
		waiting := async(func() (*wirepb.Progress, error) { return c.WaitProgress(testContext(t), seen) })
		tell(2, 9) // progress of another ticket
		tell(3, people)
		r := receive(t, waiting)
		if r.err != nil || r.value.GetPeople() != people {
			t.Fatal(r)
		}
		seen = r.value
	}
	waiting := async(func() (*wirepb.Progress, error) { return c.WaitProgress(testContext(t), seen) })
	tellMatched(t, c, conn, table)
	if r := receive(t, waiting); r.value != nil || r.err != nil {
		t.Errorf("at a table: %v", r)
	}
	joining = async(func() (uint64, error) { return c.Join(testContext(t), &wirepb.JoinRequest{}) })
	g.next("queue.join", &wirepb.JoinRequest{}).answer(wirepb.Code_OK, &wirepb.JoinReply{Ticket: 4})
	receive(t, joining)
	waiting = async(func() (*wirepb.Progress, error) { return c.WaitProgress(testContext(t), nil) })
	tell(4, 1) // the previous ticket's progress must not be reported
	if r := receive(t, waiting); r.value.GetTicket() != 4 || r.err != nil {
		t.Errorf("the next ticket: %v", r)
	}
}
