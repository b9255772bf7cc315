package session

import (
	"io"
	"syscall"
	"testing"
	"time"

	"teahouse/gateway/conn/access"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// recorded is a logged-in session of player 7, with an access log record and a manual clock.
type recorded struct {
	*testHub
	*Steps
	out sink
	now time.Time
}

func newRecorded(t *testing.T) *recorded {
	r := newGreeted(t)
	r.logIn()
	return r
}

// newGreeted is newRecorded before the login.
func newGreeted(t *testing.T) *recorded {
	r := &recorded{now: time.Unix(1000, 0)}
	r.testHub = newTestHub(t, func(c *Config) { c.Now = func() time.Time { return r.now } })
	r.Steps = r.hub.Steps(&r.out)
	r.s.record = new(access.Conn)
	r.send(&wirepb.Envelope{Body: &wirepb.Envelope_Hello{Hello: &wirepb.Hello{Version: wire.Version}}})
	return r
}

func (r *recorded) logIn() {
	r.call("auth.guest").answer(wirepb.Code_OK, &wirepb.LoginReply{Player: 7, Epoch: 1})
}

func (r *recorded) send(e *wirepb.Envelope) { r.Frame(r.out.frame(e)) }

func (r *recorded) call(method string) upCall {
	r.send(&wirepb.Envelope{Body: &wirepb.Envelope_Call{Call: &wirepb.Call{Id: 1, Method: method}}})
	return <-r.up.calls
}

func (r *recorded) wait(seconds int) {
	r.now = r.now.Add(time.Duration(seconds) * time.Second)
	r.hub.Sweep(r.now)
}

func TestCloseReasons(t *testing.T) {
	supersede := func(r *recorded) { r.hub.Push(&linkpb.Push{Session: r.s.id, Epoch: 1, SupersededBy: 2}) }
	for i, c := range []struct {
		want string
		end  func(*recorded)
	}{
		{"gateway silent", func(r *recorded) { r.wait(31) }},
		{"gateway silent", func(r *recorded) { r.wait(29); r.s.unread(syscall.ETIMEDOUT) }},
		{"gateway not_reading", func(r *recorded) { r.wait(12); r.s.unread(syscall.ETIMEDOUT) }},
		{"gateway superseded", supersede},
		{"gateway drained", func(r *recorded) { r.hub.Warn(time.Minute); supersede(r) }},
		{"peer drained", func(r *recorded) { r.hub.Warn(time.Minute) }},
		{"gateway silent", func(r *recorded) { r.hub.Warn(time.Minute); r.wait(31) }},
		{"gateway diverted", func(r *recorded) { r.hub.Divert([]game.GroupID{game.Coordinator}, false) }},
		{"gateway logged_out", func(r *recorded) { r.call("auth.logout").answer(wirepb.Code_OK, nil) }},
		{"gateway internal", func(r *recorded) { r.call("queue.join").answer(wirepb.Code_SESSION_FORGOTTEN, nil) }},
	} {
		r := newRecorded(t)
		c.end(r)
		r.s.unread(io.EOF)
		r.Close()
		if m := r.s.record.Describe(access.Session{}); m.ClosedBy+" "+m.Reason != c.want || m.Player != 7 || r.hub.Connection(7) != nil {
			t.Errorf("case %d: got %v, want %s", i, m, c.want)
		}
	}
}

func TestOpenConnectionShowsUnansweredPings(t *testing.T) {
	r := newRecorded(t)
	r.wait(11) // the gateway sends a heartbeat Ping
	r.wait(11) // a second Ping, while the first is unanswered
	r.wait(2)
	if m := r.hub.Connection(7); m.SilentMs != 24_000 || m.IdleMs != 2000 || m.UnansweredMs != 13_000 || m.Reason != "" {
		t.Errorf("before the Pong: %v", m)
	}
	r.send(&wirepb.Envelope{Body: &wirepb.Envelope_Pong{Pong: &wirepb.Pong{}}})
	r.wait(1)
	if m := r.hub.Connection(7); m.SilentMs != 1000 || m.IdleMs != 1000 || m.UnansweredMs != 0 {
		t.Errorf("after the Pong: %v", m)
	}
}

func TestRefusedLoginIsTheCloseReason(t *testing.T) {
	for want, then := range map[string]func(*recorded){
		"peer login_refused UNAVAILABLE":    func(*recorded) {},
		"gateway login_refused UNAVAILABLE": func(r *recorded) { r.wait(21) },
		"peer login_refused TOKEN_INVALID": func(r *recorded) {
			r.send(&wirepb.Envelope{Body: &wirepb.Envelope_Call{Call: &wirepb.Call{Id: 2, Method: "auth.resume"}}})
		},
		"peer closed ": (*recorded).logIn,
	} {
		r := newGreeted(t)
		r.call("auth.guest").answer(wirepb.Code_UNAVAILABLE, nil)
		then(r)
		r.s.unread(io.EOF)
		r.Close()
		if m := r.s.record.Describe(access.Session{}); m.ClosedBy+" "+m.Reason+" "+m.Detail != want {
			t.Errorf("got %v, want %s", m, want)
		}
	}
}
