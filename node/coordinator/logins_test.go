package coordinator

import (
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// This covers the requests about token families that gateways and operators send to the leader.
func TestFamiliesOverLinks(t *testing.T) {
	signer := new(recorder)
	l := newStepped(t, func(c *Config) { c.Signer = signer })
	l.lead(true)
	l.settle()
	login := new(wirepb.LoginReply)
	l.wants(&linkpb.Request{Method: "auth.guest"}, wirepb.Code_OK, login)
	family := &linkpb.Family{Number: login.Epoch}
	player := func(method string, m proto.Message) *linkpb.Request {
		payload, err := proto.Marshal(m)
		if err != nil {
			t.Fatal(err)
		}
		return &linkpb.Request{Method: method, Player: login.Player, Epoch: login.Epoch, Family: family, Payload: payload}
	}
	if c := signer.last; c.Family != login.Epoch || !c.Guest {
		t.Errorf("a guest's token says %+v", c)
	}
	renewed := new(linkpb.RenewReply)
	l.wants(player(link.MethodRenew, &linkpb.Renew{}), wirepb.Code_OK, renewed)
	if renewed.Name != login.Name || renewed.Access == "" {
		t.Errorf("renewed as %v", renewed)
	}
	if c := signer.last; c.Family != login.Epoch {
		t.Errorf("a renewed token says %+v", c)
	}
	l.wants(player("auth.logout", &wirepb.LogoutRequest{}), wirepb.Code_OK, nil)
	// A logout without epoch and family must not be mistaken for an operator's revocation of all logins.
	l.wants(&linkpb.Request{Method: "auth.logout", Player: login.Player}, wirepb.Code_BAD_REQUEST, nil)
	l.wants(player(link.MethodBan, &linkpb.Ban{Player: login.Player}), wirepb.Code_OK, nil)
	told := new(linkpb.RevokedReply)
	l.wants(player(link.MethodRevoked, &linkpb.Revoked{After: 1}), wirepb.Code_OK, told)
	if r := told.Revocations; len(r) != 1 || r[0].Number != 2 || !r[0].All || r[0].LastsMs == 0 {
		t.Errorf("told %v", told)
	}
	l.wants(player(link.MethodRenew, &linkpb.Renew{}), wirepb.Code_LOGGED_OUT, nil)
	l.wants(player("auth.resume", &wirepb.ResumeRequest{}), wirepb.Code_LOGGED_OUT, nil)
}

func TestSessionLearnsWhenItsBanEnds(t *testing.T) {
	challengeBubble(t, 1, func(t *testing.T, cl *cluster, _ *fakeChallenges) {
		r := cl.nodes[0]
		p, ends := r.guest(t), time.Now().Add(24*time.Hour).UnixMilli()
		answers := make(chan *linkpb.Response, 1)
		answer := func(m *linkpb.Response) { answers <- m }
		r.c.Revoke(game.PlayerID(p.Player), token.Ban{EndsUnixMs: ends}, answer)
		<-answers
		for method, request := range map[string]proto.Message{"queue.binding": &wirepb.BindingRequest{}, "queue.join": &wirepb.JoinRequest{Number: 1, Queue: "standard"}} {
			r.c.Handle("gw-1", requestOf(method, p, request), answer)
			if got := <-answers; got.Code != wirepb.Code_LOGGED_OUT || got.Detail != token.BanDetail(ends) {
				t.Errorf("%s gets %v", method, got)
			}
		}
	})
}

func TestGatewaysForgetRevocationsAtARestore(t *testing.T) {
	l := newStepped(t, func(c *Config) {
		birth := c.Birth()
		birth.Log = 5000
		c.Birth, c.Renewed = func() Birth { return birth }, true
	})
	l.lead(true)
	l.settle()
	told := new(linkpb.RevokedReply)
	l.wants(&linkpb.Request{Method: link.MethodRevoked}, wirepb.Code_OK, told)
	if told.Forgotten != 5000 {
		t.Errorf("gateways forget up to %d, want 5000", told.Forgotten)
	}
}

// wants checks the answer to a request; reply may be nil.
func (s *stepped) wants(req *linkpb.Request, want wirepb.Code, reply proto.Message) {
	s.t.Helper()
	var got *linkpb.Response
	answer := func(r *linkpb.Response) { got = r }
	switch {
	case req.Method == link.MethodRenew && s.c.Ended(req.Player, req.Family.GetNumber()): // a node checks for a revocation before it calls Renew
		got = &linkpb.Response{Code: wirepb.Code_LOGGED_OUT}
	case req.Method == link.MethodRenew:
		got = s.c.Renew(req, s.c.Who(game.PlayerID(req.Player)).Name)
	default:
		s.c.Handle("gw-1", req, answer)
	}
	s.step()
	s.settle()
	if got == nil || got.Code != want {
		s.t.Fatalf("%s: %v, want %v", req.Method, got, want)
	}
	if reply != nil {
		if err := proto.Unmarshal(got.Payload, reply); err != nil {
			s.t.Fatal(err)
		}
	}
}

func TestAccountsEndByThemselves(t *testing.T) {
	now := time.Unix(1_000_000, 0)
	for ends, want := range map[time.Duration]time.Duration{time.Hour: time.Hour, -time.Hour: 0, 1000 * time.Hour * 24: token.AccountLifetime} {
		if got := tokenLifetimeMs(&linkpb.Family{EndsUnix: now.Add(ends).Unix()}, now); got != uint64(want.Milliseconds()) {
			t.Errorf("an account that ends in %v is remembered for %d ms", ends, got)
		}
	}
}

// recorder is a fake signer that records the last claims.
type recorder struct{ last token.Claims }

func (r *recorder) Sign(c token.Claims, _ time.Time) (string, error) {
	r.last = c
	return "signed", nil
}

func (r *recorder) SignAccess(c token.Claims, now time.Time) (string, error) { return r.Sign(c, now) }

func TestAYoungTokenIsReplacedOnlyIfItsClaimsChange(t *testing.T) {
	l := newStepped(t, func(c *Config) { c.Signer = new(recorder) })
	l.lead(true)
	l.settle()
	login := new(wirepb.LoginReply)
	l.wants(&linkpb.Request{Method: "auth.guest"}, wirepb.Code_OK, login)
	number, name := login.Epoch, login.Name
	for what, c := range map[string]struct {
		young *linkpb.Family
		want  string
	}{
		"young":           {&linkpb.Family{Number: number, Name: name, Checked: 1}, ""},
		"old":             {nil, "signed"},
		"renamed since":   {&linkpb.Family{Number: number, Name: "before"}, "signed"},
		"of no family":    {&linkpb.Family{Name: name}, "signed"},
		"account is lost": {&linkpb.Family{Number: number, Name: name, EndsUnix: 1}, "signed"},
	} {
		again := new(wirepb.LoginReply)
		family := &linkpb.Family{Number: number, Name: name, Checked: 5}
		l.wants(&linkpb.Request{Method: "auth.resume", Player: login.Player, Family: family, YoungToken: c.young}, wirepb.Code_OK, again)
		if again.Token != c.want {
			t.Errorf("%s: the token is %q, want %q", what, again.Token, c.want)
		}
	}
}
