package session

import (
	"flag"
	"fmt"
	"io"
	"net"
	"os"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

var update = flag.Bool("update", false, "rewrite testdata/traits.golden")

// TestTraits pins what a session does with each method, by calling it. gateway/session/admission pins the admission classes.
func TestTraits(t *testing.T) {
	var got strings.Builder
	for _, m := range wire.NewMethods().All() {
		synctest.Test(t, func(t *testing.T) { fmt.Fprintf(&got, "%s: %s\n", m.Name, strings.Join(traitsOf(t, m), ", ")) })
	}
	const golden = "testdata/traits.golden"
	if *update {
		if err := os.WriteFile(golden, []byte(got.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(golden)
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(got.String()) {
		if !strings.Contains("\n"+string(want), "\n"+line) {
			t.Errorf("%s lacks this line (-update adds it): %s", golden, line)
		}
	}
}

// probe is the upstream and the visitor of one session. It answers every call at once.
type probe struct {
	anybody
	answer          *linkpb.Response
	last            *linkpb.Request
	scope           wirepb.Scope
	located         bool
	logins, resumes int
}

func (p *probe) Call(req *linkpb.Request, scope wirepb.Scope, done func(*linkpb.Response)) {
	p.last, p.scope = req, scope
	done(p.answer)
}

func (p *probe) Locate(_ game.TableID, done func(*linkpb.Response)) {
	p.located = true
	done(&linkpb.Response{Code: wirepb.Code_TABLE_GONE})
}

func (p *probe) Withdraw(uint64)                     {}
func (p *probe) SessionClosed(*linkpb.SessionClosed) {}
func (p *probe) Login() bool                         { p.logins++; return true }
func (p *probe) Resume() bool                        { p.resumes++; return true }

func traitsOf(t *testing.T, m wire.Method) (traits []string) {
	note := func(is bool, trait string) {
		if is {
			traits = append(traits, trait)
		}
	}
	d, p := newTestHub(t, nil), &probe{}
	d.hub.up = p
	ours, theirs := net.Pipe()
	defer ours.Close()
	go io.Copy(io.Discard, ours)
	go d.hub.Serve(theirs, p, Via{Client: &net.TCPAddr{IP: net.IPv4(192, 0, 2, 1)}})
	c := d.over(ours)
	c.send(&wirepb.Envelope{Body: &wirepb.Envelope_Hello{Hello: &wirepb.Hello{Version: wire.Version, OpenTables: new(true)}}})
	call := func(method string, request proto.Message, code wirepb.Code, reply proto.Message) {
		payload, _ := proto.Marshal(reply)
		*p = probe{answer: &linkpb.Response{Code: code, Payload: payload}}
		c.call(strings.Replace(method, "*", "x", 1), table, request)
		synctest.Wait()
	}
	synctest.Wait()
	if !m.Login {
		call("auth.guest", nil, wirepb.Code_OK, &wirepb.LoginReply{Player: 9, Epoch: 4})
	}
	var s *session
	for _, s = range d.hub.sessions {
		if s.caller == nil {
			s.caller = &caller{}
		}
		s.lag.trips[0], s.lag.measured = 80*time.Millisecond, 1
	}
	text, err := d.signer.Sign(token.Claims{Player: 9, Guest: true, Family: 4}, time.Now())
	if err != nil {
		t.Fatal(err)
	}
	request := map[string]proto.Message{
		"ResumeRequest": &wirepb.ResumeRequest{Token: text}, "RegisterRequest": &wirepb.RegisterRequest{Token: text}, "OidcRequest": &wirepb.OidcRequest{Token: text},
	}[string(m.Request.Name())]

	call(m.Name, request, wirepb.Code_NOT_FOUND, &wirepb.RoomReply{Room: &wirepb.Room{Code: 5, Revision: 1}})
	note(p.last == nil, "not forwarded")
	if req := p.last; req != nil {
		note(true, p.scope.String())
		note(req.Method != m.Name, "as "+req.Method)
		note(req.Player != 0, "player")
		note(req.Epoch != 0, "epoch")
		note(req.Table != 0, "table")
		note(req.Family != nil, "family")
		note(req.Origin != 0, "origin")
		note(req.OpenTables, "open tables")
		note(req.LagMs != 0, "lag")
		note(strings.Contains(string(req.Payload), text), "LEAKS THE TOKEN")
	}
	note(p.logins > 0, "rate of logins")
	note(p.resumes > 0, "rate of resumes")
	note(s.room.code != 0, "tracks the room")
	for _, code := range []wirepb.Code{wirepb.Code_TABLE_GONE, wirepb.Code_TABLE_UNAVAILABLE} {
		call(m.Name, request, code, nil)
		note(p.located, "locates after "+code.String())
	}
	now := time.Now()
	note(s.often.Left(now) > 0, "rate of calls")
	note(s.attach.Left(now) > 0, "rate of attaches")
	note(s.hints.Left(now) > 0, "rate of hints")
	note(s.challenges.Left(now) > 0, "rate of challenges")
	return traits
}
