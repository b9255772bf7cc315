package login

import (
	"context"
	"strings"
	"testing"
	"time"

	"teahouse/node/services/idp"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// users adds external logins to the accounts in memory.
type users struct {
	store.ExternalLogins
	db      *memory
	players map[store.ExternalLogin]game.PlayerID
}

func (u *users) External(ctx context.Context, l store.ExternalLogin) (store.Account, error) {
	return u.db.Account(ctx, u.players[l])
}

func (u *users) RegisterExternal(ctx context.Context, a store.Account, l store.ExternalLogin) error {
	if err := u.db.Register(ctx, a); err != nil {
		return err
	}
	return u.LinkExternal(ctx, a.Player, l)
}

func (u *users) LinkExternal(_ context.Context, player game.PlayerID, l store.ExternalLogin) error {
	u.players[l] = player
	return nil
}

func (*users) ExternalGuest(context.Context, store.ExternalLogin) (store.Account, error) {
	return store.Account{}, store.ErrNotFound
}

// withProvider accepts tokens of the form SUBJECT/NAME.
func withProvider(t *testing.T) *world {
	w := newWorld(t)
	w.s.cfg.Ways = Ways{
		Users: &users{db: w.db, players: make(map[store.ExternalLogin]game.PlayerID)},
		Verify: func(_ context.Context, token string) (store.ExternalLogin, string, error) {
			subject, name, _ := strings.Cut(token, "/")
			return store.ExternalLogin{Subject: subject}, name, nil
		},
	}
	return w
}

func idToken(text string) *wirepb.OidcRequest { return &wirepb.OidcRequest{IdToken: text} }

func TestExternalNames(t *testing.T) {
	w := withProvider(t)
	for _, c := range []struct{ token, prefix string }{
		{"1/Ann", "Ann"}, {"2/ann", "ann-"}, {"3/Admin", "player-"}, {"4/bot-7", "player-"}, {"5/", "player-"}, {"6/a\u202eb", "player-"}, {"1/Other", "Ann"},
	} {
		if in := w.enter("auth.oidc", idToken(c.token), 1); !strings.HasPrefix(in.Name, c.prefix) {
			t.Errorf("%q is named %q, want the prefix %q", c.token, in.Name, c.prefix)
		}
	}
}

func TestExternalAccounts(t *testing.T) {
	w := withProvider(t)
	expect := func(what string, got, want wirepb.Code) {
		t.Helper()
		if got != want {
			t.Errorf("%s: got %v, want %v", what, got, want)
		}
	}
	ann, bo := w.enter("auth.oidc", idToken("ann/Ann"), 1), w.enter("auth.register", register("Bo"), 1)
	guest := &wirepb.LoginReply{Player: 7, Epoch: 8}
	w.sessions[guest.Epoch] = "guest"
	w.s.cfg.Names = func(context.Context, ...game.PlayerID) map[game.PlayerID]string {
		return map[game.PlayerID]string{7: "Cy"}
	}
	expect("linking a guest to a subject with a player", w.call("auth.oidc", guest, 1, idToken("ann"), nil), wirepb.Code_HAS_ACCOUNT)
	expect("linking a guest", w.call("auth.oidc", guest, 1, idToken("cy"), nil), wirepb.Code_OK)
	if in := w.enter("auth.oidc", idToken("cy"), 1); in.Player != guest.Player || in.Name != "Cy" || !w.ended(0, guest.Epoch) {
		t.Errorf("the guest came back as %d, %q; its token is revoked: %t", in.Player, in.Name, w.ended(0, guest.Epoch))
	}
	expect("an empty password", w.call("auth.login", nil, 1, &wirepb.LoginRequest{Name: "Ann"}, nil), wirepb.Code_LOGIN_WRONG)
	expect("setting a password", w.call("account.password", ann, 1, &wirepb.PasswordRequest{Next: secret}, nil), wirepb.Code_BAD_REQUEST)
	expect("recovery codes", w.call("account.codes", ann, 1, &wirepb.CodesRequest{}, nil), wirepb.Code_BAD_REQUEST)
	expect("renaming after a recent login", w.call("account.rename", ann, 1, &wirepb.RenameRequest{Name: "Anna"}, nil), wirepb.Code_OK)

	w.now = w.now.Add(recentLogin + time.Second)
	expect("deleting after an old login", w.call("account.delete", ann, 1, &wirepb.DeleteRequest{}, nil), wirepb.Code_LOGIN_WRONG)
	expect("linking after an old login", w.call("auth.oidc", bo, 1, idToken("bo"), nil), wirepb.Code_LOGIN_WRONG)
	bo = w.enter("auth.login", &wirepb.LoginRequest{Name: "Bo", Password: secret}, 1)
	expect("linking an account", w.call("auth.oidc", bo, 1, idToken("bo"), nil), wirepb.Code_OK)
	if err := w.s.Close(t.Context(), game.PlayerID(bo.Player), true); err != nil {
		t.Fatal(err)
	}
	expect("a banned account", w.call("auth.oidc", nil, 1, idToken("bo"), nil), wirepb.Code_BANNED)
}

func TestAgeOfIDTokens(t *testing.T) {
	w := withProvider(t)
	var times store.TokenTimes
	w.s.cfg.Ways.Times = func(string) store.TokenTimes { return times }
	for _, authenticated := range []time.Time{w.now.Add(-9 * time.Hour), w.now.Add(-recentLogin - time.Second), time.Unix(0, 0)} {
		times = store.TokenTimes{Issued: w.now, Authenticated: authenticated}
		in := w.enter("auth.oidc", idToken("ann"), 1)
		deleted, linked := w.call("account.delete", in, 1, &wirepb.DeleteRequest{}, nil), w.call("auth.oidc", in, 1, idToken("thief"), nil)
		if deleted != wirepb.Code_LOGIN_WRONG || linked != wirepb.Code_LOGIN_WRONG {
			t.Errorf("authenticated at %v: deleting gives %v, linking %v", authenticated, deleted, linked)
		}
	}
	for name, revoke := range map[string]func(*wirepb.LoginReply){
		"kick":     func(in *wirepb.LoginReply) { w.s.RevokeIDTokens(t.Context(), game.PlayerID(in.Player)) },
		"sign out": func(in *wirepb.LoginReply) { w.call("account.signout", in, 1, &wirepb.SignOutRequest{}, nil) },
		"sign one out": func(in *wirepb.LoginReply) {
			w.call("account.signout", in, 1, &wirepb.SignOutRequest{Device: in.Epoch}, nil)
		},
	} {
		ahead := w.now.Add(time.Minute)
		times = store.TokenTimes{Issued: ahead, Authenticated: w.now}
		revoke(w.enter("auth.oidc", idToken(name), 1))
		for issued, want := range map[time.Time]wirepb.Code{
			time.Unix(0, 0): wirepb.Code_TOKEN_INVALID, w.now: wirepb.Code_TOKEN_EXPIRED, ahead: wirepb.Code_TOKEN_EXPIRED, ahead.Add(time.Second): wirepb.Code_OK,
		} {
			times.Issued = issued
			epoch := w.last
			if got := w.call("auth.oidc", nil, 1, idToken(name), nil); got != want || (w.last > epoch) != (want == wirepb.Code_OK) {
				t.Errorf("%s, then a token of %v: got %v and %d new sessions, want %v", name, issued, got, w.last-epoch, want)
			}
		}
	}
}

func TestAnUnconfirmedChangeIsOutcomeUnknown(t *testing.T) {
	w := withProvider(t)
	in := w.enter("auth.oidc", idToken("ann"), 1)
	w.s.cfg.Coordinator = func(context.Context, *linkpb.Request) (*linkpb.Response, error) { return nil, game.ErrOutcomeUnknown }
	if got := w.call("account.rename", in, 1, &wirepb.RenameRequest{Name: "Anna"}, nil); got != wirepb.Code_OUTCOME_UNKNOWN {
		t.Errorf("got %v", got)
	}
}

func TestDisabledLogins(t *testing.T) {
	w := newWorld(t)
	owner, key := w.enter("auth.register", register("Bo"), 1), new(wirepb.MakeBotReply)
	w.call("bot.make", owner, 1, &wirepb.MakeBotRequest{Name: "one"}, key)
	w.s.cfg.Ways = Ways{NoGuests: true, NoPasswords: true}
	_, asGuest := w.guest("")
	for i, code := range []wirepb.Code{
		asGuest, w.call("auth.register", nil, 1, register("Cy"), nil), w.call("auth.oidc", nil, 1, idToken("cy"), nil),
		w.call("auth.login", nil, 1, &wirepb.LoginRequest{Name: "Bo", Password: secret}, nil),
		w.call("auth.recover", nil, 1, &wirepb.RecoverRequest{Name: "Bo", Password: secret}, nil),
	} {
		if code != wirepb.Code_BAD_REQUEST {
			t.Errorf("login %d: got %v, want BAD_REQUEST", i, code)
		}
	}
	w.enter("auth.login", &wirepb.LoginRequest{Name: key.Name, Password: key.Key}, 1)
	options := new(wirepb.AuthOptionsReply)
	if code := w.call("auth.options", nil, 1, &wirepb.AuthOptionsRequest{}, options); code != wirepb.Code_OK || options.Guest || options.Password || options.Oidc {
		t.Errorf("options: %v, %v", code, options)
	}
}

func TestAnonymousUsersFollowTheGuestSetting(t *testing.T) {
	w := withProvider(t)
	old := w.enter("auth.oidc", idToken("ann"), 1) // an account, as release 0.4.0 gave one to an anonymous user too
	w.s.cfg.Ways.Traits = func(string) idp.Traits { return idp.Traits{Anonymous: true} }
	w.s.cfg.Ways.NoGuests = true
	if got := w.call("auth.oidc", nil, 1, idToken("bo"), nil); got != wirepb.Code_BAD_REQUEST {
		t.Errorf("a new anonymous user: got %v", got)
	}
	if in := w.enter("auth.oidc", idToken("ann"), 1); in.Player != old.Player || in.EndsUnix == 0 {
		t.Errorf("an existing account came back as %v", in)
	}
}
