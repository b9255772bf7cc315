package whole

import (
	"testing"
	"time"

	"teahouse/bench/chaos"
	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// A queued player who disconnects is not matched. The ticket expires after ten seconds, and the player learns why on reconnecting. A
// player whose gateway is killed keeps the ticket by reconnecting in time.
func TestWhoHangsUpIsNotSeated(t *testing.T) {
	slow(t)
	simulate(t, 1, 3, 2, nil, hangUp)
}

func hangUp(w *world) {
	t, clients := w.t, w.net.Start(chaos.Clients)
	var dialed []*client.Client
	defer func() {
		for _, p := range dialed {
			p.Close()
		}
	}()
	dial := func(token string) *client.Client {
		t.Helper()
		p, err := client.Dial(t.Context(), client.Config{Addr: w.addr("gateway-1", clientPort), Dial: clients.Dial, Token: token})
		w.must(err)
		dialed = append(dialed, p)
		return p
	}
	queue := func(p *client.Client) uint64 {
		t.Helper()
		ticket, err := p.Join(t.Context(), &wirepb.JoinRequest{Queue: "bench"})
		w.must(err)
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
	w.kill("gateway-1")
	w.start("gateway-1")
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
