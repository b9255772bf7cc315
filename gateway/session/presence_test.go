package session

import (
	"fmt"
	"net"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// waiting is a hub whose clock the test moves, with clients who hold tickets.
type waiting struct {
	*testHub
	now   time.Time
	told  []string // the presence reports received, as text
	reply func(*linkpb.Present) *linkpb.Response
}

func newWaiting(t *testing.T) *waiting {
	w := &waiting{now: time.Unix(1000, 0)}
	w.testHub = newTestHub(t, func(c *Config) { c.Now = func() time.Time { return w.now } })
	w.up.present = func(m *linkpb.Present) *linkpb.Response {
		text := ""
		for _, h := range m.Here {
			text += fmt.Sprintf("+%d/%d", h.Ticket, h.Epoch)
		}
		for _, h := range m.Gone {
			text += fmt.Sprintf("-%d/%d", h.Ticket, h.Epoch)
		}
		w.told = append(w.told, text)
		if w.reply != nil {
			return w.reply(m)
		}
		return &linkpb.Response{}
	}
	return w
}

// client logs a player in and joins a queue, so that the session holds the ticket.
func (w *waiting) client(player, epoch, ticket uint64) *Steps {
	w.t.Helper()
	st := w.hub.Steps(&written{})
	say := func(e *wirepb.Envelope) {
		body, err := proto.Marshal(e)
		if err != nil {
			w.t.Fatal(err)
		}
		st.Frame(body)
	}
	say(&wirepb.Envelope{Body: &wirepb.Envelope_Hello{Hello: &wirepb.Hello{Version: wire.Version}}})
	for _, c := range []struct {
		method string
		reply  proto.Message
	}{{"auth.guest", &wirepb.LoginReply{Player: player, Epoch: epoch}}, {"queue.join", &wirepb.JoinReply{Ticket: ticket}}} {
		say(&wirepb.Envelope{Body: &wirepb.Envelope_Call{Call: &wirepb.Call{Id: 1, Method: c.method}}})
		receive(w.t, w.up.calls).answer(wirepb.Code_OK, c.reply)
	}
	return st
}

// pass advances the clock, sweeps, and returns the presence reports that were sent.
func (w *waiting) pass(d time.Duration) string {
	last := w.now
	w.now = w.now.Add(d)
	w.hub.Sweep(last)
	told := w.told
	w.told = nil
	return fmt.Sprint(told)
}

// Clients with a ticket are reported in periodic batches, and at once to a new leader. A disconnect is reported once.
func TestPresence(t *testing.T) {
	w := newWaiting(t)
	first := w.client(1, 4, 70)
	w.client(2, 5, 71)
	for _, step := range []struct {
		name, want string
		got        func() string
	}{
		{"they have just joined", "[]", func() string { return w.pass(time.Second) }},
		{"after two seconds", "[+70/4+71/5]", func() string { return w.pass(time.Second) }},
		{"and again", "[+70/4+71/5]", func() string { return w.pass(readBindingEvery) }},
		{"a shard has another leader", "[]", func() string { w.hub.Led(3); return w.pass(100 * time.Millisecond) }},
		{"the coordinator has", "[+70/4+71/5]", func() string { w.hub.Led(game.Coordinator); return w.pass(100 * time.Millisecond) }},
		{"one hangs up", "[-70/4]", func() string { first.Close(); return w.pass(100 * time.Millisecond) }},
		{"the other is left", "[+71/5]", func() string { return w.pass(readBindingEvery) }},
		{"no answer", "[+71/5]", func() string {
			w.reply = func(*linkpb.Present) *linkpb.Response { return &linkpb.Response{Code: wirepb.Code_NOT_SENT} }
			return w.pass(readBindingEvery)
		}},
		{"so at once again", "[+71/5]", func() string { return w.pass(100 * time.Millisecond) }},
	} {
		if got := step.got(); got != step.want {
			t.Errorf("%s: told %s, want %s", step.name, got, step.want)
		}
	}
	if n := w.hub.Stats().BindingsRead; n != 0 {
		t.Errorf("%d bindings read without news", n)
	}

}

// A gateway that shuts down does not report its clients as gone, because they reconnect to another one.
func TestAPlannedDepartureIsNoAbsence(t *testing.T) {
	w := newWaiting(t)
	st := w.client(1, 4, 70)
	w.hub.Warn(time.Minute)
	st.Close()
	if told := w.pass(time.Second); told != "[]" {
		t.Errorf("told %s", told)
	}
}

func TestManyAreToldInParts(t *testing.T) {
	w := newWaiting(t)
	const n = maxPresenceReport + 1
	var all []*Steps
	for i := range uint64(n) {
		all = append(all, w.client(i+1, i+1, i+1))
	}
	w.pass(readBindingEvery)
	if calls := w.hub.Stats().Presences; calls != 2 {
		t.Errorf("%d calls for %d clients", calls, n)
	}
	for _, st := range all {
		st.Close()
	}
	w.pass(time.Second)
	if calls := w.hub.Stats().Presences; calls != 4 {
		t.Errorf("%d calls", calls)
	}
}

func TestOrigin(t *testing.T) {
	of := func(text string) uint64 {
		addr, err := net.ResolveTCPAddr("tcp", text)
		if err != nil {
			t.Fatal(err)
		}
		return Origin(addr)
	}
	same := map[string]string{"192.0.2.1:1": "192.0.2.1:2", "[2001:db8::1]:1": "[2001:db8::ffff:1]:2", "[::ffff:192.0.2.1]:9": "192.0.2.1:1"}
	for a, b := range same {
		if of(a) != of(b) || of(a) == 0 {
			t.Errorf("%s: %d, %s: %d", a, of(a), b, of(b))
		}
	}
	if of("192.0.2.1:1") == of("192.0.2.2:1") || of("[2001:db8::1]:1") == of("[2001:db8:0:1::1]:1") {
		t.Error("two networks are one")
	}
	if Origin(nil) != 0 || Origin(&net.UnixAddr{Name: "x"}) != 0 {
		t.Error("no address")
	}
}

// A login carries the client's network (Origin), unless the address is trusted.
func TestLoginsHaveAnOrigin(t *testing.T) {
	d := newTestHub(t, nil)
	for _, trusted := range []bool{false, true} {
		ln, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		ours, err := net.Dial("tcp", ln.Addr().String())
		if err != nil {
			t.Fatal(err)
		}
		theirs, err := ln.Accept()
		if err != nil {
			t.Fatal(err)
		}
		ln.Close()
		served := make(chan struct{})
		go func() { d.hub.Serve(theirs, &place{trusted: trusted}, Via{}); close(served) }()
		c := d.over(ours).hello()
		c.call("auth.guest", 0, &wirepb.GuestRequest{})
		if q := receive(t, d.up.calls); (q.Origin == 0) != trusted {
			t.Errorf("trusted %v: origin %d", trusted, q.Origin)
		}
		ours.Close()
		<-served
	}
}

// Sweeps skip a session at a table until its heartbeat, or other work for a sweep, is due.
func TestSweepsVisitOnlyWhatIsDue(t *testing.T) {
	const tick = 250 * time.Millisecond
	w := newWaiting(t)
	st := w.client(1, 4, 0)
	s := st.s
	attach, _ := proto.Marshal(&wirepb.Envelope{Body: &wirepb.Envelope_Call{Call: &wirepb.Call{Id: 2, Method: wirepb.MethodTableAttach, Table: uint64(table)}}})
	st.Frame(attach)
	receive(t, w.up.calls).answer(wirepb.Code_OK, &wirepb.AttachReply{})
	said, looks := s.out.said, 0
	for s.out.said == said {
		if moment(s.bucket.Load()) <= w.hub.moment(w.now.Add(tick)) {
			looks++
		}
		w.pass(tick)
	}
	if after := said.since(s.out.said); looks > 3 || after < s.quiet() || after >= s.quiet()+tick {
		t.Errorf("it was visited %d times, and pinged after %v; want after %v", looks, after, s.quiet())
	}
	w.hub.Push(notice(t, s.id, &wirepb.Notice{Body: &wirepb.Notice_Room{Room: &wirepb.Room{Code: 7, Revision: 1, Ticket: 70}}}))
	told := ""
	for range readBindingEvery / tick {
		told += strings.Trim(w.pass(tick), "[]")
	}
	if told != "+70/4" {
		t.Errorf("the host has queued the player, and the coordinator is told %q", told)
	}
}
