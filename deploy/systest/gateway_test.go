package systest

import (
	"context"
	"net"
	"path/filepath"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/bench/chaos/failover"
	"teahouse/bench/chaos/reconnect"
	"teahouse/deploy/cluster"
	"teahouse/gateway/edge"
	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// TestKilledGateway kills one of two gateways under play: every client resumes
// through the other one and receives what it missed, once, in order.
func TestKilledGateway(t *testing.T) {
	slow(t)
	t.Parallel()
	state := filepath.Join(t.TempDir(), "state.json")
	start(t, cluster.Config{Nodes: 3, Gateways: 2, State: state})
	f, err := failover.New(failover.Config{State: state, Role: failover.Gateway, Tries: 2, Players: 40, Pace: 50 * time.Millisecond, Logger: warnings(t)})
	if err != nil {
		t.Fatal(err)
	}
	r, err := f.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if !r.Held() || len(r.Tries) != 2 {
		t.Errorf("%+v", r)
	}
	for _, try := range r.Tries {
		// No client was disconnected for long enough to need a snapshot.
		if try.Disconnects == 0 || try.Resumes != try.Disconnects || try.Snapshots != 0 {
			t.Errorf("%+v", try)
		}
	}
}

// TestGatewayLeaves shuts one of two gateways down gracefully during play. Every client migrates to the other between two calls, so no
// connection is lost and no call has an unknown outcome.
func TestGatewayLeaves(t *testing.T) {
	slow(t)
	t.Parallel()
	state := filepath.Join(t.TempDir(), "state.json")
	// The long drain period does not slow the test: a gateway exits once all its clients have left.
	start(t, cluster.Config{Nodes: 3, Gateways: 2, Drain: cluster.MaxDrain, State: state})
	f, err := failover.New(failover.Config{
		State: state, Role: failover.Gateway, Fault: failover.Fault{Term: true}, Tries: 2, Players: 40, Pace: 50 * time.Millisecond, Logger: warnings(t),
	})
	if err != nil {
		t.Fatal(err)
	}
	r, err := f.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if !r.Held() || len(r.Tries) != 2 {
		t.Errorf("%+v", r)
	}
	for _, try := range r.Tries {
		if try.Departures == 0 || try.Disconnects != 0 || try.Resumes != 0 || try.Snapshots != 0 {
			t.Errorf("%+v", try)
		}
	}
}

// TestReconnects disconnects one player 100 times, lets it reconnect through either of two gateways, and checks for leaks.
func TestReconnects(t *testing.T) {
	slow(t) // not parallel, because it also checks this process for leaks
	state := filepath.Join(t.TempDir(), "state.json")
	start(t, cluster.Config{Nodes: 3, Gateways: 2, State: state})
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	defer cancel()
	r, err := reconnect.Run(ctx, reconnect.Config{State: state, Times: 100, Quiet: 15 * time.Second}) // health checks keep the counts from settling
	if err != nil {
		t.Fatal(err)
	}
	if !r.Held() || r.Switches == 0 {
		t.Errorf("%+v", r)
	}
}

// gatewayStatus fetches one gateway's status.
func gatewayStatus(t *testing.T, c *cluster.Client, name string) (s edge.Status) {
	t.Helper()
	state, err := c.State(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range state.Processes {
		if p.Name != name {
			continue
		}
		if err := state.Pages().Read(t.Context(), p.Addresses["status"], &s); err != nil {
			t.Fatal(err)
		}
	}
	return s
}

// TestCutFrames: clients that disconnect or stall in the middle of a frame are counted, do not affect other clients, and leak nothing.
func TestCutFrames(t *testing.T) {
	slow(t) // the handshake may take 5 s
	t.Parallel()
	c := start(t, cluster.Config{Nodes: 1, GatewayFlags: []string{"--hello-timeout=5s"}})
	state, err := c.State(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	const many = 50
	half := []byte{0, 0, 1, 0, 0x0a, 0x2a} // the start of a 256-byte frame
	other := dialRaw(t, state.Address)
	other.hello()
	if got := other.call("auth.guest", &wirepb.GuestRequest{}); got != wirepb.Code_OK {
		t.Fatal(got)
	}
	var silent []raw
	for i := range 3 * many {
		r := dialRaw(t, state.Address)
		if i%2 == 0 {
			r.hello()
		}
		r.write(half)
		switch i % 3 {
		case 0:
			r.conn.(*net.TCPConn).SetLinger(0) // close with a TCP reset
			r.conn.Close()
		case 1:
			r.conn.Close()
		case 2:
			if i%2 != 0 {
				silent = append(silent, r) // stalls before its Hello, so the short handshake timeout applies
				continue
			}
			r.conn.Close()
		}
	}
	for _, r := range silent {
		r.wantBye(wirepb.Code_HANDSHAKE_TIMEOUT)
		r.conn.Close()
	}
	if got := other.call("queue.binding", &wirepb.BindingRequest{}); got != wirepb.Code_OK {
		t.Errorf("somebody else: %v", got)
	}
	var s edge.Status
	eventually(t, "the end of all cut sessions", func() bool {
		s = gatewayStatus(t, c, "gateway-1")
		return s.Clients.Sessions == 1 && s.Clients.Connections["tcp"] == 1 && s.Clients.InBytes > s.Clients.FramesIn && s.Clients.OutBytes > s.Clients.FramesOut
	})
	// A TCP reset may discard the partial frame before the gateway reads it.
	if s.Clients.Cut > 3*many || s.Clients.Cut < 2*many || s.Clients.Byes[wirepb.Code_HANDSHAKE_TIMEOUT] != uint64(len(silent)) {
		t.Errorf("%+v, of which %d fell silent", s.Clients, len(silent))
	}
}

// login logs in by hand, as a new guest or with a token.
func (r raw) login(token string) *wirepb.LoginReply {
	r.t.Helper()
	method, req := "auth.guest", proto.Message(&wirepb.GuestRequest{})
	if token != "" {
		method, req = "auth.resume", &wirepb.ResumeRequest{Token: token}
	}
	login := &wirepb.LoginReply{}
	r.ask(method, 0, req, login)
	return login
}

// ask makes a call, and fails the test unless the reply is OK.
func (r raw) ask(method string, table uint64, req, resp proto.Message) {
	r.t.Helper()
	payload, err := proto.Marshal(req)
	if err != nil {
		r.t.Fatal(err)
	}
	r.send(&wirepb.Envelope{Body: &wirepb.Envelope_Call{Call: &wirepb.Call{Id: 1, Method: method, Table: table, Payload: payload}}})
	for {
		e := r.next()
		if e.GetPush() != nil {
			continue
		}
		if reply := e.GetReply(); reply.GetCode() != wirepb.Code_OK || proto.Unmarshal(reply.GetPayload(), resp) != nil {
			r.t.Fatalf("%s: %v", method, e)
		}
		return
	}
}

// at redials a shared address until it reaches the named gateway or, if want is false, any other.
func at(t *testing.T, addr, name string, want bool) (r raw, gateway string) {
	t.Helper()
	for range 100 { // the kernel chooses the gateway for each connection
		r := dialRaw(t, addr)
		r.send(&wirepb.Envelope{Body: &wirepb.Envelope_Hello{Hello: &wirepb.Hello{Version: wire.Version, Client: "systest"}}})
		if gateway = r.next().GetWelcome().GetGateway(); (gateway == name) == want {
			return r, gateway
		}
		r.conn.Close()
	}
	t.Fatal("the kernel picks one gateway only")
	panic("unreachable")
}

// After a resume, the old connection gets SUPERSEDED, whichever gateway it is on. When it closes later, the new session keeps its seat
// and its ticket.
func TestResumeWhileTheOldOneLives(t *testing.T) {
	slowOrRace(t)
	t.Parallel()
	c := start(t, cluster.Config{Nodes: 1, Gateways: 2, BotsAfter: 100 * time.Millisecond})
	state, err := c.State(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	for name, same := range map[string]bool{"on the same gateway": true, "on the other gateway": false} {
		t.Run(name, func(t *testing.T) {
			old, gateway := at(t, state.Address, "", false)
			first := old.login("")
			var ticket wirepb.JoinReply
			old.ask("queue.join", 0, &wirepb.JoinRequest{Number: 1, Queue: "bench"}, &ticket)

			// Resume while queued. The ticket cannot match, because three more players are needed.
			second, _ := at(t, state.Address, gateway, same)
			login := second.login(first.Token)
			if login.Epoch <= first.Epoch || login.Player != first.Player || login.Ticket != ticket.Ticket {
				t.Fatalf("resumed as %v after %v, with ticket %d", login, first, ticket.Ticket)
			}
			old.wantBye(wirepb.Code_SUPERSEDED)
			old.conn.Close()
			var binding wirepb.BindingReply
			second.ask("queue.binding", 0, &wirepb.BindingRequest{}, &binding)
			if binding.Ticket != ticket.Ticket {
				t.Fatalf("ticket %d, it was %d", binding.Ticket, ticket.Ticket)
			}

			// At a table, with three bots.
			second.ask("queue.cancel", 0, &wirepb.CancelRequest{Number: 1, Ticket: ticket.Ticket}, &wirepb.CancelReply{})
			second.ask("queue.join", 0, &wirepb.JoinRequest{Number: 2, Queue: "standard", Hands: 1}, &ticket)
			for binding.Table == 0 {
				second.ask("queue.binding", 0, &wirepb.BindingRequest{}, &binding)
			}
			var seat wirepb.AttachReply
			second.ask("table.attach", binding.Table, &wirepb.AttachRequest{}, &seat)
			third, _ := at(t, state.Address, gateway, true)
			if login := third.login(first.Token); login.Table != binding.Table {
				t.Fatalf("resumed at table %v, not %v", game.TableID(login.Table), game.TableID(binding.Table))
			}
			third.ask("table.attach", binding.Table, &wirepb.AttachRequest{}, &seat)
			second.skipPushes(wirepb.Code_SUPERSEDED)
			second.conn.Close()
			third.events(5) // the new session stays attached, and receives at least the deal
			third.ask("queue.binding", 0, &wirepb.BindingRequest{}, &binding)
			if binding.Table == 0 {
				t.Error("the player is bound to nothing")
			}
		})
	}
}

// skipPushes reads up to the Bye, which must have the given code.
func (r raw) skipPushes(code wirepb.Code) {
	r.t.Helper()
	for {
		e := r.next()
		if e.GetPush() != nil {
			continue
		}
		if e.GetBye().GetCode() != code {
			r.t.Fatalf("got %v, want a goodbye with %v", e, code)
		}
		return
	}
}

// events reads the next events of the table, which must count up by one.
func (r raw) events(n int) {
	r.t.Helper()
	last := uint64(0)
	for range n {
		p := r.next().GetPush()
		if p.GetKind() != wirepb.Push_EVENT || last != 0 && p.GetNumber() != last+1 {
			r.t.Fatalf("after event %d came %v", last, p)
		}
		last = p.GetNumber()
	}
}
