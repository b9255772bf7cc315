package systest

import (
	"syscall"
	"testing"
	"time"

	"teahouse/deploy/cluster"
	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// A queued player who disconnects is not matched. The ticket expires after ten seconds, and the player learns why on reconnecting. A
// player whose gateway is killed keeps the ticket by reconnecting in time.
func TestWhoHangsUpIsNotSeated(t *testing.T) {
	slow(t)
	t.Parallel()
	c := start(t, cluster.Config{Nodes: 3, Gateways: 2})
	state, err := c.State(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	dial := func(token string) *client.Client {
		t.Helper()
		p, err := client.Dial(t.Context(), client.Config{Addr: state.Address, Token: token})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { p.Close() })
		return p
	}
	queue := func(p *client.Client) uint64 {
		t.Helper()
		ticket, err := p.Join(t.Context(), &wirepb.JoinRequest{Queue: "bench"})
		if err != nil {
			t.Fatal(err)
		}
		return ticket
	}
	binding := func(p *client.Client) *wirepb.BindingReply {
		t.Helper()
		b := &wirepb.BindingReply{}
		if err := p.Repeat(t.Context(), "queue.binding", 0, &wirepb.BindingRequest{}, b); err != nil {
			t.Fatal(err)
		}
		return b
	}
	gone := dial("")
	lost := queue(gone)
	hungUp := time.Now()
	gone.Close()
	time.Sleep(time.Second) // the other players join a moment later, as real ones would
	var others []*client.Client
	for range 3 {
		p := dial("")
		queue(p)
		others = append(others, p)
	}
	held := binding(others[0]).Ticket

	t.Log("a gateway is killed, and the ticket of who comes back lives")
	if err := c.Kill(t.Context(), "gateway-1", syscall.SIGKILL); err != nil {
		t.Fatal(err)
	}
	if err := c.Start(t.Context(), "gateway-1"); err != nil {
		t.Fatal(err)
	}
	for time.Since(hungUp) < 14*time.Second {
		for i, p := range others {
			if b := binding(p); b.Ticket == 0 || i == 0 && b.Ticket != held {
				t.Fatalf("%v after the fourth has hung up, a player who waits has %v", time.Since(hungUp), b)
			}
		}
		time.Sleep(500 * time.Millisecond)
	}
	back := dial(gone.Token())
	if b := binding(back); b.Ticket != 0 || b.Unqueued.GetTicket() != lost || b.Unqueued.GetCode() != wirepb.Code_WAS_AWAY {
		t.Errorf("who comes back late: %v", b)
	}
	queue(back)
	var table game.TableID
	for _, p := range append(others, back) {
		id, err := p.WaitMatched(t.Context())
		if err != nil || table != 0 && id != table {
			t.Fatalf("four who are there: table %v and %v, %v", table, id, err)
		}
		table = id
	}
}
