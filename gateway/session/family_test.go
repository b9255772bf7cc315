package session

import (
	"cmp"
	"slices"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// stepped is a client whose gateway has a clock that the test sets.
type stepped struct {
	*Steps
	t    *testing.T
	d    *testHub
	now  *time.Time
	conn *written
}

func newStepped(t *testing.T) (*testHub, func() *stepped) {
	now := time.Unix(1_000_000, 0)
	d := newTestHub(t, func(c *Config) { c.Now = func() time.Time { return now } })
	d.up.revoked = make(chan upCall, 64)
	return d, func() *stepped {
		conn := &written{}
		c := &stepped{d.hub.Steps(conn), t, d, &now, conn}
		c.say(&wirepb.Envelope{Body: &wirepb.Envelope_Hello{Hello: &wirepb.Hello{Version: wire.Version}}})
		c.next()
		return c
	}
}

func (c *stepped) say(e *wirepb.Envelope) {
	c.t.Helper()
	body, err := proto.Marshal(e)
	if err != nil {
		c.t.Fatal(err)
	}
	c.Frame(body)
	c.Flush()
}

func (c *stepped) call(method string, m proto.Message) {
	c.t.Helper()
	payload, err := proto.Marshal(m)
	if err != nil {
		c.t.Fatal(err)
	}
	c.say(&wirepb.Envelope{Body: &wirepb.Envelope_Call{Call: &wirepb.Call{Id: 1, Method: method, Payload: payload}}})
}

// next returns the next message that is not a heartbeat.
func (c *stepped) next() *wirepb.Envelope {
	c.t.Helper()
	c.Flush()
	for {
		if e := c.conn.next(c.t); e.GetPing() == nil {
			return e
		}
	}
}

func (c *stepped) login(player, epoch uint64) *stepped {
	c.t.Helper()
	c.call("auth.guest", &wirepb.GuestRequest{})
	receive(c.t, c.d.up.calls).answer(wirepb.Code_OK, &wirepb.LoginReply{Player: player, Epoch: epoch})
	if r := c.next().GetReply(); r.GetCode() != wirepb.Code_OK {
		c.t.Fatal(r)
	}
	return c
}

// pass advances the clock, and keeps the client from timing out.
func (c *stepped) pass(d time.Duration) {
	for d > 0 {
		step := min(d, 10*time.Second)
		last := *c.now
		*c.now = last.Add(step)
		c.say(&wirepb.Envelope{Body: &wirepb.Envelope_Pong{Pong: &wirepb.Pong{}}})
		c.d.hub.Sweep(last)
		select {
		case q := <-c.d.up.revoked:
			q.answer(wirepb.Code_OK, &linkpb.RevokedReply{})
		default:
		}
		d -= step
	}
}

func (c *stepped) tells(what string) *wirepb.Notice {
	c.t.Helper()
	n := &wirepb.Notice{}
	if p := c.next().GetPush(); p == nil || proto.Unmarshal(p.Payload, n) != nil {
		c.t.Fatalf("%s: told nothing", what)
	}
	return n
}

func TestTokensAreRenewed(t *testing.T) {
	d, client := newStepped(t)
	c := client().login(7, 5)
	c.pass(token.Lifetime / 2 * 15 / 16)
	if len(d.up.calls) > 0 {
		t.Fatal("renewed too early")
	}
	c.pass(token.Lifetime / 32)
	q := receive(t, d.up.calls)
	if q.Method != link.MethodRenew || q.scope != wirepb.Scope_SESSION || q.Player != 7 || q.Family.GetNumber() != 5 {
		t.Fatalf("asked %v", q.Request)
	}
	q.answer(wirepb.Code_UNAVAILABLE, nil)
	c.pass(token.Lifetime / 256)
	receive(t, d.up.calls).answer(wirepb.Code_OK, &linkpb.RenewReply{Token: "new"})
	if n := c.tells("a new token"); n.GetRenewed().GetToken() != "new" {
		t.Errorf("told %v", n)
	}
	c.pass(token.Lifetime / 2 * 15 / 16)
	if len(d.up.calls) > 0 {
		t.Error("renewed too early the second time")
	}
	if s := d.hub.Stats(); s.Renewed != 1 {
		t.Errorf("%d renewed", s.Renewed)
	}
}

func TestARefusedRenewalClosesTheSession(t *testing.T) {
	d, client := newStepped(t)
	c := client().login(7, 5)
	c.pass(token.Lifetime / 2)
	receive(t, d.up.calls).answer(wirepb.Code_LOGGED_OUT, nil)
	if bye := c.next().GetBye(); bye.GetCode() != wirepb.Code_LOGGED_OUT || bye.GetReconnect() {
		t.Errorf("the client got %v", bye)
	}
}

// The gateway either rejects a returning client's token, or forwards the player's identity to the nodes without the token.
func TestWhoComesBack(t *testing.T) {
	d, client := newStepped(t)
	now := time.Unix(1_000_000, 0)
	guest := token.Claims{Player: 7, Guest: true, Family: 3}
	account := token.Claims{Player: 7, Family: 3}
	day := 24 * time.Hour
	for name, c := range map[string]struct {
		method string
		claims token.Claims
		age    time.Duration
		want   wirepb.Code
		ends   int64
	}{
		"guest resumes":       {"auth.resume", guest, 0, wirepb.Code_OK, 0},
		"account resumes":     {"auth.resume", account, day - 1e9, wirepb.Code_OK, now.Add(89*day + 1e9).Unix()},
		"guest too late":      {"auth.resume", guest, day, wirepb.Code_TOKEN_EXPIRED, 0},
		"guest returns":       {"auth.return", guest, 29 * day, wirepb.Code_OK, 0},
		"guest returns early": {"auth.return", guest, 0, wirepb.Code_OK, 0},
		"guest has lapsed":    {"auth.return", guest, 30 * day, wirepb.Code_OK, 0},
		"account is over":     {"auth.return", account, 90 * day, wirepb.Code_TOKEN_EXPIRED, 0},
	} {
		t.Run(name, func(t *testing.T) {
			text, err := d.signer.Sign(c.claims, now.Add(-c.age))
			if err != nil {
				t.Fatal(err)
			}
			client := client()
			client.call(c.method, &wirepb.ResumeRequest{Token: text, Device: 4, Attempt: 2, Epoch: 6})
			if c.want == wirepb.Code_OK {
				q := receive(t, d.up.calls)
				m := &wirepb.ResumeRequest{}
				if err := proto.Unmarshal(q.Payload, m); err != nil || m.Token != "" || m.Device != 4 || m.Attempt != 2 || m.Epoch != 6 {
					t.Errorf("passed on %v, %v", m, err)
				}
				player, lapsed := uint64(7), uint64(0)
				if c.age >= token.GuestAbsence { // the guest's token has lapsed, and the coordinator decides whether to accept it
					player, lapsed = 0, 7
				}
				if q.Method != "auth.resume" || q.Player != player || q.Family.GetLapsed() != lapsed || q.Family.GetNumber() != 3 || q.Family.GetEndsUnix() != c.ends {
					t.Errorf("asked %v", q.Request)
				}
				q.answer(wirepb.Code_OK, &wirepb.LoginReply{Player: 7, Epoch: 9})
			}
			if r := client.next().GetReply(); r.GetCode() != c.want {
				t.Errorf("%v, want %v", r, c.want)
			}
			client.Close()
		})
	}
	foreign, err := d.signer.For("elsewhere").Sign(guest, now)
	if err != nil {
		t.Fatal(err)
	}
	c := client()
	c.call("auth.resume", &wirepb.ResumeRequest{Token: foreign})
	if r := c.next().GetReply(); r.GetCode() != wirepb.Code_TOKEN_INVALID || r.GetDetail() != `token: made for another purpose: issued for cluster "elsewhere", but this is cluster ""` {
		t.Errorf("a token of another cluster: %v", r)
	}
}

// news answers the gateway's next poll for revoked logins.
func (c *stepped) news(after uint64, more bool, ended ...*linkpb.Revocation) {
	c.t.Helper()
	q := receive(c.t, c.d.up.revoked)
	m := &linkpb.Revoked{}
	if err := proto.Unmarshal(q.Payload, m); err != nil || m.After != after || q.scope != wirepb.Scope_CLUSTER {
		c.t.Fatalf("asked %v for what follows %d, want %d", q.Request, m.After, after)
	}
	q.answer(wirepb.Code_OK, &linkpb.RevokedReply{Revocations: ended, More: more})
}

func (c *stepped) sweep(d time.Duration) {
	last := *c.now
	*c.now = last.Add(d)
	c.d.hub.Sweep(last)
}

func TestEndedLogins(t *testing.T) {
	d, client := newStepped(t)
	d.hub.Sweep(*client().now)
	if len(d.up.revoked) > 0 {
		t.Fatal("asked for nobody")
	}
	a, b, c := client().login(1, 11), client().login(2, 12), client().login(3, 13)
	lasts := uint64(time.Hour.Milliseconds())
	a.sweep(askRevokedEvery)
	a.news(0, true, &linkpb.Revocation{Number: 4, Player: 1, Family: 11, LastsMs: lasts}, &linkpb.Revocation{Number: 6, Player: 2, Family: 99, LastsMs: lasts})
	a.news(6, false, &linkpb.Revocation{Number: 8, Player: 3, Family: 20, All: true, LastsMs: lasts})
	for _, gone := range []*stepped{a, c} {
		if bye := gone.next().GetBye(); bye.GetCode() != wirepb.Code_LOGGED_OUT || bye.GetReconnect() {
			t.Errorf("the client got %v", bye)
		}
	}
	if !slices.Contains(wire.Wheres(wirepb.Code_LOGGED_OUT), wirepb.Where_IN_BYE) {
		t.Error("no Bye may carry it")
	}
	b.sweep(askRevokedEvery)
	b.news(8, false)
	if b.Flush(); len(b.conn.buf) > 0 {
		t.Errorf("another family's client got %v", b.next())
	}

	// A received revocation applies to new logins, and to logins that were already in flight.
	text, err := d.signer.Sign(token.Claims{Player: 1, Guest: true, Family: 11}, *b.now)
	if err != nil {
		t.Fatal(err)
	}
	thief := client()
	thief.call("auth.return", &wirepb.ResumeRequest{Token: text})
	if r := thief.next().GetReply(); r.GetCode() != wirepb.Code_LOGGED_OUT || len(d.up.calls) > 0 {
		t.Errorf("the token that was ended: %v", r)
	}
	late := client()
	late.call("auth.guest", &wirepb.GuestRequest{})
	q := receive(t, d.up.calls)
	b.sweep(askRevokedEvery)
	b.news(8, false, &linkpb.Revocation{Number: 9, Player: 5, Family: 15, All: true, LastsMs: lasts})
	q.answer(wirepb.Code_OK, &wirepb.LoginReply{Player: 5, Epoch: 15})
	if bye := late.next().GetBye(); bye.GetCode() != wirepb.Code_LOGGED_OUT {
		t.Errorf("who was on the way got %v", bye)
	}
	if s := d.hub.Stats(); s.Revoked != 4 {
		t.Errorf("heard of %d", s.Revoked)
	}
}

// A gateway without players still learns that a restore from backup has undone a revocation.
func TestIdleGatewayForgetsRevocations(t *testing.T) {
	d, client := newStepped(t)
	c := client().login(1, 11)
	c.sweep(askRevokedEvery)
	c.news(0, false, &linkpb.Revocation{Number: 4, Player: 1, Family: 11, LastsMs: 1 << 30})
	c.next()
	c.Close()
	c.sweep(askRevokedEvery)
	receive(t, d.up.revoked).answer(wirepb.Code_OK, &linkpb.RevokedReply{Forgotten: 1000})
	c.sweep(askRevokedEvery)
	if d.hub.Len() != 0 || d.hub.RevocationReason(1, 11) != "" || len(d.up.revoked) > 0 {
		t.Errorf("%d sessions, revoked %q, %d further polls", d.hub.Len(), d.hub.RevocationReason(1, 11), len(d.up.revoked))
	}
}

func TestRollbackFetchesAllRevocationsAgain(t *testing.T) {
	d, client := newStepped(t)
	c := client().login(1, 11)
	c.sweep(askRevokedEvery)
	c.news(0, false, &linkpb.Revocation{Number: 40, Player: 2, Family: 22, LastsMs: 1 << 30})
	d.hub.RolledBack()
	c.sweep(askRevokedEvery)
	c.news(0, false, &linkpb.Revocation{Number: 4, Player: 3, Family: 33, LastsMs: 1 << 30})
	if undone, made := d.hub.RevocationReason(2, 22), d.hub.RevocationReason(3, 33); undone != "" || made == "" {
		t.Errorf("the undone revocation is %q, and the new one %q", undone, made)
	}
}

func TestBanIsNamedBeforeTheGatewayHearsOfIt(t *testing.T) {
	d, client := newStepped(t)
	c := client().login(7, 5)
	c.call("queue.join", &wirepb.JoinRequest{Number: 1})
	receive(t, d.up.calls).done(&linkpb.Response{Code: wirepb.Code_LOGGED_OUT, Detail: "banned indefinitely"})
	if bye := c.next().GetBye(); bye.GetDetail() != "banned indefinitely" {
		t.Errorf("got %v", bye)
	}
}

func TestLogout(t *testing.T) {
	d, client := newStepped(t)
	c := client().login(7, 5)
	c.call("auth.logout", &wirepb.LogoutRequest{})
	q := receive(t, d.up.calls)
	if q.Family.GetNumber() != 5 || q.Player != 7 || q.Epoch != 5 {
		t.Errorf("asked %v", q.Request)
	}
	q.answer(wirepb.Code_OK, &wirepb.LogoutReply{})
	if r := c.next().GetReply(); r.GetCode() != wirepb.Code_OK {
		t.Errorf("answered %v", r)
	}
	if bye := c.next().GetBye(); bye.GetCode() != wirepb.Code_LOGGED_OUT || bye.GetReconnect() {
		t.Errorf("then %v", bye)
	}
}

// A node may omit the token from its reply to a resume with a young one. The client still gets a token, which is renewed by its age.
func TestAYoungTokenIsKept(t *testing.T) {
	const young = token.Lifetime/4 - time.Second
	for name, c := range map[string]struct {
		age    time.Duration
		keys   []string
		offers bool   // the request says that the token is young
		signed string // the node's token
	}{
		"young":                  {young, []string{"a"}, true, ""},
		"the node signs anyway":  {young, nil, true, "new"},
		"old":                    {young + time.Second, nil, false, "new"},
		"keys are being rotated": {0, []string{"a", "b"}, false, "new"},
	} {
		t.Run(name, func(t *testing.T) {
			d, connect := newStepped(t)
			d.hub.cfg.Keys = func() []string { return c.keys }
			client := connect()
			text, err := d.signer.Sign(token.Claims{Player: 7, Guest: true, Family: 3}, client.now.Add(-c.age))
			if err != nil {
				t.Fatal(err)
			}
			client.call("auth.resume", &wirepb.ResumeRequest{Token: text})
			q := receive(t, d.up.calls)
			if offered := q.YoungToken.GetNumber() == 3; offered != c.offers {
				t.Errorf("asked %v", q.Request)
			}
			q.answer(wirepb.Code_OK, &wirepb.LoginReply{Player: 7, Epoch: 9, Token: c.signed})
			login := &wirepb.LoginReply{}
			if err := proto.Unmarshal(client.next().GetReply().GetPayload(), login); err != nil || login.Token != cmp.Or(c.signed, text) {
				t.Errorf("the client got %v, %v", login, err)
			}
			client.pass(token.Lifetime/2 - young)
			if renewed, kept := len(d.up.calls) > 0, c.signed == ""; renewed != kept {
				t.Errorf("renewed: %v, want %v", renewed, kept)
			}
		})
	}
}
