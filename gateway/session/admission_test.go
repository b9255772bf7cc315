package session

import (
	"testing"
	"time"

	"teahouse/pkg/wire/wirepb"
)

func TestALoginThatIsNotAdmittedIsToldWhenToReturn(t *testing.T) {
	d := newTestHub(t, nil).listen()
	c := d.client().hello()
	c.call("auth.guest", 0, &wirepb.GuestRequest{})
	receive(t, d.up.calls).answer(wirepb.Code_SERVER_FULL, nil)
	if bye := c.next().GetBye(); bye.GetCode() != wirepb.Code_SERVER_FULL || !bye.Reconnect || bye.AfterMs < 1000 {
		t.Errorf("Bye is %v", bye)
	}
}

// withdrawing is an upstream whose calls all wait for admission.
type withdrawing struct{ *fakeUpstream }

func (u withdrawing) Withdraw(session uint64) {
	select {
	case c := <-u.calls:
		if c.Session != session {
			panic("another session's call")
		}
		c.answer(wirepb.Code_BUSY, nil)
	default:
	}
}

// A waiting join neither outlives its connection nor holds up a hot restart.
func TestWaitingCallsAreWithdrawn(t *testing.T) {
	d := newTestHub(t, nil)
	d.hub.up = withdrawing{d.up}
	d.listen()
	waiting := func(player uint64) *testClient {
		c := d.client().login(player, player)
		c.call(wirepb.MethodQueueJoin, 0, &wirepb.JoinRequest{Number: 1})
		d.up.calls <- receive(t, d.up.calls)
		return c
	}
	waiting(1).conn.Close()
	if receive(t, d.left); len(d.up.calls) > 0 {
		t.Fatal("the join of a closed session still waits")
	}
	if loops == nil {
		return // only sessions on loops are handed over
	}
	c := waiting(2)
	leavers := d.hub.Leavers()
	stop := time.AfterFunc(patience, func() { c.conn.Close() })
	defer stop.Stop()
	left := leavers.Next(t.Context(), 1)
	if leavers.Stop(); len(left) != 1 {
		t.Fatalf("%d sessions have left", len(left))
	}
	if err := d.hub.Adopt(left[0].FD, left[0].From, left[0].Image); err != nil {
		t.Fatal(err)
	}
	c.reply(wirepb.Code_BUSY)
}

func TestClientWithdrawsItsWaitingJoin(t *testing.T) {
	d := newTestHub(t, nil)
	d.hub.up = withdrawing{d.up}
	c := d.listen().client().login(1, 1)
	c.call(wirepb.MethodQueueJoin, 0, &wirepb.JoinRequest{Number: 1})
	d.up.calls <- receive(t, d.up.calls)
	c.call(wirepb.MethodQueueWithdraw, 0, &wirepb.WithdrawRequest{})
	if join := c.next().GetReply(); join.GetCode() != wirepb.Code_BUSY {
		t.Errorf("the join gets %v", join)
	}
	c.reply(wirepb.Code_OK)
}
